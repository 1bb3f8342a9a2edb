// Kubelets for the real control plane. They run nothing, and report what our kubelets report for the images and commands that the
// stories use: a Pod starts and becomes ready, unless one of the conventions in `statusOf` applies.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Container, Node, Pod } from '../../cluster/api/objects.ts'
import type { ApiClient } from './api-client.ts'

/** As with a real kubelet, the controllers have time to see a Pod before it runs or stops. */
const CONTAINER_MILLIS = 700
const STRATEGIC = 'application/strategic-merge-patch+json'

/** Undefined for a container that runs until it is stopped. */
function exitCodeOf({ command = [] }: Container, { metadata }: Pod): number | undefined {
  const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'] ?? ''
  const [, code] = /^exit (\d+)$/.exec(command.at(-1)?.replace('$JOB_COMPLETION_INDEX', index) ?? '') ?? []
  return code === undefined ? undefined : Number(code)
}

function statusOf(pod: Pod, container: Container) {
  const now = new Date().toISOString()
  const exitCode =
    exitCodeOf(container, pod) ?? (pod.metadata.deletionTimestamp === undefined ? undefined : 0)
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
  private readonly stopping = new AbortController()
  /** The work for each Pod, by its uid. A deletion waits for the start. */
  private readonly workers = new Map<string, Promise<void>>()
  private readonly deleted = new Set<string>()
  private pending = 0
  private failure: unknown

  constructor(api: ApiClient) {
    this.api = api
  }

  /** Throws if the kubelets have failed. */
  isIdle(): boolean {
    if (this.failure !== undefined) throw this.failure
    return this.pending === 0
  }

  /** Registers copies of the nodes. */
  async start(nodes: readonly Node[]): Promise<void> {
    for (const { metadata, spec, status } of nodes) {
      const { name, labels } = metadata
      await this.api.succeed('POST', '/api/v1/nodes', { body: { metadata: { name, labels }, spec, status } })
    }
    this.watch().catch(this.fail)
  }

  stop(): void {
    this.stopping.abort()
  }

  private readonly fail = (error: unknown): void => {
    this.failure ??= error
  }

  /** The apiserver ends a watch that falls behind. The next one begins with all Pods. */
  private async watch(): Promise<void> {
    const path = '/api/v1/pods?watch=true&fieldSelector=spec.nodeName!='
    for (;;)
      for await (const { type, object } of this.api.lines<{ type: string; object: Pod }>(
        path,
        this.stopping.signal,
      ))
        if (type === 'ADDED' || type === 'MODIFIED') this.see(object)
  }

  private see(pod: Pod): void {
    const { uid, deletionTimestamp } = pod.metadata
    if (deletionTimestamp === undefined ? this.workers.has(uid) : this.deleted.has(uid)) return
    if (deletionTimestamp !== undefined) this.deleted.add(uid)
    this.pending++
    const work = (this.workers.get(uid) ?? Promise.resolve()).then(() => this.sync(pod))
    this.workers.set(
      uid,
      work.catch(this.fail).finally(() => this.pending--),
    )
  }

  /** A request may fail because the Pod is gone. */
  private async sync(pod: Pod): Promise<void> {
    const { namespace, name, uid, deletionTimestamp } = pod.metadata
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`
    const [container] = pod.spec.containers
    if (container === undefined) return
    const count = this.workers.size
    const podIP = `10.244.${count >> 7}.${(count & 127) + 1}`
    await sleep(CONTAINER_MILLIS)
    const { phase, ready, state } = statusOf(pod, container)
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
      contentType: STRATEGIC,
    })
    if (deletionTimestamp === undefined) return
    await this.api.request('DELETE', path, { body: { gracePeriodSeconds: 0, preconditions: { uid } } })
  }
}
