// Keeps a console's WebSocket open, and decides from its close code whether to open another.
import { ApiError, request, sessionToken } from '../api.js';

/**
 * @typedef {object} Status
 * @property {'connecting' | 'connected' | 'reconnecting' | 'inUse' | 'takenOver' | 'closed' | 'denied' | 'disabled'} state
 * @property {string} [detail]
 * @property {boolean} [mayBeInUse] The server is unavailable, possibly just for telling who has the console.
 */

const closeCodes = { shutdown: 1001, network: 1006, vmiReplaced: 1012, clusterUnavailable: 1013, takenOver: 4409 };
const [firstDelayMs, maxDelayMs] = [500, 15_000];
/** A socket that has lasted this long resets the backoff. */
const stableMs = 10_000;
const onlyIfFree = '?takeOver=false';

export const howToEnable = 'An administrator can turn them on by setting console.enabled to true in the Helm values.';

/**
 * Connects to uri until signal aborts, or until onStatus gets a state other than "connected" and "reconnecting".
 * @param {string} uri
 * @param {{takeOver: boolean, signal: AbortSignal, onOpen: (socket: WebSocket) => void, onStatus: (status: Status) => void}} options
 */
export async function connect(uri, { takeOver, signal, onOpen, onStatus }) {
  let query = takeOver ? '' : onlyIfFree;
  for (let failures = 0; !signal.aborted; failures++) {
    let openedAt = 0;
    const event = await runSocket(uri + query, signal, (socket) => {
      openedAt = Date.now();
      onOpen(socket);
      onStatus({ state: 'connected' });
    });
    if (signal.aborted) return;
    query = onlyIfFree; // the user's consent covers one attempt
    const status = openedAt ? explainClose(event) : await explainHandshake(uri + query);
    if (signal.aborted) return;
    onStatus(status);
    if (status.state !== 'reconnecting') return;
    if (openedAt && Date.now() - openedAt > stableMs) failures = 0;
    if (event.code === closeCodes.vmiReplaced && failures === 0) continue;
    // The jitter spreads the clients of a replica that has stopped.
    const delay = Math.min(firstDelayMs * 2 ** failures, maxDelayMs) * (1 - Math.random() / 2);
    await new Promise((resolve) => setTimeout(resolve, delay));
  }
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
  if (status === 409) return { state: 'inUse', detail };
  if (status === 503) return { state: 'reconnecting', detail, mayBeInUse: true };
  if (status === 501) return { state: 'disabled' };
  return { state: status === 0 || status === 429 || status >= 500 ? 'reconnecting' : 'closed', detail };
}
