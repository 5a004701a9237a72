// What each role sees and can change. The steps of a role share one page.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { eventually, openPage, password, startServer, user, virtualMachine } from './harness.js';
import {
  accountMenu,
  alert,
  button,
  card,
  confirm,
  focused,
  heading,
  link,
  power,
  pressInAccountMenu,
} from './page.js';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {(typeof roles)[number]} Role */

const roles = /** @type {const} */ ([
  { name: 'viewer', operates: false, administers: false, colorScheme: 'light', width: 390 },
  { name: 'operator', operates: true, administers: false, colorScheme: 'dark', width: 1280 },
  { name: 'admin', operates: true, administers: true, colorScheme: 'light', width: 1280 },
]);
const fleet = roles.map(({ name }, index) => {
  const vm = virtualMachine(`cp1.${name}`, { running: true, controlPlane: index === 0 ? 'prod' : undefined });
  const { domain } = vm.spec.template.spec;
  domain.devices.interfaces[0].macAddress = `02:00:00:00:db:0${index}`;
  Object.assign(domain, { firmware: { bootloader: { efi: { secureBoot: false } } } });
  return vm;
});
const users = [
  user('viewer', 'ReadOnly', 'cp1'),
  user('operator', 'Operator', 'cp1'),
  user('tenant', 'Administrator', 'cp2'),
  user('admin', 'Administrator', '*'),
];
const server = await startServer({
  fleet: [...fleet, virtualMachine('cp1.off')],
  config: { authentication: { users } },
});

/** @param {string} path */
const read = (path) => server.redfish('GET', `/redfish/v1/${path}`);
/** @param {string} UserName */
const openSession = (UserName) =>
  server.redfish('POST', '/redfish/v1/SessionService/Sessions', { UserName, Password: password });
/** @param {Page} page @param {string} route */
const visit = (page, route) => page.goto(`${server.url}/ui/#/${route}`);
/** @param {Page} page */
const userNames = (page) => page.locator('tbody strong').allTextContents();

/** @param {Page} page */
async function assertUsable(page) {
  await assertAccessible(page);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
}

/** @param {Page} page */
async function sortAndSearch(page) {
  const names = async () => (await page.locator('tbody a').allTextContents()).join(' ').replaceAll('cp1.', '');
  await page.getByText('02:00:00:00:DB:01').waitFor();
  for (const [column, order] of [
    ['System', 'admin off operator viewer'],
    ['System', 'viewer operator off admin'],
    ['System', 'viewer admin off operator'],
    ['Power', 'off admin operator viewer'],
  ]) {
    await button(page, column).click();
    assert.equal(await names(), order);
  }
  await page.reload();
  await page.locator('[aria-sort=ascending]', { hasText: 'Power' }).waitFor();
  await assertUsable(page);
  const [{ Address }] = (await read('Systems/cp1.admin/EthernetInterfaces/default')).IPv4Addresses;
  const searches = { 'db:01': 'operator', '00-DB-00': 'viewer', db: '', [`admin ${Address}`]: 'admin' };
  for (const [query, found] of Object.entries(searches)) {
    await page.getByRole('searchbox').fill(query);
    assert.equal(await names(), found, query);
  }
}

/** @param {Page} page @param {Role} role */
async function overview(page, { name, operates }) {
  await visit(page, `systems/cp1.${name}`);
  await card(page, 'Conditions').getByText('move to another node').waitFor();
  assert.doesNotMatch(await page.getByRole('main').innerText(), /LiveMigratable/);
  const isDecoded = (/** @type {HTMLImageElement} */ image) => image.naturalWidth > 0;
  if (operates) {
    await button(page, 'Show preview').click();
    await eventually(async () => assert.ok(await page.locator('.preview img').evaluate(isDecoded)));
  } else {
    await card(page, 'Screen').getByText('the Operator role').waitFor();
    assert.equal(await button(page, 'Show preview').count(), 0);
  }
  const shown = () =>
    page.getByRole('group', { name: 'Power' }).getByRole('button', { disabled: !operates }).allTextContents();
  assert.deepEqual(await shown(), ['Shut down', 'Power']);
  if (!operates) return assertUsable(page);

  await button(page, 'Power actions').press('Enter');
  await page.keyboard.press('Tab');
  assert.deepEqual((await shown()).slice(2), ['Pause', 'Restart', 'Force restart', 'Force off']);
  assert.equal(await focused(page), 'Pause');
  await assertUsable(page);
  await page.keyboard.press('Escape');
  assert.equal(await focused(page), 'Power actions');
  await link(page, 'Open the screen').click();
  await page.locator('.console[data-kind=screen]').waitFor();
}

