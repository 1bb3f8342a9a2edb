// The texts for the hops at which a program acts: the resolver, the client, a proxy and the server.

import type { DnsPayload } from '../../../../linux/network/packet.ts'
import { isIcmpError } from '../../../../linux/network/packet.ts'
import type { HopContext, HopOf, StepText } from './step-text.ts'
import { ownerNameOf, stepText } from './step-text.ts'

export function describeResolve({ names, index, packet }: HopOf<'resolve'>): StepText {
  const name = names[index]
  const { destination } = packet
  return stepText(
    'First, a DNS lookup',
    '先做 DNS 解析',
    names.length > 1
      ? `\`resolv.conf\` lists **search domains**, so there are ${names.length} names to try. The resolver queries \`${destination}\` for \`${name}\`.`
      : `A packet can’t be sent to a name. The resolver queries the name server \`${destination}\` for \`${name}\`, with no search domain added.`,
    names.length > 1
      ? `\`resolv.conf\` 里列着**搜索域**，所以有 ${names.length} 个域名可试。解析器向 \`${destination}\` 查询 \`${name}\`。`
      : `数据包只认地址，不认名字。解析器直接向 \`${destination}\` 查询 \`${name}\`，不加搜索域。`,
  )
}

export function describeProxy({ by, host, path, status, service }: HopOf<'proxy'>): StepText {
  if (by === 'wp-config.php')
    return stepText(
      'WordPress needs its database',
      'WordPress 依赖数据库',
      'For each page, WordPress connects to the database in `WORDPRESS_DB_HOST`. If the connection or the login fails, it responds with HTTP 500.',
      'WordPress 每生成一个页面，都要连接 `WORDPRESS_DB_HOST` 指定的数据库。连接或登录失败时返回 HTTP 500。',
    )
  if (status === undefined)
    return stepText(
      'One request, two connections',
      '一个请求，两条连接',
      `The client’s connection ends here. Unlike kube-proxy, this proxy does read requests. It looks up \`${host}${path}\` in its ${by} rules, and uses a connection of its own to the backend.`,
      `客户端的连接到这里为止。和 kube-proxy 不同，这个代理会读请求，按 ${by} 的规则匹配 \`${host}${path}\`，再用自己的连接转给后端。`,
    )
  const [reason, chineseReason] =
    status === 404
      ? ['No rule matches this host and path.', '没有规则匹配这个域名和路径。']
      : status >= 500 && service !== undefined
        ? [
            `It can’t reach any endpoint of the Service \`${service}\`.`,
            `Service \`${service}\` 没有连得上的 Pod。`,
          ]
        : ['The response doesn’t come from a backend.', '这个响应并非来自后端。']
  return stepText(
    `The proxy returns ${status} itself`,
    `代理自己返回 ${status}`,
    `The request for \`${host}${path}\` got as far as the proxy. ${reason}`,
    `对 \`${host}${path}\` 的请求到了代理这里。${chineseReason}`,
  )
}

export function describeSend({ host, route, packet }: HopOf<'send'>, context: HopContext): StepText {
  const sender = ownerNameOf(packet.source, context)
  const { destination } = packet
  if (context.traversal.direction === 'reply')
    return stepText(
      `${sender} replies`,
      `${sender} 发出响应`,
      `Source and destination swap places. The reply goes to \`${destination}\`, the only address of the client that this side has seen.`,
      `源地址和目的地址对调。响应发往 \`${destination}\`，因为这一端看到的客户端就是这个地址。`,
    )
  if (host.kind === 'outside')
    return stepText(
      'A request comes from outside',
      '请求从集群外进来',
      `The client isn’t part of the Pod network. It sends its packet to \`${destination}\`, and ${context.traversal.machine.name} gets it.`,
      `客户端不在 Pod 网络里。它把包发往 \`${destination}\`，由 ${context.traversal.machine.name} 接收。`,
    )
  const explainRoute = (): readonly [en: string, zh: string] => {
    if (host.kind === 'machine')
      return [
        'The program uses the machine’s own network, so the packet passes no veth and no bridge first.',
        '这个程序直接使用机器的网络，发包不用先经过 veth 和网桥。',
      ]
    if (route === undefined)
      return [
        'That’s the Pod itself, so the packet never leaves it.',
        '这就是 Pod 自己，所以包不会离开 Pod。',
      ]
    if (route.via === undefined)
      return [
        'That’s in the Pod’s own subnet, so it needs no gateway.',
        '这个地址和 Pod 在同一网段，不用经过网关。',
      ]
    return [
      `That’s outside the Pod’s subnet, so it goes to the gateway \`${route.via}\`: the node’s bridge.`,
      `这个地址和 ${sender} 不在同一网段，所以先交给网关 \`${route.via}\`，也就是节点的网桥。`,
    ]
  }
  const [routeEn, routeZh] = explainRoute()
  return stepText(
    packet.type === 'syn' ? `${sender} opens a connection` : `${sender} sends a packet`,
    packet.type === 'syn' ? `${sender} 发起连接` : `${sender} 发出数据包`,
    `The packet is for \`${destination}\`. ${routeEn}`,
    `包要发往 \`${destination}\`。${routeZh}`,
  )
}

