import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually, logIn, openPage, password, startServer } from './harness.js';
import { accountMenu, alert, button, heading, pressInAccountMenu, unavailable } from './page.js';

const server = await startServer();
const sessions = '/redfish/v1/SessionService/Sessions';

/** @param {string} user @returns {Promise<string[]>} */
async function sessionsOf(user) {
  const { Members } = await server.redfish('GET', `${sessions}?$filter=UserName eq '${user}'`);
  return Members.map((/** @type {any} */ member) => member['@odata.id']);
}

test('a session survives a reload, and logging out deletes it', async (t) => {
  const page = await openPage(t, server, { user: 'viewer' });
  await page.reload();
  await heading(page, 'Systems').waitFor();
  assert.equal((await sessionsOf('viewer')).length, 1);
  assert.deepEqual(await page.evaluate(() => [localStorage.length, document.cookie]), [0, '']);

  await pressInAccountMenu(page, 'Log out');
  await heading(page, 'Log in').waitFor();
  assert.deepEqual(await sessionsOf('viewer'), []);
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
});

test('each reason for a failed login has its message', async (t) => {
  const page = await openPage(t, server);
  await page.route(`**${sessions}`, (route) => route.abort(), { times: 1 });
  await logIn(page, 'tenant');
  await alert(page, 'The server cannot be reached').waitFor();

  await page.route(`**${sessions}`, (route) => unavailable(route), { times: 1 });
  await logIn(page, 'tenant');
  await alert(page, 'temporarily unavailable').waitFor();

  for (const attempt of [1, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]) {
    await logIn(page, 'tenant', `wrong ${attempt}`);
    await alert(page, attempt < 10 ? 'The user name or password is wrong' : 'locked for a minute').waitFor();
  }
  assert.equal((await server.redfish('GET', '/redfish/v1/AccountService/Accounts/tenant')).Locked, true);
});

test('a session that an administrator has ended leads to the login, and from there back to the same page', async (t) => {
  const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.node-1/inventory' });
  await button(page, 'Power on').click();
  await page.getByRole('dialog').waitFor();
  await server.redfish('DELETE', (await sessionsOf('operator'))[0]);
  await alert(page, /Your session has ended.*somebody has ended it/).waitFor();
  assert.doesNotMatch(await page.locator('body').innerText(), /node-1/, 'neither the page nor its dialog remains');

  await logIn(page, 'operator');
  await heading(page, 'cp1.node-1').waitFor();
  await page.getByRole('cell', { name: '02:00:00:C1:00:01' }).waitFor();
});

test('an account that must change its password does so before anything else', async (t) => {
  const account = { UserName: 'new', Password: password, RoleId: 'Operator', PasswordChangeRequired: true };
  await server.redfish('POST', '/redfish/v1/AccountService/Accounts', account);
  const page = await openPage(t, server);
  await logIn(page, 'new');
  /** @param {string} first @param {string} second */
  async function change(first, second) {
    await page.getByLabel('New password', { exact: true }).fill(first);
    await page.getByLabel('Repeat the new password').fill(second);
    await button(page, 'Change password').click();
  }
  await change('battery staple', 'battery stable');
  await alert(page, 'The passwords differ').waitFor();
  await change('short', 'short');
  await alert(page, /password.*8|8.*password/i).waitFor();
  await change('battery staple', 'battery staple');
  await page
    .getByText(/^\d+ systems$/)
    .first()
    .waitFor();
  assert.equal((await server.redfish('GET', '/redfish/v1/AccountService/Accounts/new')).PasswordChangeRequired, false);
});

test('users change their own password and stay logged in on every tab, unless it is in the configuration', async (t) => {
  await server.redfish('POST', '/redfish/v1/AccountService/Accounts', {
    UserName: 'own',
    Password: password,
    RoleId: 'ReadOnly',
  });
  const page = await openPage(t, server, { user: 'own', route: '#/systems/cp1.node-1' });
  const second = await page.context().newPage();
  await second.goto(page.url());
  await accountMenu(second).waitFor();
  await pressInAccountMenu(page, 'Change password');
  await page.getByLabel('New password', { exact: true }).fill('battery staple');
  await page.getByLabel('Repeat the new password').fill('battery staple');
  await button(page, 'Change password').click();
  await heading(page, 'Password changed').waitFor();
  const stored = () => sessionStorage.getItem('kubevirt-redfish.session');
  await eventually(async () => assert.equal(await second.evaluate(stored), await page.evaluate(stored)));
  await button(page, 'Back').click();
  await heading(page, 'cp1.node-1').waitFor();
  await pressInAccountMenu(page, 'Log out');
  await logIn(page, 'own');
  await alert(page, 'wrong').waitFor();

  await logIn(page, 'admin');
  await accountMenu(second).click();
  await second.getByText('set in the server’s configuration').waitFor();
  assert.equal(await button(second, 'Change password').count(), 0);
});

test('the theme follows the system until the other one is chosen', async (t) => {
  const page = await openPage(t, server, { prepare: (page) => page.emulateMedia({ colorScheme: 'dark' }) });
  const scheme = () => page.evaluate(() => getComputedStyle(document.body).colorScheme);
  assert.equal(await scheme(), 'dark');
  await button(page, 'Light theme').click();
  await page.reload();
  assert.equal(await scheme(), 'light');

  await button(page, 'Dark theme').click();
  await page.emulateMedia({ colorScheme: 'light' });
  await button(page, 'Dark theme').waitFor();
  assert.equal(await scheme(), 'light');
});
