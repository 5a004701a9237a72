// Every risk that the server publishes, through the command line and through the web UI.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { remedies } from '../../redfish/ui/static/remedy.js';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, confirm, press } from './page.js';

/** @typedef {import('../../redfish/ui/static/redfish.js').Risk} Risk */
/**
 * @typedef {object} Row
 * @property {keyof typeof actions} action
 * @property {string} [flag] The flag that consents. Without one, the risk is only shown.
 * @property {(name: string) => object[]} vms The first is called NAME-0, and is the one acted on.
 * @property {(name: string, image: string) => Promise<unknown>} [prepare]
 */

const { definitions } = JSON.parse(
  readFileSync(new URL('../../schemas/KubeVirt.v1_0_0.json', import.meta.url), 'utf8'),
);

const actions = {
  start: { command: ['power', 'on'], opens: 'Power on', confirms: 'Power on' },
  stop: { command: ['power', 'off', '--force'], opens: 'Force off', confirms: 'Force off' },
  shutdown: { command: ['power', 'off'], opens: 'Shut down', confirms: 'Shut down' },
  restart: { command: ['power', 'restart', '--force'], opens: 'Force restart', confirms: 'Force restart' },
  eject: { command: ['eject'], opens: 'Eject Virtual CD', confirms: 'Eject' },
  boot: { command: ['boot'], opens: 'Boot from ISO', confirms: 'Boot' },
};

/** @param {{running?: boolean}} options @param {(vm: any, spec: any) => void} change @returns {Row['vms']} */
const one =
  (options, change = () => {}) =>
  (name) => {
    const vm = virtualMachine(`cp1.${name}-0`, options);
    change(vm, vm.spec.template.spec);
    return [vm];
  };

/** @param {any} vm @param {any} spec */
function withClaim(vm, spec) {
  const { name } = vm.metadata;
  const storage = { resources: { requests: { storage: '1Gi' } } };
  const source = { http: { url: 'http://images.example.com/base.qcow2' } };
  vm.spec.dataVolumeTemplates = [{ metadata: { name }, spec: { source, storage } }];
  spec.volumes[0] = { name: 'root', dataVolume: { name } };
}

/** The last member is off. @param {number} count @returns {Row['vms']} */
const degradedPlane = (count) => (name) =>
  Array.from({ length: count }, (_, i) => {
    const vm = virtualMachine(`cp1.${name}-${i}`, { controlPlane: name, running: i < count - 1 });
    return { ...vm, metadata: { ...vm.metadata, annotations: { 'kubevirt-redfish.io/reset-protection': 'Warn' } } };
  });

/** @param {number} count @returns {Row['prepare']} */
const healthy = (count) => (name) =>
  eventually(async () => assert.equal((await read(name)).Oem.KubeVirt.Member.HealthyMembers, count));

/** @param {string} name */
const running = (name) => eventually(async () => assert.equal((await read(name)).PowerState, 'On'));

/** @param {string} name @param {string} Image */
async function bootInstaller(name, Image) {
  await server.redfish('POST', `${uri(name)}/Actions/Oem/KubeVirt.BootImage`, { Image, OverwriteData: true });
  await running(name);
}

