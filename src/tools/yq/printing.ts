// Writes the results of yq: as YAML with the comments and quotes of the source, or as JSON.
import type { Node } from 'yaml'
import { Document, isCollection, isScalar, visit } from 'yaml'
import type { Json } from '../../linux/encodings/json.ts'
import type { Candidate } from './candidate.ts'
import { AS_WRITTEN, dataIn, nodeOf } from './nodes.ts'

/** yq leaves out empty lines, and keeps comments. */
function withoutGaps(node: Node): Node {
  visit(node, (_key, one) => {
    if (typeof one === 'object' && one !== null && 'spaceBefore' in one) one.spaceBefore = false
  })
  return node
}

export function yamlText(node: Node, indent: number): string {
  const document = new Document(null, AS_WRITTEN)
  document.contents = withoutGaps(node.clone() as Node) as never
  return document.toString({ indent: Math.max(1, indent), lineWidth: 0, flowCollectionPadding: false })
}

const jsonOf = (value: Json, indent: number): string => `${JSON.stringify(value, null, indent)}\n`

export const jsonText = ({ node, source }: Candidate, indent: number): string =>
  jsonOf(dataIn(node, source.tree), indent)

/** `-P`: every collection on lines of its own, and no needless quotes. */
export function asPretty(node: Node): Node {
  const copy = node.clone() as Node
  visit(copy, (_key, one) => {
    if (isCollection(one)) one.flow = false
    else if (isScalar(one) && typeof one.value === 'string' && one.type?.startsWith('QUOTE') === true)
      one.type = (nodeOf(one.value) as typeof one).type ?? 'PLAIN'
  })
  return copy
}
