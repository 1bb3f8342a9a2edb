// The state of a node's network while requests go through it. A node without requests has none.

import type { Address } from '../../../kernel/address.ts'
import type { Micros } from '../../../kernel/micros.ts'
import type { Message, ProcessId } from '../../../kernel/process.ts'
import type { DnsQuestion } from '../../../linux/sockets/requests.ts'
import type { ClientState } from '../../client/index.ts'
import type { Asker, Target } from '../../network/traffic.ts'
import type { RoutingMemory } from '../proxy/route.ts'

/** A request that was sent on to the machine of a Pod. */
export interface PassedOn {
  readonly to: ProcessId
  readonly id: number
  readonly until: Micros
  readonly target: Target
}

/** A message that arrived before the cluster's names were known. */
export interface Held {
  readonly from: ProcessId
  readonly seq: number
  readonly message: Message
}

/** A question without an answer so far. */
export interface Lookup {
  /** The message that needs the answer. */
  readonly held: Held
  readonly asker: Asker
  readonly question: DnsQuestion
  readonly until: Micros
  /** The last server that was asked; null: the rules led to none. */
  readonly target: Target | null
}

export interface NetworkConfig {
  readonly node: string
  readonly apiserver: Address
  /** True if Pods ask CoreDNS for names. */
  readonly dns: boolean
}

export interface NetworkState extends Pick<NetworkConfig, 'node' | 'dns'> {
  readonly address: string
  readonly client: ClientState
  nextId: number
  readonly passed: Record<number, PassedOn>
  /** Questions to CoreDNS. */
  readonly lookups: Record<number, Lookup>
  held: readonly Held[]
  readonly memory: RoutingMemory
  /** The state of NetworkPolicies on this node. Enforcement begins with a Pod's first attempt to connect. */
  policyState: 'nothing' | 'soon' | 'all'
  /** The number of lookups of names with several addresses. Each lookup begins with the next address. */
  turn: number
  /** True once a client has checked the certificate of an ingress controller on this node. */
  readsSecrets: boolean
}
