// Programs that print text or part of it: `echo`, `cat`, `head` and `tail`.
import { bytesToText, textToBytes } from '../../../encodings/byte-text.ts'
import type { Options } from '../../options.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import { interpretEscapes, stopsOutput } from '../escapes.ts'

const echo: Program = (call) => {
  let operands = call.args
  let options = ''
  // Dash's `echo` supports only `-n`, and always interprets escapes.
  const isDash = call.dialect === 'dash'
  while ((isDash ? /^-n$/ : /^-[neE]+$/).test(operands[0] ?? '')) {
    options += operands[0]
    operands = operands.slice(1)
  }
  const text = operands.join(' ')
  const interpretsEscapes = isDash || options.lastIndexOf('e') > options.lastIndexOf('E')
  const omitsNewline = options.includes('n') || (interpretsEscapes && stopsOutput(text))
  const outputText = interpretsEscapes ? interpretEscapes(text, isDash ? 'argument' : 'echo') : text
  call.out = `${outputText}${omitsNewline ? '' : '\n'}`
  return 0
}

/** Shows control characters as `^A` and non-ASCII bytes as `M-C`, like `cat -v`. */
const showNonPrinting = (text: string, escapesTabs: boolean): string =>
  [...textToBytes(text)]
    .map((byte) => {
      const low = byte & 127
      const isTab = byte === 9
      let notation = String.fromCharCode(low)
      if (low < 32 && (!isTab || escapesTabs)) notation = `^${String.fromCharCode(low + 64)}`
      else if (low === 127) notation = '^?'
      return byte < 128 ? notation : `M-${notation}`
    })
    .join('')

const cat: Program = (call) => {
  const options = parseOptions(call.args, 'nbsEvTAetu', {
    number: 'n',
    'number-nonblank': 'b',
    'squeeze-blank': 's',
    'show-ends': 'E',
    'show-tabs': 'T',
    'show-all': 'A',
    'show-nonprinting': 'v',
  })
  if (options.error !== '') return call.usageError(options.error)
  const hasAny = (letters: string): boolean => [...letters].some(options.has)
  if (!hasAny('nbsEvTAet')) {
    let exitCode = 0
    for (const name of options.operands.length === 0 ? ['-'] : options.operands) {
      const text = call.readFile(name)
      if (text === null) exitCode = 1
      else call.out = text
      if (options.operands.length > 1) call.flush()
    }
    return exitCode
  }
  const texts = call.readInputs(options.operands)
  const content = texts.map((text) => text ?? '').join('')
  const exitCode = texts.includes(null) ? 1 : 0
  const lines = content.split('\n')
  const last = lines.pop() ?? ''
  const outputLines = hasAny('s')
    ? lines.filter((line, i) => line !== '' || i === 0 || lines[i - 1] !== '')
    : lines
  let number = 0
  const formatLine = (line: string, end: string): string => {
    const isNumbered = hasAny('b') ? line !== '' : hasAny('n')
    const start = isNumbered ? `${String(++number).padStart(6)}\t` : ''
    const escapesTabs = hasAny('TAt')
    let text = line
    if (hasAny('vAet')) text = showNonPrinting(line, escapesTabs)
    else if (escapesTabs) text = line.replaceAll('\t', '^I')
    return start + text + (hasAny('EAe') && end !== '' ? '$' : '') + end
  }
  call.out =
    outputLines.map((line) => formatLine(line, '\n')).join('') + (last === '' ? '' : formatLine(last, ''))
  return exitCode
}

const UNITS: Readonly<Record<string, number>> = {
  b: 512,
  k: 1024,
  K: 1024,
  M: 1_048_576,
  G: 1_073_741_824,
  kB: 1000,
  MB: 1e6,
}

export function parseHeadTailOptions(rawArgs: readonly string[]): Options {
  // `-5` means `-n 5`, but not where it is the value of another option.
  const args = rawArgs.map((arg, i) =>
    /^-[nc]$/.test(rawArgs[i - 1] ?? '')
      ? arg
      : arg
          .replace(/^-(\d+)$/, '-n$1')
          .replace(/^\+(\d+)$/, '-n+$1')
          .replace(/^--follow=name$/, '-F')
          .replace(/^--follow=descriptor$/, '-f'),
  )
  return parseOptions(args, 'n:c:qvzfFs:r', {
    lines: 'n',
    bytes: 'c',
    quiet: 'q',
    silent: 'q',
    verbose: 'v',
    'zero-terminated': 'z',
    follow: 'f',
    'sleep-interval': 's',
    pid: 's',
    retry: 'r',
  })
}

/** Prints the selected part of each input, with a file name header if there are several. */
function runHeadOrTail(
  call: Call,
  select: (parts: readonly string[], count: number, sign: string) => readonly string[],
): number {
  const options = parseHeadTailOptions(call.args)
  if (options.error !== '') return call.usageError(options.error)
  const countArg = options.get('c') ?? options.get('n') ?? '10'
  const [, sign = '', digits, unit = ''] = /^([-+]?)(\d+)([bkKMG]B?)?$/.exec(countArg) ?? []
  if (digits === undefined)
    return call.fail(`invalid number of ${options.has('c') ? 'bytes' : 'lines'}: ${call.quote(countArg)}`)
  const count = Number(digits) * (UNITS[unit] ?? 1)
  const { operands } = options
  const showsHeaders = options.has('v') || (operands.length > 1 && !options.has('q'))
  const texts = call.readInputs(operands)
  for (const [i, text] of texts.entries()) {
    if (text === null) continue
    const name = operands[i] ?? '-'
    if (showsHeaders)
      call.out += `${call.out === '' ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`
    if (options.has('c')) {
      const bytes = [...textToBytes(text)].map((byte) => String.fromCharCode(byte))
      const selectedBytes = select(bytes, count, sign).map((character) => character.charCodeAt(0))
      call.out += bytesToText(Uint8Array.from(selectedBytes))
    } else {
      const lines = text.match(options.has('z') ? /[^\0]*\0|[^\0]+$/g : /[^\n]*\n|[^\n]+$/g) ?? []
      call.out += select(lines, count, sign).join('')
    }
  }
  return texts.includes(null) ? 1 : 0
}

const head: Program = (call) =>
  runHeadOrTail(call, (parts, count, sign) =>
    parts.slice(0, sign === '-' ? Math.max(0, parts.length - count) : count),
  )

/** `tail` without `-f`. */
export const tailOnce: Program = (call) =>
  runHeadOrTail(call, (parts, count, sign) =>
    parts.slice(sign === '+' ? Math.max(0, count - 1) : Math.max(0, parts.length - count)),
  )

export const OUTPUT_PROGRAMS: Readonly<Record<string, Program>> = { echo, cat, head, less: cat, more: cat }
