// "Boot from ISO": insert the image, set a one-time override, and power on or restart.
import { hasStatus } from './api.js';
import { el } from './dom.js';
import { stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */
/** @typedef {import('./machine.js').Snapshot} Snapshot */
/** @typedef {{text: string, run: () => Promise<unknown>}} Step */

/** @param {Machine} machine @param {string} device */
export function ejectMedium(machine, device) {
  return machine.write('POST', `/VirtualMedia/${device}/Actions/VirtualMedia.EjectMedia`, {});
}

/** @param {Machine} machine @param {AbortSignal} signal */
export function isoForm(machine, signal) {
  const placeholder = 'https://images.example.com/agent.iso';
  const url = el('input', { type: 'url', required: true, pattern: '[Hh][Tt][Tt][Pp][Ss]?://.+', placeholder });
  url.title = 'An HTTP or HTTPS URL';
  const verify = el('input', { type: 'checkbox' });
  async function submit() {
    const { snapshot } = machine;
    if (!snapshot) return;
    const isHttps = /^https:/i.test(url.value);
    const image = { Image: url.value, VerifyCertificate: isHttps ? verify.checked : undefined };
    const force = el('input', { type: 'checkbox' });
    const steps = plan(machine, snapshot, image, force);
    const items = steps.map(({ text }) => el('li', {}, text));
    const danger = isStarted(snapshot);
    const question = { title: `Boot ${stableId(snapshot.system)} from this ISO?`, action: 'Boot', danger, signal };
    const choice = danger && ui.checkField('Do not wait for the guest to shut down', force);
    if (await ui.confirm(question, el('ol', {}, items), choice))
      await machine.perform('Boot from ISO', () => run(steps));
  }
  const form = ui.form(
    submit,
    ui.muted('The cluster imports the image, and the VM boots from it once.'),
    ui.field('Image URL', url),
    ui.checkField('Verify the certificate of an HTTPS server', verify),
    el('div', {}, el('button', { class: 'primary' }, 'Boot from ISO')),
  );
  /** The default, which the user's choice overrides, is the device's. @param {Snapshot} snapshot */
  function update(snapshot) {
    const cd = cdOf(snapshot);
    // An inserted image's setting was a choice for that image only.
    verify.defaultChecked = Boolean(cd?.Image) || cd?.VerifyCertificate !== false;
  }
  return { form, update };
}

/** @param {Snapshot} snapshot */
const cdOf = ({ media }) => media.find((medium) => medium.Id === 'Cd');

/** An unknown state counts as started: a restart also starts a VM that is off. @param {Snapshot} snapshot */
const isStarted = ({ system }) => system.PowerState !== 'Off' && system.PowerState !== 'PoweringOn';

/**
 * @param {Machine} machine
 * @param {Snapshot} snapshot
 * @param {{Image: string}} image The parameters of InsertMedia.
 * @param {HTMLInputElement} force
 * @returns {Step[]}
 */
function plan(machine, snapshot, image, force) {
  const cd = cdOf(snapshot);
  const insert = () => machine.write('POST', '/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia', image);
  // Ejecting only after a conflict keeps the old image if the new one is refused for another reason.
  const replace = () =>
    insert().catch((error) =>
      hasStatus(error, 409) ? ejectMedium(machine, 'Cd').then(insert) : Promise.reject(error),
    );
  const Boot = { BootSourceOverrideTarget: 'Cd', BootSourceOverrideEnabled: 'Once' };
  const restart = () => machine.reset(force.checked ? 'ForceRestart' : 'GracefulRestart');
  // A start that waits for an import would go ahead at the eject, without a CD.
  const cancelStart = { text: 'Cancel the start that is in progress.', run: () => machine.reset('ForceOff') };
  return [
    ...(snapshot.system.PowerState === 'PoweringOn' ? [cancelStart] : []),
    cd?.Inserted
      ? { text: `Replace ${cd.ImageName} in the virtual CD with ${image.Image}.`, run: replace }
      : { text: `Insert ${image.Image} into the virtual CD.`, run: insert },
    { text: 'Set the boot override to CD, once.', run: () => machine.write('PATCH', '', { Boot }) },
    isStarted(snapshot)
      ? { text: 'Shut the guest down, and start again when the image is imported.', run: restart }
      : { text: 'Power on when the image is imported.', run: () => machine.reset('On') },
  ];
}

/** Stops at the first failure, and says what has been done by then. @param {Step[]} steps */
async function run(steps) {
  for (const [index, step] of steps.entries()) {
    await step.run().catch((error) => {
      const done = steps.slice(0, index).map(({ text }) => text);
      throw index === 0 ? error : new Error(`${ui.errorText(error)} These steps were done: ${done.join(' ')}`);
    });
  }
}
