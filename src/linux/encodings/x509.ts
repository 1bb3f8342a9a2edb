// X.509 certificates and certificate requests in PEM-encoded DER, as used by openssl and Kubernetes. A
// signature here only identifies the signing key and provides no security, because the simulation encrypts
// nothing. Omits name attributes that no exercise uses.

import { decodeBytes, encodeBytes } from './base64.ts'
import { bytesToText, textToBytes } from './byte-text.ts'
import { formatTime, parseTime } from './time.ts'

export type Bytes = readonly number[]

/** For example `CN=jane, O=dev`, which Kubernetes reads as a user name and a group. */
export type DistinguishedName = readonly (readonly [attribute: string, value: string])[]

export interface CertificateRequest {
  readonly subject: DistinguishedName
  readonly publicKey: Bytes
  readonly extensions?: Extensions
}

/** The supported X.509 extensions. */
export interface Extensions {
  /** Subject alternative names, such as `DNS:shop.com` or `IP Address:10.0.0.1`. */
  readonly altNames: readonly string[]
  /**
   * True if the subject may sign other certificates. Undefined if there is no basic constraints extension.
   */
  readonly isCA?: boolean
}

export interface Certificate extends CertificateRequest {
  readonly issuer: DistinguishedName
  /** In hexadecimal digits. */
  readonly serial: string
  /** In virtual microseconds. */
  readonly notBefore: number
  readonly notAfter: number
  /** The fake signature that identifies the issuer's key. See `deriveSignature`. */
  readonly signedBy: string
}

export const getAttributeValues = (name: DistinguishedName, attribute: string): readonly string[] =>
  name.flatMap(([type, value]) => (type === attribute ? [value] : []))

/** The last part of each attribute's OID, after 2.5.4. */
const ATTRIBUTE_IDS: Readonly<Record<string, number>> = { CN: 3, C: 6, L: 7, ST: 8, O: 10, OU: 11 }

/** DER tags. `VERSION` is the context-specific tag [0], which also wraps the attributes of a request. */
const BOOLEAN = 0x01
const INTEGER = 0x02
const BIT_STRING = 0x03
const OCTET_STRING = 0x04
const NULL = 0x05
const OBJECT_ID = 0x06
const UTF8_STRING = 0x0c
const GENERALIZED_TIME = 0x18
const SEQUENCE = 0x30
const SET = 0x31
const DNS_NAME = 0x82
const IP_ADDRESS = 0x87
const VERSION = 0xa0
const EXTENSIONS = 0xa3
/** The last part of each extension's OID, after 2.5.29. */
const [SUBJECT_ALT_NAME, BASIC_CONSTRAINTS] = [17, 19]
const EXTENSION_REQUEST = [0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x09, 0x0e]
const X500_ATTRIBUTE_OID = [0x55, 0x04]
const PKCS1_OID = [0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x01]
/** 65537, in big-endian bytes. */
const RSA_EXPONENT = [1, 0, 1]
const RSA_ENCRYPTION = 1
const SHA256_WITH_RSA = 11

export function encodeCertificateRequest(
  { subject, publicKey, extensions }: CertificateRequest,
  signedBy: string,
): string {
  const extensionRequest =
    extensions === undefined
      ? []
      : der(SEQUENCE, der(OBJECT_ID, EXTENSION_REQUEST), der(SET, encodeExtensions(extensions)))
  const info = der(
    SEQUENCE,
    encodeInteger([0]),
    encodeName(subject),
    publicKey,
    der(VERSION, extensionRequest),
  )
  return toPem('CERTIFICATE REQUEST', encodeSigned(info, textToBytes(signedBy)))
}

/**
 * Encodes a certificate as PEM.
 * @param extensions a DER sequence; defaults to the certificate's extensions
 */
export function encodeCertificate(
  certificate: Certificate,
  extensions: Bytes = certificate.extensions === undefined ? [] : encodeExtensions(certificate.extensions),
): string {
  const { subject, publicKey, issuer, serial, notBefore, notAfter, signedBy } = certificate
  const digits = serial.match(/../g) ?? []
  const info = der(
    SEQUENCE,
    der(VERSION, encodeInteger([2])),
    encodeInteger(digits.map((pair) => Number.parseInt(pair, 16))),
    encodeAlgorithm(SHA256_WITH_RSA),
    encodeName(issuer),
    der(SEQUENCE, encodeTime(notBefore), encodeTime(notAfter)),
    encodeName(subject),
    publicKey,
    extensions.length === 0 ? [] : der(EXTENSIONS, extensions),
  )
  return toPem('CERTIFICATE', encodeSigned(info, textToBytes(signedBy)))
}

/**
 * Returns the certificate with a new signature, or undefined if `pem` isn't a certificate or `sign` returns
 * null.
 */
