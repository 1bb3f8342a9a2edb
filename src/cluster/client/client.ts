// The apiserver client of a process. It runs the informers and performs the request and sleep effects of
// tasks. `Client` is stateless: a component keeps one instance as a constant and embeds a `ClientState` in
// its state.

import type { Address } from '../../simulator/address.ts'
import { assert } from '../../simulator/assert.ts'
import { micros } from '../../simulator/micros.ts'
import type { Context, Delivery, ProcessId, SimulatorMessage } from '../../simulator/process.ts'
import type { Effect, Outcome, Token } from '../../simulator/task.ts'
import type { HttpResponse } from '../api/http.ts'
import type { ResponseMessage, WatchEndMessage, WatchMessage } from '../api/messages.ts'
import type { KubeObject } from '../api/objects.ts'
import type { ResourceRef } from '../api/resources.ts'
import { getInformerName } from '../api/resources.ts'
import type { ReflectorWaiter } from './pending-requests.ts'
import { isReflectorWaiter } from './pending-requests.ts'
import type {
  InformerChange,
  InformerSpec,
  ReflectorState,
  RetryMessage,
  WatchEndReason,
} from './reflector.ts'
import {
  applyWatchEvent,
  createReflectorState,
  findReflectorByWatchId,
  handleListResponse,
  handleWatchEnded,
  handleWatchError,
  handleWatchRejected,
  recordResourceVersion,
  startList,
  startWatch,
} from './reflector.ts'
import type { RequestEffect, SleepEffect } from './requests.ts'
import { countByIndex, listByIndex } from './store.ts'
import type {
  Identity,
  RequestFailure,
  TransportMessage,
  TransportOptions,
  TransportState,
} from './transport.ts'
import {
  cancelRequest,
  expireRequests,
  failInFlightRequests,
  forgetRequest,
  receiveResponse,
  sendRequest,
  startTransport,
  toApiResult,
  transmit,
} from './transport.ts'

export interface ClientState extends TransportState {
  readonly reflectors: Record<string, ReflectorState>
  started: boolean
  synced: boolean
}

export interface ClientDelegate<S> {
  state(state: S): ClientState
  /**
   * The informers that every instance of the component runs. `extraInformers` adds instance-specific ones.
   */
  readonly informers: readonly InformerSpec[]
  extraInformers?(state: S): readonly InformerSpec[]
  onChange(state: S, change: InformerChange, context: Context): void
  /** Called when every informer has completed its initial list. */
  onSynced(state: S, context: Context): void
  onResolved(state: S, token: Token, value: unknown, context: Context): void
}

interface WakeMessage {
  readonly type: 'client-wake'
  readonly token: Token
}

type ResetMessage = Extract<SimulatorMessage, { type: 'reset' }>
type SendMessage = Extract<TransportMessage, { type: 'client-send' }>

type ClientMessage =
  | ResponseMessage
  | WatchMessage
  | WatchEndMessage
  | WakeMessage
  | RetryMessage
  | TransportMessage
  | ResetMessage

const NO_INFORMERS: readonly InformerSpec[] = Object.freeze([])

export class Client<S> {
  private readonly delegate: ClientDelegate<S>

  constructor(delegate: ClientDelegate<S>) {
    this.delegate = delegate
  }

  init(address: Address, user: string, options: TransportOptions): ClientState {
    // The fields that every request reads are adjacent for memory locality. In a large cluster, a client's
    // state is usually not in the CPU cache.
    return {
      newest: null,
      connected: false,
      address,
      server: typeof address === 'string' ? address : (address.servers[0] as ProcessId),
      dialed: false,
      user,
      options,
      nextId: 1,
      fullAt: 0,
      sweepAt: 0,
      olderCount: 0,
      older: [],
      reflectors: {},
      started: false,
      synced: false,
      dialedAt: 0,
      fullAtByUserAgent: new Map(),
    }
  }

  /** Starts the informers. Tasks may send requests before this is called. */
  start(state: S, context: Context): void {
    const client = this.delegate.state(state)
    startTransport(client, context)
    client.started = true
    const specs = [...this.delegate.informers, ...this.extraInformers(state)]
    for (const { ref } of specs)
      client.reflectors[getInformerName(ref)] = createReflectorState(getInformerName(ref))
    for (const spec of specs) startList(this.getReflector(client, spec), spec, client, context)
    this.checkSynced(state, client, context)
  }

  /** Starts the informers in `extraInformers` that are not running yet. */
  startNewInformers(state: S, context: Context): void {
    const client = this.delegate.state(state)
    const newSpecs = this.extraInformers(state).filter(
      ({ ref }) => client.reflectors[getInformerName(ref)] === undefined,
    )
    for (const { ref } of newSpecs)
      client.reflectors[getInformerName(ref)] = createReflectorState(getInformerName(ref))
    client.synced = false
    for (const spec of newSpecs) startList(this.getReflector(client, spec), spec, client, context)
  }

