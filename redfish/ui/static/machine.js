// One system with its media and tasks, kept current for the system page.
import { ApiError, currentSession, hasStatus, request } from './api.js';
import { refresher } from './live.js';
import { isRunning, messagesOf, readEach, readMedia, root, stableId, systemUri, taskName } from './redfish.js';
import { errorText } from './widgets.js';

/** @typedef {import('./redfish.js').Task} Task */
/**
 * @typedef {object} Snapshot
 * @property {import('./redfish.js').System} system
 * @property {import('./redfish.js').Medium[]} media
 * @property {Task[]} tasks
 * @property {boolean} canOperate
 */
/** @typedef {{severity: import('./redfish.js').Health, text: string}} Report */

/** No event reports conditions, the progress of an import, or a change of role. */
const pollMs = { idle: 5000, task: 1000 };
const tasksUri = `${root}/TaskService/Tasks`;

export class Machine {
  /** Null until loaded, and when the system is gone. @type {Snapshot | null} */
  snapshot = null;
  /** Why the last read failed. @type {unknown} */
  error = null;
  /** The outcome of the user's last action, and of the tasks that have failed since. @type {Report[]} */
  reports = [];
  /** The IDs of the tasks whose end is still to be reported. @type {Set<string>} */
  #followed = new Set();
  #id;
  #onUpdate;

  /**
   * @param {string} id
   * @param {import('./live.js').EventStream} stream
   * @param {() => void} onUpdate
   * @param {AbortSignal} signal
   */
  constructor(id, stream, onUpdate, signal) {
    this.#id = id;
    this.#onUpdate = () => signal.aborted || onUpdate();
    this.refresh = refresher(() => this.#load(), signal);
    stream.addEventListener('state', this.refresh, { signal });
    stream.onChange(({ origin }) => this.#concerns(origin) && this.refresh(), signal);
    this.refresh();
  }

  /** @param {string} uri */
  #concerns(uri) {
    const id = this.snapshot?.system.Id;
    return !id || `${uri}/`.startsWith(`${systemUri(id)}/`) || this.#isOwnTask(uri);
  }

  /** A task's ID is NAMESPACE.NAME.SUFFIX. @param {string} uri */
  #isOwnTask(uri) {
    return uri.slice(0, uri.lastIndexOf('.')) === `${tasksUri}/${this.#id}`;
  }

  async #load() {
    try {
      this.snapshot = await this.#read();
      this.error = null;
      this.#follow(this.snapshot.tasks);
    } catch (error) {
      this.error = error;
      if (hasStatus(error, 404)) this.snapshot = null;
    }
    this.#onUpdate();
    return this.snapshot?.tasks.some(isRunning) ? pollMs.task : pollMs.idle;
  }

  /** @returns {Promise<Snapshot>} */
  async #read() {
    if (!/^[a-z0-9][a-z0-9.-]*$/.test(this.#id)) throw new ApiError(404, 'This is not the name of a VM.');
    const system = await request('GET', systemUri(this.#id));
    this.#id = stableId(system);
    const session = request('GET', currentSession()?.uri ?? root);
    const [media, tasks, { Roles = [] }] = await Promise.all([readMedia(this.#id), this.#readTasks(), session]);
    return { system, media, tasks, canOperate: Roles.includes('Operator') || Roles.includes('Administrator') };
  }

  /** @returns {Promise<Task[]>} */
  async #readTasks() {
    const { Members } = await request('GET', tasksUri);
    /** @type {string[]} */
    const uris = Members.map((/** @type {any} */ link) => link['@odata.id']);
    return readEach(uris.filter((uri) => this.#isOwnTask(uri)));
  }

  /** @param {Task[]} tasks */
  #follow(tasks) {
    for (const task of tasks) {
      if (isRunning(task)) this.#followed.add(task.Id);
      else if (this.#followed.delete(task.Id) && task.TaskState === 'Exception') {
        this.reports.push({ severity: 'Critical', text: `${taskName(task)} failed. ${task.Messages[0]?.Message}` });
      }
    }
  }

  /** Sends one request of an action. @param {string} method @param {string} path Under the system. @param {object} body */
  async write(method, path, body) {
    const response = await request(method, systemUri(this.#id) + path, body);
    if (response?.TaskState) this.#followed.add(response.Id);
    for (const { MessageSeverity, Message } of messagesOf(response)) {
      if (MessageSeverity !== 'OK') this.reports.push({ severity: MessageSeverity, text: Message });
    }
  }

  /** @param {string} type A ResetType. */
  reset(type) {
    return this.write('POST', '/Actions/ComputerSystem.Reset', { ResetType: type });
  }

  /** Runs an action of the user, reports its outcome, and resolves to its success. @param {string} name @param {() => Promise<unknown>} action */
  async perform(name, action) {
    /** @type {Report} */
    const report = { severity: 'OK', text: `${name}: sending…` };
    this.reports = [report];
    this.#onUpdate();
    try {
      await action();
      report.text = `${name}: accepted.`;
    } catch (error) {
      Object.assign(report, { severity: 'Critical', text: `${name} failed. ${errorText(error)}` });
      if (!this.reports.includes(report)) this.reports.push(report); // a dismissal must not hide a later failure
    }
    this.#onUpdate();
    this.refresh();
    return report.severity === 'OK';
  }

  dismissReports() {
    this.reports = [];
    this.#onUpdate();
  }
}
