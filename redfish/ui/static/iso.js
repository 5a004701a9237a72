// "Boot from ISO". The server's BootImage action does all of it, and undoes it after a failure.
import { el } from './dom.js';
import { imageFields } from './image.js';
import { hasGuest, stableId, systemUri } from './redfish.js';
import { needsConsent, oemParameter, risksOf } from './risk.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').System} System */

/** @param {import('./machine.js').Machine} machine @param {AbortSignal} signal */
export function isoForm(machine, signal) {
  const image = imageFields();
  const form = ui.form(
    () => machine.act(bootAction(image.read()), signal),
    ui.muted(
      'The cluster imports the ISO by downloading it into a volume. The VM then boots from it once. You can watch that on the Screen or Serial tab.',
    ),
    ...image.fields,
    el('div', {}, el('button', { class: 'primary' }, 'Boot from ISO')),
  );
  /** @param {import('./machine.js').Snapshot} snapshot */
  const update = ({ media }) => image.setDevice(media.find((medium) => medium.Id === 'Cd'));
  return { form, update };
}

/** @param {import('./image.js').Image} image @returns {import('./action.js').Action} */
export function bootAction(image) {
  const force = el('input', { type: 'checkbox' });
  return {
    name: 'Boot from ISO',
    risks: (systems) => risksOf('BootImage', systems),
    propose: (systems, subject, risks) => propose({ image, force }, systems, subject, risks),
  };
}

/**
 * @param {{image: import('./image.js').Image, force: HTMLInputElement}} choices
 * @param {System[]} systems @param {string} subject @param {import('./risk.js').Found[]} risks
 * @returns {import('./action.js').Proposal}
 */
function propose({ image, force }, systems, subject, risks) {
  /** @param {System} system */
  const riskIds = (system) => risks.filter((risk) => risk.system === system).map((risk) => risk.Id);
  const types = systems.map((system) => resetType(system, riskIds(system), false));
  const restarts = types.some((type) => type !== 'On');
  const start = `${systems.length > 1 ? 'each' : 'the'} VM ${restarts ? 'restarts' : 'starts'}`;
  const afterwards = systems.length === 1 && systems[0].Oem.KubeVirt.BootsAfterImage;
  const content = [
    el('p', {}, `The cluster first downloads the ISO. When that has finished, ${start} and boots from it once.`),
    types.includes('ForceRestart') &&
      el('p', {}, 'If a VM cannot shut down, for example because it is paused, its power is cut.'),
    afterwards && el('p', {}, `Later starts of the VM boot from ${afterwards}.`),
    types.includes('GracefulRestart') && forceOption(force),
  ];
  return {
    question: { title: `Boot ${subject} from this ISO?`, action: 'Boot' },
    subtitle: el('code', {}, image.Image),
    content,
    change: (system, accepted) => ({
      method: 'POST',
      uri: `${systemUri(stableId(system))}/Actions/Oem/KubeVirt.BootImage`,
      body: {
        ...image,
        ResetType: resetType(system, accepted, force.checked),
        Oem: oemParameter(accepted),
      },
    }),
  };
}

/** Has a frame, so that it is not taken for one of the required consents. @param {HTMLInputElement} box */
function forceOption(box) {
  return el(
    'fieldset',
    { class: 'card' },
    el('legend', {}, 'Optional'),
    ui.checkField('Do not wait for the guest to shut down', box),
    ui.muted('The guest is the operating system in the VM. This option cuts its power, so unsaved data is lost.'),
  );
}

/**
 * "On" is refused if the VM has started since it was read. The refusal then has the risk GuestRunning.
 * @param {System} system @param {string[]} riskIds @param {boolean} force
 */
function resetType(system, riskIds, force) {
  const wasOff = system.PowerState === 'Off';
  if (wasOff && !riskIds.includes('GuestRunning')) return 'On';
  const isPassedOver = system.Oem.KubeVirt.ImageBoot?.State === 'PassedOver';
  const isInFirmware = isPassedOver && !needsConsent(system, 'DataOverwritten');
  const runsGuest = hasGuest(system) && system.PowerState !== 'Paused' && !isInFirmware;
  const canShutDown = wasOff || system.PowerState === null || runsGuest;
  return canShutDown && !force ? 'GracefulRestart' : 'ForceRestart';
}
