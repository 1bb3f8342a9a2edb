# One packet crosses a bridge, then a VXLAN tunnel; flanneld stops, the port is blocked, and plain routes take over.
name: pod-to-pod
title: { en: How do Pods on different nodes talk?, zh-CN: 不同节点上的 Pod 怎么通信？ }
about:
  en: |-
    The Pod `client` runs on node-1, the shop on node-2. The network between the two machines has never heard of Pods. Yet a request gets across. Follow its first packet and see how.
  zh-CN: |-
    `client` 这个 Pod 在 node-1 上，小店在 node-2 上。两台机器之间的网络根本不认识 Pod，请求却能送到。这一课跟着一个数据包，一跳一跳走过去。
moment: wire
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables }
look: [application, nodes]
prepare:
  - kubectl: run client --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep infinity
  - kubectl: run cart --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-1"}}'
  - kubectl: run shop --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-2"}}'
  - kubectl: run stock --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-2"}}'
  - until:
      - pods: { ready: true, count: 4 }
  - wait: 3s
chapters:
  - id: addresses
    title: { en: An address for each Pod, zh-CN: 每个 Pod 一个 IP }
    intro: { en: Look up the Pods' addresses., zh-CN: 先看看各个 Pod 的 IP。 }
    button: { en: List the addresses, zh-CN: 查看 Pod IP }
    do:
      - kubectl: get pods -o custom-columns=NAME:.metadata.name,IP:.status.podIP,NODE:.spec.nodeName
    milestones:
      - id: ranges
        turn:
          ask:
            en: List the Pods with their addresses and nodes.
            zh-CN: 列出 Pod，并显示各自的地址和节点。
          form: goal
          line: kubectl get pods -o wide
          goal:
            - output: { stdout: '10\.244\..*node-2' }
        short: { en: addresses, zh-CN: Pod IP }
        title: { en: Each node has its own range of addresses, zh-CN: 每个节点分到一个网段 }
        text:
          en: |-
            Compare the third numbers: a Pod's address tells you its node. Kubernetes demands that all Pods can reach each other, but leaves the work to a **CNI plugin**. This cluster uses **flannel**.

            CNI stands for Container Network Interface. The container runtime calls the plugin for each new Pod, to give it an interface, an address and routes. The node's range is its `podCIDR`. In `10.244.1.0/24`, `/24` means that the first 24 bits, or three numbers, are fixed.
          zh-CN: |-
            看 IP 的第三段，就知道 Pod 在哪个节点。Kubernetes 只规定 Pod 之间要能互通，具体实现交给 **CNI 插件**。这个集群用的是 **flannel**。

            CNI 即容器网络接口（Container Network Interface）。每创建一个 Pod，容器运行时就调用一次插件，配好网卡、IP 和路由。节点的网段写在 `podCIDR` 字段里。`10.244.1.0/24` 的 `/24` 表示前 24 位固定，也就是前三段不变。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/^NAME/' }
  - id: same-node
    title: { en: On the same node, zh-CN: 同节点通信 }
    intro: { en: 'Call the cart, which runs next door.', zh-CN: 先访问同一个节点上的 `cart`。 }
    button: { en: Call the cart, zh-CN: 访问 cart }
    do:
      - kubectl: exec client -- curl -sI $ipOf(cart)
    milestones:
      - id: veth
        turn:
          ask:
            en: Call the cart from inside the Pod `client`.
            zh-CN: 从 Pod `client` 里访问 `cart`。
          form: blank
          gap: client
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/cart }
        short: { en: veth, zh-CN: veth }
        title: { en: The packet leaves by a virtual cable, zh-CN: 数据包从虚拟网线出来 }
        text:
          en: |-
            A Pod has its own **network namespace**, with one way out: a virtual cable to the node, the **veth pair**. This packet is a **TCP SYN**, which asks to open a connection. Its **TTL** counts down at each router. At 0, it's dropped.

            A network namespace has its own interfaces and routes. One end of the cable is `eth0` in the Pod, and the other is on the node.
          zh-CN: |-
            Pod 有独立的**网络命名空间**，靠一根虚拟网线连到节点，这叫 **veth pair**。图上的包是 **TCP SYN**，用来请求建立连接。包里的 **TTL** 是个计数，每过一个路由器减 1，减到 0 就丢弃。

            每个网络命名空间都有自己的网卡和路由。网线一头是 Pod 里的 `eth0`，另一头在节点上。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: bridge-in
        after: ranges
      - id: bridge
        short: { en: bridge, zh-CN: 网桥 }
        title: { en: A bridge connects the Pods of one node, zh-CN: 同节点的 Pod 走网桥 }
        text:
          en: |-
            All these cables plug into `cni0`, a **bridge**: a network switch inside the kernel. The cart is on the same bridge, so the packet never leaves the machine. Docker does the same with `docker0`.
          zh-CN: |-
            这些网线都插在**网桥** `cni0` 上，相当于内核里的一台交换机。`cart` 接在同一个网桥上，所以包不用出节点。Docker 的 `docker0` 也是这个原理。
        on: { type: hops, pod: default/cart }
        hop: deliver
        after: veth
  - id: other-node
    title: { en: To the other node, zh-CN: 跨节点通信 }
    intro: { en: Now call the shop on node-2., zh-CN: 再访问 node-2 上的小店。 }
    button: { en: Call the shop, zh-CN: 访问小店 }
    do:
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: route
        turn:
          ask:
            en: From `client`, call the address of the Pod `shop` with curl.
            zh-CN: 在 `client` 里用 curl 访问 Pod `shop` 的地址。
          form: goal
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/shop }
        short: { en: route, zh-CN: 路由 }
        title: { en: A route knows node-2's range, zh-CN: 查路由表，交给 flannel.1 }
        text:
          en: |-
            The shop isn't on this bridge, so node-1 looks up a **route**: which way to that range? Through the device `flannel.1`. flannel's program **flanneld** runs on every node and writes one such route for each other node.

            It learns their ranges and addresses by watching the Node objects.
          zh-CN: |-
            小店不在本节点的网段里，内核就查**路由表**，查到该交给 `flannel.1` 设备。路由是 **flanneld** 写的。这个进程每个节点都有，为其他节点各写一条。

            flanneld 监听 Node 对象，由此得知各节点的网段和 IP。
        on: { type: hops, flow: client, direction: request }
        hop: route
        after: bridge
      - id: wrapped
        short: { en: VXLAN, zh-CN: 封装 }
        title: { en: A packet inside a packet, zh-CN: 包外面再套一个包 }
        text:
          en: |-
            The network only knows nodes. So `flannel.1` wraps the whole packet in a UDP packet from node-1 to node-2. This kind of tunnel is **VXLAN**. A network made of tunnels is an **overlay**.

            Two more tables from flanneld give the outer address. The neighbour table has the MAC address of node-2's `flannel.1`, and the forwarding database (FDB) says which node has that MAC address. The VNI is a number that tells VXLAN networks apart.
          zh-CN: |-
            底层网络只认节点 IP，`flannel.1` 把整个数据包放进 UDP 包，从 node-1 发往 node-2。这种隧道叫 **VXLAN**，用隧道搭的网络叫 **Overlay 网络**。

            外层 IP 要查两张表，也都是 flanneld 写的。先从邻居表（ARP 表）查到对端 `flannel.1` 的 MAC 地址，再从转发表（FDB）查到这个 MAC 在哪个节点。VNI 是编号，用来区分不同的 VXLAN 网络。
        on: { type: hops, flow: client, direction: request }
        hop: encapsulate
        after: route
      - id: wire
        short: { en: the wire, zh-CN: 传输 }
        title: { en: The wire sees two nodes talking, zh-CN: 底层网络只看到两个节点 }
        text:
          en: |-
            Switches and routers go by the outside: UDP to node-2, port 8472. So VXLAN works on almost any network. The price is 50 extra bytes in each packet, so a Pod's largest packet, its **MTU**, is 1450 bytes instead of 1500.

            Wrapping isn't encryption: tcpdump shows the inner packet, too. It mistakes port 8472 for another protocol, OTV.
          zh-CN: |-
            交换机和路由器只看外层，只当它是发给 node-2 的普通 UDP 包，端口 8472。所以 VXLAN 几乎不挑网络，代价是每个包多 50 字节，Pod 的 **MTU**（包的最大长度）也从 1500 降到 1450。

            封装不等于加密，tcpdump 照样看得到内层，只是会把 8472 端口误认成 OTV 协议。
        on: { type: hops, flow: client, direction: request }
        hop: transmit
        after: wrapped
      - id: unwrapped
        short: { en: unwrapped, zh-CN: 解封装 }
        title: { en: node-2 unwraps it, zh-CN: node-2 拆掉外层 }
        text:
          en: |-
            Port 8472 belongs to node-2's own `flannel.1`, which takes off the wrapping. The rest is the same way in reverse: route, bridge, veth.
          zh-CN: |-
            8472 端口收到的包，由 node-2 自己的 `flannel.1` 解封装。剩下的路和来时正好相反，先查路由，再过网桥和 veth。
        on: { type: hops, flow: client, direction: request }
        hop: decapsulate
        after: wire
      - id: arrived
        short: { en: arrived, zh-CN: 送达 }
        title: { en: The shop sees the client's own address, zh-CN: 小店看到的就是 client 的 IP }
        text:
          en: |-
            Source and destination are still what the client wrote. That's the promise of the Pod network: Pods talk directly, with no rewritten addresses and no published ports. Only the TTL shows the trip: both nodes routed the packet, so 64 became 62.

            The reply takes the tunnel back.
          zh-CN: |-
            源 IP 和目的 IP 一路都没变。这正是 Kubernetes 对网络的要求：Pod 之间直接通信，不做地址转换，也不用映射端口。只有 TTL 从 64 变成了 62，因为两个节点各转发了一次。

            回包同样走隧道。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: unwrapped
    questions:
      - id: on-the-wire
        after: route
        ask: { en: Which destination does the wire between the nodes see?, zh-CN: 包在两个节点之间传输时，目的 IP 是谁的？ }
        options:
          - id: pod
            text: { en: The shop Pod's address, zh-CN: 小店 Pod 的 }
            right: false
            because: { en: 'That address travels along, but inside another packet.', zh-CN: Pod IP 还在，只是装进了另一个包里。 }
          - id: node
            text: { en: node-2's address, zh-CN: node-2 的 }
            right: true
            because: { en: The Pod's packet travels inside one from node to node., zh-CN: 整个数据包放进了另一个包里，外层写的是节点 IP。 }
          - id: master
            text: { en: The control plane's address, zh-CN: 控制平面的 }
            right: false
            because: { en: Packets between Pods don't go through the control plane., zh-CN: Pod 之间的流量不经过控制平面。 }
      - id: without-flanneld
        after: arrived
        ask:
          en: You stop flanneld on node-1. Can the client still reach the shop?
          zh-CN: 停掉 node-1 的 flanneld，还能访问小店吗？
        options:
          - id: closed
            text: { en: 'No, the tunnel closes', zh-CN: 不能，隧道断了 }
            right: false
            because: { en: 'The tunnel is a device in the kernel, and it stays.', zh-CN: 隧道是内核里的设备，flanneld 停了也还在。 }
          - id: works
            text: { en: 'Yes, as before', zh-CN: 能，和原来一样 }
            right: true
            because: { en: The kernel does the wrapping., zh-CN: 做封装的是内核。 }
  - id: no-flanneld
    title: { en: Without flanneld, zh-CN: 停掉 flanneld }
    intro: { en: Stop flanneld and call again., zh-CN: 停掉 flanneld，再访问一次。 }
    do:
      - fault: { fault: flanneld-down, target: node-1 }
        as: flanneld
      - wait: 1s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: still-works
        short: { en: still works, zh-CN: 照样通 }
        title: { en: 'flanneld is off, and the packet arrives', zh-CN: flanneld 停了，网络照样通 }
        text:
          en: |-
            Like kube-proxy, flanneld only writes tables. You'd miss it when the next node joins: node-1 would get no route to that node's Pods.
          zh-CN: |-
            flanneld 和 kube-proxy 一样，只写表，不转发。等有新节点加入才会出问题，因为 node-1 上缺了去新网段的路由。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: arrived
  - id: firewall
    title: { en: A firewall in the way, zh-CN: 防火墙挡了路 }
    intro: { en: 'flanneld is back, but a firewall blocks VXLAN''s port.', zh-CN: flanneld 恢复了，防火墙却封了 VXLAN 的端口。 }
    button: { en: Block UDP 8472, zh-CN: 封掉 UDP 8472 }
    do:
      - heal: flanneld
      - fault: { fault: vxlan-blocked, target: node-2 }
      - wait: 1s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: blocked
        short: { en: blocked, zh-CN: 丢包 }
        title: { en: One closed port cuts the tunnel, zh-CN: 封一个端口，跨节点就不通 }
        text:
          en: |-
            A firewall drops the outer packet, and curl times out. Nodes stay `Ready`, because kubelets don't use the tunnel. If Pods only reach Pods on their own node, check this port first.
          zh-CN: |-
            外层的包被防火墙丢弃，curl 等到超时。kubelet 不走隧道，所以节点仍是 `Ready`。碰到“同节点通、跨节点不通”，先查防火墙和安全组。
        on: { type: hops, reason: vxlan-blocked }
        hop: drop
        after: still-works
  - id: plain-routes
    title: { en: Without a tunnel, zh-CN: 不走隧道 }
    intro: { en: Switch flannel to plain routes and call again., zh-CN: 把 flannel 换成路由模式，再访问一次。 }
    button: { en: Switch to plain routes, zh-CN: 改用直接路由 }
    do:
      - network: { podNetwork: host-gw }
      - wait: 2s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: gateway
        short: { en: host-gw, zh-CN: host-gw }
        title: { en: Now the route points straight at node-2, zh-CN: 路由的下一跳直接是 node-2 }
        text:
          en: |-
            There's a second way. In flannel's mode **host-gw**, each node is the gateway, or router, for its own Pods. The route says: for that range, hand the packet to node-2.

            In a real cluster you choose the mode when you install flannel. Changing it later interrupts traffic. And unlike here, running Pods keep VXLAN's smaller MTU until they're recreated.
          zh-CN: |-
            在 flannel 的 **host-gw** 模式下，每个节点都充当网关，替自己的 Pod 转发。去小店的包，直接从 `eth0` 交给 node-2。

            真实集群一般在安装 flannel 时就选好模式，中途切换会断流。另外，已有的 Pod 要重建才能用上更大的 MTU，这里省略了这一步。
        on: { type: hops, flow: client, direction: request, hops: '/route transmit/' }
        hop: route
        after: blocked
      - id: bare
        short: { en: no wrapping, zh-CN: 不封装 }
        title: { en: The packet travels bare, zh-CN: 不封装，原样发出去 }
        text:
          en: |-
            No wrapping, no extra bytes, no port 8472. A switch delivers the packet by node-2's hardware (MAC) address. The catch: the nodes must share one local network. A router between them wouldn't know where Pod addresses belong.

            Machines that reach each other through switches alone form a layer 2 network.
          zh-CN: |-
            省了 50 字节，交换机按 node-2 网卡的硬件地址（MAC 地址）就能送到。前提是节点在同一个局域网，因为路由器不知道 Pod IP 该往哪转。

            机器之间只经过交换机、不经过路由器，就叫在同一个二层网络里。
        on: { type: hops, flow: client, direction: request }
        hop: transmit
        after: gateway
      - id: routed
        short: { en: Calico, zh-CN: Calico }
        title: { en: 'Wrap or route: the Pod gets the same packet', zh-CN: 封装或路由，对 Pod 都一样 }
        text:
          en: |-
            Other plugins have the same two options. **Calico** can spread its routes by **BGP**, the protocol of routers, so real routers can learn them, too. It can also wrap packets in VXLAN or IP-in-IP.

            Calico has no bridge: each Pod's veth gets its own route. Cilium also wraps or routes, with eBPF programs in the kernel. Many clouds give Pods addresses that their network already knows.
          zh-CN: |-
            别的插件也是这两条路。**Calico** 可以用路由协议 **BGP** 发布 Pod 网段，让路由器也学到；也可以用 VXLAN 或 IPIP 封装。

            Calico 不用网桥，每个 Pod 的 veth 各有一条路由。Cilium 同样分封装和路由两种模式，靠内核里的 eBPF 程序实现。不少云厂商则直接给 Pod 分配 VPC 里的 IP。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: bare
recap:
  - lead: { en: 1 range each, zh-CN: 1 个网段 }
    text:
      en: Each node has a range. The CNI plugin gives a Pod an address from it, and a veth to the bridge.
      zh-CN: 每个节点一个网段。CNI 插件从中给 Pod 分配 IP，再用 veth 接到网桥上。
  - lead: { en: 2 ways, zh-CN: 2 种做法 }
    text:
      en: Between nodes, a packet is wrapped (VXLAN) or routed (host-gw, Calico with BGP). Its own addresses stay.
      zh-CN: 跨节点要么封装（VXLAN），要么直接路由（host-gw、Calico 的 BGP），Pod IP 都不变。
  - lead: { en: 0 packets, zh-CN: 内核转发 }
    text:
      en: None go through flanneld. It writes tables, and the kernel follows them.
      zh-CN: 数据包不经过 flanneld。它只写表，转发靠内核。
challenges:
  - id: who-gets-through
    title: { en: UDP 8472 is blocked. Find out who still reaches the shop, zh-CN: UDP 8472 封了，找出谁还能访问小店 }
    hint:
      en: |-
        Which Pod needs no tunnel? Compare `kubectl exec cart -- curl -I -m 2 $ipOf(shop)` with the same call from `stock`.
      zh-CN: |-
        哪个 Pod 用不着隧道？先试 `kubectl exec cart -- curl -I -m 2 $ipOf(shop)`，再换成从 `stock` 访问。
    from: blocked
    compare: { en: 'In the lesson, the client timed out.', zh-CN: 这一课里，`client` 访问小店超时了。 }
    goal:
      - says: { en: You send a call that is lost between the nodes, zh-CN: 你发一个请求，让它丢在两个节点之间 }
        when:
          - event: { type: hops, reason: vxlan-blocked }
      - says: { en: You send another that the shop answers, zh-CN: 你再发一个请求，得到小店的响应 }
        when:
          - event: { type: packet, step: answered, pod: default/shop }
  - id: way-back
    title: { en: Find the route that takes the shop's reply back, zh-CN: 找出小店回包走的那条路由 }
    hint:
      en: |-
        The reply starts on node-2. Run `ssh node-2 ip route`, then add `| grep` and a word that only the route to $ipOf(client) has.
      zh-CN: |-
        回包从 node-2 出发。运行 `ssh node-2 ip route`，看哪一条通往 $ipOf(client)，再用 `| grep` 单独筛出来。
    from: arrived
    compare: { en: 'In the lesson, you saw node-1''s route.', zh-CN: 这一课里，看的是 node-1 的路由。 }
    goal:
      - says: { en: You log in to node-2, zh-CN: 登录 node-2 }
        when:
          - event: { type: command, line: '/node-2/' }
      - says: { en: The output begins with the route to the client, zh-CN: 输出的第一行就是通往 client 的路由 }
        when:
          - output: { stdout: '^10\.244\..* dev flannel\.1' }
tests:
  solutions:
    who-gets-through:
      - kubectl: kubectl exec stock -- curl -I -m 2 $(kubectl get pod shop -o jsonpath={.status.podIP})
      - kubectl: kubectl exec cart -- curl -I -m 2 $(kubectl get pod shop -o jsonpath={.status.podIP})
    way-back:
      - kubectl: ssh node-2 ip route | grep flannel
  attempts:
    - turn: ranges
      if: it chooses the columns
      outcome: reached
      do:
        - kubectl: get po -o custom-columns=N:.metadata.name,IP:.status.podIP,ON:.spec.nodeName
    - turn: ranges
      if: the list has no addresses
      outcome: open
      do:
        - kubectl: get pods
    - turn: veth
      if: it fetches the whole page
      outcome: reached
      do:
        - kubectl: exec client -- curl http://$ipOf(cart)
    - turn: veth
      if: it calls a name that no Service has
      outcome: open
      do:
        - kubectl: exec client -- curl -sI cart
    - turn: route
      if: it looks the address up
      outcome: reached
      do:
        - kubectl: get pods -o wide
        - kubectl: exec client -- curl $ipOf(shop)
    - turn: route
      if: it calls the cart again
      outcome: open
      do:
        - kubectl: exec client -- curl -sI $ipOf(cart)
