// Describes a node as text: the state of its Node object, and whether its machine is powered on.

import type { DiagramState } from '../../../session/protocol/views.ts'
import type { Catalog } from '../../i18n/catalog.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

export interface NodeDescription {
  readonly host: DiagramState['hosts'][string]
  readonly node: DiagramState['nodes'][string] | undefined
  /** The localized status of the `Ready` condition, or null if the machine has no Node object. */
  readonly ready: string | null
  /**
   * The notes next to the name on the node's card. A Ready node shows whether it is cordoned, its taint keys,
   * and whether its CPU is fully requested. Any other node shows its status, and whether a taint will evict
   * its Pods.
   */
  readonly notes: readonly string[]
  /** The result of `nodeAccessibleName`. */
  readonly accessibleName: string
}

/**
 * Returns the text that explains why a process is down: its machine is powered off, or the process was
 * stopped.
 */
export function useDownReason(process: string): string {
  const texts = useTexts().diagram
  const isPowered = useView(({ diagram }) => diagram.hosts[diagram.processes[process]?.host ?? '']?.up)
  return isPowered === false ? texts.poweredOff : texts.down
}

interface NodeState {
  readonly isPowered: boolean
  /** The status of the Node's `Ready` condition. Undefined for a machine without a Node object. */
  readonly ready: DiagramState['nodes'][string]['ready'] | undefined
  readonly isStale?: boolean
  readonly taints?: readonly string[]
}

/** A machine's name for screen readers, the same in every view: "node-1, Ready" or "node-2, powered off, API: Ready". */
export function nodeAccessibleName(
  name: string,
  { isPowered, ready, isStale = false, taints = [] }: NodeState,
  texts: Catalog['diagram'],
): string {
  const status = ready === undefined ? [] : [texts.ready[ready]]
  const states = isPowered
    ? [...status, ...(isStale ? [texts.stale] : [])]
    : [texts.poweredOff, ...status.map(texts.pod.apiStatus)]
  return [name, ...states, ...(taints.length > 0 ? [texts.taints(taints.join(' '))] : [])].join(', ')
}

/** Returns a host's accessible name, based on its state at the timeline cursor. */
export const useNodeAccessibleName = (host: string): string =>
  useNodeDescription(host)?.accessibleName ?? host

const shortenTaint = (label: string): string => label.replace(/^node(?:-role)?\.kubernetes\.io\//, '')

/** Returns null if the diagram has no host with this ID. */
export function useNodeDescription(id: string): NodeDescription | null {
  const texts = useTexts().diagram
  const host = useView(({ diagram }) => diagram.hosts[id])
  const node = useView(({ diagram }) => diagram.nodes[id])
  // Lessons use PreferNoSchedule taints only to influence Pod placement, so a note about them would confuse
  // the learner.
  const isInLesson = useView(({ lesson }) => lesson !== null)
  if (host === undefined) return null
  const ready = node === undefined ? null : texts.ready[node.ready]
  const hardTaints = (node?.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule')
  const softTaintNotes = hardTaints.length < (node?.taints.length ?? 0) ? [texts.preferNoSchedule] : []
  const isFull = node !== undefined && node.cpu.allocatable > 0 && node.cpu.requested >= node.cpu.allocatable
  const cpuFullNotes = isFull ? [texts.cpuFull] : []
  const taints = hardTaints.map(({ label, effect }) => `${shortenTaint(label)}:${effect}`)
  const cordonNotes = node?.unschedulable === true ? [texts.cordoned] : []
  // The `unschedulable` taint is dropped below, because it would duplicate the cordon note.
  const taintKeys = hardTaints.map(({ label }) => shortenTaint(label))
  const visibleTaintKeys = taintKeys.filter((key) => cordonNotes.length === 0 || key !== 'unschedulable')
  // A recovered node keeps its two `unreachable` taints for a few seconds, which would seem to contradict
  // "Ready". They are mentioned only in lessons, which explain them. Pods tolerate the NoExecute taint, so
  // only the NoSchedule taint blocks scheduling.
  const showsUnreachableTaint = isInLesson && taints.includes('unreachable:NoSchedule')
  const taintNotes = visibleTaintKeys.flatMap((key) => {
    if (key !== 'unreachable') return [key]
    return showsUnreachableTaint ? [texts.stillTainted] : []
  })
  const notes =
    node === undefined || node.ready === 'True'
      ? [...cordonNotes, ...new Set(taintNotes), ...(isInLesson ? [] : softTaintNotes), ...cpuFullNotes]
      : [texts.ready[node.ready], ...(node.hasNoExecuteTaint ? [texts.tainted] : [])]
  const state = {
    isPowered: host.up,
    ready: node?.ready,
    isStale: node?.isStale === true,
    taints: [...cordonNotes, ...taints, ...softTaintNotes],
  }
  const accessibleName = nodeAccessibleName(id, state, texts)
  return { host, node, ready, notes, accessibleName }
}
