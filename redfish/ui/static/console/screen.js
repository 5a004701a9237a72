// The viewers of the screen: noVNC, or screenshots in a build without it.
import { el } from '../dom.js';
import { Keyboard } from './keyboard.js';
import { importLibrary } from './loading.js';

/** @typedef {import('./console.js').Viewer} Viewer */
/** @typedef {EventTarget & {scaleViewport: boolean, background: string, focus(): void, sendKey(keysym: number, code: null, down: boolean): void}} RFB */

/** noVNC only reports the guest's clipboard and desktop name as events, and nothing here listens to them. */
export async function loadVncViewer() {
  /** @type {{default: new (target: HTMLElement, socket: WebSocket) => RFB}} */
  const { default: RFB } = await importLibrary('novnc/core/rfb.js');
  /** @param {HTMLElement} stage @returns {Viewer} */
  return (stage) => {
    /** Serves one socket, and removes its canvas when that closes. @type {RFB | undefined} */
    let rfb;
    const controls = el('div');
    const alert = el('div', { role: 'alert' });
    return {
      controls,
      alert,
      hint: 'Click the screen to use the keyboard and mouse. Press Ctrl+] to leave it.',
      attach(socket) {
        // The stage holds the focus between two canvases, so that keys reach the firmware after a reboot.
        socket.addEventListener('close', () => stage.contains(document.activeElement) && stage.focus());
        stage.replaceChildren();
        rfb = new RFB(stage, socket);
        const canvas = /** @type {HTMLCanvasElement} */ (stage.querySelector('canvas'));
        controls.replaceChildren(keyboardOf(rfb, { socket, canvas, alert }).root);
        rfb.scaleViewport = true;
        rfb.background = 'none';
        const attributes = { tabindex: '0', role: 'application', 'aria-label': 'Screen. Press Ctrl+] to leave.' };
        for (const [name, value] of Object.entries(attributes)) canvas.setAttribute(name, value);
        if (document.activeElement === stage) rfb.focus();
      },
      focus: () => rfb?.focus(),
    };
  };
}

/** @param {RFB} rfb @param {{socket: WebSocket, canvas: HTMLCanvasElement, alert: HTMLElement}} parts */
function keyboardOf(rfb, { socket, canvas, alert }) {
  const keyboard = new Keyboard({
    socket,
    canvas,
    alert,
    sendKey: (keysym, down) => rfb.sendKey(keysym, null, down),
    focus: () => rfb.focus(),
  });
  // noVNC drops keys until its handshake is done.
  keyboard.root.disabled = true;
  rfb.addEventListener('connect', () => keyboard.root.removeAttribute('disabled'));
  socket.addEventListener('lost', () => keyboard.root.setAttribute('disabled', ''));
  return keyboard;
}

/** @param {HTMLElement} stage @returns {Viewer} */
export function screenshotViewer(stage) {
  const image = el('img', { alt: 'Screenshot of the system' });
  return {
    hint: 'View only: this server was built without the noVNC library, so you see a screenshot about every second. To use the keyboard and mouse, run the server from its container image or with “make run-full”.',
    attach(socket) {
      socket.addEventListener('message', ({ data }) => {
        URL.revokeObjectURL(image.src);
        image.src = URL.createObjectURL(new Blob([data], { type: 'image/png' }));
        if (!image.parentNode) stage.append(image);
      });
    },
    focus() {},
    destroy: () => URL.revokeObjectURL(image.src),
  };
}
