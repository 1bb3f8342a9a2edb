// Builds the frames (UI state updates) for a large cluster, called a fleet: a few bytes per node, and full
// tables only for the control plane and the focused nodes. The size of a frame depends on the number of
// changes rather than on the size of the cluster.

import type { PodView } from '../../projections/diagram-state.ts'
import type { DiagramTables } from '../../projections/diagram-tables.ts'
import type { FleetFocus, FleetPatch } from '../../projections/fleet-patch.ts'
import type { Table } from '../../projections/tables.ts'
import type { DiagramPatch, TablePatch } from '../../protocol/frame.ts'
import { POD_SUMMARIES } from '../../shared/pod-status.ts'
import type { Clients } from './watch-states.ts'

/** The maximum number of unscheduled Pods in a frame, limited by the space that the diagram has for them. */
const MAX_VISIBLE_PENDING_PODS = 60

const READY_STATUSES = ['True', 'False', 'Unknown'] as const

type TableName = keyof DiagramTables
type TableEntries = Map<string, unknown>

/** Tables that are sent unfiltered, regardless of the focus. */
const FULL_TABLES = ['members', 'workloads', 'proposals', 'faults', 'terminal', 'counters'] as const
/** Tables whose entries belong to a host. They are sent for the control plane and the nodes in focus. */
const PER_HOST_TABLES = ['hosts', 'nodes', 'processes', 'watches', 'requests'] as const

const hostOf = (client: string): string => client.slice(0, Math.max(0, client.indexOf('/')))

const HOST_FROM_KEY: {
  readonly [Table in (typeof PER_HOST_TABLES)[number]]: (key: string) => string
} = {
  hosts: (name) => name,
  nodes: (name) => name,
  processes: hostOf,
  watches: hostOf,
  requests: hostOf,
}

export class FleetFrameBuilder {
  private readonly nodeNames: readonly string[]
  private readonly indexByNode: ReadonlyMap<string, number>
  private readonly readyPodsByNode: Uint16Array
  private readonly sentTables = new Map<string, TableEntries>()
  private lastState: DiagramTables | undefined
  private focus: FleetFocus = { nodes: [], pods: [] }
  private focusedNodes: ReadonlySet<string> = new Set()
  private hasFocusChanged = true
  private readyPodCount = 0
  private watchCount = 0

  constructor(state: DiagramTables) {
    const hosts = state.hosts.values()
    this.nodeNames = hosts.flatMap(({ name, role }) => (role === 'node' ? [name] : []))
    this.indexByNode = new Map(this.nodeNames.map((name, nodeIndex) => [name, nodeIndex]))
    this.readyPodsByNode = new Uint16Array(this.nodeNames.length)
  }

  /** Sets the nodes and Pods that frames describe in detail. */
  setFocus(focus: FleetFocus): void {
    this.focus = focus
    this.hasFocusChanged = true
  }

  buildFrame(state: DiagramTables): { readonly diagram: DiagramPatch; readonly fleet: FleetPatch | null } {
    const before = this.lastState
    if (before === state && !this.hasFocusChanged) return { diagram: {}, fleet: null }
    const diagram = this.buildTablePatches(state, before)
    const fleet = before === state ? null : this.buildFleetPatch(state, before)
    this.lastState = state
    this.hasFocusChanged = false
    return { diagram, fleet }
  }

  /** Returns the clients that the page has after the latest frame. */
  listSentClients(): Clients {
    const list = <Name extends keyof Clients>(name: Name) =>
      [...this.getSentEntries(name).values()] as Clients[Name][number][]
    return { processes: list('processes'), watches: list('watches'), requests: list('requests') }
  }

  /** Returns the Pods that the page has after the latest frame. */
  listSentPods(): readonly PodView[] {
    return [...this.getSentEntries('pods').values()] as PodView[]
  }

  // Compact state of all nodes

  private buildFleetPatch(diagram: DiagramTables, before: DiagramTables | undefined): FleetPatch {
    const changedIndexes = this.findChangedNodeIndexes(diagram, before)
    const states = new Uint8Array(changedIndexes.length)
    const podCounts = new Uint16Array(changedIndexes.length)
    const appearances: number[] = []
    changedIndexes.forEach((nodeIndex, patchIndex) => {
      const name = this.nodeNames[nodeIndex] ?? ''
      const up = diagram.hosts.get(name)?.up ?? true
      const node = diagram.nodes.get(name)
      const uids = diagram.podSlots.get(name) ?? []
      let ready = 0
      for (const uid of uids) {
        const pod = diagram.pods.get(uid)
        if (pod?.ready === true) ready++
        appearances.push(POD_SUMMARIES.indexOf(pod?.state.summary ?? 'terminating'))
      }
      this.readyPodCount += ready - (this.readyPodsByNode[nodeIndex] ?? 0)
      this.readyPodsByNode[nodeIndex] = ready
      // Bit 0 is the power state, bits 1 and 2 hold the Ready status (0 if there is no Node), and bit 3 is
      // `unschedulable`.
      const powerBit = up ? 1 : 0
      const readyBits = node === undefined ? 0 : 1 + READY_STATUSES.indexOf(node.ready)
      const unschedulableBit = node?.unschedulable === true ? 1 : 0
      states[patchIndex] = powerBit | (readyBits << 1) | (unschedulableBit << 3)
      podCounts[patchIndex] = uids.length
    })
    this.countWatches(diagram, before)
    return {
      ...(before === undefined ? { names: this.nodeNames } : {}),
      nodeIndexes: Uint16Array.from(changedIndexes),
      states,
      podCounts,
      appearances: Uint8Array.from(appearances),
      pods: diagram.pods.size,
      ready: this.readyPodCount,
      watches: this.watchCount,
    }
  }

