// Evaluates the expressions of a program in Python.
import type { Task } from '../../kernel/task.ts'
import { perform } from '../../kernel/task.ts'
import type { Outcome, Yielded } from './calls.ts'
import { argumentsOf, generatorOf, iteratorOver, nameOf, superOf } from './calls.ts'
import { Objects } from './objects.ts'
import { bounds, placeIn } from './operators.ts'
import type { Argument, Expression, FormatPart, Loop, Statement } from './syntax.ts'
import { formatted, str } from './text.ts'
import type { Named, Scope, Value } from './values.ts'
import {
  Bytes,
  Class,
  Dict,
  END,
  Func,
  Group,
  Instance,
  List,
  Module,
  Raised,
  raised,
  Slice,
  Tuple,
  typeName,
} from './values.ts'

/** Calls inside each other. */
const MOST_DEPTH = 200

export abstract class Expressions extends Objects {
  abstract readonly builtins: ReadonlyMap<string, Value>
  private depth = 0

  protected abstract block(statements: readonly Statement[], scope: Scope): Task<Outcome>

  // ── names and places

  protected find(name: string, scope: Scope): Value {
    for (let one: Scope | null = scope; one !== null; one = one.outer) {
      const value = one.names.get(name)
      if (value !== undefined) return value
    }
    const value = scope.globals.get(name) ?? this.builtins.get(name)
    if (value === undefined) throw raised('NameError', `name '${name}' is not defined`)
    return value
  }

  protected set(name: string, value: Value, scope: Scope): void {
    const where = scope.elsewhere.get(name)
    if (where === 'global') scope.globals.set(name, value)
    else if (where === 'nonlocal') {
      let outer = scope.outer
      while (outer !== null && !outer.names.has(name)) outer = outer.outer
      ;(outer ?? scope).names.set(name, value)
    } else scope.names.set(name, value)
  }

  protected *assign(target: Expression, value: Value, scope: Scope): Task<void> {
    switch (target.is) {
      case 'name':
        return this.set(target.name, value, scope)
      case 'tuple':
      case 'list':
        return yield* this.unpack(target.items, yield* this.items(value), scope)
      case 'attribute': {
        const owner = yield* this.evaluate(target.of, scope)
        if (owner instanceof Instance || owner instanceof Class || owner instanceof Module) {
          owner.members.set(target.name, value)
          return
        }
        throw raised('AttributeError', `'${typeName(owner)}' object has no attribute '${target.name}'`)
      }
      case 'item': {
        const owner = yield* this.evaluate(target.of, scope)
        const key = yield* this.evaluate(target.key, scope)
        if (owner instanceof Dict) owner.set(key, value)
        else if (owner instanceof List && key instanceof Slice) {
          const [from, to] = bounds(key, owner.items.length)
          owner.items.splice(from, Math.max(0, to - from), ...(yield* this.items(value)))
        } else if (owner instanceof List)
          owner.items[placeIn(owner.items.length, key, 'list assignment')] = value
        else if (owner instanceof Instance) yield* this.callMethod(owner, '__setitem__', [key, value])
        else throw raised('TypeError', `'${typeName(owner)}' object does not support item assignment`)
        return
      }
      default:
        throw raised('SyntaxError', 'cannot assign to expression')
    }
  }

  private *unpack(targets: readonly Expression[], values: readonly Value[], scope: Scope): Task<void> {
    const star = targets.findIndex(({ is }) => is === 'star')
    if (star < 0 && values.length !== targets.length)
      throw raised(
        'ValueError',
        values.length > targets.length
          ? `too many values to unpack (expected ${targets.length})`
          : `not enough values to unpack (expected ${targets.length}, got ${values.length})`,
      )
    const more = values.length - targets.length + 1
    for (const [at, target] of targets.entries()) {
      if (target.is === 'star') yield* this.assign(target.of, new List(values.slice(at, at + more)), scope)
      else yield* this.assign(target, values[star >= 0 && at > star ? at + more - 1 : at] ?? null, scope)
    }
  }

