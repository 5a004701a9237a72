// The choice of BIOS or UEFI. Redfish has it among the properties of the boot override, but it is permanent.
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @param {string} mode */
const label = (mode) => (mode === 'Legacy' ? 'BIOS' : mode);

/** @param {import('./redfish.js').System} system @param {import('./machine.js').Machine} machine @param {AbortSignal} signal */
export function firmwareSetting(system, machine, signal) {
  const current = system.Boot.BootSourceOverrideMode;
  const other = current === 'Legacy' ? 'UEFI' : 'Legacy';
  const action = `Switch to ${label(other)}`;
  async function onclick() {
    const confirmed = await confirm(
      { title: `Switch ${stableId(system)} to ${label(other)}?`, action, danger: true, signal },
      el(
        'p',
        {},
        'The change is permanent: it applies to every start from the next one on. The VM is not restarted now.',
      ),
      other === 'Legacy' && el('p', {}, 'BIOS has no Secure Boot.'),
      ui.notice('Warning', `An operating system that was installed with ${label(current)} may no longer boot.`),
    );
    if (confirmed) await machine.perform(action, 'PATCH', machine.uri, { Boot: { BootSourceOverrideMode: other } });
  }
  return [
    el('p', {}, 'The VM starts with ', el('strong', {}, label(current)), '.'),
    el('button', { type: 'button', 'data-key': other, onclick }, action),
  ];
}
