// `grep`, `egrep` and `fgrep`.
import { textToBytes } from '../../encodings/byte-text.ts'
import type { Options } from '../options.ts'
import { parseOptions } from '../options.ts'
import type { Match, Pattern } from '../pattern.ts'
import { compileGlob, compileRegex, escapeRegex, PatternError } from '../pattern.ts'
import type { Call, Program } from '../program.ts'
import { linesOf } from './text/lines.ts'

/** Options that have no short form map to placeholder keys: `~` and the digits. */
const LONG_OPTIONS = {
  'ignore-case': 'i',
  'invert-match': 'v',
  count: 'c',
  'line-number': 'n',
  quiet: 'q',
  silent: 'q',
  recursive: 'r',
  'dereference-recursive': 'R',
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'basic-regexp': 'G',
  'perl-regexp': 'P',
  'only-matching': 'o',
  'word-regexp': 'w',
  'line-regexp': 'x',
  'files-with-matches': 'l',
  'files-without-match': 'L',
  'after-context': 'A',
  'before-context': 'B',
  context: 'C',
  'max-count': 'm',
  'no-messages': 's',
  'no-filename': 'h',
  'with-filename': 'H',
  text: 'a',
  regexp: 'e',
  file: 'f',
  'byte-offset': 'b',
  'null-data': 'z',
  null: 'Z',
  'line-buffered': 'u',
  color: '~',
  colour: '~',
  include: '1',
  exclude: '2',
  'exclude-dir': '3',
  'no-group-separator': '4',
  'group-separator': '5',
  'binary-files': '6',
}

/** Returns the leftmost match of any pattern in a line, honoring `-w` and `-x`, or null if there is none. */
type Finder = (line: string, from: number) => Match | null

const isWordCharacter = (character: string): boolean => /\w/.test(character)

function createFinder(call: Call, options: Options, sources: readonly string[]): Finder {
  const isFixed = call.name === 'fgrep' || options.has('F')
  const isExtended = isFixed || call.name === 'egrep' || options.has('E')
  const ignoresCase = options.has('i') || options.has('y')
  const patternOptions = {
    extended: isExtended,
    ignoresCase,
    ...(options.has('P') ? { dialect: 'perl' as const } : {}),
  }
  const patterns = sources
    .flatMap((text) => text.split('\n'))
    .map((text) => compileRegex(isFixed ? escapeRegex(text) : text, patternOptions))
  const satisfiesWordBoundary = (line: string, { start, end }: Match): boolean =>
    !options.has('w') || !(isWordCharacter(line.charAt(start - 1)) || isWordCharacter(line.charAt(end)))
  const findFirst = (pattern: Pattern, line: string, from: number): Match | null => {
    if (options.has('x'))
      return from === 0 && pattern.matchesFully(line) ? { start: 0, end: line.length, groups: [] } : null
    let match = pattern.find(line, from)
    while (match !== null && !satisfiesWordBoundary(line, match)) match = pattern.find(line, match.start + 1)
    return match
  }
  return (line, from) =>
    patterns.reduce<Match | null>((best, pattern) => {
      const match = findFirst(pattern, line, from)
      if (match === null || best === null) return match ?? best
      const isBetter = match.start < best.start || (match.start === best.start && match.end > best.end)
      return isBetter ? match : best
    }, null)
}

/** Lists the files under a path, applying `--include`, `--exclude` and `--exclude-dir`. */
function listFilesRecursively(
  call: Call,
  path: string,
  options: Options,
  isOperand = true,
): readonly string[] {
  const matchesGlobOption = (letter: string, name: string): boolean =>
    options.all(letter).some((glob) => compileGlob(glob).matchesFully(name))
  const name = path.slice(path.lastIndexOf('/') + 1)
  if (call.find(path)?.kind !== 'directory') {
    if (isOperand) return [path]
    const isIncluded = !options.has(LONG_OPTIONS.include) || matchesGlobOption(LONG_OPTIONS.include, name)
    const isExcluded = !isIncluded || matchesGlobOption(LONG_OPTIONS.exclude, name)
    return isExcluded ? [] : [path]
  }
  if (!isOperand && matchesGlobOption(LONG_OPTIONS['exclude-dir'], name)) return []
  return call.system.files
    .list(call.resolvePath(path))
    .flatMap((child) =>
      listFilesRecursively(call, path.endsWith('/') ? path + child : `${path}/${child}`, options, false),
    )
}

