// Words for requests that are lost for a special reason. `visits.ts` decides which reason holds.
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { text } from '../texts.ts'
import { TWO_PORTS } from '../wrong-port.ts'

/** A sentence while the losses last, and after their end. */
export interface Said {
  readonly is: Text
  readonly was: Text
}

export interface Reason {
  /** `how` tells the reasons apart. `once`: it is told on one card only, however long the losses last. */
  readonly said: Said & { readonly how: string; readonly once?: true }
  readonly why: Text
}

export const lostAtTheDoor = (service: string, node: string): Reason => ({
  said: {
    how: 'balancer',
    is: text(
      `Some requests to ${shortName(service)} get no answer: the balancer, which spreads visitors over the machines, still sends them to ${node}.`,
      `发往 ${shortName(service)} 的一些请求没有响应：负责把访客分给各台机器的负载均衡器，仍然把它们转给 ${node}。`,
    ),
    was: text(
      `Some requests to ${shortName(service)} got no answer: the balancer, which spreads visitors over the machines, still sent them to ${node}.`,
      `当时发往 ${shortName(service)} 的一些请求没有响应，因为负责把访客分给各台机器的负载均衡器仍然把它们转给 ${node}。`,
    ),
  },
  why: text(
    'The balancer checks each machine every 2 s, and leaves it out after three checks without an answer.',
    '负载均衡器每 2 秒检查一次每台机器，连续三次没有响应才不再转给它。',
  ),
})

/** The Pod's machine had no power. The cluster still has the address from before. */
export const lostToOldAddress = (service: string, node: string, runsAgain: boolean): Reason => ({
  said: {
    how: 'address',
    once: true,
    is: runsAgain
      ? text(
          `Some requests to ${shortName(service)} get no answer: the Pod on ${node} has a new address, and the rules still have the old one.`,
          `发往 ${shortName(service)} 的一些请求没有响应：${node} 上的 Pod 换了地址，转发规则里还是旧的。`,
        )
      : text(
          `Some requests to ${shortName(service)} get no answer: ${node} is back, but its Pod isn’t running yet.`,
          `发往 ${shortName(service)} 的一些请求没有响应：${node} 恢复了，但它上面的 Pod 还没有运行。`,
        ),
    was: runsAgain
      ? text(
          `Some requests to ${shortName(service)} got no answer: the Pod on ${node} had a new address, and the rules still had the old one.`,
          `当时发往 ${shortName(service)} 的一些请求没有响应，因为 ${node} 上的 Pod 换了地址，转发规则里还是旧的。`,
        )
      : text(
          `Some requests to ${shortName(service)} got no answer: ${node} was back, but its Pod wasn’t running yet.`,
          `当时发往 ${shortName(service)} 的一些请求没有响应，因为 ${node} 恢复后，它上面的 Pod 还没有运行。`,
        ),
  },
  why: runsAgain
    ? text(
        'After a power cut, a Pod gets a new address. kube-proxy reads it from kube-apiserver, and nothing new can be stored there now.',
        '断电以后，Pod 会换一个地址。kube-proxy 从 kube-apiserver 读取地址，而现在那里什么都存不进去。',
      )
    : text(
        'A kubelet asks kube-apiserver which Pods belong to its node. Until it gets an answer, it starts nothing.',
        'kubelet 要先向 kube-apiserver 问清自己的节点上有哪些 Pod。得到响应之前，它什么都不启动。',
      ),
})

/** kube-proxy doesn't run on the machine that forwards the request. */
export const lostToOldRules = (service: string, node: string): Reason => ({
  said: {
    how: 'old-rules',
    once: true,
    is: text(
      `Some requests to ${shortName(service)} fail: ${node} still has its old rules, which lead to Pods that are gone.`,
      `发往 ${shortName(service)} 的一些请求失败：${node} 的转发规则还是旧的，指向已经不在的 Pod。`,
    ),
    was: text(
      `Some requests to ${shortName(service)} failed: ${node} still had its old rules, which led to Pods that were gone.`,
      `当时发往 ${shortName(service)} 的一些请求失败，因为 ${node} 的转发规则还是旧的，指向已经不在的 Pod。`,
    ),
  },
  why: text(
    'The rules are in the kernel, and only the kube-proxy of the same machine changes them.',
    '转发规则在内核里，只有本机的 kube-proxy 会更新。',
  ),
})

