// Parses regular expressions: GNU basic and extended syntax, the sed and awk variants, and Perl syntax.
import type { BracketOptions } from './brackets.ts'
import { parseBracket } from './brackets.ts'
import type { Alternatives, PatternNode } from './node.ts'
import { isWordCharacter, PatternError } from './node.ts'

export interface PatternOptions {
  /** If true, `+ ? | ( ) { }` are operators without a backslash. */
  readonly extended?: boolean
  readonly ignoresCase?: boolean
  /** The program whose escape rules apply. Defaults to grep. */
  readonly dialect?: 'sed' | 'awk' | 'perl'
  /** If true, `^` and `$` also match next to line feeds. */
  readonly isMultiline?: boolean
}

const CONTROL_ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  f: '\f',
  v: '\v',
  a: '\u0007',
}
const isSpace = (character: string): boolean => /[ \t\n\r\f\v]/.test(character)
const isDigit = (character: string): boolean => character >= '0' && character <= '9'
const CLASS_ESCAPES: Readonly<Record<string, (character: string) => boolean>> = {
  w: isWordCharacter,
  W: (character) => !isWordCharacter(character),
  s: isSpace,
  S: (character) => !isSpace(character),
}
const PERL_CLASS_ESCAPES: typeof CLASS_ESCAPES = {
  ...CLASS_ESCAPES,
  d: isDigit,
  D: (character) => !isDigit(character),
  h: (character) => /[ \t]/.test(character),
}
const ANCHOR_ESCAPES: Readonly<Record<string, Extract<PatternNode, { kind: string }>['kind']>> = {
  b: 'word-edge',
  B: 'no-word-edge',
  '<': 'word-start',
  '>': 'word-end',
  '`': 'start',
  "'": 'end',
}
const MAX_REPEATS = 32_767
const MAX_GROUP_DEPTH = 50

export class RegexParser {
  private position = 0
  private groupCount = 0
  private readonly text: string
  private readonly extended: boolean
  private readonly dialect: PatternOptions['dialect']
  private ignoresCase: boolean
  private readonly isMultiline: boolean

  constructor(
    text: string,
    { extended = false, ignoresCase = false, dialect, isMultiline = false }: PatternOptions,
  ) {
    this.text = text
    this.extended = extended || dialect === 'awk' || dialect === 'perl'
    this.ignoresCase = ignoresCase
    this.dialect = dialect
    this.isMultiline = isMultiline
  }

  parse(): Alternatives {
    const alternatives = this.parseAlternatives(0)
    if (this.position < this.text.length) throw new PatternError('Unmatched ) or \\)')
    return alternatives
  }

  private parseAlternatives(depth: number): PatternNode[][] {
    if (depth > MAX_GROUP_DEPTH) throw new PatternError('Regular expression too big')
    const alternatives: PatternNode[][] = [[]]
    // grep treats an unmatched `)` as a literal, as POSIX allows.
    const allowsUnmatchedParen = depth === 0 && this.extended && this.dialect === undefined
    while (this.position < this.text.length && (allowsUnmatchedParen || !this.isAtOperator(')'))) {
      if (this.accept('|')) alternatives.push([])
      else
        alternatives[alternatives.length - 1]?.push(
          this.parseQuantifiers(this.parseAtom(depth, alternatives.at(-1)?.length === 0)),
        )
    }
    return alternatives
  }

  /** True if an operator comes next: written plainly in extended expressions, and after a backslash in basic ones. */
  private isAtOperator(operator: string): boolean {
    return this.text.startsWith(this.extended ? operator : `\\${operator}`, this.position)
  }

  private accept(operator: string): boolean {
    if (!this.isAtOperator(operator)) return false
    this.position += this.extended ? 1 : 2
    return true
  }

  private parseAtom(depth: number, isFirst: boolean): PatternNode {
    if (this.accept('(')) return this.parseGroup(depth)
    const character = this.text.charAt(this.position++)
    if (character === '.')
      return {
        kind: 'character',
        matches: this.dialect === 'perl' ? (candidate) => candidate !== '\n' : () => true,
      }
    if (character === '[') {
      const { matches, end } = parseBracket(this.text, this.position, this.bracketOptions())
      this.position = end
      return { kind: 'character', matches }
    }
    if (character === '^' && (this.extended || isFirst))
      return { kind: this.isMultiline ? 'line-start' : 'start' }
    if (
      character === '$' &&
      (this.extended ||
        this.position === this.text.length ||
        this.isAtOperator(')') ||
        this.isAtOperator('|'))
    )
      return { kind: this.isMultiline ? 'line-end' : 'end' }
    // A leading quantifier matches the empty string.
    if (isFirst && this.extended && '*+?'.includes(character) && this.dialect !== 'perl')
      return { kind: 'group', number: 0, alternatives: [[]] }
    return character === '\\' ? this.parseEscape() : this.literalNode(character)
  }

  private literalNode(character: string): PatternNode {
    const lower = character.toLowerCase()
    if (this.ignoresCase)
      return { kind: 'character', matches: (candidate) => candidate.toLowerCase() === lower }
    return { kind: 'character', matches: (candidate) => candidate === character }
  }

