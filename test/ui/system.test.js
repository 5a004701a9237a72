import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { openPage, password, startServer, virtualMachine } from './harness.js';
import { alert, button, focused, heading, link, power, powerActions } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

const fleet = [
  ...['keyboard', 'locked', 'unknown'].map((name) => virtualMachine(`cp1.${name}`)),
  virtualMachine('cp1.running', { running: true, controlPlane: 'prod' }),
];
const server = await startServer({ fleet });

/** @param {string} id */
const uri = (id) => `/redfish/v1/Systems/${id}`;

// Most of these wait for the simulator, and no two change the same VM.
describe('the system page', { concurrency: 3 }, () => {
  test('the keyboard alone finds a system, cancels an action and confirms it', async (t) => {
    const page = await openPage(t, server);
    /** @param {string} name */
    async function tabTo(name) {
      for (let presses = 0; (await focused(page)) !== name; presses++) {
        assert.ok(presses < 20, `Tab does not reach ${name}`);
        await page.keyboard.press('Tab');
      }
      assert.equal(await page.locator(':focus').evaluate((element) => getComputedStyle(element).outlineStyle), 'solid');
    }
    await heading(page, 'Log in').waitFor();
    await page.keyboard.type('operator');
    await page.keyboard.press('Tab');
    await page.keyboard.type(`${password}\n`);
    await link(page, 'cp1.keyboard').waitFor();
    await page.keyboard.type('/keyb');
    await tabTo('cp1.keyboard');
    await page.keyboard.press('Enter');
    await power(page, 'Off').waitFor();
    await tabTo('Power on');
    for (const key of ['Escape', 'Enter']) {
      await page.keyboard.press('Enter');
      await page.getByRole('dialog').waitFor();
      assert.equal(await focused(page), 'Cancel');
      await page.keyboard.press(key);
      await page.getByRole('dialog', { includeHidden: true }).waitFor({ state: 'detached' });
      assert.equal(await focused(page), 'Power on');
    }
    const audit = await server.redfish('GET', '/redfish/v1/Managers/cp1.keyboard/LogServices/Audit/Entries');
    assert.deepEqual(audit.Members, []);

    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor();
    await tabTo('Power on');
    await page.keyboard.press('Enter');
    await power(page, 'On').waitFor();
    await tabTo('Copy');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.keyboard.press('Enter');
    await page.getByText('Copied.').waitFor();
    const address = await page.evaluate(() => navigator.clipboard.readText());
    assert.equal(address, `redfish-virtualmedia+${server.url}/redfish/v1/Systems/cp1.keyboard`);
  });

  test('ReadOnly sees why it cannot act, and the server refuses if the page is forced', async (t) => {
    const page = await openPage(t, server, { user: 'viewer', route: '#/systems/cp1.locked/boot' });
    await page.getByText('Your role is ReadOnly').waitFor();
    assert.deepEqual(await page.locator('main :is(button, input, select):enabled').allTextContents(), []);

    const reset = page.waitForResponse(/ComputerSystem\.Reset$/);
    await button(page, 'Power on').evaluate((element) => {
      element.removeAttribute('disabled');
      element.dispatchEvent(new Event('click'));
    });
    await button(page.getByRole('dialog'), 'Power on').click();
    assert.equal((await reset).status(), 403);
    await alert(page, /Power on failed.*privilege/).waitFor();
    assert.equal((await server.redfish('GET', uri('cp1.locked'))).PowerState, 'Off');
  });

  test("another tenant's system is not found, like one that does not exist", async (t) => {
    const page = await openPage(t, server, { user: 'tenant', route: '#/systems/cp1.locked/serial' });
    for (const id of ['cp1.locked', 'cp2.absent', '..']) {
      await page.goto(`${server.url}/ui/#/systems/${id}/serial`);
      await page.getByText(`“${id}” does not exist`).waitFor();
      await heading(page, 'System not found').waitFor();
      assert.equal(await page.locator('main').getByRole('button').count(), 0);
    }
  });

  test('an unknown power state is shown as such, and a deleted system as not found', async (t) => {
    /** The server answers like this while it cannot watch the cluster. @param {import('playwright-core').Route} route */
    async function hidePowerState(route) {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), PowerState: null } });
    }
    const prepare = (/** @type {Page} */ page) => page.route(`**${uri('cp1.unknown')}`, hidePowerState);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.unknown', prepare });
    await power(page, 'Unknown').waitFor();
    assert.deepEqual(await powerActions(page), ['Power on', 'Force off']);
    await server.kubernetes('DELETE', '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/unknown');
    await heading(page, 'System not found').waitFor();
    await page.unrouteAll({ behavior: 'wait' });
  });

  test('no page is wider than a phone', async (t) => {
    const prepare = (/** @type {Page} */ page) => page.setViewportSize({ width: 360, height: 640 });
    const page = await openPage(t, server, { user: 'operator', prepare });
    const pages = {
      '': 'cp1.running',
      '/': 'Summary',
      '/boot': 'ISO URL',
      '/inventory': 'Disks',
      '/logs': 'Event log',
    };
    for (const [tab, text] of Object.entries(pages)) {
      if (tab) await page.goto(`${server.url}/ui/#/systems/cp1.running${tab}`);
      await page.getByText(text, { exact: true }).waitFor();
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, text);
    }
  });
});
