# A Service gets an address, endpoints and rules; requests come; a Pod dies under load; a selector has a typo.
name: service-requests
title: { en: How do visitors reach your Pods?, zh-CN: 访客怎么找到你的 Pod？ }
about:
  en: >-
    The shop runs in three **Pods**. Pods come and go, and each new one has a new address. Yet visitors always find one that works. How?
  zh-CN: >-
    小店运行在三个 **Pod** 里。Pod 随时可能换掉，每个新 Pod 的地址都不一样，访客却总能找到一个能用的。这是怎么做到的？
moment: lost
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 3, balancer: [node-3] }
settle: 20s
view: row
look: [nodes]
prepare:
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=3
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  - kubectl: expose deployment shop --type=NodePort --port=80
  - wait: 2s
  - requests: { service: default/shop }
  - wait: 8s
chapters:
  - id: service
    title: { en: An address that stays, zh-CN: 一个不变的地址 }
    intro:
      en: First a look back, at the command that let visitors in.
      zh-CN: 先回头看看，访客能进来，靠的是哪条命令。
    milestones:
      - id: address
        turn:
          ask:
            en: Show the Service `shop`.
            zh-CN: 查看 Service `shop`。
          form: goal
          line: kubectl get service shop
          goal:
            - output: { stdout: '(shop|[Tt]ype:) +NodePort' }
        short: { en: an address, zh-CN: 地址 }
        title: { en: The Service keeps one address, zh-CN: Service 的地址一直不变 }
        text:
          en: |-
            You created a **Service**: a name and an address, the **ClusterIP**, that stay whatever happens to the Pods. It's only a record, with no program behind it. So who sends visitors to the right Pod?

            The ClusterIP only works inside the cluster. Visitors from outside come in through a port that's open on every node (**NodePort**).
          zh-CN: |-
            你创建了一个 **Service**。不管 Pod 怎么换，它的名字和地址（**ClusterIP**）都不变。可它只是一条记录，背后没有程序在运行。那是谁把访客带到 Pod 的？

            ClusterIP 只能在集群内部用。外面的访客，走的是每个节点都开着的一个端口（**NodePort**）。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: services }
        proof: { kind: object, key: services/default/shop, fields: [spec.clusterIP, spec.selector] }
        on: { type: storage, op: put, resource: services, object: default/shop }
      - id: list
        short: { en: a list of Pods, zh-CN: 端点列表 }
        title: { en: A controller lists the Pods, zh-CN: 控制器列出 Pod }
        text:
          en: A controller makes a list of the shop's Pods.
          zh-CN: 控制器列出小店的 Pod。
        on: { type: storage, op: put, resource: endpointslices, object: '/^default\/shop-/' }
        after: address
      - id: rules
        view: lists
        joins: true
        short: { en: rules, zh-CN: 规则 }
        title: { en: Every node gets the list of Pods, zh-CN: 每个节点都有一份端点列表 }
        text:
          en: |-
            The Service's **label selector** says `app=shop`. A controller lists the Pods with that label, the **endpoints**, in an **EndpointSlice**. On each node, **kube-proxy** turns this list into rules for the kernel: send requests for the shop to one of these three.

            A Pod that isn't ready can stay on the list, marked `ready: false`, and gets no visitors.

            The rules here are IPVS, where Pods take turns. IPVS is deprecated. Most clusters use iptables or nftables, which pick a Pod at random.
          zh-CN: |-
            控制器按 Service 的**标签选择器** `app=shop` 找出 Pod，把地址写进端点列表 **EndpointSlice**。每个节点上的 **kube-proxy** 再照着写好内核的转发规则，把访问小店的请求转给其中一个。

            未就绪的 Pod 也可能在列表里，只是标着 `ready: false`，不会有访客转过去。

            这里用的是 IPVS，几个 Pod 轮流接待。IPVS 已经弃用，多数集群用 iptables 或 nftables，随机选一个 Pod。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
        on:
          - { type: network, step: rules-synced, process: node-1/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-2/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-3/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
        after: list
      - id: chosen
        short: { en: a Pod is chosen, zh-CN: 选中 Pod }
        title: { en: The rules on node-3 pick a Pod, zh-CN: node-3 的规则选出一个 Pod }
        text:
          en: The rules on node-3 pick a Pod.
          zh-CN: node-3 的规则选出一个 Pod。
        on: { type: packet, step: routed }
        after: rules
      - id: answered
        joins: true
        short: { en: a page, zh-CN: 响应 }
        title: { en: 'A visitor comes in by node-3, and its rules pick a Pod', zh-CN: 访客从 node-3 进来，规则选出一个 Pod }
        text:
          en: |-
            The kernel passes the request on, and the page comes back the same way. The control plane isn't asked, so visitors don't depend on it. The next visitor gets the next Pod.
          zh-CN: |-
            转发请求的是内核，页面沿原路返回，整个过程不经过控制平面。下一个访客，轮到下一个 Pod。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-request, fromKind: cni }
          - { type: traffic-answer, to: kubectl }
        on: { type: packet, step: answered }
        after: chosen
  - id: new-pod
    title: { en: One Pod is replaced, zh-CN: 换掉一个 Pod }
    intro:
      en: Delete a Pod. The new one gets another address.
      zh-CN: 删除一个 Pod。补上来的 Pod，地址不一样。
    do:
      - kubectl: delete pod $pod(shop-) --wait=false
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 3 }
          - pods: { prefix: shop-, deleting: true, count: 0 }
      - wait: 4s
    milestones:
      - id: removed
        short: { en: deleted, zh-CN: 删除 }
        title: { en: A Pod is deleted, zh-CN: 删除一个 Pod }
        text:
          en: You delete a Pod.
          zh-CN: 你删除了一个 Pod。
        on: { type: request, from: kubectl, method: DELETE, resource: pods }
        after: answered
      - id: replaced
        joins: true
        short: { en: new rules, zh-CN: 新规则 }
        title: { en: 'The Pod is new, and so are the rules', zh-CN: Pod 换了，规则也跟着换 }
        text:
          en: |-
            The controller changed the EndpointSlice, and every node changed its rules. That takes about a second. A visitor who comes in that second may still be sent to the old Pod, and get nothing.
          zh-CN: |-
            控制器更新了 EndpointSlice，各节点的 kube-proxy 跟着改了规则，前后大约一秒。这一秒里进来的访客，还可能转到旧 Pod，打不开页面。
        look: [kube-controller-manager-1, nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: request, fromKind: kube-controller-manager, method: [PUT, PATCH], resource: endpointslices }
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
        proof: { kind: none }
        on:
          - { type: network, step: rules-synced, process: node-1/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-2/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-3/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
        after: removed
    questions:
      - id: proxy-dies
        after: replaced
        ask:
          en: You stop kube-proxy on node-3, where all visitors come in. What do they get?
          zh-CN: 所有访客都从 node-3 进来。停掉那里的 kube-proxy，他们还打得开小店吗？
        options:
          - id: all
            text: { en: Nothing at all, zh-CN: 都打不开 }
            right: false
            because:
              en: The rules are in the kernel, and they work without kube-proxy.
              zh-CN: 内核里的规则还在，没有 kube-proxy 也能用。
          - id: nothing
            text: { en: 'Their page, as before', zh-CN: 都打得开 }
            right: true
            because:
              en: The rules are in the kernel, and they stay there without kube-proxy.
              zh-CN: 规则在内核里，kube-proxy 停了也还在。
          - id: third
            text: { en: A page two times out of three, zh-CN: 三次能打开两次 }
            right: false
            because:
              en: The rules still name three Pods, and all three work.
              zh-CN: 规则里还是那三个 Pod，三个都正常。
  - id: no-proxy
    title: { en: Without kube-proxy, zh-CN: 没有 kube-proxy }
    intro:
      en: kube-proxy stops on node-3.
      zh-CN: node-3 上的 kube-proxy 停了。
    do:
      - fault: { fault: process-down, target: node-3/kube-proxy }
        as: proxy
      - wait: 4s
    milestones:
      - id: stopped
        turn:
          ask:
            en: Stop kube-proxy on node-3.
            zh-CN: 停掉 node-3 上的 kube-proxy。
          form: switch
          goal:
            - event: { type: process, step: down, target: node-3/kube-proxy }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: 'kube-proxy is off, and every visitor gets in', zh-CN: kube-proxy 停了，访客照样进得来 }
        text:
          en: |-
            Whatever its name says, no request ever went through kube-proxy. It writes the rules, and the kernel follows them. But who updates them now?
          zh-CN: 访客不受影响。kube-proxy 只写规则，转发请求的是内核。但 node-3 的规则从此不再更新。
        look: [nodes]
        proof: { kind: none }
        on: { type: process, step: down, target: node-3/kube-proxy }
        after: replaced
    questions:
      - id: old-rules
        after: stopped
        ask:
          en: Now another Pod is replaced. What do visitors get?
          zh-CN: 这时再换掉一个 Pod，访客会怎样？
        options:
          - id: third
            text: { en: One in three gets nothing, zh-CN: 三个里有一个打不开 }
            right: true
            because:
              en: One of the three Pods in node-3's rules no longer exists.
              zh-CN: node-3 的规则里有三个 Pod，其中一个已经不在了。
          - id: all
            text: { en: Nobody gets a page, zh-CN: 都打不开 }
            right: false
            because:
              en: Two of the three Pods in node-3's rules are still there.
              zh-CN: node-3 的规则里有三个 Pod，两个还在。
          - id: nothing
            text: { en: Everybody gets a page, zh-CN: 都打得开 }
            right: false
            because:
              en: The new Pod is fine, but node-3's rules don't lead to it.
              zh-CN: 新 Pod 没问题，可 node-3 的规则没有指向它。
  - id: pod-dies
    title: { en: Another Pod is replaced, zh-CN: 再换掉一个 Pod }
    intro:
      en: Delete one more Pod.
      zh-CN: 再删除一个 Pod。
    do:
      - kubectl: delete pod $pod(shop-) --wait=false
      - wait: 7s
    milestones:
      - id: lost
        short: { en: one in three, zh-CN: 三个丢一个 }
        title: { en: Every third visitor is lost, zh-CN: 三个访客丢一个 }
        text:
          en: node-3 still works from the old list. The other two nodes have the new one, but no visitor comes in there.
          zh-CN: node-3 还在用旧的端点列表，把访客往已经删除的 Pod 那里送。另外两个节点的列表是新的，可访客不从那里进来。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: runtime, step: sandbox-stopped }
          - { type: traffic-request, from: kubectl }
        on: { type: packet, step: timed-out }
        after: stopped
  - id: rules-follow
    title: { en: The rules follow, zh-CN: 规则跟上 }
    intro:
      en: kube-proxy starts again.
      zh-CN: 重新启动 kube-proxy。
    do:
      - heal: proxy
      - wait: 7s
    milestones:
      - id: followed
        short: { en: new rules, zh-CN: 新规则 }
        title: { en: kube-proxy is back and rewrites the rules, zh-CN: kube-proxy 回来，改好了规则 }
        text:
          en: |-
            It reads the current EndpointSlice and catches up at once (**list-watch**). Rules are always a moment behind the list, usually about a second.

            A Pod can bridge that second: with `preStop` it keeps serving for a while before it stops.
          zh-CN: |-
            它重新 **list-watch**，读到最新的 EndpointSlice，马上改好了规则。规则总比列表慢一点，平时大约一秒。

            这一秒可以靠 Pod 来补：设置 `preStop`，停止前先等几秒，期间照常响应。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: process, step: up, target: node-3/kube-proxy }
          - { type: response, to: node-3/kube-proxy }
        on: { type: network, step: rules-synced, process: node-3/kube-proxy }
        after: lost
    questions:
      - id: typo
        after: followed
        ask:
          en: Someone makes the Service look for `app=shopp`. What does kubectl say?
          zh-CN: 有人把 Service 要找的标签错打成 `app=shopp`。kubectl 会显示什么？
        options:
          - id: error
            text: { en: 'An error: no such Pods', zh-CN: 报错：没有这样的 Pod }
            right: false
            because:
              en: A Service may look for Pods that don't exist yet.
              zh-CN: Service 可以找还不存在的 Pod，所以不算错。
          - id: warning
            text: { en: A warning about the typo, zh-CN: 警告：标签可能打错了 }
            right: false
            because:
              en: To Kubernetes, `shopp` is a label like any other.
              zh-CN: 在 Kubernetes 看来，`shopp` 也是个正常的标签。
          - id: fine
            text: { en: That all went well, zh-CN: 修改成功 }
            right: true
            because:
              en: A Service may look for Pods that don't exist yet.
              zh-CN: Service 可以找还不存在的 Pod，所以不算错。
  - id: typo
    title: { en: One letter too many, zh-CN: 多了一个字母 }
    intro:
      en: The Service now looks for another label.
      zh-CN: Service 换了一个标签来找 Pod。
    do:
      - kubectl: patch service shop -p '{"spec":{"selector":{"app":"shopp"}}}'
      - wait: 6s
    milestones:
      - id: nobody
        short: { en: an empty list, zh-CN: 没有端点 }
        title: { en: 'The change is saved, and the list is empty', zh-CN: 修改成功，端点列表空了 }
        text:
          en: |-
            No Pod has the label `app=shopp`, so the controller clears the EndpointSlice. Nothing shows an error. Visitors still get in, until the nodes get the new list.
          zh-CN: 没有 Pod 带标签 `app=shopp`，控制器就把端点列表清空了。哪里都没有报错。访客这会儿还进得来，等各节点拿到新列表，就进不来了。
        look: [kube-controller-manager-1, nodes]
        proof: { kind: backends, service: default/shop }
        on: { type: storage, op: put, resource: endpointslices, object: '/^default\/shop-/' }
        after: followed
      - id: refused
        short: { en: refused, zh-CN: 被拒绝 }
        title: { en: Every visitor is refused, zh-CN: 所有访客都被拒绝 }
        text:
          en: |-
            Three healthy Pods, and nobody can reach them. If this happens to you, check the labels first: `kubectl get endpointslices` shows if the list is empty.
          zh-CN: 三个 Pod 都正常，访客却一个也进不来。碰到这种情况，先查标签。`kubectl get endpointslices` 能看出端点列表是不是空的。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-answer, to: kubectl, answer: refused }
        on: { type: packet, step: refused }
        after: nobody
  - id: mended
    title: { en: Back to the right label, zh-CN: 改回来 }
    intro:
      en: Correct the label.
      zh-CN: 把标签改对。
    do:
      - kubectl: patch service shop -p '{"spec":{"selector":{"app":"shop"}}}'
      - wait: 6s
    milestones:
      - id: open
        short: { en: open again, zh-CN: 恢复营业 }
        title: { en: The shop is open again, zh-CN: 小店又开门了 }
        text:
          en: |-
            Selector, EndpointSlice, kube-proxy's rules, request: each step follows from the one before. When visitors can't find a Pod, go along this chain and see where it breaks.
          zh-CN: 标签选择器、EndpointSlice、kube-proxy 的规则、请求，一环接一环。访客找不到 Pod 时，就沿着这条链查，看断在哪一环。
        look: [nodes]
        proof: { kind: none }
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: packet, step: answered }
        after: refused
