// The picture of the screen on the overview. The server audits every look at a screen, so the picture waits until the
// user asks for it. Otherwise each visit would add two entries to the audit log.
import { connect, howToEnable } from './console/connection.js';
import { el, render } from './dom.js';
import { hasGuest, stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @type {import('./system.js').Tab} */
export function screenPreview(panel, machine, signal) {
  const image = el('img', { alt: 'Open the screen' });
  const link = el('a', { hidden: true }, image);
  const note = ui.muted('');
  const frame = el('div', {}, link, note);
  const button = el('button', { type: 'button', onclick: toggle });
  const toolbar = el('div', {}, button);
  let isWanted = false;
  /** @type {AbortController | undefined} */
  let connection;
  /** Shows text instead of the picture, so that an old one does not pass for the current one. @param {string} text */
  function say(text) {
    link.hidden = text !== '';
    render(note, text);
  }
  function toggle() {
    isWanted = !isWanted;
    update();
  }
  function update() {
    if (!machine.snapshot) return;
    const { system } = machine.snapshot;
    const obstacle = whyNoPicture(machine.snapshot);
    link.href = `#/systems/${stableId(system)}/screen`;
    frame.classList.toggle('preview', isWanted && !obstacle);
    toolbar.hidden = Boolean(obstacle) && !isWanted;
    render(button, isWanted ? 'Hide preview' : 'Show preview');
    // A hidden tab gives up its connection, which would keep the session alive and count against the user's limit.
    if (!isWanted || obstacle || document.hidden) {
      connection?.abort();
      connection = undefined;
      say(obstacle || 'The preview shows what is on the VM’s screen. The audit log records that you have looked.');
    } else if (!connection) {
      connection = new AbortController();
      watch(system.Oem.KubeVirt.ScreenshotURI ?? '', image, say, AbortSignal.any([signal, connection.signal]));
    }
  }
  document.addEventListener('visibilitychange', update, { signal });
  panel.append(ui.card('Screen', frame, toolbar));
  return update;
}

/** @param {string} uri @param {HTMLImageElement} image @param {(text: string) => void} say @param {AbortSignal} signal */
function watch(uri, image, say, signal) {
  /** @param {MessageEvent} event */
  function show({ data }) {
    URL.revokeObjectURL(image.src);
    image.src = URL.createObjectURL(new Blob([data], { type: 'image/png' }));
    say('');
  }
  say('Waiting for a picture…');
  signal.addEventListener('abort', () => URL.revokeObjectURL(image.src));
  connect(uri, {
    takeOver: false,
    signal,
    onOpen: (socket) => socket.addEventListener('message', show, { signal }),
    onStatus: ({ detail }) => say(detail ?? 'Waiting for a picture…'),
  });
}

/** @param {import('./machine.js').Snapshot} snapshot */
function whyNoPicture({ system, canOperate }) {
  if (!system.Oem.KubeVirt.ScreenshotURI) return `Consoles are off. ${howToEnable}`;
  if (!canOperate) return 'You need the Operator role to see the screen.';
  return hasGuest(system) ? '' : 'There is nothing to show, because the VM is not running.';
}
