// The methods of texts, lists, dictionaries and sets. `list.sort(key=…)` calls back into the program, so it is in `objects.ts`.
import { bytesOfText, textOfBytes } from '../../linux/encodings/byte-text.ts'
import { formatted, repr, str } from './text.ts'
import type { Named, Native, Value } from './values.ts'
import {
  areEqual,
  Bytes,
  Dict,
  Group,
  hashOf,
  List,
  native,
  raised,
  Tuple,
  toIndex,
  toText,
  typeName,
} from './values.ts'

type Method<T> = (own: T, args: readonly Value[], named: Named) => Value

export const toBytes = (text: string): Bytes =>
  new Bytes(Array.from(bytesOfText(text), (byte) => String.fromCharCode(byte)).join(''))
export const fromBytes = ({ text }: Bytes): string =>
  textOfBytes(Uint8Array.from(text, (sign) => sign.charCodeAt(0)))

/** The elements of a list, a text or another value that holds them. Undefined: it holds none. */
export function elementsOf(value: Value): readonly Value[] | undefined {
  if (typeof value === 'string') return [...value]
  if (value instanceof List || value instanceof Tuple || value instanceof Group) return value.items
  if (value instanceof Dict) return value.entries().map(([key]) => key)
  return value instanceof Bytes ? [...value.text].map((sign) => BigInt(sign.charCodeAt(0))) : undefined
}

const elements = (value: Value | undefined): readonly Value[] => {
  const found = elementsOf(value ?? null)
  if (found === undefined) throw raised('TypeError', `'${typeName(value ?? null)}' object is not iterable`)
  return found
}

const SPACE = /[ \t\n\r\f\v\u00a0]/

/** `strip`, `lstrip` and `rstrip`. */
const stripped =
  (isLeft: boolean, isRight: boolean): Method<string> =>
  (own, [signs = null]) => {
    const isGone = (sign: string): boolean =>
      signs === null ? SPACE.test(sign) : toText(signs).includes(sign)
    let [from, to] = [0, own.length]
    while (isLeft && from < to && isGone(own.charAt(from))) from++
    while (isRight && to > from && isGone(own.charAt(to - 1))) to--
    return own.slice(from, to)
  }

function split(own: string, separator: Value, most: number): string[] {
  if (separator === null) {
    const rest = own.trim()
    if (rest === '') return []
    if (most < 0) return rest.split(/\s+/)
    const parts: string[] = []
    let left = rest
    for (let i = 0; i < most && left !== ''; i++) {
      const [, first = '', others = ''] = /^(\S+)\s*([\s\S]*)$/.exec(left) ?? []
      parts.push(first)
      left = others
    }
    return left === '' ? parts : [...parts, left]
  }
  const by = toText(separator)
  if (by === '') throw raised('ValueError', 'empty separator')
  const parts = own.split(by)
  return most < 0 || parts.length <= most + 1 ? parts : [...parts.slice(0, most), parts.slice(most).join(by)]
}

function rsplit(own: string, separator: Value, most: number): string[] {
  if (most < 0) return split(own, separator, -1)
  const by = separator === null ? ' ' : toText(separator)
  const parts = split(own, separator, -1)
  return parts.length <= most + 1
    ? parts
    : [parts.slice(0, parts.length - most).join(by), ...parts.slice(parts.length - most)]
}

const place =
  (isLast: boolean, isStrict: boolean): Method<string> =>
  (own, [part, from = 0n, to = BigInt(own.length)]) => {
    const text = own.slice(0, toIndex(to))
    const at = isLast ? text.lastIndexOf(toText(part)) : text.indexOf(toText(part), toIndex(from))
    if (at < 0 && isStrict) throw raised('ValueError', 'substring not found')
    return BigInt(at)
  }

const hasEnd =
  (isStart: boolean): Method<string> =>
  (own, [ends = null]) =>
    (ends instanceof Tuple ? ends.items : [ends]).some((end) =>
      isStart ? own.startsWith(toText(end)) : own.endsWith(toText(end)),
    )

const padded =
  (side: 'left' | 'right' | 'both'): Method<string> =>
  (own, [width = 0n, by = ' ']) => {
    const room = Math.min(100_000, toIndex(width)) - own.length
    if (room <= 0) return own
    const before = side === 'right' ? room : side === 'both' ? Math.floor(room / 2) : 0
    return toText(by).repeat(before) + own + toText(by).repeat(room - before)
  }

