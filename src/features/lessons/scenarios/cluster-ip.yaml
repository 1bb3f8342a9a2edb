# A ClusterIP doesn't respond to ping. iptables, and later IPVS, translates it to a Pod IP once per connection.
formatVersion: 1
name: cluster-ip
title: { en: What’s behind a Service’s ClusterIP?, zh-CN: Service 的 ClusterIP 背后是什么？ }
about:
  en: |-
    The shop has three Pods on [[node-2]], behind a Service with the IP address [[`10.96.0.80`]]. That’s its [[**ClusterIP**]]. Any Pod can connect to it and get a response. But which machine has this address?
  zh-CN: |-
    小店的三个 Pod 都在 [[node-2]] 上，Service 的地址是 [[`10.96.0.80`]]，这叫 [[**ClusterIP**]]。无论从哪个 Pod 访问这个地址，都能打开页面。可这个 IP 到底在哪台机器上？
moment: dnat
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables }
look: [application, nodes]
reserve:
  calls: true
  outputLines: 4
prepare:
  - kubectl: run client --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep infinity
  - kubectl: apply -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 3
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-2 }
              containers: [{ name: shop, image: traefik/whoami }]
  - kubectl: expose deployment shop --port=80 --cluster-ip=10.96.0.80
  - until:
      - pods: { ready: true, count: 4 }
  - wait: 3s
