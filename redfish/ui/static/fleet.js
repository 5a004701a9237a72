// The systems that the user sees, kept current for the list.
import { request } from './api.js';
import { refresher } from './live.js';
import { sortRows } from './order.js';
import {
  groupOf,
  isRunning,
  isStart,
  readEach,
  readTasks,
  root,
  stableId,
  systemOfTask,
  systemUri,
} from './redfish.js';
import { powerText } from './widgets.js';

/** @typedef {import('./redfish.js').Summary} Summary */
/**
 * @typedef {object} Row
 * @property {Summary} system
 * @property {string} group NAMESPACE/CONTROL-PLANE, or "".
 * @property {string} text What a search looks at.
 */

const placement = ['Namespace', 'Name', 'Node', 'ControlPlane', 'MACAddresses', 'IPAddresses'].map(
  (name) => `Oem/KubeVirt/${name}`,
);
const properties = ['Id', 'PowerState', 'Status/Health', ...placement];
/** What is read only for the rows shown, with one request each. */
const detailsQuery = '?$expand=.($levels=2)&$select=VirtualMedia,Oem/KubeVirt/Member';
/** The first page tells the count. The others are read in parallel, so that the server uses several cores. */
const pageSize = { first: 500, other: 2500 };
/** Beyond this many changed systems, reading all is cheaper than reading each. */
const maxSingleReads = 30;
/** How often everything is read while there are no events. */
const pollMs = 10_000;
/** How long after a change everything is read once more. What follows it, such as a VMI's deletion, may have no event. */
const settleMs = 60_000;
/** No event reports the progress of a task. */
const taskPollMs = 2000;
const retryMs = 5000;

export class Fleet {
  /** In the order shown; null until loaded. @type {Row[] | null} */
  rows = null;
  /** See sortRows. */
  order = '';
  /** Why the last read failed. @type {unknown} */
  error = null;
  /** By system ID, for the rows shown; null if the read failed. @type {Map<string, import('./redfish.js').Medium[] | null>} */
  media = new Map();
  /** Likewise. Reading it for all systems would double the size of the list. @type {Map<string, import('./redfish.js').Member | null>} */
  members = new Map();
  /** The boots and imports of the rows shown, by stable ID. @type {Map<string, import('./redfish.js').Task[]>} */
  tasks = new Map();
  /** @type {Set<string>} */
  #changed = new Set();
  /** @type {Set<string>} */
  #currentDetails = new Set();
  /** @type {Row[]} */
  #shown = [];
  #reloadAt = 0;
  #stream;
  #onUpdate;
  #refresh;
  #refreshDetails;
  #refreshTasks;

