// Text filters: `tr`, `tee`, `uniq`, `split`, `envsubst` and `shuf`.
import { bytesToText, textToBytes } from '../../../encodings/byte-text.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import { tryFileOperation } from '../../program.ts'
import { interpretEscapes } from '../escapes.ts'
import { joinLines, linesOf, transformLines } from './lines.ts'
import { toShuffled } from './sort.ts'

const CLASSES: Readonly<Record<string, string>> = {
  lower: 'a-z',
  upper: 'A-Z',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: '0-9A-Za-z',
  space: '\t\n\v\f\r ',
  blank: '\t ',
  punct: '!-/:-@[-`{-~',
  xdigit: '0-9A-Fa-f',
  print: ' -~',
  graph: '!-~',
  cntrl: '\u0000-\u001f\u007f',
}

/**
 * Expands a `tr` set into its characters, in order.
 * @param length The length of the other set, to which `[x*]` pads this one.
 */
function expandCharacterSet(spec: string, length = 0): readonly string[] {
  const characters: string[] = []
  const text = [...spec]
  const readCharacter = (index: number): readonly [character: string, next: number] => {
    const character = text[index] ?? ''
    if (character !== '\\') return [character, index + 1]
    const [sequence = '\\'] = /^\\(?:[0-7]{1,3}|[\s\S])/.exec(text.slice(index, index + 4).join('')) ?? []
    const decoded = interpretEscapes(sequence, 'format')
    return [decoded === sequence ? sequence.slice(1) || '\\' : decoded, index + sequence.length]
  }
  for (let i = 0; i < text.length; ) {
    const rest = text.slice(i).join('')
    const [classToken, name] = /^\[:([a-z]+):\]/.exec(rest) ?? []
    const [repeatToken, character = '', count = ''] = /^\[(\\?[\s\S])\*(\d*)\]/.exec(rest) ?? []
    if (classToken !== undefined && name !== undefined) {
      characters.push(...expandCharacterSet(CLASSES[name] ?? ''))
      i += classToken.length
    } else if (repeatToken !== undefined) {
      const times = count === '' ? Math.max(0, length - characters.length) : Number(count)
      characters.push(...Array.from({ length: times }, () => interpretEscapes(character, 'format')))
      i += [...repeatToken].length
    } else {
      const [from, next] = readCharacter(i)
      if (text[next] === '-' && next + 1 < text.length) {
        const [to, after] = readCharacter(next + 1)
        for (let code = from.codePointAt(0) ?? 0; code <= (to.codePointAt(0) ?? 0); code++)
          characters.push(String.fromCodePoint(code))
        i = after
      } else {
        characters.push(from)
        i = next
      }
    }
  }
  return characters
}

const tr: Program = (call) => {
  const options = parseOptions(call.args, 'dscCt', {
    delete: 'd',
    'squeeze-repeats': 's',
    complement: 'c',
    'truncate-set1': 't',
  })
  if (options.error !== '') return call.usageError(options.error)
  const [from, to] = options.operands
  const isDeleting = options.has('d')
  const isSqueezing = options.has('s')
  if (from === undefined) return call.usageError('missing operand')
  if (to === undefined && !isDeleting && !isSqueezing) {
    call.err += `${call.name}: missing operand after ${call.quote(from)}\nTwo strings must be given when translating.\n`
    return call.suggestHelp()
  }
  const fullSet1 = expandCharacterSet(from)
  const set2 = expandCharacterSet(to ?? '', fullSet1.length)
  const set1 = options.has('t') ? fullSet1.slice(0, set2.length) : fullSet1
  const isComplement = options.has('c') || options.has('C')
  const indexByCharacter = new Map(set1.map((character, i) => [character, i] as const))
  const isInSet1 = (character: string): boolean => indexByCharacter.has(character) !== isComplement
  const last = set2.at(-1) ?? ''
  const isTranslating = to !== undefined && !isDeleting
  const squeezed = new Set(set2)
  const isSqueezed = (character: string): boolean =>
    isSqueezing && (to === undefined ? isInSet1(character) : squeezed.has(character))
  const parts: string[] = []
  let previous = ''
  for (const character of call.stdin) {
    if (isDeleting && isInSet1(character)) continue
    const index = isComplement ? set2.length : (indexByCharacter.get(character) ?? 0)
    const next = isTranslating && isInSet1(character) ? (set2[index] ?? last) : character
    if (next === previous && isSqueezed(next)) continue
    parts.push(next)
    previous = next
  }
  call.out = parts.join('')
  return 0
}

