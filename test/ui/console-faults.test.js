// What a console says when it does not reach the guest, or no longer does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { logIn, timeoutMs } from './browser.js';
import { expectSerial, expectStatus, openConsole, screenLines } from './console-page.js';
import { eventually, startServer, virtualMachine } from './harness.js';
import { alert, button, confirm, link } from './page.js';

/** @typedef {import('./harness.js').Page} Page */

const names = ['unreachable', 'shared', 'restarted', 'blank', 'resized'];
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

/** Starts to type more than a test can wait for. @param {Page} page */
async function startTyping(page) {
  await eventually(async () => assert.ok(await screenLines(page)));
  await button(page, 'Paste text').click();
  await page.getByLabel('Text to type').fill(`${'x'.repeat(9_997)}end`);
  await button(page, 'Type').click();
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

// The simulator's screen only scrolls at a reboot, so these updates stand for those of QEMU (RFC 6143, section 7.7).
const updates = {
  // One rectangle of 640 by 400 pixels in the encoding RRE, which has only a black background.
  blank: '00000001 0000 0000 0280 0190 00000002 00000000 00000000',
  // The pseudo-encoding DesktopSize, with 720 by 400 pixels.
  resized: '00000001 0000 0000 02d0 0190 ffffff21',
};

/** Runs in the page. At the event `reboot`, each socket receives that event's bytes, and no further update. */
function interceptSockets() {
  window.WebSocket = new Proxy(WebSocket, {
    construct(Socket, [url, protocols]) {
      const socket = new Socket(url, protocols);
      let hasRebooted = false;
      socket.addEventListener('message', (event) => hasRebooted && event.stopImmediatePropagation());
      window.addEventListener('reboot', (event) => {
        const data = new Uint8Array(/** @type {CustomEvent} */ (event).detail).buffer;
        socket.dispatchEvent(new MessageEvent('message', { data }));
        hasRebooted = true;
      });
      return socket;
    },
  });
}

for (const [name, update] of Object.entries(updates)) {
  test(`a guest's own reboot stops the typing when the screen is ${name}, and the rest can be typed later`, async (t) => {
    const bytes = [...Buffer.from(update.replaceAll(' ', ''), 'hex')];
    const prepare = (/** @type {Page} */ page) => page.addInitScript(interceptSockets);
    const page = await openConsole(t, server, `cp1.${name}/screen`, { prepare });
    await startTyping(page);
    await page.evaluate((detail) => window.dispatchEvent(new CustomEvent('reboot', { detail })), bytes);
    const report = await alert(page, 'as it does when the guest reboots').innerText();
    const typed = Number(report.match(/after ([\d,]+) of/)?.[1].replaceAll(',', ''));
    await button(page, 'Type the rest').click();
    assert.equal(await page.getByLabel('Text to type').inputValue(), `${'x'.repeat(9_997 - typed)}end`);
  });
}
