// Finds the fault targets of a diagram item (a `Subject`), and the active faults that affect it.

import { affectsLink } from '../../../../session/projections/link-faults.ts'
import type { FaultEntry } from '../../../../session/protocol/calls.ts'
import type { DiagramState, FaultView, Subject } from '../../../../session/protocol/views.ts'

export interface SubjectTarget {
  readonly kinds: readonly FaultEntry['targets'][number][]
  /** The target name for faults that can affect the item. */
  readonly target: string
  /** The kind of process, if the item is one. */
  readonly process?: string | undefined
}

/**
 * Returns the fault targets for a subject. A node is also a host, an etcd member is also a process, and an
 * event may be a message.
 */
export function getFaultTargets(subject: Subject, diagram: DiagramState): readonly SubjectTarget[] {
  switch (subject.kind) {
    case 'member':
      return [
        { kinds: ['member', 'process'], target: subject.id, process: 'etcd' },
        ...getHostTargets(diagram, subject.id),
      ]
    case 'process':
      return [{ kinds: ['process'], target: subject.id, process: diagram.processes[subject.id]?.kind }]
    case 'host':
      return [{ kinds: diagram.nodes[subject.name] ? ['node', 'host'] : ['host'], target: subject.name }]
    case 'link':
      return usesNetwork(subject, diagram)
        ? [{ kinds: ['link'], target: `${subject.from}~${subject.to}` }]
        : []
    case 'event':
      return [{ kinds: ['message'], target: String(subject.seq) }]
    case 'pod': {
      const pod = diagram.pods[subject.uid]
      return pod === undefined ? [] : [{ kinds: ['pod'], target: `${pod.namespace}/${pod.name}` }]
    }
    case 'object':
      return []
  }
}

/**
 * Processes on the same machine don't communicate over the network, so network faults can't affect their
 * link.
 */
const usesNetwork = (
  { from, to }: Subject & { readonly kind: 'link' },
  { processes }: DiagramState,
): boolean => (processes[from]?.host ?? from) !== (processes[to]?.host ?? to)

/** Returns the member's host as a target, so that it can be powered off from the member's menu. */
function getHostTargets(diagram: DiagramState, id: string): readonly SubjectTarget[] {
  const host = diagram.processes[id]?.host
  return host === undefined ? [] : [{ kinds: ['host'], target: host }]
}

/**
 * A fault between two groups affects every member of both, and a container fault affects the container's Pod.
 */
const affectsTarget = (fault: FaultView, target: string): boolean =>
  fault.target === target ||
  (fault.target.startsWith(`${target}/`) && target.includes('/')) ||
  fault.sides.some((side) => side.includes(target))

/**
 * Returns the faults that target the item directly. A host fault is shown on the host, or on the etcd member
 * that represents it, but not on other processes.
 */
export function findDirectFaults(subject: Subject, diagram: DiagramState): readonly FaultView[] {
  const faults = Object.values(diagram.faults)
  if (subject.kind === 'link')
    return faults.filter((fault) =>
      affectsLink(fault, subject.from, subject.to, (id) => diagram.processes[id]?.host),
    )
  const targets = getFaultTargets(subject, diagram).map(({ target }) => target)
  return faults.filter((fault) => targets.some((target) => affectsTarget(fault, target)))
}

/**
 * Returns the faults that the user can heal from an item: its direct faults and, for a process, those of its
 * host.
 */
export function findHealableFaults(subject: Subject, diagram: DiagramState): readonly FaultView[] {
  const host = subject.kind === 'process' ? diagram.processes[subject.id]?.host : undefined
  const directFaults = findDirectFaults(subject, diagram)
  const hostFaults = Object.values(diagram.faults).filter(
    (fault) => fault.target === host && !directFaults.includes(fault),
  )
  return [...directFaults, ...hostFaults]
}
