// The two clusters on which stories are played, behind one interface. Both have three workers.
import { closeSync, openSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject, Node } from '../../cluster/api/objects.ts'
import type { MachineOptions } from '../../session/protocol/machines.ts'
import type { ApiClient } from './api-client.ts'
import { FakeKubelets } from './fake-kubelets.ts'
import { startFakeMetrics } from './fake-metrics.ts'
import { startRealControlPlane } from './real-control-plane.ts'
import { startSimulatedCluster } from './simulated-cluster.ts'

/** A request that wrote something, and succeeded. */
export interface Write {
  readonly user: string
  readonly verb: string
  readonly namespace: string
  /** With its subresource, as in `pods/binding`. */
  readonly resource: string
}

export interface Side {
  readonly api: ApiClient
  /** Resolves when the cluster has done all that it does without a long timer. */
  settle(): Promise<void>
  setPower(node: string, isOn: boolean): Promise<void>
  /** The writes since the last call, in the order of their arrival. */
  takeWrites(): Promise<readonly Write[]>
}

const WORKERS = 3

/** `plain` has a control plane node, too. `cloud` has none, and its nodes 1 and 3 share a zone. */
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
  /** In a `phase`: the `seq` of its request. */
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

function writesIn(trace: readonly TraceLine[]): readonly Write[] {
  const stored = new Set(
    trace.flatMap(({ phase, ok, request }) => (phase === 'storage' && ok ? [request] : [])),
  )
  return trace.flatMap(({ seq, message }) => {
    if (message === undefined || !stored.has(seq)) return []
    const verb = VERBS[message.request.method]
    const [namespace = '', resource = '', , part] =
      message.request.path.split('/namespaces/')[1]?.split('/') ?? []
    if (verb === undefined) return []
    return [
      {
        user: message.user,
        verb,
        namespace,
        resource: part === undefined ? resource : `${resource}/${part}`,
      },
    ]
  })
}

export async function onSimulatedSide<T>(
  play: (side: Side) => Promise<T>,
  cluster: ClusterName = 'plain',
): Promise<T> {
  const { api, control, advance, stop } = await startSimulatedCluster(WORKERS, MACHINES[cluster])
  const faults = new Map<string, string>()
  async function setPower(target: string, isOn: boolean): Promise<void> {
    if (isOn) return await control.succeed('DELETE', `/faults/${faults.get(target)}`)
    const body = { fault: 'host-down', target }
    faults.set(target, (await control.succeed<{ id: string }>('POST', '/faults', { body })).id)
  }
  let since = 0
  async function takeWrites(): Promise<readonly Write[]> {
    const trace: TraceLine[] = []
    for await (const line of control.lines<TraceLine>(`/trace?since=${since}`)) trace.push(line)
    since = trace.at(-1)?.seq ?? since
    return writesIn(trace)
  }
  try {
    return await play({ api, settle: () => advance('15s'), setPower, takeWrites })
  } finally {
    await stop()
  }
}

// ── the real control plane ──────────────────────────────────────────────────────────────────────────────────────────

interface AuditEvent {
  readonly verb: string
  readonly requestReceivedTimestamp: string
  readonly user: { readonly username: string }
  readonly objectRef?: {
    readonly namespace?: string
    readonly resource: string
    readonly subresource?: string
  }
  readonly responseStatus: { readonly code: number }
}

/** Reads an audit log while it grows. */
class AuditLog {
  readonly writes: (Write & { readonly at: string })[] = []
  private readonly file: number
  private rest = ''

  constructor(path: string) {
    this.file = openSync(path, 'r')
  }

  /** Returns the new writes. */
  read(): readonly Write[] {
    const lines = `${this.rest}${readFileSync(this.file, 'utf8')}`.split('\n')
    this.rest = lines.pop() ?? ''
    const known = this.writes.length
    for (const line of lines) {
      const {
        verb,
        user,
        objectRef,
        responseStatus,
        requestReceivedTimestamp: at,
      }: AuditEvent = JSON.parse(line)
      if (objectRef === undefined || responseStatus.code >= 300) continue
      const { namespace = '', subresource } = objectRef
      const resource = subresource === undefined ? objectRef.resource : `${objectRef.resource}/${subresource}`
      this.writes.push({ user: user.username, verb, namespace, resource, at })
    }
    return this.writes.slice(known)
  }

  close(): void {
    closeSync(this.file)
  }
}

/** The cluster is quiet after so many probes without a write. They take longer than the second for which controllers batch changes. */
const QUIET_PROBES = 10
const PROBE_MILLIS = 200
const PATIENCE_MILLIS = 300_000
const CLASSES = '/apis/storage.k8s.io/v1/storageclasses'
const PROBED = 'kube-public'

/** Controllers repeat some writes for as long as a story waits, such as the status of a claim or an Event about a refused Pod. */
const isProgress = ({ namespace, resource }: Write): boolean =>
  namespace !== PROBED && resource !== 'leases' && resource !== 'events'

/** A round trip through the controller manager, so that a busy machine gets more time. */
async function probe(api: ApiClient, deadline: number): Promise<void> {
  const path = `/api/v1/namespaces/${PROBED}/serviceaccounts/default`
  do {
    if (Date.now() > deadline) throw new Error('The real control plane has not come to rest.')
    await sleep(PROBE_MILLIS)
  } while ((await api.request('DELETE', path)).status !== 200)
}

export async function onRealSide<T>(
  play: (side: Side) => Promise<T>,
  cluster: ClusterName = 'plain',
): Promise<T> {
  const { nodes, classes } = await onSimulatedSide(
    async ({ api }) => ({
      nodes: await api.succeed<{ items: Node[] }>('GET', '/api/v1/nodes'),
      classes: await api.succeed<{ items: KubeObject[] }>('GET', CLASSES),
    }),
    cluster,
  )
  const controlPlane = await startRealControlPlane({ hasControllers: true, isAudited: true })
  const { api, kubeletApi, auditLog, stop } = controlPlane
  const log = new AuditLog(auditLog)
  const kubelets = new FakeKubelets(kubeletApi)
  async function settle(): Promise<void> {
    const deadline = Date.now() + PATIENCE_MILLIS
    for (let quiet = 0; quiet < QUIET_PROBES; ) {
      await probe(api, deadline)
      quiet = log.read().some(isProgress) || !kubelets.isIdle() ? 0 : quiet + 1
    }
  }
  const takeWrites = async () => log.writes.splice(0).sort((a, b) => a.at.localeCompare(b.at))
  let stopMetrics = (): void => {}
  try {
    stopMetrics = await startFakeMetrics(controlPlane)
    for (const {
      metadata: { name, annotations },
      ...rules
    } of classes.items)
      await api.succeed('POST', CLASSES, { body: { ...rules, metadata: { name, annotations } } })
    await kubelets.start(nodes.items)
    // A new node has a taint until the node controller has seen that it is ready.
    do await settle()
    while (JSON.stringify(await api.succeed('GET', '/api/v1/nodes')).includes('node.kubernetes.io/not-ready'))
    return await play({ api, settle, setPower: (node, isOn) => kubelets.setPower(node, isOn), takeWrites })
  } finally {
    kubelets.stop()
    stopMetrics()
    log.close()
    await stop()
  }
}