/** @param {Page} page @param {Role} role */
async function secureBoot(page, { name, operates }) {
  await visit(page, `systems/cp1.${name}/boot`);
  assert.equal(await button(page, 'Turn Secure Boot on').isEnabled(), operates);
  for (const state of operates ? ['on', 'off'] : []) {
    await confirm(page, `Turn Secure Boot ${state}`);
    await page
      .getByText(`Secure Boot is off${state === 'on' ? ', and will be on from the next start' : ''}.`)
      .waitFor();
    assert.equal((await read(`Systems/cp1.${name}/SecureBoot`)).SecureBootEnable, state === 'on');
  }
  await assertUsable(page);
}

/** @param {Page} page @param {Role} role */
async function accounts(page, { name, administers }) {
  await link(page, '← Systems').click(); // on a phone, a system's page has no other links
  await link(page, 'Accounts').click();
  await page.getByText('Defined in the server’s configuration').first().waitFor();
  assert.deepEqual((await userNames(page)).sort(), administers ? ['admin', 'operator', 'tenant', 'viewer'] : [name]);
  assert.deepEqual(await page.locator('main button').allTextContents(), administers ? ['Add account'] : []);
  if (administers) await addAndEditAccount(page);
  await assertUsable(page);
  if (!administers) return;
  await confirm(page, 'Delete ci', 'Delete');
  await alert(page, 'Deleted').waitFor();
  await assert.rejects(read('AccountService/Accounts/ci'), /: 404/);
}

/** @param {Page} page */
async function addAndEditAccount(page) {
  await button(page, 'Add account').click();
  await page.getByLabel('User name').fill('ci');
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByLabel('Chassis').fill('typo');
  await button(page, 'Add').click();
  await alert(page, /chassis.*cp1/).waitFor();
  await assertUsable(page);
  await page.getByLabel('Chassis').fill('cp1, cp2');
  await button(page, 'Add').click();
  await page.getByRole('row', { name: 'ci ReadOnly cp1, cp2 Enabled' }).waitFor();
  await openSession('ci');

  await button(page, 'Edit ci').click();
  await server.redfish('PATCH', '/redfish/v1/AccountService/Accounts/ci', { Enabled: false }); // is not undone
  await page.getByLabel('Role').selectOption('Operator');
  await page.getByLabel('New password').fill('short');
  await button(page, 'Save').click();
  await alert(page, /password/i).waitFor();
  await page.getByLabel('New password').clear();
  await button(page, 'Save').click();
  await page.getByRole('row', { name: 'ci Operator cp1, cp2 Disabled' }).waitFor();
  await page.getByRole('dialog').waitFor({ state: 'hidden' }); // the list can show the change first
}

/** @param {Page} page @param {Role} role */
async function sessions(page, { name, administers }) {
  const other = await openSession(administers ? 'operator' : name);
  await link(page, 'Sessions').click();
  await page.getByRole('row', { name: new RegExp(`^${name} .*This browser`) }).waitFor();
  assert.equal(await button(page, 'Change timeout').isVisible(), administers);
  await assertUsable(page);
  await button(page.getByRole('row', { name: other.UserName }), 'End session').click();
  await button(page.getByRole('dialog'), 'End session').click();
  await alert(page, 'Ended').waitFor();
  await assert.rejects(server.redfish('GET', other['@odata.id']), /: 404/);
  if (!administers) return;
  await button(page, 'Change timeout').click();
  await page.getByLabel('Seconds').fill('3600');
  await button(page, 'Save').click();
  await page.getByText('idle for 60 min').waitFor();
}

