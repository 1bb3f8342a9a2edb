# Introduces the cluster's components, then stops each control plane component to show what depends on it.
formatVersion: 1
name: who-is-who
title: { en: 'Cluster architecture: which component does what?', zh-CN: 集群架构：各组件负责什么？ }
about:
  en: >-
    This shop runs as three **Pods** in a **cluster**. What creates those Pods, and what decides where they run? First, meet the
    cluster’s components. Then stop them one by one, and see what breaks.
  zh-CN: >-
    小店的三个 **Pod** 运行在一个**集群**里。这些 Pod 由谁创建，又由谁决定在哪个节点上运行？先认识集群的各个组件，再挨个停掉，看看有什么影响。
moment: still-sells
seed: 9
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: architecture
look: [nodes]
prepare:
  - kubectl: get nodes
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=3
  - kubectl: create service loadbalancer shop --tcp=80:80
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  - wait: 3s
  - requests: { service: default/shop }
  - wait: 11s
chapters:
  - id: tour
    title: { en: Meet the components, zh-CN: 认识各个组件 }
    intro:
      en: Follow a request through the cluster’s components.
      zh-CN: 跟着请求，依次认识集群的各个组件。
    milestones:
      - id: you
        handsOn:
          ask:
            en: List the cluster’s nodes.
            zh-CN: 列出集群的节点（nodes）。
          form: blank
          line: kubectl get nodes
          gap: nodes
          goal:
            - says:
                en: a list of all the nodes
                zh-CN: 所有节点的列表
              when:
                - output: { stdout: 'node-1 +Ready|node/node-1\n|name: node-1|"name": "node-1' }
                - output: { stdout: 'node-3 +Ready|node/node-3\n|name: node-3|"name": "node-3' }
        short: { en: API server, zh-CN: API 入口 }
        title: { en: API requests go to kube-apiserver, zh-CN: API 请求都发给 kube-apiserver }
        text:
          en: |-
            **kubectl** sends your commands to [[**kube-apiserver**]], which serves the Kubernetes API. You just used this API to list each **node**. The other components also communicate through this API.
          zh-CN: '**kubectl** 把请求发给集群的 API 入口 [[**kube-apiserver**]]。你刚才就是通过 API 查询**节点**的。其他组件也通过 API 协作。'
        look: [kubectl, kube-apiserver-1, nodes]
        subject: [process/kube-apiserver]
        hops:
          - { type: request, from: kubectl, method: GET, resource: nodes }
        on: { type: request, from: kubectl, method: GET, resource: nodes }
      - id: memory
        short: { en: etcd, zh-CN: etcd }
        title: { en: etcd stores the cluster’s objects, zh-CN: 对象都存在 etcd 里 }
        text:
          en: |-
            [[kube-apiserver]] saved the **Deployment** [[`shop`]], an object, in the key-value store [[**etcd**]]. Its three instances, called members, can tolerate losing one. Courses often put etcd on the master, as kubeadm does by default. Here it’s separate, so each can fail independently.

            The Deployment specifies three replicas, but doesn’t create Pods directly. It manages one **ReplicaSet** for each version of your app, and each ReplicaSet maintains its desired number of Pods.
          zh-CN: |-
            之前创建的 **Deployment** [[`shop`]] 是一个对象，[[kube-apiserver]] 把它存进键值存储 [[**etcd**]]。etcd 有三个成员（实例），可以容忍一个故障。教材里 etcd 常装在 Master 上（kubeadm 默认如此），这里独立部署，便于分别观察两者的故障。

            这个 Deployment 指定了 3 个副本。它不直接创建 Pod，而是为应用的每个版本管理一个 **ReplicaSet**，再由 ReplicaSet 维持 Pod 的数量。
        look: [kube-apiserver-1, etcd]
        subject: [etcd, object/Deployment]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.shop/ }
        on: { type: storage, op: put, resource: deployments, object: default/shop, fresh: 'true' }
        after: you
      - id: deciders
        short: { en: controllers, zh-CN: 创建与调度 }
        title: { en: 'Controllers create Pods, the scheduler picks nodes', zh-CN: 控制器创建 Pod，调度器选择节点 }
        text:
          en: |-
            A **controller** works toward the desired state. One created the Deployment’s ReplicaSet, and another created three Pods. The **scheduler** assigned each Pod to a node. With [[kube-apiserver]] and etcd, these components form the [[**control plane**]], which older courses call the master.

            The core controllers run in one process, **kube-controller-manager**. Like the scheduler, they work by reading and writing API objects, and don’t start containers.
          zh-CN: |-
            **控制器**先为 Deployment 创建 ReplicaSet，再为 ReplicaSet 创建 3 个 Pod，**调度器**为 Pod 分配节点。两者与 [[kube-apiserver]]、etcd 合称[[**控制平面**]]，教材里的 Master（主节点）就是运行控制平面的机器。

            控制器负责让集群达到期望状态，核心控制器都运行在 **kube-controller-manager** 进程里。控制器和调度器都通过读写 API 对象来工作，不负责启动容器。
        look: [kube-apiserver-1, kube-controller-manager-1, kube-scheduler-1]
        subject: [process/kube-controller-manager, process/kube-scheduler]
        hops:
          - { type: watch, event: ADDED, resource: deployments, toKind: kube-controller-manager }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: watch, event: ADDED, resource: pods, toKind: kube-scheduler }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
        on: { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
        after: memory
      - id: started
        short: { en: containers, zh-CN: 容器 }
        title: { en: The containers start, zh-CN: 容器启动 }
        text:
          en: The containers start
          zh-CN: 容器启动
        on: { type: runtime, step: container-started }
        after: deciders
      - id: machines
        joins: true
        short: { en: kubelet, zh-CN: kubelet }
        title: { en: The kubelet starts the Pods on its node, zh-CN: kubelet 启动本节点的 Pod }
        text:
          en: |-
            Each worker node, which some older courses call a slave, runs an agent: the [[**kubelet**]]. It watches [[kube-apiserver]] for Pods assigned to its node, and keeps their containers running. It also sends the node’s **heartbeat**, every 10 seconds by default.

            Most Pods have a single app container, but a Pod can have several.
          zh-CN: |-
            每个节点上都有一个 [[**kubelet**]]，负责管理本节点的 Pod。它监听 [[kube-apiserver]]，发现新 Pod 就启动其中的容器，默认还每 10 秒发送一次节点的**心跳**。运行应用的节点叫工作节点，教材里也叫 Node 或从节点（slave）。

            一个 Pod 可以有多个应用容器，但通常只有一个。
        look: [kube-apiserver-1, nodes]
        subject: [process/kubelet]
        hops:
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: cri, fromKind: kubelet, call: StartContainer }
          - { type: runtime, step: container-started }
          - { type: request, fromKind: kubelet, method: PUT, resource: leases }
        on:
          - { type: request, from: node-1/kubelet, method: PUT, resource: leases }
          - { type: request, from: node-2/kubelet, method: PUT, resource: leases }
          - { type: request, from: node-3/kubelet, method: PUT, resource: leases }
        after: started
  - id: no-scheduler
    title: { en: Without the scheduler, zh-CN: 没有调度器 }
    intro:
      en: The scheduler stops.
      zh-CN: 调度器停了。
    do:
      - fault: { fault: process-down, target: kube-scheduler-1 }
        as: scheduler
    milestones:
      - id: scheduler-stops
        handsOn:
          ask:
            en: Stop the scheduler.
            zh-CN: 停掉调度器 kube-scheduler。
          form: switch
          goal:
            - event: { type: process, step: down, target: kube-scheduler-1 }
        short: { en: no scheduler, zh-CN: 无调度器 }
        title: { en: 'The scheduler is down, with no effect yet', zh-CN: 调度器停了，暂时没有影响 }
        text:
          en: All three Pods are already scheduled, which means that each has been assigned to a node. For now, the scheduler isn’t needed.
          zh-CN: 3 个 Pod 都已经调度到节点上，所以暂时用不到调度器。
        look: [kube-scheduler-1, nodes]
        subject: [process/kube-scheduler]
        on: { type: process, step: down, target: kube-scheduler-1 }
        after: machines
    questions:
      - id: what-without-a-scheduler
        after: scheduler-stops
        review: { subject: [process/kube-scheduler] }
        premise:
          en: kube-scheduler is stopped. The other components are running.
          zh-CN: 调度器已停止。其他组件都正常。
        ask:
          en: You scale a Deployment from three replicas to four. What happens?
          zh-CN: 这时把 Deployment 从 3 个副本扩容到 4 个，会怎样？
        options:
          - id: refused
            text: { en: kubectl shows an error, zh-CN: kubectl 会报错 }
            right: false
            because:
              en: kubectl only updates the Deployment object, which doesn’t involve the scheduler.
              zh-CN: kubectl 只是更新 Deployment 对象，这一步用不到调度器。
          - id: anywhere
            text: { en: The new Pod starts on a random node, zh-CN: 新 Pod 在随机的节点上启动 }
            right: false
            because:
              en: A kubelet doesn’t start a Pod until the Pod is assigned to its node.
              zh-CN: kubelet 只启动分配到本节点的 Pod，而分配节点要靠调度器。
          - id: waits
            text: { en: The new Pod is created but doesn’t start, zh-CN: 新 Pod 能创建，但不会启动 }
            right: true
            because:
              en: A controller creates the Pod, but nothing assigns it to a node.
              zh-CN: 控制器照常创建 Pod，但没有调度器为它分配节点。
  - id: fourth-copy
    title: { en: A fourth replica, zh-CN: 第四个副本 }
    intro:
      en: Scale to four replicas.
      zh-CN: 把 `shop` 扩容到 4 个副本。
    do:
      - kubectl: scale deployment shop --replicas=4
      - wait: 3s
      - kubectl: get pods
    milestones:
      - id: wanted
        handsOn:
          ask:
            en: Scale the Deployment `shop` to 4 replicas.
            zh-CN: 把 Deployment `shop` 扩容到 4 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '4' }
        short: { en: scaled, zh-CN: 扩容 }
        title: { en: A controller creates the fourth Pod, zh-CN: 控制器创建第四个 Pod }
        text:
          en: A controller creates the fourth Pod
          zh-CN: 控制器创建第四个 Pod
        on: { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        after: scheduler-stops
      - id: pending
        joins: true
        short: { en: Pending, zh-CN: Pending }
        title: { en: The fourth Pod stays Pending, zh-CN: 第四个 Pod 一直处于 Pending }
        text:
          en: |-
            The Pod object exists, but it hasn’t been scheduled to a node, so no [[kubelet]] starts its container. kubectl shows the Pod as **Pending**. You won’t find an error, because scheduling was never attempted.
          zh-CN: 第四个 Pod 已经创建，但还没调度到节点，所以容器不会启动，kubectl 显示 **Pending**（等待中）。你找不到任何报错，因为调度根本没有开始。
        look: [kube-controller-manager-1, kube-scheduler-1, nodes]
        subject: [pod/pending]
        hops:
          - { type: request, from: kubectl, method: [PUT, PATCH], resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        proof: { kind: output }
        marks: ['Pending']
        on: { type: output, stdout: /Pending/ }
        after: wanted
  - id: scheduler-returns
    title: { en: The scheduler returns, zh-CN: 调度器恢复 }
    intro:
      en: The scheduler starts again.
      zh-CN: 重新启动调度器。
    do:
      - heal: scheduler
    milestones:
      - id: placed
        short: { en: scheduled, zh-CN: 已调度 }
        title: { en: The scheduler picks up the Pending Pod, zh-CN: 调度器为 Pending 的 Pod 分配节点 }
        text:
          en: |-
            On startup, the scheduler lists the Pods, finds the unscheduled one and assigns it to a node. The scheduler also watches for further changes. Controllers and kubelets use the same **list-watch** pattern, so they can catch up after an outage, too.

            Why the delay? A cluster can run several instances of the scheduler, but only the one that holds a lock, called a **Lease**, is active. The old process was killed before it could release the Lease, so the new one waited 15 seconds for the Lease to expire. A clean shutdown releases the Lease right away.
          zh-CN: |-
            调度器启动后先列出（list）所有 Pod，再**监听**（watch）后续变化，所以能发现未调度的 Pod。这叫 **list-watch**。控制器和 [[kubelet]] 同样如此，即使重启过，也能同步到最新状态。

            为什么等了一会儿？调度器可以运行多个实例，但只有持有**租约**（Lease）的实例才工作。旧进程被强制终止，来不及释放租约，新进程只好等 15 秒，让租约过期。正常退出时，调度器会主动释放租约。
        look: [kube-scheduler-1, nodes]
        subject: [process/kube-scheduler]
        hops:
          - { type: process, step: up, target: kube-scheduler-1 }
          - { type: request, fromKind: kube-scheduler, method: GET, watch: 'false', resource: pods }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
          - { type: runtime, step: container-started }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: pending
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 4 }
  - id: no-controllers
    title: { en: Without the controllers, zh-CN: 没有控制器 }
    intro:
      en: The controllers stop.
      zh-CN: 控制器停了。
    do:
      - fault: { fault: process-down, target: kube-controller-manager-1 }
        as: controllers
    milestones:
      - id: controllers-stop
        short: { en: no controllers, zh-CN: 无控制器 }
        title: { en: 'The controllers are down, but the Pods keep running', zh-CN: 控制器停了，Pod 照样运行 }
        text:
          en: |-
            Controllers compare the desired state with the current state and correct any difference, such as a missing Pod. That’s called **reconciling**. For now the two states match, so you see no effect.
          zh-CN: 控制器不断对比期望状态和当前状态，并消除差异，比如补上缺少的 Pod。这叫**调谐**（reconcile）。现在两种状态一致，所以看不出影响。
        look: [kube-controller-manager-1, nodes]
        subject: [process/kube-controller-manager]
        on: { type: process, step: down, target: kube-controller-manager-1 }
        after: placed
  - id: created-and-nothing
    title: { en: A new Deployment, zh-CN: 新建 Deployment }
    intro:
      en: Create another Deployment, for a blog.
      zh-CN: 再为博客创建一个 Deployment。
    do:
      - kubectl: create deployment blog --image=nginx:1.29
      - wait: 5s
      - kubectl: get deployments
    milestones:
      - id: nothing
        short: { en: no Pod, zh-CN: 没有 Pod }
        title: { en: 'The Deployment is created, but has no Pod', zh-CN: Deployment 已创建，却没有 Pod }
        text:
          en: |-
            kubectl prints `created` because the Deployment was stored, but storing it doesn’t start anything. With the controllers down, nothing creates the ReplicaSet or its Pod, so the blog stays at `0/1`.
          zh-CN: kubectl 显示 `created`，因为 Deployment 确实已经保存。但创建 ReplicaSet 和 Pod 是控制器的工作，而控制器已停止，所以博客的就绪副本数一直是 `0/1`。
        look: [kubectl, kube-apiserver-1, kube-controller-manager-1]
        subject: [object/blog]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.blog/ }
          - { type: response, to: kubectl, method: POST, resource: deployments }
          - { type: response, to: kubectl, method: GET, resource: deployments }
        proof: { kind: output }
        marks: ['^blog ']
        on: { type: output, stdout: '/blog +0\/1/' }
        after: controllers-stop
  - id: controllers-return
    title: { en: The controllers return, zh-CN: 控制器恢复 }
    intro:
      en: The controllers start again.
      zh-CN: 重新启动控制器。
    do:
      - heal: controllers
    milestones:
      - id: made-up
        short: { en: reconciled, zh-CN: 调谐 }
        title: { en: The controllers catch up and the blog starts, zh-CN: 控制器恢复调谐，博客启动了 }
        text:
          en: |-
            The Deployment controller creates the missing ReplicaSet, and the ReplicaSet controller creates its Pod. The scheduler picks a node, whose [[kubelet]] starts the container. Each component does its own job, without a central coordinator.
          zh-CN: Deployment 控制器创建 ReplicaSet，ReplicaSet 控制器创建 Pod，调度器选择节点，[[kubelet]] 启动容器。这些组件各司其职，不需要统一指挥。
        look: [kube-controller-manager-1, kube-scheduler-1, nodes]
        subject: [process/kube-controller-manager, pod/blog]
        hops:
          - { type: process, step: up, target: kube-controller-manager-1 }
          - { type: request, fromKind: kube-controller-manager, method: GET, watch: 'false', resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/blog, readyReplicas: '1' }
        after: nothing
    questions:
      - id: what-do-visitors-notice
        after: made-up
        review: { subject: [pod/shop] }
        premise:
          en: The shop’s Pods are running.
          zh-CN: 小店的 Pod 都在正常运行。
        ask:
          en: You stop kube-apiserver. What changes for visitors?
          zh-CN: 这时停掉 kube-apiserver，对访客有什么影响？
        options:
          - id: down
            text: { en: The shop is down, zh-CN: 小店打不开了 }
            right: false
            because:
              en: The shop’s containers keep running on the nodes without kube-apiserver.
              zh-CN: 即使 kube-apiserver 停了，小店的容器也会继续运行。
          - id: slow
            text: { en: The shop gets slower, zh-CN: 小店变慢了 }
            right: false
            because:
              en: The shop’s traffic doesn’t pass through kube-apiserver, so it isn’t delayed.
              zh-CN: 小店的流量不经过 kube-apiserver，所以不会变慢。
          - id: nothing
            text: { en: Nothing changes, zh-CN: 没有影响 }
            right: true
            because:
              en: Requests reach the Pods without passing through kube-apiserver.
              zh-CN: 请求经节点到达 Pod，不经过 kube-apiserver。
    expect:
      - pods: { prefix: blog-, phase: Running, ready: true, count: 1 }
  - id: no-apiserver
    title: { en: Without kube-apiserver, zh-CN: 没有 kube-apiserver }
    intro:
      en: kube-apiserver stops.
      zh-CN: kube-apiserver 停了。
    do:
      - fault: { fault: process-down, target: kube-apiserver-1 }
        as: apiserver
      - wait: 1s
      - kubectl: get pods
    milestones:
      - id: apiserver-stops
        short: { en: API down, zh-CN: API 中断 }
        title: { en: kube-apiserver stops, zh-CN: kube-apiserver 停了 }
        text:
          en: kube-apiserver stops
          zh-CN: kube-apiserver 停了
        on: { type: process, step: down, target: kube-apiserver-1 }
        after: made-up
      - id: closed
        joins: true
        short: { en: refused, zh-CN: 连接被拒 }
        title: { en: kubectl can’t connect, zh-CN: kubectl 连不上集群 }
        text:
          en: |-
            You can’t read or change any objects, and neither can the controllers, the scheduler or the kubelets. Their watches are disconnected, so they keep trying to reconnect.
          zh-CN: 你无法查看或修改任何对象。控制器、调度器和 [[kubelet]] 也一样，它们的监听都已断开，只能不断尝试重连。
        look: [kubectl, kube-apiserver-1, nodes]
        subject: [process/kubectl, process/kube-apiserver]
        proof: { kind: output }
        on: { type: output, stderr: /refused/ }
        after: apiserver-stops
  - id: visitors
    title: { en: Application traffic, zh-CN: 业务流量 }
    intro:
      en: Wait a moment, and watch the traffic.
      zh-CN: 等一会儿，观察访客的请求。
    do:
      - wait: 4s
    milestones:
      - id: still-sells
        short: { en: serving, zh-CN: 照常服务 }
        title: { en: The Pods keep serving requests, zh-CN: Pod 照常处理请求 }
        text:
          en: Existing Pods keep running and receiving traffic without the control plane. However, you can’t change them until [[kube-apiserver]] is back.
          zh-CN: 即使控制平面不可用，已有的 Pod 也照样运行并接收流量。只是在 [[kube-apiserver]] 恢复之前，你无法修改这些 Pod。
        look: [nodes]
        subject: [pod/shop]
        hops:
          - { type: traffic-request, from: kubectl }
        proof: { kind: none }
        on: { type: packet, step: answered }
        after: closed
  - id: crash
    title: { en: A container crashes, zh-CN: 容器崩溃 }
    intro:
      en: At the worst possible moment, a container crashes.
      zh-CN: 偏偏这时候，有个容器崩溃了。
    button: { en: Crash a container, zh-CN: 让容器崩溃 }
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
    milestones:
      - id: restarted
        short: { en: restarted, zh-CN: 重启 }
        title: { en: The kubelet restarts the container on its own, zh-CN: kubelet 自己重启了容器 }
        text:
          en: |-
            The [[kubelet]] already knows which Pods should run on its node, so it can restart their containers without [[kube-apiserver]]. A node failure would be worse: without the control plane, that node’s Pods wouldn’t be replaced.
          zh-CN: kubelet 缓存了本节点的 Pod 配置，所以能自行重启容器。要是节点宕机就麻烦了，因为控制平面不可用时，Pod 无法在其他节点上重建。
        look: [nodes]
        subject: [process/node-2/kubelet, pod/restarted]
        on: { type: runtime, step: container-started, pod: '/shop-/' }
        after: still-sells
  - id: apiserver-returns
    title: { en: kube-apiserver returns, zh-CN: kube-apiserver 恢复 }
    intro:
      en: kube-apiserver starts again.
      zh-CN: 重新启动 kube-apiserver。
    do:
      - heal: apiserver
      - until:
          - node: { name: node-1, ready: 'True' }
      # Clients reconnect with backoff. Wait until all of them have reestablished their watches.
      - wait: 30s
      - kubectl: get pods
    milestones:
      - id: open
        short: { en: recovered, zh-CN: 恢复 }
        title: { en: 'kube-apiserver is back, with no data lost', zh-CN: kube-apiserver 恢复，数据都还在 }
        text:
          en: |-
            [[kube-apiserver]] lost nothing, because the objects are stored in etcd. The other components reconnect their watches and carry on. The `RESTARTS` column now shows the crash that happened during the outage.
          zh-CN: 对象都存在 etcd 里，所以 [[kube-apiserver]] 重启不会丢数据。其他组件恢复监听，继续工作。从 `RESTARTS` 一列能看到刚才那次容器重启。
        look: [kubectl, control-plane, nodes]
        subject: [process/kube-apiserver, etcd]
        hops:
          - { type: process, step: up, target: kube-apiserver-1 }
          - { type: request, fromKind: [kube-controller-manager, kube-scheduler, kubelet], watch: 'true', resource: pods }
          - { type: request, fromKind: kubelet, method: PATCH, resource: pods, subresource: status }
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, method: GET, resource: pods }
        proof: { kind: output }
        on: { type: output, stdout: /Running/ }
        after: restarted
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 4 }
recap:
  - lead: { en: 1 API, zh-CN: 1 个入口 }
    text:
      en: kubectl and the components read and write objects through kube-apiserver, which stores them in etcd.
      zh-CN: kubectl 和各组件都通过 kube-apiserver 读写对象，对象保存在 etcd 里。
  - lead: { en: 2 components, zh-CN: 2 个组件 }
    text:
      en: kube-controller-manager creates a Deployment’s ReplicaSet, then that ReplicaSet’s Pods. The scheduler assigns them to nodes.
      zh-CN: kube-controller-manager 为 Deployment 创建 ReplicaSet，再为 ReplicaSet 创建 Pod；调度器分配节点。
  - lead: { en: 3 nodes, zh-CN: 3 个节点 }
    text:
      en: Each node’s kubelet starts your containers, and restarts crashed ones even while the control plane is down.
      zh-CN: 容器在节点上运行。即使控制平面宕机，kubelet 也会重启崩溃的容器。
