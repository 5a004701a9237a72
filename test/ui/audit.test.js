import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expectSerial, expectStatus, openConsole } from './console-page.js';
import { openPage, startServer } from './harness.js';
import { card, link } from './page.js';

const server = await startServer();

test('stored audit entries are put into words, and unknown ones are shown as they are', async (t) => {
  const system = '/redfish/v1/Systems/cp1.node-1';
  const texts = {
    [`POST ${system}/Actions/ComputerSystem.Reset reset="GracefulShutdown"`]: 'Shut down',
    [`GET ${system}/Oem/KubeVirt/SerialConsole`]: 'Open the serial console',
    [`GET ${system}/Oem/KubeVirt/GraphicalConsole closed="Gone."`]: 'Close the screen. Gone.',
    [`GET ${system}/Oem/KubeVirt/GraphicalConsole openSince="2026-01-02T03:04:05Z"`]: 'Keep the screen open',
    [`PATCH ${system} properties="Boot" override="Once" target="Cd"`]: 'Set boot override to Once, boot device to CD',
    [`PATCH ${system} assetTag="<i>\\" uefi=\\"true"`]: 'Set asset tag to “<i>" uefi="true”',
    [`POST ${system}/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia`]: 'Insert an ISO into the CD',
    [`POST ${system}/VirtualMedia/USBStick/Actions/VirtualMedia.InsertMedia`]: 'Insert a disk image into the USB stick',
    'POST /unknown': 'POST /unknown',
  };
  const { apiVersion, kind, metadata } = await server.kubernetes(
    'GET',
    '/apis/kubevirt.io/v1/namespaces/cp1/virtualmachines/node-1',
  );
  for (const [i, request] of Object.keys(texts).entries()) {
    const entry = { v: 1, at: new Date(Date.now() - 1000 * i), request, status: 204, user: 'ann' };
    await server.kubernetes('POST', '/api/v1/namespaces/cp1/events', {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: `entry-${i}`, annotations: { 'kubevirt-redfish.io/audit': JSON.stringify(entry) } },
      involvedObject: { apiVersion, kind, namespace: 'cp1', name: 'node-1', uid: metadata.uid },
      reportingComponent: 'kubevirt-redfish',
    });
  }
  await assert.rejects(server.redfish('POST', `${system}/Actions/ComputerSystem.Reset`, { ResetType: 'Pause' }));
  const page = await openPage(t, server, { user: 'admin', route: '#/systems/cp1.node-1/logs' });
  for (const name of [...Object.values(texts).map((text) => `ann ${text} Accepted`), 'admin Pause Refused (409)']) {
    await card(page, 'Audit log').getByRole('row', { name }).waitFor();
  }
});

/** @param {import('./harness.js').Page} page @param {string | RegExp} name */
const entry = (page, name) => card(page, 'Audit log').getByRole('row', { name });

test('a request that has changed nothing says so, and names that are hidden are explained', async (t) => {
  const system = '/redfish/v1/Systems/cp1.node-2';
  await server.redfish('POST', `${system}/Actions/ComputerSystem.Reset`, { ResetType: 'ForceOff' });
  await server.redfish('PATCH', system, { AssetTag: 'a' });
  await server.redfish('PATCH', system, { AssetTag: 'a' });
  const route = '#/systems/cp1.node-2/logs';
  const explanation = 'The names of other users are hidden.';

  const admin = await openPage(t, server, { user: 'admin', route });
  await entry(admin, 'admin Force off Changed nothing').waitFor();
  await entry(admin, 'admin Set asset tag to “a” Accepted').waitFor();
  await entry(admin, 'admin Set asset tag to “a” Changed nothing').waitFor();
  assert.equal(await admin.getByText(explanation).count(), 0);

  const operator = await openPage(t, server, { user: 'operator', route });
  await entry(operator, 'Hidden Force off').waitFor();
  await operator.getByText(explanation).waitFor();
});

test('switching between the consoles pushes no older entry out of the log', async (t) => {
  const page = await openConsole(t, server, 'cp1.node-0/screen');
  const switches = 10;
  for (let i = 0; i < switches; i++) {
    await page.locator('.console[data-kind=screen]').waitFor();
    await expectStatus(page, /^Connected/);
    await link(page, 'Serial').click();
    await expectSerial(page, /guest login:/);
    await expectStatus(page, /^Connected/);
    await link(page, i < switches - 1 ? 'Screen' : 'Logs').click();
  }
  for (const action of ['Open the screen', 'Open the serial console', 'Read the serial console’s earlier output']) {
    await entry(page, `operator ${action}`)
      .nth(switches - 1)
      .waitFor();
  }
});
