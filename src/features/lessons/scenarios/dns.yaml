# Covers Service name resolution, search domains and their cost, headless Services, and a CoreDNS outage.
formatVersion: 1
name: dns
title: { en: 'DNS: how is a Service name resolved?', zh-CN: DNS：Service 域名如何解析？ }
about:
  en: |-
    Apps usually connect to a name like [[`shop`]] instead of hard-coding [[`10.96.0.80`]]. But data travels in packets, which need an IP address, so the name has to be resolved first. That’s the job of **DNS**, and the cluster runs its own DNS server.
  zh-CN: |-
    程序通常不会写死 [[`10.96.0.80`]]，而是使用 [[`shop`]] 这样的域名。但网络按 IP 地址传送数据包，所以得先通过 **DNS** 解析域名。为此，集群运行着自己的 DNS 服务器。
moment: ndots
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, coreDns: true }
look: [application, nodes]
reserve:
  outputLines: 4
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
    title: { en: The Pod’s DNS settings, zh-CN: Pod 的 DNS 配置 }
    intro: { en: Read the Pod’s DNS settings., zh-CN: 看看 Pod 的 DNS 配置。 }
    do:
      - kubectl: exec client -- cat /etc/resolv.conf
    milestones:
      - id: file
        handsOn:
          ask:
            en: Print the file `/etc/resolv.conf` in the Pod `client`.
            zh-CN: 查看 Pod `client` 里的文件 `/etc/resolv.conf`。
          form: blank
          gap: cat
          goal:
            - output: { stdout: 'search default\.svc' }
        short: { en: resolv.conf, zh-CN: resolv.conf }
        title: { en: resolv.conf configures name resolution, zh-CN: resolv.conf 决定如何解析域名 }
        text:
          en: |-
            The kubelet supplied these settings when the Pod started. `nameserver` is the DNS server to query. `search` lists the **search domains**, which are suffixes used to complete a name. We’ll get to `ndots` shortly.

            You can change these settings with the Pod’s `dnsPolicy` and `dnsConfig` fields.
          zh-CN: |-
            这是 Pod 启动时 kubelet 提供的配置。`nameserver` 是 DNS 服务器；`search` 是用来补全域名的后缀，叫**搜索域**。`ndots` 稍后再讲。

            要修改这些配置，可以用 Pod 的 `dnsPolicy` 和 `dnsConfig` 字段。
        look: [nodes]
        subject: [pod/client]
        proof: { kind: output }
        on: { type: output, stdout: '/nameserver/' }
  - id: by-name
    title: { en: From a name to a Pod, zh-CN: 从域名到 Pod }
    intro: { en: Connect to the shop by name., zh-CN: 用域名访问小店。 }
    do:
      - kubectl: exec client -- curl -sI shop
    milestones:
      - id: completed
        handsOn:
          ask:
            en: From `client`, send a request to the name `shop` with curl.
            zh-CN: 在 `client` 里用 curl 访问域名 `shop`。
          form: goal
          goal:
            - event: { type: dns-response, answer: records }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: full name, zh-CN: 补全 }
        title: { en: The resolver appends a search domain, zh-CN: 解析库用搜索域补全域名 }
        text:
          en: |-
            The **resolver**, a library that the app uses, appends the first search domain to get [[`shop.default.svc.cluster.local`]]. Every Service has a fully qualified name like this. `default` is the client’s **namespace**, which also contains the shop’s Service.

            `svc` stands for Service, and `cluster.local` is the cluster’s domain.
          zh-CN: |-
            程序里的**解析库**（resolver）先给 [[`shop`]] 拼上第一个搜索域，得到 [[`shop.default.svc.cluster.local`]]。其中 `default` 是 [[`client`]] 所在的**命名空间**，小店的 Service 恰好也在这里。

            每个 Service 都有这样一个完整域名。`svc` 表示 Service，`cluster.local` 是集群的域名。
        view: packet
        on: { type: hops, flow: dns, direction: request }
        hop: resolve
        after: file
      - id: kube-dns
        short: { en: CoreDNS, zh-CN: CoreDNS }
        title: { en: 'The DNS server is behind a Service, too', zh-CN: DNS 服务器也通过 Service 访问 }
        text:
          en: |-
            The nameserver address, [[`10.96.0.10`]], is the ClusterIP of the [[Service]] [[`kube-dns`]], whose Pods run [[**CoreDNS**]], the cluster’s DNS server. [[kube-proxy]]’s rules forward the query by rewriting its destination to a Pod IP. This is called [[**DNAT**]], or destination network address translation.

            The Service is named after CoreDNS’s predecessor. The lesson on the ClusterIP explains the rules in detail.
          zh-CN: |-
            [[`10.96.0.10`]] 是 [[Service]] [[`kube-dns`]] 的 ClusterIP，后端是 DNS 服务器 [[**CoreDNS**]]。转发规则把查询的目的地址改成 Pod IP，这叫 [[**DNAT**]]（目的地址转换）。

            这个 Service 沿用了 CoreDNS 前身的名称。转发规则由 kube-proxy 写入，详见 ClusterIP 一课。
        on: { type: hops, flow: dns, direction: request }
        hop: dnat
        after: completed
      - id: answer
        short: { en: response, zh-CN: 解析结果 }
        title: { en: CoreDNS returns the ClusterIP, zh-CN: CoreDNS 返回 ClusterIP }
        text:
          en: |-
            CoreDNS watches Services through kube-apiserver, so it can respond from memory. It returns the ClusterIP rather than a Pod IP, which is why the result stays valid as Pods are replaced.
          zh-CN: |-
            CoreDNS 通过 kube-apiserver 监听 Service，所以能直接从内存返回结果。因为返回的是 ClusterIP 而不是 Pod IP，所以即使 Pod 重建，解析结果也不变。
        on: { type: hops, flow: dns, direction: reply }
        hop: deliver
        after: kube-dns
      - id: whole-way
        short: { en: full path, zh-CN: 全程 }
        title: { en: 'With the name resolved, curl connects', zh-CN: 解析出 IP 后，才发起连接 }
        text:
          en: |-
            DNS resolves the name to a ClusterIP, and DNAT on the client’s node rewrites that to a Pod IP. The Pod network then delivers the packet. The lesson on CNI explains the network devices along the way.

            In short, a veth pair is a Pod’s virtual network cable, the bridge `cni0` connects the Pods on a node, and `flannel.1` is one end of a tunnel between nodes.
          zh-CN: |-
            DNS 把域名解析成 ClusterIP，客户端所在的节点再把目的地址改成 Pod IP，最后由 Pod 网络送达数据包。沿途的网络设备详见 CNI 一课。

            简单来说，veth pair 是 Pod 的虚拟网线，网桥 `cni0` 连接同一节点上的 Pod，`flannel.1` 则是节点间隧道的出入口。
        on: { type: hops, flow: client, direction: request }
        hop: deliver
        after: answer
    questions:
      - id: other-namespace
        after: whole-way
        premise:
          en: The Service `shop` exists only in the namespace `default`.
          zh-CN: 只有命名空间 `default` 里有 Service `shop`。
        ask:
          en: Does `curl shop` work from the Pod `guest` in the namespace `lab`?
          zh-CN: 在命名空间 `lab` 的 Pod `guest` 里执行 `curl shop`，能通吗？
        options:
          - id: works
            text: { en: 'Yes, names work everywhere', zh-CN: 能，域名全集群通用 }
            right: false
            because: { en: A short name is resolved in the client’s namespace., zh-CN: 短域名是按客户端所在的命名空间补全的。 }
          - id: unknown
            text: { en: "No, the name doesn’t resolve", zh-CN: 不能，域名解析不了 }
            right: true
            because: { en: A short name is resolved in the client’s namespace., zh-CN: 短域名是按客户端所在的命名空间补全的。 }
          - id: blocked
            text: { en: 'No, namespaces block traffic', zh-CN: 不能，网络是隔离的 }
            right: false
            because: { en: 'Namespaces scope names but don’t isolate traffic.', zh-CN: 命名空间只划分名称的作用域，不隔离网络。 }
  - id: elsewhere
    title: { en: From another namespace, zh-CN: 跨命名空间 }
    intro: { en: Try the short name from `guest`., zh-CN: 在 `guest` 里用短域名访问。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI shop
    milestones:
      - id: unknown
        short: { en: NXDOMAIN, zh-CN: NXDOMAIN }
        title: { en: The short name doesn’t resolve in lab, zh-CN: 短域名在 lab 里无法解析 }
        text:
          en: |-
            In [[`guest`]], the first search domain expands the name to [[`shop.lab.svc.cluster.local`]]. CoreDNS returns [[**NXDOMAIN**]], meaning that the name doesn’t exist. The resolver’s other three attempts will also fail, so curl will report an error.
          zh-CN: |-
            [[`guest`]] 补全出来的是 [[`shop.lab.svc.cluster.local`]]。CoreDNS 返回 [[**NXDOMAIN**]]，即域名不存在。解析库还会尝试另外两个搜索域和 [[`shop`]] 本身，但都查不到，所以 curl 会报错。
        on: { type: hops, flow: dns, direction: reply, name: shop.lab.svc.cluster.local }
        proof: { kind: output }
        hop: deliver
        after: whole-way
  - id: qualified
    title: { en: Add the namespace, zh-CN: 带上命名空间 }
    intro: { en: Add the shop’s namespace., zh-CN: 在域名后面加上小店的命名空间。 }
    do:
      - kubectl: exec guest -n lab -- curl -sI shop.default
    milestones:
      - id: found
        handsOn:
          ask:
            en: Connect to the shop from `guest` again, this time adding a dot and the shop’s namespace to the name.
            zh-CN: 再从 `guest` 访问小店，这次在域名后面加一个点和小店的命名空间。
          form: blank
          gap: shop.default
          goal:
            - event: { type: dns-response, answer: records }
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: shop.default, zh-CN: shop.default }
        title: { en: 'With the namespace, the name resolves', zh-CN: 带上命名空间就查到了 }
        text:
          en: |-
            The first lookup fails again, but the second search domain, `svc.cluster.local`, expands [[`shop.default`]] to the fully qualified name. To reach a Service in another namespace, use the form `service.namespace`.
          zh-CN: |-
            用第一个搜索域查询仍然失败，但 [[`shop.default`]] 加上第二个搜索域 `svc.cluster.local`，正好是完整域名。所以跨命名空间访问，要写成“Service 名称.命名空间”。
        on: { type: hops, flow: dns, direction: reply, name: shop.default.svc.cluster.local }
        hop: deliver
        after: unknown
    questions:
      - id: how-many
        after: found
        premise:
          en: A Pod has the default three search domains.
          zh-CN: Pod 使用默认的 DNS 配置，有三个搜索域。
        ask:
          en: It connects to `example.com`. How many names does it look up?
          zh-CN: 访问 `example.com` 时，一共要查询几个域名？
        options:
          - id: one
            text: { en: One, zh-CN: 1 个 }
            right: false
            because: { en: The resolver treats `example.com` just like `shop.default`., zh-CN: 和 `shop.default` 一样，`example.com` 只有一个点，所以要先试搜索域。 }
          - id: two
            text: { en: 'Two: internal, then external', zh-CN: 2 个，先内后外 }
            right: false
            because: { en: The resolver tries each of the three search domains., zh-CN: 三个搜索域，每个都要试一遍。 }
          - id: four
            text: { en: Four, zh-CN: 4 个 }
            right: true
            because: { en: The resolver tries the three search domains before the name itself., zh-CN: 要先试完三个搜索域，才查询域名本身。 }
  - id: outside
    title: { en: External names, zh-CN: 外部域名 }
    intro: { en: Connect to a site on the internet., zh-CN: 访问一个外部网站。 }
    do:
      - kubectl: exec client -- curl -sI example.com
    milestones:
      - id: ndots
        short: { en: ndots, zh-CN: ndots }
        title: { en: ndots:5 causes three extra lookups, zh-CN: ndots:5 导致多查三次 }
        text:
          en: |-
            With [[**ndots:5**]], the resolver tries the search domains first for any name with fewer than five dots. That suits short [[Service]] names, but adds three failed lookups for most external names.

            Most resolvers also query for the IPv6 address (the AAAA record), for a total of eight queries. Search domains inherited from the node add even more.
          zh-CN: |-
            这就是 [[**ndots:5**]] 的作用：域名里的点少于 5 个，解析库就先依次尝试各个搜索域。这样短域名用起来很方便，但解析多数外部域名时会多出三次失败的查询。

            多数解析库还会同时查 IPv6 地址（AAAA 记录），加起来就是 8 次查询。如果节点也配置了搜索域，查询次数还会更多。
        on: { type: hops, flow: dns, direction: request, name: example.com }
        hop: resolve
        after: found
      - id: forwarded
        short: { en: forwarded, zh-CN: 上游 }
        title: { en: CoreDNS forwards external names upstream, zh-CN: 外部域名转给上游 }
        text:
          en: |-
            This name doesn’t end in `cluster.local`, so CoreDNS forwards the query to the DNS server that its node uses (the upstream) and briefly caches the response. Even external lookups depend on CoreDNS.

            The diagram omits the upstream query. The `forward` and `cache` plugins, configured in CoreDNS’s Corefile, handle forwarding and caching.
          zh-CN: |-
            这个域名不以 `cluster.local` 结尾，所以 CoreDNS 把查询转发给节点所用的上游 DNS，并短暂缓存结果。可见 Pod 通过域名访问外网，也离不开 CoreDNS。

            图上省略了向上游的查询。转发和缓存分别由 Corefile 里的 `forward` 和 `cache` 配置。
        on: { type: hops, flow: dns, direction: reply, name: example.com }
        hop: deliver
        after: ndots
  - id: dot
    title: { en: A trailing dot, zh-CN: 末尾的点 }
    intro: { en: End the name with a dot., zh-CN: 在域名末尾加一个点。 }
    do:
      - kubectl: exec client -- curl -sI example.com.
    milestones:
      - id: absolute
        short: { en: trailing dot, zh-CN: 末尾的点 }
        title: { en: A trailing dot saves three lookups, zh-CN: 末尾加个点，一次查到 }
        text:
          en: |-
            A trailing dot marks the name as fully qualified, so the resolver skips the search domains. If you can’t change the name, lower [[`ndots`]] in the Pod’s `dnsConfig`.

            Be careful with Alpine-based images. Their resolver (musl) never tries the search domains for a name with at least `ndots` dots, so `shop.default` doesn’t resolve with `ndots:1`.
          zh-CN: |-
            末尾的点表示域名已经写全，不用再拼搜索域。不方便改域名的话，也可以在 Pod 的 `dnsConfig` 里把 [[`ndots`]] 调小。

            注意，Alpine 镜像的解析库（musl）有所不同：域名中点的个数达到 `ndots`，就只查域名本身。因此设置 `ndots:1` 后，`shop.default` 将无法解析。
        on: { type: hops, flow: dns, direction: request, name: example.com }
        hop: resolve
        after: forwarded
  - id: headless
    title: { en: Headless Services, zh-CN: Headless Service }
    intro: { en: 'Create a Service without a ClusterIP, and look it up.', zh-CN: 创建一个没有 ClusterIP 的 Service，再解析它的域名。 }
    do:
      - kubectl: expose deployment shop --name=shops --port=80 --cluster-ip=None
      - wait: 2s
      - kubectl: exec client -- curl -sI shops
    milestones:
      - id: pods
        handsOn:
          ask:
            en: Expose the Deployment `shop` on port 80 as the Service `shops`, with its ClusterIP set to `None`.
            zh-CN: 为 Deployment `shop` 创建 Service `shops`，端口为 80，ClusterIP 设为 `None`。
          form: blank
          gap: None
          goal:
            - object:
                key: services/default/shops
                fields:
                  spec.clusterIP: None
                  spec.selector.app: shop
                  spec.ports[0].port: '80'
        short: { en: headless, zh-CN: Headless }
        title: { en: A headless Service resolves to Pod IPs, zh-CN: Headless Service 解析为 Pod IP }
        text:
          en: |-
            A Service with `clusterIP: None` is **headless**. Its name resolves to the IP addresses of its ready Pods, and the client connects to one directly, without DNAT. This is useful for databases and client-side load balancing.

            With a StatefulSet, each Pod also gets its own DNS name, such as `db-0.db`.
          zh-CN: |-
            设置了 `clusterIP: None` 的 Service 叫 **Headless Service**（无头服务）。解析结果是所有就绪 Pod 的 IP，客户端直连其中一个，不做 DNAT。这适合连接特定的数据库实例，或由客户端自行做负载均衡。

            配合 StatefulSet，每个 Pod 还有自己固定的域名，比如 `db-0.db`。
        proof: { kind: none }
        on: { type: hops, flow: dns, direction: reply, name: shops.default.svc.cluster.local }
        hop: deliver
        after: absolute
  - id: no-dns
    title: { en: Without CoreDNS, zh-CN: 停掉 CoreDNS }
    intro: { en: Scale CoreDNS to zero and connect to the shop., zh-CN: 把 CoreDNS 缩容到 0 个副本，再访问小店。 }
    button: { en: Stop CoreDNS, zh-CN: 停掉 CoreDNS }
    do:
      - kubectl: scale deployment coredns -n kube-system --replicas=0
      - until:
          - pods: { namespace: kube-system, prefix: coredns-, count: 0 }
      - wait: 2s
      - kubectl: exec client -- curl -sSI -m 3 shop
    milestones:
      - id: gone
        short: { en: DNS down, zh-CN: 解析失败 }
        title: { en: "The shop is healthy, but its name doesn’t resolve", zh-CN: 小店正常，域名却解析不了 }
        text:
          en: |-
            [[`kube-dns`]] has no endpoints, so [[node-1]] rejects the query. It looks like a network outage, but only name resolution is broken. When a connection by name fails, try the IP address. If that works, suspect DNS.
          zh-CN: |-
            [[`kube-dns`]] 后面已没有可用的 Pod（端点），所以查询在 [[node-1]] 上就被拒绝了。看着像整个网络都断了，其实只是域名无法解析。排查时可以改用 IP 访问，如果能通，问题多半在 DNS。
        on: { type: hops, flow: dns, direction: request }
        hop: no-endpoints
        after: pods
