// The list of systems. Search and grouping cover all of them, but only one page of rows is in the document.
import { el, render } from './dom.js';
import { Fleet, search } from './fleet.js';
import { stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./fleet.js').Row} Row */

const pageSize = 50;
const columns = ['System', 'Power', 'Health', 'Node', 'Media'];

/** The fragment of the list as it was last shown, with its search and page. */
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

  /** @param {number} to */
  function go(to) {
    page = to;
    saveRoute(input.value, page);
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
    render(count, found.length < rows.length && `${found.length.toLocaleString()} of `, systemCount(rows.length));
    render(alert, Boolean(error) && ui.staleNotice(error));
    if (found.length === 0) return render(content, emptyState(rows.length, input.value));
    render(content, systemTable(shown, found, fleet), pages > 1 && pager(page, pages, (step) => go(page + step)));
  }

  input.addEventListener('input', () => go(1));
  document.title = 'Systems · KubeVirt Redfish';
  const title = el('div', { class: 'toolbar wide' }, el('h1', {}, 'Systems'), count);
  const heading = el('div', { class: 'toolbar spread' }, title, input);
  main.replaceChildren(el('div', { class: 'stack' }, heading, alert, content));
  saveRoute(input.value, page);
  update();
}

/** Returns the search field, which the key "/" focuses. @param {string} value @param {AbortSignal} signal */
function searchInput(value, signal) {
  const placeholder = 'Search name, control plane, node or state';
  const input = el('input', { type: 'search', class: 'search', 'aria-label': 'Search systems', placeholder, value });
  /** @param {KeyboardEvent} event */
  function focusOnSlash(event) {
    if (event.key !== '/' || event.target === input || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    input.focus();
  }
  document.addEventListener('keydown', focusOnSlash, { signal });
  return input;
}

/** @param {string} query @param {number} page */
function saveRoute(query, page) {
  const parameters = new URLSearchParams();
  if (query) parameters.set('q', query);
  if (page > 1) parameters.set('page', String(page));
  listRoute = parameters.size > 0 ? `#/?${parameters}` : '#/';
  history.replaceState(null, '', listRoute);
}

/** @param {number} n */
function systemCount(n) {
  return `${n.toLocaleString()} ${n === 1 ? 'system' : 'systems'}`;
}

/** @param {number} total @param {string} query */
function emptyState(total, query) {
  return total === 0
    ? ui.placeholder(
        'No systems',
        ui.muted('Your account sees no VM. An administrator can expose VMs and grant access.'),
      )
    : ui.placeholder('No matching systems', ui.muted(`Nothing matches “${query}”.`));
}

/** @param {Row[]} shown @param {Row[]} found @param {Fleet} fleet */
function systemTable(shown, found, fleet) {
  /** @type {Map<string, number>} */
  const sizes = new Map();
  for (const { group } of found) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  const bodies = [...new Set(shown.map((row) => row.group))].map((group) => {
    const rows = shown.filter((row) => row.group === group);
    const cells = rows.map(({ system }) => systemRow(system, fleet.media.get(system.Id)));
    const isGrouped = fleet.rows?.[0].group !== ''; // systems without a control plane come last
    return el('tbody', { 'data-key': group }, isGrouped && groupRow(group, sizes.get(group) ?? 0), cells);
  });
  const table = el('table', { class: 'systems', 'aria-label': 'Systems' }, ui.tableHead(columns), bodies);
  return el('div', { class: 'card flush', 'data-key': 'table' }, table);
}

/** @param {string} group @param {number} size */
function groupRow(group, size) {
  const [namespace, name] = group.split('/');
  const detail = group ? `Control plane in ${namespace} · ${systemCount(size)}` : systemCount(size);
  const title = [name ?? 'Other systems', ' ', el('span', { class: 'muted' }, detail)];
  return el('tr', {}, el('th', { scope: 'rowgroup', colspan: columns.length }, title));
}

/** @param {import('./redfish.js').Summary} system @param {import('./redfish.js').Medium[] | null | undefined} media */
function systemRow(system, media) {
  const link = el('a', { href: `#/systems/${stableId(system)}` }, system.Id);
  const states = [ui.powerState(system.PowerState), ui.healthState(system.Status.Health)];
  const values = [...states, system.Oem.KubeVirt.Node, mediaText(media)];
  const cells = values.map((value) => el('td', {}, ui.orDash(value)));
  return el('tr', { 'data-key': stableId(system) }, el('th', { scope: 'row' }, link), cells);
}

/** @param {import('./redfish.js').Medium[] | null | undefined} media Undefined while loading, null after a failure. */
function mediaText(media) {
  if (!media) return el('span', { class: 'muted' }, media === null ? 'Unknown' : '…');
  const names = media.filter((m) => m.Image).map((m) => (m.Inserted ? m.ImageName : `${m.ImageName} (failed)`));
  return names.join(', ');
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
