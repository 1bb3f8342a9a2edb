// A recursive descent parser for awk. In the syntax tree, `item` is an array element, `step` an increment or
// decrement, `choice` the ternary operator and `each` a for-in loop. A `sign` token is an operator or
// punctuation.

import type { AwkFunction, AwkScript, Expression, OutputRedirect, Rule, Statement } from './ast.ts'
import { AwkError } from './ast.ts'
import type { Token } from './tokens.ts'
import { Tokenizer } from './tokens.ts'

const COMPARISONS = ['<', '<=', '==', '!=', '>', '>=']
const ASSIGNMENTS = ['=', '+=', '-=', '*=', '/=', '%=', '^=', '**=']
/** Built-in functions may be called without parentheses, or with a space before them. */
const BUILT_IN_FUNCTIONS: ReadonlySet<string> = new Set([
  'length',
  'substr',
  'index',
  'split',
  'sub',
  'gsub',
  'gensub',
  'match',
  'sprintf',
  'toupper',
  'tolower',
  'int',
  'sqrt',
  'exp',
  'log',
  'sin',
  'cos',
  'atan2',
  'rand',
  'srand',
  'system',
  'close',
  'fflush',
  'systime',
  'strftime',
  'mktime',
  'strtonum',
  'asort',
  'asorti',
  'and',
  'or',
  'xor',
  'lshift',
  'rshift',
  'compl',
])
const KEYWORDS: ReadonlySet<string> = new Set([
  'BEGIN',
  'END',
  'function',
  'func',
  'if',
  'else',
  'while',
  'for',
  'do',
  'break',
  'continue',
  'next',
  'nextfile',
  'exit',
  'return',
  'delete',
  'in',
  'getline',
  'print',
  'printf',
])
const MAX_DEPTH = 200

/**
 * Context that affects expression parsing. In the arguments of `print`, `>` is a redirection instead of a
 * comparison.
 */
interface ParseContext {
  readonly greaterIsRedirect?: boolean
}

export class AwkParser {
  private readonly tokens: Tokenizer
  private depth = 0

  constructor(text: string) {
    this.tokens = new Tokenizer(text)
  }

  parseScript(): AwkScript {
    const rules: Rule[] = []
    const functions = new Map<string, AwkFunction>()
    for (this.skipTerminators(); this.token.kind !== 'end'; this.skipTerminators()) {
      if (this.accept('function') || this.accept('func')) {
        const name = this.tokens.next().text
        functions.set(name, this.parseFunction())
      } else rules.push(this.parseRule())
    }
    return { rules, functions }
  }

  private get token(): Token {
    return this.tokens.current
  }

  private isAt(text: string): boolean {
    return this.token.text === text && this.token.kind !== 'string'
  }

  private accept(text: string): boolean {
    if (!this.isAt(text)) return false
    this.tokens.next()
    return true
  }

  private expect(text: string): void {
    if (!this.accept(text)) throw this.syntaxError()
  }

  private syntaxError(): AwkError {
    const { kind, text } = this.token
    return new AwkError(
      `syntax error at or near ${kind === 'end' ? 'end of file' : text === '\n' ? 'end of line' : text}`,
    )
  }

  /** Skips line feeds and semicolons. */
  private skipTerminators(): void {
    while (this.accept('\n') || this.accept(';'));
  }

  private skipNewlines(): void {
    while (this.accept('\n'));
  }

  private parseFunction(): AwkFunction {
    const parameters: string[] = []
    this.expect('(')
    while (!this.isAt(')')) {
      this.skipNewlines()
      parameters.push(this.tokens.next().text)
      if (!this.accept(',')) break
    }
    this.expect(')')
    this.skipNewlines()
    return { parameters, body: this.parseBlock() }
  }

  private parseRule(): Rule {
    const noPattern = { test: null, rangeEnd: null }
    if (this.accept('BEGIN')) return { when: 'begin', ...noPattern, action: this.parseBlock() }
    if (this.accept('END')) return { when: 'end', ...noPattern, action: this.parseBlock() }
    const test = this.isAt('{') ? null : this.parseExpression()
    const rangeEnd = this.accept(',') ? this.parseExpression() : null
    return { when: 'line', test, rangeEnd, action: this.isAt('{') ? this.parseBlock() : null }
  }

