// Puts audit entries into words. Their first two MessageArgs are `METHOD PATH key="value"…` and the status code.
import { resets } from './power.js';

/** @typedef {Record<string, string | undefined>} Details */

/** @type {Record<string, string>} */
const names = {
  Cd: 'CD',
  Hdd: 'disk',
  Pxe: 'network (PXE)',
  USBStick: 'USB stick',
  SerialConsole: 'serial console',
  GraphicalConsole: 'screen',
  Screenshot: 'screen (view only)',
  true: 'on',
  false: 'off',
};
/** @type {Record<string, string>} */
const settings = {
  target: 'boot device',
  override: 'boot override',
  next: 'next boot option',
  order: 'boot order',
  httpBootUri: 'HTTP boot server',
  secureBoot: 'Secure Boot',
  assetTag: 'asset tag',
  indicatorActive: 'indicator',
};
/** @type {Record<string, string>} */
const failures = { 400: 'Invalid', 401: 'Denied', 403: 'Denied', 409: 'Refused', 412: 'Refused' };

/** @param {string} value */
const named = (value) => (Object.hasOwn(names, value) ? names[value] : value);
/** @param {Details} details @param {string} device As `names` has it. */
function image({ image: source }, device = names.Cd) {
  const [article, noun] = device === names.Cd ? ['an', 'ISO'] : ['a', 'disk image'];
  if (source?.startsWith('upload:')) return `an uploaded ${noun}`;
  return source ? `${article} ${noun} from ${source}` : `${article} ${noun}`;
}

/** The first pattern that matches "METHOD PATH" applies. @type {[RegExp, (details: Details, name: string) => string][]} */
const phrases = [
  [
    /ComputerSystem\.Reset$/,
    ({ reset }) => resets.find(({ type }) => type === reset)?.label ?? reset ?? 'Power action',
  ],
  [/Manager\.Reset$/, () => 'Reset the BMC'],
  [
    /BootImage$/,
    (details) =>
      details.dryRun === 'true'
        ? `Check ${image(details)}, without booting it`
        : `Boot ${image(details)}${details.overwriteData === 'true' ? ', accepting that data may be overwritten' : ''}`,
  ],
  [/^DELETE .*\/TaskMonitors\//, () => 'Cancel a task'],
  [
    /(\w+)\/Actions\/VirtualMedia\.InsertMedia$/,
    (details, device) => `Insert ${image(details, device)} into the ${device}`,
  ],
  [/(\w+)\/Actions\/VirtualMedia\.EjectMedia$/, (_, device) => `Eject the ${device}`],
  [/SerialConsole\/History$/, () => 'Read the serial console’s earlier output'],
  [/Oem\/KubeVirt\/(\w+)$/, consoleText],
  [/^PATCH /, settingsText],
];

/** @param {Details} details @param {string} kind */
function consoleText({ closed, openSince }, kind) {
  if (closed) return `Close the ${kind}. ${closed}`;
  return openSince ? `Keep the ${kind} open` : `Open the ${kind}`;
}

/** @param {Details} details */
function settingsText({ properties, changed, ...values }) {
  const changes = Object.entries(values).map(([key, value = '']) => {
    if (key === 'uefi') return `firmware to ${value === 'true' ? 'UEFI' : 'BIOS'}`;
    return `${settings[key] ?? key} to ${key === 'assetTag' || !value ? `“${value}”` : named(value)}`;
  });
  return changes.length > 0 ? `Set ${changes.join(', ')}` : `Change ${properties || 'settings'}`;
}

/** @param {string} request @returns {Details} */
function detailsOf(request) {
  const pairs = [...request.matchAll(/ (\w+)="((?:[^"\\]|\\.)*)"/g)];
  return Object.fromEntries(pairs.map(([, key, value]) => [key, value.replace(/\\(["\\])/g, '$1')]));
}

/** Returns what was requested. A request that has no phrase is returned as it is. @param {string} request */
export function requestText(request) {
  const target = request.split(' ', 2).join(' ');
  for (const [pattern, phrase] of phrases) {
    const match = target.match(pattern);
    if (match) return phrase(detailsOf(request), named(match[1]));
  }
  return request;
}

/** Returns the result and its tone. @param {string} request @param {string} status @returns {[string, string]} */
export function resultOf(request, status) {
  if (Number(status) >= 400) return [`${failures[status] ?? 'Failed'} (${status})`, 'warning'];
  return detailsOf(request).changed === 'false' ? ['Changed nothing', ''] : ['Accepted', 'ok'];
}
