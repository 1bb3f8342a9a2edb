// The texts for NAT, connection tracking and NetworkPolicy hops.

import type { MasqueradeReason } from '../../../../cluster/network/datapath/hops.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { HopContext, HopOf, StepText } from './step-text.ts'
import { ownerNameOf, stepText } from './step-text.ts'

export function describeDnat({ rules, by, candidates, packet }: HopOf<'dnat'>): StepText {
  if (rules.writer !== 'kube-proxy')
    return stepText(
      'A published port leads to the container',
      '映射的端口通向容器',
      `${rules.writer} wrote a rule for this port of the machine. It replaces the destination with the container’s address: **DNAT**.`,
      `${rules.writer} 为本机的这个端口写了一条规则，把目的地址换成容器的地址，这叫 **DNAT**。`,
    )
  if (packet.dns !== undefined)
    return stepText(
      'The name server is a Service, too',
      'DNS 服务器也是 Service',
      'The address in `resolv.conf` is a ClusterIP. The kernel replaces it with the address of one DNS Pod, as it does for any Service.',
      '`resolv.conf` 里写的是一个 ClusterIP。和别的 Service 一样，内核把它换成其中一个 DNS Pod 的地址。',
    )
  if (by === 'affinity')
    return stepText(
      'The same client gets the same Pod',
      '同一个客户端，同一个 Pod',
      'The Service has **session affinity**. This node remembers the source address from an earlier connection, and rewrites the destination to the same Pod.',
      '这个 Service 开了**会话保持**。本节点记得这个源地址上次连的是哪个 Pod，就把目的地址改成同一个。',
    )
  if (by === 'rr')
    return stepText(
      'IPVS picks the next Pod by round-robin',
      'IPVS 轮询选择 Pod',
      'IPVS finds the Service in a hash table, takes its endpoints in turn, and replaces the destination: **DNAT**. kube-proxy only filled in the table. It never sees the packet.',
      'IPVS 在哈希表里查到 Service，轮询选出端点，再换掉目的地址，这叫 **DNAT**。kube-proxy 只负责填表，数据包不经过它。',
    )
  if (candidates.length === 1)
    return stepText(
      'The kernel rewrites the address',
      '内核改写目的地址',
      'There’s one endpoint to choose from. Its rule replaces the destination: **DNAT**. kube-proxy only wrote the rule. It never sees the packet.',
      '可选的端点只有一个，规则直接换掉目的地址，这叫 **DNAT**。kube-proxy 只写规则，数据包不经过它。',
    )
  return stepText(
    'The kernel picks a Pod and rewrites the address',
    '内核选出 Pod，改写地址',
    `${candidates.length} rules, tried in order, give each Pod the same chance. The one that matches replaces the destination: **DNAT**. kube-proxy only wrote the rules. It never sees the packet.`,
    `${candidates.length} 条规则依次尝试，每个 Pod 机会相同。命中的规则换掉目的地址，这叫 **DNAT**。kube-proxy 只写规则，数据包不经过它。`,
  )
}

const MASQUERADE_EXPLANATIONS: Readonly<Record<MasqueradeReason, StepText['body']>> = {
  external: text(
    'The reply must come back through this node, which alone can undo the DNAT. So the node substitutes its own address: **SNAT**. The Pod won’t see the client’s address.',
    '只有本节点能还原 DNAT，响应必须从这里回去。所以节点把源地址换成自己的，这叫 **SNAT**。Pod 因此看不到客户端的真实地址。',
  ),
  'off-cluster': text(
    'The sender isn’t in the Pod CIDR, so the reply might take another route back. The node substitutes the address of its outgoing interface: **SNAT**.',
    '发送方不在 Pod 网段里，响应可能不走原路。所以节点把源地址换成出口网卡的地址，这叫 **SNAT**。',
  ),
  hairpin: text(
    'The receiver would take this source for itself, and its reply would never pass the node’s tables. So the node substitutes its own address: **hairpin** NAT.',
    '接收方会把这个源地址当成自己，响应就不会经过节点的表。所以节点把源地址换成自己的，这叫 **hairpin** NAT。',
  ),
  egress: text(
    'Outside the Pod network, no router knows the way back to this source. So the machine substitutes its own address, as a home router does: **SNAT**.',
    '出了 Pod 网络，路由器就不知道怎么回到这个源地址。所以机器像家用路由器那样，把源地址换成自己的，这叫 **SNAT**。',
  ),
}