  private parseBlock(): Statement {
    this.expect('{')
    const body: Statement[] = []
    for (this.skipTerminators(); !this.isAt('}'); this.skipTerminators()) {
      if (this.token.kind === 'end') throw this.syntaxError()
      body.push(this.parseStatement())
    }
    this.tokens.next()
    return { kind: 'block', body }
  }

  /** A simple statement must be followed by a line feed, a semicolon or the end of the block. */
  private finishStatement(statement: Statement): Statement {
    if (!this.accept(';') && !this.accept('\n') && !this.isAt('}') && this.token.kind !== 'end')
      throw this.syntaxError()
    return statement
  }

  private parseStatement(): Statement {
    if (++this.depth > MAX_DEPTH) throw new AwkError('program too deeply nested')
    const statement = this.parseStatementByKind()
    this.depth--
    return statement
  }

  private parseStatementByKind(): Statement {
    if (this.isAt('{')) return this.parseBlock()
    if (this.accept(';')) return { kind: 'block', body: [] }
    if (this.accept('if')) return this.parseIf()
    if (this.accept('for')) return this.parseFor()
    if (this.accept('while')) {
      const test = this.parseParenthesized()
      if (this.accept(';'))
        return { kind: 'while', test, body: { kind: 'block', body: [] }, update: null, isDoWhile: false }
      return { kind: 'while', test, body: this.parseBody(), update: null, isDoWhile: false }
    }
    if (this.accept('do')) {
      const body = this.parseBody()
      this.skipTerminators()
      this.expect('while')
      return this.finishStatement({
        kind: 'while',
        test: this.parseParenthesized(),
        body,
        update: null,
        isDoWhile: true,
      })
    }
    return this.finishStatement(this.parseSimpleStatement())
  }

  private parseSimpleStatement(): Statement {
    const { text } = this.token
    if (this.accept('print') || this.accept('printf')) return this.parsePrint(text as 'print')
    for (const word of ['next', 'nextfile', 'break', 'continue'] as const)
      if (this.accept(word)) return { kind: word }
    for (const word of ['exit', 'return'] as const)
      if (this.accept(word)) return { kind: word, value: this.isAtEnd() ? null : this.parseExpression() }
    if (this.accept('delete')) {
      const name = this.tokens.next().text
      return { kind: 'delete', name, keys: this.accept('[') ? this.parseListUntil(']') : null }
    }
    return { kind: 'expression', value: this.parseExpression() }
  }

  private isAtEnd(): boolean {
    return this.token.kind === 'end' || ['\n', ';', '}'].some((text) => this.isAt(text))
  }

  private parseParenthesized(): Expression {
    this.expect('(')
    const value = this.parseExpression()
    this.expect(')')
    return value
  }

  private parseBody(): Statement {
    this.skipNewlines()
    return this.parseStatement()
  }

  private parseIf(): Statement {
    const test = this.parseParenthesized()
    const consequent = this.parseBody()
    // Semicolons and newlines may precede `else`.
    if (this.tokens.isAfterTerminators('else')) this.skipTerminators()
    return { kind: 'if', test, consequent, alternate: this.accept('else') ? this.parseBody() : null }
  }

  private parseFor(): Statement {
    this.expect('(')
    if (this.token.kind === 'word') {
      const forIn = this.tokens.tryReadForIn()
      if (forIn !== null) return { kind: 'each', name: forIn[0], arrayName: forIn[1], body: this.parseBody() }
    }
    const parseClause = (end: string): Statement | null => {
      const clause = this.isAt(end) ? null : this.parseSimpleStatement()
      this.expect(end)
      return clause
    }
    const init = parseClause(';')
    this.skipNewlines()
    const test = this.isAt(';') ? null : this.parseExpression()
    this.expect(';')
    this.skipNewlines()
    const update = parseClause(')')
    const body = this.isAt(';') ? ({ kind: 'block', body: [] } as const) : this.parseBody()
    if (this.isAt(';')) this.tokens.next()
    const loop: Statement = { kind: 'while', test, body, update, isDoWhile: false }
    return init === null ? loop : { kind: 'block', body: [init, loop] }
  }

