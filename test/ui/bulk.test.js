// Actions on the systems that are ticked in the list, and their reports.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { eventually, logIn, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, confirm, consent, heading, link, press, pressInAccountMenu, row, unavailable } from './page.js';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('node:test').TestContext} TestContext */

const groups = ['away', 'reload', 'lost', 'ended', 'clean', 'mixed', 'deleted', 'typing', 'retry'];
const fleet = [
  ...groups.flatMap((name) =>
    [0, 1, 2, 3].map((i) => virtualMachine(`cp1.${name}-${i}`, { running: name === 'mixed' && i === 0 })),
  ),
  ...Array.from({ length: 60 }, (_, i) => virtualMachine(`cp2.worker-${i}`)),
];
const server = await startServer({ fleet });

/** @param {Page} page @param {string} name */
const box = (page, name) => page.getByRole('checkbox', { name: `Select ${name}`, exact: true });
/** @param {Page} page */
const bar = (page) => page.getByRole('group', { name: 'Selected systems' });
/** @param {string} name */
const deleteVM = (name) => server.kubernetes('DELETE', `/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/${name}`);
/** @param {string} name */
const awaitGone = (name) => eventually(() => assert.rejects(server.redfish('GET', `/redfish/v1/Systems/cp1.${name}`)));

/** Opens the list with the four VMs of a group ticked. @param {TestContext} t @param {string} group */
async function openTicked(t, group) {
  const page = await openPage(t, server, { user: 'operator', route: `#/?q=${group}` });
  await box(page, 'all on this page').check();
  return page;
}

/** Powers on a group, and resolves to the request for its second VM, which is held. @param {Page} page @param {string} group */
async function powerOnUntilSecond(page, group) {
  /** @type {PromiseWithResolvers<import('playwright-core').Route>} */
  const held = Promise.withResolvers();
  await page.route(`**/cp1.${group}-1/Actions/*`, held.resolve);
  await confirm(page, 'Power on');
  return held.promise;
}

