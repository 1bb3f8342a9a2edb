// Runs the statements of a program in Python as a task.
import type { Task } from '../../kernel/task.ts'
import type { Run } from '../../linux/shell/program.ts'
import type { Outcome } from './calls.ts'
import { isInstance, nameOf } from './calls.ts'
import { Expressions } from './expressions.ts'
import type { Expression, Statement } from './syntax.ts'
import type { Module, Scope, Value } from './values.ts'
import { Class, END, Func, Instance, isTrue, List, Raised, raised, typeNamed, Wrapped } from './values.ts'

export class Machine extends Expressions {
  readonly modules = new Map<string, Module>()
  readonly builtins: ReadonlyMap<string, Value>
  private readonly load: (name: string, machine: Machine) => Module | null
  private handled: Raised | null = null

  constructor(
    run: Run,
    builtins: (machine: Machine) => ReadonlyMap<string, Value>,
    load: (name: string, machine: Machine) => Module | null,
  ) {
    super(run)
    this.load = load
    this.builtins = builtins(this)
  }

  *program(statements: readonly Statement[], names: Map<string, Value>): Task<void> {
    yield* this.block(statements, { names, outer: null, globals: names, elsewhere: new Map(), owner: null })
  }

  // ── statements

  protected *block(statements: readonly Statement[], scope: Scope): Task<Outcome> {
    for (const statement of statements) {
      yield* this.spend()
      try {
        const outcome = yield* this.execute(statement, scope)
        if (outcome !== 'end') return outcome
      } catch (error) {
        if (error instanceof Raised && !error.lines.some((one) => one.name === nameOf(scope)))
          error.lines.push({ line: statement.line, name: nameOf(scope) })
        throw error
      }
    }
    return 'end'
  }

  private *execute(statement: Statement, scope: Scope): Task<Outcome> {
    switch (statement.is) {
      case 'expression':
        yield* this.evaluate(statement.value, scope)
        return 'end'
      case 'assign': {
        const value = yield* this.evaluate(statement.value, scope)
        for (const target of statement.targets) yield* this.assign(target, value, scope)
        return 'end'
      }
      case 'augment': {
        const { target, sign } = statement
        const before = yield* this.evaluate(target, scope)
        const value = yield* this.evaluate(statement.value, scope)
        if (sign === '+' && before instanceof List) before.items.push(...(yield* this.items(value)))
        else yield* this.assign(target, yield* this.binary(sign, before, value), scope)
        return 'end'
      }
      case 'if':
        return yield* this.block(
          (yield* this.test(statement.test, scope)) ? statement.then : statement.otherwise,
          scope,
        )
      case 'while':
        while (yield* this.test(statement.test, scope)) {
          yield* this.spend()
          const outcome = yield* this.block(statement.body, scope)
          if (outcome === 'break') return 'end'
          if (typeof outcome === 'object') return outcome
        }
        return yield* this.block(statement.otherwise, scope)
      case 'for': {
        const source = yield* this.iterator(yield* this.evaluate(statement.source, scope))
        for (let item = yield* source.pull(); item !== END; item = yield* source.pull()) {
          yield* this.spend()
          yield* this.assign(statement.target, item, scope)
          const outcome = yield* this.block(statement.body, scope)
          if (outcome === 'break') return 'end'
          if (typeof outcome === 'object') return outcome
        }
        return yield* this.block(statement.otherwise, scope)
      }
      case 'return':
        return { returned: statement.value === null ? null : yield* this.evaluate(statement.value, scope) }
      case 'break':
      case 'continue':
        return statement.is
      case 'pass':
        return 'end'
      default:
        return yield* this.define(statement, scope)
    }
  }