export function replaceSignature(
  pem: string,
  sign: (info: Bytes, signature: Bytes) => Bytes | null,
): string | undefined {
  const [certificate] = parseDer(fromPem('CERTIFICATE', pem) ?? [])
  const [info, , signature] = parseDer(certificate?.content ?? [])
  if (info === undefined || signature === undefined) return undefined
  // The first byte of a BIT STRING is the number of unused bits.
  const newSignature = sign(info.raw, signature.content.slice(1))
  return newSignature === null ? undefined : toPem('CERTIFICATE', encodeSigned(info.raw, newSignature))
}

const decodePrivateKey = (privateKey: string): Bytes =>
  fromPem('PRIVATE KEY', privateKey.replaceAll('RSA PRIVATE', 'PRIVATE')) ?? []

/** Returns the fake signature that identifies this private key. */
export const deriveSignature = (privateKey: string): string =>
  encodeBytes(decodePrivateKey(privateKey).slice(-24))

/** Derives a fake public key from the first bytes of the private key. */
export function derivePublicKey(privateKey: string): Bytes {
  const bytes = decodePrivateKey(privateKey)
  const rsaPublicKey = der(SEQUENCE, encodeInteger(bytes.slice(0, 256)), encodeInteger(RSA_EXPONENT))
  return der(SEQUENCE, encodeAlgorithm(RSA_ENCRYPTION), der(BIT_STRING, [0], rsaPublicKey))
}

/** Returns undefined if `pem` is not a certificate request. */
export function parseCertificateRequest(pem: string): CertificateRequest | undefined {
  const [request] = parseDer(fromPem('CERTIFICATE REQUEST', pem) ?? [])
  const [info] = parseDer(request?.content ?? [])
  const [, subject, key, attributes] = parseDer(info?.content ?? [])
  if (subject?.tag !== SEQUENCE || key?.tag !== SEQUENCE) return undefined
  const [extensionRequest] = parseDer(attributes?.content ?? [])
  const [, attributeValues] = parseDer(extensionRequest?.content ?? [])
  const [list] = parseDer(attributeValues?.content ?? [])
  return { subject: parseName(subject), publicKey: key.raw, ...parseExtensions(list) }
}

/** Returns undefined if `pem` is not a certificate. */
export function parseCertificate(pem: string): Certificate | undefined {
  const [certificate] = parseDer(fromPem('CERTIFICATE', pem) ?? [])
  const [info, , signature] = parseDer(certificate?.content ?? [])
  const parts = parseDer(info?.content ?? [])
  const [serial, , issuer, validity, subject, key] = parts.filter(({ tag }) => tag !== VERSION)
  const [notBefore, notAfter] = parseDer(validity?.content ?? []).map(parseDerTime)
  if (serial === undefined || issuer === undefined || subject === undefined || key === undefined)
    return undefined
  if (notBefore === undefined || notAfter === undefined) return undefined
  return {
    subject: parseName(subject),
    publicKey: key.raw,
    issuer: parseName(issuer),
    serial: serial.content
      .map((byte) => byte.toString(16).padStart(2, '0'))
      .join('')
      .replace(/^00/, ''),
    notBefore,
    notAfter,
    signedBy: decodeText(signature?.content.slice(1) ?? []),
    ...parseExtensions(parseDer(parts.find(({ tag }) => tag === EXTENSIONS)?.content ?? [])[0]),
  }
}

const PEM_LINE_LENGTH = 64

