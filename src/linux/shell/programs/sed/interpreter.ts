// Runs a sed script. The whole input is loaded first, so that `$` and `N` can detect the last line.

import { countText } from '../../../../simulator/work-meter.ts'
import { enforceLengthLimit } from '../../limits.ts'
import type { Pattern } from '../../pattern.ts'
import { escapeLine } from './escape-line.ts'
import type { Address, Instruction, Substitution } from './script.ts'
import { CONTROL_ESCAPES, SedError } from './script.ts'

export interface Line {
  readonly text: string
  /** The file's name; `-` for standard input. */
  readonly file: string
  /** False for a last line without a line feed. */
  readonly isTerminated: boolean
}

/** The file access and options that the interpreter needs. */
export interface SedContext {
  /** Returns null if the file doesn't exist. */
  read(path: string): string | null
  write(path: string, text: string): void
  readonly isQuiet: boolean
  /** A line feed, or NUL with `-z`. */
  readonly separator: string
}

/** The maximum number of commands to execute, which stops infinite loops. */
const MAX_STEPS = 1_000_000
const DEFAULT_WRAP_WIDTH = 70

/**
 * How a cycle ends. `next` and `quit` print the pattern space unless `-n` is set, `deleted` doesn't, and
 * `restart` starts a new cycle without reading a line.
 */
type Flow = 'next' | 'restart' | 'deleted' | 'quit'

export class SedInterpreter {
  out = ''
  exitCode = 0
  private readonly script: readonly Instruction[]
  private readonly lines: readonly Line[]
  private readonly context: SedContext
  /** The index of the current line. */
  private lineIndex = -1
  private patternSpace = ''
  private holdSpace = ''
  private isTerminated = true
  /** True if the output so far lacks its final line feed. */
  private isMissingNewline = false
  private hasReplaced = false
  private steps = 0
  private lastPattern: Pattern | null = null
  /** Text queued by `a`, `r` and `R`, which is printed after the current line. */
  private appendQueue: string[] = []
  /** The last line number of each instruction's range, while that range is active. */
  private readonly activeRanges = new Map<Instruction, number>()
  private readonly readOffsets = new Map<string, number>()
  private readonly outputFiles = new Map<string, string>()

  constructor(script: readonly Instruction[], lines: readonly Line[], context: SedContext) {
    this.script = script
    this.lines = lines
    this.context = context
    for (const path of listOutputFiles(script)) this.outputFiles.set(path, '')
  }

  run(): void {
    let isRestarted = false
    while (isRestarted || this.readNextLine()) {
      const flow = this.runCycle()
      isRestarted = flow === 'restart'
      if (flow === 'next' || flow === 'quit') if (!this.context.isQuiet) this.print(this.patternSpace)
      this.flush()
      if (flow === 'quit' || this.hasQuit) break
    }
    for (const [path, text] of this.outputFiles) if (path !== '/dev/stdout') this.context.write(path, text)
  }

  private hasQuit = false

  /** Loads the next line into the pattern space. Returns false at EOF. */
  private readNextLine(): boolean {
    const line = this.lines[this.lineIndex + 1]
    if (line === undefined) return false
    this.lineIndex++
    this.patternSpace = line.text
    this.isTerminated = line.isTerminated
    return true
  }

  private print(text: string, isTerminated = this.isTerminated): void {
    const { separator } = this.context
    this.out = enforceLengthLimit(
      `${this.out}${this.isMissingNewline ? separator : ''}${text}${isTerminated ? separator : ''}`,
    )
    this.isMissingNewline = !isTerminated
  }

  /** Prints text without appending a separator. */
  private printRaw(text: string): void {
    if (text === '') return
    this.out = enforceLengthLimit(`${this.out}${this.isMissingNewline ? this.context.separator : ''}${text}`)
    this.isMissingNewline = false
  }

  private flush(): void {
    for (const text of this.appendQueue) this.printRaw(text)
    this.appendQueue = []
  }

  private runCycle(): Flow {
    this.hasReplaced = false
    for (let i = 0; i < this.script.length; ) {
      countText(this.patternSpace)
      if (++this.steps > MAX_STEPS) throw new SedError('the script takes too long')
      const instruction = this.script[i]
      if (instruction === undefined) break
      const applies = this.matchesRange(instruction) !== instruction.isNegated
      if (instruction.letter === '{') i = applies ? i + 1 : instruction.end
      else if (!applies) i++
      else {
        const result = this.execute(instruction)
        if (typeof result === 'string') return result
        i = result ?? i + 1
      }
    }
    return 'next'
  }

