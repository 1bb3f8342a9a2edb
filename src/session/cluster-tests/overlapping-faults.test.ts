// Tests pairs of simultaneous faults: healing either one leaves the other in effect, and healing both
// restores the cluster.
import { expect, test } from 'vitest'
import { sampleRows } from '../../simulator/testing/sample.ts'
import type { ClusterHarness } from '../testing/cluster-harness.ts'
import { findRunningPodName, startCluster } from '../testing/cluster-harness.ts'

interface FaultCase {
  readonly fault: string
  readonly target: string | ((cluster: ClusterHarness) => string)
  readonly parameters?: Readonly<Record<string, unknown>>
  /** True while the fault has its effect. */
  readonly isActive: (cluster: ClusterHarness) => boolean
}

const isImpaired =
  (process: string, name: string, value?: number | string) =>
  (cluster: ClusterHarness): boolean => {
    const impairment = cluster.simulator
      .slotOf(cluster.process(process))
      .impairments.findLast((candidate) => candidate.name === name)
    return impairment !== undefined && (value === undefined || impairment.value === value)
  }
const isDown = (process: string) => (cluster: ClusterHarness) => !cluster.isUp(process)
const isFrozen = (process: string) => (cluster: ClusterHarness) =>
  cluster.simulator.slotOf(cluster.process(process)).frozen
const isBlocked = (from: string, to: string) => (cluster: ClusterHarness) =>
  cluster.simulator.network.isBlocked(
    cluster.simulator.networkState,
    cluster.simulator.slotOf(cluster.process(from)).host,
    cluster.simulator.slotOf(cluster.process(to)).host,
  )

const hostDown: FaultCase = { fault: 'host-down', target: 'node-1', isActive: isDown('node-1/kubelet') }
const kubeletDown: FaultCase = {
  fault: 'process-down',
  target: 'node-1/kubelet',
  isActive: isDown('node-1/kubelet'),
}
const schedulerFrozen: FaultCase = {
  fault: 'process-frozen',
  target: 'kube-scheduler-1',
  isActive: isFrozen('kube-scheduler-1'),
}
const schedulerSlow: FaultCase = {
  fault: 'process-slow',
  target: 'kube-scheduler-1',
  isActive: isImpaired('kube-scheduler-1', 'slow'),
}
const nodePartition: FaultCase = {
  fault: 'partition',
  target: 'node-1',
  isActive: isBlocked('node-1/kubelet', 'kube-apiserver-1'),
}
const linkPartition: FaultCase = {
  fault: 'partition',
  target: 'node-1~control-plane-1',
  isActive: isBlocked('node-1/kubelet', 'kube-apiserver-1'),
}
const slowDisk = (milliseconds: number): FaultCase => ({
  fault: 'disk-slow',
  target: 'etcd-1',
  parameters: { milliseconds },
  isActive: isImpaired('etcd-1', 'disk-slow'),
})
const failingProbe = (probe: string): FaultCase => ({
  fault: 'probe-failing',
  target: (cluster) => `default/${findRunningPodName(cluster, 'web-')}`,
  parameters: { probe },
  isActive: (cluster) =>
    ['node-1/kubelet', 'node-2/kubelet'].some((kubelet) =>
      cluster.simulator
        .slotOf(cluster.process(kubelet))
        .impairments.some(({ name, value }) => name.startsWith('probe-failing') && value === probe),
    ),
})
const failingPulls: FaultCase = {
  fault: 'image-pull-failing',
  target: 'node-1',
  isActive: isImpaired('node-1/containerd', 'image-pull-failing'),
}
const slowPulls: FaultCase = {
  fault: 'image-pull-slow',
  target: 'node-1',
  isActive: isImpaired('node-1/containerd', 'image-pull-slow'),
}
const memoryPressure: FaultCase = {
  fault: 'node-memory-pressure',
  target: 'node-1',
  isActive: isImpaired('node-1/kubelet', 'memory-available'),
}
const diskPressure: FaultCase = {
  fault: 'node-disk-pressure',
  target: 'node-1',
  isActive: isImpaired('node-1/kubelet', 'disk-available'),
}
const clockSkew: FaultCase = {
  fault: 'clock-skew',
  target: 'node-1',
  parameters: { seconds: 30 },
  isActive: isImpaired('node-1/kubelet', 'clock-skew'),
}
const expiredCertificate: FaultCase = {
  fault: 'certificate-expired',
  target: 'node-1',
  isActive: isImpaired('node-1/kubelet', 'certificate-expired'),
}
const diskFull: FaultCase = {
  fault: 'disk-full',
  target: 'etcd-2',
  isActive: isImpaired('etcd-2', 'disk-full'),
}
const diskLost: FaultCase = { fault: 'disk-lost', target: 'etcd-2', isActive: isDown('etcd-2') }
const memberDown: FaultCase = { fault: 'process-down', target: 'etcd-2', isActive: isDown('etcd-2') }

const pairs: readonly (readonly [FaultCase, FaultCase])[] = [
  [hostDown, kubeletDown],
  [hostDown, hostDown],
  [hostDown, memoryPressure],
  [schedulerFrozen, schedulerSlow],
  [schedulerFrozen, schedulerFrozen],
  [nodePartition, linkPartition],
  [nodePartition, hostDown],
  [slowDisk(100), slowDisk(400)],
  [failingProbe('readiness'), failingProbe('any')],
  [failingPulls, slowPulls],
  [memoryPressure, diskPressure],
  [clockSkew, expiredCertificate],
  [diskFull, slowDisk(50)],
  [diskLost, memberDown],
]

const runs = pairs.flatMap((pair) =>
  ([0, 1] as const).map(
    (firstHealedIndex) => [`${pair[0].fault} and ${pair[1].fault}`, firstHealedIndex, pair] as const,
  ),
)

test.each(sampleRows(runs, 3))(
  '%s: healing fault %i first leaves the other in effect',
  { timeout: 30_000 },
  (_pair, firstHealedIndex, pair) => {
    const cluster = startCluster(3)
    const ids = pair.map(({ fault, target, parameters }) =>
      cluster.fault({
        fault,
        target: typeof target === 'string' ? target : target(cluster),
        ...parameters,
      }),
    )
    cluster.run(5)
    expect(pair.map(({ isActive }) => isActive(cluster))).toEqual([true, true])
    cluster.heal(ids[firstHealedIndex] ?? '')
    cluster.run(5)
    expect(pair[1 - firstHealedIndex]?.isActive(cluster)).toBe(true)
    expect(cluster.simulator.faults.map(({ id }) => id)).toEqual([ids[1 - firstHealedIndex]])
    cluster.heal(ids[1 - firstHealedIndex] ?? '')
    expect(cluster.runUntil(420, () => cluster.isHealthy())).toBe(true)
    expect(pair.map(({ isActive }) => isActive(cluster))).toEqual([false, false])
    cluster.createUntilAccepted('after', 2)
    expect(cluster.runUntil(120, () => cluster.isAvailable('after', 2) && cluster.membersAgree())).toBe(true)
  },
)
