# Covers a Service's ClusterIP, endpoints and proxy rules, then a Pod failure under load and a mistyped selector.
formatVersion: 1
name: service-requests
title: { en: 'Services: how does traffic reach your Pods?', zh-CN: Service：流量如何到达 Pod？ }
about:
  en: >-
    The shop runs in three **Pods**. Pods come and go, and each new one gets its own IP address. So how does a visitor’s request find
    a working Pod?
  zh-CN: >-
    小店运行在三个 **Pod** 里。Pod 随时可能被替换，IP 地址也会跟着变。那么，访客的请求是怎么找到可用的 Pod 的？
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
    title: { en: A stable IP address, zh-CN: 固定的 IP 地址 }
    intro:
      en: First, look back at how the shop was exposed.
      zh-CN: 先回顾一下，小店是怎么对外暴露的。
    milestones:
      - id: address
        handsOn:
          ask:
            en: Show the Service `shop`.
            zh-CN: 查看 Service `shop`。
          form: goal
          line: kubectl get service shop
          goal:
            - says: { en: 'the Service `shop`', zh-CN: 'Service `shop`' }
              when:
                - output: { stdout: 'NodePort|service/shop\n' }
        short: { en: ClusterIP, zh-CN: ClusterIP }
        title: { en: The Service has a stable IP address, zh-CN: Service 有固定的 IP 地址 }
        text:
          en: |-
            This [[**Service**]] has a name and an IP address, the [[**ClusterIP**]], that stay the same as Pods come and go. But a Service is an API object, not a running process. So what forwards requests to the Pods?

            By default, a Service is only reachable inside the cluster. This one has the type **NodePort**, so external clients can also reach it through a port on every node.
          zh-CN: |-
            不管 Pod 怎么换，这个 [[**Service**]] 的名字和 IP 地址（[[**ClusterIP**]]）都不变。可 Service 只是 API 对象，不是进程。那么请求是怎么转发到 Pod 的？

            Service 默认只能在集群内访问。这个 Service 的类型是 **NodePort**，所以外部客户端还可以通过各节点上的一个端口访问。
        look: [nodes]
        subject: [service]
        hops:
          - { type: request, from: kubectl, method: POST, resource: services }
        proof: { kind: object, key: services/default/shop, fields: [spec.clusterIP, spec.selector] }
        on: { type: storage, op: put, resource: services, object: default/shop }
      - id: list
        handsOn:
          ask:
            en: List the EndpointSlices, which hold the Pod IPs behind each Service.
            zh-CN: 列出 EndpointSlice，其中记录了各 Service 后端的 Pod IP。
          form: copy
          line: kubectl get endpointslices
          goal:
            - says:
                en: the EndpointSlice of the Service `shop`
                zh-CN: Service `shop` 的 EndpointSlice
              when:
                - event: { type: request, from: kubectl, method: GET, resource: [endpointslices, endpoints] }
                - output: { stdout: shop }
        short: { en: endpoints, zh-CN: 端点列表 }
        title: { en: A controller creates an EndpointSlice, zh-CN: 控制器创建 EndpointSlice }
        text:
          en: A controller records the Pods’ IP addresses in an EndpointSlice.
          zh-CN: 控制器把 Pod 的 IP 地址写入 EndpointSlice。
        on: { type: storage, op: put, resource: endpointslices, object: '/^default\/shop-/' }
        after: address
      - id: rules
        view: lists
        joins: true
        short: { en: rules, zh-CN: 规则 }
        title: { en: kube-proxy turns endpoints into forwarding rules, zh-CN: kube-proxy 根据端点生成转发规则 }
        text:
          en: |-
            A controller finds the Pods matching the [[Service]]’s **label selector**, `app=shop`, and records their addresses as [[**endpoints**]] in an [[**EndpointSlice**]]. Each node’s [[**kube-proxy**]] turns these into kernel rules that forward traffic. Despite what some courses say, it doesn’t create the Service.

            A Pod that isn’t ready stays in the EndpointSlice, marked `ready: false`, and normally receives no new connections.

            Here kube-proxy runs in its default iptables mode, whose rules pick a random endpoint for each connection. The newer nftables mode does the same.
          zh-CN: |-
            控制器按**标签选择器** `app=shop` 找出 Pod，把它们的地址（端点）写入 [[**EndpointSlice**]]。各节点的 [[**kube-proxy**]] 据此在内核中生成规则，把流量转发给其中一个端点。有的教材说 kube-proxy 创建 [[Service]]，其实它只写规则。

            未就绪的 Pod 仍在 EndpointSlice 里，但标记为 `ready: false`，通常不会收到新连接。

            这里的 kube-proxy 使用默认的 iptables 模式，规则会为每个连接随机选择端点。较新的 nftables 模式也是如此。
        look: [nodes]
        subject: [process/kube-proxy, endpointslice]
        proof: { kind: none }
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
        on:
          - { type: network, step: rules-synced, process: node-1/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-2/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
          - { type: network, step: rules-synced, process: node-3/kube-proxy, summary: '/default\/shop 10\.[\d.]+:80 → 10/' }
        after: list
      - id: chosen
        short: { en: routed, zh-CN: 选中 Pod }
        title: { en: The rules on node-3 pick a Pod, zh-CN: node-3 的规则选出一个 Pod }
        text:
          en: The rules on node-3 pick a Pod.
          zh-CN: node-3 的规则选出一个 Pod。
        on: { type: packet, step: routed }
        after: rules
      - id: answered
        joins: true
        short: { en: response, zh-CN: 响应 }
        title: { en: The rules on node-3 route a request to a Pod, zh-CN: node-3 按规则把请求转发给 Pod }
        text:
          en: |-
            The request arrives at [[node-3]], whose kernel forwards it to an endpoint. The response returns the same way, and the control plane isn’t involved at all. The next connection may go to a different Pod.
          zh-CN: |-
            请求到达 [[node-3]] 后，由内核转发给一个端点，响应沿原路返回，整个过程不经过控制平面。下一个连接可能被转发给另一个 Pod。
        look: [nodes]
        subject: [rules/node-3]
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
      en: Delete a Pod. Its replacement gets a different IP address.
      zh-CN: 删除一个 Pod，新建的 Pod 会有不同的 IP 地址。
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
        title: { en: The rules are updated for the new Pod, zh-CN: Pod 被替换后，转发规则随之更新 }
        text:
          en: |-
            The controller updated the [[EndpointSlice]], and [[kube-proxy]] updated the rules on each node. Here that takes about a second. In the meantime, a request may still be routed to the old Pod and fail.
          zh-CN: |-
            控制器更新了 [[EndpointSlice]]，各节点的 [[kube-proxy]] 随之更新规则，这里大约用了一秒。在此期间，请求仍可能发往旧 Pod，因而失败。
        look: [kube-controller-manager-1, nodes]
        subject: [pod/new, rules/node-3]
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
        review: { subject: [process/node-3/kube-proxy] }
        premise:
          en: All traffic for a Service with three Pods enters through node-3.
          zh-CN: Service 有三个 Pod，流量都从 node-3 进入。
        ask:
          en: You stop kube-proxy there. What happens to requests?
          zh-CN: 停掉该节点的 kube-proxy，请求会怎样？
        options:
          - id: all
            text: { en: They all fail, zh-CN: 全部失败 }
            right: false
            because:
              en: The rules are in the kernel, and they work without kube-proxy.
              zh-CN: 内核里的规则还在，kube-proxy 停止后依然有效。
          - id: nothing
            text: { en: They succeed as before, zh-CN: 照常成功 }
            right: true
            because:
              en: The rules are in the kernel, and they stay there without kube-proxy.
              zh-CN: 即使 kube-proxy 停了，规则也仍然保留在内核里。
          - id: third
            text: { en: Two out of three succeed, zh-CN: 三分之二成功 }
            right: false
            because:
              en: The rules still point to three healthy Pods.
              zh-CN: 规则仍指向原来的三个 Pod，它们都正常。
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
        handsOn:
          ask:
            en: Stop kube-proxy on node-3.
            zh-CN: 停掉 node-3 上的 kube-proxy。
          form: switch
          goal:
            - event: { type: process, step: down, target: node-3/kube-proxy }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: 'kube-proxy is down, but requests still succeed', zh-CN: kube-proxy 停了，请求照常成功 }
        text:
          en: |-
            Despite its name, [[kube-proxy]] doesn’t handle requests itself. It only writes the rules, and the kernel forwards the traffic. But now nothing updates the rules on [[node-3]].
          zh-CN: kube-proxy 虽然叫代理，却只负责写规则，转发请求的是内核。不过，[[node-3]] 的规则现在不再更新了。
        look: [nodes]
        subject: [process/node-3/kube-proxy]
        proof: { kind: none }
        on: { type: process, step: down, target: node-3/kube-proxy }
        after: replaced
    questions:
      - id: old-rules
        after: stopped
        review: { subject: [process/node-3/kube-proxy] }
        premise:
          en: All traffic enters through node-3, where kube-proxy is stopped.
          zh-CN: 流量都从 node-3 进入，该节点的 kube-proxy 已停止。
        ask:
          en: One of the Service’s three Pods is replaced. What happens to requests?
          zh-CN: Service 有三个 Pod，如果替换其中一个，请求会怎样？
        options:
          - id: third
            text: { en: About a third fail, zh-CN: 约三分之一失败 }
            right: true
            because:
              en: One of the three Pods in node-3’s rules no longer exists.
              zh-CN: node-3 的规则指向三个 Pod，其中一个已被删除。
          - id: all
            text: { en: They all fail, zh-CN: 全部失败 }
            right: false
            because:
              en: Two of the three Pods in node-3’s rules are still there.
              zh-CN: node-3 的规则指向三个 Pod，其中两个仍在运行。
          - id: nothing
            text: { en: They all succeed, zh-CN: 全部成功 }
            right: false
            because:
              en: The new Pod is healthy, but node-3’s rules still point to the deleted one.
              zh-CN: 新 Pod 没问题，可 node-3 的规则仍指向已删除的 Pod。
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
        short: { en: stale rules, zh-CN: 规则未更新 }
        title: { en: About a third of the requests fail, zh-CN: 约三分之一的请求失败 }
        text:
          en: The rules on [[node-3]] are stale, so they still route traffic to the deleted Pod. The other two nodes are up to date, but no requests enter through them.
          zh-CN: node-3 的规则没有更新，仍把部分请求转发给已删除的 Pod。另外两个节点的规则已经更新，但流量不从这两个节点进入。
        look: [nodes]
        subject: [rules/node-3]
        proof: { kind: none }
        hops:
          - { type: runtime, step: sandbox-stopped }
          - { type: traffic-request, from: kubectl }
        on: { type: packet, step: timed-out }
        after: stopped
  - id: rules-follow
    title: { en: The rules catch up, zh-CN: 规则恢复同步 }
    intro:
      en: kube-proxy starts again.
      zh-CN: 重新启动 kube-proxy。
    do:
      - heal: proxy
      - wait: 7s
    milestones:
      - id: followed
        short: { en: new rules, zh-CN: 新规则 }
        title: { en: kube-proxy is back and rewrites the rules, zh-CN: kube-proxy 恢复，更新了规则 }
        text:
          en: |-
            Using **list-watch**, [[kube-proxy]] reads the current [[EndpointSlice]] and updates the rules right away. Even in normal operation, the rules lag slightly behind the endpoints, here by about a second.

            To cover that gap, add a `preStop` hook, an action that runs before the container is stopped. If the hook sleeps for a few seconds, the terminating Pod keeps serving requests.
          zh-CN: |-
            [[kube-proxy]] 通过 **list-watch** 读到最新的 [[EndpointSlice]]，马上更新了规则。即使一切正常，规则的更新也比端点的变化稍晚，本例中大约晚一秒。

            要避免请求在此期间失败，可以配置 `preStop` 钩子，让容器终止前先等几秒，继续处理请求。
        look: [nodes]
        subject: [process/node-3/kube-proxy, rules/node-3]
        proof: { kind: none }
        hops:
          - { type: process, step: up, target: node-3/kube-proxy }
          - { type: response, to: node-3/kube-proxy }
        on: { type: network, step: rules-synced, process: node-3/kube-proxy }
        after: lost
    questions:
      - id: typo
        after: followed
        review: { subject: [service] }
        premise:
          en: A Service selects its Pods by the label `app=shop`.
          zh-CN: Service 通过标签 `app=shop` 选择 Pod。
        ask:
          en: You mistype the selector as `app=shopp`, which matches no Pods. What does kubectl print?
          zh-CN: 你把标签选择器错打成 `app=shopp`，匹配不到任何 Pod。kubectl 会显示什么？
        options:
          - id: error
            text: { en: 'An error: no such Pods', zh-CN: 报错：没有这样的 Pod }
            right: false
            because:
              en: A selector that matches nothing is valid, because the Pods might be created later.
              zh-CN: 匹配的 Pod 可能稍后才创建，所以暂时匹配不到不算错误。
          - id: warning
            text: { en: A warning about the typo, zh-CN: 警告：标签可能打错了 }
            right: false
            because:
              en: To Kubernetes, `shopp` is a label value like any other.
              zh-CN: 对 Kubernetes 来说，`shopp` 也是合法的标签值。
          - id: fine
            text: { en: A success message, zh-CN: 修改成功 }
            right: true
            because:
              en: A selector that matches nothing is valid, because the Pods might be created later.
              zh-CN: 匹配的 Pod 可能稍后才创建，所以暂时匹配不到不算错误。
  - id: typo
    title: { en: A typo in the selector, zh-CN: 标签选择器写错了 }
    intro:
      en: Misspell the Service’s selector.
      zh-CN: 故意写错 Service 的标签选择器。
    do:
      - kubectl: set selector service shop app=shopp
      - wait: 6s
    milestones:
      - id: nobody
        short: { en: no endpoints, zh-CN: 没有端点 }
        title: { en: The Service now has no endpoints, zh-CN: 修改成功，Service 却没有端点了 }
        text:
          en: |-
            No Pod has the label `app=shopp`, so the controller empties the [[EndpointSlice]] without reporting an error. Requests keep succeeding only until [[kube-proxy]] updates the rules.

            `kubectl set selector` replaces the whole selector. You could make the same change with `kubectl edit service shop`, under `spec.selector`. The `app: shop` under `metadata.labels` is the Service’s own label and doesn’t select Pods.
          zh-CN: |-
            没有 Pod 带标签 `app=shopp`，所以控制器清空了 [[EndpointSlice]]，而且不会报错。请求暂时还能成功，等 [[kube-proxy]] 更新规则后就会失败。

            `kubectl set selector` 会替换整个标签选择器。也可以用 `kubectl edit service shop` 修改 `spec.selector`，效果相同。注意，`metadata.labels` 下的 `app: shop` 是 Service 自身的标签，不用于选择 Pod。
        look: [kube-controller-manager-1, nodes]
        subject: [service, endpointslice]
        proof: { kind: backends, service: default/shop }
        on: { type: storage, op: put, resource: endpointslices, object: '/^default\/shop-/' }
        after: followed
      - id: refused
        handsOn:
          ask:
            en: List the EndpointSlices again to check the shop’s endpoints.
            zh-CN: 再次列出 EndpointSlice，检查小店的端点。
          form: goal
          line: kubectl get endpointslices
          goal:
            - says:
                en: the EndpointSlice of the Service `shop`
                zh-CN: Service `shop` 的 EndpointSlice
              when:
                - event: { type: request, from: kubectl, method: GET, resource: [endpointslices, endpoints] }
                - output: { stdout: shop }
        short: { en: refused, zh-CN: 被拒绝 }
        title: { en: Every connection is refused, zh-CN: 所有连接都被拒绝 }
        text:
          en: |-
            All three Pods are healthy, but the shop’s [[EndpointSlice]] lists none of them, so the rules reject connections. When a Service has no endpoints, compare its selector with the Pods’ labels. Here, `kubectl set selector service shop app=shopp` introduced a typo.

            `kubectl describe service shop` shows the selector, and `kubectl get pods --show-labels` shows the labels.
          zh-CN: |-
            三个 Pod 都正常，但 [[EndpointSlice]] 是空的，所以连接被拒绝。Service 没有端点时，要核对标签选择器和 Pod 的标签。这次是 `kubectl set selector service shop app=shopp` 打错了字。

            标签选择器可以用 `kubectl describe service shop` 查看，Pod 的标签可以用 `kubectl get pods --show-labels` 查看。
        look: [nodes]
        subject: [rules/node-3]
        proof: { kind: none }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-answer, to: kubectl, answer: refused }
        on: { type: packet, step: refused }
        after: nobody
  - id: mended
    title: { en: Fix the selector, zh-CN: 修正标签选择器 }
    intro:
      en: Correct the selector.
      zh-CN: 把标签选择器改回来。
    do:
      - kubectl: set selector service shop app=shop
      - wait: 6s
    milestones:
      - id: open
        handsOn:
          ask:
            en: Use `kubectl set selector` to point the Service `shop` back at `app=shop`.
            zh-CN: 用 `kubectl set selector` 把 Service `shop` 的标签选择器改回 `app=shop`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: services, object: default/shop, selector: app=shop }
        short: { en: recovered, zh-CN: 服务恢复 }
        title: { en: The Service has endpoints again, zh-CN: Service 的端点恢复了 }
        text:
          en: |-
            The selector determines the endpoints, [[kube-proxy]] turns the endpoints into rules, and the rules route the traffic. When requests don’t reach your Pods, check the selector, the endpoints and the rules, in that order.
          zh-CN: 标签选择器决定端点，[[kube-proxy]] 根据端点生成规则，内核按规则转发流量。请求到不了 Pod 时，就按这个顺序逐项排查。
        look: [nodes]
        subject: [service, endpointslice]
        proof: { kind: none }
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: packet, step: answered }
        after: refused
