// BIOS or UEFI, and Secure Boot. Redfish has the former among the properties of the boot override, but it is permanent.
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { hasGuest, stableId, systemUri } from './redfish.js';
import { oemParameter, risksOf } from './risk.js';
import * as ui from './widgets.js';

/** @param {string} mode */
const label = (mode) => (mode === 'Legacy' ? 'BIOS' : mode);

/** @param {import('./redfish.js').System} system @param {import('./machine.js').Machine} machine @param {AbortSignal} signal */
export function firmwareSetting(system, machine, signal) {
  const current = system.Boot.BootSourceOverrideMode;
  const other = current === 'Legacy' ? 'UEFI' : 'Legacy';
  const action = switchAction(current, other);
  return [
    el('p', {}, 'The VM starts with ', el('strong', {}, label(current)), '.'),
    el('button', { type: 'button', 'data-key': other, onclick: () => machine.act(action, signal) }, action.name),
  ];
}

/** @param {string} current @param {string} other @returns {import('./action.js').Action} */
function switchAction(current, other) {
  const name = `Switch to ${label(other)}`;
  const effect =
    'The change is permanent: the VM uses this firmware from its next start until you switch back. It is not restarted now.';
  return {
    name,
    risks: (systems) => risksOf('', systems),
    propose: (_, subject) => ({
      question: { title: `Switch ${subject} to ${label(other)}?`, action: name, danger: true },
      content: [
        el('p', {}, effect),
        other === 'Legacy' && el('p', {}, 'BIOS has no Secure Boot.'),
        ui.notice('Warning', `An operating system that was installed with ${label(current)} may no longer boot.`),
      ],
      change: (system, accepted) => ({
        method: 'PATCH',
        uri: systemUri(stableId(system)),
        body: { Boot: { BootSourceOverrideMode: other }, Oem: oemParameter(accepted) },
      }),
    }),
  };
}

/** @param {import('./machine.js').Snapshot} snapshot @param {import('./machine.js').Machine} machine @param {AbortSignal} signal */
export function secureBootSetting({ system, secureBoot }, machine, signal) {
  if (!secureBoot) return [ui.muted('Secure Boot is available only with UEFI.')];
  const isOn = secureBoot.SecureBootEnable;
  const action = `Turn Secure Boot ${isOn ? 'off' : 'on'}`;
  async function onclick() {
    const effect = isOn
      ? 'Without Secure Boot, the firmware also boots unsigned ISOs and operating systems. If the VM has persistent EFI variables, Secure Boot stays on until you delete them.'
      : 'With Secure Boot, the firmware boots only signed ISOs and operating systems.';
    const confirmed = await confirm(
      { title: `${action} for ${stableId(system)}?`, action, signal },
      el('p', {}, `${effect} The firmware reads the setting at the next start. The VM is not restarted now.`),
    );
    if (confirmed) await machine.perform(action, 'PATCH', `${machine.uri}/SecureBoot`, { SecureBootEnable: !isOn });
  }
  return [
    el('p', {}, 'Secure Boot is ', el('strong', {}, secureBootState(system, secureBoot)), '.'),
    el('button', { type: 'button', 'data-key': action, onclick }, action),
  ];
}

/**
 * Says what the firmware does, and how that differs from the setting.
 * @param {import('./redfish.js').System} system @param {import('./redfish.js').SecureBoot} secureBoot
 */
export function secureBootState(system, { SecureBootEnable, SecureBootCurrentBoot, SecureBootMode }) {
  const next = SecureBootMode === 'UserMode' ? 'on' : 'off';
  if (next === 'on' && !SecureBootEnable) return 'on, although it is set to off';
  const now = SecureBootCurrentBoot === 'Enabled' ? 'on' : 'off';
  return hasGuest(system) && now !== next ? `${now}, and will be ${next} from the next start` : next;
}
