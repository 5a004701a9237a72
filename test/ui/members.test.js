// Control planes, and the ways in which a click could destroy one.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, confirm, consent, heading, link, power, press, row, unavailable } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

/** Returns the VMs NAME-0 to NAME-2, all running. @param {string} name */
function controlPlane(name, protection = 'Warn') {
  return [0, 1, 2].map((i) => {
    const vm = virtualMachine(`cp1.${name}-${i}`, { controlPlane: name, running: true });
    return { ...vm, metadata: { ...vm.metadata, annotations: { 'kubevirt-redfish.io/reset-protection': protection } } };
  });
}

/** Puts the root disk on a DataVolume with the VM's name. @param {any} vm */
function onDataVolume(vm) {
  const { name } = vm.metadata;
  const spec = { source: { blank: {} }, storage: { resources: { requests: { storage: '1Gi' } } } };
  vm.spec.dataVolumeTemplates = [{ metadata: { name }, spec }];
  vm.spec.template.spec.volumes[0] = { name: 'root', dataVolume: { name } };
  vm.spec.template.metadata.annotations['guest.kubevirt-redfish.io/content.root'] = 'os'; // so that its agent connects
  return vm;
}

const fleet = [
  onDataVolume(virtualMachine('cp1.disk-0', { controlPlane: 'disk', running: true })),
  ...controlPlane('refuse', 'Refuse'),
  ...controlPlane('accept', 'Refuse'),
  ...['warn', 'late', 'sum', 'data', 'drain'].flatMap((name) => controlPlane(name)),
  virtualMachine('cp1.armed', { controlPlane: 'armed', running: true }),
  ...['a', 'b', 'c'].map((name) => virtualMachine(`cp1.batch-${name}`)),
];
const server = await startServer({ fleet });

/** @param {string} name */
const read = (name, path = '') => server.redfish('GET', `/redfish/v1/Systems/cp1.${name}${path}`);

/** @param {string} plane @param {number} count */
const healthy = (plane, count) =>
  eventually(async () => assert.equal((await read(`${plane}-0`)).Oem.KubeVirt.Member.HealthyMembers, count));

/** @param {string} plane */
async function stopLastMember(plane) {
  await healthy(plane, 3);
  await server.redfish('POST', `/redfish/v1/Systems/cp1.${plane}-2/Actions/ComputerSystem.Reset`, {
    ResetType: 'ForceOff',
  });
  await healthy(plane, 2);
}

/** @param {Page} page @param {string} name */
const box = (page, name) => page.getByRole('checkbox', { name: `Select ${name}`, exact: true });

