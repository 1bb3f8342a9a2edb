// `re`. Its patterns are searched by the shell's own engine, which counts its steps.

import type { Task } from '../../../kernel/task.ts'
import { atOnce } from '../../../kernel/task.ts'
import { PatternError } from '../../../linux/shell/patterns/node.ts'
import { ExpressionReader } from '../../../linux/shell/patterns/regular-expression.ts'
import type { Match } from '../../../linux/shell/patterns/search.ts'
import { patternOf } from '../../../linux/shell/patterns/search.ts'
import type { Machine } from '../machine.ts'
import type { Value } from '../values.ts'
import {
  Class,
  Dict,
  exception,
  exceptionClass,
  Func,
  Instance,
  List,
  Module,
  method,
  Native,
  native,
  Raised,
  raised,
  Tuple,
  toIndex,
  toText,
  typeNamed,
} from '../values.ts'

const RE_ERROR = new Class('error', [exceptionClass('Exception')], [['__module__', 're']])
const PATTERN = new Class('Pattern', [typeNamed('object')])
const MATCH = new Class('Match', [typeNamed('object')])

const IGNORES_CASE = 2n
const HAS_LINES = 8n
const DOT_IS_ALL = 16n

interface Compiled {
  readonly source: string
  readonly names: readonly (string | undefined)[]
  find(text: string, from: number): Match | null
  /** The match that begins at a place. */
  at(text: string, from: number, isWhole: boolean): Match | null
}

/** The names of the groups, in their order, and the pattern without them. */
function withoutNames(source: string): {
  readonly plain: string
  readonly names: readonly (string | undefined)[]
} {
  const names: (string | undefined)[] = []
  const plain = source.replace(
    /\\[\s\S]|\[\^?\]?(?:\\[\s\S]|[^\]\\])*\]|\(\?P<(\w+)>|\(\?P=(\w+)\)|\((?!\?)/g,
    (all, name: string | undefined, back: string | undefined) => {
      if (back !== undefined) return `\\${names.indexOf(back) + 1}`
      if (all.startsWith('(')) names.push(name)
      return name === undefined ? all : '('
    },
  )
  return { plain, names }
}

function compile(source: string, flags: bigint): Compiled {
  const { plain, names } = withoutNames(source)
  const text =
    (flags & DOT_IS_ALL) === 0n
      ? plain
      : plain.replace(/\\[\s\S]|\[\^?\]?(?:\\[\s\S]|[^\]\\])*\]|\./g, (all) =>
          all === '.' ? '[\\s\\S]' : all,
        )
  const options = {
    by: 'perl',
    ignoresCase: (flags & IGNORES_CASE) !== 0n,
    hasLines: (flags & HAS_LINES) !== 0n,
  } as const
  const made = (written: string) => patternOf(new ExpressionReader(written, options).read(), false)
  try {
    const pattern = made(text)
    const whole = made(`(?:${text})$`)
    return {
      ...{ source, names },
      find: (given, from) => pattern.find(given, from),
      at(given, from, isWhole) {
        const found = (isWhole ? whole : pattern).find(given, from)
        return found?.start === from ? found : null
      },
    }
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    throw new Raised(exception(RE_ERROR, [error.message]))
  }
}

const EMPTY: readonly (string | undefined)[] = []

function groupsOf(match: Match, text: string): readonly (string | undefined)[] {
  return [text.slice(match.start, match.end), ...(match.groups ?? EMPTY)]
}

function matchObject(match: Match, text: string, { names }: Compiled): Instance {
  const groups = groupsOf(match, text)
  const one = (key: Value = 0n): Value => {
    const at = typeof key === 'string' ? names.indexOf(key) + 1 : toIndex(key)
    if ((typeof key === 'string' && at === 0) || at > names.length)
      throw raised('IndexError', 'no such group')
    return groups[at] ?? null
  }
  const get = native('group', (keys) => (keys.length < 2 ? one(keys[0]) : new Tuple(keys.map(one))))
  const span = [BigInt(match.start), BigInt(match.end)] as const
  return new Instance(MATCH, [
    ['group', get],
    ['__getitem__', get],
    method('groups', ([other = null]) => new Tuple(names.map((_name, at) => groups[at + 1] ?? other))),
    method('groupdict', () =>
      Dict.from(
        names.flatMap((name, at) => (name === undefined ? [] : [[name, groups[at + 1] ?? null] as const])),
      ),
    ),
    method('start', () => span[0]),
    method('end', () => span[1]),
    method('span', () => new Tuple(span)),
    ['string', text],
  ])
}

function* everyMatch(pattern: Compiled, text: string): Generator<Match, void> {
  for (let from = 0; from <= text.length; ) {
    const found = pattern.find(text, from)
    if (found === null) return
    yield found
    from = found.end > found.start ? found.end : found.end + 1
  }
}

