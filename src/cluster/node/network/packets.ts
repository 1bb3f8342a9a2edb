// Carries requests through a node: its kernel applies kube-proxy's rules, sends them on to the node of a Pod, and hands them
// to the program that listens there. CoreDNS answers queries for names; in a cluster without it each node answers itself,
// like NodeLocal DNSCache. Leaves out bandwidth and long connections.

import { micros, seconds } from '../../../kernel/micros.ts'
import type { Context, Delivery, Message, ProcessId } from '../../../kernel/process.ts'
import { answerFromOutside, isAddress, isOutside } from '../../../linux/sockets/internet.ts'
import type { DnsAnswer, NetworkAnswer } from '../../../linux/sockets/requests.ts'
import { DNS_ADDRESS } from '../../api/kubelet-config.ts'
import { addressOfMachine, DOCKER_HOST } from '../../api/machine-names.ts'
import type { ResponseMessage } from '../../api/messages.ts'
import { RULES_FILE } from '../../images/gateway/objects.ts'
import { machineAt, networkOf } from '../../network/addresses.ts'
import type {
  Asker,
  DnsQuery,
  DnsRequest,
  DnsResponse,
  Target,
  TrafficAnswer,
  TrafficRequest,
} from '../../network/traffic.ts'
import { release, routingMemory } from '../proxy/route.ts'
import type { VirtualServer } from '../proxy/rules.ts'
import type { AccessLogs } from './access-log.ts'
import { noteAccess } from './access-log.ts'
import { apiserverAt, apiserverBehind, fromApi, toApi } from './api-requests.ts'
import { refusedCertificate } from './certificates.ts'
import { answerForCoreDns, askAgain, askCoreDns, closeLookup } from './core-dns.ts'
import {
  answerQuestion,
  directoryClient,
  ingressesOf,
  isUpstream,
  knowsNames,
  nameserverOf,
  nodeOfPod,
  readDirectory,
  secretAt,
  serviceAt,
  watchSecrets,
} from './directory.ts'
import { throughGateway } from './gateway.ts'
import { refused, throughIngress, unavailable } from './ingress.ts'
import type { ConnectAgainMessage, Incoming, ReadyMessage } from './network-messages.ts'
import type { Held, NetworkConfig, NetworkState } from './network-state.ts'
import type { Served } from './pod-server.ts'
import { fileOf, serve } from './pod-server.ts'
import { knowsPolicies, mayConnect } from './policies.ts'
import { isMasqueraded, routeBy, rulesOf, serviceNamed } from './rules-in-force.ts'
import type { ServerLoads } from './server-load.ts'
import { work } from './server-load.ts'

/** The resolver's own requests to the apiserver have the numbers below. */
const FIRST_NUMBER = 1_000_000_000
/** Two attempts of the C library's resolver. */
const RESOLVE_MICROS = seconds(10)
/** The time before a program's own limit at which it learns that its name wasn't resolved. */
const MARGIN_MICROS = 200

export const networkState = ({ node, apiserver, dns }: NetworkConfig): NetworkState => ({
  node,
  address: addressOfMachine(node),
  dns,
  client: directoryClient(apiserver),
  nextId: FIRST_NUMBER,
  passed: {},
  lookups: {},
  held: [],
  memory: routingMemory(),
  policyState: 'nothing',
  turn: 0,
  readsSecrets: false,
})

/** Linux sends the first packet again after one second, then after two more, after four more, and so on. */
const FIRST_WAIT = seconds(1)

/** Records about requests on the machine that answers them. */
type Records = AccessLogs & ServerLoads

const CARRIED: ReadonlySet<string> = new Set([
  'traffic-request',
  'traffic-answer',
  'dns-request',
  'dns-query',
])

/** True if a message is a request on its way through the cluster, or part of one. */
export const isTraffic = ({ type }: Delivery): boolean => CARRIED.has(type)

