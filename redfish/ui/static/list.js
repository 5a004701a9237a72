// The list of systems. Search and grouping cover all of them, but only one page of rows is in the document.
import { el, render } from './dom.js';
import { Fleet, search } from './fleet.js';
import { mediaLines } from './media.js';
import { phaseState, quorumState } from './member.js';
import { isOrder, nextOrder } from './order.js';
import { isBoot, isRunning, stableId } from './redfish.js';
import { Selection, selectBox } from './selection.js';
import * as ui from './widgets.js';

/** @typedef {import('./fleet.js').Row} Row */

const pageSize = 50;

/** The fragment of the list as it was last shown, with its search, order and page. */
export let listRoute = '#/';

/** @param {HTMLElement} main @param {import('./live.js').EventStream} stream @param {AbortSignal} signal */
export function showList(main, stream, signal) {
  const parameters = new URLSearchParams(location.hash.match(/\?.*/)?.[0]);
  let page = Math.max(Number.parseInt(parameters.get('page') ?? '', 10) || 1, 1);
  const input = searchInput(parameters.get('q') ?? '', signal);
  const count = el('span', { class: 'muted', role: 'status' });
  const alert = el('div', { role: 'alert' });
  const content = el('div', { class: 'stack', tabindex: -1 });
  const fleet = new Fleet(stream, update, signal);
  fleet.sortBy(parameters.getAll('sort').find(isOrder) ?? '');
  const selection = new Selection(content, signal);

  /** @param {number} to */
  function go(to) {
    page = to;
    saveRoute(input.value, fleet.order, page);
    update();
    scrollTo(0, 0);
  }
  function update() {
    const { rows, error } = fleet;
    if (!rows) {
      const retry = () => fleet.reload();
      return render(content, error ? ui.failure('Cannot load the systems', error, retry) : ui.placeholder('Loading…'));
    }
    const found = search(rows, input.value);
    const pages = Math.max(Math.ceil(found.length / pageSize), 1);
    page = Math.min(page, pages);
    const shown = found.slice((page - 1) * pageSize, page * pageSize);
    fleet.show(shown);
    render(count, found.length < rows.length && `${found.length.toLocaleString()} of `, ui.systemCount(rows.length));
    render(alert, Boolean(error) && ui.staleNotice(error));
    if (found.length === 0) render(content, emptyState(rows.length, input.value));
    else
      render(
        content,
        systemTable(shown, found, fleet, () => go(1)),
        pages > 1 && pager(page, pages, (step) => go(page + step)),
      );
    selection.update(rows, shown);
  }

  input.addEventListener('input', () => go(1));
  document.title = 'Systems · KubeVirt Redfish';
  const title = el('div', { class: 'toolbar wide' }, el('h1', {}, 'Systems'), count);
  const heading = el('div', { class: 'toolbar spread' }, title, input);
  main.replaceChildren(el('div', { class: 'stack' }, heading, alert, content, selection.root));
  saveRoute(input.value, fleet.order, page);
  update();
}

/** Returns the search field, which the key "/" focuses. @param {string} value @param {AbortSignal} signal */
function searchInput(value, signal) {
  const placeholder = 'Search name, node, address or state';
  const input = el('input', { type: 'search', class: 'search', 'aria-label': 'Search systems', placeholder, value });
  /** @param {KeyboardEvent} event */
  function focusOnSlash(event) {
    if (event.key !== '/' || event.target === input || event.ctrlKey || event.metaKey) return;
    if (document.querySelector('dialog')) return; // it may have a field for a URL
    event.preventDefault();
    input.focus();
  }
  document.addEventListener('keydown', focusOnSlash, { signal });
  return input;
}

/** @param {string} query @param {string} order @param {number} page */
function saveRoute(query, order, page) {
  const parameters = new URLSearchParams();
  if (query) parameters.set('q', query);
  if (order) parameters.set('sort', order);
  if (page > 1) parameters.set('page', String(page));
  listRoute = parameters.size > 0 ? `#/?${parameters}` : '#/';
  history.replaceState(null, '', listRoute);
}

/** @param {number} total @param {string} query */
function emptyState(total, query) {
  return total === 0
    ? ui.placeholder(
        'No systems',
        ui.muted(
          'Each system is a VM, and your account has access to none. Ask an administrator to add VMs to this server and to give you access to them.',
        ),
      )
    : ui.placeholder('No matching systems', ui.muted(`Nothing matches “${query}”.`));
}

/** Leaves out the columns that would be empty for every system. @param {Fleet} fleet */
function columnsOf({ rows, order }) {
  const hasProblems = rows?.some((row) => row.system.Status.Health !== 'OK');
  const showsHealth = hasProblems || order.endsWith('Health'); // its heading is the way to undo that order
  const hasMembers = rows?.some((row) => row.group);
  return [
    'System',
    'Power',
    ...(showsHealth ? ['Health'] : []),
    ...(hasMembers ? ['Phase'] : []),
    'Node',
    'Addresses',
    'Media',
  ];
}

/** @param {Row[]} shown @param {Row[]} found @param {Fleet} fleet @param {() => void} onSort */
function systemTable(shown, found, fleet, onSort) {
  const columns = columnsOf(fleet);
  const isGrouped = columns.includes('Phase') && !fleet.order;
  const cells = columns.map((name) => columnHead(name, fleet, onSort));
  cells[0].prepend(selectBox('Select all on this page', shown));
  const rows = () => shown.map((row) => systemRow(row, fleet, columns));
  const bodies = isGrouped ? groupedBodies(shown, found, fleet, columns) : el('tbody', {}, rows());
  const table = el(
    'table',
    { class: 'systems', 'aria-label': 'Systems' },
    el('thead', {}, el('tr', {}, cells)),
    bodies,
  );
  return el('div', { class: 'card flush', 'data-key': 'table' }, table);
}

