// Finds the nodes on which a DaemonSet needs Pods, and makes a Pod for a node. Models nodeShouldRunDaemonPod and
// pkg/controller/daemon/util/daemonset_util.go.

import type { Draft, Node, Pod, PodSpec, Toleration } from '../../api/objects.ts'
import { affinityMatches, requiredAffinity } from '../../api/selectors/node-affinity.ts'
import { firstUntolerated } from '../../api/selectors/tolerations.ts'
import type { DaemonSet } from '../../apiserver/kinds/daemon-set.ts'
import { TEMPLATE_GENERATION } from '../../apiserver/kinds/daemon-set.ts'
import { podFromTemplate } from '../workload/pods.ts'

/** The hash of its template, on a Pod and on the ControllerRevision that keeps the template. */
export const REVISION_HASH = 'controller-revision-hash'

const tolerated = (effect: string, ...names: readonly string[]): readonly Toleration[] =>
  names.map((name) => ({ key: `node.kubernetes.io/${name}`, operator: 'Exists', effect }))

/** The DaemonSet's Pods belong on a node and stay there in spite of these taints. */
const ALWAYS = [
  ...tolerated('NoExecute', 'not-ready', 'unreachable'),
  ...tolerated('NoSchedule', 'disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable'),
]
const WITH_HOST_NETWORK = [...ALWAYS, ...tolerated('NoSchedule', 'network-unavailable')]

function tolerationsOf({ tolerations = [], hostNetwork }: Partial<PodSpec>): readonly Toleration[] {
  const added = hostNetwork === true ? WITH_HOST_NETWORK : ALWAYS
  const isAdded = (own: Toleration): boolean =>
    added.some((one) => one.key === own.key && one.effect === own.effect && one.operator === own.operator)
  return [...tolerations.filter((own) => !isAdded(own)), ...added]
}

export interface Placement {
  /** A Pod belongs there. */
  readonly shouldRun: boolean
  /** True if an existing Pod may stay. */
  readonly mayStay: boolean
}

const AWAY: Placement = Object.freeze({ shouldRun: false, mayStay: false })

/** Returns a function that checks nodes for one DaemonSet. */
export function placementOf({ spec: { template } }: DaemonSet): (node: Node) => Placement {
  const spec: PodSpec = template.spec ?? { containers: [] }
  const required = requiredAffinity(spec)
  const tolerations = tolerationsOf(spec)
  return (node) => {
    const { nodeName = '' } = spec
    if (nodeName !== '' && nodeName !== node.metadata.name) return AWAY
    if (required !== null && !affinityMatches(required, node)) return AWAY
    const { taints } = node.spec
    return {
      shouldRun: firstUntolerated(taints, tolerations, ['NoSchedule', 'NoExecute']) === undefined,
      mayStay: firstUntolerated(taints, tolerations, ['NoExecute']) === undefined,
    }
  }
}

/** The scheduler binds it, and can bind it to this node only. */
export function podFor(daemonSet: DaemonSet, node: string, hash: string): Draft<Pod> {
  const { template } = daemonSet.spec
  const { affinity } = template.spec ?? {}
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }]
  const required = { nodeSelectorTerms: [{ matchFields }] }
  const nodeAffinity = {
    ...affinity?.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: required,
  }
  return podFromTemplate(daemonSet, template, {
    labels: {
      'pod-template-generation': daemonSet.metadata.annotations?.[TEMPLATE_GENERATION] ?? '1',
      [REVISION_HASH]: hash,
    },
    spec: {
      affinity: { ...affinity, nodeAffinity },
      tolerations: tolerationsOf(template.spec ?? {}),
    },
  })
}

/** The node on which a Pod runs or will run. */
export function nodeOf({ spec }: Pod): string | undefined {
  if (spec.nodeName !== undefined && spec.nodeName !== '') return spec.nodeName
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
  for (const { matchFields = [] } of terms ?? [])
    for (const { key, values } of matchFields) if (key === 'metadata.name') return values?.[0]
  return undefined
}