export function carry(state: NetworkState, delivery: Delivery, context: Context, records: Records): void {
  const { from, seq } = delivery
  const message = delivery.message as Incoming
  const fromApiserver = answeredByApi(state, message)
  if (fromApiserver !== null) return passBack(state, fromApiserver, context)
  switch (message.type) {
    case 'answer-ready':
      context.send(message.to, message.answer)
      return
    case 'traffic-answer':
      return passBack(state, message, context)
    case 'traffic-request':
      if (message.target !== null)
        return deliver(state, { from, seq, message }, message, message.target, context, records)
      return takeUp(state, { from, seq, message }, context)
    case 'dns-query':
      return answerForCoreDns(state, { from, seq, message }, context, records)
    case 'dns-request':
      return takeUp(state, { from, seq, message }, context)
    case 'dns-response': {
      const lookup = closeLookup(state, message.id)
      return lookup === null ? undefined : named(state, lookup.held, message.answer, context)
    }
    case 'policies-late': {
      if (state.policyState !== 'soon') return
      state.policyState = 'all'
      const { held } = state
      state.held = []
      for (const one of held) resume(state, one, context, records)
      return
    }
    case 'connect-again':
      context.cause = message.held.seq
      return passTo(state, message.held, message.request, message.address, context, micros(message.wait * 2))
    case 'dns-again': {
      const held = askAgain(state, message, context)
      return held === null ? undefined : leaveUnnamed(held, context)
    }
    default:
      for (const held of readDirectory(state, delivery, context)) resume(state, held, context, records)
  }
}

/** Goes on with a message that has waited for the cluster's names or policies. */
function resume(state: NetworkState, held: Held, context: Context, records: Records): void {
  const message = held.message as TrafficRequest | DnsRequest | DnsQuery
  // A request on the machine of its Pod waited for the rules of Ingresses.
  if (message.type === 'traffic-request' && message.target !== null)
    deliver(state, held, message, message.target, context, records)
  else if (message.type === 'dns-query') answerForCoreDns(state, held, context, records)
  else takeUp(state, held, context)
}

function takeUp(state: NetworkState, held: Held, context: Context): void {
  context.cause = held.seq
  const message = held.message as TrafficRequest | DnsRequest
  if (message.type === 'traffic-request') return pass(state, held, message, context)
  const { asker, question } = message
  if (asksCoreDns(state, asker)) {
    if (!knowsPolicies(state, held, { asker, stream: 0 }, context)) return
    const until = micros(context.now + question.timeoutSeconds * 1_000_000)
    askCoreDns(state, { held, asker, question, until }, context)
  } else if (knowsNames(state, held, context))
    named(state, held, answerQuestion(state, question, asker), context)
}

// ── names ─────────────────────────────────────────────────────────────────────────────────────────────────────────

/** True if a question goes to a Pod. Nodes have resolvers of their own, and so has a cluster without CoreDNS. */
function asksCoreDns(state: NetworkState, asker: Asker): boolean {
  const server = nameserverOf(asker)
  return asker.pod !== '' && !isUpstream(state, server) && (state.dns || server !== DNS_ADDRESS)
}

/** Continues a request whose name has been resolved. */
function named(state: NetworkState, held: Held, found: DnsAnswer, context: Context): void {
  const message = held.message as TrafficRequest | DnsRequest
  if (message.type === 'dns-request') {
    const response: DnsResponse = { type: 'dns-response', id: message.id, answer: found }
    context.send(held.from, response)
    return
  }
  const addresses = found.kind === 'records' ? found.records.filter(({ type }) => type === 'A') : []
  // Several addresses are used in turn.
  const address = addresses[state.turn++ % addresses.length]?.value
  if (address === undefined) answer(held, message, unnamedTo(message), null, context)
  else passTo(state, held, message, address, context)
}

/** Ends a request whose name got no answer. A plain DNS query has its own time limit. */
function leaveUnnamed(held: Held, context: Context): void {
  const message = held.message as TrafficRequest | DnsRequest
  if (message.type === 'dns-request') return
  const isLate = message.until - MARGIN_MICROS <= context.now
  answer(held, message, isLate ? { kind: 'timed-out', address: '' } : unnamedTo(message), null, context)
}

// ── on the first machine ──────────────────────────────────────────────────────────────────────────────────────────

