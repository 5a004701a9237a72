// The consoles of both builds, through the service to the simulator's guests.
import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import {
  builds,
  expectSerial,
  expectStatus,
  openConsole,
  screenLines,
  serialInput,
  serialText,
} from './console-page.js';
import { eventually, startServer, virtualMachine } from './harness.js';
import { button, confirm, pressInAccountMenu } from './page.js';

/** @typedef {import('./harness.js').Page} Page */
/** @typedef {import('./harness.js').Server} Server */

const fleet = [
  ...['cp1.serial', 'cp1.shared', 'cp1.keys', 'cp2.other'].map((id) => virtualMachine(id, { running: true })),
  virtualMachine('cp1.screen'),
];

/** @param {Server} server @param {string} id @param {string} ResetType */
const reset = (server, id, ResetType) =>
  server.redfish('POST', `/redfish/v1/Systems/${id}/Actions/ComputerSystem.Reset`, { ResetType });

/** @param {Page} page @param {string} name */
const expectFocusOn = (page, name) => button(page, name).and(page.locator(':focus')).waitFor();

/** Collects a page's WebSockets, and the messages that it sends. */
function watchSockets() {
  /** @type {import('playwright-core').WebSocket[]} */
  const sockets = [];
  /** @type {Buffer[]} */
  const sent = [];
  const prepare = async (/** @type {Page} */ page) =>
    page.on('websocket', (socket) => sockets.push(socket.on('framesent', (f) => sent.push(Buffer.from(f.payload)))));
  return { sockets, sent, prepare };
}

/** Returns RFB's KeyEvent messages as "+KEYSYM" for a press and "-KEYSYM" for a release. @param {Buffer[]} messages */
function keyEvents(messages) {
  return messages.filter((m) => m.length === 8 && m[0] === 4).map((m) => (m[1] ? '+' : '-') + m.toString('hex', 6));
}