/** Transforms a file's contents before the search, for example to decompress them for `zgrep`. */
type Decoder = (text: string) => string

export const createGrep =
  (decode: Decoder): Program =>
  (call) => {
    // `-5` means `-C5`, unless it is the value of another option.
    const args = call.args.map((arg, i) =>
      /^-[ABCmef]$/.test(call.args[i - 1] ?? '') ? arg : arg.replace(/^-(\d+)$/, '-C$1'),
    )
    const options = parseOptions(
      args,
      'ivcnqrRlLoEFGPwxhHsyabzZuUIe:f:A:B:C:m:',
      LONG_OPTIONS,
      '~::1:2:3:45:6:',
    )
    if (options.error !== '') {
      call.err += `${call.name}: ${options.error}\n`
      return usage(call)
    }
    const invalidContext = [options.get('A'), options.get('B'), options.get('C')].find((count) =>
      /\D/.test(count ?? ''),
    )
    if (invalidContext !== undefined)
      return call.fail(`${invalidContext}: invalid context length argument`, 2)
    const patternFiles = options.all('f').map((name) => call.readFile(name))
    if (patternFiles.includes(null)) return 2
    const optionPatterns = [...options.all('e'), ...patternFiles.flatMap((text) => linesOf(text ?? ''))]
    const hasPattern = options.has('e') || options.has('f')
    const [patternArg, ...others] = options.operands
    if (!hasPattern && patternArg === undefined) return usage(call)
    const names = hasPattern ? options.operands : others
    let finder: Finder
    try {
      finder = createFinder(call, options, hasPattern ? optionPatterns : [patternArg ?? ''])
    } catch (error) {
      if (!(error instanceof PatternError)) throw error
      return call.fail(error.message.replace(/^Unmatched \[.*/, 'Invalid regular expression'), 2)
    }
    const isRecursive = options.has('r') || options.has('R')
    let files = names
    if (isRecursive && names.length === 0)
      files = listFilesRecursively(call, '.', options).map((name) => name.slice('./'.length))
    else if (isRecursive) files = names.flatMap((name) => listFilesRecursively(call, name, options))
    const showsFileName = options.has('H') || ((files.length > 1 || isRecursive) && !options.has('h'))
    let [hasMatch, hasReadError] = [false, false]
    for (const name of files.length === 0 && !isRecursive ? ['-'] : files) {
      const text = readFile(call, name, options, decode)
      if (text === null) hasReadError = true
      else if (new FileSearch(call, options, finder, name, showsFileName).run(text)) hasMatch = true
      if (hasMatch && options.has('q')) return 0
    }
    if (hasReadError) return 2
    return hasMatch ? 0 : 1
  }

export const grep = createGrep((text) => text)

function usage(call: Call): number {
  if (call.isBusybox) return call.fail('missing pattern', 2)
  call.err += `Usage: ${call.name} [OPTION]... PATTERNS [FILE]...\n`
  return call.suggestHelp(2)
}

/** Returns null if the file can't be read. The error is printed unless `-s` is set. */
function readFile(call: Call, name: string, options: Options, decode: Decoder): string | null {
  const previousStderr = call.err
  const text = call.readFile(name)
  if (text === null && options.has('s')) call.err = previousStderr
  return text === null ? null : decode(text)
}

/** SGR color codes for a match, a file name, a line number and a separator (`sign`). */
const COLORS = { match: '01;31', name: '35', number: '32', sign: '36' } as const

class FileSearch {
  private readonly call: Call
  private readonly options: Options
  private readonly find: Finder
  private readonly name: string
  private readonly showsFileName: boolean
  private readonly usesColor: boolean

  constructor(call: Call, options: Options, find: Finder, name: string, showsFileName: boolean) {
    this.call = call
    this.options = options
    this.find = find
    this.name = name === '-' && !call.isBusybox ? '(standard input)' : name
    this.showsFileName = showsFileName
    this.usesColor = options.get(LONG_OPTIONS.color) === 'always'
  }

  /** Searches the text and prints the results. Returns true if any line was selected. */
  run(text: string): boolean {
    const { call, options } = this
    const lineTerminator = options.has('z') ? '\0' : '\n'
    const lines = linesOf(text, lineTerminator)
    const maxCount = Number(options.get('m') ?? Infinity)
    let count = 0
    const selectedLines: boolean[] = []
    for (const line of lines) {
      if (count >= maxCount) break
      const isSelected = (this.find(line, 0) !== null) !== options.has('v')
      selectedLines.push(isSelected)
      if (isSelected) count++
      if (isSelected && options.has('q')) return true
    }
    if (options.has('q')) return false
    if (options.has('l') || options.has('L')) {
      const isListed = options.has('l') ? count > 0 : count === 0
      if (isListed) call.out += this.name + (options.has('Z') ? '\0' : '\n')
      return count > 0
    }
    if (options.has('c')) call.out += `${this.formatPrefix(':', '', 0, true)}${count}\n`
    else if (count > 0 && text.includes('\0') && !options.has('a') && !options.has('z'))
      call.err += `${call.name}: ${this.name}: binary file matches\n`
    else this.printLines(lines, selectedLines, lineTerminator)
    return count > 0
  }

  private colorize(text: string, color: keyof typeof COLORS): string {
    return this.usesColor && text !== '' ? `\u001b[${COLORS[color]}m\u001b[K${text}\u001b[m\u001b[K` : text
  }

  /** Formats the prefix of an output line: the file name, line number and byte offset, as enabled. */
  private formatPrefix(
    separatorCharacter: string,
    lineNumber: string,
    offset: number,
    isCount = false,
  ): string {
    const { options } = this
    const separator = this.colorize(separatorCharacter, 'sign')
    const name = this.showsFileName
      ? this.colorize(this.name, 'name') + (options.has('Z') ? '\0' : separator)
      : ''
    if (isCount) return name
    const line = options.has('n') ? this.colorize(lineNumber, 'number') + separator : ''
    return name + line + (options.has('b') ? this.colorize(String(offset), 'number') + separator : '')
  }

  private printLines(
    lines: readonly string[],
    selectedLines: readonly boolean[],
    lineTerminator: string,
  ): void {
    const { call, options } = this
    const after = Number(options.get('A') ?? options.get('C') ?? 0)
    const before = Number(options.get('B') ?? options.get('C') ?? 0)
    const hasContext = options.has('A') || options.has('B') || options.has('C')
    const separator = options.has(LONG_OPTIONS['no-group-separator'])
      ? null
      : (options.get(LONG_OPTIONS['group-separator']) ?? '--')
    let lastPrintedIndex = -1
    let offset = 0
    const parts: string[] = []
    for (const [index, line] of lines.entries()) {
      const isInContext = selectedLines.slice(Math.max(0, index - after), index + before + 1).includes(true)
      if (isInContext) {
        const followsGap = lastPrintedIndex >= 0 && index > lastPrintedIndex + 1
        if (hasContext && separator !== null && followsGap && !options.has('o'))
          parts.push(`${this.colorize(separator, 'sign')}\n`)
        lastPrintedIndex = index
        const isSelected = selectedLines[index] === true
        const prefix = this.formatPrefix(isSelected ? ':' : '-', String(index + 1), offset)
        if (options.has('o'))
          parts.push(isSelected && !options.has('v') ? this.formatOnlyMatching(line, index + 1, offset) : '')
        else
          parts.push(
            prefix +
              (this.usesColor && isSelected && !options.has('v') ? this.highlightMatches(line) : line) +
              lineTerminator,
          )
      }
      if (options.has('b')) offset += textToBytes(line).length + 1
    }
    call.out += parts.join('')
  }

  private *matches(line: string): Generator<Match> {
    for (let from = 0; from <= line.length; ) {
      const match = this.find(line, from)
      if (match === null) return
      if (match.end > match.start) yield match
      from = Math.max(match.end, match.start + 1)
    }
  }

  private formatOnlyMatching(line: string, lineNumber: number, offset: number): string {
    let text = ''
    for (const { start, end } of this.matches(line)) {
      const prefix = this.formatPrefix(
        ':',
        String(lineNumber),
        offset + textToBytes(line.slice(0, start)).length,
      )
      text += `${prefix}${this.colorize(line.slice(start, end), 'match')}\n`
    }
    return text
  }

  private highlightMatches(line: string): string {
    let [text, from] = ['', 0]
    for (const { start, end } of this.matches(line)) {
      text += line.slice(from, start) + this.colorize(line.slice(start, end), 'match')
      from = end
    }
    return text + line.slice(from)
  }
}
