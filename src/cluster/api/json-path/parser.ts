// Parses JSONPath templates. Models client-go/util/jsonpath/parser.go. A template is text with actions in
// braces. An action is a sequence of steps, each of which maps the current values to new ones.
import type { Json } from '../../../simulator/json.ts'
import { TemplateError } from './template-error.ts'

export type Node =
  | { readonly type: 'action'; readonly steps: readonly Step[] }
  | {
      readonly type: 'range'
      readonly steps: readonly Step[]
      readonly body: readonly Node[]
      /** True if `{end}` is missing. The body is then rendered once more for the enclosing object. */
      readonly isUnterminated: boolean
    }

export type Step =
  /** A literal, or the text between two template actions. */
  | { readonly step: 'value'; readonly value: Json }
  | { readonly step: 'field'; readonly name: string }
  /** The wildcard `.*`, which selects all members of an object or array. */
  | { readonly step: 'members' }
  /** Recursive descent (`..`). */
  | { readonly step: 'descend' }
  /** The step is valid syntax but fails on every object. */
  | { readonly step: 'fail'; readonly message: string }
  | {
      readonly step: 'slice'
      readonly from: number | null
      readonly to: number | null
      readonly stride: number | null
      /** True for a single index such as `[2]`, which selects one element. */
      readonly isSingleIndex: boolean
    }
  | { readonly step: 'union'; readonly parts: readonly (readonly Step[])[] }
  | {
      readonly step: 'filter'
      readonly left: readonly Step[]
      readonly operator: string
      readonly right: readonly Step[]
    }

interface Reader {
  readonly text: string
  position: number
}

/**
 * A flat piece of a template: plain text or an action (as steps), `{end}`, or the start of a `{range}` block.
 */
type Part = readonly Step[] | 'end' | { readonly range: readonly Step[] }

/** @throws `TemplateError` if the template has a syntax error */
export function parseTemplate(text: string): readonly Node[] {
  const reader: Reader = { text, position: 0 }
  const parts: Part[] = []
  while (reader.position < text.length) {
    const openBrace = text.indexOf('{', reader.position)
    const end = openBrace < 0 ? text.length : openBrace
    if (end > reader.position) parts.push([{ step: 'value', value: text.slice(reader.position, end) }])
    reader.position = end + 1
    if (openBrace >= 0) parts.push(readAction(reader))
  }
  return buildTree(parts, 0, 0).nodes
}

/** The maximum nesting depth of `range` blocks. */
const MAX_DEPTH = 64

/**
 * Nests the parts inside their `range` blocks. `next` is the index of the matching `{end}`, or `parts.length`
 * if there is none.
 */
function buildTree(
  parts: readonly Part[],
  from: number,
  depth: number,
): { nodes: readonly Node[]; next: number } {
  if (depth > MAX_DEPTH) throw new TemplateError(`more than ${MAX_DEPTH} ranges within each other`)
  const nodes: Node[] = []
  for (let index = from; index < parts.length; index++) {
    const part = parts[index]
    if (part === undefined) break
    if (part === 'end') {
      if (depth > 0) return { nodes, next: index }
      nodes.push({ type: 'action', steps: [{ step: 'fail', message: 'not in range, nothing to end' }] })
    } else if ('range' in part) {
      const inner = buildTree(parts, index + 1, depth + 1)
      index = inner.next
      nodes.push({
        type: 'range',
        steps: part.range,
        body: inner.nodes,
        isUnterminated: index === parts.length,
      })
    } else nodes.push({ type: 'action', steps: part })
  }
  return { nodes, next: parts.length }
}

function readAction(reader: Reader): Part {
  const pattern = /[\t ]*(range|end)(?=[\s.,[\]$@{}]|$)/y
  pattern.lastIndex = reader.position
  const keyword = pattern.exec(reader.text)?.[1]
  if (keyword !== undefined) reader.position = pattern.lastIndex
  const steps = readSteps(reader)
  if (keyword === 'end') return 'end'
  return keyword === 'range' ? { range: steps } : steps
}

/** Reads steps and consumes the action's closing brace. */
function readSteps(reader: Reader): readonly Step[] {
  const steps: Step[] = []
  const { text } = reader
  for (;;) {
    const char = text.charAt(reader.position)
    if (char === '' || char === '\n' || char === '\r') throw new TemplateError('unclosed action')
    if (char === '}') {
      reader.position++
      return steps
    }
    if (text.startsWith('[?(', reader.position)) steps.push(readFilter(reader))
    else if (text.startsWith('..', reader.position)) {
      if (steps.at(-1)?.step === 'descend') throw new TemplateError('invalid multiple recursive descent')
      reader.position += 2
      steps.push({ step: 'descend' })
      if (/[\p{L}\p{Nd}_]/u.test(text.charAt(reader.position))) steps.push(readField(reader))
    } else if (char === ' ' || char === '@' || char === '$') reader.position++
    else if (char === '[') steps.push(...readBracket(reader))
    else if (char === '"' || char === "'") steps.push({ step: 'value', value: readQuoted(reader, char) })
    else if (char === '.') {
      reader.position++
      steps.push(readField(reader))
    } else steps.push(readLiteral(reader))
  }
}

