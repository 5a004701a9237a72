// One login for all browser tabs. Only pages of this origin can use the channel, and unlike a cookie, the token is
// never sent with another site's request.
import { currentSession, storeSession } from './api.js';

/** @typedef {{type: 'ask' | 'logout'} | {type: 'offer', session: import('./api.js').Session}} Message */

const channel = new BroadcastChannel('kubevirt-redfish.session');
/** The URIs of the sessions that this tab has had. A hidden tab may still offer one that has ended. @type {Set<string>} */
const used = new Set();

/** @param {Message} message */
const post = (message) => channel.postMessage(message);

/** Offers this tab's session to the others, or asks for theirs if it has none. */
export function shareSession() {
  const session = currentSession();
  if (session) used.add(session.uri);
  post(session ? { type: 'offer', session } : { type: 'ask' });
}

export function announceLogout() {
  post({ type: 'logout' });
}

/** @param {() => void} onLogin Called once another tab's session is stored. @param {() => void} onLogout */
export function followOtherTabs(onLogin, onLogout) {
  channel.addEventListener('message', (/** @type {MessageEvent<Message>} */ { data }) => {
    const isLoggedIn = currentSession() !== null;
    if (data.type === 'logout') onLogout();
    if (data.type === 'ask' && isLoggedIn) shareSession();
    if (data.type === 'offer' && !isLoggedIn && !used.has(data.session.uri)) {
      storeSession(data.session);
      onLogin();
    }
  });
}
