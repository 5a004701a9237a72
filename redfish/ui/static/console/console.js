// The screen or the serial console of a system: a status line, controls, and a viewer that suits the build.
import { confirm } from '../dialog.js';
import { el } from '../dom.js';
import { hasGuest } from '../redfish.js';
import { connect, howToEnable } from './connection.js';
import { readHistory } from './history.js';
import { hasLibraries, loadStylesheet } from './loading.js';
import { loadVncViewer, screenshotViewer } from './screen.js';
import { textViewer } from './text.js';
import { loadXtermViewer } from './xterm.js';

/** @typedef {import('./connection.js').Status} Status */
/** @typedef {'screen' | 'serial'} Kind */
/**
 * The part of a ComputerSystem that consoles read. The URIs are absent while consoles are off.
 * @typedef {object} System
 * @property {string | null} [PowerState]
 * @property {{WebSocket?: {ConsoleURI?: string}}} [SerialConsole]
 * @property {{KubeVirt?: {GraphicalConsoleURI?: string, ScreenshotURI?: string, Phase?: string | null, [name: string]: unknown}}} [Oem]
 */
/**
 * Draws a console into the stage element. It outlives its sockets.
 * @typedef {object} Viewer
 * @property {string} hint
 * @property {(socket: WebSocket) => void} attach Takes each new socket, once it is open.
 * @property {() => void} focus
 * @property {HTMLElement} [controls]
 * @property {HTMLElement} [alert] Tells what has become of an action of the controls.
 * @property {(text: string) => void} [print] Only for the serial console.
 * @property {() => void} [destroy]
 */

/** The label and the tone of each state. */
const states = {
  connecting: ['Connecting', 'busy'],
  connected: ['Connected', 'ok'],
  waiting: ['System is off', ''],
  starting: ['System is starting', 'busy'],
  reconnecting: ['Reconnecting', 'warning'],
  inUse: ['In use', 'warning'],
  takenOver: ['Taken over', 'warning'],
  free: ['No longer in use', ''],
  closed: ['Disconnected', 'error'],
  denied: ['Not allowed', 'error'],
  disabled: ['Consoles are off', ''],
};

/** The states in which the user can connect without taking the console over. @type {Record<string, string | undefined>} */
const connectLabels = { closed: 'Reconnect', inUse: 'Try again', free: 'Connect' };

/** @type {Status} */
const disabled = { state: 'disabled', detail: howToEnable };

/**
 * Renders a console into container and connects it. Call update with each new body of the system.
 * @param {HTMLElement} container @param {Kind} kind @param {System} system
 */
export function mountConsole(container, kind, system) {
  const view = new ConsoleView(kind, system);
  container.replaceChildren(view.root);
  view.start();
  return view;
}

class ConsoleView {
  /** @type {Viewer | undefined} */
  #viewer;
  /** @type {Status} */
  #status = { state: 'connecting' };
  /** Ends the current connection, or the loading that precedes it. */
  #attempt = new AbortController();
  #kind;
  #system;
  #label = el('strong');
  #detail = el('span', { class: 'muted' });
  #stage = el('div', { class: 'console-stage', tabindex: -1 });
  #hint = el('p', { class: 'console-hint muted' });
  #reconnect = el('button', { onclick: () => this.start().then(() => this.#focus()) });
  #takeOver = el('button', { class: 'primary', onclick: () => this.#askToTakeOver() }, 'Take over');
  #fullScreen = el('button', { onclick: () => this.#toggleFullScreen() }, 'Full screen');