recap:
  - lead: { en: 1 address, zh-CN: 1 个地址 }
    text:
      en: A Service keeps it while Pods come and go. Its selector decides which Pods are in its EndpointSlice.
      zh-CN: Pod 换来换去，Service 的地址一直不变。EndpointSlice 里有哪些 Pod，由标签决定。
  - lead: { en: 0 requests, zh-CN: 0 个请求 }
    text:
      en: None go through kube-proxy. It writes rules, and the kernel of each node follows them.
      zh-CN: 请求从不经过 kube-proxy。它只写规则，转发请求的是每个节点的内核。
  - lead: { en: 1 in 3, zh-CN: 3 个丢 1 个 }
    text:
      en: That many were lost when a Pod was replaced and the rules were not.
      zh-CN: 有个 Pod 已经删除，转发规则却没有更新。
challenges:
  - id: aside
    title:
      en: Take a Pod away from the visitors without stopping it
      zh-CN: 不停掉 Pod，只让它不再接待访客
    hint:
      en: The Service looks for a label, and so does the ReplicaSet. `kubectl label pod $pod(shop-) app-` takes the label off one Pod.
      zh-CN: Service 看标签，ReplicaSet 也看。`kubectl label pod $pod(shop-) app-` 会去掉一个 Pod 的标签。
    from: open
    compare:
      en: In the lesson, the Pod was deleted.
      zh-CN: 这一课里，那个 Pod 被删除了。
    goal:
      - event: { type: response, to: kubectl, method: [PATCH, PUT], resource: pods, status: '200' }
      - pods: { prefix: shop-, phase: Running, ready: true, count: 4 }
    broken: { en: A visitor waited in vain, zh-CN: 有访客白等了 }
    keep:
      - answered: default/shop
  - id: bakery
    title:
      en: Open a bakery and send the visitors there, without losing one
      zh-CN: 开一家面包店，把访客引过去，一个也不能丢
    hint:
      en: 'Start with `kubectl create deployment bakery --image=nginx:1.29`. Once it''s ready, change the label that the Service looks for: `kubectl set selector service shop app=bakery`'
      zh-CN: 先运行 `kubectl create deployment bakery --image=nginx:1.29`。等它就绪，再改 Service 要找的标签：`kubectl set selector service shop app=bakery`
    from: open
    compare:
      en: In the lesson, a wrong label shut everybody out. `kubectl edit service shop` opens the Service with its `selector`.
      zh-CN: 这一课里，写错的标签让所有访客都进不来。`kubectl edit service shop` 能修改 Service 的 `selector`。
    goal:
      - event: { type: packet, step: answered, pod: '/^default\/bakery-/' }
    broken: { en: A visitor was lost, zh-CN: 丢了一个访客 }
    keep:
      - answered: default/shop
tests:
  # Client requests need no cause.
  withoutCause: [lost, refused, open]
  solutions:
    aside:
      - kubectl: label pod -l app=shop --field-selector=spec.nodeName=node-1 app-
    bakery:
      - kubectl: create deployment bakery --image=nginx:1.29 --replicas=2
      - wait: 20s
      - kubectl: patch service shop -p '{"spec":{"selector":{"app":"bakery"}}}'
  attempts:
    - challenge: aside
      if: a power cut loses a client
      outcome: broken
      do:
        - fault: { fault: host-down, target: node-2 }
        - wait: 4s
    - challenge: bakery
      if: a power cut loses a client
      outcome: broken
      do:
        - fault: { fault: host-down, target: node-2 }
        - wait: 4s
    - challenge: aside
      if: a fourth Pod is only added
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=4
    - turn: address
      if: it uses describe
      outcome: reached
      do:
        - kubectl: describe svc shop
    - turn: address
      if: it shows the Deployment
      outcome: open
      do:
        - kubectl: get deployment shop
    - turn: stopped
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: node-3/kube-proxy }
    - turn: stopped
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: node-1/kube-proxy }
