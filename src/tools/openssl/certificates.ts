// Implements `openssl req`, `openssl x509` and `openssl verify`, which create certificate requests and sign,
// print and verify certificates. Interactive prompts are not supported, so a subject is required. The only
// extensions are subjectAltName and basicConstraints.
import { sha1 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { decodeBytes } from '../../linux/encodings/base64.ts'
import { parseTime } from '../../linux/encodings/time.ts'
import type {
  Certificate,
  CertificateRequest,
  DistinguishedName,
  Extensions,
} from '../../linux/encodings/x509.ts'
import {
  derivePublicKey,
  deriveSignature,
  encodeCertificate,
  encodeCertificateRequest,
  parseCertificate,
  parseCertificateRequest,
  toPem,
} from '../../linux/encodings/x509.ts'
import type { Call } from '../../linux/shell/program.ts'
import { strftime } from '../../linux/shell/programs/dates/strftime.ts'
import { micros } from '../../simulator/micros.ts'
import type { OpensslOptions } from './options.ts'
import {
  formatDistinguishedName,
  parseDistinguishedName,
  randomHex,
  randomPem,
  readOptionFile,
  writeOutput,
} from './options.ts'

const DEFAULT_VALIDITY_DAYS = 30
const DAY_MICROS = 86_400_000_000

/**
 * Parses extensions from a config file or `-addext`. Names can be inline
 * (`subjectAltName=DNS:shop.com,IP:10.0.0.1`) or in a separate section (`DNS.1 = shop.com`). Returns
 * undefined if there are no extensions.
 */
function parseExtensions(text: string): Extensions | undefined {
  const inlineNames = [...text.matchAll(/^\s*subjectAltName\s*=\s*(?:critical,\s*)?([^@\n]*)$/gm)].flatMap(
    ([, names = '']) => names.split(','),
  )
  const sectionNames = [...text.matchAll(/^\s*(DNS|IP)(?:\.\d+)?\s*=\s*(\S+)/gm)].map(
    ([, kind, name]) => `${kind}:${name}`,
  )
  const names = [...inlineNames, ...sectionNames].map((name) =>
    name
      .trim()
      .replace(/^IP:/, 'IP Address:')
      .replace(/^DNS:\s*/, 'DNS:'),
  )
  const caFlag = /^\s*basicConstraints\s*=.*CA:(TRUE|FALSE)/im.exec(text)?.[1]
  if (names.length === 0 && caFlag === undefined) return undefined
  return { altNames: names, ...(caFlag === undefined ? {} : { isCA: /true/i.test(caFlag) }) }
}

const withExtensions = (extensions: Extensions | undefined): { readonly extensions?: Extensions } =>
  extensions === undefined ? {} : { extensions }

export function runReq(call: Call, options: OpensslOptions, args: readonly string[]): number {
  if (options.has('in'))
    return printCertificateOrRequest(call, options, 'Certificate Request', parseCertificateRequest)
  const config = options.has('config') ? readOptionFile(call, options, 'config') : ''
  const generatedKey = options.has('key') ? null : randomPem(() => call.system.random(), 'PRIVATE KEY')
  const key = generatedKey ?? readOptionFile(call, options, 'key')
  if (config === null || key === null) return 1
  const subject = parseDistinguishedName(
    options.has('subj') ? (options.get('subj') ?? '').split('/') : config.split('\n'),
  )
  if (subject.length === 0)
    return call.fail('interactive prompts are not supported here: give a subject, such as -subj "/CN=jane"')
  const addedExtensions = args.flatMap((arg, index) => (arg === '-addext' ? [args[index + 1] ?? ''] : []))
  const extensions = parseExtensions([config, ...addedExtensions].join('\n'))
  const isSelfSigned = options.has('x509')
  const keySaveExitCode =
    generatedKey === null ? 0 : writeOutput(call, options.get('keyout') ?? 'privkey.pem', generatedKey)
  const csr: CertificateRequest = {
    subject,
    publicKey: derivePublicKey(key),
    ...withExtensions(isSelfSigned ? { altNames: [], isCA: true, ...extensions } : extensions),
  }
  const text = isSelfSigned
    ? signCertificate(call, options, csr, subject, key)
    : encodeCertificateRequest(csr, deriveSignature(key))
  return keySaveExitCode || writeOutput(call, options.get('out'), text)
}

/** Parses a timestamp such as `20251231224000Z` to microseconds. */
const parseGeneralizedTime = (digits = ''): number | undefined =>
  parseTime(digits.replace(/^(....)(..)(..)(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z'))

function signCertificate(
  call: Call,
  options: OpensslOptions,
  csr: CertificateRequest,
  issuer: DistinguishedName,
  key: string,
): string {
  const { now } = call.system
  const serial = options.has('set_serial')
    ? Number(options.get('set_serial')).toString(16)
    : randomHex(call, 16)
  const notBefore = parseGeneralizedTime(options.get('not_before')) ?? now
  const notAfter =
    parseGeneralizedTime(options.get('not_after')) ??
    now + (Number(options.get('days') ?? DEFAULT_VALIDITY_DAYS) || 0) * DAY_MICROS
  const digits = serial.length % 2 === 1 ? `0${serial}` : serial
  return encodeCertificate({
    ...csr,
    issuer,
    serial: digits,
    notBefore,
    notAfter,
    signedBy: deriveSignature(key),
  })
}

export function runX509(call: Call, options: OpensslOptions): number {
  if (!options.has('req')) return printCertificateOrRequest(call, options, 'Certificate', parseCertificate)
  const csrPem = readOptionFile(call, options, 'in')
  const keyOption = ['CAkey', 'key'].find((name) => options.has(name)) ?? 'signkey'
  const key = readOptionFile(call, options, keyOption)
  const caPem = options.has('CA') ? readOptionFile(call, options, 'CA') : ''
  const extensionConfig = options.has('extfile') ? readOptionFile(call, options, 'extfile') : ''
  if (csrPem === null || key === null || caPem === null || extensionConfig === null) return 1
  const csr = parseCertificateRequest(csrPem)
  if (csr === undefined) return call.fail('Unable to load X509 request')
  // openssl copies the extensions of a request only with `-copy_extensions`.
  const { extensions, ...csrWithoutExtensions } = csr
  const issuedExtensions =
    parseExtensions(extensionConfig) ??
    (/^copy/.test(options.get('copy_extensions') ?? '') ? extensions : undefined)
  const issuer = parseCertificate(caPem)?.subject ?? csr.subject
  call.err += `Certificate request self-signature ok\nsubject=${formatDistinguishedName(csr.subject)}\n`
  if (options.has('CAcreateserial'))
    writeOutput(
      call,
      (options.get('CA') ?? '').replace(/\.\w+$/, '.srl'),
      `${randomHex(call, 40).toUpperCase()}\n`,
    )
  return writeOutput(
    call,
    options.get('out'),
    signCertificate(
      call,
      options,
      { ...csrWithoutExtensions, ...withExtensions(issuedExtensions) },
      issuer,
      key,
    ),
  )
}

const formatValidityTime = (at: number): string => strftime('%b %e %T %Y GMT', micros(at))

type CertificateOrRequest = CertificateRequest & Partial<Certificate>

const formatHexPairs = (digits: string): string => (digits.match(/../g) ?? []).join(':')

/** Decodes the Base64 data between the BEGIN and END lines. */
const decodePemBody = (pem: string): Uint8Array =>
  Uint8Array.from(decodeBytes(/-----BEGIN [^-]*-----([^-]*)-----END/.exec(pem)?.[1] ?? '') ?? [])

function printCertificateOrRequest(
  call: Call,
  options: OpensslOptions,
  title: string,
  parse: (text: string) => CertificateOrRequest | undefined,
): number {
  const text = readOptionFile(call, options, 'in')
  if (text === null) return 1
  const cert = parse(text)
  if (cert === undefined)
    return call.fail(`Could not read ${title.toLowerCase()} from ${options.get('in') ?? '<stdin>'}`)
  const { subject, issuer, serial, notBefore, notAfter, publicKey, extensions } = cert
  if (options.has('checkend') && notAfter !== undefined) {
    const willExpire = notAfter < call.system.now + Number(options.get('checkend')) * 1_000_000
    call.out += `Certificate will ${willExpire ? '' : 'not '}expire\n`
    return willExpire ? 1 : 0
  }
  if (options.has('text')) call.out += formatFullText(title, cert)
  if (options.has('serial') && serial !== undefined) call.out += `serial=${serial.toUpperCase()}\n`
  if (options.has('subject')) call.out += `subject=${formatDistinguishedName(subject)}\n`
  if (options.has('issuer') && issuer !== undefined) call.out += `issuer=${formatDistinguishedName(issuer)}\n`
  const shouldPrintDate = (option: string): boolean => options.has('dates') || options.has(option)
  if (shouldPrintDate('startdate') && notBefore !== undefined)
    call.out += `notBefore=${formatValidityTime(notBefore)}\n`
  if (shouldPrintDate('enddate') && notAfter !== undefined)
    call.out += `notAfter=${formatValidityTime(notAfter)}\n`
  if (options.has('ext') && extensions !== undefined)
    call.out += formatExtensions(extensions, 0, options.get('ext'))
  if (options.has('fingerprint')) {
    const [name, hash] = options.has('sha256') ? ['sha256', sha256] : ['SHA1', sha1]
    call.out += `${name} Fingerprint=${formatHexPairs(bytesToHex(hash(decodePemBody(text)))).toUpperCase()}\n`
  }
  if (options.has('modulus')) call.out += formatModulus(publicKey)
  if (options.has('pubkey')) call.out += toPem('PUBLIC KEY', publicKey)
  return options.has('noout') ? 0 : writeOutput(call, options.get('out'), text)
}

/**
 * Formats the RSA modulus, which users compare to check that a key matches a certificate. A DER public key
 * ends with the 257-byte modulus and the 5-byte exponent.
 */
export const formatModulus = (publicKey: readonly number[]): string =>
  `Modulus=${bytesToHex(Uint8Array.from(publicKey.slice(-262, -5))).toUpperCase()}\n`

function formatExtensions({ altNames, isCA }: Extensions, level: number, filter?: string): string {
  const indent = ' '.repeat(4 * level)
  const isSelected = (name: string): boolean => filter === undefined || filter.includes(name)
  let text = ''
  if (isCA !== undefined && isSelected('basicConstraints'))
    text += `${indent}X509v3 Basic Constraints: critical\n${indent}    CA:${isCA ? 'TRUE' : 'FALSE'}\n`
  if (altNames.length > 0 && isSelected('subjectAltName'))
    text += `${indent}X509v3 Subject Alternative Name: \n${indent}    ${altNames.join(', ')}\n`
  return text
}

/**
 * A serial number that fits in a signed 64-bit integer is printed in decimal, and a larger one as hex bytes.
 */
const formatSerial = (serial: string): string =>
  serial.length <= 16 && !/^[89a-f]/.test(serial.padStart(16, '0'))
    ? `        Serial Number: ${BigInt(`0x${serial}`)} (0x${serial.replace(/^0+(?=.)/, '')})\n`
    : `        Serial Number:\n            ${formatHexPairs(serial)}\n`

function formatFullText(
  title: string,
  { subject, issuer, serial, notBefore, notAfter, extensions }: CertificateOrRequest,
): string {
  const isCertificate = issuer !== undefined && notBefore !== undefined && notAfter !== undefined
  const issuerSection = isCertificate
    ? `${formatSerial(serial ?? '')}        Signature Algorithm: sha256WithRSAEncryption
        Issuer: ${formatDistinguishedName(issuer)}
        Validity
            Not Before: ${formatValidityTime(notBefore)}
            Not After : ${formatValidityTime(notAfter)}
`
    : ''
  const extensionLines = extensions === undefined ? '' : formatExtensions(extensions, isCertificate ? 3 : 4)
  const extensionsHeader = isCertificate
    ? '        X509v3 extensions:\n'
    : '        Attributes:\n            Requested Extensions:\n'
  return `${title}:
    Data:
        Version: ${isCertificate ? '3 (0x2)' : '1 (0x0)'}
${issuerSection}        Subject: ${formatDistinguishedName(subject)}
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
                Exponent: 65537 (0x10001)
${extensionLines === '' ? '' : extensionsHeader + extensionLines}    Signature Algorithm: sha256WithRSAEncryption
`
}

/**
 * Implements `openssl verify -CAfile ca.crt web.crt`. A simulated signature depends only on the signing key,
 * so it can be compared with the signature on the self-signed CA certificate.
 */
export function runVerify(call: Call, options: OpensslOptions, args: readonly string[]): number {
  const caCertificate = parseCertificate(
    readOptionFile(call, options, options.has('CAfile') ? 'CAfile' : 'trusted') ?? '',
  )
  const certificatePaths = args.filter(
    (arg, index) =>
      !arg.startsWith('-') && !/^-(?:CAfile|trusted|untrusted|CApath|purpose)$/.test(args[index - 1] ?? ''),
  )
  let exitCode = 0
  for (const path of certificatePaths) {
    const cert = parseCertificate(call.readFile(path) ?? '')
    if (cert === undefined) {
      exitCode = call.fail(`Could not open file or uri for loading certificate file from ${path}`, 2)
      continue
    }
    const isTrusted =
      caCertificate !== undefined &&
      cert.signedBy === caCertificate.signedBy &&
      formatDistinguishedName(cert.issuer) === formatDistinguishedName(caCertificate.subject)
    const isExpired = cert.notAfter < call.system.now
    if (isTrusted && !isExpired) {
      call.out += `${path}: OK\n`
      continue
    }
    const [code, cause] = isExpired
      ? [10, 'certificate has expired']
      : [20, 'unable to get local issuer certificate']
    call.err += `${formatDistinguishedName(cert.subject)}\nerror ${code} at 0 depth lookup: ${cause}\nerror ${path}: verification failed\n`
    exitCode = 2
  }
  return exitCode
}