/** The Service was deleted, and its address with it. */
export const lostToNoAddress = (service: string, address: string): Reason => ({
  said: {
    how: 'deleted',
    once: true,
    is: text(
      `From now on, no request gets an answer: all go to ${address}, the address that ${shortName(service)} had before it was deleted.`,
      `从现在起，请求都不会有响应：访客用的还是 ${shortName(service)} 被删除之前的地址 ${address}。`,
    ),
    was: text(
      `Requests went to ${address}, the address that ${shortName(service)} had before it was deleted, and got no answer.`,
      `访客当时用的还是 ${shortName(service)} 被删除之前的地址 ${address}，所以没有响应。`,
    ),
  },
  why: text(
    'An address belongs to one Service. A new one gets another address, even under the same name. So programs in Pods ask DNS for the name.',
    '地址只属于一个 Service。重新创建的 Service 即使同名，地址也不同。所以 Pod 里的程序应该用名字，由 DNS 查出地址。',
  ),
})

/** @param isStuck the cluster can't be changed */
export const lostWithoutRules = (service: string, node: string, isStuck: boolean): Reason => ({
  said: {
    how: 'rules',
    once: true,
    is: text(
      `Some requests to ${shortName(service)} get no answer: ${node} has no forwarding rules yet, so those that begin there lead nowhere.${isStuck ? ' It gets them only when the cluster works again.' : ''}`,
      `发往 ${shortName(service)} 的一些请求没有响应：${node} 上还没有转发规则，从那里发出的请求无处可去。${isStuck ? '要等集群恢复正常，它才会有规则。' : ''}`,
    ),
    was: text(
      `Some requests to ${shortName(service)} got no answer: ${node} had no forwarding rules yet, so those that began there led nowhere.`,
      `当时发往 ${shortName(service)} 的一些请求没有响应，因为 ${node} 上还没有转发规则。`,
    ),
  },
  why: text(
    'The kernel loses its rules with the power. kube-proxy writes new ones as soon as it can read the Services from kube-apiserver.',
    '断电后，内核里的转发规则就丢失了。kube-proxy 要先从 kube-apiserver 读到 Service，才能重新写规则。',
  ),
})

/** kube-proxy runs, but has not reached kube-apiserver since the cluster could not be read. */
export const lostToLateRules = (service: string, node: string): Reason => ({
  said: {
    how: 'late-rules',
    once: true,
    is: text(
      `Some requests to ${shortName(service)} still fail: the kube-proxy on ${node} hasn’t read the Service’s new list yet.`,
      `发往 ${shortName(service)} 的一些请求仍然失败：${node} 的 kube-proxy 还没有读到 Service 最新的端点列表。`,
    ),
    was: text(
      `Some requests to ${shortName(service)} still failed: the kube-proxy on ${node} hadn’t read the Service’s new list yet.`,
      `当时发往 ${shortName(service)} 的一些请求仍然失败，因为 ${node} 的 kube-proxy 还没有读到 Service 最新的端点列表。`,
    ),
  },
  why: text(
    'After each failed try, a client of kube-apiserver waits longer before the next one: up to a minute.',
    '每失败一次，kube-apiserver 的客户端就要等更久才再试，最长一分钟。',
  ),
})

export const lostToWrongPort = (service: string, port: number): Reason => ({
  said: {
    how: 'port',
    once: true,
    is: text(
      `All requests to ${shortName(service)} are refused: nothing listens on port ${port} of its Pods.`,
      `发往 ${shortName(service)} 的请求全部被拒绝：Pod 的 ${port} 端口上没有程序在监听。`,
    ),
    was: text(
      `All requests to ${shortName(service)} were refused: nothing listened on port ${port} of its Pods.`,
      `当时发往 ${shortName(service)} 的请求全部被拒绝，因为 Pod 的 ${port} 端口上没有程序在监听。`,
    ),
  },
  why: TWO_PORTS,
})

