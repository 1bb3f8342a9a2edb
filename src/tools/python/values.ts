// The values of Python. Numbers without a point are `bigint`, others `number`; texts, truth values and None are those of JavaScript.
import type { Task } from '../../kernel/task.ts'
import { atOnce } from '../../kernel/task.ts'
import type { Expression, Parameter, Statement } from './syntax.ts'

export type Value = null | boolean | bigint | number | string | Thing

export type Thing =
  | Bytes
  | List
  | Tuple
  | Dict
  | Group
  | Func
  | Native
  | Class
  | Instance
  | Module
  | Iterator
  | Slice
  | Wrapped

export type Named = ReadonlyMap<string, Value>

export class Bytes {
  /** A character for each byte. */
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

export class List {
  items: Value[]
  constructor(items: readonly Value[] = []) {
    this.items = [...items]
  }
}

export class Tuple {
  readonly items: readonly Value[]
  constructor(items: readonly Value[]) {
    this.items = items
  }
}

export class Dict {
  readonly pairs = new Map<unknown, [key: Value, value: Value]>()
  /** Makes the value of a missing key; absent: it is an error. */
  missing: Value | undefined = undefined

  static from(pairs: Iterable<readonly [Value, Value]>): Dict {
    const dict = new Dict()
    for (const [key, value] of pairs) dict.set(key, value)
    return dict
  }

  get(key: Value): Value | undefined {
    return this.pairs.get(hashOf(key))?.[1]
  }

  set(key: Value, value: Value): void {
    const hash = hashOf(key)
    const pair = this.pairs.get(hash)
    if (pair === undefined) this.pairs.set(hash, [key, value])
    else pair[1] = value
  }

  has(key: Value): boolean {
    return this.pairs.has(hashOf(key))
  }

  delete(key: Value): boolean {
    return this.pairs.delete(hashOf(key))
  }

  entries(): readonly (readonly [Value, Value])[] {
    return [...this.pairs.values()]
  }
}

/** A `set`, or a `frozenset`. */
export class Group {
  readonly all: Dict
  constructor(items: Iterable<Value> = []) {
    this.all = Dict.from([...items].map((item) => [item, null] as const))
  }

  get items(): readonly Value[] {
    return this.all.entries().map(([key]) => key)
  }
}

export interface Scope {
  readonly names: Map<string, Value>
  /** The scope around it; null: it is the module's. */
  readonly outer: Scope | null
  readonly globals: Map<string, Value>
  /** Names that belong to the module, or to a function around this one. */
  readonly elsewhere: Map<string, 'global' | 'nonlocal'>
  /** The function that runs. */
  readonly owner: Func | null
}

export class Func {
  readonly name: string
  readonly parameters: readonly Parameter[]
  readonly defaults: ReadonlyMap<string, Value>
  readonly body: readonly Statement[] | Expression
  readonly scope: Scope
  readonly isGenerator: boolean
  /** The class that defines it. */
  home: Class | null = null

  constructor(
    name: string,
    parameters: readonly Parameter[],
    defaults: ReadonlyMap<string, Value>,
    body: readonly Statement[] | Expression,
    scope: Scope,
    isGenerator: boolean,
  ) {
    this.name = name
    this.parameters = parameters
    this.defaults = defaults
    this.body = body
    this.scope = scope
    this.isGenerator = isGenerator
  }
}

export class Native {
  readonly name: string
  readonly call: (args: readonly Value[], named: Named) => Task<Value>
  constructor(name: string, call: (args: readonly Value[], named: Named) => Task<Value>) {
    this.name = name
    this.call = call
  }
}

/** A function that never waits. */
export const native = (name: string, call: (args: readonly Value[], named: Named) => Value): Native =>
  new Native(name, (args, named) => atOnce(call(args, named)))

/** The same with its name, as a member of an object or a class. */
export const method = (name: string, call: Parameters<typeof native>[1]): readonly [string, Native] => [
  name,
  native(name, call),
]

export class Class {
  readonly name: string
  readonly bases: readonly Class[]
  readonly members: Map<string, Value>
  /** Makes an object of a type that the language itself has. */
  readonly make: Native['call'] | null

  constructor(
    name: string,
    bases: readonly Class[],
    members: Iterable<readonly [string, Value]> = [],
    make: Native['call'] | null = null,
  ) {
    this.name = name
    this.bases = bases
    this.members = new Map(members)
    this.make = make
  }

  /** The class and those that it comes from, in the order in which members are looked for. */
  get line(): readonly Class[] {
    const all = [this as Class, ...this.bases.flatMap((base) => base.line)]
    return all.filter((one, at) => all.lastIndexOf(one) === at)
  }

