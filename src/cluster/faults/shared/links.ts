// Plans network faults between two sides. Each side is a group of hosts, specified by host names or process
// IDs.
import type { FaultPrimitive, LinkSelector } from '../../../simulator/fault-primitives.ts'
import type { ClusterInventory, Fault, FaultPlan, FaultRejection, ParameterSchema } from './fault.ts'
import { rejectFault, rejectUnknownHost } from './fault.ts'

export const LINK_TARGETS: Fault['targets'] = ['link', 'host', 'node', 'member']

export const ONE_WAY: ParameterSchema = {
  type: 'boolean',
  default: false,
  description: { en: 'Only from the first side to the second', 'zh-CN': '仅从第一侧到第二侧' },
}

type SidesLookup = { readonly ok: true; readonly sides: LinkSelector } | FaultRejection

/** Parses `a~b` or `a,b~c,d`. If only one side is given, the other side is all other hosts. */
export function resolveLinkSides(inventory: ClusterInventory, target: string): SidesLookup {
  const [left = '', right = '*', ...extraSides] = target.split('~')
  if (extraSides.length > 0)
    return rejectFault(`"${target}" has more than two sides`, `"${target}" 无效，最多只能指定两端`)
  const from: string[] = []
  const to: string[] = []
  for (const [side, hosts] of [
    [left, from],
    [right, to],
  ] as const)
    for (const name of side.split(',')) {
      const host = resolveHost(inventory, name)
      if (host === undefined) return rejectUnknownHost(inventory, name)
      if (!hosts.includes(host)) hosts.push(host)
    }
  if (from.length === 1 && to.length === 1 && from[0] === to[0])
    return rejectFault(
      `both ends are on ${from[0]}, and traffic within a host doesn’t use the network`,
      `两端都在 ${from[0]} 上：主机内部的通信不经过网络`,
    )
  return { ok: true, sides: { from, to } }
}

function resolveHost({ hosts, processes }: ClusterInventory, name: string): string | undefined {
  if (name === '*' || hosts.some((host) => host.name === name)) return name
  return processes.find((process) => process.id === name)?.host
}

/**
 * Like `planLinkFault`, but requires an etcd member on each side, because the fault only affects Raft
 * messages.
 */
export function planRaftLinkFault(
  inventory: ClusterInventory,
  target: string,
  oneWay: boolean,
  createPrimitive: (link: Link) => FaultPrimitive,
): FaultPlan {
  const lookup = resolveLinkSides(inventory, target)
  if (!lookup.ok) return lookup
  const members = inventory.processes.filter(({ kind }) => kind === 'etcd').map(({ host }) => host)
  const hasMember = (side: readonly string[]): boolean =>
    side.some((host) => host === '*' || members.includes(host))
  if (members.length < 2 || !hasMember(lookup.sides.from) || !hasMember(lookup.sides.to))
    return rejectFault(
      `no Raft messages are exchanged there: choose from ${members.join(', ')}`,
      `该链路不传输 Raft 消息，请从 ${members.join('、')} 中选择`,
    )
  return planLinkPrimitives(lookup.sides, oneWay, createPrimitive)
}

type Link = LinkSelector & { readonly id: string }

/** Applies a fault primitive to the link, in both directions or in one. */
export function planLinkFault(
  inventory: ClusterInventory,
  target: string,
  oneWay: boolean,
  createPrimitive: (link: Link) => FaultPrimitive,
): FaultPlan {
  const lookup = resolveLinkSides(inventory, target)
  return lookup.ok ? planLinkPrimitives(lookup.sides, oneWay, createPrimitive) : lookup
}

/** Creates one network rule per direction. Healing removes each rule by ID, with `unlink`. */
function planLinkPrimitives(
  { from, to }: LinkSelector,
  oneWay: boolean,
  createPrimitive: (link: Link) => FaultPrimitive,
): FaultPlan {
  const forward = { id: 'forth', from, to }
  const links: readonly Link[] = oneWay ? [forward] : [forward, { id: 'back', from: to, to: from }]
  return {
    ok: true,
    primitives: links.map(createPrimitive),
    heal: links.map(({ id }) => ({ op: 'unlink', id })),
  }
}
