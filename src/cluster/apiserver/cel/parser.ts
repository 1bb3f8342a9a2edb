// Parses CEL expressions. Models cel-go's grammar and macros, without message literals (`Type{field: 1}`).
import type { CelIssue } from './errors.ts'
import { CompilationError, formatIssues } from './errors.ts'
import type { Expression, ExpressionNode, ListElement, MapEntry } from './expression.ts'
import { expandMacro } from './macros.ts'
import type { Token } from './tokens.ts'
import { tokenize } from './tokens.ts'

const MAX_CHARACTERS = 100_000
const MAX_DEPTH = 250
const EXPRESSION_START_TOKENS =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"

const NAMESPACED_FUNCTION =
  /^(?:optional\.(?:of|ofNonZeroValue|none)|sets\.\w+|lists\.range|strings\.quote|ip\.isCanonical|format\.\w+)$/

const RESERVED: ReadonlySet<string> = new Set(
  'as break const continue else false for function if import in let loop package namespace null return true var void while'.split(
    ' ',
  ),
)

const PRECEDENCE_LEVELS: readonly (readonly string[])[] = [
  ['<', '<=', '>=', '>', '==', '!=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
]

/** Returns cel-go's function name for a binary operator. */
const operatorName = (symbol: string): string => (symbol === 'in' ? '@in' : `_${symbol}_`)

/** @throws CompilationError with the syntax errors found before parsing stopped, in upstream's format */
export function parseExpression(text: string): Expression {
  const size = [...text].length
  if (size > MAX_CHARACTERS)
    throw new CompilationError(
      `ERROR: <input>:-1:0: expression code point size exceeds limit: size: ${size}, limit ${MAX_CHARACTERS}`,
    )
  const issues: CelIssue[] = []
  const parser = new Parser(tokenize(text, issues), issues)
  const parsed = parser.parse()
  if (parsed === null || issues.length > 0) throw new CompilationError(formatIssues(text, issues))
  return parsed
}

/** Aborts parsing after an unrecoverable error has been recorded. */
class ParseAbort extends Error {}

class Parser {
  private position = 0
  private depth = 0
  private readonly tokens: readonly Token[]
  private readonly issues: CelIssue[]

  constructor(tokens: readonly Token[], issues: CelIssue[]) {
    this.tokens = tokens
    this.issues = issues
  }

  parse(): Expression | null {
    try {
      const parsed = this.parseConditional()
      if (this.token.kind !== 'end') {
        const nextToken = this.tokens[this.position + 1]
        this.reportUnexpected('<EOF>', nextToken?.kind === 'end' ? 'extraneous' : 'mismatched')
      }
      return parsed
    } catch (error) {
      if (error instanceof ParseAbort) return null
      throw error
    }
  }

  private get token(): Token {
    return this.tokens[this.position] ?? { kind: 'end', text: '<EOF>', at: 0 }
  }

  private isAt(symbol: string): boolean {
    return this.token.kind === 'symbol' && this.token.text === symbol
  }

  private accept(symbol: string): Token | undefined {
    if (!this.isAt(symbol)) return undefined
    const { token } = this
    this.position++
    return token
  }

  private reportUnexpected(expected: string, errorKind = 'mismatched'): void {
    const { at, text } = this.token
    this.issues.push({ at, message: `Syntax error: ${errorKind} input '${text}' expecting ${expected}` })
  }

  private failExpecting(expected: string): never {
    this.reportUnexpected(expected)
    throw new ParseAbort()
  }

  private failMissing(symbol: string): never {
    const { at, text } = this.token
    this.issues.push({ at, message: `Syntax error: missing '${symbol}' at '${text}'` })
    throw new ParseAbort()
  }

  private failNoViableAlternative(at: number): never {
    this.issues.push({ at, message: "Syntax error: no viable alternative at input '.'" })
    throw new ParseAbort()
  }

  private expect(symbol: string): Token {
    return this.accept(symbol) ?? this.failExpecting(`'${symbol}'`)
  }

  private createNode(
    at: number,
    node: ExpressionNode,
    ...children: readonly (Expression | null)[]
  ): Expression {
    const height = 1 + children.reduce((max, child) => Math.max(max, child?.height ?? 0), 0)
    if (height > MAX_DEPTH) this.failTooDeep(at)
    return { ...node, at, height }
  }

  private failTooDeep(at: number): never {
    this.issues.push({ at, message: `expression recursion limit exceeded: ${MAX_DEPTH}` })
    throw new ParseAbort()
  }

  private parseConditional(): Expression {
    if (this.depth++ >= MAX_DEPTH) this.failTooDeep(this.token.at)
    const condition = this.parseLogical('||')
    const question = this.accept('?')
    let result = condition
    if (question !== undefined) {
      const consequent = this.parseLogical('||')
      this.expect(':')
      const alternate = this.parseConditional()
      result = this.createNode(
        question.at,
        { kind: 'choice', condition, consequent, alternate },
        condition,
        consequent,
        alternate,
      )
    }
    this.depth--
    return result
  }

  private parseLogical(operator: '||' | '&&'): Expression {
    const parseOperand = (): Expression => (operator === '||' ? this.parseLogical('&&') : this.parseBinary(0))
    const operands = [parseOperand()]
    const at = this.token.at
    while (this.accept(operator) !== undefined) operands.push(parseOperand())
    const [first] = operands
    return operands.length === 1 && first !== undefined
      ? first
      : this.createNode(at, { kind: 'logic', operator, operands }, ...operands)
  }

  private parseBinary(level: number): Expression {
    const symbols = PRECEDENCE_LEVELS[level]
    if (symbols === undefined) return this.parseUnary()
    let left = this.parseBinary(level + 1)
    for (;;) {
      const { at, text, kind } = this.token
      if (kind !== 'symbol' || !symbols.includes(text)) return left
      this.position++
      left = this.createCall(at, operatorName(text), null, [left, this.parseBinary(level + 1)])
    }
  }

  private createCall(
    at: number,
    name: string,
    target: Expression | null,
    args: readonly Expression[],
  ): Expression {
    return this.createNode(at, { kind: 'call', name, target, args }, target, ...args)
  }

  private parseUnary(): Expression {
    const { token } = this
    if (!this.isAt('!') && !this.isAt('-')) return this.parseMember()
    let count = 0
    while (this.accept(token.text) !== undefined) count++
    const { value } = this.token
    // The sign is part of the literal, because the smallest int would be out of range without it.
    if (token.text === '-' && count === 1 && (typeof value === 'bigint' || typeof value === 'number')) {
      this.position++
      return this.parsePostfix(this.createConstant(token.at, -value))
    }
    const operand = this.parseMember()
    // Pairs of `!` or `-` cancel out.
    return count % 2 === 0
      ? operand
      : this.createCall(token.at, token.text === '!' ? '!_' : '-_', null, [operand])
  }

  private createConstant(at: number, value: Token['value'] = null): Expression {
    if (typeof value === 'bigint' && (value >= 1n << 63n || value < -(1n << 63n)))
      this.issues.push({ at, message: 'invalid int literal' })
    return this.createNode(at, { kind: 'constant', value })
  }

  private parseMember(): Expression {
    return this.parsePostfix(this.parsePrimary())
  }

  private parsePostfix(first: Expression): Expression {
    let operand = first
    for (;;) {
      const dot = this.accept('.')
      if (dot !== undefined) {
        const optional = this.accept('?') !== undefined
        const { token } = this
        if (token.kind !== 'name') this.failNoViableAlternative(token.at)
        this.position++
        const open = optional ? undefined : this.accept('(')
        operand =
          open === undefined
            ? this.createNode(dot.at, { kind: 'member', operand, name: token.text, optional }, operand)
            : this.parseMemberCall(open.at, operand, token.text)
        continue
      }
      const bracket = this.accept('[')
      if (bracket === undefined) return operand
      const optional = this.accept('?') !== undefined
      const index = this.parseConditional()
      this.expect(']')
      operand = this.createCall(bracket.at, optional ? '_[?_]' : '_[_]', null, [operand, index])
    }
  }

  private parseMemberCall(at: number, target: Expression, name: string): Expression {
    const args = this.parseCommaSeparated(')', () => this.parseConditional())
    const macro = expandMacro(name, target, args, this.issues)
    if (macro !== null) return this.createNode(at, macro, target, ...args)
    const qualifiedName = target.kind === 'name' ? `${target.name}.${name}` : ''
    return NAMESPACED_FUNCTION.test(qualifiedName)
      ? this.createCall(at, qualifiedName, null, args)
      : this.createCall(at, name, target, args)
  }

  private parsePrimary(): Expression {
    const { token } = this
    if (token.kind === 'constant') {
      this.position++
      return this.createConstant(token.at, token.value)
    }
    if (this.accept('(') !== undefined) {
      const inner = this.parseConditional()
      if (this.token.kind === 'end') this.failMissing(')')
      this.expect(')')
      return inner
    }
    if (this.accept('[') !== undefined) {
      const items = this.parseCommaSeparated(']', () => this.parseListElement())
      return this.createNode(token.at, { kind: 'list', items }, ...items.map(({ value }) => value))
    }
    if (this.accept('{') !== undefined) {
      const entries = this.parseCommaSeparated('}', () => this.parseMapEntry())
      const children = entries.flatMap(({ key, value }) => [key, value])
      return this.createNode(token.at, { kind: 'map', entries }, ...children)
    }
    if (token.text === '.') this.position++
    return this.token.kind === 'name' ? this.parseIdentifierOrCall() : this.recoverPrimary()
  }

  private parseIdentifierOrCall(): Expression {
    const { text: name, at } = this.token
    this.position++
    const open = this.accept('(')
    if (open !== undefined) {
      const args = this.parseCommaSeparated(')', () => this.parseConditional())
      const macro = expandMacro(name, null, args, this.issues)
      return macro === null
        ? this.createCall(open.at, name, null, args)
        : this.createNode(open.at, macro, ...args)
    }
    if (RESERVED.has(name)) this.issues.push({ at, message: `reserved identifier: ${name}` })
    return this.createNode(at, { kind: 'name', name })
  }

  /**
   * Handles a token that can't start an expression. Like upstream, recovers by skipping a single extraneous
   * token.
   */
  private recoverPrimary(): Expression {
    const nextToken = this.tokens[this.position + 1]
    const canRecover = nextToken?.kind === 'name' || nextToken?.kind === 'constant'
    if (this.token.kind === 'end' || !canRecover) return this.failExpecting(EXPRESSION_START_TOKENS)
    this.reportUnexpected(EXPRESSION_START_TOKENS, 'extraneous')
    this.position++
    return this.parsePrimary()
  }

  private parseListElement(): ListElement {
    const optional = this.accept('?') !== undefined
    return { value: this.parseConditional(), optional }
  }

  private parseMapEntry(): MapEntry {
    const { value: key, optional } = this.parseListElement()
    this.expect(':')
    return { key, value: this.parseConditional(), optional }
  }

  /** Parses comma-separated elements up to and including the `end` symbol. */
  private parseCommaSeparated<T>(end: string, parseElement: () => T): readonly T[] {
    const parts: T[] = []
    while (this.accept(end) === undefined) {
      if (parts.length > 0) {
        if (this.accept(',') === undefined) this.failExpecting(`{'${end}', ','}`)
        // Lists and maps allow a trailing comma, but argument lists don't.
        if (end !== ')' && this.accept(end) !== undefined) break
      }
      parts.push(parseElement())
    }
    return parts
  }
}
