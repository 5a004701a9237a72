// Measures the list of 10,000 systems, its idle requests and the size of the first load, and fails beyond their limits.
import { gzipSync } from 'node:zlib';
import { launchBrowser, logIn, newContext } from './browser.js';
import { runServer, virtualMachine } from './server.js';

const systems = 10_000;
/** These fill one page, so the baseline paints as many rows. */
const baselineSystems = 50;
const runs = 9;
const idleSeconds = 70;
const limits = { ratio: 2.5, firstLoadBytes: 150_000 };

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

/**
 * Loads the list with an empty browser cache.
 * @param {import('playwright-core').Page} page @param {string} url @param {number} count
 */
async function measure(page, url, count) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.clearBrowserCache');
  await devtools.detach();
  await page.goto('about:blank');
  await page.goto(`${url}/ui/`);
  await page.waitForFunction(() => 'stages' in window && 'media' in Object(window.stages), null, { polling: 200 });
  await page.getByText(`${count.toLocaleString('en')} systems`).waitFor();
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

/** Returns a page that is logged in, and the gzipped size of each file of the UI that it has loaded. @param {string} url */
async function openPage(url) {
  const page = await (await newContext(browser)).newPage();
  /** @type {Promise<number>[]} */
  const sizes = [];
  page.on('response', (response) => {
    if (response.url().includes('/ui/')) sizes.push(response.body().then((body) => gzipSync(body).length));
  });
  await page.goto(`${url}/ui/#/systems/none`); // not the list, so that the first run finds the server's cache cold
  await logIn(page, 'admin');
  await page.getByText('System not found').waitFor();
  page.removeAllListeners('response');
  await page.addInitScript(recordStages);
  return { page, sizes: await Promise.all(sizes) };
}

/** @param {string} label @param {number} value @param {number} limit */
function check(label, value, limit) {
  const isWithin = value <= limit;
  console.log(`${label}: ${value}, ${isWithin ? 'within' : 'BEYOND'} the limit of ${limit}`);
  if (!isWithin) process.exitCode = 1;
}

const median = (/** @type {number[]} */ values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const [server, baselineServer, browser] = await Promise.all([
  runServer({ fleet }),
  runServer({ fleet: fleet.slice(-baselineSystems) }),
  launchBrowser(),
]);
try {
  const { page, sizes } = await openPage(server.url);
  const baselinePage = (await openPage(baselineServer.url)).page;
  const results = [];
  for (let run = 0; run < runs; run++) {
    const baseline = (await measure(baselinePage, baselineServer.url, baselineSystems)).rows;
    results.push({ baseline, ...(await measure(page, server.url, systems)) });
  }
  const stages = {
    baseline: `baseline, ${baselineSystems} systems`,
    rows: 'first rows; all systems searchable',
    media: 'complete, with media',
    search: 'one search',
  };
  for (const [stage, label] of Object.entries(stages)) {
    const times = results.map((result) => Math.round(result[stage]));
    console.log(`${label}: median ${median(times)} ms, runs ${times.join(' ')}`);
  }
  const ratio = median(results.map(({ rows, baseline }) => rows / baseline));
  const bytes = sizes.reduce((sum, size) => sum + size);
  check('first rows, relative to the baseline', Number(ratio.toFixed(2)), limits.ratio);
  check(`gzipped bytes of the first load, in ${sizes.length} files`, bytes, limits.firstLoadBytes);
  check(`requests in ${idleSeconds} s without a change`, await countIdleRequests(page), 0);
} finally {
  await Promise.all([browser.close(), server.stop(), baselineServer.stop()]);
}
