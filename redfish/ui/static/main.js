// The frame of every page. Shows the login, or the page that the URL fragment names:
// #/?q=SEARCH&sort=COLUMN&page=N for the list, #/systems/ID/TAB for a system, or one of settingsPages.
import { showAccounts } from './accounts.js';
import { currentSession, hasStatus, send, sessionEvents, storeSession } from './api.js';
import { bulkReport, carryBulkReport, forgetBulkReport } from './bulk.js';
import { showCertificate } from './certificate.js';
import { el, render } from './dom.js';
import { showList } from './list.js';
import { EventStream } from './live.js';
import { showLogin, showOwnPassword, whyUnchangeable } from './login.js';
import { menu } from './menu.js';
import { showSessions } from './sessions.js';
import { showSystem } from './system.js';
import { announceLogout, followOtherTabs, shareSession } from './tabs.js';
import { themeButton } from './theme.js';
import { errorText, muted, state } from './widgets.js';

const settingsPages = [
  { hash: '#/accounts', label: 'Accounts', show: showAccounts },
  { hash: '#/sessions', label: 'Sessions', show: showSessions },
  { hash: '#/certificate', label: 'Certificate', show: showCertificate },
];

const theme = themeButton();
const nav = el('nav', { class: 'tabs', 'aria-label': 'Main' });
const main = el('main', { tabindex: -1 });
const status = el('div', { class: 'muted', role: 'status' });
const account = el('div', { class: 'toolbar' });
let loggedIn = new AbortController();

/** @param {string} message Shown if the user has to log in. */
function start(message = '') {
  loggedIn.abort();
  loggedIn = new AbortController();
  const session = currentSession();
  shareSession();
  clearFrame();
  if (!session) {
    showLogin(main, message, start);
    return;
  }
  const stream = new EventStream(loggedIn.signal);
  stream.addEventListener('state', () => render(status, streamState(stream)));
  account.replaceChildren(accountMenu(session.user));
  nav.hidden = false;
  followRoute(stream, loggedIn.signal);
}

function clearFrame() {
  nav.hidden = true;
  status.replaceChildren();
  account.replaceChildren(theme);
  main.replaceChildren();
}

/** @param {string} user */
function accountMenu(user) {
  const password = el('button', { type: 'button', onclick: changePassword }, 'Change password');
  whyUnchangeable().then((reason) => reason && password.replaceWith(muted(reason)));
  function onclick() {
    announceLogout();
    logOut();
  }
  const opener = { id: 'account-menu', text: user, label: `Account of ${user}` };
  return menu(opener, password, theme, el('button', { type: 'button', onclick }, 'Log out'));
}

/** @param {string} current The label of the page that is shown. */
function navLinks(current) {
  return [{ hash: '#/', label: 'Systems' }, ...settingsPages].map(({ hash, label }) =>
    el('a', { href: hash, 'aria-current': label === current && 'true' }, label),
  );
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
      const settings = settingsPages.find(({ hash }) => hash === location.hash);
      if (settings) settings.show(main, shown.signal);
      else if (!id) showList(main, stream, shown.signal);
      if (!bulkReport.isConnected) main.append(bulkReport); // the list has its own place for it
      carryBulkReport();
      render(nav, navLinks(settings?.label ?? 'Systems'));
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
  clearFrame();
  showOwnPassword(main, session, () => start());
}

async function logOut() {
  const session = currentSession();
  if (!session) return;
  loggedIn.abort();
  storeSession(null); // first, so that nothing remains if the server does not answer
  forgetBulkReport();
  history.replaceState(null, '', '#/');
  clearFrame();
  let message = '';
  await send('DELETE', session.uri, { token: session.token, signal: AbortSignal.timeout(10_000) }).catch((error) => {
    const hasEnded = hasStatus(error, 401) || hasStatus(error, 404); // every tab deletes the session that it has
    if (!hasEnded) message = `You are logged out, but the session lasts until it expires. ${errorText(error)}`;
  });
  start(message);
}

const logo = el('img', { src: 'icon.svg', alt: '', width: 24, height: 24 });
const brand = el('a', { class: 'brand', href: '#/' }, logo, 'KubeVirt Redfish');
const tools = el('div', { class: 'toolbar wide' }, status, account);
document.body.append(el('header', { class: 'masthead toolbar spread' }, brand, nav, tools), main);
followOtherTabs(start, logOut);
sessionEvents.addEventListener('end', (event) => start(/** @type {CustomEvent} */ (event).detail));
start();
