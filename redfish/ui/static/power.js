// The power actions.
import { el } from './dom.js';
import { stableId } from './redfish.js';
import { confirm } from './widgets.js';

/** Each ResetType that is offered, with the power states in which it makes sense. Null is an unknown state. */
const actions = [
  { type: 'On', label: 'Power on', states: ['Off', null], effect: 'The VM starts with its current boot settings.' },
  { type: 'Resume', label: 'Resume', states: ['Paused'], effect: 'The guest continues where it was paused.' },
  { type: 'Pause', label: 'Pause', states: ['On'], effect: 'The guest is frozen until you resume it.' },
  {
    type: 'GracefulRestart',
    label: 'Restart',
    states: ['On', 'Paused'],
    effect: 'The guest is asked to shut down, and the VM then starts again.',
  },
  {
    type: 'GracefulShutdown',
    label: 'Shut down',
    states: ['On', 'Paused'],
    effect: 'The guest is asked to shut down. If it does not, the VM is stopped after its grace period.',
  },
  {
    type: 'ForceRestart',
    label: 'Force restart',
    states: ['On', 'Paused', 'PoweringOn'],
    effect: 'The VM stops at once and starts again. Data that the guest has not saved is lost.',
  },
  {
    type: 'ForceOff',
    label: 'Force off',
    states: ['On', 'Paused', 'PoweringOn', 'PoweringOff', null],
    effect: 'The VM stops at once, and a pending start is cancelled. Data that the guest has not saved is lost.',
  },
];

/**
 * @param {import('./machine.js').Snapshot} snapshot
 * @param {import('./machine.js').Machine} machine
 * @param {AbortSignal} signal
 */
export function powerButtons({ system, canOperate }, machine, signal) {
  const allowed = system.Actions['#ComputerSystem.Reset']['ResetType@Redfish.AllowableValues'];
  const offered = actions.filter(({ type, states }) => allowed.includes(type) && states.includes(system.PowerState));
  const buttons = offered.map(({ type, label, effect }) => {
    const danger = type.startsWith('Force');
    async function onclick() {
      const question = { title: `${label} ${stableId(system)}?`, action: label, danger, signal };
      if (await confirm(question, el('p', {}, effect))) await machine.perform(label, () => machine.reset(type));
    }
    const style = danger ? 'danger' : type === 'On' && 'primary';
    return el('button', { type: 'button', class: style, 'data-key': type, disabled: !canOperate, onclick }, label);
  });
  return el('div', { class: 'toolbar', role: 'group', 'aria-label': 'Power' }, buttons);
}
