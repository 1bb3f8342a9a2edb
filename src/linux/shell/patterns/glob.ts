// Parses shell glob patterns: `*`, `?`, `[…]`, and extglob forms such as `@(a|b)`. A backslash makes the next
// character literal.
import { parseBracket } from './brackets.ts'
import type { PatternNode } from './node.ts'
import { PatternError } from './node.ts'

const ANY_CHARACTER: PatternNode = { kind: 'character', matches: () => true }
const repeatNode = (node: PatternNode, min: number, max: number): PatternNode => ({
  kind: 'repeat',
  node,
  min,
  max,
  isLazy: false,
})

export interface GlobOptions {
  readonly ignoresCase?: boolean
  /** Enables `@(a|b)` and the other extglob forms. */
  readonly isExtended?: boolean
  /** Anchors the pattern to one end of the text. */
  readonly anchor?: 'start' | 'end'
}

export class GlobParser {
  private position = 0
  private readonly text: string
  private readonly ignoresCase: boolean
  private readonly isExtended: boolean

  constructor(text: string, { ignoresCase = false, isExtended = false }: GlobOptions) {
    this.text = text
    this.ignoresCase = ignoresCase
    this.isExtended = isExtended
  }

  /** @param isInGroup If true, parsing stops at `|` or `)`. */
  parse(isInGroup = false): PatternNode[] {
    const nodes: PatternNode[] = []
    for (; this.position < this.text.length; ) {
      if (isInGroup && /[|)]/.test(this.text.charAt(this.position))) break
      nodes.push(this.parseNode())
    }
    return nodes
  }

  private parseNode(): PatternNode {
    const character = this.text.charAt(this.position++)
    if (this.isExtended && this.text.charAt(this.position) === '(' && '?*+@!'.includes(character)) {
      const start = this.position
      const node = this.tryParseExtglob(character)
      if (node !== null) return node
      this.position = start
    }
    if (character === '*') return repeatNode(ANY_CHARACTER, 0, Infinity)
    if (character === '?') return ANY_CHARACTER
    if (character === '[') {
      const bracket = this.tryParseBracket()
      if (bracket !== null) return bracket
    }
    return this.literalNode(character === '\\' ? this.text.charAt(this.position++) : character)
  }

  private literalNode(character: string): PatternNode {
    const lower = character.toLowerCase()
    return {
      kind: 'character',
      matches: this.ignoresCase
        ? (candidate) => candidate.toLowerCase() === lower
        : (candidate) => candidate === character,
    }
  }

  /** Returns null if the bracket expression is unclosed or invalid, in which case `[` is literal. */
  private tryParseBracket(): PatternNode | null {
    try {
      const { ignoresCase } = this
      const { matches, end } = parseBracket(this.text, this.position, {
        ignoresCase,
        isGlob: true,
        resolveEscape: (candidate) => candidate,
      })
      this.position = end
      return { kind: 'character', matches }
    } catch (error) {
      if (error instanceof PatternError) return null
      throw error
    }
  }

  /** Returns null if the group is never closed. */
  private tryParseExtglob(operator: string): PatternNode | null {
    const alternatives: PatternNode[][] = []
    do {
      this.position++
      alternatives.push(this.parse(true))
    } while (this.text.charAt(this.position) === '|')
    if (this.text.charAt(this.position) !== ')') return null
    this.position++
    // An `other` node matches any text except the alternatives.
    if (operator === '!') return { kind: 'other', alternatives }
    const group: PatternNode = { kind: 'group', number: 0, alternatives }
    if (operator === '@') return group
    return repeatNode(group, operator === '+' ? 1 : 0, operator === '?' ? 1 : Infinity)
  }
}
