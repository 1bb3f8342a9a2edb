// The functions of yq's expressions; its operators are in `evaluate.ts`. Leaves out dates, XML and debugging.
import type { Node } from 'yaml'
import { isMap, isSeq, YAMLMap, YAMLSeq } from 'yaml'
import { patternOf } from '../../cluster/api/formats/go-patterns.ts'
import { decodeBase64, encodeBase64 } from '../../linux/encodings/base64.ts'
import type { Json } from '../../linux/encodings/json.ts'
import { readYamlTrees } from '../shared/bounded-yaml.ts'
import type { Candidate } from './candidate.ts'
import { isTrue } from './candidate.ts'
import type { Expression } from './expression.ts'
import { ExpressionError } from './expression.ts'
import {
  AS_WRITTEN,
  compared,
  dataIn,
  isNumber,
  memberOf,
  nodeOf,
  numberIn,
  put,
  scalarOf,
  tagOf,
  textOf,
  toTruth,
} from './nodes.ts'
import { jsonText, yamlText } from './printing.ts'
import type { Run, Scope } from './scope.ts'

interface Surroundings {
  readonly run: Run
  readonly argument: Expression | undefined
  readonly scope: Scope
  /** The name in `env(NAME)`. */
  readonly text: string
}

type Own = (given: readonly Candidate[], surroundings: Surroundings) => readonly Candidate[]

/** A function that makes one value of each. */
const each =
  (make: (one: Candidate, surroundings: Surroundings) => Node): Own =>
  (given, surroundings) =>
    given.map((one) => one.with(make(one, surroundings)))

const toInt = (number: number): Node => scalarOf(String(number), '!!int')
const dataOf = (one: Candidate): Json => dataIn(one.node, one.source.tree)

const firstText = ({ run, argument }: Surroundings, one: Candidate): string => {
  const [found] = run(argument, [one])
  return found === undefined ? '' : textOf(found.node)
}

/** The two parts of `sub("a", "b")`. */
const partsOf = (
  argument: Expression | undefined,
): readonly [Expression | undefined, Expression | undefined] =>
  argument?.name === ',' || argument?.name === ';' ? [argument.left, argument.right] : [argument, undefined]

/** Searches the text of a candidate for the pattern that the argument gives. */
function searching(one: Candidate, written: string) {
  const pattern = patternOf(written)
  if (typeof pattern === 'string') throw new ExpressionError(pattern)
  return pattern.matcher(textOf(one.target))
}

const toSeq = (nodes: readonly Node[]): YAMLSeq => {
  const list = new YAMLSeq()
  list.items.push(...nodes.map((node) => node.clone()))
  return list
}

/** In the order of the values that the expression gives: null, numbers, texts. */
function sorted(one: Candidate, { run, argument }: Surroundings): readonly Candidate[] {
  const keyed = one
    .children()
    .map((child) => ({ child, key: argument === undefined ? [child] : run(argument, [child]) }))
  const rank = (node: Node): number => ['!!null', '!!bool', '!!int', '!!float', '!!str'].indexOf(tagOf(node))
  const order = (a: Node, b: Node): number =>
    (isNumber(a) && isNumber(b) ? 0 : rank(a) - rank(b)) || compared(a, b)
  return keyed
    .toSorted((a, b) => {
      for (const [at, { target }] of a.key.entries()) {
        const other = b.key[at]
        const result = other === undefined ? 1 : order(target, other.target)
        if (result !== 0) return result
      }
      return 0
    })
    .map(({ child }) => child)
}

/** The elements of a list in groups with the same value of the expression. */
function grouped(one: Candidate, { run, argument }: Surroundings): readonly (readonly Candidate[])[] {
  const groups = new Map<string, Candidate[]>()
  for (const child of one.children()) {
    const found = argument === undefined ? [child] : run(argument, [child])
    const key = JSON.stringify(found.map(dataOf))
    groups.set(key, [...(groups.get(key) ?? []), child])
  }
  return [...groups.values()]
}

const inOrder = each((one, surroundings) => toSeq(sorted(one, surroundings).map(({ node }) => node)))
const firstOfEach = each((one, surroundings) =>
  toSeq(grouped(one, surroundings).flatMap(([first]) => first?.node ?? [])),
)

