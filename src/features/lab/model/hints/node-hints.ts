// Hints for commands that treat a node as if it were a Pod.
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup, ClusterObject } from './cluster-lookup.ts'
import { resolveResource } from './cluster-lookup.ts'
import type { CommandHint, Suggestion, TypedCommand } from './hint.ts'
import { SHELL, suggestCorrection } from './hint.ts'

/** The flags that select the Pods of one node. */
export const buildNodeSelectorFlags = (node: string): readonly string[] => [
  '--field-selector',
  `spec.nodeName=${node}`,
]

/**
 * Finds the node given as `node-2`, `node/node-2` or `node node-2`. Returns undefined if the command does not
 * refer to a node.
 */
function findTargetNode({ kubectl, argv }: TypedCommand, cluster: ClusterLookup): ClusterObject | undefined {
  const [first = '', second = ''] = (kubectl?.argIndexes ?? []).map((index) => argv[index] ?? '')
  const [type = '', nameAfterSlash] = first.split('/')
  const name = nameAfterSlash ?? (resolveResource(first) === 'nodes' ? second : first)
  if (name === '' || (nameAfterSlash !== undefined && resolveResource(type) !== 'nodes')) return undefined
  const [object] = cluster.findByFuzzyName(name)
  return object?.resource === 'nodes' && cluster.findByName(name, ['pods']).length === 0 ? object : undefined
}

const suggestSsh = (node: string, command: readonly string[]): Suggestion => ({
  line: ['ssh', node, ...command].join(' '),
  label:
    command.length === 0
      ? text(`Log in to ${node}`, `登录 ${node}`)
      : text(`Run it on ${node}`, `在 ${node} 上执行`),
})

/** Matches a node in place of a Pod, as in `exec -it node-2 -- bash` or `logs node-2`. */
const nodeAsPod: CommandHint = {
  name: 'node-as-pod',
  outputPattern:
    /not found|at least one command|not supported anymore|not implemented|cannot attach|are required/,
  find(input, cluster) {
    const { kubectl, rawArgv, argv } = input
    const path = kubectl?.path ?? ''
    const node = /^(exec|attach|logs|port-forward)$/.test(path) ? findTargetNode(input, cluster) : undefined
    if (kubectl === null || node === undefined) return null
    const { name } = node
    const remoteCommand = kubectl.separatorIndex < 0 ? [] : rawArgv.slice(kubectl.separatorIndex + 1)
    const isShell =
      remoteCommand.length === 0 || (remoteCommand.length === 1 && SHELL.test(argv.at(-1) ?? ''))
    return {
      message:
        path === 'logs'
          ? text(
              `${name} is a node, not a Pod. The kubelet’s logs are on the node.`,
              `${name} 是节点，不是 Pod。kubelet 的日志在节点上。`,
            )
          : text(
              `${name} is a node, not a Pod. Log in to it with SSH.`,
              `${name} 是节点，不是 Pod。请用 SSH 登录。`,
            ),
      explanation: text(
        '`exec` and `logs` work on containers. A node is the machine on which containers run.',
        '`exec` 和 `logs` 只针对容器。节点是运行容器的机器。',
      ),
      suggestions:
        path === 'logs'
          ? [
              suggestSsh(name, ['journalctl', '-u', 'kubelet']),
              {
                line: `kubectl describe node ${name}`,
                label: text('See its status and events', '查看状态和事件'),
              },
            ]
          : [
              suggestSsh(name, isShell ? [] : remoteCommand),
              {
                line: `kubectl debug node/${name} -it --image=busybox`,
                label: text('Inspect it from a debug Pod', '用调试 Pod 查看'),
              },
            ],
    }
  },
}

/** Suggests a field selector for `get pods node-2`. */
const podsOfNode: CommandHint = {
  name: 'pods-of-node',
  outputPattern: /not found/,
  find(input, cluster) {
    const { kubectl, argv } = input
    const [kindIndex = 0, index, extraIndex] = kubectl?.argIndexes ?? []
    const isPods = kubectl?.path === 'get' && resolveResource(argv[kindIndex] ?? '') === 'pods'
    const [object] =
      isPods && extraIndex === undefined ? cluster.findByFuzzyName(argv[index ?? -1] ?? '') : []
    if (index === undefined || object?.resource !== 'nodes') return null
    return suggestCorrection(
      text(`${object.name} is a node. This lists its Pods.`, `${object.name} 是节点。这样列出上面的 Pod。`),
      NODE_NAME_EXPLANATION,
      input.withSplicedArgs(index, 1, ...buildNodeSelectorFlags(object.name)),
    )
  },
}
export const NODE_NAME_EXPLANATION = text(
  'A Pod’s node is stored in `spec.nodeName`, and `-o wide` shows it as a column.',
  'Pod 对象里写着所在节点（`spec.nodeName`）。加上 `-o wide`，列表里也会显示。',
)

/** Matches `debug` without `--image`, or with a node name that lacks the `node/` prefix. */
const incompleteDebug: CommandHint = {
  name: 'debug-with',
  outputPattern: /must specify --image|not found/,
  find(input, cluster) {
    const { kubectl, argv } = input
    const [index] = kubectl?.argIndexes ?? []
    const hasFlag = (name: string): boolean => kubectl?.flags.some(({ spec }) => spec?.name === name) === true
    if (
      kubectl?.path !== 'debug' ||
      index === undefined ||
      hasFlag('copy-to') ||
      kubectl.argIndexes.length > 1
    )
      return null
    const targetArg = argv[index] ?? ''
    const node = findTargetNode(input, cluster)
    const target = node === undefined ? (input.rawArgv[index] ?? '') : `node/${node.name}`
    if (hasFlag('image') && target === targetArg) return null
    const isInteractive = input.argv.some((arg) => /^-(it|ti|i)$/.test(arg))
    const extraFlags = hasFlag('image') ? [] : [...(isInteractive ? [] : ['-it']), '--image=busybox']
    return suggestCorrection(
      hasFlag('image')
        ? text(`${targetArg} is a node: write \`${target}\`.`, `${targetArg} 是节点，要写成 \`${target}\`。`)
        : text(
            'Specify an image. `busybox` has the usual tools.',
            '要写明用哪个镜像。`busybox` 有常用的工具。',
          ),
      text(
        '`debug` adds an ephemeral container to a Pod, or starts a Pod on a node. The image provides the tools.',
        '`debug` 会给 Pod 添加临时容器，或在节点上启动调试 Pod，工具由你选的镜像提供。',
      ),
      input.withSplicedArgs(index, 1, target, ...extraFlags),
    )
  },
}

export const NODE_HINTS: readonly CommandHint[] = [nodeAsPod, podsOfNode, incompleteDebug]