const uniq: Program = (call) => {
  const options = parseOptions(call.args, 'cduDif:s:w:z', {
    count: 'c',
    repeated: 'd',
    unique: 'u',
    'ignore-case': 'i',
    'skip-fields': 'f',
    'skip-chars': 's',
    'check-chars': 'w',
  })
  if (options.error !== '') return call.usageError(options.error)
  const comparisonKey = (line: string): string => {
    const fields = Number(options.get('f') ?? 0)
    const rest = line.replace(new RegExp(`^(?:[ \\t]*[^ \\t]+){0,${fields}}`), '')
    const start = Number(options.get('s') ?? 0)
    const text = rest.slice(start, start + Number(options.get('w') ?? Infinity))
    return options.has('i') ? text.toLowerCase() : text
  }
  const [name = '-', output] = options.operands
  const status = transformLines(call, [name], (lines) => {
    const groups: string[][] = []
    for (const line of lines) {
      const last = groups.at(-1)
      if (last?.[0] !== undefined && comparisonKey(last[0]) === comparisonKey(line)) last.push(line)
      else groups.push([line])
    }
    const printsUnique = !options.has('d') && !options.has('D')
    const printsRepeated = !options.has('u')
    return groups
      .filter(({ length }) => (length === 1 ? printsUnique : printsRepeated))
      .flatMap((group) => {
        if (options.has('D')) return group
        const [line = ''] = group
        return [options.has('c') ? `${String(group.length).padStart(7)} ${line}` : line]
      })
  })
  if (output === undefined) return status
  const text = call.out
  call.out = ''
  call.writeFile(output, text)
  return status
}

const tee: Program = (call) => {
  const options = parseOptions(call.args, 'aip', { append: 'a', 'ignore-interrupts': 'i' })
  const text = call.stdin
  let exitCode = 0
  call.out = text
  for (const name of options.operands) {
    const write = (): void =>
      call.writeFile(name === '-' ? '/dev/stdout' : name, text, { append: options.has('a') })
    exitCode = tryFileOperation(call, name, write) || exitCode
  }
  return exitCode
}

const split: Program = (call) => {
  const options = parseOptions(
    call.args,
    'l:b:n:da:C:x',
    {
      lines: 'l',
      bytes: 'b',
      number: 'n',
      'numeric-suffixes': 'd',
      'suffix-length': 'a',
      'additional-suffix': 'S',
    },
    'S:',
  )
  const [name = '-', prefix = 'x'] = options.operands
  const text = call.readFile(name)
  if (text === null) return 1
  const width = Number(options.get('a') ?? 2)
  const suffix = (index: number): string => {
    if (options.has('d')) return String(index).padStart(width, '0')
    let [rest, letters] = [index, '']
    for (let i = 0; i < width; i++) {
      letters = String.fromCharCode(97 + (rest % 26)) + letters
      rest = Math.floor(rest / 26)
    }
    return letters
  }
  const splitIntoPieces = (): readonly string[] => {
    const bytes = textToBytes(text)
    const cutAt = (size: number, count: number): readonly string[] =>
      Array.from({ length: count }, (_none, i) =>
        bytesToText(bytes.slice(i * size, i === count - 1 ? undefined : (i + 1) * size)),
      )
    if (options.has('n'))
      return cutAt(Math.floor(bytes.length / Number(options.get('n'))), Number(options.get('n')))
    const [, size = '0', unit = ''] = /^(\d+)([kKmM]?)/.exec(options.get('b') ?? '') ?? []
    const length = Number(size) * ({ k: 1024, m: 1_048_576 }[unit.toLowerCase()] ?? 1)
    if (length > 0) return cutAt(length, Math.ceil(bytes.length / length))
    const linesPerFile = Number(options.get('l') ?? 1000)
    const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? []
    return Array.from({ length: Math.ceil(lines.length / linesPerFile) }, (_none, i) =>
      lines.slice(i * linesPerFile, (i + 1) * linesPerFile).join(''),
    )
  }
  for (const [i, piece] of splitIntoPieces().entries())
    call.system.files.write(call.resolvePath(prefix + suffix(i) + (options.get('S') ?? '')), piece)
  return 0
}

/** Substitutes `$NAME` and `${NAME}`. If an argument lists variables, only those are substituted. */
const envsubst: Program = (call) => {
  const names = call.args.find((arg) => !arg.startsWith('-'))
  if (call.args.includes('-v') || call.args.includes('--variables')) {
    call.out = joinLines([...(names ?? '').matchAll(/\$\{?(\w+)/g)].map(([, name]) => name ?? ''))
    return 0
  }
  const allowedNames =
    names === undefined ? null : new Set([...names.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name))
  call.out = call.stdin.replace(
    /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
    (reference: string, braced?: string, bare?: string) => {
      const name = braced ?? bare ?? ''
      return allowedNames === null || allowedNames.has(name) ? (call.environment.get(name) ?? '') : reference
    },
  )
  return 0
}

const shuf: Program = (call) => {
  const options = parseOptions(call.args, 'ei:n:ro:z', { echo: 'e', 'input-range': 'i', 'head-count': 'n' })
  const [from = 0, to = -1] = (options.get('i') ?? '').split('-').map(Number)
  const readLines = (call: Call): readonly string[] => {
    if (options.has('i')) return Array.from({ length: to - from + 1 }, (_none, i) => String(from + i))
    return options.has('e')
      ? options.operands
      : call.readInputs(options.operands).flatMap((text) => linesOf(text ?? ''))
  }
  call.out = joinLines(
    toShuffled(readLines(call), () => call.system.random()).slice(0, Number(options.get('n') ?? Infinity)),
  )
  return 0
}

export const FILTER_PROGRAMS: Readonly<Record<string, Program>> = { tr, uniq, tee, split, envsubst, shuf }
