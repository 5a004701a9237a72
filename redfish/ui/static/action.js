// Confirms an action on one system or several, and sends it with the risks that the user has accepted.
import { ApiError, request } from './api.js';
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { stableId, systemUri } from './redfish.js';
import { acceptedRisks, riskNotices } from './risk.js';
import { systemCount } from './widgets.js';

/** @typedef {import('./redfish.js').System} System */
/** @typedef {import('./risk.js').Found} Found */
/** @typedef {{method: 'POST' | 'PATCH', uri: string, body: object}} Change */
/** @typedef {Change & {system: System}} Confirmed */
/**
 * @typedef {object} Action
 * @property {string} name Names it in reports.
 * @property {(systems: System[]) => Found[]} risks
 * @property {boolean} [asksOnlyAboutRisks] True if it needs no dialog unless it has a risk.
 * @property {(systems: System[], subject: string, risks: Found[]) => Proposal} propose Called for each dialog, so
 *   fields whose values must last are created outside of it.
 */
/**
 * @typedef {object} Proposal
 * @property {Omit<import('./dialog.js').Question, 'signal'>} question
 * @property {import('./dom.js').Child} [subtitle] Stands above the risks, whereas the content follows them.
 * @property {import('./dom.js').Child[]} content
 * @property {(system: System, accepted: string[]) => Change} change Called for each system once the user has confirmed,
 *   with the IDs of the risks that were accepted for it.
 */

/**
 * Reads the systems, asks the user, and sends the requests. The server refuses those that have gained a risk since, and
 * the user is then asked about these. Rejects if a system cannot be read.
 * @param {Action} action @param {string[]} ids @param {AbortSignal} signal
 * @param {(change: Confirmed) => Promise<unknown>} send Reports the outcome, and resolves to the error, if any.
 */
export async function runAction(action, ids, signal, send) {
  /** @type {System[]} */
  let systems = await Promise.all(ids.map((id) => request('GET', systemUri(id))));
  let risks = action.risks(systems);
  /** @type {Found[]} */
  const shown = [];
  for (let isRepeat = false; systems.length > 0; isRepeat = true) {
    const subject = systems.length === 1 ? stableId(systems[0]) : systemCount(systems.length);
    const proposal = action.propose(systems, subject, risks);
    const mustAsk = risks.length > 0 || !action.asksOnlyAboutRisks;
    if (mustAsk && !(await ask(proposal, systems, risks, { isRepeat, signal }))) return;
    shown.push(...risks);
    risks = [];
    // One after the other, so that the server judges each member with the previous ones already down.
    for (const system of systems) {
      const error = await send({ ...proposal.change(system, acceptedRisks(shown, system)), system });
      if (error instanceof ApiError) risks.push(...error.risks.map((risk) => ({ ...risk, system })));
    }
    systems = systems.filter((system) => risks.some((risk) => risk.system === system));
  }
}

/**
 * @param {Proposal} proposal @param {System[]} systems @param {Found[]} risks
 * @param {{isRepeat: boolean, signal: AbortSignal}} options
 */
function ask({ question, subtitle, content }, systems, risks, { isRepeat, signal }) {
  const isBulk = systems.length > 1;
  return confirm(
    { ...question, danger: question.danger || risks.some((risk) => risk.Consent), signal },
    subtitle,
    isRepeat && el('p', {}, 'The server has not done this yet, because a new risk has come up.'),
    isBulk && el('p', { class: 'muted' }, systems.map(stableId).join(', ')),
    riskNotices(risks, isBulk),
    content,
  );
}
