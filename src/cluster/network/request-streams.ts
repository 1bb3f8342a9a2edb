// A request stream sends the same request to a Service at a fixed rate until it is stopped. Its clients run
// on an external computer, on nodes or in a Pod. Clients on nodes take turns, driven by the external
// computer's timer. If a node is powered off, the next node sends the request instead, so the rate stays
// constant.

import type { NetworkRequest } from '../../linux/sockets/requests.ts'
import { micros, seconds } from '../../simulator/micros.ts'
import type { Context, Delivery, Message } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import { listNodeNames } from './addresses.ts'
import type { Balancer, BalancerSpec, HealthCheckResponse } from './balancer.ts'
import {
  createBalancer,
  HEALTH_CHECK_INTERVAL_MICROS,
  handleHealthCheckResponse,
  sendHealthChecks,
} from './balancer.ts'

export interface SendRequestsMessage extends Message {
  readonly type: 'send-requests'
  readonly request: NetworkRequest
  readonly perSecond: number
  /** The Pod that the clients run in, as `namespace/name`, or empty if there is none. */
  readonly pod: string
  /**
   * The machines whose clients take turns. An empty list means all nodes, including those that join later. If
   * null, the process that receives this message sends the requests itself.
   */
  readonly machines: readonly string[] | null
  /** True if the clients run in a Pod on each machine. Only Pods can resolve the names of Services. */
  readonly inPods?: true
  /** The target Service as `namespace/name`, for consumers of the trace. */
  readonly service: string
  /** The load balancer between the clients and the cluster's machines, or null if there is none. */
  readonly balancer: BalancerSpec | null
}

/**
 * Instructs the prober, a process that sends test requests to Services, to start probing a Service. If it is
 * already probing that Service, it briefly increases the rate.
 */
export interface ProbeServiceMessage extends Message, Pick<SendRequestsMessage, 'service' | 'request'> {
  readonly type: 'probe-service' | 'probe-service-now'
}

/** Instructs the client on a machine to send the stream's next request. */
export interface ClientRequestDueMessage extends Message {
  readonly type: 'client-request-due'
  readonly request: NetworkRequest
  /** The stream's ID, which is the trace sequence number (`seq`) of the command that started it. */
  readonly streamId: number
  readonly isFirst: boolean
  /**
   * The time at which the request was due. `sentAt` can't be used, because it is reset when a message is resent
   * after a partition.
   */
  readonly due: number
  readonly inPods?: true
}

export interface StopRequestsMessage extends Message {
  readonly type: 'stop-requests'
  readonly service: string
}

/** The timer message that triggers a stream's next request. */
interface NextRequestMessage extends Message {
  readonly type: 'next-request'
  readonly stream: number
}

/** Triggers the next round of health checks by a stream's load balancer. */
interface CheckMachinesMessage extends Message {
  readonly type: 'check-machines'
  readonly stream: number
}

type RequestStreamMessage =
  | SendRequestsMessage
  | StopRequestsMessage
  | NextRequestMessage
  | CheckMachinesMessage
  | HealthCheckResponse

export interface RequestStream {
  readonly request: NetworkRequest
  readonly intervalMicros: number
  readonly pod: string
  readonly service: string
  readonly machines: readonly string[] | null
  readonly inPods?: true
  readonly balancer: Balancer | null
  /** The number of requests so far. */
  requestCount: number
}

/** The active streams, keyed by the `seq` of the command that started each one. */
export type RequestStreams = Record<number, RequestStream>

const MESSAGE_TYPES: ReadonlySet<string> = new Set([
  'send-requests',
  'stop-requests',
  'next-request',
  'check-machines',
  'health-response',
])
export const isRequestStreamMessage = ({ type }: Delivery): boolean => MESSAGE_TYPES.has(type)

/**
 * Handles a message for which `isRequestStreamMessage` is true.
 * @param send Sends one request, and returns false if no machine is left to send it. The first request gets
 * stream ID 0 (no stream), so that it is shown like any other user action.
 */