recap:
  - lead: { en: 3 steps, zh-CN: 3 步 }
    text:
      en: CoreDNS resolves the name to a ClusterIP, DNAT rewrites that to a Pod IP, and the Pod network delivers the packet.
      zh-CN: CoreDNS 把域名解析成 ClusterIP，DNAT 再将其改写为 Pod IP，最后由 Pod 网络送达数据包。
  - lead: { en: Short names, zh-CN: 短域名 }
    text:
      en: A short name works for clients in the Service’s namespace. From other namespaces, use `shop.default`.
      zh-CN: 短域名默认只在 Service 所在的命名空间里有效，跨命名空间要写 `shop.default`。
  - lead: { en: 4 lookups, zh-CN: 4 次查询 }
    text:
      en: With `ndots:5`, most external names are tried with three search domains first. A trailing dot avoids those lookups.
      zh-CN: 在 `ndots:5` 下，解析多数外部域名要先试三个搜索域。在域名末尾加个点就能跳过搜索域。
experiment:
  question: { en: How many queries does it take to resolve a name?, zh-CN: 解析一个域名要查几次？ }
  description:
    en: A Pod connects to `shop.lab`, a Service in another namespace, and then to `example.com`. Both names have one dot. The resolver looks up only IPv4 addresses and falls back to the search domains. Can you resolve both in three queries?
    zh-CN: 一个 Pod 先访问另一个命名空间里的 Service `shop.lab`，再访问 `example.com`。两个域名都只有 1 个点，Pod 只查 IPv4 地址，原样查不到时，解析库会再试搜索域。能不能一共只查 3 次？
  lesson:
    en: Here, lowering `ndots` to 1 saves three queries for `example.com` but adds one for `shop.lab`. A trailing dot marks a name as fully qualified and skips the search domains.
    zh-CN: 在这里，`ndots` 决定查询顺序：把它调到 1，外部域名少查三次，`shop.lab` 却要多查一次。末尾加一个点表示域名已经完整，可以跳过搜索域。
  reached: { en: 'The Service resolves through a search domain, and the external name takes one query.', zh-CN: Service 的域名通过搜索域解析成功，外部域名只需查询一次。 }
  parameters:
    - { name: ndots, file: client.yaml, field: 'spec.dnsConfig.options[ndots].value', values: ['1', '2', '5'], start: '5', help: { en: 'Names with fewer dots than this are tried with the search domains first', zh-CN: 域名里的点少于这个数，就先试搜索域 } }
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
      missed: { en: '{wasted} of them are for names that don’t exist.', zh-CN: '其中 {wasted} 次查询的域名根本不存在。' }
    inside: { count: requests, from: inside, to: outside, unit: { en: for shop.lab, zh-CN: 次（shop.lab） } }
    outside: { count: requests, from: outside, unit: { en: for example.com, zh-CN: 次（example.com） } }
    wasted: { count: lost }
  tour:
    - set: { ndots: '5', finalDot: off }
      say: { en: 'By default, the external name is tried with every search domain first.', zh-CN: 默认配置下，外部域名也要先把搜索域试一遍。 }
    - set: { ndots: '1', finalDot: off }
      say: { en: 'Now the external name resolves right away, but the Service takes an extra query.', zh-CN: 现在外部域名解析快了，Service 的域名却要多查一次。 }
    - set: { ndots: '5', finalDot: on }
