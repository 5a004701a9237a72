// Starts Chromium: the one that $CHROMIUM names, or the first on PATH.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';
import { password } from './server.js';

/** Only a failing test waits this long. */
export const timeoutMs = 60_000;

/** The headless shell has the same engine but no window, which saves a third of a test's CPU time. */
const programs = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

/** This list replaces Playwright's own. */
const disabledFeatures = [
  // These use the network.
  'MediaRouter,OptimizationHints,NetworkTimeServiceQuerying,PreconnectToSearch,AimEnabled',
  // These delay input after a navigation, or start processes that cost a third of a test's CPU time.
  'PaintHolding,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,SpareRendererForSitePerProcess',
];

export function launchBrowser() {
  const executablePath =
    process.env.CHROMIUM ||
    (process.env.PATH ?? '')
      .split(delimiter)
      .flatMap((dir) => programs.map((name) => join(dir, name)))
      .find(existsSync);
  if (!executablePath) throw new Error('Chromium was not found: install it, or set CHROMIUM to its path');
  const args = ['--disable-gpu', '--disable-quic', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];
  return chromium.launch({ executablePath, args: [...args, `--disable-features=${disabledFeatures}`] });
}

/** Returns a new profile, which accepts the server's generated certificate. @param {import('playwright-core').Browser} browser */
export async function newContext(browser) {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, locale: 'en-US', timezoneId: 'UTC' });
  context.setDefaultTimeout(timeoutMs);
  return context;
}

/** Submits the login form. @param {import('playwright-core').Page} page @param {string} user */
export async function logIn(page, user, secret = password) {
  await page.getByLabel('User name').fill(user);
  await page.getByLabel('Password', { exact: true }).fill(secret);
  await page.keyboard.press('Enter');
}
