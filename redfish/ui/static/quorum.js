// What it means for their control planes if some systems go down together.
import { groupOf, isBoot, isRunning, readEach, readTasks, stableId, systemOfTask, systemUri } from './redfish.js';

/** @typedef {import('./redfish.js').System} System */

/** Resolves to sentences to show before the systems are stopped, restarted or paused. @param {System[]} systems */
export async function quorumWarnings(systems) {
  const members = systems.filter((system) => groupOf(system));
  if (members.length === 0) return [];
  const booting = await readBootingNeighbors(members);
  return [...new Set(members.map(groupOf))].flatMap((group) => {
    const inGroup = (/** @type {System} */ system) => groupOf(system) === group;
    const pending = booting.filter(inGroup).map((system) => `${stableId(system)} is about to restart from an ISO.`);
    const combined = combinedWarning(group, [...members, ...booting].filter(inGroup));
    if (combined) return [[...pending, combined].join(' ')];
    return pending.concat(members.filter(inGroup).flatMap((system) => ownWarning(system, systems.length > 1)));
  });
}

/** @param {System} system @param {boolean} withName */
function ownWarning(system, withName) {
  const warning = system.Oem.KubeVirt.Member?.DisruptionWarning;
  if (!warning) return [];
  return [withName ? `${stableId(system)}: ${warning}` : warning];
}

/**
 * Reads the other members in the same namespaces that are healthy only until their image is imported.
 * @param {System[]} members @returns {Promise<System[]>}
 */
async function readBootingNeighbors(members) {
  const ids = members.map(stableId);
  const namespaces = members.map((system) => system.Oem.KubeVirt.Namespace);
  const tasks = await readTasks((id) => namespaces.includes(id.split('.')[0]) && !ids.includes(id));
  const boots = tasks.filter((task) => isBoot(task) && isRunning(task));
  const systems = await readEach(boots.map((task) => systemUri(systemOfTask(task['@odata.id']))));
  return systems.filter((system) => system.Oem.KubeVirt.Member?.Healthy);
}

/**
 * The server judges each member as if the others stayed up, so the sum is judged here.
 * @param {string} group @param {System[]} systems
 */
function combinedWarning(group, systems) {
  const members = systems.filter((s) => s.PowerState !== 'Off').flatMap((s) => s.Oem.KubeVirt.Member ?? []);
  if (members.length < 2) return null;
  const { Members, Quorum } = members[0];
  if (Quorum === 'NotEstablished') return null;
  if (Quorum !== 'Held')
    return `This takes down ${members.length} members of ${group}, whose quorum is ${Quorum.toLowerCase()}.`;
  const healthy = Math.min(...members.map((member) => member.HealthyMembers));
  const left = Math.max(healthy - members.filter((member) => member.Healthy).length, 0);
  const needed = Math.floor(Members / 2) + 1;
  if (left >= needed) return null;
  return `Taking these members down together breaks the quorum of ${group}: ${left} of ${Members} would be healthy, and it needs ${needed}.`;
}
