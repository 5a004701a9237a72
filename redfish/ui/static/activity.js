// What is going on with a system: one notice for each operation, and the conditions that none of those repeats.
import { el, render } from './dom.js';
import { isBoot, isRunning, isStart, taskName } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Machine} Machine */
/** @typedef {import('./machine.js').Snapshot} Snapshot */
/** @typedef {import('./redfish.js').Task} Task */

export function activityArea() {
  // Progress is kept out of the alert, which a screen reader would repeat every second.
  const outcomes = el('div', { class: 'stack tight operations', role: 'alert', tabindex: -1 });
  const tasks = el('div', { class: 'stack tight operations', tabindex: -1 });
  const conditions = el('div', { class: 'stack tight' });
  const root = el('section', { class: 'stack tight activity', 'aria-label': 'Activity' }, outcomes, tasks, conditions);
  /** @param {Machine} machine */
  function update(machine) {
    const { snapshot, error } = machine;
    render(outcomes, snapshot && outcomeNotices(snapshot, machine));
    render(tasks, snapshot && taskNotices(snapshot, machine));
    render(conditions, snapshot && [Boolean(error) && ui.staleNotice(error), ...conditionNotices(snapshot, machine)]);
    root.tabIndex = root.textContent ? 0 : -1; // so that the keyboard can scroll it
  }
  return { root, update };
}

/** Leaves out a report while its task's notice stands in its place. @param {Snapshot} snapshot @param {Machine} machine */
function outcomeNotices({ tasks }, machine) {
  return machine.reports
    .filter((report) => !tasks.some((task) => task.Id === report.task && isRunning(task)))
    .map((report) => ui.reportNotice(report, () => machine.dismissReports()));
}

/** @param {Snapshot} snapshot @param {Machine} machine */
function taskNotices({ tasks, canOperate }, machine) {
  const running = tasks.filter(isRunning).sort((a, b) => taskName(a).localeCompare(taskName(b)));
  return running.map((task) => {
    const { Id, TaskStatus, PercentComplete, Messages } = task;
    const name = taskName(task);
    const message = Messages[0]?.Message;
    const label = el('strong', {}, name, PercentComplete !== null && ` · ${PercentComplete}%`);
    const details = machine.reports.find((report) => report.task === Id)?.details ?? [];
    return ui.detailedNotice(
      TaskStatus,
      details.filter(({ text }) => text !== message),
      canOperate && isBoot(task) && cancelButton(task, machine),
      el('p', { class: 'toolbar' }, label, el('span', {}, message)),
      !isStart(task) && el('progress', { max: 100, value: PercentComplete, 'aria-label': name }),
    );
  });
}

/** @param {Task} task @param {Machine} machine */
function cancelButton({ Id, TaskMonitor }, machine) {
  const onclick = () => machine.perform('Cancel boot', 'DELETE', TaskMonitor);
  return el('button', { type: 'button', class: 'link', 'data-key': Id, onclick }, 'Cancel boot');
}

/** Only problems are notices. @param {Snapshot} snapshot @param {Machine} machine */
function conditionNotices({ system, tasks, canOperate }, { reports }) {
  const running = tasks.filter(isRunning);
  const failed = tasks.filter(
    ({ Id, TaskState }) => TaskState === 'Exception' && reports.some(({ task }) => task === Id),
  );
  const shown = [
    ...[...running, ...failed].map((task) => task.Messages[0]?.Message),
    ...reports.flatMap(({ details = [] }) => details.map(({ text }) => text)),
  ];
  const conditions = (system.Status.Conditions ?? []).filter(
    ({ Message }) => !shown.some((text) => text && Message.endsWith(text)),
  );
  const maintenance = system.Oem.KubeVirt.Member?.Maintenance;
  const isStarting = running.some((task) => isBoot(task) || isStart(task)); // its task says the same in other words
  return [
    maintenance && ui.notice('Warning', maintenance),
    ...conditions.map(({ Severity, Message }) =>
      Severity === 'OK' ? !isStarting && ui.muted(Message) : ui.notice(Severity, Message),
    ),
    !canOperate &&
      ui.muted('Your role is ReadOnly. You need the Operator role to change this VM or to open its consoles.'),
  ];
}
