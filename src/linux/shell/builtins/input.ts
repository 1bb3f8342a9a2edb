// The `read` and `mapfile` builtins, which read lines from standard input or another file descriptor.
import type { Task } from '../../../simulator/task.ts'
import { parseOptions } from '../options.ts'
import type { ShellContext } from '../shell-context.ts'
import type { Input } from '../streams.ts'
import { isInput, OpenInput, streamAt } from '../streams.ts'
import { toIndexedArray } from '../words/arrays.ts'
import { splitFirstField } from '../words/fields.ts'
import { setReference } from '../words/references.ts'
import type { Builtins } from './builtin.ts'
import { failBuiltin, isValidIdentifier } from './builtin.ts'

/** Only the first character of `-d` counts, and an empty argument means NUL. */
const parseDelimiter = (argument = '\n'): string => argument.charAt(0) || '\0'

/** Returns null if the descriptor isn't open for reading. */
function findInput(shell: ShellContext, descriptor: string | undefined): Input | null {
  const stream = streamAt(shell.streams, Number(descriptor ?? 0))
  return stream !== undefined && isInput(stream) ? stream : null
}

/**
 * Reads the text for one `read` call. `isComplete` is false if EOF came before the delimiter or the length
 * limit.
 */
function* readRecord(
  input: Input,
  delimiter: string,
  maxLength: number,
  isRaw: boolean,
): Task<{ readonly text: string; readonly isComplete: boolean }> {
  let text = ''
  for (;;) {
    const part = yield* input.readUpTo(delimiter, maxLength - text.length)
    if (part === null) return { text, isComplete: false }
    const hasDelimiter = delimiter !== '' && part.endsWith(delimiter)
    const line = hasDelimiter ? part.slice(0, -delimiter.length) : part
    text += line
    if (text.length >= maxLength) return { text, isComplete: true }
    if (!hasDelimiter) return { text, isComplete: false }
    // A trailing backslash continues the line.
    if (isRaw || delimiter !== '\n' || !/(?:^|[^\\])(?:\\\\)*\\$/.test(line))
      return { text, isComplete: true }
    text = text.slice(0, -1)
  }
}

/** Precedes a backslash-escaped character, so that it isn't treated as a field separator. */
const ESCAPE_MARKER = '\u0001'

function* read(shell: ShellContext, args: readonly string[]): Task<number> {
  const options = parseOptions(args, 'rp:t:sn:N:d:a:u:ei:')
  const input = findInput(shell, options.get('u'))
  if (input === null)
    return yield* failBuiltin(
      shell,
      `read: ${options.get('u')}: invalid file descriptor: Bad file descriptor`,
    )
  const invalidName = options.operands.find((name) => !isValidIdentifier(name.replace(/\[.*/, '')))
  if (invalidName !== undefined)
    return yield* failBuiltin(shell, `read: \`${invalidName}': not a valid identifier`)
  if (input instanceof OpenInput) input.prompt = options.get('p') ?? ''
  const exactLength = options.get('N')
  const maxLength = Number(exactLength ?? options.get('n') ?? Infinity)
  const delimiter = exactLength === undefined ? parseDelimiter(options.get('d')) : ''
  const { text, isComplete } = yield* readRecord(input, delimiter, maxLength, options.has('r'))
  const status = isComplete ? 0 : 1
  const stripMarkers = (word: string): string => word.replaceAll(ESCAPE_MARKER, '')
  const markedText = options.has('r') ? text : text.replace(/\\([\s\S])/g, `${ESCAPE_MARKER}$1`)
  const [arrayName] = options.all('a')
  const names = options.operands
  if (names.length === 0 && arrayName === undefined) {
    yield* setReference(shell, 'REPLY', stripMarkers(markedText))
    return status
  }
  if (exactLength !== undefined) {
    yield* setReference(shell, names[0] ?? '', stripMarkers(markedText))
    return status
  }
  const { separators } = shell
  const isBlank = (character: string): boolean => /\s/.test(character) && separators.includes(character)
  let remaining = markedText
  while (remaining !== '' && isBlank(remaining.charAt(0))) remaining = remaining.slice(1)
  while (
    remaining !== '' &&
    isBlank(remaining.charAt(remaining.length - 1)) &&
    remaining.charAt(remaining.length - 2) !== ESCAPE_MARKER
  )
    remaining = remaining.slice(0, -1)
  if (arrayName !== undefined) {
    const words: string[] = []
    while (remaining !== '') {
      const first = splitEscapedField(remaining, separators)
      words.push(stripMarkers(first.word))
      remaining = first.remainder
    }
    shell.variables.set(arrayName, toIndexedArray(words))
    return status
  }
  for (const name of names.slice(0, -1)) {
    const first = splitEscapedField(remaining, separators)
    yield* setReference(shell, name, stripMarkers(first.word))
    remaining = first.remainder
  }
  // The last variable receives the rest of the line. If only one field remains, its trailing separator is
  // dropped.
  const last = splitEscapedField(remaining, separators)
  yield* setReference(shell, names.at(-1) ?? '', stripMarkers(last.remainder === '' ? last.word : remaining))
  return status
}

/** Splits off the first field, ignoring separators that follow `ESCAPE_MARKER`. */
function splitEscapedField(
  text: string,
  separators: string,
): { readonly word: string; readonly remainder: string } {
  let prefix = ''
  let rest = text
  for (;;) {
    const { word, remainder } = splitFirstField(rest, separators)
    if (!word.endsWith(ESCAPE_MARKER)) return { word: prefix + word, remainder }
    prefix += rest.slice(0, word.length + 1)
    rest = rest.slice(word.length + 1)
  }
}

function* mapfile(shell: ShellContext, args: readonly string[]): Task<number> {
  const options = parseOptions(args, 'tn:s:O:d:u:C:c:')
  const input = findInput(shell, options.get('u'))
  if (input === null)
    return yield* failBuiltin(shell, 'mapfile: invalid file descriptor: Bad file descriptor')
  const delimiter = parseDelimiter(options.get('d'))
  const skipCount = Number(options.get('s') ?? 0)
  const maxLines = Number(options.get('n') ?? 0) || Infinity
  const lines: string[] = []
  for (let i = 0; lines.length < maxLines; i++) {
    const line = yield* input.readUpTo(delimiter, Infinity)
    if (line === null || line === '') break
    if (i >= skipCount) lines.push(options.has('t') && line.endsWith(delimiter) ? line.slice(0, -1) : line)
  }
  const startIndex = Number(options.get('O') ?? 0)
  const name = options.operands[0] ?? 'MAPFILE'
  const existingElements = options.has('O')
    ? shell.elements(name).filter(([key]) => Number(key) < startIndex)
    : []
  shell.variables.set(name, [...existingElements, ...toIndexedArray(lines, startIndex)])
  return 0
}

export const INPUT_BUILTINS: Builtins = { read, mapfile, readarray: mapfile }
