// Formats devices, routes, neighbors and FDB entries as `ip` and `bridge` print them in iproute2 6 and
// busybox. Unlike the real output, rows have no trailing space.

import type { Peer } from '../../../cluster/network/datapath/tables.ts'
import { VXLAN } from '../../../cluster/network/datapath/tables.ts'
import type { Route } from '../../../linux/network/routes.ts'
import type { Device, Neighbor } from '../devices.ts'

export interface IpFormatOptions {
  readonly isBusybox?: boolean
  /** True if the command filters by device, in which case the rows omit it. */
  readonly omitsDevice?: boolean
  readonly hasDetails?: boolean
}

const joinFields = (...fields: readonly (string | false | undefined)[]): string =>
  fields.filter(Boolean).join(' ')

/**
 * Returns the address, netmask and broadcast address of a CIDR such as `10.244.1.1/24`. The prefix length
 * defaults to 32.
 */
export function getCidrParts(cidr: string): { address: string; mask: string; broadcast: string } {
  const [address = '', prefix = '32'] = cidr.split('/')
  const hostBits = [0, 1, 2, 3].map((i) => {
    const prefixBitsInOctet = Math.max(0, Math.min(8, Number(prefix) - 8 * i))
    return 255 >> prefixBitsInOctet
  })
  return {
    address,
    mask: hostBits.map((bits) => 255 - bits).join('.'),
    broadcast: address
      .split('.')
      .map((byte, i) => Number(byte) | (hostBits[i] ?? 0))
      .join('.'),
  }
}

const UP_FLAGS = 'BROADCAST,MULTICAST,UP,LOWER_UP'

const LINK_ATTRIBUTES: Readonly<
  Record<Device['kind'], { flags: string; qdisc: string; state: string; queue?: string }>
> = {
  loopback: { flags: 'LOOPBACK,UP,LOWER_UP', qdisc: 'noqueue', state: 'UNKNOWN', queue: 'qlen 1000' },
  ethernet: { flags: UP_FLAGS, qdisc: 'fq_codel', state: 'UP', queue: 'qlen 1000' },
  dummy: { flags: 'BROADCAST,NOARP', qdisc: 'noop', state: 'DOWN' },
  vxlan: { flags: UP_FLAGS, qdisc: 'noqueue', state: 'UNKNOWN' },
  bridge: { flags: UP_FLAGS, qdisc: 'noqueue', state: 'UP', queue: 'qlen 1000' },
  veth: { flags: UP_FLAGS, qdisc: 'noqueue', state: 'UP' },
}

const fullName = ({ name, peer }: Device): string => (peer === undefined ? name : `${name}@if${peer.index}`)

/**
 * Formats a device's header and MAC address rows. With `hasDetails`, a virtual device gets a third row for
 * its kind.
 */
export function formatLinkRows(
  device: Device,
  ipObjectType: 'link' | 'address',
  { isBusybox, hasDetails }: IpFormatOptions = {},
): string[] {
  const { index, kind, mtu, mac, master, peer, details } = device
  const { flags, qdisc, state, queue } = LINK_ATTRIBUTES[kind]
  const isVirtual = kind !== 'loopback' && kind !== 'ethernet'
  return [
    joinFields(
      `${index}: ${fullName(device)}: <${flags}${isBusybox && peer ? ',M-DOWN' : ''}> mtu ${mtu} qdisc ${qdisc}`,
      master && `master ${master}`,
      `state ${state}`,
      !isBusybox && joinFields(ipObjectType === 'link' && 'mode DEFAULT', 'group default'),
      queue,
    ),
    joinFields(
      kind === 'loopback'
        ? `    link/loopback ${mac} brd ${mac}`
        : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`,
      !isBusybox &&
        peer &&
        (peer.namespace === undefined ? 'link-netnsid 0' : `link-netns ${peer.namespace}`),
    ),
    ...(hasDetails && isVirtual ? [joinFields(`    ${kind}`, details)] : []),
  ]
}

export function formatAddressRows({ name, kind }: Device, address: string): [string, string] {
  const hasBroadcast = kind !== 'loopback' && !address.endsWith('/32')
  return [
    joinFields(
      `    inet ${address}`,
      hasBroadcast && `brd ${getCidrParts(address).broadcast}`,
      `scope ${kind === 'loopback' ? 'host' : 'global'} ${name}`,
    ),
    '       valid_lft forever preferred_lft forever',
  ]
}

/** Formats a device for `ip -br`. */
export function formatBriefRow(device: Device, ipObjectType: 'link' | 'address'): string {
  const { flags, state } = LINK_ATTRIBUTES[device.kind]
  const rest = ipObjectType === 'link' ? `${device.mac} <${flags}>` : device.addresses.join(' ')
  return `${fullName(device).padEnd(16)} ${state.padEnd(14)} ${rest}`.trimEnd()
}

export const formatRouteRow = (
  { destination, via, device, source, isOnlink }: Route,
  { isBusybox, omitsDevice }: IpFormatOptions = {},
): string =>
  joinFields(
    destination,
    via && `via ${via}`,
    !omitsDevice && `dev ${device}`,
    source && `${isBusybox ? 'scope link ' : 'proto kernel scope link'} src ${source}`,
    isOnlink && 'onlink',
  )

export const formatNeighborRow = (
  { address, device, mac, state }: Neighbor,
  { omitsDevice }: IpFormatOptions = {},
): string => joinFields(address, !omitsDevice && `dev ${device}`, `lladdr ${mac} ${state}`)

export const formatVxlanFdbRow = ({ mac, address }: Peer, { omitsDevice }: IpFormatOptions = {}): string =>
  joinFields(mac, !omitsDevice && `dev ${VXLAN.device}`, `dst ${address} self permanent`)

/**
 * `bridge link` resolves the peer's index in the host namespace, so it prints the machine's Ethernet device
 * as the peer.
 */
export const formatBridgePortRow = ({ index, name, mtu, master }: Device, machineDevice: string): string =>
  `${index}: ${name}@${machineDevice}: <${UP_FLAGS}> mtu ${mtu} master ${master} state forwarding priority 32 cost 2`