export function handleRequestStreamMessage(
  streams: RequestStreams,
  delivery: Delivery,
  context: Context,
  send: (stream: RequestStream, id: number) => boolean,
): void {
  const message = delivery.message as RequestStreamMessage
  switch (message.type) {
    case 'stop-requests':
      for (const id in streams) if (streams[id]?.service === message.service) delete streams[id]
      return
    case 'check-machines':
      return runHealthChecks(streams, message.stream, context)
    case 'health-response': {
      const balancer = streams[message.stream]?.balancer
      if (balancer != null) handleHealthCheckResponse(balancer, message, context)
      return
    }
    case 'send-requests':
      startStream(streams, message, context)
      return sendNext(streams, context.cause, true, context, send)
    case 'next-request':
      return sendNext(streams, message.stream, false, context, send)
  }
}

function startStream(streams: RequestStreams, message: SendRequestsMessage, context: Context): void {
  const { request, perSecond, pod, service, machines, inPods } = message
  const intervalMicros = Math.round(1_000_000 / perSecond)
  const balancer = message.balancer === null ? null : createBalancer(message.balancer, context)
  const placement = inPods === undefined ? { machines } : { machines, inPods }
  streams[context.cause] = { request, intervalMicros, pod, service, ...placement, balancer, requestCount: 0 }
  // `isBlind` marks a balancer without health checks, such as round-robin DNS.
  if (balancer !== null && message.balancer?.isBlind !== true) scheduleHealthChecks(context.cause, context)
}

function runHealthChecks(streams: RequestStreams, id: number, context: Context): void {
  const { balancer = null, service = '' } = streams[id] ?? {}
  if (balancer === null) return
  sendHealthChecks(balancer, { stream: id, service }, context)
  scheduleHealthChecks(id, context)
}

function scheduleHealthChecks(stream: number, context: Context): void {
  const message: CheckMachinesMessage = { type: 'check-machines', stream }
  context.timer(HEALTH_CHECK_INTERVAL_MICROS, message)
}

function sendNext(
  streams: RequestStreams,
  id: number,
  isFirst: boolean,
  context: Context,
  send: (stream: RequestStream, id: number) => boolean,
): void {
  const stream = streams[id]
  if (stream === undefined) return
  // Subsequent requests have no cause, so that their causal chain doesn't lead back to the start of the
  // stream.
  if (!isFirst) context.cause = 0
  if (stream.machines !== null) dispatchClientRequest(stream, stream.machines, id, context)
  else if (!send(stream, isFirst ? 0 : id)) {
    delete streams[id]
    return
  }
  const next: NextRequestMessage = { type: 'next-request', stream: id }
  context.timer(micros(stream.intervalMicros), next)
}

/** The number of machines considered for a request. The first reachable one takes it. */
const MAX_CANDIDATE_MACHINES = 8

function dispatchClientRequest(
  stream: RequestStream,
  configuredMachines: readonly string[],
  streamId: number,
  context: Context,
): void {
  const machines =
    configuredMachines.length > 0 ? configuredMachines : listNodeNames(context, Number.POSITIVE_INFINITY)
  const servers = Array.from({ length: Math.min(machines.length, MAX_CANDIDATE_MACHINES) }, (_, offset) =>
    processId(`${machines[(stream.requestCount + offset) % machines.length]}/containerd`),
  )
  const message: ClientRequestDueMessage = {
    type: 'client-request-due',
    request: stream.request,
    streamId,
    isFirst: stream.requestCount === 0,
    due: context.now,
    ...(stream.inPods === undefined ? {} : { inPods: stream.inPods }),
  }
  stream.requestCount++
  if (servers.length > 0) context.send(context.dial({ name: 'clients', servers }), message)
}

/**
 * Turns that are overdue by more than this are dropped, so that a client doesn't send a burst of missed
 * requests after a hang or an outage.
 */
const MAX_TURN_DELAY = seconds(1)

/**
 * Sends the request that is due, unless it is stale.
 * @param send Receives the same stream ID as in `handleRequestStreamMessage`.
 */
export function handleClientRequestDue(
  { message }: Delivery<ClientRequestDueMessage>,
  context: Context,
  send: (request: NetworkRequest, id: number) => void,
): void {
  const { request, streamId, isFirst, due } = message
  if (context.now - due > MAX_TURN_DELAY) return
  context.cause = isFirst ? streamId : 0
  send(request, isFirst ? 0 : streamId)
}