challenges:
  - id: without-names
    title: { en: Reach the shop while CoreDNS is down, zh-CN: 在 CoreDNS 停止时访问小店 }
    hint:
      en: |-
        What would CoreDNS have returned for `shop`? kubectl doesn’t need CoreDNS, so you can look it up with `kubectl get service shop`.

        Use the ClusterIP instead of the name: `kubectl exec client -- curl -I 10.96.0.80`
      zh-CN: |-
        CoreDNS 本来会把 `shop` 解析成什么？kubectl 不依赖 CoreDNS，可以用 `kubectl get service shop` 查看。

        用 ClusterIP 代替域名：`kubectl exec client -- curl -I 10.96.0.80`
    from: gone
    compare:
      en: |-
        From the Pod `client`, get a response from the shop with curl. CoreDNS must stay at zero replicas.
      zh-CN: |-
        在 Pod `client` 里用 curl 访问小店并得到响应。CoreDNS 必须保持 0 个副本。
    solved:
      en: |-
        CoreDNS resolves names but doesn’t carry your requests. Once a client has the IP address, the forwarding rules and the Pod network work without DNS.
      zh-CN: |-
        CoreDNS 只负责解析域名，不转发应用的请求。转发规则和 Pod 网络都不依赖 DNS，所以客户端只要知道 IP 就能访问。
    goal:
      - says: { en: The shop responds, zh-CN: 小店有了响应 }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/' }
    broken: { en: CoreDNS is back, zh-CN: CoreDNS 又启动了 }
    keep:
      - pods: { namespace: kube-system, prefix: coredns-, count: 0 }
  - id: alias
    title: { en: 'Make the short name work from guest, too', zh-CN: 让 guest 也能用短域名访问小店 }
    hint:
      en: |-
        Look at the first search domain in `kubectl exec guest -n lab -- cat /etc/resolv.conf`. Which Service would have to exist for `shop` to resolve?

        You need a Service named `shop` in `lab`. A selector can’t match Pods in another namespace, but a Service of type ExternalName is an alias for any DNS name.

        Run `kubectl create service externalname shop -n lab --external-name=shop.default.svc.cluster.local`. Then try `kubectl exec guest -n lab -- curl -I shop`.
      zh-CN: |-
        用 `kubectl exec guest -n lab -- cat /etc/resolv.conf` 查看第一个搜索域。要让 `shop` 解析成功，还缺哪个 Service？

        `lab` 里需要一个名为 `shop` 的 Service。标签选择器不能跨命名空间匹配 Pod，但 ExternalName 类型的 Service 可以作为任意域名的别名（CNAME 记录）。

        运行 `kubectl create service externalname shop -n lab --external-name=shop.default.svc.cluster.local`，再试 `kubectl exec guest -n lab -- curl -I shop`。
    from: found
    compare:
      en: |-
        Make `curl shop` in the Pod `guest` (namespace `lab`) reach the existing shop in `default`, then run it. `kubectl create service --help` lists the types of Service that you can create.
      zh-CN: |-
        让命名空间 `lab` 里的 Pod `guest` 能用 `curl shop` 访问 `default` 里现有的小店，并执行一次。`kubectl create service --help` 会列出可以创建的 Service 类型。
    solved:
      en: |-
        Namespaces scope names but don’t block traffic, so only name resolution had to change. An ExternalName Service is the usual way: it makes `shop.lab.svc.cluster.local` an alias for the shop’s fully qualified name.
      zh-CN: |-
        命名空间只划分名称的作用域，不隔离网络，所以只需解决域名解析。常见的做法是用 ExternalName 类型的 Service，把 `shop.lab.svc.cluster.local` 设为小店完整域名的别名。
    goal:
      - says: { en: guest gets a response from http://shop, zh-CN: guest 成功访问 http://shop }
        when:
          - event: { type: packet, step: answered, pod: '/^default\/shop-/', sender: lab/guest, summary: '/\/shop\/ /' }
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
    - handsOn: file
      if: it uses grep
      outcome: reached
      do:
        - kubectl: exec client -- grep search /etc/resolv.conf
    - handsOn: file
      if: it asks another Pod
      outcome: open
      do:
        - kubectl: exec guest -n lab -- cat /etc/resolv.conf
    - handsOn: completed
      if: it fetches the whole page
      outcome: reached
      do:
        - kubectl: exec client -- curl http://shop
    - handsOn: completed
      if: it calls the address
      outcome: open
      do:
        - kubectl: exec client -- curl -sI 10.96.0.80
    - handsOn: found
      if: it writes the full name
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- curl -sI shop.default.svc.cluster.local
    - handsOn: found
      if: it names its own namespace
      outcome: open
      do:
        - kubectl: exec guest -n lab -- curl -sI shop.lab
    - handsOn: pods
      if: it uses short names
      outcome: reached
      do:
        - kubectl: expose deploy/shop --name shops --port 80 --cluster-ip None
    - handsOn: pods
      if: the Service has a ClusterIP
      outcome: open
      do:
        - kubectl: expose deployment shop --name=shops --port=80
