// Lets a process send network requests on behalf of programs, match the responses, and time out.
// `sendNetworkRequest` and `sendDnsRequest` take a `waiter`, which holds the data that the process needs to
// continue. `matchResponse` returns it with the response.

import { isIpv4Address } from '../../linux/sockets/internet.ts'
import type {
  DnsQuestion,
  DnsResponse,
  NetworkRequest,
  NetworkResponse,
} from '../../linux/sockets/requests.ts'
import type { Micros } from '../../simulator/micros.ts'
import { micros, milliseconds } from '../../simulator/micros.ts'
import type { Context, Delivery, ProcessId } from '../../simulator/process.ts'
import { DNS_ADDRESS } from '../api/kubelet-config.ts'
import { DOCKER_HOST, getMachineAddress, parseMachineName } from '../api/machine-names.ts'
import { findNetworkProcess, networkProcessOf, pickBalancerNode } from './addresses.ts'
import type {
  DnsRequest,
  DnsResponseMessage,
  RequestResult,
  RequestSender,
  TrafficRequest,
  TrafficResponse,
} from './traffic.ts'

/** The requests that are awaiting a response. This is plain data, so it can be stored in process state. */
export interface PendingRequests<W> {
  nextId: number
  readonly pending: Record<number, PendingRequest<W>>
}

interface PendingRequest<W> {
  readonly waiter: W
  /** Null for a DNS request. */
  readonly request: NetworkRequest | null
  /** The trace sequence number of the request's first message, or 0 if nothing was sent. */
  readonly firstSeq: number
  /** The ID of the request stream (continuous traffic to a Service), or 0 for a one-off request. */
  readonly stream: number
  /** The client Pod as `namespace/name`, or empty if the client is not a Pod. */
  readonly clientPod: string
}

/**
 * A timer message that fails a request, either on timeout or because the failure was known without sending
 * anything.
 */
interface FailureMessage {
  readonly type: 'give-up'
  readonly id: number
  readonly answer: NetworkResponse | DnsResponse
}

export interface MatchedResponse<W> {
  readonly waiter: W
  /** A `NetworkResponse` for a network request, or a `DnsResponse` for a DNS request. */
  readonly response: NetworkResponse | DnsResponse
}

/**
 * Request IDs start from the current time, so a response to a previous instance of the process can't match a
 * new request.
 */
export const createPendingRequests = <W>(now: Micros): PendingRequests<W> => ({
  nextId: now + 1,
  pending: {},
})

/**
 * Sends a request and starts its timeout.
 * @param network The network process of the machine that the program runs on.
 */
export function sendNetworkRequest<W>(
  state: PendingRequests<W>,
  client: RequestSender,
  network: ProcessId,
  request: NetworkRequest,
  waiter: W,
  context: Context,
  stream = 0,
): void {
  const id = state.nextId++
  const timeout = micros(Math.round(request.timeoutSeconds * 1_000_000))
  const deadline = micros(context.now + timeout)
  const message: TrafficRequest = {
    type: 'traffic-request',
    id,
    sender: client,
    request,
    until: deadline,
    // The sequence number of the request's first message, which is 0 in that message itself.
    firstSeq: 0,
    stream,
    target: null,
  }
  const firstSeq = context.send(network, message)
  state.pending[id] = { waiter, request, firstSeq, stream, clientPod: client.pod }
  scheduleFailure(id, { kind: 'timed-out', address: request.host }, timeout, context)
}

const EXTERNAL_CLIENT: RequestSender = Object.freeze({ address: '', pod: '' })

/**
 * Sends a request from a computer outside the cluster, which can reach nodes and load balancers but can't
 * resolve cluster DNS names.
 */
export function sendExternalRequest<W>(
  state: PendingRequests<W>,
  request: NetworkRequest,
  waiter: W,
  context: Context,
  stream = 0,
): void {
  const { host } = request
  // Docker publishes ports on the user's computer.
  const isLocal = host === 'localhost' || host === '127.0.0.1'
  const name = isLocal ? DOCKER_HOST : host
  // The user is assumed to have the machine names in `/etc/hosts`.
  const address = parseMachineName(name) === null ? host : getMachineAddress(name)
  const machine = pickBalancerNode(address, context) ?? findNetworkProcess(address, context)
  if (machine !== null)
    return sendNetworkRequest(
      state,
      EXTERNAL_CLIENT,
      machine,
      { ...request, host: address },
      waiter,
      context,
      stream,
    )
  const id = state.nextId++
  state.pending[id] = { waiter, request, firstSeq: 0, stream, clientPod: '' }
  if (isLocal) scheduleFailure(id, { kind: 'refused', address: '127.0.0.1' }, milliseconds(1), context)
  else if (!isIpv4Address(host)) scheduleFailure(id, { kind: 'unknown-host' }, milliseconds(20), context)
  else scheduleFailure(id, { kind: 'timed-out', address: host }, request.timeoutSeconds * 1_000_000, context)
}

