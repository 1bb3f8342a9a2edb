// The functions that each program in Python has from the start. Their types are in `types.ts`.
import type { Task } from '../../kernel/task.ts'
import { isInstance, iteratorOver } from './calls.ts'
import type { Machine } from './machine.ts'
import { elementsOf } from './methods.ts'
import { floored } from './operators.ts'
import { openFile } from './streams.ts'
import { formatted } from './text.ts'
import { typesOf } from './types.ts'
import type { Named, Value } from './values.ts'
import {
  Class,
  compared,
  Dict,
  END,
  EXCEPTIONS,
  Func,
  Instance,
  Iterator,
  isNumber,
  List,
  Module,
  Native,
  native,
  raised,
  Tuple,
  toIndex,
  toText,
  typeName,
  typeNamed,
  typeOf,
  Wrapped,
} from './values.ts'

type Body = (args: readonly Value[], named: Named) => Task<Value>

const wrapping = (kind: Wrapped['kind']): Native => native(kind, ([of = null]) => new Wrapped(kind, of))

/** Rounds as Python does: halves go to the even neighbour. */
function rounded(value: Value | undefined, digits: Value | undefined): Value {
  if (!isNumber(value ?? null))
    throw raised('TypeError', `type ${typeName(value ?? null)} doesn't define __round__ method`)
  if (typeof value === 'bigint' || typeof value === 'boolean') return BigInt(value)
  const number = Number(value)
  if (digits !== undefined && digits !== null)
    return Number(number.toFixed(Math.min(100, Math.max(0, toIndex(digits)))))
  const whole = Math.round(number)
  return BigInt(Math.abs(number % 1) === 0.5 && whole % 2 !== 0 ? whole - 1 : whole)
}

const inBase = (name: string, base: number, mark: string): Native =>
  native(name, ([value]) => {
    const number = BigInt(toIndex(value))
    return `${number < 0n ? '-' : ''}${mark}${(number < 0n ? -number : number).toString(base)}`
  })

/** Functions that are done at once. */
const QUICK: readonly Native[] = [
  ...[wrapping('property'), wrapping('staticmethod'), wrapping('classmethod')],
  ...[inBase('hex', 16, '0x'), inBase('oct', 8, '0o'), inBase('bin', 2, '0b')],
  native('abs', ([value = null]) => {
    if (typeof value === 'bigint') return value < 0n ? -value : value
    if (isNumber(value)) return Math.abs(Number(value))
    throw raised('TypeError', `bad operand type for abs(): '${typeName(value)}'`)
  }),
  native('round', ([value, digits], named) => rounded(value, digits ?? named.get('ndigits'))),
  native('chr', ([code]) => String.fromCodePoint(toIndex(code))),
  native('ord', ([sign]) => {
    const text = toText(sign)
    if ([...text].length !== 1)
      throw raised('TypeError', `ord() expected a character, but string of length ${text.length} found`)
    return BigInt(text.codePointAt(0) ?? 0)
  }),
  native('isinstance', ([value = null, kind = null]) => isInstance(value, kind)),
  native('issubclass', ([one = null, other = null]) => {
    const kinds = other instanceof Tuple ? other.items : [other]
    return (
      one instanceof Class &&
      kinds.some((kind) => kind instanceof Class && one.line.some(({ name }) => name === kind.name))
    )
  }),
  native(
    'callable',
    ([value = null]) => value instanceof Native || value instanceof Func || value instanceof Class,
  ),
  native('setattr', ([owner, name, value = null]) => {
    if (owner instanceof Instance || owner instanceof Class || owner instanceof Module)
      owner.members.set(toText(name), value)
    return null
  }),
  native('vars', ([owner]) =>
    owner instanceof Instance || owner instanceof Module ? Dict.from(owner.members) : new Dict(),
  ),
  native(
    'dir',
    ([owner]) =>
      new List(
        owner instanceof Instance || owner instanceof Module ? [...owner.members.keys()].toSorted() : [],
      ),
  ),
  native('id', () => 140_187_465_539_152n),
  native('divmod', ([a = null, b = null]) => {
    if (isNumber(a) && isNumber(b)) return new Tuple(floored(a, b))
    throw raised(
      'TypeError',
      `unsupported operand type(s) for divmod(): '${typeName(a)}' and '${typeName(b)}'`,
    )
  }),
  native('range', (args) => {
    const [first = 0, second, step = 1] = args.map(toIndex)
    const [from, to] = second === undefined ? [0, first] : [first, second]
    if (step === 0) throw raised('ValueError', 'range() arg 3 must not be zero')
    const count = Math.max(0, Math.ceil((to - from) / step))
    if (count > MOST_IN_RANGE)
      throw raised('RuntimeError', `a range has at most ${MOST_IN_RANGE} numbers here`)
    return new List(Array.from({ length: count }, (_none, at) => BigInt(from + at * step)))
  }),
]

const MOST_IN_RANGE = 1_000_000

/** The smallest value, or the largest. */
const extreme = (machine: Machine, name: 'min' | 'max'): Body =>
  function* (args, named) {
    const items = args.length === 1 ? yield* machine.items(args[0] ?? null) : args
    const key = named.get('key') ?? null
    let best: readonly [item: Value, by: Value] | undefined
    for (const item of items) {
      const by = key === null ? item : yield* machine.call(key, [item])
      const isBetter =
        best === undefined || (name === 'min' ? compared(by, best[1]) < 0 : compared(by, best[1], '>') > 0)
      if (isBetter) best = [item, by]
    }
    const found = best === undefined ? named.get('default') : best[0]
    if (found === undefined) throw raised('ValueError', `${name}() iterable argument is empty`)
    return found
  }