/**
 * The machine has no rule for the Service's address.
 * @param runs true if its kube-proxy runs
 */
export const lostToUnknownService = (service: string, node: string, runs: boolean): Reason => ({
  said: {
    how: 'unknown',
    once: true,
    is: text(
      `Requests to ${shortName(service)} that begin on ${node} get no answer: the kube-proxy there hasn’t written rules for this Service yet.`,
      `从 ${node} 发往 ${shortName(service)} 的请求没有响应：那里的 kube-proxy 还没有为这个 Service 写好转发规则。`,
    ),
    was: text(
      `Requests to ${shortName(service)} that began on ${node} got no answer: the kube-proxy there hadn’t written rules for this Service yet.`,
      `当时从 ${node} 发往 ${shortName(service)} 的请求没有响应，因为那里的 kube-proxy 还没有为这个 Service 写好转发规则。`,
    ),
  },
  why: (runs ? lostToLateRules : lostToOldRules)(service, node).why,
})

/** The Service's list has Pods, and the rules of this machine have none yet. */
export const lostToEmptyRules = (service: string, node: string): Reason => ({
  said: {
    how: 'empty-rules',
    once: true,
    is: text(
      `Some requests to ${shortName(service)} are refused: the rules on ${node} have no Pod for it yet.`,
      `发往 ${shortName(service)} 的一些请求被拒绝：${node} 的转发规则里还没有它的 Pod。`,
    ),
    was: text(
      `Some requests to ${shortName(service)} were refused: the rules on ${node} had no Pod for it yet.`,
      `当时发往 ${shortName(service)} 的一些请求被拒绝，因为 ${node} 的转发规则里还没有它的 Pod。`,
    ),
  },
  why: text(
    'Each machine has its own rules. Its kube-proxy changes them when it has read the Service’s new list.',
    '每台机器有自己的转发规则。本机的 kube-proxy 读到 Service 最新的端点列表以后，才会更新。',
  ),
})

/** A single Pod has the labels of the Service, and refuses. */
export const lostToStranger = (service: string, pod: string): Reason => ({
  said: {
    how: 'stranger',
    once: true,
    is: text(
      `Some requests to ${shortName(service)} are refused: they go to the Pod ${shortName(pod)}, where no program listens.`,
      `发往 ${shortName(service)} 的一些请求被拒绝：它们被转给了 Pod ${shortName(pod)}，而那里没有程序在监听。`,
    ),
    was: text(
      `Some requests to ${shortName(service)} were refused: they went to the Pod ${shortName(pod)}, where no program listened.`,
      `当时发往 ${shortName(service)} 的一些请求被拒绝，因为它们被转给了 Pod ${shortName(pod)}，而那里没有程序在监听。`,
    ),
  },
  why: text(
    'A Service takes every ready Pod with its labels. Without a readiness probe, a Pod is ready as soon as its container runs.',
    '带有对应标签的 Pod，只要就绪，Service 就会用。没有就绪探针时，容器一运行就算就绪。',
  ),
})

/** @param service `namespace/name` */
export const lostToLeavingPods = (service: string): Reason => ({
  said: {
    how: 'leaving',
    is: text(
      `No request to ${shortName(service)} gets an answer: its last Pods are being deleted, and can’t be reached.`,
      `发往 ${shortName(service)} 的请求全都没有响应：最后的 Pod 正在删除，而且连不上。`,
    ),
    was: text(
      `No request to ${shortName(service)} got an answer: its last Pods were being deleted, and couldn’t be reached.`,
      `当时发往 ${shortName(service)} 的请求全都没有响应：最后的 Pod 正在删除，而且连不上。`,
    ),
  },
  why: text(
    'If a Service has no ready Pod, kube-proxy sends its requests to Pods that are being deleted, as long as their records say that they answer.',
    'Service 没有就绪的 Pod 时，kube-proxy 会把请求转给正在删除的 Pod，只要记录里它们还能响应。',
  ),
})
