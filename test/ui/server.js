// Runs `kubevirt-redfish serve --simulate` on free loopback ports.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

/**
 * @typedef {object} Options
 * @property {string} [binary] Default: $KUBEVIRT_REDFISH.
 * @property {object[]} [fleet] Kubernetes objects. Default: the simulator's cp1.node-0 (on), node-1 and node-2 (off).
 * @property {object} [config] Top-level keys that replace those of defaultConfig.
 */
/** @typedef {Awaited<ReturnType<typeof runServer>>} Server */

/** The password of every user. */
export const password = 'correct horse';
/** Its hash at bcrypt's lowest cost, which keeps logins fast. */
const hash = '$2a$04$JgLE6/6oTyVPSueYz0ZHvuhW4xTomlNHPHmedIj4Gt.nX7OzV/jlK';

/** @param {string} username @param {string} role @param {string[]} chassis */
export const user = (username, role, ...chassis) => ({ username, password: { hash }, role, chassis });

const defaultConfig = {
  system_id_convention: 'enhanced',
  chassis: ['cp1', 'cp2'].map((name) => ({ name, namespace: name })),
  authentication: {
    users: [
      user('admin', 'Administrator', '*'),
      user('operator', 'Operator', 'cp1'),
      user('viewer', 'ReadOnly', 'cp1'),
      user('tenant', 'Operator', 'cp2'),
    ],
  },
  console: { enabled: true },
};

/**
 * Returns a small VM that has an operating system on its disk.
 * @param {string} id NAMESPACE.NAME
 * @param {{running?: boolean, controlPlane?: string, guest?: Record<string, string>}} options
 *   `guest` holds the simulator's annotations, without their prefix.
 */
export function virtualMachine(id, { running = false, controlPlane, guest = {} } = {}) {
  const [namespace, name] = id.split('.');
  const annotations = Object.entries(guest).map(([key, value]) => [`guest.kubevirt-redfish.io/${key}`, value]);
  const devices = {
    disks: [{ name: 'root', bootOrder: 1, disk: { bus: 'virtio' } }],
    interfaces: [{ name: 'default', masquerade: {}, macAddress: '02:00:00:00:00:01' }],
  };
  const spec = {
    domain: { cpu: { cores: 4 }, memory: { guest: '8Gi' }, devices },
    networks: [{ name: 'default', pod: {} }],
    volumes: [{ name: 'root', containerDisk: { image: 'images.example.com/os' } }],
  };
  return {
    apiVersion: 'kubevirt.io/v1',
    kind: 'VirtualMachine',
    metadata: { namespace, name, labels: { 'vcp-cluster': controlPlane } },
    spec: {
      runStrategy: running ? 'Always' : 'Halted',
      template: { metadata: { annotations: Object.fromEntries(annotations) }, spec },
    },
  };
}

/** Resolves when the server is ready. @param {Options} options */
export async function runServer({ binary = process.env.KUBEVIRT_REDFISH, fleet, config }) {
  if (!binary) throw new Error('KUBEVIRT_REDFISH must name the binary; make test-ui sets it');
  const dir = mkdtempSync(join(tmpdir(), 'kubevirt-redfish-ui-'));
  /** Replaces the configuration file, which the server then reloads. @param {object} [keys] */
  const configure = (keys) => {
    writeFileSync(join(dir, 'next'), JSON.stringify({ ...defaultConfig, ...keys }));
    renameSync(join(dir, 'next'), join(dir, 'config.yaml'));
  };
  configure(config);
  if (fleet) writeFileSync(join(dir, 'fleet.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items: fleet }));
  const args = ['serve', fleet ? '--simulate=fleet.json' : '--simulate', '--config=config.yaml'];
  args.push('--listen=127.0.0.1:0', '--metrics-listen=127.0.0.1:0', '--kubeconfig-out=kubeconfig');
  const child = spawn(binary, args, { cwd: dir, env: { HOME: dir }, stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(child, 'close');
  process.once('exit', () => child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  const failure = exited.then(() => Promise.reject(new Error(`the server has exited:\n${log}`)));
  const url = await waitUntilReady(() => log, failure);
  const kubeconfig = readFileSync(join(dir, 'kubeconfig'), 'utf8');
  const [cluster, token] = ['server', 'token'].map((key) => kubeconfig.match(`${key}: (\\S+)`)?.[1]);
  return {
    url,
    configure,
    log: () => log,
    /** Sends a Redfish request as admin. @param {string} method @param {string} path @param {unknown} [body] */
    redfish: (method, path, body) => call(method, url + path, `Basic ${btoa(`admin:${password}`)}`, body),
    /** Calls the simulated Kubernetes API; PATCH is a merge patch. @param {string} method @param {string} path @param {unknown} [body] */
    kubernetes: (method, path, body) => call(method, cluster + path, `Bearer ${token}`, body),
    /** Runs a command in namespace cp1, as admin. @param {string[]} args */
    async command(args) {
      const env = { HOME: dir, KUBECONFIG: join(dir, 'kubeconfig'), KUBEVIRT_REDFISH_PASSWORD: password };
      const access = ['--namespace=cp1', '--timeout=2m', `--bmc-url=${url}`, '--insecure', '--username=admin'];
      const command = spawn(binary, [...args, ...access], { env, stdio: ['ignore', 'pipe', 'pipe'] });
      const [out, errors, [status]] = await Promise.all([
        text(command.stdout),
        text(command.stderr),
        once(command, 'close'),
      ]);
      return { status, output: out + errors };
    },
    async stop() {
      child.kill('SIGKILL');
      await exited;
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

/** Returns the server's URL. @param {() => string} log @param {Promise<never>} failure */
async function waitUntilReady(log, failure) {
  for (;;) {
    await Promise.race([failure, setTimeout(20)]);
    const [address, metrics] =
      log()
        .match(/"?msg"?[=:]"?serving\b.*/)?.[0]
        .match(/127\.0\.0\.1:\d+/g) ?? [];
    if (metrics && (await fetch(`http://${metrics}/readyz`)).ok) return `https://${address}`;
  }
}

/**
 * Resolves to the parsed response, and rejects unless its status is 2xx.
 * @param {string} method @param {string} url @param {string} authorization @param {unknown} body
 * @returns {Promise<any>}
 */
async function call(method, url, authorization, body) {
  const isMergePatch = method === 'PATCH' && !url.includes('/redfish/v1/');
  const headers = { authorization, 'content-type': isMergePatch ? 'application/merge-patch+json' : 'application/json' };
  const sent = request(url, { method, headers, rejectUnauthorized: false }).end(JSON.stringify(body));
  const [response] = await once(sent, 'response');
  const content = await text(response);
  if (response.statusCode >= 300) throw new Error(`${method} ${url}: ${response.statusCode} ${content}`);
  return content ? JSON.parse(content) : null;
}
