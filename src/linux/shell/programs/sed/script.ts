// Parses sed scripts: all addresses and commands of GNU sed except `e`.

import { ShellError } from '../../control-flow.ts'
import type { Pattern } from '../../pattern.ts'
import { compileRegex } from '../../pattern.ts'

export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  /** A regular expression address. A null `pattern` reuses the most recently used one. */
  | { readonly kind: 'fitting'; readonly pattern: Pattern | null }
  /** `first~step` */
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `addr,+N` */
  | { readonly kind: 'more'; readonly lines: number }
  /** `addr,~N` */
  | { readonly kind: 'multiple'; readonly of: number }

interface AddressRange {
  readonly from: Address | null
  readonly to: Address | null
  readonly isNegated: boolean
}

export interface Substitution {
  readonly pattern: Pattern | null
  readonly replacement: string
  readonly isGlobal: boolean
  readonly nth: number
  readonly prints: boolean
  /** The output file of the `w` flag, if any. */
  readonly file?: string
}

export type Instruction = AddressRange &
  (
    | { readonly letter: 's'; readonly substitution: Substitution }
    | { readonly letter: 'y'; readonly from: Address | null; readonly letters: ReadonlyMap<string, string> }
    /** `end` is the index of the instruction after the closing brace. */
    | { readonly letter: '{'; readonly end: number }
    /** `target` is the index of the instruction to jump to. Without a label, it is the end of the script. */
    | { readonly letter: 'b' | 't' | 'T'; readonly target: number }
    | { readonly letter: 'a' | 'i' | 'c' | 'r' | 'R' | 'w' | 'W'; readonly text: string }
    | { readonly letter: 'q' | 'Q' | 'l'; readonly number: number | undefined }
    | { readonly letter: '=' | 'd' | 'D' | 'F' | 'g' | 'G' | 'h' | 'H' | 'n' | 'N' | 'p' | 'P' | 'x' | 'z' }
  )

export class SedError extends ShellError {
  /** GNU's exit code. */
  readonly exitCode: number

  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}

/** Letters that mean a control character after a backslash. */
export const CONTROL_ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  f: '\f',
  v: '\v',
  a: '\u0007',
}

/** An instruction whose label hasn't been resolved yet. */
type PendingInstruction = { instruction: Instruction; label?: string }

export class SedParser {
  private offset = 0
  private readonly script: string
  private readonly isExtended: boolean
  private readonly labels = new Map<string, number>()

  constructor(script: string, isExtended: boolean) {
    this.script = script
    this.isExtended = isExtended
  }

  /** The number of characters that have been read. */
  get position(): number {
    return this.offset
  }

