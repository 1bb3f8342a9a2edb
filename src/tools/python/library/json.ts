// `json`: reads and writes JSON as Python does, with its words for mistakes.
import type { Task } from '../../../kernel/task.ts'
import type { Machine } from '../machine.ts'
import { fromBytes } from '../methods.ts'
import { floatText } from '../text.ts'
import type { Named, Value } from '../values.ts'
import {
  Bytes,
  Class,
  compared,
  Dict,
  exception,
  exceptionClass,
  isTrue,
  List,
  Module,
  Native,
  native,
  Raised,
  raised,
  Tuple,
  toText,
  typeName,
} from '../values.ts'

const DECODE_ERROR = new Class(
  'JSONDecodeError',
  [exceptionClass('ValueError')],
  [['__module__', 'json.decoder']],
)
const MOST_DEPTH = 200

const NUMBER = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?/y
const WORDS: Readonly<Record<string, Value>> = { true: true, false: false, null: null, NaN: Number.NaN }

class Reader {
  private at = 0
  private readonly text: string

  constructor(text: string) {
    this.text = text
  }

  read(): Value {
    const value = this.value(0)
    this.space()
    if (this.at < this.text.length) this.refuse('Extra data')
    return value
  }

  private refuse(problem: string, at = this.at): never {
    const before = this.text.slice(0, at).split('\n')
    const place = `line ${before.length} column ${(before.at(-1) ?? '').length + 1} (char ${at})`
    const error = exception(DECODE_ERROR, [`${problem}: ${place}`])
    error.members.set('msg', problem).set('pos', BigInt(at)).set('lineno', BigInt(before.length))
    throw new Raised(error)
  }

  private space(): void {
    while (' \t\n\r'.includes(this.text.charAt(this.at)) && this.at < this.text.length) this.at++
  }

  private takes(sign: string): boolean {
    this.space()
    if (this.text.charAt(this.at) !== sign) return false
    this.at++
    return true
  }

  private value(depth: number): Value {
    if (depth > MOST_DEPTH)
      throw raised('RecursionError', 'maximum recursion depth exceeded while decoding a JSON array')
    this.space()
    if (this.text.charAt(this.at) === '"') return this.string()
    if (this.takes('{')) return this.object(depth)
    if (this.takes('[')) return this.array(depth)
    for (const [word, value] of Object.entries(WORDS))
      if (this.text.startsWith(word, this.at)) {
        this.at += word.length
        return value
      }
    NUMBER.lastIndex = this.at
    const [all, fraction, exponent] = NUMBER.exec(this.text) ?? []
    if (all === undefined) this.refuse('Expecting value')
    this.at += all.length
    return fraction === undefined && exponent === undefined ? BigInt(all) : Number(all)
  }

  private array(depth: number): Value {
    const items: Value[] = []
    if (this.takes(']')) return new List()
    do items.push(this.value(depth + 1))
    while (this.takes(','))
    if (!this.takes(']')) this.refuse("Expecting ',' delimiter")
    return new List(items)
  }

  private object(depth: number): Value {
    const dict = new Dict()
    if (this.takes('}')) return dict
    do {
      this.space()
      if (this.text.charAt(this.at) !== '"') this.refuse('Expecting property name enclosed in double quotes')
      const key = this.string()
      if (!this.takes(':')) this.refuse("Expecting ':' delimiter")
      dict.set(key, this.value(depth + 1))
    } while (this.takes(','))
    if (!this.takes('}')) this.refuse("Expecting ',' delimiter")
    return dict
  }

  private string(): string {
    const start = this.at
    for (this.at++; this.text.charAt(this.at) !== '"'; this.at++) {
      const sign = this.text.charAt(this.at)
      if (sign === '') this.refuse('Unterminated string starting at', start)
      if (sign < ' ') this.refuse('Invalid control character at')
      if (sign === '\\') this.at++
    }
    this.at++
    try {
      return JSON.parse(this.text.slice(start, this.at)) as string
    } catch {
      return this.refuse('Invalid \\escape', start)
    }
  }
}

