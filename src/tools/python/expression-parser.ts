// Reads the expressions of a program in Python.
import type { Argument, Expression, FormatPart, Loop, Parameter } from './syntax.ts'
import type { Token } from './tokens.ts'
import { SyntaxProblem, tokensOf, unescaped } from './tokens.ts'

/** Expressions and blocks inside each other. */
const MOST_DEPTH = 100
/** Operators in one statement. */
const MOST_OPERATORS = 2_000

/** Operators between two values, from those that bind least. */
const BINARY: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%', '@'],
]
const COMPARE = ['==', '!=', '<', '>', '<=', '>=']
const KEYWORDS: ReadonlySet<string> = new Set(
  'and as assert break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield'.split(
    ' ',
  ),
)

export class ExpressionParser {
  protected at = 0
  private depth = 0
  private hasYield = false
  /** The operators of the statement so far. Each makes its tree deeper. */
  protected operators = 0
  protected readonly tokens: readonly Token[]

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens
  }

  /** An expression alone, as in the braces of a text. */
  alone(): Expression {
    const value = this.tuple()
    if (this.next.is === 'line') this.at++
    if (this.next.is !== 'end') this.refuse()
    return value
  }

  protected get next(): Token {
    return this.tokens[this.at] ?? { is: 'end', text: '', line: 0 }
  }

  protected refuse(message = 'invalid syntax'): never {
    throw new SyntaxProblem(message, this.next.line)
  }

  protected isNext(text: string): boolean {
    const { is, text: own } = this.next
    return (is === 'sign' || is === 'name') && own === text
  }

  protected take(text: string): boolean {
    if (!this.isNext(text)) return false
    this.at++
    return true
  }

  protected want(text: string): void {
    if (!this.take(text)) this.refuse(text === ':' ? "expected ':'" : 'invalid syntax')
  }

  protected name(): string {
    const { is, text } = this.next
    if (is !== 'name' || KEYWORDS.has(text)) this.refuse()
    this.at++
    return text
  }

  protected deeper<T>(read: () => T): T {
    if (++this.depth > MOST_DEPTH) this.refuse('too many nested parentheses')
    try {
      return read()
    } finally {
      this.depth--
    }
  }

  /** Reads the body of a function. A `yield` in it belongs to no function around it. */
  protected ownBody<T>(read: () => T): readonly [body: T, isGenerator: boolean] {
    const before = this.hasYield
    this.hasYield = false
    const body = read()
    const isGenerator = this.hasYield
    this.hasYield = before
    return [body, isGenerator]
  }

  private countOperator(): void {
    if (++this.operators > MOST_OPERATORS) this.refuse('too many operators')
  }

  protected listOf<T>(read: () => T): readonly T[] {
    const all = [read()]
    while (this.take(',')) {
      if (this.next.is === 'line' || this.isNext(')')) break
      all.push(read())
    }
    return all
  }

  /** The names that a loop sets. */
  protected targets(): Expression {
    const all = this.listOf(() => this.target())
    return all.length === 1 && !(this.tokens[this.at - 1]?.text === ',')
      ? (all[0] as Expression)
      : { is: 'tuple', items: all }
  }

  protected target(): Expression {
    return this.take('*') ? { is: 'star', of: this.postfix() } : this.postfix()
  }

  protected tuple(): Expression {
    const first = this.starred()
    if (!this.isNext(',')) return first
    const items = [first]
    while (this.take(',')) {
      const { is, text } = this.next
      if (is === 'line' || is === 'end' || (is === 'sign' && /^(?:[)\]}=:;]|.*=)$/.test(text))) break
      items.push(this.starred())
    }
    return { is: 'tuple', items }
  }

  private starred(): Expression {
    return this.take('*') ? { is: 'star', of: this.expression() } : this.expression()
  }

  protected expression(): Expression {
    return this.deeper(() => {
      if (this.take('lambda')) {
        const parameters = this.parameters(':')
        this.want(':')
        return { is: 'lambda', parameters, body: this.ownBody(() => this.expression())[0] }
      }
      if (this.take('yield')) {
        this.hasYield = true
        const isFrom = this.take('from')
        const isEmpty = this.next.is === 'line' || this.isNext(')')
        return { is: 'yield', isFrom, value: isEmpty ? null : this.tuple() }
      }
      const value = this.either()
      if (value.is === 'name' && this.take(':='))
        return { is: 'walrus', name: value.name, value: this.expression() }
      if (!this.take('if')) return value
      const test = this.either()
      this.want('else')
      return { is: 'if', test, value, otherwise: this.expression() }
    })
  }

  private either(): Expression {
    let left = this.both()
    for (; this.take('or'); this.countOperator()) left = { is: 'or', left, right: this.both() }
    return left
  }

  private both(): Expression {
    let left = this.negated()
    for (; this.take('and'); this.countOperator()) left = { is: 'and', left, right: this.negated() }
    return left
  }

  private negated(): Expression {
    return this.take('not')
      ? { is: 'unary', sign: 'not', of: this.deeper(() => this.negated()) }
      : this.comparison()
  }

  private comparison(): Expression {
    const first = this.binary(0)
    const rest: [string, Expression][] = []
    for (;;) {
      const { is, text } = this.next
      let sign = ''
      if (is === 'sign' && COMPARE.includes(text)) {
        this.at++
        sign = text
      } else if (this.take('in')) sign = 'in'
      else if (this.take('is')) sign = this.take('not') ? 'is not' : 'is'
      else if (this.isNext('not') && this.tokens[this.at + 1]?.text === 'in') {
        this.at += 2
        sign = 'not in'
      } else break
      rest.push([sign, this.binary(0)])
    }
    return rest.length === 0 ? first : { is: 'compare', first, rest }
  }

  private binary(level: number): Expression {
    const signs = BINARY[level]
    if (signs === undefined) return this.signed()
    let left = this.binary(level + 1)
    for (let { is, text } = this.next; is === 'sign' && signs.includes(text); { is, text } = this.next) {
      this.at++
      this.countOperator()
      left = { is: 'binary', sign: text, left, right: this.binary(level + 1) }
    }
    return left
  }

  private signed(): Expression {
    for (const sign of ['-', '+', '~'])
      if (this.take(sign)) return { is: 'unary', sign, of: this.deeper(() => this.signed()) }
    const base = this.postfix()
    return this.take('**')
      ? { is: 'binary', sign: '**', left: base, right: this.deeper(() => this.signed()) }
      : base
  }

  private postfix(): Expression {
    let value = this.atom()
    for (; ; this.countOperator()) {
      const { line } = this.next
      if (this.take('.')) value = { is: 'attribute', of: value, name: this.name() }
      else if (this.take('(')) value = { is: 'call', of: value, args: this.callArguments(), line }
      else if (this.take('[')) {
        value = { is: 'item', of: value, key: this.deeper(() => this.subscript()) }
        this.want(']')
      } else return value
    }
  }

  private subscript(): Expression {
    const part = (): Expression | null =>
      this.isNext(':') || this.isNext(']') || this.isNext(',') ? null : this.expression()
    const one = (): Expression => {
      const from = part()
      if (!this.take(':')) return from ?? this.refuse()
      const to = part()
      return { is: 'slice', from, to, by: this.take(':') ? part() : null }
    }
    const first = one()
    if (!this.isNext(',')) return first
    const items = [first]
    while (this.take(',')) if (!this.isNext(']')) items.push(one())
    return { is: 'tuple', items }
  }

  protected callArguments(): readonly Argument[] {
    const args: Argument[] = []
    while (!this.take(')')) {
      const star = this.take('*') ? '*' : this.take('**') ? '**' : undefined
      const { is, text } = this.next
      const after = this.tokens[this.at + 1]
      if (star === undefined && is === 'name' && after?.is === 'sign' && after.text === '=') {
        this.at += 2
        args.push({ name: text, value: this.expression() })
      } else {
        const value = this.expression()
        const loops = this.isNext('for') ? this.loops() : []
        const made: Expression =
          loops.length === 0 ? value : { is: 'comprehension', makes: 'generator', value, loops }
        args.push({ value: made, ...(star === undefined ? {} : { star }) })
      }
      if (!this.isNext(')')) this.want(',')
    }
    return args
  }

  protected parameters(end: string): readonly Parameter[] {
    const parameters: Parameter[] = []
    let isNamed = false
    while (!this.isNext(end)) {
      if (this.take('/')) {
        this.take(',')
        continue
      }
      const star = this.take('**') ? '**' : this.take('*') ? '*' : undefined
      if (star === '*') isNamed = true
      if (star === '*' && this.take(',')) continue
      const name = this.name()
      if (end === ')' && this.take(':')) this.expression()
      const value = this.take('=') ? this.expression() : undefined
      parameters.push({
        name,
        ...(value === undefined ? {} : { value }),
        ...(star === undefined ? (isNamed ? { isNamed } : {}) : { star }),
      })
      if (!this.isNext(end)) this.want(',')
    }
    return parameters
  }

  private loops(): readonly Loop[] {
    const loops: Loop[] = []
    while (this.take('for')) {
      const target = this.targets()
      this.want('in')
      const source = this.either()
      const conditions: Expression[] = []
      while (this.take('if')) conditions.push(this.either())
      loops.push({ target, source, conditions })
    }
    return loops
  }

  private atom(): Expression {
    const { is, text } = this.next
    if (is === 'number') {
      this.at++
      const isWhole = /^(?:\d+|0[xXoObB][\da-fA-F]+)$/.test(text)
      return { is: 'value', value: isWhole ? BigInt(text) : Number(text) }
    }
    if (is === 'text') return this.texts()
    if (this.take('(')) return this.deeper(() => this.inBrackets())
    if (this.take('[')) return this.deeper(() => this.display(']', 'list'))
    if (this.take('{')) return this.deeper(() => this.braces())
    if (this.take('...')) return { is: 'name', name: 'Ellipsis' }
    const name = this.name()
    if (name === 'None') return { is: 'value', value: null }
    if (name === 'True' || name === 'False') return { is: 'value', value: name === 'True' }
    return { is: 'name', name }
  }

  private inBrackets(): Expression {
    if (this.take(')')) return { is: 'tuple', items: [] }
    const value = this.tuple()
    const loops = this.isNext('for') ? this.loops() : []
    this.want(')')
    return loops.length === 0 ? value : { is: 'comprehension', makes: 'generator', value, loops }
  }

  /** @param first an item that has been read already */
  private display(end: string, makes: 'list' | 'set', first?: Expression): Expression {
    const items: Expression[] = []
    for (let item = first; item !== undefined || !this.take(end); item = undefined) {
      const value = item ?? this.starred()
      if (this.isNext('for')) {
        const loops = this.loops()
        this.want(end)
        return { is: 'comprehension', makes, value, loops }
      }
      items.push(value)
      if (!this.isNext(end)) this.want(',')
    }
    return { is: makes, items }
  }

  private braces(): Expression {
    let key = this.isNext('**') || this.isNext('}') ? null : this.starred()
    if (key !== null && !this.isNext(':')) return this.display('}', 'set', key)
    const pairs: [Expression | null, Expression][] = []
    while (key !== null || !this.take('}')) {
      if (key === null && this.take('**')) pairs.push([null, this.binary(0)])
      else {
        key ??= this.expression()
        this.want(':')
        const value = this.expression()
        if (this.isNext('for')) {
          const loops = this.loops()
          this.want('}')
          return { is: 'comprehension', makes: 'dict', key, value, loops }
        }
        pairs.push([key, value])
        key = null
      }
      if (!this.isNext('}')) this.want(',')
    }
    return { is: 'dict', pairs }
  }

  /** Texts beside each other are one. */
  private texts(): Expression {
    const parts: FormatPart[] = []
    let isBytes = false
    for (let { is, text, prefix = '' } = this.next; is === 'text'; { is, text, prefix = '' } = this.next) {
      this.at++
      isBytes ||= prefix.includes('b')
      if (prefix.includes('f')) parts.push(...formatParts(text, prefix.includes('r'), this.next.line))
      else parts.push(prefix.includes('r') ? text : unescaped(text))
    }
    const isPlain = parts.every((part) => typeof part === 'string')
    if (isBytes) return { is: 'bytes', text: parts.join('') }
    return isPlain ? { is: 'value', value: parts.join('') } : { is: 'format', parts }
  }
}

