// The labels of the small figures in the Packet view.

import { text } from '../../../../simulator/localized-text.ts'

const untranslated = (word: string) => text(word, word)
const formatEndpointCount = (count: number): string => (count === 1 ? '1 endpoint' : `${count} endpoints`)

export const captions = {
  random: (count: number) => text(`${formatEndpointCount(count)}, at random`, `${count} 个端点，随机选`),
  rr: (count: number) => text(`${formatEndpointCount(count)}, round-robin`, `${count} 个端点，轮询`),
  affinity: (count: number) =>
    text(`${formatEndpointCount(count)}, with affinity`, `${count} 个端点，会话保持`),
  search: text('names to try, in order', '依次尝试这些名字'),
  policies: (pod: string, direction: 'Ingress' | 'Egress') =>
    direction === 'Ingress'
      ? text(`ingress policies of ${pod}`, `${pod} 的入站策略`)
      : text(`egress policies of ${pod}`, `${pod} 的出站策略`),
  proxy: (by: string) => text(`routed by ${by}`, `按 ${by} 转发`),
}

export const notes = {
  /** Describes the match probability of one iptables rule, among the packets that reach it. */
  chance(index: number, count: number) {
    if (count === 1) return text('all', '全部')
    if (index === 0) return text(`1/${count} of all`, `全部的 1/${count}`)
    return index === count - 1
      ? text('all the rest', '剩下的全部')
      : text(`1/${count - index} of the rest`, `剩下的 1/${count - index}`)
  },
  thisTime: text('this time', '这一次'),
  nextTime: text('next time', '下一次'),
  later: text('later', '再往后'),
  asBefore: text('as before', '和上次一样'),
  allows: text('allowed ✓', '放行 ✓'),
  noRule: text('no rule matches', '没有规则匹配'),
  request: text('request', '请求'),
  rule: text('rule ✓', '规则 ✓'),
  service: untranslated('Service'),
  queried: untranslated('?'),
  found: untranslated('✓'),
  missing: untranslated('✕'),
  none: untranslated(''),
}

export const serviceNotes = {
  unknown: text('virtual IP', '虚拟 IP'),
  iptables: text('ClusterIP: virtual IP', 'ClusterIP：虚拟 IP'),
  ipvs: text('ClusterIP: on each kube-ipvs0', 'ClusterIP：绑在 kube-ipvs0 上'),
  NodePort: text('NodePort: on every node', 'NodePort：每个节点都有'),
  LoadBalancer: text('load balancer address', '负载均衡器的地址'),
  ExternalIP: text('external address', '外部地址'),
}
