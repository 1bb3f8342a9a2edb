// Other container and system tools, with their kubectl equivalents.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import type { HintResult, TypedCommand } from './hint.ts'
import { RUN_CORRECTED_LABEL, SHELL } from './hint.ts'
import { findIntent, INTENTS } from './intents.ts'
import { parseTarget } from './target.ts'

/** Maps Docker's management commands, as in `docker node ls`, to the closest Kubernetes resources. */
const DOCKER_OBJECT_RESOURCES: Readonly<Record<string, string>> = {
  container: 'pods',
  node: 'nodes',
  service: 'deployments',
  network: 'services',
  volume: 'persistentvolumeclaims',
  secret: 'secrets',
  config: 'configmaps',
  stack: 'all',
}

export function translateDockerCommand(
  args: readonly string[],
  cluster: ClusterLookup,
): Pick<HintResult, 'suggestions'> {
  const [first = '', second = '', ...others] = args
  const resource = Object.hasOwn(DOCKER_OBJECT_RESOURCES, first) ? DOCKER_OBJECT_RESOURCES[first] : undefined
  const [verb, rest] = resource === undefined ? [first, args.slice(1)] : [second, others]
  const target = parseTarget(rest, cluster)
  const [containerName, ...command] = rest.filter((arg, i) => i > 0 || !arg.startsWith('-'))
  if (resource !== undefined && /^(ls|list|ps|)$/.test(verb))
    return { suggestions: [{ line: `kubectl get ${resource}`, label: RUN_CORRECTED_LABEL }] }
  if (verb === 'scale') {
    const names = rest.map((arg) => arg.replace(/=\d+$/, ''))
    return { suggestions: INTENTS.resize.suggest({ ...parseTarget(names, cluster), args: rest }, cluster) }
  }
  if (verb === 'run' || verb === 'pull') return { suggestions: INTENTS.create.suggest(target, cluster) }
  if (verb === 'exec' && containerName !== undefined && !SHELL.test(command.at(-1) ?? 'sh')) {
    const pod = target.objects.flatMap((object) => cluster.findPods(object))[0]
    if (pod !== undefined)
      return {
        suggestions: [
          {
            line: `kubectl exec ${pod.name}${cluster.namespaceFlag(pod)} -- ${command.join(' ')}`,
            label: RUN_CORRECTED_LABEL,
          },
        ],
      }
  }
  if (verb === 'kill') return { suggestions: INTENTS.stop.suggest(target, cluster) }
  if (verb === 'exec' || verb === 'attach') return { suggestions: INTENTS.enter.suggest(target, cluster) }
  return { suggestions: findIntent(verb)?.suggest(target, cluster) ?? [] }
}

interface Tool {
  /** Space-separated program names. */
  readonly names: string
  readonly message: LocalizedText
  readonly explanation: LocalizedText
  readonly suggest: (input: TypedCommand, cluster: ClusterLookup) => HintResult['suggestions']
}

export const kubectlSuggestions = (args: string): HintResult['suggestions'] => [
  { line: `kubectl ${args}`, label: RUN_CORRECTED_LABEL },
]

/** Suggests running the command over SSH on the machine that has the program. */
const suggestOverSsh = (input: TypedCommand, machine: string | undefined): HintResult['suggestions'] =>
  machine === undefined
    ? []
    : [
        {
          line: input.withSplicedArgs(0, 0, 'ssh', machine),
          label: text(`Run it on ${machine}`, `在 ${machine} 上执行`),
        },
      ]

const NODE_UNIT = /^(kubelet|containerd|docker|kube-?proxy)(\.service)?$/

