// An action on several systems, and its report. The requests go on while the user opens other pages, so the report
// belongs to the browser tab: every page shows it, and it outlasts a reload, which ends the requests.
import { runAction } from './action.js';
import { currentSession, hasStatus, request, sessionToken } from './api.js';
import { el, render } from './dom.js';
import { readEach, readNewWarnings, stableId, systemUri, warningsOf } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Report} Report */
/** @typedef {import('./redfish.js').System} System */
/** @typedef {import('./action.js').Action} Action */
/**
 * What has become of one system.
 * @typedef {object} Outcome
 * @property {'unsent' | 'unanswered' | 'accepted' | 'failed' | 'skipped' | 'gone'} state
 * @property {string} [error] Why it has failed, or was not sent.
 * @property {Report[]} [warnings]
 */
/** The outcomes are by stable ID. @typedef {{user?: string, name: string, outcomes: Record<string, Outcome>}} Run */

const storageKey = 'kubevirt-redfish.bulk-action';
/** A browser fails requests when too many are waiting. */
const readsAtOnce = 50;
const interrupted = 'A reload, a lost connection or the end of your session has interrupted it.';

/** Holds the report of the last action. */
export const bulkReport = el('div', { class: 'stack tight results', role: 'alert' });
/** Dispatches `change` when isSending may have changed. */
export const bulkEvents = new EventTarget();
/** True from the first request of an action until after its last. */
export let isSending = false;
/** @type {Run | null} */
let last = JSON.parse(sessionStorage.getItem(storageKey) ?? 'null');

/**
 * Asks the user, and sends the action to those of the systems that still exist and that it suits.
 * @param {Action} action @param {string[]} ids
 * @param {{signal: AbortSignal, note?: import('./dom.js').Child}} options The signal only closes dialogs.
 */
export async function runBulk(action, ids, { signal, note }) {
  const token = sessionToken();
  /** @type {Run} */
  const run = { user: currentSession()?.user, name: action.name, outcomes: {} };
  try {
    const systems = await chooseSystems(action, ids, run);
    if (systems.length === 0) return publish(run);
    const notes = [note, ...detailsOf(run, ['skipped', 'gone']).map(({ text }) => ui.muted(text))];
    await runAction(action, systems, { signal, notes }, async (change) => {
      // Whoever logs in next has not confirmed the action. And the server may still be at work on an unanswered request,
      // so it could not judge the next member with that one down.
      const mustStop = sessionToken() !== token || unansweredId(run);
      return mustStop ? null : send(change, run);
    });
  } catch (error) {
    for (const id of ids) run.outcomes[id] = { state: 'unsent', error: ui.errorText(error) };
    publish(run);
  }
  if (last === run) publish(run);
}

/** Reads the systems, records the first outcome of each, and returns those to send to. @param {Action} action @param {string[]} ids @param {Run} run */
async function chooseSystems({ states }, ids, { outcomes }) {
  /** @type {System[]} */
  const systems = [];
  for (let i = 0; i < ids.length; i += readsAtOnce) {
    systems.push(...(await readEach(ids.slice(i, i + readsAtOnce).map(systemUri))));
  }
  const suited = systems.filter((system) => states?.includes(system.PowerState) ?? true);
  for (const id of ids) outcomes[id] = { state: 'gone' };
  for (const system of systems) outcomes[stableId(system)] = { state: 'skipped' };
  for (const system of suited) outcomes[stableId(system)] = { state: 'unsent' };
  return suited;
}

