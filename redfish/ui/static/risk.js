// Shows what the server says that an action puts at risk, and asks for the consent that it names.
import { el } from './dom.js';
import { groupOf, stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').System} System */
/** @typedef {import('./redfish.js').Risk} Risk */
/** A risk, and the system that has it. @typedef {Risk & {system: System}} Found */

/** @param {System} system @param {string} id */
function hasRisk(system, id) {
  return system.Oem.KubeVirt.Risks.some((risk) => risk.Id === id);
}

/** The same ID can also be a mere warning. @param {System} system @param {string} id */
export function needsConsent(system, id) {
  return system.Oem.KubeVirt.Risks.some((risk) => risk.Id === id && risk.Consent);
}

/** Returns the risks of sending an action to all of the systems. @param {string} action @param {System[]} systems @returns {Found[]} */
export function risksOf(action, systems) {
  return systems.flatMap((system) => {
    const siblings = systems.filter((other) => groupOf(other) === groupOf(system));
    return system.Oem.KubeVirt.Risks.filter(({ Actions }) => Actions.includes(action))
      .filter(({ Id, MinSystems = 0 }) => siblings.filter((other) => hasRisk(other, Id)).length >= MinSystems)
      .map((risk) => ({ ...risk, system }));
  });
}

/** Returns the risks of a boot override for the target. @param {string} target @param {System} system @returns {Found[]} */
export function overrideRisks(target, system) {
  const { Risks } = system.Oem.KubeVirt;
  return Risks.filter((risk) => risk.OverrideTargets?.includes(target)).map((risk) => ({ ...risk, system }));
}

/**
 * Returns the IDs that the user has accepted for a system by ticking every box. The loss of quorum is accepted for a
 * control plane: a member that did not have this risk gains it when the others go down.
 * @param {Found[]} shown @param {System} system
 */
export function acceptedRisks(shown, system) {
  const concernsSystem = (/** @type {Found} */ risk) =>
    risk.Id === 'QuorumLoss' ? groupOf(risk.system) === groupOf(system) : risk.system === system;
  return distinct(shown.filter((risk) => risk.Consent && concernsSystem(risk)).map((risk) => risk.Id));
}

/** Returns the parameter Oem of a change. @param {string[]} AcceptedRisks @param {object} [others] */
export function oemParameter(AcceptedRisks, others) {
  return { KubeVirt: { ...others, AcceptedRisks } };
}

/**
 * Returns the risks that need consent, and then the mere warnings. A dialog cannot be confirmed until the box in each
 * of the former is ticked.
 * @param {Found[]} risks @param {boolean} withNames
 */
export function riskNotices(risks, withNames) {
  if (risks.length === 0) return null;
  const consents = distinct(risks.flatMap((risk) => risk.Consent || []));
  const toAccept = consents.map((consent) => {
    const same = risks.filter((risk) => risk.Consent === consent);
    return consentNotice(consent, paragraphs(same, withNames));
  });
  const others = risks.filter((risk) => !risk.Consent);
  const warnings = paragraphs(others, withNames).map((text) => ui.notice('Warning', text));
  const which = consents.length === 1 ? 'this risk' : `these ${consents.length} risks`;
  const intro = consents.length > 0 && el('p', {}, `To go ahead, you must accept ${which}.`);
  return el('div', { class: 'stack tight' }, intro, toAccept, warnings);
}

/** Returns one paragraph for the systems that share a text. @param {Found[]} risks @param {boolean} withNames */
function paragraphs(risks, withNames) {
  const textOf = (/** @type {Found} */ { Message, Resolution = '' }) => `${Message} ${Resolution}`.trim();
  return distinct(risks.map(textOf)).map((text) => {
    const systems = risks.filter((risk) => textOf(risk) === text).map((risk) => stableId(risk.system));
    return el('p', {}, withNames && `${systems.join(', ')}: `, text);
  });
}

/**
 * As a visible label, a consent such as "Overwrite any data on the disks" would read like an option that does so. It
 * only tells the boxes apart for a screen reader, which also gets the texts that the box accepts.
 * @param {string} consent @param {HTMLElement[]} texts
 */
function consentNotice(consent, texts) {
  const id = `risk-${encodeURIComponent(consent)}`;
  const name = `I accept the risk: ${consent}`;
  const box = el('input', { type: 'checkbox', required: true, 'aria-label': name, 'aria-describedby': id });
  return ui.notice('Critical', el('div', { id, class: 'stack tight' }, texts), ui.checkField('I accept', box));
}

/** @param {string[]} texts */
const distinct = (texts) => [...new Set(texts)];
