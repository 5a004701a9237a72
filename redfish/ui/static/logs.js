// The Logs tab.
import { hasStatus, request } from './api.js';
import { requestText, resultOf } from './audit.js';
import { el } from './dom.js';
import { loadedTab } from './loaded.js';
import { root, systemUri } from './redfish.js';
import { card, errorText, healthState, muted, notice, state, table, time } from './widgets.js';

/** @typedef {Record<string, any>} Entry */

export const logsTab = loadedTab('the logs', async (id) => {
  const [events, audit] = await Promise.all([
    logTable(`${systemUri(id)}/LogServices/Events`, ['Severity', 'Reason', 'Message'], eventCells),
    logTable(`${root}/Managers/${id}/LogServices/Audit`, ['User', 'Action', 'Result'], auditCells),
  ]);
  return [
    card(
      'Event log',
      muted('These are the VM’s Kubernetes Events. They are listed for as long as the cluster keeps them.'),
      events.content,
    ),
    card(
      'Audit log',
      muted(
        'This log shows who has changed the VM or opened its consoles, for as long as the cluster keeps Kubernetes Events. Requests that have failed or changed nothing are listed only by the replica of the server that has handled them, and only until it restarts.',
      ),
      audit.entries.some(({ Username }) => !Username) &&
        muted('The names of other users are hidden. Only an Administrator for all chassis can see them.'),
      audit.content,
    ),
  ];
});

/** @param {Entry} entry */
function eventCells({ Severity, MessageId, Message }) {
  return [healthState(Severity) ?? 'Normal', MessageId, Message];
}

/** @param {Entry} entry */
function auditCells({ Username, Message, MessageArgs: [sent, status] }) {
  const action = el('span', { title: Message }, requestText(sent));
  return [Username ?? el('span', { class: 'muted' }, 'Hidden'), action, state(...resultOf(sent, status))];
}

/** @param {string} service Its URI. @param {string[]} columns @param {(entry: Entry) => import('./dom.js').Child[]} cells */
async function logTable(service, columns, cells) {
  try {
    /** @type {{Members: Entry[]}} */
    const { Members } = await request('GET', `${service}/Entries`);
    const when = (/** @type {Entry} */ entry) => entry.Modified ?? entry.Created;
    const rows = Members.toSorted((a, b) => when(b).localeCompare(when(a))).map((entry) => [
      time(when(entry)),
      ...cells(entry),
    ]);
    return { entries: Members, content: table(['Time', ...columns], rows, 'There are no entries.') };
  } catch (error) {
    if (![403, 404, 501].some((status) => hasStatus(error, status))) throw error;
    // The other log may be available.
    return { entries: [], content: notice('Warning', `This log is not available. ${errorText(error)}`) };
  }
}
