// Words for requests that are lost in one of the usual ways. `loss-reasons.ts` has those for special reasons.
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Visit } from '../../../sim/net/traffic.ts'
import { text } from '../texts.ts'
import type { Said } from './loss-reasons.ts'

export type Ending = Exclude<Visit['kind'], 'answered'>

export const NOT_LISTENING = text(
  'Without a readiness probe, a Pod gets requests as soon as its container starts, even if the program in it isn’t listening, or not yet.',
  '没有就绪探针时，容器一启动就会收到请求，哪怕里面还没有程序在监听。',
)
export const NO_POD = text(
  'Every node knows which Pods are ready and have the labels that the Service selects. There are none, so it refuses the request at once.',
  '每个节点都知道哪些 Pod 已就绪、并带有 Service 选择的标签。现在一个也没有，请求立即被拒绝。',
)
export const POD_GONE = text(
  'kube-proxy updates a node’s rules a moment after the Pod is gone. A Pod that waits before it stops (`preStop`) still answers until then.',
  'Pod 停止后，kube-proxy 过一会儿才更新节点上的规则。让 Pod 停止前先等几秒（`preStop`），这期间的请求就还有响应。',
)
export const UNKNOWN_NAME = text(
  'DNS only knows Services that exist, and each Pod looks in its own namespace first.',
  'DNS 里只有现存的 Service；每个 Pod 先在自己的命名空间里查找。',
)

/** A machine without power or network can't report it. */
export const silent = (node: string, isOff: boolean): Text =>
  text(
    `The cluster doesn’t know yet that ${node} is ${isOff ? 'off' : 'cut off'}. Until kube-controller-manager has missed its heartbeat for about 50 s, the rules still name its Pod.`,
    `集群还不知道 ${node} 已经${isOff ? '断电' : '断网'}。要等 kube-controller-manager 约 50 秒收不到心跳，转发规则才会去掉它上面的 Pod。`,
  )

export const SAYS: Readonly<Record<Ending, (service: string) => Said>> = {
  refused: (service) => ({
    is: text(
      `Some requests to ${service} are refused: no program is listening where they were sent.`,
      `发往 ${service} 的一些请求被拒绝：目标端口上没有程序在监听。`,
    ),
    was: text(
      `Some requests to ${service} were refused: no program was listening where they were sent.`,
      `当时发往 ${service} 的一些请求被拒绝，因为目标端口上没有程序在监听。`,
    ),
  }),
  'timed-out': (service) => ({
    is: text(
      `Some requests to ${service} get no answer: the rules still lead to a Pod that can’t be reached.`,
      `发往 ${service} 的一些请求没有响应：转发规则仍然指向连不上的 Pod。`,
    ),
    was: text(
      `Some requests to ${service} got no answer: the rules still led to a Pod that couldn’t be reached.`,
      `当时发往 ${service} 的一些请求没有响应，因为转发规则仍然指向连不上的 Pod。`,
    ),
  }),
  'unknown-host': (service) => ({
    is: text(`The name ${service} has no address any more.`, `${service} 这个名字已经查不到地址。`),
    was: text(
      `For a while, the name ${service} had no address.`,
      `有一段时间查不到 ${service} 这个名字的地址。`,
    ),
  }),
}

/** For a Service without any Pod that can answer. */
export const ALL_LOST: Readonly<Partial<Record<Ending, (service: string) => Said>>> = {
  refused: (service) => ({
    is: text(
      `The Service ${service} has no ready Pod, so its requests are refused from now on.`,
      `Service ${service} 没有就绪的 Pod，请求开始被拒绝。`,
    ),
    was: text(
      `All requests to ${service} were refused: the Service had no ready Pod.`,
      `当时发往 ${service} 的请求全部被拒绝，因为 Service 没有就绪的 Pod。`,
    ),
  }),
  'timed-out': (service) => ({
    is: text(
      `No request to ${service} gets an answer: none of the Pods on its list can be reached.`,
      `发往 ${service} 的请求全都没有响应：端点列表里的 Pod 一个也连不上。`,
    ),
    was: text(
      `No request to ${service} got an answer: none of the Pods on its list could be reached.`,
      `当时发往 ${service} 的请求全都没有响应，因为端点列表里的 Pod 一个也连不上。`,
    ),
  }),
}

export const aFewMore = (service: string): Text =>
  text(
    `Requests to ${shortName(service)} were failing before. Each Pod that stops costs one or two more, until the rules follow.`,
    `发往 ${shortName(service)} 的请求本来就有失败。转发规则跟上之前，停掉的 Pod 又让一两个请求落空。`,
  )
