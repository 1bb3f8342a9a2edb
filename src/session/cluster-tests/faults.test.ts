// Injects every fault in the catalog into a small cluster. Each test verifies that the documented effect
// appears, that restoring a checkpoint during the fault yields the same digest, and that the cluster recovers
// in time after the fault is healed.
import { expect, test } from 'vitest'
import { faults } from '../../cluster/faults/index.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import type { ClusterHarness, EtcdMemberCount } from '../testing/cluster-harness.ts'
import { findRunningPodName, startCluster } from '../testing/cluster-harness.ts'

interface FaultCase {
  readonly fault: string
  /** The etcd cluster sizes to test. Defaults to 1 and 3. */
  readonly etcd?: readonly EtcdMemberCount[]
  readonly target: string | ((cluster: ClusterHarness) => string)
  readonly parameters?: Readonly<Record<string, unknown>>
  /** Generates the activity that exposes the effect. */
  readonly trigger?: (cluster: ClusterHarness) => void
  /**
   * Returns true if the documented effect is observable. It must appear within `effectTimeoutSeconds`
   * (default: 60).
   */
  readonly hasEffect: (cluster: ClusterHarness) => boolean
  readonly effectTimeoutSeconds?: number
  /**
   * The timeout for each of the two waits after healing: first for all nodes to be Ready, then for a new
   * Deployment to be available. Default: 120.
   */
  readonly recoveryTimeoutSeconds?: number
}

const deploy = (cluster: ClusterHarness): void => {
  cluster.kubectl(
    'create deployment during --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --replicas=4',
  )
}
/** Creates a Deployment and runs long enough for a healthy scheduler to bind its Pods. */
const deployAndWait = (cluster: ClusterHarness): void => {
  deploy(cluster)
  cluster.run(15)
}
const countUnscheduledPods = (cluster: ClusterHarness): number =>
  cluster.pods().filter(({ spec }) => spec.nodeName === undefined).length
const getWaitingReasons = (cluster: ClusterHarness): readonly string[] =>
  cluster
    .pods()
    .flatMap(({ status }) =>
      (status.containerStatuses ?? []).map(({ state }) => state?.waiting?.reason ?? ''),
    )
const readyStatusOf = (cluster: ClusterHarness, node: string): string | undefined =>
  cluster.condition(node, 'Ready')?.status
const podsWithPrefix = (name: string) => (cluster: ClusterHarness) =>
  cluster.pods().filter((pod) => pod.metadata.name.startsWith(name))
const webPods = podsWithPrefix('web-')
const getLastTerminations = (cluster: ClusterHarness) =>
  webPods(cluster).flatMap(({ status }) =>
    (status.containerStatuses ?? []).map(({ lastState }) => lastState?.terminated),
  )

const podOn = (cluster: ClusterHarness, node: string) =>
  webPods(cluster).find(({ spec }) => spec.nodeName === node)
const timesOut = (cluster: ClusterHarness, host = ''): boolean =>
  cluster
    .output(`exec ${podOn(cluster, 'node-1')?.metadata.name} -- curl -m 1 ${host}`)
    .includes('Connection timed out')

