// The web UI shows a server that publishes no risks, but changes nothing through it.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, confirm, power, press } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

const server = await startServer({ fleet: [virtualMachine('cp1.vm'), virtualMachine('cp1.loaded')] });
const loaded = '/redfish/v1/Systems/cp1.loaded';
const bootTab = '#/systems/cp1.vm/boot';

/**
 * Opens a page on which no system has Risks. The changes that it sends are recorded, and do not reach the server.
 * @param {import('node:test').TestContext} t @param {string} route
 */
async function openWithoutRisks(t, route) {
  /** @type {string[]} */
  const changes = [];
  /** @param {import('playwright-core').Route} request */
  async function answer(request) {
    const method = request.request().method();
    const { pathname, search } = new URL(request.request().url());
    if (method !== 'GET' && !pathname.endsWith('/Sessions')) {
      changes.push(`${method} ${pathname}`);
      return request.fulfill({ status: 204 });
    }
    if (!/\/Systems(\/[^/]+)?$/.test(pathname)) return request.fallback();
    const body = JSON.stringify(await server.redfish('GET', pathname + search)).replaceAll('"Risks"', '"Omitted"');
    return request.fulfill({ body, contentType: 'application/json' });
  }
  const prepare = (/** @type {Page} */ page) => page.route('**/redfish/v1/**', answer);
  return { page: await openPage(t, server, { user: 'admin', route, prepare }), changes };
}

/** The page on which each change is made, and how. @type {Record<string, [string, (page: Page) => Promise<unknown>]>} */
const attempts = {
  power: [bootTab, (page) => press(page, 'Power on')],
  'boot from an ISO': [
    bootTab,
    async (page) => {
      await page.getByLabel('ISO URL').fill(`${server.url}/agent.iso`);
      await press(page, 'Boot from ISO');
    },
  ],
  insert: [bootTab, (page) => press(page, 'Insert into Virtual CD')],
  'boot override': [bootTab, (page) => press(page, 'Save')],
  firmware: [bootTab, (page) => press(page, 'Switch to UEFI')],
  'bulk action': [
    '#/',
    async (page) => {
      await page.getByRole('checkbox', { name: 'Select cp1.vm' }).check();
      await press(page, 'Eject CD');
    },
  ],
  setting: ['#/sessions', (page) => confirm(page, 'Change timeout', 'Save')],
};

const refusal = /does not publish the risks of a change.*Upgrade/;

describe('a server without risks', { concurrency: 2 }, () => {
  for (const [name, [route, attempt]] of Object.entries(attempts)) {
    test(`${name} is refused`, async (t) => {
      const { page, changes } = await openWithoutRisks(t, route);
      await attempt(page);
      await alert(page, refusal).waitFor();
      assert.deepEqual(changes, []);
    });
  }

  test('the state and the ISO are shown, but eject is refused', async (t) => {
    const Image = `${(await serveImages(t)).url}/agent.iso`;
    await server.redfish('POST', `${loaded}/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia`, { Image });
    await eventually(async () => assert.ok((await server.redfish('GET', `${loaded}/VirtualMedia/Cd`)).Inserted));
    const { page, changes } = await openWithoutRisks(t, '#/systems/cp1.loaded/boot');
    await power(page, 'Off').waitFor();
    await page.getByText(Image, { exact: true }).waitFor();
    await button(page, 'Eject Virtual CD').click();
    await alert(page, refusal).waitFor();
    assert.deepEqual(changes, []);
  });
});
