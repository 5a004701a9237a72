// Shows the state of a control plane and of its members.
import { el } from './dom.js';
import { groupOf } from './redfish.js';
import * as ui from './widgets.js';

/** @typedef {import('./redfish.js').Member} Member */

/** Any other phase is a warning. @type {Record<string, string>} */
const phaseTones = {
  Healthy: 'ok',
  Off: '',
  Pending: 'busy',
  Installing: 'busy',
  Starting: 'busy',
  Migrating: 'busy',
  Stopping: 'busy',
  Unhealthy: 'error',
  Lost: 'error',
};
const quorumStates = {
  Held: ['Has quorum', 'ok'],
  Lost: ['Quorum lost', 'error'],
  NotEstablished: ['No quorum yet', ''],
  Unknown: ['Quorum unknown', 'warning'],
};

/** The phases that say no more than a power state. @type {Record<string, string | undefined>} */
const powerOfPhase = { Off: 'Off', Pending: 'PoweringOn', Stopping: 'PoweringOff' };

/** Returns null if the phase only repeats the power state. @param {Member} member @param {import('./redfish.js').Summary} system */
export function phaseState({ Phase }, { PowerState, Status }) {
  if (powerOfPhase[Phase] === PowerState) return null;
  // A member can pass its checks while its system is critical, as when a disk is being deleted.
  if (Phase === 'Healthy' && Status.Health === 'Critical') return ui.state('At risk', 'warning');
  return ui.state(Phase, phaseTones[Phase] ?? 'warning');
}

/** @param {Member} member */
export function quorumState({ Quorum, HealthyMembers, Members }) {
  const [text, tone] = quorumStates[Quorum];
  const isDegraded = Quorum === 'Held' && HealthyMembers < Members;
  return ui.state(
    `${text}, ${HealthyMembers} of ${Members} ${Members === 1 ? 'member' : 'members'} healthy`,
    isDegraded ? 'warning' : tone,
  );
}

/** The line below the heading of a member's page. @param {import('./redfish.js').System} system */
export function memberLine(system) {
  const { Member, ControlPlane } = system.Oem.KubeVirt;
  if (!Member) return null;
  const link = el('a', { href: `#/?${new URLSearchParams({ q: groupOf(system) })}` }, ControlPlane);
  return el(
    'div',
    { class: 'toolbar wide', role: 'status', 'aria-label': 'Control plane', 'data-key': 'member' },
    ui.labeled('Member of the control plane', link),
    ui.labeled('Phase', phaseState(Member, system)),
    quorumState(Member),
  );
}