const is =
  (pattern: RegExp): Method<string> =>
  (own) =>
    pattern.test(own)

const titled = (own: string): string =>
  own
    .toLowerCase()
    .replace(/(^|[^\p{L}])(\p{L})/gu, (_all, before: string, letter: string) => before + letter.toUpperCase())

/** `"{} {name:>5}".format(…)` */
const formatCall: Method<string> = (own, args, named) => {
  let next = 0
  return own.replace(
    /\{\{|\}\}|\{([^{}:!]*)(?:!(\w))?(?::((?:[^{}]|\{[^{}]*\})*))?\}/g,
    (all, field: string | undefined, conversion?: string, spec = '') => {
      if (field === undefined) return all.charAt(0)
      const [, first = '', rest = ''] = /^(\w*)([\s\S]*)$/.exec(field) ?? []
      let value = first === '' ? args[next++] : /^\d+$/.test(first) ? args[Number(first)] : named.get(first)
      if (value === undefined)
        throw first === '' || /^\d+$/.test(first)
          ? raised('IndexError', 'Replacement index out of range for positional args tuple')
          : raised('KeyError', first)
      for (const [, key = ''] of rest.matchAll(/\[([^\]]*)\]/g))
        value = (value instanceof Dict ? value.get(key) : elementsOf(value)?.[Number(key)]) ?? null
      const inner = spec.replace(/\{(\w*)\}/g, (_part: string, name: string) =>
        str((name === '' ? args[next++] : (named.get(name) ?? args[Number(name)])) ?? null),
      )
      return formatted(conversion === 'r' ? repr(value) : value, inner)
    },
  )
}

const TEXT: Readonly<Record<string, Method<string>>> = {
  upper: (own) => own.toUpperCase(),
  lower: (own) => own.toLowerCase(),
  casefold: (own) => own.toLowerCase(),
  title: titled,
  capitalize: (own) => own.charAt(0).toUpperCase() + own.slice(1).toLowerCase(),
  swapcase: (own) =>
    [...own].map((sign) => (sign === sign.toUpperCase() ? sign.toLowerCase() : sign.toUpperCase())).join(''),
  strip: stripped(true, true),
  lstrip: stripped(true, false),
  rstrip: stripped(false, true),
  split: (own, [by = null, most = -1n], named) =>
    new List(split(own, named.get('sep') ?? by, toIndex(named.get('maxsplit') ?? most))),
  rsplit: (own, [by = null, most = -1n], named) =>
    new List(rsplit(own, named.get('sep') ?? by, toIndex(named.get('maxsplit') ?? most))),
  splitlines: (own, [keeps = false], named) => {
    const lines = own.match(/[^\n]*\n|[^\n]+$/g) ?? []
    return new List(
      (named.get('keepends') ?? keeps) === true ? lines : lines.map((line) => line.replace(/\r?\n$/, '')),
    )
  },
  join: (own, [parts]) =>
    elements(parts)
      .map((part, at) => {
        if (typeof part === 'string') return part
        throw raised('TypeError', `sequence item ${at}: expected str instance, ${typeName(part)} found`)
      })
      .join(own),
  replace: (own, [from, to, most = -1n]) => {
    const parts = own.split(toText(from))
    const count = toIndex(most)
    if (count < 0 || parts.length <= count + 1) return parts.join(toText(to))
    return `${parts.slice(0, count + 1).join(toText(to))}${toText(from)}${parts.slice(count + 1).join(toText(from))}`
  },
  startswith: hasEnd(true),
  endswith: hasEnd(false),
  removeprefix: (own, [start]) => (own.startsWith(toText(start)) ? own.slice(toText(start).length) : own),
  removesuffix: (own, [end]) =>
    own.endsWith(toText(end)) ? own.slice(0, own.length - toText(end).length) : own,
  find: place(false, false),
  rfind: place(true, false),
  index: place(false, true),
  rindex: place(true, true),
  count: (own, [part]) => BigInt(toText(part) === '' ? own.length + 1 : own.split(toText(part)).length - 1),
  partition: (own, [by]) => {
    const at = own.indexOf(toText(by))
    return new Tuple(at < 0 ? [own, '', ''] : [own.slice(0, at), by ?? '', own.slice(at + toText(by).length)])
  },
  rpartition: (own, [by]) => {
    const at = own.lastIndexOf(toText(by))
    return new Tuple(at < 0 ? ['', '', own] : [own.slice(0, at), by ?? '', own.slice(at + toText(by).length)])
  },
  ljust: padded('left'),
  rjust: padded('right'),
  center: padded('both'),
  zfill: (own, [width = 0n]) => {
    const [, sign = '', rest = ''] = /^([+-]?)([\s\S]*)$/.exec(own) ?? []
    return sign + rest.padStart(Math.min(100_000, toIndex(width)) - sign.length, '0')
  },
  expandtabs: (own, [size = 8n]) => own.replaceAll('\t', ' '.repeat(toIndex(size))),
  isdigit: is(/^\d+$/),
  isnumeric: is(/^\p{N}+$/u),
  isdecimal: is(/^\d+$/),
  isalpha: is(/^\p{L}+$/u),
  isalnum: is(/^[\p{L}\p{N}]+$/u),
  isspace: is(/^\s+$/),
  isupper: (own) => own !== own.toLowerCase() && own === own.toUpperCase(),
  islower: (own) => own !== own.toUpperCase() && own === own.toLowerCase(),
  isidentifier: is(/^[\p{L}_][\p{L}\p{N}_]*$/u),
  encode: (own) => toBytes(own),
  format: formatCall,
  format_map: (own, [map]) =>
    formatCall(
      own,
      [],
      new Map(map instanceof Dict ? map.entries().map(([key, value]) => [str(key), value]) : []),
    ),
}

