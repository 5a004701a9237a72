// The system page: a heading with the power actions, what is going on, and tabs.
import { hasStatus } from './api.js';
import { bootTab } from './boot.js';
import { el, render } from './dom.js';
import { inventoryTab } from './inventory.js';
import { listRoute } from './list.js';
import { logsTab } from './logs.js';
import { Machine } from './machine.js';
import { memberLine } from './member.js';
import { overviewTab } from './overview.js';
import { powerButtons } from './power.js';
import { isBoot, isRunning, isStart, taskName } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./machine.js').Snapshot} Snapshot */
/**
 * A tab fills its panel, and returns the function that receives every snapshot, starting with the current one.
 * @typedef {(panel: HTMLElement, machine: Machine, signal: AbortSignal) => (snapshot: Snapshot) => void} Tab
 */

/** @type {{path: string, label: string, open: Tab}[]} */
const tabs = [
  { path: '', label: 'Overview', open: overviewTab },
  { path: 'boot', label: 'Boot', open: bootTab },
  { path: 'screen', label: 'Screen', open: consoleTab('screen') },
  { path: 'serial', label: 'Serial', open: consoleTab('serial') },
  { path: 'inventory', label: 'Inventory', open: inventoryTab },
  { path: 'logs', label: 'Logs', open: logsTab },
];

/**
 * @param {HTMLElement} main
 * @param {string} id As the URL has it.
 * @param {import('./live.js').EventStream} stream
 * @param {AbortSignal} signal
 */
export function showSystem(main, id, stream, signal) {
  const heading = el('div', { class: 'stack tight', tabindex: -1 });
  const activity = el('div', { class: 'stack tight', tabindex: -1 });
  const reports = el('div', { class: 'stack tight reports', role: 'alert', tabindex: -1 });
  const nav = el('nav', { class: 'tabs', 'aria-label': 'System' });
  const panel = el('div');
  const machine = new Machine(id, stream, update, signal);
  let selected = tabs[0];
  /** @type {{update: (snapshot: Snapshot) => void, closer: AbortController} | undefined} */
  let opened;

  function closeTab() {
    opened?.closer.abort();
    opened = undefined;
    panel.replaceChildren();
  }
  function openTab() {
    const closer = new AbortController();
    const content = panel.appendChild(el('div', { class: 'stack', tabindex: -1 }));
    return { update: selected.open(content, machine, closer.signal), closer };
  }
  function update() {
    const { snapshot, error } = machine;
    document.title = `${snapshot?.system.Id ?? 'System'} · KubeVirt Redfish`;
    nav.hidden = !snapshot;
    render(
      heading,
      snapshot ? [title(snapshot, machine, signal), memberLine(snapshot.system)] : absentState(id, machine),
    );
    render(activity, snapshot && [Boolean(error) && ui.staleNotice(error), ...activityNotices(snapshot, machine)]);
    render(reports, snapshot && ui.reportNotices(machine.reports, () => machine.dismissReports()));
    if (!snapshot) return closeTab();
    opened ??= openTab();
    opened.update(snapshot);
  }
  /** @param {string} path */
  function showTab(path) {
    closeTab();
    selected = tabs.find((tab) => tab.path === path) ?? tabs[0];
    const link = (/** @type {typeof selected} */ tab) =>
      el('a', { href: `#/systems/${id}/${tab.path}`, 'aria-current': tab === selected && 'page' }, tab.label);
    render(nav, tabs.map(link));
    machine.reports = machine.reports.filter(({ severity }) => severity !== 'OK'); // makes room for the tab
    update();
  }

  signal.addEventListener('abort', closeTab);
  const back = el('p', {}, el('a', { href: listRoute }, '← Systems'));
  main.replaceChildren(el('div', { class: 'stack' }, back, heading, reports, activity, nav, panel));
  return { id, showTab };
}

/** @param {string} id @param {Machine} machine */
function absentState(id, { error, refresh }) {
  if (!error) return ui.placeholder('Loading…');
  if (!hasStatus(error, 404)) return ui.failure('Cannot load the system', error, refresh);
  return ui.placeholder('System not found', ui.muted(`“${id}” does not exist, or your account may not see it.`));
}

/** @param {Snapshot} snapshot @param {Machine} machine @param {AbortSignal} signal */
function title(snapshot, machine, signal) {
  const { Id, PowerState, Status } = snapshot.system;
  const power = el('span', {}, el('span', { class: 'muted' }, 'Power '), ui.powerState(PowerState));
  const health = el('span', {}, el('span', { class: 'muted' }, 'Health '), ui.healthState(Status.Health));
  const states = el('div', { class: 'toolbar wide', role: 'status', 'aria-label': 'State' }, power, health);
  const name = el('div', { class: 'toolbar wide' }, el('h1', {}, Id), states);
  return el('div', { class: 'toolbar spread', 'data-key': 'title' }, name, powerButtons(snapshot, machine, signal));
}

/** @param {Snapshot} snapshot @param {Machine} machine */
function activityNotices({ system, tasks, canOperate }, machine) {
  const readOnly = 'Your role is ReadOnly. Power, boot, media and the consoles need the Operator role.';
  const running = tasks.filter(isRunning).sort((a, b) => taskName(a).localeCompare(taskName(b)));
  // While a start is pending, the conditions repeat what its task says.
  const conditions = running.some(isStart) ? [] : (system.Status.Conditions ?? []);
  const notices = conditions.map(({ Severity, Message }) => ui.notice(Severity, Message));
  const maintenance = system.Oem.KubeVirt.Member?.Maintenance;
  return [
    !canOperate && ui.notice('OK', readOnly),
    maintenance && ui.notice('Warning', maintenance),
    ...notices,
    ...running.map((task) => taskNotice(task, canOperate && isBoot(task) && cancelButton(task, machine))),
  ];
}

/** @param {import('./redfish.js').Task} task @param {Machine} machine */
function cancelButton({ Id, TaskMonitor }, machine) {
  const onclick = () => machine.perform('Cancel boot', 'DELETE', TaskMonitor);
  return el('button', { type: 'button', class: 'link', 'data-key': Id, onclick }, 'Cancel boot');
}

/** @param {import('./redfish.js').Task} task @param {import('./dom.js').Child} button */
function taskNotice(task, button) {
  const { TaskStatus, PercentComplete, Messages } = task;
  const name = taskName(task);
  const label = el('strong', {}, name, PercentComplete !== null && ` · ${PercentComplete}%`);
  const text = el('p', { class: 'toolbar' }, label, el('span', {}, Messages[0]?.Message));
  const progress = !isStart(task) && el('progress', { max: 100, value: PercentComplete, 'aria-label': name });
  return ui.notice(TaskStatus, button, text, progress);
}

/** @param {'screen' | 'serial'} kind @returns {Tab} */
function consoleTab(kind) {
  return (panel, machine, signal) => {
    /** @type {{update(system: any): void, destroy(): void} | undefined} */
    let viewer;
    render(panel, ui.placeholder('Loading…'));
    import('./console/console.js').then(
      ({ mountConsole }) => {
        if (signal.aborted || !machine.snapshot) return;
        panel.replaceChildren();
        viewer = mountConsole(panel, kind, /** @type {any} */ (machine.snapshot.system));
        signal.addEventListener('abort', () => viewer?.destroy());
      },
      // A browser does not fetch a failed module again.
      (error) =>
        render(
          panel,
          ui.failure('Cannot load the console', error, () => location.reload()),
        ),
    );
    return ({ system }) => viewer?.update(system);
  };
}
