// Incomplete lines: no kind, no name, half a pair.
import { text } from '../../../../session/projections/phrases/phrase.ts'
import type { Cluster, Thing } from './cluster.ts'
import { resourceOf } from './cluster.ts'
import type { CommandHint, Typed } from './hint.ts'
import { corrected } from './hint.ts'
import { intentOf } from './intents.ts'
import { nearest } from './near.ts'
import { targetOf } from './target.ts'

const wordsOf = ({ kubectl, values }: Typed): readonly string[] =>
  (kubectl?.args ?? []).map((at) => values[at] ?? '')
export const thingIn = (typed: Typed, cluster: Cluster): Thing | undefined =>
  targetOf(wordsOf(typed), cluster).things[0]
export const has = ({ kubectl }: Typed, name: string): boolean =>
  kubectl?.flags.some(({ spec }) => spec?.name === name) === true

/** Required flags of a command, with a typical value. */
const NEEDED: Readonly<Record<string, readonly [flag: string, value: string]>> = {
  autoscale: ['max', '5'],
  wait: ['for', 'condition=Ready'],
}

const neededFlag: CommandHint = {
  name: 'needed-flag',
  answer: /"max" not set|unrecognized condition: ""/,
  find(typed) {
    const path = typed.kubectl?.path ?? ''
    const [flag, value] = (Object.hasOwn(NEEDED, path) ? NEEDED[path] : undefined) ?? []
    if (flag === undefined || has(typed, flag)) return null
    return corrected(
      text(
        `\`${path}\` also needs \`--${flag}\`, for example \`${value}\`.`,
        `\`${path}\` 还需要 \`--${flag}\`，例如 \`${value}\`。`,
      ),
      text(
        'kubectl doesn’t choose a value for you where a wrong one could do harm.',
        '选错了可能有麻烦的值，kubectl 不会替你决定。',
      ),
      typed.line([...typed.words, `--${flag}=${value}`]),
    )
  },
}

/** Flags that select things. */
const CHOOSING = ['filename', 'selector', 'field-selector', 'all']

/** `kubectl get`, `describe`, `delete pod`, `logs`: the thing is missing. */
const ofWhat: CommandHint = {
  name: 'of-what',
  answer:
    /must specify the type|no name was specified|is a required argument|Required resource|must provide one or more resources|required for/,
  find(typed, cluster) {
    const { kubectl } = typed
    const path = kubectl?.path ?? ''
    if (kubectl === null || CHOOSING.some((name) => has(typed, name))) return null
    const words = wordsOf(typed)
    const why = text('kubectl never guesses which thing you mean.', 'kubectl 从不猜你指的是哪一个。')
    if (/^(get|describe|explain)$/.test(path) && words.length === 0)
      return corrected(
        text('Of what? Pods are a good start.', '看什么？可以先看 Pod。'),
        why,
        typed.line([...typed.words, 'pods']),
      )
    if (path === 'logs' && words.length === 0) {
      const namespace =
        kubectl.flags.find(({ spec }) => spec?.name === 'namespace')?.value ?? cluster.namespace
      const [pod] = cluster.all('pods').filter((one) => one.namespace === namespace)
      return pod === undefined
        ? null
        : corrected(
            text('The log of which Pod? Here’s one.', '看哪个 Pod 的日志？这是其中一个。'),
            why,
            typed.line([...typed.words, pod.name]),
          )
    }
    if (path === 'scale' && words.every((word) => resourceOf(word) !== undefined)) {
      const [workload] = cluster
        .all(resourceOf(words[0] ?? '') ?? 'deployments')
        .filter((one) => cluster.isAtHand(one))
      return workload === undefined
        ? null
        : corrected(
            text('Which one? Here’s one.', '扩缩哪一个？这是其中一个。'),
            why,
            typed.with(kubectl.commandAt + 1, words.length, workload.kind, workload.name),
          )
    }
    const [kind = ''] = words
    if (path !== 'delete' || words.length !== 1 || kind.includes('/') || resourceOf(kind) === undefined)
      return null
    return corrected(
      text('Which one? Look at their names first.', '删除哪一个？先看看名字。'),
      text('To delete them all, you have to say `--all`.', '要全部删除，必须写明 `--all`。'),
      `kubectl get ${kind}`,
      text('See their names', '查看名字'),
    )
  },
}

const PARTS = ['status', 'history', 'restart', 'undo', 'pause', 'resume']

