// A node's state in words: what the record says about it, and whether its machine has power.

import type { StageView } from '../../session/protocol/views.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { useView } from '../store/view.ts'

export interface NodeWords {
  readonly host: StageView['hosts'][string]
  readonly node: StageView['nodes'][string] | undefined
  readonly ready: string | null
  /**
   * The notes beside the name on the node's card. A healthy node shows whether it is cordoned, and the keys of its taints. Any
   * other node shows its state, and whether a taint will evict its Pods.
   */
  readonly notes: readonly string[]
  /** The complete text for screen readers. */
  readonly said: string
}

/** The reason why a process does nothing: its machine has no power, or somebody stopped the process. */
export function useDownWord(process: string): string {
  const texts = useTexts().stage
  const isPowered = useView(({ stage }) => stage.hosts[stage.processes[process]?.host ?? '']?.up)
  return isPowered === false ? texts.powerless : texts.down
}

/** Null: the stage has no such host. */
export function useNodeWords(id: string): NodeWords | null {
  const texts = useTexts().stage
  const host = useView(({ stage }) => stage.hosts[id])
  const node = useView(({ stage }) => stage.nodes[id])
  // A lesson uses a mild taint only to steer its Pods. Readers would wonder about the label.
  const isTaught = useView(({ lesson }) => lesson !== null)
  if (host === undefined) return null
  const ready = node === undefined ? null : texts.ready[node.ready]
  const strict = (node?.taints ?? []).filter((taint) => !taint.endsWith(':PreferNoSchedule'))
  const mild = strict.length < (node?.taints.length ?? 0) ? [texts.avoided] : []
  const isFull = node !== undefined && node.cpu.allocatable > 0 && node.cpu.requested >= node.cpu.allocatable
  const full = isFull ? [texts.cpuFull] : []
  const taints = strict.map((taint) => taint.replace(/^node(?:-role)?\.kubernetes\.io\//, ''))
  const cordoned = node?.unschedulable === true ? [texts.cordoned] : []
  // A cordoned node has a taint that says the same.
  const keys = taints.map((taint) => taint.slice(0, taint.lastIndexOf(':')))
  const own = keys.filter((key) => cordoned.length === 0 || key !== 'unschedulable')
  // A node that is back keeps two such taints for some seconds, and their name would contradict "Ready". Only a lesson explains
  // them. Pods tolerate the one with NoExecute, so only the other keeps them away.
  const isShunned = isTaught && taints.includes('unreachable:NoSchedule')
  const words = own.flatMap((key) => (key !== 'unreachable' ? [key] : isShunned ? [texts.stillTainted] : []))
  const endsPods = taints.some((taint) => taint.endsWith(':NoExecute'))
  const notes =
    node === undefined || node.ready === 'True'
      ? [...cordoned, ...new Set(words), ...(isTaught ? [] : mild), ...full]
      : [texts.ready[node.ready], ...(endsPods ? [texts.tainted] : [])]
  const lines = [...cordoned, ...taints, ...mild]
  const said = [
    id,
    ready ?? '',
    host.up ? '' : texts.powerless,
    lines.length > 0 ? texts.taints(lines.join(' ')) : '',
  ]
    .filter((part) => part !== '')
    .join(', ')
  return { host, node, ready, notes, said }
}