function pass(state: NetworkState, held: Held, message: TrafficRequest, context: Context): void {
  const { asker, request } = message
  const { host } = request
  const isOwn = host === 'localhost' || host === '127.0.0.1' || host === asker.pod.split('/')[1]
  if (isOwn && asker.pod === '' && hasNodePort(rulesOf(state, context), request.port))
    return passTo(state, held, message, state.address, context)
  if (isOwn) return sendOn(state, held, message, ownTarget(state, message), context)
  if (isAddress(host)) return passTo(state, held, message, host, context)
  if (state.node === DOCKER_HOST) return answer(held, message, { kind: 'unknown-host' }, null, context)
  const question = { name: host, type: 'A', search: true, timeoutSeconds: request.timeoutSeconds } as const
  if (asksCoreDns(state, asker)) {
    if (!knowsPolicies(state, held, message, context)) return
    const until = micros(Math.min(context.now + RESOLVE_MICROS, message.until - MARGIN_MICROS))
    askCoreDns(state, { held, asker, question, until }, context)
  } else if (knowsNames(state, held, context))
    named(state, held, answerQuestion(state, question, asker), context)
}

/** With iptables, a machine reaches its NodePorts by `localhost`, too. IPVS has no such rule. Ports of single Pods always have one. */
const hasNodePort = (rules: readonly VirtualServer[], port: number): boolean =>
  rules.some(
    ({ name, kind, port: own, scheduler }) =>
      kind === 'NodePort' && own === port && (scheduler === 'random' || name === ''),
  )

function passTo(
  state: NetworkState,
  held: Held,
  message: TrafficRequest,
  address: string,
  context: Context,
  wait = FIRST_WAIT,
): void {
  if (!knowsPolicies(state, held, message, context)) return
  const target = targetOf(state, held, message, address, context)
  if (target === 'unknown') return
  const protocol = message.request.protocol === 'udp' ? 'UDP' : 'TCP'
  // A policy drops forbidden packets, so the sender waits in vain.
  const isPublic = target.node === '' && isOutside(target.address)
  const { port } = target
  if ((isPublic || target.node !== '') && !mayConnect(state, message.asker, target.address, port, protocol)) {
    const again: ConnectAgainMessage = { type: 'connect-again', held, request: message, address, wait }
    // Request streams don't retry: their next request follows soon enough.
    if (message.stream === 0 && protocol === 'TCP' && context.now + wait < message.until)
      context.timer(wait, again, { continues: true })
    return
  }
  const fromOutside = isPublic ? answerFromOutside({ ...message.request, port }, target.address) : null
  if (fromOutside !== null) return answer(held, message, fromOutside, null, context)
  const isMachine = target.pod === '' && target.address === addressOfMachine(target.node)
  const isOther = isMachine && target.node !== state.node
  const apiserver = apiserverAt(target)
  if (apiserver !== null) return askApi(state, held, message, target, apiserver, context)
  // Packets to an address that no node has are lost, so the sender waits in vain.
  if (target.node !== '') sendOn(state, held, message, target, context, isOther)
  else if (target.port === 0)
    answer(
      held,
      message,
      message.by === 'Ingress' ? unavailable(address) : refusedTo(message, address),
      target,
      context,
    )
}

/** Applies the rules of Ingresses, in the Pod of their controller. */
function enter(state: NetworkState, held: Held, message: TrafficRequest, context: Context): void {
  const { request } = message
  if (request.tls?.trusted !== undefined) watchSecrets(state, context)
  if (!knowsNames(state, held, context)) return
  const ingresses = ingressesOf(state)
  const next =
    refusedCertificate(ingresses, request, (key) => secretAt(state, key), context.clock) ??
    throughIngress(ingresses, request, (key) => serviceAt(state, key))
  if ('kind' in next) answer(held, message, next, null, context)
  else pass(state, held, { ...message, request: next, by: 'Ingress' }, context)
}

/** Applies the rules that the gateway's controller has left for the server in the container. */
function enterGateway(
  state: NetworkState,
  held: Held,
  message: TrafficRequest,
  container: string,
  context: Context,
): void {
  if (!knowsNames(state, held, context)) return
  const rules = fileOf(state.node, container, RULES_FILE, context)
  const port = message.target?.port ?? 0
  const next = throughGateway(rules, port, message.request, state.turn++, (key) => serviceAt(state, key))
  if ('kind' in next) answer(held, message, next, null, context)
  else pass(state, held, { ...message, request: next, by: 'HTTPRoute' }, context)
}

