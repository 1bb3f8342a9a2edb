// Programs that dump the bytes of their input: `od`, `xxd` and `hexdump`.
import { bytesToHex } from '@noble/hashes/utils.js'
import { bytesToText, textToBytes } from '../../../encodings/byte-text.ts'
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { linesOf } from './lines.ts'

const BYTES_PER_ROW = 16
/** The digits of the largest unsigned value, indexed by its size in bytes (1, 2 or 4). */
const DECIMAL_WIDTHS = [0, 3, 5, 0, 10]

const ESCAPES: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
}
const toPrintable = (byte: number): string => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')

/** Formats a value of `size` bytes for the `od` type `kind`. */
function formatUnit(kind: string, size: number, value: number): string {
  if (kind === 'c')
    return (
      ESCAPES[value] ??
      (value >= 32 && value < 127 ? String.fromCharCode(value) : value.toString(8).padStart(3, '0'))
    ).padStart(3)
  if (kind === 'x') return value.toString(16).padStart(size * 2, '0')
  if (kind === 'o') return value.toString(8).padStart(Math.ceil((size * 8) / 3), '0')
  return String(value).padStart(DECIMAL_WIDTHS[size] ?? 3)
}

const od: Program = (call) => {
  const options = parseOptions(call.args, 'A:t:N:j:w:vcxbdoa', {
    'address-radix': 'A',
    format: 't',
    'read-bytes': 'N',
    'skip-bytes': 'j',
  })
  // The `z` suffix of a type appends the printable characters to each row.
  const types = options.all('t').flatMap((spec) =>
    [...spec.matchAll(/([acdoux])(\d?)(z?)/g)].map(([, kind = 'o', size = '', z = '']) => ({
      kind: kind === 'a' ? 'c' : kind,
      size: kind === 'c' || kind === 'a' ? 1 : Number(size || 4),
      z,
    })),
  )
  const shorthandTypes = { c: ['c', 1], x: ['x', 2], b: ['o', 1], d: ['u', 2], o: ['o', 2] } as const
  for (const [letter, [kind, size]] of Object.entries(shorthandTypes))
    if (options.has(letter)) types.push({ kind, size, z: '' })
  if (types.length === 0) types.push({ kind: 'o', size: 2, z: '' })
  const texts = call.readInputs(options.operands)
  if (texts.includes(null)) return 1
  const skipBytes = Number(options.get('j') ?? 0)
  const bytes = textToBytes(texts.join(''))
    .slice(skipBytes)
    .slice(0, Number(options.get('N') ?? Infinity))
  const radix = options.get('A') ?? 'o'
  const formatAddress = (offset: number): string => {
    if (radix === 'n') return ''
    if (radix === 'x') return offset.toString(16).padStart(6, '0')
    if (radix === 'd') return String(offset).padStart(7, '0')
    return offset.toString(8).padStart(7, '0')
  }
  let previousRow = ''
  let isRepeating = false
  for (let offset = 0; offset < bytes.length; offset += BYTES_PER_ROW) {
    const row = bytes.slice(offset, offset + BYTES_PER_ROW)
    const key = row.join(' ')
    if (key === previousRow && row.length === BYTES_PER_ROW && !options.has('v')) {
      if (!isRepeating) call.out += '*\n'
      isRepeating = true
      continue
    }
    previousRow = key
    isRepeating = false
    for (const [i, { kind, size, z }] of types.entries()) {
      const units: string[] = []
      for (let unit = 0; unit < row.length; unit += size) {
        let value = 0
        for (let byte = size - 1; byte >= 0; byte--) value = value * 256 + (row[unit + byte] ?? 0)
        units.push(` ${formatUnit(kind, size, value)}`)
      }
      const text = units.join('')
      const fullRowWidth = (text.length / units.length) * (BYTES_PER_ROW / size)
      const end =
        z === '' ? '' : `${' '.repeat(fullRowWidth - text.length)}  >${[...row].map(toPrintable).join('')}<`
      call.out += `${i === 0 ? formatAddress(offset + skipBytes) : ' '.repeat(formatAddress(0).length)}${text}${end}\n`
    }
  }
  if (radix !== 'n') call.out += `${formatAddress(bytes.length + skipBytes)}\n`
  return 0
}

const xxd: Program = (call) => {
  const options = parseOptions(call.args, 'prl:c:s:ug:i', { plain: 'p', revert: 'r' })
  const [text = ''] = call.readInputs(options.operands)
  if (text === null) return 1
  if (options.has('r')) {
    const digits = options.has('p')
      ? text.replace(/\s/g, '')
      : linesOf(text)
          .map((line) => line.replace(/^[0-9a-f]+: /, '').split('  ')[0] ?? '')
          .join('')
          .replace(/\s/g, '')
    call.out = bytesToText(Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16)))
    return 0
  }
  const bytes = textToBytes(text)
    .slice(Number(options.get('s') ?? 0))
    .slice(0, Number(options.get('l') ?? Infinity))
  const isPlain = options.has('p')
  const columns = Math.trunc(Number(options.get('c') ?? (isPlain ? 30 : 16)))
  if (columns < 0) return call.fail('invalid number of columns (max. 256).')
  // `-c0` means a single line for a plain dump, and the default width otherwise.
  const width = columns || (isPlain ? bytes.length : 16)
  for (let offset = 0; offset < bytes.length; offset += width) {
    const row = bytes.slice(offset, offset + width)
    if (isPlain) call.out += `${bytesToHex(row)}\n`
    else {
      const pairs = (bytesToHex(row).match(/.{1,4}/g) ?? []).join(' ')
      call.out += `${offset.toString(16).padStart(8, '0')}: ${pairs.padEnd(Math.ceil(width / 2) * 5 - 1)}  ${[...row].map(toPrintable).join('')}\n`
    }
  }
  return 0
}

/** Supports `hexdump -C`. Any other invocation prints 16-bit words, like `od -x`. */
const hexdump: Program = (call) => {
  const options = parseOptions(call.args, 'Cvn:s:x')
  const [text = ''] = call.readInputs(options.operands)
  if (text === null) return 1
  const bytes = textToBytes(text).slice(0, Number(options.get('n') ?? Infinity))
  const width = options.has('C') ? 8 : 7
  for (let offset = 0; offset < bytes.length; offset += BYTES_PER_ROW) {
    const row = bytes.slice(offset, offset + BYTES_PER_ROW)
    const address = offset.toString(16).padStart(width, '0')
    if (options.has('C')) {
      const pairs = [...row]
        .map((byte, i) => (i === 8 ? ' ' : '') + byte.toString(16).padStart(2, '0'))
        .join(' ')
      call.out += `${address}  ${pairs.padEnd(48)}  |${[...row].map(toPrintable).join('')}|\n`
    } else {
      const words = Array.from({ length: Math.ceil(row.length / 2) }, (_none, i) =>
        (((row[2 * i + 1] ?? 0) << 8) | (row[2 * i] ?? 0)).toString(16).padStart(4, '0'),
      )
      call.out += `${address} ${words.join(' ')}\n`
    }
  }
  if (bytes.length > 0) call.out += `${bytes.length.toString(16).padStart(width, '0')}\n`
  return 0
}

export const BYTE_DUMP_PROGRAMS: Readonly<Record<string, Program>> = { od, xxd, hexdump, hd: hexdump }
