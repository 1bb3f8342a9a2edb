// Lines that should reach a Pod from the user's computer.

import type { LocalizedText } from '../../../../kernel/localized-text.ts'
import { text } from '../../../../session/projections/phrases/phrase.ts'
import type { Cluster, Thing } from './cluster.ts'
import { specOf } from './cluster.ts'
import type { CommandHint, Finding } from './hint.ts'
import { corrected } from './hint.ts'
import { thingIn } from './pods.ts'
import { portOf } from './ports.ts'

const noPorts: CommandHint = {
  name: 'no-ports',
  answer: /list of ports are required/,
  find(typed, cluster) {
    const { kubectl } = typed
    const thing = thingIn(typed, cluster)
    if (kubectl?.path !== 'port-forward' || kubectl.args.length !== 1 || thing === null) return null
    const port = portOf(thing, cluster) ?? 80
    return corrected(
      text(
        'Say which port on your computer leads to which port of the Pod.',
        '要写明你电脑的哪个端口通到 Pod 的哪个端口。',
      ),
      text(
        `\`8080:${port}\` means 8080 here and ${port} there.`,
        `\`8080:${port}\` 的意思是：这边 8080，里面 ${port}。`,
      ),
      typed.line([...typed.words, `8080:${port}`]),
    )
  },
}

const WORKLOADS = ['deployments', 'statefulsets']

/** A Deployment has no address, and the addresses of its Pods change. */
const noAddress = (thing: Thing, cluster: Cluster): Finding =>
  corrected(
    text(
      `${thing.name} has no address yet. It takes two steps: a Service gives it one, and then you can ask it from inside the cluster.`,
      `${thing.name} 还没有地址。要分两步：先给它创建一个 Service，再从集群内部访问。`,
    ),
    text(
      'A Deployment only keeps Pods running. A Service has a name and an address that stay, and passes requests on to the Pods.',
      'Deployment 只负责让 Pod 保持运行。Service 有固定的名字和地址，把请求转给这些 Pod。',
    ),
    `kubectl expose ${thing.kind} ${thing.name}${cluster.scope(thing)} --port=${portOf(thing, cluster) ?? 80}`,
    text(`Give ${thing.name} an address`, `给 ${thing.name} 一个地址`),
  )

/** The place from which the thing can be reached, and the way for users outside. */
function fromElsewhere(host: string, thing: Thing): LocalizedText {
  const { ports } = specOf<{ readonly ports: readonly { readonly nodePort?: number }[] }>(thing)
  const open = thing.resource === 'services' ? ports?.[0]?.nodePort : undefined
  return open === undefined
    ? text(
        `\`${host}\` only works inside the cluster. Visitors from outside need a Service of the type NodePort or LoadBalancer, or \`kubectl port-forward\`.`,
        `\`${host}\` 只能在集群内部访问。要从外面访问，Service 得是 NodePort 或 LoadBalancer 类型，或者用 \`kubectl port-forward\`。`,
      )
    : text(
        `\`${host}\` only works inside the cluster. Visitors from outside use port ${open} of any node.`,
        `\`${host}\` 只能在集群内部访问。外面的访客要用任意节点的 ${open} 端口。`,
      )
}

const byAddressOnly = (pod: string, address: string): LocalizedText =>
  text(
    `A Pod’s name isn’t an address. ${pod} has the address ${address}, which only works inside the cluster.`,
    `Pod 的名字不是地址。${pod} 的地址是 ${address}，只能在集群内部访问。`,
  )

const INSIDE = text(
  'Pods and Services have addresses in a network of the cluster. Its nodes can use them, your computer can’t.',
  'Pod 和 Service 的地址属于集群自己的网络。节点在其中，你的电脑不在。',
)
/** For Services whose clients are shown on the stage. */
const SENT = text('The requests in the picture are sent there, too.', '图上的请求也是从里面发出的。')

/** `curl web`: names and addresses of the cluster have no meaning outside. */
const fromOutside: CommandHint = {
  name: 'from-outside',
  answer:
    /Could not resolve host|timed out|bad address|Connection refused|Failed to connect|unable to resolve/i,
  find({ values }, cluster, answer) {
    const [program = ''] = values
    if (answer === '' || !/^(curl|wget|ping|telnet|nc)$/.test(program)) return null
    const address = values.slice(1).find((word) => !word.startsWith('-')) ?? ''
    const [, host = '', port = ''] = /^(?:\w+:\/\/)?([\w.-]+)(?::(\d+))?/.exec(address) ?? []
    const found = cluster.reachedBy(host.split('.')[0] ?? '', host)
    const isAddress = /^[\d.]+$/.test(host)
    const thing = found === undefined || isAddress ? found : (cluster.serviceOf(found) ?? found)
    if (thing !== undefined && !isAddress && WORKLOADS.includes(thing.resource))
      return noAddress(thing, cluster)
    const name = thing === undefined ? undefined : cluster.addressInside(thing)
    if (thing === undefined || name === undefined) return null
    const at = port === '' ? portOf(thing, cluster) : Number(port)
    return {
      say: thing.resource === 'pods' && !isAddress ? byAddressOnly(host, name) : fromElsewhere(host, thing),
      why: cluster.hasRequests(thing)
        ? text(`${INSIDE.en} ${SENT.en}`, `${INSIDE['zh-CN']}${SENT['zh-CN']}`)
        : INSIDE,
      lines: [
        {
          line: `kubectl run ask --rm -i --restart=Never --image=busybox -- wget -qO- http://${name}${at === 80 || at === undefined ? '' : `:${at}`}`,
          does: text('Ask from a short-lived Pod', '用一个临时 Pod 来访问'),
        },
      ],
    }
  },
}

export const REACHING: readonly CommandHint[] = [noPorts, fromOutside]
