// Defines a fault: its name, targets, parameters and localized texts, and a plan of primitives (the low-level
// simulator operations that inject and heal it). Also provides helpers to resolve targets and validate
// parameters.
import type { FaultPrimitive } from '../../../simulator/fault-primitives.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import type { HostName, ProcessId } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'

/** `member` is an etcd member, and `link` is the network between two groups of hosts. */
export type FaultTarget = 'host' | 'process' | 'node' | 'member' | 'link' | 'pod' | 'message'

/**
 * The read-only view of the cluster that faults use to resolve targets. An optional method is absent if its
 * information is unavailable.
 */
export interface ClusterInventory {
  readonly hosts: readonly { readonly name: string; readonly role: string; readonly up: boolean }[]
  readonly processes: readonly {
    readonly id: string
    readonly kind: string
    readonly host: string
    readonly up: boolean
  }[]
  /** Returns the node names of each zone. */
  zones?(): ReadonlyMap<string, readonly string[]>
  /**
   * Returns true while the message with this sequence number (`seq`) is in flight. If this method is absent,
   * any sequence number is accepted.
   */
  isInFlight?(message: number): boolean
  /** Returns the `seq` of each in-flight message, for use in error messages. */
  messagesInFlight?(): readonly number[]
  /** Returns true if this etcd member has lost all its data. */
  hasLostDisk?(member: string): boolean
  /** Finds a running Pod by `namespace/name`. If this method is absent, Pods cannot be targeted. */
  findPod?(name: string): PodOnNode | undefined
  /** Returns the `namespace/name` of every Pod that `findPod` can find. */
  podNames?(): readonly string[]
}

export interface PodOnNode {
  readonly uid: string
  /** The container runtime on the Pod's node. */
  readonly runtime: ProcessId
  readonly kubelet: ProcessId
  readonly runningContainers: readonly string[]
  /** The probe types that the Pod's containers define. Absent if unknown. */
  readonly probes?: readonly string[]
}

/** The subset of JSON Schema that describes a fault parameter. */
export interface ParameterSchema {
  readonly type: 'integer' | 'string' | 'boolean'
  /** The allowed values. If absent, any string is allowed. */
  readonly enum?: readonly string[]
  readonly default?: number | string | boolean
  readonly minimum?: number
  readonly maximum?: number
  /** The parameter's meaning and unit, shown as its label in a form. */
  readonly description: LocalizedText
}

/** Creates the schema of a percentage from 1 to 100. */
export const percentParameter = (defaultValue: number, description: LocalizedText): ParameterSchema => ({
  type: 'integer',
  default: defaultValue,
  minimum: 1,
  maximum: 100,
  description,
})

export type FaultParameters = Readonly<Record<string, unknown>>

export interface FaultRejection {
  readonly ok: false
  readonly error: LocalizedText
}

export type FaultPlan =
  | {
      readonly ok: true
      readonly primitives: readonly FaultPrimitive[]
      readonly heal: readonly FaultPrimitive[]
    }
  | FaultRejection

/** The UI texts of a fault. `…` is a placeholder for the target. */
export interface FaultLabels {
  /** The label in the target's menu, such as "Cut the power". Defaults to the title. */
  readonly action?: LocalizedText
  /** The button label, such as "Cut the power to …". Defaults to the title and the target. */
  readonly do?: LocalizedText
  /** The past-tense description without a subject, such as "cut the power to …". */
  readonly done: LocalizedText
  /** The texts for healing the fault. Absent for a one-time fault. */
  readonly heal?: { readonly do: LocalizedText; readonly done: LocalizedText }
}

export interface Fault {
  readonly name: string
  readonly targets: readonly FaultTarget[]
  /** The process kinds that the fault applies to if `targets` includes `process`. Defaults to all kinds. */
  readonly kinds?: readonly string[]
  readonly parameters: Readonly<Record<string, ParameterSchema>>
  readonly title: LocalizedText
  /** A user-facing explanation of the fault's effects. */
  readonly explains: LocalizedText
  readonly labels: FaultLabels
  plan(target: string, parameters: FaultParameters, inventory: ClusterInventory): FaultPlan
}

/**
 * Indexes faults by name.
 * @throws If two faults have the same name.
 */
export function buildFaultCatalog(entries: readonly Fault[]): ReadonlyMap<string, Fault> {
  const catalog = new Map<string, Fault>()
  for (const entry of entries) {
    if (catalog.has(entry.name)) throw new Error(`two faults are named ${entry.name}`)
    catalog.set(entry.name, entry)
  }
  return catalog
}

