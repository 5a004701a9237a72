// The Sessions page.
import { currentSession, request } from './api.js';
import { el } from './dom.js';
import { readMembers, root } from './redfish.js';
import { actionButton, needsAdministrator, settingsPage } from './settings.js';
import * as ui from './widgets.js';

/** @typedef {import('./settings.js').Ask} Ask */

const service = `${root}/SessionService`;

export const showSessions = settingsPage('Sessions', async ({ ask, isAdministrator }) => {
  const [{ SessionTimeout: seconds }, sessions] = await Promise.all([
    request('GET', service),
    readMembers(`${service}/Sessions`),
  ]);
  const rows = sessions
    .toSorted((a, b) => b.CreatedTime.localeCompare(a.CreatedTime))
    .map(({ '@odata.id': uri, UserName, ClientOriginIPAddress, CreatedTime }) => [
      el('strong', {}, UserName),
      ClientOriginIPAddress,
      ui.time(CreatedTime),
      uri === currentSession()?.uri
        ? ui.muted('This browser')
        : actionButton('End session', uri, () => end(uri, UserName, ask)),
    ]);
  const timeout = seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`;
  const change = isAdministrator && actionButton('Change timeout', seconds, () => changeTimeout(seconds, ask));
  return [
    !isAdministrator && needsAdministrator('see other users’ sessions and change the timeout'),
    el(
      'div',
      { class: 'toolbar wide' },
      `Each login starts a session, which ends when it has been idle for ${timeout}.`,
      change,
    ),
    ui.muted(
      'A session is never idle while a browser tab shows this web UI, so log out before you leave your computer.',
    ),
    el('div', { class: 'card' }, ui.table(['User', 'From', 'Opened', 'Actions'], rows, 'There are no sessions.')),
  ];
});

/** @param {string} uri @param {string} user @param {Ask} ask */
function end(uri, user, ask) {
  const effect = el(
    'p',
    {},
    'The browser or program that uses this session has to log in again, and its consoles close.',
  );
  return ask({ title: `End this session of ${user}?`, action: 'End session', danger: true }, [effect], async () => {
    await request('DELETE', uri);
    return `Ended a session of “${user}”.`;
  });
}

/** @param {number} seconds @param {Ask} ask */
function changeTimeout(seconds, ask) {
  const input = el('input', { type: 'number', required: true, autofocus: true, value: seconds });
  return ask(
    { title: 'Change the timeout of all sessions', action: 'Save' },
    [ui.field('Idle time in seconds', input)],
    async () => {
      await request('PATCH', service, { SessionTimeout: input.valueAsNumber });
      return 'Saved the timeout.';
    },
  );
}
