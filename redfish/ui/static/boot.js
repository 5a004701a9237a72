// The Boot tab: boot from an ISO, the boot override, and the virtual media devices.
import { el, render } from './dom.js';
import { ejectMedium, isoForm } from './iso.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */
/** @typedef {import('./machine.js').Snapshot} Snapshot */

/** @type {Record<string, string>} */
const labels = { Cd: 'CD', Hdd: 'Disk', Pxe: 'Network (PXE)', UefiHttp: 'HTTP boot', Legacy: 'BIOS' };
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
  const [iso, override] = [isoForm(machine, signal), overrideForm(machine)];
  const devices = el('div', { class: 'stack', tabindex: -1 });
  const forms = [ui.card('Boot from ISO', iso.form), ui.card('Boot override', override.form)];
  const fieldset = el(
    'fieldset',
    { class: 'stack' },
    el('div', { class: 'columns' }, forms),
    ui.card('Virtual media', devices),
  );
  panel.append(fieldset);
  return (snapshot) => {
    fieldset.disabled = !snapshot.canOperate;
    iso.update(snapshot);
    override.update(snapshot);
    const shown = snapshot.media.map((medium) => device(medium, machine, signal));
    render(devices, shown);
  };
}

/** @param {Machine} machine */
function overrideForm(machine) {
  const selects = {
    BootSourceOverrideTarget: el('select'),
    BootSourceOverrideEnabled: el('select'),
    BootSourceOverrideMode: el('select'),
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
    const Boot = { ...saved, BootSourceOverrideTarget: target.value, BootSourceOverrideEnabled: enabled.value };
    const accepted = await machine.perform('Boot override', () => machine.write('PATCH', '', { Boot }));
    if (accepted && edits === saved) edits = {};
  }
  /** @param {Snapshot} snapshot */
  function update({ system: { Boot } }) {
    for (const [name, select] of Object.entries(selects)) showChoices(select, Boot, name, edits[name] ?? Boot[name]);
    render(current, `Current override: ${overrideText(Boot) ?? 'none'}. Changes apply at the next start.`);
  }
  for (const [name, select] of Object.entries(selects)) select.onchange = () => edit(name, select.value);
  const fields = Object.values(selects).map((select, i) => ui.field(['Device', 'Frequency', 'Firmware'][i], select));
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

/** @param {import('./redfish.js').Medium} medium @param {Machine} machine @param {AbortSignal} signal */
function device({ Id, Name, Image, Inserted, Status }, machine, signal) {
  async function eject() {
    const effect =
      'The guest loses the image, and a running import is cancelled. A waiting power-on goes ahead without it.';
    if (await ui.confirm({ title: `Eject the ${Name}?`, action: 'Eject', signal }, el('p', {}, effect))) {
      await machine.perform('Eject', () => ejectMedium(machine, Id));
    }
  }
  const inserted = Status.State === 'Starting' ? ui.state('Importing', 'busy') : ui.state('Inserted', 'ok');
  const state = Inserted ? inserted : Image ? ui.state('Failed', 'error') : ui.state('Empty', '');
  const button = Image && el('button', { type: 'button', 'aria-label': `Eject ${Name}`, onclick: eject }, 'Eject');
  const name = el('div', { class: 'toolbar wide' }, el('strong', {}, Name), state);
  return el(
    'div',
    { class: 'stack tight device', 'data-key': Id },
    el('div', { class: 'toolbar spread' }, name, button),
    Image && el('code', {}, Image),
    (Status.Conditions ?? []).map(({ Severity, Message }) => ui.notice(Severity, Message)),
  );
}