/** Creates a user-facing error, in both languages, that explains why a fault cannot be injected. */
export const rejectFault = (en: string, chinese: string): FaultRejection => ({
  ok: false,
  error: { en, 'zh-CN': chinese },
})

const MAX_LISTED = 12

/** Joins names for an error message, truncating after `MAX_LISTED`. */
export function formatNames(names: readonly (string | number)[]): LocalizedText {
  if (names.length === 0) return text('none', '无')
  const list = names.slice(0, MAX_LISTED).join(', ')
  if (names.length <= MAX_LISTED) return text(list, list)
  return text(`${list} and ${names.length - MAX_LISTED} more`, `${list} 等 ${names.length} 个`)
}

export function findHost(inventory: ClusterInventory, target: string): HostName | undefined {
  return inventory.hosts.some((host) => host.name === target) ? hostName(target) : undefined
}

export function findProcess(inventory: ClusterInventory, target: string): ProcessId | undefined {
  return inventory.processes.some((process) => process.id === target) ? processId(target) : undefined
}

/**
 * Finds a process of one of the fault's `kinds` by ID. A host name selects that host's process of the first
 * listed kind.
 */
export function resolveProcessTarget(
  { name, kinds = [] }: Fault,
  { processes }: ClusterInventory,
  target: string,
): { readonly ok: true; readonly process: ProcessId } | FaultRejection {
  const candidates = processes.filter(({ kind }) => kinds.includes(kind))
  const match =
    candidates.find(({ id }) => id === target) ??
    candidates.find(({ host, kind }) => host === target && kind === kinds[0])
  if (match !== undefined) return { ok: true, process: processId(match.id) }
  const names = formatNames(candidates.map(({ id }) => id))
  return rejectFault(
    `${name} applies to ${names.en}, not to "${target}"`,
    `${name} 只能用于 ${names['zh-CN']}，不能用于 "${target}"`,
  )
}

export function rejectUnknownHost({ hosts }: ClusterInventory, target: string): FaultRejection {
  const names = formatNames(hosts.map(({ name }) => name))
  return rejectFault(
    `no host "${target}"; there are ${names.en}`,
    `没有主机 "${target}"；可选值：${names['zh-CN']}`,
  )
}

export function rejectUnknownProcess({ processes }: ClusterInventory, target: string): FaultRejection {
  const names = formatNames(processes.map(({ id }) => id))
  return rejectFault(
    `no process "${target}"; there are ${names.en}`,
    `没有进程 "${target}"；可选值：${names['zh-CN']}`,
  )
}

/**
 * Validates parameters against the fault's schemas, and returns an error message or undefined. Skips `fault`,
 * `target` and `for`, which are fields of the request itself.
 */
export function checkParameters(fault: Fault, input: FaultParameters): string | undefined {
  for (const name of Object.keys(input)) {
    if (name === 'fault' || name === 'target' || name === 'for') continue
    const schema = Object.hasOwn(fault.parameters, name) ? fault.parameters[name] : undefined
    if (schema === undefined) {
      const validNames = Object.keys(fault.parameters)
      const hint = validNames.length > 0 ? `; it has ${validNames.join(', ')}` : ''
      return `${fault.name} has no parameter "${name}"${hint}`
    }
    const error = checkValue(schema, input[name])
    if (error !== undefined) return `parameter "${name}" of ${fault.name}: ${error}`
  }
  return undefined
}

const MAX_CHARACTERS = 256

function checkValue(schema: ParameterSchema, value: unknown): string | undefined {
  if (schema.type !== 'integer') {
    if (typeof value !== schema.type) return `must be a ${schema.type}`
    if (typeof value === 'string' && value.length > MAX_CHARACTERS)
      return `must have at most ${MAX_CHARACTERS} characters`
    if (schema.enum === undefined || schema.enum.some((allowed) => allowed === value)) return undefined
    return `must be one of ${schema.enum.map((allowed) => `"${allowed}"`).join(', ')}`
  }
  if (typeof value !== 'number' || !Number.isInteger(value)) return 'must be an integer'
  if (schema.minimum !== undefined && value < schema.minimum) return `must be at least ${schema.minimum}`
  if (schema.maximum !== undefined && value > schema.maximum) return `must be at most ${schema.maximum}`
  return undefined
}

/**
 * Returns the parameter's value from `input`, or else its default. Returns 0 if the result is not a number.
 */
export function integerParameter(fault: Fault, input: FaultParameters, name: string): number {
  const value = input[name] ?? fault.parameters[name]?.default
  return typeof value === 'number' ? value : 0
}

export function stringParameter(fault: Fault, input: FaultParameters, name: string): string {
  const value = input[name] ?? fault.parameters[name]?.default
  return typeof value === 'string' ? value : ''
}
