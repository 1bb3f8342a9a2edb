// Hints for commands that try to reach a Pod from the user's computer.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup, ClusterObject } from './cluster-lookup.ts'
import { specOf } from './cluster-lookup.ts'
import type { CommandHint, HintResult } from './hint.ts'
import { suggestCorrection } from './hint.ts'
import { findPodOrWorkload } from './pod-hints.ts'
import { inferPort } from './ports.ts'

const noPorts: CommandHint = {
  name: 'no-ports',
  outputPattern: /list of ports are required/,
  find(input, cluster) {
    const { kubectl } = input
    const target = findPodOrWorkload(input, cluster)
    if (kubectl?.path !== 'port-forward' || kubectl.argIndexes.length !== 1 || target === null) return null
    const port = inferPort(target, cluster) ?? 80
    return suggestCorrection(
      text(
        'Specify a local port and the Pod port to forward it to.',
        '要写明把哪个本地端口转发到 Pod 的哪个端口。',
      ),
      text(
        `\`8080:${port}\` forwards local port 8080 to remote port ${port}.`,
        `\`8080:${port}\` 表示把本地的 8080 端口转发到远端的 ${port} 端口。`,
      ),
      input.withArgs([...input.rawArgv, `8080:${port}`]),
    )
  },
}

const WORKLOAD_RESOURCES = ['deployments', 'statefulsets']

/** Suggests creating a Service, because a workload has no address of its own and its Pod IPs change. */
const suggestExpose = (target: ClusterObject, cluster: ClusterLookup): HintResult =>
  suggestCorrection(
    text(
      `${target.name} has no Service yet. Expose it first, then send a request from inside the cluster.`,
      `${target.name} 还没有 Service。请先创建 Service，再从集群内部访问。`,
    ),
    text(
      'A Deployment only keeps Pods running. A Service provides a stable DNS name and IP address, and routes traffic to the Pods.',
      'Deployment 只负责让 Pod 保持运行。Service 有固定的名字和地址，把请求转给这些 Pod。',
    ),
    `kubectl expose ${target.singular} ${target.name}${cluster.namespaceFlag(target)} --port=${inferPort(target, cluster) ?? 80}`,
    text(`Expose ${target.name} with a Service`, `用 Service 暴露 ${target.name}`),
  )

/** Explains that `host` is reachable only inside the cluster, and how external clients can connect. */
function explainExternalAccess(host: string, target: ClusterObject): LocalizedText {
  const { ports } = specOf<{ readonly ports: readonly { readonly nodePort?: number }[] }>(target)
  const nodePort = target.resource === 'services' ? ports?.[0]?.nodePort : undefined
  return nodePort === undefined
    ? text(
        `\`${host}\` only works inside the cluster. External clients need a Service of type NodePort or LoadBalancer, or \`kubectl port-forward\`.`,
        `\`${host}\` 只能在集群内部访问。要从外面访问，Service 得是 NodePort 或 LoadBalancer 类型，或者用 \`kubectl port-forward\`。`,
      )
    : text(
        `\`${host}\` only works inside the cluster. External clients use port ${nodePort} on any node.`,
        `\`${host}\` 只能在集群内部访问。外部客户端要用任意节点的 ${nodePort} 端口。`,
      )
}

const explainPodAddress = (pod: string, address: string): LocalizedText =>
  text(
    `A Pod’s name isn’t a DNS name. ${pod} has the IP address ${address}, which only works inside the cluster.`,
    `Pod 的名字不是域名。${pod} 的 IP 地址是 ${address}，只能在集群内部访问。`,
  )

const INTERNAL_ADDRESS_EXPLANATION = text(
  'Pod IPs and ClusterIPs are internal to the cluster. Nodes can reach them, but your computer can’t.',
  'Pod IP 和 ClusterIP 是集群内部地址，节点可以访问，你的电脑不能。',
)
/** Appended for Services whose client requests appear in the diagram. */
const DIAGRAM_REQUESTS_NOTE = text(
  'The requests in the diagram also come from inside the cluster.',
  '集群图上的请求也是从集群内部发出的。',
)

/** `curl web` fails because cluster DNS names and IP addresses do not work outside the cluster. */
const accessFromOutsideCluster: CommandHint = {
  name: 'from-outside',
  outputPattern:
    /Could not resolve host|timed out|bad address|Connection refused|Failed to connect|unable to resolve/i,
  find({ argv }, cluster, output) {
    const [program = ''] = argv
    if (output === '' || !/^(curl|wget|ping|telnet|nc)$/.test(program)) return null
    const address = argv.slice(1).find((arg) => !arg.startsWith('-')) ?? ''
    const [, host = '', port = ''] = /^(?:\w+:\/\/)?([\w.-]+)(?::(\d+))?/.exec(address) ?? []
    const match = cluster.findByNameOrAddress(host.split('.')[0] ?? '', host)
    const isIPAddress = /^[\d.]+$/.test(host)
    const target = match === undefined || isIPAddress ? match : (cluster.findService(match) ?? match)
    if (target !== undefined && !isIPAddress && WORKLOAD_RESOURCES.includes(target.resource))
      return suggestExpose(target, cluster)
    const internalAddress = target === undefined ? undefined : cluster.getInClusterAddress(target)
    if (target === undefined || internalAddress === undefined) return null
    const targetPort = port === '' ? inferPort(target, cluster) : Number(port)
    const portSuffix = targetPort === 80 || targetPort === undefined ? '' : `:${targetPort}`
    return {
      message:
        target.resource === 'pods' && !isIPAddress
          ? explainPodAddress(host, internalAddress)
          : explainExternalAccess(host, target),
      explanation: cluster.hasRequests(target)
        ? text(
            `${INTERNAL_ADDRESS_EXPLANATION.en} ${DIAGRAM_REQUESTS_NOTE.en}`,
            `${INTERNAL_ADDRESS_EXPLANATION['zh-CN']}${DIAGRAM_REQUESTS_NOTE['zh-CN']}`,
          )
        : INTERNAL_ADDRESS_EXPLANATION,
      suggestions: [
        {
          line: `kubectl run ask --rm -i --restart=Never --image=busybox -- wget -qO- http://${internalAddress}${portSuffix}`,
          label: text('Connect from a temporary Pod', '用一个临时 Pod 来访问'),
        },
      ],
    }
  },
}

export const POD_ACCESS_HINTS: readonly CommandHint[] = [noPorts, accessFromOutsideCluster]
