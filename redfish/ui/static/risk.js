// Shows what the server says that an action puts at risk, and asks for the consent that it names.
import { el } from './dom.js';
import { groupOf, stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').System} System */
/** @typedef {import('./redfish.js').Risk} Risk */
/** A risk of the system with that stable ID. @typedef {Risk & {system: string}} Found */

/** Stands in while an upgrade has left a replica that publishes none. @type {Risk[]} */
const unknownRisks = [
  {
    Id: 'DataOverwritten',
    Actions: ['Start', 'Stop', 'Restart', 'Pause', 'Insert', 'Eject', 'BootImage'],
    OverrideTargets: ['Cd', 'Pxe', 'UefiHttp', 'UefiBootNext'],
    Message: 'The server does not say what this puts at risk. Data may be lost, or a control plane may lose quorum.',
    Consent: 'Go ahead anyway',
  },
];

/** @param {System} system */
const published = (system) => system.Oem.KubeVirt.Risks ?? unknownRisks;

/** @param {System} system @param {string} id */
function hasRisk(system, id) {
  return published(system).some((risk) => risk.Id === id);
}

/** The same ID can also be a mere warning. @param {System} system @param {string} id */
export function needsConsent(system, id) {
  return published(system).some((risk) => risk.Id === id && risk.Consent);
}

/** Returns the risks of sending an action to all of the systems. @param {string} action @param {System[]} systems @returns {Found[]} */
export function risksOf(action, systems) {
  return systems.flatMap((system) => {
    const siblings = systems.filter((other) => groupOf(other) === groupOf(system));
    return published(system)
      .filter(({ Actions }) => Actions.includes(action))
      .filter(({ Id, MinSystems = 0 }) => siblings.filter((other) => hasRisk(other, Id)).length >= MinSystems)
      .map((risk) => ({ ...risk, system: stableId(system) }));
  });
}

/** Returns the risks of a boot override for the target. @param {string} target @param {System} system @returns {Found[]} */
export function overrideRisks(target, system) {
  return published(system)
    .filter(({ OverrideTargets = [] }) => OverrideTargets.includes(target))
    .map((risk) => ({ ...risk, system: stableId(system) }));
}

/** @param {Found[]} current @param {Found[]} shown */
export function hasNewRisk(current, shown) {
  /** @param {Found} a @param {Found} b */
  const isSame = (a, b) => a.Id === b.Id && a.system === b.system && a.Consent === b.Consent;
  return current.some((risk) => !shown.some((other) => isSame(risk, other)));
}

/** Returns one notice for the systems that share a text. @param {Found[]} risks @param {boolean} withNames */
export function riskNotices(risks, withNames) {
  const textOf = (/** @type {Found} */ { Message, Resolution = '' }) => `${Message} ${Resolution}`.trim();
  return distinct(risks.map(textOf)).map((text) => {
    const same = risks.filter((risk) => textOf(risk) === text);
    const names = withNames && `${same.map((risk) => risk.system).join(', ')}: `;
    return ui.notice(same[0].Consent ? 'Critical' : 'Warning', names, text);
  });
}

/** Returns boxes without whose ticks a dialog cannot be confirmed. @param {Found[]} risks */
export function consentBoxes(risks) {
  const labels = distinct(risks.flatMap((risk) => risk.Consent ?? []));
  return labels.map((label) => ui.checkField(label, el('input', { type: 'checkbox', required: true })));
}

/** @param {string[]} texts */
const distinct = (texts) => [...new Set(texts)];
