import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, startServer } from './harness.js';
import { card } from './page.js';

const server = await startServer();

test('stored audit entries are put into words, and unknown ones are shown as they are', async (t) => {
  const system = '/redfish/v1/Systems/cp1.node-1';
  const texts = {
    [`POST ${system}/Actions/ComputerSystem.Reset reset="GracefulShutdown"`]: 'Shut down',
    [`GET ${system}/Oem/KubeVirt/SerialConsole`]: 'Open the serial console',
    [`GET ${system}/Oem/KubeVirt/GraphicalConsole closed="Gone."`]: 'Close the screen. Gone.',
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
