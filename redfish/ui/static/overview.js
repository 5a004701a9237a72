// The Overview tab: what the system is, what is wrong with it, and its addresses.
import { serviceUrl } from './api.js';
import { overrideText } from './boot.js';
import { el, render } from './dom.js';
import { addressesOf } from './inventory.js';
import { loadedTab } from './loaded.js';
import { mediaLines } from './media.js';
import { screenPreview } from './preview.js';
import { readMembers, stableId, systemUri, taskName } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Snapshot} Snapshot */

/** KubeVirt's other conditions repeat the power state or the health. @type {Record<string, string | undefined>} */
const conditionTexts = {
  'AgentConnected=True': 'The QEMU guest agent in the VM is connected.',
  'LiveMigratable=True': 'The VM can move to another node while it runs.',
  'LiveMigratable=False': 'The VM cannot move to another node while it runs.',
  'RestartRequired=True': 'Some changes to the VM take effect only after it restarts.',
};

/** The values of a VM's printableStatus that say no more than a power state. @type {Record<string, string | undefined>} */
const powerOfStatus = {
  Running: 'On',
  Stopped: 'Off',
  Paused: 'Paused',
  Starting: 'PoweringOn',
  Stopping: 'PoweringOff',
};

const networkCard = loadedTab('the addresses', async (id) => {
  const nics = await readMembers(`${systemUri(id)}/EthernetInterfaces`);
  const code = (/** @type {string | null} */ text) => text && el('code', {}, text);
  const rows = nics.map((nic) => [nic.Id, code(nic.MACAddress), code(addressesOf(nic))]);
  return [
    ui.card(
      'Network',
      ui.table(['Interface', 'MAC address', 'IP addresses'], rows, 'The VM has no network interfaces.'),
    ),
  ];
});

/** @type {import('./system.js').Tab} */
export function overviewTab(panel, machine, signal) {
  const network = el('div', { class: 'stack' });
  const updateNetwork = networkCard(network, machine, signal);
  const summary = el('div', { class: 'stack' });
  const conditions = el('div', { class: 'stack' });
  const address = el('code', { class: 'address' });
  const screen = el('div');
  const updateScreen = screenPreview(screen, machine, signal);
  const left = el('div', { class: 'stack' }, summary, conditions);
  const right = el('div', { class: 'stack' }, screen, network, addressCard(address));
  panel.append(el('div', { class: 'columns' }, left, right));
  return (snapshot) => {
    updateScreen(snapshot);
    updateNetwork(snapshot);
    render(summary, summaryCard(snapshot));
    render(conditions, conditionsCard(snapshot), snapshot.tasks.length > 0 && tasksCard(snapshot));
    render(address, `redfish-virtualmedia+${serviceUrl().origin}${systemUri(stableId(snapshot.system))}`);
  };
}

/** @param {Snapshot} snapshot */
function summaryCard({ system, media, tasks }) {
  const vm = system.Oem.KubeVirt;
  const cpus = system.ProcessorSummary.LogicalProcessorCount;
  const memory = system.MemorySummary.TotalSystemMemoryGiB;
  const repeatsPower = powerOfStatus[vm.PrintableStatus ?? ''] === system.PowerState;
  const values = {
    'Virtual machine': `${vm.Namespace}/${vm.Name}`,
    'Control plane': vm.ControlPlane,
    ...(!repeatsPower && { 'KubeVirt status': vm.PrintableStatus }),
    Node: vm.Node,
    'Run strategy': vm.RunStrategy,
    'Last start': ui.time(system.LastResetTime),
    'Host name': system.HostName,
    'Guest OS': vm.GuestOS,
    vCPUs: cpus,
    Memory: memory && `${memory.toLocaleString()} GiB`,
    'Boot override': overrideText(system.Boot),
    'Next boot': system.Oem.KubeVirt.NextBoot?.join(', then '),
    Media: mediaLines(media, tasks),
    'Asset tag': system.AssetTag,
  };
  return ui.card('Summary', ui.facts(values));
}

/** The system's own conditions are above the tabs. @param {Snapshot} snapshot */
function conditionsCard({ system, media }) {
  const ofMedia = media.flatMap(({ Name, Status }) =>
    (Status.Conditions ?? []).map(({ Message }) => el('p', {}, `${Name}: ${Message}`)),
  );
  const explained = system.Oem.KubeVirt.Conditions.flatMap(({ Type, Status, Message }) => {
    const text = conditionTexts[`${Type}=${Status}`];
    return text ? el('p', { title: Message }, text) : [];
  });
  const lines = [...ofMedia, ...explained];
  return lines.length > 0 && ui.card('Conditions', el('div', { class: 'stack tight' }, lines));
}

/** @param {Snapshot} snapshot */
function tasksCard({ tasks }) {
  const rows = tasks
    .toSorted((a, b) => (b.StartTime ?? '').localeCompare(a.StartTime ?? ''))
    .map((task) => [taskName(task), ui.time(task.StartTime), taskText(task)]);
  return ui.card('Recent tasks', ui.table(['Task', 'Started', 'State'], rows, ''));
}

/** @param {import('./redfish.js').Task} task */
function taskText({ TaskState, Messages }) {
  return TaskState === 'Exception' ? `Failed. ${Messages[0]?.Message}` : TaskState;
}

/** @param {HTMLElement} address */
function addressCard(address) {
  const hint = el(
    'p',
    { class: 'muted', role: 'status' },
    'Give this address to a tool that manages servers through their BMC (baseboard management controller), such as Metal3 or the OpenShift installer.',
  );
  async function copy() {
    try {
      await navigator.clipboard.writeText(address.textContent ?? '');
      render(hint, 'Copied.');
    } catch {
      getSelection()?.selectAllChildren(address); // there is no clipboard access without HTTPS or permission
      render(hint, 'The address is selected. Copy it with your keyboard.');
    }
  }
  const button = el('button', { type: 'button', onclick: copy }, 'Copy');
  return ui.card(
    'BMC address',
    el('div', { class: 'stack tight' }, el('div', { class: 'toolbar' }, address, button), hint),
  );
}
