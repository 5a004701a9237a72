// The systems that are ticked in the list, and the actions on all of them.
import { bulkEvents, bulkReport, isSending, runBulk } from './bulk.js';
import { confirm } from './dialog.js';
import { el, render } from './dom.js';
import { imageFields } from './image.js';
import { bootAction } from './iso.js';
import { ejectAction } from './media.js';
import { resetAction, resets } from './power.js';
import { readCanOperate, stableId } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').Summary} Summary */
/** @typedef {{system: Summary}} Row */

export class Selection {
  #bar = el('fieldset', { class: 'card toolbar', 'aria-label': 'Selected systems', hidden: true });
  root = el('div', { class: 'stack tight selection' }, bulkReport, this.#bar);
  /** Stable IDs. @type {Set<string>} */
  #ticked = new Set();
  /** @type {Row[]} */
  #all = [];
  /** @type {Row[]} */
  #shown = [];
  /** Keeps the URL for another attempt. */
  #image = imageFields({ autofocus: true });
  #canOperate = true;
  #isBusy = false;
  #table;
  #signal;

  /** @param {HTMLElement} table Contains the checkboxes. @param {AbortSignal} signal */
  constructor(table, signal) {
    this.#table = table;
    this.#signal = signal;
    table.addEventListener('change', ({ target }) => this.#toggle(/** @type {HTMLInputElement} */ (target)));
    bulkEvents.addEventListener('change', () => this.#disableWhileSending(), { signal });
    readCanOperate()
      .catch(() => true) // the server decides in any case
      .then((canOperate) => {
        this.#canOperate = canOperate;
        this.#render();
      });
  }

  /** Call it after each rendering of the table. @param {Row[]} all @param {Row[]} shown */
  update(all, shown) {
    this.#all = all;
    this.#shown = shown;
    this.#ticked = new Set(this.#selected().map(stableId));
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
    if (this.#ticked.size === 0) return []; // spares a long list the scan at each key of a search
    return this.#all.map((row) => row.system).filter((system) => this.#ticked.has(stableId(system)));
  }

  /** Counts the ticks that a search or another page hides. */
  #countHidden() {
    return this.#ticked.size - this.#shown.filter(({ system }) => this.#ticked.has(stableId(system))).length;
  }

  #disableWhileSending() {
    this.#bar.disabled = isSending;
  }

  #render() {
    for (const box of this.#table.querySelectorAll('input')) {
      const ticks = box.value.split(' ').map((id) => this.#ticked.has(id));
      box.checked = !ticks.includes(false);
      box.indeterminate = !box.checked && ticks.includes(true);
      box.disabled = !this.#canOperate;
    }
    this.#bar.hidden = this.#ticked.size === 0;
    this.#disableWhileSending();
    const hidden = this.#countHidden();
    render(
      this.#bar,
      el('strong', {}, `${this.#ticked.size} selected`),
      hidden > 0 && ui.state(`${hidden} not shown`, 'warning'),
      this.#buttons(),
    );
  }

  #buttons() {
    /** @param {string} label @param {() => unknown} onclick */
    const button = (label, onclick) =>
      el('button', { type: 'button', class: label.startsWith('Force') && 'danger', 'data-key': label, onclick }, label);
    const selected = this.#selected();
    const power = resets
      .filter((reset) => selected.some((system) => reset.states.includes(system.PowerState)))
      .map((reset) => button(reset.label, () => this.#run(resetAction(reset))));
    const clear = () => {
      this.#ticked.clear();
      this.#render();
      this.#table.focus({ preventScroll: true }); // the bar is gone
    };
    return [
      ...power,
      button('Boot from ISO', () => this.#boot()),
      button('Eject CD', () => this.#run(ejectAction('Cd', 'Virtual CD'))),
      button('Clear selection', clear),
    ];
  }

  async #boot() {
    const ids = this.#selected().map(stableId); // now, so that the report names a VM that is deleted meanwhile
    const question = { title: 'Boot from ISO', action: 'Continue', signal: this.#signal };
    if (await confirm(question, this.#image.fields)) await this.#run(bootAction(this.#image.read()), ids);
  }

  /** @param {import('./action.js').Action} action @param {string[]} ids */
  async #run(action, ids = this.#selected().map(stableId)) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    const hidden = this.#countHidden();
    const text = `Your selection includes ${ui.systemCount(hidden)} that the list does not show now.`;
    await runBulk(action, ids, { signal: this.#signal, note: hidden > 0 && ui.notice('Warning', text) });
    this.#isBusy = false;
  }
}

/** Returns a checkbox that ticks the systems of some rows. @param {string} label @param {Row[]} rows */
export function selectBox(label, rows) {
  return el('input', {
    type: 'checkbox',
    'aria-label': label,
    value: rows.map((row) => stableId(row.system)).join(' '),
  });
}