/**
 * Sends an external request through the machine that a load balancer picked. An empty host defaults to that
 * machine's address.
 */
export function sendRequestViaMachine<W>(
  state: PendingRequests<W | null>,
  machine: string,
  request: NetworkRequest,
  context: Context,
  stream: number,
): void {
  const host = request.host === '' ? getMachineAddress(machine) : request.host
  sendNetworkRequest(
    state,
    EXTERNAL_CLIENT,
    networkProcessOf(machine),
    { ...request, host },
    null,
    context,
    stream,
  )
}

export function sendDnsRequest<W>(
  state: PendingRequests<W>,
  client: RequestSender,
  network: ProcessId,
  question: DnsQuestion,
  waiter: W,
  context: Context,
): void {
  const id = state.nextId++
  const message: DnsRequest = { type: 'dns-request', id, sender: client, question }
  const firstSeq = context.send(network, message)
  state.pending[id] = { waiter, request: null, firstSeq, stream: 0, clientPod: client.pod }
  const timeout = question.timeoutSeconds * 1_000_000
  scheduleFailure(
    id,
    { kind: 'timed-out', server: client.resolver?.nameservers[0] ?? DNS_ADDRESS },
    timeout,
    context,
  )
}

function scheduleFailure(
  id: number,
  response: FailureMessage['answer'],
  delayMicros: number,
  context: Context,
): void {
  const message: FailureMessage = { type: 'give-up', id, answer: response }
  context.timer(micros(Math.round(delayMicros)), message, { continues: true })
}

const RESPONSE_TYPES: ReadonlySet<string> = new Set(['traffic-answer', 'dns-response', 'give-up'])

export const isNetworkResponse = ({ type }: Delivery): boolean => RESPONSE_TYPES.has(type)

/**
 * Completes the pending request that a response belongs to. Returns null if the request is no longer pending.
 */
export function matchResponse<W>(
  state: PendingRequests<W>,
  delivery: Delivery,
  context: Context,
): MatchedResponse<W> | null {
  const message = delivery.message as TrafficResponse | DnsResponseMessage | FailureMessage
  const pendingRequest = state.pending[message.id]
  if (pendingRequest === undefined) return null
  delete state.pending[message.id]
  const { request, firstSeq, stream, clientPod, waiter } = pendingRequest
  if (request !== null) {
    const target = message.type === 'traffic-answer' ? message.target : null
    const response = message.answer as NetworkResponse
    const result: RequestResult = {
      firstSeq,
      stream,
      sender: clientPod,
      kind: response.kind,
      status: response.kind === 'answered' ? response.status : 0,
      ...(response.kind === 'refused' && response.distrust !== undefined
        ? { distrust: response.distrust }
        : {}),
      pod: target?.pod ?? '',
      service: target?.service ?? '',
    }
    if (message.type === 'give-up' && firstSeq !== 0) context.cause = firstSeq
    context.cause = context.trace({
      type: 'packet',
      step: response.kind,
      summary: formatSummary(request, response, result),
      packet: result,
    })
  }
  return { waiter, response: message.answer }
}

/** Formats a trace summary such as `GET http://web/ → 200 from default/web-5d8f`. */
function formatSummary(
  request: NetworkRequest,
  response: NetworkResponse,
  { pod, distrust: certificateError }: RequestResult,
): string {
  const { protocol, host, port, method = 'GET', path = '/' } = request
  const from = pod === '' ? '' : ` from ${pod}`
  if (certificateError !== undefined)
    return `${method} https://${host}:${port}${path} → certificate refused: ${certificateError}`
  let outcome = FAILURE_LABELS[response.kind]
  if (response.kind === 'answered') outcome = response.status === 0 ? 'connected' : String(response.status)
  const requestLine =
    protocol === 'http'
      ? `${method} http://${host}${port === 80 ? '' : `:${port}`}${path}`
      : `${protocol} ${host}:${port}`
  return `${requestLine} → ${outcome}${from}`
}

const FAILURE_LABELS: Readonly<Record<NetworkResponse['kind'], string>> = {
  answered: '',
  refused: 'connection refused',
  'timed-out': 'timed out',
  'unknown-host': 'unknown host',
}