const BYTES: Readonly<Record<string, Method<Bytes>>> = {
  decode: (own) => fromBytes(own),
  hex: ({ text }) => [...text].map((sign) => sign.charCodeAt(0).toString(16).padStart(2, '0')).join(''),
  strip: ({ text }) => new Bytes(text.trim()),
  startswith: ({ text }, [start]) => start instanceof Bytes && text.startsWith(start.text),
  split: ({ text }, [by]) =>
    new List(
      (by instanceof Bytes ? text.split(by.text) : text.trim().split(/\s+/)).map((part) => new Bytes(part)),
    ),
}

function indexIn(items: readonly Value[], value: Value | undefined, kind: string): number {
  const at = items.findIndex((item) => areEqual(item, value ?? null))
  if (at < 0)
    throw raised(
      'ValueError',
      `${kind === 'list' ? repr(value ?? null) : 'tuple.index(x): x'} is not in ${kind}`,
    )
  return at
}

const LIST: Readonly<Record<string, Method<List>>> = {
  append: (own, [value = null]) => {
    own.items.push(value)
    return null
  },
  extend: (own, [more]) => {
    own.items.push(...elements(more))
    return null
  },
  insert: (own, [at, value = null]) => {
    own.items.splice(toIndex(at), 0, value)
    return null
  },
  pop: (own, [at = -1n]) => {
    const index = toIndex(at) < 0 ? own.items.length + toIndex(at) : toIndex(at)
    if (own.items.length === 0) throw raised('IndexError', 'pop from empty list')
    if (index < 0 || index >= own.items.length) throw raised('IndexError', 'pop index out of range')
    return own.items.splice(index, 1)[0] ?? null
  },
  popleft: (own) => {
    if (own.items.length === 0) throw raised('IndexError', 'pop from an empty deque')
    return own.items.shift() ?? null
  },
  appendleft: (own, [value = null]) => {
    own.items.unshift(value)
    return null
  },
  remove: (own, [value]) => {
    const at = own.items.findIndex((item) => areEqual(item, value ?? null))
    if (at < 0) throw raised('ValueError', 'list.remove(x): x not in list')
    own.items.splice(at, 1)
    return null
  },
  clear: (own) => {
    own.items = []
    return null
  },
  copy: (own) => new List(own.items),
  reverse: (own) => {
    own.items.reverse()
    return null
  },
  index: (own, [value]) => BigInt(indexIn(own.items, value, 'list')),
  count: (own, [value = null]) => BigInt(own.items.filter((item) => areEqual(item, value)).length),
}

const TUPLE: Readonly<Record<string, Method<Tuple>>> = {
  index: (own, [value]) => BigInt(indexIn(own.items, value, 'tuple')),
  count: (own, [value = null]) => BigInt(own.items.filter((item) => areEqual(item, value)).length),
}

const pairsOf = (given: Value | undefined): readonly (readonly [Value, Value])[] =>
  given instanceof Dict
    ? given.entries()
    : elements(given).map((pair) => {
        const [key = null, value = null] = elements(pair)
        return [key, value] as const
      })

