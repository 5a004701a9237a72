// The Accounts page.
import { currentSession, request } from './api.js';
import { el } from './dom.js';
import { accountsUri, isEditable, readMembers, root, warningsOf } from './redfish.js';
import { actionButton, listOf, needsAdministrator, settingsPage } from './settings.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').Account} Account */
/** @typedef {import('./settings.js').Ask} Ask */

const roles = ['ReadOnly', 'Operator', 'Administrator'];

export const showAccounts = settingsPage('Accounts', async ({ ask, isAdministrator }) => {
  /** @type {Account[]} */
  const accounts = await readMembers(accountsUri);
  const rows = accounts.map((account) => [
    el('strong', {}, account.UserName),
    account.RoleId,
    account.Oem.KubeVirt.Chassis.map((name) => (name === '*' ? 'All chassis' : name)).join(', ') ||
      'None, so it sees no VMs',
    accountState(account),
    el(
      'div',
      { class: 'toolbar' },
      !isEditable(account) && ui.muted('Defined in the server’s configuration'),
      isAdministrator && accountButtons(account, ask),
    ),
  ]);
  const add = actionButton('Add account', null, () => create(ask), { class: 'primary' });
  const table = ui.table(
    ['User', 'Role', 'Chassis', 'State', 'Actions'],
    rows,
    'You are logged in with the credentials of a single VM, which do not belong to an account.',
  );
  return [
    ui.muted(
      'A chassis is a group of VMs in one namespace. An account sees only the VMs of its chassis, and its role decides what it may do with them.',
    ),
    isAdministrator ? el('p', {}, add) : needsAdministrator('see and manage other accounts'),
    el('div', { class: 'card' }, table),
  ];
});

/** @param {Account} account */
function accountState({ Enabled, Locked, PasswordChangeRequired }) {
  if (!Enabled) return ui.state('Disabled', '');
  if (Locked) return ui.state('Locked', 'error');
  return PasswordChangeRequired ? ui.state('Must change password', 'warning') : ui.state('Enabled', 'ok');
}

/** @param {Account} account @param {Ask} ask */
function accountButtons(account, ask) {
  /** @param {string} text @param {typeof edit} act */
  const button = (text, act) =>
    actionButton(text, account, () => act(account, ask), { 'aria-label': `${text} ${account.UserName}` });
  const changes = isEditable(account) ? [button('Edit', edit), button('Delete', remove)] : [];
  return [account.Locked && button('Unlock', unlock), ...changes];
}

/** @param {Account} account @param {string} consequence */
function ownAccountNotice(account, consequence) {
  const isOwn = account.UserName === currentSession()?.user;
  return isOwn && ui.notice('Warning', `This is your own account. ${consequence}`);
}

/** Returns a paragraph that gets the names of the chassis once they have been read. */
function chassisNames() {
  const text = el('p', { class: 'muted names', tabindex: 0 }, 'Loading the names of the chassis…');
  request('GET', `${root}/AccountService`)
    .then(({ Oem }) => `This server has these chassis: ${Oem.KubeVirt.Chassis.join(', ') || 'none'}.`)
    .catch(() => 'The names of the chassis cannot be loaded.')
    .then((names) => text.replaceChildren(names));
  return text;
}

/** @param {Account} [account] Absent for a new one. */
function accountFields(account) {
  const password = el('input', { type: 'password', autocomplete: 'new-password', required: !account });
  const options = roles.map((name) => el('option', { selected: name === account?.RoleId }, name));
  const role = el('select', {}, options);
  const chassis = el('input', { required: !account, value: account?.Oem.KubeVirt.Chassis.join(', ') });
  const enabled = el('input', { type: 'checkbox', checked: account?.Enabled ?? true });
  const mustChange = el('input', { type: 'checkbox', checked: account?.PasswordChangeRequired });
  const fields = [
    ui.field(account ? 'New password (optional)' : 'Password', password),
    ui.field('Role', role),
    ui.field('Chassis (names separated by commas, or * for all)', chassis),
    chassisNames(),
    ui.checkField('Enabled', enabled),
    ui.checkField('Must change the password at the next login', mustChange),
  ];
  /** @returns {Record<string, unknown>} */
  const read = () => ({
    Password: password.value,
    RoleId: role.value,
    Enabled: enabled.checked,
    PasswordChangeRequired: mustChange.checked,
    Oem: { KubeVirt: { Chassis: listOf(chassis) } },
  });
  return { fields, read, chassis };
}

/** @param {Ask} ask */
function create(ask) {
  const name = el('input', { required: true, autofocus: true, autocomplete: 'off', autocapitalize: 'none' });
  const { fields, read, chassis } = accountFields();
  return ask({ title: 'Add an account', action: 'Add' }, [ui.field('User name', name), ...fields], async () => {
    if (listOf(chassis).length === 0) throw new Error('Name at least one chassis, or the account would see no VMs.');
    await request('POST', accountsUri, { UserName: name.value, ...read() });
    return `Added “${name.value}”.`;
  });
}

/** Sends only what the user has changed, so as not to undo somebody else's change. @param {Account} account @param {Ask} ask */
function edit(account, ask) {
  const { fields, read } = accountFields(account);
  const before = read();
  /** Lasts across attempts, because a failed one may have saved a part. @type {Set<string>} */
  const touched = new Set();
  const hint = ui.muted('If you set a password or disable the account, everyone who uses it is logged out.');
  const own = ownAccountNotice(account, 'If you take its rights away, you cannot give them back yourself.');
  return ask({ title: `Edit ${account.UserName}`, action: 'Save' }, [own, ...fields, hint], async () => {
    const after = read();
    for (const name of Object.keys(after)) {
      if (JSON.stringify(after[name]) !== JSON.stringify(before[name])) touched.add(name);
    }
    if (!after.Password) touched.delete('Password');
    if (touched.size === 0) return 'Nothing was changed.';
    if (after.Password) touched.add('PasswordChangeRequired'); // a password alone would clear it
    const body = Object.fromEntries([...touched].map((name) => [name, after[name]]));
    const skipped = warningsOf(await request('PATCH', account['@odata.id'], body));
    if (skipped.length > 0) throw new Error(`Not everything was saved. ${skipped.map(({ text }) => text).join(' ')}`);
    return `Saved “${account.UserName}”.`;
  });
}

/** Each replica keeps its lockouts in memory, and the page cannot choose the replica. @param {Account} account @param {Ask} ask */
function unlock(account, ask) {
  const elsewhere = 'If there are other replicas, their lockouts end by themselves within a minute.';
  const content = [
    el(
      'p',
      {},
      'Wrong passwords have locked this account for a minute. A client that keeps sending new ones locks it again.',
    ),
    ui.muted(`This unlocks it only on the replica of the server that answers. ${elsewhere}`),
  ];
  return ask({ title: `Unlock ${account.UserName}?`, action: 'Unlock' }, content, async () => {
    await request('PATCH', account['@odata.id'], { Locked: false });
    return `Unlocked “${account.UserName}” on the replica that answered. ${elsewhere}`;
  });
}

/** @param {Account} account @param {Ask} ask */
function remove(account, ask) {
  const effect = el(
    'p',
    {},
    'Everyone who uses this account is logged out and loses access. Its event subscriptions end too.',
  );
  const own = ownAccountNotice(account, 'You will be logged out, and cannot log in with it again.');
  return ask({ title: `Delete ${account.UserName}?`, action: 'Delete', danger: true }, [own, effect], async () => {
    await request('DELETE', account['@odata.id']);
    return `Deleted “${account.UserName}”.`;
  });
}
