// The nodes of YAML documents as yq sees them: each scalar keeps the text that was written (`0644`, `"8080"`), and has a type beside it.
import type { Node, ScalarTag, SchemaOptions, Tags } from 'yaml'
import { isAlias, isMap, isScalar, isSeq, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml'
import type { Json } from '../../linux/encodings/json.ts'
import { isJsonArray, isJsonObject } from '../../linux/encodings/json.ts'
import type { YamlTree } from '../shared/bounded-yaml.ts'

/** The tag of a key without a value. */
const NOTHING: ScalarTag = {
  identify: (given) => given === null,
  createNode: () => new Scalar(null),
  default: true,
  tag: 'tag:yaml.org,2002:null',
  test: /^$/,
  resolve: () => new Scalar(null),
  stringify: ({ source }) => source ?? 'null',
}

/** No scalar is read as a number or a truth value, so all are written back as they were. */
export const AS_WRITTEN: SchemaOptions = {
  schema: 'failsafe',
  customTags: (tags: Tags) => [...tags, NOTHING],
}

const INT = /^[-+]?\d[\d_]*$|^0o[0-7_]+$|^[-+]?0x[\da-fA-F_]+$/
const FLOAT =
  /^[-+]?(?:\d[\d_]*\.?[\d_]*|\.\d+)(?:[eE][-+]?\d+)?$|^[-+]?\.(?:inf|Inf|INF)$|^\.(?:nan|NaN|NAN)$/

function tagOfText(text: string): string {
  if (/^(?:~|null|Null|NULL|)$/.test(text)) return '!!null'
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return '!!bool'
  return INT.test(text) ? '!!int' : FLOAT.test(text) ? '!!float' : '!!str'
}

export function tagOf(node: Node): string {
  if (isMap(node)) return '!!map'
  if (isSeq(node)) return '!!seq'
  if (!isScalar(node) || node.value === null) return '!!null'
  if (node.tag !== undefined && node.tag !== 'tag:yaml.org,2002:str')
    return node.tag.replace('tag:yaml.org,2002:', '!!')
  const isPlain = node.type === undefined || node.type === 'PLAIN'
  return isPlain ? tagOfText(String(node.value)) : '!!str'
}

export const isNumber = (node: Node): boolean => /^!!(?:int|float)$/.test(tagOf(node))

export const isTrueNode = (node: Node): boolean =>
  tagOf(node) === '!!bool' ? /^true$/i.test(textOf(node)) : tagOf(node) !== '!!null'

export const textOf = (node: Node): string =>
  isScalar(node) ? (node.value === null ? (node.source ?? 'null') : String(node.value)) : ''

/** A scalar as the text says it; one that would be read as something else gets quotes. */
export function scalarOf(text: string, tag = '!!str'): Scalar {
  if (tag === '!!null') return new Scalar(null)
  const node = new Scalar(text)
  if (tag === '!!str' && tagOfText(text) !== '!!str') node.type = 'QUOTE_DOUBLE'
  else if (tag === '!!str' && text.includes('\n')) node.type = 'BLOCK_LITERAL'
  else node.type = 'PLAIN'
  return node
}

export const toTruth = (is: boolean): Scalar => scalarOf(String(is), '!!bool')

/** Less than 0: `a` comes first. */
export function compared(a: Node, b: Node): number {
  if (isNumber(a) && isNumber(b)) return numberIn(a) - numberIn(b)
  const [x, y] = [textOf(a), textOf(b)]
  return x < y ? -1 : x > y ? 1 : 0
}

export function numberIn(node: Node): number {
  const text = textOf(node).replaceAll('_', '')
  if (/^0o/.test(text)) return Number.parseInt(text.slice(2), 8)
  if (/^[-+]?\.inf$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity
  return Number(text)
}

/** Plain data, with aliases followed. */
export function dataIn(node: Node, tree: YamlTree | null): Json {
  const target = followed(node, tree)
  if (isMap(target))
    return Object.fromEntries(
      target.items.map(({ key, value }) => [
        textOf(key as Node),
        value === null ? null : dataIn(value as Node, tree),
      ]),
    )
  if (isSeq(target)) return target.items.map((item) => dataIn(item as Node, tree))
  const tag = tagOf(target)
  if (tag === '!!null') return null
  if (tag === '!!bool') return /^true$/i.test(textOf(target))
  if (!isNumber(target)) return textOf(target)
  const number = numberIn(target)
  return Number.isFinite(number) ? number : textOf(target)
}

export const followed = (node: Node, tree: YamlTree | null): Node =>
  isAlias(node) && tree !== null ? ((node.resolve(tree) as Node | undefined) ?? new Scalar(null)) : node

export function nodeOf(value: Json): Node {
  if (isJsonArray(value)) {
    const list = new YAMLSeq()
    for (const item of value) list.items.push(nodeOf(item))
    return list
  }
  if (isJsonObject(value)) {
    const map = new YAMLMap()
    for (const [key, member] of Object.entries(value)) put(map, key, nodeOf(member ?? null))
    return map
  }
  if (value === null) return scalarOf('', '!!null')
  return typeof value === 'string' ? scalarOf(value) : scalarOf(String(value), tagOfText(String(value)))
}

const pairAt = (map: YAMLMap, key: string): Pair | undefined =>
  map.items.find((pair) => textOf(pair.key as Node) === key)

export const memberOf = (map: YAMLMap, key: string): Node | undefined => {
  const pair = pairAt(map, key)
  return pair === undefined ? undefined : ((pair.value as Node | null) ?? new Scalar(null))
}

export function put(map: YAMLMap, key: string, node: Node): void {
  const pair = pairAt(map, key)
  if (pair === undefined) map.items.push(new Pair(scalarOf(key), node))
  else pair.value = node
}

export function remove(container: Node, key: string | number): void {
  if (isMap(container))
    container.items = container.items.filter((pair) => textOf(pair.key as Node) !== String(key))
  else if (isSeq(container)) container.items.splice(Number(key), 1)
}

/**
 * Merges two nodes. The second one wins where both have a value.
 * @param signs `+` joins lists, `?` changes only members that the first one has, and `n` adds only new members
 */
export function merged(first: Node, second: Node, signs: string): Node {
  if (isMap(first) && isMap(second)) {
    const result = first.clone() as YAMLMap
    for (const { key, value } of second.items) {
      const name = textOf(key as Node)
      const before = memberOf(result, name)
      const after = (value as Node | null) ?? new Scalar(null)
      if (before === undefined ? signs.includes('?') : signs.includes('n') && !isMap(before)) continue
      put(result, name, before === undefined ? (after.clone() as Node) : merged(before, after, signs))
    }
    return result
  }
  if (isSeq(first) && isSeq(second) && signs.includes('+')) {
    const result = first.clone() as YAMLSeq
    result.items.push(...(second.clone() as YAMLSeq).items)
    return result
  }
  const result = second.clone() as Node
  if (isScalar(result) && isScalar(first) && result.comment == null) result.comment = first.comment ?? null
  return result
}