/** @type {Record<string, Row>} */
const table = {
  DiskDeleted: {
    action: 'stop',
    flag: '--accept-risk DiskDeleted',
    vms: one({ running: true }, withClaim),
    async prepare(name) {
      await running(name);
      await server.kubernetes('DELETE', `/apis/cdi.kubevirt.io/v1beta1/namespaces/cp1/datavolumes/${name}-0`);
    },
  },
  QuorumLoss: { action: 'stop', flag: '--accept-risk QuorumLoss', vms: degradedPlane(3), prepare: healthy(2) },
  DataOverwritten: { action: 'boot', flag: '--accept-risk DataOverwritten', vms: one({}, withClaim) },
  GuestRunning: { action: 'boot', flag: '--accept-risk GuestRunning', vms: one({ running: true }), prepare: running },
  InstallerNeedsImage: {
    action: 'eject',
    flag: '--accept-risk InstallerNeedsImage',
    vms: one({}),
    prepare: bootInstaller,
  },
  InstallerRepeats: {
    action: 'boot',
    flag: '--accept-risk InstallerRepeats',
    vms: one({}, (vm, spec) => {
      vm.metadata.annotations = { 'kubevirt-redfish.io/run-strategy': 'Manual' };
      spec.domain.devices.logSerialConsole = false;
    }),
  },

  QuorumReduced: { action: 'stop', vms: degradedPlane(5), prepare: healthy(4) },
  InstallerInterrupted: { action: 'restart', vms: one({}), prepare: bootInstaller },
  WritesDiscarded: { action: 'stop', vms: one({ running: true }), prepare: running },
  ShutdownSkipped: {
    action: 'shutdown',
    vms: one({ running: true }, (_, spec) => {
      spec.terminationGracePeriodSeconds = 0;
    }),
    prepare: running,
  },
  InstallationDiscarded: { action: 'boot', vms: one({}) },
  MACAddressChanges: { action: 'boot', vms: one({}, (_, spec) => delete spec.domain.devices.interfaces[0].macAddress) },
  BootEntriesLost: {
    action: 'boot',
    vms: one({}, (_, spec) => {
      spec.domain.firmware = { bootloader: { efi: { secureBoot: false } } };
    }),
  },
  // A disk of the fleet has no storage class, like a static volume.
  LiveMigrationBlocked: {
    action: 'boot',
    vms: one({}, (vm, spec) => {
      withClaim(vm, spec);
      vm.spec.dataVolumeTemplates[0].spec.storage.accessModes = ['ReadWriteMany'];
    }),
  },
  BootImageCancelled: {
    action: 'stop',
    vms: one({ running: true }),
    async prepare(name, image) {
      await running(name);
      const request = { Image: image.replace('agent.iso', 'slow.iso'), ResetType: 'ForceRestart', OverwriteData: true };
      await server.redfish('POST', `${uri(name)}/Actions/Oem/KubeVirt.BootImage`, request);
    },
  },
  BootsOtherDevice: {
    action: 'boot',
    vms: one({}, (_, { domain, volumes }) => {
      domain.devices.disks[0].bootOrder = 2;
      domain.devices.disks.push({ name: 'old', bootOrder: 1, cdrom: { bus: 'sata' } });
      volumes.push({ name: 'old', containerDisk: { image: 'images.example.com/installer' } });
    }),
  },
};

/** @param {string} name @param {string} Image */
async function armInstaller(name, Image) {
  const Boot = { BootSourceOverrideEnabled: 'Once', BootSourceOverrideTarget: 'Cd' };
  await server.redfish('POST', `${uri(name)}/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia`, { Image });
  await server.redfish('PATCH', uri(name), { Boot });
}

const armed = { flag: '--accept-risk DataOverwritten', prepare: armInstaller };
/** @type {[string, Row][]} */
const rows = [
  ...Object.entries(table),
  ['DataOverwritten', { ...armed, action: 'start', vms: one({}, withClaim) }],
  ['DataOverwritten', { ...armed, action: 'restart', vms: one({ running: true }, withClaim) }],
];

const clients = { command: throughCommand, page: throughPage };
/** @param {string} id @param {Row} row @param {string} client */
const nameOf = (id, row, client) => `${id.toLowerCase()}-${row.action}-${client}`;
const fleet = rows.flatMap(([id, row]) => Object.keys(clients).flatMap((client) => row.vms(nameOf(id, row, client))));
const staysOffAfterReboot = one({}, (vm, spec) => {
  vm.spec.runStrategy = 'Manual';
  spec.domain.rebootPolicy = 'Terminate';
});
fleet.push(...staysOffAfterReboot('warned-command'), ...one({})('warned-page'));
const server = await startServer({ fleet });

/** @param {string} name */
const uri = (name) => `/redfish/v1/Systems/cp1.${name}-0`;
/** @param {string} name */
const read = (name) => server.redfish('GET', uri(name));

/** Counts the requests that have changed the system. @param {string} name @returns {Promise<number>} */
async function countChanges(name) {
  const { Members } = await server.redfish('GET', `/redfish/v1/Managers/cp1.${name}-0/LogServices/Audit/Entries`);
  return Members.filter((/** @type {{Message: string}} */ entry) => !entry.Message.includes('dryRun="true"')).length;
}

/**
 * @typedef {object} Trial
 * @property {import('node:test').TestContext} t
 * @property {string} name
 * @property {string} image
 * @property {Risk} risk
 * @property {Risk[]} others The system's other risks that need consent.
 * @property {() => Promise<void>} assertUnchanged
 */

