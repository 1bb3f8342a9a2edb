// Brings the subsets of an Endpoints object into their canonical form. Models RepackSubsets in
// pkg/api/v1/endpoints, but keeps the order in which ports first appear, where upstream sorts by a hash.

import type { EndpointAddress, EndpointSubset } from '../objects.ts'

type Port = NonNullable<EndpointSubset['ports']>[number]

interface Member {
  readonly address: EndpointAddress
  readonly isReady: boolean
}

interface PortGroup {
  readonly ports: readonly Port[]
  /** Keyed by the IP address and the target's UID. */
  readonly members: Map<string, Member>
}

/**
 * Returns one subset for each set of addresses, with all the ports that have exactly these addresses. A repeated
 * address appears once, and is ready only if every copy is.
 */
export function repackSubsets(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const byMembers = new Map<string, PortGroup>()
  for (const { ports, members } of groupByPort(subsets)) {
    if (members.size === 0) continue
    const key = [...members]
      .map(([id, { isReady }]) => `${id}/${isReady}`)
      .sort()
      .join()
    byMembers.set(key, { members, ports: [...(byMembers.get(key)?.ports ?? []), ...ports] })
  }
  return [...byMembers.values()].map(toSubset)
}

/** Addresses without ports form a group of their own. */
function groupByPort(subsets: readonly EndpointSubset[]): Iterable<PortGroup> {
  const groups = new Map<string, PortGroup>()
  for (const { ports = [], addresses = [], notReadyAddresses = [] } of subsets) {
    for (const port of ports.length === 0 ? [undefined] : ports) {
      const key = [port?.name, port?.port, port?.protocol, port?.appProtocol].join('/')
      const group = groups.get(key) ?? { ports: port === undefined ? [] : [port], members: new Map() }
      groups.set(key, group)
      for (const address of addresses) addMember(group, address, true)
      for (const address of notReadyAddresses) addMember(group, address, false)
    }
  }
  return groups.values()
}

function addMember({ members }: PortGroup, address: EndpointAddress, isReady: boolean): void {
  const id = `${address.ip}/${address.targetRef?.uid ?? ''}`
  const first = members.get(id) ?? { address, isReady }
  members.set(id, { address: first.address, isReady: isReady && first.isReady })
}

function toSubset({ ports, members }: PortGroup): EndpointSubset {
  const listAddresses = (isReady: boolean): readonly EndpointAddress[] =>
    [...members.values()]
      .filter((member) => member.isReady === isReady)
      .map(({ address }) => address)
      .sort((a, b) => (a.ip < b.ip ? -1 : 1))
  const [addresses, notReadyAddresses] = [listAddresses(true), listAddresses(false)]
  return {
    ...(addresses.length === 0 ? {} : { addresses }),
    ...(notReadyAddresses.length === 0 ? {} : { notReadyAddresses }),
    ...(ports.length === 0 ? {} : { ports }),
  }
}
