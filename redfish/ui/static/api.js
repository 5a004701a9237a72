// Redfish requests, and the session that authenticates them.
import { remedies } from './remedy.js';

/** @typedef {{token: string, uri: string, user: string}} Session */

const storageKey = 'kubevirt-redfish.session';
const timeoutMs = 60_000;

/** Dispatches `end`, with a message for the user as its detail, when the server no longer accepts the session. */
export const sessionEvents = new EventTarget();

/** The server does not say why it no longer accepts a token. */
export const sessionEndedText =
  'Your session has ended. Either it has expired, or somebody has ended it or changed your account. Log in again to continue.';

/** A failed request. Its message is fit to show. */
export class ApiError extends Error {
  /**
   * @param {number} status The HTTP status, or 0 without a response.
   * @param {string} message
   * @param {string} [code] The Redfish MessageId.
   * @param {import('./redfish.js').Risk[]} [risks] Those that the request has not accepted, if that is why it was refused.
   */
  constructor(status, message, code = '', risks = []) {
    super(message);
    this.status = status;
    this.code = code;
    this.risks = risks;
  }
}

/** @param {unknown} error @param {number} status */
export function hasStatus(error, status) {
  return error instanceof ApiError && error.status === status;
}

/** @returns {Session | null} */
export function currentSession() {
  return JSON.parse(sessionStorage.getItem(storageKey) ?? 'null');
}

/** Keeps the session for this browser tab, or forgets it. @param {Session | null} session */
export function storeSession(session) {
  if (session) sessionStorage.setItem(storageKey, JSON.stringify(session));
  else sessionStorage.removeItem(storageKey);
}

/** Returns the server's URL for other clients. It is not the page's when the command ui forwards a port. */
export function serviceUrl() {
  return new URL(localStorage.getItem('kubevirt-redfish.service') ?? location.origin);
}

/** Returns "" if nobody is logged in. */
export function sessionToken() {
  return currentSession()?.token ?? '';
}

/**
 * Sends a request in the current session. Resolves to the parsed body, or null if there is none, and rejects with an
 * ApiError.
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @returns {Promise<any>}
 */
export async function request(method, path, body) {
  const response = await send(method, path, { body });
  return response.status === 204 ? null : response.json().catch(noResponse);
}

/**
 * Like request, but resolves to the response with its body unread.
 * @param {string} method
 * @param {string} path
 * @param {{body?: unknown, token?: string, accept?: string, signal?: AbortSignal}} options
 */
export async function send(method, path, { body, token = sessionToken(), accept = 'application/json', signal }) {
  // X-Requested-With suppresses the Basic challenge, and so the browser's own password dialog.
  const headers = new Headers({ Accept: accept, 'X-Requested-With': 'XMLHttpRequest' });
  if (token) headers.set('X-Auth-Token', token);
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  const response = await fetch(path, {
    method,
    headers,
    body: JSON.stringify(body),
    cache: 'no-store',
    redirect: 'error', // a redirect would take the token along
    signal: signal ?? AbortSignal.timeout(timeoutMs),
  }).catch(noResponse);
  if (response.ok) return response;
  const error = await readError(response);
  if (token && token === sessionToken()) endSessionIfRejected(error);
  throw error;
}

/** @returns {never} */
function noResponse() {
  throw new ApiError(0, 'The server cannot be reached.');
}

/** @param {Response} response */
async function readError(response) {
  const error = (await response.json().catch(() => null))?.error; // a proxy's error page is not JSON
  const code = typeof error?.code === 'string' ? error.code : ''; // a proxy's code may be a number
  const { Detail, RemedyId, Remedy = '', Risks } = error?.['@Message.ExtendedInfo']?.[0]?.Oem?.KubeVirt ?? {};
  // The registry's sentence is left out if the server has a better one.
  const message = Detail ? `${Detail} ${remedies[RemedyId] ?? Remedy}`.trim() : error?.message;
  const fallback = `The server responded with HTTP status ${response.status}.`;
  return new ApiError(response.status, message ?? fallback, code, Risks);
}

/** @param {ApiError} error */
function endSessionIfRejected({ status, code }) {
  const mustChange = code.endsWith('.PasswordChangeRequired');
  if (status !== 401 && !mustChange) return;
  storeSession(null);
  const detail = mustChange ? 'Your password must be changed. Log in again to change it.' : sessionEndedText;
  sessionEvents.dispatchEvent(new CustomEvent('end', { detail }));
}
