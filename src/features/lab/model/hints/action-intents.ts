// Mistakes of users who want to do something: start, stop, change, delete. Each intent has the line that does it here.
import { text } from '../../../../session/projections/phrases/phrase.ts'
import type { Cluster, Thing } from './cluster.ts'
import { ROLLED_OUT, SCALABLE, specOf } from './cluster.ts'
import type { Meaning } from './hint.ts'
import type { Intent } from './intent.ts'
import { called, line, podOf, workloadOf } from './intent.ts'
import type { Target } from './target.ts'
import { wantedBy } from './target.ts'

const remove = (thing: Thing, cluster: Cluster): Meaning =>
  line(
    `delete ${called(thing)}${cluster.scope(thing)}`,
    text(`Delete the ${thing.type} ${thing.name}`, `删除 ${thing.type} ${thing.name}`),
  )

const scaled = (thing: Thing, cluster: Cluster, replicas: number): Meaning =>
  line(
    `scale ${called(thing)}${cluster.scope(thing)} --replicas=${replicas}`,
    text(`Ask for ${replicas} of ${thing.name}`, `把 ${thing.name} 调整到 ${replicas} 个副本`),
  )

const replicasOf = (thing: Thing): number => specOf<{ readonly replicas: number }>(thing).replicas ?? 1

const numberIn = ({ words }: Target): number | undefined => {
  const found = words.map((word) => /^(?:.*=)?(\d+)$/.exec(word)?.[1]).find((one) => one !== undefined)
  return found === undefined ? undefined : Number(found)
}

const create = ({ words }: Target, cluster: Cluster): Meaning => {
  const { name, image, port, replicas, inside } = wantedBy(words, cluster)
  // An interactive program needs a single Pod, which ends when the user leaves.
  const isOne = inside !== ''
  return line(
    isOne
      ? `run ${name} --image=${image}${port}${inside}`
      : `create deployment ${name} --image=${image}${port}${replicas}`,
    text(`Run ${image} as ${name}`, `运行 ${image}，取名 ${name}`),
  )
}