  private parseGroup(depth: number): PatternNode {
    // Perl's special groups: lookarounds, `(?:`, named groups and the `(?i)` flag.
    const [opening, kind] =
      (this.dialect === 'perl' && /^\?(<?[=!]|:|P?<\w+>|i\))/.exec(this.text.slice(this.position))) || []
    if (opening !== undefined) this.position += opening.length
    if (kind === 'i)') {
      this.ignoresCase = true
      return { kind: 'group', number: 0, alternatives: [[]] }
    }
    const isCapturing = opening === undefined || kind?.endsWith('>') === true
    const number = isCapturing ? ++this.groupCount : 0
    const alternatives = this.parseAlternatives(depth + 1)
    if (!this.accept(')')) throw new PatternError('Unmatched ( or \\(')
    if (isCapturing || kind === ':') return { kind: 'group', number, alternatives }
    return {
      kind: 'lookaround',
      isBehind: kind?.startsWith('<') === true,
      isNegated: kind?.endsWith('!') === true,
      alternatives,
    }
  }

  private parseEscape(): PatternNode {
    const character = this.text.charAt(this.position++)
    if (character === '') throw new PatternError('Trailing backslash')
    const classEscapes = this.dialect === 'perl' ? PERL_CLASS_ESCAPES : CLASS_ESCAPES
    const matchesClass = Object.hasOwn(classEscapes, character) ? classEscapes[character] : undefined
    if (matchesClass !== undefined) return { kind: 'character', matches: matchesClass }
    if (this.dialect === 'perl') {
      if (character === 'K') return { kind: 'keep' }
      if (character === 'A') return { kind: 'start' }
      if (character === 'z' || character === 'Z') return { kind: 'end' }
      if (character === '<' || character === '>') return this.literalNode(character)
    }
    const anchor = Object.hasOwn(ANCHOR_ESCAPES, character) ? ANCHOR_ESCAPES[character] : undefined
    if (anchor !== undefined && !(this.dialect === 'awk' && character === 'b'))
      return { kind: anchor } as PatternNode
    if (this.dialect !== undefined) {
      const control = this.parseControlEscape(character)
      if (control !== undefined) return this.literalNode(control)
    }
    if (/[1-9]/.test(character) && this.dialect !== 'awk') {
      if (Number(character) > this.groupCount) throw new PatternError('Invalid back reference')
      return { kind: 'backreference', number: Number(character), ignoresCase: this.ignoresCase }
    }
    return this.literalNode(character)
  }

  /** Parses a control or hex escape such as `\t` or `\x41`. Returns undefined for any other escape. */
  private parseControlEscape(character: string): string | undefined {
    const [code] = /^[0-9A-Fa-f]{1,2}/.exec(this.text.slice(this.position, this.position + 2)) ?? []
    if (character === 'x' && code !== undefined) {
      this.position += code.length
      return String.fromCharCode(Number.parseInt(code, 16))
    }
    return Object.hasOwn(CONTROL_ESCAPES, character) ? CONTROL_ESCAPES[character] : undefined
  }

  private bracketOptions(): BracketOptions {
    const { ignoresCase, dialect } = this
    if (dialect === undefined) return { ignoresCase }
    const resolveControlEscape = (character: string): string | undefined =>
      Object.hasOwn(CONTROL_ESCAPES, character) ? CONTROL_ESCAPES[character] : undefined
    if (dialect === 'sed') return { ignoresCase, resolveEscape: resolveControlEscape }
    const classEscapes = dialect === 'perl' ? PERL_CLASS_ESCAPES : {}
    return {
      ignoresCase,
      resolveEscape: (character) =>
        (Object.hasOwn(classEscapes, character) ? classEscapes[character] : undefined) ??
        resolveControlEscape(character) ??
        character,
    }
  }

  private parseQuantifiers(node: PatternNode): PatternNode {
    let result = node
    for (;;) {
      let bounds: readonly [min: number, max: number] | null
      if (this.text.charAt(this.position) === '*') {
        this.position++
        bounds = [0, Infinity]
      } else if (this.accept('+')) bounds = [1, Infinity]
      else if (this.accept('?')) bounds = [0, 1]
      else bounds = this.isAtOperator('{') ? this.parseInterval() : null
      if (bounds === null) return result
      const isLazy = this.dialect === 'perl' && this.accept('?')
      const [min, max] = bounds
      result = { kind: 'repeat', node: result, min, max, isLazy }
    }
  }

  /** Parses `{min,max}`. Returns null if the brace is a literal character. */
  private parseInterval(): readonly [min: number, max: number] | null {
    const rest = this.text.slice(this.position, this.position + 20)
    const match = (this.extended ? /^\{(\d*)(,?)(\d*)\}/ : /^\\\{(\d*)(,?)(\d*)\\\}/).exec(rest)
    if (match === null || `${match[1]}${match[2]}` === '') {
      if (this.extended && this.dialect !== 'sed') return null
      if (this.extended) throw new PatternError('Invalid preceding regular expression')
      throw new PatternError(rest.includes('\\}') ? 'Invalid content of \\{\\}' : 'Unmatched \\{')
    }
    this.position += match[0].length
    const [, minText, comma, maxText] = match
    const min = Number(minText)
    const upperBound = maxText === '' ? Infinity : Number(maxText)
    const max = comma === '' ? min : upperBound
    if (max < min || min > MAX_REPEATS) throw new PatternError('Invalid content of \\{\\}')
    return [min, max]
  }
}