  parse(): readonly Instruction[] {
    const instructions: PendingInstruction[] = []
    const openBlocks: number[] = []
    for (;;) {
      this.skip(/[\s;]/)
      if (this.offset >= this.script.length) break
      const range = this.parseRange()
      const letter = this.script.charAt(this.offset)
      if (letter === '') throw new SedError('missing command')
      this.offset++
      if (letter === '#') this.skip(/[^\n]/)
      else if (letter === ':') this.labels.set(this.readWhile(/[^\s;]/), instructions.length)
      else if (letter === '}') {
        const open = openBlocks.pop()
        const group = open === undefined ? undefined : instructions[open]
        if (group?.instruction.letter !== '{') throw new SedError("unexpected `}'")
        group.instruction = { ...group.instruction, end: instructions.length }
        this.expectCommandEnd()
      } else if (letter === '{') {
        openBlocks.push(instructions.length)
        instructions.push({ instruction: { ...range, letter, end: 0 } })
      } else if ('btT'.includes(letter)) {
        this.skip(/[ \t]/)
        const label = this.readWhile(/[^\s;}]/)
        instructions.push({ instruction: { ...range, letter: letter as 'b', target: 0 }, label })
      } else if (letter === 'v') this.skip(/[^\n;]/)
      else instructions.push({ instruction: { ...range, ...this.parseInstruction(letter) } as Instruction })
    }
    if (openBlocks.length > 0) {
      // The error message reports this offset, which is 0 in GNU sed.
      this.offset = 0
      throw new SedError("unmatched `{'")
    }
    return instructions.map(({ instruction, label }) => {
      if (label === undefined) return instruction
      const target = label === '' ? instructions.length : this.labels.get(label)
      if (target === undefined) throw new SedError(`can't find label for jump to \`${label}'`, 4)
      return { ...instruction, target } as Instruction
    })
  }

  private skip(characterClass: RegExp): void {
    while (this.offset < this.script.length && characterClass.test(this.script.charAt(this.offset)))
      this.offset++
  }

  private readWhile(characterClass: RegExp): string {
    const start = this.offset
    this.skip(characterClass)
    return this.script.slice(start, this.offset)
  }

  private parseNumber(): number | undefined {
    const digits = this.readWhile(/\d/)
    return digits === '' ? undefined : Number(digits)
  }

  private parseRange(): AddressRange {
    const from = this.parseAddress()
    this.skip(/\s/)
    let to: Address | null = null
    if (this.script.charAt(this.offset) === ',') {
      this.offset++
      this.skip(/\s/)
      to = this.parseEndAddress()
      if (to === null) throw new SedError("unexpected `,'")
    }
    this.skip(/\s/)
    const isNegated = this.script.charAt(this.offset) === '!'
    if (isNegated) this.skip(/[!\s]/)
    return { from, to, isNegated }
  }

  private parseEndAddress(): Address | null {
    const sign = this.script.charAt(this.offset)
    if (sign !== '+' && sign !== '~') return this.parseAddress()
    this.offset++
    const number = this.parseNumber() ?? 0
    return sign === '+' ? { kind: 'more', lines: number } : { kind: 'multiple', of: number }
  }

  private parseAddress(): Address | null {
    const number = this.parseNumber()
    if (number !== undefined) {
      if (this.script.charAt(this.offset) !== '~') return { kind: 'line', number }
      this.offset++
      return { kind: 'step', first: number, step: this.parseNumber() ?? 0 }
    }
    const character = this.script.charAt(this.offset)
    if (character !== '$' && character !== '/' && character !== '\\') return null
    this.offset++
    if (character === '$') return { kind: 'last' }
    const delimiter = character === '/' ? '/' : this.script.charAt(this.offset++)
    const text = this.readUntil(delimiter, true)
    if (text === null) throw new SedError('unterminated address regex')
    return { kind: 'fitting', pattern: this.compilePattern(text, this.readWhile(/[IM]/)) }
  }

  private compilePattern(text: string, flags: string): Pattern | null {
    if (text === '') return null
    return compileRegex(text, {
      extended: this.isExtended,
      dialect: 'sed',
      ignoresCase: /i/i.test(flags),
      isMultiline: /m/i.test(flags),
    })
  }

  /**
   * Reads up to a delimiter, ignoring one that is escaped or in a bracket expression. Returns null if the
   * delimiter is missing.
   */
  private readUntil(delimiter: string, isPattern: boolean): string | null {
    let text = ''
    while (this.offset < this.script.length) {
      const character = this.script.charAt(this.offset++)
      if (character === delimiter) return text
      const [bracket] =
        isPattern && character === '['
          ? (/^\^?\]?(?:\[:\w+:\]|[^\]])*\]/.exec(this.script.slice(this.offset)) ?? [])
          : []
      if (bracket !== undefined) {
        text += character + bracket
        this.offset += bracket.length
      } else if (character === '\\') {
        const next = this.script.charAt(this.offset++)
        text += next === delimiter ? next : `\\${next}`
      } else text += character
    }
    return null
  }

  private parseInstruction(letter: string): Partial<Instruction> {
    if (letter === 's') return { letter, substitution: this.parseSubstitution() }
    if (letter === 'y') return this.parseTransliteration()
    if ('aic'.includes(letter)) return { letter: letter as 'a', text: this.parseText() }
    if ('rRwW'.includes(letter)) {
      this.skip(/[ \t]/)
      const text = this.readWhile(/[^\n]/)
      if (text === '') throw new SedError('missing filename in r/R/w/W commands')
      return { letter: letter as 'r', text }
    }
    if ('qQl'.includes(letter)) {
      this.skip(/[ \t]/)
      const number = this.parseNumber()
      this.expectCommandEnd()
      return { letter: letter as 'q', number }
    }
    if (!'=dDFgGhHnNpPxz'.includes(letter)) throw new SedError(`unknown command: \`${letter}'`)
    this.expectCommandEnd()
    return { letter: letter as 'd' }
  }

  /** A command must be followed by `}`, a semicolon, a comment or the end of the line. */
  private expectCommandEnd(): void {
    this.skip(/[ \t]/)
    if (/^[^;}\n#]/.test(this.script.slice(this.offset, this.offset + 1))) {
      this.offset++
      throw new SedError('extra characters after command')
    }
  }

  /**
   * Parses the text of `a`, `i` or `c`, which is on the same line or, after a backslash, on the following
   * lines.
   */
  private parseText(): string {
    this.skip(/[ \t]/)
    if (this.script.charAt(this.offset) === '\\') {
      this.offset++
      const blanks = this.readWhile(/[ \t]/)
      // `a\  text` keeps the blanks.
      if (this.script.charAt(this.offset) === '\n') this.offset++
      else this.offset -= blanks.length
    }
    if (this.offset >= this.script.length) throw new SedError("expected \\ after `a', `c' or `i'")
    let text = ''
    for (; this.offset < this.script.length; this.offset++) {
      const character = this.script.charAt(this.offset)
      if (character === '\n') break
      const escaped = character === '\\' ? this.script.charAt(++this.offset) : ''
      text += escaped === '' ? character : (CONTROL_ESCAPES[escaped] ?? escaped)
    }
    return `${text}\n`
  }

  private parseSubstitution(): Substitution {
    const delimiter = this.script.charAt(this.offset++)
    const patternSource = this.readUntil(delimiter, true)
    const replacement = patternSource === null ? null : this.readUntil(delimiter, false)
    if (patternSource === null || replacement === null) throw new SedError("unterminated `s' command")
    const flags = this.readWhile(/[gpiImMe\d]/)
    const isToFile = this.script.charAt(this.offset) === 'w'
    if (isToFile) {
      this.offset++
      this.skip(/[ \t]/)
    }
    const file = isToFile ? this.readWhile(/[^\n]/) : undefined
    this.skip(/[ \t]/)
    if (/^[^;}\n#]/.test(this.script.slice(this.offset, this.offset + 1))) {
      this.offset++
      throw new SedError("unknown option to `s'")
    }
    const pattern = this.compilePattern(patternSource, flags)
    const maxBackreference = Math.max(
      0,
      ...[...replacement.matchAll(/(?<!\\)(?:\\\\)*\\(\d)/g)].map(([, digit]) => Number(digit)),
    )
    const groupCount = (patternSource.match(this.isExtended ? /(?<!\\)\(/g : /\\\(/g) ?? []).length
    if (pattern !== null && maxBackreference > groupCount)
      throw new SedError(`invalid reference \\${maxBackreference} on \`s' command's RHS`)
    return {
      pattern,
      replacement,
      isGlobal: flags.includes('g'),
      prints: flags.includes('p'),
      nth: Number(/\d+/.exec(flags)?.[0] ?? 1),
      ...(file === undefined ? {} : { file }),
    }
  }

  private parseTransliteration(): Partial<Instruction> {
    const delimiter = this.script.charAt(this.offset++)
    const toCharacters = (text: string | null): readonly string[] => [
      ...(text ?? '').replace(
        /\\([\s\S])/g,
        (_all, character: string) => CONTROL_ESCAPES[character] ?? character,
      ),
    ]
    const [from, to] = [
      toCharacters(this.readUntil(delimiter, false)),
      toCharacters(this.readUntil(delimiter, false)),
    ]
    if (from.length !== to.length) throw new SedError("strings for `y' command are different lengths")
    this.expectCommandEnd()
    return { letter: 'y', letters: new Map(from.map((character, i) => [character, to[i] ?? ''])) }
  }
}
