// The login page, and the page on which users change their own password.
import { hasStatus, send, sessionEndedText, storeSession } from './api.js';
import { el, render } from './dom.js';
import { accountUri, isEditable, messagesOf, readOwnAccount, root } from './redfish.js';
import { shareSession } from './tabs.js';
import { errorText, field, form, muted, notice } from './widgets.js';

/** @typedef {import('./api.js').Session} Session */

/** The server answers a lockout like a wrong password, so the page counts the different ones for itself. */
const lockoutThreshold = 10;

/** @param {HTMLElement} main @param {string} message Why the user is here, or "". @param {() => void} onLogin */
export function showLogin(main, message, onLogin) {
  const user = el('input', { required: true, autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false' });
  const password = passwordInput('current-password');
  const alert = el('div', { role: 'alert' }, message && notice('Warning', message));
  /** @type {Map<string, Set<string>>} */
  const failures = new Map();
  async function submit() {
    const name = user.value;
    const guess = password.value;
    render(alert);
    try {
      const { session, accountToChange } = await createSession(name, guess);
      if (accountToChange) return showRequiredChange(main, session, accountToChange, onLogin);
      storeSession(session);
      onLogin();
    } catch (error) {
      if (hasStatus(error, 401)) failures.set(name, new Set(failures.get(name)).add(guess));
      render(alert, notice('Critical', loginErrorText(error, failures.get(name)?.size ?? 0)));
      password.focus();
      password.select();
    }
  }
  const button = el('button', { class: 'primary' }, 'Log in');
  const hint = muted('Use an account of this Redfish server. Kubernetes credentials do not work here.');
  show(main, 'Log in', form(submit, hint, alert, field('User name', user), field('Password', password), button));
}

/** @param {unknown} error @param {number} failures */
function loginErrorText(error, failures) {
  if (hasStatus(error, 0)) return 'The server cannot be reached. Check your connection and try again.';
  if (hasStatus(error, 503)) return 'The server is temporarily unavailable. Try again in a few seconds.';
  if (!hasStatus(error, 401)) return errorText(error);
  return failures >= lockoutThreshold
    ? 'Too many failed logins. The account is locked for a minute; wait, then try again.'
    : 'The user name or password is wrong, or the account is locked or disabled.';
}

/** @param {string} user @param {string} password */
async function createSession(user, password) {
  const credentials = { UserName: user, Password: password };
  const response = await send('POST', `${root}/SessionService/Sessions`, { body: credentials });
  const body = await response.json();
  const session = { token: response.headers.get('X-Auth-Token') ?? '', uri: body['@odata.id'], user: body.UserName };
  const required = messagesOf(body).find((message) => message.MessageId.endsWith('.PasswordChangeRequired'));
  return { session, accountToChange: required?.MessageArgs[0] };
}

/** @param {HTMLElement} main @param {Session} session @param {string} account Its URI. @param {() => void} onLogin */
function showRequiredChange(main, session, account, onLogin) {
  function cancel() {
    send('DELETE', session.uri, { token: session.token }).catch(() => {}); // otherwise it expires
    showLogin(main, '', onLogin);
  }
  const intro = `The account “${session.user}” needs a new password before it can be used.`;
  showPasswordChange(main, session, { account, intro, cancel, onLogin });
}

/**
 * Lets a user who is logged in change the password.
 * @param {HTMLElement} main @param {Session} session @param {() => void} back
 */
export function showOwnPassword(main, session, back) {
  const intro = `This ends all other sessions of “${session.user}”. Programs that use the account need the new password too.`;
  function onChange() {
    shareSession();
    const content = [el('p', {}, 'You are logged in with your new password.'), el('button', {}, 'Back')];
    show(
      main,
      'Password changed',
      form(async () => back(), ...content),
    );
  }
  showPasswordChange(main, session, {
    account: accountUri(session.user),
    intro,
    cancel: back,
    onLogin: back,
    onChange,
  });
}

/** Resolves to "" unless the user's password is known to be set elsewhere. */
export async function whyUnchangeable() {
  try {
    const account = await readOwnAccount();
    if (!account) return 'Your password is set in the VM’s Secret, and can be changed only there.';
    return isEditable(account)
      ? ''
      : 'Your password is set in the server’s configuration, and can be changed only there.';
  } catch {
    return ''; // the server decides in any case
  }
}

/**
 * @param {HTMLElement} main @param {Session} session
 * @param {{account: string, intro: string, cancel: () => void, onLogin: () => void, onChange?: () => void}} options
 */
function showPasswordChange(main, { token, user }, { account, intro, cancel, onLogin, onChange = onLogin }) {
  const [password, repeated] = [passwordInput('new-password'), passwordInput('new-password')];
  const alert = el('div', { role: 'alert' });
  async function submit() {
    if (password.value !== repeated.value)
      return render(alert, notice('Critical', 'The passwords differ. Enter the same one in both fields.'));
    try {
      await send('PATCH', account, { token, body: { Password: password.value } });
    } catch (error) {
      if (hasStatus(error, 401)) return showLogin(main, sessionEndedText, onLogin);
      return render(alert, notice('Critical', errorText(error)));
    }
    storeSession(null); // the change has ended it
    try {
      storeSession((await createSession(user, password.value)).session);
      onChange();
    } catch {
      showLogin(main, 'Your password has been changed. Log in with the new one.', onLogin);
    }
  }
  const content = [
    muted(intro),
    alert,
    field('New password', password),
    field('Repeat the new password', repeated),
    el('button', { class: 'primary' }, 'Change password'),
    el('button', { type: 'button', onclick: cancel }, 'Cancel'),
  ];
  show(main, 'Change your password', form(submit, ...content));
}

/** @param {string} autocomplete */
function passwordInput(autocomplete) {
  return el('input', { type: 'password', required: true, autocomplete });
}

/** @param {HTMLElement} main @param {string} title @param {HTMLFormElement} content */
function show(main, title, content) {
  document.title = `${title} · KubeVirt Redfish`;
  main.replaceChildren(el('div', { class: 'card login stack' }, el('h1', {}, title), content));
  (content.querySelector('input') ?? content.querySelector('button'))?.focus();
}
