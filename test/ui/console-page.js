// Drives the Screen and Serial tabs of both builds.
import assert from 'node:assert/strict';
import { eventually, openPage } from './harness.js';

/** @typedef {import('./harness.js').Page} Page */

export const builds = [
  { name: 'without the libraries', full: false, binary: process.env.KUBEVIRT_REDFISH },
  { name: 'with noVNC and xterm.js', full: true, binary: process.env.KUBEVIRT_REDFISH_FULL ?? '' },
];

/**
 * @param {import('node:test').TestContext} t
 * @param {import('./harness.js').Server} server
 * @param {string} path Such as "cp1.node-0/serial".
 * @param {{user?: string, prepare?: (page: Page) => Promise<unknown>}} options
 */
export function openConsole(t, server, path, { user = 'operator', prepare } = {}) {
  return openPage(t, server, { user, route: `#/systems/${path}`, prepare });
}

/** Waits for the console's status line. @param {Page} page @param {RegExp} pattern */
export function expectStatus(page, pattern) {
  return eventually(async () => assert.match(await page.locator('.console [role=status]').innerText(), pattern));
}

/** @param {Page} page */
export const serialInput = (page) => page.getByRole('textbox', { name: 'Serial console' });

/** Returns all of the plain text, or the rows that xterm.js shows. @param {Page} page */
export function serialText(page) {
  return page.locator('.console-stage').evaluate((stage) => {
    const rows = [...stage.querySelectorAll('.xterm-rows > div')].map((row) => row.textContent?.trimEnd());
    return rows.join('\n').replaceAll('\u00a0', ' ') || (stage.querySelector('textarea')?.value ?? '');
  });
}

/** @param {Page} page @param {RegExp} pattern */
export function expectSerial(page, pattern) {
  return eventually(async () => assert.match(await serialText(page), pattern));
}

/** Counts the screen's lines of text that have a bright pixel. The simulator's lines are 16 pixels high. @param {Page} page */
export function screenLines(page) {
  return page.locator('.console-stage').evaluate((stage) => {
    const picture = /** @type {HTMLImageElement | null} */ (stage.querySelector('canvas, img'));
    const [width, height] = [picture?.naturalWidth ?? picture?.width, picture?.naturalHeight ?? picture?.height];
    const context = width && height && new OffscreenCanvas(width, height).getContext('2d');
    if (!picture?.checkVisibility({ visibilityProperty: true }) || !context) return 0;
    context.drawImage(picture, 0, 0);
    const lines = Array.from({ length: height / 16 }, (_, line) => context.getImageData(0, line * 16, width, 16).data);
    return lines.filter((pixels) => pixels.some((value, index) => index % 4 === 1 && value > 128)).length;
  });
}
