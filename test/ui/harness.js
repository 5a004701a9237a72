// Runs the real binary with the simulator, and Chromium against it. Importing this file registers the cleanup.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { launchBrowser, logIn, newContext, timeoutMs } from './browser.js';
import { accountMenu } from './page.js';
import { runServer } from './server.js';

export { logIn } from './browser.js';
export { password, user, virtualMachine } from './server.js';

/** @typedef {import('./server.js').Server} Server */
/** @typedef {import('playwright-core').Page} Page */

const browser = launchBrowser();
/** @type {Server[]} */
const servers = [];

after(() => Promise.all([browser.then((b) => b.close()), ...servers.map((server) => server.stop())]));

/** Starts a server that runs until the tests of the file have ended. @param {import('./server.js').Options} options */
export async function startServer(options = {}) {
  const server = await runServer(options);
  servers.push(server);
  return server;
}

/**
 * Opens the UI in a new browser profile, and logs in if `user` is set. The test fails on a CSP violation, an uncaught
 * error, a JavaScript dialog, a request to another host, or a session token in a URL.
 * @param {import('node:test').TestContext} t
 * @param {Server} server
 * @param {{user?: string, route?: string, prepare?: (page: Page) => Promise<unknown>}} options
 *   `route` is a fragment such as "#/systems/cp1.node-0/serial". `prepare` runs before the page is loaded.
 */
export async function openPage(t, server, { user, route = '', prepare } = {}) {
  const context = await newContext(await browser);
  const page = await context.newPage();
  const problems = await watchForProblems(page, server);
  t.after(async () => {
    await context.close();
    assert.deepEqual(problems(), []);
  });
  await prepare?.(page);
  await page.goto(`${server.url}/ui/${route}`);
  if (user) {
    await logIn(page, user);
    await accountMenu(page).waitFor();
  }
  return page;
}

/** @param {Page} page @param {Server} server */
async function watchForProblems(page, server) {
  const [problems, urls, tokens] = /** @type {string[][]} */ ([[], [], []]);
  page.on('pageerror', (error) => problems.push(`uncaught error: ${error.stack}`));
  page.on('dialog', (dialog) => problems.push(`dialog: ${dialog.message()}`) && dialog.dismiss());
  page.on('request', (request) => urls.push(request.url()));
  page.on('websocket', (socket) => urls.push(socket.url()));
  page.on('framenavigated', (frame) => urls.push(frame.url()));
  page.on('response', (response) => tokens.push(response.headers()['x-auth-token']));
  await page.addInitScript(() =>
    document.addEventListener('securitypolicyviolation', (event) => {
      throw new Error(`CSP violation: ${event.violatedDirective} by ${event.blockedURI} in ${event.sourceFile}`);
    }),
  );
  const isForeign = (/** @type {string} */ url) => ![new URL(server.url).host, ''].includes(new URL(url).host);
  return () => [
    ...problems,
    ...urls.filter(isForeign).map((url) => `request to another host: ${url}`),
    ...urls.filter((url) => tokens.some((token) => token && url.includes(token))).map((url) => `token in ${url}`),
  ];
}

/** Repeats check until it no longer throws. @template T @param {() => Promise<T>} check */
export async function eventually(check) {
  for (const deadline = Date.now() + timeoutMs; ; await new Promise((resolve) => setTimeout(resolve, 50))) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}
