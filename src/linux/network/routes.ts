// Routing tables and longest-prefix matching.

export interface Route {
  /** A CIDR such as `10.244.2.0/24`, or `default`. */
  readonly destination: string
  readonly device: string
  /** The next-hop gateway. Absent if the destination is directly connected. */
  readonly via?: string
  /** The device's address. Set on the route that the kernel adds when an address is assigned. */
  readonly source?: string
  /** The `onlink` flag: treat `via` as directly reachable even though it is outside the device's subnets. */
  readonly isOnlink?: true
}

const ZERO_CHAR_CODE = 48

function ipv4ToNumber(address: string): number {
  let value = 0
  let octet = 0
  for (let i = 0; i < address.length && address[i] !== '/'; i++) {
    if (address[i] === '.') {
      value = value * 256 + octet
      octet = 0
    } else octet = octet * 10 + address.charCodeAt(i) - ZERO_CHAR_CODE
  }
  return value * 256 + octet
}

const getPrefixLength = (cidr: string): number => {
  if (cidr === 'default') return 0
  return cidr.includes('/') ? Number(cidr.slice(cidr.indexOf('/') + 1)) : 32
}

/**
 * Returns true if an IPv4 address is in a CIDR such as `10.0.0.0/8`. Returns false for an empty or IPv6 CIDR.
 */
export function isInCidr(address: string, cidr: string): boolean {
  if (cidr === 'default') return true
  if (address === '' || cidr === '' || cidr.includes(':')) return false
  const size = 2 ** (32 - getPrefixLength(cidr))
  return Math.floor(ipv4ToNumber(address) / size) === Math.floor(ipv4ToNumber(cidr) / size)
}

/** Returns the matching route with the longest prefix, or undefined if none matches. */
export function findRoute(routes: readonly Route[], address: string): Route | undefined {
  let best: Route | undefined
  for (const route of routes) {
    const isLonger =
      best === undefined || getPrefixLength(route.destination) > getPrefixLength(best.destination)
    if (isLonger && isInCidr(address, route.destination)) best = route
  }
  return best
}
