// Compares the IP families (IPv4 or IPv6) of CIDRs.

const isIPv6Cidr = (cidr: string): boolean => cidr.includes(':')

export const isSameIPFamily = (a: string, b: string): boolean => isIPv6Cidr(a) === isIPv6Cidr(b)

export function hasDuplicateIPFamily(cidrs: readonly string[]): boolean {
  const ipv6Count = cidrs.filter(isIPv6Cidr).length
  const ipv4Count = cidrs.length - ipv6Count
  return ipv4Count > 1 || ipv6Count > 1
}
