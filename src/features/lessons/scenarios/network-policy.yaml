# A Pod accepts all traffic until a NetworkPolicy selects it. An egress policy then breaks DNS.
formatVersion: 1
name: network-policy
title: { en: 'NetworkPolicy: who can connect to your Pod?', zh-CN: NetworkPolicy：谁能访问你的 Pod？ }
about:
  en: |-
    The shop calls a backend API, which uses a database. Another team runs the Pod [[`guest`]] in the namespace [[`lab`]]. That Pod shouldn’t have access to your API, but does anything stop it?
  zh-CN: |-
    小店调用 [[`api`]]，`api` 再访问数据库。另一个团队在自己的命名空间 [[`lab`]] 里运行着 [[`guest`]]。这个 Pod 不该访问你的 `api`，但集群会阻止它吗？
moment: dropped
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, coreDns: true }
look: [application, nodes]
reserve:
  calls: true
  rows:
    - { object: pods/default/shop }
    - { object: pods/default/api, service: true }
    - { object: pods/default/db, service: true }
prepare:
  - kubectl: create namespace lab
  - kubectl: run shop --labels=app=shop --image=nginx:1.29-alpine --overrides='{"spec":{"nodeName":"node-1"}}'
  - kubectl: run api --labels=app=api --image=nginx:1.29-alpine --overrides='{"spec":{"nodeName":"node-2"}}'
  - kubectl: run db --labels=app=db --image=redis:8 --overrides='{"spec":{"nodeName":"node-2"}}'
  - kubectl: expose pod api --port=80
  - kubectl: expose pod db --port=6379
  - wait: 1s
  - kubectl: run guest --namespace=lab --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep infinity
  - until:
      - pods: { ready: true, count: 3 }
      - pods: { namespace: lab, ready: true }
  - wait: 3s