const cases: readonly FaultCase[] = [
  {
    fault: 'host-down',
    target: 'node-1',
    hasEffect: (cluster) => readyStatusOf(cluster, 'node-1') === 'Unknown',
  },
  {
    fault: 'process-down',
    target: 'kube-scheduler-1',
    trigger: deployAndWait,
    hasEffect: (cluster) => !cluster.isUp('kube-scheduler-1') && countUnscheduledPods(cluster) === 4,
  },
  {
    fault: 'process-crash',
    target: 'etcd-1',
    parameters: { restartSeconds: 4 },
    // The supervisor restarts the process automatically, with its disk intact.
    trigger: (cluster) => cluster.run(3.9),
    hasEffect: (cluster) =>
      !cluster.isUp('etcd-1') &&
      cluster.runUntil(0.2, () => cluster.isUp('etcd-1')) &&
      cluster.simulator.faults.length === 0,
  },
  {
    fault: 'process-frozen',
    target: 'kube-scheduler-1',
    trigger: deployAndWait,
    hasEffect: (cluster) => cluster.isUp('kube-scheduler-1') && countUnscheduledPods(cluster) === 4,
  },
  {
    fault: 'process-slow',
    target: 'kube-controller-manager-1',
    parameters: { milliseconds: 300 },
    trigger: deploy,
    hasEffect: (cluster) =>
      cluster.simulator.slotOf(cluster.process('kube-controller-manager-1')).backlog.length > 4,
  },
  {
    fault: 'partition',
    target: 'node-1',
    hasEffect: (cluster) => readyStatusOf(cluster, 'node-1') === 'Unknown',
    effectTimeoutSeconds: 120,
  },
  {
    fault: 'latency',
    target: 'control-plane-1~etcd-1',
    parameters: { milliseconds: 700 },
    hasEffect: (cluster) =>
      cluster.messageLatencies().some(({ type, micros }) => type.startsWith('etcd-') && micros > 700_000),
  },
  {
    fault: 'packet-loss',
    target: 'node-1',
    parameters: { percent: 40 },
    hasEffect: (cluster) => cluster.messageLatencies().some(({ micros }) => micros > 200_000),
  },
  {
    fault: 'packet-loss',
    etcd: [3],
    target: 'etcd-1~etcd-2,etcd-3',
    parameters: { percent: 60 },
    hasEffect: (cluster) => cluster.countLost('dropped') > 10,
  },
  {
    fault: 'message-duplication',
    etcd: [3],
    target: 'etcd-1~etcd-2',
    hasEffect: (cluster) => cluster.countDuplicates() > 5,
  },
  {
    fault: 'message-reordering',
    etcd: [3],
    target: 'etcd-1,etcd-2,etcd-3~*',
    parameters: { milliseconds: 400 },
    hasEffect: (cluster) => cluster.countReordered('raft') > 5,
  },
  {
    fault: 'connections-cut',
    target: 'control-plane-1~node-1',
    hasEffect: (cluster) => cluster.countResets() > 0,
  },
  {
    fault: 'message-dropped',
    target: (cluster) => cluster.waitForInFlightRequest(),
    hasEffect: (cluster) => cluster.countLost('dropped') === 1,
  },
  {
    fault: 'watch-event-lost',
    target: 'kube-scheduler-1',
    parameters: { kind: 'Pod' },
    trigger: (cluster) => {
      cluster.kubectl('run unseen --image=registry.k8s.io/pause:3.10')
      cluster.run(20)
    },
    hasEffect: (cluster) =>
      podsWithPrefix('unseen')(cluster)[0]?.spec.nodeName === undefined && cluster.countLost('dropped') === 1,
  },
  {
    fault: 'disk-slow',
    etcd: [1],
    target: 'etcd-1',
    parameters: { milliseconds: 900 },
    // The quorum depends on this disk, so every write waits for it.
    hasEffect: (cluster) => {
      const before = cluster.simulator.now
      return (
        cluster.output('create configmap slow --from-literal=a=b').includes('created') &&
        cluster.simulator.now - before > 900_000
      )
    },
  },
  {
    fault: 'disk-slow',
    etcd: [3],
    target: 'etcd-1',
    parameters: { milliseconds: 900 },
    hasEffect: (cluster) => cluster.member('etcd-1').flush !== null,
  },
  {
    fault: 'disk-full',
    target: 'etcd-1',
    trigger: (cluster) => cluster.run(3),
    hasEffect: (cluster) =>
      cluster
        .output('create configmap probe --from-literal=a=b')
        .includes('etcdserver: mvcc: database space exceeded'),
  },
  { fault: 'disk-lost', etcd: [3], target: 'etcd-1', hasEffect: (cluster) => !cluster.isUp('etcd-1') },
  {
    fault: 'disk-lost',
    etcd: [3],
    target: (cluster) => cluster.leader(),
    hasEffect: (cluster) => cluster.leader() !== '',
  },
  {
    fault: 'clock-skew',
    target: 'node-1',
    parameters: { seconds: -300 },
    hasEffect: (cluster) => readyStatusOf(cluster, 'node-1') === 'Unknown',
  },
  {
    fault: 'clock-skew',
    target: 'control-plane-1',
    parameters: { seconds: 3_600 },
    hasEffect: (cluster) =>
      cluster.output('get pods').includes('61m') || cluster.output('get pods').includes('60m'),
  },
  {
    fault: 'image-pull-failing',
    target: 'node-1',
    trigger: deploy,
    hasEffect: (cluster) => getWaitingReasons(cluster).includes('ImagePullBackOff'),
  },
  {
    fault: 'image-pull-slow',
    target: 'node-1',
    parameters: { factor: 60 },
    trigger: (cluster) => {
      deploy(cluster)
      cluster.run(15)
    },
    hasEffect: (cluster) =>
      podsWithPrefix('during')(cluster).some(({ status }) => status.phase === 'Pending'),
  },
  {
    fault: 'vxlan-blocked',
    target: 'node-1',
    hasEffect: (cluster) => timesOut(cluster, podOn(cluster, 'node-2')?.status.podIP),
  },
  {
    fault: 'flanneld-down',
    target: 'node-2',
    trigger(cluster) {
      cluster.fault({ fault: 'host-down', target: 'node-2', for: '1s' })
      cluster.run(40)
    },
    hasEffect: (cluster) =>
      readyStatusOf(cluster, 'node-2') === 'True' &&
      timesOut(cluster, podOn(cluster, 'node-2')?.status.podIP),
  },
  {
    fault: 'br-netfilter-off',
    target: 'node-1',
    trigger(cluster) {
      cluster.kubectl('expose deployment web --port=80')
      cluster.run(3)
    },
    hasEffect: (cluster) => timesOut(cluster, 'web'),
  },
  {
    fault: 'cni-failing',
    target: 'node-1',
    trigger: deploy,
    hasEffect: (cluster) =>
      cluster.events('FailedCreatePodSandBox').some((text) => text.includes('failed to setup network')),
  },
  {
    fault: 'container-crash',
    target: (cluster) => `default/${findRunningPodName(cluster, 'web-')}`,
    parameters: { exitCode: 3 },
    hasEffect: (cluster) =>
      getLastTerminations(cluster).some(
        (termination) => termination?.exitCode === 3 && termination.reason === 'Error',
      ),
  },
  {
    fault: 'container-oom',
    target: (cluster) => `default/${findRunningPodName(cluster, 'web-')}`,
    hasEffect: (cluster) =>
      getLastTerminations(cluster).some(
        (termination) => termination?.exitCode === 137 && termination.reason === 'OOMKilled',
      ),
  },
  {
    fault: 'probe-failing',
    target: (cluster) => `default/${findRunningPodName(cluster, 'web-')}`,
    parameters: { probe: 'readiness' },
    hasEffect: (cluster) =>
      cluster
        .events('Unhealthy')
        .includes('Readiness probe failed: HTTP probe failed with statuscode: 500') &&
      webPods(cluster).some(({ status }) => status.containerStatuses?.some((container) => !container.ready)),
  },
  {
    fault: 'node-memory-pressure',
    target: 'node-1',
    hasEffect: (cluster) =>
      cluster.condition('node-1', 'MemoryPressure')?.reason === 'KubeletHasInsufficientMemory' &&
      cluster.taints('node-1').includes('node.kubernetes.io/memory-pressure:NoSchedule') &&
      cluster.pods().some(({ status }) => status.reason === 'Evicted' && status.phase === 'Failed'),
    recoveryTimeoutSeconds: 420,
  },
  {
    fault: 'node-disk-pressure',
    target: 'node-1',
    hasEffect: (cluster) =>
      cluster.condition('node-1', 'DiskPressure')?.reason === 'KubeletHasDiskPressure' &&
      cluster.taints('node-1').includes('node.kubernetes.io/disk-pressure:NoSchedule') &&
      cluster.pods().some(({ status }) => status.message?.includes('low on resource: ephemeral-storage')),
    recoveryTimeoutSeconds: 420,
  },
  {
    fault: 'apiserver-overload',
    target: 'kube-apiserver-1',
    trigger: deploy,
    hasEffect: (cluster) => cluster.countResponses(429) > 0,
  },
  {
    fault: 'certificate-expired',
    target: 'node-1',
    hasEffect: (cluster) => cluster.countResponses(401) > 0 && readyStatusOf(cluster, 'node-1') === 'Unknown',
  },
  {
    fault: 'certificate-expired',
    target: 'kube-controller-manager-1',
    hasEffect: (cluster) => cluster.countResponses(401) > 0,
  },
]

