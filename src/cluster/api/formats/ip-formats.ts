// Validates IP addresses and CIDRs with the rules for legacy fields, which accept leading zeros and
// IPv4-mapped addresses. Models apimachinery/pkg/util/validation/ip.go, without its warnings.

export function isIPv4(text: string): boolean {
  const parts = text.split('.')
  return parts.length === 4 && parts.every((part) => /^[0-9]+$/.test(part) && Number(part) <= 255)
}

/** Converts an IPv4 address to an unsigned 32-bit integer. */
export const ipv4ToNumber = (address: string): number =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)

export const numberToIPv4 = (number: number): string =>
  [number >>> 24, (number >>> 16) & 255, (number >>> 8) & 255, number & 255].join('.')

/** Also accepts an IPv4 address in place of the last two groups. */
export function isIPv6(text: string): boolean {
  const lastColon = text.lastIndexOf(':')
  const tail = text.slice(lastColon + 1)
  if (tail.includes('.')) return isIPv4(tail) && isIPv6(`${text.slice(0, lastColon)}:0:0`)
  if (!/^[0-9a-fA-F:]+$/.test(text) || text.includes(':::')) return false
  const halves = text.split('::')
  if (halves.length > 2) return false
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')))
  const wellFormed = groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))
  return wellFormed && (halves.length === 2 ? groups.length < 8 : groups.length === 8)
}

/** Accepts an IPv4 prefix such as `10.0.0.0/8` or an IPv6 prefix. */
export function isCIDR(text: string): boolean {
  const [address, bits, ...rest] = text.split('/')
  if (address === undefined || bits === undefined || rest.length > 0) return false
  if (!/^[0-9]+$/.test(bits)) return false
  return (isIPv4(address) && Number(bits) <= 32) || (isIPv6(address) && Number(bits) <= 128)
}

/** Returns a list of validation errors, like the functions in `name-formats.ts`. */
export const isValidCIDR = (text: string): readonly string[] =>
  isCIDR(text) ? [] : ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)']

/** Converts a valid address to a string of 32 or 128 binary digits. */
function toBitString(address: string): string {
  const toBinary = (number: number, width: number): string => number.toString(2).padStart(width, '0')
  if (isIPv4(address)) return toBinary(ipv4ToNumber(address), 32)
  const [head = '', tail = ''] = address.split('::').map((half) =>
    half
      .split(':')
      .map((group) => {
        if (group === '') return ''
        return isIPv4(group) ? toBitString(group) : toBinary(Number.parseInt(group, 16), 16)
      })
      .join(''),
  )
  return head + tail.padStart(128 - head.length, '0')
}

/** Splits the address of a valid CIDR into its network and host bits, each as a string of binary digits. */
export function splitCIDR(text: string): { readonly network: string; readonly host: string } {
  const [address = '', length] = text.split('/')
  const bits = toBitString(address)
  return { network: bits.slice(0, Number(length)), host: bits.slice(Number(length)) }
}