  private findChangedNodeIndexes(state: DiagramTables, before: DiagramTables | undefined): readonly number[] {
    if (before === undefined) return this.nodeNames.map((_name, nodeIndex) => nodeIndex)
    const changedIndexes = new Set<number>()
    const add = (name: string | null | undefined): void => {
      const nodeIndex = name == null ? undefined : this.indexByNode.get(name)
      if (nodeIndex !== undefined) changedIndexes.add(nodeIndex)
    }
    for (const name of ['hosts', 'nodes', 'podSlots'] as const) {
      const { set, removedKeys } = diffTable(state, before, name)
      for (const [key] of set) add(key)
      for (const key of removedKeys) add(key)
    }
    const { set, removedKeys } = state.pods.changesSince(before.pods)
    for (const [, pod] of set) add(pod.node)
    for (const uid of removedKeys) add(before.pods.get(uid)?.node)
    return [...changedIndexes]
  }

  private countWatches({ watches }: DiagramTables, before: DiagramTables | undefined): void {
    const { set, removedKeys } = watches.changesSince(before?.watches)
    for (const [key] of set)
      if (this.indexByNode.has(hostOf(key)) && before?.watches.has(key) !== true) this.watchCount++
    for (const key of removedKeys) if (this.indexByNode.has(hostOf(key))) this.watchCount--
  }

  // Full tables for the focused nodes

  private buildTablePatches(state: DiagramTables, before: DiagramTables | undefined): DiagramPatch {
    if (this.hasFocusChanged) this.focusedNodes = this.nodesInFocus(state)
    const patch: Record<string, TablePatch<unknown>> = {}
    const add = (name: TableName, { set, removedKeys }: TablePatch<unknown>): void => {
      if (removedKeys.length > 0 || Object.keys(set).length > 0) patch[name] = { set, removedKeys }
    }
    for (const name of FULL_TABLES) {
      const { set, removedKeys } = diffTable(state, before, name)
      add(name, { set: Object.fromEntries(set), removedKeys })
    }
    for (const name of PER_HOST_TABLES) add(name, this.buildPerHostPatch(name, state, before))
    const uids = new Set([...state.unscheduledPods.firstKeys(MAX_VISIBLE_PENDING_PODS), ...this.focus.pods])
    const podSlots: TableEntries = new Map()
    for (const node of this.focusedNodes) {
      const nodePodUids = state.podSlots.get(node)
      if (nodePodUids === undefined) continue
      podSlots.set(node, nodePodUids)
      for (const uid of nodePodUids) uids.add(uid)
    }
    add('podSlots', this.diffAgainstSent('podSlots', podSlots))
    const pods: TableEntries = new Map()
    for (const uid of uids) {
      const pod: PodView | undefined = state.pods.get(uid)
      if (pod !== undefined) pods.set(uid, pod)
    }
    add('pods', this.diffAgainstSent('pods', pods))
    return patch as DiagramPatch
  }

  private nodesInFocus(state: DiagramTables): ReadonlySet<string> {
    const podNodes = this.focus.pods.flatMap((uid) => state.pods.get(uid)?.node ?? [])
    return new Set([...this.focus.nodes, ...podNodes].filter((name) => this.indexByNode.has(name)))
  }

  private buildPerHostPatch(
    name: (typeof PER_HOST_TABLES)[number],
    state: DiagramTables,
    before: DiagramTables | undefined,
  ): TablePatch<unknown> {
    const isVisible = (key: string): boolean => {
      const host = HOST_FROM_KEY[name](key)
      return !this.indexByNode.has(host) || this.focusedNodes.has(host)
    }
    if (this.hasFocusChanged) {
      const table: Table<unknown> = state[name]
      return this.diffAgainstSent(name, new Map(table.entries().filter(([key]) => isVisible(key))))
    }
    const { set, removedKeys } = diffTable(state, before, name)
    const sentEntries = this.getSentEntries(name)
    const patch = {
      set: Object.fromEntries(set.filter(([key]) => isVisible(key))),
      removedKeys: removedKeys.filter(isVisible),
    }
    for (const key of patch.removedKeys) sentEntries.delete(key)
    for (const [key, value] of Object.entries(patch.set)) sentEntries.set(key, value)
    return patch
  }

  /**
   * Returns the patch that turns the entries already sent to the page into `desiredEntries`, and records them
   * as sent.
   */
  private diffAgainstSent(name: TableName, desiredEntries: TableEntries): TablePatch<unknown> {
    const sentEntries = this.getSentEntries(name)
    const set: Record<string, unknown> = {}
    for (const [key, value] of desiredEntries) if (sentEntries.get(key) !== value) set[key] = value
    const removedKeys = [...sentEntries.keys()].filter((key) => !desiredEntries.has(key))
    this.sentTables.set(name, desiredEntries)
    return { set, removedKeys }
  }

  private getSentEntries(name: TableName): TableEntries {
    const existing = this.sentTables.get(name)
    if (existing !== undefined) return existing
    const entries: TableEntries = new Map()
    this.sentTables.set(name, entries)
    return entries
  }
}

function diffTable(
  state: DiagramTables,
  before: DiagramTables | undefined,
  name: TableName,
): ReturnType<Table<unknown>['changesSince']> {
  const current: Table<unknown> = state[name]
  const previous: Table<unknown> | undefined = before?.[name]
  return current.changesSince(previous)
}
