// The sides of a comparison, which are the clusters that run the same workflows (scripted test cases): the
// simulation, and the real control plane with three fake kubelets. A third side, with real nodes, is in
// `real-nodes/`.
import { setTimeout as sleep } from 'node:timers/promises'
import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import type { KubeObject, Node } from '../../cluster/api/objects.ts'
import type { RequestCounts } from '../../session/protocol/page-api.ts'
import type { ClockState } from '../server/clock.ts'
import type { ApiClient } from './api-client.ts'
import type { ApiWrite } from './audit-log.ts'
import { AuditLog } from './audit-log.ts'
import { FakeKubelets } from './fake-kubelets.ts'
import { startFakeMetrics } from './fake-metrics.ts'
import { startRealControlPlane } from './real-control-plane.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'
import { startSimulatedCluster } from './simulated-cluster.ts'

interface BaseSide {
  readonly api: ApiClient
  setPower(node: string, isOn: boolean): Promise<void>
  /** The writes since the last call, in the order of their arrival. */
  takeWrites(): Promise<readonly ApiWrite[]>
}

/** A cluster for workflows whose result does not depend on timing. */
export interface Side extends BaseSide {
  /** Resolves when the cluster has finished all work that does not depend on a long timer. */
  settle(): Promise<void>
}

/** `cable` disconnects a node from everything. `firewall` drops only its packets to the control plane. */
export type Partition = 'cable' | 'firewall'

/** A `frozen` program has received SIGSTOP. */
export type ProgramState = 'running' | 'stopped' | 'frozen'

export interface KubectlResult {
  /** stderr, followed by stdout. */
  readonly output: string
  readonly seconds: number
}

/** A cluster for workflows about nodes, where timing matters. */
export interface TimedSide extends BaseSide {
  /** In seconds. */
  now(): number
  advance(seconds: number): Promise<void>
  setKubelet(node: string, isOn: boolean): Promise<void>
  setRuntime(node: string, state: ProgramState): Promise<void>
  /** Sends SIGKILL to the only container of a Pod in `default`, without involving the runtime. */
  killContainer(pod: string): Promise<void>
  setNetwork(node: string, partition: Partition, isConnected: boolean): Promise<void>
  /** Runs the real kubectl on a real cluster, and the built-in one in the simulation. `line` has no quotes. */
  kubectl(line: string): Promise<KubectlResult>
  /**
   * Starts sending requests from node-1 to the Service `namespace/name`. The returned function stops them and
   * returns the number that failed.
   */
  startRequests(service: string): Promise<() => Promise<number>>
}

export const REQUESTS_PER_SECOND = 10

const WORKERS = 3

/** `plain` includes a control plane node. `cloud` does not, and its nodes 1 and 3 share a zone. */
export const CLUSTERS = ['plain', 'cloud'] as const
export type ClusterName = (typeof CLUSTERS)[number]

const MACHINES: Readonly<Record<ClusterName, MachineOptions>> = {
  plain: {},
  cloud: { profile: 'cloud', zones: 2, startSeconds: 1 },
}

// ── the simulation ──────────────────────────────────────────────────────────────────────────────────────────────────

interface TraceLine {
  readonly seq: number
  readonly type: string
  /** For a `phase` event, the `seq` of its request. */
  readonly request?: number
  readonly phase?: string
  readonly ok?: boolean
  readonly message?: { readonly user: string; readonly request: { method: string; path: string } }
}

const VERBS: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

function extractWrites(trace: readonly TraceLine[]): readonly ApiWrite[] {
  const storedRequests = new Set(
    trace.flatMap(({ phase, ok, request }) => (phase === 'storage' && ok ? [request] : [])),
  )
  return trace.flatMap(({ seq, message }) => {
    if (message === undefined || !storedRequests.has(seq)) return []
    const verb = VERBS[message.request.method]
    const [namespace = '', resource = '', , subresource] =
      message.request.path.split('/namespaces/')[1]?.split('/') ?? []
    if (verb === undefined) return []
    return [
      {
        user: message.user,
        verb,
        namespace,
        resource: subresource === undefined ? resource : `${resource}/${subresource}`,
      },
    ]
  })
}