challenges:
  - id: find-the-gap
    title:
      en: Delete a shop Pod without it being replaced. Then let the cluster replace it
      zh-CN: 删除小店的一个 Pod，先不让集群重建它，之后再允许重建
    hint:
      en: |-
        `kubectl get replicasets` shows the desired and current numbers of Pods. Which component acts when they differ?

        Stop kube-controller-manager and run `kubectl delete pod $pod(shop-)`. Then start kube-controller-manager again, and wait about 15 seconds.
      zh-CN: |-
        `kubectl get replicasets` 会显示 Pod 的期望数量和当前数量。两者不一致时，由哪个组件处理？

        停掉 kube-controller-manager，执行 `kubectl delete pod $pod(shop-)`。再重新启动 kube-controller-manager，等待 15 秒左右。
    solved:
      en: The ReplicaSet controller doesn’t need to see a deletion happen. When it starts, it compares the existing Pods with the desired count and creates any that are missing.
      zh-CN: ReplicaSet 控制器即使错过了删除事件也没关系。它启动后会对比现有的 Pod 数量和期望副本数，补上缺少的 Pod。
    from: open
    compare:
      en: Stop one component so that no replacement Pod is even created, then delete a Pod. Finish with four ready shop Pods. Click a component in the diagram to stop or start it. `kubectl get pods` shows the Pods’ full names.
      zh-CN: 先停掉一个组件，让集群无法创建替代的 Pod，再删除 Pod。最后小店要有 4 个就绪的 Pod。点一下图里的组件，就能停止或重新启动它。Pod 的全名用 `kubectl get pods` 查。
    goal:
      - says: { en: The component that replaces Pods is stopped, zh-CN: 负责重建 Pod 的组件已停止 }
        when:
          - event: { type: process, step: down, target: kube-controller-manager-1 }
      - says: { en: A shop Pod is deleted, zh-CN: 删掉了小店的一个 Pod }
        follows: true
        when:
          - event: { type: response, to: kubectl, method: DELETE, resource: pods, object: '/^default\/shop-/', status: '200' }
      - says: { en: The component is back and has replaced the Pod, zh-CN: 该组件恢复，补上了这个 Pod }
        follows: true
        when:
          - event: { type: process, step: up, target: kube-controller-manager-1 }
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 4 }
  - id: headless
    title:
      en: Stop three control plane components, then restart them, without downtime
      zh-CN: 在小店不停机的前提下，停掉并恢复三个控制平面组件
    hint:
      en: |-
        Follow the shop’s traffic in the diagram. Does it pass through any of these three components?

        Right-click `kube-scheduler`, `kube-controller-manager` and `kube-apiserver`. Use each component’s menu to stop it. Once all three are down, start them again.
      zh-CN: |-
        在图里观察小店的流量：它经过这三个组件吗？

        右键点击 `kube-scheduler`、`kube-controller-manager` 和 `kube-apiserver`，通过菜单先把它们全部停掉，再重新启动。
    solved:
      en: The control plane manages Pods but doesn’t carry their traffic, so the shop kept serving. The restarted components can resume their work because the cluster’s state is stored in etcd.
      zh-CN: 控制平面只管理 Pod，不转发业务流量，所以小店照常服务。集群状态保存在 etcd 里，组件重启后就能继续工作。
    from: open
    compare:
      en: kube-scheduler, kube-controller-manager and kube-apiserver must all be down at the same time before you restart them. No request to the shop may fail.
      zh-CN: 先让 kube-scheduler、kube-controller-manager 和 kube-apiserver 同时处于停止状态，再全部重新启动。其间访问小店的请求不能失败。
    goal:
      - says: { en: All three have stopped, zh-CN: 三个组件都已停止 }
        when:
          - event: { type: process, step: down, target: kube-scheduler-1 }
          - event: { type: process, step: down, target: kube-controller-manager-1 }
          - event: { type: process, step: down, target: kube-apiserver-1 }
      - says: { en: 'After that, all three are started again', zh-CN: 随后三个组件都已重新启动 }
        follows: true
        when:
          - event: { type: process, step: up, target: kube-scheduler-1 }
          - event: { type: process, step: up, target: kube-controller-manager-1 }
          - event: { type: process, step: up, target: kube-apiserver-1 }
          - node: { name: node-1, ready: 'True' }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
    keep:
      - answered: default/shop
