// Small pieces that the pages share.
import { el } from './dom.js';

/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('./redfish.js').Health} Health */

const powerStates = {
  On: ['On', 'ok'],
  Off: ['Off', ''],
  PoweringOn: ['Powering on', 'busy'],
  PoweringOff: ['Powering off', 'busy'],
  Paused: ['Paused', 'warning'],
};
const healthTones = { OK: 'ok', Warning: 'warning', Critical: 'error' };

/** @param {string} text @param {string} tone */
export function state(text, tone) {
  return el('span', { class: `state ${tone}` }, text);
}

/** @param {import('./redfish.js').PowerState | null} power */
export function powerText(power) {
  return power ? powerStates[power][0] : 'Unknown';
}

/** @param {import('./redfish.js').PowerState | null} power */
export function powerState(power) {
  return state(powerText(power), power ? powerStates[power][1] : '');
}

/** Returns null for "OK", which a VM also has while it is off or its guest is broken. @param {Health | null | undefined} health */
export function healthState(health) {
  if (health === 'OK') return null;
  return state(health ?? 'Unknown', health ? healthTones[health] : '');
}

/** @param {Health} severity @param {...Child} content */
export function notice(severity, ...content) {
  return el('div', { class: `notice ${severity === 'OK' ? '' : healthTones[severity]}` }, content);
}

/** @param {unknown} error */
export function errorText(error) {
  return error instanceof Error ? error.message : String(error);
}

/** Says that what is shown may be out of date. @param {unknown} error */
export function staleNotice(error) {
  return notice('Warning', `This page may be out of date. ${errorText(error)}`);
}

/** Fills the place of content that is loading, absent or unavailable. @param {string} title @param {...Child} content */
export function placeholder(title, ...content) {
  return el('div', { class: 'card placeholder stack tight', role: 'status' }, el('h2', {}, title), content);
}

/** @param {string} title @param {unknown} error @param {() => void} retry */
export function failure(title, error, retry) {
  const button = el('button', { type: 'button', 'data-key': 'retry', onclick: retry }, 'Try again');
  return placeholder(title, muted(errorText(error)), button);
}

/** Returns the value after its name, or null without a value. @param {string} name @param {Child} value */
export function labeled(name, value) {
  return value ? el('span', {}, el('span', { class: 'muted' }, `${name} `), value) : null;
}

/** @param {string} text */
export function muted(text) {
  return el('p', { class: 'muted' }, text);
}

/** @param {Child} value */
export function orDash(value) {
  return value === 0 || value ? value : el('span', { class: 'muted none' }, '–');
}

/** @param {string | undefined} timestamp */
export function time(timestamp) {
  if (!timestamp) return null;
  const text = new Date(timestamp).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
  return el('time', { datetime: timestamp }, text);
}

/** @param {string} title @param {...(Child | Child[])} content */
export function card(title, ...content) {
  return el('section', { class: 'card stack', 'aria-label': title }, el('h2', {}, title), ...content);
}

/** @param {Record<string, Child>} values */
export function facts(values) {
  const items = Object.entries(values).flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, orDash(value))]);
  return el('dl', { class: 'facts' }, items);
}

/** @param {string[]} columns @param {Child[][]} rows @param {string} emptyText */
export function table(columns, rows, emptyText) {
  if (rows.length === 0) return muted(emptyText);
  const cells = (/** @type {Child[]} */ row) => row.map((value) => el('td', {}, orDash(value)));
  const body = rows.map((row) => el('tr', {}, cells(row)));
  return el('div', { class: 'scroll' }, el('table', {}, tableHead(columns), el('tbody', {}, body)));
}

/** @param {string[]} columns */
function tableHead(columns) {
  const cells = columns.map((name) => el('th', { scope: 'col' }, name));
  return el('thead', {}, el('tr', {}, cells));
}

/** @param {string} label @param {HTMLElement} control */
export function field(label, control) {
  return el('label', { class: 'field' }, label, control);
}

/** @param {string} label @param {HTMLInputElement} control */
export function checkField(label, control) {
  return el('label', { class: 'check' }, control, label);
}

/**
 * Returns a form that ignores submissions while the previous one is running. Its button is not disabled meanwhile,
 * because that would take the focus from it.
 * @param {() => Promise<unknown>} submit
 * @param {...Child} content
 */
export function form(submit, ...content) {
  const element = el('form', { class: 'stack' }, content);
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    if (element.ariaBusy) return;
    element.ariaBusy = 'true';
    submit().finally(() => element.removeAttribute('aria-busy'));
  });
  return element;
}

/** @param {number} n */
export function systemCount(n) {
  return `${n.toLocaleString()} ${n === 1 ? 'system' : 'systems'}`;
}

/**
 * Returns one notice with a line for each detail, in the tone of its worst part.
 * @param {Health} severity @param {import('./machine.js').Report[]} details @param {...Child} content
 */
export function detailedNotice(severity, details, ...content) {
  const all = [severity, ...details.map((detail) => detail.severity)];
  const worst = all.includes('Critical') ? 'Critical' : all.find((health) => health !== 'OK');
  return notice(worst ?? 'OK', ...content, ...details.map(({ text }) => el('p', {}, text)));
}

/** @param {import('./machine.js').Report} report @param {() => void} dismiss */
export function reportNotice({ severity, text, details = [] }, dismiss) {
  const button = el('button', { type: 'button', class: 'link', onclick: dismiss }, 'Dismiss');
  return detailedNotice(severity, details, button, text);
}