const entriesOf = (one: Candidate): YAMLSeq =>
  toSeq(
    one.children().map((child) => {
      const map = new YAMLMap()
      put(map, 'key', nodeOf(child.key))
      put(map, 'value', child.node.clone() as Node)
      return map
    }),
  )

function fromEntries(one: Candidate): Node {
  const map = new YAMLMap()
  for (const child of one.children()) {
    const entry = child.target
    if (!isMap(entry)) continue
    put(map, textOf(memberOf(entry, 'key') ?? nodeOf(null)), memberOf(entry, 'value') ?? nodeOf(null))
  }
  return map
}

const flattened = (node: Node, depth: number): readonly Node[] =>
  isSeq(node)
    ? node.items.flatMap((item) =>
        isSeq(item) && depth !== 0 ? flattened(item as Node, depth - 1) : [item as Node],
      )
    : [node]

const mapped: Own = (given, { run, argument }) =>
  given.map((one) =>
    one.with(toSeq(one.children().flatMap((child) => run(argument, [child]).map(({ node }) => node)))),
  )

function keptMembers(one: Candidate, names: readonly string[], isWanted: boolean): Node {
  const { target } = one
  if (!isMap(target)) return target
  const map = new YAMLMap()
  if (isWanted) for (const name of names) put(map, name, memberOf(target, name) ?? nodeOf(null))
  else map.items = target.items.filter(({ key }) => !names.includes(textOf(key as Node)))
  return map
}

const namesIn = ({ run, argument }: Surroundings, one: Candidate): readonly string[] =>
  run(argument, [one]).flatMap((list) => list.children().map(({ node }) => textOf(node)))

const contains = (a: Json, b: Json): boolean => {
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b)
  if (Array.isArray(a) && Array.isArray(b))
    return b.every((item: Json) => a.some((one: Json) => contains(one, item)))
  if (a !== null && b !== null && typeof a === 'object' && typeof b === 'object')
    return Object.entries(b).every(
      ([key, member]) =>
        Object.hasOwn(a, key) && contains((a as Record<string, Json>)[key] ?? null, member as Json),
    )
  return a === b
}

const parsed = (text: string): Node => {
  const [tree] = readYamlTrees(text, AS_WRITTEN)
  return tree?.contents ?? nodeOf(null)
}

const lengthOf = (node: Node): number =>
  isMap(node) || isSeq(node) ? node.items.length : tagOf(node) === '!!null' ? 0 : [...textOf(node)].length

const sortedKeys = (node: Node): void => {
  if (!isMap(node)) return
  node.items.sort((a, b) => (textOf(a.key as Node) < textOf(b.key as Node) ? -1 : 1))
}

const changed =
  (change: (text: string) => string): Own =>
  (given) =>
    given.map((one) =>
      one.with(tagOf(one.target) === '!!str' ? scalarOf(change(textOf(one.target))) : one.node),
    )

const toJson = each((one, { argument, run }) => {
  const indent = argument === undefined ? 2 : numberIn(run(argument, [one])[0]?.node ?? toInt(0))
  return scalarOf(jsonText(one, indent))
})
const fromText = each((one) => parsed(textOf(one.target)))
const toText = each((one) =>
  isMap(one.target) || isSeq(one.target)
    ? scalarOf(yamlText(one.node, 2).trimEnd())
    : scalarOf(textOf(one.target)),
)
const toNumber = each((one) => {
  const text = textOf(one.target)
  if (!Number.isFinite(Number(text)) || text.trim() === '')
    throw new ExpressionError(
      `cannot convert node value [${text}] at path ${one.path.join('.')} of tag ${tagOf(one.target)} to number`,
    )
  return scalarOf(text, Number.isInteger(Number(text)) ? '!!int' : '!!float')
})

const extreme =
  (sign: 1 | -1): Own =>
  (given, surroundings) =>
    given.flatMap(
      (one) => sorted(one, { ...surroundings, argument: undefined }).at(sign === 1 ? -1 : 0) ?? [],
    )

