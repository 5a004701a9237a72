// Measures the list of 10,000 systems, its idle requests and the size of the first load, and fails beyond their limits.
import { gzipSync } from 'node:zlib';
import { launchBrowser, logIn, newContext } from './browser.js';
import { runServer, virtualMachine } from './server.js';

const systems = 10_000;
const runs = 5;
const idleSeconds = 70;
const limits = { usableMs: 750, firstLoadBytes: 150_000 };

/** Nine in ten systems belong to a control plane of three. */
const fleet = Array.from({ length: systems }, (_, i) => {
  const controlPlane = i < 0.9 * systems ? `plane-${Math.floor(i / 3)}` : undefined;
  return virtualMachine(`cp${1 + (Math.floor(i / 3) % 2)}.vm-${i}`, { controlPlane, running: i % 10 === 0 });
});

/** Runs in the page. Notes when each stage is first painted, in milliseconds since the navigation. */
function recordStages() {
  const stages = /** @type {Record<string, number>} */ ({});
  Object.assign(window, { stages });
  requestAnimationFrame(function check() {
    const text = document.querySelector('.systems')?.textContent;
    if (text) stages.rows ??= performance.now();
    if (text && !text.includes('…')) stages.media = performance.now();
    else requestAnimationFrame(check);
  });
}

/** Loads the list with an empty browser cache. @param {import('playwright-core').Page} page @param {string} url */
async function measure(page, url) {
  await page.goto('about:blank');
  await page.goto(url);
  await page.waitForFunction(() => 'stages' in window && 'media' in Object(window.stages), null, { polling: 200 });
  await page.getByText('10,000 systems').waitFor();
  return page.evaluate(async () => {
    const input = /** @type {HTMLInputElement} */ (document.querySelector('input'));
    const started = performance.now();
    input.value = 'vm-9999';
    input.dispatchEvent(new Event('input'));
    await new Promise(requestAnimationFrame);
    if (document.querySelector('tbody a')?.textContent !== 'cp2.vm-9999') throw new Error('the search has failed');
    return { ...Object(window).stages, search: performance.now() - started };
  });
}

/** Counts the requests of the open list while nothing changes. @param {import('playwright-core').Page} page */
async function countIdleRequests(page) {
  await page.waitForTimeout(1000); // for the details of the row that the search has found
  let requests = 0;
  page.on('request', () => requests++);
  await page.waitForTimeout(idleSeconds * 1000);
  return requests;
}

const [server, browser] = await Promise.all([runServer({ fleet }), launchBrowser()]);
try {
  const page = await (await newContext(browser)).newPage();
  /** @type {Promise<number>[]} */
  const sizes = [];
  page.on('response', (response) => {
    if (response.url().includes('/ui/')) sizes.push(response.body().then((body) => gzipSync(body).length));
  });
  await page.goto(`${server.url}/ui/#/systems/none`); // not the list, so that the first run finds the server's cache cold
  await logIn(page, 'admin');
  await page.getByText('System not found').waitFor();
  page.removeAllListeners('response');
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size);

  const devtools = await page.context().newCDPSession(page);
  await page.addInitScript(recordStages);
  const results = [];
  for (let run = 0; run < runs; run++) {
    await devtools.send('Network.clearBrowserCache');
    results.push(await measure(page, `${server.url}/ui/`));
  }
  const median = (/** @type {number[]} */ values) => values.toSorted((a, b) => a - b)[values.length >> 1];
  const stages = { rows: 'first rows; all systems searchable', media: 'complete, with media', search: 'one search' };
  for (const [stage, label] of Object.entries(stages)) {
    const times = results.map((result) => Math.round(result[stage]));
    console.log(`${label}: median ${median(times)} ms, runs ${times.join(' ')}`);
  }
  console.log(`first load: ${bytes} bytes gzipped, in ${sizes.length} files`);
  const idleRequests = await countIdleRequests(page);
  console.log(`requests in ${idleSeconds} s without a change: ${idleRequests}`);
  const isFast = median(results.map(({ rows }) => rows)) <= limits.usableMs;
  const isWithin = isFast && bytes <= limits.firstLoadBytes && idleRequests === 0;
  console.log(`${isWithin ? 'within' : 'BEYOND'} the limits: ${limits.usableMs} ms, ${limits.firstLoadBytes} bytes`);
  if (!isWithin) process.exitCode = 1;
} finally {
  await Promise.all([browser.close(), server.stop()]);
}
