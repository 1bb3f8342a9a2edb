// What keeps a workload from its Pods, in the terms of a report. The diagnosis finds the roots.

import type { Node } from '../../cluster/api/objects.ts'
import { requiredAffinity } from '../../cluster/api/selectors/node-affinity.ts'
import { isReachable } from '../../cluster/api/volumes/matching.ts'
import type { LocalizedText } from '../../kernel/localized-text.ts'
import { whyPodFails } from '../diagnosis/causes/pods.ts'
import { boundVolumes } from '../diagnosis/causes/volumes.ts'
import { whyWorkloadFails } from '../diagnosis/causes/workloads.ts'
import type { Cluster } from '../diagnosis/cluster.ts'
import type { Findings } from '../diagnosis/finding.ts'
import { descendants, isRoot } from '../diagnosis/finding.ts'
import type { ProblemKind } from '../diagnosis/texts/index.ts'
import { wordsOf } from '../diagnosis/texts/index.ts'
import { whoOf } from '../diagnosis/who.ts'
import type { Reason } from '../protocol/rehearsals/jobs.ts'
import type { Workload } from './workloads.ts'
import { isDark, podsOf, waitingPods } from './workloads.ts'

const REASONS: Readonly<Partial<Record<ProblemKind, Reason>>> = {
  'disk-on-silent-node': 'volume-attached',
  'rollout-needs-disk': 'volume-attached',
  'disk-in-use': 'volume-attached',
  'volume-out-of-reach': 'volume-zone',
  'volume-ties-pod': 'volume-zone',
  'placement-rule': 'placement-rule',
  'no-matching-node': 'placement-rule',
  'node-full': 'no-room',
  'takes-the-room': 'no-room',
  'too-large': 'no-room',
}

const problemsOf = (cluster: Cluster, workload: Workload): Findings => [
  ...descendants(
    workload.kind === 'Pod'
      ? podsOf(cluster, workload).flatMap((pod) => whyPodFails(cluster, pod))
      : whyWorkloadFails(cluster, workload),
  ),
]

/** The diagnosis' sentence for the first root that is not the rehearsal's own disruption. */
export function explain(cluster: Cluster, workload: Workload): LocalizedText | undefined {
  const root = problemsOf(cluster, workload).find(
    (one) => isRoot(one) && one.kind !== 'fault' && one.kind !== 'cordoned',
  )
  return root && wordsOf(root.kind, whoOf([root.subject]), root.args).text
}

/** A StatefulSet's Pod on a node without power is never replaced. Its disk may be out of every other node's reach, too. */
function whyMemberStays(cluster: Cluster, workload: Workload): readonly Reason[] {
  const lost =
    workload.kind === 'StatefulSet' ? podsOf(cluster, workload).filter((pod) => isDark(cluster, pod)) : []
  const nodes = cluster
    .all<Node>('Node')
    .filter(({ metadata }) => cluster.view.stage.hosts.get(metadata.name)?.up)
  const volumes = lost.flatMap((pod) => boundVolumes(cluster, pod))
  const isTied = volumes.some(({ volume }) => !nodes.some((node) => isReachable(volume, node)))
  return lost.length === 0
    ? []
    : isTied && nodes.length > 0
      ? ['stateful-pod', 'volume-zone']
      : ['stateful-pod']
}

/** Empty: it has none of the known obstacles. */
export function obstaclesOf(cluster: Cluster, workload: Workload): readonly Reason[] {
  const problems = problemsOf(cluster, workload)
  const found = problems.flatMap(({ kind }) => REASONS[kind] ?? [])
  const unplaced = waitingPods(cluster, workload).find(({ spec }) => spec.nodeName === undefined)
  // All nodes that the Pod would take are closed, or without power.
  if (found.length === 0 && unplaced !== undefined)
    found.push(requiredAffinity(unplaced.spec) === null ? 'no-room' : 'placement-rule')
  return [...new Set([...whyMemberStays(cluster, workload), ...found])]
}
