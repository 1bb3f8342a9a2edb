// The CEL functions for IP addresses, CIDRs and URLs. Models apiserver/pkg/cel/library: ip.go, cidr.go and
// urls.go.
import { isIPv4, isIPv6 } from '../../../api/formats/ip-formats.ts'
import type { Value } from '../values.ts'
import { List, MapValue, OpaqueValue } from '../values.ts'
import { fail } from './operators.ts'
import type { Signature } from './signature.ts'
import { defineFunctions, defineMethods } from './signature.ts'

interface Address {
  readonly bits: 32 | 128
  readonly number: bigint
}

interface Network extends Address {
  /** The prefix length in bits. */
  readonly length: number
}

type Ip = OpaqueValue<Address>
type Cidr = OpaqueValue<Network>

const CONSECUTIVE_ZERO_GROUPS = /(?:^|(?<=:))0(?::0)+(?=:|$)/g
const HAS_LEADING_ZERO = /(?:^|\.)0[0-9]/

function tryParseAddress(text: string): Address | undefined {
  if (isIPv4(text) && !HAS_LEADING_ZERO.test(text))
    return { bits: 32, number: text.split('.').reduce((value, part) => (value << 8n) | BigInt(part), 0n) }
  if (!isIPv6(text)) return undefined
  const tail = text.slice(text.lastIndexOf(':') + 1)
  const embeddedIpv4 = tail.includes('.') ? tryParseAddress(tail)?.number : undefined
  const splitGroups = (part: string): string[] => (part === '' ? [] : part.split(':'))
  const hexText =
    embeddedIpv4 === undefined
      ? text
      : `${text.slice(0, -tail.length)}${(embeddedIpv4 >> 16n).toString(16)}:${(embeddedIpv4 & 0xffffn).toString(16)}`
  const [before = '', after] = hexText.split('::')
  const [head, end] = [splitGroups(before), splitGroups(after ?? '')]
  const omittedGroupCount = after === undefined ? 0 : 8 - head.length - end.length
  const allGroups = [...head, ...Array.from({ length: omittedGroupCount }, () => '0'), ...end]
  return { bits: 128, number: allGroups.reduce((sum, group) => (sum << 16n) | BigInt(`0x${group}`), 0n) }
}

/** Formats an address canonically. In IPv6, the longest run of zero groups becomes `::`. */
function formatAddress({ bits, number }: Address): string {
  if (bits === 32) return [24n, 16n, 8n, 0n].map((shift) => (number >> shift) & 255n).join('.')
  const groups = Array.from({ length: 8 }, (_, index) =>
    ((number >> BigInt(112 - index * 16)) & 0xffffn).toString(16),
  )
  const text = groups.join(':')
  const zeroRuns = [...text.matchAll(CONSECUTIVE_ZERO_GROUPS)]
  const longest = zeroRuns.reduce<string>((best, [run]) => (run.length > best.length ? run : best), '')
  if (longest === '') return text
  const start = zeroRuns.find(([run]) => run === longest)?.index ?? 0
  return `${text.slice(0, start).replace(/:$/, '')}::${text.slice(start + longest.length).replace(/^:/, '')}`
}

/** Returns Go's error message for an invalid address. */
function describeParseError(text: string): string {
  if (!/^[0-9]+(?:\.[0-9]+){3}$/.test(text)) return 'unable to parse IP'
  return HAS_LEADING_ZERO.test(text) ? 'IPv4 field has octet with leading zero' : 'IPv4 field has value >255'
}

const isIpv4Mapped = ({ bits, number }: Address): boolean => bits === 128 && number >> 32n === 0xffffn

const asIp = (address: Address): Ip => new OpaqueValue('net.IP', formatAddress(address), address)

function parseIp(text: string): Ip {
  const address = tryParseAddress(text)
  if (address === undefined)
    return fail(
      `IP Address "${text}" parse error during conversion from string: ParseAddr("${text}"): ${describeParseError(text)}`,
    )
  if (isIpv4Mapped(address)) return fail(`IPv4-mapped IPv6 address "${text}" is not allowed`)
  return asIp(address)
}

const asCidr = (network: Network): Cidr =>
  new OpaqueValue('net.CIDR', `${formatAddress(network)}/${network.length}`, network)

function tryParseNetwork(text: string): Network | undefined {
  const [, addressPart = '', length = ''] = /^([^/]+)\/(0|[1-9][0-9]{0,2})$/.exec(text) ?? []
  const address = tryParseAddress(addressPart)
  if (address === undefined || isIpv4Mapped(address) || Number(length) > address.bits) return undefined
  return { ...address, length: Number(length) }
}

const parseCidr = (text: string): Cidr =>
  asCidr(
    tryParseNetwork(text) ??
      fail(
        `network address parse error during conversion from string: network address parse error during conversion from string: netip.ParsePrefix("${text}"): no '/'`,
      ),
  )

const prefixOf = ({ number, bits }: Address, length: number): bigint => number >> BigInt(bits - length)

const containsAddress = ({ parts }: Cidr, other: Address): boolean =>
  parts.bits === other.bits && prefixOf(parts, parts.length) === prefixOf(other, parts.length)

const containsNetwork = (outer: Cidr, inner: Cidr): boolean =>
  outer.parts.length <= inner.parts.length && containsAddress(outer, inner.parts)

const isLoopback = ({ bits, number }: Address): boolean =>
  bits === 32 ? number >> 24n === 127n : number === 1n
/** Matches 169.254.0.0/16 and fe80::/10. */
const isLinkLocal = ({ bits, number }: Address): boolean =>
  bits === 32 ? number >> 16n === 0xa9fen : number >> 118n === 0x3fan
