// The subset of `openssl` that the exercises need: keys, certificates, digests and random bytes. It is not
// cryptographically secure.
import { decodeBase64, encodeBase64, encodeBytes } from '../../linux/encodings/base64.ts'
import { derivePublicKey, toPem } from '../../linux/encodings/x509.ts'
import type { Call, Program } from '../../linux/shell/program.ts'
import { computeHexDigest } from '../../linux/shell/programs/text/checksums.ts'
import { formatModulus, runReq, runVerify, runX509 } from './certificates.ts'
import type { OpensslOptions } from './options.ts'
import {
  parseOpensslOptions,
  randomHex,
  randomPem,
  randomText,
  readOptionFile,
  writeOutput,
} from './options.ts'

/** Implements `openssl rsa` and `openssl pkey`, which check a private key or extract its public key. */
function runPkey(call: Call, options: OpensslOptions): number {
  const text = readOptionFile(call, options, 'in')
  if (text === null) return 1
  if (!/PRIVATE KEY-----/.test(text))
    return call.fail(`Could not read private key from ${options.get('in') ?? '<stdin>'}`)
  if (options.has('check')) call.out += call.args[0] === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n'
  if (options.has('modulus')) call.out += formatModulus(derivePublicKey(text))
  if (options.has('text')) call.out += 'Private-Key: (2048 bit, 2 primes)\n'
  if (options.has('noout')) return 0
  if (call.args[0] === 'rsa') call.err += 'writing RSA key\n'
  return writeOutput(
    call,
    options.get('out'),
    options.has('pubout') ? toPem('PUBLIC KEY', derivePublicKey(text)) : text,
  )
}

/** Implements `openssl dgst -sha256 FILE` and the short form `openssl sha256 FILE`. */
function runDgst(call: Call, args: readonly string[]): number {
  const algorithm = args.find((arg) => /^-?(?:sha\d+|md5)$/.test(arg))?.replace(/^-/, '') ?? 'sha256'
  const paths = args.filter((arg) => !/^-|^(?:sha\d+|md5)$/.test(arg))
  for (const name of paths.length === 0 ? ['-'] : paths) {
    const text = call.readFile(name)
    if (text === null) return 1
    const sum = computeHexDigest(algorithm, text)
    if (sum === undefined) return call.fail(`Unknown option or message digest: ${algorithm}`)
    const digestName = algorithm.toUpperCase().replace(/^SHA(?=\d{3})/, 'SHA2-')
    call.out += `${digestName}(${name === '-' ? 'stdin' : name})= ${sum}\n`
  }
  return 0
}

/** Implements `openssl enc`. Only Base64 encoding is supported, not encryption. */
function runEnc(call: Call, options: OpensslOptions): number {
  const text = readOptionFile(call, options, 'in')
  if (text === null) return 1
  if (!options.has('base64') && !options.has('a') && call.args[0] !== 'base64')
    return call.fail('encryption is not supported here; only -base64 is')
  if (options.has('d'))
    return writeOutput(call, options.get('out'), decodeBase64(text.replace(/\s/g, '')) ?? '')
  const encoded = encodeBase64(text)
  return writeOutput(
    call,
    options.get('out'),
    `${options.has('A') ? encoded : (encoded.match(/.{1,64}/g) ?? []).join('\n')}\n`,
  )
}

function runRand(call: Call, options: OpensslOptions, args: readonly string[]): number {
  const byteCount = Number(args.findLast((arg) => /^\d+$/.test(arg)) ?? 16)
  const text = options.has('hex')
    ? randomHex(call, 2 * byteCount)
    : encodeBytes(Array.from({ length: byteCount }, () => Math.floor(call.system.random() * 256)))
  return writeOutput(call, options.get('out'), `${text}\n`)
}

/** Implements `openssl passwd -6 secret` by printing a random string in the format of a password hash. */
function runPasswd(call: Call, args: readonly string[]): number {
  const algorithmId = args.find((arg) => /^-[156]$/.test(arg))?.slice(1) ?? '1'
  const randomField = (length: number): string =>
    encodeBase64(randomText(() => call.system.random(), length)).replace(/[+=]/g, '.')
  call.out += `$${algorithmId}$${randomField(12)}$${randomField(algorithmId === '6' ? 63 : 16)}\n`
  return 0
}

export const openssl: Program = (call) => {
  const [command = '', ...args] = call.args
  const options = parseOpensslOptions(args)
  switch (command) {
    case 'genrsa':
    case 'genpkey':
    case 'ecparam':
      return writeOutput(
        call,
        options.get('out'),
        randomPem(() => call.system.random(), 'PRIVATE KEY'),
      )
    case 'rsa':
    case 'pkey':
    case 'ec':
      return runPkey(call, options)
    case 'req':
      return runReq(call, options, args)
    case 'x509':
      return runX509(call, options)
    case 'verify':
      return runVerify(call, options, args)
    case 'rand':
      return runRand(call, options, args)
    case 'dgst':
    case 'sha256':
    case 'sha512':
    case 'sha1':
    case 'md5':
      return runDgst(call, command === 'dgst' ? args : call.args)
    case 'enc':
    case 'base64':
      return runEnc(call, options)
    case 'passwd':
      return runPasswd(call, args)
    case 'version':
      call.out = 'OpenSSL 3.0.13 30 Jan 2024 (Library: OpenSSL 3.0.13 30 Jan 2024)\n'
      return 0
    default:
      return call.fail(`Invalid command '${command}'; type "help" for a list.`)
  }
}