export const describeSnat = ({ reason }: HopOf<'snat'>): StepText => ({
  title: text('The node rewrites the source IP', '节点改写源地址'),
  body: MASQUERADE_EXPLANATIONS[reason],
})

export function describeConntrack(
  { use, packet }: HopOf<'conntrack'>,
  { before, traversal }: HopContext,
): StepText {
  if (
    use === 'new' &&
    traversal.machine.proxyMode === 'ipvs' &&
    traversal.hops.some(({ kind }) => kind === 'dnat')
  )
    return stepText(
      'The kernel tracks the connection',
      '内核跟踪这条连接',
      'A Pod is chosen only once for a connection. IPVS keeps the choice in its own table, and **conntrack** records both directions. Later packets follow these entries.',
      '一条连接只选一次 Pod。IPVS 把结果存在自己的连接表里，**conntrack** 也记录两个方向的地址，后续的包都照此转发。',
    )
  if (use === 'new')
    return stepText(
      'The kernel tracks the connection',
      '内核跟踪这条连接',
      'Only a connection’s first packet passes the NAT rules. **conntrack** records the addresses before and after, so that later packets and the replies are rewritten to match.',
      '一条连接只有第一个包会查 NAT 规则。**conntrack** 记录改写前后的地址，后续的包和响应都照这条记录改写。',
    )
  if (use === 'original')
    return stepText(
      'An open connection keeps its endpoint',
      '已有的连接不再重选',
      'The kernel knows this connection, so it rewrites the packet as it did the first one. That’s why a keep-alive connection stays with one Pod.',
      '内核认得这条连接，就照第一个包那样改写。所以长连接会一直落在同一个 Pod 上。',
    )
  if (packet.destination !== before.destination || packet.destinationPort !== before.destinationPort)
    return stepText(
      'The reply’s destination is restored',
      '还原响应的目的地址',
      `The reply is addressed to the node, because of the SNAT. The connection’s entry holds the original client: \`${packet.destination}\`.`,
      `因为做过 SNAT，响应是发给节点的。内核从连接记录里查到，真正的客户端是 \`${packet.destination}\`。`,
    )
  return stepText(
    'The reply’s source is restored',
    '还原响应的源地址',
    `The client called \`${packet.source}\`, and accepts a reply from no other address. The kernel finds the connection’s entry and undoes the DNAT.`,
    `客户端连的是 \`${packet.source}\`，别的地址发来的响应一概不认。内核查到连接记录，把 DNAT 还原。`,
  )
}

export function describePolicy(
  { direction, allowedBy, packet }: HopOf<'policy'>,
  context: HopContext,
): StepText {
  const isIngress = direction === 'Ingress'
  const pod = ownerNameOf(isIngress ? packet.destination : packet.source, context)
  const [directionEn, directionZh] = isIngress ? ['ingress', '入站'] : ['egress', '出站']
  const { name } = context.traversal.machine
  if (allowedBy === null)
    return stepText(
      `A policy drops it on ${name}`,
      `被 ${name} 上的策略丢弃`,
      `A **NetworkPolicy** selects ${pod}, so ${directionEn} traffic needs a matching rule. No rule matches, and the sender times out. A plugin such as Calico enforces this; Vitrine doesn’t print its chains.`,
      `${pod} 受 **NetworkPolicy** 约束，${directionZh}流量要有规则允许才能通过。这个包不匹配，发送方只能等到超时。策略由 Calico 等插件执行，这里不显示它的链。`,
    )
  return stepText(
    `A policy allows ${directionEn}`,
    'NetworkPolicy 放行',
    `A **NetworkPolicy** selects ${pod}, so ${directionEn} traffic needs a matching rule. \`${allowedBy}\` allows this connection. Its replies need no rule of their own.`,
    `${pod} 受 **NetworkPolicy** 约束，${directionZh}流量要有规则允许才能通过。\`${allowedBy}\` 允许这条连接，响应不用另写规则。`,
  )
}
