// The modules about collections and numbers: `collections`, `itertools`, `functools`, `math`, `random`, `copy`, `typing`.
import type { Task } from '../../../kernel/task.ts'
import { atOnce } from '../../../kernel/task.ts'
import { step } from '../../../linux/shell/system.ts'
import { iteratorOver } from '../calls.ts'
import type { Machine } from '../machine.ts'
import { dictFrom, elementsOf } from '../methods.ts'
import type { Named, Value } from '../values.ts'
import {
  areEqual,
  Class,
  Dict,
  END,
  Group,
  Instance,
  Iterator,
  List,
  Module,
  method,
  Native,
  native,
  raised,
  Tuple,
  toIndex,
  toText,
  typeNamed,
} from '../values.ts'

type Bodies = Readonly<Record<string, Native['call']>>

const functions = (bodies: Bodies): Readonly<Record<string, Native>> =>
  Object.fromEntries(Object.entries(bodies).map(([name, body]) => [name, new Native(name, body)]))

/** A class whose objects have these fields, in this order. */
function tupleClass(name: string, fields: readonly string[]): Class {
  const all = (own: Value | undefined): readonly Value[] =>
    own instanceof Instance ? fields.map((field) => own.members.get(field) ?? null) : []
  return new Class(
    name,
    [typeNamed('object')],
    [
      method('__init__', ([own, ...values], named) => {
        for (const [at, field] of fields.entries()) {
          const value = values[at] ?? named.get(field)
          if (value === undefined)
            throw raised('TypeError', `${name}.__new__() missing 1 required positional argument: '${field}'`)
          if (own instanceof Instance) own.members.set(field, value)
        }
        return null
      }),
      method('__iter__', ([own]) => iteratorOver(all(own))),
      method('__getitem__', ([own, at]) => all(own).at(toIndex(at)) ?? null),
      method('_asdict', ([own]) =>
        Dict.from(fields.map((field, at) => [field, all(own)[at] ?? null] as const)),
      ),
      method('__eq__', ([own, other]) =>
        areEqual(new Tuple(all(own)), other instanceof Instance ? new Tuple(all(other)) : (other ?? null)),
      ),
    ],
  )
}

export const collections = (machine: Machine): Module =>
  new Module('collections', {
    defaultdict: native('defaultdict', ([factory = null, ...given], named) => {
      const dict = dictFrom(given[0], named)
      if (factory !== null) dict.missing = factory
      return dict
    }),
    OrderedDict: native('OrderedDict', ([given], named) => dictFrom(given, named)),
    namedtuple: native('namedtuple', ([name, fields]) =>
      tupleClass(
        toText(name),
        typeof fields === 'string' ? fields.split(/[\s,]+/) : (elementsOf(fields ?? null) ?? []).map(toText),
      ),
    ),
    ...functions({
      *Counter([given], named) {
        const dict = dictFrom(given instanceof Dict ? given : undefined, named)
        dict.missing = native('zero', () => 0n)
        if (given !== undefined && !(given instanceof Dict))
          for (const item of yield* machine.items(given))
            dict.set(item, BigInt(toIndex(dict.get(item) ?? 0n) + 1))
        return dict
      },
      *deque([given]) {
        return new List(given === undefined ? [] : yield* machine.items(given))
      },
    }),
  })

/** Every choice of one value from each list. */
const product = (lists: readonly (readonly Value[])[]): readonly (readonly Value[])[] =>
  lists.reduce<readonly (readonly Value[])[]>(
    (rows, items) => {
      if (rows.length * items.length > MOST_ROWS) throw raised('RuntimeError', 'out of memory')
      return rows.flatMap((row) => items.map((item) => [...row, item]))
    },
    [[]],
  )
const MOST_ROWS = 100_000

function combinations(
  items: readonly Value[],
  count: number,
  isOrdered: boolean,
): readonly (readonly Value[])[] {
  const places = product(Array.from({ length: count }, () => items.map((_item, at) => BigInt(at))))
  const isFine = isOrdered
    ? (row: readonly Value[]) => new Set(row).size === row.length
    : (row: readonly Value[]) => row.every((at, i) => i === 0 || Number(row[i - 1]) < Number(at))
  return places.filter(isFine).map((row) => row.map((at) => items[Number(at)] ?? null))
}

const rowsOf = (rows: readonly (readonly Value[])[]): Iterator =>
  iteratorOver(rows.map((row) => new Tuple(row)))