  /**
   * Returns a jump target, a `Flow` that ends the cycle, or undefined to continue with the next instruction.
   */
  private execute(instruction: Instruction): Flow | number | undefined {
    switch (instruction.letter) {
      case 's':
        this.substitute(instruction.substitution)
        return undefined
      case 'y':
        this.patternSpace = [...this.patternSpace]
          .map((letter) => instruction.letters.get(letter) ?? letter)
          .join('')
        return undefined
      case 'b':
        return instruction.target
      case 't':
      case 'T': {
        const isTaken = instruction.letter === 't' ? this.hasReplaced : !this.hasReplaced
        this.hasReplaced = false
        return isTaken ? instruction.target : undefined
      }
      case 'a':
        this.appendQueue.push(instruction.text)
        return undefined
      case 'i':
        this.printRaw(instruction.text)
        return undefined
      case 'c':
        // For a range, `c` prints its text once, on the range's last line.
        if (instruction.to === null || instruction.isNegated || !this.activeRanges.has(instruction))
          this.printRaw(instruction.text)
        return 'deleted'
      case 'r':
        this.appendQueue.push(this.context.read(instruction.text) ?? '')
        return undefined
      case 'R':
        this.appendQueue.push(this.readLineFrom(instruction.text))
        return undefined
      case 'w':
        this.writeLine(instruction.text, this.patternSpace)
        return undefined
      case 'W':
        this.writeLine(instruction.text, this.patternSpace.split('\n')[0] ?? '')
        return undefined
      case 'q':
        this.exitCode = instruction.number ?? 0
        return 'quit'
      case 'Q':
        this.exitCode = instruction.number ?? 0
        this.hasQuit = true
        return 'deleted'
      case 'l':
        this.printRaw(escapeLine(this.patternSpace, instruction.number ?? DEFAULT_WRAP_WIDTH))
        return undefined
      case '=':
        this.printRaw(`${this.lineIndex + 1}\n`)
        return undefined
      case 'F':
        this.printRaw(`${this.lines[this.lineIndex]?.file ?? '-'}\n`)
        return undefined
      case 'd':
        return 'deleted'
      case 'D': {
        const end = this.patternSpace.indexOf('\n')
        if (end < 0) return 'deleted'
        this.patternSpace = this.patternSpace.slice(end + 1)
        return 'restart'
      }
      case 'n':
        return this.advanceLine()
      case 'N':
        return this.appendNextLine()
      case '{':
        return undefined
      default:
        this.runBufferCommand(instruction.letter)
        return undefined
    }
  }

  private runBufferCommand(letter: 'g' | 'G' | 'h' | 'H' | 'p' | 'P' | 'x' | 'z'): void {
    const { patternSpace, holdSpace } = this
    if (letter === 'p') this.print(patternSpace)
    else if (letter === 'P') this.print(patternSpace.split('\n')[0] ?? '', true)
    else if (letter === 'g') this.patternSpace = holdSpace
    else if (letter === 'G') this.patternSpace = enforceLengthLimit(`${patternSpace}\n${holdSpace}`)
    else if (letter === 'h') this.holdSpace = patternSpace
    else if (letter === 'H') this.holdSpace = enforceLengthLimit(`${holdSpace}\n${patternSpace}`)
    else if (letter === 'z') this.patternSpace = ''
    else {
      this.patternSpace = holdSpace
      this.holdSpace = patternSpace
    }
  }

  /**
   * Implements `n`. If there is no next line, sed quits, after printing the current line unless `-n` is set.
   */
  private advanceLine(): Flow | undefined {
    if (this.lineIndex === this.lines.length - 1) return 'quit'
    if (!this.context.isQuiet) this.print(this.patternSpace)
    this.flush()
    this.readNextLine()
    return undefined
  }

  private appendNextLine(): Flow | undefined {
    if (this.lineIndex === this.lines.length - 1) return 'quit'
    const { patternSpace } = this
    this.flush()
    this.readNextLine()
    this.patternSpace = enforceLengthLimit(`${patternSpace}\n${this.patternSpace}`)
    return undefined
  }

  private readLineFrom(path: string): string {
    const offset = this.readOffsets.get(path) ?? 0
    const text = this.context.read(path) ?? ''
    const end = text.indexOf('\n', offset) + 1 || text.length
    this.readOffsets.set(path, end)
    const line = text.slice(offset, end)
    return line === '' || line.endsWith('\n') ? line : `${line}\n`
  }

  private writeLine(path: string, line: string): void {
    if (path === '/dev/stdout') this.print(line, true)
    else this.outputFiles.set(path, enforceLengthLimit(`${this.outputFiles.get(path) ?? ''}${line}\n`))
  }

