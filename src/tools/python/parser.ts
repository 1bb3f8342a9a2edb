// Reads a program in Python. Leaves out `async`, `match` and type parameters; annotations are read and forgotten.
import { ExpressionParser } from './expression-parser.ts'
import type { Expression, Handler, Statement } from './syntax.ts'
import { tokensOf } from './tokens.ts'

const AUGMENTED = /^(?:\+|-|\*|\/|\/\/|%|\*\*|&|\||\^|<<|>>|@)=$/

export const parseProgram = (source: string): readonly Statement[] => new Parser(tokensOf(source)).program()

class Parser extends ExpressionParser {
  program(): readonly Statement[] {
    const statements: Statement[] = []
    while (this.next.is !== 'end') statements.push(...this.statement())
    return statements
  }

  private block(): readonly Statement[] {
    this.want(':')
    if (this.next.is !== 'line') return this.simpleLine()
    this.at++
    if (this.tokens[this.at]?.is !== 'indent') this.refuse('expected an indented block')
    this.at++
    return this.deeper(() => {
      const statements: Statement[] = []
      while (this.next.is !== 'dedent' && this.next.is !== 'end') statements.push(...this.statement())
      this.at++
      return statements
    })
  }

  private simpleLine(): readonly Statement[] {
    const statements: Statement[] = []
    do {
      if (this.next.is === 'line') break
      statements.push(this.simple())
    } while (this.take(';'))
    if (this.next.is === 'line') this.at++
    else if (this.next.is !== 'end') this.refuse()
    return statements
  }

  private statement(): readonly Statement[] {
    if (this.next.is === 'indent') this.refuse('unexpected indent')
    this.operators = 0
    const { line } = this.next
    const decorators: Expression[] = []
    while (this.take('@')) {
      decorators.push(this.expression())
      if (this.next.is === 'line') this.at++
    }
    if (this.take('if')) return [this.conditional(line)]
    if (this.take('while')) {
      const test = this.expression()
      return [{ is: 'while', line, test, body: this.block(), otherwise: this.otherwise() }]
    }
    if (this.take('for')) {
      const target = this.targets()
      this.want('in')
      const source = this.tuple()
      return [{ is: 'for', line, target, source, body: this.block(), otherwise: this.otherwise() }]
    }
    if (this.take('def')) {
      const name = this.name()
      this.want('(')
      const parameters = this.parameters(')')
      this.want(')')
      if (this.take('->')) this.expression()
      const [body, isGenerator] = this.ownBody(() => this.block())
      return [{ is: 'def', line, name, parameters, body, decorators, isGenerator }]
    }
    if (this.take('class')) {
      const name = this.name()
      const bases = this.take('(') ? this.callArguments() : []
      return [{ is: 'class', line, name, bases, body: this.block(), decorators }]
    }
    if (this.take('try')) return [this.attempt(line)]
    if (this.take('with')) {
      const isWrapped = this.isNext('(') && this.hasAsInBrackets()
      if (isWrapped) this.want('(')
      const items: [Expression, Expression | null][] = []
      do {
        if (isWrapped && this.isNext(')')) break
        const value = this.expression()
        items.push([value, this.take('as') ? this.target() : null])
      } while (this.take(','))
      if (isWrapped) this.want(')')
      return [{ is: 'with', line, items, body: this.block() }]
    }
    return this.simpleLine()
  }

  private hasAsInBrackets(): boolean {
    let depth = 0
    for (let at = this.at; at < this.tokens.length; at++) {
      const { is, text } = this.tokens[at] ?? { is: 'end', text: '' }
      if (is === 'sign' && '([{'.includes(text)) depth++
      else if (is === 'sign' && ')]}'.includes(text) && --depth === 0) return false
      else if (is === 'name' && text === 'as' && depth === 1) return true
      else if (is === 'line') return false
    }
    return false
  }

  private conditional(line: number): Statement {
    const test = this.expression()
    const then = this.block()
    const next = this.next.line
    if (this.take('elif')) return { is: 'if', line, test, then, otherwise: [this.conditional(next)] }
    return { is: 'if', line, test, then, otherwise: this.otherwise() }
  }

  private readonly otherwise = (): readonly Statement[] => (this.take('else') ? this.block() : [])

  private attempt(line: number): Statement {
    const body = this.block()
    const handlers: Handler[] = []
    while (this.take('except')) {
      const type = this.isNext(':') ? null : this.tuple()
      const name = this.take('as') ? this.name() : ''
      handlers.push({ type, name, body: this.block() })
    }
    const otherwise = this.otherwise()
    const last = this.take('finally') ? this.block() : []
    return { is: 'try', line, body, handlers, otherwise, last }
  }

  private simple(): Statement {
    const { line } = this.next
    if (this.take('pass')) return { is: 'pass', line }
    if (this.take('break')) return { is: 'break', line }
    if (this.take('continue')) return { is: 'continue', line }
    const isOver = (): boolean => this.next.is === 'line' || this.next.is === 'end' || this.isNext(';')
    if (this.take('return')) return { is: 'return', line, value: isOver() ? null : this.tuple() }
    if (this.take('raise')) {
      const value = isOver() ? null : this.expression()
      if (this.take('from')) this.expression()
      return { is: 'raise', line, value }
    }
    for (const is of ['global', 'nonlocal'] as const)
      if (this.take(is)) return { is, line, names: this.listOf(() => this.name()) }
    if (this.take('del')) return { is: 'delete', line, targets: this.listOf(() => this.target()) }
    if (this.take('assert')) {
      const test = this.expression()
      return { is: 'assert', line, test, message: this.take(',') ? this.expression() : null }
    }
    if (this.take('import'))
      return { is: 'import', line, names: this.listOf(() => this.imported(this.dotted())) }
    if (this.take('from')) {
      const path = this.dotted()
      this.want('import')
      const isWrapped = this.take('(')
      const names = this.listOf(() => this.imported(this.take('*') ? '*' : this.name()))
      if (isWrapped) this.want(')')
      return { is: 'from', line, path, names }
    }
    return this.assignment(line)
  }

  private dotted(): string {
    let path = ''
    while (this.isNext('.') || this.isNext('...')) this.at++
    do path += `${path === '' ? '' : '.'}${this.name()}`
    while (this.take('.'))
    return path
  }

  private readonly imported = (name: string): readonly [string, string] => [
    name,
    this.take('as') ? this.name() : '',
  ]

  private assignment(line: number): Statement {
    const first = this.tuple()
    const { text, is } = this.next
    if (is === 'sign' && AUGMENTED.test(text)) {
      this.at++
      return { is: 'augment', line, target: first, sign: text.slice(0, -1), value: this.tuple() }
    }
    if (this.take(':')) {
      this.expression()
      if (!this.take('=')) return { is: 'pass', line }
      return { is: 'assign', line, targets: [first], value: this.tuple() }
    }
    const all = [first]
    while (this.take('=')) all.push(this.tuple())
    const value = all.pop() ?? first
    return all.length === 0 ? { is: 'expression', line, value } : { is: 'assign', line, targets: all, value }
  }
}