export function itertools(machine: Machine): Module {
  const chained = function* (all: readonly Value[]): Task<Value> {
    const items: Value[] = []
    for (const one of all) items.push(...(yield* machine.items(one)))
    return iteratorOver(items)
  }
  const chain = new Class(
    'chain',
    [typeNamed('object')],
    [
      [
        'from_iterable',
        new Native('from_iterable', function* ([all = null]) {
          return yield* chained(yield* machine.items(all))
        }),
      ],
    ],
    chained,
  )
  return new Module('itertools', {
    chain,
    count: native('count', ([start = 0n, by = 1n]) => {
      let next = BigInt(toIndex(start)) - BigInt(toIndex(by))
      return new Iterator('count', () => {
        next += BigInt(toIndex(by))
        return atOnce(next)
      })
    }),
    ...functions({
      *islice([value = null, ...edges]) {
        const [first = 0, second, by = 1] = edges.map((edge) =>
          edge === null ? Number.MAX_SAFE_INTEGER : toIndex(edge),
        )
        const [from, to] = second === undefined ? [0, first] : [first, second]
        const source = yield* machine.iterator(value)
        const items: Value[] = []
        for (let at = 0; at < to; at++) {
          const item = yield* source.pull()
          if (item === END) break
          if (at >= from && (at - from) % by === 0) items.push(item)
        }
        return iteratorOver(items)
      },
      *product(lists, named) {
        const all: (readonly Value[])[] = []
        for (const one of lists) all.push(yield* machine.items(one))
        return rowsOf(product(Array.from({ length: toIndex(named.get('repeat') ?? 1n) }, () => all).flat()))
      },
      *combinations([value = null, count]) {
        return rowsOf(combinations(yield* machine.items(value), toIndex(count), false))
      },
      *permutations([value = null, count]) {
        const items = yield* machine.items(value)
        return rowsOf(combinations(items, count === undefined ? items.length : toIndex(count), true))
      },
      *groupby([value = null, key], named) {
        const groups: [Value, Value[]][] = []
        const by = key ?? named.get('key') ?? null
        for (const item of yield* machine.items(value)) {
          const own = by === null ? item : yield* machine.call(by, [item])
          const last = groups.at(-1)
          if (last !== undefined && areEqual(last[0], own)) last[1].push(item)
          else groups.push([own, [item]])
        }
        return rowsOf(groups.map(([own, items]) => [own, iteratorOver(items)]))
      },
      *zip_longest(lists, named) {
        const all: (readonly Value[])[] = []
        for (const one of lists) all.push(yield* machine.items(one))
        const length = Math.max(0, ...all.map((items) => items.length))
        return rowsOf(
          Array.from({ length }, (_none, at) =>
            all.map((items) => items[at] ?? named.get('fillvalue') ?? null),
          ),
        )
      },
    }),
  })
}

const same = native('wrapper', ([value = null]) => value)

export const functools = (machine: Machine): Module =>
  new Module('functools', {
    ...{ wraps: native('wraps', () => same), cache: same },
    lru_cache: native('lru_cache', ([callee = null]) =>
      callee === null || typeof callee === 'bigint' ? same : callee,
    ),
    ...functions({
      *reduce([callee = null, value = null, start]) {
        const items = yield* machine.items(value)
        const [first = start, ...rest] = start === undefined ? items : [start, ...items]
        if (first === undefined) throw raised('TypeError', 'reduce() of empty iterable with no initial value')
        let all = first
        for (const item of rest) all = yield* machine.call(callee, [all, item])
        return all
      },
      *partial([callee = null, ...args], named) {
        return new Native('partial', (more, names) =>
          machine.call(callee, [...args, ...more], new Map([...named, ...names])),
        )
      },
    }),
  })

const MATH = {
  ...{ sqrt: Math.sqrt, exp: Math.exp, log10: Math.log10, log2: Math.log2, sin: Math.sin, cos: Math.cos },
  ...{ tan: Math.tan, atan: Math.atan, atan2: Math.atan2, pow: Math.pow, fabs: Math.abs, hypot: Math.hypot },
}

const real = (value: Value | undefined): number => {
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return Number(value)
  throw raised('TypeError', 'must be real number')
}

