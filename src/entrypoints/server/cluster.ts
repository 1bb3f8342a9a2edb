// Exposes the simulated cluster to external clients. A client sends a request, and receives the response once
// enough virtual time has passed. The cursor always stays at the head of the history, so each request
// continues from there.

import type { HttpResponse, WatchEvent } from '../../cluster/api/http.ts'
import type { StreamMessage } from '../../cluster/api/messages.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { ExternalRequest } from '../../session/input/external-request.ts'
import type { ForwardedRequest } from '../../session/input/forwarded-request.ts'
import type { ProgramResponse } from '../../session/input/program-response.ts'
import { getCausalChain } from '../../session/projections/lookup.ts'
import type { RequestCounter } from '../../session/readers/exports/request-counter.ts'
import type { Session } from '../../session/session.ts'
import type { RecordedEvent } from '../../simulator/trace.ts'

export type StreamPart = Omit<StreamMessage, 'type' | 'id' | 'stdin'>

/**
 * Receives the response to a request. `onEnd` or `onConnectionError` is the last call, unless a stream ends
 * with its final part.
 */
export interface ResponseListener {
  /** Called at most once. For a watch, the response carries only the status and headers. */
  onResponse(response: HttpResponse): void
  onWatchEvent(event: WatchEvent): void
  /** Called with the output of a command in a container, or of a followed log. The last part contains the exit code or an error. */
  onStreamPart(part: StreamPart): void
  onEnd(): void
  /** Called if the apiserver can't be reached, or if its connection breaks. */
  onConnectionError(reason: string): void
}

interface Exchange {
  readonly listener: ResponseListener
  /** False while the client waits for the cluster, including after each write to a command's stdin. */
  hasResponse: boolean
  /**
   * True for GET requests. If such a request streams, it is a followed log, whose end the clock doesn't wait
   * for.
   */
  readonly isEndless: boolean
}

/** Calls an external program, such as a webhook, and passes its response to `onResponse`. */
export type CallProgram = (
  request: NetworkRequest,
  onResponse: (response: ProgramResponse['answer']) => void,
) => void

/** How much virtual time to wait for a response. The apiserver itself times out after a minute. */
const RESPONSE_TIMEOUT_MICROS = 90_000_000

export class Cluster {
  readonly session: Session
  /** Counters for the request streams started by a test, keyed by the `seq` of their command. */
  readonly requestCounters = new Map<number, RequestCounter>()
  private readonly exchanges = new Map<number, Exchange>()
  /** Callbacks for requests forwarded to Pods, keyed by the `seq` of the command. */
  private readonly forwardCallbacks = new Map<number, (response: NetworkResponse) => void>()
  /**
   * Maps each in-flight call to an external program to the command that caused it, both identified by `seq`.
   */
  private readonly externalCalls = new Map<number, number>()
  private callProgram: CallProgram = () => {}
  private onProcessChange = (): void => {}
  /** The index of the first trace event that has not been dispatched. */
  private nextEventIndex: number

  constructor(session: Session) {
    this.session = session
    this.nextEventIndex = session.branch.recording.length
  }

  /** Virtual time, in microseconds. */
  get now(): number {
    return this.session.cursor
  }

  /** True while a client is waiting for a response. An established watch doesn't count. */
  get hasPendingRequests(): boolean {
    if (this.forwardCallbacks.size > 0) return true
    for (const { hasResponse } of this.exchanges.values()) if (!hasResponse) return true
    return false
  }

  /** True while an external program is handling a call from the cluster, which takes wall-clock time. */
  get hasExternalCalls(): boolean {
    return this.externalCalls.size > 0
  }

  /**
   * True if connections should be refused: no kube-apiserver is running, but one of their hosts is up. A
   * powered-off host doesn't respond at all.
   */
  get isApiserverDown(): boolean {
    const { simulator } = this.session.branch
    const apiservers = simulator.slots().filter(({ kind }) => kind === 'kube-apiserver')
    return apiservers.every(({ up }) => !up) && apiservers.some(({ host }) => simulator.getHost(host).up)
  }

  /** Calls `listener` now, and whenever `isApiserverDown` may have changed. */
  watchApiserver(listener: (isDown: boolean) => void): void {
    this.onProcessChange = () => listener(this.isApiserverDown)
    this.onProcessChange()
  }

  /** Allows the cluster to call real programs on this machine. */
  enableExternalCalls(call: CallProgram): void {
    this.callProgram = call
    this.session.perform({ do: 'reach-programs' })
  }

  /** Sends a request and returns its ID for `closeRequest` and `writeStdin`. */
  sendRequest(request: ExternalRequest, listener: ResponseListener): number {
    const id = Number(this.session.perform({ do: 'request', ...request }))
    this.exchanges.set(id, { listener, hasResponse: false, isEndless: request.method === 'GET' })
    return id
  }

  /** Sends a request to a port of a Pod. */
  forward(request: ForwardedRequest, onResponse: (response: NetworkResponse) => void): void {
    this.forwardCallbacks.set(Number(this.session.perform({ do: 'forward', ...request })), onResponse)
  }

  /** True if the request may still get more data. */
  isOpen(id: number): boolean {
    return this.exchanges.has(id)
  }