tests:
  # Heartbeats and client requests need no cause. A new leader starts when the old one's Lease has expired.
  withoutCause: [machines, made-up, still-sells]
  solutions:
    find-the-gap:
      - fault: { fault: process-down, target: kube-controller-manager-1 }
      - kubectl: delete pod -l app=shop
      - heal: fault-5
    headless:
      - fault: { fault: process-down, target: kube-scheduler-1 }
      - fault: { fault: process-down, target: kube-controller-manager-1 }
      - fault: { fault: process-down, target: kube-apiserver-1 }
      - wait: 20s
      - heal: fault-7
      - heal: fault-6
      - heal: fault-5
  attempts:
    - handsOn: you
      if: it prints only names
      outcome: reached
      do:
        - kubectl: get no -o name
    - challenge: headless
      if: a power cut loses a client
      outcome: broken
      do:
        - fault: { fault: host-down, target: node-2 }
        - wait: 4s
    - challenge: find-the-gap
      if: the controllers are back before the deletion
      outcome: open
      do:
        - fault: { fault: process-down, target: kube-controller-manager-1 }
        - heal: fault-5
        - kubectl: delete pod -l app=shop
    - challenge: headless
      if: only one is off at a time
      outcome: open
      do:
        - fault: { fault: process-down, target: kube-scheduler-1 }
        - heal: fault-5
        - fault: { fault: process-down, target: kube-controller-manager-1 }
        - heal: fault-6
        - fault: { fault: process-down, target: kube-apiserver-1 }
        - heal: fault-7
    - handsOn: you
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get no -o wide
    - handsOn: you
      if: it lists the Pods
      outcome: open
      do:
        - kubectl: get pods -o wide
    - handsOn: scheduler-stops
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: kube-scheduler-1 }
    - handsOn: scheduler-stops
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: kube-controller-manager-1 }
    - handsOn: wanted
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy shop
        - edit: { from: 'replicas: 3', to: 'replicas: 4' }
    - handsOn: wanted
      if: it has another number
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=5
    - handsOn: you
      if: it names one node
      outcome: open
      do:
        - kubectl: get node node-1
    - challenge: find-the-gap
      if: it deletes the blog’s Pod
      outcome: open
      do:
        - fault: { fault: process-down, target: kube-controller-manager-1 }
        - kubectl: delete pod -l app=blog
        - heal: fault-5