export const math = (): Module =>
  new Module('math', {
    ...{ pi: Math.PI, e: Math.E, inf: Number.POSITIVE_INFINITY, nan: Number.NaN },
    ...Object.fromEntries(
      Object.entries(MATH).map(([name, work]) => [
        name,
        native(name, (args) => {
          const result = (work as (...numbers: number[]) => number)(...args.map(real))
          if (Number.isNaN(result)) throw raised('ValueError', 'math domain error')
          return result
        }),
      ]),
    ),
    ...Object.fromEntries(
      (['ceil', 'floor', 'trunc'] as const).map((name) => [
        name,
        native(name, ([value]) => BigInt(Math[name](real(value)))),
      ]),
    ),
    log: native('log', ([value, base]) => {
      if (real(value) <= 0) throw raised('ValueError', 'math domain error')
      return Math.log(real(value)) / (base === undefined ? 1 : Math.log(real(base)))
    }),
    isclose: native(
      'isclose',
      ([a, b]) => Math.abs(real(a) - real(b)) <= 1e-9 * Math.max(Math.abs(real(a)), Math.abs(real(b))),
    ),
    gcd: native('gcd', (all) =>
      all.reduce<bigint>((sum, one) => {
        let [a, b] = [sum, BigInt(toIndex(one))]
        while (b !== 0n) [a, b] = [b, a % b]
        return a < 0n ? -a : a
      }, 0n),
    ),
  })

const chance = (): Task<number> => step((system) => system.random())

export function random(machine: Machine): Module {
  const from = function* (value: Value, named?: Named): Task<Value> {
    const items = yield* machine.items(value)
    if (items.length === 0) throw raised('IndexError', 'Cannot choose from an empty sequence')
    return items[Math.floor((yield* chance()) * items.length)] ?? named?.get('default') ?? null
  }
  const shuffled = function* (value: Value): Task<readonly Value[]> {
    const keyed: (readonly [number, Value])[] = []
    for (const item of yield* machine.items(value)) keyed.push([yield* chance(), item])
    return keyed.toSorted(([a], [b]) => a - b).map(([, item]) => item)
  }
  return new Module('random', {
    seed: native('seed', () => null),
    ...functions({
      *random() {
        return yield* chance()
      },
      *uniform([from_, to]) {
        return real(from_) + (yield* chance()) * (real(to) - real(from_))
      },
      *randint([least, most]) {
        return BigInt(toIndex(least) + Math.floor((yield* chance()) * (toIndex(most) - toIndex(least) + 1)))
      },
      *randrange([first, second]) {
        const [least, most] = second === undefined ? [0, toIndex(first)] : [toIndex(first), toIndex(second)]
        return BigInt(least + Math.floor((yield* chance()) * (most - least)))
      },
      *choice([value = null]) {
        return yield* from(value)
      },
      *choices([value = null], named) {
        const all: Value[] = []
        for (let left = toIndex(named.get('k') ?? 1n); left > 0; left--) all.push(yield* from(value))
        return new List(all)
      },
      *sample([value = null, count]) {
        return new List((yield* shuffled(value)).slice(0, toIndex(count)))
      },
      *shuffle([value = null]) {
        if (value instanceof List) value.items = [...(yield* shuffled(value))]
        return null
      },
    }),
  })
}

function deepCopy(value: Value): Value {
  if (value instanceof List) return new List(value.items.map(deepCopy))
  if (value instanceof Tuple) return new Tuple(value.items.map(deepCopy))
  if (value instanceof Dict)
    return Dict.from(value.entries().map(([key, one]) => [key, deepCopy(one)] as const))
  if (value instanceof Group) return new Group(value.items)
  if (value instanceof Instance)
    return new Instance(
      value.of,
      [...value.members].map(([key, one]) => [key, deepCopy(one)] as const),
    )
  return value
}

export const copy = (): Module =>
  new Module('copy', {
    deepcopy: native('deepcopy', ([value = null]) => deepCopy(value)),
    copy: native('copy', ([value = null]) => {
      if (value instanceof List) return new List(value.items)
      if (value instanceof Dict) return Dict.from(value.entries())
      return value instanceof Instance ? new Instance(value.of, value.members) : value
    }),
  })

const HINTS = 'Any Callable Dict Iterable Iterator List Mapping Optional Sequence Set Tuple Union'

/** Names that only annotations use. */
export const typing = (): Module =>
  new Module('typing', Object.fromEntries(HINTS.split(' ').map((name) => [name, typeNamed('object')])))

export const future = (): Module => new Module('__future__', { annotations: null, print_function: null })
