// The hint for `kubectl explain` with an incomplete field path, such as `replicas`, `spec.replicas` or
// `pod.image`.

import { getStructFields } from '../../../../cluster/api/schema/schema.ts'
import { KINDS } from '../../../../cluster/apiserver/kinds/index.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { structNameOf } from '../../../../tools/kubectl/commands/explain.ts'
import { resolveResource } from './cluster-lookup.ts'
import type { CommandHint } from './hint.ts'
import { suggestCorrection } from './hint.ts'

/** The resource types to search if the path does not start with one. */
const DEFAULT_TYPES = ['pod', 'deployment', 'service']
/** Deep enough for `deployment.spec.template.spec.containers.resources.limits`. */
const MAX_DEPTH = 6

/**
 * Returns the shortest path that starts at one of `types` and ends with `fields`, or undefined if there is
 * none within `MAX_DEPTH` levels.
 */
function findFieldPath(types: readonly string[], fields: readonly string[]): string | undefined {
  let level = types.map((type) => ({ path: type, struct: KINDS.kindNameOf(resolveResource(type) ?? type) }))
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    level = level.flatMap(({ path, struct }) =>
      [...(getStructFields(struct) ?? [])].map(([name, field]) => ({
        path: `${path}.${name}`,
        struct: structNameOf(field) ?? '',
      })),
    )
    // Alphabetical order puts `spec` before `status`, and `containers` before `initContainers` and `volumes`.
    const [match] = level
      .map(({ path }) => path)
      .filter((path) => path.endsWith(`.${fields.join('.')}`))
      .sort()
    if (match !== undefined) return match
  }
  return undefined
}

export const incompleteFieldPath: CommandHint = {
  name: 'incomplete-field-path',
  outputPattern: /doesn't have a resource type|field ".*" does not exist/,
  isSelfContained: true,
  find(command, cluster) {
    const [index, extra] = command.kubectl?.argIndexes ?? []
    if (command.kubectl?.path !== 'explain' || index === undefined || extra !== undefined) return null
    const input = command.argv[index] ?? ''
    const [first = '', ...rest] = input.split('.')
    const hasType = KINDS.find(first) !== undefined
    const fields = hasType ? rest : [first, ...rest]
    if (fields.length === 0 || cluster.hasCustomResourceType(first)) return null
    const path = findFieldPath(hasType ? [first] : DEFAULT_TYPES, fields)
    if (path === undefined || path === input) return null
    return suggestCorrection(
      text(
        `\`${fields.join('.')}\` is a field. Specify its full path, starting with the resource type, such as \`${path}\`.`,
        `\`${fields.join('.')}\` 是字段，要从资源类型开始写出完整路径，例如 \`${path}\`。`,
      ),
      text(
        '`kubectl explain TYPE --recursive` lists all fields of a type.',
        '`kubectl explain TYPE --recursive` 会列出该类型的所有字段。',
      ),
      command.withSplicedArgs(index, 1, path),
    )
  },
}
