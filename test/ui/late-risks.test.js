// Risks that come up after a page has read a system, and actions that cancel a pending boot.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, confirm, consent, press } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

/** Returns a VM whose root disk is a DataVolume. @param {string} name @param {object} source */
function withDisk(name, source, running = false) {
  const vm = /** @type {any} */ (virtualMachine(`cp1.${name}`, { running }));
  const spec = { source, storage: { resources: { requests: { storage: '1Gi' } } } };
  vm.spec.dataVolumeTemplates = [{ metadata: { name }, spec }];
  vm.spec.template.spec.volumes[0] = { name: 'root', dataVolume: { name } };
  return vm;
}

/** Returns the running VMs NAME-0 to NAME-2, which only consent protects. @param {string} name */
function controlPlane(name) {
  return [0, 1, 2].map((i) => {
    const vm = virtualMachine(`cp1.${name}-${i}`, { controlPlane: name, running: true });
    return { ...vm, metadata: { ...vm.metadata, annotations: { 'kubevirt-redfish.io/reset-protection': 'Warn' } } };
  });
}

const used = { http: { url: 'http://images.example.com/base.qcow2' } };
const cancelling = {
  'Power on': { name: 'cancel-on', running: false },
  'Shut down': { name: 'cancel-off', running: true },
  'Insert into Virtual CD': { name: 'cancel-insert', running: false },
};
const fleet = [
  withDisk('insert', used, true),
  withDisk('data', used),
  withDisk('started', used),
  ...['override', 'typed'].map((name) => withDisk(name, { blank: {} })),
  ...['import', 'bulk'].flatMap(controlPlane),
  ...Object.values(cancelling).map(({ name, running }) => virtualMachine(`cp1.${name}`, { running })),
  virtualMachine('cp1.bystander', { running: true }),
  ...['batch-a', 'batch-b'].map((name) => virtualMachine(`cp1.${name}`)),
];
const server = await startServer({ fleet });

/** @param {string} name */
const uri = (name) => `/redfish/v1/Systems/cp1.${name}`;
/** @param {string} name */
const read = (name, path = '') => server.redfish('GET', uri(name) + path);
/** @param {string} name @param {string} ResetType */
const reset = (name, ResetType) => server.redfish('POST', `${uri(name)}/Actions/ComputerSystem.Reset`, { ResetType });
/** @param {string} name @param {string} state */
const awaitPower = (name, state) => eventually(async () => assert.equal((await read(name)).PowerState, state));
/** @param {string} plane @param {number} count */
const awaitHealthy = (plane, count) =>
  eventually(async () => assert.equal((await read(`${plane}-0`)).Oem.KubeVirt.Member.HealthyMembers, count));
/** @param {import('node:test').TestContext} t @param {string} name */
const openBootTab = (t, name) => openPage(t, server, { user: 'operator', route: `#/systems/cp1.${name}/boot` });
/** @param {Page} page @param {string} name */
const select = (page, name) => page.getByRole('checkbox', { name: `Select ${name}`, exact: true }).check();
/** @param {Page} page @param {RegExp} text */
const awaitDialog = (page, text) => page.getByRole('dialog').filter({ hasText: text }).waitFor();

/** Holds the first matching change back until `meanwhile` has run. @param {Page} page @param {string} path @param {() => Promise<unknown>} meanwhile */
async function beforeChange(page, path, meanwhile) {
  let hasRun = false;
  await page.route(`**${path}`, async (route) => {
    if (route.request().method() !== 'GET' && !hasRun) {
      hasRun = true;
      await meanwhile();
    }
    await route.continue();
  });
}

/** @param {string} name */
function attachUsedDisk(name) {
  const spec = { template: { spec: { volumes: [{ name: 'root', persistentVolumeClaim: { claimName: 'data' } }] } } };
  const patch = { spec: { ...spec, dataVolumeTemplates: null } };
  return server.kubernetes('PATCH', `/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/${name}`, patch);
}