/** Records the outcome of one request, and resolves to its error, or to null. @param {import('./action.js').Confirmed} change @param {Run} run */
async function send({ method, uri, body, system }, run) {
  /** @param {Outcome} outcome */
  function record(outcome) {
    run.outcomes[stableId(system)] = outcome;
    if (last === run) publish(run, true); // a logout has forgotten it otherwise
  }
  last = run;
  record({ state: 'unanswered' });
  try {
    const warnings = warningsOf(await request(method, uri, body));
    record({ state: 'accepted', warnings });
    record({ state: 'accepted', warnings: [...warnings, ...(await readNewWarnings(system))] });
    return null;
  } catch (error) {
    if (hasStatus(error, 404)) record({ state: 'gone' });
    else if (!hasStatus(error, 0)) record({ state: 'failed', error: ui.errorText(error) });
    return error;
  }
}

/** @param {Run} run */
function unansweredId({ outcomes }) {
  return Object.keys(outcomes).find((id) => outcomes[id].state === 'unanswered');
}

/** @param {Run | null} run */
function publish(run, isUnderWay = false) {
  last = run;
  isSending = isUnderWay;
  if (run) sessionStorage.setItem(storageKey, JSON.stringify(run));
  else sessionStorage.removeItem(storageKey);
  showBulkReport();
}

export function forgetBulkReport() {
  publish(null);
}

/** Call it for each page that is opened. It drops a report that only says that everything was accepted. */
export function carryBulkReport() {
  const isClean = (/** @type {Outcome} */ { state, warnings }) => state === 'accepted' && !warnings?.length;
  if (last && !isSending && Object.values(last.outcomes).every(isClean)) forgetBulkReport();
  else showBulkReport();
}

function showBulkReport() {
  const run = last?.user === currentSession()?.user ? last : null;
  render(bulkReport, run && (isSending ? progressNotice(run) : resultNotice(run)));
  bulkEvents.dispatchEvent(new Event('change'));
}

/** @param {Run} run */
function progressNotice(run) {
  const id = unansweredId(run);
  const text = `${run.name}: sending${id ? ` to ${id}` : ''}… Do not close or reload this browser tab.`;
  return ui.detailedNotice('OK', detailsOf(run, ['failed', 'accepted']), text);
}

/** @param {Run} run */
function resultNotice(run) {
  const outcomes = Object.values(run.outcomes);
  const accepted = outcomes.filter(({ state }) => state === 'accepted').length;
  const text = `${run.name}: accepted for ${accepted} of ${ui.systemCount(outcomes.length)}.`;
  const details = detailsOf(run, ['failed', 'unanswered', 'unsent', 'accepted', 'gone', 'skipped']);
  return ui.reportNotice({ severity: 'OK', text, details }, forgetBulkReport);
}

/** Returns one line for the systems that share an outcome, and one for each warning. @param {Run} run @param {Outcome['state'][]} states @returns {Report[]} */
function detailsOf({ name, outcomes }, states) {
  return states.flatMap((state) => {
    const entries = Object.entries(outcomes).filter(([, outcome]) => outcome.state === state);
    if (state === 'accepted') {
      return entries.flatMap(([id, { warnings = [] }]) => warnings.map((w) => ({ ...w, text: `${id}: ${w.text}` })));
    }
    return [...Map.groupBy(entries, ([, { error }]) => error)].map(([error, same]) =>
      describe(state, name, same.map(([id]) => id).join(', '), error),
    );
  });
}

/** @param {Exclude<Outcome['state'], 'accepted'>} state @param {string} name @param {string} ids @param {string} [error] @returns {Report} */
function describe(state, name, ids, error = interrupted) {
  switch (state) {
    case 'failed':
      return { severity: 'Critical', text: `${name} failed for ${ids}. ${error}` };
    case 'unanswered':
      return {
        severity: 'Warning',
        text: `There was no answer for ${ids}, so check whether the action has reached that VM.`,
      };
    case 'unsent':
      return { severity: 'Critical', text: `${name} was not sent to ${ids}. ${error}` };
    case 'gone':
      return { severity: 'Warning', text: `Skipped, because deleted or hidden from your account: ${ids}.` };
    case 'skipped':
      return { severity: 'OK', text: `Skipped, because ${name} does not apply in that power state: ${ids}.` };
  }
}
