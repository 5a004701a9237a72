// How a dialog asks for consent. risks.test.js checks that it does so for every risk.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { assertAccessible } from './accessibility.js';
import { eventually, openPage, startServer, virtualMachine } from './harness.js';
import { button } from './page.js';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('../../redfish/ui/static/redfish.js').Risk} Risk */

// Each is the only member of its control plane, so booting an ISO has three risks that need consent.
const names = ['one', 'two'];
const fleet = names.map((name) => virtualMachine(`cp1.${name}`, { controlPlane: name, running: true }));
const server = await startServer({ fleet });
const iso = `${server.url}/agent.iso`; // no test lets a request for it through

/** @param {string} name */
const uri = (name) => `/redfish/v1/Systems/cp1.${name}`;

/** @param {string} name @returns {Promise<Risk[]>} */
function risksToAccept(name) {
  return eventually(async () => {
    const { Risks, Member } = (await server.redfish('GET', uri(name))).Oem.KubeVirt;
    assert.equal(Member.Phase, 'Healthy');
    return Risks.filter((/** @type {Risk} */ risk) => risk.Consent && risk.Actions.includes('BootImage'));
  });
}

/** @param {Page} page @param {Risk} risk */
const noticeOf = (page, risk) => page.getByRole('dialog').locator('.notice', { hasText: risk.Message });

describe('consent', { concurrency: 2 }, () => {
  test('each risk contains its own box, and the optional box comes after all of them', async (t) => {
    const risks = await risksToAccept('one');
    assert.equal(risks.length, 3);
    const page = await openPage(t, server, { user: 'operator', route: '#/systems/cp1.one/boot' });
    await page.locator('input[type=url]').fill(iso);
    await button(page, 'Boot from ISO').click();
    const dialog = page.getByRole('dialog');
    await dialog.waitFor();
    for (const risk of risks) {
      const notice = noticeOf(page, risk);
      assert.deepEqual(await notice.locator('label').allInnerTexts(), ['I accept']);
      assert.equal(await notice.getByRole('checkbox', { name: `I accept the risk: ${risk.Consent}` }).count(), 1);
    }
    assert.doesNotMatch(await dialog.innerText(), /Overwrite any data/);
    const areRequired = await dialog
      .getByRole('checkbox')
      .evaluateAll((boxes) => boxes.map((box) => box.hasAttribute('required')));
    assert.deepEqual(areRequired, [true, true, true, false]);
    await assertAccessible(page);
  });

  test('systems that share a risk share its box, and the risk names them', async (t) => {
    const [risks] = await Promise.all(names.map(risksToAccept));
    const page = await openPage(t, server, { user: 'operator' });
    await page.getByRole('checkbox', { name: 'Select all on this page' }).check();
    await button(page, 'Boot from ISO').click();
    await page.keyboard.type(`${iso}\n`);
    await page.getByRole('dialog', { name: 'Boot 2 systems' }).waitFor();
    for (const risk of risks) {
      assert.match(await noticeOf(page, risk).innerText(), /^cp1.one, cp1.two: /);
      assert.equal(await noticeOf(page, risk).getByRole('checkbox').count(), 1);
    }
  });
});
