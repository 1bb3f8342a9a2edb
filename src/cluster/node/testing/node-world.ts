// A test cluster with one node, an apiserver and a fake etcd. The node's components aren't mocked, but there
// is no scheduler or controller manager, so tests bind Pods and set the Pod CIDR themselves.

import { micros, seconds } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { SimulatorOptions } from '../../../simulator/simulator-options.ts'
import type { RecordedEvent, TraceEvent } from '../../../simulator/trace.ts'
import { isMessage } from '../../../simulator/trace.ts'
import type { HttpMethod, HttpRequest, HttpResponse } from '../../api/http.ts'
import { CONTENT_JSON, CONTENT_MERGE_PATCH } from '../../api/http.ts'
import type { ApiMessage, RequestMessage } from '../../api/messages.ts'
import type { Event, KubeList, Node, Pod } from '../../api/objects.ts'
import { apiserver } from '../../apiserver/index.ts'
import { fakeEtcd } from '../../apiserver/testing/fake-etcd.ts'
import { createClusterNetwork } from '../../network/network.ts'
import { lazyCode } from '../../testing/lazy-code.ts'
import { cni } from '../cni/index.ts'
import type { KubeletState } from '../kubelet/index.ts'
import { kubelet } from '../kubelet/index.ts'
import type { KubeProxyState } from '../proxy/index.ts'
import { kubeProxy } from '../proxy/index.ts'
import type { ContainerdState } from '../runtime/index.ts'
import { containerd } from '../runtime/index.ts'

export const APISERVER = processId('kube-apiserver-1')
const LAPTOP = processId('kubectl')
export const KUBELET = processId('node-1/kubelet')
export const CONTAINERD = processId('node-1/containerd')
export const KUBE_PROXY = processId('node-1/kube-proxy')
export const CNI = processId('node-1/cni')

interface SendRequestMessage extends Message {
  readonly type: 'ask'
  readonly message: RequestMessage
}

interface LaptopState {
  readonly responses: Record<number, HttpResponse>
}

const laptop: ProcessDefinition<LaptopState, unknown, ApiMessage | SendRequestMessage> = {
  kind: 'laptop',
  init: () => ({ responses: {} }),
  handle(state, { message }, context) {
    if (message.type === 'ask') context.send(APISERVER, message.message)
    else if (message.type === 'response') state.responses[message.id] = message.response
  },
}

type RuntimeEvent = Extract<RecordedEvent, { type: 'runtime' }>

export class NodeWorld {
  simulator: Simulator
  readonly options: SimulatorOptions
  readonly trace: TraceEvent[] = []
  private nextId = 1

