// The system page: a heading with the power actions, what is going on, and tabs.

import { activityArea } from './activity.js';
import { hasStatus } from './api.js';
import { bootTab } from './boot.js';
import { el, render } from './dom.js';
import { inventoryTab } from './inventory.js';
import { listRoute } from './list.js';
import { logsTab } from './logs.js';
import { isProblem, Machine } from './machine.js';
import { memberLine } from './member.js';
import { overviewTab } from './overview.js';
import { powerButtons } from './power.js';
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
  const activity = activityArea();
  const nav = el('nav', { class: 'tabs', 'aria-label': 'System' });
  const panel = el('div', { class: 'panel' });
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
    const { snapshot } = machine;
    document.title = `${snapshot?.system.Id ?? 'System'} · KubeVirt Redfish`;
    nav.hidden = !snapshot;
    render(
      heading,
      snapshot ? [title(snapshot, machine, signal), memberLine(snapshot.system)] : absentState(id, machine),
    );
    activity.update(machine);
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
    machine.reports = machine.reports.filter(isProblem); // makes room for the tab
    update();
  }

  signal.addEventListener('abort', closeTab);
  main.replaceChildren(el('div', { class: 'stack' }, heading, activity.root, nav, panel));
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
  const power = ui.labeled('Power', ui.powerState(PowerState));
  const health = ui.labeled('Health', ui.healthState(Status.Health));
  const states = el('div', { class: 'toolbar wide', role: 'status', 'aria-label': 'State' }, power, health);
  const back = el('a', { href: listRoute }, '← Systems');
  const name = el('div', { class: 'toolbar wide' }, back, el('h1', {}, Id), states);
  return el('div', { class: 'toolbar spread', 'data-key': 'title' }, name, powerButtons(snapshot, machine, signal));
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
