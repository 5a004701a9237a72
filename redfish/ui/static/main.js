// The frame of every page. Shows the login, or the page that the URL fragment names:
// #/?q=SEARCH&page=N for the list, and #/systems/ID/TAB for a system.
import { currentSession, hasStatus, send, sessionEvents, storeSession } from './api.js';
import { el, render } from './dom.js';
import { showList } from './list.js';
import { EventStream } from './live.js';
import { showLogin, showOwnPassword } from './login.js';
import { showSystem } from './system.js';
import { themeButton } from './theme.js';
import { errorText, state } from './widgets.js';

const main = el('main', { tabindex: -1 });
const status = el('div', { class: 'muted', role: 'status' });
const account = el('div', { class: 'toolbar' });
let loggedIn = new AbortController();

/** @param {string} message Shown if the user has to log in. */
function start(message = '') {
  loggedIn.abort();
  loggedIn = new AbortController();
  const session = currentSession();
  if (!session) {
    render(status);
    render(account);
    showLogin(main, message, start);
    return;
  }
  const stream = new EventStream(loggedIn.signal);
  stream.addEventListener('state', () => render(status, streamState(stream)));
  render(
    account,
    el('span', {}, session.user),
    el('button', { type: 'button', onclick: changePassword }, 'Change password'),
    el('button', { type: 'button', onclick: logOut }, 'Log out'),
  );
  followRoute(stream, loggedIn.signal);
}

/** @param {EventStream} stream */
function streamState(stream) {
  return stream.state === 'live' ? state('Live', 'ok') : state('Not live, reconnecting', 'warning');
}

/** @param {EventStream} stream @param {AbortSignal} signal */
function followRoute(stream, signal) {
  let shown = new AbortController();
  /** @type {ReturnType<typeof showSystem> | undefined} */
  let systemPage;
  function route() {
    const [, id, tab = ''] = location.hash.match(/^#\/systems\/([^/]+)\/?(.*)/) ?? [];
    if (!id || id !== systemPage?.id) {
      shown.abort();
      shown = new AbortController();
      systemPage = id ? showSystem(main, id, stream, shown.signal) : undefined;
      if (!id) showList(main, stream, shown.signal);
      main.focus({ preventScroll: true });
      scrollTo(0, 0);
    }
    systemPage?.showTab(tab);
  }
  signal.addEventListener('abort', () => shown.abort());
  addEventListener('hashchange', route, { signal });
  route();
}

function changePassword() {
  const session = currentSession();
  if (!session) return;
  loggedIn.abort(); // the change ends the session, which a page that refreshes itself would report as expired
  loggedIn = new AbortController();
  addEventListener('hashchange', () => start(), { signal: loggedIn.signal });
  for (const part of [status, account, main]) part.replaceChildren();
  showOwnPassword(main, session, () => start());
}

async function logOut() {
  const session = currentSession();
  if (!session) return;
  loggedIn.abort();
  storeSession(null); // first, so that nothing remains if the server does not answer
  history.replaceState(null, '', '#/');
  main.replaceChildren();
  let message = '';
  await send('DELETE', session.uri, { token: session.token, signal: AbortSignal.timeout(10_000) }).catch((error) => {
    if (!hasStatus(error, 401))
      message = `You are logged out, but the session lasts until it expires. ${errorText(error)}`;
  });
  start(message);
}

const logo = el('img', { src: 'icon.svg', alt: '', width: 24, height: 24 });
const brand = el('a', { class: 'brand', href: '#/' }, logo, 'KubeVirt Redfish');
const tools = el('div', { class: 'toolbar' }, account, themeButton());
const title = el('div', { class: 'toolbar wide' }, brand, status);
document.body.append(el('header', { class: 'masthead toolbar spread' }, title, tools), main);
sessionEvents.addEventListener('end', (event) => start(/** @type {CustomEvent} */ (event).detail));
start();
