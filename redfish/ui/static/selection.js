// The systems that are ticked in the list, and the actions on all of them.
import { runAction } from './action.js';
import { request } from './api.js';
import { confirm } from './dialog.js';
import { el, render } from './dom.js';
import { imageFields } from './image.js';
import { bootAction } from './iso.js';
import { ejectAction } from './media.js';
import { resetAction, resets } from './power.js';
import { readCanOperate, readNewWarnings, stableId, warningsOf } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').Summary} Summary */
/** @typedef {import('./action.js').Action} Action */
/**
 * The outcome of the last request to each system, by stable ID.
 * @typedef {Map<string, {isAccepted: boolean, details: import('./machine.js').Report[]}>} Outcomes
 */

export class Selection {
  #bar = el('fieldset', { class: 'card toolbar', 'aria-label': 'Selected systems', hidden: true });
  #results = el('div', { class: 'stack tight results', role: 'alert' });
  root = el('div', { class: 'stack tight selection' }, this.#results, this.#bar);
  /** Stable IDs. @type {Set<string>} */
  #ticked = new Set();
  /** @type {Summary[]} */
  #shown = [];
  #canOperate = true;
  #isBusy = false;
  #table;
  #signal;

  /** @param {HTMLElement} table Contains the checkboxes. @param {AbortSignal} signal */
  constructor(table, signal) {
    this.#table = table;
    this.#signal = signal;
    table.addEventListener('change', ({ target }) => this.#toggle(/** @type {HTMLInputElement} */ (target)));
    readCanOperate()
      .catch(() => true) // the server decides in any case
      .then((canOperate) => {
        this.#canOperate = canOperate;
        this.#render();
      });
  }

  /** Call it after each rendering of the table. No action reaches a system that is out of sight. @param {Summary[]} shown */
  update(shown) {
    this.#shown = shown;
    this.#ticked = new Set(shown.map(stableId).filter((id) => this.#ticked.has(id)));
    this.#render();
  }

  /** @param {HTMLInputElement} box */
  #toggle(box) {
    for (const id of box.value.split(' ')) {
      if (box.checked) this.#ticked.add(id);
      else this.#ticked.delete(id);
    }
    this.#render();
  }

  #selected() {
    return this.#shown.filter((system) => this.#ticked.has(stableId(system)));
  }

  #render() {
    for (const box of this.#table.querySelectorAll('input')) {
      const ticks = box.value.split(' ').map((id) => this.#ticked.has(id));
      box.checked = !ticks.includes(false);
      box.indeterminate = !box.checked && ticks.includes(true);
      box.disabled = !this.#canOperate;
    }
    this.#bar.hidden = this.#ticked.size === 0;
    render(this.#bar, el('strong', {}, `${this.#ticked.size} selected`), this.#buttons());
  }

  #buttons() {
    /** @param {string} label @param {() => unknown} onclick */
    const button = (label, onclick) =>
      el('button', { type: 'button', class: label.startsWith('Force') && 'danger', 'data-key': label, onclick }, label);
    const power = resets.map((reset) => {
      // A restart would start a system that is off, so each action goes only to those whose own page offers it.
      const suited = () => this.#selected().filter((system) => reset.states.includes(system.PowerState));
      return suited().length > 0 && button(reset.label, () => this.#run(resetAction(reset), suited()));
    });
    const eject = () => this.#run(ejectAction('Cd', 'Virtual CD'), this.#selected());
    return [...power, button('Boot from ISO', () => this.#boot()), button('Eject CD', eject)];
  }

  async #boot() {
    const systems = this.#selected();
    const image = imageFields({ autofocus: true });
    const question = { title: 'Boot from ISO', action: 'Continue', signal: this.#signal };
    if (await confirm(question, image.fields)) await this.#run(bootAction(image.read()), systems);
  }

  /** @param {Action} action @param {Summary[]} systems */
  async #run(action, systems) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    /** @type {Outcomes} */
    const outcomes = new Map();
    try {
      await runAction(action, systems.map(stableId), this.#signal, (change) =>
        this.#send(action.name, change, outcomes),
      );
      if (outcomes.size > 0) this.#reportOutcomes(action.name, outcomes);
    } catch (error) {
      this.#report({ severity: 'Critical', text: `${action.name} was not sent. ${ui.errorText(error)}` });
    }
    this.#isBusy = false;
    this.#bar.disabled = false;
  }

  /**
   * Records the outcome of one request, and resolves to its error, or to null.
   * @param {string} name @param {import('./action.js').Confirmed} change @param {Outcomes} outcomes
   */
  async #send(name, { method, uri, body, system }, outcomes) {
    const id = stableId(system);
    this.#bar.disabled = true;
    this.#report({ severity: 'OK', text: `${name}: sending to ${id}…`, details: detailsOf(outcomes) });
    try {
      const response = await request(method, uri, body);
      const warnings = [...warningsOf(response), ...(await readNewWarnings(system))];
      const details = warnings.map(({ severity, text }) => ({ severity, text: `${id}: ${text}` }));
      outcomes.set(id, { isAccepted: true, details });
      return null;
    } catch (error) {
      const text = `${name} failed for ${id}. ${ui.errorText(error)}`;
      outcomes.set(id, { isAccepted: false, details: [{ severity: 'Critical', text }] });
      return error;
    }
  }

  /** @param {string} name @param {Outcomes} outcomes */
  #reportOutcomes(name, outcomes) {
    const accepted = [...outcomes.values()].filter(({ isAccepted }) => isAccepted).length;
    const text = `${name}: accepted for ${accepted} of ${ui.systemCount(outcomes.size)}.`;
    this.#report({ severity: 'OK', text, details: detailsOf(outcomes) });
  }

  /** @param {import('./machine.js').Report} report */
  #report(report) {
    render(
      this.#results,
      ui.reportNotice(report, () => render(this.#results)),
    );
  }
}

/** @param {Outcomes} outcomes */
function detailsOf(outcomes) {
  return [...outcomes.values()].flatMap(({ details }) => details);
}

/** Returns a checkbox that ticks the systems of some rows. @param {string} label @param {{system: Summary}[]} rows */
export function selectBox(label, rows) {
  return el('input', {
    type: 'checkbox',
    'aria-label': label,
    value: rows.map((row) => stableId(row.system)).join(' '),
  });
}
