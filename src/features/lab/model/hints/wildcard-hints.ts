// Hints for commands that select multiple objects with the syntax of other tools, such as `web-*` or
// `-n all`.
import { text } from '../../../../simulator/localized-text.ts'
import type { CommandHint } from './hint.ts'
import { suggestCorrection } from './hint.ts'

/** Suggests a label selector for a wildcard name, as in `delete pod web-*`. */
const wildcardName: CommandHint = {
  name: 'star',
  outputPattern: /not found/i,
  find(input, cluster) {
    const { kubectl, argv } = input
    const wildcardIndex = kubectl?.argIndexes.find((index) => /^[\w-]+\*$/.test(argv[index] ?? ''))
    if (
      wildcardIndex === undefined ||
      !/^(get|describe|delete|logs|label|annotate)$/.test(kubectl?.path ?? '')
    )
      return null
    const namePrefix = (argv[wildcardIndex] ?? '').replace(/-?\*$/, '')
    const [workload] = cluster.findByFuzzyName(namePrefix, ['deployments', 'statefulsets', 'daemonsets'])
    const labels = workload === undefined ? '' : cluster.formatSelector(workload)
    if (labels === '') return null
    return suggestCorrection(
      text(
        'kubectl doesn’t support `*` in names. Use a label selector.',
        'kubectl 不支持在名字里使用 `*`，请用标签选择器。',
      ),
      text(
        'The Pods of a workload share labels, while their names usually end in a random suffix.',
        '同一工作负载的 Pod 有共同的标签，名字的后缀则通常是随机的。',
      ),
      input.withSplicedArgs(wildcardIndex, 1, '-l', labels),
    )
  },
}

/** Corrects `-n all` to `-A`. */
const allNamespaces: CommandHint = {
  name: 'all-namespaces',
  outputPattern: /No resources found|not found/,
  appliesOnSuccess: true,
  find(input, cluster) {
    const { kubectl } = input
    const flag = input.findFlag('namespace')
    if (flag === undefined || !/^(all|\*)$/.test(flag.value ?? '') || cluster.hasNamespace('all')) return null
    if (kubectl?.command?.flags.some(({ name }) => name === 'all-namespaces') !== true) return null
    return suggestCorrection(
      text('For all namespaces, write `-A`.', '要看所有命名空间，写 `-A`。'),
      text('After `-n`, kubectl expects the name of one namespace.', '`-n` 后面要写一个命名空间的名字。'),
      input.withReplacedFlag(flag, '-A'),
    )
  },
}

export const WILDCARD_HINTS: readonly CommandHint[] = [wildcardName, allNamespaces]
