// Keeps a console's WebSocket open, and decides from its close code whether to open another.
import { ApiError, hasStatus, request, sessionToken } from '../api.js';
import { time } from '../widgets.js';

/**
 * @typedef {object} Status
 * @property {'connecting' | 'noGuest' | 'connected' | 'reconnecting' | 'inUse' | 'takenOver' | 'free' | 'closed' | 'denied' | 'disabled'} state
 * @property {string} [detail]
 * @property {boolean} [mayBeInUse] The server is unavailable, possibly just for telling who has the console.
 */

const closeCodes = { shutdown: 1001, network: 1006, vmiReplaced: 1012, clusterUnavailable: 1013, takenOver: 4409 };
const [firstDelayMs, maxDelayMs] = [500, 15_000];
/** A socket that has lasted this long resets the backoff. */
const stableMs = 10_000;
/** How often to ask whether the user of a console has left. Each question costs the server a list of Events. */
const inUsePollMs = 5000;
const [takingOver, onlyIfFree] = ['?status=true', '?status=true&takeOver=false'];
/** The states of the server's text messages. @type {Record<string, Status['state']>} */
const serverStates = {
  Waiting: 'noGuest',
  Connecting: 'connecting',
  Connected: 'connected',
  Reconnecting: 'reconnecting',
};

export const howToEnable = 'An administrator can turn them on by setting console.enabled to true in the Helm values.';

/**
 * Connects to uri until signal aborts, or until a socket ends for a reason that another one would not cure. A socket
 * passes on only the guest's output, and dispatches `lost` when it no longer reaches the guest.
 * @param {string} uri
 * @param {{takeOver: boolean, signal: AbortSignal, onOpen: (socket: WebSocket) => void, onStatus: (status: Status) => void}} options
 */
export async function connect(uri, { takeOver, signal, onOpen, onStatus }) {
  let query = takeOver ? takingOver : onlyIfFree;
  /** @type {Status | undefined} */
  let shown;
  /** @param {Status} status */
  function show(status) {
    // An attempt can hang for seconds, during which the cause of the last failure says more.
    if (signal.aborted || (status.state === 'connecting' && shown?.state === 'reconnecting')) return;
    shown = status;
    onStatus(status);
  }
  for (let failures = 0; !signal.aborted; failures++) {
    let openedAt = 0;
    const event = await runSocket(uri + query, signal, (socket) => {
      openedAt = Date.now();
      followStatus(socket, show);
      onOpen(socket);
    });
    if (signal.aborted) return;
    query = onlyIfFree; // the user's consent covers one attempt
    const status = openedAt ? explainClose(event) : await explainHandshake(uri + query);
    show(status);
    if (status.state === 'inUse' || status.state === 'takenOver')
      return followOtherUser(uri, status, !openedAt, signal, show);
    if (status.state !== 'reconnecting') return;
    if (openedAt && Date.now() - openedAt > stableMs) failures = 0;
    if (event.code === closeCodes.vmiReplaced && failures === 0) continue;
    // The jitter spreads the clients of a replica that has stopped.
    const delay = Math.min(firstDelayMs * 2 ** failures, maxDelayMs) * (1 - Math.random() / 2);
    await sleep(delay);
  }
}

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Takes the server's text messages out of a socket, so it must be the first to listen.
 * @param {WebSocket} socket @param {(status: Status) => void} show
 */
function followStatus(socket, show) {
  let isConnected = false;
  /** @param {boolean} value */
  function setConnected(value) {
    if (isConnected && !value) socket.dispatchEvent(new Event('lost'));
    isConnected = value;
  }
  socket.addEventListener('close', () => setConnected(false));
  socket.addEventListener('message', (event) => {
    if (typeof event.data !== 'string') return;
    event.stopImmediatePropagation();
    const { State, Detail } = JSON.parse(event.data);
    setConnected(State === 'Connected');
    show({ state: serverStates[State], detail: Detail });
  });
}

/**
 * Says when the console's user has left. It does not connect then, or a forgotten tab would take the console from
 * somebody who has only switched to the other one for a moment.
 * @param {string} uri @param {Status} status
 * @param {boolean} isKnown Whether the server knows that user. It cannot tell when a client such as virtctl leaves.
 * @param {AbortSignal} signal @param {(status: Status) => void} show
 */
async function followOtherUser(uri, status, isKnown, signal, show) {
  for (await sleep(inUsePollMs); !signal.aborted; await sleep(inUsePollMs)) {
    if (document.hidden) continue;
    const error = await request('GET', uri + onlyIfFree).catch((reason) => reason);
    if (hasStatus(error, 426) && isKnown) return show({ state: 'free', detail: 'The other user has left.' });
    if (!hasStatus(error, 409)) continue;
    isKnown = true;
    if (status.state === 'inUse') show(inUse(error.message)); // it may have changed hands
  }
}

/** @param {string} refusal Ends with the time since which the console is in use. @returns {Status} */
function inUse(refusal) {
  const detail = refusal.replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z(?=\.$)/, (since) => time(since)?.textContent ?? since);
  return { state: 'inUse', detail };
}

/**
 * Resolves when the socket has closed.
 * @param {string} uri @param {AbortSignal} signal @param {(socket: WebSocket) => void} onOpen
 * @returns {Promise<CloseEvent>}
 */
function runSocket(uri, signal, onOpen) {
  // A browser cannot set headers, and proxies log URLs, so the token is sent as a subprotocol.
  const socket = new WebSocket(location.origin.replace('http', 'ws') + uri, [
    'binary',
    `x-auth-token.${sessionToken()}`,
  ]);
  socket.binaryType = 'arraybuffer';
  const close = () => socket.close(1000);
  signal.addEventListener('abort', close);
  socket.addEventListener('open', () => onOpen(socket));
  socket.addEventListener('close', () => signal.removeEventListener('abort', close));
  return new Promise((resolve) => socket.addEventListener('close', resolve));
}

/** @param {CloseEvent} event @returns {Status} */
function explainClose({ code, reason }) {
  const { takenOver, ...temporary } = closeCodes;
  if (code === takenOver)
    return { state: reason === 'Another client has the console.' ? 'inUse' : 'takenOver', detail: reason };
  if (Object.values(temporary).includes(code)) {
    return { state: 'reconnecting', detail: reason || 'The connection was lost.' };
  }
  return { state: 'closed', detail: reason || 'The connection was closed.' };
}

/**
 * A browser hides the response to a failed handshake, but a plain GET fails in the same way.
 * @param {string} uri @returns {Promise<Status>}
 */
async function explainHandshake(uri) {
  const error = await request('GET', uri).catch((reason) => reason);
  if (!(error instanceof ApiError) || error.status === 426) {
    return {
      state: 'reconnecting',
      detail:
        'The WebSocket did not open. A proxy in front of the server may be blocking it or changing its Host header.',
    };
  }
  const { status, message: detail } = error;
  if (status === 403) return { state: 'denied', detail };
  if (status === 409) return inUse(detail);
  if (status === 503) return { state: 'reconnecting', detail, mayBeInUse: true };
  if (status === 501) return { state: 'disabled' };
  return { state: status === 0 || status === 429 || status >= 500 ? 'reconnecting' : 'closed', detail };
}