function createSimulatedSide({ api, control, advance }: SimulatedCluster): Side & TimedSide {
  const faults = new Map<string, string>()
  async function setFault(fault: string, target: string, isHealed: boolean): Promise<void> {
    if (isHealed) return await control.requestOrThrow('DELETE', `/faults/${faults.get(target)}`)
    const body = { fault, target }
    faults.set(target, (await control.requestOrThrow<{ id: string }>('POST', '/faults', { body })).id)
  }
  const readClock = async (): Promise<number> =>
    (await control.requestOrThrow<ClockState>('GET', '/clock')).now / 1_000_000
  let lastSeq = 0
  let now = 0
  return {
    api,
    now: () => now,
    settle: () => advance('15s'),
    setPower: (node, isOn) => setFault('host-down', node, isOn),
    setKubelet: (node, isOn) => setFault('process-down', `${node}/kubelet`, isOn),
    setRuntime: (node, state) =>
      setFault(
        state === 'frozen' ? 'process-frozen' : 'process-down',
        `${node}/containerd`,
        state === 'running',
      ),
    async killContainer(pod) {
      const body = { fault: 'container-crash', target: `default/${pod}`, exitCode: 137 }
      await control.requestOrThrow('POST', '/faults', { body })
    },
    setNetwork: (node, partition, isConnected) =>
      setFault('partition', partition === 'cable' ? node : `${node}~control-plane-1`, isConnected),
    async kubectl(line) {
      const startedAt = await readClock()
      const body = { line: `kubectl ${line}` }
      type Output = Record<'stdout' | 'stderr', string>
      const { stdout, stderr } = await control.requestOrThrow<Output>('POST', '/kubectl', { body })
      return { output: stderr + stdout, seconds: (await readClock()) - startedAt }
    },
    async advance(seconds) {
      // Set the time before advancing, so that watch events received meanwhile get the same timestamp
      // regardless of socket timing.
      now = (await readClock()) + seconds
      await advance(`${seconds}s`)
    },
    async startRequests(service) {
      const body = { service, from: 'node-1', perSecond: REQUESTS_PER_SECOND }
      const { id } = await control.requestOrThrow<{ id: number }>('POST', '/requests', { body })
      return async () => (await control.requestOrThrow<RequestCounts>('DELETE', `/requests/${id}`)).failed
    },
    async takeWrites() {
      const trace: TraceLine[] = []
      for await (const line of control.streamLines<TraceLine>(`/trace?since=${lastSeq}`)) trace.push(line)
      lastSeq = trace.at(-1)?.seq ?? lastSeq
      return extractWrites(trace)
    },
  }
}

export async function withSimulatedSide<T>(
  run: (side: Side & TimedSide) => Promise<T>,
  cluster: ClusterName = 'plain',
  { workers = WORKERS, seed = 1 } = {},
): Promise<T> {
  const simulatedCluster = await startSimulatedCluster(workers, MACHINES[cluster], seed)
  try {
    return await run(createSimulatedSide(simulatedCluster))
  } finally {
    await simulatedCluster.stop()
  }
}

// ── the real control plane ──────────────────────────────────────────────────────────────────────────────────────────

/**
 * The cluster has settled after this many consecutive probes without a write. Together they take longer than
 * the controllers' one-second batching period.
 */
const QUIET_PROBES = 10
const PROBE_INTERVAL_MILLIS = 200
const SETTLE_TIMEOUT_MILLIS = 300_000
const STORAGE_CLASSES_PATH = '/apis/storage.k8s.io/v1/storageclasses'
const PROBE_NAMESPACE = 'kube-public'

/**
 * Returns false for writes that continue even in a settled cluster: those caused by `probe`, Lease renewals,
 * and repeated Events.
 */
const isProgress = ({ namespace, resource }: ApiWrite): boolean =>
  namespace !== PROBE_NAMESPACE && resource !== 'leases' && resource !== 'events'

/**
 * Waits for the controller manager to recreate a ServiceAccount, then deletes the account again. This round
 * trip takes longer on a busy machine, which gives the cluster more time to settle.
 */
async function probe(api: ApiClient, deadline: number): Promise<void> {
  const path = `/api/v1/namespaces/${PROBE_NAMESPACE}/serviceaccounts/default`
  do {
    if (Date.now() > deadline) throw new Error('The real control plane did not settle.')
    await sleep(PROBE_INTERVAL_MILLIS)
  } while ((await api.request('DELETE', path)).status !== 200)
}

async function hasNotReadyTaint(api: ApiClient): Promise<boolean> {
  const nodeList = await api.requestOrThrow('GET', '/api/v1/nodes')
  return JSON.stringify(nodeList).includes('node.kubernetes.io/not-ready')
}

export async function withRealSide<T>(
  run: (side: Side) => Promise<T>,
  cluster: ClusterName = 'plain',
): Promise<T> {
  const { nodes, classes } = await withSimulatedSide(
    async ({ api }) => ({
      nodes: await api.requestOrThrow<{ items: Node[] }>('GET', '/api/v1/nodes'),
      classes: await api.requestOrThrow<{ items: KubeObject[] }>('GET', STORAGE_CLASSES_PATH),
    }),
    cluster,
  )
  const controlPlane = await startRealControlPlane({ hasControllers: true, isAudited: true })
  const { api, kubeletApi, auditLog, stop } = controlPlane
  const log = new AuditLog(auditLog)
  const kubelets = new FakeKubelets(kubeletApi)
  async function settle(): Promise<void> {
    const deadline = Date.now() + SETTLE_TIMEOUT_MILLIS
    for (let quietProbes = 0; quietProbes < QUIET_PROBES; ) {
      await probe(api, deadline)
      const isBusy = log.read().some(isProgress) || !kubelets.isIdle()
      quietProbes = isBusy ? 0 : quietProbes + 1
    }
  }
  const takeWrites = async () => log.take()
  let stopMetrics = (): void => {}
  try {
    stopMetrics = await startFakeMetrics(controlPlane)
    for (const {
      metadata: { name, annotations },
      ...classFields
    } of classes.items)
      await api.requestOrThrow('POST', STORAGE_CLASSES_PATH, {
        body: { ...classFields, metadata: { name, annotations } },
      })
    await kubelets.start(nodes.items)
    // A new node is tainted until the node controller observes that it is ready.
    do await settle()
    while (await hasNotReadyTaint(api))
    return await run({ api, settle, setPower: (node, isOn) => kubelets.setPower(node, isOn), takeWrites })
  } finally {
    kubelets.stop()
    stopMetrics()
    log.close()
    await stop()
  }
}
