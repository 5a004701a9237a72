// Keeps pages current. Events only say what to read again, so their order and their content do not matter.
import { send } from './api.js';
import { root } from './redfish.js';

/** The server sends a comment every 5 s, so a stream that is silent for longer than this is dead. */
const silenceMs = 20_000;
const maxBackoffMs = 30_000;
const openWaitMs = 500;
const minPauseMs = 100;

/** @typedef {{origin: string, messageId: string}} Change */

/**
 * The session's stream of server-sent events. Dispatches `change` with a Change as its detail, and `state` when it
 * opens or fails, or when the server says that something may have changed without an event.
 * Missed events are not replayed, so readers must read everything again on `state`.
 */
export class EventStream extends EventTarget {
  /** @type {'connecting' | 'live' | 'down'} */
  state = 'connecting';
  #connection = new AbortController();
  #backoffMs = 0;

  /** @param {AbortSignal} signal Closes the stream. */
  constructor(signal) {
    super();
    /** Reading after this, instead of at once, saves the second read that the opening would cause. */
    this.settled = new Promise((resolve) => {
      this.addEventListener('state', resolve, { once: true });
      setTimeout(resolve, openWaitMs);
    });
    signal.addEventListener('abort', () => this.#connection.abort());
    // A hidden tab gives up its stream: a user has only ten, and a stream keeps the session from expiring.
    document.addEventListener('visibilitychange', () => this.#connect(), { signal });
    this.#connect();
  }

  async #connect() {
    this.#connection.abort();
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    while (!signal.aborted && !document.hidden) {
      await this.#read(signal).catch(() => {}); // every failure has the same remedy
      if (signal.aborted) return;
      if (this.state !== 'down') this.#setState('down');
      this.#backoffMs = Math.min(2 * this.#backoffMs || 500, maxBackoffMs);
      await sleep(this.#backoffMs * (0.5 + Math.random() / 2));
    }
  }

  /** @param {AbortSignal} closed */
  async #read(closed) {
    const silence = new AbortController();
    const watch = () => setTimeout(() => silence.abort(), silenceMs);
    let watchdog = watch();
    const signal = AbortSignal.any([closed, silence.signal]);
    const response = await send('GET', `${root}/EventService/SSE`, { accept: 'text/event-stream', signal });
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    this.#setState('live');
    for (let rest = '', chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
      clearTimeout(watchdog);
      watchdog = watch();
      const lines = (rest + chunk.value).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) this.#receive(line);
    }
  }

  /** @param {string} line */
  #receive(line) {
    if (line === ': alive') this.#backoffMs = 0; // not on opening: one stream after another may open and end at once
    if (line === ': resync') this.#setState('live');
    if (!line.startsWith('data:')) return;
    for (const event of JSON.parse(line.slice('data:'.length)).Events) {
      const detail = { origin: event.OriginOfCondition?.['@odata.id'] ?? '', messageId: event.MessageId };
      this.dispatchEvent(new CustomEvent('change', { detail }));
    }
  }

  /** @param {'live' | 'down'} state */
  #setState(state) {
    this.state = state;
    this.dispatchEvent(new Event('state'));
  }

  /** @param {(change: Change) => void} listener @param {AbortSignal} signal */
  onChange(listener, signal) {
    this.addEventListener('change', (event) => listener(/** @type {CustomEvent} */ (event).detail), { signal });
  }
}

/**
 * Returns a function that requests a run of load. Runs never overlap, and a request during a run causes one more, so
 * no update is lost and no old response replaces a newer one. A pause after each run coalesces bursts.
 * @param {() => Promise<number | undefined>} load Handles its own errors. May resolve to the milliseconds after which
 *   it runs again unasked, if the tab is visible.
 * @param {AbortSignal} signal
 */
export function refresher(load, signal) {
  let requested = false;
  let running = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  async function refresh() {
    requested = true;
    if (running) return;
    running = true;
    while (requested && !signal.aborted) {
      requested = false;
      clearTimeout(timer);
      const started = performance.now();
      const nextMs = await load();
      if (nextMs !== undefined) timer = setTimeout(() => document.hidden || refresh(), nextMs);
      await sleep(Math.min(Math.max(performance.now() - started, minPauseMs), 1000));
    }
    running = false;
  }
  document.addEventListener('visibilitychange', () => document.hidden || refresh(), { signal });
  return refresh;
}

/** @param {number} ms */
function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
