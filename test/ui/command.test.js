// The command ui: its proxy, and the link that logs in.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { assertAccessible } from './accessibility.js';
import { expectSerial } from './console-page.js';
import { eventually, openPage, password, startServer } from './harness.js';
import { heading, link, power } from './page.js';

/**
 * Runs the command with a browser that only records its arguments and environment.
 * @param {import('node:test').TestContext} t @param {string} url
 */
async function startCommand(t, url) {
  const dir = mkdtempSync(join(tmpdir(), 'kubevirt-redfish-ui-'));
  writeFileSync(join(dir, 'browser'), '#!/bin/sh\n{ echo "$@"; env; } > next; mv next opened\n', { mode: 0o700 });
  const { PATH } = process.env;
  const env = { HOME: dir, TMPDIR: dir, PATH, BROWSER: './browser', KUBEVIRT_REDFISH_PASSWORD: password };
  const args = ['ui', 'vm/node-0', '-n', 'cp1', '-v', `--bmc-url=${url}`, '--insecure', '--username=operator'];
  const command = spawn(process.env.KUBEVIRT_REDFISH ?? '', args, { cwd: dir, env });
  const ended = Promise.all([text(command.stdout), text(command.stderr), once(command, 'close')]);
  t.after(() => {
    command.kill('SIGKILL');
    rmSync(dir, { recursive: true });
  });
  const opened = await eventually(async () => readFileSync(join(dir, 'opened'), 'utf8'));
  const [file] = opened.split('\n');
  const [, address] = readFileSync(file, 'utf8').match(/href="(.*?)"/) ?? [];
  return { command, ended, opened, file, address };
}

test('the link logs in once, consoles work through the proxy, and Ctrl-C logs out', async (t) => {
  const server = await startServer();
  const { command, ended, opened, file, address } = await startCommand(t, server.url);
  const proxy = { ...server, url: new URL(address).origin };

  const page = await openPage(t, proxy);
  await page.goto(pathToFileURL(file).href, { waitUntil: 'commit' });
  await power(page, 'On').waitFor();
  await page.getByText(`redfish-virtualmedia+${server.url}/`).waitFor();
  await link(page, 'Serial').click();
  await expectSerial(page, /guest login:/);
  const { token, uri } = await page.evaluate(() => JSON.parse(sessionStorage['kubevirt-redfish.session']));
  assert.equal((await server.redfish('GET', uri)).UserName, 'operator');

  const other = await openPage(t, proxy);
  await other.goto(address);
  await heading(other, 'This link has been used or has expired').waitFor();
  await assertAccessible(other);
  await link(other, 'continue to the web UI').click();
  await other.getByLabel('User name').waitFor();

  command.kill('SIGINT');
  const [out, trace, [status]] = await ended;
  assert.equal(status, 0, trace);
  await eventually(() => assert.rejects(server.redfish('GET', uri), /: 404 /));
  assert.match(trace, /101 Switching Protocols/);
  for (const secret of [password, token]) assert.ok(!(opened + out + trace + server.log()).includes(secret));
});

test('closing the terminal logs out', async (t) => {
  const server = await startServer();
  const { command, ended } = await startCommand(t, server.url);
  command.kill('SIGHUP');
  const [, trace, [status]] = await ended;
  assert.equal(status, 0, trace);
  assert.match(trace, /DELETE \S+\/Sessions\/\w+: 204/);
});