/** Matches 224.0.0.0/24 and ff02::/16. */
const isLinkLocalMulticast = ({ bits, number }: Address): boolean =>
  bits === 32 ? number >> 8n === 0xe00000n : number >> 112n === 0xff02n
/** Matches 224.0.0.0/4 and ff00::/8. */
const isMulticast = ({ bits, number }: Address): boolean =>
  bits === 32 ? number >> 28n === 14n : number >> 120n === 0xffn
const isGlobalUnicast = (address: Address): boolean =>
  address.number !== 0n &&
  !(address.bits === 32 && address.number === 0xffff_ffffn) &&
  !isLoopback(address) &&
  !isMulticast(address) &&
  !isLinkLocal(address)

interface UrlParts {
  readonly scheme: string
  readonly host: string
  readonly path: string
  readonly query: string
}

const HOST_AND_PORT = /^(?:\[[0-9a-fA-F:.%]+\]|[^:[\]<>"]*)(?::[0-9]*)?$/
const INVALID_PERCENT_ESCAPE = /%(?![0-9a-fA-F]{2})/
/** Captures the scheme, authority, path and query. */
const URL = /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#.*)?$/

/** Accepts only absolute URLs and absolute paths. */
function tryParseUrl(text: string): UrlParts | undefined {
  const [match, scheme = '', authority, path = '', query = ''] = URL.exec(text) ?? []
  if (match === undefined || [...text].some((character) => character <= ' ' || character === '\u007f'))
    return undefined
  if (scheme === '' && !text.startsWith('/')) return undefined
  const host = authority?.slice(authority.lastIndexOf('@') + 1) ?? ''
  if (!HOST_AND_PORT.test(host) || INVALID_PERCENT_ESCAPE.test(path)) return undefined
  return { scheme: scheme.toLowerCase(), host, path, query }
}

export const isUrl = (text: string): boolean => tryParseUrl(text) !== undefined

type Url = OpaqueValue<UrlParts>

const parseUrl = (text: string): Url =>
  new OpaqueValue(
    'kubernetes.URL',
    text,
    tryParseUrl(text) ??
      fail(`URL parse error during conversion from string: parse "${text}": invalid URI for request`),
  )

const portOf = (host: string): string => /:([0-9]*)$/.exec(host)?.[1] ?? ''

function decodeQueryComponent(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

function parseQuery(query: string): MapValue {
  const valuesByName = new Map<string, Value[]>()
  for (const pair of query.split('&')) {
    const [name = '', ...value] = pair.split('=')
    if (pair === '') continue
    valuesByName.set(decodeQueryComponent(name), [
      ...(valuesByName.get(decodeQueryComponent(name)) ?? []),
      decodeQueryComponent(value.join('=')),
    ])
  }
  return MapValue.of([...valuesByName].map(([name, values]) => [name, new List(values)]))
}

export const ADDRESS_FUNCTIONS: readonly Signature[] = [
  ...defineFunctions({
    'ip(string): IP': parseIp,
    'isIP(string): bool': (text: string) => {
      const address = tryParseAddress(text)
      return address !== undefined && !isIpv4Mapped(address)
    },
    'ip.isCanonical(string): bool': (text: string) => parseIp(text).text === text,
    'string(IP): string': ({ text }: Ip) => text,
    'cidr(string): CIDR': parseCidr,
    'isCIDR(string): bool': (text: string) => tryParseNetwork(text) !== undefined,
    'string(CIDR): string': ({ text }: Cidr) => text,
    'url(string): URL': parseUrl,
    'isURL(string): bool': isUrl,
  }),
  ...defineMethods({
    'IP.family(): int': ({ parts }: Ip) => (parts.bits === 32 ? 4n : 6n),
    'IP.isUnspecified(): bool': ({ parts }: Ip) => parts.number === 0n,
    'IP.isLoopback(): bool': ({ parts }: Ip) => isLoopback(parts),
    'IP.isLinkLocalMulticast(): bool': ({ parts }: Ip) => isLinkLocalMulticast(parts),
    'IP.isLinkLocalUnicast(): bool': ({ parts }: Ip) => isLinkLocal(parts),
    'IP.isGlobalUnicast(): bool': ({ parts }: Ip) => isGlobalUnicast(parts),
    'CIDR.containsIP(string): bool': (cidr: Cidr, text: string) => containsAddress(cidr, parseIp(text).parts),
    'CIDR.containsIP(IP): bool': (cidr: Cidr, { parts }: Ip) => containsAddress(cidr, parts),
    'CIDR.containsCIDR(string): bool': (cidr: Cidr, text: string) => containsNetwork(cidr, parseCidr(text)),
    'CIDR.containsCIDR(CIDR): bool': containsNetwork,
    'CIDR.ip(): IP': ({ parts }: Cidr) => asIp(parts),
    'CIDR.prefixLength(): int': ({ parts }: Cidr) => BigInt(parts.length),
    'CIDR.masked(): CIDR': ({ parts }: Cidr) =>
      asCidr({ ...parts, number: prefixOf(parts, parts.length) << BigInt(parts.bits - parts.length) }),
    'URL.getScheme(): string': ({ parts }: Url) => parts.scheme,
    'URL.getHost(): string': ({ parts }: Url) => parts.host,
    'URL.getHostname(): string': ({ parts }: Url) =>
      parts.host.replace(/:[0-9]*$/, '').replace(/^\[(.*)\]$/, '$1'),
    'URL.getPort(): string': ({ parts }: Url) => portOf(parts.host),
    'URL.getEscapedPath(): string': ({ parts }: Url) => parts.path,
    'URL.getQuery(): map(string, list(string))': ({ parts }: Url) => parseQuery(parts.query),
  }),
]
