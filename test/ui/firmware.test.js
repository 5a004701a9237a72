// The Boot tab and the Inventory tab agree about Secure Boot.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { openPage, startServer, virtualMachine } from './harness.js';
import { card, confirm, link, power } from './page.js';

const cases = {
  persistent: { efi: { secureBoot: true, persistent: true }, turn: 'off', shown: 'on, although it is set to off' },
  disabled: { efi: { secureBoot: true }, turn: 'off', shown: 'on, and will be off from the next start' },
  enabled: { efi: { secureBoot: false }, turn: 'on', shown: 'off, and will be on from the next start' },
};
const fleet = Object.entries(cases).map(([name, { efi }]) => {
  const vm = virtualMachine(`cp1.${name}`, { running: true });
  Object.assign(vm.spec.template.spec.domain, { features: { smm: {} }, firmware: { bootloader: { efi } } });
  return vm;
});
const server = await startServer({ fleet });

describe('Secure Boot of a running VM', { concurrency: 2 }, () => {
  for (const [name, { turn, shown }] of Object.entries(cases)) {
    test(`is ${shown}`, async (t) => {
      const page = await openPage(t, server, { user: 'operator', route: `#/systems/cp1.${name}/boot` });
      await power(page, 'On').waitFor();
      await confirm(page, `Turn Secure Boot ${turn}`);
      await card(page, 'Firmware').getByText(`Secure Boot is ${shown}.`).waitFor();
      await link(page, 'Inventory').click();
      assert.equal((await page.locator('dt:text-is("Secure Boot") + dd').innerText()).toLowerCase(), shown);
    });
  }
});