  /**
   * True if the instruction's addresses select the current line. A `fitting` address is a regular expression.
   */
  private matchesRange(instruction: Instruction): boolean {
    const { from, to } = instruction
    if (from === null) return true
    const line = this.lineIndex + 1
    if (to === null) return this.matchesAddress(from)
    const end = this.activeRanges.get(instruction)
    if (end !== undefined) {
      const isLast =
        to.kind === 'fitting' || to.kind === 'last' || to.kind === 'step'
          ? this.matchesAddress(to)
          : line >= end
      if (isLast) this.activeRanges.delete(instruction)
      // If the range's end was skipped over, the current line is outside the range.
      return end === Infinity || line <= end
    }
    // Unlike `1,/re/`, the range `0,/re/` can end on the first line.
    const startsAtZero = from.kind === 'line' && from.number === 0
    if (!(startsAtZero ? line === 1 : this.matchesAddress(from))) return false
    const last = this.getRangeEnd(to, line)
    if (startsAtZero && this.matchesAddress(to)) return true
    if (last > line) this.activeRanges.set(instruction, last)
    return true
  }

  /**
   * Returns the number of a range's last line, or `Infinity` if each line has to be tested against `to`.
   * `more` is `addr,+N`, and `multiple` is `addr,~N`.
   */
  private getRangeEnd(to: Address, line: number): number {
    if (to.kind === 'line') return to.number
    if (to.kind === 'more') return line + to.lines
    if (to.kind !== 'multiple') return Infinity
    return to.of === 0 ? line : Math.ceil(line / to.of) * to.of
  }

  private matchesAddress(address: Address): boolean {
    const line = this.lineIndex + 1
    switch (address.kind) {
      case 'line':
        return line === address.number
      case 'last':
        return line === this.lines.length
      case 'step':
        return address.step === 0
          ? line === address.first
          : line >= address.first && (line - address.first) % address.step === 0
      case 'fitting':
        return this.resolvePattern(address.pattern).find(this.patternSpace) !== null
      default:
        return false
    }
  }

  /** An empty regular expression (null) reuses the most recently used one. */
  private resolvePattern(pattern: Pattern | null): Pattern {
    this.lastPattern = pattern ?? this.lastPattern
    if (this.lastPattern === null) throw new SedError('no previous regular expression')
    return this.lastPattern
  }

  private substitute({
    pattern: explicitPattern,
    replacement,
    isGlobal,
    nth,
    prints,
    file,
  }: Substitution): void {
    const pattern = this.resolvePattern(explicitPattern)
    const { patternSpace } = this
    let result = ''
    let from = 0
    let count = 0
    let hasChanged = false
    while (from <= patternSpace.length) {
      const match = pattern.find(patternSpace, from)
      if (match === null) break
      const matchText = patternSpace.slice(match.start, match.end)
      count++
      const shouldReplace = count >= nth
      const text = shouldReplace ? expandReplacement(replacement, [matchText, ...match.groups]) : matchText
      hasChanged ||= shouldReplace
      result = enforceLengthLimit(result + patternSpace.slice(from, match.start) + text)
      from = match.end
      if (match.end === match.start) result += patternSpace.charAt(from++)
      // Skip an empty match that directly follows this match.
      else if (from < patternSpace.length && pattern.find(patternSpace, from)?.end === from) {
        result += patternSpace.charAt(from++)
      }
      if (shouldReplace && !isGlobal) break
    }
    if (!hasChanged) return
    this.patternSpace = result + patternSpace.slice(from)
    this.hasReplaced = true
    if (prints) this.print(this.patternSpace)
    if (file !== undefined) this.writeLine(file, this.patternSpace)
  }
}

const listOutputFiles = (script: readonly Instruction[]): readonly string[] =>
  script.flatMap((instruction) => {
    if (instruction.letter === 'w' || instruction.letter === 'W') return [instruction.text]
    return instruction.letter === 's' && instruction.substitution.file !== undefined
      ? [instruction.substitution.file]
      : []
  })

/** Expands `&` and `\1`, and applies case conversions such as `\U` and `\l`. */
function expandReplacement(replacement: string, groups: readonly (string | undefined)[]): string {
  let [text, caseMode, nextCharCase] = ['', '', '']
  const add = (chunk: string): void => {
    if (chunk === '') return
    const converted = caseMode === 'U' ? chunk.toUpperCase() : caseMode === 'L' ? chunk.toLowerCase() : chunk
    const [first = '', ...rest] = converted
    text +=
      nextCharCase === ''
        ? converted
        : (nextCharCase === 'u' ? first.toUpperCase() : first.toLowerCase()) + rest.join('')
    nextCharCase = ''
  }
  for (let i = 0; i < replacement.length; i++) {
    const character = replacement.charAt(i)
    if (character === '&') add(groups[0] ?? '')
    else if (character !== '\\') add(character)
    else {
      const letter = replacement.charAt(++i)
      if (/\d/.test(letter)) add(groups[Number(letter)] ?? '')
      else if ('ULE'.includes(letter)) caseMode = letter
      else if ('ul'.includes(letter)) nextCharCase = letter
      else add(CONTROL_ESCAPES[letter] ?? letter)
    }
  }
  return text
}
