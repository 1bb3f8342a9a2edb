// The objects of a running program in Python. A method that waits, for another command or a file, is a task.
import type { Task } from '../../kernel/task.ts'
import type { Run } from '../../linux/shell/program.ts'
import { bound, iteratorOver, methodFromType } from './calls.ts'
import { common, elementsOf, methodOf, union, without } from './methods.ts'
import { arithmetic, limited, MOST_ELEMENTS, placeIn, repeated, sliced } from './operators.ts'
import { percentFormatted, repr, str } from './text.ts'
import type { Named, Value } from './values.ts'
import {
  areEqual,
  Bytes,
  Class,
  compared,
  Dict,
  END,
  exception,
  Func,
  Group,
  Instance,
  Iterator,
  isNumber,
  isTrue,
  List,
  Module,
  Native,
  native,
  Raised,
  raised,
  Slice,
  Tuple,
  typeName,
  typeOf,
  Wrapped,
} from './values.ts'

/** Steps that cost as much as a command of a shell. */
const STEPS_PER_COMMAND = 50
const NO_NAMES: Named = new Map()

const SPECIAL: Readonly<Record<string, string>> = {
  ...{ '+': 'add', '-': 'sub', '*': 'mul', '/': 'truediv', '//': 'floordiv', '%': 'mod', '**': 'pow' },
  ...{ '|': 'or', '&': 'and', '^': 'xor' },
}

/** The operators, members and calls of objects. `Expressions` runs the functions that the program itself defines. */
export abstract class Objects {
  readonly run: Run
  private steps = 0

  constructor(run: Run) {
    this.run = run
  }

  protected abstract enter(callee: Func, args: readonly Value[], named: Named): Task<Value>

  protected *spend(): Task<void> {
    if (++this.steps < STEPS_PER_COMMAND) return
    this.steps = 0
    yield* this.run.effort.spend(1)
  }

  *truth(value: Value): Task<boolean> {
    if (!(value instanceof Instance)) return isTrue(value)
    for (const name of ['__bool__', '__len__'])
      if (value.of.find(name) !== undefined) return isTrue(yield* this.callMethod(value, name, []))
    return true
  }

  // ── operators

  protected *unary(sign: string, value: Value): Task<Value> {
    if (sign === 'not') return !(yield* this.truth(value))
    if (!isNumber(value))
      throw raised('TypeError', `bad operand type for unary ${sign}: '${typeName(value)}'`)
    const number = typeof value === 'boolean' ? BigInt(value) : value
    if (sign === '~') return typeof number === 'bigint' ? ~number : number
    return sign === '-' ? -number : number
  }

  *binary(sign: string, a: Value, b: Value): Task<Value> {
    if (isNumber(a) && isNumber(b)) return arithmetic(sign, a, b)
    const own = SPECIAL[sign]
    if (own !== undefined && a instanceof Instance && a.of.find(`__${own}__`) !== undefined)
      return yield* this.callMethod(a, `__${own}__`, [b])
    if (sign === '%' && typeof a === 'string') return percentFormatted(a, b)
    if (sign === '+') {
      if (typeof a === 'string' && typeof b === 'string') return limited(a + b)
      if (a instanceof List && b instanceof List) return new List([...a.items, ...b.items])
      if (a instanceof Tuple && b instanceof Tuple) return new Tuple([...a.items, ...b.items])
      if (a instanceof Bytes && b instanceof Bytes) return new Bytes(limited(a.text + b.text))
    }
    if (sign === '*') {
      const [many, count] = typeof a === 'bigint' ? [b, a] : [a, b]
      if (typeof count === 'bigint' || typeof count === 'boolean')
        return repeated(many, Math.max(0, Number(count)))
    }
    if (a instanceof Group && b instanceof Group) {
      if (sign === '|') return union(a, b)
      if (sign === '&') return common(a, b)
      if (sign === '-') return without(a, b)
      if (sign === '^') return union(without(a, b), without(b, a))
    }
    if (sign === '|' && a instanceof Dict && b instanceof Dict)
      return Dict.from([...a.entries(), ...b.entries()])
    if (sign === '+' && typeof a === 'string')
      throw raised('TypeError', `can only concatenate str (not "${typeName(b)}") to str`)
    throw raised(
      'TypeError',
      `unsupported operand type(s) for ${sign}: '${typeName(a)}' and '${typeName(b)}'`,
    )
  }

