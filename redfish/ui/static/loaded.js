// A tab whose content is read separately from the system.
import { render } from './dom.js';
import { refresher } from './live.js';
import { stableId } from './redfish.js';
import { failure, placeholder, staleNotice } from './widgets.js';

/**
 * Returns a tab that shows what build resolves to, and builds it again with every snapshot.
 * @param {string} what Completes "Cannot load".
 * @param {(id: string, system: import('./redfish.js').System) => Promise<Node[]>} build
 * @returns {import('./system.js').Tab}
 */
export function loadedTab(what, build) {
  return (panel, machine, signal) => {
    /** @type {Node[] | undefined} */
    let content;
    async function load() {
      const system = machine.snapshot?.system;
      const copy = () => (content ?? []).map((node) => node.cloneNode(true)); // render consumes its nodes
      try {
        if (system) content = await build(stableId(system), system);
        render(panel, copy());
      } catch (error) {
        const warning = !machine.error && staleNotice(error); // otherwise the page has one
        render(panel, content ? [warning, ...copy()] : failure(`Cannot load ${what}`, error, refresh));
      }
      return undefined;
    }
    const refresh = refresher(load, signal);
    render(panel, placeholder('Loading…'));
    return refresh;
  };
}
