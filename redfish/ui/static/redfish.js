// The parts of the Redfish resources that the pages use, and their URIs.
import { currentSession, hasStatus, request } from './api.js';

/** @typedef {'OK' | 'Warning' | 'Critical'} Health */
/** @typedef {'On' | 'Off' | 'PoweringOn' | 'PoweringOff' | 'Paused'} PowerState */
/** @typedef {{Health?: Health | null, State?: string, Conditions?: {Message: string, Severity: Health}[]}} Status */
/** @typedef {{Message: string, MessageId: string, MessageArgs: string[], MessageSeverity: Health}} Message */
/** @typedef {{Type: string, Status: string, Reason: string | null, Message: string | null}} Condition */
/**
 * @typedef {{Namespace: string, Name: string, Node: string | null, ControlPlane: string | null,
 *   MACAddresses?: string[], IPAddresses?: string[]}} Placement
 */
/** @typedef {{Id: string, PowerState: PowerState | null, Status: Status, Oem: {KubeVirt: Placement}}} Summary */
/**
 * @typedef {{Phase: string, Healthy: boolean, Members: number, HealthyMembers: number,
 *   Quorum: 'Held' | 'Lost' | 'NotEstablished' | 'Unknown', Maintenance: string | null}} Member
 */
/**
 * @typedef {{Id: string, Actions: string[], Message: string, Resolution?: string, Consent?: string,
 *   MinSystems?: number, OverrideTargets?: string[]}} Risk
 */
/**
 * @typedef {Summary & {
 *   Manufacturer: string | null, Model: string | null,
 *   UUID: string | null, SerialNumber: string | null, AssetTag: string | null, HostName: string | null,
 *   BiosVersion: string | null, LastResetTime?: string, SecureBoot?: object,
 *   ProcessorSummary: {Count: number | null, CoreCount: number | null, LogicalProcessorCount: number | null, Model: string | null},
 *   MemorySummary: {TotalSystemMemoryGiB: number | null},
 *   Boot: Record<string, any>,
 *   Actions: {'#ComputerSystem.Reset': {'ResetType@Redfish.AllowableValues': string[]}},
 *   Oem: {KubeVirt: {RunStrategy: string | null, PrintableStatus: string | null, GuestOS: string | null,
 *     Instancetype: string | null, Phase: string | null, Conditions: Condition[], Member?: Member,
 *     Risks: Risk[], NextBoot?: string[], BootsAfterImage?: string,
 *     ImageBoot?: {State: string}, InstallationEnded?: boolean, ScreenshotURI?: string}}
 * }} System
 */
/**
 * @typedef {{Id: string, Name: string, Image: string | null, ImageName: string | null, Inserted: boolean,
 *   VerifyCertificate: boolean, Status: Status}} Medium
 */
/**
 * @typedef {{'@odata.id': string, Id: string, Name: string, TaskState: string, TaskStatus: Health, StartTime?: string,
 *   PercentComplete: number | null, Messages: Message[], TaskMonitor: string,
 *   Oem?: {KubeVirt: {Action?: 'BootImage' | 'Insert' | 'Restart' | 'Start', Drive?: string}}}} Task
 */
/** @typedef {{SecureBootEnable: boolean, SecureBootCurrentBoot: string, SecureBootMode: string}} SecureBoot */
/**
 * @typedef {{'@odata.id': string, '@Redfish.WriteableProperties': string[], UserName: string, RoleId: string,
 *   Enabled: boolean, Locked: boolean, PasswordChangeRequired: boolean, Oem: {KubeVirt: {Chassis: string[]}}}} Account
 */

export const root = '/redfish/v1';
export const accountsUri = `${root}/AccountService/Accounts`;

/** Returns NAMESPACE.NAME. Unlike a legacy ID, it never comes to mean another VM. @param {Summary} system */
export function stableId({ Oem: { KubeVirt } }) {
  return `${KubeVirt.Namespace}.${KubeVirt.Name}`;
}

/**
 * Reports whether a guest runs. A system can be "On" without one, while its VMI is being removed.
 * @param {{Oem?: {KubeVirt?: {Phase?: unknown}}}} system
 */
export function hasGuest(system) {
  return system.Oem?.KubeVirt?.Phase === 'Running';
}

/** Returns NAMESPACE/CONTROL-PLANE, or "". @param {Summary} system */
export function groupOf({ Oem: { KubeVirt } }) {
  return KubeVirt.ControlPlane ? `${KubeVirt.Namespace}/${KubeVirt.ControlPlane}` : '';
}

/** @param {Task} task */
export function isBoot(task) {
  return task.Oem?.KubeVirt.Action === 'BootImage';
}

