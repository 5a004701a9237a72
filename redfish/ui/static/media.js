// The virtual media devices: insert and eject, without a restart.
import { el } from './dom.js';
import { imageFields } from './image.js';
import { isRunning, stableId, systemUri } from './redfish.js';
import { oemParameter, risksOf } from './risk.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */
/** @typedef {import('./redfish.js').Medium} Medium */
/** @typedef {import('./redfish.js').System} System */
/** @typedef {import('./redfish.js').Task} Task */

/** @param {string} device */
const contentOf = (device) => (device === 'Cd' ? 'the ISO' : 'the disk image');

/**
 * Returns null for a medium that has arrived. Redfish counts it as inserted from the start, and its health also has
 * warnings about other things, so only the task tells how the import is doing.
 * @param {Medium} medium @param {Task[]} tasks Those of its system.
 */
function arrivalState({ Id, Inserted }, tasks) {
  if (!Inserted) return ui.state('Failed', 'error');
  const task = tasks.find((task) => task.Oem?.KubeVirt.Drive === Id && isRunning(task));
  if (!task) return null;
  return task.TaskStatus === 'OK' ? ui.state('Importing', 'busy') : ui.state('Import stalled', 'warning');
}

/** Names the media in the drives, and marks those that have not arrived. Returns null if there are none. @param {Medium[]} media @param {Task[]} tasks */
export function mediaLines(media, tasks) {
  const lines = media
    .filter((medium) => medium.Image)
    .map((medium) => el('div', { class: 'medium' }, medium.ImageName, arrivalState(medium, tasks)));
  return lines.length > 0 ? el('div', {}, lines) : null;
}

/** @param {Medium} medium @param {Machine} machine @param {AbortSignal} signal */
export function mediaDevice(medium, machine, signal) {
  const { Id, Name, Image, Status } = medium;
  // A button outlasts this rendering, so it looks the medium up when it is pressed.
  function insert() {
    const current = machine.snapshot?.media.find((other) => other.Id === Id);
    return current && machine.act(insertAction(current), signal);
  }
  /** @param {string} text @param {string} label @param {() => unknown} onclick */
  const button = (text, label, onclick) =>
    el('button', { type: 'button', 'aria-label': label, 'data-key': text, onclick }, text);
  const buttons = [
    button('Insert', `Insert into ${Name}`, insert),
    Image && button('Eject', `Eject ${Name}`, () => machine.act(ejectAction(Id, Name), signal)),
  ];
  const tasks = machine.snapshot?.tasks ?? [];
  const state = Image ? (arrivalState(medium, tasks) ?? ui.state('Inserted', 'ok')) : ui.state('Empty', '');
  const name = el('div', { class: 'toolbar wide' }, el('strong', {}, Name), state);
  return el(
    'div',
    { class: 'stack tight device', 'data-key': Id },
    el('div', { class: 'toolbar spread' }, name, el('div', { class: 'toolbar' }, buttons)),
    Image && el('code', {}, Image),
    (Status.Conditions ?? []).map(({ Severity, Message }) => ui.notice(Severity, Message)),
  );
}

/** The USB stick has actions of its own. @param {string} action @param {string} device */
const mediaRisks = (action, device) => (/** @type {System[]} */ systems) =>
  risksOf(device === 'Cd' ? action : `${action}USB`, systems);

/** @param {System} system @param {string} device @param {string} action */
const actionUri = (system, device, action) =>
  `${systemUri(stableId(system))}/VirtualMedia/${device}/Actions/VirtualMedia.${action}`;

/** @param {Medium} medium @returns {import('./action.js').Action} */
function insertAction(medium) {
  const device = medium.Id;
  const failedUrl = !medium.Inserted && medium.Image?.match(/^https?:.*/i)?.[0]; // an upload has no URL to correct
  const label = device === 'Cd' ? 'ISO URL' : 'Disk image URL';
  const image = imageFields({ autofocus: true, label, value: failedUrl || '' });
  image.setDevice(medium);
  const effect = `The cluster downloads ${contentOf(device)} and inserts it. The VM is not restarted. If it can see the change only after a restart, the Boot tab will say so.`;
  const Replace = medium.Inserted; // only what the dialog has announced
  return {
    name: 'Insert',
    staysOpen: true,
    risks: mediaRisks('Insert', device),
    propose: (_systems, _subject, risks) => ({
      question: { title: `Insert into the ${medium.Name}`, action: 'Insert' },
      content: [
        el('p', {}, effect),
        Replace && ui.notice('Warning', `This replaces ${medium.ImageName}.`),
        risks.some(({ Id }) => Id === 'DataOverwritten') &&
          ui.notice('Warning', `The VM may boot ${contentOf(device)} at its next start or reboot.`),
        ...image.fields,
      ],
      change: (system, accepted) => ({
        method: 'POST',
        uri: actionUri(system, device, 'InsertMedia'),
        body: { ...image.read(), Oem: oemParameter(accepted, { Replace }) },
      }),
    }),
  };
}

/** @param {string} device @param {string} name @returns {import('./action.js').Action} */
export function ejectAction(device, name) {
  const effect =
    `The VM loses access to ${contentOf(device)}. If that is still being imported, the import is cancelled, ` +
    'and a VM that was waiting for it starts without it.' +
    (device === 'Cd' ? ' A “Boot from ISO” that has not finished is cancelled too.' : '');
  return {
    name: 'Eject',
    risks: mediaRisks('Eject', device),
    propose: (_, subject) => ({
      question: { title: `Eject the ${name} of ${subject}?`, action: 'Eject' },
      content: [el('p', {}, effect)],
      change: (system, accepted) => ({
        method: 'POST',
        uri: actionUri(system, device, 'EjectMedia'),
        body: { Oem: oemParameter(accepted) },
      }),
    }),
  };
}
