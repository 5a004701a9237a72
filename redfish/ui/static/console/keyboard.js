// Types on the screen's keyboard: key combinations that the browser or its host would catch, and text.
import { confirm } from '../dialog.js';
import { el, render } from '../dom.js';
import { field, muted, reportNotice } from '../widgets.js';
import { resetDetector } from './reset.js';

/**
 * @typedef {object} Screen
 * @property {WebSocket} socket
 * @property {HTMLCanvasElement} canvas
 * @property {HTMLElement} alert Outlasts the connection.
 * @property {(keysym: number, down: boolean) => void} sendKey
 * @property {() => void} focus
 */

// X11 keysyms. That of a printable ASCII character is its code.
const [shift, ctrl, alt, tab, enter, f1] = [0xffe1, 0xffe3, 0xffe9, 0xff09, 0xff0d, 0xffbe];
const functionKeys = Array.from({ length: 12 }, (_, i) => ({ name: `F${i + 1}`, keysym: f1 + i }));
/** @type {Record<string, number[]>} */
const combinations = {
  ...Object.fromEntries(functionKeys.map(({ name, keysym }) => [`Ctrl-Alt-${name}`, [ctrl, alt, keysym]])),
  'Ctrl-Alt-Backspace': [ctrl, alt, 0xff08],
  'Ctrl-W': [ctrl, 0x77],
  'Alt-Tab': [alt, tab],
  'Alt-F4': [alt, f1 + 3],
  Super: [0xffeb],
  Escape: [0xff1b],
  ...Object.fromEntries(functionKeys.map(({ name, keysym }) => [name, [keysym]])),
};

/** QEMU passes on one key event every 10 ms, and drops those that overflow its queue. */
const eventMs = 12;
const maxCharacters = 10_000;

/** The buttons that type, for as long as one connection lasts. */
export class Keyboard {
  root = el('fieldset', { class: 'toolbar', tabindex: -1 });
  /** @type {AbortController | undefined} */
  #typing;
  #closed = new AbortController();
  /** What is left of a text whose typing has stopped. */
  #rest = '';
  #screen;

  /** @param {Screen} screen */
  constructor(screen) {
    this.#screen = screen;
    // After a reboot, the rest of a password would reach another prompt.
    screen.socket.addEventListener('lost', () =>
      this.#closed.abort('The connection to the screen was lost, so the last of them may not have arrived.'),
    );
    this.#render();
  }

  #render(percent = 0) {
    /** @param {string} key @param {() => unknown} onclick */
    const button = (key, onclick, label = key) => el('button', { 'data-key': key, onclick }, label);
    if (this.#typing)
      return render(
        this.root,
        button('stop', () => this.#typing?.abort(''), `Stop typing (${percent}%)`),
      );
    render(
      this.root,
      this.#rest !== '' && button('Type the rest', () => this.#paste(this.#rest)),
      button('Paste text', () => this.#paste()),
      button('Send keys', () => this.#chooseKeys()),
      button('Send Ctrl-Alt-Del', () => this.#pressAndFocus([ctrl, alt, 0xffff])),
    );
  }

  /** @param {number[]} keys */
  #press(keys) {
    for (const key of keys) this.#screen.sendKey(key, true);
    for (const key of keys.toReversed()) this.#screen.sendKey(key, false);
  }

  /** @param {number[]} keys */
  #pressAndFocus(keys) {
    this.#press(keys);
    this.#screen.focus(); // a login or the firmware's menu keys come next
  }

  async #chooseKeys() {
    const options = Object.keys(combinations).map((name) => el('option', {}, name));
    const select = el('select', { autofocus: true }, options);
    const question = { title: 'Send keys', action: 'Send', signal: this.#closed.signal };
    if (await confirm(question, field('Key combination', select))) this.#pressAndFocus(combinations[select.value]);
  }

  async #paste(initial = '') {
    // A spell checker can send the text, which is often a secret, to a service.
    const area = el('textarea', {
      rows: 6,
      required: true,
      autofocus: true,
      spellcheck: 'false',
      autocomplete: 'off',
      autocapitalize: 'off',
    });
    area.value = initial;
    area.addEventListener('input', () => area.setCustomValidity(whyUntypable(area.value)));
    const hint = muted(
      'The text is typed key by key, so the VM must use a US keyboard layout. A line break presses Enter.',
    );
    const question = { title: 'Paste text', action: 'Type', signal: this.#closed.signal };
    const confirmed = await confirm(question, hint, field('Text to type', area));
    const text = area.value;
    area.value = '';
    if (confirmed) await this.#type(text);
  }

  /** @param {string} text */
  async #type(text) {
    const typing = new AbortController();
    this.#typing = typing;
    const { canvas, alert } = this.#screen;
    const signal = AbortSignal.any([typing.signal, this.#closed.signal]);
    const wasReset = resetDetector(canvas);
    alert.replaceChildren();
    let typed = 0;
    for (; typed < text.length; typed++) {
      // Before each key, because a timer of its own could fall behind the keys in a busy or hidden tab.
      if (await wasReset()) typing.abort("The screen's content has been replaced, as it is when the guest reboots.");
      if (signal.aborted) break;
      const keys = keysFor(text[typed]);
      this.#press(keys);
      this.#render(Math.floor((100 * typed) / text.length));
      await new Promise((resolve) => setTimeout(resolve, 2 * keys.length * eventMs));
    }
    this.#typing = undefined;
    this.#rest = this.#closed.signal.aborted ? '' : text.slice(typed);
    if (typed < text.length) {
      const count = `${typed.toLocaleString()} of ${text.length.toLocaleString()} characters`;
      const report = `Typing stopped after ${count}. ${signal.reason}`;
      alert.append(reportNotice({ severity: 'Warning', text: report }, () => alert.replaceChildren()));
    }
    this.#render();
    if (this.root.contains(document.activeElement)) this.#screen.focus();
  }
}

/** Returns "" if all of the text can be typed. @param {string} text */
function whyUntypable(text) {
  if (text.length > maxCharacters) return `Use at most ${maxCharacters.toLocaleString()} characters.`;
  const [other] = text.match(/[^ -~\n\t]/u) ?? [];
  return other ? `A US keyboard has no key for “${other}”.` : '';
}

/** QEMU maps a keysym to its key, but does not press Shift for it. @param {string} char */
function keysFor(char) {
  if (char === '\n') return [enter];
  if (char === '\t') return [tab];
  return /[A-Z~!@#$%^&*()_+{}|:"<>?]/.test(char) ? [shift, char.charCodeAt(0)] : [char.charCodeAt(0)];
}
