// Pods ask CoreDNS at 10.96.0.10. The rules of their node choose one of its Pods, and the question crosses the network
// there and back. Like the resolver of the C library, a client without an answer asks again, and gives up in the end.

import { micros, seconds } from '../../../kernel/micros.ts'
import type { Context, Message } from '../../../kernel/process.ts'
import { hashString } from '../../../kernel/random.ts'
import type { DnsRecord } from '../../../linux/sockets/requests.ts'
import { networkOf } from '../../network/addresses.ts'
import type { DnsQuery, DnsResponse } from '../../network/traffic.ts'
import { release } from '../proxy/route.ts'
import type { AccessLogs } from './access-log.ts'
import { noteAccess } from './access-log.ts'
import { readCorefile } from './corefile.ts'
import { answerQuestion, knowsNames, nameserverOf } from './directory.ts'
import type { Held, Lookup, NetworkState } from './network-state.ts'
import { fileOf, serve } from './pod-server.ts'
import { mayConnect } from './policies.ts'
import { routeBy, rulesOf, serviceNamed } from './rules-in-force.ts'

export interface AskAgainMessage extends Message {
  readonly type: 'dns-again'
  readonly id: number
}

const PORT = 53
const COREFILE = '/etc/coredns/Corefile'
const TRY_MICROS = seconds(5)

export function askCoreDns(
  state: NetworkState,
  asked: Omit<Lookup, 'target'>,
  context: Context,
  id = state.nextId++,
): void {
  const { asker, question, until } = asked
  const server = nameserverOf(asker)
  const packet = { source: asker.address, destination: server, port: PORT, protocol: 'UDP' }
  const decision = routeBy(rulesOf(state, context), state, packet, context)
  const isAllowed =
    decision.kind !== 'forwarded' ||
    mayConnect(state, asker, decision.server.address, decision.server.port, 'UDP')
  const target =
    decision.kind === 'forwarded' && decision.server.node !== '' && isAllowed
      ? { ...decision.server, asked: server, service: serviceNamed(decision.rule.name) }
      : null
  state.lookups[id] = { ...asked, target }
  if (target !== null) {
    const query: DnsQuery = { type: 'dns-query', id, asker, question, target }
    context.send(networkOf(target.node), query)
  }
  const again: AskAgainMessage = { type: 'dns-again', id }
  context.timer(micros(Math.max(0, Math.min(TRY_MICROS, until - context.now))), again, { continues: true })
}

/** Null: nobody waits for it any more. */
export function closeLookup(state: NetworkState, id: number): Lookup | null {
  const lookup = state.lookups[id]
  if (lookup === undefined) return null
  delete state.lookups[id]
  if (lookup.target !== null) release(state.memory, lookup.target)
  return lookup
}

/** Asks again after a try without an answer. Returns the message if it has waited too long. */
export function askAgain(state: NetworkState, { id }: AskAgainMessage, context: Context): Held | null {
  const lookup = closeLookup(state, id)
  if (lookup === null) return null
  if (lookup.until <= context.now) return lookup.held
  askCoreDns(state, lookup, context, id)
  return null
}

/** Answers a DNS query on the machine of the CoreDNS Pod. A Pod that is gone, or not ready yet, doesn't answer. */
export function answerForCoreDns(state: NetworkState, held: Held, context: Context, logs: AccessLogs): void {
  context.cause = held.seq
  const { id, asker, question, target } = held.message as DnsQuery
  const { timeoutSeconds } = question
  const request = { host: target.asked, port: PORT, protocol: 'udp', timeoutSeconds } as const
  const served = serve(state.node, target, { asker, request }, context)
  if (served?.answer.kind !== 'answered' || !knowsNames(state, held, context)) return
  const corefile = readCorefile(fileOf(state.node, served.container, COREFILE, context))
  const answer = answerQuestion(state, question, asker, corefile, (name, records) => {
    if (corefile.logs)
      noteAccess(logs, served.container, queryLine(held.message as DnsQuery, name, records, context), context)
  })
  const response: DnsResponse = { type: 'dns-response', id, answer }
  context.send(held.from, response)
}

const FIRST_LOCAL_PORT = 32_768
const LOCAL_PORTS = 28_232
/** The bytes of a query beside its name, of an address record beside its name, and of the cluster's SOA record. */
const BYTES = { query: 18, record: 16, soa: 93 }

/** A line of the plugin `log`. The port, the query's id and the duration are made up, the same in each replay. */
function queryLine(
  { asker, question }: DnsQuery,
  name: string,
  records: readonly DnsRecord[],
  { now }: Context,
): string {
  const hash = hashString(`${now} ${name}`)
  const client = `${asker.address}:${FIRST_LOCAL_PORT + (hash % LOCAL_PORTS)}`
  const asked = name.length + BYTES.query
  const added = records.length === 0 ? BYTES.soa : records.length * (name.length + BYTES.record)
  const result = `${records.length === 0 ? 'NXDOMAIN' : 'NOERROR'} qr,aa,rd ${asked + added}`
  return `[INFO] ${client} - ${hash >>> 16} "${question.type} IN ${name}. udp ${asked} false 512" ${result} 0.000${100 + (hash % 200)}s\n`
}