/** Fills the groups of a match into a replacement such as `\1` or `\g<name>`. */
const filled = (by: string, match: Match, text: string, { names }: Compiled): string =>
  by.replace(/\\(?:g<(\w+)>|(\d{1,2})|([\s\S]))/g, (_all, name?: string, number?: string, sign?: string) => {
    if (sign !== undefined) return sign === 'n' ? '\n' : sign === 't' ? '\t' : sign
    const key = name ?? number ?? '0'
    const at = /^\d+$/.test(key) ? Number(key) : names.indexOf(key) + 1
    return groupsOf(match, text)[at] ?? ''
  })

type Body = (pattern: Compiled, args: readonly Value[], machine: Machine) => Task<Value>

const found = (match: Match | null, text: string, pattern: Compiled): Value =>
  match === null ? null : matchObject(match, text, pattern)

const METHODS: Readonly<Record<string, Body>> = {
  search: (pattern, [text]) => atOnce(found(pattern.find(toText(text), 0), toText(text), pattern)),
  match: (pattern, [text]) => atOnce(found(pattern.at(toText(text), 0, false), toText(text), pattern)),
  fullmatch: (pattern, [text]) => atOnce(found(pattern.at(toText(text), 0, true), toText(text), pattern)),
  *findall(pattern, [text]) {
    const rows = [...everyMatch(pattern, toText(text))].map((match): Value => {
      const [whole = '', ...groups] = groupsOf(match, toText(text))
      const all = pattern.names.map((_name, at) => groups[at] ?? '')
      return all.length === 0 ? whole : all.length === 1 ? (all[0] ?? '') : new Tuple(all)
    })
    return new List(rows)
  },
  *finditer(pattern, [text]) {
    return new List(
      [...everyMatch(pattern, toText(text))].map((match) => matchObject(match, toText(text), pattern)),
    )
  },
  *sub(pattern, [by = '', given, most = 0n], machine) {
    const text = toText(given)
    let result = ''
    let last = 0
    let count = 0
    for (const match of everyMatch(pattern, text)) {
      if (toIndex(most) > 0 && count++ >= toIndex(most)) break
      const isCalled = by instanceof Func || by instanceof Native
      const put = isCalled
        ? toText(yield* machine.call(by, [matchObject(match, text, pattern)]))
        : filled(toText(by), match, text, pattern)
      result += text.slice(last, match.start) + put
      last = match.end
    }
    return result + text.slice(last)
  },
  *split(pattern, [given, most = 0n]) {
    const text = toText(given)
    const parts: Value[] = []
    let last = 0
    for (const match of everyMatch(pattern, text)) {
      if (match.end === match.start) continue
      if (toIndex(most) > 0 && parts.length >= toIndex(most)) break
      parts.push(text.slice(last, match.start), ...pattern.names.map((_name, at) => match.groups[at] ?? null))
      last = match.end
    }
    return new List([...parts, text.slice(last)])
  },
}

/** The index of `flags` among the arguments, of which the pattern has 0. It is 2 in all other functions. */
const FLAGS_AT: Readonly<Record<string, number>> = { sub: 4, split: 3 }

export function re(machine: Machine): Module {
  const compiledBy = new Map<Value, Compiled>()
  const object = (source: string, flags: bigint): Instance => {
    const pattern = compile(source, flags)
    const methods = Object.entries(METHODS).map(
      ([name, body]) => [name, new Native(name, (args) => body(pattern, args, machine))] as const,
    )
    const made = new Instance(PATTERN, [...methods, ['pattern', source]])
    compiledBy.set(made, pattern)
    return made
  }
  const flagsIn = (value: Value | undefined): bigint => (typeof value === 'bigint' ? value : 0n)
  const functions = Object.entries(METHODS).map(([name, body]) => [
    name,
    new Native(name, function* ([given = null, ...args], named) {
      const flags = flagsIn(named.get('flags') ?? args[(FLAGS_AT[name] ?? 2) - 1])
      const count = named.get('count') ?? named.get('maxsplit')
      const pattern = compiledBy.get(given) ?? compile(toText(given), flags)
      const isCounted = count !== undefined && args.length === (name === 'sub' ? 2 : 1)
      return yield* body(pattern, isCounted ? [...args, count] : args, machine)
    }),
  ])
  return new Module('re', {
    ...Object.fromEntries(functions),
    ...{ error: RE_ERROR, Pattern: PATTERN, Match: MATCH },
    ...{ I: IGNORES_CASE, IGNORECASE: IGNORES_CASE, M: HAS_LINES, MULTILINE: HAS_LINES },
    ...{ S: DOT_IS_ALL, DOTALL: DOT_IS_ALL },
    compile: native('compile', ([source = null, flags], named) =>
      compiledBy.has(source) ? source : object(toText(source), flagsIn(flags ?? named.get('flags'))),
    ),
    escape: native('escape', ([text]) => toText(text).replace(/[^\w]/g, (sign) => `\\${sign}`)),
  })
}