  private parsePrint(kind: 'print' | 'printf'): Statement {
    const values: Expression[] = []
    while (!this.isAtEnd() && !['>', '>>', '|'].some((operator) => this.isAt(operator))) {
      values.push(this.parseExpression({ greaterIsRedirect: true }))
      if (!this.accept(',')) break
      this.skipNewlines()
    }
    const [firstValue] = values
    // Unwrap the parenthesized list in `print (a, b)`, which is parsed as an `in` node without an array name.
    const list =
      values.length === 1 && firstValue?.kind === 'in' && firstValue.arrayName === ''
        ? firstValue.keys
        : values
    const operator = ['>', '>>', '|'].find((candidate) => this.accept(candidate))
    const target =
      operator === undefined
        ? null
        : ({ operator, to: this.parseConcatenation({ greaterIsRedirect: true }) } as OutputRedirect)
    return { kind, values: list, target }
  }

  private parseListUntil(end: string): readonly Expression[] {
    const values: Expression[] = []
    this.skipNewlines()
    while (!this.isAt(end)) {
      values.push(this.parseExpression())
      this.skipNewlines()
      if (!this.accept(',')) break
      this.skipNewlines()
    }
    this.expect(end)
    return values
  }

  // ── expressions, from lowest to highest precedence ──

  private parseExpression(context: ParseContext = {}): Expression {
    if (++this.depth > MAX_DEPTH) throw new AwkError('expression too deeply nested')
    const left = this.parseTernary(context)
    const isAssignable = ['name', 'item', 'field'].includes(left.kind)
    const operator = ASSIGNMENTS.find((candidate) => isAssignable && this.isAt(candidate))
    let value: Expression = left
    if (operator !== undefined) {
      this.tokens.next()
      this.skipNewlines()
      const arithmeticOperator = operator === '**=' ? '^' : operator.slice(0, -1)
      value = {
        kind: 'assign',
        target: left,
        operator: arithmeticOperator,
        value: this.parseExpression(context),
      }
    }
    this.depth--
    return value
  }

  private parseTernary(context: ParseContext): Expression {
    const test = this.parseOr(context)
    if (!this.accept('?')) return test
    this.skipNewlines()
    const consequent = this.parseExpression(context)
    this.skipNewlines()
    this.expect(':')
    this.skipNewlines()
    return { kind: 'choice', test, consequent, alternate: this.parseExpression(context) }
  }

  private parseOr(context: ParseContext): Expression {
    let left = this.parseAnd(context)
    while (this.accept('||')) {
      this.skipNewlines()
      left = { kind: 'binary', operator: '||', left, right: this.parseAnd(context) }
    }
    return left
  }

  private parseAnd(context: ParseContext): Expression {
    let left = this.parseMembership(context)
    while (this.accept('&&')) {
      this.skipNewlines()
      left = { kind: 'binary', operator: '&&', left, right: this.parseMembership(context) }
    }
    return left
  }

  private parseMembership(context: ParseContext): Expression {
    let left = this.parseMatch(context)
    while (this.accept('in')) {
      const keys = left.kind === 'in' && left.arrayName === '' ? left.keys : [left]
      left = { kind: 'in', keys, arrayName: this.tokens.next().text }
    }
    return left
  }

  private parseMatch(context: ParseContext): Expression {
    let left = this.parseComparison(context)
    for (const operator of ['~', '!~'])
      while (this.accept(operator))
        left = { kind: 'binary', operator, left, right: this.parseComparison(context) }
    return left
  }

  private parseComparison(context: ParseContext): Expression {
    const left = this.parsePipedGetline(context)
    const operator = COMPARISONS.find(
      (candidate) => this.isAt(candidate) && !(candidate === '>' && context.greaterIsRedirect === true),
    )
    if (operator === undefined) return left
    this.tokens.next()
    return { kind: 'binary', operator, left, right: this.parsePipedGetline(context) }
  }

  /** `command | getline` */
  private parsePipedGetline(context: ParseContext): Expression {
    let left = this.parseConcatenation(context)
    while (this.isAt('|') && this.tokens.isFollowedBy('getline')) {
      this.tokens.next()
      this.tokens.next()
      left = { kind: 'getline', from: 'command', source: left, target: this.parseGetlineTarget() }
    }
    return left
  }

  private parseGetlineTarget(): Expression | null {
    const { kind, text } = this.token
    const isVariable = kind === 'word' && !KEYWORDS.has(text) && !BUILT_IN_FUNCTIONS.has(text)
    return isVariable || this.isAt('$') ? this.parsePrimary() : null
  }

