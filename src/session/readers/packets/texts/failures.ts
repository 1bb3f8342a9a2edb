// The texts for the hops at which a request fails.

import type { Hop } from '../../../../cluster/network/datapath/hops.ts'
import { VXLAN } from '../../../../cluster/network/datapath/tables.ts'
import type { PacketMachine } from '../../../protocol/packet-view.ts'
import type { HopContext, HopOf, StepText } from './step-text.ts'
import { ownerNameOf, stepText } from './step-text.ts'

export function describeNoEndpoints(
  { failure: outcome }: HopOf<'no-endpoints'>,
  { traversal: { machine } }: HopContext,
): StepText {
  return outcome === 'dropped'
    ? stepText(
        'No endpoint on this node',
        '本节点上没有端点',
        `The Service’s traffic policy is \`Local\`, and ${machine.name} has none of its ready Pods. The packet isn’t forwarded to another node.`,
        `这个 Service 的流量策略是 \`Local\`，而 ${machine.name} 上没有就绪的后端 Pod。数据包不会转给别的节点。`,
      )
    : stepText(
        'The Service has no endpoints',
        'Service 没有端点',
        `The rules on ${machine.name} list no endpoints for this Service, so the kernel refuses at once. Check that its selector matches Pods, and that they’re ready.`,
        `${machine.name} 的规则里，这个 Service 没有端点，内核立即拒绝。检查标签选择器有没有选中 Pod，Pod 是否就绪。`,
      )
}

export function describeDrop({ reason, packet }: HopOf<'drop'>, { traversal }: HopContext): StepText {
  const { name, bridge } = traversal.machine
  const { source, destination, destinationPort } = packet
  switch (reason) {
    case 'no-neighbour':
      return stepText(
        'No Pod has this address',
        '没有 Pod 用这个地址',
        `\`${destination}\` is in the Pod CIDR of ${name}, but nothing on \`${bridge}\` answers ARP for it. Often the Pod is gone, and a rule or a client still has its address.`,
        `\`${destination}\` 属于 ${name} 的网段，可是在 \`${bridge}\` 上发 ARP 得不到响应。多半是 Pod 已经删除，规则或客户端还留着旧地址。`,
      )
    case 'no-host':
      return stepText(
        'No host responds',
        '没有主机响应',
        `The packet has left ${name}, and no host responds at \`${destination}\`. If that’s a Service or a Pod, this node has no rule or route that matches the packet.`,
        `数据包离开了 ${name}，\`${destination}\` 却没有响应。如果这是 Service 或 Pod 的地址，说明本节点没有匹配这个包的规则或路由。`,
      )
    case 'vxlan-blocked':
      return stepText(
        `A firewall drops UDP ${VXLAN.port}`,
        `防火墙拦截 UDP ${VXLAN.port}`,
        'All Pod traffic between nodes travels on this port. The nodes stay `Ready`, and Pods on the same node still reach each other. That makes it hard to find.',
        '跨节点的 Pod 流量都走这个端口。节点仍然是 `Ready`，同一节点上的 Pod 也能互通，所以这种故障很难查。',
      )
    case 'no-vxlan-device':
      return stepText(
        `${name} can’t decapsulate it`,
        `${name} 无法解封装`,
        `The machine has no \`${VXLAN.device}\`, so nothing listens on UDP port ${VXLAN.port}. flanneld creates that device, and hasn’t run since the boot.`,
        `这台机器没有 \`${VXLAN.device}\`，收不了 UDP ${VXLAN.port} 端口的包。这个设备由 flanneld 创建，而开机后 flanneld 还没运行过。`,
      )
    case 'forwarding-off':
      return stepText(
        `${name} doesn’t forward`,
        `${name} 没有开启转发`,
        'A node is a router for its Pods. With `net.ipv4.ip_forward` at 0, the kernel drops each packet that it would have to route onward.',
        '节点是 Pod 的路由器。`net.ipv4.ip_forward` 为 0 时，需要路由转发的包都会被内核丢弃。',
      )
    case 'ttl-exceeded':
      return stepText(
        'The TTL expires',
        'TTL 耗尽',
        `Each router lowers the **TTL** by one. On ${name} it would reach 0, so the kernel drops the packet and reports that by ICMP.`,
        `每过一个路由器，**TTL** 就减 1。到 ${name} 减成了 0，内核丢弃数据包，并用 ICMP 通知发送方。`,
      )
    case 'no-service-port':
      return stepText(
        'The Service has no such port',
        'Service 没有这个端口',
        `\`${destination}\` is on \`kube-ipvs0\`, but IPVS only handles the Service’s own ports and protocols. A filter rule rejects the rest.`,
        `\`${destination}\` 在 \`kube-ipvs0\` 上，但 IPVS 只处理 Service 声明的端口和协议，其余的包会被拒绝。`,
      )
    case 'port-closed':
      return stepText(
        `Nothing listens on port ${destinationPort}`,
        `${destinationPort} 端口没有程序监听`,
        `The packet reached \`${destination}\`, and the kernel there refuses it. Either the program isn’t running, or it listens elsewhere. Behind a Service, check \`targetPort\`.`,
        `数据包到了 \`${destination}\`，却被内核拒绝。程序要么没运行，要么监听在别处。如果经过 Service，检查 \`targetPort\`。`,
      )
    case 'backlog-full':
      return stepText(
        'The server’s queue is full',
        '服务器队列已满',
        'Requests come faster than the program accepts them, so its **backlog** is full. The network isn’t to blame.',
        '请求来得太快，程序处理不过来，等待队列（**backlog**）已经排满。问题不在网络。',
      )
    case 'unexpected-source':
      return stepText(
        'The reply has the wrong source',
        '响应的源地址不对',
        `The client never called \`${source}\`, so it rejects the reply. The DNAT wasn’t undone: without \`br_netfilter\`, a reply that stays on the bridge bypasses conntrack.`,
        `客户端没连过 \`${source}\`，所以不认这个响应。没有 \`br_netfilter\`，只过网桥的响应会绕开 conntrack，DNAT 就没能还原。`,
      )
  }
}

/** Describes a client timeout in which no rule dropped the packet. */
export function describeTimeout(hop: Hop, context: HopContext): StepText {
  if (hop.kind !== 'transmit')
    return stepText(
      'The request times out',
      '请求超时',
      'The packet arrived, but the client gave up before the response arrived. The program is too slow, hangs, or waits for something else.',
      '数据包送到了，可是客户端没等到响应就超时了。程序可能太慢、卡住，或者在等别的服务。',
    )
  const next = ownerNameOf(hop.nextHop, context)
  return stepText(
    `It never reaches ${next}`,
    `没能到达 ${next}`,
    `The tables of ${context.traversal.machine.name} still lead to ${next}, but that machine is down or partitioned. No error comes back, so the client waits until it times out.`,
    `${context.traversal.machine.name} 的表仍然指向 ${next}，可那台机器已经断电或断网。客户端收不到报错，只能等到超时。`,
  )
}

/** Describes an external client's timeout in which the packet never reached the entry node. */
export const describeUnreachableEntry = ({ name, isUp }: PacketMachine): StepText =>
  stepText(
    `${name} doesn’t respond`,
    `${name} 没有响应`,
    `The request was sent to ${name}, which ${isUp ? 'can’t be reached' : 'is powered off'}. So no rule forwards it, even if Pods run elsewhere. The client waits until it times out.`,
    `请求要从 ${name} 进入集群，可这台机器${isUp ? '连不上' : '已经断电'}。即使别的节点上还有 Pod，也没有规则来转发。客户端只能等到超时。`,
  )