  /** @param {import('./live.js').EventStream} stream @param {() => void} onUpdate @param {AbortSignal} signal */
  constructor(stream, onUpdate, signal) {
    this.#stream = stream;
    this.#onUpdate = () => signal.aborted || onUpdate();
    this.#refresh = refresher(() => this.#load(), signal);
    this.#refreshDetails = refresher(() => this.#loadDetails(), signal);
    this.#refreshTasks = refresher(() => this.#loadTasks(), signal);
    stream.settled.then(() => {
      stream.addEventListener('state', () => this.reload(), { signal });
      stream.onChange((change) => this.#invalidate(change), signal);
      this.reload();
    });
  }

  reload() {
    this.#reloadAt = 0;
    this.#refresh();
  }

  /** @param {string} order */
  sortBy(order) {
    this.order = order;
    if (this.rows) this.#setRows(this.rows);
  }

  /** Names the rows whose media, member state and tasks are needed. @param {Row[]} rows */
  show(rows) {
    if (rows.some((row) => !this.#shown.includes(row))) this.#refreshTasks();
    this.#shown = rows;
    if (rows.some(({ system }) => !this.#currentDetails.has(system.Id))) this.#refreshDetails();
  }

  /** @param {import('./live.js').Change} change */
  #invalidate({ origin, messageId }) {
    if (this.#shown.some(({ system }) => stableId(system) === systemOfTask(origin))) this.#refreshTasks();
    const [, id, part] = origin.match(/\/Systems\/([^/]+)(\/.*)?/) ?? [];
    if (!id) return;
    if (/\.Resource(Created|Removed)$/.test(messageId)) {
      this.reload(); // a legacy ID may have moved to another VM
    } else if (part) {
      this.#currentDetails.delete(id);
      this.show(this.#shown);
    } else {
      this.#changed.add(id);
      this.#refresh();
    }
  }

  async #load() {
    const changed = [...this.#changed];
    this.#changed.clear();
    try {
      if (performance.now() >= this.#reloadAt || changed.length > maxSingleReads) await this.#loadAll();
      else await this.#loadSome(changed);
      if (changed.length > 0) this.#reloadLater();
      this.error = null;
    } catch (error) {
      this.error = error;
      this.#reloadAt = 0;
    }
    this.#onUpdate();
    if (this.error) return retryMs;
    return Number.isFinite(this.#reloadAt) ? Math.max(this.#reloadAt - performance.now(), 0) : undefined;
  }

  #reloadLater() {
    this.#reloadAt = Math.min(this.#reloadAt, performance.now() + settleMs);
  }

  async #loadAll() {
    this.#reloadAt = this.#stream.state === 'live' ? Infinity : performance.now() + pollMs;
    const first = await readPage(0, pageSize.first);
    const others = [];
    for (let skip = pageSize.first; skip < first.count; skip += pageSize.other) {
      others.push(readPage(skip, pageSize.other));
    }
    // Pages shift if a system comes or goes between them. Its event causes another reload; until then, avoid duplicates.
    const rows = [first, ...(await Promise.all(others))].flatMap((page) => page.rows);
    this.#setRows([...new Map(rows.map((row) => [row.system.Id, row])).values()]);
    this.#currentDetails.clear();
  }

  /** @param {string[]} ids */
  async #loadSome(ids) {
    if (ids.length === 0) return;
    const systems = await readEach(ids.map((id) => `${systemUri(id)}?$select=${properties}`));
    const replaced = new Set([...ids, ...systems.map((system) => system.Id)]);
    for (const id of replaced) this.#currentDetails.delete(id);
    this.#setRows((this.rows ?? []).filter(({ system }) => !replaced.has(system.Id)).concat(systems.map(toRow)));
  }

  /** @param {Row[]} rows */
  #setRows(rows) {
    this.rows = sortRows(rows, this.order);
  }

  async #loadTasks() {
    await afterPaint();
    const shown = new Set(this.#shown.map(({ system }) => stableId(system)));
    const tasks = await readTasks((id) => shown.has(id)).catch(() => null);
    if (!tasks) return retryMs;
    const wanted = tasks.filter((task) => !isStart(task));
    this.tasks = Map.groupBy(wanted, (task) => systemOfTask(task['@odata.id']));
    this.#onUpdate();
    return wanted.some(isRunning) ? taskPollMs : undefined;
  }

  async #loadDetails() {
    await afterPaint();
    const stale = this.#shown.map((row) => row.system).filter((system) => !this.#currentDetails.has(system.Id));
    await Promise.all(
      stale.map(async (system) => {
        this.#currentDetails.add(system.Id); // before the read, so that an event during it takes the mark away
        const body = await request('GET', systemUri(stableId(system)) + detailsQuery).catch(() => null);
        this.media.set(system.Id, body?.VirtualMedia.Members ?? null);
        this.members.set(system.Id, body?.Oem?.KubeVirt?.Member ?? null);
        if (body) return;
        this.#reloadLater();
        this.#refresh();
      }),
    );
    this.#onUpdate();
    return undefined;
  }
}

/** Starting a request for each row would delay the rows themselves. */
function afterPaint() {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

/** @param {number} skip @param {number} top @returns {Promise<{count: number, rows: Row[]}>} */
async function readPage(skip, top) {
  const select = properties.map((name) => `Members/${name}`);
  const page = await request('GET', `${root}/Systems?$expand=.&$select=${select}&$skip=${skip}&$top=${top}`);
  const systems = page.Members.filter((/** @type {Summary} */ system) => system.Id); // a bare link has just vanished
  return { count: page['Members@odata.count'], rows: systems.map(toRow) };
}

/** @param {Summary} system @returns {Row} */
function toRow(system) {
  const { Namespace, Name, Node } = system.Oem.KubeVirt;
  const group = groupOf(system);
  return { system, group, text: `${stableId(system)} ${Namespace}/${Name} ${group} ${Node ?? ''}`.toLowerCase() };
}

const stateWords = ['on', 'off', 'powering', 'paused', 'ok', 'warning', 'critical', 'unknown'];

/**
 * Returns the rows that match every word. A word that names a state matches only that state, so that "on" does not
 * find "control".
 * @param {Row[]} rows
 * @param {string} query
 */
export function search(rows, query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  /** @param {Row} row @param {string} word */
  const matches = ({ system, text }, word) =>
    stateWords.includes(word)
      ? `${powerText(system.PowerState)} ${system.Status.Health ?? 'Unknown'}`.toLowerCase().split(' ').includes(word)
      : text.includes(word) || hasAddress(system, word);
  return rows.filter((row) => words.every((word) => matches(row, word)));
}

/**
 * Reports whether an address contains the word. The word needs a separator, so that "db" does not find MAC addresses.
 * @param {Summary} system @param {string} word In lower case.
 */
function hasAddress({ Oem: { KubeVirt } }, word) {
  const part = /^([\da-f]{2}-){2}/.test(word) ? word.replaceAll('-', ':') : word; // as Windows writes a MAC address
  if (!/[.:]/.test(part)) return false;
  const { IPAddresses = [], MACAddresses = [] } = KubeVirt;
  return [...IPAddresses, ...MACAddresses].some((address) => address.toLowerCase().includes(part));
}
