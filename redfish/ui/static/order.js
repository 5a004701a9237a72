// The order of the list: by control plane, or by a column.
import { powerText } from './widgets.js';

/** @typedef {import('./fleet.js').Row} Row */
/** @typedef {import('./redfish.js').Summary} Summary */

const { compare } = new Intl.Collator('en', { numeric: true });
const worstFirst = ['Critical', 'Warning', 'Unknown', 'OK'];

/** The other columns are read only for the rows shown. @type {Record<string, (system: Summary) => string>} */
const sortKeys = {
  System: (system) => system.Id,
  Power: (system) => powerText(system.PowerState),
  Health: (system) => String(worstFirst.indexOf(system.Status.Health ?? 'Unknown')),
  Node: (system) => system.Oem.KubeVirt.Node ?? '',
  Addresses: ({ Oem: { KubeVirt } }) => KubeVirt.IPAddresses?.[0] ?? '',
};

/** An order is a column's name, after a "-" if it is descending. @param {string} order */
export function isOrder(order) {
  return Object.hasOwn(sortKeys, order.replace(/^-/, ''));
}

/** Cycles through ascending, descending and "". @param {string} order @param {string} column */
export function nextOrder(order, column) {
  if (order === column) return `-${column}`;
  return order === `-${column}` ? '' : column;
}

/** Sorts in place, by control plane if order is "". Rows without a value come last. @param {Row[]} rows @param {string} order */
export function sortRows(rows, order) {
  const direction = order.startsWith('-') ? -1 : 1;
  const column = sortKeys[order.replace(/^-/, '')];
  const key = (/** @type {Row} */ row) => (order ? column(row.system) : row.group);
  return rows.sort((a, b) => {
    const first = key(a);
    const second = key(b);
    if (first === second) return compare(a.system.Id, b.system.Id);
    return Number(!first) - Number(!second) || direction * compare(first, second);
  });
}