export function describeDelivery({ packet, host }: HopOf<'deliver'>, context: HopContext): StepText {
  const { traversal, outcome } = context
  const { source, dns, type } = packet
  const receiver = ownerNameOf(packet.destination, context)
  if (dns !== undefined && type === 'datagram')
    return dns.records === undefined
      ? describeDnsQuery(dns, host.kind === 'machine')
      : describeDnsResponse(dns, context)
  if (traversal.direction === 'request')
    return stepText(
      `The packet reaches ${receiver}`,
      `数据包到达 ${receiver}`,
      `The receiver sees a packet from \`${source}\` to its own address. Nothing in it reveals which rules it passed through.`,
      `接收方看到的，是从 \`${source}\` 发给自己的一个普通的包，看不出一路上查过哪些表。`,
    )
  if (type === 'reset' || isIcmpError(type))
    return stepText(
      'An error comes back',
      '返回错误',
      'The packet was refused. The sender learns that at once, and doesn’t have to wait for a timeout.',
      '数据包被拒绝了。发送方马上就知道，不用等到超时。',
    )
  if (traversal.flow === 'backend')
    return stepText(
      'The backend responds to the proxy',
      '后端响应代理',
      'The second connection works. The proxy gets the backend’s response over it, and passes it on over the client’s connection.',
      '第二条连接通了。代理从这条连接收到后端的响应，再通过客户端的连接转回去。',
    )
  if (outcome !== undefined && outcome.status >= 400)
    return stepText(
      `The response is HTTP ${outcome.status}`,
      `响应是 HTTP ${outcome.status}`,
      'Packets get to the server and back. The error comes from the program that answered, so look at its log.',
      '数据包能到服务器，也能回来。错误是程序自己返回的，该去看它的日志。',
    )
  if (outcome?.kind === 'refused')
    return stepText(
      'Connected, but the request fails',
      '连接成功，但请求失败',
      'Packets get to the server and back. The request fails later on this connection, for example over a certificate.',
      '数据包能到服务器，也能回来。请求是连上之后才失败的，比如证书不受信任。',
    )
  const isTcp = packet.protocol === 'tcp'
  return stepText(
    'The reply arrives',
    '收到响应',
    `It comes from \`${source}\`, the address that the client called.${isTcp ? ' All other packets of this connection take the same two paths.' : ''}`,
    `响应来自 \`${source}\`，正是客户端要找的地址。${isTcp ? '这条连接上其余的包，都走这一来一回两条路。' : ''}`,
  )
}

const describeDnsQuery = ({ name }: DnsPayload, isLocal: boolean): StepText =>
  isLocal
    ? stepText(
        'DNS answers on this node',
        '由本节点的 DNS 响应',
        `In this cluster, each node answers on the DNS address itself, as with NodeLocal DNSCache. It looks up \`${name}\`.`,
        `这个集群的 DNS 地址由各节点自己响应，类似 NodeLocal DNSCache。现在要查的是 \`${name}\`。`,
      )
    : stepText(
        'The query reaches the name server',
        '查询到达 DNS 服务器',
        `The query came as an ordinary UDP packet. The server looks up exactly \`${name}\`: trying other names is the client’s job.`,
        `查询就是一个普通的 UDP 包。服务器只查 \`${name}\` 这一个域名，换名字重试是客户端的事。`,
      )

function describeDnsResponse(
  { name, type, records = [], isNoData }: DnsPayload,
  { owners, outcome }: HopContext,
): StepText {
  const value = records.at(-1)?.value
  if (isNoData)
    return stepText(
      'No record of this type',
      '没有这种记录',
      `\`${name}\` exists, but has no ${type} record. The answer is empty.`,
      `\`${name}\` 存在，但没有 ${type} 记录，所以响应是空的。`,
    )
  if (value === undefined && outcome !== undefined)
    return stepText(
      'The name doesn’t exist',
      '这个域名不存在',
      `\`${name}\` gets **NXDOMAIN**, and no name is left to try. DNS works, so check the spelling and the namespace.`,
      `\`${name}\` 得到 **NXDOMAIN**，也没有别的名字可试了。DNS 本身正常，该检查拼写和命名空间。`,
    )
  if (value === undefined)
    return stepText(
      'No such name, so try the next',
      '没有这个域名，试下一个',
      `\`${name}\` gets **NXDOMAIN**. Each name on the list costs another round trip to the name server.`,
      `\`${name}\` 得到 **NXDOMAIN**。每多试一个域名，就要多问一次 DNS 服务器。`,
    )
  if (owners.get(value)?.kind === 'service')
    return stepText(
      'DNS answers with the ClusterIP',
      'DNS 返回 ClusterIP',
      `\`${value}\` is the Service’s address, not a Pod’s. DNS hasn’t chosen a backend.`,
      `\`${value}\` 是 Service 的地址，不是哪个 Pod 的。DNS 并不挑选后端。`,
    )
  return stepText(
    'The name resolves',
    'DNS 解析成功',
    `The answer for \`${name}\` has \`${value}\`. The resolver stops at the first name that exists.`,
    `\`${name}\` 的结果里有 \`${value}\`。只要查到一个存在的名字，解析器就不再往下试。`,
  )
}