chapters:
  - id: ping
    title: { en: A virtual IP address, zh-CN: 虚拟 IP }
    intro: { en: Ping the Service., zh-CN: ping 一下 Service。 }
    do:
      - kubectl: exec client -- ping -c 1 -W 1 10.96.0.80
    milestones:
      - id: no-answer
        handsOn:
          ask:
            en: From `client`, ping the shop’s ClusterIP.
            zh-CN: 从 `client` 里 ping 小店的 ClusterIP。
          form: blank
          gap: 10.96.0.80
          goal:
            - output: { stdout: '10\.96\.0\.80 ping statistics' }
        short: { en: no reply, zh-CN: 不通 }
        title: { en: No network interface has the ClusterIP, zh-CN: 任何网卡上都没有这个 IP }
        text:
          en: |-
            In [[iptables]] mode, this ClusterIP exists only in rules that match TCP port 80. A ping doesn’t match, so [[node-1]] forwards it to the default gateway, and no reply arrives. Test a Service with curl, not ping.

            The ping follows the default route, so it bypasses `flannel.1` and isn’t encapsulated. Because it leaves the Pod network, its source address is rewritten to the node’s IP.
          zh-CN: |-
            在 [[iptables]] 模式下，这个 ClusterIP 只存在于转发规则里，而规则只匹配 TCP 80 端口。ping 包不匹配规则，被发往默认网关，得不到响应。所以要改用 curl 测试。

            这个包走默认路由，不经过 `flannel.1`，也没有封装。因为要离开 Pod 网络，包的源地址会被改写成节点的 IP。
        view: packet
        proof: { kind: none }
        on: { type: hops, packet: echo-request }
        hop: drop
    questions:
      - id: ping
        after: opening
        premise:
          en: A Service is healthy, and kube-proxy is in iptables mode.
          zh-CN: Service 一切正常，kube-proxy 使用 iptables 模式。
        ask:
          en: Does the ClusterIP respond to `ping`?
          zh-CN: ClusterIP 能 `ping` 通吗？
        options:
          - id: pod
            text: { en: 'Yes, a Pod replies', zh-CN: 能，Pod 会响应 }
            right: false
            because:
              en: Only traffic to the Service’s ports is forwarded, and ping doesn’t use ports.
              zh-CN: 只有发往 Service 端口的流量才会转发给 Pod，而 ping 不使用端口。
          - id: proxy
            text: { en: 'Yes, kube-proxy replies', zh-CN: 能，kube-proxy 会响应 }
            right: false
            because: { en: "kube-proxy writes the rules, but doesn’t handle the packets.", zh-CN: kube-proxy 只负责写入规则，不处理数据包。 }
          - id: silence
            text: { en: "No, there’s no reply", zh-CN: 不能，没有响应 }
            right: true
            because: { en: "A Service forwards traffic by port, and ping doesn’t use ports.", zh-CN: Service 按端口转发，而 ping 没有端口。 }
  - id: iptables
    title: { en: iptables and DNAT, zh-CN: iptables 与 DNAT }
    intro: { en: Connect to port 80 instead., zh-CN: 改为访问 80 端口。 }
    do:
      - kubectl: exec client -- curl -s 10.96.0.80
    milestones:
      - id: sent
        handsOn:
          ask:
            en: From `client`, send a request to `10.96.0.80` with curl.
            zh-CN: 在 `client` 里用 curl 访问 `10.96.0.80`。
          form: goal
          goal:
            - event: { type: hops, hops: '/dnat/', destination: '/^10\.96\.0\.80/' }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: sent, zh-CN: 发出 }
        title: { en: The client only knows the ClusterIP, zh-CN: 客户端只知道 ClusterIP }
        text:
          en: |-
            This packet has the same destination IP as the ping, but is for TCP port 80. Before the node routes it, the packet passes through [[**iptables**]], the kernel’s rules for filtering and rewriting packets.
          zh-CN: |-
            这个包的目的 IP 和刚才一样，但发往 TCP 80 端口。节点查询路由之前，包会先经过 [[**iptables**]]，也就是内核里过滤、改写数据包的规则。
        on: { type: hops, flow: client, direction: request, packet: syn }
        hop: bridge-in
        after: no-answer
      - id: dnat
        short: { en: DNAT, zh-CN: DNAT }
        title: { en: DNAT rewrites the destination to a Pod IP, zh-CN: DNAT 把目的地址改成 Pod IP }
        text:
          en: |-
            [[kube-proxy]]’s rules pick an endpoint at random and rewrite the packet’s destination to that Pod’s IP. This is [[**DNAT**]], or destination network address translation. It happens on the client’s node, with no load balancer in between.

            Rules are grouped into chains. `KUBE-SERVICES` matches the Service, `KUBE-SVC-…` picks an endpoint, and `KUBE-SEP-…` rewrites the destination. The first endpoint gets a third of the connections, the second gets half of the remainder, and the last gets the rest, so all are equally likely.
          zh-CN: |-
            [[kube-proxy]] 写入的规则会随机选一个端点（后端 Pod），把目的地址改成该 Pod 的 IP，这叫 [[**DNAT**]]（目的地址转换）。负载均衡在客户端所在的节点上就完成了。

            包会依次经过三条规则链：`KUBE-SERVICES` 匹配 Service，`KUBE-SVC-…` 选端点，`KUBE-SEP-…` 改地址。第一个端点分到三分之一的连接，第二个分到剩余连接的一半，其余归第三个，所以机会均等。
        on: { type: hops, flow: client, direction: request }
        hop: dnat
        after: sent
      - id: noted
        short: { en: conntrack, zh-CN: 连接跟踪 }
        title: { en: conntrack records the chosen endpoint, zh-CN: conntrack 记录选中的端点 }
        text:
          en: |-
            All packets of a connection must reach the same Pod, so the kernel records the choice in [[**conntrack**]], its connection tracking table. The entry holds two sets of addresses: those of the original packet and those expected in the reply.
          zh-CN: |-
            同一条连接的后续数据包必须发给同一个 Pod，所以内核把选中的端点写进连接跟踪表 [[**conntrack**]]。表项里有两组地址，分别对应原始的包和预期的回包。
        on: { type: hops, flow: client, direction: request }
        hop: conntrack-new
        after: dnat
      - id: arrived
        short: { en: arrived, zh-CN: 送达 }
        title: { en: The rest is ordinary Pod-to-Pod traffic, zh-CN: 后面就是普通的 Pod 间通信 }
        text:
          en: |-
            The packet now follows the route, tunnel and bridge from the previous lesson, so no route for the ClusterIP is needed. Only the destination was rewritten, which means the shop still sees the client’s IP address.
          zh-CN: |-
            接下来和上一课一样，数据包依次经过路由、隧道和网桥。沿途不需要通往 ClusterIP 的路由。因为只改写了目的地址，所以小店看到的源 IP 仍是 [[`client`]] 的 IP。
        on: { type: hops, flow: client, direction: request }
        hop: deliver
        after: noted
      - id: reply
        short: { en: reply, zh-CN: 回包 }
        title: { en: The reply’s source is rewritten to the ClusterIP, zh-CN: 回包的源地址改回 ClusterIP }
        text:
          en: |-
            The client connected to [[`10.96.0.80`]] and would reject a reply from any other address, so [[conntrack]] reverses the translation on the way back.

            If both Pods are on the same node, the reply crosses only the bridge. The kernel module `br_netfilter` sends bridged traffic through conntrack too, which is why flannel requires the module.
          zh-CN: |-
            客户端连的是 [[`10.96.0.80`]]，不会接受其他 IP 发来的回包。所以回包到达 [[node-1]] 时，[[conntrack]] 会把源地址改回 ClusterIP。

            两个 Pod 在同一个节点时，回包由网桥直接转发，只有加载了内核模块 `br_netfilter`，才会交给 conntrack 处理。flannel 要求加载这个模块，原因就在这里。
        on: { type: hops, flow: client, direction: reply }
        hop: conntrack-reply
        after: arrived
  - id: six
    title: { en: Six connections, zh-CN: 六条连接 }
    intro: { en: Run curl six times., zh-CN: 连续运行六次 curl。 }
    button: { en: Connect six times, zh-CN: 连接六次 }
    do:
      - kubectl: exec client -- sh -c 'for i in $(seq 6); do curl -s 10.96.0.80; done' | grep Hostname
    milestones:
      - id: random
        short: { en: random, zh-CN: 随机 }
        title: { en: Each new connection gets a random endpoint, zh-CN: 每条新连接都随机选择端点 }
        text:
          en: |-
            Each line shows which Pod responded. iptables picks an endpoint at random, regardless of how busy a Pod is, so the load evens out only over many connections.
          zh-CN: |-
            每一行显示响应请求的 Pod。iptables 随机选择端点，不考虑 Pod 的负载，所以连接足够多时，分布才大致均匀。
        view: application
        look: [nodes, connections]
        subject: [pod/shop]
        proof: { kind: output }
        on: { type: output, stdout: '/^Hostname: \S+\n$/' }
        after: reply
    questions:
      - id: one-connection
        after: random
        premise:
          en: A Service has three endpoints.
          zh-CN: Service 有三个端点。
        ask:
          en: You send it three requests over one connection. How many Pods respond?
          zh-CN: 通过同一条连接发送三个请求，会有几个 Pod 响应？
        options:
          - id: three
            text: { en: All three, zh-CN: 一定是三个 }
            right: false
            because: { en: 'The kernel sees connections, not HTTP requests.', zh-CN: 内核按连接转发，不区分其中的 HTTP 请求。 }
          - id: chance
            text: { en: It varies at random, zh-CN: 不一定，看概率 }
            right: false
            because: { en: "The endpoint is chosen once, for the connection’s first packet.", zh-CN: 内核只在处理连接的第一个包时随机选择端点。 }
          - id: one
            text: { en: Always one, zh-CN: 一定是一个 }
            right: true
            because: { en: "The endpoint is chosen once, for the connection’s first packet.", zh-CN: 内核只在处理连接的第一个包时选择端点。 }
  - id: keep-alive
    title: { en: A long-lived connection, zh-CN: 一条长连接 }
    intro: { en: curl reuses one connection for three requests., zh-CN: curl 用同一条连接发三个请求。 }
    button: { en: Reuse one connection, zh-CN: 复用一条连接 }
    do:
      - kubectl: exec client -- curl -s 10.96.0.80 10.96.0.80 10.96.0.80 | grep Hostname
    milestones:
      - id: sticks
        short: { en: one Pod, zh-CN: 长连接 }
        title: { en: A long-lived connection stays with one Pod, zh-CN: 长连接始终落在一个 Pod 上 }
        text:
          en: |-
            For the second request, the kernel reuses the [[conntrack]] entry instead of evaluating the [[Service]] rules. A Service balances connections, not requests. If clients keep their connections open, as gRPC clients do, new Pods can sit idle while an old one is overloaded.

            To balance individual requests, use client-side load balancing or a layer 7 (HTTP) proxy.
          zh-CN: |-
            处理第二个请求时，内核直接按 [[conntrack]] 表项改写地址，不再匹配转发规则。[[Service]] 均衡的是连接，不是请求。所以用 gRPC 等长连接时，即使旧 Pod 过载，新 Pod 也可能一直空闲。

            想按请求均衡，可以在客户端做负载均衡，或者使用能识别 HTTP 请求的七层代理。
        view: packet
        proof: { kind: output }
        on: { type: hops, flow: client, direction: request, packet: data }
        hop: conntrack-original
        after: random
  - id: ipvs
    title: { en: IPVS mode, zh-CN: IPVS 模式 }
    intro: { en: Change kube-proxy’s mode and connect again., zh-CN: 切换 kube-proxy 的模式，再访问一次。 }
    button: { en: Switch to IPVS, zh-CN: 切换到 IPVS }
    do:
      - network: { proxyMode: ipvs }
      - wait: 3s
      - kubectl: exec client -- curl -s 10.96.0.80
    milestones:
      - id: table
        short: { en: IPVS, zh-CN: IPVS }
        title: { en: IPVS looks up the Service in a hash table, zh-CN: IPVS 查一次哈希表就够 }
        text:
          en: |-
            iptables evaluates rules one by one, which gets slow with many thousands of Services. [[**IPVS**]], the kernel’s load balancer, finds the [[Service]] with a single hash table lookup. It then rewrites the destination to a Pod IP, as before.

            In this mode, the ClusterIP is assigned to a dummy interface, `kube-ipvs0`, on every node, so that the kernel hands the packet to IPVS. That’s why ClusterIPs responded to ping in this mode in older Kubernetes versions. IPVS keeps its own connection table, but still needs a few iptables rules.
          zh-CN: |-
            iptables 逐条匹配规则，有成千上万个 [[Service]] 时就会变慢。[[**IPVS**]] 是内核自带的负载均衡器，查一次哈希表就能找到 Service，然后同样把目的地址改成 Pod IP。

            这个模式下，ClusterIP 会绑在每个节点的虚拟网卡 `kube-ipvs0` 上，这样内核才会把包交给 IPVS。旧版本的 IPVS 模式下能 ping 通 ClusterIP，就是这个原因。IPVS 另有自己的连接表，也仍然需要少量 iptables 规则。
        on: { type: hops, flow: client, direction: request, packet: syn }
        hop: dnat
        after: sticks
  - id: turns
    title: { en: Six more connections, zh-CN: 再连六次 }
    intro: { en: Run curl six times again., zh-CN: 再运行六次 curl。 }
    button: { en: Connect six times, zh-CN: 连接六次 }
    do:
      - kubectl: exec client -- sh -c 'for i in $(seq 6); do curl -s 10.96.0.80; done' | grep Hostname
    milestones:
      - id: in-turn
        short: { en: round robin, zh-CN: 轮询 }
        title: { en: IPVS uses round robin by default, zh-CN: IPVS 默认轮询 }
        text:
          en: |-
            Each Pod got two connections, because IPVS defaults to **round robin**. However, iptables remains kube-proxy’s default mode, and IPVS mode is deprecated as of Kubernetes 1.35. The successor to both is **nftables**, which uses a table lookup and picks endpoints at random.

            IPVS also offers algorithms such as least connections and source hashing. In all three modes, a connection stays with one Pod.
          zh-CN: |-
            每个 Pod 正好分到两条连接，因为 IPVS 默认**轮询**。不过 kube-proxy 的默认模式仍是 iptables，IPVS 模式从 1.35 起已弃用。接替两者的是 **nftables**，它通过查表找到 Service，再随机选择端点。

            IPVS 还支持最少连接（lc）、源地址哈希（sh）等算法。不管哪种模式，一条连接都只落在一个 Pod 上。
        view: application
        look: [nodes, connections]
        subject: [pod/shop]
        proof: { kind: output }
        on: { type: output, stdout: '/^Hostname: \S+\n$/' }
        after: table