  constructor(
    options: {
      readonly seed?: number
      readonly podCIDR?: string | null
      readonly images?: readonly string[]
    } = {},
  ) {
    const definitions = [
      fakeEtcd,
      apiserver,
      kubelet,
      containerd,
      cni,
      kubeProxy,
      laptop,
    ] as readonly ProcessDefinition[]
    this.options = {
      definitions: Object.fromEntries(definitions.map((definition) => [definition.kind, definition])),
      network: createClusterNetwork(['laptop']),
      seed: options.seed ?? 1,
      lazyCode,
      onEvent: (event) => this.trace.push(event),
    }
    this.simulator = new Simulator(this.options)
    const etcd = processId('etcd-1')
    for (const host of ['etcd-1', 'control-plane-1', 'laptop', 'node-1'])
      this.simulator.addHost(hostName(host), 'host')
    this.simulator.spawn(etcd, fakeEtcd.kind, hostName('etcd-1'), {})
    this.simulator.spawn(APISERVER, apiserver.kind, hostName('control-plane-1'), { etcd: [etcd] })
    this.simulator.spawn(LAPTOP, laptop.kind, hostName('laptop'), {})
    this.runFor(1)
    this.call('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
    const node = hostName('node-1')
    const capacity = { cpu: '2', memory: '4Gi', pods: '110', 'ephemeral-storage': '40Gi' }
    this.simulator.spawn(CNI, cni.kind, node, { node: 'node-1' })
    this.simulator.spawn(CONTAINERD, containerd.kind, node, {
      node: 'node-1',
      cni: CNI,
      images: options.images ?? [],
    })
    const config = { node: 'node-1', apiserver: APISERVER, runtime: CONTAINERD, capacity, ip: '10.0.0.11' }
    this.simulator.spawn(KUBELET, kubelet.kind, node, config)
    const proxyConfig = { node: 'node-1', apiserver: APISERVER, mode: 'ipvs' }
    this.simulator.spawn(KUBE_PROXY, kubeProxy.kind, node, proxyConfig)
    this.runFor(2)
    if (options.podCIDR === null) return
    this.call('PATCH', '/api/v1/nodes/node-1', { spec: { podCIDR: options.podCIDR ?? '10.244.1.0/24' } })
    this.runFor(2)
  }

  /** Returns a copy that uses another simulator, such as one restored from a checkpoint. */
  fork(simulator: Simulator): NodeWorld {
    const copy: NodeWorld = Object.create(NodeWorld.prototype)
    return Object.assign(copy, this, { simulator })
  }

  runFor(virtualSeconds: number): void {
    this.simulator.runUntil(micros(this.simulator.now + seconds(virtualSeconds)))
  }

  /** Runs until the condition holds. Throws after `timeoutSeconds`. */
  runUntil(condition: () => boolean, timeoutSeconds: number): void {
    const deadline = this.simulator.now + seconds(timeoutSeconds)
    while (!condition()) {
      if (this.simulator.now >= deadline) throw new Error(`timed out after ${timeoutSeconds} s`)
      this.simulator.step()
    }
  }

  /** Sends an API request and runs the simulation until the response arrives. */
  call(method: HttpMethod, path: string, body?: unknown, query: HttpRequest['query'] = {}): HttpResponse {
    const id = this.nextId++
    const contentType = method === 'PATCH' ? CONTENT_MERGE_PATCH : CONTENT_JSON
    const request: HttpRequest = { method, path, query, headers: { 'content-type': contentType }, body }
    const message: RequestMessage = { type: 'request', id, user: 'admin', request }
    this.simulator.command(LAPTOP, { type: 'ask', message } as SendRequestMessage)
    const getLaptopState = (): LaptopState => this.simulator.stateOf(LAPTOP) as LaptopState
    this.runUntil(() => getLaptopState().responses[id] !== undefined, 70)
    const response = getLaptopState().responses[id]
    if (response === undefined) throw new Error('no response')
    return response
  }

  /** Creates a Pod that is already bound to the node. */
  createPod(
    name: string,
    spec: Partial<Pod['spec']>,
    annotations: Readonly<Record<string, string>> = {},
  ): Pod {
    const containers = spec.containers ?? [{ name: 'app', image: 'nginx' }]
    const response = this.call('POST', '/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default', annotations },
      spec: { nodeName: 'node-1', ...spec, containers },
    })
    if (response.status !== 201) throw new Error(JSON.stringify(response.body))
    return response.body as Pod
  }

  pod(name: string): Pod | undefined {
    const response = this.call('GET', `/api/v1/namespaces/default/pods/${name}`)
    return response.status === 200 ? (response.body as Pod) : undefined
  }

  deletePod(name: string, options: object = {}): void {
    this.call('DELETE', `/api/v1/namespaces/default/pods/${name}`, options)
  }

  node(): Node {
    return this.call('GET', '/api/v1/nodes/node-1').body as Node
  }

  /** Returns an object's Events as `reason: message`, oldest first. */
  eventTexts(object: string): string[] {
    const list = this.call('GET', '/api/v1/namespaces/default/events').body as KubeList<Event>
    const events = list.items.filter(({ involvedObject }) => involvedObject.name === object)
    const sortKey = (event: Event): string =>
      `${event.firstTimestamp}${event.metadata.resourceVersion.padStart(9, '0')}`
    return events
      .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
      .map(({ reason, message }) => `${reason}: ${message}`)
  }

  runtimeSteps(pod: string): RuntimeEvent[] {
    const isRuntime = (event: TraceEvent): event is RuntimeEvent =>
      !isMessage(event) && event.type === 'runtime'
    return this.trace.filter(isRuntime).filter((event) => event.pod === `default/${pod}`)
  }

  /** The chain of causes from an event back to its root. */
  getCauseChain(seq: number): TraceEvent[] {
    const bySeq = new Map(this.trace.map((event) => [event.seq, event]))
    const chain: TraceEvent[] = []
    for (let event = bySeq.get(seq); event !== undefined; event = bySeq.get(event.cause)) chain.push(event)
    return chain
  }

  get kubelet(): KubeletState {
    return this.simulator.stateOf(KUBELET) as KubeletState
  }

  get kubeProxy(): KubeProxyState {
    return this.simulator.stateOf(KUBE_PROXY) as KubeProxyState
  }

  get containerd(): ContainerdState {
    return this.simulator.stateOf(CONTAINERD) as ContainerdState
  }
}
