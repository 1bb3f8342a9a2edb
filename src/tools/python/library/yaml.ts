// `yaml`, which is PyYAML. It reads what kubectl reads.

import type { Task } from '../../../kernel/task.ts'
import { readYaml, YamlRefusal } from '../../shared/bounded-yaml.ts'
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
  Raised,
  raised,
  Tuple,
  toText,
  typeName,
} from '../values.ts'

const YAML_ERROR = new Class('YAMLError', [exceptionClass('Exception')], [['__module__', 'yaml.scanner']])

/** Values as the parser makes them. */
function fromPlain(value: unknown): Value {
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value
  if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'bigint') return value
  if (Array.isArray(value)) return new List(value.map(fromPlain))
  if (typeof value !== 'object' || value === null) return null
  return Dict.from(Object.entries(value).map(([key, one]) => [key, fromPlain(one)] as const))
}

function* documentsIn(machine: Machine, given: Value | undefined): Task<readonly Value[]> {
  const isText = typeof given === 'string' || given instanceof Bytes
  const source = isText ? given : yield* machine.callMethod(given ?? null, 'read', [])
  const text = source instanceof Bytes ? fromBytes(source) : toText(source)
  try {
    return [...readYaml(text, undefined, false)].map(({ value }) => fromPlain(value))
  } catch (error) {
    if (!(error instanceof YamlRefusal)) throw error
    const place = `  in "<unicode string>", line ${error.line}, column ${error.column}`
    throw new Raised(exception(YAML_ERROR, [`${error.message}\n${place}`]))
  }
}

/** Words that would mean something else without quotes. */
const OTHER =
  /^(?:|~|null|true|false|yes|no|on|off|[-+]?[\d.][\d_.:]*(?:e[-+]?\d+)?|0x[\da-f]+|\d{4}-\d\d?-\d\d?.*|[-?:,[\]{}#&*!|>'"%@`=].*|.*: .*|.*:|.* #.*|\s.*|.*\s)$/i

function scalar(value: Value): string | undefined {
  if (value === null) return 'null'
  if (typeof value === 'boolean' || typeof value === 'bigint') return String(value)
  if (typeof value === 'number') return floatText(value)
  if (typeof value !== 'string') return undefined
  if (/[\n\t\x7f-\uffff]/.test(value))
    return value.includes('\n') || value.includes('\t') ? JSON.stringify(value) : value
  return OTHER.test(value) && !/^[-?:][^\s]/.test(value) ? `'${value.replaceAll("'", "''")}'` : value
}

function written(value: Value, margin: string, isSorted: boolean): string {
  const plain = scalar(value)
  if (plain !== undefined) return ` ${plain}\n`
  if (margin.length > 200) throw raised('RecursionError', 'maximum recursion depth exceeded')
  if (value instanceof Dict) {
    if (value.pairs.size === 0) return ' {}\n'
    const pairs = isSorted ? value.entries().toSorted(([a], [b]) => compared(a, b)) : value.entries()
    const lines = pairs.map(([key, one]) => {
      // A list stands as far to the left as its name.
      const inner = one instanceof List || one instanceof Tuple ? margin : `${margin}  `
      return `${margin}${scalar(key) ?? ''}:${written(one, inner, isSorted)}`
    })
    return `\n${lines.join('')}`
  }
  if (value instanceof List || value instanceof Tuple) {
    if (value.items.length === 0) return ' []\n'
    const lines = value.items.map(
      (one) => `${margin}- ${written(one, `${margin}  `, isSorted).replace(/^\n? */, '')}`,
    )
    return `\n${lines.join('')}`
  }
  throw raised('TypeError', `cannot represent an object of type ${typeName(value)}`)
}

const textOf = (value: Value, named: Named): string => {
  const text = written(value, '', isTrue(named.get('sort_keys') ?? true)).replace(/^[\n ]/, '')
  return scalar(value) === undefined ? text : `${text}...\n`
}

export function yaml(machine: Machine): Module {
  const first = new Native('load', function* ([given]) {
    const all = yield* documentsIn(machine, given)
    if (all.length > 1)
      throw new Raised(
        exception(YAML_ERROR, ['expected a single document in the stream\nbut found another document']),
      )
    return all[0] ?? null
  })
  const each = new Native('load_all', function* ([given]) {
    return new List(yield* documentsIn(machine, given))
  })
  const dump = (join: (value: Value, named: Named) => string): Native =>
    new Native('dump', function* ([value = null, given], named) {
      const file = given ?? named.get('stream') ?? null
      const text = join(value, named)
      return file === null ? text : yield* machine.callMethod(file, 'write', [text])
    })
  const one = dump(textOf)
  const many = dump((value, named) =>
    (value instanceof List ? value.items : []).map((item) => textOf(item, named)).join('---\n'),
  )
  const loader = new Class('Loader', [])
  return new Module('yaml', {
    ...{ load: first, safe_load: first, full_load: first, load_all: each, safe_load_all: each },
    ...{ dump: one, safe_dump: one, dump_all: many, safe_dump_all: many },
    ...{ YAMLError: YAML_ERROR, SafeLoader: loader, FullLoader: loader, Loader: loader, SafeDumper: loader },
  })
}
