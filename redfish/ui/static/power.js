// The power actions.
import { el } from './dom.js';
import { menu } from './menu.js';
import { stableId, systemUri } from './redfish.js';
import { oemParameter, risksOf } from './risk.js';

/**
 * Each ResetType that is offered, with the power states in which it makes sense. Null is an unknown state.
 * @type {{type: string, label: string, kind?: string, states: (string | null)[], effect: string}[]}
 */
export const resets = [
  {
    type: 'On',
    label: 'Power on',
    kind: 'Start',
    states: ['Off', null],
    effect: 'The VM starts with its current boot settings.',
  },
  { type: 'Resume', label: 'Resume', states: ['Paused'], effect: 'The VM continues where it was paused.' },
  { type: 'Pause', label: 'Pause', kind: 'Pause', states: ['On'], effect: 'The VM is frozen until you resume it.' },
  {
    type: 'GracefulRestart',
    label: 'Restart',
    kind: 'Restart',
    states: ['On', 'Paused'],
    effect: 'The VM’s operating system is asked to shut down, and the VM then starts again.',
  },
  {
    type: 'GracefulShutdown',
    label: 'Shut down',
    kind: 'Stop',
    states: ['On', 'Paused'],
    effect:
      'The VM’s operating system is asked to shut down. If it is still running when the VM’s termination grace period ends, the power is cut.',
  },
  {
    type: 'ForceRestart',
    label: 'Force restart',
    kind: 'Restart',
    states: ['On', 'Paused', 'PoweringOn'],
    effect: 'The VM stops at once and starts again. Unsaved data is lost.',
  },
  {
    type: 'ForceOff',
    label: 'Force off',
    kind: 'Stop',
    states: ['On', 'Paused', 'PoweringOn', 'PoweringOff', null],
    effect:
      'The VM stops at once, as if its power were cut. If it is waiting to start, that start is cancelled. Unsaved data is lost.',
  },
];

/** The first of these that is offered gets a button of its own. */
const usualTypes = ['On', 'Resume', 'GracefulShutdown'];

/** @param {(typeof resets)[number]} reset @returns {import('./action.js').Action} */
export function resetAction({ type, label, kind = '', states, effect }) {
  const isForced = type.startsWith('Force');
  return {
    name: label,
    states, // a restart would start a system that is off
    risks: (systems) => risksOf(kind, systems).filter(({ Id }) => !(isForced && Id === 'ShutdownSkipped')),
    propose: (_, subject) => ({
      question: { title: `${label} ${subject}?`, action: label, danger: isForced },
      content: [el('p', {}, effect)],
      change: (system, accepted) => ({
        method: 'POST',
        uri: `${systemUri(stableId(system))}/Actions/ComputerSystem.Reset`,
        body: { ResetType: type, Oem: oemParameter(accepted) },
      }),
    }),
  };
}

/**
 * @param {import('./machine.js').Snapshot} snapshot
 * @param {import('./machine.js').Machine} machine
 * @param {AbortSignal} signal
 */
export function powerButtons({ system, canOperate }, machine, signal) {
  const allowed = system.Actions['#ComputerSystem.Reset']['ResetType@Redfish.AllowableValues'];
  const offered = resets.filter(({ type, states }) => allowed.includes(type) && states.includes(system.PowerState));
  const usual = offered.find(({ type }) => usualTypes.includes(type));
  /** @param {(typeof resets)[number]} reset */
  function button(reset) {
    const { type, label } = reset;
    const onclick = () => machine.act(resetAction(reset), signal);
    const style = type.startsWith('Force') ? 'danger' : reset === usual && 'primary';
    return el('button', { type: 'button', class: style, 'data-key': type, disabled: !canOperate, onclick }, label);
  }
  const others = offered.filter((reset) => reset !== usual).map(button);
  const opener = { id: 'power-menu', text: 'Power', label: 'Power actions', disabled: !canOperate };
  const buttons = [usual && button(usual), others.length > 0 && menu(opener, ...others)];
  return el('div', { class: 'toolbar', role: 'group', 'aria-label': 'Power' }, buttons);
}
