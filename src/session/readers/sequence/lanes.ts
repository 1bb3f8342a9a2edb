// Defines the order of the sequence view's lanes and maps processes to them. With more than two nodes, all
// nodes share lanes to keep the view readable.

import { processKind } from '../../projections/facts.ts'
import type { LaneKind, SequenceLane } from '../../protocol/sequence-view.ts'

/** A sender or receiver in a row: a component, and its node if it runs on one. */
export interface Participant {
  readonly kind: LaneKind
  /** Empty if the component doesn't run on a node, and `ANY_NODE` if the node isn't known yet. */
  readonly node: string
}

export const ANY_NODE = '*'
export const APISERVER: Participant = { kind: 'apiserver', node: '' }
export const ETCD: Participant = { kind: 'etcd', node: '' }
export const CONTROLLERS: Participant = { kind: 'controllers', node: '' }
export const SCHEDULER: Participant = { kind: 'scheduler', node: '' }
const MAX_NODES_WITH_SEPARATE_LANES = 2

const LANE_BY_PROCESS_KIND: Readonly<Record<string, LaneKind>> = {
  kubectl: 'kubectl',
  'kube-apiserver': 'apiserver',
  etcd: 'etcd',
  'kube-controller-manager': 'controllers',
  'kube-scheduler': 'scheduler',
  operator: 'operator',
  kubelet: 'kubelet',
  containerd: 'runtime',
  'kube-proxy': 'proxy',
  cni: 'network',
}

const ORDER: readonly LaneKind[] = ['kubectl', 'apiserver', 'etcd', 'controllers', 'scheduler', 'operator']

/** A Service involves every node, so all nodes always share these lanes. */
const SERVICE_LANES: readonly LaneKind[] = ['proxy', 'network']

const runsPods = (kind: LaneKind): boolean => kind === 'kubelet' || kind === 'runtime'
const runsOnNode = (kind: LaneKind): boolean => runsPods(kind) || SERVICE_LANES.includes(kind)

/** Undefined for processes without a lane, such as the load balancer. */
export function laneOfProcess(process: string): Participant | undefined {
  const kind = LANE_BY_PROCESS_KIND[processKind(process)]
  if (kind === undefined) return undefined
  if (!runsOnNode(kind)) return { kind, node: '' }
  const slash = process.indexOf('/')
  return { kind, node: slash < 0 ? ANY_NODE : process.slice(0, slash) }
}

/** Returns the ID of the lane's process, or null if the lane doesn't stand for a single known one. */
export function findLaneProcess({ kind, node }: SequenceLane, controlPlaneCount: number): string | null {
  if (kind === 'kubectl') return 'kubectl'
  if (kind === 'etcd' || kind === 'operator') return null
  const name = Object.keys(LANE_BY_PROCESS_KIND).find((key) => LANE_BY_PROCESS_KIND[key] === kind)
  if (runsOnNode(kind)) return node === null ? null : `${node}/${name}`
  return controlPlaneCount > 1 ? null : `${name}-1`
}

export interface Lanes {
  readonly lanes: readonly SequenceLane[]
  /** Returns the IDs of the lanes that represent a participant. */
  idsOf(participant: Participant): readonly string[]
}

function buildServiceLane(kind: LaneKind, participants: readonly Participant[]): SequenceLane {
  const nodes = new Set(
    participants.filter((participant) => participant.kind === kind).map(({ node }) => node),
  )
  nodes.delete(ANY_NODE)
  const [first = null] = nodes
  return { id: kind, kind, node: nodes.size === 1 ? first : null, nodeCount: nodes.size }
}

export function buildLanes(participants: readonly Participant[]): Lanes {
  const has = (kind: LaneKind): boolean => participants.some((participant) => participant.kind === kind)
  const nodeParticipants = participants.filter(({ kind, node }) => runsPods(kind) && node !== ANY_NODE)
  const nodes = [...new Set(nodeParticipants.map(({ node }) => node))]
  const isShared = nodes.length > MAX_NODES_WITH_SEPARATE_LANES || nodes.length === 0
  const nodeLaneKinds = (['kubelet', 'runtime'] as const).filter(has)
  const perNodeLanes = nodes.flatMap((node) =>
    (['kubelet', 'runtime'] as const)
      .filter((kind) =>
        nodeParticipants.some((participant) => participant.kind === kind && participant.node === node),
      )
      .map((kind) => ({ id: `${kind} ${node}`, kind, node, nodeCount: 1 })),
  )
  const lanes: readonly SequenceLane[] = [
    ...ORDER.filter(has).map((kind) => ({ id: kind, kind, node: null, nodeCount: 0 })),
    ...(isShared
      ? nodeLaneKinds.map((kind) => ({ id: kind, kind, node: null, nodeCount: nodes.length }))
      : perNodeLanes),
    ...SERVICE_LANES.filter(has).map((kind) => buildServiceLane(kind, participants)),
  ]
  return {
    lanes,
    idsOf: ({ kind, node }) =>
      lanes
        .filter(
          (lane) =>
            lane.kind === kind && (lane.node === null || [ANY_NODE, ''].includes(node) || lane.node === node),
        )
        .map(({ id }) => id),
  }
}
