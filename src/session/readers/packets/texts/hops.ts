// Describes each hop of a packet with a title and at most 40 words. The texts for devices and routes are in
// this file.

import type { Hop } from '../../../../cluster/network/datapath/hops.ts'
import { VXLAN } from '../../../../cluster/network/datapath/tables.ts'
import { describeDrop, describeNoEndpoints } from './failures.ts'
import { describeConntrack, describeDnat, describePolicy, describeSnat } from './netfilter.ts'
import { describeDelivery, describeProxy, describeResolve, describeSend } from './programs.ts'
import type { HopContext, HopOf, StepText } from './step-text.ts'
import { ownerNameOf, stepText } from './step-text.ts'

export function describeHop(hop: Hop, context: HopContext): StepText {
  const { name, device, bridge } = context.traversal.machine
  switch (hop.kind) {
    case 'resolve':
      return describeResolve(hop)
    case 'proxy':
      return describeProxy(hop)
    case 'send':
      return describeSend(hop, context)
    case 'deliver':
      return describeDelivery(hop, context)
    case 'dnat':
      return describeDnat(hop)
    case 'snat':
      return describeSnat(hop)
    case 'conntrack':
      return describeConntrack(hop, context)
    case 'policy':
      return describePolicy(hop, context)
    case 'no-endpoints':
      return describeNoEndpoints(hop, context)
    case 'drop':
      return describeDrop(hop, context)
    case 'route':
      return describeRoute(hop, context)
    case 'transmit':
      return describeTransmit(hop, context)
    case 'receive':
      return stepText(
        `The packet reaches ${name}`,
        `数据包到达 ${name}`,
        `It comes in on \`${device}\`. From here on, only this machine’s tables apply.`,
        `数据包从 \`${device}\` 进来。接下来怎么走，只看这台机器自己的表。`,
      )
    case 'bridge':
      return stepText(
        hop.direction === 'in' ? 'A veth pair leads to the bridge' : 'The bridge passes it to the Pod',
        hop.direction === 'in' ? 'veth 连接到网桥' : '网桥把包交给 Pod',
        `The Pod’s \`eth0\` is one end of a **veth pair**. The other end is plugged into \`${bridge}\`, a switch in the kernel of ${name}.`,
        `Pod 的 \`eth0\` 是一对 **veth** 的一头，另一头插在网桥 \`${bridge}\` 上。网桥相当于 ${name} 内核里的一台交换机。`,
      )
    case 'encapsulate':
      return stepText(
        `${VXLAN.device} encapsulates the packet`,
        `${VXLAN.device} 把包封装起来`,
        `The network between nodes can’t route Pod IPs. So the kernel puts the whole packet into a UDP packet to ${hop.peer.node}: **VXLAN**. flanneld only filled in the tables.`,
        `节点之间的网络不认识 Pod 地址，所以内核把整个数据包放进一个发往 ${hop.peer.node} 的 UDP 包，这叫 **VXLAN**。flanneld 只负责事先填表。`,
      )
    case 'decapsulate':
      return stepText(
        `${name} decapsulates it`,
        `${name} 解封装`,
        `UDP port ${VXLAN.port} belongs to \`${VXLAN.device}\`. The kernel removes the outer headers, and the inner packet comes out exactly as it went in.`,
        `UDP ${VXLAN.port} 端口属于 \`${VXLAN.device}\`。内核去掉外层包头，里面的包和装进去时一模一样。`,
      )
  }
}

function describeRoute({ route, peer }: HopOf<'route'>, { traversal: { machine } }: HopContext): StepText {
  const { destination, device } = route
  if (peer !== undefined)
    return stepText(
      `The route points to ${peer.node}`,
      `路由指向 ${peer.node}`,
      `Each node owns a Pod CIDR, and \`${destination}\` belongs to ${peer.node}. flanneld wrote one route for each other node. This one leaves by \`${device}\`.`,
      `每个节点分到一段 Pod 地址，\`${destination}\` 属于 ${peer.node}。flanneld 为其他节点各写了一条路由，这一条从 \`${device}\` 出去。`,
    )
  if (device === machine.bridge)
    return stepText(
      'The address is on this machine',
      '目的地址就在本机网段',
      `\`${destination}\` is the subnet of ${machine.name} itself. So the route leads to the bridge \`${device}\`, with no further router.`,
      `\`${destination}\` 是 ${machine.name} 自己的网段，所以路由直接指向网桥 \`${device}\`，不用再经过路由器。`,
    )
  if (destination === 'default')
    return stepText(
      'Only the default route matches',
      '只有默认路由匹配',
      `${machine.name} has no more specific route for this address. So it hands the packet to its gateway, \`${machine.gateway}\`.`,
      `${machine.name} 没有更具体的路由能匹配这个地址，只好把包交给网关 \`${machine.gateway}\`。`,
    )
  return stepText(
    'The address is on the node network',
    '目的地址在节点网络里',
    `\`${destination}\` is directly attached to \`${device}\`, so the packet needs no router and no tunnel.`,
    `\`${destination}\` 和 \`${device}\` 直接相连，不用经过路由器，也不用隧道。`,
  )
}

function describeTransmit({ packet, nextHop }: HopOf<'transmit'>, context: HopContext): StepText {
  const next = ownerNameOf(nextHop, context)
  if (context.traversal.direction === 'reply')
    return stepText(
      'The reply crosses the wire',
      '响应经过节点网络',
      `The reply is routed by its own destination, like any packet. The tables of ${context.traversal.machine.name} send it to ${next}.`,
      `响应和别的包一样，按自己的目的地址查路由。${context.traversal.machine.name} 查表后把它发往 ${next}。`,
    )
  if (packet.outer !== undefined)
    return stepText(
      'On the wire: a packet inside a packet',
      '封装后在节点间传输',
      `Switches and routers see only UDP from node to node, on port ${VXLAN.port}. Encapsulation costs 50 bytes, so a Pod’s **MTU** is 1450 instead of 1500.`,
      `交换机和路由器只看到节点之间的 UDP 包，端口是 ${VXLAN.port}。封装多占 50 字节，所以 Pod 的 **MTU** 是 1450，而不是 1500。`,
    )
  return stepText(
    'On the wire, without encapsulation',
    '不封装，直接发出',
    `The Ethernet frame goes to the MAC address of ${next}, and the IP addresses stay as they are. That works because both are on the same layer 2 network.`,
    `以太网帧发往 ${next} 的 MAC 地址，IP 地址保持不变。能这样直接发，是因为双方在同一个二层网络里。`,
  )
}