/** @param {string} name @param {Fleet} fleet @param {() => void} onSort */
function columnHead(name, fleet, onSort) {
  function onclick() {
    fleet.sortBy(nextOrder(fleet.order, name));
    onSort();
  }
  const direction = { [name]: 'ascending', [`-${name}`]: 'descending' }[fleet.order];
  const content = isOrder(name) ? el('button', { type: 'button', onclick }, name) : name;
  return el('th', { scope: 'col', 'data-key': name, 'aria-sort': direction }, content);
}

/** @param {Row[]} shown @param {Row[]} found @param {Fleet} fleet @param {string[]} columns */
function groupedBodies(shown, found, fleet, columns) {
  /** @type {Map<string, number>} */
  const sizes = new Map();
  for (const { group } of found) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  return [...new Set(shown.map((row) => row.group))].map((group) => {
    const rows = shown.filter((row) => row.group === group);
    const cells = rows.map((row) => systemRow(row, fleet, columns));
    return el('tbody', { 'data-key': group }, groupRow(rows, sizes.get(group) ?? 0, fleet, columns), cells);
  });
}

/** @param {Row[]} rows Those of one group that are shown. @param {number} size @param {Fleet} fleet @param {string[]} columns */
function groupRow(rows, size, fleet, columns) {
  const [namespace, name = 'Other systems'] = rows[0].group.split('/');
  const detail = namespace ? `Control plane in namespace ${namespace} · ${ui.systemCount(size)}` : ui.systemCount(size);
  const title = el(
    'span',
    { class: 'group' },
    selectBox(`Select ${rows[0].group || name}`, rows),
    name,
    ' ',
    el('span', { class: 'muted' }, detail),
  );
  const members = namespace ? rows.flatMap(({ system }) => fleet.members.get(system.Id) ?? []) : [];
  const maintenance = rows.map(({ system }) => {
    const text = fleet.members.get(system.Id)?.Maintenance;
    return Boolean(namespace && text) && ui.notice('Warning', `${system.Id}: ${text}`);
  });
  const content = [
    el('div', { class: 'toolbar wide' }, title, members.length > 0 && quorumState(members[0])),
    ...maintenance,
  ];
  return el('tr', {}, el('th', { scope: 'rowgroup', colspan: columns.length }, content));
}

/** @param {Row} row @param {Fleet} fleet @param {string[]} columns */
function systemRow(row, fleet, columns) {
  const { system, group } = row;
  const id = stableId(system);
  const name = el(
    'th',
    { scope: 'row' },
    selectBox(`Select ${id}`, [row]),
    el('a', { href: `#/systems/${id}` }, system.Id),
  );
  const cell = (/** @type {import('./dom.js').Child} */ value) => el('td', {}, ui.orDash(value));
  const member = fleet.members.get(system.Id);
  const phase = member ? phaseState(member, system) : unread(member);
  const drives = fleet.media.get(system.Id);
  const tasks = fleet.tasks.get(id) ?? [];
  const media = drives ? mediaLines(drives, tasks) : unread(drives);
  const boot = bootState(tasks.findLast(isBoot));
  return el(
    'tr',
    { 'data-key': id },
    name,
    cell(ui.powerState(system.PowerState)),
    columns.includes('Health') && el('td', { class: 'health' }, ui.orDash(ui.healthState(system.Status.Health))),
    columns.includes('Phase') && el('td', { class: 'phase' }, ui.orDash(group && phase)),
    cell(system.Oem.KubeVirt.Node),
    cell(addressLines(system.Oem.KubeVirt)),
    cell(boot ? el('div', {}, media && el('div', {}, media), boot) : media),
  );
}

/** Shows the first address of each kind, and counts the others. @param {import('./redfish.js').Placement} vm */
function addressLines({ IPAddresses = [], MACAddresses = [] }) {
  const lines = [IPAddresses, MACAddresses]
    .filter((all) => all.length > 0)
    .map((all) => el('code', { title: all.join(', ') }, all[0], all.length > 1 && ` +${all.length - 1}`));
  return lines.length > 0 && el('div', { class: 'addresses' }, lines);
}

/** Neither the system nor its media show a boot that is importing or has failed. @param {import('./redfish.js').Task} [task] */
function bootState(task) {
  if (task?.TaskState === 'Exception') return ui.state('Boot from ISO failed', 'error');
  if (!task || !isRunning(task)) return null;
  return ui.state(
    `Boot from ISO${task.PercentComplete === null ? '' : ` · ${task.PercentComplete}%`}`,
    task.TaskStatus === 'OK' ? 'busy' : 'warning',
  );
}

/** @param {null | undefined} value Undefined while loading, null after a failure. */
function unread(value) {
  return el('span', { class: 'muted' }, value === null ? 'Unknown' : '…');
}

/** @param {number} page @param {number} pages @param {(step: number) => void} turn */
function pager(page, pages, turn) {
  /** @param {string} label @param {number} step @param {number} end */
  const button = (label, step, end) =>
    el('button', { type: 'button', 'data-key': label, disabled: page === end, onclick: () => turn(step) }, label);
  const position = el('span', { class: 'muted' }, `Page ${page} of ${pages}`);
  const content = [position, button('Previous', -1, 1), button('Next', 1, pages)];
  return el('nav', { class: 'toolbar end', 'aria-label': 'Pages' }, content);
}