recap:
  - lead: { en: 1 address, zh-CN: 1 个地址 }
    text:
      en: A Service keeps its ClusterIP while Pods come and go. Its selector determines which Pods are its endpoints.
      zh-CN: Pod 换来换去，Service 的 ClusterIP 不变。哪些 Pod 成为端点，由标签选择器决定。
  - lead: { en: 0 requests, zh-CN: 0 个请求 }
    text:
      en: No requests pass through kube-proxy. It writes the rules, and each node’s kernel forwards the traffic.
      zh-CN: 请求从不经过 kube-proxy。它只写规则，转发请求的是每个节点的内核。
  - lead: { en: 1 in 3, zh-CN: 1/3 失败 }
    text:
      en: About a third of the requests failed while stale rules pointed to a deleted Pod.
      zh-CN: 转发规则未更新，仍指向已删除的 Pod，导致约三分之一的请求失败。
challenges:
  - id: aside
    title:
      en: Remove a Pod from the Service without stopping it
      zh-CN: 把一个 Pod 从 Service 摘除，但让它继续运行
    hint:
      en: |-
        What makes a Pod an endpoint? Compare the selector in `kubectl describe service shop` with `kubectl get pods --show-labels`.

        Both the Service and the ReplicaSet select Pods by label. `kubectl label pod $pod(shop-) app-` removes the label from one Pod.
      zh-CN: |-
        Pod 满足什么条件才会成为端点？对照 `kubectl describe service shop` 里的标签选择器和 `kubectl get pods --show-labels` 的输出。

        Service 和 ReplicaSet 都按标签选择 Pod。`kubectl label pod $pod(shop-) app-` 会去掉一个 Pod 的标签。
    from: open
    compare:
      en: |-
        Edit one of the shop’s Pods so that the Service `shop` stops routing to it. You should end up with four ready Pods, including that one. No request may fail.
      zh-CN: |-
        修改小店的一个 Pod，让 Service `shop` 不再向它转发流量。最终应有四个就绪的 Pod（包括被摘除的 Pod），其间不能有请求失败。
    solved:
      en: |-
        The Service and the ReplicaSet both select by label. A Pod without `app=shop` gets no new connections, and the ReplicaSet creates a replacement. The original keeps running, so you can debug it.
      zh-CN: |-
        Service 和 ReplicaSet 都按标签选择 Pod。Pod 失去 `app=shop` 标签后，不再收到新连接，ReplicaSet 则会补建一个副本。原来的 Pod 仍在运行，方便排查问题。
    goal:
      - event: { type: response, to: kubectl, method: [PATCH, PUT], resource: pods, status: '200' }
      - pods: { prefix: shop-, phase: Running, ready: true, count: 4 }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
    keep:
      - answered: default/shop
  - id: bakery
    title:
      en: Deploy a bakery and switch traffic to it without dropping a request
      zh-CN: 部署面包店并切换流量，不让任何请求失败
    hint:
      en: |-
        In `kubectl describe service shop`, look at `Selector` and `Endpoints`. The selector has to match the bakery’s Pods, but requests fail whenever the Service has no ready endpoints.

        Start with `kubectl create deployment bakery --image=nginx:1.29`, which labels the Pod `app=bakery`. Once that Pod is ready, change the Service’s selector: `kubectl set selector service shop app=bakery`
      zh-CN: |-
        查看 `kubectl describe service shop` 里的 `Selector` 和 `Endpoints`。标签选择器需要匹配面包店的 Pod，但只要 Service 没有就绪的端点，请求就会失败。

        先运行 `kubectl create deployment bakery --image=nginx:1.29`，新 Pod 会带有标签 `app=bakery`。等 Pod 就绪，再改 Service 的标签选择器：`kubectl set selector service shop app=bakery`
    from: open
    compare:
      en: |-
        Create a Deployment named `bakery` from the image `nginx:1.29`, and make the existing Service `shop` route to it. `kubectl create deployment` gives the new Pods the label `app=bakery`.
      zh-CN: |-
        用镜像 `nginx:1.29` 创建名为 `bakery` 的 Deployment，让现有的 Service `shop` 把流量转发给它。`kubectl create deployment` 会给新 Pod 加上标签 `app=bakery`。
    solved:
      en: |-
        A Service routes to any ready Pod that matches its selector, whichever Deployment created it. No request failed, because the Service kept its address and its rules always pointed to a working Pod.
      zh-CN: |-
        只要 Pod 已就绪且匹配标签选择器，Service 就会向它转发流量，与它属于哪个 Deployment 无关。Service 的地址没变，规则也始终指向可用的 Pod，所以没有请求失败。
    goal:
      - event: { type: packet, step: answered, pod: '/^default\/bakery-/' }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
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
      - kubectl: set selector service shop app=bakery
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
    - handsOn: address
      if: it uses describe
      outcome: reached
      do:
        - kubectl: describe svc shop
    - handsOn: address
      if: it shows the Deployment
      outcome: open
      do:
        - kubectl: get deployment shop
    - handsOn: stopped
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: node-3/kube-proxy }
    - handsOn: stopped
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: node-1/kube-proxy }
    - handsOn: list
      if: it describes the Service
      outcome: reached
      do:
        - kubectl: describe service shop
    - handsOn: list
      if: it lists the Pods
      outcome: open
      do:
        - kubectl: get pods -o wide
    - handsOn: refused
      if: it prints YAML
      outcome: reached
      do:
        - kubectl: get endpointslice -o yaml
    - handsOn: refused
      if: it lists the Services
      outcome: open
      do:
        - kubectl: get services
    - handsOn: open
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit service shop
        - edit: { from: 'app: shopp', to: 'app: shop' }
    - handsOn: open
      if: it makes another typo
      outcome: open
      do:
        - kubectl: set selector service shop app=shops
