// DER-encodes the X.509 extensions that TLS clients and servers check.
import { createHash } from 'node:crypto'
import { isIPv4, isIPv6 } from 'node:net'
import type { Bytes } from '../../../linux/encodings/x509.ts'
import { der, encodeExtension } from '../../../linux/encodings/x509.ts'

// DER tags.
const BOOLEAN = 0x01
const BIT_STRING = 0x03
const OCTET_STRING = 0x04
const OBJECT_IDENTIFIER = 0x06
const SEQUENCE = 0x30
const KEY_IDENTIFIER = 0x80
const DNS_NAME = 0x82
const IP_ADDRESS = 0x87

// The last arc of each extension's OID, 2.5.29.x.
const SUBJECT_KEY_ID = 14
const KEY_USAGE = 15
const ALTERNATIVE_NAMES = 17
const BASIC_CONSTRAINTS = 19
const AUTHORITY_KEY_ID = 35
const EXTENDED_KEY_USAGE = 37

/** The last arc of each key purpose's OID, 1.3.6.1.5.5.7.3.x. */
const [SERVER_AUTH, CLIENT_AUTH] = [1, 2]
const TRUE = der(BOOLEAN, [0xff])

const encodeCritical = (id: number, value: Bytes): Bytes => encodeExtension(id, value, true)
const encodeExtendedKeyUsage = (purposeId: number): Bytes =>
  encodeCritical(
    EXTENDED_KEY_USAGE,
    der(SEQUENCE, der(OBJECT_IDENTIFIER, [0x2b, 6, 1, 5, 5, 7, 3, purposeId])),
  )

/** `digitalSignature` and `keyCertSign`. */
const CA_KEY_USAGE = encodeCritical(KEY_USAGE, der(BIT_STRING, [2, 0x84]))
/** `digitalSignature` and `keyEncipherment`. */
const LEAF_KEY_USAGE = encodeCritical(KEY_USAGE, der(BIT_STRING, [5, 0xa0]))

export const CA_EXTENSIONS = [CA_KEY_USAGE, encodeCritical(BASIC_CONSTRAINTS, der(SEQUENCE, TRUE))]
export const CLIENT_EXTENSIONS = [LEAF_KEY_USAGE, encodeExtendedKeyUsage(CLIENT_AUTH)]

/**
 * Encodes the extension list, adding the subject and authority key identifiers that strict clients such as
 * Python 3.13+ require.
 */
export function withKeyIdentifiers(
  extensions: readonly Bytes[],
  subjectKey: Bytes,
  authorityKey: Bytes,
): Bytes {
  const computeKeyId = (key: Bytes): Bytes => [...createHash('sha1').update(Buffer.from(key)).digest()]
  return der(
    SEQUENCE,
    ...extensions,
    encodeExtension(SUBJECT_KEY_ID, der(OCTET_STRING, computeKeyId(subjectKey))),
    encodeExtension(AUTHORITY_KEY_ID, der(SEQUENCE, der(KEY_IDENTIFIER, computeKeyId(authorityKey)))),
  )
}

/** @param names DNS names and IP addresses */
export function buildServerExtensions(names: readonly string[]): readonly Bytes[] {
  const encodedNames = names.map((name) => {
    const address = parseIpAddress(name)
    return address === null ? der(DNS_NAME, [...Buffer.from(name)]) : der(IP_ADDRESS, address)
  })
  return [
    LEAF_KEY_USAGE,
    encodeExtendedKeyUsage(SERVER_AUTH),
    encodeCritical(ALTERNATIVE_NAMES, der(SEQUENCE, ...encodedNames)),
  ]
}

/** Returns null if `name` is not an IP address. */
function parseIpAddress(name: string): Bytes | null {
  if (isIPv4(name)) return name.split('.').map(Number)
  if (!isIPv6(name)) return null
  // `URL` normalizes an embedded IPv4 address to hexadecimal groups.
  const [head = '', tail] = new URL(`http://[${name}]`).hostname.slice(1, -1).split('::')
  const splitGroups = (text: string): readonly string[] => (text === '' ? [] : text.split(':'))
  const [before, after] = [splitGroups(head), splitGroups(tail ?? '')]
  const zeroGroups = Array.from({ length: 8 - before.length - after.length }, () => '0')
  return [...before, ...zeroGroups, ...after].flatMap((group) => {
    const value = Number.parseInt(group, 16)
    return [value >> 8, value & 255]
  })
}
