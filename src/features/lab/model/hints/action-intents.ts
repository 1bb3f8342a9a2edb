// An intent is the likely goal behind a verb that kubectl doesn't have. The intents in this file start, stop,
// change or delete objects, and each suggests the equivalent kubectl command.
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup, ClusterObject } from './cluster-lookup.ts'
import { ROLLOUT_RESOURCES, SCALABLE_RESOURCES, specOf } from './cluster-lookup.ts'
import type { Suggestion } from './hint.ts'
import type { Intent } from './intent.ts'
import { findTargetPod, findTargetWorkload, formatKindAndName, suggestKubectl } from './intent.ts'
import type { Target } from './target.ts'
import { isImage, parseRunOptions } from './target.ts'

const suggestDelete = (object: ClusterObject, cluster: ClusterLookup): Suggestion =>
  suggestKubectl(
    `delete ${formatKindAndName(object)}${cluster.namespaceFlag(object)}`,
    text(`Delete the ${object.type} ${object.name}`, `删除 ${object.type} ${object.name}`),
  )

const suggestScale = (object: ClusterObject, cluster: ClusterLookup, replicas: number): Suggestion =>
  suggestKubectl(
    `scale ${formatKindAndName(object)}${cluster.namespaceFlag(object)} --replicas=${replicas}`,
    text(`Scale ${object.name} to ${replicas}`, `把 ${object.name} 调整到 ${replicas} 个副本`),
  )

const replicasOf = (object: ClusterObject): number =>
  specOf<{ readonly replicas: number }>(object).replicas ?? 1

const findNumberArg = ({ args }: Target): number | undefined => {
  const digits = args.map((arg) => /^(?:.*=)?(\d+)$/.exec(arg)?.[1]).find((match) => match !== undefined)
  return digits === undefined ? undefined : Number(digits)
}

const suggestCreate = ({ args }: Target, cluster: ClusterLookup): Suggestion => {
  const { name, image, portFlag, replicasFlag, commandSuffix } = parseRunOptions(args, cluster)
  // An interactive program needs a single Pod, which terminates when the user exits.
  const isInteractive = commandSuffix !== ''
  return suggestKubectl(
    isInteractive
      ? `run ${name} --image=${image}${portFlag}${commandSuffix}`
      : `create deployment ${name} --image=${image}${portFlag}${replicasFlag}`,
    text(`Run ${image} as ${name}`, `运行 ${image}，取名 ${name}`),
  )
}

const MANIFEST = /\.(ya?ml|json)$/

const mentionsImage = ({ resource = 'pods', args }: Target): boolean =>
  /^(pods|deployments)$/.test(resource) && args.some((arg) => arg.startsWith('--image') || isImage(arg))

