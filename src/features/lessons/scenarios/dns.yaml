# A name becomes a ClusterIP; search domains help and cost; a headless Service names Pods; CoreDNS is gone.
name: dns
title: { en: How does a name find its Service?, zh-CN: Service 的名字是怎么解析的？ }
about:
  en: |-
    Programs don't call `10.96.0.80`. They call `shop`. But a packet needs an address, so something has to look the name up first. That's **DNS**, and the cluster runs its own.
  zh-CN: |-
    程序里不会写死 `10.96.0.80`，写的是 `shop`。可数据包只认 IP，所以得先把名字解析出来。这靠 **DNS**，集群里自带一套。
moment: ndots
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, coreDns: true }
look: [application, nodes]
prepare:
  - kubectl: run client --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep infinity
  - kubectl: create namespace lab
  - kubectl: apply -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 2
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-2 }
              containers: [{ name: shop, image: nginx:1.29 }]
  - kubectl: expose deployment shop --port=80 --cluster-ip=10.96.0.80
  - wait: 1s
  - kubectl: run guest --namespace=lab --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep infinity
  - until:
      - pods: { ready: true, count: 3 }
      - pods: { namespace: lab, ready: true }
  - wait: 3s
chapters:
  - id: resolver
    title: { en: Whom to ask, zh-CN: 该问谁 }
    intro: { en: Read the Pod's DNS settings., zh-CN: 看看 Pod 的 DNS 配置。 }
    do:
      - kubectl: exec client -- cat /etc/resolv.conf
    milestones:
      - id: file
        turn:
          ask:
            en: Print the file `/etc/resolv.conf` of the Pod `client`.
            zh-CN: 打印 Pod `client` 里的文件 `/etc/resolv.conf`。
          form: blank
          gap: cat
          goal:
            - output: { stdout: 'search default\.svc' }
        short: { en: resolv.conf, zh-CN: resolv.conf }
        title: { en: Three lines tell the Pod how to ask, zh-CN: 怎么解析，全看这三行 }
        text:
          en: |-
            The kubelet chose these settings when the Pod started. `nameserver` is whom to ask. `search` lists endings to try on a name: the **search domains**. You'll meet `ndots` in a moment.

            A Pod can change them with `dnsPolicy` and `dnsConfig`.
          zh-CN: |-
            这是 Pod 启动时 kubelet 给的配置。`nameserver` 是 DNS 服务器；`search` 是用来补全名字的后缀，叫**搜索域**。`ndots` 稍后再讲。

            想改这些配置，用 Pod 的 `dnsPolicy` 和 `dnsConfig` 字段。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/nameserver/' }
  - id: by-name
    title: { en: From a name to a Pod, zh-CN: 从名字到 Pod }
    intro: { en: Call the shop by its name., zh-CN: 用名字访问小店。 }
    do:
      - kubectl: exec client -- curl -sI shop
    milestones:
      - id: completed
        turn:
          ask:
            en: From `client`, call the name `shop` with curl.
            zh-CN: 在 `client` 里用 curl 访问名字 `shop`。
          form: goal
          goal:
            - event: { type: dns-response, answer: records }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: the full name, zh-CN: 补全 }
        title: { en: The Pod completes the name, zh-CN: 先把名字补全 }
        text:
          en: |-
            The **resolver**, a library inside the program, adds the first search domain: `shop.default.svc.cluster.local`. Every Service has such a name. `default` is its **namespace**, a kind of folder for objects.

            `svc` stands for Service, and `cluster.local` is the cluster's domain.
          zh-CN: |-
            程序里的**解析库**（resolver）先拼上第一个搜索域，得到 `shop.default.svc.cluster.local`。其中 `default` 是**命名空间**，相当于给对象分组的目录。

            每个 Service 都有这样一个完整域名。`svc` 表示 Service，`cluster.local` 是集群的域名。
        view: packet
        on: { type: hops, flow: dns, direction: request }
        hop: resolve
        after: file
      - id: kube-dns
        short: { en: CoreDNS, zh-CN: CoreDNS }
        title: { en: 'The name server is a Service, too', zh-CN: DNS 服务器也是个 Service }
        text:
          en: |-
            `10.96.0.10` is a ClusterIP, so a rule rewrites it like any other. Behind it run the Pods of **CoreDNS**, the cluster's name server. The Service is called `kube-dns`, after its predecessor.
          zh-CN: |-
            `10.96.0.10` 也是 ClusterIP，照样要做 DNAT。背后的 Pod 运行着集群的 DNS 服务器 **CoreDNS**，只是 Service 沿用了旧名字 `kube-dns`。
        on: { type: hops, flow: dns, direction: request }
        hop: dnat
        after: completed
      - id: answer
        short: { en: the answer, zh-CN: 解析结果 }
        title: { en: CoreDNS answers with the ClusterIP, zh-CN: CoreDNS 返回 ClusterIP }
        text:
          en: |-
            CoreDNS watches all Services through kube-apiserver, so it answers from memory. It names the Service's address and picks no Pod. That's why the answer stays right while Pods come and go.
          zh-CN: |-
            CoreDNS 一直通过 kube-apiserver 监听 Service，查内存就有结果。返回的是 ClusterIP，并不选 Pod，所以 Pod 怎么换，解析结果都不变。
        on: { type: hops, flow: dns, direction: reply }
        hop: deliver
        after: kube-dns
      - id: whole-way
        short: { en: the whole way, zh-CN: 全程 }
        title: { en: Only now does the request set off, zh-CN: 有了 IP，请求才出发 }
        text:
          en: |-
            That's the whole way. DNS turns the name into a ClusterIP. A rule on the client's node turns that into a Pod's address. A route and the tunnel lead to the Pod's node, and bridge and veth to the Pod.
          zh-CN: |-
            整条链路串起来了：DNS 把名字解析成 ClusterIP，本节点的规则再改成 Pod IP，然后查路由、走隧道到对端节点，经网桥和 veth 进入 Pod。
        on: { type: hops, flow: client, direction: request }
        hop: deliver
        after: answer
    questions:
      - id: other-namespace
        after: whole-way
        ask:
          en: The Pod `guest` is in the namespace `lab`. Does `curl shop` work there?
          zh-CN: '`guest` 这个 Pod 在命名空间 `lab` 里，它 `curl shop` 能通吗？'
        options:
          - id: works
            text: { en: 'Yes, names work everywhere', zh-CN: 能，名字全集群通用 }
            right: false
            because: { en: A short name is completed with the caller's namespace., zh-CN: 短名字是按调用方的命名空间补全的。 }
          - id: unknown
            text: { en: 'No, the name isn''t found', zh-CN: 不能，名字解析不了 }
            right: true
            because: { en: A short name is completed with the caller's namespace., zh-CN: 短名字是按调用方的命名空间补全的。 }
          - id: blocked
            text: { en: 'No, namespaces block traffic', zh-CN: 不能，网络是隔离的 }
            right: false
            because: { en: 'Namespaces separate names, not networks.', zh-CN: 命名空间只隔离名字，不隔离网络。 }
  - id: elsewhere
    title: { en: From another namespace, zh-CN: 跨命名空间 }
    intro: { en: The guest tries the short name., zh-CN: 在 `guest` 里用短名字访问。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI shop
    milestones:
      - id: unknown
        short: { en: NXDOMAIN, zh-CN: NXDOMAIN }
        title: { en: There's no shop in this namespace, zh-CN: lab 里没有 shop }
        text:
          en: |-
            The guest's first search domain makes it `shop.lab.svc.cluster.local`. CoreDNS answers **NXDOMAIN**: no such name. That's the first try. The other three names will fail, too, and then curl gives up.
          zh-CN: |-
            `guest` 补全出来的是 `shop.lab.svc.cluster.local`。CoreDNS 返回 **NXDOMAIN**，即域名不存在。这是第一次尝试，后三次也会失败。
        on: { type: hops, flow: dns, direction: reply, name: shop.lab.svc.cluster.local }
        hop: deliver
        after: whole-way
  - id: qualified
    title: { en: Name the namespace, zh-CN: 带上命名空间 }
    intro: { en: Add the shop's namespace., zh-CN: 在名字后面加上小店的命名空间。 }
    do:
      - kubectl: exec guest -n lab -- curl -sI shop.default
    milestones:
      - id: found
        turn:
          ask:
            en: Call the shop from `guest` again, with a dot and its namespace after its name.
            zh-CN: 再从 `guest` 访问小店，这次在名字后面加一个点和它的命名空间。
          form: blank
          gap: shop.default
          goal:
            - event: { type: dns-response, answer: records }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: shop.default, zh-CN: shop.default }
        title: { en: 'With its namespace, the name is found', zh-CN: 带上命名空间就查到了 }
        text:
          en: |-
            The first ending fails again. But the second, `svc.cluster.local`, makes `shop.default` the full name, and the guest gets its page. Across namespaces, write the Service, a dot and its namespace.
          zh-CN: |-
            第一个搜索域还是不对，但拼上第二个 `svc.cluster.local`，正好是完整域名。所以跨命名空间访问，要写成“服务名.命名空间”。
        on: { type: hops, flow: dns, direction: reply, name: shop.default.svc.cluster.local }
        hop: deliver
        after: unknown
    questions:
      - id: how-many
        after: found
        ask:
          en: The client calls `example.com`. How many names does it ask for?
          zh-CN: '`client` 访问 `example.com`，一共要查几个域名？'
        options:
          - id: one
            text: { en: One, zh-CN: 1 个 }
            right: false
            because: { en: The resolver can't tell `example.com` from `shop.default`., zh-CN: 在解析库看来，`example.com` 和 `shop.default` 没有区别。 }
          - id: two
            text: { en: 'Two: inside, then outside', zh-CN: 2 个，先内后外 }
            right: false
            because: { en: Each of the three search domains gets a try., zh-CN: 三个搜索域，每个都要试一遍。 }
          - id: four
            text: { en: Four, zh-CN: 4 个 }
            right: true
            because: { en: The three search domains come first., zh-CN: 要先试完三个搜索域。 }
  - id: outside
    title: { en: A name from outside, zh-CN: 外部域名 }
    intro: { en: Call a site on the internet., zh-CN: 访问一个外部网站。 }
    do:
      - kubectl: exec client -- curl -sI example.com
    milestones:
      - id: ndots
        short: { en: ndots, zh-CN: ndots }
        title: { en: Three wrong questions before the right one, zh-CN: 白查三次，第四次才对 }
        text:
          en: |-
            That's **ndots:5** at work: a name with fewer than five dots gets every search domain first. It makes short names work, and almost every outside name pays for it.

            Most resolvers ask for the IPv6 address, too, which makes eight queries. Search domains of the node would add more.
          zh-CN: |-
            这就是 **ndots:5** 的作用：名字里的点少于 5 个，就先把搜索域挨个试一遍。短名字是方便了，外部域名却几乎都得白查三次。

            多数解析库还会同时查 IPv6 地址（AAAA 记录），加起来就是 8 次。节点自己配了搜索域的话，还会更多。
        on: { type: hops, flow: dns, direction: request, name: example.com }
        hop: resolve
        after: found
      - id: forwarded
        short: { en: forwarded, zh-CN: 上游 }
        title: { en: CoreDNS passes outside names on, zh-CN: 外部域名转给上游 }
        text:
          en: |-
            This name doesn't end in `cluster.local`. So CoreDNS asks the name server that its node uses, and keeps the answer for a short while. Even calls to the internet depend on CoreDNS.

            The picture leaves out that query. The lines `forward` and `cache` in CoreDNS's configuration, the Corefile, set this up.
          zh-CN: |-
            这个域名不归集群管，CoreDNS 就转给节点所用的上游 DNS，再把结果缓存一会儿。可见 Pod 访问外网，也离不开 CoreDNS。

            图上省略了向上游的查询。对应的配置是 Corefile 里的 `forward` 和 `cache`。
        on: { type: hops, flow: dns, direction: reply, name: example.com }
        hop: deliver
        after: ndots
  - id: dot
    title: { en: One more dot, zh-CN: 多写一个点 }
    intro: { en: End the name with a dot., zh-CN: 在域名末尾加一个点。 }
    do:
      - kubectl: exec client -- curl -sI example.com.
    milestones:
      - id: absolute
        short: { en: a final dot, zh-CN: 末尾的点 }
        title: { en: A final dot saves three questions, zh-CN: 末尾加个点，一次查到 }
        text:
          en: |-
            A dot at the end says that the name is complete, so the resolver skips the search domains. If you can't change the name, lower `ndots` in the Pod's `dnsConfig`.
          zh-CN: |-
            末尾的点表示域名已经写全，不用再拼搜索域。不方便改域名的话，也可以在 Pod 的 `dnsConfig` 里把 `ndots` 调小。
        on: { type: hops, flow: dns, direction: request, name: example.com }
        hop: resolve
        after: forwarded
  - id: headless
    title: { en: Without a ClusterIP, zh-CN: 不要 ClusterIP }
    intro: { en: 'Create a Service without an address, and look it up.', zh-CN: 创建一个没有 ClusterIP 的 Service，再解析一下。 }
    do:
      - kubectl: expose deployment shop --name=shops --port=80 --cluster-ip=None
      - wait: 2s
      - kubectl: exec client -- curl -sI shops
    milestones:
      - id: pods
        short: { en: headless, zh-CN: Headless }
        title: { en: A headless Service answers with its Pods, zh-CN: 直接解析出 Pod 的 IP }
        text:
          en: |-
            With `clusterIP: None`, a Service is **headless**. Its name gives the addresses of all ready Pods, and the client chooses. Its connection needs no DNAT. Databases use this, and so do clients that balance their own requests.

            With a StatefulSet, each Pod also gets a name of its own, such as `db-0.db`.
          zh-CN: |-
            写了 `clusterIP: None` 的叫 **Headless Service**（无头服务）。解析结果是所有就绪 Pod 的 IP，连哪个由客户端决定，不做 DNAT。数据库集群常这样用。

            配合 StatefulSet，每个 Pod 还有自己固定的域名，比如 `db-0.db`。gRPC 的客户端负载均衡也常用 Headless Service。
        proof: { kind: none }
        on: { type: hops, flow: dns, direction: reply, name: shops.default.svc.cluster.local }
        hop: deliver
        after: absolute
  - id: no-dns
    title: { en: Without CoreDNS, zh-CN: 停掉 CoreDNS }
    intro: { en: Scale CoreDNS to zero and call the shop., zh-CN: 把 CoreDNS 缩到 0 个副本，再访问小店。 }
    button: { en: Stop CoreDNS, zh-CN: 停掉 CoreDNS }
    do:
      - kubectl: scale deployment coredns -n kube-system --replicas=0
      - until:
          - pods: { namespace: kube-system, prefix: coredns-, count: 0 }
      - wait: 2s
      - kubectl: exec client -- curl -sSI -m 3 shop
    milestones:
      - id: gone
        short: { en: no names, zh-CN: 解析失败 }
        title: { en: 'The shop is fine, but its name is gone', zh-CN: 小店正常，名字却解析不了 }
        text:
          en: |-
            `kube-dns` has no Pod left, so the question ends on node-1. It looks as if the whole network were down, but only names are. When a call fails, try the address. If that works, it's DNS.
          zh-CN: |-
            `kube-dns` 后面没有 Pod，查询在 node-1 就被拒绝了。看着像整个网络都断了，其实只是解析不了。排查时换成 IP 试试，IP 能通，问题就在 DNS。
        on: { type: hops, flow: dns, direction: request }
        hop: no-endpoints
        after: pods
recap:
  - lead: { en: 3 steps, zh-CN: 3 步 }
    text:
      en: CoreDNS turns a name into a ClusterIP, a rule turns that into a Pod's address, and the Pod network delivers.
      zh-CN: CoreDNS 把名字解析成 ClusterIP，规则再改成 Pod IP，最后由 Pod 网络送达。
  - lead: { en: 1 namespace, zh-CN: 短名字 }
    text:
      en: A short name works in its own namespace. From any other, write `shop.default`.
      zh-CN: 短名字只在本命名空间里有效，跨命名空间要写 `shop.default`。
  - lead: { en: 4 questions, zh-CN: 4 次查询 }
    text:
      en: With `ndots:5`, an outside name tries three search domains first. A final dot skips them.
      zh-CN: 因为 `ndots:5`，外部域名要先试三个搜索域。末尾加个点就能跳过。
experiment:
  question: { en: How many queries does a name cost?, zh-CN: 解析一个名字要查几次？ }
  story:
    en: A Pod calls `shop.lab`, a Service in another namespace, and then `example.com`. Both names have one dot, and it asks only for IPv4. Can you find both with three queries?
    zh-CN: 一个 Pod 先访问另一个命名空间里的 Service `shop.lab`，再访问 `example.com`。两个名字都只有 1 个点，都只查 IPv4。能不能一共只查 3 次？
  lesson:
    en: '`ndots` only decides what’s tried first, so helping one kind of name slows the other. A final dot says that a name is complete, and skips the search.'
    zh-CN: '`ndots` 只决定先试哪一种，帮了集群外的名字，就拖慢集群里的。末尾加一个点，表示名字已经完整，就不用再逐个去试。'
  reached: { en: 'The search list finds the Service, and the outside name skips it.', zh-CN: Service 靠搜索域找到，集群外的名字一次就查到。 }
  knobs:
    - { name: ndots, file: client.yaml, field: 'spec.dnsConfig.options[ndots].value', values: ['1', '2', '5'], start: '5', help: { en: 'With fewer dots, the search list comes first', zh-CN: '名字里的点少于这个数，就先试搜索域' } }
    - { name: finalDot, values: [off, on] }
  yaml: |
    options:
      ndots:
    finalDot:
      curl -4 example.com # off
      curl -4 example.com. # on
  topology: { etcd: 1, nodes: 1, proxyMode: iptables, coreDns: true }
  prepare:
    - kubectl: create namespace lab
    - kubectl: create deployment shop --namespace=lab --image=nginx:1.29
    - kubectl: expose deployment shop --namespace=lab --port=80
    - kubectl: apply -f client.yaml
      files:
        client.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: client }
          spec:
            dnsConfig: { options: [{ name: ndots, value: '5' }] }
            containers: [{ name: client, image: nginx:1.29 }]
    - until: [{ pods: { ready: true } }, { pods: { namespace: lab, ready: true } }]
    - wait: 3s
  do:
    - wait: 1.4s
    - { mark: { en: shop.lab, zh-CN: shop.lab }, as: inside }
    - kubectl: exec client -- curl -4sI shop.lab
    - wait: 3s
    - { mark: { en: example.com, zh-CN: example.com }, as: outside }
    - { when: { finalDot: off }, do: [{ kubectl: exec client -- curl -4sI example.com }] }
    - { when: { finalDot: on }, do: [{ kubectl: exec client -- curl -4sI example.com. }] }
    - wait: 1.6s
  requests:
    title: { en: Queries, zh-CN: 查询 }
    ok: { type: hops, flow: dns, direction: reply, pod: default/client }
    lost: { type: hops, flow: dns, direction: reply, pod: default/client, answer: NXDOMAIN }
  lanes:
    - name: { en: As written, zh-CN: 原样查询 }
      dots:
        - { on: { type: hops, flow: dns, direction: reply, pod: default/client, name: shop.lab }, bad: true }
        - { on: { type: hops, flow: dns, direction: reply, pod: default/client, name: example.com } }
    - name: { en: + default.svc…, zh-CN: + default.svc… }
      dots: [{ on: { type: hops, flow: dns, direction: reply, pod: default/client, name: '/\.default\.svc\./' }, bad: true }]
    - name: { en: + svc…, zh-CN: + svc… }
      dots:
        - { on: { type: hops, flow: dns, direction: reply, pod: default/client, name: shop.lab.svc.cluster.local } }
        - { on: { type: hops, flow: dns, direction: reply, pod: default/client, name: example.com.svc.cluster.local }, bad: true }
    - name: { en: + cluster.local, zh-CN: + cluster.local }
      dots: [{ on: { type: hops, flow: dns, direction: reply, pod: default/client, name: example.com.cluster.local }, bad: true }]
  rows: 4
  measures:
    queries:
      count: requests
      atMost: 3
      unit: { en: queries, zh-CN: 次查询 }
      missed: { en: '{wasted} of them ask for a name that doesn’t exist.', zh-CN: '其中 {wasted} 次，查的名字根本不存在。' }
    inside: { count: requests, from: inside, to: outside, unit: { en: for shop.lab, zh-CN: 次查 shop.lab } }
    outside: { count: requests, from: outside, unit: { en: for example.com, zh-CN: 次查 example.com } }
    wasted: { count: lost }
  tour:
    - set: { ndots: '5', finalDot: off }
      say: { en: 'This is the default: an outside name goes through the whole search list first.', zh-CN: 这是默认值。集群外的名字，也要先把搜索域试一遍。 }
    - set: { ndots: '1', finalDot: off }
      say: { en: 'Now the outside name is quick, and the Service takes one query more.', zh-CN: 现在集群外的名字快了，Service 却要多查一次。 }
    - set: { ndots: '5', finalDot: on }
challenges:
  - id: without-names
    title: { en: CoreDNS is gone. Reach the shop all the same, zh-CN: CoreDNS 停了，照样访问小店 }
    hint:
      en: |-
        kubectl doesn't need CoreDNS. `kubectl get service shop` shows what to write instead of the name in `kubectl exec client -- curl -I shop`.
      zh-CN: |-
        kubectl 用不着 CoreDNS。先用 `kubectl get service shop` 查一下，再换掉 `kubectl exec client -- curl -I shop` 里的名字。
    from: gone
    compare: { en: 'In the lesson, curl couldn''t resolve the name.', zh-CN: 这一课里，curl 解析不了名字。 }
    goal:
      - says: { en: The shop answers, zh-CN: 小店有了响应 }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/' }
    broken: { en: CoreDNS is back, zh-CN: CoreDNS 又启动了 }
    keep:
      - pods: { namespace: kube-system, prefix: coredns-, count: 0 }
  - id: alias
    title: { en: 'Make the short name work for the guest, too', zh-CN: 让 guest 也能用短名字访问小店 }
    hint:
      en: |-
        A Service of type ExternalName is an alias in DNS: `kubectl create service externalname shop -n lab --external-name=shop.default.svc.cluster.local`. Then try `kubectl exec guest -n lab -- curl -I shop`.
      zh-CN: |-
        ExternalName 类型的 Service 就是一条 DNS 别名：`kubectl create service externalname shop -n lab --external-name=shop.default.svc.cluster.local`。建好再试 `kubectl exec guest -n lab -- curl -I shop`。
    from: found
    compare: { en: 'In the lesson, the guest had to name the namespace.', zh-CN: 这一课里，名字后面得带上命名空间。 }
    goal:
      - says: { en: The guest gets a page from http://shop, zh-CN: guest 打开了 http://shop }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/', asker: lab/guest, summary: '/\/shop\/ /' }
tests:
  tries:
    - that: helping the outside name slows the Service
      set: { ndots: '1', finalDot: off }
      measures: { inside: [3, 3], outside: [1, 1] }
    - that: a final dot helps without harm
      set: { ndots: '5', finalDot: on }
      goal: true
      measures: { inside: [2, 2], outside: [1, 1] }
  solutions:
    without-names:
      - kubectl: exec client -- curl -I 10.96.0.80
    alias:
      - kubectl: create service externalname shop -n lab --external-name=shop.default.svc.cluster.local
      - kubectl: exec guest -n lab -- curl -I shop
  attempts:
    - challenge: alias
      if: the guest names the namespace
      outcome: open
      do:
        - kubectl: exec guest -n lab -- curl -I shop.default
    - turn: file
      if: it uses grep
      outcome: reached
      do:
        - kubectl: exec client -- grep search /etc/resolv.conf
    - turn: file
      if: it asks another Pod
      outcome: open
      do:
        - kubectl: exec guest -n lab -- cat /etc/resolv.conf
    - turn: completed
      if: it fetches the whole page
      outcome: reached
      do:
        - kubectl: exec client -- curl http://shop
    - turn: completed
      if: it calls the address
      outcome: open
      do:
        - kubectl: exec client -- curl -sI 10.96.0.80
    - turn: found
      if: it writes the full name
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- curl -sI shop.default.svc.cluster.local
    - turn: found
      if: it names its own namespace
      outcome: open
      do:
        - kubectl: exec guest -n lab -- curl -sI shop.lab
