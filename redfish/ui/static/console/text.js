// The viewer of the serial console in a build without xterm.js: a text area that only the guest writes to.
import { el } from '../dom.js';
import { Scrollback } from './scrollback.js';
import { SerialPort } from './serial.js';

/** What a VT220 sends for keys that type no text. @type {Record<string, string | undefined>} */
const keys = {
  Enter: '\r',
  Backspace: '\x7f',
  Tab: '\t',
  Escape: '\x1b',
  ArrowUp: '\x1b[A',
  ArrowDown: '\x1b[B',
  ArrowRight: '\x1b[C',
  ArrowLeft: '\x1b[D',
  Home: '\x1b[1~',
  Delete: '\x1b[3~',
  End: '\x1b[4~',
};

/** @param {HTMLElement} stage @returns {import('./console.js').Viewer} */
export function textViewer(stage) {
  const label = 'Serial console. Press Ctrl+] to leave.';
  const area = el('textarea', { 'aria-label': label, spellcheck: 'false', autocapitalize: 'off', autocorrect: 'off' });
  stage.append(area);
  const scrollback = new Scrollback();
  let frame = 0;
  const redraw = () => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => draw(area, scrollback));
  };
  const port = new SerialPort((text) => {
    scrollback.write(text);
    redraw();
  });
  forwardInput(area, (text) => {
    port.send(text);
    area.scrollTop = area.scrollHeight;
    redraw();
  });
  return {
    hint: 'This server was built without the xterm.js library, so the console shows plain text and cannot draw menus or editors. Click the console to type. Press Ctrl+] to leave it.',
    attach: (socket) => port.attach(socket),
    print: (text) => port.print(text),
    focus: () => area.focus(),
  };
}

/** Follows the output unless the user has scrolled up. @param {HTMLTextAreaElement} area @param {Scrollback} scrollback */
function draw(area, scrollback) {
  const { scrollTop, selectionStart, selectionEnd } = area;
  const following = area.scrollHeight - scrollTop - area.clientHeight < 8;
  const { text, cursor } = scrollback.snapshot();
  area.value = text;
  if (selectionStart === selectionEnd) area.setSelectionRange(cursor, cursor);
  else area.setSelectionRange(selectionStart, selectionEnd);
  area.scrollTop = following ? area.scrollHeight : scrollTop;
}

/** @param {HTMLTextAreaElement} area @param {(text: string) => void} send */
function forwardInput(area, send) {
  area.addEventListener('keydown', (event) => {
    const text = encodeKey(event, area.selectionStart !== area.selectionEnd);
    if (!text) return;
    event.preventDefault();
    area.selectionStart = area.selectionEnd; // so that the next Ctrl+C interrupts
    send(text);
  });
  area.addEventListener('beforeinput', (event) => {
    event.preventDefault();
    if (event.data && ['insertText', 'insertFromPaste'].includes(event.inputType)) {
      send(event.data.replace(/\r?\n/g, '\r'));
    }
  });
  // A dead key or an input method edits the area regardless. The next drawing undoes that.
  area.addEventListener('compositionend', (event) => send(event.data));
}

/** Returns nothing for a key that the browser should handle. @param {KeyboardEvent} event @param {boolean} hasSelection */
function encodeKey({ key, ctrlKey, shiftKey, altKey, metaKey, isComposing }, hasSelection) {
  if (altKey || metaKey || isComposing) return undefined;
  if (!ctrlKey) return shiftKey && key !== 'Enter' && key !== 'Backspace' ? undefined : keys[key];
  const isClipboard = key === 'v' || (key === 'c' && hasSelection);
  return /^[a-z[\\]$/.test(key) && !isClipboard ? String.fromCharCode(key.charCodeAt(0) & 0x1f) : undefined;
}
