// Hints for commands written like a sentence, such as `get the pods in blue`.
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import { resolveResource } from './cluster-lookup.ts'
import type { CommandHint, TypedCommand } from './hint.ts'
import { suggestCorrection } from './hint.ts'
import { buildNodeSelectorFlags, NODE_NAME_EXPLANATION } from './node-hints.ts'

const SUPPORTED_COMMANDS = /^(get|describe|logs|top pod|top node|delete|edit|scale|expose)$/
const FILLER_WORD = /^(the|a|an|my|me|of|for|all|please|with|to|named|called)$/
const LOCATION_PREPOSITION = /^(in|on|from|at|inside|under|of|for)$/

/**
 * Returns the indexes of the arguments that match `pattern`, excluding object names and the last argument.
 */
const findWordIndexes = (input: TypedCommand, pattern: RegExp, cluster: ClusterLookup): readonly number[] =>
  (input.kubectl?.argIndexes ?? []).filter((index, i, argIndexes) => {
    const word = input.argv[index] ?? ''
    return pattern.test(word) && i < argIndexes.length - 1 && cluster.findByName(word).length === 0
  })

const locationPhrase: CommandHint = {
  name: 'in-a-place',
  outputPattern: /^error/i,
  find(input, cluster) {
    if (!SUPPORTED_COMMANDS.test(input.kubectl?.path ?? '')) return null
    for (const index of findWordIndexes(input, LOCATION_PREPOSITION, cluster)) {
      const locationName = input.argv[index + 1] ?? ''
      if (cluster.hasNamespace(locationName))
        return suggestCorrection(
          text(
            `Specify the namespace with \`-n\`: \`-n ${locationName}\`.`,
            `指定命名空间要用 \`-n\`：\`-n ${locationName}\`。`,
          ),
          text('`-n` is short for `--namespace`.', '`-n` 是 `--namespace` 的简写。'),
          input.withSplicedArgs(index, 2, '-n', locationName),
        )
      const [node] = cluster.findByName(locationName, ['nodes'])
      if (node !== undefined && resolveResource(input.argv[index - 1] ?? '') === 'pods')
        return suggestCorrection(
          text('To select Pods by node, use a field selector.', '按节点选择 Pod，要用字段选择器。'),
          NODE_NAME_EXPLANATION,
          input.withSplicedArgs(index, 2, ...buildNodeSelectorFlags(locationName)),
        )
    }
    return null
  },
}

const fillerWords: CommandHint = {
  name: 'small-words',
  outputPattern: /^error/i,
  find(input, cluster) {
    const { kubectl, rawArgv } = input
    const fillerIndexes = SUPPORTED_COMMANDS.test(kubectl?.path ?? '')
      ? findWordIndexes(input, FILLER_WORD, cluster)
      : []
    // In `delete all web` and `delete all pods`, "all" is not a filler word.
    if (fillerIndexes.length === 0 || (kubectl?.path === 'delete' && rawArgv.includes('all'))) return null
    const fillerText = fillerIndexes.map((index) => input.argv[index]).join(' ')
    return suggestCorrection(
      text(
        `Leave out \`${fillerText}\`. kubectl takes arguments, not sentences.`,
        `去掉 \`${fillerText}\`，kubectl 不支持自然语言。`,
      ),
      text('The syntax is `kubectl COMMAND TYPE NAME`.', '顺序是：子命令、资源类型、名字。'),
      input.withArgs(rawArgv.filter((_word, index) => !fillerIndexes.includes(index))),
    )
  },
}

export const NATURAL_LANGUAGE_HINTS: readonly CommandHint[] = [locationPhrase, fillerWords]
