// What the pages of accounts, sessions and the certificate tell an administrator. roles.test.js has who may use them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { openPage, password, startServer, virtualMachine } from './harness.js';
import { alert, button, card, confirm } from './page.js';

// Redfish's collection of chassis leaves out one that has the name of a VM.
const server = await startServer({ fleet: [virtualMachine('cp1.cp2')] });
const accounts = '/redfish/v1/AccountService/Accounts';

/** @param {string} UserName @param {string} Password */
const logIn = (UserName, Password) =>
  server.redfish('POST', '/redfish/v1/SessionService/Sessions', { UserName, Password });
/** @param {string} UserName @param {string} RoleId */
const addAccount = (UserName, RoleId) => server.redfish('POST', accounts, { UserName, Password: password, RoleId });

describe('the settings', { concurrency: 2 }, () => {
  test('a locked account can be unlocked, even if the configuration defines it', async (t) => {
    const page = await openPage(t, server, { user: 'admin', route: '#/accounts' });
    for (let i = 0; i < 10; i++) await assert.rejects(logIn('viewer', `wrong ${i}`), /: 401/);
    await confirm(page, 'Unlock viewer', 'Unlock');
    const notice = await alert(page, 'Unlocked “viewer”').innerText();
    assert.match(notice, /on the replica that answered\. .*other replicas.* within a minute/);
    assert.equal((await server.redfish('GET', '/redfish/v1/AccountService')).AccountLockoutDuration, 60);
    assert.match(server.log(), /PATCH.*Accounts\/viewer/); // the lockout would also end by itself
    await logIn('viewer', password);
    await button(page, 'Unlock viewer').waitFor({ state: 'detached' });
  });

  test('administrators are told that an account is their own before they edit or delete it', async (t) => {
    await Promise.all([addAccount('me', 'Administrator'), addAccount('other', 'Administrator')]);
    const page = await openPage(t, server, { user: 'me', route: '#/accounts' });
    for (const name of ['Delete me', 'Edit me', 'Delete other', 'Edit other']) {
      await button(page, name).click();
      const text = await page.getByRole('dialog').innerText();
      assert.equal(text.includes('This is your own account'), name.endsWith(' me'), name);
      await button(page, 'Cancel').click();
    }
  });

  test('the chassis are listed, and a new account needs one', async (t) => {
    const page = await openPage(t, server, { user: 'admin', route: '#/accounts' });
    await button(page, 'Add account').click();
    await page.getByLabel('User name').fill('ci');
    await page.getByLabel('Password', { exact: true }).fill(password);
    await page.getByLabel('Chassis').fill(' , ');
    await button(page, 'Add').click();
    await alert(page, 'Name at least one chassis').waitFor();
    await assert.rejects(server.redfish('GET', `${accounts}/ci`), /: 404/);
    await page.getByText('This server has these chassis: cp1, cp2.').waitFor();
    await assertAccessible(page);

    await page.getByLabel('Chassis').fill('cp2');
    await button(page, 'Add').click();
    await button(page, 'Edit ci').click();
    await page.getByLabel('Chassis').fill(' , ');
    await button(page, 'Save').click();
    await page.getByRole('row', { name: 'ci ReadOnly None, so it sees no VMs' }).waitFor();
  });

  test('the Sessions page says that an open tab is never idle', async (t) => {
    const page = await openPage(t, server, { user: 'operator', route: '#/sessions' });
    await page.getByText(/never idle while a browser tab shows this web UI/).waitFor();
  });

  test('a certificate from a file has no buttons, and the page says where to replace it', async (t) => {
    const dir = mkdtempSync(join(tmpdir(), 'kubevirt-redfish-tls-'));
    t.after(() => rmSync(dir, { recursive: true }));
    const tls = { cert_file: join(dir, 'tls.crt'), key_file: join(dir, 'tls.key') };
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-noenc', '-keyout', tls.key_file];
    execFileSync('openssl', ['req', '-x509', ...key, '-subj', '/CN=mounted', '-out', tls.cert_file], { stdio: 'pipe' });
    const mounted = await startServer({ fleet: [virtualMachine('cp1.vm')], config: { server: { tls } } });
    const page = await openPage(t, mounted, { user: 'admin', route: '#/certificate' });
    await card(page, 'HTTPS certificate').getByText('CN=mounted').first().waitFor();
    assert.equal(await page.locator('main button').count(), 0);
    assert.match(await card(page, 'Replace the certificate').innerText(), /server\.tls\.cert_file/);
  });

  test('a server that cannot store a private key has no buttons either, and the page says what it lacks', async (t) => {
    // A simulated server always has a file for its key, so this adds what one without its Secret would say.
    const certificate = await server.redfish(
      'GET',
      '/redfish/v1/Managers/cp1.cp2/NetworkProtocol/HTTPS/Certificates/1',
    );
    const json = { ...certificate, Oem: { KubeVirt: { ReplacementBlocker: 'NoKeyStore' } } };
    const page = await openPage(t, server, {
      user: 'admin',
      route: '#/certificate',
      prepare: (page) => page.route(/\/HTTPS\/Certificates\?only$/, (route) => route.fulfill({ json })),
    });
    assert.match(await card(page, 'Replace the certificate').innerText(), /Secret kubevirt-redfish-tls/);
    assert.equal(await page.locator('main button').count(), 0);
  });
});
