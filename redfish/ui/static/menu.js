// A button that opens a list of further buttons. The browser closes a popover on Escape and on a click elsewhere.
import { el } from './dom.js';

/**
 * @param {{id: string, text: string, label: string, disabled?: boolean}} button `label` must contain `text`.
 * @param {...import('./dom.js').Child} items
 */
export function menu({ id, text, label, disabled }, ...items) {
  const opener = el('button', { type: 'button', popovertarget: id, 'aria-label': label, disabled }, text);
  const list = el('div', { id, popover: true, onbeforetoggle: place }, items);
  list.addEventListener('click', () => list.hidePopover());
  /** Sets the position on the root, because a live update would remove the list's own style. */
  function place() {
    const { bottom, right } = opener.getBoundingClientRect();
    document.documentElement.style.setProperty('--menu-top', `${bottom + scrollY}px`);
    document.documentElement.style.setProperty('--menu-right', `${right + scrollX}px`);
  }
  return el('div', { class: 'menu', 'data-key': id }, opener, list);
}
