// Confirms an action on one system or several, from what the server says about them now.
import { request } from './api.js';
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { stableId, systemUri } from './redfish.js';
import { acceptedRisks, hasNewRisk, riskNotices, risksOf } from './risk.js';
import { systemCount } from './widgets.js';

/** @typedef {import('./redfish.js').System} System */
/** @typedef {{uri: string, body: object}} Post */
/** @typedef {Post & {system: System}} Confirmed */
/**
 * @typedef {object} Action
 * @property {string} name Names it in reports.
 * @property {string} [kind] Its name among the Actions of a risk. Without one it has no risks.
 * @property {boolean} [isForced] True if the user has asked to cut the power.
 * @property {(systems: System[], subject: string) => Proposal} propose
 */
/**
 * @typedef {object} Proposal
 * @property {Omit<import('./dialog.js').Question, 'signal'>} question
 * @property {import('./dom.js').Child} [subtitle] Stands above the risks, whereas the content follows them.
 * @property {import('./dom.js').Child[]} content
 * @property {(system: System, Oem: object) => Post} post Called for each system once the user has confirmed. Oem is
 *   the parameter that lists the risks that were accepted for it.
 */

/**
 * Resolves to a request for each ID, with the system as it is then, or to none if the user declines. A dialog can stay
 * open for long, so it asks again if a new risk has come up meanwhile. Rejects if a system cannot be read.
 * @param {Action} action @param {string[]} ids @param {AbortSignal} signal
 * @returns {Promise<Confirmed[]>}
 */
export async function confirmAction(action, ids, signal) {
  let systems = await readSystems(ids);
  for (let isRepeat = false; ; isRepeat = true) {
    const risks = risksToShow(action, systems);
    const { question, subtitle, content, post } = action.propose(
      systems,
      ids.length === 1 ? ids[0] : systemCount(ids.length),
    );
    const confirmed = await confirm(
      { ...question, danger: question.danger || risks.some((risk) => risk.Consent), signal },
      subtitle,
      isRepeat && el('p', {}, 'Nothing has been done yet, because the risks changed while the dialog was open.'),
      ids.length > 1 && el('p', { class: 'muted' }, systems.map(stableId).join(', ')),
      riskNotices(risks, ids.length > 1),
      content,
    );
    if (!confirmed) return [];
    if (action.kind) systems = await readSystems(ids);
    if (!hasNewRisk(risksToShow(action, systems), risks)) {
      return systems.map((system) => ({ ...post(system, acceptedRisks(risks, system)), system }));
    }
  }
}

/** @param {Action} action @param {System[]} systems */
function risksToShow({ kind = '', isForced }, systems) {
  return risksOf(kind, systems).filter(({ Id }) => !(isForced && Id === 'ShutdownSkipped'));
}

/** @param {string[]} ids @returns {Promise<System[]>} */
function readSystems(ids) {
  return Promise.all(ids.map((id) => request('GET', systemUri(id))));
}
