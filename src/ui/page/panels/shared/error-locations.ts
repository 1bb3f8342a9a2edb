// Locates errors in a manifest. kubectl and the apiserver report either a line and column or a field path.

import type { Document } from 'yaml'
import { isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml'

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

function parsePosition(message: string): TextPosition | null {
  const match = /\bline (\d+)(?:,? column (\d+))?/.exec(message)
  if (match === null) return null
  return { line: Number(match[1]), column: match[2] === undefined ? null : Number(match[2]) }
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
  const offset = document === undefined ? undefined : findFieldOffset(document, segments)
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

/** The offset of a field. If it is missing, the offset of the nearest existing parent. */
function findFieldOffset(document: Document.Parsed, segments: readonly string[]): number | undefined {
  for (let length = segments.length; length > 0; length--) {
    const path = segments
      .slice(0, length)
      .map((segment) => (/^\d+$/.test(segment) ? Number(segment) : segment))
    const parent: unknown = length === 1 ? document.contents : document.getIn(path.slice(0, -1), true)
    const offset = findKeyOffset(parent, path.at(-1))
    if (offset !== undefined) return offset
  }
  return undefined
}

/** The offset of an entry: its key in a mapping, the element itself in a list. */
function findKeyOffset(parent: unknown, key: string | number | undefined): number | undefined {
  if (isSeq(parent) && typeof key === 'number') return getStartOffset(parent.items[key])
  if (!isMap(parent) || typeof key !== 'string') return undefined
  const pair = parent.items.find((item) => isScalar(item.key) && item.key.value === key)
  return getStartOffset(pair?.key)
}

const getStartOffset = (node: unknown): number | undefined => (isNode(node) ? node.range?.[0] : undefined)