export const ACTION_INTENTS = {
  stop: {
    words: 'stop halt pause shutdown shut suspend disable down quit close end cancel',
    rule: text(
      'Kubernetes keeps as many copies running as you asked for. To stop some, ask for fewer, or for 0.',
      '你要几个副本，Kubernetes 就一直保持几个。要停掉，就减少副本数，或者设为 0。',
    ),
    lines(target, cluster) {
      const workload = workloadOf(target, cluster, SCALABLE)
      const [thing] = target.things
      if (workload !== null && thing?.resource === 'pods')
        return [
          {
            ...remove(thing, cluster),
            does: text('Delete this Pod: a new one comes', '删除这个 Pod，会补一个新的'),
          },
          scaled(workload, cluster, Math.max(0, replicasOf(workload) - 1)),
        ]
      if (workload !== null) return [scaled(workload, cluster, 0)]
      if (thing?.resource === 'nodes')
        return [
          line(
            `drain ${thing.name} --ignore-daemonsets --force`,
            text('Move its Pods away', '把上面的 Pod 移走'),
          ),
        ]
      return thing === undefined ? [] : [remove(thing, cluster)]
    },
  },
  start: {
    words: 'start up resume boot enable unpause',
    rule: text(
      'There’s nothing to start by hand: ask for copies, and Kubernetes starts them.',
      '不用手动启动：说明要几个副本，Kubernetes 就会启动它们。',
    ),
    lines(target, cluster) {
      const workload = workloadOf(target, cluster, SCALABLE)
      if (workload === null) return [create(target, cluster)]
      return replicasOf(workload) === 0
        ? [scaled(workload, cluster, 1)]
        : [
            line(
              `get ${called(workload)}${cluster.scope(workload)}`,
              text('It runs already: see', '已经在运行，看一看'),
            ),
          ]
    },
  },
  restart: {
    words: 'restart reload reboot bounce refresh relaunch recreate',
    rule: text(
      'Pods aren’t restarted, they’re replaced: a rollout starts new ones and stops the old ones, one after the other.',
      'Pod 不会重启，只会换新的：逐个启动新 Pod，再停掉旧的。',
    ),
    lines(target, cluster) {
      const workload = workloadOf(target, cluster, ROLLED_OUT)
      const [thing] = target.things
      if (thing?.resource === 'nodes')
        return [
          line(
            `drain ${thing.name} --ignore-daemonsets --force`,
            text('Move its Pods away first', '先把上面的 Pod 移走'),
          ),
        ]
      if (workload === null) return []
      return [
        line(
          `rollout restart ${called(workload)}${cluster.scope(workload)}`,
          text(`Replace the Pods of ${workload.name}`, `把 ${workload.name} 的 Pod 全部换新`),
        ),
      ]
    },
  },
  remove: {
    words: 'remove rm del destroy erase drop purge uninstall unset kill terminate clean prune clear',
    rule: text('In kubectl, the word is `delete`.', '在 kubectl 里，这个动作叫 `delete`。'),
    lines(target, cluster) {
      const [thing, other] = target.things
      if (thing === undefined) return []
      const owner = thing.resource === 'pods' ? cluster.ownerOf(thing) : (other ?? null)
      return [thing, ...(owner === null ? [] : [owner])].map((one) => remove(one, cluster))
    },
  },
  create: {
    words: 'install deploy launch add new make spawn setup pull put submit upload load import build',
    rule: text(
      'Say what should run, and Kubernetes finds a machine for it. A Deployment also replaces what fails.',
      '说明要运行什么，Kubernetes 会找节点来运行。Deployment 还会补上出故障的 Pod。',
    ),
    lines(target, cluster) {
      const file = target.words.find((word) => /\.(ya?ml|json)$/.test(word))
      return [file === undefined ? create(target, cluster) : line(`apply -f ${file}`)]
    },
  },
  change: {
    words: 'update upgrade modify change alter fix adjust vim vi nano configure',
    rule: text(
      'You change the record, and Kubernetes changes what runs.',
      '修改记录就行，Kubernetes 会照着调整正在运行的东西。',
    ),
    lines(target, cluster) {
      const image = target.words
        .map((word) => word.replace(/^.*=/, ''))
        .find((word) => /^[\w./-]+:[\w.-]+$/.test(word))
      const workload = workloadOf(target, cluster, ROLLED_OUT)
      const [thing] = target.things
      if (thing === undefined) return []
      if (workload === null || image === undefined)
        return [
          line(`edit ${called(thing)}${cluster.scope(thing)}`, text('Open it in an editor', '用编辑器打开')),
        ]
      return [
        line(
          `set image ${called(workload)}${cluster.scope(workload)} '*=${image}'`,
          text(`Roll out ${image}`, `上线 ${image}`),
        ),
      ]
    },
  },
  undo: {
    words: 'rollback undo revert restore',
    rule: text('Each rollout can be undone.', '每次上线都可以撤销。'),
    lines(target, cluster) {
      const workload = workloadOf(target, cluster, ROLLED_OUT)
      if (workload === null || !cluster.hasHistory(workload)) return []
      return [
        line(
          `rollout undo ${called(workload)}${cluster.scope(workload)}`,
          text('Undo the last rollout', '撤销上一次上线'),
        ),
      ]
    },
  },
  resize: {
    words: 'resize replicas replicate scaleup scaledown scale-up scale-down grow shrink',
    rule: text('`scale` sets how many copies run.', '要运行几个副本，用 `scale` 设置。'),
    lines(target, cluster) {
      const workload = workloadOf(target, cluster, SCALABLE)
      return workload === null
        ? []
        : [scaled(workload, cluster, numberIn(target) ?? replicasOf(workload) + 1)]
    },
  },
  copy: {
    words: 'copy scp download',
    rule: text('In kubectl, the word is `cp`.', '在 kubectl 里，复制用 `cp`。'),
    lines: ({ words }) => [line(`cp ${words.join(' ')}`)],
  },
  move: {
    words: 'move mv migrate relocate',
    rule: text(
      'A Pod never moves. Delete it, and its replacement may start on another node.',
      'Pod 不会搬家。删掉它，新的 Pod 可能会在别的节点上启动。',
    ),
    lines(target, cluster) {
      const pod = podOf(target, cluster)
      return pod === undefined || cluster.ownerOf(pod) === null ? [] : [remove(pod, cluster)]
    },
  },
  rename: {
    words: 'rename',
    rule: text(
      'Names can’t be changed. Create it again under the new name, then delete the old one.',
      '名字不能改。用新名字再创建一个，然后删掉旧的。',
    ),
    lines: ({ things }, cluster) =>
      things
        .slice(0, 1)
        .map((thing) =>
          line(
            `get ${called(thing)}${cluster.scope(thing)} -o yaml`,
            text('See what to create again', '看看要重新创建什么'),
          ),
        ),
  },
} satisfies Readonly<Record<string, Intent>>