  find(name: string): Value | undefined {
    for (const one of this.line) if (one.members.has(name)) return one.members.get(name)
    return undefined
  }
}

export class Instance {
  readonly of: Class
  readonly members: Map<string, Value>
  constructor(of: Class, members: Iterable<readonly [string, Value]> = []) {
    this.of = of
    this.members = new Map(members)
  }
}

export class Module {
  readonly name: string
  readonly members: Map<string, Value>
  constructor(name: string, members: Readonly<Record<string, Value>>) {
    this.name = name
    this.members = new Map(Object.entries(members))
  }
}

/** The end of an iterator. */
export const END = Symbol('end')

export class Iterator {
  readonly kind: string
  readonly pull: () => Task<Value | typeof END>
  constructor(kind: string, pull: () => Task<Value | typeof END>) {
    this.kind = kind
    this.pull = pull
  }
}

export class Slice {
  readonly from: Value
  readonly to: Value
  readonly by: Value
  constructor(from: Value, to: Value, by: Value) {
    this.from = from
    this.to = to
    this.by = by
  }
}

/** `@property`, `@staticmethod`, `@classmethod`. */
export class Wrapped {
  readonly kind: 'property' | 'staticmethod' | 'classmethod'
  readonly of: Value
  constructor(kind: Wrapped['kind'], of: Value) {
    this.kind = kind
    this.of = of
  }
}

/** An error of the program. */
export class Raised extends Error {
  readonly value: Instance
  /** The lines and functions that it has passed, from the inside to the outside. */
  readonly lines: { readonly line: number; readonly name: string }[] = []
  constructor(value: Instance) {
    super()
    this.value = value
  }
}

const OBJECT = new Class('object', [])
const BASE = new Class('BaseException', [OBJECT])

/** Exceptions, each with its base. */
const TREE: readonly (readonly [name: string, base: string])[] = [
  ...[
    ['Exception', 'BaseException'],
    ['SystemExit', 'BaseException'],
    ['KeyboardInterrupt', 'BaseException'],
  ],
  ...[
    ['ArithmeticError', 'Exception'],
    ['ZeroDivisionError', 'ArithmeticError'],
    ['OverflowError', 'ArithmeticError'],
  ],
  ...[
    ['LookupError', 'Exception'],
    ['KeyError', 'LookupError'],
    ['IndexError', 'LookupError'],
  ],
  ...[
    ['ValueError', 'Exception'],
    ['UnicodeDecodeError', 'ValueError'],
    ['TypeError', 'Exception'],
  ],
  ...[
    ['AttributeError', 'Exception'],
    ['NameError', 'Exception'],
    ['AssertionError', 'Exception'],
  ],
  ...[
    ['OSError', 'Exception'],
    ['FileNotFoundError', 'OSError'],
    ['PermissionError', 'OSError'],
  ],
  ...[
    ['IsADirectoryError', 'OSError'],
    ['FileExistsError', 'OSError'],
    ['TimeoutError', 'OSError'],
    ['ConnectionError', 'OSError'],
  ],
  ...[
    ['RuntimeError', 'Exception'],
    ['RecursionError', 'RuntimeError'],
    ['NotImplementedError', 'RuntimeError'],
  ],
  ...[
    ['StopIteration', 'Exception'],
    ['ImportError', 'Exception'],
    ['ModuleNotFoundError', 'ImportError'],
    ['EOFError', 'Exception'],
  ],
].map(([name = '', base = '']) => [name, base])

export const EXCEPTIONS: ReadonlyMap<string, Class> = TREE.reduce(
  (all, [name, base]) => all.set(name, new Class(name, [all.get(base) ?? BASE])),
  new Map<string, Class>([['BaseException', BASE]]),
)

export const exceptionClass = (name: string): Class => EXCEPTIONS.get(name) ?? BASE

export const exception = (kind: Class, args: readonly Value[]): Instance =>
  new Instance(kind, [['args', new Tuple(args)]])

export const raised = (name: string, ...args: readonly Value[]): Raised =>
  new Raised(exception(exceptionClass(name), args))

const TYPES: ReadonlyMap<string, Class> = new Map(
  'int float str bytes list tuple dict set NoneType function builtin_function_or_method type module generator slice property'
    .split(' ')
    .map((name) => [name, new Class(name, [OBJECT])]),
)
const BOOL = new Class('bool', [TYPES.get('int') ?? OBJECT])

export const typeNamed = (name: string): Class =>
  name === 'object' ? OBJECT : name === 'bool' ? BOOL : (TYPES.get(name) ?? OBJECT)

export function typeOf(value: Value): Class {
  if (value === null) return typeNamed('NoneType')
  if (typeof value === 'boolean') return BOOL
  if (typeof value === 'bigint') return typeNamed('int')
  if (typeof value === 'number') return typeNamed('float')
  if (typeof value === 'string') return typeNamed('str')
  if (value instanceof Instance) return value.of
  if (value instanceof List) return typeNamed('list')
  if (value instanceof Tuple) return typeNamed('tuple')
  if (value instanceof Dict) return typeNamed('dict')
  if (value instanceof Group) return typeNamed('set')
  if (value instanceof Bytes) return typeNamed('bytes')
  if (value instanceof Func) return typeNamed('function')
  if (value instanceof Native) return typeNamed('builtin_function_or_method')
  if (value instanceof Class) return typeNamed('type')
  if (value instanceof Module) return typeNamed('module')
  return typeNamed(value instanceof Slice ? 'slice' : value instanceof Iterator ? 'generator' : 'property')
}

export const typeName = (value: Value): string => typeOf(value).name

/** Values inside each other. Programs can nest lists without end. */
const MOST_DEPTH = 1_000

function checkDepth(depth: number): void {
  if (depth > MOST_DEPTH) throw raised('RecursionError', 'maximum recursion depth exceeded')
}

/** Equal keys have the same hash. It is a text, or the object itself if it equals no other one. */
export function hashOf(value: Value, depth = 0): unknown {
  checkDepth(depth)
  if (value === null) return 'n'
  if (typeof value === 'string') return `s${value}`
  if (typeof value === 'boolean') return value ? 'i1' : 'i0'
  if (typeof value === 'bigint') return `i${value}`
  if (typeof value === 'number') return Number.isInteger(value) ? `i${BigInt(value)}` : `f${value}`
  if (value instanceof Bytes) return `b${value.text}`
  if (value instanceof List || value instanceof Dict || value instanceof Group)
    throw raised('TypeError', `unhashable type: '${typeName(value)}'`)
  if (!(value instanceof Tuple)) return value
  const parts = value.items.map((item) => hashOf(item, depth + 1))
  return parts.every((part) => typeof part === 'string') ? `t${JSON.stringify(parts)}` : value
}

export function isTrue(value: Value): boolean {
  if (value === null || value === false || value === 0n || value === 0 || value === '') return false
  if (value instanceof List || value instanceof Tuple) return value.items.length > 0
  if (value instanceof Dict) return value.pairs.size > 0
  if (value instanceof Group) return value.all.pairs.size > 0
  return !(value instanceof Bytes) || value.text !== ''
}

export const isNumber = (value: Value): value is bigint | number | boolean =>
  typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean'

export function areEqual(a: Value, b: Value, depth = 0): boolean {
  checkDepth(depth)
  if (a === b) return true
  // `1 == 1.0 == True`.
  if (isNumber(a) && isNumber(b)) return Number(a) === Number(b)
  if (a instanceof Bytes && b instanceof Bytes) return a.text === b.text
  if ((a instanceof List && b instanceof List) || (a instanceof Tuple && b instanceof Tuple))
    return (
      a.items.length === b.items.length &&
      a.items.every((item, at) => areEqual(item, b.items[at] ?? null, depth + 1))
    )
  if (a instanceof Dict && b instanceof Dict)
    return (
      a.pairs.size === b.pairs.size &&
      a.entries().every(([key, value]) => b.has(key) && areEqual(value, b.get(key) ?? null, depth + 1))
    )
  if (a instanceof Group && b instanceof Group)
    return a.all.pairs.size === b.all.pairs.size && a.items.every((item) => b.all.has(item))
  return false
}

/** Less than 0: `a` comes first. */
export function compared(a: Value, b: Value, sign = '<', depth = 0): number {
  checkDepth(depth)
  if (isNumber(a) && isNumber(b)) return Number(a) - Number(b)
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0
  if (a instanceof Bytes && b instanceof Bytes) return a.text < b.text ? -1 : a.text > b.text ? 1 : 0
  if ((a instanceof List && b instanceof List) || (a instanceof Tuple && b instanceof Tuple)) {
    for (const [at, item] of a.items.entries()) {
      const other = b.items[at]
      if (other === undefined) return 1
      if (!areEqual(item, other)) return compared(item, other, sign, depth + 1)
    }
    return a.items.length - b.items.length
  }
  throw raised(
    'TypeError',
    `'${sign}' not supported between instances of '${typeName(a)}' and '${typeName(b)}'`,
  )
}

/** A whole number as an index or a count. */
export function toIndex(value: Value | undefined): number {
  if (typeof value === 'bigint' || typeof value === 'boolean') return Number(value)
  throw raised('TypeError', `'${typeName(value ?? null)}' object cannot be interpreted as an integer`)
}

export const toText = (value: Value | undefined): string => {
  if (typeof value === 'string') return value
  throw raised('TypeError', `expected str instance, ${typeName(value ?? null)} found`)
}
