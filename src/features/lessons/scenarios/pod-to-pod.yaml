# Traces a packet through a bridge and a VXLAN tunnel, then stops flanneld, blocks the port and switches to direct routing.
formatVersion: 1
name: pod-to-pod
title: { en: 'CNI: how do Pods communicate across nodes?', zh-CN: CNI：Pod 如何跨节点通信？ }
about:
  en: |-
    The Pod [[`client`]] runs on [[node-1]], and the shop runs on [[node-2]]. The network between the nodes has no routes to Pod IP addresses, yet requests get through. Follow a packet to see how.
  zh-CN: |-
    [[`client`]] 这个 Pod 在 [[node-1]] 上，小店在 [[node-2]] 上。两个节点之间的网络没有通往 Pod IP 的路由，请求却能送达。这一课逐跳跟踪一个数据包，看看它是怎么到达的。
moment: wire
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables }
look: [application, nodes]
reserve:
  outputLines: 6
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
    title: { en: Pod IP addresses, zh-CN: 每个 Pod 一个 IP }
    intro: { en: Look up the Pods’ IP addresses., zh-CN: 先看看各个 Pod 的 IP。 }
    button: { en: List the Pod IPs, zh-CN: 查看 Pod IP }
    do:
      - kubectl: get pods -o custom-columns=NAME:.metadata.name,IP:.status.podIP,NODE:.spec.nodeName
    milestones:
      - id: ranges
        handsOn:
          ask:
            en: List the Pods with their IP addresses and nodes.
            zh-CN: 列出 Pod，并显示各自的 IP 和所在节点。
          form: goal
          line: kubectl get pods -o wide
          goal:
            - says: { en: 'the IP addresses and nodes of the Pods', zh-CN: 'Pod 的 IP 和所在节点' }
              when:
                - output: { stdout: '10\.244\.[\s\S]*node-2' }
        short: { en: Pod IPs, zh-CN: Pod IP }
        title: { en: Each node has its own Pod subnet, zh-CN: 每个节点分到一个网段 }
        text:
          en: |-
            In this cluster, the third number (octet) in a Pod’s IP address identifies its node. Kubernetes requires Pods to be able to reach each other across nodes, but leaves the implementation to a **CNI plugin**. This cluster uses **flannel**.

            CNI stands for Container Network Interface. The container runtime calls the plugin to give a new Pod an interface, an IP address and routes. The node’s subnet is in its `podCIDR` field. In `10.244.1.0/24`, `/24` means that the first 24 bits, or three octets, are fixed.
          zh-CN: |-
            在这个集群里，看 IP 的第三段，就知道 Pod 在哪个节点。Kubernetes 只规定 Pod 之间要能互通，具体实现交给 **CNI 插件**。这里用的是 **flannel**。

            CNI 即容器网络接口（Container Network Interface）。创建 Pod 时，容器运行时会调用插件，配好网卡、IP 和路由。节点的网段写在 `podCIDR` 字段里。`10.244.1.0/24` 的 `/24` 表示前 24 位固定，也就是前三段不变。
        look: [nodes, addresses]
        subject: [node]
        proof: { kind: output }
        on: { type: output, stdout: '/^NAME/' }
  - id: same-node
    title: { en: On the same node, zh-CN: 同节点通信 }
    intro: { en: 'Send a request to the cart, on the same node.', zh-CN: 先访问同一个节点上的 `cart`。 }
    button: { en: Connect to the cart, zh-CN: 访问 cart }
    do:
      - kubectl: exec client -- curl -sI $ipOf(cart)
    milestones:
      - id: veth
        handsOn:
          ask:
            en: Send a request to the cart from the Pod `client`.
            zh-CN: 从 Pod `client` 里访问 `cart`。
          form: blank
          gap: client
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/cart }
        short: { en: veth, zh-CN: veth }
        title: { en: The packet leaves the Pod through a veth pair, zh-CN: 数据包经 veth pair 离开 Pod }
        text:
          en: |-
            A Pod has its own **network namespace**, connected to the node by a virtual cable called a **veth pair**. This packet is a [[**TCP SYN**]], which opens a connection. Each router decrements the packet’s [[**TTL**]], dropping the packet if that reaches 0.

            A network namespace has its own interfaces and routes. One end of the veth pair is `eth0` in the Pod, and the other is on the node.
          zh-CN: |-
            Pod 有独立的**网络命名空间**，靠一根虚拟网线连到节点，这根网线叫 **veth pair**。第一个包是 [[**TCP SYN**]]，用于建立连接。包每经过一个路由器，[[**TTL**]]（生存时间）就减 1，减到 0 即被丢弃。

            每个网络命名空间都有自己的网卡和路由。veth pair 的一端是 Pod 里的 `eth0`，另一端在节点上。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: bridge-in
        after: ranges
      - id: bridge
        short: { en: bridge, zh-CN: 网桥 }
        title: { en: A bridge connects Pods on the same node, zh-CN: 同节点的流量走网桥 }
        text:
          en: |-
            The veth pairs attach to [[`cni0`]], a **bridge** that acts as a network switch inside the kernel. The cart is on the same bridge, so the packet never leaves the node. Docker does the same with `docker0`.
          zh-CN: |-
            各个 Pod 的 veth 都接在**网桥** [[`cni0`]] 上，网桥相当于内核里的一台交换机。[[`cart`]] 接在同一个网桥上，所以包不用出节点。Docker 的 `docker0` 也是这个原理。
        on: { type: hops, pod: default/cart }
        hop: deliver
        after: veth
  - id: other-node
    title: { en: Across nodes, zh-CN: 跨节点通信 }
    intro: { en: Now send a request to the shop on node-2., zh-CN: 再访问 node-2 上的小店。 }
    button: { en: Connect to the shop, zh-CN: 访问小店 }
    do:
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: route
        handsOn:
          ask:
            en: From `client`, run curl against the IP address of the Pod `shop`.
            zh-CN: 在 `client` 里用 curl 访问 Pod `shop` 的 IP。
          form: goal
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/shop }
        short: { en: route, zh-CN: 路由 }
        title: { en: A route sends the packet to flannel.1, zh-CN: 查路由表，交给 flannel.1 }
        text:
          en: |-
            The shop is in another subnet, so [[node-1]] looks up a **route**, which points to the device [[`flannel.1`]]. flannel’s agent, [[**flanneld**]], runs on every node and adds a route for each of the other nodes.

            flanneld learns each node’s subnet and IP address by watching the Node objects.
          zh-CN: |-
            小店不在本节点的网段里，内核查询[[**路由表**]]后，把包交给 [[`flannel.1`]] 设备。每个节点都运行着 [[**flanneld**]]，由它添加通往其他各节点 Pod 网段的路由。

            flanneld 监听 Node 对象，由此得知各节点的网段和 IP。
        on: { type: hops, flow: client, direction: request }
        hop: route
        after: bridge
      - id: wrapped
        short: { en: VXLAN, zh-CN: 封装 }
        title: { en: VXLAN encapsulates the packet, zh-CN: VXLAN 封装数据包 }
        text:
          en: |-
            The underlying network can’t route Pod IPs, so [[`flannel.1`]] encapsulates the whole packet in a UDP packet from [[node-1]] to [[node-2]]. This tunneling protocol is [[**VXLAN**]], and a network built from such tunnels is an **overlay**.

            The outer address comes from two more tables that flanneld maintains. The neighbor table holds the MAC address of node-2’s `flannel.1`, and the forwarding database (FDB) maps that MAC address to the node’s IP. The VNI is a number that identifies the VXLAN network.
          zh-CN: |-
            底层网络无法路由 Pod IP，所以 [[`flannel.1`]] 把整个数据包封装进 UDP 包，从 [[node-1]] 发往 [[node-2]]。这种隧道叫 [[**VXLAN**]]，用隧道构建的网络叫 **Overlay 网络**。

            确定外层 IP 还要查两张表，它们也由 flanneld 维护。先从邻居表（ARP 表）查到对端 `flannel.1` 的 MAC 地址，再从转发表（FDB）查到这个 MAC 在哪个节点。VNI 是用来区分不同 VXLAN 网络的编号。
        on: { type: hops, flow: client, direction: request }
        hop: encapsulate
        after: route
      - id: wire
        short: { en: in transit, zh-CN: 传输 }
        title: { en: The underlying network sees only node IPs, zh-CN: 底层网络只看到节点 IP }
        text:
          en: |-
            Switches and routers read only the outer headers (UDP to [[node-2]], port 8472), so VXLAN works on almost any network. Those headers add 50 bytes, which reduces a Pod’s maximum packet size, or **MTU**, from 1500 to 1450 bytes.

            Encapsulation isn’t encryption: tcpdump shows the inner packet, too. It mislabels the traffic as OTV, another protocol that uses port 8472.
          zh-CN: |-
            交换机和路由器只读取外层包头（发往 [[node-2]] 的 UDP 8472 端口），所以 VXLAN 几乎适用于任何网络。代价是每个包多 50 字节，Pod 的 **MTU**（包的最大长度）也从 1500 降到 1450。

            封装不等于加密，tcpdump 照样能看到内层的包，只是会把流量标为 OTV，因为 OTV 协议也使用 8472 端口。
        on: { type: hops, flow: client, direction: request }
        hop: transmit
        after: wrapped
      - id: unwrapped
        short: { en: decapsulate, zh-CN: 解封装 }
        title: { en: node-2 decapsulates the packet, zh-CN: node-2 解封装 }
        text:
          en: |-
            On [[node-2]], [[`flannel.1`]] receives the packet on port 8472 and removes the outer headers. The inner packet is then routed to the bridge and through the shop’s veth pair.
          zh-CN: |-
            [[node-2]] 的 [[`flannel.1`]] 从 8472 端口收到包，去掉外层包头。内层的包再经过路由、网桥和 veth，进入小店的 Pod。
        on: { type: hops, flow: client, direction: request }
        hop: decapsulate
        after: wire
      - id: arrived
        short: { en: arrived, zh-CN: 送达 }
        title: { en: The shop sees the client’s Pod IP, zh-CN: 小店看到的就是 client 的 IP }
        text:
          en: |-
            The source and destination IP addresses are unchanged, as the Kubernetes network model requires: Pods communicate directly, without address translation (NAT) or port mapping. The TTL has dropped from 64 to 62, because both nodes routed the packet.

            The reply returns through the same tunnel.
          zh-CN: |-
            源 IP 和目的 IP 一路都没变。这正是 Kubernetes 对网络的要求：Pod 之间直接通信，不做地址转换，也不用映射端口。TTL 则从 64 变成了 62，因为两个节点各转发了一次。

            回包同样走隧道。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: unwrapped
    questions:
      - id: on-the-wire
        after: route
        premise:
          en: flannel tunnels a packet to the shop’s Pod on node-2.
          zh-CN: flannel 通过隧道把包发给 node-2 上的小店 Pod。
        ask:
          en: Which destination IP does the network between the nodes see?
          zh-CN: 节点之间的网络看到的目的 IP 是什么？
        options:
          - id: pod
            text: { en: The shop Pod’s IP, zh-CN: 小店 Pod 的 IP }
            right: false
            because: { en: 'The Pod IP is still there, but only in the inner packet.', zh-CN: Pod IP 还在，但只出现在内层的包里。 }
          - id: node
            text: { en: node-2’s IP, zh-CN: node-2 的 IP }
            right: true
            because: { en: "The Pod’s packet is wrapped in another packet, which is addressed to the node.", zh-CN: 整个数据包被封装在另一个包里，外层写的是节点 IP。 }
          - id: master
            text: { en: The control plane’s IP, zh-CN: 控制平面的 IP }
            right: false
            because: { en: Packets between Pods don’t go through the control plane., zh-CN: Pod 之间的流量不需要控制平面转发。 }
      - id: without-flanneld
        after: arrived
        premise:
          en: A client on node-1 reaches the shop on node-2 over VXLAN.
          zh-CN: node-1 上的客户端通过 VXLAN 访问 node-2 上的小店。
        ask:
          en: Does that still work if you stop flanneld on node-1?
          zh-CN: 停掉 node-1 的 flanneld 后，还能访问吗？
        options:
          - id: closed
            text: { en: 'No, the tunnel closes', zh-CN: 不能，隧道断了 }
            right: false
            because: { en: 'The VXLAN device is in the kernel, and remains after flanneld stops.', zh-CN: VXLAN 设备在内核里，即使 flanneld 停了，设备也还在。 }
          - id: works
            text: { en: 'Yes, as before', zh-CN: 能，和原来一样 }
            right: true
            because: { en: The kernel encapsulates the packets without involving flanneld., zh-CN: 封装由内核完成，不经过 flanneld。 }
  - id: no-flanneld
    title: { en: Without flanneld, zh-CN: 停掉 flanneld }
    intro: { en: Stop flanneld and repeat the request., zh-CN: 停掉 flanneld，再访问小店。 }
    do:
      - fault: { fault: flanneld-down, target: node-1 }
        as: flanneld
      - wait: 1s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: still-works
        short: { en: still works, zh-CN: 照样通 }
        title: { en: Packets still arrive without flanneld, zh-CN: flanneld 停了，网络照样通 }
        text:
          en: |-
            Like [[kube-proxy]], [[flanneld]] only configures the kernel, which does the forwarding. The trouble starts when a new node joins, because [[node-1]] won’t get a route to that node’s Pods.
          zh-CN: |-
            [[flanneld]] 和 [[kube-proxy]] 一样，只负责配置内核，自己不转发数据包。但如果这时有新节点加入，[[node-1]] 就会缺少通往新节点 Pod 网段的路由。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: arrived
  - id: firewall
    title: { en: A firewall blocks VXLAN, zh-CN: 防火墙拦截 VXLAN }
    intro: { en: 'flanneld is back, but a firewall blocks VXLAN’s port.', zh-CN: flanneld 恢复了，防火墙却封了 VXLAN 的端口。 }
    button: { en: Block UDP 8472, zh-CN: 封掉 UDP 8472 }
    do:
      - heal: flanneld
      - fault: { fault: vxlan-blocked, target: node-2 }
      - wait: 1s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: blocked
        short: { en: blocked, zh-CN: 丢包 }
        title: { en: Blocking UDP 8472 breaks cross-node traffic, zh-CN: 封掉 UDP 8472，跨节点就不通 }
        text:
          en: |-
            A firewall drops the outer packet, and curl times out. Nodes stay `Ready`, because kubelets don’t use the tunnel. If Pods can reach only Pods on their own node, check this port first.
          zh-CN: |-
            外层的包被防火墙丢弃，curl 最终超时。kubelet 不走隧道，所以节点仍是 `Ready`。碰到“同节点通、跨节点不通”，先检查防火墙是否放行了这个端口。
        on: { type: hops, reason: vxlan-blocked }
        hop: drop
        after: still-works
  - id: plain-routes
    title: { en: Without a tunnel, zh-CN: 不走隧道 }
    intro: { en: Switch flannel to direct routing and try again., zh-CN: 把 flannel 换成路由模式，再访问一次。 }
    button: { en: Switch to direct routing, zh-CN: 改用直接路由 }
    do:
      - network: { podNetwork: host-gw }
      - wait: 2s
      - kubectl: exec client -- curl -sSI -m 2 $ipOf(shop)
    milestones:
      - id: gateway
        short: { en: host-gw, zh-CN: host-gw }
        title: { en: The route’s next hop is now node-2, zh-CN: 路由的下一跳直接是 node-2 }
        text:
          en: |-
            The alternative to a tunnel is direct routing. In flannel’s **host-gw** mode, each node is the gateway, or router, for its own Pods. The route sends packets for the shop’s subnet straight to [[node-2]].

            In a real cluster, you choose the mode when you install flannel, because changing it later interrupts traffic. Existing Pods would also keep VXLAN’s smaller MTU until they’re recreated. This simulation skips that step.
          zh-CN: |-
            除了隧道，还可以直接路由。在 flannel 的 **host-gw** 模式下，每个节点都是本节点 Pod 的网关，所以发往小店所在网段的包会直接交给 [[node-2]]。

            真实集群一般在安装 flannel 时就选好模式，因为中途切换会中断流量。另外，已有的 Pod 要重建才能用上更大的 MTU，这里省略了这一步。
        on: { type: hops, flow: client, direction: request, hops: '/route transmit/' }
        hop: route
        after: blocked
      - id: bare
        short: { en: no tunnel, zh-CN: 不封装 }
        title: { en: The packet is sent without encapsulation, zh-CN: 不封装，原样发出去 }
        text:
          en: |-
            There’s no encapsulation overhead, because a switch delivers the packet using [[node-2]]’s hardware (MAC) address. The catch is that the nodes must share a local network: a router between them would have no routes to the Pod subnets.

            Machines that reach each other through switches alone form a layer 2 network.
          zh-CN: |-
            交换机按 [[node-2]] 的硬件地址（MAC 地址）就能送达数据包，无需封装。前提是节点在同一个局域网，否则包要经过路由器，而路由器没有通往 Pod 网段的路由。

            如果机器之间的通信只经过交换机、不经过路由器，这些机器就在同一个二层网络里。
        on: { type: hops, flow: client, direction: request }
        hop: transmit
        after: gateway
      - id: routed
        short: { en: Calico, zh-CN: Calico }
        title: { en: Other CNI plugins also encapsulate or route, zh-CN: 其他 CNI 插件也靠封装或路由 }
        text:
          en: |-
            Most plugins use one of these two approaches. **Calico** can advertise Pod routes over **BGP**, a routing protocol, so that physical routers learn them too. It can also encapsulate packets with VXLAN or IP-in-IP.

            Calico uses no bridge: each Pod’s veth gets its own route. Cilium also supports encapsulation and direct routing, using eBPF programs in the kernel. Many cloud providers assign Pod IPs directly from the cloud network (VPC).
          zh-CN: |-
            其他插件大多也采用这两种方式。**Calico** 可以用路由协议 **BGP** 发布 Pod 网段，让物理路由器也学到这些路由；也可以用 VXLAN 或 IPIP 封装。

            Calico 不用网桥，每个 Pod 的 veth 各有一条路由。Cilium 同样分封装和路由两种模式，靠内核里的 eBPF 程序实现。不少云厂商则直接给 Pod 分配 VPC（虚拟私有云）里的 IP。
        on: { type: hops, pod: default/shop }
        hop: deliver
        after: bare