  *compare(sign: string, a: Value, b: Value): Task<boolean> {
    switch (sign) {
      case 'is':
      case 'is not':
        return (a === b) === (sign === 'is')
      case 'in':
      case 'not in':
        return (yield* this.has(b, a)) === (sign === 'in')
      case '==':
      case '!=': {
        const isSame =
          a instanceof Instance && a.of.find('__eq__') !== undefined
            ? isTrue(yield* this.callMethod(a, '__eq__', [b]))
            : areEqual(a, b)
        return isSame === (sign === '==')
      }
      default: {
        const own = { '<': '__lt__', '>': '__gt__', '<=': '__le__', '>=': '__ge__' }[sign] ?? ''
        if (a instanceof Instance && a.of.find(own) !== undefined)
          return isTrue(yield* this.callMethod(a, own, [b]))
        if (a instanceof Group && b instanceof Group) {
          const [small, large] = sign.startsWith('<') ? [a, b] : [b, a]
          const isPart = small.items.every((item) => large.all.has(item))
          return isPart && (sign.endsWith('=') || small.all.pairs.size < large.all.pairs.size)
        }
        const order = compared(a, b, sign)
        return sign === '<' ? order < 0 : sign === '>' ? order > 0 : sign === '<=' ? order <= 0 : order >= 0
      }
    }
  }

  private *has(all: Value, one: Value): Task<boolean> {
    if (typeof all === 'string') {
      if (typeof one === 'string') return all.includes(one)
      throw raised('TypeError', `'in <string>' requires string as left operand, not ${typeName(one)}`)
    }
    if (all instanceof Dict) return all.has(one)
    if (all instanceof Group) return all.all.has(one)
    if (all instanceof Instance && all.of.find('__contains__') !== undefined)
      return isTrue(yield* this.callMethod(all, '__contains__', [one]))
    for (const item of yield* this.items(all)) if (yield* this.compare('==', item, one)) return true
    return false
  }

  *item(owner: Value, key: Value): Task<Value> {
    if (owner instanceof Dict) {
      const value = owner.get(key)
      if (value !== undefined) return value
      if (owner.missing === undefined) throw raised('KeyError', key)
      const made = yield* this.call(owner.missing, [])
      owner.set(key, made)
      return made
    }
    if (owner instanceof Instance) return yield* this.callMethod(owner, '__getitem__', [key])
    // `list[int]` in an annotation that somebody keeps.
    if (owner instanceof Class) return owner
    const all =
      typeof owner === 'string' || owner instanceof Bytes || owner instanceof List || owner instanceof Tuple
        ? elementsOf(owner)
        : undefined
    if (all === undefined) throw raised('TypeError', `'${typeName(owner)}' object is not subscriptable`)
    if (!(key instanceof Slice)) {
      if (typeof key !== 'bigint' && typeof key !== 'boolean')
        throw raised(
          'TypeError',
          `${typeName(owner)} indices must be integers or slices, not ${typeName(key)}`,
        )
      return all[placeIn(all.length, key, typeName(owner) === 'str' ? 'string' : typeName(owner))] ?? null
    }
    const part = sliced(all, key)
    if (typeof owner === 'string') return part.join('')
    if (owner instanceof Bytes)
      return new Bytes(part.map((code) => String.fromCharCode(Number(code))).join(''))
    return owner instanceof List ? new List(part) : new Tuple(part)
  }

  // ── attributes and calls

  *attribute(owner: Value, name: string): Task<Value> {
    const found = yield* this.member(owner, name)
    if (found !== undefined) return found
    if (owner instanceof Module)
      throw raised('AttributeError', `module '${owner.name}' has no attribute '${name}'`)
    const whose = owner instanceof Class ? `type object '${owner.name}'` : `'${typeName(owner)}' object`
    throw raised('AttributeError', `${whose} has no attribute '${name}'`)
  }

  /** Undefined: there is none. */
  *member(owner: Value, name: string): Task<Value | undefined> {
    if (owner instanceof Module) return owner.members.get(name)
    if (owner instanceof Class) {
      if (name === '__name__') return owner.name
      const found = owner.find(name)
      if (found instanceof Wrapped)
        return found.kind === 'classmethod' ? bound(found.of, owner, this) : found.of
      return found ?? methodFromType(owner, name)
    }
    if (owner instanceof Instance) {
      const own = owner.members.get(name)
      if (own !== undefined) return own
      if (name === '__class__') return owner.of
      if (name === '__dict__') return Dict.from(owner.members)
      const found = owner.of.find(name)
      if (found instanceof Wrapped) {
        if (found.kind === 'property') return yield* this.call(found.of, [owner])
        return found.kind === 'classmethod' ? bound(found.of, owner.of, this) : found.of
      }
      return found instanceof Func || found instanceof Native ? bound(found, owner, this) : found
    }
    if (name === '__class__') return typeOf(owner)
    if (name === '__name__' && (owner instanceof Func || owner instanceof Native)) return owner.name
    if (owner instanceof Wrapped && name === 'setter') return native('setter', () => owner)
    if (owner instanceof List && name === 'sort') return this.sorter(owner)
    if (owner instanceof Iterator && name === 'close') return native('close', () => null)
    return methodOf(owner, name)
  }

