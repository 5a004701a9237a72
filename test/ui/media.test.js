// What the pages say about an ISO, from its URL to the end of its installation.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, card, consent, link, notices, press, row } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

/** @param {string} name */
function withBlankDisk(name) {
  const vm = /** @type {any} */ (virtualMachine(`cp1.${name}`));
  const spec = { source: { blank: {} }, storage: { resources: { requests: { storage: '1Gi' } } } };
  vm.spec.dataVolumeTemplates = [{ metadata: { name }, spec }];
  vm.spec.template.spec.volumes[0] = { name: 'root', dataVolume: { name } };
  return vm;
}

const fleet = [
  ...['refused', 'slow', 'typo', 'failed', 'space'].map((name) => virtualMachine(`cp1.${name}`)),
  ...['stay', 'watch'].map(withBlankDisk),
];
const server = await startServer({ fleet });

/** @param {string} name */
const cd = (name) => `/redfish/v1/Systems/cp1.${name}/VirtualMedia/Cd`;
/** @param {string} name @param {string} Image */
const insert = (name, Image) => server.redfish('POST', `${cd(name)}/Actions/VirtualMedia.InsertMedia`, { Image });
/** @param {import('node:test').TestContext} t @param {string} name */
const openBootTab = (t, name) => openPage(t, server, { user: 'operator', route: `#/systems/cp1.${name}/boot` });

describe('an ISO that has not arrived', { concurrency: 2 }, () => {
  test('is marked in the list, the Overview and the Boot tab if its port refuses connections', async (t) => {
    const page = await openPage(t, server, { user: 'operator' });
    await row(page, 'cp1.refused').waitFor();
    await insert('refused', 'http://127.0.0.1:1/agent.iso');
    await row(page, 'cp1.refused').getByText('Import stalled').waitFor();
    await link(page, 'cp1.refused').click();
    await card(page, 'Summary').getByText('Import stalled').waitFor();
    await link(page, 'Boot').click();
    await card(page, 'Virtual media').getByText('Import stalled').waitFor();
  });

  test('is marked in the list until its import has finished', async (t) => {
    const images = await serveImages(t);
    await insert('slow', `${images.url}/slow.iso`);
    const page = await openPage(t, server, { user: 'operator' });
    await row(page, 'cp1.slow').getByText('Importing').waitFor();
    images.release();
    await row(page, 'cp1.slow').getByRole('cell', { name: 'slow.iso', exact: true }).waitFor();
  });
});

describe('the dialog of Insert', { concurrency: 2 }, () => {
  test('stays open with the URL and the reason after a refusal', async (t) => {
    const images = await serveImages(t);
    const page = await openBootTab(t, 'typo');
    const dialog = page.getByRole('dialog');
    await press(page, 'Insert into Virtual CD');
    await dialog.getByLabel('ISO URL').fill(`${images.url}/missing.iso`);
    await button(dialog, 'Insert').click();
    await dialog
      .getByRole('alert')
      .getByText(/\b404\b/)
      .waitFor();
    assert.equal(await dialog.getByLabel('ISO URL').inputValue(), `${images.url}/missing.iso`);
    await dialog.getByLabel('ISO URL').fill(`${images.url}/agent.iso`);
    await button(dialog, 'Insert').click();
    await dialog.waitFor({ state: 'detached' });
    assert.equal((await server.redfish('GET', cd('typo'))).ImageName, 'agent.iso');
  });

  test('offers the URL of an import that has failed', async (t) => {
    const url = `${(await serveImages(t)).url}/gone.iso`;
    await insert('failed', url);
    const page = await openBootTab(t, 'failed');
    await card(page, 'Virtual media').getByText('Failed', { exact: true }).waitFor();
    await press(page, 'Insert into Virtual CD');
    assert.equal(await page.getByRole('dialog').getByLabel('ISO URL').inputValue(), url);
  });

  test('takes a URL with spaces around it', async (t) => {
    const url = `${(await serveImages(t)).url}/agent.iso`;
    const page = await openBootTab(t, 'space');
    await press(page, 'Insert into Virtual CD');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.insertText(` \u00a0${url} `);
    await page.keyboard.press('Enter');
    await eventually(async () => assert.equal((await server.redfish('GET', cd('space'))).Image, url));
  });
});

describe('the end of an installation', { concurrency: 2 }, () => {
  /** Boots an ISO that waits, and returns the function that reboots its guest. @param {import('node:test').TestContext} t @param {Page} page @param {string} name */
  async function install(t, page, name) {
    await page.getByLabel('ISO URL').fill(`${(await serveImages(t)).url}/agent.iso`);
    await press(page, 'Boot from ISO');
    await consent(page, 'Boot');
    await alert(page, 'Boot from ISO: completed').waitFor();
    const vmi = `/apis/kubevirt.io/v1/namespaces/cp1/virtualmachineinstances/${name}`;
    const prefix = 'guest.kubevirt-redfish.io/';
    await eventually(async () => {
      assert.equal((await server.kubernetes('GET', vmi)).metadata.annotations[`${prefix}program`], 'live');
    });
    assert.equal(await alert(page, 'has ended').count(), 0);
    return () => server.kubernetes('PATCH', vmi, { metadata: { annotations: { [`${prefix}do`]: 'reboot' } } });
  }
  const ended = 'The installation from agent.iso has ended';

  test('takes the place of the notice of the boot', async (t) => {
    const page = await openBootTab(t, 'stay');
    const reboot = await install(t, page, 'stay');
    await reboot();
    await alert(page, ended).waitFor();
    assert.equal(await notices(page).filter({ hasText: 'whether the image has booted' }).count(), 0);
  });

  test('is reported on another tab too, and only once', async (t) => {
    const page = await openBootTab(t, 'watch');
    const reboot = await install(t, page, 'watch');
    await link(page, 'Overview').click();
    await reboot();
    await button(alert(page, ended), 'Dismiss').click();
    await server.redfish('PATCH', '/redfish/v1/Systems/cp1.watch', { AssetTag: 'read again' });
    await card(page, 'Summary').getByText('read again').waitFor();
    assert.equal(await alert(page, ended).count(), 0);
  });
});
