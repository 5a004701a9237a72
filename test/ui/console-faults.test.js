// What a console says when it does not reach the guest, or no longer does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { logIn, timeoutMs } from './browser.js';
import { expectSerial, expectStatus, openConsole, screenLines } from './console-page.js';
import { eventually, startServer, virtualMachine } from './harness.js';
import { alert, button, confirm, link } from './page.js';

/** @typedef {import('./harness.js').Page} Page */

const names = ['unreachable', 'shared', 'restarted', 'rebooted', 'scrolled'];
const fleet = names.map((name) => virtualMachine(`cp1.${name}`, { running: true }));
const binary = process.env.KUBEVIRT_REDFISH_FULL ?? '';
const server = await startServer({ binary, fleet });

test('a console that KubeVirt does not open says why, and connects once it can', async (t) => {
  const server = await startServer({ binary, fleet }); // the other tests need their node
  const uri = '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachineinstances/unreachable';
  const node = await eventually(async () => {
    const { status } = await server.kubernetes('GET', uri);
    assert.equal(status.phase, 'Running');
    return status.nodeName;
  });
  const setDown = (/** @type {boolean} */ isDown) =>
    server.kubernetes('PATCH', `/api/v1/nodes/${node}`, {
      metadata: { annotations: { 'guest.kubevirt-redfish.io/node-down': String(isDown) } },
    });
  await setDown(true);
  const page = await openConsole(t, server, 'cp1.unreachable/screen');
  await expectStatus(page, /^Reconnecting KubeVirt did not open the console\./);
  assert.ok(await button(page, 'Paste text').isDisabled());
  await link(page, 'Serial').click();
  await page.locator('.console[data-kind=serial]').waitFor();
  await expectStatus(page, /^Reconnecting KubeVirt did not open the console\./);
  await setDown(false);
  await expectStatus(page, /^Connected/);
});

test('a console in use gives the local time, and says when its user has left', async (t) => {
  const first = await openConsole(t, server, 'cp1.shared/serial');
  await expectStatus(first, /^Connected/);
  const timeZone = 'Asia/Kathmandu';
  const profile = { ignoreHTTPSErrors: true, locale: 'en-US', timezoneId: timeZone };
  const second = (await first.context().browser()?.newPage(profile)) ?? assert.fail();
  t.after(() => second.close());
  second.setDefaultTimeout(timeoutMs);
  await second.goto(first.url());
  await logIn(second, 'admin');
  await expectStatus(second, /^In use/);
  const refusal = await server
    .redfish('GET', '/redfish/v1/Systems/cp1.shared/Oem/KubeVirt/SerialConsole?takeOver=false')
    .catch(String);
  const since = new Date(refusal.match(/since (\S+?)\./)[1]);
  const clock = since.toLocaleTimeString('en-US', { timeZone }).slice(0, -' AM'.length);
  await expectStatus(second, new RegExp(`^In use User "operator" has had this console since .* ${clock}\\s[AP]M\\.$`));

  await link(first, 'Overview').click();
  await expectStatus(second, /^No longer in use/);
  assert.ok(await button(second, 'Take over').isHidden());
  await button(second, 'Connect').click();
  await expectStatus(second, /^Connected/);

  await link(first, 'Serial').click();
  await confirm(first, 'Take over');
  await expectSerial(first, /guest login:/);
  await expectStatus(second, /^Taken over/);
  await second.waitForResponse((response) => response.status() === 409);
  await link(first, 'Overview').click();
  await expectStatus(second, /^No longer in use/);
});

/** More than a test can wait for. */
const longText = ''.padEnd(10_000, 'the quick brown fox jumps over the lazy dog ');

/** @param {Page} page @param {string} text */
async function paste(page, text) {
  await eventually(async () => assert.ok(await screenLines(page)));
  await button(page, 'Paste text').click();
  await page.getByLabel('Text to type').fill(text);
  await button(page, 'Type').click();
}

/** @param {Page} page */
async function startTyping(page) {
  await paste(page, longText);
  await page.getByRole('button', { name: 'Stop typing' }).waitFor();
}

test('a restart stops the typing, and the page still says so after it has reconnected', async (t) => {
  const page = await openConsole(t, server, 'cp1.restarted/screen');
  await startTyping(page);
  await server.redfish('POST', '/redfish/v1/Systems/cp1.restarted/Actions/ComputerSystem.Reset', {
    ResetType: 'ForceRestart',
  });
  const stopped = alert(
    page,
    /Typing stopped after [\d,]+ of 10,000 characters\. The connection to the screen was lost/,
  );
  await stopped.waitFor();
  await page.getByRole('button', { name: 'Paste text', disabled: false }).waitFor();
  await expectStatus(page, /^Connected/);
  assert.ok(await stopped.isVisible());
  await assertAccessible(page);
  await button(stopped, 'Dismiss').click();
  await stopped.waitFor({ state: 'hidden' });
});

/** @param {Page} page */
const stoppedByReset = (page) => alert(page, 'as it is when the guest reboots');

test("a guest's own reboot stops the typing although the banner comes back, and the rest can be typed later", async (t) => {
  const page = await openConsole(t, server, 'cp1.rebooted/screen');
  const serial = await openConsole(t, server, 'cp1.rebooted/serial');
  await expectSerial(serial, /guest login:/);
  await startTyping(page);
  await expectSerial(serial, /dog.*fox/s);
  await server.kubernetes('PATCH', '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachineinstances/rebooted', {
    metadata: { annotations: { 'guest.kubevirt-redfish.io/do': 'reboot' } },
  });
  const report = await stoppedByReset(page).innerText();
  const typed = Number(report.match(/after ([\d,]+) of/)?.[1].replaceAll(',', ''));
  await button(page, 'Type the rest').click();
  assert.equal(await page.getByLabel('Text to type').inputValue(), longText.slice(typed));

  await expectSerial(serial, /boot 2.*guest login:/s);
  await button(page, 'Type').click();
  await expectSerial(serial, /boot 2.*guest login:.*fox/s);
  assert.ok(await stoppedByReset(page).isHidden());
});

test('the typing goes on while the screen scrolls', async (t) => {
  const page = await openConsole(t, server, 'cp1.scrolled/screen');
  const serial = await openConsole(t, server, 'cp1.scrolled/serial');
  await expectSerial(serial, /guest login:/);
  // The first line leaves the screen's 25 lines at the top, and the second moves up.
  const [first, second] = ['the quick brown fox jumps over the lazy dog', 'pack my box with five dozen liquor jugs'];
  await paste(page, `${first}${'\n'.repeat(22)}${second}${'\n'.repeat(8)}end`);
  await expectSerial(serial, /guest login: end/);
  assert.ok(await stoppedByReset(page).isHidden());
});
