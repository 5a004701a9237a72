// The virtual media devices: insert and eject, without a restart.
import { confirm } from './dialog.js';
import { el } from './dom.js';
import { imageFields } from './image.js';
import { stableId, systemUri } from './redfish.js';
import { riskNotices, risksOf } from './risk.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */

/** @param {string} device */
const contentOf = (device) => (device === 'Cd' ? 'the ISO' : 'the disk image');

/** @param {import('./redfish.js').Medium} medium @param {Machine} machine @param {AbortSignal} signal */
export function mediaDevice({ Id, Name, Image, Inserted, Status }, machine, signal) {
  /** @param {string} text @param {string} label @param {() => unknown} onclick */
  const button = (text, label, onclick) =>
    el('button', { type: 'button', 'aria-label': label, 'data-key': text, onclick }, text);
  const buttons = [
    button('Insert', `Insert into ${Name}`, () => insert(Id, machine, signal)),
    Image && button('Eject', `Eject ${Name}`, () => machine.act(ejectAction(Id, Name), signal)),
  ];
  const inserted = Status.State === 'Starting' ? ui.state('Importing', 'busy') : ui.state('Inserted', 'ok');
  const state = Inserted ? inserted : Image ? ui.state('Failed', 'error') : ui.state('Empty', '');
  const name = el('div', { class: 'toolbar wide' }, el('strong', {}, Name), state);
  return el(
    'div',
    { class: 'stack tight device', 'data-key': Id },
    el('div', { class: 'toolbar spread' }, name, el('div', { class: 'toolbar' }, buttons)),
    Image && el('code', {}, Image),
    (Status.Conditions ?? []).map(({ Severity, Message }) => ui.notice(Severity, Message)),
  );
}

/** @param {string} device @param {Machine} machine @param {AbortSignal} signal */
async function insert(device, machine, signal) {
  const medium = machine.snapshot?.media.find(({ Id }) => Id === device);
  if (!machine.snapshot || !medium || !machine.checkChange('Insert')) return;
  const risks = device === 'Cd' ? risksOf('Insert', [machine.snapshot.system]) : [];
  const image = imageFields({ autofocus: true, label: device === 'Cd' ? 'ISO URL' : 'Disk image URL' });
  image.setDevice(medium);
  const content = [
    el(
      'p',
      {},
      `The cluster downloads ${contentOf(device)} and inserts it. The VM is not restarted. If it can see the change only after a restart, the Boot tab will say so.`,
    ),
    medium.Inserted && ui.notice('Warning', `This replaces ${medium.ImageName}.`),
    risks.length > 0 && ui.notice('Warning', 'The VM will boot this ISO the next time that it starts.'),
    ...image.fields,
    riskNotices(risks, false),
  ];
  if (!(await confirm({ title: `Insert into the ${medium.Name}`, action: 'Insert', signal }, content))) return;
  const body = { ...image.read(), Oem: { KubeVirt: { Replace: medium.Inserted } } }; // only what the dialog has announced
  await machine.perform(
    'Insert',
    'POST',
    `${machine.uri}/VirtualMedia/${device}/Actions/VirtualMedia.InsertMedia`,
    body,
  );
}

/** @param {string} device @param {string} name @returns {import('./action.js').Action} */
export function ejectAction(device, name) {
  const effect =
    `The VM loses access to ${contentOf(device)}. If that is still being imported, the import is cancelled, ` +
    'and a VM that was waiting for it starts without it.' +
    (device === 'Cd' ? ' A “Boot from ISO” that has not finished is cancelled too.' : '');
  return {
    name: 'Eject',
    kind: device === 'Cd' ? 'Eject' : undefined,
    propose: (_, subject) => ({
      question: { title: `Eject the ${name} of ${subject}?`, action: 'Eject' },
      content: [el('p', {}, effect)],
      post: (system) => ({
        uri: `${systemUri(stableId(system))}/VirtualMedia/${device}/Actions/VirtualMedia.EjectMedia`,
        body: {},
      }),
    }),
  };
}
