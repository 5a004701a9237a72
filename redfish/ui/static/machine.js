// One system with its media and tasks, kept current for the system page.
import { confirmAction } from './action.js';
import { ApiError, hasStatus, request } from './api.js';
import { refresher } from './live.js';
import {
  isRunning,
  readCanOperate,
  readMedia,
  readTasks,
  stableId,
  systemOfTask,
  systemUri,
  taskName,
  warningsOf,
} from './redfish.js';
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
    return !id || `${uri}/`.startsWith(`${systemUri(id)}/`) || systemOfTask(uri) === this.#id;
  }

  get uri() {
    return systemUri(this.#id);
  }

  async #load() {
    try {
      this.snapshot = await this.#read();
      this.error = null;
      await this.#follow(this.snapshot.tasks);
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
    const [media, tasks, canOperate] = await Promise.all([
      readMedia(this.#id),
      readTasks((id) => id === this.#id),
      readCanOperate(),
    ]);
    return { system, media, tasks, canOperate };
  }

  /** @param {Task[]} tasks */
  async #follow(tasks) {
    for (const task of tasks) {
      if (isRunning(task)) this.#followed.add(task.Id);
      else if (this.#followed.delete(task.Id) && task.TaskState === 'Exception') {
        this.reports.push({ severity: 'Critical', text: `${taskName(task)} failed. ${await readFailure(task)}` });
      }
    }
  }

  /** Performs an action if the user confirms it. @param {import('./action.js').Action} action @param {AbortSignal} signal */
  async act(action, signal) {
    try {
      const [post] = await confirmAction(action, [this.#id], signal);
      if (post) await this.perform(action.name, 'POST', post.uri, post.body);
    } catch (error) {
      this.reports = [{ severity: 'Critical', text: `${action.name} was not sent. ${errorText(error)}` }];
      this.#onUpdate();
    }
  }

  /**
   * Sends a request of the user, reports its outcome, and resolves to its success.
   * @param {string} name @param {string} method @param {string} uri @param {object} [body]
   */
  async perform(name, method, uri, body) {
    /** @type {Report} */
    const report = { severity: 'OK', text: `${name}: sending…` };
    this.reports = [report];
    this.#onUpdate();
    try {
      const response = await request(method, uri, body);
      if (response?.TaskState) this.#followed.add(response.Id);
      this.reports.push(...warningsOf(response));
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

/** The monitor of a failed task responds like a refused request, and so identifies the remedy. @param {Task} task */
async function readFailure(task) {
  const refusal = await request('GET', task.TaskMonitor).catch((error) => error);
  return hasStatus(refusal, 409) ? errorText(refusal) : task.Messages[0]?.Message;
}
