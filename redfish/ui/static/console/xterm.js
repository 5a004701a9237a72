// The viewer of the serial console in a build with xterm.js.
import { el } from '../dom.js';
import { importLibrary, loadStylesheet } from './loading.js';
import { SerialPort } from './serial.js';
import { openWithoutInlineStyles } from './xterm-styles.js';

/** @typedef {import('@xterm/xterm').Terminal} Terminal */
/** @typedef {import('@xterm/xterm').ITerminalAddon & {fit(): void}} FitAddon */

const ESC = '\x1b';
/** Leaves the alternate screen, ends mouse reports, resets modes and clears the screen, but keeps the scrollback. */
const softReset = ['?1047l', '?1000l', '!p', '2J', 'H'].map((sequence) => `${ESC}[${sequence}`).join('');

export async function loadXtermViewer() {
  /** @type {[typeof import('@xterm/xterm'), {FitAddon: new () => FitAddon}, void]} */
  const [{ Terminal }, { FitAddon }] = await Promise.all([
    importLibrary('xterm/xterm.js'),
    importLibrary('xterm/addon-fit.js'),
    loadStylesheet('../lib/xterm/xterm.css'),
  ]);
  /** @param {HTMLElement} stage @returns {import('./console.js').Viewer} */
  return (stage) => {
    const { fontFamily, color: foreground, backgroundColor: background } = getComputedStyle(stage);
    const theme = { foreground, background };
    // With a line height of 1, rows clip the underscores of some fonts.
    const options = { fontFamily, fontSize: 14, lineHeight: 1.15, theme, minimumContrastRatio: 3 };
    const terminal = new Terminal({ ...options, scrollback: 10_000, scrollOnEraseInDisplay: true });
    const port = new SerialPort(guestWriter(terminal));
    terminal.onData((text) => port.send(text));
    const fit = new FitAddon();
    terminal.loadAddon(fit);
    const host = stage.appendChild(el('div', { class: 'console-terminal' }));
    const removeStyles = openWithoutInlineStyles(terminal, host);
    terminal.textarea?.setAttribute('aria-label', 'Serial console. Press Ctrl+] to leave.');
    const resizing = new ResizeObserver(() => host.offsetWidth && fit.fit());
    resizing.observe(host);
    return {
      hint: 'Click the console to type, and press Enter for a prompt. Ctrl+Shift+V pastes (⌘V on a Mac). Press Ctrl+] to leave.',
      attach: (socket) => port.attach(socket),
      print: (text) => port.print(text),
      focus: () => terminal.focus(),
      destroy() {
        resizing.disconnect();
        terminal.dispose();
        removeStyles();
      },
    };
  };
}

/**
 * Returns a function that writes the guest's output. The guest cannot create links or erase the scrollback. It cannot
 * set the clipboard or the title either, because xterm.js leaves those to an addon and to a listener.
 * @param {Terminal} terminal
 */
export function guestWriter(terminal) {
  terminal.parser.registerOscHandler(8, () => true);
  for (const prefix of [undefined, '?'])
    terminal.parser.registerCsiHandler({ prefix, final: 'J' }, ([mode]) => mode === 3);
  let held = '';
  // Firmware sends a full reset, ESC c, at each boot. A handler could drop it, but not write in its place.
  return (/** @type {string} */ output) => {
    const text = held + output;
    held = text.endsWith(ESC) ? ESC : '';
    terminal.write(text.slice(0, text.length - held.length).replaceAll(`${ESC}c`, softReset));
  };
}
