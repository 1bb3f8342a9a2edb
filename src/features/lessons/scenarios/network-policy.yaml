# Every Pod reaches every Pod, until a policy selects it. An egress policy then breaks DNS.
name: network-policy
title: { en: Who may talk to my Pod?, zh-CN: 怎么限制谁能访问我的 Pod？ }
about:
  en: |-
    The shop calls an API, and the API calls a database. Another team runs the Pod `guest`, in its own namespace `lab`. It has no business with your API. What keeps it out?
  zh-CN: |-
    小店调用 `api`，`api` 再访问数据库。另一个团队在自己的命名空间 `lab` 里运行着 `guest`。这个 Pod 不该访问你的 `api`，可有什么拦着它吗？
moment: dropped
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, coreDns: true }
look: [application, nodes]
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
    intro: { en: The guest calls the API., zh-CN: 从 `guest` 访问 `api`。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI -m 2 api.default
    milestones:
      - id: anyone
        turn:
          ask:
            en: From `guest`, call the Service `api` in the namespace `default`.
            zh-CN: 从 `guest` 访问命名空间 `default` 里的 Service `api`。
          form: blank
          gap: api.default
          goal:
            - event: { type: traffic-answer, answer: answered, pod: default/api }
        short: { en: open, zh-CN: 全通 }
        title: { en: Nothing keeps the guest out, zh-CN: guest 畅通无阻 }
        text:
          en: |-
            By default, every Pod reaches every Pod, on every port. A namespace is no wall. An attacker who takes over one Pod can try all the others, your database included.
          zh-CN: |-
            默认情况下，任何 Pod 都能访问其他 Pod 的任何端口，命名空间并不隔离网络。只要一个 Pod 被攻破，连数据库也暴露在攻击者面前。
        view: packet
        on: { type: hops, flow: client, direction: request, pod: default/api }
        hop: deliver
  - id: allow
    title: { en: The first policy, zh-CN: 第一条策略 }
    intro: { en: Allow the shop to call the API., zh-CN: 允许小店访问 `api`。 }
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
        turn:
          ask:
            en: 'Protect the API: apply `api-in.yaml`.'
            zh-CN: 保护 API：把 `api-in.yaml` 交给集群。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: networkpolicies, object: default/api-in }
        short: { en: a policy, zh-CN: 策略 }
        title: { en: A policy allows the shop in, zh-CN: 写一条策略，放行小店 }
        text:
          en: |-
            A **NetworkPolicy** is a firewall rule with labels instead of addresses. This one selects the API's Pods and allows connections from the shop's. `ingress` here just means incoming: it has nothing to do with the kind Ingress.

            A `podSelector` alone means Pods in the policy's own namespace. For others, add a `namespaceSelector`.
          zh-CN: |-
            **NetworkPolicy**（网络策略）相当于按标签写的防火墙规则。这一条选中 `api`，放行来自小店的连接。`ingress` 指入站，和 Ingress 这种对象无关。

            只写 `podSelector`，匹配的是策略所在命名空间里的 Pod。要匹配别的命名空间，得加上 `namespaceSelector`。
        view: application
        look: [nodes]
        proof: { kind: file, name: api-in.yaml, fields: [spec] }
        on: { type: storage, op: put, resource: networkpolicies }
        after: anyone
  - id: shop-calls
    title: { en: The shop calls, zh-CN: 小店来访问 }
    intro: { en: The shop calls the API., zh-CN: 从小店访问 `api`。 }
    do:
      - kubectl: exec shop -- curl -sSI -m 3 api
    milestones:
      - id: allowed
        short: { en: allowed, zh-CN: 放行 }
        title: { en: The API's node checks the packet, zh-CN: api 所在的节点检查后放行 }
        text:
          en: |-
            The sender has the right label, so the packet passes. The network plugin enforces this, by turning labels into addresses for the kernel. Calico and Cilium can. flannel needs a helper, as here: without one, a policy is saved and does nothing.

            In this cluster, flannel carries the packets, and a second program enforces the policies. k3s and Canal split the work that way.
          zh-CN: |-
            来源的标签对得上，放行。执行策略的是网络插件，由它把标签换算成 IP，写进内核。Calico、Cilium 都支持；flannel 得像这里一样另配组件，否则策略不生效。

            这个集群里，flannel 负责连通，另有组件执行策略。k3s 和 Canal 都是这样分工的。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: policy-ingress
        after: policy
    questions:
      - id: the-others
        after: allowed
        ask:
          en: The policy doesn't mention the guest. What happens to its next call?
          zh-CN: 策略里没提到 `guest`。它再访问 `api`，结果是什么？
        options:
          - id: passes
            text: { en: 'It works: nothing forbids it', zh-CN: 照样能通 }
            right: false
            because: { en: A selected Pod only accepts what a policy allows., zh-CN: Pod 一旦被策略选中，没放行的就都不通。 }
          - id: forbidden
            text: { en: It gets 403 Forbidden, zh-CN: 返回 403 }
            right: false
            because: { en: A policy stops packets. It doesn't speak HTTP., zh-CN: 策略拦的是数据包，到不了 HTTP 这一层。 }
          - id: dropped
            text: { en: It times out, zh-CN: 连接超时 }
            right: true
            because: { en: The packet is dropped without an answer., zh-CN: 包被直接丢弃，没有任何响应。 }
  - id: guest-calls
    title: { en: All the others, zh-CN: 其他 Pod 呢 }
    intro: { en: The guest tries again., zh-CN: 再从 `guest` 访问一次。 }
    do:
      - kubectl: exec guest -n lab -- curl -sSI -m 2 api.default
    milestones:
      - id: dropped
        turn:
          ask:
            en: Call `api.default` from `guest` in `lab` again, for 2 seconds at most (`-m 2`).
            zh-CN: 再从 `lab` 里的 `guest` 访问 `api.default`，最多等 2 秒（`-m 2`）。
          form: goal
          goal:
            - event: { type: hops, flow: client, direction: request, fate: dropped }
        short: { en: dropped, zh-CN: 丢弃 }
        title: { en: Allowing one shuts out all the others, zh-CN: 放行一个，其余全拦下 }
        text:
          en: |-
            The first policy that selects a Pod **isolates** it: whatever isn't allowed is dropped. The guest waits in vain, and the API's log shows nothing.

            The Pod's own node is always let in, so the kubelet's probes keep working.
          zh-CN: |-
            Pod 一旦被策略选中，就从默认全通变成**默认拒绝**，没放行的包一律丢弃。`guest` 只能等到超时，`api` 的日志里什么也没有。

            来自 Pod 所在节点的连接总是放行，所以 kubelet 的探针不受影响。
        on: { type: hops, flow: client, direction: request, fate: dropped }
        hop: policy-ingress
        after: allowed
  - id: database
    title: { en: And the database?, zh-CN: 数据库呢 }
    intro: { en: The guest tries the database., zh-CN: 从 `guest` 连一下数据库。 }
    do:
      - kubectl: exec guest -n lab -- nc -zv -w 2 db.default 6379
    milestones:
      - id: unselected
        short: { en: still open, zh-CN: 仍然全通 }
        title: { en: The database is still wide open, zh-CN: 数据库仍然不设防 }
        text:
          en: |-
            No policy selects the database, so nothing is checked. That's why many teams start with **default deny**: a policy that selects every Pod in the namespace and allows nothing. Then they open what's needed.

            An empty selector, `podSelector: {}`, selects them all.
          zh-CN: |-
            没有策略选中 `db`，也就不做任何检查。所以常见的做法是先写一条兜底策略，选中命名空间里所有 Pod，什么都不放行，再按需逐条开通。

            空的选择器 `podSelector: {}` 就表示所有 Pod。
        on: { type: hops, flow: client, direction: request, pod: default/db }
        hop: deliver
        after: dropped
  - id: egress
    title: { en: The way out, zh-CN: 限制出站 }
    intro: { en: Let the shop call only the API., zh-CN: 只允许小店访问 `api`。 }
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
                        matchLabels: { app: api }
      - wait: 2s
    milestones:
      - id: outgoing
        short: { en: egress, zh-CN: 出站 }
        title: { en: The shop may only call the API, zh-CN: 小店只许访问 api }
        text:
          en: |-
            Policies can also limit outgoing connections, called **egress**. A hacked shop then gets no further than the API. Calls to the shop aren't affected.

            With some plugins a Pod can still reach its own node.
          zh-CN: |-
            策略也能限制**出站**（egress）。这样就算小店被攻破，也只能连到 `api`。入站和出站分开计算，所以访问小店不受影响。

            有些网络插件仍允许 Pod 访问自己所在的节点。
        view: application
        look: [nodes]
        proof: { kind: file, name: shop-out.yaml, fields: [spec] }
        on: { type: storage, op: put, object: default/shop-out }
        after: unselected
    questions:
      - id: by-name
        after: outgoing
        ask:
          en: Both policies allow the shop to call the API. Does `curl api` work?
          zh-CN: 两条策略都允许小店访问 `api`。`curl api` 能通吗？
        options:
          - id: works
            text: { en: 'Yes, as before', zh-CN: 能，和原来一样 }
            right: false
            because: { en: 'The first packet goes to CoreDNS, not to the API.', zh-CN: 第一个包是发给 CoreDNS 的。 }
          - id: reply
            text: { en: 'No, the reply is dropped', zh-CN: 不能，回包被拦 }
            right: false
            because: { en: Replies on an allowed connection always pass., zh-CN: 连接一旦放行，回包自动放行。 }
          - id: name
            text: { en: 'No, the name isn''t resolved', zh-CN: 不能，名字解析不了 }
            right: true
            because: { en: 'The first packet goes to CoreDNS, not to the API.', zh-CN: 第一个包是发给 CoreDNS 的。 }
  - id: broken
    title: { en: The forgotten call, zh-CN: 漏了一条 }
    intro: { en: The shop calls the API again., zh-CN: 再从小店访问一次。 }
    do:
      - kubectl: exec shop -- curl -sSI -m 3 api
    milestones:
      - id: no-dns
        short: { en: no DNS, zh-CN: DNS 被拦 }
        title: { en: The policy drops the question to CoreDNS, zh-CN: DNS 查询被拦下了 }
        text:
          en: |-
            Looking up `api` is outgoing traffic, too, and you didn't allow it. The API's address would work, but the shop never learns it. It's the classic mistake in a first egress policy.
          zh-CN: |-
            解析 `api` 也是出站流量，而策略没有放行。直接用 IP 是通的，可小店查不到 IP。第一次写出站策略，最容易踩这个坑。
        view: packet
        on: { type: hops, flow: dns, fate: dropped }
        hop: policy-egress
        after: outgoing
  - id: dns
    title: { en: Allow DNS, zh-CN: 放行 DNS }
    intro: { en: Add a policy for port 53 and call again., zh-CN: 加一条策略放行 53 端口，再试一次。 }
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
        short: { en: they add up, zh-CN: 取并集 }
        title: { en: Policies add up, zh-CN: 多条策略取并集 }
        text:
          en: |-
            A second policy allows port 53 of CoreDNS, by UDP and TCP. One policy that allows a packet is enough. Policies have no order and no deny rules, so they can't contradict each other.
          zh-CN: |-
            新策略放行了 CoreDNS 的 53 端口，UDP 和 TCP 都有。只要有一条策略放行，包就能过。策略不分先后，也没有拒绝规则，所以不会冲突。
        on: { type: hops, flow: dns, fate: '' }
        hop: policy-egress
        after: no-dns
      - id: out
        short: { en: out, zh-CN: 出站放行 }
        title: { en: 'The policy sees the Pod, not the Service', zh-CN: 策略看的是 Pod，不是 Service }
        text:
          en: |-
            Now the request itself. The check comes after DNAT, when the ClusterIP is already gone. So a policy names Pods and their ports, never a Service.

            If a Service's `port` and `targetPort` differ, the policy needs the `targetPort`.
          zh-CN: |-
            接下来才是请求本身。检查发生在 DNAT 之后，目的地址已经是 Pod IP 了。所以策略里写的是 Pod 的标签和端口，不是 Service 的。

            Service 的 `port` 和 `targetPort` 不同时，策略里要写 `targetPort`。
        on: { type: hops, flow: client, direction: request }
        hop: policy-egress
        after: added
      - id: both
        short: { en: in, zh-CN: 入站放行 }
        title: { en: Both ends have to agree, zh-CN: 两头都放行才能通 }
        text:
          en: |-
            node-1 checked the shop's egress, and node-2 checks the API's ingress. A connection needs both. The reply needs no rule: conntrack knows that it belongs to an allowed connection.
          zh-CN: |-
            node-1 查小店的出站，node-2 查 `api` 的入站，两关都过才能连上。回包不用另写规则，conntrack 认得这是已放行的连接。
        on: { type: hops, flow: client, direction: request }
        hop: policy-ingress
        after: out
recap:
  - lead: { en: 0 policies, zh-CN: 0 条策略 }
    text: { en: 'Without one, every Pod reaches every Pod, across namespaces.', zh-CN: 没有策略时，所有 Pod 互通，跨命名空间也一样。 }
  - lead: { en: 1 policy, zh-CN: 1 条策略 }
    text:
      en: Once it selects a Pod, only what's allowed passes in that direction. The network plugin has to enforce it.
      zh-CN: Pod 一旦被选中，这个方向上没放行的就都不通。前提是网络插件支持。
  - lead: { en: Port 53, zh-CN: 53 端口 }
    text: { en: 'An egress policy also stops DNS, unless you allow it.', zh-CN: 限制出站时，别忘了放行 DNS。 }
challenges:
  - id: only-the-api
    title: { en: Let only the API reach the database, zh-CN: 只允许 api 访问数据库 }
    hint:
      en: |-
        Open the first policy with `nano api-in.yaml`. Name it `db-in`, let it select `app: db`, and allow `app: api`. After `kubectl apply -f api-in.yaml`, test with `kubectl exec guest -n lab -- nc -zv -w 2 db.default 6379` and `kubectl exec api -- nc -zv -w 2 db 6379`.
      zh-CN: |-
        用 `nano api-in.yaml` 打开第一条策略，名字改成 `db-in`，选中 `app: db`，放行 `app: api`。`kubectl apply -f api-in.yaml` 之后，再用 `kubectl exec guest -n lab -- nc -zv -w 2 db.default 6379` 和 `kubectl exec api -- nc -zv -w 2 db 6379` 验证。
    from: both
    compare: { en: 'In the lesson, the guest reached the database. The file `api-in.yaml` can be your model.', zh-CN: 这一课里，guest 连上了数据库。可以照着文件 `api-in.yaml` 来写。 }
    goal:
      - says: { en: The guest's call to the database times out, zh-CN: guest 连数据库超时 }
        when:
          - event: { type: packet, step: timed-out, asker: lab/guest, summary: /6379/ }
      - says: { en: A policy lets the API in, zh-CN: 策略放行了 api 的连接 }
        when:
          - event: { type: hops, pod: default/db, hops: '/^send.*policy-ingress/' }
          - event: { type: packet, step: answered, pod: default/db, asker: default/api }
  - id: spy
    title: { en: Get a Pod named spy to the API without changing a policy, zh-CN: 不改策略，让名为 spy 的 Pod 访问到 api }
    hint:
      en: |-
        A policy trusts labels, and anyone who may create Pods in this namespace can choose them: `kubectl run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api`
      zh-CN: |-
        策略只认标签，而能在这个命名空间里建 Pod，就能随便打标签：`kubectl run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api`
    from: both
    compare: { en: 'In the lesson, only the shop got in.', zh-CN: 这一课里，只有小店能访问。 }
    goal:
      - says: { en: The API answers the spy, zh-CN: api 响应了 spy 的请求 }
        when:
          - event: { type: packet, step: answered, pod: default/api, asker: default/spy }
    broken: { en: A policy was changed, zh-CN: 策略被改动了 }
    keep:
      - never: { type: storage, resource: networkpolicies }
tests:
  solutions:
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
    - turn: anyone
      if: it writes the full name
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- curl api.default.svc.cluster.local
    - turn: anyone
      if: it leaves out the namespace
      outcome: open
      do:
        - kubectl: exec guest -n lab -- curl -sSI -m 2 api
    - turn: policy
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f api-in.yaml
    - turn: policy
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f api-in.yaml --dry-run=server
    - turn: dropped
      if: it uses nc
      outcome: reached
      do:
        - kubectl: exec guest -n lab -- nc -zv -w 2 api.default 80
    - turn: dropped
      if: the shop calls
      outcome: open
      do:
        - kubectl: exec shop -- curl -sSI -m 2 api.default