/** Reads a field name up to the next delimiter. A backslash escapes a delimiter. */
function readField(reader: Reader): Step {
  const pattern = /(?:\\[\s\S]|[^\s.,[\]$@{}\\])*/y
  pattern.lastIndex = reader.position
  const [token = ''] = pattern.exec(reader.text) ?? []
  reader.position += token.length
  return token === '*' ? { step: 'members' } : { step: 'field', name: token.replaceAll('\\', '') }
}

function readLiteral(reader: Reader): Step {
  const pattern = /[+-]?[\d.]+|[\p{L}\p{Nd}_][^\s.,[\]$@{}]*/uy
  pattern.lastIndex = reader.position
  const token = pattern.exec(reader.text)?.[0]
  if (token === undefined) {
    const char = String.fromCodePoint(reader.text.codePointAt(reader.position) ?? 0)
    const code = (char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')
    throw new TemplateError(`unrecognized character in action: U+${code} '${char}'`)
  }
  reader.position += token.length
  if (token === 'true' || token === 'false') return { step: 'value', value: token === 'true' }
  if (!/^[+\-\d]/.test(token)) return { step: 'fail', message: `unrecognized identifier ${token}` }
  const value = Number(token)
  if (Number.isNaN(value)) throw new TemplateError(`cannot parse number ${token}`)
  return { step: 'value', value }
}

function readQuoted(reader: Reader, quote: string): string {
  const { text } = reader
  const start = reader.position + 1
  let end = start
  while (text.charAt(end) !== quote) {
    if (end >= text.length || text.charAt(end) === '\n') throw new TemplateError('unterminated quoted string')
    end += text.charAt(end) === '\\' ? 2 : 1
  }
  reader.position = end + 1
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }
  return text.slice(start, end).replace(/\\(.)/g, (_all, char: string) => escapes[char] ?? char)
}

const parseSteps = (text: string): readonly Step[] => readSteps({ text: `${text}}`, position: 0 })

function readBracket(reader: Reader): readonly Step[] {
  const closeBracket = reader.text.indexOf(']', reader.position)
  if (closeBracket < 0) throw new TemplateError('unterminated array')
  const text = reader.text.slice(reader.position + 1, closeBracket)
  reader.position = closeBracket + 1
  const parts = text.split(',')
  if (parts.length > 1) return [{ step: 'union', parts: parts.map((part) => parseSteps(`[${part.trim()}]`)) }]
  const key = /^'([^']*)'$/.exec(text)?.[1]
  if (key !== undefined) return parseSteps(`.${key}`)
  const slice = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text === '*' ? ':' : text)
  if (slice === null) throw new TemplateError(`invalid array index ${text}`)
  const [from, to, stride] = slice.slice(1).map((number: string | undefined) => {
    const digits = number?.replace(':', '') ?? ''
    return digits === '' ? null : Number(digits)
  })
  return [
    {
      step: 'slice',
      from: from ?? null,
      to: to ?? null,
      stride: stride ?? null,
      isSingleIndex: slice[2] === undefined,
    },
  ]
}

/** Reads a filter such as `[?(@.type=="Ready")]`. A parenthesis inside a quoted string does not end it. */
function readFilter(reader: Reader): Step {
  const { text } = reader
  const start = reader.position + '[?('.length
  let quote = ''
  let end = start
  for (; quote !== '' || text.charAt(end) !== ')'; end++) {
    const char = text.charAt(end)
    if (char === '' || char === '\n') throw new TemplateError('unterminated filter')
    if (char === '\\') end++
    else if (char === quote) quote = ''
    else if (quote === '' && (char === '"' || char === "'")) quote = char
  }
  if (text.charAt(end + 1) !== ']') throw new TemplateError('unclosed array expect ]')
  reader.position = end + ')]'.length
  const inner = text.slice(start, end)
  const [, left, operator = '', right = ''] = /^([^!<>=]+)([!<>=]+)(.+)$/.exec(inner) ?? []
  if (left === undefined) return { step: 'filter', left: parseSteps(inner), operator: 'exists', right: [] }
  return { step: 'filter', left: parseSteps(left), operator, right: parseSteps(right) }
}