chapters:
  - id: open
    title: { en: Open by default, zh-CN: 默认全通 }
    intro: { en: Connect to `api` from `guest`., zh-CN: 从 `guest` 访问 `api`。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI -m 2 api.default
    milestones:
      - id: anyone
        handsOn:
          ask:
            en: From `guest`, connect to the Service `api` in the namespace `default`.
            zh-CN: 从 `guest` 访问命名空间 `default` 里的 Service `api`。
          form: blank
          gap: api.default
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/api }
        short: { en: open, zh-CN: 全通 }
        title: { en: 'By default, all Pod traffic is allowed', zh-CN: Pod 之间默认全部互通 }
        text:
          en: |-
            By default, any Pod can connect to any other Pod on any port, even across namespaces. An attacker who compromises one Pod can reach all the others, including your database.
          zh-CN: |-
            默认情况下，任何 Pod 都能访问其他 Pod 的任何端口，命名空间并不隔离网络。只要一个 Pod 被攻破，攻击者就能访问其他所有 Pod，包括数据库。
        view: packet
        on: { type: hops, flow: client, direction: request, pod: default/api }
        hop: deliver
  - id: allow
    title: { en: An ingress policy, zh-CN: 入站策略 }
    intro: { en: Allow the shop to connect to `api`., zh-CN: 允许小店访问 `api`。 }
    do:
      - kubectl: apply -f api-in.yaml
        files:
          api-in.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: api-in
            spec:
              podSelector:
                matchLabels: { app: api }
              ingress:
                - from:
                    - podSelector:
                        matchLabels: { app: shop }
      - wait: 2s
    milestones:
      - id: policy
        handsOn:
          ask:
            en: 'Protect `api`: apply `api-in.yaml`.'
            zh-CN: 应用 `api-in.yaml`，保护 `api`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: networkpolicies, object: default/api-in }
        short: { en: policy, zh-CN: 策略 }
        title: { en: A NetworkPolicy allows ingress from the shop, zh-CN: 用 NetworkPolicy 放行小店 }
        text:
          en: |-
            A [[**NetworkPolicy**]] is like a firewall rule that selects Pods by label. This one selects the [[`api`]] Pods and allows connections from the shop’s Pods. Here, `ingress` means incoming traffic and is unrelated to the [[Ingress]] resource.

            On its own, a `podSelector` matches Pods in the policy’s namespace. To match Pods in other namespaces, add a `namespaceSelector` to the `from` entry.
          zh-CN: |-
            [[**NetworkPolicy**]]（网络策略）相当于基于标签的防火墙规则。这条策略选中 [[`api`]]，放行来自小店的连接。`ingress` 指入站，与 Ingress 资源无关。

            如果只写 `podSelector`，匹配的就是策略所在命名空间里的 Pod。要匹配其他命名空间里的 Pod，需要在 `from` 条目里加上 `namespaceSelector`。
        view: application
        look: [nodes]
        subject: [networkpolicy/api-in]
        proof: { kind: file, name: api-in.yaml, fields: [spec] }
        on: { type: storage, op: put, resource: networkpolicies }
        after: anyone
  - id: shop-calls
    title: { en: Allowed traffic, zh-CN: 放行的流量 }
    intro: { en: Connect to `api` from the shop., zh-CN: 从小店访问 `api`。 }
    do:
      - kubectl: exec shop -- curl -sSI -m 3 api
    milestones:
      - id: allowed
        short: { en: allowed, zh-CN: 放行 }
        title: { en: The destination node checks the packet, zh-CN: api 所在的节点检查数据包 }
        text:
          en: |-
            The source Pod has the right label, so the packet is allowed. The network plugin enforces policies by translating labels into kernel rules. Calico and Cilium support this, but flannel itself doesn’t. Policies have no effect unless something enforces them.

            In this cluster, flannel provides connectivity and a separate component enforces the policies. k3s and Canal work the same way.
          zh-CN: |-
            来源 Pod 的标签符合策略，所以数据包被放行。策略由网络插件执行，插件会把标签转换成内核里的规则。Calico 和 Cilium 都支持 NetworkPolicy；flannel 本身不执行策略，需要另配组件，否则策略不生效。

            在这个集群里，flannel 负责 Pod 之间的通信，策略由另一个组件执行。k3s 和 Canal 都是这样分工的。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: policy-ingress
        after: policy
    questions:
      - id: the-others
        after: allowed
        review: { subject: [networkpolicy/api-in] }
        premise:
          en: The only NetworkPolicy for `api` allows ingress from the shop. It doesn’t mention `guest`.
          zh-CN: '`api` 只有一条 NetworkPolicy，放行了小店。策略里没有提到 `guest`。'
        ask:
          en: What happens when `guest` connects to `api`?
          zh-CN: '`guest` 访问 `api` 会怎样？'
        options:
          - id: passes
            text: { en: 'It works: nothing forbids it', zh-CN: 照样能通 }
            right: false
            because: { en: A Pod selected by an ingress policy accepts only traffic that a policy allows., zh-CN: Pod 一旦被入站策略选中，就只接受策略放行的入站流量。 }
          - id: forbidden
            text: { en: It gets 403 Forbidden, zh-CN: 返回 403 }
            right: false
            because: { en: A NetworkPolicy filters packets. It doesn’t send HTTP responses., zh-CN: NetworkPolicy 只过滤数据包，不会返回 HTTP 响应。 }
          - id: dropped
            text: { en: It times out, zh-CN: 连接超时 }
            right: true
            because: { en: Most plugins drop the packet without a response., zh-CN: 多数插件会直接丢包，不返回任何响应。 }
  - id: guest-calls
    title: { en: Other traffic, zh-CN: 其他流量 }
    intro: { en: Try again from `guest`., zh-CN: 再从 `guest` 访问一次 `api`。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI -m 2 api.default
    milestones:
      - id: dropped
        handsOn:
          ask:
            en: Connect to `api.default` from `guest` in `lab` again, with a 2-second timeout (`-m 2`).
            zh-CN: 再从 `lab` 里的 `guest` 访问 `api.default`，最多等 2 秒（`-m 2`）。
          form: goal
          goal:
            - event: { type: hops, flow: client, direction: request, failure: dropped }
        short: { en: dropped, zh-CN: 丢弃 }
        title: { en: All other ingress traffic is dropped, zh-CN: 其他入站流量一律丢弃 }
        text:
          en: |-
            An ingress policy **isolates** the Pods that it selects: incoming traffic is dropped unless a policy allows it. The request from [[`guest`]] times out, and nothing appears in the logs of [[`api`]].

            Traffic from the Pod’s own node is always allowed, so the kubelet’s probes keep working.
          zh-CN: |-
            Pod 一旦被入站策略选中，入站方向就从默认全通变成**默认拒绝**，未放行的数据包都会被丢弃。[[`guest`]] 的请求最终超时，[[`api`]] 的日志里也没有这次请求。

            Pod 所在节点自身发起的连接总会被放行，所以 kubelet 的探针不受影响。
        on: { type: hops, flow: client, direction: request, failure: dropped }
        hop: policy-ingress
        after: allowed
  - id: database
    title: { en: Unselected Pods, zh-CN: 未选中的 Pod }
    intro: { en: Connect to the database from `guest`., zh-CN: 从 `guest` 连一下数据库。 }
    do:
      - kubectl: exec guest -n lab -- nc -zv -w 2 db.default 6379
    milestones:
      - id: unselected
        short: { en: still open, zh-CN: 仍然全通 }
        title: { en: The database isn’t isolated yet, zh-CN: 数据库尚未隔离 }
        text:
          en: |-
            No policy selects the database, so it still accepts all traffic. That’s why many teams start with **default deny**: a policy that selects every Pod in the namespace and allows nothing. They then allow only the traffic they need.

            An empty selector, `podSelector: {}`, selects every Pod in the namespace.
          zh-CN: |-
            [[`db`]] 没有被任何策略选中，所以仍然接受所有流量。为避免遗漏，常见的做法是先写一条默认拒绝的策略，选中命名空间里的所有 Pod，再逐条放行需要的流量。

            空的选择器 `podSelector: {}` 就表示该命名空间里的所有 Pod。
        on: { type: hops, flow: client, direction: request, pod: default/db }
        hop: deliver
        after: dropped
  - id: egress
    title: { en: An egress policy, zh-CN: 出站策略 }
    intro: { en: Allow the shop to connect only to `api`., zh-CN: 限制小店只能访问 `api`。 }
    do:
      - kubectl: apply -f shop-out.yaml
        files:
          shop-out.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: shop-out
            spec:
              podSelector:
                matchLabels: { app: shop }
              policyTypes: [Egress]
              egress:
                - to:
                    - podSelector:
                        matchLabels:
                          app: api
      - wait: 2s
    milestones:
      - id: outgoing
        handsOn:
          ask:
            en: In `shop-out.yaml`, fill in the `app` label so that the shop can connect only to `api`. Save, then apply the file.
            zh-CN: 在 `shop-out.yaml` 中填写 `app` 标签，只允许小店连接 `api`，保存后应用。
          form: copy
          line: [nano shop-out.yaml, kubectl apply -f shop-out.yaml]
          edits: 'app:'
          clearsValue: true
          goal:
            - object:
                key: networkpolicies/default/shop-out
                fields:
                  spec.podSelector.matchLabels.app: shop
                  spec.egress[0].to[0].podSelector.matchLabels.app: api
        short: { en: egress, zh-CN: 出站 }
        title: { en: An egress policy lets the shop reach only api, zh-CN: 出站策略让小店只能访问 api }
        text:
          en: |-
            Policies can also restrict outgoing traffic, called [[**egress**]]. Even if the shop is compromised, it can now connect only to [[`api`]]. Incoming connections to the shop aren’t affected.

            With some plugins, a Pod can still reach its own node.
          zh-CN: |-
            策略也能限制[[**出站**]]（egress）流量。这样就算小店被攻破，也只能连到 [[`api`]]。入站和出站互相独立，所以小店的入站流量不受影响。

            有些网络插件仍允许 Pod 访问自己所在的节点。
        view: application
        look: [nodes]
        subject: [networkpolicy/shop-out]
        proof: { kind: file, name: shop-out.yaml, fields: [spec] }
        on: { type: storage, op: put, object: default/shop-out }
        after: unselected
    questions:
      - id: by-name
        after: outgoing
        review: { subject: [networkpolicy/shop-out] }
        premise:
          en: The shop’s egress policy allows traffic only to the `api` Pods. Their ingress policy allows traffic from the shop.
          zh-CN: 小店的出站策略只放行发往 `api` Pod 的流量。`api` 的入站策略也允许小店访问。
        ask:
          en: Does `curl api` work from the shop?
          zh-CN: 在小店里执行 `curl api` 能通吗？
        options:
          - id: works
            text: { en: 'Yes, as before', zh-CN: 能，和原来一样 }
            right: false
            because: { en: "curl first sends a DNS query to CoreDNS, which the egress policy doesn’t allow.", zh-CN: curl 要先向 CoreDNS 查询域名，而出站策略没有放行 DNS 查询。 }
          - id: reply
            text: { en: 'No, the reply is dropped', zh-CN: 不能，回包被拦 }
            right: false
            because: { en: Replies on an allowed connection are allowed automatically., zh-CN: 连接一旦被放行，回包也会被自动放行。 }
          - id: name
            text: { en: "No, the name doesn’t resolve", zh-CN: 不能，域名解析失败 }
            right: true
            because: { en: "curl first sends a DNS query to CoreDNS, which the egress policy doesn’t allow.", zh-CN: curl 要先向 CoreDNS 查询域名，而出站策略没有放行 DNS 查询。 }
  - id: broken
    title: { en: Test the egress policy, zh-CN: 验证出站策略 }
    intro: { en: Connect to `api` from the shop again., zh-CN: 再从小店访问一次 `api`。 }
    do:
      - kubectl: exec shop -- curl -sSI -m 3 api
    milestones:
      - id: no-dns
        short: { en: no DNS, zh-CN: DNS 被拦 }
        title: { en: The egress policy blocks the DNS query, zh-CN: 出站策略拦下了 DNS 查询 }
        text:
          en: |-
            The DNS query for [[`api`]] is egress traffic too, and the policy doesn’t allow it. Connecting by IP address would work, but the shop can’t resolve the name. This is a classic mistake in a first egress policy.
          zh-CN: |-
            解析 [[`api`]] 的 DNS 查询也是出站流量，却不在策略的放行范围内。小店仍能通过 IP 访问 `api`，但无法解析域名。这是初次编写出站策略时的常见错误。
        view: packet
        on: { type: hops, flow: dns, failure: dropped }
        hop: policy-egress
        after: outgoing
  - id: dns
    title: { en: Allow DNS, zh-CN: 放行 DNS }
    intro: { en: Add a policy for port 53 and try again., zh-CN: 加一条策略放行 53 端口，再试一次。 }
    button: { en: Allow DNS, zh-CN: 放行 DNS }
    do:
      - kubectl: apply -f shop-dns.yaml
        files:
          shop-dns.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: shop-dns
            spec:
              podSelector:
                matchLabels: { app: shop }
              policyTypes: [Egress]
              egress:
                - to:
                    - namespaceSelector:
                        matchLabels: { kubernetes.io/metadata.name: kube-system }
                      podSelector:
                        matchLabels: { k8s-app: kube-dns }
                  ports:
                    - { port: 53, protocol: UDP }
                    - { port: 53, protocol: TCP }
      - wait: 2s
      - kubectl: exec shop -- curl -sSI -m 3 api
    milestones:
      - id: added
        handsOn:
          ask:
            en: 'Allow the shop’s DNS queries: apply `shop-dns.yaml`.'
            zh-CN: 应用 `shop-dns.yaml`，放行小店的 DNS 查询。
          form: goal
          goal:
            - object: { key: networkpolicies/default/shop-dns }
        short: { en: additive, zh-CN: 取并集 }
        title: { en: Policies are additive, zh-CN: 多条策略取并集 }
        text:
          en: |-
            A second egress policy allows traffic to CoreDNS on UDP and TCP port 53. A packet can leave if any of the Pod’s egress policies allows it. NetworkPolicies have no order and no deny rules, so they can’t conflict.

            In `shop-dns.yaml`, one `to` entry combines a `namespaceSelector` for `kube-system` with a `podSelector` for `k8s-app: kube-dns`, so a Pod must match both. The ports are listed as `{ port: 53, protocol: UDP }` and `{ port: 53, protocol: TCP }`.
          zh-CN: |-
            新策略允许小店访问 CoreDNS 的 53 端口（UDP 和 TCP）。同一方向上，只要有一条策略放行，数据包就能通过。策略不分先后，也没有拒绝规则，所以不会冲突。

            在 `shop-dns.yaml` 中，同一个 `to` 条目里既有匹配 `kube-system` 的 `namespaceSelector`，又有匹配 `k8s-app: kube-dns` 的 `podSelector`，两个条件必须同时满足。端口写作 `{ port: 53, protocol: UDP }` 和 `{ port: 53, protocol: TCP }`。
        on: { type: hops, flow: dns, failure: '' }
        hop: policy-egress
        after: no-dns
      - id: out
        short: { en: egress OK, zh-CN: 出站放行 }
        title: { en: 'Policies match Pods, not Services', zh-CN: 策略匹配的是 Pod，不是 Service }
        text:
          en: |-
            Next comes the connection to [[`api`]]. In this cluster, the policy is checked after DNAT has replaced the ClusterIP with a Pod IP. That’s why a policy refers to Pods and their ports, rather than to a Service.

            If a Service’s `port` and `targetPort` differ, use the `targetPort` in the policy.
          zh-CN: |-
            域名解析成功后，curl 开始连接 [[`api`]]。本例中，节点先通过 DNAT（目的地址转换）把 ClusterIP 换成 Pod IP，再检查策略，所以策略里要写 Pod 的标签和端口。

            Service 的 `port` 和 `targetPort` 不同时，策略里要写 `targetPort`。
        on: { type: hops, flow: client, direction: request }
        hop: policy-egress
        after: added
      - id: both
        short: { en: ingress OK, zh-CN: 入站放行 }
        title: { en: Both egress and ingress must be allowed, zh-CN: 出站和入站都放行才能连通 }
        text:
          en: |-
            [[node-1]] checked the shop’s egress policies, and [[node-2]] now checks the ingress policy of [[`api`]]. A connection has to pass both checks. The reply needs no rule, because [[conntrack]] recognizes it as part of an allowed connection.
          zh-CN: |-
            [[node-1]] 检查小店的出站策略，[[node-2]] 检查 [[`api`]] 的入站策略，两边都放行才能建立连接。回包不用另写规则，因为 [[conntrack]]（连接跟踪）能识别已放行的连接。
        on: { type: hops, flow: client, direction: request }
        hop: policy-ingress
        after: out
recap:
  - lead: { en: 0 policies, zh-CN: 0 条策略 }
    text: { en: 'Without a NetworkPolicy, all Pods can reach each other, even across namespaces.', zh-CN: 没有策略时，所有 Pod 互通，跨命名空间也一样。 }
  - lead: { en: 1 policy, zh-CN: 1 条策略 }
    text:
      en: Once an ingress policy selects a Pod, only allowed traffic can reach it. Egress works the same way. Both require support from the network plugin.
      zh-CN: Pod 被入站策略选中后，未放行的入站流量会被拒绝，出站同理。前提是网络插件支持 NetworkPolicy。
  - lead: { en: Port 53, zh-CN: 53 端口 }
    text: { en: An egress policy also blocks DNS unless you allow it., zh-CN: DNS 查询也是出站流量，出站策略没有放行，就会被拦截。 }
challenges:
  - id: only-the-api
    title: { en: Let only the api Pod reach the database, zh-CN: 只允许 api 访问数据库 }
    hint:
      en: |-
        Compare `cat api-in.yaml` with `kubectl get pods --show-labels`. Which selector picks the Pods to protect, and which picks the allowed clients?

        `spec.podSelector` must match the database, and the selector under `from` must match `api`. The policy also needs a new name, or it will replace `api-in`.

        Open the first policy with `nano api-in.yaml`. Rename it to `db-in`, make it select `app: db`, and allow `app: api`. After `kubectl apply -f api-in.yaml`, test with `kubectl exec guest -n lab -- nc -zv -w 2 db.default 6379` and `kubectl exec api -- nc -zv -w 2 db 6379`.
      zh-CN: |-
        对照 `cat api-in.yaml` 和 `kubectl get pods --show-labels` 的输出。哪个选择器指定受保护的 Pod，哪个指定放行的客户端？

        `spec.podSelector` 要匹配数据库，`from` 下的选择器要匹配 `api`。策略还得换个名字，否则会覆盖 `api-in`。

        用 `nano api-in.yaml` 打开第一条策略，把名字改成 `db-in`，选中 `app: db`，放行 `app: api`。执行 `kubectl apply -f api-in.yaml` 之后，再用 `kubectl exec guest -n lab -- nc -zv -w 2 db.default 6379` 和 `kubectl exec api -- nc -zv -w 2 db 6379` 验证。
    from: both
    compare:
      en: |-
        Protect the Pod `db` with a NetworkPolicy, using `api-in.yaml` as a template. Then test it by running `nc -zv -w 2 db.default 6379` in both `api` and `guest` (namespace `lab`).
      zh-CN: |-
        参照 `api-in.yaml` 写一条 NetworkPolicy，保护 Pod `db`。然后分别在 `api` 和 `guest`（命名空间 `lab`）里运行 `nc -zv -w 2 db.default 6379` 验证。
    solved:
      en: |-
        Once an ingress policy selects the database, connections from other Pods are dropped unless a rule allows them. That’s why `api` needs an allow rule, but blocking `guest` takes no deny rule.
      zh-CN: |-
        数据库被入站策略选中后，来自其他 Pod 的连接只要未被放行，就会被丢弃。所以只需为 `api` 写放行规则，不必为 `guest` 写拒绝规则。
    goal:
      - says: { en: The connection from the guest Pod to the database times out, zh-CN: guest 连数据库超时 }
        when:
          - event: { type: packet, step: timed-out, sender: lab/guest, summary: /6379/ }
      - says: { en: A policy allows the connection from api, zh-CN: 策略放行了来自 api 的连接 }
        when:
          - event: { type: hops, pod: default/db, hops: '/^send.*policy-ingress/' }
          - event: { type: packet, step: answered, pod: default/db, sender: default/api }
  - id: spy
    title: { en: Reach api from a Pod named spy without changing a policy, zh-CN: 不改策略，让名为 spy 的 Pod 访问到 api }
    hint:
      en: |-
        Read `kubectl describe networkpolicy api-in`. How does the policy recognize the shop?

        The policy trusts a label, so give your Pod the same one: `kubectl run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api`
      zh-CN: |-
        查看 `kubectl describe networkpolicy api-in`。这条策略靠什么识别小店？

        策略按标签放行，所以给新 Pod 加上同样的标签即可：`kubectl run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api`
    from: both
    compare:
      en: |-
        Create the Pod `spy` in the namespace `default`, and get an HTTP response from `api`. Use an image with curl or wget, such as `nginx:1.29-alpine`. Don’t create, edit or delete a NetworkPolicy.
      zh-CN: |-
        在命名空间 `default` 里创建 Pod `spy`，从中访问 `api` 并得到 HTTP 响应。镜像需有 curl/wget，如 `nginx:1.29-alpine`。不能创建、修改或删除 NetworkPolicy。
    solved:
      en: |-
        The policy identifies Pods by their labels, which anyone who can create or edit Pods in the namespace can set. To rely on a NetworkPolicy, also restrict those permissions with RBAC.
      zh-CN: |-
        策略靠标签识别 Pod，而只要有权在这个命名空间里创建或修改 Pod，就能任意设置标签。所以使用 NetworkPolicy 时，还要用 RBAC 限制这些权限。
    goal:
      - says: { en: The api Pod responds to the spy Pod, zh-CN: api 响应了 spy 的请求 }
        when:
          - event: { type: packet, step: answered, pod: default/api, sender: default/spy }
    broken: { en: A policy was changed, zh-CN: 策略被改动了 }
    keep:
      - never: { type: storage, resource: networkpolicies }
tests:
  solutions:
    outgoing:
      - kubectl: nano shop-out.yaml
      - edit: { from: '  app: ', to: '  app: api' }
      - kubectl: apply -f shop-out.yaml
    only-the-api:
      - kubectl: nano api-in.yaml
      - edit: { from: 'name: api-in', to: 'name: db-in' }
      - kubectl: nano api-in.yaml
      - edit: { from: 'app: api', to: 'app: db' }
      - kubectl: nano api-in.yaml
      - edit: { from: 'app: shop', to: 'app: api' }
      - kubectl: apply -f api-in.yaml
      - kubectl: exec api -- nc -zv -w 2 db 6379
      - kubectl: exec guest -n lab -- nc -zv -w 2 db.default 6379
    spy:
      - kubectl: run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api
  attempts:
    - handsOn: anyone
      if: it writes the full name
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- curl api.default.svc.cluster.local
    - handsOn: anyone
      if: it leaves out the namespace
      outcome: open
      do:
        - kubectl: exec guest -n lab -- curl -sSI -m 2 api
    - handsOn: policy
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f api-in.yaml
    - handsOn: policy
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f api-in.yaml --dry-run=server
    - handsOn: dropped
      if: it uses nc
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- nc -zv -w 2 api.default 80
    - handsOn: dropped
      if: the shop calls
      outcome: open
      do:
        - kubectl: exec shop -- curl -sSI -m 2 api.default
    - handsOn: outgoing
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi shop-out.yaml
        - edit: { from: '  app: ', to: '  app: "api"' }
        - kubectl: apply -f shop-out.yaml
    - handsOn: outgoing
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano shop-out.yaml
        - edit: { from: '  app: ', to: '  app: shop' }
        - kubectl: apply -f shop-out.yaml
    - handsOn: added
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop-dns.yaml
    - handsOn: added
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat shop-dns.yaml
