// An intent is the likely goal behind a verb that kubectl doesn't have. The intents in this file inspect or
// connect to objects. To support another verb, add it to an intent's `verbs`, or add a new intent.
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import { ROLLOUT_RESOURCES } from './cluster-lookup.ts'
import type { Intent } from './intent.ts'
import { findTargetPod, findTargetWorkload, formatKindAndName, suggestKubectl } from './intent.ts'
import { inferPort } from './ports.ts'
import type { Target } from './target.ts'

/**
 * Returns the arguments as typed if they start with a resource type, or else the type and name of the
 * matching object. Returns undefined if there is neither.
 */
function formatTargetArgs({ resource, objects, args }: Target, cluster: ClusterLookup): string | undefined {
  if (resource !== undefined) return args.join(' ')
  const [object] = objects
  return object === undefined ? undefined : `${formatKindAndName(object)}${cluster.namespaceFlag(object)}`
}

export const INSPECTION_INTENTS = {
  list: {
    verbs:
      'list ls ps see show status view display find search look state check count print give query all container containers',
    explanation: text('The equivalent command is `get`.', '在 kubectl 里，查看用 `get`。'),
    suggest: (target, cluster) => [suggestKubectl(`get ${formatTargetArgs(target, cluster) ?? 'pods'}`)],
  },
  watch: {
    verbs: 'watch monitor observe',
    explanation: text('To watch for changes, use `get` with `-w`.', '`get` 加上 `-w` 就会持续显示变化。'),
    suggest: (target, cluster) => [suggestKubectl(`get ${formatTargetArgs(target, cluster) ?? 'pods'} -w`)],
  },
  save: {
    verbs: 'export save dump backup yaml',
    explanation: text('`get -o yaml` prints the full object.', '`get -o yaml` 会显示完整的对象。'),
    suggest: (target, cluster) => [
      suggestKubectl(`get ${formatTargetArgs(target, cluster) ?? 'all'} -o yaml`),
    ],
  },
  inspect: {
    verbs: 'inspect info detail details desc about cat read',
    explanation: text('The equivalent command is `describe`.', '在 kubectl 里，看详情用 `describe`。'),
    suggest: (target, cluster) => [suggestKubectl(`describe ${formatTargetArgs(target, cluster) ?? 'pods'}`)],
  },
  enter: {
    verbs: 'ssh login bash sh connect enter shell console terminal into',
    explanation: text(
      'To look around inside a container, start a shell there with `exec`.',
      '想进容器里看看，就用 `exec` 在里面打开一个 shell。',
    ),
    suggest(target, cluster) {
      const [object] = target.objects
      if (object?.resource === 'nodes')
        return [
          { line: `ssh ${object.name}`, label: text(`Log in to ${object.name}`, `登录 ${object.name}`) },
        ]
      const pod = findTargetPod(target, cluster)
      if (pod === undefined) return []
      return [
        suggestKubectl(
          `exec -it ${pod.name}${cluster.namespaceFlag(pod)} -- sh`,
          text('Open a shell in the container', '在容器里打开 shell'),
        ),
      ]
    },
  },
  logs: {
    verbs: 'logs log tail follow journal output',
    explanation: text('The equivalent command is `logs`.', '在 kubectl 里，看日志用 `logs`。'),
    suggest(target, cluster) {
      const pod = findTargetPod(target, cluster)
      return pod === undefined ? [] : [suggestKubectl(`logs ${pod.name}${cluster.namespaceFlag(pod)}`)]
    },
  },
  open: {
    verbs: 'open publish port forward browse visit',
    explanation: text(
      'Your computer can’t reach Pod IPs directly. `port-forward` forwards a local port to a Pod until you stop it.',
      '你的电脑不能直接访问 Pod IP。`port-forward` 可以把本地端口转发到 Pod，直到命令结束。',
    ),
    suggest({ objects }, cluster) {
      const [object] = objects
      const port = object === undefined ? undefined : inferPort(object, cluster)
      if (object === undefined || port === undefined) return []
      return [
        suggestKubectl(
          `port-forward ${object.singular}/${object.name}${cluster.namespaceFlag(object)} 8080:${port}`,
        ),
      ]
    },
  },
  whoAmI: {
    verbs: 'whoami who',
    explanation: text('`auth` shows your identity and permissions.', '你的身份和权限可以用 `auth` 查看。'),
    suggest: () => [suggestKubectl('auth whoami')],
  },
  measure: {
    verbs: 'stats usage metrics htop cpu memory mem',
    explanation: text('The equivalent command is `top`.', '在 kubectl 里，看用量用 `top`。'),
    suggest: ({ resource }) => [suggestKubectl(`top ${resource === 'nodes' ? 'nodes' : 'pods'}`)],
  },
  images: {
    verbs: 'images image',
    explanation: text(
      'Each node has its own images. `-o wide` shows which ones your Deployments use.',
      '镜像存在各个节点上。Deployment 用哪个镜像，加上 `-o wide` 就能看到。',
    ),
    suggest: () => [suggestKubectl('get deployments -o wide')],
  },
  volumes: {
    verbs: 'volume volumes disk disks',
    explanation: text(
      'You request storage with a PersistentVolumeClaim (PVC).',
      '存储要通过持久卷声明（PVC）申请。',
    ),
    suggest: () => [suggestKubectl('get persistentvolumeclaims')],
  },
  network: {
    verbs: 'network networks',
    explanation: text(
      'All Pods share one network, and each has its own IP address. A Service gives a group of Pods a stable address.',
      '所有 Pod 在同一个网络里，各有自己的 IP 地址。Service 为一组 Pod 提供固定地址。',
    ),
    suggest: () => [suggestKubectl('get services')],
  },
  switchNamespace: {
    verbs: 'use use-namespace set-namespace switch cd ns kubens',
    appliesTo: ({ resource, args }, cluster) =>
      resource === 'namespaces' || args.some((arg) => cluster.hasNamespace(arg)),
    explanation: text(
      'Your default namespace is set in your kubeconfig.',
      '默认用哪个命名空间，写在你的 kubeconfig 里。',
    ),
    suggest({ args }, cluster) {
      const name = args.findLast((arg) => cluster.hasNamespace(arg))
      if (name === undefined) return [suggestKubectl('get namespaces')]
      return [
        suggestKubectl(
          `config set-context --current --namespace=${name}`,
          text(`Work in ${name} from now on`, `以后默认使用 ${name}`),
        ),
      ]
    },
  },
  history: {
    verbs: 'history versions',
    explanation: text('`rollout history` lists earlier revisions.', '历史版本要用 `rollout` 查看。'),
    suggest(target, cluster) {
      const workload = findTargetWorkload(target, cluster, ROLLOUT_RESOURCES)
      return workload === null
        ? []
        : [suggestKubectl(`rollout history ${formatKindAndName(workload)}${cluster.namespaceFlag(workload)}`)]
    },
  },
} satisfies Readonly<Record<string, Intent>>
