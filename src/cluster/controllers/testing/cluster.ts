// A control plane for controller tests: one etcd member, the apiserver, the controller-manager, and a client
// that acts as kubectl, the scheduler and the kubelets.

import { formatMicroTime, formatTime } from '../../../linux/encodings/time.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition, SimulatorMessage } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { LocalEvent, RecordedEvent, TraceEvent } from '../../../simulator/trace.ts'
import type { HttpMethod, HttpRequest, HttpResponse } from '../../api/http.ts'
import type { RequestMessage, ResponseMessage } from '../../api/messages.ts'
import { isRequest } from '../../api/messages.ts'
import type { KubeList, KubeObject, Node, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { apiserver } from '../../apiserver/index.ts'
import { etcdMember } from '../../etcd/member.ts'
import { createClusterNetwork } from '../../network/network.ts'
import { lazyCode } from '../../testing/lazy-code.ts'
import { createDefaultControllerManager } from '../index.ts'

const APISERVER = processId('kube-apiserver-1')
const MANAGER = processId('kube-controller-manager-1')
const ETCD = processId('etcd-1')
const KUBECTL = processId('kubectl')

interface ClientState {
  readonly responses: Record<number, HttpResponse>
}

type ClientMessage =
  | ResponseMessage
  | SimulatorMessage
  /** A test command that makes the client send `request` to the apiserver. */
  | { readonly type: 'ask'; readonly request: RequestMessage }

const kubectl: ProcessDefinition<ClientState, unknown, ClientMessage & Message> = {
  kind: 'kubectl',
  init: () => ({ responses: {} }),
  handle(state, { message }, context) {
    if (message.type === 'ask') context.send(APISERVER, message.request)
    else if (message.type === 'response') state.responses[message.id] = message.response
  },
}

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  PATCH: 'application/strategic-merge-patch+json',
}

export class Cluster {
  readonly events: TraceEvent[] = []
  readonly simulator: Simulator
  /** Nodes whose kubelet is up. */
  private readonly kubelets = new Set<string>()
  private nextId = 1

  constructor(
    controllers?: readonly string[],
    limits: { readonly qps?: number; readonly burst?: number } = {},
    garbageCollectedKinds: readonly ResourceRef<KubeObject>[] = [],
  ) {
    this.simulator = new Simulator({
      lazyCode,
      definitions: {
        etcd: etcdMember as ProcessDefinition,
        'kube-apiserver': apiserver as ProcessDefinition,
        'kube-controller-manager': createDefaultControllerManager(garbageCollectedKinds) as ProcessDefinition,
        kubectl: kubectl as ProcessDefinition,
      },
      network: createClusterNetwork([]),
      seed: 1,
      onEvent: (event) => this.events.push(event),
    })
    for (const host of ['etcd-1', 'control-plane-1', 'laptop']) this.simulator.addHost(hostName(host), 'host')
    this.simulator.spawn(ETCD, 'etcd', hostName('etcd-1'), { id: ETCD, members: [ETCD] })
    this.simulator.spawn(APISERVER, 'kube-apiserver', hostName('control-plane-1'), { etcd: [ETCD] })
    const config = { apiserver: APISERVER, ...limits, ...(controllers === undefined ? {} : { controllers }) }
    this.simulator.spawn(MANAGER, 'kube-controller-manager', hostName('control-plane-1'), config)
    this.simulator.spawn(KUBECTL, 'kubectl', hostName('laptop'), {})
    this.runFor(6)
  }

  /** Crashes the controller-manager, which is restarted after one second. */
  killManager(): void {
    const primitive = {
      op: 'crash',
      process: MANAGER,
      reason: 'test',
      restartAfterMicros: 1_000_000,
    } as const
    this.simulator.inject('crash', MANAGER, [primitive], [], null)
  }

  get now(): number {
    return this.simulator.now
  }

  runFor(durationSeconds: number): void {
    this.simulator.runUntil(micros(this.simulator.now + seconds(durationSeconds)))
  }

  /** Sends a request and runs the simulation until the response arrives. */
  call(method: HttpMethod, path: string, body?: unknown): HttpResponse {
    const id = this.nextId++
    const headers = { 'content-type': CONTENT_TYPES[method] ?? 'application/json' }
    const request: HttpRequest = { method, path, query: {}, headers, ...(body === undefined ? {} : { body }) }
    const message: RequestMessage = { type: 'request', id, user: 'kubernetes-admin', request }
    this.simulator.command(KUBECTL, { type: 'ask', request: message } as Message)
    const state = (): ClientState => this.simulator.stateOf(KUBECTL) as ClientState
    const deadline = this.simulator.now + seconds(100)
    while (this.simulator.now < deadline) {
      const response = state().responses[id]
      if (response !== undefined) return response
      if (this.simulator.step() === undefined) break
    }
    throw new Error(`no response to ${method} ${path}`)
  }