  private sorter(list: List): Native {
    const machine = this
    return new Native('sort', function* (_args, named) {
      list.items = [...(yield* machine.sorted(list.items, named))]
      return null
    })
  }

  *sorted(items: readonly Value[], named: Named): Task<readonly Value[]> {
    const key = named.get('key') ?? null
    const keyed: { readonly item: Value; readonly by: Value }[] = []
    for (const item of items) keyed.push({ item, by: key === null ? item : yield* this.call(key, [item]) })
    const isReverse = isTrue(named.get('reverse') ?? false)
    const order = keyed.toSorted((a, b) => (isReverse ? compared(b.by, a.by) : compared(a.by, b.by)))
    return order.map(({ item }) => item)
  }

  *callMethod(owner: Value, name: string, args: readonly Value[]): Task<Value> {
    return yield* this.call(yield* this.attribute(owner, name), args)
  }

  *call(callee: Value, args: readonly Value[], named: Named = NO_NAMES): Task<Value> {
    yield* this.spend()
    if (callee instanceof Native) return yield* callee.call(args, named)
    if (callee instanceof Func) return yield* this.enter(callee, args, named)
    if (callee instanceof Class) return yield* this.construct(callee, args, named)
    if (callee instanceof Instance && callee.of.find('__call__') !== undefined)
      return yield* this.call(yield* this.attribute(callee, '__call__'), args, named)
    throw raised('TypeError', `'${typeName(callee)}' object is not callable`)
  }

  private *construct(kind: Class, args: readonly Value[], named: Named): Task<Value> {
    const maker = kind.line.find(({ make }) => make !== null)
    if (maker?.make != null && maker === kind) return yield* maker.make(args, named)
    const isException = kind.line.some(({ name }) => name === 'BaseException')
    const made = isException ? exception(kind, args) : new Instance(kind)
    const init = kind.find('__init__')
    if (init !== undefined) yield* this.call(init, [made, ...args], named)
    else if (!isException && (args.length > 0 || named.size > 0))
      throw raised('TypeError', `${kind.name}() takes no arguments`)
    return made
  }

  // ── iterators and texts

  *iterator(value: Value): Task<Iterator> {
    if (value instanceof Iterator) return value
    const all = elementsOf(value)
    if (all !== undefined) return iteratorOver(all)
    if (value instanceof Instance && (yield* this.member(value, '__iter__')) !== undefined) {
      const made = yield* this.callMethod(value, '__iter__', [])
      if (!(made instanceof Instance)) return yield* this.iterator(made)
      const machine = this
      return new Iterator('iterator', function* () {
        try {
          return yield* machine.callMethod(made, '__next__', [])
        } catch (error) {
          if (error instanceof Raised && error.value.of.name === 'StopIteration') return END
          throw error
        }
      })
    }
    throw raised('TypeError', `'${typeName(value)}' object is not iterable`)
  }

  *items(value: Value): Task<readonly Value[]> {
    const all = elementsOf(value)
    if (all !== undefined) return all
    const source = yield* this.iterator(value)
    const items: Value[] = []
    for (let item = yield* source.pull(); item !== END; item = yield* source.pull()) {
      yield* this.spend()
      if (items.push(item) > MOST_ELEMENTS) throw raised('RuntimeError', 'out of memory')
    }
    return items
  }

  *str(value: Value): Task<string> {
    if (value instanceof Instance && value.of.find('__str__') !== undefined)
      return str(yield* this.callMethod(value, '__str__', []))
    return value instanceof Instance && value.of.find('__repr__') !== undefined
      ? yield* this.repr(value)
      : str(value)
  }

  *repr(value: Value): Task<string> {
    if (value instanceof Instance && value.of.find('__repr__') !== undefined)
      return str(yield* this.callMethod(value, '__repr__', []))
    return repr(value)
  }
}
