// A test harness that runs one apiserver in a simulator, with fake etcd members and clients that record every
// response.

import type { Network } from '../../../simulator/fault-primitives.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition, ProcessId, SimulatorMessage } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { SimulatorOptions } from '../../../simulator/simulator-options.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import type { HttpMethod, HttpRequest, HttpResponse, WatchEvent } from '../../api/http.ts'
import type { ApiMessage, RequestMessage } from '../../api/messages.ts'
import type { KubeObject } from '../../api/objects.ts'
import { lazyCode } from '../../testing/lazy-code.ts'
import { apiserver } from '../server.ts'
import type { ServerState } from '../server-state.ts'
import type { FakeEtcdCommand } from './fake-etcd.ts'
import { fakeEtcd } from './fake-etcd.ts'

const SERVER = processId('kube-apiserver-1')

/** Every message takes 0.5 ms. */
const FIXED_LATENCY_NETWORK: Network = {
  init: () => ({}),
  isFaultFree: () => true,
  latency: () => ({ base: 500, spread: 0 }),
  route: (_state, _from, _to, _type, now) => ({ arrives: true, deliveredAt: (now + 500) as Micros }),
  isBlocked: () => false,
  apply: () => {},
}

interface ClientState {
  responses: Record<number, HttpResponse>
  events: Record<number, WatchEvent[]>
  ended: Record<number, boolean>
}

/** `ask` sends a request to the apiserver, and `drop` cancels one. */
type ClientCommand =
  | { readonly type: 'ask'; readonly message: RequestMessage }
  | { readonly type: 'drop'; readonly id: number }

const client: ProcessDefinition<ClientState, unknown, ApiMessage | SimulatorMessage | ClientCommand> = {
  kind: 'client',
  init: () => ({ responses: {}, events: {}, ended: {} }),
  handle(state, { message }, context) {
    if (message.type === 'ask') context.send(SERVER, message.message)
    else if (message.type === 'drop') context.send(SERVER, { type: 'cancel', id: message.id } as Message)
    else if (message.type === 'response') state.responses[message.id] = message.response
    else if (message.type === 'watch') {
      const events = state.events[message.id] ?? []
      events.push(message.event)
      state.events[message.id] = events
    } else if (message.type === 'watch-end') state.ended[message.id] = true
  },
}

export interface CallOptions {
  readonly query?: Readonly<Record<string, string>>
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: unknown
  /** The client process that sends the request: `kubectl` (the default) or `kubelet`. */
  readonly from?: string
}

export interface WatchHandle {
  readonly id: number
  readonly events: () => readonly WatchEvent[]
  readonly ended: () => boolean
}

export class ApiserverHarness {
  readonly simulator: Simulator
  readonly options: SimulatorOptions
  readonly trace: TraceEvent[] = []
  private nextId = 1

  constructor(
    options: {
      readonly members?: number
      readonly seed?: number
      /** If false, the constructor doesn't run the simulation or create the default service account. */
      readonly boot?: boolean
      /** If true, `trace` stays empty. */
      readonly silent?: boolean
      readonly ignoredEventTypes?: SimulatorOptions['ignoredEventTypes']
      /** A process that serves as etcd instead of the fake. */
      readonly etcd?: ProcessDefinition
      /** The default has a fixed latency and ignores link faults. */
      readonly network?: Network
    } = {},
  ) {
    const members = Array.from({ length: options.members ?? 1 }, (_, index) => processId(`etcd-${index + 1}`))
    this.options = {
      lazyCode,
      definitions: {
        etcd: options.etcd ?? (fakeEtcd as ProcessDefinition),
        'kube-apiserver': apiserver as ProcessDefinition,
        client: client as ProcessDefinition,
      },
      network: options.network ?? FIXED_LATENCY_NETWORK,
      seed: options.seed ?? 1,
      ...(options.ignoredEventTypes === undefined ? {} : { ignoredEventTypes: options.ignoredEventTypes }),
      ...(options.silent === true ? {} : { onEvent: (event: TraceEvent) => this.trace.push(event) }),
    }
    this.simulator = new Simulator(this.options)
    for (const host of ['control-plane-1', 'laptop', ...members])
      this.simulator.addHost(hostName(host), 'host')
    for (const member of members)
      this.simulator.spawn(member, 'etcd', hostName(member), { id: member, members })
    this.simulator.spawn(SERVER, 'kube-apiserver', hostName('control-plane-1'), { etcd: members })
    for (const name of ['kubectl', 'kubelet'])
      this.simulator.spawn(processId(name), 'client', hostName('laptop'), {})
    // A real etcd needs more time than the fake, because it has to elect a leader.
    if (options.boot !== false) this.boot(options.etcd === undefined ? 0.5 : 5)
  }

