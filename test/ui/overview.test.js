// What a user sees without asking for it: the state of a system, but not its screen.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { button, card, link, row } from './page.js';

const fleet = [
  ...[0, 1, 2].map((i) => virtualMachine(`cp1.prod-${i}`, { controlPlane: 'prod', running: i < 2 })),
  virtualMachine('cp1.watched', { running: true }),
];
const server = await startServer({ fleet });

/** @param {string} name */
const uri = (name) => `/redfish/v1/Systems/cp1.${name}`;

/** @param {import('playwright-core').Locator} scope */
async function stateWords(scope) {
  return (await scope.innerText()).match(/\b(On|Off|OK|Healthy|Running|Stopped)\b/g);
}

describe('the state of a system', { concurrency: 2 }, () => {
  test('no word repeats the power state, and a health of OK is not shown', async (t) => {
    await eventually(async () => {
      const { Member } = (await server.redfish('GET', uri('prod-0'))).Oem.KubeVirt;
      assert.equal(Member.HealthyMembers, 2);
    });
    const page = await openPage(t, server, { user: 'viewer' });
    for (const [id, words] of Object.entries({ 'cp1.prod-0': ['On', 'Healthy'], 'cp1.prod-2': ['Off'] })) {
      await row(page, 'cp1.prod-0').getByText('Healthy').waitFor();
      await row(page, id).getByText('…').first().waitFor({ state: 'detached' });
      assert.deepEqual(await stateWords(row(page, id)), words);
      assert.equal(await button(page, 'Health').count(), 0);
      await link(page, id).click();
      await card(page, 'Summary').waitFor();
      assert.deepEqual(await stateWords(page.getByRole('main')), words);
      await link(page, '← Systems').click();
    }
  });

  test('a health other than OK, and a status that adds to the power state, are shown', async (t) => {
    const system = await server.redfish('GET', uri('prod-2'));
    system.Status.Health = 'Warning';
    system.Oem.KubeVirt.PrintableStatus = 'ErrorUnschedulable';
    const prepare = (/** @type {import('playwright-core').Page} */ page) =>
      page.route(`**${uri('prod-2')}`, (route) => route.fulfill({ json: system }));
    const page = await openPage(t, server, { user: 'viewer', route: '#/systems/cp1.prod-2', prepare });
    await page.getByRole('status', { name: 'State' }).getByText('Health Warning').waitFor();
    await card(page, 'Summary').getByText('ErrorUnschedulable').waitFor();
  });
});

test('the Overview opens the screen only on request, and the audit log records that', async (t) => {
  const page = await openPage(t, server, { user: 'operator' });
  await row(page, 'cp1.watched').getByText('On', { exact: true }).waitFor();
  let sockets = 0;
  page.on('websocket', () => sockets++);
  await link(page, 'cp1.watched').click();
  await card(page, 'Network').waitFor();
  await link(page, 'Logs').click();
  await card(page, 'Audit log').waitFor();
  assert.equal(sockets, 0);
  assert.equal(await card(page, 'Audit log').getByRole('row').count(), 0);

  await link(page, 'Overview').click();
  await button(page, 'Show preview').click();
  await link(page, 'Open the screen').waitFor();
  await button(page, 'Hide preview').click();
  await link(page, 'Open the screen').waitFor({ state: 'hidden' });
  await eventually(async () => {
    const { Members } = await server.redfish('GET', '/redfish/v1/Managers/cp1.watched/LogServices/Audit/Entries');
    assert.equal(Members.length, 2);
  });
  await link(page, 'Logs').click();
  for (const name of [/operator Open the screen \(view only\)/, /operator Close the screen \(view only\)/]) {
    await card(page, 'Audit log').getByRole('row', { name }).waitFor();
  }
  assert.equal(sockets, 1);
});