recap:
  - lead: { en: 1 DNAT, zh-CN: 1 次 DNAT }
    text:
      en: The client’s node rewrites the ClusterIP to a Pod IP, and conntrack reverses that for the reply.
      zh-CN: 客户端所在的节点把 ClusterIP 改成 Pod IP，回包的源地址由 conntrack 还原。
  - lead: { en: 1 Pod, zh-CN: 1 个 Pod }
    text:
      en: The endpoint is chosen once per connection, however many requests the connection carries.
      zh-CN: 无论承载多少个请求，每条连接都只选择一次端点。
  - lead: { en: 3 modes, zh-CN: 3 种模式 }
    text:
      en: iptables checks rules in order and picks endpoints randomly. IPVS uses a hash table and defaults to round robin. nftables supersedes both.
      zh-CN: iptables 逐条匹配规则，随机选择端点；IPVS 查哈希表，默认轮询。nftables 是两者的替代方案。
challenges:
  - id: find-the-rule
    title: { en: Find the rule that sent your request to its Pod, zh-CN: 找出把请求转给 Pod 的那条规则 }
    hint:
      en: |-
        The shop’s response includes the IP address of the Pod that sent it. Which rule has that address after `--to-destination`?

        `kubectl exec client -- curl -s 10.96.0.80` prints the Pod’s IP address. Look for it in the output of `ssh node-1 iptables-save | grep DNAT`, and narrow that to one line with another `grep`.
      zh-CN: |-
        小店的响应里带有处理请求的 Pod 的 IP。哪条规则的 `--to-destination` 后面是这个 IP？

        `kubectl exec client -- curl -s 10.96.0.80` 会显示 Pod 的 IP。到 `ssh node-1 iptables-save | grep DNAT` 的输出里找这个 IP，再加一个 `grep`，筛到只剩一行。
    from: reply
    compare:
      en: |-
        From `client`, send a request to `10.96.0.80` with curl. Then print only the rule that rewrote its destination. `ssh node-1 iptables-save` lists the node’s rules, which you can filter with `| grep`.
      zh-CN: |-
        在 `client` 里用 curl 访问 `10.96.0.80`，然后只输出改写了该请求目的地址的那条规则。`ssh node-1 iptables-save` 会列出节点上的规则，可以用 `| grep` 筛选。
    solved:
      en: |-
        kube-proxy writes one `KUBE-SEP-…` chain for each endpoint. When a new connection is assigned to that chain, its DNAT rule replaces the ClusterIP with the Pod IP after `--to-destination`.
      zh-CN: |-
        kube-proxy 为每个端点写入一条 `KUBE-SEP-…` 链。新连接分到哪条链，就由其中的 DNAT 规则把 ClusterIP 改成 `--to-destination` 后面的 Pod IP。
    goal:
      - says: { en: The shop responds to your request, zh-CN: 小店响应了你的请求 }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/' }
      - says: { en: You print just one of the shop’s DNAT rules, zh-CN: 输出里只剩小店的一条 DNAT 规则 }
        when:
          - output: { stdout: '^-A KUBE-SEP.*:80\n$' }
  - id: refused
    title: { en: 'Leave the Service without endpoints, then connect to it', zh-CN: 让 Service 没有端点，再访问它 }
    hint:
      en: |-
        `kubectl describe service shop` shows the selector and the endpoints. What could you change so that no Pod matches?

        Try `kubectl scale deployment shop --replicas=0`, wait a few seconds for the rules to update, then run `kubectl exec client -- curl -m 2 10.96.0.80`.
      zh-CN: |-
        `kubectl describe service shop` 会显示标签选择器和端点。怎样才能让它匹配不到任何 Pod？

        先运行 `kubectl scale deployment shop --replicas=0`，等几秒让规则更新，再试 `kubectl exec client -- curl -m 2 10.96.0.80`。
    from: reply
    compare:
      en: |-
        Keep the Service `shop`. Once it has no endpoints and the rules have been updated, send a request from `client` to `10.96.0.80` with curl. Compare the result with the ping, which timed out.
      zh-CN: |-
        保留 Service `shop`。等它没有端点、规则也更新之后，在 `client` 里用 curl 访问 `10.96.0.80`，看看结果与 ping 超时有什么不同。
    solved:
      en: |-
        For a Service without endpoints, kube-proxy writes a `REJECT` rule instead of DNAT rules. The client’s own node refuses the connection, so the client fails immediately instead of timing out.
      zh-CN: |-
        Service 没有端点时，kube-proxy 会用 `REJECT` 规则取代 DNAT 规则。连接在客户端所在的节点上就被拒绝，所以客户端立即报错，不必等到超时。
    goal:
      - says: { en: A rule rejects the packet immediately, zh-CN: 规则直接拒绝了数据包 }
        when:
          - event: { type: hops, reason: no-endpoints }
tests:
  solutions:
    find-the-rule:
      - kubectl: "ssh node-1 iptables-save | grep DNAT | grep $(kubectl exec client -- curl -s 10.96.0.80 | sed -n 's/^IP: 10/10/p')"
    refused:
      - kubectl: scale deployment shop --replicas=0
      - wait: 3s
      - kubectl: exec client -- curl -m 2 10.96.0.80
  attempts:
    - challenge: find-the-rule
      if: all rules are printed
      outcome: open
      do:
        - kubectl: exec client -- curl -s 10.96.0.80
        - kubectl: ssh node-1 iptables-save | grep DNAT | grep shop
    - handsOn: no-answer
      if: it sends two packets
      outcome: reached
      do:
        - kubectl: exec client -- ping -c 2 -W 1 10.96.0.80
    - handsOn: no-answer
      if: it pings a Pod
      outcome: open
      do:
        - kubectl: exec client -- ping -c 1 -W 1 $ipOf(shop-)
    - handsOn: sent
      if: it writes a whole address
      outcome: reached
      do:
        - kubectl: exec client -- curl http://10.96.0.80:80/
    - handsOn: sent
      if: it calls a Pod
      outcome: open
      do:
        - kubectl: exec client -- curl -s $ipOf(shop-)
