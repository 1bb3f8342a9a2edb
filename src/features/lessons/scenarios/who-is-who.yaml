# Who does what: a tour of a cluster at work, then each part of the control plane is stopped once, to see what no longer happens.
name: who-is-who
title: { en: Who does what in a cluster?, zh-CN: 集群里，谁负责什么？ }
about:
  en: >-
    This shop runs in a **cluster**, several machines that work as one. Each copy of it is a **Pod**, with a container inside. Who decides
    what runs where? Meet everyone once. Then switch them off, one by one, and see what stops working.
  zh-CN: >-
    小店开在一个**集群**里，也就是几台机器当一台用。每个副本是一个 **Pod**，里面装着容器。哪个 Pod 放在哪台机器，由谁安排？先认识各个组件，再挨个停掉，看少了谁会怎样。
moment: still-sells
seed: 11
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
    title: { en: Everyone once, zh-CN: 先认识一遍 }
    intro:
      en: How did this shop get here? Follow it from the start.
      zh-CN: 这家小店是怎么开起来的？从头看一遍。
    milestones:
      - id: you
        turn:
          ask:
            en: Ask the cluster for its machines, the nodes.
            zh-CN: 列出集群里的机器，也就是节点（nodes）。
          form: blank
          line: kubectl get nodes
          gap: nodes
          goal:
            - output: { stdout: 'node-1 +Ready' }
        short: { en: you, zh-CN: 你 }
        title: { en: Everything goes through kube-apiserver, zh-CN: 什么都要经过 kube-apiserver }
        text:
          en: |-
            You type a command, and **kubectl** takes it to **kube-apiserver**. Everyone else goes there, too: they hardly ever talk to each other. A machine of the cluster is called a **node**.
          zh-CN: 你敲的命令，由 **kubectl** 交给 **kube-apiserver**。别的组件也都只找它。集群里的机器叫**节点**。
        look: [kubectl, kube-apiserver-1, nodes]
        on: { type: request, from: kubectl, method: POST, resource: deployments }
      - id: memory
        short: { en: records, zh-CN: 记录 }
        title: { en: etcd keeps the records, zh-CN: 记录都存在 etcd 里 }
        text:
          en: |-
            You asked for three copies of `shop`. Such a request is a **Deployment**. kube-apiserver saved it in **etcd**, the cluster's key-value store. What isn't in there doesn't exist for Kubernetes. So etcd has three members, and you can lose one.

            A Deployment has a helper that keeps the number right, the **ReplicaSet**. A later lesson shows both at work.
          zh-CN: |-
            你要 3 个 `shop` 副本，这样的要求叫 **Deployment**。kube-apiserver 把它存进集群的键值存储 **etcd**。etcd 里没有的，集群就不知道，所以三个成员各存一份，坏一个也不要紧。

            Deployment 有个帮手叫 **ReplicaSet**，专门负责保持副本数。后面的课会讲它们怎样配合。
        look: [kube-apiserver-1, etcd]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.shop/ }
        on: { type: storage, op: put, resource: deployments, object: default/shop, fresh: 'true' }
        after: you
      - id: deciders
        short: { en: deciders, zh-CN: 安排 }
        title: { en: 'Controllers add Pods, the scheduler picks nodes', zh-CN: 控制器建 Pod，调度器挑节点 }
        text:
          en: |-
            Three wanted, none there: so a **controller** in **kube-controller-manager** added three Pods. The **scheduler** wrote a node next to each. Neither started anything. With kube-apiserver and etcd, they make up the **control plane**, also called the master.

            All built-in controllers run in that one program. A machine of the control plane is often called a master node.
          zh-CN: |-
            要 3 个副本，现在一个也没有，**控制器**就创建 3 个 Pod，**调度器**再给每个挑好节点。两者都只改记录，不启动容器。它们和 kube-apiserver、etcd 合称**控制平面**（Master）。

            自带的各种控制器都在同一个程序里运行，叫 **kube-controller-manager**（控制器管理器）。运行控制平面的机器，常叫 Master 节点。
        look: [kube-apiserver-1, kube-controller-manager-1, kube-scheduler-1]
        hops:
          - { type: watch, event: ADDED, resource: deployments, toKind: kube-controller-manager }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: watch, event: ADDED, resource: pods, toKind: kube-scheduler }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
        on: { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
        after: memory
      - id: started
        short: { en: machines, zh-CN: 机器 }
        title: { en: The containers start, zh-CN: 容器启动 }
        text:
          en: The containers start
          zh-CN: 容器启动
        on: { type: runtime, step: container-started }
        after: deciders
      - id: machines
        joins: true
        short: { en: machines, zh-CN: 机器 }
        title: { en: Each node starts its own Pods, zh-CN: 节点启动自己的 Pod }
        text:
          en: |-
            Every node has a **kubelet**. It watches kube-apiserver for Pods that carry its node's name, and starts their containers. It also sends a **heartbeat** every 10 seconds: still here.

            Most Pods have one container of yours. Some have several.
          zh-CN: |-
            每个节点上都有一个 **kubelet**，一直监听着 kube-apiserver。有 Pod 分到本节点，它就把容器启动起来。另外，它每 10 秒发一次**心跳**，报个平安。

            多数 Pod 里只有一个应用容器，也可以有好几个。
        look: [kube-apiserver-1, nodes]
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
        turn:
          ask:
            en: Stop the scheduler.
            zh-CN: 停掉调度器 kube-scheduler。
          form: switch
          goal:
            - event: { type: process, step: down, target: kube-scheduler-1 }
        short: { en: no scheduler, zh-CN: 无调度器 }
        title: { en: 'The scheduler is off, and nothing changes', zh-CN: 调度器停了，暂时没有影响 }
        text:
          en: All three Pods have their nodes already. You only miss a component when there's work for it.
          zh-CN: 3 个 Pod 早就有了节点。少了哪个组件，要等轮到它干活时才看得出来。
        look: [kube-scheduler-1, nodes]
        on: { type: process, step: down, target: kube-scheduler-1 }
        after: machines
    questions:
      - id: what-without-a-scheduler
        after: scheduler-stops
        ask:
          en: Now you ask for a fourth copy of the shop. What happens?
          zh-CN: 现在把 `shop` 加到 4 个副本，会怎样？
        options:
          - id: refused
            text: { en: kubectl shows an error, zh-CN: kubectl 会报错 }
            right: false
            because:
              en: kubectl only has your request saved, and that still works.
              zh-CN: kubectl 只负责提交要求，存进 etcd，这一步没有问题。
          - id: anywhere
            text: { en: It starts on any node, zh-CN: 随便在哪个节点启动 }
            right: false
            because:
              en: A kubelet starts a Pod only if the Pod carries its node's name.
              zh-CN: kubelet 只启动分到本节点的 Pod，而分节点是调度器的事。
          - id: waits
            text: { en: 'It''s saved, and it waits', zh-CN: 存进 etcd，一直等着 }
            right: true
            because:
              en: 'Only one step is missing: the choice of a node.'
              zh-CN: 只缺挑节点这一步。
  - id: fourth-copy
    title: { en: A fourth copy, zh-CN: 第四个副本 }
    intro:
      en: Ask for a fourth copy.
      zh-CN: 把 `shop` 加到 4 个副本。
    do:
      - kubectl: scale deployment shop --replicas=4
      - wait: 3s
      - kubectl: get pods
    milestones:
      - id: wanted
        turn:
          ask:
            en: Ask for 4 copies of the Deployment `shop`.
            zh-CN: 把 Deployment `shop` 加到 4 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '4' }
        short: { en: asked, zh-CN: 请求 }
        title: { en: A controller adds the fourth Pod, zh-CN: 控制器创建第四个 Pod }
        text:
          en: A controller adds the fourth Pod
          zh-CN: 控制器创建第四个 Pod
        on: { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        after: scheduler-stops
      - id: pending
        joins: true
        short: { en: Pending, zh-CN: Pending }
        title: { en: The fourth Pod has no node, zh-CN: 第四个 Pod 没有节点 }
        text:
          en: |-
            No scheduler, no node. No node, no container. kubectl calls that **Pending**. There's no error to find, only a step that never happens.
          zh-CN: 控制器创建了第四个 Pod。可没有调度器，就没有节点；没有节点，就没有容器。kubectl 显示 **Pending**（等待中）。没有报错，只是少了一步。
        look: [kube-controller-manager-1, kube-scheduler-1, nodes]
        hops:
          - { type: request, from: kubectl, method: [PUT, PATCH], resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        proof: { kind: output }
        on: { type: output, stdout: /Pending/ }
        after: wanted
  - id: scheduler-returns
    title: { en: The scheduler returns, zh-CN: 调度器回来 }
    intro:
      en: The scheduler starts again.
      zh-CN: 重新启动调度器。
    do:
      - heal: scheduler
    milestones:
      - id: placed
        short: { en: placed, zh-CN: 已安排 }
        title: { en: The scheduler finds the Pod that waited, zh-CN: 调度器找到了还在等的 Pod }
        text:
          en: |-
            Nobody had to tell it. It lists the Pods, finds one without a node and picks one. Then it watches for more. Every component works like this (**list-watch**), so a break does no lasting harm.

            It took a while, because there may be several schedulers, and only one may work at a time: the one that holds the **Lease**. This one was killed and couldn't give its Lease back, so the new one waited until it ran out, after 15 seconds. After a clean stop, there's no wait.
          zh-CN: |-
            不用提醒，调度器先 list 所有 Pod，发现有一个还没分到节点，马上给它挑好，再**监听**（watch）之后的变化。这叫 **list-watch**。每个组件都这样，停一会儿也不会漏事。

            之所以等了一会儿，是因为调度器可以有好几个，同一时刻只许一个干活，谁持有**租约**（Lease）谁干。旧的是强行停掉的，来不及交还租约，新的只好等 15 秒，让租约过期。正常停止会先交还，就不用等。
        look: [kube-scheduler-1, nodes]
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
        title: { en: 'The controllers are off, and the Pods run on', zh-CN: 控制器停了，Pod 照样运行 }
        text:
          en: |-
            Their job is to compare: what do you want, and what's there? If something is missing, they add it. That's called **reconciling**. For now, nothing is missing.
          zh-CN: 控制器不停地对比：你要几个，现在有几个，少了就补。这叫**调谐**（reconcile）。现在一个都不缺，所以看不出影响。
        look: [kube-controller-manager-1, nodes]
        on: { type: process, step: down, target: kube-controller-manager-1 }
        after: placed
  - id: created-and-nothing
    title: { en: A blog, zh-CN: 开个博客 }
    intro:
      en: Ask for something new, a blog.
      zh-CN: 再开一个博客。
    do:
      - kubectl: create deployment blog --image=nginx:1.29
      - wait: 5s
      - kubectl: get deployments
    milestones:
      - id: nothing
        short: { en: nothing, zh-CN: 没下文 }
        title: { en: '“Created”, and then nothing', zh-CN: 显示 created，却没了下文 }
        text:
          en: |-
            kubectl isn't lying: your blog is saved. But kube-apiserver only keeps the records, it gives no orders. The controller that should add the Pod is off, so the blog stays at `0/1`.
          zh-CN: kubectl 没有骗你，博客的要求已经存好。但 kube-apiserver 只管存取记录，不下命令；负责创建 Pod 的控制器又停着，所以一直是 `0/1`。
        look: [kubectl, kube-apiserver-1, kube-controller-manager-1]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.blog/ }
          - { type: response, to: kubectl, method: POST, resource: deployments }
          - { type: response, to: kubectl, method: GET, resource: deployments }
        proof: { kind: output }
        on: { type: output, stdout: '/blog +0\/1/' }
        after: controllers-stop
  - id: controllers-return
    title: { en: The controllers return, zh-CN: 控制器回来 }
    intro:
      en: The controllers start again.
      zh-CN: 重新启动控制器。
    do:
      - heal: controllers
    milestones:
      - id: made-up
        short: { en: catches up, zh-CN: 补上 }
        title: { en: The blog starts after all, zh-CN: 博客终于开起来了 }
        text:
          en: |-
            A controller reconciles: it finds a blog without a Pod and adds one. The scheduler picks a node. The kubelet there starts it. Everyone does one job, and there's no boss.
          zh-CN: 控制器调谐时发现博客没有 Pod，就创建一个；调度器挑节点，那里的 kubelet 启动容器。各管一段，用不着总指挥。
        look: [kube-controller-manager-1, kube-scheduler-1, nodes]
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
        ask:
          en: Now stop kube-apiserver itself. What changes for the shop's visitors?
          zh-CN: 现在停掉 kube-apiserver。对小店的访客有什么影响？
        options:
          - id: down
            text: { en: The shop is down, zh-CN: 小店打不开了 }
            right: false
            because:
              en: The shop runs on its nodes, and it doesn't need kube-apiserver for that.
              zh-CN: 小店在自己的节点上运行，用不着 kube-apiserver。
          - id: slow
            text: { en: The shop gets slower, zh-CN: 小店变慢了 }
            right: false
            because:
              en: Visitors never go through kube-apiserver, so they don't have to wait for it.
              zh-CN: 访客从不经过 kube-apiserver，也就不用等它。
          - id: nothing
            text: { en: Nothing changes, zh-CN: 没有影响 }
            right: true
            because:
              en: Visitors go straight to the nodes where the shop runs.
              zh-CN: 访客直接访问小店所在的节点。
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
        short: { en: no apiserver, zh-CN: 没有入口 }
        title: { en: kube-apiserver stops, zh-CN: kube-apiserver 停了 }
        text:
          en: kube-apiserver stops
          zh-CN: kube-apiserver 停了
        on: { type: process, step: down, target: kube-apiserver-1 }
        after: made-up
      - id: closed
        joins: true
        short: { en: closed, zh-CN: 关门 }
        title: { en: kubectl gets no answer, zh-CN: kubectl 连不上集群 }
        text:
          en: |-
            You can't look, and you can't change anything. Controllers, scheduler and kubelets are cut off from the records, too. Their watches are broken, and all they can do is try again.
          zh-CN: 看不了，也改不了。控制器、调度器和 kubelet 也都读不到记录，监听全断了，只能一次次重试。
        look: [kubectl, kube-apiserver-1, nodes]
        proof: { kind: output }
        on: { type: output, stderr: /refused/ }
        after: apiserver-stops
  - id: visitors
    title: { en: And the visitors?, zh-CN: 访客呢？ }
    intro:
      en: Wait a moment, and watch the visitors.
      zh-CN: 等一会儿，看看访客。
    do:
      - wait: 4s
    milestones:
      - id: still-sells
        short: { en: still open, zh-CN: 照常营业 }
        title: { en: The shop keeps selling, zh-CN: 小店照常营业 }
        text:
          en: Running Pods keep running, control plane or not. You just can't change them.
          zh-CN: 没有控制平面，运行中的 Pod 照样运行，只是改不了。访客直接到节点，不经过 kube-apiserver。
        look: [nodes]
        hops:
          - { type: traffic-request, from: kubectl }
        proof: { kind: none }
        on: { type: packet, step: answered }
        after: closed
  - id: crash
    title: { en: A container crashes, zh-CN: 容器崩溃 }
    intro:
      en: Of all times, a container crashes now.
      zh-CN: 偏偏这时候，有个容器崩溃了。
    button: { en: Crash a container, zh-CN: 弄崩一个容器 }
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
    milestones:
      - id: restarted
        short: { en: restarted, zh-CN: 重启 }
        title: { en: 'The kubelet restarts the container, without asking', zh-CN: kubelet 自己重启了容器 }
        text:
          en: |-
            It remembers what belongs on its node. A dead machine would be worse: without the control plane, no other node would take over its Pods.
          zh-CN: 自己节点上该运行什么，kubelet 都记得。要是整台机器断电就麻烦了：没有控制平面，就没有别的节点来接替。
        look: [nodes]
        on: { type: runtime, step: container-started, pod: '/shop-/' }
        after: still-sells
  - id: apiserver-returns
    title: { en: kube-apiserver returns, zh-CN: kube-apiserver 回来 }
    intro:
      en: kube-apiserver starts again.
      zh-CN: 重新启动 kube-apiserver。
    do:
      - heal: apiserver
      - until:
          - node: { name: node-1, ready: 'True' }
      # Each client waits longer after every failed try. By then all of them watch again.
      - wait: 30s
      - kubectl: get pods
    milestones:
      - id: open
        short: { en: open, zh-CN: 开门 }
        title: { en: 'kube-apiserver is back, and knows everything', zh-CN: kube-apiserver 恢复，数据都还在 }
        text:
          en: |-
            It saves nothing itself, and reads the records from etcd again. The others reconnect their watches and carry on. Look at `RESTARTS`: that's the crash you couldn't see.
          zh-CN: kube-apiserver 自己不存数据，数据都在 etcd 里。别的组件重新连上监听，就接着干。`RESTARTS` 那一列，记着刚才那次崩溃。
        look: [kubectl, control-plane, nodes]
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
  - lead: { en: 1 way in, zh-CN: 1 个入口 }
    text:
      en: Everything goes through kube-apiserver. It keeps the records in etcd and gives no orders.
      zh-CN: 读写都经过 kube-apiserver。它把记录存进 etcd，但不下命令。
  - lead: { en: 2 helpers, zh-CN: 2 个帮手 }
    text:
      en: Controllers reconcile, so they add what's missing. The scheduler picks a node for each Pod.
      zh-CN: 控制器负责调谐，缺多少补多少；调度器为每个 Pod 挑节点。
  - lead: { en: 3 nodes, zh-CN: 3 个节点 }
    text:
      en: Your containers run there. The kubelets restart them, even when all the others are off.
      zh-CN: 容器在节点上运行。哪怕别的组件都停了，kubelet 也会重启它们。
challenges:
  - id: find-the-gap
    title:
      en: Delete a Pod of the shop so that it isn't replaced. Then let the cluster replace it
      zh-CN: 删掉一个 Pod，先不让集群补，再让它补上
    hint:
      en: Who compares what you want with what's there? Stop that one first, then `kubectl delete pod`.
      zh-CN: 哪个组件负责调谐？先停掉它，再用 `kubectl delete pod`。
    from: open
    compare:
      en: Click a program in the picture to stop it, or to start it again. `kubectl get pods` has the full names of the Pods.
      zh-CN: 点一下图里的组件，就能停掉它，或重新启动。Pod 的全名用 `kubectl get pods` 查。
    goal:
      - says: { en: The controllers are off, zh-CN: 控制器停了 }
        when:
          - event: { type: process, step: down, target: kube-controller-manager-1 }
      - says: { en: A Pod is deleted, zh-CN: 删掉了一个 Pod }
        follows: true
        when:
          - event: { type: response, to: kubectl, method: DELETE, resource: pods, status: '200' }
      - says: { en: The controllers are back and have replaced it, zh-CN: 控制器恢复，补上了这个 Pod }
        follows: true
        when:
          - event: { type: process, step: up, target: kube-controller-manager-1 }
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 4 }
  - id: headless
    title:
      en: Stop the whole control plane and start it again, with the shop open
      zh-CN: 停掉整个控制平面再启动，小店不关门
    hint:
      en: 'Right-click `kube-scheduler`, `kube-controller-manager` and `kube-apiserver`: each menu stops the program and starts it again.'
      zh-CN: 右键点击 `kube-scheduler`、`kube-controller-manager` 和 `kube-apiserver`：菜单里可以停掉，也可以重新启动。
    from: open
    compare:
      en: In the lesson, only one was off at a time.
      zh-CN: 这一课里，每次只停一个。
    goal:
      - says: { en: All three have stopped, zh-CN: 三个都停过 }
        when:
          - event: { type: process, step: down, target: kube-scheduler-1 }
          - event: { type: process, step: down, target: kube-controller-manager-1 }
          - event: { type: process, step: down, target: kube-apiserver-1 }
      - says: { en: Only then all three are started again, zh-CN: 然后才把三个都重新启动 }
        follows: true
        when:
          - event: { type: process, step: up, target: kube-scheduler-1 }
          - event: { type: process, step: up, target: kube-controller-manager-1 }
          - event: { type: process, step: up, target: kube-apiserver-1 }
          - node: { name: node-1, ready: 'True' }
    broken: { en: A visitor waited in vain, zh-CN: 有访客白等了 }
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
    - turn: you
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get no -o wide
    - turn: you
      if: it lists the Pods
      outcome: open
      do:
        - kubectl: get pods -o wide
    - turn: scheduler-stops
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: kube-scheduler-1 }
    - turn: scheduler-stops
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: kube-controller-manager-1 }
    - turn: wanted
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy shop
        - edit: { from: 'replicas: 3', to: 'replicas: 4' }
    - turn: wanted
      if: it has another number
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=5
