import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, card, confirm, consent, focused, link, notices, power, powerActions } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

const hung = virtualMachine('cp1.hung', { running: true, guest: { 'ignore-acpi': 'true' } });
Object.assign(hung.spec.template.spec, { terminationGracePeriodSeconds: 3600 }); // outlasts a slow test
const fleet = [
  ...['install', 'failure', 'form', 'firmware', 'entries', 'login'].map((name) => virtualMachine(`cp1.${name}`)),
  ...['running', 'typo', 'insert'].map((name) => virtualMachine(`cp1.${name}`, { running: true })),
  hung,
];
const server = await startServer({ fleet, config: { datavolume: { cert_config_map: 'absent-ca' } } });

/** @param {string} id */
const uri = (id) => `/redfish/v1/Systems/${id}`;

/** @param {Page} page @param {string} url */
async function bootFrom(page, url) {
  await page.getByLabel('ISO URL').fill(url);
  await button(page, 'Boot from ISO').click();
  await consent(page, 'Boot');
}

/** Waits until the guest reports that it has booted from the virtual CD. @param {string} name */
function bootedFromCd(name) {
  return eventually(async () => {
    const vmi = await server.kubernetes('GET', `/apis/kubevirt.io/v1/namespaces/cp1/virtualmachineinstances/${name}`);
    assert.equal(vmi.metadata.annotations['guest.kubevirt-redfish.io/program'], 'live');
  });
}

