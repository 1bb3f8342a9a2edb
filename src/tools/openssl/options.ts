// Helpers for openssl subcommands: parsing their single-dash long options, and reading and writing their
// files.
import { textToBytes } from '../../linux/encodings/byte-text.ts'
import type { DistinguishedName } from '../../linux/encodings/x509.ts'
import { toPem } from '../../linux/encodings/x509.ts'
import type { Call } from '../../linux/shell/program.ts'
import { tryFileOperation } from '../../linux/shell/program.ts'

const KEY_CHARACTERS = 1_200

export const randomText = (random: () => number, length: number): string =>
  Array.from({ length }, () => String.fromCharCode(32 + Math.floor(random() * 94))).join('')

export const randomHex = (call: Call, digits: number): string =>
  Array.from({ length: digits }, () => Math.floor(call.system.random() * 16).toString(16)).join('')

/** Generates a random PEM block of realistic length, for data that never has to be decoded. */
export const randomPem = (random: () => number, label: string): string =>
  toPem(label, [...textToBytes(randomText(random, KEY_CHARACTERS))])

/** Writes `text` to the file at `path`, or to stdout if `path` is undefined. Returns the exit code. */
export function writeOutput(call: Call, path: string | undefined, text: string): number {
  if (path !== undefined) return tryFileOperation(call, path, () => call.writeFile(path, text))
  call.out += text
  return 0
}

export type OpensslOptions = ReadonlyMap<string, string>

/** Maps each option name to the argument that follows it, whether or not the option takes a value. */
export const parseOpensslOptions = (args: readonly string[]): OpensslOptions =>
  new Map(
    args.flatMap((arg, i) =>
      arg.startsWith('-') ? [[arg.replace(/^--?/, ''), args[i + 1] ?? ''] as const] : [],
    ),
  )

/**
 * Reads the file that an option specifies, or stdin if the option is absent. Prints an error and returns null
 * if the file can't be read.
 */
export const readOptionFile = (call: Call, options: OpensslOptions, option: string): string | null =>
  call.readFile(options.get(option) ?? '-')

/**
 * Parses `key=value` pairs, which are either the parts of a subject such as `/CN=jane/O=dev` or the lines of
 * a config file.
 */
export const parseDistinguishedName = (parts: readonly string[]): DistinguishedName =>
  parts.flatMap((part) => {
    const [, rawAttribute = '', value = ''] = /^\s*(\w+)\s*=\s*(.*)$/.exec(part) ?? []
    const attribute = Object.hasOwn(LONG_NAMES, rawAttribute)
      ? (LONG_NAMES[rawAttribute] ?? '')
      : rawAttribute
    return value === '' || !/^(?:CN|O|OU|C|ST|L)$/.test(attribute)
      ? []
      : [[attribute, value.trimEnd()] as const]
  })

const LONG_NAMES: Readonly<Record<string, string>> = {
  commonName: 'CN',
  organizationName: 'O',
  organizationalUnitName: 'OU',
  countryName: 'C',
  stateOrProvinceName: 'ST',
  localityName: 'L',
}

export const formatDistinguishedName = (name: DistinguishedName): string =>
  name.map(([attribute, value]) => `${attribute} = ${value}`).join(', ')
