// Locates errors in a manifest. kubectl and the apiserver report either a line and column or a field path.

import type { Document } from 'yaml'
import { isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import { text as localize } from '../../simulator/localized-text.ts'

export interface TextPosition {
  /** 1-based. */
  readonly line: number
  readonly column: number | null
}

export interface LocatedError {
  readonly message: string
  readonly position: TextPosition | null
}

/**
 * Splits the error output into messages and locates each one in `text` if possible. A message such as
 * `The ReplicaSet "web" is invalid` selects the YAML document for itself and the messages after it.
 */
export function locateErrors(stderr: string, text: string): readonly LocatedError[] {
  let kind: string | undefined
  const errors: LocatedError[] = []
  for (const line of stderr.split('\n')) {
    const message = line.trim()
    if (message === '') continue
    kind = /^(?:error: )?The (\w+) "/.exec(message)?.[1] ?? kind
    errors.push({ message, position: parsePosition(message) ?? findFieldPosition(message, text, kind) })
  }
  return errors
}

const TYPE_ERROR = /json: cannot unmarshal (\w+).* into Go struct field \S+ of type (\S+)/

/** Removes the patch that kubectl prints before the reason for its rejection. */
export const trimErrorMessage = (message: string): string => TYPE_ERROR.exec(message)?.[0] ?? message

/** Says what a field accepts, if `message` reports a value of the wrong type. */
export function describeExpectedType(message: string): LocalizedText | null {
  const type = TYPE_ERROR.exec(message)?.[2]
  if (type === undefined) return null
  if (type === 'bool')
    return localize('This field must be `true` or `false`.', '这个字段只能是 `true` 或 `false`。')
  if (/^int\d+$/.test(type))
    return localize('This field must be an integer, without quotes.', '这个字段必须是整数，不能加引号。')
  if (type.startsWith('[]'))
    return localize(
      'This field must be a list, whose items start with `-`.',
      '这个字段必须是列表，每一项以 `-` 开头。',
    )
  return /^map\[|[A-Z]/.test(type) && !/Type$|Policy$|Protocol$/.test(type)
    ? localize(
        'This field must contain `name: value` pairs.',
        '这个字段下面必须是 `name: value` 形式的键值对。',
      )
    : localize(
        'This field must be a string. Put the value in quotes.',
        '这个字段必须是字符串，请给值加上引号。',
      )
}

/** In these messages, go-yaml counts from 0, so it names the line before the misaligned one. */
const ZERO_BASED_LINE = /to JSON: yaml: line \d+: did not find expected (?:key|'-')/

function parsePosition(message: string): TextPosition | null {
  const match = /\bline (\d+)(?:,? column (\d+))?/.exec(message)
  if (match === null) return null
  const line = Number(match[1]) + (ZERO_BASED_LINE.test(message) ? 1 : 0)
  return { line, column: match[2] === undefined ? null : Number(match[2]) }
}

const FIELD_PATH = String.raw`[a-z]\w*(?:\.[\w-]+|\[(?:\d+|[\w./-]+)\])+`
/** Fields in messages such as "spec.replicas: Invalid value: …" or "unknown field "spec.replica"". */
const FIELD_PATTERNS = [
  new RegExp(
    `(${FIELD_PATH}): (?:Required|Invalid|Unsupported|Forbidden|Duplicate|Too|Not found|Internal)`,
    'i',
  ),
  new RegExp(`(?:unknown|duplicate) field "(${FIELD_PATH})"`),
  new RegExp(`Go struct field \\w*\\.(${FIELD_PATH}|\\w+) of type`),
]

function findFieldPosition(message: string, text: string, kind: string | undefined): TextPosition | null {
  const path = FIELD_PATTERNS.map((pattern) => pattern.exec(message)?.[1]).find(
    (match) => match !== undefined,
  )
  if (path === undefined) return null
  const segments = [...path.matchAll(/[^.[\]]+/g)].map(([segment]) => segment)
  const lineCounter = new LineCounter()
  const documents = tryParseDocuments(text, lineCounter)
  const document =
    documents.find((candidate) => kind !== undefined && candidate.get('kind') === kind) ?? documents[0]
  const offset =
    document === undefined
      ? undefined
      : findField(document.contents, segments, TYPE_ERROR.exec(message)?.[1])?.offset
  if (offset === undefined) return null
  return { line: lineCounter.linePos(offset).line, column: null }
}

/** Parsing a longer text would block the page, so its field errors are shown without a position. */
const MAX_CHARACTERS = 128 * 1024

function tryParseDocuments(text: string, lineCounter: LineCounter): readonly Document.Parsed[] {
  if (text.length > MAX_CHARACTERS) return []
  try {
    const documents = parseAllDocuments(text, { lineCounter, uniqueKeys: false })
    return Array.isArray(documents) ? documents : []
  } catch {
    // The text is nested too deeply for the parser. kubectl rejects it too, and its message includes the
    // position.
    return []
  }
}

interface FieldMatch {
  readonly offset: number | undefined
  /** The number of path segments that exist, plus one if the value has the rejected type. */
  readonly score: number
}

/**
 * Finds a field or, if it is missing, its nearest existing parent. The path in a type error has no list indexes or
 * map keys, so the best of the items is chosen.
 * @param rejectedType the JSON type of the value that the error reports, if any
 */
function findField(
  node: unknown,
  path: readonly string[],
  rejectedType: string | undefined,
): FieldMatch | undefined {
  const [segment, ...rest] = path
  const descend = (entry: unknown, value: unknown): FieldMatch => {
    const inner = findField(value, rest, rejectedType)
    return { offset: inner?.offset ?? getStartOffset(entry), score: 1 + (inner?.score ?? 0) }
  }
  if (segment === undefined) {
    if (getJsonType(node) === rejectedType) return { offset: undefined, score: 1 }
    const pair = isMap(node) ? node.items.find(({ value }) => getJsonType(value) === rejectedType) : undefined
    return pair && { offset: getStartOffset(pair.key), score: 1 }
  }
  if (isMap(node)) {
    const pair = node.items.find(({ key }) => isScalar(key) && key.value === segment)
    return pair && descend(pair.key, pair.value)
  }
  if (!isSeq(node)) return undefined
  if (/^\d+$/.test(segment)) {
    const item = node.items[Number(segment)]
    return item === undefined ? undefined : descend(item, item)
  }
  return node.items
    .flatMap((item) => findField(item, path, rejectedType) ?? [])
    .toSorted((a, b) => b.score - a.score)[0]
}

/** Uses the names in Go's error messages. */
function getJsonType(node: unknown): string {
  if (!isScalar(node)) return isSeq(node) ? 'array' : 'object'
  return typeof node.value === 'boolean' ? 'bool' : typeof node.value
}

const getStartOffset = (node: unknown): number | undefined => (isNode(node) ? node.range?.[0] : undefined)