const some =
  (isAll: boolean): Own =>
  (given, { run, argument }) =>
    given.map((one) => {
      const good = (child: Candidate): boolean =>
        argument === undefined ? isTrue(child) : run(argument, [child]).some(isTrue)
      return one.with(toTruth(isAll ? one.children().every(good) : one.children().some(good)))
    })

const fromEnvironment =
  (isText: boolean): Own =>
  (given, { scope, text: name }) => {
    const text = scope.environment.get(name)
    if (text === undefined)
      throw new ExpressionError(`Value for env variable '${name}' not provided in env()`)
    return given.slice(0, 1).map((one) => one.with(isText ? scalarOf(text) : parsed(text)))
  }

export const FUNCTIONS: Readonly<Record<string, Own>> = {
  select: (given, { run, argument }) => given.filter((one) => run(argument, [one]).some(isTrue)),
  has: each((one, surroundings) => {
    const name = firstText(surroundings, one)
    const { target } = one
    return toTruth(
      isMap(target)
        ? memberOf(target, name) !== undefined
        : isSeq(target) && Number(name) < target.items.length,
    )
  }),
  length: each((one) => toInt(lengthOf(one.target))),
  keys: each((one) => nodeOf(one.children().map(({ key }) => key))),
  key: (given) => given.filter(({ key }) => key !== null).map((one) => one.with(nodeOf(one.key))),
  path: each((one) => nodeOf([...one.path])),
  parent: (given, { run, argument }) =>
    given.flatMap((one) => {
      let place: Candidate | null = one
      const levels = argument === undefined ? 1 : numberIn(run(argument, [one])[0]?.node ?? toInt(1))
      for (let i = 0; i < levels && place !== null; i++) place = place.parent
      return place ?? []
    }),
  not: each((one) => toTruth(!isTrue(one))),
  map: mapped,
  filter: (given, { run, argument }) =>
    given.map((one) =>
      one.with(
        toSeq(
          one
            .children()
            .filter((child) => run(argument, [child]).some(isTrue))
            .map(({ node }) => node),
        ),
      ),
    ),
  map_values: (given, { run, argument }) => {
    for (const child of given.flatMap((one) => one.children())) {
      const [found] = run(argument, [child])
      if (found !== undefined) child.write(found.node.clone() as Node)
    }
    return given
  },
  to_entries: each(entriesOf),
  from_entries: each(fromEntries),
  with_entries: (given, { run, argument }) =>
    given.map((one) => {
      const entries = one.with(entriesOf(one))
      return one.with(
        fromEntries(
          one.with(
            toSeq(entries.children().flatMap((child) => run(argument, [child]).map(({ node }) => node))),
          ),
        ),
      )
    }),
  with: (given, { run, argument }) => {
    const [place, change] = partsOf(argument)
    for (const one of run(place, given)) run(change, [one])
    return given
  },
  pick: each((one, surroundings) => keptMembers(one, namesIn(surroundings, one), true)),
  omit: each((one, surroundings) => keptMembers(one, namesIn(surroundings, one), false)),
  sort: inOrder,
  sort_by: inOrder,
  sort_keys: (given, { run, argument }) => {
    for (const one of run(argument, given)) sortedKeys(one.target)
    return given
  },
  unique: firstOfEach,
  unique_by: firstOfEach,
  group_by: each((one, surroundings) =>
    toSeq(grouped(one, surroundings).map((group) => toSeq(group.map(({ node }) => node)))),
  ),
  reverse: each((one) =>
    toSeq(
      one
        .children()
        .map(({ node }) => node)
        .toReversed(),
    ),
  ),
  first: (given, { run, argument }) =>
    given.flatMap((one) =>
      argument === undefined
        ? (one.children()[0] ?? [])
        : (one.children().find((child) => run(argument, [child]).some(isTrue)) ?? []),
    ),
  min: extreme(-1),
  max: extreme(1),
  flatten: each((one, { run, argument }) =>
    toSeq(
      flattened(
        one.target,
        argument === undefined ? -1 : numberIn(run(argument, [one])[0]?.node ?? toInt(-1)),
      ),
    ),
  ),
  any: some(false),
  any_c: some(false),
  all: some(true),
  all_c: some(true),
  contains: (given, { run, argument }) =>
    given.flatMap((one) =>
      run(argument, [one]).map((other) => one.with(toTruth(contains(dataOf(one), dataOf(other))))),
    ),
  join: each((one, surroundings) =>
    scalarOf(
      one
        .children()
        .map(({ node }) => (tagOf(node) === '!!null' ? '' : textOf(node)))
        .join(firstText(surroundings, one)),
    ),
  ),
  split: each((one, surroundings) => nodeOf(textOf(one.target).split(firstText(surroundings, one)))),
  test: each((one, surroundings) => toTruth(searching(one, firstText(surroundings, one)).find())),
  match: each((one, surroundings) => {
    const found = searching(one, firstText(surroundings, one))
    if (!found.find()) return nodeOf(null)
    const [whole, ...captures] = Array.from({ length: found.groupCount() + 1 }, (_none, at) => {
      const string = found.group(at)
      return { string, offset: found.start(at), length: string?.length ?? 0 }
    })
    return nodeOf({ ...whole, captures })
  }),
  capture: each((one, surroundings) => {
    const found = searching(one, firstText(surroundings, one))
    const names = found.find() ? Object.keys(found.namedGroups) : []
    return nodeOf(Object.fromEntries(names.map((name) => [name, found.group(name)])))
  }),
  sub: each((one, { run, argument }) => {
    const [pattern = '', text = ''] = partsOf(argument).map((part) =>
      textOf(run(part, [one])[0]?.node ?? nodeOf('')),
    )
    const by = text.replace(/\$\{(\d+)\}/g, '$$$1').replace(/\$\{(\w+)\}/g, '$$<$1>')
    return scalarOf(searching(one, pattern).replaceAll(by))
  }),
  del: (given, { run, argument }) => {
    // From the last, so that the numbers of the others stay.
    for (const one of run(argument, given).toReversed()) one.remove()
    return given
  },
  tag: each((one) => scalarOf(tagOf(one.target))),
  kind: each((one) => scalarOf(isMap(one.target) ? 'map' : isSeq(one.target) ? 'seq' : 'scalar')),
  upcase: changed((text) => text.toUpperCase()),
  downcase: changed((text) => text.toLowerCase()),
  trim: changed((text) => text.trim()),
  to_string: toText,
  to_number: toNumber,
  to_json: toJson,
  '@json': each((one) => scalarOf(jsonText(one, 0).trimEnd())),
  to_yaml: each((one) => scalarOf(yamlText(one.node, 2))),
  from_json: fromText,
  from_yaml: fromText,
  '@base64': each((one) => scalarOf(encodeBase64(textOf(one.target)))),
  '@base64d': each((one) => scalarOf(decodeBase64(textOf(one.target)) ?? '')),
  '@csv': each((one) =>
    scalarOf(
      one
        .children()
        .map(({ node }) =>
          /[",\n]/.test(textOf(node)) ? `"${textOf(node).replaceAll('"', '""')}"` : textOf(node),
        )
        .join(','),
    ),
  ),
  '@tsv': each((one) =>
    scalarOf(
      one
        .children()
        .map(({ node }) => textOf(node))
        .join('\t'),
    ),
  ),
  filename: each((one) => scalarOf(one.source.file)),
  file_index: each((one) => toInt(one.source.fileIndex)),
  document_index: each((one) => toInt(one.source.document)),
  line_comment: each((one) => scalarOf((one.target.comment ?? '').trim())),
  head_comment: each((one) => scalarOf((one.target.commentBefore ?? '').trim())),
  env: fromEnvironment(false),
  strenv: fromEnvironment(true),
  load: each((one, surroundings) => {
    const path = firstText(surroundings, one)
    const text = surroundings.scope.read(path)
    if (text === null)
      throw new ExpressionError(`failed to load ${path}: open ${path}: no such file or directory`)
    return parsed(text)
  }),
  error: (given, surroundings) => {
    throw new ExpressionError(firstText(surroundings, given[0] as Candidate))
  },
}
