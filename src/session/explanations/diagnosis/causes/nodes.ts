// Explains why a node can't start its Pods or report their status.
import type { Node } from '../../../../cluster/api/objects.ts'
import type { ClusterIndex } from '../cluster.ts'
import { conditionOf, isReady, SECOND } from '../cluster.ts'
import type { Findings } from '../finding.ts'
import { firstNonEmpty, rootCause } from '../finding.ts'
import {
  diagnoseComponent,
  diagnoseProcessDown,
  diagnoseStaleCaches,
  findLeader,
  OVERDUE_MICROS,
} from './control-plane.ts'
import { findDegradingFaults, findFaultsOn } from './faults.ts'

export const kubeletOf = ({ view }: ClusterIndex, node: string) =>
  view.diagram.processes.get(`${node}/kubelet`)

/** Explains why a node's kubelet can't receive Pods or can't start them. */
export function diagnoseNodeComponents(cluster: ClusterIndex, node: string): Findings {
  const kubelet = kubeletOf(cluster, node)
  const runtime = cluster.view.diagram.processes.get(`${node}/containerd`)
  return [
    ...(kubelet === undefined ? [] : diagnoseComponent(cluster, kubelet)),
    ...(runtime === undefined ? [] : diagnoseProcessDown(cluster, runtime)),
  ]
}

/** Explains why a node's kubelet or container runtime isn't running. */
export const diagnoseNodeProcesses = (cluster: ClusterIndex, node: string): Findings =>
  ['kubelet', 'containerd']
    .flatMap((kind) => cluster.view.diagram.processes.get(`${node}/${kind}`) ?? [])
    .flatMap((process) => diagnoseProcessDown(cluster, process))

export function diagnosePodNetwork(cluster: ClusterIndex, node: string): Findings {
  const plugin = cluster.view.diagram.processes.get(`${node}/cni`)
  return [
    ...findFaultsOn(cluster, ['cni-failing'], node),
    ...(plugin === undefined ? [] : diagnoseProcessDown(cluster, plugin)),
  ]
}

/** A node normally becomes Ready within this time after joining or booting. */
const READY_GRACE_MICROS = 30 * SECOND

/** Explains why a Node's Ready condition isn't True. */
export function diagnoseNodeNotReady(cluster: ClusterIndex, node: Node): Findings {
  if (isReady(node)) return []
  const { name, creationTimestamp } = node.metadata
  const { status, message = '', lastTransitionTime = creationTimestamp } = conditionOf(node, 'Ready') ?? {}
  const { now, diagram } = cluster.view
  const notReadyMicros = cluster.microsSinceRepair(cluster.microsSince(lastTransitionTime))
  const microsSinceHeartbeat = cluster.microsSinceRepair(now - (diagram.nodes.get(name)?.renewedAt ?? now))
  return firstNonEmpty(
    () => [...diagnoseNodeComponents(cluster, name), ...diagnosePodNetwork(cluster, name)],
    () =>
      notReadyMicros > READY_GRACE_MICROS && /NetworkPluginNotReady/.test(message)
        ? [rootCause('no-network-plugin', name, {})]
        : [],
    () => findDegradingFaults(cluster, { host: name }),
    () => (microsSinceHeartbeat > OVERDUE_MICROS ? [rootCause('node-silent', `${name}/kubelet`, {})] : []),
    // The kubelet renews its Lease, but the controller manager doesn't see the renewals.
    () =>
      status === 'Unknown'
        ? diagnoseStaleCaches(cluster, findLeader(cluster, 'kube-controller-manager'))
        : [],
  )
}

const FAULT_BY_PRESSURE_CONDITION = {
  MemoryPressure: 'node-memory-pressure',
  DiskPressure: 'node-disk-pressure',
}

export const diagnoseNodePressure = (cluster: ClusterIndex, node: Node): Findings =>
  Object.entries(FAULT_BY_PRESSURE_CONDITION).flatMap(([condition, fault]) =>
    firstNonEmpty(
      () => findFaultsOn(cluster, [fault], node.metadata.name),
      () =>
        conditionOf(node, condition)?.status === 'True'
          ? [rootCause('node-pressure', node.metadata.name, { condition })]
          : [],
    ),
  )
