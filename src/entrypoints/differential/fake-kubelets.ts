// Fake kubelets for the real control plane. They run no containers, but report the same statuses as the
// simulated kubelets for the images and commands that the differential tests use. Once its disks are
// attached, a Pod starts and becomes ready, except in the cases that `computeStatus` lists.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Container, Node, Pod } from '../../cluster/api/objects.ts'
import type { ApiClient } from './api-client.ts'
import { FakeMounts, runFakeDriver } from './fake-disks.ts'

/** Gives the controllers time to observe a Pod before it starts or stops, as with a real kubelet. */
const CONTAINER_DELAY_MILLIS = 700
const HEARTBEAT_MILLIS = 3_000
const PODS_PER_SUBNET = 128
const LEASES_PATH = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases'
const STRATEGIC_MERGE_PATCH_TYPE = 'application/strategic-merge-patch+json'

/** Parses a trailing `exit N` command. Returns undefined for a container that runs until it is stopped. */
function parseExitCode({ command = [] }: Container, { metadata }: Pod): number | undefined {
  const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'] ?? ''
  const script = command.at(-1)?.replace('$JOB_COMPLETION_INDEX', index) ?? ''
  const [, code] = /^exit (\d+)$/.exec(script) ?? []
  return code === undefined ? undefined : Number(code)
}

const CREATING_STATUS = {
  phase: 'Pending',
  ready: false,
  state: { waiting: { reason: 'ContainerCreating' } },
}

/**
 * Applies the test cases' conventions: the command `exit N` terminates the container, the image tag `0.404`
 * fails to pull, and the readiness probe command `false` never passes. A deleted Pod's container exits, by
 * default with code 0.
 */
function computeStatus(pod: Pod, container: Container) {
  const now = new Date().toISOString()
  const isDeleted = pod.metadata.deletionTimestamp !== undefined
  const exitCode = parseExitCode(container, pod) ?? (isDeleted ? 0 : undefined)
  if (exitCode !== undefined) {
    const state = { terminated: { exitCode, startedAt: now, finishedAt: now } }
    return { phase: exitCode === 0 ? 'Succeeded' : 'Failed', ready: false, state }
  }
  if (container.image?.endsWith(':0.404'))
    return { phase: 'Pending', ready: false, state: { waiting: { reason: 'ImagePullBackOff' } } }
  const ready = container.readinessProbe?.exec?.command?.[0] !== 'false'
  return { phase: 'Running', ready, state: { running: { startedAt: now } } }
}

export class FakeKubelets {
  private readonly api: ApiClient
  private readonly abortController = new AbortController()
  /** The chain of syncs for each Pod, keyed by UID. It ensures that a deletion runs after the start. */
  private readonly podWorkers = new Map<string, Promise<void>>()
  private readonly deletedPodUids = new Set<string>()
  /** The Node objects as originally registered, keyed by name. */
  private readonly nodes = new Map<string, Node>()
  private readonly poweredNodes = new Set<string>()
  /** Keyed by Pod UID. */
  private readonly podsAwaitingDisks = new Map<string, Pod>()
  private readonly mounts: FakeMounts
  private pendingSyncs = 0
  private failure: unknown

  constructor(api: ApiClient) {
    this.api = api
    this.mounts = new FakeMounts(api)
  }

  /** Throws if the kubelets have failed. */
  isIdle(): boolean {
    if (this.failure !== undefined) throw this.failure
    return this.pendingSyncs === 0
  }

  /** Registers copies of the nodes, and starts the kubelets and the fake CSI driver. */
  async start(nodes: readonly Node[]): Promise<void> {
    for (const node of nodes) {
      const { name, labels, annotations } = node.metadata
      const body = { ...node, metadata: { name, labels, annotations } }
      await this.api.requestOrThrow('POST', '/api/v1/nodes', { body })
      await this.api.requestOrThrow('POST', LEASES_PATH, { body: { metadata: { name } } })
      this.nodes.set(name, node)
      this.poweredNodes.add(name)
    }
    const { signal } = this.abortController
    this.api
      .watchObjects<Pod>('/api/v1/pods', signal, (pod) => this.handlePodUpdate(pod))
      .catch(this.recordFailure)
    this.api
      .watchObjects<Node>('/api/v1/nodes', signal, (node) => this.retryWaitingPods(node))
      .catch(this.recordFailure)
    runFakeDriver(this.api, signal).catch(this.recordFailure)
    this.sendHeartbeats().catch(this.recordFailure)
  }