describe('control planes', { concurrency: 2 }, () => {
  test('a refused boot leaves neither an override nor an image for the next crash', async (t) => {
    const images = await serveImages(t);
    await healthy('refuse', 3);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.refuse-0/boot' });
    await page.getByLabel('ISO URL').fill(`${images.url}/agent.iso`);
    await button(page, 'Boot from ISO').click();
    await page.route('**/KubeVirt.BootImage', async (route) => {
      await stopLastMember('refuse'); // too late for the dialog
      await route.continue();
    });
    await consent(page, 'Boot');
    await page
      .getByRole('dialog')
      .getByText(/no quorum/)
      .waitFor();
    await button(page.getByRole('dialog'), 'Cancel').click();
    await alert(page, /Boot from ISO failed.*no quorum/).waitFor();
    assert.equal((await read('refuse-0')).Boot.BootSourceOverrideEnabled, 'Disabled');
    assert.equal((await read('refuse-0', '/VirtualMedia/Cd')).Inserted, false);
  });

  test('the accepted loss of quorum passes reset protection', async (t) => {
    await stopLastMember('accept');
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.accept-0' });
    await press(page, 'Force off');
    await consent(page, 'Force off');
    await power(page, 'Off').waitFor();
  });

  test('a member with data is booted only after a tick, with one request, and then counts as going down', async (t) => {
    const images = await serveImages(t);
    await healthy('data', 3);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.data-0/boot' });
    /** @type {unknown[]} */
    const writes = [];
    page.on('request', (request) => request.method() !== 'GET' && writes.push(request.postDataJSON()));
    const Image = `${images.url}/slow.iso`;
    await page.getByLabel('ISO URL').fill(Image);
    await confirm(page, 'Boot from ISO', 'Boot');
    assert.ok(await page.getByRole('dialog').isVisible());
    await consent(page, 'Boot');
    await button(page, 'Cancel boot').waitFor();
    const Oem = { KubeVirt: { AcceptedRisks: ['DataOverwritten', 'GuestRunning'] } };
    assert.deepEqual(writes, [{ Image, ResetType: 'GracefulRestart', Oem }]);

    await page.goto(`${server.url}/ui/#/systems/cp1.data-1/boot`);
    await heading(page, 'cp1.data-1').waitFor();
    await press(page, 'Restart');
    assert.match(await page.getByRole('dialog').innerText(), /no quorum without this member.*1 about to restart/);
  });

  test('arming an installer by hand needs the same tick', async (t) => {
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.armed/boot' });
    await page.getByLabel('Device').selectOption('Cd');
    await confirm(page, 'Save');
    assert.equal((await read('armed')).Boot.BootSourceOverrideEnabled, 'Disabled');
    await page.getByLabel('Overwrite any').check();
    await button(page.getByRole('dialog'), 'Save').click();
    await page.getByText('Current override: CD, once').waitFor();
    await button(page, 'Insert into Virtual CD').click();
    await page.getByRole('dialog').waitFor();
    assert.equal(await page.getByLabel('Overwrite any').and(page.locator(':invalid')).count(), 1);
  });

  test('forcing a second member off warns before and after, and both pages show the lost quorum', async (t) => {
    await stopLastMember('warn');
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.warn-0' });
    await press(page, 'Force off');
    assert.match(await page.getByRole('dialog').innerText(), /no quorum without this member/);
    await consent(page, 'Force off');
    await alert(page, /accepted.*quorum/).waitFor();
    await power(page, 'Off').waitFor();
    await page.getByRole('status', { name: 'Control plane' }).getByText('Quorum lost').waitFor();
    await link(page, 'warn').click();
    await page.getByRole('table').getByText('Quorum lost, 1 of 3 members healthy').waitFor();
    await row(page, 'cp1.warn-1').getByText('Healthy').waitFor();
  });

  test('a member whose disk is being deleted is not shown as healthy', async (t) => {
    await healthy('disk', 1);
    await server.kubernetes('DELETE', '/apis/cdi.kubevirt.io/v1beta1/namespaces/cp1/datavolumes/disk-0');
    const page = await openPage(t, server, { user: 'operator', route: '#/?q=disk' });
    await row(page, 'cp1.disk-0').getByText('Critical').waitFor();
    await row(page, 'cp1.disk-0').getByText('At risk').waitFor();
  });

  test('a member that goes down while the dialog is open makes it ask again', async (t) => {
    await healthy('late', 3);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.late-0' });
    const dialog = page.getByRole('dialog');
    await press(page, 'Pause');
    assert.doesNotMatch(await dialog.innerText(), /quorum/);
    await stopLastMember('late');
    await button(dialog, 'Pause').click();
    await dialog.getByText(/no quorum/).waitFor();
    await button(dialog, 'Cancel').click();

    await page.route('**/Systems/cp1.late-0', (route) => unavailable(route));
    await press(page, 'Pause');
    await alert(page, 'Pause was not sent').waitFor();
    assert.equal((await read('late-0')).PowerState, 'On');
  });

  test('members that can each be spared get a warning together', async (t) => {
    await healthy('sum', 3);
    const page = await openPage(t, server, { user: 'operator', route: '#/?q=sum' });
    await page.getByText('Has quorum, 3 of 3 members healthy').waitFor();
    const refused = await server.command(['power', 'off', 'vm/sum-0', 'vm/sum-1']);
    assert.match(refused.output, /no quorum without these members.*--accept-risk QuorumLoss/);
    await box(page, 'cp1/sum').check();
    await box(page, 'cp1.sum-2').uncheck();
    await press(page, 'Force off');
    assert.match(await page.getByRole('dialog').innerText(), /no quorum without these members: it needs 2 of its 3/);
    await consent(page, 'Force off');
    await alert(page, /accepted for 2 of 2 systems.*cp1.sum-1: .*quorum/).waitFor();
    await page.getByText('Quorum lost, 1 of 3 members healthy').waitFor();

    await box(page, 'cp1/sum').check();
    await page.getByRole('cell', { name: 'Off', exact: true }).nth(1).waitFor();
    await press(page, 'Restart');
    await page.getByRole('dialog', { name: 'Restart cp1.sum-2?' }).waitFor();
  });

  test('a maintenance is shown on both pages', async (t) => {
    const text = 'Node <b>host-1</b> is being drained.';
    const page = await openPage(t, server, { user: 'viewer', route: '#/?q=drain' });
    await page.getByText('Has quorum, 3 of 3 members healthy').waitFor();
    // The simulator runs no controller, so the test writes its report.
    const uri = '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/drain-1';
    const vm = (await server.kubernetes('GET', uri)).metadata.uid;
    const vmi = (await read('drain-1')).Oem.KubeVirt.InstanceUID;
    const report = JSON.stringify({ v: 1, vm, vmi, controlPlane: 'drain', phase: 'Healthy', maintenance: text });
    await server.kubernetes('PATCH', uri, {
      metadata: { annotations: { 'kubevirt-redfish.io/member-status': report } },
    });
    await page.getByText(text).waitFor();
    await eventually(async () => assert.ok(await box(page, 'cp1.drain-1').isDisabled()));
    await link(page, 'cp1.drain-1').click();
    await power(page, 'On').waitFor();
    await page.getByText(text).waitFor();
  });

  test('an action on several systems goes on after a failure', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator' });
    await page.getByRole('searchbox').fill('batch');
    await box(page, 'all on this page').check();
    await page.route(/batch-a.*BootImage$/, (route) => unavailable(route));
    await button(page, 'Boot from ISO').click();
    await page.keyboard.type(`${images.url}/slow.iso\n`);
    await page.getByRole('dialog', { name: 'Boot 3 systems from this ISO?' }).waitFor();
    await consent(page, 'Boot');
    await alert(page, /accepted for 2 of 3 systems.*failed for cp1.batch-a/).waitFor();
    await row(page, 'cp1.batch-c').getByText('Boot from ISO').waitFor();
    images.release();
    for (const id of ['cp1.batch-b', 'cp1.batch-c'])
      await row(page, id).getByRole('cell', { name: 'slow.iso', exact: true }).waitFor();
    await button(page, 'Eject CD').click();
    await consent(page, 'Eject');
    await alert(page, 'Eject: accepted for 3 of 3').waitFor();
    assert.equal((await read('batch-c', '/VirtualMedia/Cd')).Inserted, false);
  });
});
