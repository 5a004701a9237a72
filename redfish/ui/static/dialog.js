// Modal dialogs.
import { el } from './dom.js';
import { errorText, form, notice } from './widgets.js';

/** @typedef {import('./dom.js').Child} Child */
/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} action The label of the button that confirms.
 * @property {boolean} [danger]
 * @property {AbortSignal} signal
 * @property {() => Promise<unknown>} [submit] Runs on confirmation. If it fails, the dialog stays open and says why.
 */

/**
 * Asks in a modal dialog, which can be confirmed only while its fields are valid. The focus is on Cancel, unless a field
 * has `autofocus`. Resolves to false on Cancel, on Escape, and when signal aborts.
 * @param {Question} question
 * @param {...(Child | Child[])} content
 * @returns {Promise<boolean>}
 */
export async function confirm({ title, action, danger, signal, submit }, ...content) {
  if (signal.aborted || document.querySelector('dialog[open]')) return false; // a double click must not ask twice
  const dialog = el('dialog', { 'aria-label': title });
  const cancel = el('button', { type: 'button', autofocus: true, onclick: () => dialog.close() }, 'Cancel');
  const accept = el('button', { class: danger ? 'primary danger' : 'primary' }, action);
  const buttons = el('div', { class: 'toolbar end' }, cancel, accept);
  const alert = el('div', { role: 'alert' });
  async function onsubmit() {
    alert.replaceChildren();
    cancel.disabled = true; // a request cannot be taken back
    try {
      await submit?.();
      dialog.close('yes');
    } catch (error) {
      alert.append(notice('Critical', errorText(error)));
    }
    cancel.disabled = false;
  }
  dialog.addEventListener('cancel', (event) => cancel.disabled && event.preventDefault());
  dialog.append(form(onsubmit, el('h2', {}, title), ...content.flat(), alert, buttons));
  signal.addEventListener('abort', () => dialog.close());
  document.body.append(dialog);
  dialog.showModal();
  dialog.scrollTop = 0; // the focus on Cancel would scroll a warning out of sight
  await new Promise((resolve) => dialog.addEventListener('close', resolve));
  dialog.remove();
  return dialog.returnValue === 'yes';
}