describe('consoles', { concurrency: true }, () => {
  for (const { name, full, binary } of builds) {
    describe(name, { concurrency: false }, () => {
      /** @type {Server} */
      let server;
      before(async () => {
        server = await startServer({ binary, fleet });
      });

      test('the serial console shows the boot log, takes input, keeps both through a reboot, and has a history', async (t) => {
        const page = await openConsole(t, server, 'cp1.serial/serial');
        await expectSerial(page, /BIOS firmware.*guest login:/s);
        await expectStatus(page, /^Connected/);
        assert.equal(await page.locator('.xterm').count(), full ? 1 : 0);
        await button(page, 'Full screen').focus();
        await page.keyboard.press('Tab');
        await page.keyboard.type('<b>root</b>');
        await expectSerial(page, /guest login: <b>root<\/b>/);
        assert.equal(await page.locator('.console b').count(), 0);

        await page.setViewportSize({ width: 1280, height: 1200 }); // for the rows of two boots
        await reset(server, 'cp1.serial', 'ForceRestart');
        await expectSerial(page, /<b>root<\/b>.*BIOS firmware.*guest login:/s);
        await page.keyboard.type('again');
        await expectSerial(page, /guest login: again/);
        await page.keyboard.press('Control+]');
        await expectFocusOn(page, 'Full screen');

        await eventually(async () => {
          await page.reload();
          await expectSerial(page, /guest login:/);
          assert.match(await serialText(page), /Linux version.*End of the history.*guest login:/s);
        });
      });

      test('the screen waits for power, and comes back after a reboot', async (t) => {
        const { sent, prepare } = watchSockets();
        const page = await openConsole(t, server, 'cp1.screen/screen', { prepare });
        await expectStatus(page, /^System is off/);
        assert.equal(await screenLines(page), 0);
        const serial = await openConsole(t, server, 'cp1.screen/serial');
        await expectStatus(serial, /^System is off/);
        await reset(server, 'cp1.screen', 'On');
        await expectSerial(serial, /guest login:/);
        await expectStatus(page, /^Connected/);
        const bootLog = (await serialText(serial)).split('\n').filter((line) => line.trim()).length;
        const expectLines = (/** @type {number} */ n) =>
          eventually(async () => assert.equal(await screenLines(page), n));
        await expectLines(bootLog);
        assert.equal(await page.getByText('View only').count(), full ? 0 : 1);

        // Enter repeats the prompt, which tells this VMI's screen from the next one's.
        await (full ? page.getByRole('application') : serialInput(serial)).press('Enter');
        await expectLines(bootLog + 1);
        await reset(server, 'cp1.screen', 'ForceRestart');
        await expectLines(bootLog);
        await expectStatus(page, /^Connected/);
        if (!full) return;
        // The cursor counts as a line, so the screen has that many just before the prompt too.
        await expectSerial(serial, /Booting from disk.*Booting from disk.*guest login:/s);
        await page.keyboard.type('still focused');
        await expectSerial(serial, /guest login: still focused/);
        await page.keyboard.press('Control+]');
        await expectFocusOn(page, 'Full screen');
        await button(page, 'Send Ctrl-Alt-Del').click();
        const [ctrl, alt, del] = ['ffe3', 'ffe9', 'ffff'];
        const keys = `+${ctrl} -${ctrl} +${ctrl} +${alt} +${del} -${del} -${alt} -${ctrl}`;
        await eventually(async () => assert.equal(keyEvents(sent).slice(-8).join(' '), keys));
        await button(page, 'Full screen').click();
        await page.locator('.console:fullscreen').getByRole('button', { name: 'Exit full screen' }).waitFor();
      });

      if (full) {
        test('the screen types pasted text and key combinations, and typing can be stopped', async (t) => {
          const { sent, prepare } = watchSockets();
          const page = await openConsole(t, server, 'cp1.keys/screen', { prepare });
          const expectKeys = (/** @type {string} */ keys) =>
            eventually(async () => assert.equal(keyEvents(sent).join(' '), keys));
          /** @param {string} text */
          async function type(text) {
            await page.getByLabel('Text to type').fill(text);
            await button(page, 'Type').click();
          }
          await button(page, 'Paste text').click();
          await type('xü'); // is refused as a whole
          await type('a{\n');
          await expectKeys('+0061 -0061 +ffe1 +007b -007b -ffe1 +ff0d -ff0d');

          sent.length = 0;
          await button(page, 'Send keys').click();
          await page.getByLabel('Key combination').selectOption('Ctrl-Alt-F2');
          await button(page, 'Send').click();
          await expectKeys('+ffe3 +ffe9 +ffbf -ffbf -ffe9 -ffe3');

          await button(page, 'Paste text').click();
          await type('x'.repeat(10_000));
          await page.getByRole('button', { name: 'Stop typing' }).click();
          await button(page, 'Paste text').waitFor();
          assert.ok(keyEvents(sent).length < 20_000);
        });
      }

      test('a second client is asked before it takes over, the first is told who did, and a logout closes the console', async (t) => {
        const { sockets, prepare } = watchSockets();
        const first = await openConsole(t, server, 'cp1.shared/serial', { prepare });
        await expectSerial(first, /guest login:/);
        const second = await openConsole(t, server, 'cp1.shared/serial', { user: 'admin' });
        await expectStatus(second, /^In use User "operator"/);
        await confirm(second, 'Take over', 'Cancel');
        await serialInput(first).pressSequentially('still mine\n');
        await expectSerial(first, /still mine/);
        await confirm(second, 'Take over');
        await expectStatus(first, /^Taken over.*"admin"/);
        await expectSerial(second, /guest login:/);
        await serialInput(second).pressSequentially('second');
        await expectSerial(second, /guest login: second/);
        assert.doesNotMatch(await serialText(first), /second/);
        assert.equal(sockets.length, 1);

        await confirm(first, 'Take over');
        await expectStatus(second, /^Taken over/);
        await expectStatus(first, /^Connected/);
        await first.keyboard.type('first');
        await expectSerial(first, /first/);

        await first.reload(); // a session is not asked about its own connection
        await expectStatus(first, /^Connected/);
        await pressInAccountMenu(first, 'Log out');
        await first.getByLabel('User name').waitFor();
        await eventually(async () => assert.ok(sockets.at(-1)?.isClosed()));
        assert.equal(await first.locator('.console').count(), 0);
      });

      test('notices do not push a console out of the window', async (t) => {
        const json = await server.redfish('GET', '/redfish/v1/Systems/cp1.shared');
        json.Status.Conditions = Array(6).fill({ Severity: 'Warning', Message: 'A long warning. '.repeat(20) });
        const prepare = (/** @type {Page} */ page) =>
          page.route('**/Systems/cp1.shared', (route) => route.fulfill({ json }));
        const page = await openConsole(t, server, 'cp1.shared/screen', { prepare });
        await eventually(async () => assert.ok(await screenLines(page)));
        for (const width of [1280, 390]) {
          await page.setViewportSize({ width, height: 800 });
          const box = await page.locator('.console-stage').boundingBox();
          assert.ok(box && box.height >= 128 && box.y + box.height <= 800, JSON.stringify(box));
        }
        if (full) await assertAccessible(page);
      });

      test("ReadOnly is refused, and another tenant's consoles are not found", async (t) => {
        const page = await openConsole(t, server, 'cp1.shared/serial', { user: 'viewer' });
        await expectStatus(page, /^Not allowed/);
        assert.ok(await serialInput(page).isHidden());
        await page.getByRole('link', { name: 'Screen' }).click();
        await page.locator('.console[data-kind=screen]').waitFor();
        await expectStatus(page, /^Not allowed/);

        const tenant = await openConsole(t, server, 'cp1.shared/serial', { user: 'tenant' });
        await tenant.getByText('System not found').waitFor();
        for (const kind of ['SerialConsole', 'GraphicalConsole', 'Screenshot']) {
          assert.deepEqual(await probe(tenant, 'cp2.other', kind), { socket: 'open', status: 426 }, kind);
          assert.deepEqual(await probe(tenant, 'cp1.shared', kind), { socket: 'close', status: 404 }, kind);
        }
      });

      test('turning consoles off closes an open one, and the page says how to turn them on', async (t) => {
        const page = await openConsole(t, server, 'cp1.shared/screen');
        await eventually(async () => assert.ok(await screenLines(page)));
        server.configure({ console: { enabled: false } });
        await expectStatus(page, /turned off|Consoles are off/);
        await page.reload();
        await expectStatus(page, /^Consoles are off.*console\.enabled/);
      });
    });
  }
});

/** Opens a console from the page, as a WebSocket and with a plain GET. @param {Page} page @param {string} id @param {string} kind */
function probe(page, id, kind) {
  return page.evaluate(async (uri) => {
    const { token } = JSON.parse(sessionStorage.getItem('kubevirt-redfish.session') ?? '');
    const socket = new WebSocket(`wss://${location.host}${uri}`, ['binary', `x-auth-token.${token}`]);
    const { type } = await new Promise((resolve) => Object.assign(socket, { onopen: resolve, onclose: resolve }));
    socket.close();
    return { socket: type, status: (await fetch(uri, { headers: { 'X-Auth-Token': token } })).status };
  }, `/redfish/v1/Systems/${id}/Oem/KubeVirt/${kind}`);
}
