// Takes the manual's pictures from the running product, and writes them to the directory in the first argument.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { launchBrowser, logIn, newContext } from './browser.js';
import { runServer, virtualMachine } from './server.js';

const directory = process.argv[2];
if (!directory) throw new Error('usage: screenshots.js DIRECTORY');

/** @param {number} index */
function node(index) {
  const name = `node-${index}`;
  const labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/arch': 'amd64', 'kubevirt.io/schedulable': 'true' };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, labels } };
}

/** @param {string} name @param {number} index */
function sampleVM(name, index) {
  const isMember = name.startsWith('prod-');
  const vm = virtualMachine(`cp1.${name}`, isMember ? { controlPlane: 'prod', running: true } : {});
  const { spec } = vm.spec.template;
  spec.domain.devices.interfaces[0].macAddress = `02:00:00:c1:00:0${index}`;
  Object.assign(spec, {
    nodeSelector: { 'kubernetes.io/hostname': `node-${1 + (index % 3)}` },
    volumes: [{ name: 'root', dataVolume: { name } }],
  });
  const source = isMember ? { http: { url: 'http://images.example.com/os.qcow2' } } : { blank: {} };
  const storage = { resources: { requests: { storage: '120Gi' } } };
  Object.assign(vm.spec, { dataVolumeTemplates: [{ metadata: { name }, spec: { source, storage } }] });
  return vm;
}

const fleet = [...[1, 2, 3].map(node), ...['prod-0', 'prod-1', 'prod-2', 'vm-1'].map(sampleVM)];
const isoServer = createServer((_, response) => response.end('GUEST-CONTENT installer after=5s then=reboot\n'));
const [server, browser] = await Promise.all([
  runServer({ binary: process.env.KUBEVIRT_REDFISH_FULL, fleet }),
  launchBrowser(),
  once(isoServer.listen(0, '127.0.0.1'), 'listening'),
]);
try {
  const page = await (await newContext(browser)).newPage();
  await page.setViewportSize({ width: 1100, height: 485 });
  await page.goto(`${server.url}/ui/`);
  await logIn(page, 'admin');
  await page.getByText('3 of 3').waitFor();
  await page.screenshot({ path: join(directory, 'control-plane.png') });

  await page.goto(`${server.url}/ui/#/systems/cp1.vm-1/serial`);
  const { port } = /** @type {import('node:net').AddressInfo} */ (isoServer.address());
  const boot = await server.command(['boot', 'vm/vm-1', `--iso=http://127.0.0.1:${port}/installer.iso`]);
  if (boot.status !== 0) throw new Error(boot.output);
  await page.getByText('login:').waitFor();
  await page.getByRole('button', { name: 'Shut down' }).waitFor();
  await page.screenshot({ path: join(directory, 'console.png') });
} finally {
  isoServer.close();
  await Promise.all([browser.close(), server.stop()]);
}
