// The test plays the service's end of the WebSocket, for output and close codes that the simulator does not produce.
import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { builds, expectSerial, expectStatus, openConsole, serialInput, serialText } from './console-page.js';
import { eventually, startServer } from './harness.js';
import { button, confirm } from './page.js';

/** @typedef {import('./harness.js').Page} Page */

const connected = JSON.stringify({ State: 'Connected' });

/** Opens the serial console of a scripted guest. @param {import('node:test').TestContext} t @param {import('./harness.js').Server} server */
async function openScripted(t, server, history = '') {
  /** @type {import('playwright-core').WebSocketRoute[]} */
  const sockets = [];
  /** @type {Buffer[]} */
  const received = [];
  /** @param {Page} page */
  async function prepare(page) {
    await page.route(/\/History$/, (route) => route.fulfill({ body: history }));
    await page.routeWebSocket(/SerialConsole/, (socket) => {
      sockets.push(socket);
      socket.send(connected);
      socket.onMessage((message) => received.push(Buffer.from(message)));
    });
  }
  const page = await openConsole(t, server, 'cp1.node-0/serial', { prepare });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await expectStatus(page, /^Connected/);
  const socket = () => sockets[sockets.length - 1];
  return {
    page,
    sockets,
    socket,
    /** Sends each byte as a message of its own. @param {string} text */
    print(text) {
      for (const byte of Buffer.from(text)) socket().send(Buffer.of(byte));
    },
    /** @param {string} text */
    expectInput: (text) => eventually(async () => assert.equal(Buffer.concat(received).toString(), text)),
  };
}

