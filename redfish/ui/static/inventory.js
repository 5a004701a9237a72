// The Inventory tab.
import { request } from './api.js';
import { el } from './dom.js';
import { secureBootState } from './firmware.js';
import { loadedTab } from './loaded.js';
import { readMembers, root, systemUri } from './redfish.js';
import { card, facts, state, table } from './widgets.js';

export const inventoryTab = loadedTab('the inventory', async (id, system) => {
  const uri = systemUri(id);
  const [storage, nics, secureBoot, manager] = await Promise.all([
    request('GET', `${uri}/Storage?$expand=.($levels=2)`),
    readMembers(`${uri}/EthernetInterfaces`),
    system.SecureBoot && request('GET', `${uri}/SecureBoot`), // absent with BIOS
    request('GET', `${root}/Managers/${id}`),
  ]);
  const { Count, CoreCount, LogicalProcessorCount, Model } = system.ProcessorSummary;
  const memory = system.MemorySummary.TotalSystemMemoryGiB;
  const compute = facts({
    Model,
    Sockets: Count,
    Cores: CoreCount,
    Threads: LogicalProcessorCount,
    Memory: memory && `${memory.toLocaleString()} GiB`,
    'Instance type': system.Oem.KubeVirt.Instancetype,
  });
  const firmware = facts({
    Type: system.Boot.BootSourceOverrideMode === 'Legacy' ? 'BIOS' : system.Boot.BootSourceOverrideMode,
    Version: system.BiosVersion,
    'Secure Boot': secureBoot && secureBootState(system, secureBoot).replace(/^o/, 'O'),
    Manufacturer: system.Manufacturer,
    Model: system.Model,
    'Serial number': system.SerialNumber,
    UUID: system.UUID,
    'BMC version': manager.FirmwareVersion,
  });
  const disks = storage.Members.flatMap(diskRows);
  return [
    el('div', { class: 'columns' }, card('Processors and memory', compute), card('Firmware', firmware)),
    card('Disks', table(['Name', 'Bus', 'Capacity', 'Serial number', 'Volume'], disks, 'The VM has no disks.')),
    card(
      'Network interfaces',
      table(['Name', 'MAC address', 'Link', 'IP addresses'], nics.map(nicRow), 'The VM has no network interfaces.'),
    ),
  ];
});

/** @param {{Id: string, Drives?: Record<string, any>[]}} bus */
function diskRows({ Id, Drives = [] }) {
  return Drives.map((drive) => [drive.Name, Id, size(drive.CapacityBytes), drive.SerialNumber, drive.Description]);
}

/** @param {Record<string, any>} nic */
export function addressesOf({ IPv4Addresses, IPv6Addresses }) {
  return [...IPv4Addresses, ...IPv6Addresses].map(({ Address }) => Address).join(', ');
}

/** @param {Record<string, any>} nic */
function nicRow(nic) {
  const { Id, MACAddress, LinkStatus } = nic;
  const link = LinkStatus && (LinkStatus === 'LinkUp' ? state('Up', 'ok') : state('Down', ''));
  return [Id, MACAddress && el('code', {}, MACAddress), link, addressesOf(nic)];
}

/** @param {number | null} bytes */
function size(bytes) {
  if (!bytes) return null;
  const power = Math.min(Math.floor(Math.log2(bytes) / 10), 4);
  const number = (bytes / 1024 ** power).toLocaleString(undefined, { maximumFractionDigits: 1 });
  return `${number} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}
