// The Logs tab.
import { hasStatus, request } from './api.js';
import { requestText, resultText } from './audit.js';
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
      events,
    ),
    card(
      'Audit log',
      muted(
        'This log shows who has recently changed the VM or opened its consoles through this server. If the server has several replicas, you see the consoles and failed requests of only one of them.',
      ),
      audit,
    ),
  ];
});

/** @param {Entry} entry */
function eventCells({ Severity, MessageId, Message }) {
  return [healthState(Severity) ?? 'Normal', MessageId, Message];
}

/** @param {Entry} entry */
function auditCells({ Username, Severity, Message, MessageArgs: [sent, status] }) {
  const action = el('span', { title: Message }, requestText(sent));
  return [Username, action, state(resultText(status), Severity === 'OK' ? 'ok' : 'warning')];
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
    return table(['Time', ...columns], rows, 'There are no entries.');
  } catch (error) {
    if (![403, 404, 501].some((status) => hasStatus(error, status))) throw error;
    return notice('Warning', `This log is not available. ${errorText(error)}`); // the other one may be
  }
}