/** The parts of `f"…{name!r:>{width}}"`. */
function formatParts(text: string, isRaw: boolean, line: number): readonly FormatPart[] {
  const parts: FormatPart[] = []
  const plain = (written: string): string => (isRaw ? written : unescaped(written))
  let before = ''
  for (let at = 0; at < text.length; at++) {
    const sign = text.charAt(at)
    if (sign !== '{' && sign !== '}') before += sign
    else if (text.charAt(at + 1) === sign) {
      before += sign
      at++
    } else if (sign === '}') throw new SyntaxProblem("f-string: single '}' is not allowed", line)
    else {
      const end = endOfField(text, at + 1, line)
      const field = text.slice(at + 1, end)
      const { code, conversion, format, isShown } = partsOfField(field)
      if (isShown) before += `${code}=`
      parts.push(plain(before), {
        value: new ExpressionParser(tokensOf(code.trim())).alone(),
        conversion: isShown && conversion === '' && format === '' ? 'r' : conversion,
        format: format === '' ? [] : formatParts(format, isRaw, line),
      })
      before = ''
      at = end
    }
  }
  return [...parts, plain(before)]
}

function endOfField(text: string, start: number, line: number): number {
  let depth = 0
  for (let at = start; at < text.length; at++) {
    const sign = text.charAt(at)
    if (sign === "'" || sign === '"') {
      at = text.indexOf(sign, at + 1)
      if (at < 0) break
    } else if ('([{'.includes(sign)) depth++
    else if (sign === '}' && depth === 0) return at
    else if (')]}'.includes(sign)) depth--
  }
  throw new SyntaxProblem("f-string: expecting '}'", line)
}

function partsOfField(field: string): {
  readonly code: string
  readonly conversion: string
  readonly format: string
  readonly isShown: boolean
} {
  let depth = 0
  let end = field.length
  for (let at = 0; at < field.length; at++) {
    const sign = field.charAt(at)
    if (sign === "'" || sign === '"') at = Math.max(at, field.indexOf(sign, at + 1))
    else if ('([{'.includes(sign)) depth++
    else if (')]}'.includes(sign)) depth--
    else if (depth === 0 && (sign === ':' || (sign === '!' && field.charAt(at + 1) !== '='))) {
      end = at
      break
    }
  }
  const [, conversion = '', format = ''] = /^(?:!(\w))?(?::([\s\S]*))?$/.exec(field.slice(end)) ?? []
  const code = field.slice(0, end)
  const isShown = /[^=!<>]=\s*$/.test(code)
  return { code: isShown ? code.replace(/=\s*$/, '') : code, conversion, format, isShown }
}
