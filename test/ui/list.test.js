import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { eventually, openPage, startServer, user, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, focused, heading, link, row, unavailable } from './page.js';

/** @typedef {import('playwright-core').Page} Page */

/** More than the list reads with its first request. */
const workers = Array.from({ length: 510 }, (_, i) => virtualMachine(`cp3.worker-${i}`));
const fleet = [
  virtualMachine('cp1.bastion'),
  virtualMachine('cp1.node-0', { controlPlane: 'prod', running: true }),
  virtualMachine('cp1.node-1', { controlPlane: 'prod' }),
  ...['live', 'race', 'missed', 'polled'].map((name) => virtualMachine(`cp2.${name}`, { controlPlane: 'prod' })),
  ...workers,
];
/** @param {string} lateChassis */
const config = (lateChassis) => ({
  chassis: ['cp1', 'cp2', 'cp3', 'empty'].map((name) => ({ name, namespace: name })),
  authentication: {
    users: [
      user('admin', 'Administrator', '*'),
      user('tenant', 'Operator', 'cp2'),
      user('late', 'Operator', lateChassis),
    ],
  },
});
const server = await startServer({ fleet, config: config('empty') });
const [listUrl, streamUrl] = [/\/Systems\?/, /\/SSE$/];

/** @param {string} id */
async function powerOn(id) {
  await server.redfish('POST', `/redfish/v1/Systems/${id}/Actions/ComputerSystem.Reset`, { ResetType: 'On' });
  await eventually(async () =>
    assert.equal((await server.redfish('GET', `/redfish/v1/Systems/${id}`)).PowerState, 'On'),
  );
}

/** @param {Page} page @param {string} id @param {string | RegExp} name */
const cell = (page, id, name) =>
  row(page, id).getByRole('cell', { name, exact: true }).and(page.locator(':not(.phase)'));

/** The titles of groups and rows. @param {Page} page */
const titles = (page) => page.locator('tbody :is(.group, th[scope=row])').allTextContents();

/** Makes the page's timers of these lengths never fire. @param {Page} page @param {number} min @param {number} max */
const dropTimers = (page, min, max) =>
  page.addInitScript(
    ([min, max]) => {
      const original = window.setTimeout;
      const setTimeout = (/** @type {() => void} */ run, ms = 0) => (ms >= min && ms <= max ? 0 : original(run, ms));
      Object.assign(window, { setTimeout });
    },
    [min, max],
  );

/** Keeps the slow check from making up for a lost event. @param {Page} page */
const withoutSlowCheck = (page) => dropTimers(page, 8000, 60_000);

test('systems are grouped by control plane and paged, and a search covers every page', async (t) => {
  const page = await openPage(t, server, { user: 'admin' });
  await cell(page, 'cp1.node-0', 'On').waitFor();
  await cell(page, 'cp1.node-0', /^host-\d$/).waitFor();
  const shown = await titles(page);
  assert.deepEqual(shown.slice(0, 4), [
    'prod Control plane in namespace cp1 · 2 systems',
    'cp1.node-0',
    'cp1.node-1',
    'prod Control plane in namespace cp2 · 4 systems',
  ]);
  assert.deepEqual(shown.slice(8, 10), ['Other systems 511 systems', 'cp1.bastion']);
  assert.deepEqual([shown.length, shown.at(-1)], [3 + 50, 'cp3.worker-42']);
  await button(page, 'Next').click();
  await link(page, 'cp3.worker-59').waitFor();

  const { Node } = (await server.redfish('GET', '/redfish/v1/Systems/cp1.node-0')).Oem.KubeVirt;
  const searches = {
    'WORKER-99': ['cp3.worker-99'],
    'cp1 prod': ['cp1.node-0', 'cp1.node-1'],
    'cp1 off': ['cp1.node-1', 'cp1.bastion'],
    'cp1 on ok': ['cp1.node-0'], // not "bastion"
    [Node]: ['cp1.node-0'],
    critical: [],
  };
  for (const [query, ids] of Object.entries(searches)) {
    await page.getByRole('searchbox').fill(query);
    assert.deepEqual(await page.locator('tbody a').allTextContents(), ids, query);
  }
  await heading(page, 'No matching systems').waitFor();

  await page.getByRole('searchbox').fill('bastion');
  await link(page, 'cp1.bastion').click();
  await link(page, '← Systems').click();
  await page.getByText('1 of 517 systems').waitFor();
});