export function toPem(label: string, bytes: Bytes): string {
  const lines = encodeBytes(bytes).match(new RegExp(`.{1,${PEM_LINE_LENGTH}}`, 'g')) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

function fromPem(label: string, text: string): Bytes | undefined {
  const [begin, end] = [`-----BEGIN ${label}-----`, `-----END ${label}-----`]
  const from = text.indexOf(begin)
  const to = text.indexOf(end, from)
  return from < 0 || to < 0 ? undefined : decodeBytes(text.slice(from + begin.length, to))
}

const encodeSigned = (info: Bytes, signature: Iterable<number>): Bytes =>
  der(SEQUENCE, info, encodeAlgorithm(SHA256_WITH_RSA), der(BIT_STRING, [0], [...signature]))

/** @param id the last part of the extension's OID, after 2.5.29 */
export const encodeExtension = (id: number, value: Bytes, isCritical = false): Bytes =>
  der(SEQUENCE, der(OBJECT_ID, [0x55, 0x1d, id]), isCritical ? TRUE : [], der(OCTET_STRING, value))

const TRUE = der(BOOLEAN, [0xff])
const IP_ADDRESS_PREFIX = 'IP Address:'

function encodeExtensions({ altNames, isCA }: Extensions): Bytes {
  const encodedNames = altNames.map((name) =>
    name.startsWith(IP_ADDRESS_PREFIX)
      ? der(IP_ADDRESS, name.slice(IP_ADDRESS_PREFIX.length).split('.').map(Number))
      : der(DNS_NAME, [...textToBytes(name.replace(/^DNS:/, ''))]),
  )
  return der(
    SEQUENCE,
    isCA === undefined ? [] : encodeExtension(BASIC_CONSTRAINTS, der(SEQUENCE, isCA ? TRUE : [])),
    altNames.length === 0 ? [] : encodeExtension(SUBJECT_ALT_NAME, der(SEQUENCE, ...encodedNames)),
  )
}

/** @param list the sequence of extensions */
function parseExtensions(list: DerElement | undefined): { readonly extensions?: Extensions } {
  if (list === undefined) return {}
  const findExtensionValue = (id: number): readonly DerElement[] | undefined => {
    const match = parseDer(list.content).find(({ content }) => parseDer(content)[0]?.content[2] === id)
    return match === undefined ? undefined : parseDer(parseDer(match.content).at(-1)?.content ?? [])
  }
  const names = parseDer(findExtensionValue(SUBJECT_ALT_NAME)?.[0]?.content ?? []).map(({ tag, content }) =>
    tag === IP_ADDRESS ? IP_ADDRESS_PREFIX + content.join('.') : `DNS:${decodeText(content)}`,
  )
  const constraints = findExtensionValue(BASIC_CONSTRAINTS)?.[0]
  return {
    extensions: {
      altNames: names,
      ...(constraints === undefined ? {} : { isCA: constraints.content.length > 0 }),
    },
  }
}

const encodeAlgorithm = (id: number): Bytes => der(SEQUENCE, der(OBJECT_ID, [...PKCS1_OID, id]), der(NULL))

const encodeName = (name: DistinguishedName): Bytes =>
  der(
    SEQUENCE,
    ...name.map(([attribute, value]) => {
      const type = der(OBJECT_ID, [...X500_ATTRIBUTE_OID, ATTRIBUTE_IDS[attribute] ?? 0])
      return der(SET, der(SEQUENCE, type, der(UTF8_STRING, [...textToBytes(value)])))
    }),
  )

const encodeTime = (micros: number): Bytes =>
  der(GENERALIZED_TIME, [...textToBytes(formatTime(micros).replace(/[-:T]/g, ''))])

/** Encodes a DER element: tag, length and content. */
export function der(tag: number, ...parts: readonly Bytes[]): Bytes {
  const content = parts.flat()
  const { length } = content
  const digits = stripLeadingZeros([length >> 16, (length >> 8) & 255, length & 255])
  const lengthBytes = length < 0x80 ? [length] : [0x80 | digits.length, ...digits]
  return [tag, ...lengthBytes, ...content]
}

/**
 * Encodes a non-negative INTEGER. Prepends a zero byte if the high bit is set, which would otherwise make it
 * negative.
 */
function encodeInteger(bytes: Bytes): Bytes {
  const digits = stripLeadingZeros(bytes)
  return der(INTEGER, (digits[0] ?? 0x80) < 0x80 ? digits : [0, ...digits])
}

function stripLeadingZeros(bytes: Bytes): Bytes {
  const first = bytes.findIndex((byte) => byte > 0)
  return first < 0 ? [] : bytes.slice(first)
}

interface DerElement {
  readonly tag: number
  readonly content: Bytes
  readonly raw: Bytes
}

/** Parses consecutive DER elements. Returns an empty array if any of them is truncated. */
function parseDer(bytes: Bytes): readonly DerElement[] {
  const parts: DerElement[] = []
  for (let offset = 0; offset < bytes.length; ) {
    const lengthByte = bytes[offset + 1] ?? 0
    const contentStart = offset + 2 + (lengthByte < 0x80 ? 0 : lengthByte & 0x7f)
    const length =
      lengthByte < 0x80
        ? lengthByte
        : bytes.slice(offset + 2, contentStart).reduce((sum, byte) => sum * 256 + byte, 0)
    const end = contentStart + length
    if (end > bytes.length) return []
    parts.push({
      tag: bytes[offset] ?? 0,
      content: bytes.slice(contentStart, end),
      raw: bytes.slice(offset, end),
    })
    offset = end
  }
  return parts
}

function parseName({ content }: DerElement): DistinguishedName {
  const names = Object.keys(ATTRIBUTE_IDS)
  return parseDer(content)
    .flatMap((set) => parseDer(set.content))
    .flatMap((pair) => {
      const [type, value] = parseDer(pair.content)
      const attribute = names.find(
        (name) => ATTRIBUTE_IDS[name] === type?.content[2] && type?.content.length === 3,
      )
      return attribute === undefined || value === undefined
        ? []
        : [[attribute, decodeText(value.content)] as const]
    })
}

const decodeText = (content: Bytes): string => bytesToText(Uint8Array.from(content))

/** Parses a GeneralizedTime, or a UTCTime, which has a two-digit year. */
function parseDerTime({ tag, content }: DerElement): number | undefined {
  const text = decodeText(content)
  const digits = tag === GENERALIZED_TIME ? text : `20${text}`
  return parseTime(digits.replace(/^(....)(..)(..)(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z'))
}
