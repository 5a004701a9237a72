import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually, logIn, openPage, startServer, virtualMachine } from './harness.js';
import { serveImages } from './images.js';
import { alert, button, card, confirm, link, row, unavailable } from './page.js';
import { Random } from './random.js';

const markup = '<img src=x onerror=alert(1)><i>&lt;';
const server = await startServer({ fleet: [virtualMachine('cp1.vm')], config: { system_id_convention: 'legacy' } });
const system = '/redfish/v1/Systems/cp1.vm';

/** Waits until scope shows the markup as text, and checks that it made no element. @param {import('playwright-core').Locator} scope */
async function assertText(scope) {
  await scope.getByText(markup).first().waitFor();
  assert.equal(await scope.page().locator('i, img[src=x]').count(), 0);
}

test('markup in names and messages stays text', async (t) => {
  const images = await serveImages(t);
  await server.redfish('PATCH', system, { AssetTag: markup });
  const vm = await server.kubernetes('GET', '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/vm');
  const involvedObject = {
    apiVersion: vm.apiVersion,
    kind: vm.kind,
    namespace: 'cp1',
    name: 'vm',
    uid: vm.metadata.uid,
  };
  const event = { apiVersion: 'v1', kind: 'Event', metadata: { name: 'markup' }, involvedObject, type: 'Warning' };
  await server.kubernetes('POST', '/api/v1/namespaces/cp1/events', { ...event, reason: 'Test', message: markup });
  await eventually(async () => {
    const { Members } = await server.redfish('GET', `${system}/LogServices/Events/Entries`);
    assert.ok(Members.some((/** @type {any} */ entry) => entry.Message === markup));
  });

  const page = await openPage(t, server, { route: `#/?q=${encodeURIComponent(markup)}` });
  // No account can have such a name, and the simulator sets no such condition, so these two responses are altered.
  await page.route('**/Sessions', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), UserName: markup } });
  });
  await page.route(`**${system}`, async (route) => {
    if (route.request().method() !== 'GET') return route.continue();
    const json = await (await route.fetch()).json();
    json.Status.Conditions = [{ Severity: 'Warning', Message: markup }];
    await route.fulfill({ json });
  });
  await logIn(page, 'operator');
  await assertText(page.getByRole('banner'));
  await assertText(page.getByRole('main')); // the search in the fragment

  await page.goto(`${server.url}/ui/#/systems/${markup}`);
  await page.getByText(/%3Cimg.* does not exist/).waitFor();

  await page.goto(`${server.url}/ui/#/systems/cp1.vm/${markup}`);
  await assertText(card(page, 'Summary'));
  await assertText(card(page, 'Activity'));
  await link(page, 'Logs').click();
  await assertText(card(page, 'Event log'));

  await page.route(/ComputerSystem\.Reset$/, (route) => unavailable(route, markup), { times: 1 });
  await confirm(page, 'Power on');
  await assertText(alert(page, 'Power on failed'));

  await link(page, 'Boot').click();
  await page.getByLabel('ISO URL').fill(`${images.url}/${markup}`);
  await button(page, 'Boot from ISO').click();
  await assertText(page.getByRole('dialog'));
  await button(page, 'Boot').click();
  await assertText(card(page, 'Virtual media'));
  await page.goto(`${server.url}/ui/#/`);
  await assertText(row(page, 'vm'));
  await page.unrouteAll({ behavior: 'wait' });
});

test('a random route makes no element, and no request outside the systems', async (t) => {
  const page = await openPage(t, server, { user: 'admin' });
  /** @type {string[]} */
  const requested = [];
  page.on('request', (request) => requested.push(request.url()));
  const random = new Random();
  const pieces = [...'/?&#%-9', 'cp1.vm', '../Bait', '..\\Bait', '%2e%2e%2fBait', 'constructor', markup];
  const starts = ['#', '#/systems/', '#/systems/cp1.vm/', '#/?q=', '#/?page=', '#/?sort='];
  const routes = Array.from({ length: 30 }, () => random.pick(starts) + random.text(pieces, 3));
  for (const route of routes) {
    const shown = await page.evaluate(async (hash) => {
      location.hash = hash;
      await new Promise(requestAnimationFrame);
      return document.querySelector('main')?.textContent && !document.querySelector('i, img[src=x]');
    }, route);
    assert.ok(shown, route);
  }
  assert.doesNotMatch(requested.join('\n'), /Bait/);
});