/** `rollout web`, `rollout deployment web` */
const rolloutWhat: CommandHint = {
  name: 'rollout-what',
  answer: /unknown command/,
  find(typed, cluster) {
    const { kubectl, values } = typed
    const [at] = kubectl?.args ?? []
    if (
      at === undefined ||
      (kubectl?.path !== 'rollout' && kubectl?.path !== 'top' && kubectl?.path !== 'config')
    )
      return null
    const words = wordsOf(typed)
    const [used] = cluster.meant(values[at] ?? '', ['nodes', 'pods'])
    if (kubectl.path === 'top' && used !== undefined)
      return corrected(
        text('Usage of what: `pods` or `nodes`?', '要写明看 `pods` 还是 `nodes` 的用量。'),
        TOP,
        typed.with(at, 1, used.resource, used.name),
      )
    if (kubectl.path === 'config') {
      const lines = intentOf('use')?.lines(targetOf(words, cluster), cluster) ?? []
      return {
        say: text('The namespace is a part of the current context.', '默认命名空间属于当前上下文。'),
        why: TOP,
        lines,
      }
    }
    const part = nearest(words[0] ?? '', PARTS)
    if (part !== null)
      return corrected(
        text(`It’s spelled \`${part}\`.`, `应写成 \`${part}\`。`),
        TOP,
        typed.with(at, 1, part),
      )
    const thing = thingIn(typed, cluster)
    if (thing === undefined) return null
    return corrected(
      text(
        'A rollout can be watched, undone or repeated. Say which.',
        '上线可以查看、撤销或重来，要写明是哪一种。',
      ),
      text(
        'The words are `status`, `history`, `undo`, `restart`, `pause` and `resume`.',
        '可以写 `status`、`history`、`undo`、`restart`、`pause` 和 `resume`。',
      ),
      typed.with(at, 0, 'status'),
    )
  },
}
const TOP = text(
  'Some commands have two words: the second says what exactly.',
  '有些命令由两个词组成，第二个词说明具体做什么。',
)

/** `taint nodes node-1 a=b`, `label pod web-1 a b` */
const wholePair: CommandHint = {
  name: 'whole-pair',
  answer: /invalid taint spec|at least one (label|annotation) update/,
  find(typed) {
    const { kubectl, values } = typed
    const at = kubectl?.args.at(-1) ?? 0
    const last = values[at] ?? ''
    if (kubectl?.path === 'taint' && /^[\w./-]+=?[\w.-]*[^-]$/.test(last) && kubectl.args.length > 2)
      return corrected(
        text(
          'A taint also says what it does, for example `NoSchedule`.',
          '污点还要写明效果，例如 `NoSchedule`。',
        ),
        text(
          '`NoSchedule` keeps new Pods away. `NoExecute` also evicts those that run there.',
          '`NoSchedule` 不让新 Pod 过来，`NoExecute` 还会驱逐正在运行的。',
        ),
        typed.with(at, 1, `${typed.words[at]}:NoSchedule`),
      )
    if (!/^(label|annotate)$/.test(kubectl?.path ?? '')) return null
    if (/^[\w./-]+:[\w.-]+$/.test(last) && (kubectl?.args.length ?? 0) > 1) {
      const pair = last.replace(':', '=')
      return corrected(
        text(`Key and value are joined by an equals sign: \`${pair}\`.`, `键和值之间用等号：\`${pair}\`。`),
        text('The colon is for YAML files.', '冒号是 YAML 文件里的写法。'),
        typed.with(at, 1, pair),
      )
    }
    if ((kubectl?.args.length ?? 0) < 4) return null
    const key = values[at - 1] ?? ''
    if (wordsOf(typed).some((word) => /=|-$/.test(word))) return null
    return corrected(
      text(`Key and value are one word: \`${key}=${last}\`.`, `键和值要连成一个词：\`${key}=${last}\`。`),
      text('A hyphen at the end, as in `key-`, removes the label.', '在键后面加连字符（`key-`）就是去掉它。'),
      typed.with(at - 1, 2, `${key}=${last}`),
    )
  },
}

/** `explain pod spec` */
const fieldPath: CommandHint = {
  name: 'field-path',
  answer: /only this format: explain/,
  find(typed) {
    const { kubectl } = typed
    const [first = 0] = kubectl?.args ?? []
    if (kubectl?.path !== 'explain' || kubectl.args.length < 2) return null
    return corrected(
      text('The fields are joined by dots.', '字段之间用点连接。'),
      text('It reads like a path from the outside to the inside.', '像路径一样，从外层写到里层。'),
      typed.with(first, kubectl.args.length, wordsOf(typed).join('.')),
    )
  },
}

/** `get pod web-1 -A` */
const nameEverywhere: CommandHint = {
  name: 'name-everywhere',
  answer: /by name across all namespaces/,
  find(typed, cluster) {
    const flag = typed.kubectl?.flags.find(({ spec }) => spec?.name === 'all-namespaces')
    const thing = thingIn(typed, cluster)
    if (flag === undefined || typed.kubectl?.path !== 'get' || (typed.kubectl?.args.length ?? 0) < 2)
      return null
    return corrected(
      text(
        'A name counts in one namespace only, so `-A` and a name don’t go together.',
        '名字只在一个命名空间里有效，所以 `-A` 不能和名字一起用。',
      ),
      text('Two namespaces may each have a Pod of the same name.', '两个命名空间里可以有同名的 Pod。'),
      typed.with(
        flag.at,
        1,
        ...(thing === undefined || cluster.isAtHand(thing) ? [] : ['-n', thing.namespace]),
      ),
    )
  },
}

export const MISSING: readonly CommandHint[] = [
  neededFlag,
  ofWhat,
  rolloutWhat,
  wholePair,
  fieldPath,
  nameEverywhere,
]
