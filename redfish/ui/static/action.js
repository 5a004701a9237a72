// Confirms an action on one system or several, and sends it with the risks that the user has accepted.
import { ApiError } from './api.js';
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { stableId } from './redfish.js';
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
 * @property {boolean} [staysOpen] True if its dialog stays open after a failure, so that the user can correct a field.
 * @property {(string | null)[]} [states] The power states of the systems that it goes to in a bulk action. Default: all.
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
 * Asks the user, and sends the requests. The server refuses those that have gained a risk since the systems were read,
 * and the user is then asked about these.
 * @param {Action} action @param {System[]} systems Read just now.
 * @param {{signal: AbortSignal, notes?: import('./dom.js').Child[]}} options The notes are for the first dialog.
 * @param {(change: Confirmed) => Promise<unknown>} send Reports the outcome, and resolves to the error, if any.
 */
export async function runAction(action, systems, { signal, notes = [] }, send) {
  let risks = action.risks(systems);
  /** @type {Found[]} */
  const shown = [];
  while (systems.length > 0) {
    const subject = systems.length === 1 ? stableId(systems[0]) : systemCount(systems.length);
    const proposal = action.propose(systems, subject, risks);
    shown.push(...risks);
    /** @type {Found[]} */
    const gained = [];
    async function sendAll() {
      // One after the other, so that the server judges each member with the previous ones already down.
      for (const system of systems) {
        const error = await send({ ...proposal.change(system, acceptedRisks(shown, system)), system });
        const refusedFor = error instanceof ApiError ? error.risks : [];
        gained.push(...refusedFor.map((risk) => ({ ...risk, system })));
        if (error && action.staysOpen && refusedFor.length === 0) throw error;
      }
    }
    const mustAsk = risks.length > 0 || !action.asksOnlyAboutRisks;
    const submit = mustAsk && action.staysOpen ? sendAll : undefined;
    if (mustAsk && !(await ask(proposal, systems, risks, { signal, notes, submit }))) return;
    if (!submit) await sendAll();
    risks = gained;
    systems = systems.filter((system) => risks.some((risk) => risk.system === system));
    notes = [el('p', {}, 'The server has not done this yet, because a new risk has come up.')];
  }
}

/**
 * @param {Proposal} proposal @param {System[]} systems @param {Found[]} risks
 * @param {{signal: AbortSignal, notes: import('./dom.js').Child[], submit?: () => Promise<unknown>}} options
 */
function ask({ question, subtitle, content }, systems, risks, { signal, notes, submit }) {
  const isBulk = systems.length > 1;
  return confirm(
    { ...question, danger: question.danger || risks.some((risk) => risk.Consent), signal, submit },
    subtitle,
    isBulk && el('p', {}, systems.map(stableId).join(', ')),
    notes,
    riskNotices(risks, isBulk),
    content,
  );
}
