// Lines that mean several things at once, in the syntax of other tools: `web-*`, `-n all`.
import { text } from '../../../../session/projections/phrases/phrase.ts'
import type { CommandHint } from './hint.ts'
import { corrected } from './hint.ts'

/** `delete pod web-*` */
const star: CommandHint = {
  name: 'star',
  answer: /not found/i,
  find(typed, cluster) {
    const { kubectl, values } = typed
    const at = kubectl?.args.find((one) => /^[\w-]+\*$/.test(values[one] ?? ''))
    if (at === undefined || !/^(get|describe|delete|logs|label|annotate)$/.test(kubectl?.path ?? ''))
      return null
    const stem = (values[at] ?? '').replace(/-?\*$/, '')
    const [thing] = cluster.meant(stem, ['deployments', 'statefulsets', 'daemonsets'])
    const labels = thing === undefined ? '' : cluster.labelsOf(thing)
    if (labels === '') return null
    return corrected(
      text('kubectl knows no `*`. Choose them by their label.', 'kubectl 不认识 `*`，要按标签选择。'),
      text(
        'Pods that belong together have the same labels. Their names are chosen by chance.',
        '同属一组的 Pod 标签相同，名字的后半段则是随机的。',
      ),
      typed.with(at, 1, '-l', labels),
    )
  },
}

/** `get pods -n all` */
const allNamespaces: CommandHint = {
  name: 'all-namespaces',
  answer: /No resources found|not found/,
  succeeds: true,
  find(typed, cluster) {
    const { kubectl } = typed
    const flag = kubectl?.flags.find(({ spec }) => spec?.name === 'namespace')
    if (flag === undefined || !/^(all|\*)$/.test(flag.value ?? '') || cluster.hasNamespace('all')) return null
    if (kubectl?.command?.flags.some(({ name }) => name === 'all-namespaces') !== true) return null
    return corrected(
      text('For all namespaces, write `-A`.', '要看所有命名空间，写 `-A`。'),
      text('After `-n`, kubectl expects the name of one namespace.', '`-n` 后面要写一个命名空间的名字。'),
      typed.with(flag.at, flag.end - flag.at + 1, '-A'),
    )
  },
}

export const ALL_OF_THEM: readonly CommandHint[] = [star, allNamespaces]