const DICT: Readonly<Record<string, Method<Dict>>> = {
  get: (own, [key = null, other = null]) => {
    const value = own.get(key)
    return value === undefined ? other : value
  },
  keys: (own) => new List(own.entries().map(([key]) => key)),
  values: (own) => new List(own.entries().map(([, value]) => value)),
  items: (own) => new List(own.entries().map((pair) => new Tuple(pair))),
  pop: (own, [key = null, ...other]) => {
    const value = own.has(key) ? own.get(key) : other[0]
    if (value === undefined) throw raised('KeyError', key)
    own.delete(key)
    return value
  },
  popitem: (own) => {
    const last = own.entries().at(-1)
    if (last === undefined) throw raised('KeyError', 'popitem(): dictionary is empty')
    own.delete(last[0])
    return new Tuple(last)
  },
  setdefault: (own, [key = null, value = null]) => {
    if (!own.has(key)) own.set(key, value)
    return own.get(key) ?? null
  },
  update: (own, [more = null], named) => {
    for (const [key, value] of more === null ? [] : pairsOf(more)) own.set(key, value)
    for (const [key, value] of named) own.set(key, value)
    return null
  },
  clear: (own) => {
    own.pairs.clear()
    return null
  },
  copy: (own) => {
    const copy = Dict.from(own.entries())
    copy.missing = own.missing
    return copy
  },
  most_common: (own, [most]) => {
    const rows = own.entries().toSorted(([, a], [, b]) => Number(b) - Number(a))
    return new List(
      rows.slice(0, most === undefined ? rows.length : toIndex(most)).map((pair) => new Tuple(pair)),
    )
  },
}

const hasIn = (value: Value | undefined): ((item: Value) => boolean) => {
  const all = new Set(elements(value).map((item) => hashOf(item)))
  return (item) => all.has(hashOf(item))
}

export const union = (own: Group, more: Value | undefined): Group =>
  new Group([...own.items, ...elements(more)])
export const common = (own: Group, more: Value | undefined): Group => new Group(own.items.filter(hasIn(more)))
export const without = (own: Group, more: Value | undefined): Group => {
  const isThere = hasIn(more)
  return new Group(own.items.filter((item) => !isThere(item)))
}

const SET: Readonly<Record<string, Method<Group>>> = {
  add: (own, [value = null]) => {
    own.all.set(value, null)
    return null
  },
  update: (own, all) => {
    for (const item of all.flatMap(elements)) own.all.set(item, null)
    return null
  },
  discard: (own, [value = null]) => {
    own.all.delete(value)
    return null
  },
  remove: (own, [value = null]) => {
    if (!own.all.delete(value)) throw raised('KeyError', value)
    return null
  },
  pop: (own) => {
    const [first] = own.items
    if (first === undefined) throw raised('KeyError', 'pop from an empty set')
    own.all.delete(first)
    return first
  },
  clear: (own) => {
    own.all.pairs.clear()
    return null
  },
  copy: (own) => new Group(own.items),
  union: (own, [more]) => union(own, more),
  intersection: (own, [more]) => common(own, more),
  difference: (own, [more]) => without(own, more),
  symmetric_difference: (own, [more]) => union(without(own, more), without(new Group(elements(more)), own)),
  issubset: (own, [more]) => own.items.every(hasIn(more)),
  issuperset: (own, [more]) => elements(more).every(hasIn(own)),
  isdisjoint: (own, [more]) => !own.items.some(hasIn(more)),
}

function from<T extends Value>(
  table: Readonly<Record<string, Method<T>>>,
  own: T,
  name: string,
): Native | undefined {
  const method = Object.hasOwn(table, name) ? table[name] : undefined
  return method === undefined ? undefined : native(name, (args, named) => method(own, args, named))
}

/** A method of a type that the language itself has. */
export function methodOf(own: Value, name: string): Native | undefined {
  if (typeof own === 'string') return from(TEXT, own, name)
  if (own instanceof Bytes) return from(BYTES, own, name)
  if (own instanceof List) return from(LIST, own, name)
  if (own instanceof Tuple) return from(TUPLE, own, name)
  if (own instanceof Dict) return from(DICT, own, name)
  return own instanceof Group ? from(SET, own, name) : undefined
}

export const dictFrom = (given: Value | undefined, named: Named): Dict => {
  const dict = Dict.from(given === undefined ? [] : pairsOf(given))
  for (const [key, value] of named) dict.set(key, value)
  return dict
}
