// The systems that are ticked in the list, and the actions on all of them.
import { confirmAction } from './action.js';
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
    try {
      const ids = systems.map(stableId);
      const posts = await confirmAction(action, ids, this.#signal);
      if (posts.length > 0) await this.#send(action.name, ids, posts);
    } catch (error) {
      this.#report({ severity: 'Critical', text: `${action.name} was not sent. ${ui.errorText(error)}` });
    }
    this.#isBusy = false;
    this.#bar.disabled = false;
  }

  /**
   * Sends one request after the other, so that the server judges each member with the previous ones already down.
   * @param {string} name @param {string[]} ids @param {import('./action.js').Confirmed[]} posts
   */
  async #send(name, ids, posts) {
    /** @type {import('./machine.js').Report[]} */
    const details = [];
    let accepted = 0;
    this.#bar.disabled = true;
    for (const [index, id] of ids.entries()) {
      this.#report({ severity: 'OK', text: `${name}: sending to ${id}…`, details });
      try {
        const response = await request('POST', posts[index].uri, posts[index].body);
        const warnings = [...warningsOf(response), ...(await readNewWarnings(posts[index].system))];
        details.push(...warnings.map(({ severity, text }) => ({ severity, text: `${id}: ${text}` })));
        accepted++;
      } catch (error) {
        details.push({ severity: 'Critical', text: `${name} failed for ${id}. ${ui.errorText(error)}` });
      }
    }
    this.#report({
      severity: 'OK',
      text: `${name}: accepted for ${accepted} of ${ui.systemCount(ids.length)}.`,
      details,
    });
  }

  /** @param {import('./machine.js').Report} report */
  #report(report) {
    render(
      this.#results,
      ui.reportNotice(report, () => render(this.#results)),
    );
  }
}

/** Returns a checkbox that ticks the systems of some rows. @param {string} label @param {{system: Summary}[]} rows */
export function selectBox(label, rows) {
  return el('input', {
    type: 'checkbox',
    'aria-label': label,
    value: rows.map((row) => stableId(row.system)).join(' '),
  });
}
