// What the pages of accounts, sessions and the certificate share.
import { confirm } from './dialog.js';
import { el, render } from './dom.js';
import { refresher } from './live.js';
import { readOwnAccount } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./dom.js').Child} Child */
/**
 * Asks in a dialog, and then calls send, which resolves to the words for its outcome.
 * @typedef {(question: {title: string, action: string, danger?: boolean}, content: Child[],
 *   send: () => Promise<Child>) => Promise<unknown>} Ask
 */
/** @typedef {{ask: Ask, isAdministrator: boolean}} Context */

/** No event reports these resources. */
const pollMs = 5000;

/**
 * Returns a page that shows what build resolves to, and keeps it current.
 * @param {string} title @param {(context: Context) => Promise<Child[]>} build
 * @returns {(main: HTMLElement, signal: AbortSignal) => void}
 */
export function settingsPage(title, build) {
  return (main, signal) => {
    const outcome = el('div', { class: 'reports', role: 'alert' });
    const stale = el('div', { role: 'alert' });
    const content = el('div', { class: 'stack', tabindex: -1 }, ui.placeholder('Loading…'));
    const refresh = refresher(load, signal);
    let isLoaded = false;
    async function load() {
      try {
        render(content, await build({ ask, isAdministrator: await readIsAdministrator() }));
        render(stale);
        isLoaded = true;
      } catch (error) {
        if (isLoaded) render(stale, ui.staleNotice(error));
        else render(content, ui.failure(`Cannot load the ${title.toLowerCase()}`, error, refresh));
      }
      return pollMs;
    }
    /** @type {Ask} */
    function ask(question, fields, send) {
      async function submit() {
        outcome.replaceChildren(ui.notice('OK', await send().finally(refresh)));
      }
      return confirm({ ...question, signal, submit }, fields);
    }
    document.title = `${title} · KubeVirt Redfish`;
    main.replaceChildren(el('div', { class: 'stack' }, el('h1', {}, title), outcome, stale, content));
    refresh();
  };
}

/** Decides only which buttons are shown. The server authorizes each request. */
async function readIsAdministrator() {
  const account = await readOwnAccount();
  return account?.RoleId === 'Administrator' && account.Oem.KubeVirt.Chassis.includes('*');
}

/** @param {string} task */
export function needsAdministrator(task) {
  return ui.muted(`Only an Administrator of all chassis can ${task}.`);
}

/**
 * Returns a button that a refresh replaces if subject, which onclick acts on, has changed.
 * @param {string} text @param {unknown} subject @param {() => unknown} onclick @param {import('./dom.js').Attributes} [attributes]
 */
export function actionButton(text, subject, onclick, attributes) {
  return el('button', { type: 'button', 'data-key': JSON.stringify([text, subject]), onclick, ...attributes }, text);
}

/** Splits a field's text at commas and spaces. @param {HTMLInputElement} input */
export function listOf(input) {
  return input.value.split(/[\s,]+/).filter(Boolean);
}