  /** Parses adjacent expressions, which awk concatenates. The node's operator is a space. */
  private parseConcatenation(context: ParseContext): Expression {
    let left = this.parseAdditive(context)
    while (this.isAtOperandStart())
      left = { kind: 'binary', operator: ' ', left, right: this.parseAdditive(context) }
    return left
  }

  private isAtOperandStart(): boolean {
    const { kind, text } = this.token
    if (kind === 'string') return true
    if (kind === 'number' || kind === 'call' || kind === 'word') return !KEYWORDS.has(text)
    return kind === 'sign' && ['$', '(', '++', '--'].includes(text)
  }

  private parseAdditive(context: ParseContext): Expression {
    let left = this.parseMultiplicative(context)
    while (this.isAt('+') || this.isAt('-'))
      left = {
        kind: 'binary',
        operator: this.tokens.next().text,
        left,
        right: this.parseMultiplicative(context),
      }
    return left
  }

  private parseMultiplicative(context: ParseContext): Expression {
    let left = this.parseUnary(context)
    while (this.isAt('*') || this.isAt('/') || this.isAt('%'))
      left = { kind: 'binary', operator: this.tokens.next().text, left, right: this.parseUnary(context) }
    return left
  }

  private parseUnary(context: ParseContext): Expression {
    for (const operator of ['!', '-', '+'] as const)
      if (this.accept(operator)) return { kind: 'unary', operator, operand: this.parseUnary(context) }
    return this.parsePower(context)
  }

  private parsePower(context: ParseContext): Expression {
    const base = this.parseIncrement()
    if (!this.accept('^') && !this.accept('**')) return base
    // The exponent may have a unary sign, as in `2^-1`.
    return { kind: 'binary', operator: '^', left: base, right: this.parseUnary(context) }
  }

  private parseIncrement(): Expression {
    for (const operator of ['++', '--'])
      if (this.accept(operator))
        return {
          kind: 'step',
          target: this.parsePrimary(),
          delta: operator === '++' ? 1 : -1,
          isPostfix: false,
        }
    const value = this.parsePrimary()
    const isAssignable = ['name', 'item', 'field'].includes(value.kind)
    if (isAssignable && (this.isAt('++') || this.isAt('--')))
      return {
        kind: 'step',
        target: value,
        delta: this.tokens.next().text === '++' ? 1 : -1,
        isPostfix: true,
      }
    return value
  }

  private parsePrimary(): Expression {
    const { kind, text } = this.token
    if (kind === 'number') return { kind: 'number', value: Number(this.tokens.next().text) }
    if (kind === 'string') return { kind: 'string', value: this.tokens.next().text }
    if (this.isAt('/') || this.isAt('/=')) return { kind: 'pattern', text: this.tokens.readRegex() }
    if (this.accept('$')) {
      const delta = this.accept('++') ? 1 : this.accept('--') ? -1 : 0
      const index = this.accept('-')
        ? ({ kind: 'unary', operator: '-', operand: this.parsePrimary() } as const)
        : this.parsePrimary()
      return {
        kind: 'field',
        index: delta === 0 ? index : { kind: 'step', target: index, delta, isPostfix: false },
      }
    }
    if (this.accept('(')) {
      const values = this.parseListUntil(')')
      const [firstValue] = values
      // A parenthesized list is valid only before `in` or after `print`. It is represented as an `in` node
      // without an array name.
      if (values.length === 1 && firstValue !== undefined) return firstValue
      return { kind: 'in', keys: values, arrayName: '' }
    }
    if (kind !== 'word' && kind !== 'call') throw this.syntaxError()
    if (this.accept('getline')) {
      const target = this.parseGetlineTarget()
      if (!this.accept('<')) return { kind: 'getline', from: 'input', source: null, target }
      return { kind: 'getline', from: 'file', source: this.parsePrimary(), target }
    }
    if (KEYWORDS.has(text)) throw this.syntaxError()
    this.tokens.next()
    if (kind === 'call' || (BUILT_IN_FUNCTIONS.has(text) && this.isAt('('))) {
      this.expect('(')
      return { kind: 'call', name: text, args: this.parseListUntil(')') }
    }
    if (BUILT_IN_FUNCTIONS.has(text)) return { kind: 'call', name: text, args: [] }
    return this.accept('[')
      ? { kind: 'item', name: text, keys: this.parseListUntil(']') }
      : { kind: 'name', name: text }
  }
}
