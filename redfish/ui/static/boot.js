// The Boot tab: boot from an ISO, the boot override, the firmware, and the virtual media devices.
import { el, render } from './dom.js';
import { firmwareSetting, secureBootSetting } from './firmware.js';
import { isoForm } from './iso.js';
import { mediaDevice } from './media.js';
import { stableId, systemUri } from './redfish.js';
import { oemParameter, overrideRisks } from './risk.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */
/** @typedef {import('./machine.js').Snapshot} Snapshot */

/** @type {Record<string, string>} */
const labels = { Cd: 'CD', Hdd: 'Disk', Pxe: 'Network (PXE)', UefiHttp: 'HTTP boot' };
/** These targets need a further property, so the form offers them only if they are set already. */
const indirectTargets = ['UefiBootNext', 'UefiHttp'];

/** @param {string} value */
const label = (value) => labels[value] ?? value;

/** @param {Record<string, any>} boot */
export function overrideText({ BootSourceOverrideEnabled: enabled, BootSourceOverrideTarget: target }) {
  return enabled === 'Disabled' || target === 'None' ? null : `${label(target)}, ${enabled.toLowerCase()}`;
}

/** @type {import('./system.js').Tab} */
export function bootTab(panel, machine, signal) {
  const [iso, override] = [isoForm(machine, signal), overrideForm(machine, signal)];
  const devices = el('div', { class: 'stack', tabindex: -1 });
  const firmware = el('div', { class: 'toolbar spread', tabindex: -1 });
  const secureBoot = el('div', { class: 'toolbar spread', tabindex: -1 });
  const aboutOverride = ui.muted(
    'An override makes the VM boot from another device than usual, either once or at every start.',
  );
  const aboutMedia = ui.muted(
    'These drives hold files that the cluster downloads for the VM. The CD takes an ISO. The USB stick takes a disk image with data, and no boot override can select it.',
  );
  const forms = [ui.card('Boot from ISO', iso.form), ui.card('Boot override', aboutOverride, override.form)];
  const fieldset = el(
    'fieldset',
    { class: 'stack' },
    el('div', { class: 'columns' }, forms),
    ui.card('Virtual media', aboutMedia, devices),
    ui.card('Firmware', firmware, secureBoot),
  );
  panel.append(fieldset);
  return (snapshot) => {
    fieldset.disabled = !snapshot.canOperate;
    iso.update(snapshot);
    override.update(snapshot);
    const shown = snapshot.media.map((medium) => mediaDevice(medium, machine, signal));
    render(devices, shown);
    render(secureBoot, secureBootSetting(snapshot, machine, signal));
    render(firmware, firmwareSetting(snapshot.system, machine, signal));
  };
}

/** @param {Record<string, string>} Boot @returns {import('./action.js').Action} */
function overrideAction(Boot) {
  const text = overrideText(Boot);
  const title = text ? `Set the boot override to ${text}?` : 'Clear the boot override?';
  const effect = 'The VM uses the override the next time that it starts, even if it restarts by itself after a crash.';
  return {
    name: 'Boot override',
    risks: ([system]) => overrideRisks(text ? Boot.BootSourceOverrideTarget : 'None', system),
    asksOnlyAboutRisks: true,
    propose: () => ({
      question: { title, action: 'Save' },
      content: [text && ui.notice('Warning', effect)],
      change: (system, accepted) => ({
        method: 'PATCH',
        uri: systemUri(stableId(system)),
        body: { Boot, Oem: oemParameter(accepted) },
      }),
    }),
  };
}

/** @param {Machine} machine @param {AbortSignal} signal */
function overrideForm(machine, signal) {
  const selects = {
    BootSourceOverrideTarget: el('select'),
    BootSourceOverrideEnabled: el('select'),
  };
  const current = el('p', { class: 'muted' });
  /** What the user has chosen and not yet saved. Updates leave it alone. @type {Record<string, string>} */
  let edits = {};
  /** @param {string} name @param {string} value */
  function edit(name, value) {
    edits = { ...edits, [name]: value };
    if (name !== 'BootSourceOverrideTarget') return;
    const enabled = selects.BootSourceOverrideEnabled; // a target alone would have no effect
    if (value === 'None' || enabled.value === 'Disabled') enabled.value = value === 'None' ? 'Disabled' : 'Once';
    edits.BootSourceOverrideEnabled = enabled.value;
  }
  async function save() {
    const { BootSourceOverrideTarget: target, BootSourceOverrideEnabled: enabled } = selects;
    const saved = edits;
    const Boot = { BootSourceOverrideTarget: target.value, BootSourceOverrideEnabled: enabled.value };
    const accepted = await machine.act(overrideAction(Boot), signal);
    if (accepted && edits === saved) edits = {};
  }
  /** @param {Snapshot} snapshot */
  function update({ system: { Boot } }) {
    for (const [name, select] of Object.entries(selects)) showChoices(select, Boot, name, edits[name] ?? Boot[name]);
    render(
      current,
      `Current override: ${overrideText(Boot) ?? 'none'}. A change takes effect the next time that the VM starts.`,
    );
  }
  for (const [name, select] of Object.entries(selects)) select.onchange = () => edit(name, select.value);
  const fields = Object.values(selects).map((select, i) => ui.field(['Device', 'Frequency'][i], select));
  const button = el('div', {}, el('button', {}, 'Save'));
  return { form: ui.form(save, current, el('div', { class: 'toolbar' }, fields), button), update };
}

/** @param {HTMLSelectElement} select @param {Record<string, any>} boot @param {string} name @param {string | null} value */
function showChoices(select, boot, name, value) {
  /** @type {string[]} */
  const allowed = boot[`${name}@Redfish.AllowableValues`] ?? [];
  const offered = allowed.filter((choice) => !indirectTargets.includes(choice) || choice === boot[name]);
  const options = offered.map((choice) => el('option', { value: choice, 'data-key': choice }, label(choice)));
  render(select, options);
  if (select.value !== value) select.value = value ?? '';
}
