// "Boot from ISO": insert the image, set a one-time override, and power on or restart.
import { el } from './dom.js';
import { hasGuest, stableId } from './redfish.js';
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
  url.title = 'Start with http:// or https://. For a login, use https://USER:PASSWORD@HOST/PATH.';
  const verify = el('input', { type: 'checkbox' });
  async function submit() {
    const { snapshot } = machine;
    if (!snapshot) return;
    const image = parseImage(url.value, verify.checked);
    const force = el('input', { type: 'checkbox' });
    const steps = plan(machine, snapshot, image, force);
    const items = steps.map(({ text }) => el('li', {}, text));
    const danger = isRunning(snapshot);
    const question = { title: `Boot ${stableId(snapshot.system)} from this ISO?`, action: 'Boot', danger, signal };
    const choice = danger && ui.checkField('Do not wait for the guest to shut down', force);
    if (await ui.confirm(question, el('ol', {}, items), choice))
      await machine.perform('Boot from ISO', () => run(steps));
  }
  const form = ui.form(
    submit,
    ui.muted('The cluster imports the image, and the VM boots from it once. To watch, open Screen or Serial next.'),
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

/** An unknown state counts as running: a restart also starts a VM that is off. @param {Snapshot} snapshot */
const isRunning = ({ system }) => hasGuest(system) || system.PowerState === null;

/** A "%" that begins no escape is part of the text. @param {string} text */
function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Returns the parameters of InsertMedia, which takes a login apart from the URL. @param {string} text @param {boolean} verify */
function parseImage(text, verify) {
  const url = new URL(text);
  const [UserName, Password] = [url.username, url.password].map(decode);
  url.username = url.password = '';
  return {
    Image: UserName || Password ? url.href : text,
    UserName,
    Password,
    VerifyCertificate: url.protocol === 'https:' ? verify : undefined,
    Oem: { KubeVirt: { Replace: true } }, // keeps the old image if the new one is refused
  };
}

/**
 * @param {Machine} machine
 * @param {Snapshot} snapshot
 * @param {{Image: string}} image The parameters of InsertMedia.
 * @param {HTMLInputElement} force
 * @returns {Step[]}
 */
function plan(machine, snapshot, image, force) {
  const cd = cdOf(snapshot);
  const insertion = cd?.Inserted
    ? `Replace ${cd.ImageName} in the virtual CD with ${image.Image}.`
    : `Insert ${image.Image} into the virtual CD.`;
  const Boot = { BootSourceOverrideTarget: 'Cd', BootSourceOverrideEnabled: 'Once' };
  return [
    { text: insertion, run: () => machine.write('POST', '/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia', image) },
    { text: 'Set the boot override to CD, once.', run: () => machine.write('PATCH', '', { Boot }) },
    startStep(machine, snapshot, force),
  ];
}

/** @param {Machine} machine @param {Snapshot} snapshot @param {HTMLInputElement} force @returns {Step} */
function startStep(machine, snapshot, force) {
  if (isRunning(snapshot)) {
    const text = 'Shut the guest down, and start again when the image is imported.';
    return { text, run: () => machine.reset(force.checked ? 'ForceRestart' : 'GracefulRestart') };
  }
  if (snapshot.system.PowerState === 'Off') {
    return { text: 'Power on when the image is imported.', run: () => machine.reset('On') };
  }
  // A VMI that is being scheduled has neither the image nor the override.
  return {
    text: 'Abort the current start, and start again when the image is imported.',
    run: () => machine.reset('ForceRestart'),
  };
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