  /** Ends all requests, because the server is closing. */
  endAll(): void {
    for (const { listener, hasResponse } of this.exchanges.values()) {
      if (hasResponse) listener.onEnd()
      else listener.onConnectionError('the server is shutting down')
    }
    this.exchanges.clear()
  }

  /** Sends input to a command in a container. Null closes the input. */
  writeStdin(id: number, stdin: string | null): void {
    const exchange = this.exchanges.get(id)
    if (exchange === undefined) return
    exchange.hasResponse = false
    this.session.perform({ do: 'pass-input', request: id, stdin })
  }

  closeRequest(id: number): void {
    if (this.exchanges.delete(id)) this.session.perform({ do: 'hang-up', request: id })
  }

  /**
   * Advances time to `at`. Stops early if the cluster calls an external program, or if `shouldStop`, which is
   * called after each event, returns true.
   */
  advanceTo(at: number, shouldStop: () => boolean): void {
    const { session } = this
    const { recording } = session.branch
    let scanIndex = this.nextEventIndex
    const hasNewExternalCall = (): boolean => {
      while (scanIndex < recording.length)
        if (recording.event(scanIndex++)?.type === 'program-call') return true
      return false
    }
    session.simulate(at, () => hasNewExternalCall() || shouldStop())
    session.goTo(session.branch.head)
    this.dispatchEvents()
  }

  /**
   * Processes the remaining events of the current microsecond, because a page that mirrors this cluster shows
   * a microsecond only once all of its events have run.
   */
  finishCurrentInstant(): void {
    this.session.flushDueDeliveries()
    this.dispatchEvents()
  }

  /**
   * Advances time until all requests have a response and no watch event is in flight, for at most
   * `RESPONSE_TIMEOUT_MICROS`. It doesn't wait for requests that are blocked on an external program.
   */
  completePendingRequests(): void {
    const limit = this.now + RESPONSE_TIMEOUT_MICROS
    while ((this.hasUnblockedRequests || this.hasWatchEventInFlight()) && this.now < limit) {
      this.advanceTo(limit, () => {
        this.dispatchEvents()
        return !this.hasUnblockedRequests
      })
    }
  }

  /**
   * True if a pending request needs only virtual time to complete, and is not blocked on an external program.
   */
  private get hasUnblockedRequests(): boolean {
    if (this.externalCalls.size === 0) return this.hasPendingRequests
    const blockedRequestIds = new Set(this.externalCalls.values())
    for (const [id, { hasResponse }] of this.exchanges)
      if (!hasResponse && !blockedRequestIds.has(id)) return true
    return this.forwardCallbacks.size > 0
  }

  /** True if a watch event is in flight to an external client. */
  private hasWatchEventInFlight(): boolean {
    const { simulator } = this.session.branch
    return simulator.pending().some(({ to, type }) => to === 'kubectl' && type === 'watch')
  }

  /** Dispatches new trace events to the waiting clients, request counters and external programs. */
  dispatchEvents(): void {
    let hasProcessChanged = false
    const { recording } = this.session.branch
    while (this.nextEventIndex < recording.length) {
      const event = recording.event(this.nextEventIndex++)
      if (event !== undefined) for (const counter of this.requestCounters.values()) counter.read(event)
      // A `passed-on` event carries part of a response for an external client.
      if (event?.type === 'passed-on' && 'part' in event) this.dispatchResponse(event)
      else if (event?.type === 'program-call' && 'call' in event) this.startExternalCall(event)
      else if (event?.type === 'process' || event?.type === 'host') hasProcessChanged = true
    }
    if (hasProcessChanged) this.onProcessChange()
  }

  private startExternalCall(event: RecordedEvent & { readonly type: 'program-call' }): void {
    const { call, request } = event
    const origin = getCausalChain(this.session.branch.recording, event).at(-1)
    this.externalCalls.set(call, origin?.seq ?? 0)
    this.callProgram(request as NetworkRequest, (response) => {
      this.externalCalls.delete(call)
      this.session.perform({ do: 'answer-call', call, answer: response })
    })
  }

  private dispatchResponse({ command, part, content }: RecordedEvent & { readonly type: 'passed-on' }): void {
    if (part === 'network') {
      this.forwardCallbacks.get(command)?.(content as NetworkResponse)
      this.forwardCallbacks.delete(command)
      return
    }
    const exchange = this.exchanges.get(command)
    if (exchange === undefined) return
    const { listener } = exchange
    if (part === 'watch-event') return listener.onWatchEvent(content as WatchEvent)
    if (part === 'stream') {
      const { prompt, exitCode, error } = content as StreamPart
      const isFinished = exitCode !== undefined || error !== undefined
      // A running command is not pending while it waits for input. A followed log is not pending either,
      // because it never ends.
      exchange.hasResponse = isFinished || prompt !== undefined || exchange.isEndless
      if (isFinished) this.exchanges.delete(command)
      return listener.onStreamPart(content as StreamPart)
    }
    if (part === 'response') {
      const response = content as HttpResponse
      exchange.hasResponse = true
      listener.onResponse(response)
      // A watch stays open after its headers, because the events follow.
      if (response.status === 200 && response.body === null) return
    }
    this.exchanges.delete(command)
    if (part === 'broken') listener.onConnectionError(String(content))
    else listener.onEnd()
  }
}
