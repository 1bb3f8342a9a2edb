// Builds the small figure above the packet that shows the choice made at a hop, and identifies a connection's
// Service.

import type { Hop } from '../../../cluster/network/datapath/hops.ts'
import { addressAndPortOf, serviceOf } from '../../../cluster/network/datapath/virtual-servers.ts'
import type { ChoiceFigure, PacketHop } from '../../protocol/packet-view.ts'
import type { AddressBook } from './address-book.ts'
import { shortPodName, withoutNamespace } from './address-book.ts'
import { captions, notes, serviceNotes } from './texts/figures.ts'
import type { TracedHop } from './traced-hops.ts'

type Row = ChoiceFigure['rows'][number]
type HopOf<Kind> = Hop & { readonly kind: Kind }

const MAX_ROWS = 3
/** A Pod's three default search domains, and the name itself. */
const MAX_SEARCH_ROWS = 4

/** Returns at most `count` consecutive rows that include the row at `index`. */
function sliceAround(rows: readonly Row[], index: number, count: number): readonly Row[] {
  const first = Math.max(0, Math.min(index - 1, rows.length - count))
  return rows.slice(first, first + count)
}

/** Builds the figure for the last of `hops`, or returns null if it has none. */
export function buildFigure(hops: readonly TracedHop[]): ChoiceFigure | null {
  const last = hops.at(-1)
  if (last === undefined || last.hop.packet.outer !== undefined) return null
  const { hop, traversal } = last
  if (hop.kind === 'dnat') return hop.rule.name === '' ? null : buildEndpointsFigure(hop)
  if (hop.kind === 'policy') return buildPolicyFigure(hop)
  const rawHops = hops.map((traced) => traced.hop)
  const resolve = rawHops.findLast((candidate) => candidate.kind === 'resolve')
  if (traversal.flow === 'dns') return resolve === undefined ? null : buildSearchListFigure(resolve, hop)
  const proxy = rawHops.findLast((candidate) => candidate.kind === 'proxy')
  return proxy !== undefined && (proxy === hop || traversal.flow === 'backend')
    ? buildProxyFigure(proxy)
    : null
}

function buildEndpointsFigure({ candidates, server, by }: HopOf<'dnat'>): ChoiceFigure {
  const { length } = candidates
  const chosenIndex = candidates.findIndex(
    (candidate) => addressAndPortOf(candidate) === addressAndPortOf(server),
  )
  const noteOf = (index: number): Row['note'] => {
    if (by === 'random') return notes.chance(index, length)
    if (by === 'affinity') return index === chosenIndex ? notes.asBefore : notes.none
    if (index === chosenIndex) return notes.thisTime
    return index === (chosenIndex + 1) % length ? notes.nextTime : notes.later
  }
  const rows = candidates.map(
    ({ address }, index): Row => ({
      value: address,
      note: noteOf(index),
      state: index === chosenIndex ? 'chosen' : 'idle',
    }),
  )
  return { kind: 'fork', caption: captions[by](length), rows: sliceAround(rows, chosenIndex, MAX_ROWS) }
}

function buildSearchListFigure(
  { names, index: queryIndex }: HopOf<'resolve'>,
  { packet }: Hop,
): ChoiceFigure {
  const recordCount = packet.dns?.records?.length
  const rows = names.map((value, index): Row => {
    if (index < queryIndex || (index === queryIndex && recordCount === 0 && !packet.dns?.isNoData))
      return { value, note: notes.missing, state: 'failed' }
    if (index > queryIndex) return { value, note: notes.none, state: 'idle' }
    return { value, note: recordCount === undefined ? notes.queried : notes.found, state: 'chosen' }
  })
  return { kind: 'list', caption: captions.search, rows: sliceAround(rows, queryIndex, MAX_SEARCH_ROWS) }
}

function buildPolicyFigure({ pod, direction, policies, allowedBy }: HopOf<'policy'>): ChoiceFigure {
  const allowingIndex = policies.indexOf(allowedBy ?? '')
  const rows = policies.map((policy, index): Row => {
    const value = withoutNamespace(policy)
    if (index === allowingIndex) return { value, note: notes.allows, state: 'chosen' }
    if (allowingIndex < 0) return { value, note: notes.noRule, state: 'failed' }
    return { value, note: index < allowingIndex ? notes.noRule : notes.none, state: 'idle' }
  })
  return {
    kind: 'list',
    caption: captions.policies(shortPodName(pod), direction),
    rows: sliceAround(rows, allowingIndex, MAX_ROWS),
  }
}

function buildProxyFigure({ by, host, path, rule, service, status }: HopOf<'proxy'>): ChoiceFigure {
  const rows: Row[] = [{ value: `${host}${path}`, note: notes.request, state: 'idle' }]
  if (rule !== undefined)
    rows.push({ value: `${rule.host || '*'}${rule.path}`, note: notes.rule, state: 'chosen' })
  if (service !== undefined)
    rows.push({ value: withoutNamespace(service), note: notes.service, state: 'idle' })
  if (status !== undefined)
    rows.push({ value: `HTTP ${status}`, note: notes.none, state: status < 400 ? 'chosen' : 'failed' })
  return { kind: 'list', caption: captions.proxy(by), rows }
}

/** The Service of the connection that this hop belongs to. */
export function findConnectionService(
  hops: readonly TracedHop[],
  { traversal }: TracedHop,
  { owners }: AddressBook,
): PacketHop['service'] {
  const flow = hops.filter((candidate) => candidate.traversal.flow === traversal.flow).map(({ hop }) => hop)
  const rule = flow.find((hop) => hop.kind === 'dnat' || hop.kind === 'no-endpoints')?.rule
  const address = flow[0]?.packet.destination ?? ''
  if (rule !== undefined && rule.name !== '' && rule.kind !== 'ClusterIP')
    return {
      name: withoutNamespace(serviceOf(rule)),
      address: rule.kind === 'NodePort' ? `:${rule.port}` : address,
      note: serviceNotes[rule.kind],
    }
  const owner = owners.get(address)
  if (owner?.kind !== 'service') return null
  // Keep the note generic until the packet has matched a rule, because a lesson may ask the learner where
  // this address lives.
  const note = serviceNotes[rule === undefined ? 'unknown' : (traversal.machine.proxyMode ?? 'iptables')]
  return { name: owner.name, address, note }
}
