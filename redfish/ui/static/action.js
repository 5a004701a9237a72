// Confirms an action on one system or several, from what the server says about them now.
import { request } from './api.js';
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { quorumWarnings } from './quorum.js';
import { stableId, systemUri } from './redfish.js';
import { notice, systemCount } from './widgets.js';

/** @typedef {import('./redfish.js').System} System */
/** @typedef {{uri: string, body: object}} Post */
/**
 * @typedef {object} Action
 * @property {string} name Names it in reports.
 * @property {boolean} disrupts Whether it takes a running guest down.
 * @property {(systems: System[], subject: string) => Proposal} propose
 */
/**
 * @typedef {object} Proposal
 * @property {Omit<import('./dialog.js').Question, 'signal'>} question
 * @property {import('./dom.js').Child[]} content
 * @property {(system: System) => Post} post Called for each system once the user has confirmed.
 */

/**
 * Resolves to a request for each ID, or to none if the user declines. A dialog can stay open for long, so it asks again
 * if a new danger to quorum has come up meanwhile. Rejects if a system cannot be read.
 * @param {Action} action @param {string[]} ids @param {AbortSignal} signal
 * @returns {Promise<Post[]>}
 */
export async function confirmAction(action, ids, signal) {
  let systems = await readSystems(ids);
  for (let isRepeat = false; ; isRepeat = true) {
    const warnings = action.disrupts ? await quorumWarnings(systems) : [];
    const { question, content, post } = action.propose(systems, ids.length === 1 ? ids[0] : systemCount(ids.length));
    const confirmed = await confirm(
      { ...question, danger: question.danger || warnings.length > 0, signal },
      isRepeat && el('p', {}, 'Nothing was sent yet, because the control plane has changed since you were asked.'),
      ids.length > 1 && el('p', { class: 'muted' }, systems.map(stableId).join(', ')),
      warnings.map((text) => notice('Critical', text)),
      content,
    );
    if (!confirmed) return [];
    const posts = systems.map(post);
    if (!action.disrupts || !systems.some((system) => system.Oem.KubeVirt.Member)) return posts;
    systems = await readSystems(ids);
    if ((await quorumWarnings(systems)).every((text) => warnings.includes(text))) return posts;
  }
}

/** @param {string[]} ids @returns {Promise<System[]>} */
function readSystems(ids) {
  return Promise.all(ids.map((id) => request('GET', systemUri(id))));
}