/** @param {Page} page @param {Role} role */
async function certificate(page, { administers }) {
  await link(page, 'Certificate').click();
  await page.getByText((await read('Managers/cp1.off/NetworkProtocol/HTTPS/Certificates/1')).Fingerprint).waitFor();
  assert.equal(await page.locator('main button').count(), administers ? 2 : 0);
  if (!administers) return assertUsable(page);

  await button(page, 'Create signing request').click();
  await page.getByLabel('Common name').fill('<i>bmc');
  await button(page, 'Create').click();
  const [download] = await Promise.all([page.waitForEvent('download'), link(page, 'Download bmc.csr').click()]);
  await assertUsable(page);
  await button(page, 'Install certificate').click();
  await page.getByLabel('PEM').fill(sign(await text(await download.createReadStream())));
  await button(page, 'Install').click();
  await card(page, 'HTTPS certificate').getByText('CN=Test CA').waitFor();
  await card(page, 'HTTPS certificate').getByText('CN=\\<i\\>bmc').waitFor();
}

/** Returns the certificate that a new CA issues for a request. @param {string} csr */
function sign(csr) {
  const cwd = mkdtempSync(join(tmpdir(), 'kubevirt-redfish-ca-'));
  /** @param {string[]} args */
  const openssl = (...args) => execFileSync('openssl', args, { cwd, encoding: 'utf8', stdio: 'pipe' });
  try {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(join(cwd, 'key'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    writeFileSync(join(cwd, 'csr'), csr);
    openssl('req', '-x509', '-key', 'key', '-subj', '/CN=Test CA', '-out', 'ca');
    return openssl('x509', '-req', '-in', 'csr', '-CA', 'ca', '-CAkey', 'key', '-copy_extensions', 'copy');
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** @param {Page} page @param {Role} role */
async function secondTab(page, { name }) {
  const second = await page.context().newPage();
  await visit(second, 'systems/cp1.off');
  await power(second, 'Off').waitFor();
  assert.equal(await accountMenu(second).innerText(), name);
  assert.deepEqual(await page.context().storageState(), { cookies: [], origins: [] });
  await pressInAccountMenu(second, 'Log out');
  for (const tab of [page, second]) {
    await heading(tab, 'Log in').waitFor();
    assert.equal(await tab.evaluate(() => sessionStorage.length), 0);
  }
  assert.deepEqual((await read(`SessionService/Sessions?$filter=UserName eq '${name}'`)).Members, []);
}

const steps = {
  'the list is sorted, and searched by address': sortAndSearch,
  'the overview has the screen, conditions in words and a power menu': overview,
  'Secure Boot is switched only by those who may': secureBoot,
  'accounts are managed only by an administrator': accounts,
  'a session can be ended': sessions,
  'the certificate is replaced only by an administrator': certificate,
  'a second tab shares the login and the logout': secondTab,
};

for (const role of roles) {
  test(`as ${role.name}`, async (t) => {
    for (const { name } of roles) {
      await eventually(async () => assert.ok((await read(`Systems/cp1.${name}`)).Oem.KubeVirt.IPAddresses));
    }
    const page = await openPage(t, server, { user: role.name });
    await page.emulateMedia({ colorScheme: role.colorScheme });
    await page.setViewportSize({ width: role.width, height: 800 });
    for (const [title, step] of Object.entries(steps)) await t.test(title, () => step(page, role));
  });
}

test('an Administrator of one empty chassis is told why the pages are limited', async (t) => {
  const page = await openPage(t, server, { user: 'tenant', route: '#/accounts' });
  await page.getByText('Only an Administrator of all chassis').waitFor();
  await link(page, 'Certificate').click();
  await page.getByText('your account has access to none').waitFor();
});
