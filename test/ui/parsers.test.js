// Gives random input to the UI's parsers, without a browser or a server.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { ApiError, send } from '../../redfish/ui/static/api.js';
import { requestText } from '../../redfish/ui/static/audit.js';
import { readHistory } from '../../redfish/ui/static/console/history.js';
import { maxColumns, Scrollback } from '../../redfish/ui/static/console/scrollback.js';
import { guestWriter } from '../../redfish/ui/static/console/xterm.js';
import { parseImage } from '../../redfish/ui/static/image.js';
import { EventStream } from '../../redfish/ui/static/live.js';
import { systemOfTask } from '../../redfish/ui/static/redfish.js';
import { Random } from './random.js';

const printable = [...'a1 .:/@?#%&="\\ä😀', '%41', 'data:', ' reset="On"', '/Actions/ComputerSystem.Reset'];
const terminalOutput = [...'\x1b\x07\x18\x9b\0\r\n\b\t[]();-2cCDHJKP😀', '\x1b[', '\x1b[999C', '\x1bc'];

Object.assign(globalThis, { document: new EventTarget(), sessionStorage: { getItem: () => '{"token":"a"}' } });

/** @param {BodyInit} body */
function respondWith(body, status = 200) {
  globalThis.fetch = async () => new Response(body, { status });
}

/** @param {string} name @param {(random: Random) => unknown} check */
function randomTest(name, check) {
  test(name, async () => {
    const random = new Random();
    for (let i = 0; i < 300; i++) await check(random);
  });
}

randomTest('the plain-text view is bounded text, however the output is split', (random) => {
  const output = random.text(terminalOutput, 100);
  const [whole, split] = [new Scrollback(), new Scrollback()];
  whole.write(output);
  for (const chunk of random.chunks(output)) split.write(chunk.join(''));
  const { text, cursor } = split.snapshot();
  assert.deepEqual({ text, cursor }, whole.snapshot());
  assert.ok(cursor > text.lastIndexOf('\n') && cursor <= text.length);
  for (const line of text.split('\n')) assert.match(line, new RegExp(`^\\P{Cc}{0,${maxColumns}}$`, 'u'));
});

randomTest('xterm.js gets the same output without ESC c, however it is split', (random) => {
  /** @param {string[]} chunks */
  function written(chunks) {
    let all = '';
    const parser = { registerOscHandler() {}, registerCsiHandler() {} };
    const terminal = /** @type {any} */ ({ parser, write: (/** @type {string} */ text) => (all += text) });
    chunks.forEach(guestWriter(terminal));
    return all;
  }
  const output = random.text(terminalOutput, 100);
  assert.equal(written(random.chunks(output).map((chunk) => chunk.join(''))), written([output]));
  assert.ok(!written([output]).includes('\x1bc'));
});

randomTest('the serial history has no escape sequence', async (random) => {
  respondWith(random.text(terminalOutput));
  const history = await readHistory('/console');
  assert.match(history, /^$|End of the history/);
  assert.doesNotMatch(history, /[^\P{Cc}\r\n\t]/u);
});

test('the event stream reports each event once, however it is split', async (t) => {
  const random = new Random();
  const text = () => random.text([...printable, '\n', '\u2028']);
  const sent = Array.from({ length: 100 }, () => ({ origin: text(), messageId: text() }));
  const frames = sent.map(({ origin, messageId }) => {
    const Events = [{ MessageId: messageId, OriginOfCondition: { '@odata.id': origin } }];
    return `${random.text([': alive\n\n'], 1)}id: 1\ndata: ${JSON.stringify({ Events })}\n\n`;
  });
  /** @param {ReadableStreamDefaultController} body */
  function start(body) {
    for (const chunk of random.chunks(Buffer.from(frames.join('')))) body.enqueue(Uint8Array.from(chunk));
    body.close();
  }
  respondWith(new ReadableStream({ start }));
  t.mock.timers.enable({ apis: ['setTimeout'] }); // the stream's watchdog would keep the process alive
  const closing = new AbortController();
  const stream = new EventStream(closing.signal);
  /** @type {typeof sent} */
  const received = [];
  stream.onChange(({ origin, messageId }) => received.push({ origin, messageId }), closing.signal);
  while (stream.state !== 'down') await once(stream, 'state');
  closing.abort();
  assert.deepEqual(received, sent);
});

randomTest("any error response, also a proxy's, is an ApiError with its status", async (random) => {
  const value = () => random.pick([undefined, null, 502, {}, [], random.text(printable)]);
  const error = random.pick([value(), { code: value(), message: value() }]);
  respondWith(random.pick([JSON.stringify({ error }), random.text(printable)]), 502);
  await assert.rejects(send('GET', '/', {}), (failure) => failure instanceof ApiError && failure.status === 502);
});

randomTest('a value in an audit entry cannot pass for another field or action', (random) => {
  const tag = random.text(printable);
  const request = `PATCH /redfish/v1/Systems/a.b assetTag=${JSON.stringify(tag)} secureBoot="true"`;
  assert.equal(requestText(request), `Set asset tag to “${tag}”, Secure Boot to on`);
});

test('a dry run is not logged as a boot that overwrites data', () => {
  const request = 'POST /redfish/v1/Systems/cp1.vm-1/Actions/Oem/KubeVirt.BootImage overwriteData="true"';
  assert.equal(requestText(request), 'Boot an ISO, accepting that data may be overwritten');
  assert.equal(requestText(`${request} dryRun="true"`), 'Check an ISO, without booting it');
});

randomTest('a login moves out of an image URL unchanged', (random) => {
  const [UserName, Password] = [`u${random.text(printable)}`, random.text(printable)];
  const rest = `images.example.test/${random.text(printable)}`;
  const image = parseImage(`https://${encodeURIComponent(UserName)}:${encodeURIComponent(Password)}@${rest}`, true);
  assert.deepEqual(image, { Image: new URL(`https://${rest}`).href, UserName, Password, VerifyCertificate: true });
});

randomTest("a task's URI gives its system, whose name may have dots", (random) => {
  const id = `a.b${random.text([...'a1-.'])}`;
  assert.equal(systemOfTask(`/redfish/v1/TaskService/Tasks/${id}.c1`), id);
});
