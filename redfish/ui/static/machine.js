// One system with its media and tasks, kept current for the system page.
import { runAction } from './action.js';
import { ApiError, hasStatus, request } from './api.js';
import { refresher } from './live.js';
import {
  isBoot,
  isRunning,
  readCanOperate,
  readEach,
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
 * @property {import('./redfish.js').SecureBoot} [secureBoot] Absent with BIOS.
 */
/**
 * @typedef {object} Report
 * @property {import('./redfish.js').Health} severity
 * @property {string} text
 * @property {Report[]} [details] The warnings that came with it.
 * @property {string} [task] The ID of the task that carries the operation on.
 * @property {boolean} [isBootResult] True if it says that a boot from an ISO has completed.
 */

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
      const before = this.snapshot;
      this.snapshot = await this.#read();
      this.error = null;
      await this.#follow(this.snapshot.tasks);
      this.#reportInstallation(before, this.snapshot);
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
    const [media, tasks, canOperate, [secureBoot]] = await Promise.all([
      readMedia(this.#id),
      readTasks((id) => id === this.#id),
      readCanOperate(),
      readEach(system.SecureBoot ? [`${this.uri}/SecureBoot`] : []),
    ]);
    return { system, media, tasks, canOperate, secureBoot };
  }

  /** @param {Task[]} tasks */
  async #follow(tasks) {
    for (const task of tasks) {
      if (!isRunning(task)) {
        if (this.#followed.delete(task.Id)) await this.#reportEnd(task);
      } else if (!this.#followed.has(task.Id)) {
        this.#followed.add(task.Id);
        // Not every response names the task that it has started.
        const accepted = this.reports.find((report) => report.severity === 'OK' && !report.task);
        if (accepted) accepted.task = task.Id;
      }
    }
  }

  /** Puts the end of a task in the place of "accepted". Of other tasks, it reports only failures. @param {Task} task */
  async #reportEnd(task) {
    const hasFailed = task.TaskState === 'Exception';
    /** @type {Report} */
    const outcome = hasFailed
      ? { severity: 'Critical', text: `${taskName(task)} failed. ${await readFailure(task)}` }
      : { severity: 'OK', text: `${taskName(task)}: ${task.TaskState.toLowerCase()}.` };
    // A completed boot proves only that the VM has started, which its message says.
    outcome.isBootResult = isBoot(task) && task.TaskState === 'Completed';
    if (outcome.isBootResult) outcome.text += ` ${task.Messages[0].Message}`;
    const report = this.reports.find((report) => report.task === task.Id);
    if (report) Object.assign(report, outcome);
    else if (hasFailed) this.reports.push({ ...outcome, task: task.Id });
  }

  /** Reports an installation that ends while the page is open, in the place of its boot. @param {Snapshot | null} before @param {Snapshot} now */
  #reportInstallation(before, { system, media }) {
    if (!before || !system.Oem.KubeVirt.InstallationEnded) return;
    const iso = media.find((medium) => medium.Id === 'Cd')?.ImageName ?? 'the ISO';
    const text = `The installation from ${iso} has ended, and the ISO has left the boot order. The VM’s console shows whether it has succeeded.`;
    const boot = this.reports.find((report) => report.isBootResult);
    if (boot) Object.assign(boot, { text, isBootResult: false });
    else if (!before.system.Oem.KubeVirt.InstallationEnded) this.reports.push({ severity: 'OK', text });
  }

  /**
   * Performs an action if the user confirms it, and resolves to whether the server has accepted it.
   * @param {import('./action.js').Action} action @param {AbortSignal} signal
   */
  async act(action, signal) {
    let isAccepted = false;
    try {
      const system = await request('GET', this.uri);
      await runAction(action, [system], { signal }, async ({ method, uri, body }) => {
        const error = await this.perform(action.name, method, uri, body);
        isAccepted = !error;
        return error;
      });
    } catch (error) {
      this.#reportNotSent(action.name, error);
    }
    return isAccepted;
  }

  /** @param {string} name @param {unknown} error */
  #reportNotSent(name, error) {
    this.reports = [{ severity: 'Critical', text: `${name} was not sent. ${errorText(error)}` }];
    this.#onUpdate();
  }

  /**
   * Sends a request of the user, reports its outcome, and resolves to its error, or to null.
   * @param {string} name @param {string} method @param {string} uri @param {object} [body]
   */
  async perform(name, method, uri, body) {
    let failure = null;
    /** @type {Report} */
    const report = { severity: 'OK', text: `${name}: sending…` };
    this.reports = [report];
    this.#onUpdate();
    try {
      const response = await request(method, uri, body);
      if (response?.TaskState) {
        report.task = response.Id;
        this.#followed.add(response.Id);
      }
      report.details = warningsOf(response);
      if (report.severity === 'OK') report.text = `${name}: accepted.`; // its task may have failed already
    } catch (error) {
      failure = error;
      Object.assign(report, { severity: 'Critical', text: `${name} failed. ${errorText(error)}`, task: undefined });
    }
    if (isProblem(report) && !this.reports.includes(report)) this.reports.push(report); // it was dismissed too early
    this.#onUpdate();
    this.refresh();
    return failure;
  }

  dismissReports() {
    this.reports = [];
    this.#onUpdate();
  }
}

/** @param {Report} report */
export function isProblem({ severity, details = [] }) {
  return severity !== 'OK' || details.length > 0;
}

/** The monitor of a failed task responds like a refused request, and so identifies the remedy. @param {Task} task */
async function readFailure(task) {
  const refusal = await request('GET', task.TaskMonitor).catch((error) => error);
  return hasStatus(refusal, 409) ? errorText(refusal) : task.Messages[0]?.Message;
}