export const ACTION_INTENTS = {
  stop: {
    verbs: 'stop halt pause shutdown shut suspend disable down quit close end cancel',
    explanation: text(
      'Kubernetes maintains the desired number of replicas. To stop Pods, scale down, or scale to 0.',
      'Kubernetes 会维持期望的副本数。要停止 Pod，请缩容，或者把副本数设为 0。',
    ),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, SCALABLE_RESOURCES)
      const [object] = target.objects
      if (workload !== null && object?.resource === 'pods')
        return [
          {
            ...suggestDelete(object, cluster),
            label: text('Delete this Pod (it will be replaced)', '删除 Pod（会自动重建）'),
          },
          suggestScale(workload, cluster, Math.max(0, replicasOf(workload) - 1)),
        ]
      if (workload !== null) return [suggestScale(workload, cluster, 0)]
      if (object?.resource === 'nodes')
        return [
          suggestKubectl(
            `drain ${object.name} --ignore-daemonsets --force`,
            text('Drain the node', '排空节点'),
          ),
        ]
      return object === undefined ? [] : [suggestDelete(object, cluster)]
    },
  },
  start: {
    verbs: 'start up resume boot enable unpause',
    appliesTo: (target, cluster) =>
      findTargetWorkload(target, cluster, SCALABLE_RESOURCES) !== null || mentionsImage(target),
    explanation: text(
      'You don’t start Pods manually. Set the number of replicas, and Kubernetes starts them.',
      'Pod 不用手动启动。设置副本数后，Kubernetes 会自动启动。',
    ),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, SCALABLE_RESOURCES)
      if (workload === null) return [suggestCreate(target, cluster)]
      return replicasOf(workload) === 0
        ? [suggestScale(workload, cluster, 1)]
        : [
            suggestKubectl(
              `get ${formatKindAndName(workload)}${cluster.namespaceFlag(workload)}`,
              text('Check that it’s already running', '确认已在运行'),
            ),
          ]
    },
  },
  restart: {
    verbs: 'restart reload reboot bounce refresh relaunch recreate',
    explanation: text(
      'To restart an app, replace its Pods. By default, a rollout replaces them gradually.',
      '重启应用要通过替换 Pod 来完成，默认采用滚动更新，逐步替换。',
    ),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, ROLLOUT_RESOURCES)
      const [object] = target.objects
      if (object?.resource === 'nodes')
        return [
          suggestKubectl(
            `drain ${object.name} --ignore-daemonsets --force`,
            text('Drain the node first', '先排空节点'),
          ),
        ]
      if (workload === null) return []
      return [
        suggestKubectl(
          `rollout restart ${formatKindAndName(workload)}${cluster.namespaceFlag(workload)}`,
          text(`Replace the Pods of ${workload.name}`, `替换 ${workload.name} 的所有 Pod`),
        ),
      ]
    },
  },
  remove: {
    verbs: 'remove rm del destroy erase drop purge uninstall unset kill terminate clean prune clear',
    appliesTo: ({ name }) => !/^(label|annotation|taint|env|cordon)s?$/.test(name),
    explanation: text('The equivalent command is `delete`.', '在 kubectl 里，这个动作叫 `delete`。'),
    suggest(target, cluster) {
      const [object, secondObject] = target.objects
      if (object === undefined) return []
      const owner = object.resource === 'pods' ? cluster.findOwner(object) : (secondObject ?? null)
      return [object, ...(owner === null ? [] : [owner])].map((candidate) =>
        suggestDelete(candidate, cluster),
      )
    },
  },
  create: {
    verbs: 'install deploy launch add new make spawn setup pull put submit upload load import build',
    appliesTo: (target) => mentionsImage(target) || target.args.some((arg) => MANIFEST.test(arg)),
    explanation: text(
      'Specify an image, and Kubernetes schedules a Pod to run it. A Deployment also replaces lost Pods.',
      '指定镜像后，Kubernetes 会调度 Pod 来运行。Deployment 还会补上缺少的 Pod。',
    ),
    suggest(target, cluster) {
      const file = target.args.find((arg) => MANIFEST.test(arg))
      return [file === undefined ? suggestCreate(target, cluster) : suggestKubectl(`apply -f ${file}`)]
    },
  },
  change: {
    verbs: 'update upgrade modify change alter fix adjust vim vi nano configure',
    explanation: text(
      'Update the object’s spec, and Kubernetes brings the cluster to that desired state.',
      '修改对象的 spec，Kubernetes 就会把集群调整到期望状态。',
    ),
    suggest(target, cluster) {
      const image = target.args
        .map((arg) => arg.replace(/^.*=/, ''))
        .find((arg) => /^[\w./-]+:[\w.-]+$/.test(arg))
      const workload = findTargetWorkload(target, cluster, ROLLOUT_RESOURCES)
      const [object] = target.objects
      if (object === undefined) return []
      if (workload === null || image === undefined)
        return [
          suggestKubectl(
            `edit ${formatKindAndName(object)}${cluster.namespaceFlag(object)}`,
            text('Open it in an editor', '用编辑器打开'),
          ),
        ]
      return [
        suggestKubectl(
          `set image ${formatKindAndName(workload)}${cluster.namespaceFlag(workload)} '*=${image}'`,
          text(`Roll out ${image}`, `发布 ${image}`),
        ),
      ]
    },
  },
  undo: {
    verbs: 'rollback undo revert restore',
    explanation: text(
      '`rollout undo` rolls back to the previous revision.',
      '`rollout undo` 可以回滚到上一个版本。',
    ),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, ROLLOUT_RESOURCES)
      if (workload === null || !cluster.hasHistory(workload)) return []
      return [
        suggestKubectl(
          `rollout undo ${formatKindAndName(workload)}${cluster.namespaceFlag(workload)}`,
          text('Undo the last rollout', '回滚上一次发布'),
        ),
      ]
    },
  },
  resize: {
    verbs: 'resize replicas replicate scaleup scaledown scale-up scale-down grow shrink',
    explanation: text('`scale` sets the number of replicas.', '要运行几个副本，用 `scale` 设置。'),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, SCALABLE_RESOURCES)
      return workload === null
        ? []
        : [suggestScale(workload, cluster, findNumberArg(target) ?? replicasOf(workload) + 1)]
    },
  },
  copy: {
    verbs: 'copy scp download',
    explanation: text('The equivalent command is `cp`.', '在 kubectl 里，复制用 `cp`。'),
    suggest: ({ args }) => [suggestKubectl(`cp ${args.join(' ')}`)],
  },
  move: {
    verbs: 'move mv migrate relocate',
    explanation: text(
      'A Pod never moves. If you delete one that has a controller, its replacement may be scheduled to another node.',
      'Pod 不会迁移。删除由控制器管理的 Pod 后，新 Pod 可能调度到别的节点。',
    ),
    suggest(target, cluster) {
      const pod = findTargetPod(target, cluster)
      return pod === undefined || cluster.findOwner(pod) === null ? [] : [suggestDelete(pod, cluster)]
    },
  },
  rename: {
    verbs: 'rename',
    explanation: text(
      'Objects can’t be renamed. Create one with the new name, then delete the old one.',
      '对象不能重命名。请用新名字创建对象，再删除旧对象。',
    ),
    suggest: ({ objects }, cluster) =>
      objects
        .slice(0, 1)
        .map((object) =>
          suggestKubectl(
            `get ${formatKindAndName(object)}${cluster.namespaceFlag(object)} -o yaml`,
            text('View the existing object', '查看现有对象'),
          ),
        ),
  },
} satisfies Readonly<Record<string, Intent>>