  /** Starts an informer for a kind that was added at runtime. Its initial list does not block `hasSynced`. */
  addInformer(state: S, spec: InformerSpec, context: Context): void {
    const client = this.delegate.state(state)
    const name = getInformerName(spec.ref)
    const reflector = { ...createReflectorState(name), synced: true }
    client.reflectors[name] = reflector
    startList(reflector, spec, client, context)
  }

  /** Stops an informer started by `addInformer` and returns the objects in its cache. */
  removeInformer(state: S, ref: ResourceRef<KubeObject>, context: Context): readonly KubeObject[] {
    const client = this.delegate.state(state)
    const reflector = client.reflectors[getInformerName(ref)]
    if (reflector === undefined) return []
    if (reflector.phase === 'watching') cancelRequest(client, reflector.watchId, context)
    delete client.reflectors[getInformerName(ref)]
    return reflector.objects.valuesArray()
  }

  /** Returns true if the client handled the delivery. */
  handle(state: S, delivery: Delivery, context: Context): boolean {
    const message = delivery.message as ClientMessage
    switch (delivery.type as ClientMessage['type']) {
      case 'response':
        this.handleResponse(state, message as ResponseMessage, context)
        return true
      case 'watch':
        this.handleWatchEvent(state, message as WatchMessage, context)
        return true
      case 'watch-end':
        this.handleWatchEnd(state, message as WatchEndMessage, context)
        return true
      case 'client-send':
        transmit(this.delegate.state(state), (message as SendMessage).id, context)
        return true
      case 'client-wake':
        this.delegate.onResolved(state, (message as WakeMessage).token, undefined, context)
        return true
      case 'reset':
        return this.handleDisconnect(state, message as ResetMessage, context)
      case 'client-sweep':
        this.handleFailures(state, expireRequests(this.delegate.state(state), context), context)
        return true
      case 'client-retry':
        this.retry(state, message as RetryMessage, context)
        return true
      default:
        return false
    }
  }

  /**
   * Performs a request or sleep effect, and returns null for any other. A process with several identities
   * selects one with `identity`.
   */
  perform(state: S, effect: Effect, token: Token, context: Context, identity?: Identity): Outcome | null {
    const kind = effect.effect
    if (kind === 'request') {
      const client = this.delegate.state(state)
      startTransport(client, context)
      sendRequest(client, token, effect as RequestEffect, context, identity)
      return 'pending'
    }
    if (kind === 'sleep') {
      const wake: WakeMessage = { type: 'client-wake', token }
      context.timer(micros((effect as SleepEffect).micros), wake, { continues: true })
      return 'pending'
    }
    return null
  }

  hasSynced(state: S): boolean {
    return this.delegate.state(state).synced
  }

  /** True once the first list of this informer has arrived. */
  hasListed(state: S, ref: ResourceRef<KubeObject>): boolean {
    return this.delegate.state(state).reflectors[getInformerName(ref)]?.synced === true
  }

  get<T extends KubeObject>(state: S, ref: ResourceRef<T>, key: string): T | undefined {
    return this.delegate.state(state).reflectors[getInformerName(ref)]?.objects.get(key) as T | undefined
  }

  /** Returns the cached objects in key order. */
  list<T extends KubeObject>(state: S, ref: ResourceRef<T>): T[] {
    const objects = this.delegate.state(state).reflectors[getInformerName(ref)]?.objects
    return objects === undefined || objects.size === 0 ? [] : (objects.valuesArray() as T[])
  }

  count(state: S, ref: ResourceRef<KubeObject>): number {
    return this.delegate.state(state).reflectors[getInformerName(ref)]?.objects.size ?? 0
  }

  byIndex<T extends KubeObject>(state: S, ref: ResourceRef<T>, index: string, value: string): readonly T[] {
    const reflector = this.delegate.state(state).reflectors[getInformerName(ref)]
    if (reflector === undefined) return []
    const { indexes } = this.findSpec(state, getInformerName(ref)) ?? {}
    return listByIndex(reflector, indexes, index, value) as readonly T[]
  }

  countByIndex(state: S, ref: ResourceRef<KubeObject>, index: string, value: string): number {
    const reflector = this.delegate.state(state).reflectors[getInformerName(ref)]
    if (reflector === undefined) return 0
    const { indexes } = this.findSpec(state, getInformerName(ref)) ?? {}
    return countByIndex(reflector, indexes, index, value)
  }