  protected *remove(target: Expression, scope: Scope): Task<void> {
    if (target.is === 'name') scope.names.delete(target.name)
    else if (target.is === 'attribute') {
      const owner = yield* this.evaluate(target.of, scope)
      if (owner instanceof Instance) owner.members.delete(target.name)
    } else if (target.is === 'item') {
      const owner = yield* this.evaluate(target.of, scope)
      const key = yield* this.evaluate(target.key, scope)
      if (owner instanceof Dict && !owner.delete(key)) throw raised('KeyError', key)
      if (owner instanceof List && key instanceof Slice) {
        const [from, to] = bounds(key, owner.items.length)
        owner.items.splice(from, Math.max(0, to - from))
      } else if (owner instanceof List)
        owner.items.splice(placeIn(owner.items.length, key, 'list assignment'), 1)
    }
  }

  // ── expressions

  *test(expression: Expression, scope: Scope): Task<boolean> {
    return yield* this.truth(yield* this.evaluate(expression, scope))
  }

  *evaluate(expression: Expression, scope: Scope): Task<Value> {
    switch (expression.is) {
      case 'value':
        return expression.value
      case 'bytes':
        return new Bytes(expression.text)
      case 'name':
        return this.find(expression.name, scope)
      case 'format':
        return yield* this.formatAll(expression.parts, scope)
      case 'list':
        return new List(yield* this.all(expression.items, scope))
      case 'tuple':
        return new Tuple(yield* this.all(expression.items, scope))
      case 'set':
        return new Group(yield* this.all(expression.items, scope))
      case 'dict': {
        const dict = new Dict()
        for (const [key, one] of expression.pairs) {
          const value = yield* this.evaluate(one, scope)
          if (key !== null) dict.set(yield* this.evaluate(key, scope), value)
          else if (value instanceof Dict) for (const pair of value.entries()) dict.set(...pair)
        }
        return dict
      }
      case 'comprehension':
        return yield* this.comprehended(expression, scope)
      case 'attribute':
        return yield* this.attribute(yield* this.evaluate(expression.of, scope), expression.name)
      case 'item': {
        const owner = yield* this.evaluate(expression.of, scope)
        return yield* this.item(owner, yield* this.evaluate(expression.key, scope))
      }
      case 'slice': {
        const parts: Value[] = []
        for (const part of [expression.from, expression.to, expression.by])
          parts.push(part === null ? null : yield* this.evaluate(part, scope))
        return new Slice(parts[0] ?? null, parts[1] ?? null, parts[2] ?? null)
      }
      case 'call':
        return yield* this.called(expression, scope)
      case 'unary':
        return yield* this.unary(expression.sign, yield* this.evaluate(expression.of, scope))
      case 'binary':
        return yield* this.binary(
          expression.sign,
          yield* this.evaluate(expression.left, scope),
          yield* this.evaluate(expression.right, scope),
        )
      case 'compare': {
        let left = yield* this.evaluate(expression.first, scope)
        for (const [sign, written] of expression.rest) {
          const right = yield* this.evaluate(written, scope)
          if (!(yield* this.compare(sign, left, right))) return false
          left = right
        }
        return true
      }
      case 'and':
      case 'or': {
        const left = yield* this.evaluate(expression.left, scope)
        const isEnough = (yield* this.truth(left)) === (expression.is === 'or')
        return isEnough ? left : yield* this.evaluate(expression.right, scope)
      }
      case 'if':
        return yield* this.evaluate(
          (yield* this.test(expression.test, scope)) ? expression.value : expression.otherwise,
          scope,
        )
      case 'lambda':
        return yield* this.makeFunction('<lambda>', expression.parameters, expression.body, scope)
      case 'walrus': {
        const value = yield* this.evaluate(expression.value, scope)
        this.set(expression.name, value, scope)
        return value
      }
      case 'star':
        throw raised('SyntaxError', "can't use starred expression here")
      case 'yield':
        return yield* this.yielded(expression, scope)
    }
  }

  private *yielded({ value, isFrom }: Expression & { readonly is: 'yield' }, scope: Scope): Task<Value> {
    const given = value === null ? null : yield* this.evaluate(value, scope)
    const give = (one: Value): Task<Value> => {
      const effect: Yielded = { effect: 'python-yield', value: one }
      return perform(effect)
    }
    if (!isFrom) return yield* give(given)
    for (const item of yield* this.items(given)) yield* give(item)
    return null
  }