  /** @param {Kind} kind @param {System} system */
  constructor(kind, system) {
    this.#kind = kind;
    this.#system = system;
    const status = el('p', { role: 'status' }, this.#label, ' ', this.#detail);
    const controls = el('div', { class: 'toolbar' }, this.#reconnect, this.#takeOver, this.#fullScreen);
    const bar = el('div', { class: 'toolbar spread console-bar' }, status, controls);
    this.root = el('section', { class: 'card console', 'data-kind': kind }, bar, this.#stage, this.#hint);
    this.root.addEventListener('fullscreenchange', () => this.#render());
    this.#stage.addEventListener('keydown', (event) => this.#leaveOnShortcut(event), { capture: true });
  }

  /** @param {System} system */
  update(system) {
    const wasEnabled = this.#status.state !== 'disabled';
    this.#system = system;
    if (isEnabled(system) === wasEnabled) this.#render();
    else this.start();
  }

  destroy() {
    this.#attempt.abort();
    this.#viewer?.destroy?.();
    this.root.remove();
  }

  /** Loads what is missing, and replaces the connection. */
  async start({ takeOver = false } = {}) {
    this.#attempt.abort();
    this.#attempt = new AbortController();
    const { signal } = this.#attempt;
    this.#show(isEnabled(this.#system) ? { state: 'connecting' } : disabled);
    try {
      const [full] = await Promise.all([hasLibraries(), loadStylesheet('console.css')]);
      const uri = consoleURI(this.#system, this.#kind, full);
      if (!uri) return;
      const createViewer = await loadViewer(this.#kind, full);
      if (signal.aborted) return;
      if (!this.#viewer) {
        this.#viewer = createViewer(this.#stage);
        if (this.#viewer.controls) this.#fullScreen.before(this.#viewer.controls);
        if (this.#viewer.alert) this.#stage.before(this.#viewer.alert);
        const history = this.#viewer.print && hasGuest(this.#system) && (await readHistory(uri));
        if (signal.aborted) return;
        if (history) this.#viewer.print?.(history);
      }
      connect(uri, { takeOver, signal, onOpen: this.#viewer.attach, onStatus: (status) => this.#show(status) });
    } catch (error) {
      console.error(error);
      const detail = 'The console could not be loaded. If that happens again, reload the page.';
      if (!signal.aborted && isEnabled(this.#system)) this.#show({ state: 'closed', detail });
    }
  }

  /** @param {Status} status */
  #show(status) {
    this.#status = status.state === 'disabled' ? disabled : status;
    this.#render();
  }

  #render() {
    const { state, detail = '' } = withPower(this.#status, this.#system);
    const [label, tone] = states[state];
    const unavailable = state === 'denied' || state === 'disabled';
    this.root.dataset.state = state;
    this.#label.className = `state ${tone}`;
    setText(this.#label, label);
    setText(this.#detail, detail);
    setText(this.#hint, this.#viewer?.hint ?? '');
    setText(this.#fullScreen, document.fullscreenElement ? 'Exit full screen' : 'Full screen');
    this.#stage.hidden = this.#hint.hidden = unavailable;
    this.#fullScreen.hidden = unavailable && !document.fullscreenElement;
    const isTaken = state === 'inUse' || state === 'takenOver';
    setText(this.#reconnect, connectLabels[state] ?? '');
    this.#reconnect.hidden = !connectLabels[state];
    this.#reconnect.classList.toggle('primary', !isTaken);
    this.#takeOver.hidden = !isTaken && !this.#status.mayBeInUse;
    if (this.#viewer?.controls) this.#viewer.controls.hidden = unavailable || isTaken || state === 'free';
  }

  #focus() {
    this.#stage.focus();
    this.#viewer?.focus();
  }

  async #askToTakeOver() {
    const question = {
      title: 'Take over the console?',
      action: 'Take over',
      danger: true,
      signal: this.#attempt.signal,
    };
    const effect =
      'Only one person or program can use a console at a time. Whoever has it now is disconnected, and may be told your user name.';
    if (!(await confirm(question, el('p', {}, this.#status.detail), el('p', {}, effect)))) return;
    await this.start({ takeOver: true });
    this.#focus();
  }

  async #toggleFullScreen() {
    if (document.fullscreenElement) return document.exitFullscreen();
    // Some browsers and policies refuse, which leaves the console as it is.
    await this.root.requestFullscreen?.().catch(console.error);
    this.#focus();
  }

  /** Tab and Escape belong to the guest, so Ctrl+] moves the focus to the controls. @param {KeyboardEvent} event */
  #leaveOnShortcut(event) {
    // Windows reports AltGr, which some layouts need for "]", as Ctrl+Alt.
    if (!event.ctrlKey || event.altKey || (event.key !== ']' && event.code !== 'BracketRight')) return;
    event.preventDefault();
    event.stopPropagation();
    // The viewer will miss the real release, which would leave Ctrl pressed in the guest.
    for (const code of ['ControlLeft', 'ControlRight']) {
      event.target?.dispatchEvent(new KeyboardEvent('keyup', { key: 'Control', code }));
    }
    this.#fullScreen.focus();
  }
}

/** @param {Kind} kind @param {boolean} full @returns {Promise<(stage: HTMLElement) => Viewer>} */
async function loadViewer(kind, full) {
  if (kind === 'screen') return full ? loadVncViewer() : screenshotViewer;
  return full ? loadXtermViewer() : textViewer;
}

/** @param {System} system @param {Kind} kind @param {boolean} full */
function consoleURI(system, kind, full) {
  if (kind === 'serial') return system.SerialConsole?.WebSocket?.ConsoleURI;
  return full ? system.Oem?.KubeVirt?.GraphicalConsoleURI : system.Oem?.KubeVirt?.ScreenshotURI;
}

/** One setting turns all consoles on. @param {System} system */
function isEnabled(system) {
  return Boolean(system.SerialConsole?.WebSocket?.ConsoleURI);
}

/**
 * Says why no VMI runs.
 * @param {Status} status @param {System} system
 * @returns {{state: keyof typeof states, detail?: string}}
 */
function withPower({ state, detail }, { PowerState: power }) {
  if (state !== 'noGuest') return { state, detail };
  const promise = 'The console connects as soon as the VM runs.';
  if (power === 'Off') return { state: 'waiting', detail: promise };
  return { state: power === 'PoweringOn' ? 'starting' : 'connecting', detail: promise };
}

/** Leaves equal text alone, so that a screen reader does not repeat it. @param {Node} node @param {string} text */
function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}