/** A proxy sends its client's request to one of its backends. */
function sendAsProxy(
  state: NetworkState,
  held: Held,
  message: TrafficRequest,
  { to, asker }: NonNullable<Served['onward']>,
  context: Context,
): void {
  const server = to.servers[state.turn++ % to.servers.length] ?? ''
  const [, host = '', port = ''] = /^(.*):(\d+)$/.exec(server) ?? []
  const headers = { ...message.request.headers, ...to.headers }
  const request = { ...message.request, host, port: Number(port), path: to.path, headers }
  const next: TrafficRequest = { ...message, asker, request, target: null, by: 'nginx.conf' }
  // Its name may have to be resolved first, and then the held message goes on.
  pass(state, { ...held, message: next }, next, context)
}

/** A proxy's answer to its client when a backend has refused the request. */
const refusedTo = ({ by }: TrafficRequest, address: string): NetworkAnswer =>
  by === undefined ? { kind: 'refused', address } : refused(502, 'Bad Gateway', address)

const unnamedTo = ({ by, request }: TrafficRequest): NetworkAnswer =>
  by === undefined ? { kind: 'unknown-host' } : refused(502, 'Bad Gateway', request.host)

function askApi(
  state: NetworkState,
  { from }: Held,
  message: TrafficRequest,
  target: Target,
  apiserver: ProcessId,
  context: Context,
): void {
  forgetLate(state, context.now)
  const id = state.nextId++
  state.passed[id] = { to: from, id: message.id, until: message.until, target }
  context.send(apiserver, toApi(id, message.request))
}

/** The apiserver answers a program; null: the answer is for the node's own resolver. */
function answeredByApi(state: NetworkState, message: Message): TrafficAnswer | null {
  if (message.type !== 'response') return null
  const { id, response } = message as ResponseMessage
  const passed = state.passed[id]
  if (passed === undefined) return null
  const { target } = passed
  return { type: 'traffic-answer', id, answer: fromApi(response, target.asked), target }
}

/** The port of a target without a node, for a packet that nobody refuses. */
const LOST = -1

/** Applies this node's rules, or takes the address itself. Port 0: the node refuses it. Unknown: the request waits. */
function targetOf(
  state: NetworkState,
  held: Held,
  { asker, request }: TrafficRequest,
  address: string,
  context: Context,
): Target | 'unknown' {
  const { port } = request
  const protocol = request.protocol === 'udp' ? 'UDP' : 'TCP'
  const isFromInside = asker.pod !== '' || asker.address === state.address
  const packet = { source: asker.address, destination: address, port, protocol, isFromInside }
  const rules = rulesOf(state, context)
  const decision = routeBy(rules, state, packet, context)
  const nowhere: Target = { asked: address, address, port: 0, node: '', pod: '', service: '' }
  if (decision.kind === 'rejected') return { ...nowhere, service: serviceNamed(decision.rule.name) }
  if (decision.kind === 'dropped') return { ...nowhere, port, service: serviceNamed(decision.rule.name) }
  if (decision.kind === 'forwarded') {
    const { server, rule } = decision
    const masked = isMasqueraded(rule, server, asker.address, state.node) ? { source: state.address } : {}
    const target = { ...server, ...masked, asked: address, service: serviceNamed(rule.name) }
    if (server.node !== '' || apiserverAt(target) !== null) return target
    // Somebody wrote this address, and not where it is.
    const node = nodeAt(state, held, server.address, context)
    return node === 'unknown' ? node : { ...target, node: node.name }
  }
  // IPVS keeps the Services' addresses on an interface of the node, where nobody listens on another port.
  const other = rules.find((rule) => rule.address === address && rule.kind !== 'NodePort')
  // With iptables no interface has them, so a ping, which has no port, gets no answer.
  if (other !== undefined)
    return other.scheduler === 'random' && port === 0 ? { ...nowhere, port: LOST } : nowhere
  const node = nodeAt(state, held, address, context)
  return node === 'unknown' ? node : { ...nowhere, port, node: node.name }
}