  /**
   * Runs long enough for the system namespaces to be created, then creates the default service account,
   * because no controllers run in the harness.
   */
  private boot(virtualSeconds: number): void {
    this.advance(virtualSeconds)
    this.call('POST', '/api/v1/namespaces/default/serviceaccounts', {
      body: { metadata: { name: 'default' } },
    })
  }

  get server(): ServerState {
    return this.simulator.stateOf(SERVER) as ServerState
  }

  advance(virtualSeconds: number): void {
    this.simulator.runUntil(micros(this.simulator.now + seconds(virtualSeconds)))
  }

  /** Sends a request and returns its ID without waiting for the response. */
  send(method: HttpMethod, path: string, options: CallOptions = {}): number {
    const id = this.nextId++
    const { query = {}, headers = { 'content-type': 'application/json' }, body, from = 'kubectl' } = options
    const request: HttpRequest = { method, path, query, headers, body }
    const message: RequestMessage = { type: 'request', id, user: 'admin', request }
    this.simulator.command(processId(from), { type: 'ask', message } as Message)
    return id
  }

  /**
   * Sends a request and runs the simulation until the response arrives. Throws after 100 simulated seconds.
   */
  call(method: HttpMethod, path: string, options: CallOptions = {}): HttpResponse {
    const id = this.send(method, path, options)
    const from = options.from ?? 'kubectl'
    const deadline = this.simulator.now + seconds(100)
    while (this.simulator.now < deadline) {
      const response = this.response(id, from)
      if (response !== undefined) return response
      if (this.simulator.step() === undefined) break
    }
    throw new Error(`no response to ${method} ${path}`)
  }

  response(id: number, from = 'kubectl'): HttpResponse | undefined {
    return this.clientState(from).responses[id]
  }

  watch(
    path: string,
    query: Readonly<Record<string, string>> = {},
    from = 'kubectl',
    headers: Readonly<Record<string, string>> = {},
  ): WatchHandle {
    const id = this.send('GET', path, { query: { watch: 'true', ...query }, from, headers })
    this.advance(0.1)
    return {
      id,
      events: () => this.clientState(from).events[id] ?? [],
      ended: () => this.clientState(from).ended[id] === true,
    }
  }

  cancel(watch: WatchHandle, from = 'kubectl'): void {
    this.simulator.command(processId(from), { type: 'drop', id: watch.id } as Message)
    this.advance(0.1)
  }

  sendEtcdCommand(member: string, command: FakeEtcdCommand): void {
    this.simulator.command(processId(member), command)
    this.simulator.step()
  }

  crash(process: string, restartAfterSeconds?: number): void {
    const restart =
      restartAfterSeconds === undefined ? {} : { restartAfterMicros: seconds(restartAfterSeconds) }
    this.simulator.inject(
      'crash',
      process,
      [{ op: 'crash', process: processId(process), reason: 'killed', ...restart }],
      [],
      null,
    )
  }

  private clientState(from: string): ClientState {
    return this.simulator.stateOf(processId(from) as ProcessId) as ClientState
  }
}

/** Casts a response body to an API object. */
export function responseObject<T extends KubeObject>(response: HttpResponse): T {
  return response.body as T
}

export function makePod(
  name: string,
  specOverrides: Readonly<Record<string, unknown>> = {},
  labels: Readonly<Record<string, string>> = {},
): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }], ...specOverrides },
  }
}