describe('a scripted serial console', { concurrency: true }, () => {
  for (const { name, full, binary } of builds) {
    describe(name, { concurrency: false }, () => {
      /** @type {import('./harness.js').Server} */
      let server;
      before(async () => {
        server = await startServer({ binary });
      });

      test('output stays text: no markup, link, title, clipboard write or erased scrollback', async (t) => {
        const { page, print, socket } = await openScripted(t, server);
        const title = await page.title();
        await page.evaluate(() => navigator.clipboard.writeText('mine'));
        print('\x1b]8;;https://example.com/\x07link\x1b]8;;\x07\r\n\x1b]0;title\x07\x1b]52;c;Z3Vlc3Q=\x07');
        print('<img src=x> grüß € \x1b[38;2;255;128;0mend');
        await expectSerial(page, /^link\n<img src=x> grüß € end\s*$/);
        const { x, y } = (await page.locator('.console-stage').boundingBox()) ?? assert.fail();
        await page.mouse.move(x + 20, y + 16);
        await page.mouse.click(x + 22, y + 16); // xterm.js would ask in a dialog, which fails the test
        assert.equal(await page.locator('.console-stage :is(a, img)').count(), 0);
        assert.equal(await page.title(), title);
        assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'mine');
        if (full) {
          const color = await page
            .locator('.xterm-rows')
            .getByText('end')
            .evaluate((e) => getComputedStyle(e).color);
          assert.equal(color, 'rgb(255, 128, 0)');
        }

        socket().send(Buffer.from('\r\n'.repeat(30)));
        print('\x1b[?1049heditor\r\n\x1bc\x1b[2J\x1b[3J\x1b[?3Jfirmware');
        await expectSerial(page, /firmware/);
        await eventually(async () => {
          await serialInput(page).press('Shift+PageUp');
          assert.match(await serialText(page), /^link/);
        });
      });

      test('keys and pasted text are sent, and are not shown unless the guest echoes them', async (t) => {
        const { page, print, expectInput } = await openScripted(t, server);
        await page.locator('.console-stage').click();
        for (const key of ['a', 'Shift+B', 'Backspace', 'Tab', 'ArrowUp', 'Escape', 'Control+c', 'Enter']) {
          await page.keyboard.press(key);
        }
        const long = 'é'.repeat(50_000);
        await page.evaluate((text) => navigator.clipboard.writeText(text), `one\n${long}`);
        await page.keyboard.press('Control+Shift+V');
        await expectInput(`aB\x7f\t\x1b[A\x1b\x03\rone\r${long}`);
        print('done');
        await expectSerial(page, /^done\s*$/);
      });

      if (!full) return; // the builds share the rest

      test('a query in the history is not answered, unlike a live one', async (t) => {
        const { page, print, expectInput } = await openScripted(t, server, 'old\x1b[6n\x1b[c\x9b6n\n');
        await expectSerial(page, /^old\[6n\[c6n\n--- End of the history/);
        print('\x1b[5n');
        await expectInput('\x1b[0n');
      });

      test('the close code decides whether to reconnect, and the scrollback survives', async (t) => {
        const { page, print, socket, sockets } = await openScripted(t, server);
        const codes = [1012, 1001, 1008, 1013, 1011, 1006, 4409];
        for (const [index, code] of codes.entries()) {
          print(`${code} `);
          await expectSerial(page, new RegExp(codes.slice(0, index + 1).join(' ')));
          assert.equal(sockets.length, index + 1);
          await socket().close({ code, reason: `<i>${code}</i>` });
          if ([1008, 1011, 4409].includes(code)) {
            await expectStatus(page, new RegExp(`^${code === 4409 ? 'Taken over' : 'Disconnected'} <i>${code}</i>`));
            await (code === 4409 ? confirm(page, 'Take over') : button(page, 'Reconnect').click());
          }
          await eventually(async () => assert.equal(sockets.length, index + 2));
          await expectStatus(page, /^Connected/);
        }
        const takesOver = sockets.map((socket) => !socket.url().endsWith('takeOver=false'));
        assert.deepEqual(takesOver, [false, ...codes.map((code) => code === 4409)]);
      });

      test('an attempt that hangs does not count as connected, and leaves the cause of the last failure', async (t) => {
        /** @type {import('playwright-core').WebSocketRoute[]} */
        const sockets = [];
        const prepare = (/** @type {Page} */ page) =>
          page.routeWebSocket(/SerialConsole/, (socket) => {
            socket.send(JSON.stringify({ State: 'Connecting' }));
            socket.send(Buffer.from(`attempt ${sockets.push(socket)} `)); // shows that the page has read the status
          });
        const page = await openConsole(t, server, 'cp1.node-0/serial', { prepare });
        await expectSerial(page, /attempt 1/);
        await expectStatus(page, /^Connecting/);
        await sockets[0].close({ code: 1013, reason: 'The cause.' });
        await expectSerial(page, /attempt 2/);
        await expectStatus(page, /^Reconnecting The cause\./);
        assert.doesNotMatch(await serialText(page), /State/);
      });

      test('a handshake that a proxy refuses is explained and retried', async (t) => {
        let blocked = true;
        const prepare = (/** @type {Page} */ page) =>
          page.routeWebSocket(/SerialConsole/, (socket) =>
            blocked ? socket.close({ code: 1006 }) : socket.send(connected),
          );
        const page = await openConsole(t, server, 'cp1.node-0/serial', { prepare });
        await expectStatus(page, /^Reconnecting.*proxy/);
        blocked = false;
        await expectStatus(page, /^Connected/);
      });

      test('a network error is not taken for a build without the libraries', async (t) => {
        const prepare = (/** @type {Page} */ page) => page.route('**/ui/lib/**', (route) => route.abort());
        const page = await openConsole(t, server, 'cp1.node-0/serial', { prepare });
        await expectStatus(page, /could not be loaded/);
        assert.equal(await serialInput(page).count(), 0);
        await page.unrouteAll();
        await page.getByRole('button', { name: 'Reconnect' }).click();
        await page.locator('.xterm-rows').getByText('guest login:').waitFor();
      });
    });
  }
});