recap:
  - lead: { en: 1 subnet each, zh-CN: 1 个网段 }
    text:
      en: With flannel, each node has a subnet. A Pod gets its IP from that subnet and connects to the bridge through a veth pair.
      zh-CN: 使用 flannel 时，每个节点有一个网段。CNI 插件从中给 Pod 分配 IP，再用 veth 把 Pod 接到网桥上。
  - lead: { en: 2 ways, zh-CN: 2 种做法 }
    text:
      en: Between nodes, packets are encapsulated (VXLAN) or routed directly (host-gw, Calico with BGP). The Pod IPs don’t change.
      zh-CN: 跨节点的包要么封装（VXLAN），要么直接路由（host-gw、Calico 的 BGP），Pod IP 都不变。
  - lead: { en: The kernel, zh-CN: 内核转发 }
    text:
      en: Packets don’t pass through flanneld. It configures the routes, and the kernel does the forwarding.
      zh-CN: 数据包不经过 flanneld。flanneld 只负责配置，转发由内核完成。
challenges:
  - id: who-gets-through
    title: { en: 'With UDP 8472 blocked, find a Pod that can still reach the shop', zh-CN: 封掉 UDP 8472 后，找出还能访问小店的 Pod }
    hint:
      en: |-
        `kubectl get pods -o wide` shows each Pod’s IP address and node. Which Pod doesn’t need the tunnel to reach the shop?

        Compare `kubectl exec cart -- curl -I -m 2 $ipOf(shop)` with `kubectl exec stock -- curl -I -m 2 $ipOf(shop)`.
      zh-CN: |-
        `kubectl get pods -o wide` 会显示各个 Pod 的 IP 和所在节点。哪个 Pod 访问小店用不着隧道？

        先试 `kubectl exec cart -- curl -I -m 2 $ipOf(shop)`，再试 `kubectl exec stock -- curl -I -m 2 $ipOf(shop)`。
    from: blocked
    compare:
      en: |-
        Run curl against the IP address of the Pod `shop` from two other Pods: one whose request is dropped, and one that gets a response. Add `-m 2` to time out after two seconds.
      zh-CN: |-
        分别从另外两个 Pod 用 curl 访问 Pod `shop` 的 IP：一个请求要被丢弃，另一个要得到响应。加上 `-m 2`，最多只等 2 秒。
    solved:
      en: |-
        Pods on the same node communicate through the bridge `cni0`, without encapsulation. Only traffic between nodes uses the VXLAN tunnel, which depends on UDP port 8472.
      zh-CN: |-
        同一节点上的 Pod 通过网桥 `cni0` 通信，不需要封装。只有跨节点的流量才走 VXLAN 隧道，依赖 UDP 8472 端口。
    goal:
      - says: { en: You send a request that’s dropped between the nodes, zh-CN: 发送一个在节点之间被丢弃的请求 }
        when:
          - event: { type: hops, reason: vxlan-blocked }
      - says: { en: You send a request that reaches the shop, zh-CN: 发送一个能得到小店响应的请求 }
        when:
          - event: { type: packet, step: answered, pod: default/shop }
  - id: way-back
    title: { en: Find the return route for the shop’s reply, zh-CN: 找出小店回包走的那条路由 }
    hint:
      en: |-
        Look at `kubectl get pods -o wide`. On which node does the reply start, and which subnet contains the client’s IP address?

        The reply starts on node-2. Run `ssh node-2 ip route`, and find the subnet that contains $ipOf(client). `ssh node-2 ip route | grep flannel` keeps only the tunnel’s routes.
      zh-CN: |-
        查看 `kubectl get pods -o wide`。回包从哪个节点出发？`client` 的 IP 属于哪个网段？

        回包从 node-2 出发。运行 `ssh node-2 ip route`，找出 $ipOf(client) 所在的网段。`ssh node-2 ip route | grep flannel` 只保留走隧道的路由。
    from: arrived
    compare:
      en: |-
        Print only the route that the shop’s node uses to reach `client`. For example, `ssh node-1 ip route` lists node-1’s routes, and adding `| grep` and a search term keeps only the matching lines.
      zh-CN: |-
        只输出小店所在节点通往 `client` 的那条路由。例如，`ssh node-1 ip route` 会列出 node-1 的路由，在后面加上 `| grep` 和关键字，就只保留匹配的行。
    solved:
      en: |-
        A reply is routed independently of the request, so both nodes need a route. flanneld on node-2 added one that sends packets for node-1’s Pod subnet through `flannel.1`.
      zh-CN: |-
        回包也要单独查路由表，所以两个节点都得有通往对方的路由。node-2 的 flanneld 添加了一条路由，把发往 node-1 Pod 网段的包交给 `flannel.1`。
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
    - handsOn: ranges
      if: it chooses the columns
      outcome: reached
      do:
        - kubectl: get po -o custom-columns=N:.metadata.name,IP:.status.podIP,ON:.spec.nodeName
    - handsOn: ranges
      if: the list has no addresses
      outcome: open
      do:
        - kubectl: get pods
    - handsOn: veth
      if: it fetches the whole page
      outcome: reached
      do:
        - kubectl: exec client -- curl http://$ipOf(cart)
    - handsOn: veth
      if: it calls a name that no Service has
      outcome: open
      do:
        - kubectl: exec client -- curl -sI cart
    - handsOn: route
      if: it looks the address up
      outcome: reached
      do:
        - kubectl: get pods -o wide
        - kubectl: exec client -- curl $ipOf(shop)
    - handsOn: route
      if: it calls the cart again
      outcome: open
      do:
        - kubectl: exec client -- curl -sI $ipOf(cart)