describe('a risk that comes up late', { concurrency: 2 }, () => {
  test('Insert asks about an override that was set while its dialog was open, and keeps the URL', async (t) => {
    const Image = `${(await serveImages(t)).url}/agent.iso`;
    await awaitPower('insert', 'On');
    const page = await openBootTab(t, 'insert');
    const dialog = page.getByRole('dialog');
    await press(page, 'Insert into Virtual CD');
    await dialog.getByLabel('ISO URL').fill(Image);
    const Boot = { BootSourceOverrideEnabled: 'Once', BootSourceOverrideTarget: 'Cd' };
    await server.redfish('PATCH', uri('insert'), { Boot });
    await button(dialog, 'Insert').click();
    await awaitDialog(page, /new risk.*may contain data.*may boot the ISO/);
    assert.equal((await read('insert', '/VirtualMedia/Cd')).Inserted, false);
    assert.equal(await dialog.getByLabel('ISO URL').inputValue(), Image);
    await consent(page, 'Insert');
    await eventually(async () => assert.equal((await read('insert', '/VirtualMedia/Cd')).Image, Image));
  });

  test('an override asks about a disk that was attached just before Save', async (t) => {
    const page = await openBootTab(t, 'override');
    const enabled = async () => (await read('override')).Boot.BootSourceOverrideEnabled;
    await page.getByLabel('Device').selectOption('Cd');
    await beforeChange(page, uri('override'), () => attachUsedDisk('override'));
    await button(page, 'Save').click();
    await awaitDialog(page, /new risk.*may contain data/);
    await button(page.getByRole('dialog'), 'Cancel').click();
    await alert(page, 'Boot override failed').waitFor();
    assert.equal(await enabled(), 'Disabled');

    await button(page, 'Save').click(); // the form has kept the choice
    await consent(page, 'Save');
    await eventually(async () => assert.equal(await enabled(), 'Once'));
  });

  test('a boot keeps its first consent when it asks about a guest that has started', async (t) => {
    const Image = `${(await serveImages(t)).url}/slow.iso`;
    const page = await openBootTab(t, 'started');
    await page.getByLabel('ISO URL').fill(Image);
    await button(page, 'Boot from ISO').click();
    await awaitDialog(page, /may contain data/);
    await reset('started', 'On');
    await awaitPower('started', 'On');
    await consent(page, 'Boot');
    await awaitDialog(page, /new risk.*must restart/);
    const sent = page.waitForRequest('**/KubeVirt.BootImage');
    await consent(page, 'Boot');
    const Oem = { KubeVirt: { AcceptedRisks: ['DataOverwritten', 'GuestRunning'] } };
    assert.deepEqual((await sent).postDataJSON(), { Image, ResetType: 'GracefulRestart', Oem });
    await button(page, 'Cancel boot').waitFor();
  });

  test('a boot asks about a disk that was attached while its dialog was open', async (t) => {
    const page = await openBootTab(t, 'typed');
    await page.getByLabel('ISO URL').fill(`${(await serveImages(t)).url}/slow.iso`);
    await beforeChange(page, '/KubeVirt.BootImage', () => attachUsedDisk('typed'));
    await confirm(page, 'Boot from ISO', 'Boot');
    await awaitDialog(page, /new risk.*may contain data/);
    await consent(page, 'Boot');
    await button(page, 'Cancel boot').waitFor();
  });

  test('a member keeps running if another goes down during its import', async (t) => {
    const images = await serveImages(t);
    await awaitHealthy('import', 3);
    const { InstanceUID } = (await read('import-0')).Oem.KubeVirt;
    const page = await openBootTab(t, 'import-0');
    await page.getByLabel('ISO URL').fill(`${images.url}/slow.iso`);
    await button(page, 'Boot from ISO').click();
    await consent(page, 'Boot');
    await button(page, 'Cancel boot').waitFor();
    await reset('import-2', 'ForceOff');
    await awaitPower('import-2', 'Off');
    images.release();
    await alert(page, /Boot from ISO failed.*quorum.*the dialog will ask for your consent/).waitFor();
    const { PowerState, Oem } = await read('import-0');
    assert.deepEqual([PowerState, Oem.KubeVirt.InstanceUID, Oem.KubeVirt.Activities], ['On', InstanceUID, []]);
  });

  test('a bulk action asks about the member whose risk arises while the requests are sent', async (t) => {
    await awaitHealthy('bulk', 3);
    await awaitPower('bystander', 'On');
    const page = await openPage(t, server, { user: 'operator' });
    await select(page, 'cp1.bulk-0');
    await select(page, 'cp1.bystander');
    await beforeChange(page, '/cp1.bulk-0/Actions/ComputerSystem.Reset', () => reset('bulk-2', 'ForceOff'));
    await confirm(page, 'Shut down');
    await page
      .getByRole('dialog', { name: 'Shut down cp1.bulk-0?' })
      .getByText(/no quorum/)
      .waitFor();
    assert.deepEqual((await read('bulk-0')).Oem.KubeVirt.Activities, []);
    await consent(page, 'Shut down');
    await alert(page, 'Shut down: accepted for 2 of 2 systems').waitFor();
  });
});

describe('a pending boot', { concurrency: 2 }, () => {
  /** @param {import('node:test').TestContext} t @param {string} name */
  async function beginBoot(t, name, running = false) {
    await awaitPower(name, running ? 'On' : 'Off');
    const body = { Image: `${(await serveImages(t)).url}/slow.iso`, ResetType: 'ForceRestart', OverwriteData: true };
    await server.redfish('POST', `${uri(name)}/Actions/Oem/KubeVirt.BootImage`, body);
  }
  /** @param {string} name */
  const assertPending = async (name) => assert.deepEqual((await read(name)).Oem.KubeVirt.Activities, ['BootPending']);

  for (const [action, { name, running }] of Object.entries(cancelling)) {
    test(`${action} says first that it cancels the boot`, async (t) => {
      await beginBoot(t, name, running);
      const page = await openBootTab(t, name);
      await press(page, action);
      await awaitDialog(page, /A boot from an ISO is pending, and this cancels it/);
      await assertPending(name);
    });
  }

  test('a bulk action names the systems whose boot it cancels', async (t) => {
    await beginBoot(t, 'batch-b');
    const page = await openPage(t, server, { user: 'operator', route: '#/?q=batch' });
    await select(page, 'all on this page');
    await press(page, 'Power on');
    await page.getByText(/^cp1.batch-b: A boot from an ISO is pending, and this cancels it/).waitFor();
    await assertPending('batch-b');
  });
});