/** A task is a pending start, an import, or the boot of an image. @param {Task} task */
export function isStart(task) {
  const action = task.Oem?.KubeVirt.Action;
  return action === 'Start' || action === 'Restart';
}

/** Names a task as the page names its action. @param {Task} task */
export function taskName(task) {
  const { Action, Drive } = task.Oem?.KubeVirt ?? {};
  if (!Action) return task.Name;
  if (Action === 'Insert') return `Import into ${Drive === 'Cd' ? 'the CD' : 'the USB stick'}`;
  return { BootImage: 'Boot from ISO', Restart: 'Restart', Start: 'Power on' }[Action];
}

/** @param {string} id */
export function systemUri(id) {
  return `${root}/Systems/${encodeURIComponent(id)}`;
}

/** Reads the members of a collection, without those that vanish meanwhile. @param {string} uri @returns {Promise<any[]>} */
export async function readMembers(uri) {
  const { Members } = await request('GET', `${uri}?$expand=.`);
  return Members.filter((/** @type {{Id?: string}} */ member) => member.Id);
}

/** Reads resources in parallel, and leaves out those that are gone. @param {string[]} uris @returns {Promise<any[]>} */
export async function readEach(uris) {
  const skipIfGone = (/** @type {unknown} */ error) => (hasStatus(error, 404) ? null : Promise.reject(error));
  return (await Promise.all(uris.map((uri) => request('GET', uri).catch(skipIfGone)))).filter(Boolean);
}

/** @param {string} id @returns {Promise<Medium[]>} */
export function readMedia(id) {
  return readMembers(`${systemUri(id)}/VirtualMedia`);
}

/** @param {Task} task */
export function isRunning(task) {
  return !['Completed', 'Cancelled', 'Exception'].includes(task.TaskState);
}

/** Returns the messages that accompany a successful response. @param {any} body @returns {Message[]} */
export function messagesOf(body) {
  return (body?.error ?? body)?.['@Message.ExtendedInfo'] ?? [];
}

/** Returns the warnings in the response to a change, which may be a task. @param {any} body */
export function warningsOf(body) {
  return messagesOf(body)
    .concat(body?.Messages ?? [])
    .filter((message) => message.MessageSeverity !== 'OK')
    .map((message) => ({ severity: message.MessageSeverity, text: message.Message }));
}

/** Resolves to the warnings that a system has gained, or to none if it cannot be read. @param {System} before */
export async function readNewWarnings(before) {
  /** @type {System | null} */
  const after = await request('GET', systemUri(stableId(before))).catch(() => null);
  const known = (before.Status.Conditions ?? []).map(({ Message }) => Message);
  return (after?.Status.Conditions ?? [])
    .filter(({ Severity, Message }) => Severity !== 'OK' && !known.includes(Message))
    .map(({ Severity, Message }) => ({ severity: Severity, text: Message }));
}

/** Reports whether the user's role allows actions. @returns {Promise<boolean>} */
export async function readCanOperate() {
  const { Roles = [] } = await request('GET', currentSession()?.uri ?? root);
  return Roles.includes('Operator') || Roles.includes('Administrator');
}

/** Reads the tasks of some systems. @param {(stableId: string) => boolean} isWanted @returns {Promise<Task[]>} */
export async function readTasks(isWanted) {
  /** @type {{Members: {'@odata.id': string}[]}} */
  const { Members } = await request('GET', `${root}/TaskService/Tasks`);
  return readEach(Members.map((link) => link['@odata.id']).filter((uri) => isWanted(systemOfTask(uri))));
}

/** Returns a stable ID, or "" for another URI. A task's ID is NAMESPACE.NAME.SUFFIX. @param {string} uri */
export function systemOfTask(uri) {
  return uri.match(/\/Tasks\/(.+)\.[^.]+$/)?.[1] ?? '';
}

/** @param {string} user */
export function accountUri(user) {
  return `${accountsUri}/${encodeURIComponent(user)}`;
}

/** Resolves to undefined for the credentials of a VM, which have no account. @returns {Promise<Account | undefined>} */
export async function readOwnAccount() {
  const isAbsent = (/** @type {unknown} */ error) => hasStatus(error, 403) || hasStatus(error, 404);
  const uri = accountUri(currentSession()?.user ?? '');
  return request('GET', uri).catch((error) => (isAbsent(error) ? undefined : Promise.reject(error)));
}

/** An account from the server's configuration is not. @param {Account} account */
export function isEditable(account) {
  return account['@Redfish.WriteableProperties'].includes('Password');
}