test('every fault in the catalog has a test case', () => {
  expect([...new Set(cases.map(({ fault }) => fault))].sort()).toEqual([...faults.keys()].sort())
})

const runs = cases.flatMap((faultCase) =>
  (faultCase.etcd ?? ([1, 3] as const)).map((etcd) => [faultCase.fault, etcd, faultCase] as const),
)

test.each(sampleRows(runs, 3))(
  '%s with %i etcd members: takes effect, survives a checkpoint restore, and heals',
  { timeout: 60_000 },
  (_fault, etcd, faultCase) => {
    const cluster = startCluster(etcd)
    const target = typeof faultCase.target === 'string' ? faultCase.target : faultCase.target(cluster)
    const id = cluster.fault({ fault: faultCase.fault, target, ...faultCase.parameters })
    faultCase.trigger?.(cluster)
    expect(
      cluster.runUntil(faultCase.effectTimeoutSeconds ?? 60, () => faultCase.hasEffect(cluster)),
      'the fault takes effect',
    ).toBe(true)
    expect(cluster.digestAfterRestore(10)).toBe(cluster.digestAfter(10))
    cluster.heal(id)
    expect(
      cluster.runUntil(faultCase.recoveryTimeoutSeconds ?? 120, () => cluster.isHealthy()),
      'all nodes are Ready',
    ).toBe(true)
    cluster.createUntilAccepted('after', 2)
    expect(
      cluster.runUntil(faultCase.recoveryTimeoutSeconds ?? 120, () => cluster.isAvailable('after', 2)),
      'a new Deployment becomes available',
    ).toBe(true)
    expect(
      cluster.runUntil(10, () => cluster.membersAgree()),
      'all etcd members have identical data',
    ).toBe(true)
  },
)
