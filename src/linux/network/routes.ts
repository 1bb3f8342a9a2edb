// A routing table, and the choice of a route by the longest prefix.

export interface Route {
  /** A range such as `10.244.2.0/24`, or `default`. */
  readonly destination: string
  readonly device: string
  /** The next router. Absent: the range is on the link. */
  readonly via?: string
  /** The device's own address, for the route that the kernel adds with an address. */
  readonly source?: string
  /** True if `via` counts as a neighbour, though it is in no range of the device. */
  readonly isOnlink?: true
}

function numberOf(address: string): number {
  let whole = 0
  let part = 0
  for (let i = 0; i < address.length && address[i] !== '/'; i++) {
    if (address[i] === '.') {
      whole = whole * 256 + part
      part = 0
    } else part = part * 10 + address.charCodeAt(i) - 48
  }
  return whole * 256 + part
}

const prefixOf = (range: string): number =>
  range === 'default' ? 0 : range.includes('/') ? Number(range.slice(range.indexOf('/') + 1)) : 32

/** True if an IPv4 address is in a range such as `10.0.0.0/8`. An IPv6 range and the empty text contain no such address. */
export function isInRange(address: string, range: string): boolean {
  if (range === 'default') return true
  if (address === '' || range === '' || range.includes(':')) return false
  const size = 2 ** (32 - prefixOf(range))
  return Math.floor(numberOf(address) / size) === Math.floor(numberOf(range) / size)
}

/** Undefined: no route matches. */
export function findRoute(routes: readonly Route[], address: string): Route | undefined {
  let best: Route | undefined
  for (const route of routes) {
    const isLonger = best === undefined || prefixOf(route.destination) > prefixOf(best.destination)
    if (isLonger && isInRange(address, route.destination)) best = route
  }
  return best
}
