// Pods ask CoreDNS at 10.96.0.10. The rules of their node choose one of its Pods, and the question crosses the network
// there and back. Like the resolver of the C library, a client without an answer asks again, and gives up in the end.

import { micros, seconds } from '../../../kernel/micros.ts'
import type { Context, Message } from '../../../kernel/process.ts'
import { DNS_ADDRESS } from '../../api/kubelet-config.ts'
import { networkOf } from '../../network/addresses.ts'
import type { DnsQuery, DnsResponse } from '../../network/traffic.ts'
import { release } from '../proxy/route.ts'
import { readCorefile } from './corefile.ts'
import { answerQuestion, knowsNames } from './directory.ts'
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
  const packet = { source: asker.address, destination: DNS_ADDRESS, port: PORT, protocol: 'UDP' }
  const decision = routeBy(rulesOf(state, context), state, packet, context)
  const isAllowed =
    decision.kind !== 'forwarded' ||
    mayConnect(state, asker, decision.server.address, decision.server.port, 'UDP')
  const target =
    decision.kind === 'forwarded' && decision.server.node !== '' && isAllowed
      ? { ...decision.server, asked: DNS_ADDRESS, service: serviceNamed(decision.rule.name) }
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
export function answerForCoreDns(state: NetworkState, held: Held, context: Context): void {
  const { id, asker, question, target } = held.message as DnsQuery
  const { timeoutSeconds } = question
  const request = { host: DNS_ADDRESS, port: PORT, protocol: 'udp', timeoutSeconds } as const
  const served = serve(state.node, target, { asker, request }, context)
  if (served?.answer.kind !== 'answered' || !knowsNames(state, held, context)) return
  const corefile = readCorefile(fileOf(state.node, served.container, COREFILE, context))
  const answer = answerQuestion(state, question, asker, corefile)
  const response: DnsResponse = { type: 'dns-response', id, answer }
  context.send(held.from, response)
}