  private *define(statement: Statement, scope: Scope): Task<Outcome> {
    switch (statement.is) {
      case 'def': {
        const { name, parameters, body, isGenerator } = statement
        const made = yield* this.makeFunction(name, parameters, body, scope, isGenerator)
        yield* this.decorate(name, made, statement.decorators, scope)
        return 'end'
      }
      case 'class': {
        const bases: Class[] = []
        for (const { value, name } of statement.bases) {
          const base = name === undefined ? yield* this.evaluate(value, scope) : null
          if (base instanceof Class) bases.push(base)
        }
        const names = new Map<string, Value>()
        yield* this.block(statement.body, { ...scope, names, outer: scope, elsewhere: new Map() })
        const made = new Class(statement.name, bases.length === 0 ? [typeNamed('object')] : bases, names)
        for (const member of names.values()) {
          const inner = member instanceof Wrapped ? member.of : member
          if (inner instanceof Func) inner.home = made
        }
        yield* this.decorate(statement.name, made, statement.decorators, scope)
        return 'end'
      }
      case 'raise':
        throw yield* this.raising(statement.value, scope)
      case 'try':
        return yield* this.attempt(statement, scope)
      case 'with':
        return yield* this.within(statement.items, statement.body, scope)
      case 'import':
        for (const [path, as] of statement.names) {
          const module = this.module(path)
          this.set(
            as || (path.split('.')[0] ?? path),
            as === '' ? this.module(path.split('.')[0] ?? path) : module,
            scope,
          )
        }
        return 'end'
      case 'from': {
        const module = this.module(statement.path)
        for (const [name, as] of statement.names) {
          if (name === '*') for (const [own, value] of module.members) this.set(own, value, scope)
          else {
            const value = module.members.get(name)
            if (value === undefined)
              throw raised(
                'ImportError',
                `cannot import name '${name}' from '${statement.path}' (unknown location)`,
              )
            this.set(as || name, value, scope)
          }
        }
        return 'end'
      }
      case 'global':
      case 'nonlocal':
        for (const name of statement.names) scope.elsewhere.set(name, statement.is)
        return 'end'
      case 'delete':
        for (const target of statement.targets) yield* this.remove(target, scope)
        return 'end'
      case 'assert':
        if (yield* this.test(statement.test, scope)) return 'end'
        throw statement.message === null
          ? raised('AssertionError')
          : raised('AssertionError', yield* this.evaluate(statement.message, scope))
      default:
        return 'end'
    }
  }

  private *decorate(name: string, made: Value, decorators: readonly Expression[], scope: Scope): Task<void> {
    let value = made
    for (const decorator of decorators.toReversed())
      value = yield* this.call(yield* this.evaluate(decorator, scope), [value])
    this.set(name, value, scope)
  }

  private *raising(written: Expression | null, scope: Scope): Task<Raised> {
    if (written === null) return this.handled ?? raised('RuntimeError', 'No active exception to reraise')
    const value = yield* this.evaluate(written, scope)
    const made = value instanceof Class ? yield* this.call(value, []) : value
    if (made instanceof Instance && made.members.has('args')) return new Raised(made)
    return raised('TypeError', 'exceptions must derive from BaseException')
  }

  private *attempt(
    { body, handlers, otherwise, last }: Statement & { readonly is: 'try' },
    scope: Scope,
  ): Task<Outcome> {
    let outcome: Outcome = 'end'
    try {
      try {
        outcome = yield* this.block(body, scope)
        if (outcome === 'end') outcome = yield* this.block(otherwise, scope)
      } catch (error) {
        if (!(error instanceof Raised)) throw error
        const before = this.handled
        let isHandled = false
        for (const { type, name, body: own } of handlers) {
          if (type !== null && !isInstance(error.value, yield* this.evaluate(type, scope))) continue
          this.handled = error
          if (name !== '') this.set(name, error.value, scope)
          isHandled = true
          outcome = yield* this.block(own, scope)
          break
        }
        this.handled = before
        if (!isHandled) throw error
      }
    } finally {
      const end = yield* this.block(last, scope)
      if (end !== 'end') outcome = end
    }
    return outcome
  }

  private *within(
    [first, ...others]: readonly (readonly [value: Expression, as: Expression | null])[],
    body: readonly Statement[],
    scope: Scope,
  ): Task<Outcome> {
    if (first === undefined) return yield* this.block(body, scope)
    const manager = yield* this.evaluate(first[0], scope)
    const entered = yield* this.callMethod(manager, '__enter__', [])
    if (first[1] !== null) yield* this.assign(first[1], entered, scope)
    let outcome: Outcome
    try {
      outcome = yield* this.within(others, body, scope)
    } catch (error) {
      if (!(error instanceof Raised)) throw error
      const isHeld = yield* this.callMethod(manager, '__exit__', [error.value.of, error.value, null])
      if (isTrue(isHeld)) return 'end'
      throw error
    }
    yield* this.callMethod(manager, '__exit__', [null, null, null])
    return outcome
  }

  private module(path: string): Module {
    const known = this.modules.get(path)
    if (known !== undefined) return known
    const made = this.load(path, this)
    if (made === null) throw raised('ModuleNotFoundError', `No module named '${path}'`)
    this.modules.set(path, made)
    // `import os.path` also makes it a member of `os`.
    const [, outer = '', inner = ''] = /^(.*)\.([^.]+)$/.exec(path) ?? []
    if (outer !== '') this.module(outer).members.set(inner, made)
    return made
  }
}