/** @param {Row} row @param {Trial} trial */
async function throughCommand({ action, flag }, { name, image, risk, others, assertUnchanged }) {
  const args = [...actions[action].command, `vm/${name}-0`, ...(action === 'boot' ? ['--iso', image] : [])];
  args.push(...others.map(({ Id }) => `--accept-risk=${Id}`));
  if (flag) {
    const refused = await server.command(args);
    assert.equal(refused.status, 1);
    assert.ok(refused.output.includes(risk.Message) && refused.output.includes(`use ${flag}.`), refused.output);
    await assertUnchanged();
  }
  const { status, output } = await server.command([...args, ...(flag?.split(' ') ?? [])]);
  assert.equal(status, 0, output);
  const [beforeTheChange] = output.split(/: (?:sending|inserting)/);
  assert.ok(beforeTheChange.includes(`warning: ${risk.Message}`), output);
}

/** @param {Row} row @param {Trial} trial */
async function throughPage({ action, flag }, { t, name, image, risk, assertUnchanged }) {
  const page = await openPage(t, server, { user: 'operator', route: `#/systems/cp1.${name}-0/boot` });
  const dialog = page.getByRole('dialog');
  await page.getByLabel('ISO URL').fill(image);
  await press(page, actions[action].opens);
  await dialog.getByText(risk.Message).waitFor();
  for (const box of await dialog.locator('input[required]').all()) await box.check();
  if (flag) {
    const box = dialog.getByLabel(`I accept the risk: ${risk.Consent}`, { exact: true });
    await box.uncheck();
    await button(dialog, actions[action].confirms).click();
    await assertUnchanged();
    await box.check();
  }
  await assertUnchanged();
  await button(dialog, actions[action].confirms).click();
  await alert(page, /accepted|completed/).waitFor();
}

describe('risks', { concurrency: 4 }, () => {
  test('the table has every risk, and the web UI every remedy', () => {
    assert.deepEqual(Object.keys(table).sort(), definitions.Risk.properties.Id.enum);
    assert.deepEqual(Object.keys(remedies).sort(), definitions.Refusal.properties.RemedyId.enum);
  });

  test('both clients show the warnings that a change has caused', async (t) => {
    const HttpBootUri = `${(await serveImages(t)).url}/agent.iso`;
    const target = { BootSourceOverrideMode: 'UEFI', BootSourceOverrideTarget: 'UefiHttp' };
    const name = 'warned-page';
    await server.redfish('PATCH', uri(name), { Boot: { ...target, BootSourceOverrideEnabled: 'Once', HttpBootUri } });
    // The end of the import adds a warning, which must not coincide with the ejection.
    await eventually(async () => assert.match(JSON.stringify((await read(name)).Status), /is lost when the VM stops/));

    const { output } = await server.command(['power', 'on', 'vm/warned-command-0']);
    assert.match(output, /: On\n.*: warning: A reboot from inside the guest will leave the VM off/);

    const page = await openPage(t, server, { user: 'operator', route: '#/?q=warned-page' });
    await page.getByRole('checkbox', { name: 'Select cp1.warned-page-0' }).check();
    await confirm(page, 'Eject CD', 'Eject');
    await alert(page, /accepted.*cp1.warned-page-0: The image of HttpBootUri was ejected/).waitFor();
  });

  for (const [id, row] of rows) {
    for (const [client, perform] of Object.entries(clients)) {
      test(`${id} of ${row.action} is shown by the ${client}${row.flag ? ', which waits for consent' : ''}`, async (t) => {
        const name = nameOf(id, row, client);
        const image = `${(await serveImages(t)).url}/agent.iso`;
        await row.prepare?.(name, image);
        const { risk, others } = await eventually(async () => {
          /** @type {Risk[]} */
          const risks = (await read(name)).Oem.KubeVirt.Risks;
          const kind = row.action === 'shutdown' ? 'stop' : row.action;
          const ofAction = risks.filter(({ Actions }) => Actions.some((a) => a.toLowerCase().startsWith(kind)));
          const found = ofAction.find(({ Id, MinSystems }) => Id === id && !MinSystems);
          assert.ok(found, JSON.stringify(risks));
          return { risk: found, others: risks.filter(({ Id, Consent }) => Consent && Id !== id) };
        });
        assert.equal(Boolean(risk.Consent), Boolean(row.flag));
        const before = await countChanges(name);
        const assertUnchanged = async () => assert.equal(await countChanges(name), before);
        await perform(row, { t, name, image, risk, others, assertUnchanged });
        await eventually(async () => assert.equal(await countChanges(name), before + 1));
      });
    }
  }
});