  /** When a node is powered back on, its kubelet reports the status of the node and all its Pods again. */
  async setPower(name: string, isOn: boolean): Promise<void> {
    if (!isOn) return void this.poweredNodes.delete(name)
    this.poweredNodes.add(name)
    const lastHeartbeatTime = new Date().toISOString()
    const conditions = this.nodes
      .get(name)
      ?.status.conditions?.map((condition) => ({ ...condition, lastHeartbeatTime }))
    const body = { status: { conditions } }
    await this.api.requestOrThrow('PATCH', `/api/v1/nodes/${name}/status`, {
      body,
      contentType: STRATEGIC_MERGE_PATCH_TYPE,
    })
    const path = `/api/v1/pods?fieldSelector=spec.nodeName=${name}`
    for (const pod of (await this.api.requestOrThrow<{ items: Pod[] }>('GET', path)).items)
      this.enqueueSync(pod)
  }

  stop(): void {
    this.abortController.abort()
  }

  private readonly recordFailure = (error: unknown): void => {
    this.failure ??= error
  }

  private async sendHeartbeats(): Promise<void> {
    for (;;) {
      // `renewTime` is a MicroTime, which has six fractional digits.
      const body = { spec: { renewTime: new Date().toISOString().replace('Z', '000Z') } }
      for (const name of this.poweredNodes)
        await this.api.requestOrThrow('PATCH', `${LEASES_PATH}/${name}`, {
          body,
          contentType: STRATEGIC_MERGE_PATCH_TYPE,
        })
      await sleep(HEARTBEAT_MILLIS, undefined, { signal: this.abortController.signal })
    }
  }

  private handlePodUpdate(pod: Pod): void {
    const { uid, deletionTimestamp } = pod.metadata
    if (!this.poweredNodes.has(pod.spec.nodeName ?? '')) return
    const isAlreadyHandled =
      deletionTimestamp === undefined ? this.podWorkers.has(uid) : this.deletedPodUids.has(uid)
    if (isAlreadyHandled) return
    if (deletionTimestamp !== undefined) this.deletedPodUids.add(uid)
    this.enqueueSync(pod)
  }

  private retryWaitingPods({ metadata: { name } }: Node): void {
    for (const pod of this.podsAwaitingDisks.values())
      if (pod.spec.nodeName === name && this.poweredNodes.has(name)) this.enqueueSync(pod)
  }

  private enqueueSync(pod: Pod): void {
    const { uid } = pod.metadata
    this.podsAwaitingDisks.delete(uid)
    this.pendingSyncs++
    const syncPromise = (this.podWorkers.get(uid) ?? Promise.resolve()).then(() => this.sync(pod))
    this.podWorkers.set(
      uid,
      syncPromise.catch(this.recordFailure).finally(() => this.pendingSyncs--),
    )
  }

  /** Ignores error responses for the Pod, because it may already have been deleted. */
  private async sync(pod: Pod): Promise<void> {
    const { namespace, name, uid, deletionTimestamp } = pod.metadata
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`
    const [container] = pod.spec.containers
    if (container === undefined) return
    await sleep(CONTAINER_DELAY_MILLIS)
    // Derive the IP address from the Pod's index so that it is stable across syncs.
    const podIndex = [...this.podWorkers.keys()].indexOf(uid)
    const podIP = `10.244.${Math.floor(podIndex / PODS_PER_SUBNET)}.${(podIndex % PODS_PER_SUBNET) + 1}`
    // Mark the Pod as waiting first, so that a Node update during `mount` is not missed.
    if (!this.deletedPodUids.has(uid)) this.podsAwaitingDisks.set(uid, pod)
    const canStart = deletionTimestamp !== undefined || (await this.mounts.mount(pod))
    if (canStart) this.podsAwaitingDisks.delete(uid)
    const { phase, ready, state } = canStart ? computeStatus(pod, container) : CREATING_STATUS
    if ('terminated' in state) await this.mounts.unmount(pod)
    const now = new Date().toISOString()
    const status = {
      phase,
      ...(deletionTimestamp === undefined ? { podIP, podIPs: [{ ip: podIP }], startTime: now } : {}),
      conditions: [
        { type: 'PodScheduled', status: 'True' },
        { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: now },
      ],
      containerStatuses: [{ name: container.name, image: container.image, ready, state }],
    }
    await this.api.request('PATCH', `${path}/status`, {
      body: { metadata: { uid }, status },
      contentType: STRATEGIC_MERGE_PATCH_TYPE,
    })
    if (deletionTimestamp === undefined) return
    await this.api.request('DELETE', path, { body: { gracePeriodSeconds: 0, preconditions: { uid } } })
  }
}