test('power, media and the set of systems are updated live, and the focus stays', async (t) => {
  const images = await serveImages(t);
  const page = await openPage(t, server, { user: 'tenant', prepare: withoutSlowCheck });
  await cell(page, 'cp2.live', 'Off').waitFor();
  await link(page, 'cp2.live').focus();

  await powerOn('cp2.live');
  await cell(page, 'cp2.live', 'On').waitFor();
  const insert = '/redfish/v1/Systems/cp2.live/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia';
  await server.redfish('POST', insert, { Image: `${images.url}/agent.iso` });
  await cell(page, 'cp2.live', 'agent.iso').waitFor();

  const vms = '/apis/kubevirt.io/v1/namespaces/cp2/virtualmachines';
  await server.kubernetes('POST', vms, virtualMachine('cp2.added', { controlPlane: 'prod' }));
  await link(page, 'cp2.added').waitFor();
  await server.kubernetes('PATCH', `${vms}/added`, { metadata: { labels: { 'vcp-cluster': 'test' } } });
  await page.getByText('test Control plane in namespace cp2').waitFor();
  await server.kubernetes('DELETE', `${vms}/added`);
  await link(page, 'cp2.added').waitFor({ state: 'detached' });
  assert.equal(await focused(page), 'cp2.live');
});

test('a change during a load is not lost', async (t) => {
  /** @param {Page} page */
  async function prepare(page) {
    await withoutSlowCheck(page);
    /** @param {import('playwright-core').Route} route */
    async function answerWithOldState(route) {
      const response = await route.fetch();
      await powerOn('cp2.race');
      await route.fulfill({ response });
    }
    await page.route(listUrl, answerWithOldState, { times: 1 });
  }
  const page = await openPage(t, server, { user: 'tenant', prepare });
  await cell(page, 'cp2.race', 'On').waitFor();
});

test('a lost stream is shown, and what it missed is read after the reconnect', async (t) => {
  const page = await openPage(t, server, { user: 'tenant', prepare: withoutSlowCheck });
  await page.getByText('Live', { exact: true }).waitFor();
  await cell(page, 'cp2.missed', 'Off').waitFor();
  const allowed = new EventTarget();
  const opening = once(allowed, 'open');
  await page.route(streamUrl, (route) => opening.then(() => route.continue()));
  const [reread, reconnect] = [page.waitForResponse(listUrl), page.waitForRequest(streamUrl)];
  const { Members } = await server.redfish('GET', '/redfish/v1/EventService/Subscriptions');
  // The streams of earlier tests may end meanwhile.
  await Promise.allSettled(Members.map((/** @type {any} */ stream) => server.redfish('DELETE', stream['@odata.id'])));
  await Promise.all([page.getByText('Not live').waitFor(), reread, reconnect]);

  await powerOn('cp2.missed');
  allowed.dispatchEvent(new Event('open'));
  await cell(page, 'cp2.missed', 'On').waitFor();
  await page.getByText('Live', { exact: true }).waitFor();
});

test('without a stream, the list is still refreshed', async (t) => {
  /** @param {Page} page */
  const prepare = (page) => Promise.all([page.clock.install(), page.route(streamUrl, (route) => unavailable(route))]);
  const page = await openPage(t, server, { user: 'tenant', prepare });
  await page.getByText('Not live').waitFor();
  await cell(page, 'cp2.polled', 'Off').waitFor();
  await powerOn('cp2.polled');
  await page.clock.fastForward(10_000);
  await cell(page, 'cp2.polled', 'On').waitFor();
});

test('a live list sets no timer to read again until something changes', async (t) => {
  /** @param {Page} page */
  const prepare = (page) =>
    page.addInitScript(() => {
      const original = window.setTimeout;
      const setTimeout = (/** @type {() => void} */ run, ms = 0) => {
        if (ms > 20_000) document.body.dataset.reloads = 'later'; // longer than the stream's watchdog
        return original(run, ms);
      };
      Object.assign(window, { setTimeout });
    });
  const quiet = await startServer({ fleet: [virtualMachine('cp1.idle')] });
  const page = await openPage(t, quiet, { user: 'admin', prepare });
  await page.getByText('Live', { exact: true }).waitFor();
  await cell(page, 'cp1.idle', 'Off').waitFor();
  assert.equal(await page.locator('body[data-reloads]').count(), 0);

  await quiet.redfish('POST', '/redfish/v1/Systems/cp1.idle/Actions/ComputerSystem.Reset', { ResetType: 'On' });
  await page.locator('body[data-reloads]').waitFor();
});

test('the list says that it is loading, has failed or is empty, and notices a new grant', async (t) => {
  const failure = new EventTarget();
  const failing = once(failure, 'fail');
  /** @param {Page} page */
  async function prepare(page) {
    await withoutSlowCheck(page);
    await page.route(listUrl, (route) => failing.then(() => unavailable(route)));
  }
  const page = await openPage(t, server, { user: 'late', prepare });
  await heading(page, 'Loading…').waitFor();
  failure.dispatchEvent(new Event('fail'));
  await heading(page, 'Cannot load the systems').waitFor();
  await button(page, 'Try again').focus();
  await page.unroute(listUrl);
  await page.keyboard.press('Enter');
  await heading(page, 'No systems').waitFor();

  server.configure(config('cp1'));
  await link(page, 'cp1.bastion').waitFor();

  await page.route(listUrl, (route) => route.abort());
  server.configure(config('cp2'));
  await alert(page, 'This page may be out of date').waitFor();
  assert.ok(await link(page, 'cp1.bastion').isVisible());
});
