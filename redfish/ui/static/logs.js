// The Logs tab.
import { hasStatus, request } from './api.js';
import { loadedTab } from './loaded.js';
import { root, systemUri } from './redfish.js';
import { card, errorText, healthState, muted, notice, table, time } from './widgets.js';

/** @typedef {Record<string, any>} Entry */

export const logsTab = loadedTab('the logs', async (id) => {
  const [events, audit] = await Promise.all([
    logTable(`${systemUri(id)}/LogServices/Events`, 'Reason', (entry) => entry.MessageId),
    logTable(`${root}/Managers/${id}/LogServices/Audit`, 'User', (entry) => entry.Username),
  ]);
  return [
    card('Event log', muted('Kubernetes Events of the VM, for as long as the cluster retains them.'), events),
    card(
      'Audit log',
      muted(
        'Recent changes. Consoles and failed requests are listed only by the replica of the server that handled them.',
      ),
      audit,
    ),
  ];
});

/** @param {string} service Its URI. @param {string} column @param {(entry: Entry) => string} cell */
async function logTable(service, column, cell) {
  try {
    /** @type {{Members: Entry[]}} */
    const { Members } = await request('GET', `${service}/Entries`);
    const when = (/** @type {Entry} */ entry) => entry.Modified ?? entry.Created;
    const rows = Members.toSorted((a, b) => when(b).localeCompare(when(a))).map((entry) => [
      time(when(entry)),
      healthState(entry.Severity),
      cell(entry),
      entry.Message,
    ]);
    return table(['Time', 'Severity', column, 'Message'], rows, 'There are no entries.');
  } catch (error) {
    if (![403, 404, 501].some((status) => hasStatus(error, status))) throw error;
    return notice('Warning', `This log is not available. ${errorText(error)}`); // the other one may be
  }
}