// Most of these wait for the simulator, and no two change the same VM.
describe('the Boot tab', { concurrency: 3 }, () => {
  test('log in, boot from an ISO, follow the import, power off and eject', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator' });
    await link(page, 'cp1.install').click();
    await link(page, 'Boot').click();
    assert.deepEqual(await powerActions(page), ['Power on']);
    await bootFrom(page, `${images.url}/slow.iso`);
    await page.getByText('Boot from ISO · 50%').waitFor();
    assert.equal(await notices(page).count(), 1);
    await assertAccessible(page);
    await page.reload();
    await page.getByText('Boot from ISO · 50%').waitFor();
    assert.equal(await page.getByRole('progressbar').getAttribute('value'), '50');
    await page.getByText('Current override: none').waitFor();
    await power(page, 'Off').waitFor();

    images.release();
    await power(page, 'On').waitFor();
    await bootedFromCd('install');
    await page.getByRole('progressbar').waitFor({ state: 'detached' });

    await link(page, 'Serial').click(); // the power actions stay reachable
    await confirm(page, 'Force off');
    await power(page, 'Off').waitFor();
    await link(page, 'Boot').click();
    await confirm(page, 'Eject Virtual CD', 'Eject');
    await button(page, 'Eject Virtual CD').waitFor({ state: 'detached' });
    assert.equal((await server.redfish('GET', `${uri('cp1.install')}/VirtualMedia/Cd`)).Inserted, false);

    await link(page, 'Logs').click();
    await card(page, 'Audit log')
      .getByRole('row', { name: /operator Force off Accepted/ })
      .waitFor();
    await card(page, 'Audit log').getByText(`Boot an ISO from ${images.url}`, { exact: true }).waitFor();
    await card(page, 'Event log').getByRole('cell', { name: 'Started', exact: true }).waitFor();
  });

  test('booting a running system from an ISO replaces its medium and restarts it', async (t) => {
    const images = await serveImages(t);
    const cd = `${uri('cp1.running')}/VirtualMedia/Cd`;
    await server.redfish('POST', `${cd}/Actions/VirtualMedia.InsertMedia`, { Image: `${images.url}/old.iso` });
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.running/boot' });
    await power(page, 'On').waitFor();
    await page.getByLabel('ISO URL').fill(`${images.url}/new.iso`);
    await button(page, 'Boot from ISO').click();
    await page.getByRole('dialog').getByText('The disks may contain data').waitFor();
    await page.getByRole('group', { name: 'Optional' }).getByLabel('Do not wait for the guest').check();
    const reset = page.waitForRequest(/BootImage$/);
    await consent(page, 'Boot');
    assert.deepEqual((await reset).postDataJSON(), {
      Image: `${images.url}/new.iso`,
      ResetType: 'ForceRestart',
      Oem: { KubeVirt: { AcceptedRisks: ['DataOverwritten', 'GuestRunning'] } },
    });
    await bootedFromCd('running');
    assert.equal((await server.redfish('GET', cd)).ImageName, 'new.iso');
  });

  test('a guest that ignores a restart keeps running, with its console and its medium, after a mistyped URL', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.hung/boot' });
    await power(page, 'On').waitFor();
    const instance = async () => (await server.redfish('GET', uri('cp1.hung'))).Oem.KubeVirt.InstanceUID;
    const before = await instance();
    await server.redfish('POST', `${uri('cp1.hung')}/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia`, {
      Image: `${images.url}/slow.iso`,
    });
    await confirm(page, 'Restart');
    await page.getByText(/The power-on waits/).waitFor();
    await power(page, 'On').waitFor();
    await page.getByLabel('ISO URL').fill(`${images.url.replace('//', '//reader:secret@')}/missing.iso`);
    await button(page, 'Boot from ISO').click();
    assert.doesNotMatch(await page.getByRole('dialog').innerText(), /secret/);
    await consent(page, 'Boot');
    await alert(page, /Boot from ISO failed.*404/).waitFor();
    assert.equal((await server.redfish('GET', `${uri('cp1.hung')}/VirtualMedia/Cd`)).ImageName, 'slow.iso');
    assert.equal(await instance(), before);
    await link(page, 'Serial').click();
    await page.getByText('Connected', { exact: true }).waitFor();
    await server.redfish('POST', `${uri('cp1.hung')}/Actions/ComputerSystem.Reset`, { ResetType: 'GracefulShutdown' });
    await page.getByText('The guest is shutting down.').waitFor();
  });

  test('a refused image and a failed import are shown with their reasons, and the URL can be corrected', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.failure/boot' });
    await bootFrom(page, `${images.url}/missing.iso`);
    await alert(page, /Boot from ISO failed.*404/).waitFor();
    const { PowerState, Boot } = await server.redfish('GET', uri('cp1.failure'));
    assert.deepEqual([PowerState, Boot.BootSourceOverrideEnabled], ['Off', 'Disabled']);

    const accepted = page.waitForResponse((response) => response.status() === 202);
    await bootFrom(page, `${images.url}/gone.iso`);
    await accepted; // until then, the page shows the previous failure
    await alert(page, /Boot from ISO failed.*404/).waitFor();
    assert.equal(await notices(page).count(), 1);
    await link(page, 'Overview').click();
    await card(page, 'Recent tasks')
      .getByText(/\b404\b/)
      .waitFor();
    await link(page, 'Boot').click();

    await bootFrom(page, `${images.url}/slow.iso`);
    await page.getByText('Boot from ISO · 50%').waitFor();
    await bootFrom(page, `${images.url}/agent.iso`);
    await bootedFromCd('failure');
    await alert(page, 'Boot from ISO: completed').waitFor();
  });

  test('a wrong port in the URL leaves the guest running, and the boot can be cancelled', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.typo/boot' });
    await power(page, 'On').waitFor();
    const state = async () => {
      const { PowerState, Boot, Oem } = await server.redfish('GET', uri('cp1.typo'));
      return [PowerState, Boot.BootSourceOverrideEnabled, Oem.KubeVirt.InstanceUID];
    };
    const before = await state();
    await bootFrom(page, `${images.url}/reset.iso`);
    await page.getByText('The image could not be checked').first().waitFor();
    await button(page, 'Cancel boot').waitFor();
    assert.deepEqual(await state(), before);
    await button(page, 'Cancel boot').click();
    await link(page, 'Overview').click();
    await card(page, 'Recent tasks')
      .getByRole('row', { name: /Boot from ISO.*Cancelled/ })
      .waitFor();
    assert.deepEqual(await state(), before);
  });

  test('the firmware is no part of the override, and changes only after a confirmation', async (t) => {
    const mode = async () => (await server.redfish('GET', uri('cp1.firmware'))).Boot.BootSourceOverrideMode;
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.firmware/boot' });
    assert.doesNotMatch(await card(page, 'Boot override').innerText(), /BIOS|UEFI/);
    await button(page, 'Switch to UEFI').click();
    assert.match(await page.getByRole('dialog').innerText(), /permanent.*may no longer boot/s);
    await button(page, 'Cancel').click();
    assert.equal(await mode(), 'Legacy');
    await confirm(page, 'Switch to UEFI');
    await button(page, 'Switch to BIOS').waitFor();
    assert.equal(await mode(), 'UEFI');
    await link(page, 'Logs').click();
    await page.getByText('Set firmware to UEFI').waitFor();
  });

  test('a refusal has the remedy in the terms of the page, and the firmware is heard', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.entries/boot' });
    await bootFrom(page, `${images.url}/private.iso`);
    await alert(page, /failed\. The source requires authentication\. Put the login into the URL, .*PATH\.$/).waitFor();

    await confirm(page, 'Switch to UEFI');
    await button(page, 'Switch to BIOS').waitFor();
    await bootFrom(page, `${images.url}/data.iso`);
    await page.getByText('The firmware did not boot the image, and reported "Not Found".').waitFor();
    await button(page, 'Boot from ISO').click();
    await page.getByRole('dialog').getByText('Later starts of the VM boot from disk root.').waitFor();
    assert.equal(await page.getByLabel('Restart the guest').count(), 0);
  });

  test('both devices take an image without a restart, and the overview has the addresses', async (t) => {
    const images = await serveImages(t);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.insert' });
    await card(page, 'Network')
      .getByRole('row', { name: /02:00:00:00:00:01 \d+\.\d+\.\d+\.\d+/ })
      .waitFor();
    const before = await server.redfish('GET', uri('cp1.insert'));
    await link(page, 'Boot').click();
    for (const [device, file] of [
      ['Cd', 'one.iso'],
      ['USBStick', 'data.img'],
      ['Cd', 'two.iso'],
    ]) {
      const shown = page.locator(`.device[data-key=${device}]`);
      await shown.getByRole('button', { name: 'Insert' }).click();
      await page.getByRole('dialog').waitFor();
      assert.equal(await page.getByText('This replaces one.iso').count(), file === 'two.iso' ? 1 : 0);
      await page.keyboard.type(`${images.url}/${file}\n`);
      await shown.filter({ hasText: file }).getByText('Inserted', { exact: true }).waitFor();
    }
    const { Oem, Boot } = await server.redfish('GET', uri('cp1.insert'));
    assert.deepEqual(
      [Oem.KubeVirt.InstanceUID, Boot.BootSourceOverrideEnabled],
      [before.Oem.KubeVirt.InstanceUID, 'Disabled'],
    );
  });

  test('the choice not to verify a certificate reaches the server', async (t) => {
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.form/boot' });
    await page.route(/BootImage$/, (route) => route.abort());
    for (const verify of [true, false]) {
      const insert = page.waitForRequest(/BootImage$/);
      if (!verify) await page.getByLabel('TLS certificate').uncheck();
      await bootFrom(page, 'https://127.0.0.1/agent.iso');
      assert.equal((await insert).postDataJSON().VerifyCertificate, verify);
      await alert(page, 'Boot from ISO failed').waitFor();
    }
  });

  test('a login is verified although the device skips verification by default', async (t) => {
    const drive = `${uri('cp1.login')}/VirtualMedia/Cd`;
    await server.redfish('PATCH', drive, { VerifyCertificate: false });
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.login/boot' });
    await page.route(/BootImage$/, (route) => route.abort());
    await page.getByRole('checkbox', { name: 'TLS certificate', checked: false }).waitFor();
    const insert = page.waitForRequest(/BootImage$/);
    await bootFrom(page, 'https://me:s3cret@127.0.0.1/agent.iso');
    assert.equal((await insert).postDataJSON().VerifyCertificate, true);
  });

  test('a live update keeps the focus and the entries of a form, and saving shows warnings', async (t) => {
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.form/boot' });
    await page.getByLabel('Device').selectOption('Pxe');
    await page.getByLabel('ISO URL').fill('https://images.exa');
    const Boot = { BootSourceOverrideTarget: 'Hdd', BootSourceOverrideEnabled: 'Continuous' };
    await server.redfish('PATCH', uri('cp1.form'), { Boot });
    await page.getByText('Current override: Disk, continuous').waitFor();
    assert.equal(await focused(page), 'ISO URL');
    assert.equal(await page.getByLabel('ISO URL').inputValue(), 'https://images.exa');

    await page.route(`**${uri('cp1.form')}`, async (route) => {
      if (route.request().method() !== 'PATCH') return route.continue();
      const postData = { ...route.request().postDataJSON(), SystemType: 'Physical' }; // is skipped with a warning
      await route.continue({ postData });
    });
    await button(page, 'Save').click();
    await alert(page, /SystemType/).waitFor();
    await page.getByText('Current override: Network (PXE), once').waitFor();
  });
});