  /** Like `call`, but returns the response body and throws on an error status. */
  request<T = KubeObject>(method: HttpMethod, path: string, body?: unknown): T {
    const { status, body: responseBody } = this.call(method, path, body)
    if (status >= 400) throw new Error(`${method} ${path}: ${JSON.stringify(responseBody)}`)
    return responseBody as T
  }

  list<T extends KubeObject>(path: string): readonly T[] {
    return this.request<KubeList<T>>('GET', path).items
  }

  pods(): readonly Pod[] {
    return this.list<Pod>('/api/v1/pods')
  }

  addNode(name: string, labels: Readonly<Record<string, string>> = {}): void {
    this.kubelets.add(name)
    this.request('POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name, labels } })
    this.heartbeat(name)
  }

  stopKubelet(name: string): void {
    this.kubelets.delete(name)
  }

  startKubelet(name: string): void {
    this.kubelets.add(name)
    this.heartbeat(name)
  }

  /** Posts a node's status and renews its Lease, as a kubelet does. */
  private heartbeat(name: string): void {
    const lastHeartbeatTime = formatTime(this.now)
    const condition = (type: string, status: string) => ({
      type,
      status,
      lastHeartbeatTime,
      reason: 'KubeletReady',
    })
    const conditions = [condition('Ready', 'True'), condition('MemoryPressure', 'False')]
    this.request('PATCH', `/api/v1/nodes/${name}/status`, { status: { conditions } })
    const path = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases'
    const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime: formatMicroTime(this.now) }
    if (this.call('GET', `${path}/${name}`).status === 200) this.request('PATCH', `${path}/${name}`, { spec })
    else this.request('POST', path, { metadata: { name, namespace: 'kube-node-lease' }, spec })
  }

  /**
   * Runs the simulation and acts as the scheduler and the kubelets: sends node heartbeats, binds Pods to the
   * first running node, marks them ready and removes terminating Pods.
   */
  runWithKubelets(durationSeconds: number): void {
    const deadline = this.now + seconds(durationSeconds)
    let heartbeatAt = this.now
    while (this.now < deadline) {
      if (this.now >= heartbeatAt) {
        for (const name of this.kubelets) this.heartbeat(name)
        heartbeatAt = this.now + seconds(10)
      }
      for (const pod of this.pods()) this.advancePod(pod)
      this.runFor(0.5)
    }
  }

  private advancePod(pod: Pod): void {
    const path = `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}`
    const { nodeName } = pod.spec
    if (nodeName === undefined) {
      const target = [...this.kubelets][0]
      const body = { metadata: { name: pod.metadata.name }, target: { kind: 'Node', name: target } }
      if (target !== undefined) this.request('POST', `${path}/binding`, body)
    } else if (!this.kubelets.has(nodeName)) {
      return
    } else if (pod.metadata.deletionTimestamp !== undefined) {
      this.call('DELETE', path, { gracePeriodSeconds: 0 })
    } else if (pod.status.phase === 'Pending') {
      const lastTransitionTime = formatTime(this.now)
      const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime }]
      const podIP = `10.244.0.${pod.metadata.resourceVersion.slice(-2)}`
      const podIPs = [{ ip: podIP }]
      this.request('PATCH', `${path}/status`, { status: { phase: 'Running', conditions, podIP, podIPs } })
    }
  }

  node(name: string): Node {
    return this.request<Node>('GET', `/api/v1/nodes/${name}`)
  }

  trace<Type extends LocalEvent['type']>(type: Type): Extract<RecordedEvent, { type: Type }>[] {
    return this.events.filter((event): event is Extract<RecordedEvent, { type: Type }> => event.type === type)
  }

  /** The requests of the controllers after `since`. */
  requests(since: number): string[] {
    return this.events
      .filter((event) => isRequest(event))
      .filter(({ from, at }) => from === MANAGER && at >= since)
      .map(({ message }) => `${message.request.method} ${message.request.path}`)
  }

  /**
   * Returns the controllers' writes after `since`, excluding Leases. Each line starts with the elapsed
   * seconds.
   */
  writes(since = 0): string[] {
    const lines: string[] = []
    for (const event of this.events) {
      if (!isRequest(event) || event.from !== MANAGER || event.at < since) continue
      const { method, path, body } = event.message.request
      if (method === 'GET' || path.includes('/leases')) continue
      lines.push(`${((event.at - since) / 1_000_000).toFixed(1)} ${method} ${path}${summarizeEvent(body)}`)
    }
    return lines
  }
}

function summarizeEvent(body: unknown): string {
  const { kind, reason, message } = body as { kind?: string; reason?: string; message?: string }
  return kind === 'Event' ? ` ${reason}: ${message}` : ''
}