  private handleResponse(state: S, message: ResponseMessage, context: Context): void {
    const waiter = receiveResponse(this.delegate.state(state), message, context)
    if (waiter === null) return
    const { response } = message
    if (isReflectorWaiter(waiter)) this.handleReflectorResponse(state, waiter, response, context)
    else this.delegate.onResolved(state, waiter, toApiResult(response), context)
  }

  private handleFailures(
    state: S,
    failures: readonly RequestFailure[],
    context: Context,
    endReason: WatchEndReason = 'closed',
  ): void {
    for (const { waiter, status } of failures) {
      if (isReflectorWaiter(waiter)) this.handleReflectorResponse(state, waiter, null, context, endReason)
      else this.delegate.onResolved(state, waiter, { ok: false, status }, context)
    }
  }

  /**
   * Passes a list or watch response to its reflector. `response` is null if the request failed without one.
   */
  private handleReflectorResponse(
    state: S,
    { verb, resource }: ReflectorWaiter,
    response: HttpResponse | null,
    context: Context,
    endReason: WatchEndReason = 'closed',
  ): void {
    const client = this.delegate.state(state)
    const spec = this.findSpec(state, resource)
    if (spec === undefined || !client.started) return
    const reflector = this.getReflector(client, spec)
    if (verb === 'list') {
      const { cause } = context
      const complete = handleListResponse(reflector, spec, client, response, context, (change) => {
        // The previous call to `onChange` may have changed the cause.
        context.cause = cause
        this.delegate.onChange(state, change, context)
      })
      if (!complete) return
      reflector.synced = true
      this.checkSynced(state, client, context)
    } else if (response === null) {
      if (reflector.phase === 'watching') handleWatchEnded(reflector, spec, client, endReason, context)
    } else if (response.status !== 200) handleWatchRejected(reflector, spec, response, context)
  }

  private handleWatchEvent(state: S, { id, event }: WatchMessage, context: Context): void {
    const client = this.delegate.state(state)
    // Search the reflectors instead of the pending requests, which have worse memory locality.
    const reflector = findReflectorByWatchId(client.reflectors, id)
    if (reflector === undefined) return
    if (event.type === 'BOOKMARK') {
      recordResourceVersion(reflector, event.object as KubeObject)
      return
    }
    const spec = this.findSpec(state, reflector.resource)
    if (spec === undefined) return
    if (event.type === 'ERROR') {
      handleWatchError(reflector, spec, context)
      cancelRequest(client, id, context)
      return
    }
    const change = applyWatchEvent(reflector, spec, event, context.cause)
    if (change !== null) this.delegate.onChange(state, change, context)
  }

  /** Handles a watch that the server ended normally, which the reflector calls an `in-order` end. */
  private handleWatchEnd(state: S, { id }: WatchEndMessage, context: Context): void {
    const client = this.delegate.state(state)
    const waiter = forgetRequest(client, id)?.waiter
    if (waiter === undefined || !isReflectorWaiter(waiter)) return
    const spec = this.findSpec(state, waiter.resource)
    if (spec !== undefined)
      handleWatchEnded(this.getReflector(client, spec), spec, client, 'in-order', context)
  }

  private handleDisconnect(
    state: S,
    { peer, upTo: lastSentSeq, silent }: ResetMessage,
    context: Context,
  ): boolean {
    const client = this.delegate.state(state)
    if (peer !== client.server) return false
    const failures = failInFlightRequests(client, lastSentSeq, context.now)
    this.handleFailures(state, failures, context, silent === true ? 'silent' : 'closed')
    return true
  }

  private retry(state: S, message: RetryMessage, context: Context): void {
    const client = this.delegate.state(state)
    const spec = this.findSpec(state, message.resource)
    if (spec === undefined || !client.started) return
    const reflector = this.getReflector(client, spec)
    if (reflector.phase !== 'waiting') return
    if (message.next === 'list') startList(reflector, spec, client, context)
    else startWatch(reflector, spec, client, context)
  }

  private checkSynced(state: S, client: ClientState, context: Context): void {
    if (client.synced) return
    for (const resource in client.reflectors) if (client.reflectors[resource]?.synced !== true) return
    client.synced = true
    this.delegate.onSynced(state, context)
  }

  private extraInformers(state: S): readonly InformerSpec[] {
    return this.delegate.extraInformers?.(state) ?? NO_INFORMERS
  }

  private findSpec(state: S, resource: string): InformerSpec | undefined {
    for (const spec of this.delegate.informers) if (getInformerName(spec.ref) === resource) return spec
    for (const spec of this.extraInformers(state)) if (getInformerName(spec.ref) === resource) return spec
    return undefined
  }

  private getReflector(client: ClientState, spec: InformerSpec): ReflectorState {
    const reflector = client.reflectors[getInformerName(spec.ref)]
    assert(reflector !== undefined, `no informer for ${getInformerName(spec.ref)}`)
    return reflector
  }
}