/** The machine that has an address, or the Pod with it. The empty name: none has. */
function nodeAt(
  state: NetworkState,
  held: Held,
  address: string,
  context: Context,
): { readonly name: string } | 'unknown' {
  const machine = machineAt(address, context)
  if (machine !== null) return { name: machine.slice(0, machine.indexOf('/')) }
  if (state.node === DOCKER_HOST) return { name: DOCKER_HOST }
  return knowsNames(state, held, context) ? { name: nodeOfPod(state, address) ?? '' } : 'unknown'
}

const ownTarget = (state: NetworkState, { asker, request }: TrafficRequest): Target => ({
  asked: '127.0.0.1',
  address: asker.address,
  port: request.port,
  node: state.node,
  pod: asker.pod,
  service: '',
})

function sendOn(
  state: NetworkState,
  { from, seq }: Held,
  message: TrafficRequest,
  target: Target,
  context: Context,
  /** True for a request to the other machine itself, whose rules apply, too. */
  isForMachine = false,
): void {
  forgetLate(state, context.now)
  const id = state.nextId++
  state.passed[id] = { to: from, id: message.id, until: message.until, target }
  // The requests of a stream are recorded only once they have ended.
  if (message.stream === 0 && target.service !== '') {
    const { request } = message
    const summary = `${target.service}: ${request.host}:${request.port} → ${target.address}:${target.port} (${target.pod})`
    context.cause = context.trace({ type: 'packet', step: 'routed', summary, packet: target })
  }
  const firstSeq = message.visit === 0 ? seq : message.visit
  const onwards: TrafficRequest = isForMachine
    ? { ...message, id, visit: firstSeq, request: { ...message.request, host: target.address } }
    : { ...message, id, visit: firstSeq, target }
  context.send(networkOf(target.node), onwards)
}

/** Closes connections whose requests are over their time limit. They are in the order in which they were opened. */
function forgetLate({ passed, memory }: NetworkState, now: number): void {
  for (const id in passed) {
    const one = passed[id]
    if (one === undefined || one.until > now) return
    delete passed[id]
    release(memory, one.target)
  }
}

function passBack(state: NetworkState, message: TrafficAnswer, context: Context): void {
  const passed = state.passed[message.id]
  if (passed === undefined) return
  delete state.passed[message.id]
  release(state.memory, passed.target)
  const back: TrafficAnswer = { ...message, id: passed.id }
  context.send(passed.to, back)
}

function answer(
  { from }: Held,
  { id }: TrafficRequest,
  answered: NetworkAnswer,
  target: Target | null,
  context: Context,
): void {
  const message: TrafficAnswer = { type: 'traffic-answer', id, answer: answered, target }
  context.send(from, message)
}

/** Shorter work is finished when the answer leaves. */
const NOTICED_MICROS = 1_000

// ── on the machine of the Pod ─────────────────────────────────────────────────────────────────────────────────────

function deliver(
  state: NetworkState,
  held: Held,
  message: TrafficRequest,
  target: Target,
  context: Context,
  records: Records,
): void {
  if (message.until < context.now) return
  const served = serve(state.node, target, message, context)
  if (served === null) return
  const apiserver = apiserverBehind(state.node, served)
  if (apiserver !== null) return askApi(state, held, message, target, apiserver, context)
  if (served.forwardsBy !== '' && message.request.protocol === 'http')
    return served.forwardsBy === 'Ingress'
      ? enter(state, held, message, context)
      : enterGateway(state, held, message, served.container, context)
  if (served.onward !== null) return sendAsProxy(state, held, message, served.onward, context)
  const { from } = held
  const { answer: answered, pod, container, log, cost } = served
  const ready = cost === null ? context.now : work(records, container, cost.micros, cost.cores, context.now)
  if (ready === null) return
  noteAccess(records, container, log, context)
  const back: TrafficAnswer = {
    type: 'traffic-answer',
    id: message.id,
    answer: answered.kind === 'refused' ? refusedTo(message, answered.address) : answered,
    target: { ...target, pod },
  }
  const wait = ready - context.now
  if (wait < NOTICED_MICROS) context.send(from, back)
  else {
    const done: ReadyMessage = { type: 'answer-ready', to: from, answer: back }
    context.timer(micros(wait), done, { continues: true })
  }
}