function translateSystemctl(input: TypedCommand, cluster: ClusterLookup): HintResult['suggestions'] {
  const args = input.argv.slice(1).filter((arg) => !arg.startsWith('-'))
  if (args.length === 0 || args.some((arg) => NODE_UNIT.test(arg)))
    return suggestOverSsh(input, cluster.findMachineRunning('kubelet'))
  // The verb can come first or last, as in `systemctl restart web` and `service web restart`.
  const verb = args.find((arg) => findIntent(arg) !== undefined) ?? 'status'
  const target = parseTarget(
    args.filter((arg) => arg !== verb),
    cluster,
  )
  const suggestions = target.objects.length === 0 ? [] : (findIntent(verb)?.suggest(target, cluster) ?? [])
  return suggestions.length > 0 ? suggestions : kubectlSuggestions('get pods')
}

const NODE_ONLY_MESSAGE = text(
  'That program is installed on the cluster’s nodes, not on this computer.',
  '这个程序装在集群的节点上，不在这台电脑上。',
)

export const DOCKER_SCOPE_EXPLANATION = text(
  '`docker` talks to one machine. A cluster has many, so you talk to its API instead.',
  '`docker` 只管一台机器。集群有很多台，所以要通过集群的 API 操作。',
)

export const TOOLS: readonly Tool[] = [
  {
    names: 'docker podman nerdctl',
    message: text(
      'Docker doesn’t manage this cluster. Here, containers run in Pods, which you create and inspect with kubectl.',
      '这个集群不由 Docker 管理。容器运行在 Pod 中，要用 kubectl 创建和查看。',
    ),
    explanation: DOCKER_SCOPE_EXPLANATION,
    suggest: ({ argv }, cluster) => translateDockerCommand(argv.slice(1), cluster).suggestions,
  },
  {
    names: 'systemctl service',
    message: text(
      '`systemctl` manages the services of one machine. Kubernetes manages Pods.',
      '`systemctl` 管理单台机器上的服务，Pod 由 Kubernetes 管理。',
    ),
    explanation: text(
      'On each node, systemd runs the kubelet and containerd, and the kubelet manages the Pods.',
      '每个节点上，systemd 负责运行 kubelet 和 containerd，Pod 由 kubelet 管理。',
    ),
    suggest: translateSystemctl,
  },
  {
    names:
      'journalctl crictl ctr kubelet kube-proxy containerd ipvsadm iptables iptables-save conntrack bridge tcpdump nft',
    message: NODE_ONLY_MESSAGE,
    explanation: text(
      'It’s installed on each node, so log in to a node to use it.',
      '每个节点各有一份，要登录到节点上使用。',
    ),
    suggest: (input, cluster) => suggestOverSsh(input, cluster.findMachineRunning('kubelet')),
  },
  {
    names: 'etcdctl',
    message: NODE_ONLY_MESSAGE,
    explanation: text(
      'etcd requires a client certificate. Normally, only kube-apiserver and the etcd hosts have one.',
      '访问 etcd 需要客户端证书，通常只有 kube-apiserver 和 etcd 所在的机器才有。',
    ),
    suggest: (input, cluster) => suggestOverSsh(input, cluster.findMachineRunning('etcd')),
  },
  {
    names: 'kubeadm',
    message: text('The cluster is already set up.', '集群已经搭好了。'),
    explanation: text(
      '`kubeadm` makes a machine part of a cluster. It runs on that machine, not on yours.',
      '`kubeadm` 用来把机器变成集群的一部分，要在那台机器上执行。',
    ),
    suggest: () => kubectlSuggestions('get nodes'),
  },
  {
    names: 'kubens kubectx k9s lens kustomize',
    message: text(
      'That tool isn’t installed here. kubectl can do it.',
      '这里没有安装这个工具，kubectl 也能做到。',
    ),
    explanation: text(
      'Such tools are shortcuts for what kubectl already does.',
      '这类工具只是简化了 kubectl 已有的操作。',
    ),
    suggest({ argv }, cluster) {
      const [tool = '', name = '', path = '.'] = argv
      if (tool === 'kubens') return INTENTS.switchNamespace.suggest(parseTarget([name], cluster), cluster)
      if (tool === 'kustomize') return kubectlSuggestions(`kustomize ${path}`)
      return kubectlSuggestions(tool === 'kubectx' ? 'config get-contexts' : 'get pods --all-namespaces')
    },
  },
]