export const readJson = (text: string): Value => new Reader(text).read()

interface Style {
  /** Null: all in one line. */
  readonly indent: string | null
  readonly comma: string
  readonly colon: string
  readonly isSorted: boolean
  readonly isAscii: boolean
  readonly other: Value
}

export function styleOf(named: Named): Style {
  const indent = named.get('indent') ?? null
  const separators = named.get('separators')
  const [comma, colon] = separators instanceof Tuple ? separators.items : []
  return {
    indent:
      indent === null
        ? null
        : typeof indent === 'string'
          ? indent
          : ' '.repeat(Math.min(100, Number(indent))),
    comma: typeof comma === 'string' ? comma : indent === null ? ', ' : ',',
    colon: typeof colon === 'string' ? colon : ': ',
    isSorted: isTrue(named.get('sort_keys') ?? false),
    isAscii: isTrue(named.get('ensure_ascii') ?? true),
    other: named.get('default') ?? null,
  }
}

const asciiOnly = (text: string): string =>
  text.replace(/[\x7f-\uffff]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)

function keyText(key: Value): string {
  if (typeof key === 'string') return key
  if (key === null || typeof key === 'boolean' || typeof key === 'bigint') return String(key)
  if (typeof key === 'number') return floatText(key)
  throw raised('TypeError', `keys must be str, int, float, bool or None, not ${typeName(key)}`)
}

export function* writeJson(machine: Machine, value: Value, style: Style, margin = '\n'): Task<string> {
  const plain = (text: string): string =>
    style.isAscii ? asciiOnly(JSON.stringify(text)) : JSON.stringify(text)
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint') return String(value)
  if (typeof value === 'number')
    return Number.isFinite(value)
      ? floatText(value)
      : Number.isNaN(value)
        ? 'NaN'
        : value > 0
          ? 'Infinity'
          : '-Infinity'
  if (typeof value === 'string') return plain(value)
  if (margin.length > MOST_DEPTH * 10) throw raised('ValueError', 'Circular reference detected')
  const inner = margin + (style.indent ?? ' ')
  const parts: string[] = []
  const [open, close] = value instanceof Dict ? ['{', '}'] : ['[', ']']
  if (value instanceof Dict) {
    const pairs = style.isSorted ? value.entries().toSorted(([a], [b]) => compared(a, b)) : value.entries()
    for (const [key, one] of pairs)
      parts.push(plain(keyText(key)) + style.colon + (yield* writeJson(machine, one, style, inner)))
  } else if (value instanceof List || value instanceof Tuple)
    for (const one of value.items) parts.push(yield* writeJson(machine, one, style, inner))
  else if (style.other === null)
    throw raised('TypeError', `Object of type ${typeName(value)} is not JSON serializable`)
  else return yield* writeJson(machine, yield* machine.call(style.other, [value]), style, inner)
  if (parts.length === 0) return open + close
  if (style.indent === null) return open + parts.join(style.comma) + close
  return open + inner + parts.join(style.comma.trimEnd() + inner) + margin + close
}

const textFrom = (value: Value | undefined): string =>
  value instanceof Bytes ? fromBytes(value) : toText(value)

export const json = (machine: Machine): Module =>
  new Module('json', {
    JSONDecodeError: DECODE_ERROR,
    loads: native('loads', ([text]) => readJson(textFrom(text))),
    load: new Native('load', function* ([file = null]) {
      return readJson(textFrom(yield* machine.callMethod(file, 'read', [])))
    }),
    dumps: new Native('dumps', function* ([value = null], named) {
      return yield* writeJson(machine, value, styleOf(named))
    }),
    dump: new Native('dump', function* ([value = null, file = null], named) {
      return yield* machine.callMethod(file, 'write', [yield* writeJson(machine, value, styleOf(named))])
    }),
  })