  private *all(written: readonly Expression[], scope: Scope): Task<readonly Value[]> {
    const values: Value[] = []
    for (const one of written)
      if (one.is === 'star') values.push(...(yield* this.items(yield* this.evaluate(one.of, scope))))
      else values.push(yield* this.evaluate(one, scope))
    return values
  }

  private *formatAll(parts: readonly FormatPart[], scope: Scope): Task<string> {
    let text = ''
    for (const part of parts) {
      if (typeof part === 'string') {
        text += part
        continue
      }
      const value = yield* this.evaluate(part.value, scope)
      const format = yield* this.formatAll(part.format, scope)
      const shown =
        part.conversion === 'r'
          ? yield* this.repr(value)
          : value instanceof Instance || part.conversion === 's'
            ? yield* this.str(value)
            : value
      text += formatted(shown, format)
    }
    return text
  }

  private *comprehended(
    { makes, key, value, loops }: Expression & { readonly is: 'comprehension' },
    scope: Scope,
  ): Task<Value> {
    const inner: Scope = { ...scope, names: new Map(), outer: scope, elsewhere: new Map() }
    const found: Value[] = []
    const pairs: [Value, Value][] = []
    const machine = this
    const walk = function* ([loop, ...rest]: readonly Loop[]): Task<void> {
      if (loop === undefined) {
        if (key !== undefined)
          pairs.push([yield* machine.evaluate(key, inner), yield* machine.evaluate(value, inner)])
        else found.push(yield* machine.evaluate(value, inner))
        return
      }
      const source = yield* machine.iterator(yield* machine.evaluate(loop.source, inner))
      for (let item = yield* source.pull(); item !== END; item = yield* source.pull()) {
        yield* machine.spend()
        yield* machine.assign(loop.target, item, inner)
        let isWanted = true
        for (const condition of loop.conditions) isWanted &&= yield* machine.test(condition, inner)
        if (isWanted) yield* walk(rest)
      }
    }
    yield* walk(loops)
    if (makes === 'dict') return Dict.from(pairs)
    if (makes === 'set') return new Group(found)
    return makes === 'list' ? new List(found) : iteratorOver(found)
  }

  private *called({ of, args, line }: Expression & { readonly is: 'call' }, scope: Scope): Task<Value> {
    // `super()` takes its class and its object from the method that it stands in.
    if (of.is === 'name' && of.name === 'super' && args.length === 0) return superOf(scope)
    const callee = yield* this.evaluate(of, scope)
    const values: Value[] = []
    const named = new Map<string, Value>()
    for (const { value, name, star } of args as readonly Argument[]) {
      const given = yield* this.evaluate(value, scope)
      if (star === '*') values.push(...(yield* this.items(given)))
      else if (star === '**') {
        if (given instanceof Dict) for (const [key, one] of given.entries()) named.set(str(key), one)
      } else if (name === undefined) values.push(given)
      else named.set(name, given)
    }
    try {
      return yield* this.call(callee, values, named)
    } catch (error) {
      if (error instanceof Raised && error.lines.length === 0) error.lines.push({ line, name: nameOf(scope) })
      throw error
    }
  }

  protected *makeFunction(
    name: string,
    parameters: Func['parameters'],
    body: Func['body'],
    scope: Scope,
    isGenerator = false,
  ): Task<Func> {
    const defaults = new Map<string, Value>()
    for (const one of parameters)
      if (one.value !== undefined) defaults.set(one.name, yield* this.evaluate(one.value, scope))
    return new Func(name, parameters, defaults, body, scope, isGenerator)
  }

  protected *enter(callee: Func, args: readonly Value[], named: Named): Task<Value> {
    const { scope: outer, body } = callee
    const names = argumentsOf(callee, args, named)
    const scope: Scope = { names, outer, globals: outer.globals, elsewhere: new Map(), owner: callee }
    if (callee.isGenerator) return generatorOf(this.block(body as readonly Statement[], scope))
    if (++this.depth > MOST_DEPTH) {
      this.depth = 0
      throw raised('RecursionError', 'maximum recursion depth exceeded')
    }
    try {
      if (!Array.isArray(body)) return yield* this.evaluate(body as Expression, scope)
      const outcome = yield* this.block(body as readonly Statement[], scope)
      return typeof outcome === 'object' ? outcome.returned : null
    } finally {
      this.depth--
    }
  }
}