const member = (machine: Machine): Readonly<Record<string, Body>> => ({
  *getattr([owner = null, name, ...other]) {
    const found = yield* machine.member(owner, toText(name))
    if (found !== undefined) return found
    return other[0] === undefined ? yield* machine.attribute(owner, toText(name)) : other[0]
  },
  *hasattr([owner = null, name]) {
    return (yield* machine.member(owner, toText(name))) !== undefined
  },
})

const loops = (machine: Machine): Readonly<Record<string, Body>> => ({
  *iter([value = null]) {
    return yield* machine.iterator(value)
  },
  *next([value = null, ...other]) {
    const item = yield* (yield* machine.iterator(value)).pull()
    if (item !== END) return item
    if (other[0] === undefined) throw raised('StopIteration')
    return other[0]
  },
  *enumerate([value = null, start], named) {
    const source = yield* machine.iterator(value)
    let next = BigInt(toIndex(start ?? named.get('start') ?? 0n))
    return new Iterator('enumerate', function* () {
      const item = yield* source.pull()
      return item === END ? END : new Tuple([next++, item])
    })
  },
  *zip(args) {
    const sources: Iterator[] = []
    for (const one of args) sources.push(yield* machine.iterator(one))
    return new Iterator('zip', function* () {
      const row: Value[] = []
      for (const source of sources) {
        const item = yield* source.pull()
        if (item === END) return END
        row.push(item)
      }
      return row.length === 0 ? END : new Tuple(row)
    })
  },
  *map([callee = null, ...args]) {
    const sources: Iterator[] = []
    for (const one of args) sources.push(yield* machine.iterator(one))
    return new Iterator('map', function* () {
      const row: Value[] = []
      for (const source of sources) {
        const item = yield* source.pull()
        if (item === END) return END
        row.push(item)
      }
      return yield* machine.call(callee, row)
    })
  },
  *filter([callee = null, value = null]) {
    const source = yield* machine.iterator(value)
    return new Iterator('filter', function* () {
      for (let item = yield* source.pull(); item !== END; item = yield* source.pull())
        if (yield* machine.truth(callee === null ? item : yield* machine.call(callee, [item]))) return item
      return END
    })
  },
  *reversed([value = null]) {
    return iteratorOver((yield* machine.items(value)).toReversed())
  },
  *sorted([value = null], named) {
    return new List(yield* machine.sorted(yield* machine.items(value), named))
  },
  *sum([value = null, start], named) {
    let sum: Value = start ?? named.get('start') ?? 0n
    for (const item of yield* machine.items(value)) sum = yield* machine.binary('+', sum, item)
    return sum
  },
  *any([value = null]) {
    const source = yield* machine.iterator(value)
    for (let item = yield* source.pull(); item !== END; item = yield* source.pull())
      if (yield* machine.truth(item)) return true
    return false
  },
  *all([value = null]) {
    const source = yield* machine.iterator(value)
    for (let item = yield* source.pull(); item !== END; item = yield* source.pull())
      if (!(yield* machine.truth(item))) return false
    return true
  },
  *len([value = null]) {
    const all = elementsOf(value)
    if (all !== undefined) return BigInt(all.length)
    if (value instanceof Instance && value.of.find('__len__') !== undefined)
      return yield* machine.callMethod(value, '__len__', [])
    throw raised('TypeError', `object of type '${typeName(value)}' has no len()`)
  },
})

const talk = (machine: Machine): Readonly<Record<string, Body>> => ({
  *print(args, named) {
    const words: string[] = []
    for (const one of args) words.push(yield* machine.str(one))
    const text = words.join(toText(named.get('sep') ?? ' ')) + toText(named.get('end') ?? '\n')
    const file = named.get('file') ?? null
    if (file === null) yield* machine.run.streams.stdout.write(text)
    else yield* machine.callMethod(file, 'write', [text])
    return null
  },
  *input([prompt = '']) {
    yield* machine.run.streams.stdout.write(yield* machine.str(prompt))
    const line = yield* machine.run.streams.stdin.line()
    if (line === null) throw raised('EOFError', 'EOF when reading a line')
    return line.replace(/\n$/, '')
  },
  *open([path = null, mode = 'r'], named) {
    return yield* openFile(machine, yield* machine.str(path), toText(named.get('mode') ?? mode))
  },
  *repr([value = null]) {
    return yield* machine.repr(value)
  },
  *format([value = null, spec = '']) {
    return formatted(value instanceof Instance ? yield* machine.str(value) : value, toText(spec))
  },
  *hash([value = null]) {
    return BigInt((yield* machine.repr(value)).length)
  },
})

export function builtinsOf(machine: Machine): ReadonlyMap<string, Value> {
  const types = typesOf(machine)
  const bodies = { ...member(machine), ...loops(machine), ...talk(machine) }
  return new Map<string, Value>([
    ...EXCEPTIONS,
    ['object', typeNamed('object')],
    ['Ellipsis', 'Ellipsis'],
    ['NotImplemented', 'NotImplemented'],
    ...QUICK.map((one) => [one.name, one] as const),
    ...Object.entries(bodies).map(([name, body]) => [name, new Native(name, body)] as const),
    ...[...extremes(machine), ...types.map((one) => [one.name, one] as const)],
    // A value's class is the one by which the program names it.
    [
      'type',
      native('type', ([value = null]) => types.find(({ name }) => name === typeName(value)) ?? typeOf(value)),
    ],
  ])
}

const extremes = (machine: Machine): readonly (readonly [string, Value])[] =>
  (['min', 'max'] as const).map((name) => [name, new Native(name, extreme(machine, name))])