describe('the report of a bulk action', { concurrency: 2 }, () => {
  test('follows the user to other pages, and lasts until it is dismissed', async (t) => {
    const page = await openTicked(t, 'away');
    await page.route(/away-[23]\/Actions/, (route) => unavailable(route));
    const second = await powerOnUntilSecond(page, 'away');
    await link(page, 'cp1.away-0').click();
    await heading(page, 'cp1.away-0').waitFor();
    await alert(page, 'Power on: sending to cp1.away-1').waitFor();
    await link(page, '← Systems').click();
    await box(page, 'cp1.away-3').check();
    assert.ok(await button(page, 'Eject CD').isDisabled(), 'a second action would replace the report');
    await link(page, 'cp1.away-0').click();
    await second.continue();
    const report = alert(page, /accepted for 2 of 4 systems.*failed for cp1.away-2, cp1.away-3\. The service is temp/);
    await report.waitFor();
    await assertAccessible(page);
    await page.reload();
    await button(report, 'Dismiss').click();
    await page.reload();
    await heading(page, 'cp1.away-0').waitFor();
    assert.equal(await report.count(), 0);
  });

  test('says after a reload what was not answered and what was not sent', async (t) => {
    const page = await openTicked(t, 'reload');
    await powerOnUntilSecond(page, 'reload');
    await page.reload();
    await alert(page, /accepted for 1 of 4 systems.*no answer for cp1.reload-1\b/).waitFor();
    await alert(page, /not sent to cp1.reload-2, cp1.reload-3\b/).waitFor();
    assert.equal((await server.redfish('GET', '/redfish/v1/Systems/cp1.reload-2')).PowerState, 'Off');
    await pressInAccountMenu(page, 'Log out');
    await heading(page, 'Log in').waitFor();
    assert.equal(await page.evaluate(() => sessionStorage.length), 0);
  });

  test('does not call a request without an answer a failure, and sends no more after it', async (t) => {
    const page = await openTicked(t, 'lost');
    await (await powerOnUntilSecond(page, 'lost')).abort();
    await alert(page, /accepted for 1 of 4 systems.*no answer for cp1.lost-1\b.*not sent to cp1.lost-2, /).waitFor();
    assert.equal((await server.redfish('GET', '/redfish/v1/Systems/cp1.lost-2')).PowerState, 'Off');
  });

  test('outlasts the session for its own user only, and no other session sends the rest', async (t) => {
    const page = await openTicked(t, 'ended');
    const second = await powerOnUntilSecond(page, 'ended');
    async function replaceSession(/** @type {string} */ user) {
      const { uri } = JSON.parse(await page.evaluate(() => sessionStorage['kubevirt-redfish.session']));
      await server.redfish('DELETE', uri);
      await heading(page, 'Log in').waitFor();
      assert.doesNotMatch(await page.locator('body').innerText(), /Power on/);
      await logIn(page, user);
      await link(page, 'cp1.ended-0').waitFor();
    }
    await replaceSession('admin');
    assert.equal(await alert(page, 'Power on').count(), 0);
    await unavailable(second);
    await replaceSession('operator');
    await alert(page, /accepted for 1 of 4 systems.*not sent to cp1.ended-2, cp1.ended-3\b/).waitFor();
  });

  test('stays behind in the list if there is nothing to look into', async (t) => {
    const page = await openTicked(t, 'clean');
    await confirm(page, 'Power on');
    await alert(page, 'accepted for 4 of 4 systems').waitFor();
    await link(page, 'cp1.clean-0').click();
    await heading(page, 'cp1.clean-0').waitFor();
    assert.equal(await alert(page, 'accepted').count(), 0);
  });

  test('counts and names the systems that the action has skipped, as the dialog does', async (t) => {
    const page = await openTicked(t, 'mixed');
    await row(page, 'cp1.mixed-0').getByText('On', { exact: true }).waitFor();
    await press(page, 'Force restart');
    const skipped = /Skipped.*power state: cp1.mixed-1, cp1.mixed-2, cp1.mixed-3\./;
    assert.match(await page.getByRole('dialog', { name: 'Force restart cp1.mixed-0?' }).innerText(), skipped);
    await consent(page, 'Force restart');
    await alert(page, 'accepted for 1 of 4 systems').filter({ hasText: skipped }).waitFor();
  });

  test('names a VM that was deleted while the dialog was open', async (t) => {
    const page = await openTicked(t, 'deleted');
    await press(page, 'Power on');
    await page.getByRole('dialog').waitFor();
    await deleteVM('deleted-1');
    await awaitGone('deleted-1');
    await consent(page, 'Power on');
    await alert(page, /accepted for 3 of 4 systems.*deleted or hidden from your account: cp1.deleted-1\./).waitFor();
    await bar(page).getByText('3 selected').waitFor();
  });

  test('names a VM that was deleted while the URL was typed, and the others boot', async (t) => {
    const page = await openTicked(t, 'typing');
    await press(page, 'Boot from ISO');
    await page.getByLabel('ISO URL').fill(`${(await serveImages(t)).url}/slow.iso`);
    await deleteVM('typing-1');
    await awaitGone('typing-1');
    await button(page, 'Continue').click();
    await page.getByRole('dialog', { name: 'Boot 3 systems' }).waitFor();
    await consent(page, 'Boot');
    await alert(page, /accepted for 3 of 4 systems.*deleted or hidden from your account: cp1.typing-1\./).waitFor();
  });
});

describe('the selection', { concurrency: 2 }, () => {
  test('outlasts a search and a change of page, and says what is out of sight', async (t) => {
    const page = await openPage(t, server, { user: 'tenant' });
    await box(page, 'cp2.worker-1').check();
    await button(page, 'Next').click();
    await box(page, 'cp2.worker-55').check();
    await page.getByRole('searchbox').fill('worker-23');
    await box(page, 'cp2.worker-23').check();
    assert.match(await bar(page).innerText(), /3 selected\s+2 not shown/);
    await press(page, 'Power on');
    const text = await page.getByRole('dialog', { name: 'Power on 3 systems?' }).innerText();
    assert.match(text, /includes 2 systems that the list does not show/);
    assert.match(text, /cp2.worker-1, cp2.worker-23, cp2.worker-55/);
    await consent(page, 'Power on');
    await alert(page, 'accepted for 3 of 3 systems').waitFor();
    await assertAccessible(page);
    await button(page, 'Clear selection').click();
    await bar(page).waitFor({ state: 'hidden' });
  });

  test('keeps the URL of a boot that has failed', async (t) => {
    const url = `${(await serveImages(t)).url}/missing.iso`;
    const page = await openTicked(t, 'retry');
    await press(page, 'Boot from ISO');
    await page.getByLabel('ISO URL').fill(url);
    await button(page, 'Continue').click();
    await page.getByRole('dialog', { name: 'Boot 4 systems' }).waitFor();
    await consent(page, 'Boot');
    await alert(page, 'accepted for 0 of 4 systems').waitFor();
    await press(page, 'Boot from ISO');
    assert.equal(await page.getByLabel('ISO URL').inputValue(), url);
  });
});
