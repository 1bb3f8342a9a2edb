# A ClusterIP answers no ping; iptables rewrites it once for each connection; then IPVS does the same.
name: cluster-ip
title: { en: What's behind a Service's address?, zh-CN: Service 的 IP 背后是什么？ }
about:
  en: |-
    The shop has three Pods on node-2, and a Service with the address `10.96.0.80`. That's its **ClusterIP**. Any Pod can call it and get a page. But which machine has this address?
  zh-CN: |-
    小店的三个 Pod 都在 node-2 上，Service 的地址是 `10.96.0.80`，这叫 **ClusterIP**。从哪个 Pod 访问都能打开页面。可这个 IP 到底在哪台机器上？
moment: dnat
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables }
look: [application, nodes]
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
    title: { en: An address without a machine, zh-CN: 一个虚拟的 IP }
    intro: { en: Ping the Service., zh-CN: ping 一下 Service。 }
    do:
      - kubectl: exec client -- ping -c 1 -W 1 10.96.0.80
    milestones:
      - id: no-answer
        turn:
          ask:
            en: From `client`, ping the shop's ClusterIP.
            zh-CN: 从 `client` 里 ping 小店的 ClusterIP。
          form: blank
          gap: 10.96.0.80
          goal:
            - output: { stdout: '10\.96\.0\.80 ping statistics' }
        short: { en: no answer, zh-CN: 不通 }
        title: { en: No machine has this address, zh-CN: 哪块网卡上都没有这个 IP }
        text:
          en: |-
            The ClusterIP exists only in rules, which match TCP port 80. A ping matches none, so node-1 sends it to its router, with the node's own address as the source. Test a Service with curl, not ping.

            Every packet that leaves the Pod network gets its node's address. The line in the picture crosses `flannel.1`, but this packet skips that device and isn't wrapped.
          zh-CN: |-
            ClusterIP 只存在于规则里，规则只匹配 TCP 80 端口。ping 匹配不上，源地址换成节点 IP 就发了出去，有去无回。测 Service 要用 curl。

            离开 Pod 网络的包，都会换上节点的 IP。图上的线穿过 `flannel.1`，但这个包走默认路由，不进隧道，也没有封装。
        view: packet
        proof: { kind: none }
        on: { type: hops, packet: echo-request }
        hop: drop
    questions:
      - id: ping
        after: opening
        ask: { en: The shop is healthy. Does its ClusterIP answer `ping`?, zh-CN: 小店一切正常。它的 ClusterIP 能 `ping` 通吗？ }
        options:
          - id: pod
            text: { en: 'Yes, a Pod answers', zh-CN: 能，Pod 会响应 }
            right: false
            because:
              en: Only the Service's ports lead to Pods, and a ping has no port.
              zh-CN: 只有 Service 的端口才转给 Pod，而 ping 没有端口。
          - id: proxy
            text: { en: 'Yes, kube-proxy answers', zh-CN: 能，kube-proxy 会响应 }
            right: false
            because: { en: kube-proxy only writes rules., zh-CN: kube-proxy 只写规则，不收包。 }
          - id: silence
            text: { en: 'No, nothing answers', zh-CN: 不能，没有响应 }
            right: true
            because: { en: 'A Service forwards ports, and a ping has none.', zh-CN: Service 按端口转发，而 ping 没有端口。 }
  - id: iptables
    title: { en: A rule rewrites it, zh-CN: 规则改写地址 }
    intro: { en: Call port 80 instead., zh-CN: 改为访问 80 端口。 }
    do:
      - kubectl: exec client -- curl -s 10.96.0.80
    milestones:
      - id: sent
        turn:
          ask:
            en: From `client`, call `10.96.0.80` with curl.
            zh-CN: 在 `client` 里用 curl 访问 `10.96.0.80`。
          form: goal
          goal:
            - event: { type: hops, hops: '/dnat/', destination: '/^10\.96\.0\.80/' }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: sent, zh-CN: 发出 }
        title: { en: The client only knows the ClusterIP, zh-CN: 客户端只知道 ClusterIP }
        text:
          en: |-
            Same address, but now TCP port 80. The Pod sends the packet to its node. There, before any route is chosen, it passes **iptables**: the kernel's lists of rules for filtering and rewriting packets.
          zh-CN: |-
            还是这个 IP，这次是 TCP 80 端口。包从 Pod 来到节点，查路由之前，先要过一遍 **iptables**，也就是内核里过滤、改写数据包的规则。
        on: { type: hops, flow: client, direction: request, packet: syn }
        hop: bridge-in
        after: no-answer
      - id: dnat
        short: { en: DNAT, zh-CN: DNAT }
        title: { en: A rule swaps the destination for a Pod, zh-CN: 目的地址改成了 Pod 的 IP }
        text:
          en: |-
            kube-proxy's rules pick a Pod at random and write its address into the packet. That's **DNAT**, destination network address translation. It happens on the client's own node: there's no load balancer in the middle.

            A list of rules is a chain. `KUBE-SERVICES` finds the Service, `KUBE-SVC-…` picks, and `KUBE-SEP-…` rewrites. The first Pod gets a third, the second half of the rest, and the last what's left. So all have the same chance.
          zh-CN: |-
            kube-proxy 写的规则随机选一个 Pod，把目的地址改成它的 IP，这叫 **DNAT**（目的地址转换）。负载均衡在客户端所在的节点上就做完了。

            一共经过三条链：`KUBE-SERVICES` 匹配 Service，`KUBE-SVC-…` 选 Pod，`KUBE-SEP-…` 改地址。第一个 Pod 分到三分之一，第二个分到剩下的一半，其余归第三个，所以机会均等。
        on: { type: hops, flow: client, direction: request }
        hop: dnat
        after: sent
      - id: noted
        short: { en: conntrack, zh-CN: 连接跟踪 }
        title: { en: The kernel remembers the choice, zh-CN: 内核记住这次选了谁 }
        text:
          en: |-
            The connection's next packet must reach the same Pod. So the kernel notes the choice in **conntrack**, its table of connections. The entry has two halves: what the client sent, and what the reply will look like.
          zh-CN: |-
            同一条连接后面的包，必须发给同一个 Pod。所以内核把结果写进连接跟踪表 **conntrack**。表项分两半，前半是原始的地址，后半是回包应有的地址。
        on: { type: hops, flow: client, direction: request }
        hop: conntrack-new
        after: dnat
      - id: arrived
        short: { en: arrived, zh-CN: 送达 }
        title: { en: 'From here on, it''s Pod to Pod', zh-CN: 后面就是普通的 Pod 间通信 }
        text:
          en: |-
            Route, tunnel, bridge: you know the way from the last lesson. No route has to know the ClusterIP. Only the destination was changed, so the shop still sees the client's address.
          zh-CN: |-
            路由、隧道、网桥，和上一课一样。沿途的路由都不用认识 ClusterIP。改的只是目的地址，所以小店看到的源 IP 仍是 `client` 的。
        on: { type: hops, flow: client, direction: request }
        hop: deliver
        after: noted
      - id: reply
        short: { en: the reply, zh-CN: 回包 }
        title: { en: The reply gets the ClusterIP back, zh-CN: 回包的源地址改回 ClusterIP }
        text:
          en: |-
            The client called `10.96.0.80` and would reject a reply from any other address. So conntrack undoes the swap on the way back.

            If both Pods share a node, the reply only crosses the bridge. The kernel module `br_netfilter` makes it pass conntrack there, too. That's why installation guides ask for it.
          zh-CN: |-
            客户端连的是 `10.96.0.80`，别的 IP 发来的回包一概不认。所以回到 node-1 时，conntrack 再把源地址改回去。

            两个 Pod 在同一个节点时，回包只过网桥，要靠内核模块 `br_netfilter` 才会经过 conntrack。安装文档要求加载这个模块，原因就在这里。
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
        short: { en: at random, zh-CN: 随机 }
        title: { en: Each connection rolls the dice again, zh-CN: 每条新连接都重新选 }
        text:
          en: |-
            Each line names the Pod that answered. iptables doesn't take turns, and doesn't know which Pod is busy. The load only evens out over many connections.
          zh-CN: |-
            每一行都写着是哪个 Pod 响应的。iptables 不轮询，也不管哪个 Pod 忙，全凭概率。连接多了，才大致均匀。
        view: application
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/^Hostname: \S+\n$/' }
        after: reply
    questions:
      - id: one-connection
        after: random
        ask:
          en: Now three requests share one connection. How many Pods answer?
          zh-CN: 在同一条连接上发三个请求，会有几个 Pod 响应？
        options:
          - id: three
            text: { en: All three, zh-CN: 一定是三个 }
            right: false
            because: { en: 'The kernel sees connections, not HTTP requests.', zh-CN: 内核只认连接，不认 HTTP 请求。 }
          - id: chance
            text: { en: It's up to chance, zh-CN: 不一定，看概率 }
            right: false
            because: { en: The rules only pick for the first packet., zh-CN: 只有连接的第一个包才按概率选。 }
          - id: one
            text: { en: Always one, zh-CN: 一定是一个 }
            right: true
            because: { en: The rules only pick for the first packet., zh-CN: 只有连接的第一个包才选 Pod。 }
  - id: keep-alive
    title: { en: One long connection, zh-CN: 一条长连接 }
    intro: { en: curl keeps its connection for all three URLs., zh-CN: curl 用同一条连接发三个请求。 }
    button: { en: Reuse one connection, zh-CN: 复用一条连接 }
    do:
      - kubectl: exec client -- curl -s 10.96.0.80 10.96.0.80 10.96.0.80 | grep Hostname
    milestones:
      - id: sticks
        short: { en: one Pod, zh-CN: 长连接 }
        title: { en: A long connection stays with one Pod, zh-CN: 长连接始终落在一个 Pod 上 }
        text:
          en: |-
            This is the second request. conntrack rewrites it before routing, without asking the Service's rules. A Service balances connections, not requests. So if clients keep their connections, as with gRPC, new Pods can sit idle while an old one struggles.

            To spread requests, let the client balance them, or use a proxy that reads HTTP.
          zh-CN: |-
            第二个请求先按 conntrack 改写，再查路由。Service 均衡的是连接，不是请求。所以用 gRPC 这类长连接时，扩容出来的 Pod 可能一直闲着。

            想按请求均衡，可以在客户端做负载均衡，或者加一层七层代理。
        view: packet
        proof: { kind: output }
        on: { type: hops, flow: client, direction: request, packet: data }
        hop: conntrack-original
        after: random
  - id: ipvs
    title: { en: The same with IPVS, zh-CN: 换成 IPVS }
    intro: { en: Change kube-proxy's mode and call again., zh-CN: 切换 kube-proxy 的模式，再访问一次。 }
    button: { en: Switch to IPVS, zh-CN: 切换到 IPVS }
    do:
      - network: { proxyMode: ipvs }
      - wait: 3s
      - kubectl: exec client -- curl -s 10.96.0.80
    milestones:
      - id: table
        short: { en: IPVS, zh-CN: IPVS }
        title: { en: IPVS looks the Service up in a table, zh-CN: IPVS 查一次哈希表就够 }
        text:
          en: |-
            iptables tries rule after rule, which gets slow with many thousands of Services. **IPVS**, the kernel's load balancer, finds the Service in a hash table, in one step. The result is the same: a Pod's address.

            In this mode every node does have the ClusterIP, on a dummy interface named `kube-ipvs0`, so that the kernel hands the packet to IPVS. Older versions answered ping for that reason. IPVS keeps its own table of connections, and still needs a few iptables rules.
          zh-CN: |-
            iptables 要逐条匹配，Service 成千上万就慢了。**IPVS** 是内核自带的负载均衡器，用哈希表，再多也只查一次。结果一样，还是改成 Pod 的 IP。

            这个模式下，ClusterIP 会绑在每个节点的虚拟网卡 `kube-ipvs0` 上，内核才会把包交给 IPVS。旧版本能 ping 通，就是这个原因。IPVS 另有自己的连接表，也仍然需要少量 iptables 规则。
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
        short: { en: in turn, zh-CN: 轮询 }
        title: { en: 'With IPVS, the Pods take turns', zh-CN: IPVS 默认轮询 }
        text:
          en: |-
            Two each: that's **round robin**, one of several methods in IPVS. Still, iptables is the default, and IPVS mode is deprecated since Kubernetes 1.35. The successor to both is **nftables**, which looks Services up in a table and picks at random.

            In all three modes, a connection stays with its Pod.
          zh-CN: |-
            每个 Pod 正好两次，这是**轮询**（rr）。不过默认模式仍是 iptables，IPVS 模式从 1.35 起已弃用。接替两者的是 **nftables**，查表匹配，随机选 Pod。

            IPVS 还支持最少连接（lc）、源地址哈希（sh）等算法。不管哪种模式，一条连接都只落在一个 Pod 上。
        view: application
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/^Hostname: \S+\n$/' }
        after: table
recap:
  - lead: { en: 1 swap, zh-CN: 1 次 DNAT }
    text:
      en: The client's node rewrites the ClusterIP to a Pod's address. conntrack undoes that for the reply.
      zh-CN: 客户端所在的节点把 ClusterIP 改成 Pod IP，回包由 conntrack 改回来。
  - lead: { en: 1 Pod, zh-CN: 1 个 Pod }
    text:
      en: The choice is made once for each connection, however many requests it carries.
      zh-CN: 每条连接只选一次 Pod，不管上面跑多少个请求。
  - lead: { en: 3 modes, zh-CN: 3 种模式 }
    text:
      en: iptables walks a list and picks at random. IPVS uses a hash table and takes turns. nftables succeeds both.
      zh-CN: iptables 逐条匹配、随机选；IPVS 查哈希表、默认轮询；nftables 接替两者。
challenges:
  - id: find-the-rule
    title: { en: Find the rule that sent your request to its Pod, zh-CN: 找出把请求转给 Pod 的那条规则 }
    hint:
      en: |-
        `kubectl exec client -- curl -s 10.96.0.80` prints the Pod's address. Look for it in `ssh node-1 iptables-save | grep DNAT`, and narrow that to one line with another `grep`.
      zh-CN: |-
        `kubectl exec client -- curl -s 10.96.0.80` 会显示 Pod 的 IP。到 `ssh node-1 iptables-save | grep DNAT` 的输出里找这个 IP，再加一个 `grep`，筛到只剩一行。
    from: reply
    compare: { en: 'In the lesson, the picture found the rule for you.', zh-CN: 这一课里，规则是图上替你标出来的。 }
    goal:
      - says: { en: The shop answers your request, zh-CN: 小店响应了你的请求 }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/' }
      - says: { en: You print just one of the shop's DNAT rules, zh-CN: 输出里只剩小店的一条 DNAT 规则 }
        when:
          - output: { stdout: '^-A KUBE-SEP.*:80\n$' }
  - id: refused
    title: { en: Make node-1 refuse a call to the shop by itself, zh-CN: 让 node-1 直接拒绝访问小店的请求 }
    hint:
      en: |-
        What does kube-proxy write if there's no Pod to pick? Try `kubectl scale deployment shop --replicas=0`, wait a moment, then `kubectl exec client -- curl -m 2 10.96.0.80`.
      zh-CN: |-
        没有 Pod 可选时，kube-proxy 会写什么规则？先运行 `kubectl scale deployment shop --replicas=0`，稍等一下，再试 `kubectl exec client -- curl -m 2 10.96.0.80`。
    from: reply
    compare: { en: 'In the lesson, the ping got no answer at all.', zh-CN: 这一课里，ping 只能等到超时。 }
    goal:
      - says: { en: A rule rejects the packet at once, zh-CN: 数据包被规则当场拒绝 }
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
    - turn: no-answer
      if: it sends two packets
      outcome: reached
      do:
        - kubectl: exec client -- ping -c 2 -W 1 10.96.0.80
    - turn: no-answer
      if: it pings a Pod
      outcome: open
      do:
        - kubectl: exec client -- ping -c 1 -W 1 $ipOf(shop-)
    - turn: sent
      if: it writes a whole address
      outcome: reached
      do:
        - kubectl: exec client -- curl http://10.96.0.80:80/
    - turn: sent
      if: it calls a Pod
      outcome: open
      do:
        - kubectl: exec client -- curl -s $ipOf(shop-)
