# A three-node control plane loses its leader, then the other two nodes. Existing Pods keep running.
formatVersion: 1
name: masters-down
title: { en: 'High availability: what if the control plane fails?', zh-CN: 高可用：控制平面宕机了会怎样？ }
about:
  en: >-
    The **control plane** (formerly “master”) manages the cluster. For **high availability**, this cluster has three control plane nodes, each running an API server, a controller manager and a scheduler. You’ll power off one node, then all three. Will your shop stay open?
  zh-CN: >-
    **控制平面**（旧称 Master）负责管理集群。为了实现**高可用**，这个集群有三个控制平面节点，各自运行 [[kube-apiserver]]、kube-controller-manager 和调度器。先让一个节点断电，再让三个都断电，小店还能营业吗？
moment: none-left
seed: 7
topology: { controlPlanes: 3, etcd: 3, nodes: 3 }
# After this time, the third Pod is scheduled to node-3, whose kubelet keeps its connection.
settle: 36s
view: architecture
prepare:
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=2
  - kubectl: create service loadbalancer shop --tcp=80:80
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 2 }
  - wait: 5s
  - requests: { service: default/shop }
  - wait: 4s
chapters:
  - id: three
    title: { en: Leader election, zh-CN: 选主 }
    intro:
      en: Find out which instances are the leaders.
      zh-CN: 看看哪些实例是 Leader。
    do:
      - kubectl: get leases kube-controller-manager kube-scheduler -n kube-system
    milestones:
      - id: leases
        handsOn:
          ask:
            en: List the Leases of the controller manager and the scheduler.
            zh-CN: 查看 kube-controller-manager 和调度器的租约（Lease）。
          form: blank
          gap: leases
          goal:
            - output: { stdout: 'kube-controller-manager +\S' }
        short: { en: leader, zh-CN: Leader }
        title: { en: 'One leader is active, and two instances stand by', zh-CN: 一个 Leader 工作，两个实例备用 }
        text:
          en: |-
            All three API servers handle requests. But two active controller managers could both replace the same lost Pod, so they use **leader election**: only the instance that holds the **Lease** runs the controllers. By default, it renews the Lease every 2 seconds.

            The schedulers use a separate Lease, so their leader can be on a different node.
          zh-CN: |-
            三个 [[kube-apiserver]] 同时处理请求。但如果多个 kube-controller-manager 同时工作，就可能重复创建 Pod，所以需要**选主**（leader election）：只有持有**租约**（Lease）的实例才运行控制器，默认每 2 秒续租一次。

            调度器用另一份租约选主，所以它的 Leader 可能在另一个节点上。
        look: [control-plane, kubectl]
        subject: [process/kube-controller-manager]
        proof: { kind: output }
        on: { type: output, stdout: /kube-controller-manager/ }
  - id: one-fails
    title: { en: The leader fails, zh-CN: Leader 宕机 }
    intro:
      en: Power off the leader’s node.
      zh-CN: 切断 Leader 所在节点的电源。
    do:
      - fault: { fault: host-down, target: $hostOfLeader(kube-controller-manager) }
        as: first
      # Ends the chapter with the Lease's countdown running.
      - wait: 10ms
    milestones:
      - id: dark
        handsOn:
          ask:
            en: Power off the node that runs the active kube-controller-manager.
            zh-CN: 找到 kube-controller-manager 的 Leader，切断其所在节点的电源。
          form: switch
          goal:
            - host: { name: $hostOfLeader(kube-controller-manager), up: false }
        short: { en: power off, zh-CN: 断电 }
        title: { en: The active controller manager is down, zh-CN: Leader 所在的节点断电了 }
        text:
          en: |-
            The other two controller managers are healthy, but they remain on standby because the Lease hasn’t expired yet. When the countdown ends, either can acquire it. The shop’s Pods keep running.

            The kubelet on node-2 was connected to the API server that failed. It detects the broken watch connection after about 45 seconds and reconnects to another API server.
          zh-CN: |-
            另外两个 kube-controller-manager 都正常，但租约还没过期，所以它们只能继续等待。倒计时结束后，两者都可以争取租约。小店的 Pod 照常运行。

            node-2 的 kubelet 连接的正是断电节点上的 kube-apiserver。大约 45 秒后，kubelet 才会发现连接已断开，改连另一个 kube-apiserver。
        look: [walkthrough, control-plane, nodes]
        subject: [process/kube-controller-manager-2]
        on: { type: host, step: down }
        after: leases
    questions:
      - id: scale-now
        after: dark
        premise:
          en: The leader of three controller managers has just failed.
          zh-CN: 三个 kube-controller-manager 中的 Leader 刚刚宕机。
        ask:
          en: What if you scale up now?
          zh-CN: 这时扩容会怎样？
        options:
          - id: refused
            text: { en: You get an error, zh-CN: kubectl 报错 }
            right: false
            because:
              en: The other two API servers are healthy, and either can store the change.
              zh-CN: 另外两个 kube-apiserver 仍然正常，都能把修改存进 etcd。
          - id: later
            text: { en: It scales after a delay, zh-CN: 稍后才扩容 }
            right: true
            because:
              en: Another API server stores the change, but no Pod is created until a new leader takes over.
              zh-CN: 其他 kube-apiserver 能保存修改，但要等选出新 Leader，控制器才会创建 Pod。
          - id: at-once
            text: { en: It scales immediately, zh-CN: 马上扩容 }
            right: false
            because:
              en: The change is stored, but a standby controller manager can’t act on it without the Lease.
              zh-CN: 修改虽已保存，但备用实例还没取得租约，不能创建 Pod。
  - id: wish
    title: { en: Scaling up, zh-CN: 扩容 }
    intro:
      en: Scale the shop to three replicas.
      zh-CN: 把小店扩容到 3 个副本。
    do:
      - kubectl: scale deployment shop --replicas=3
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
      - wait: 4s
    milestones:
      - id: stored
        handsOn:
          ask:
            en: Scale `shop` to 3 replicas.
            zh-CN: 把 Deployment `shop` 扩容到 3 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '3' }
        short: { en: stored, zh-CN: 已保存 }
        title: { en: 'The change is stored, but no Pod is created', zh-CN: 修改已保存，但没有创建 Pod }
        text:
          en: |-
            kubectl connects to a [[**load balancer**]], which forwards the request to a healthy API server. The Deployment now specifies three replicas, but only two are running.
          zh-CN: |-
            kubectl 连接的是[[**负载均衡器**]]，由它把请求转发给正常的 [[kube-apiserver]]。现在 Deployment 的期望副本数是 3，实际只有 2 个副本在运行。
        look: [kubectl, control-plane, etcd]
        subject: [object/Deployment]
        on: { type: storage, op: put, resource: deployments, object: default/shop }
        after: dark
      - id: takes-over
        short: { en: failover, zh-CN: 接管 }
        title: { en: 'The Lease expires, and a standby takes over', zh-CN: 租约过期，备用实例接管工作 }
        text:
          en: |-
            By default, a standby can acquire the Lease after 15 seconds without a renewal. Why wait so long? The old leader might just be slow or disconnected, and it needs time to step down before another instance becomes active.
          zh-CN: |-
            默认情况下，Leader 连续 15 秒没有续租，备用实例才能取得租约。为什么等这么久？原 Leader 也许只是变慢或断网了，要留出时间让它自行退出，以免新旧 Leader 同时工作。
        look: [control-plane]
        subject: [process/kube-controller-manager-3]
        on: { type: leadership, lease: kube-controller-manager, leader: 'true' }
        after: stored
      - id: third
        short: { en: a new Pod, zh-CN: 新的 Pod }
        title: { en: The new leader creates the third Pod, zh-CN: 新 Leader 创建第三个 Pod }
        text:
          en: |-
            The new leader’s controllers load the current state with **list-watch**, then **reconcile**: three replicas are desired, but only two exist. You don’t have to repeat your command, because the desired state is stored in etcd.
          zh-CN: |-
            新 Leader 先通过 **list-watch** 获取当前状态，再**调谐**：期望 3 个副本，当前只有 2 个，于是创建 1 个。期望状态一直保存在 etcd 里，所以你不用重新执行命令。
        look: [control-plane]
        subject: [process/kube-controller-manager-3, pod/pending]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: GET, watch: 'false', resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        on: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', phase: Pending, node: '' }
        after: takes-over
      - id: runs
        short: { en: running, zh-CN: 运行 }
        title: { en: The third replica is running, zh-CN: 第三个副本开始运行 }
        text:
          en: |-
            Losing the leader caused only a short delay in scaling. The first two replicas kept serving requests throughout.
          zh-CN: |-
            Leader 宕机只是让扩容晚了十几秒，原来的两个副本一直在正常处理请求。
        look: [control-plane, nodes]
        subject: [pod/node-3]
        hops:
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: third
    questions:
      - id: without-control-plane
        after: runs
        premise:
          en: Suppose that all three control plane nodes lose power.
          zh-CN: 假设三个控制平面节点全部断电。
        ask:
          en: The kubelets can no longer send heartbeats. What happens to the shop’s Pods within a minute?
          zh-CN: kubelet 的心跳发不出去了。一分钟内，小店的 Pod 会怎样？
        options:
          - id: stopped
            text: { en: The kubelets stop them, zh-CN: 被 kubelet 停止 }
            right: false
            because:
              en: A kubelet keeps running its Pods even when it can’t reach an API server.
              zh-CN: 即使连不上 kube-apiserver，kubelet 也会继续运行本节点的 Pod。
          - id: serving
            text: { en: They keep serving, zh-CN: 照常提供服务 }
            right: true
            because:
              en: Running Pods and the Service rules on each node don’t depend on the control plane.
              zh-CN: 运行中的 Pod 和节点上的 Service 转发规则都不依赖控制平面。
          - id: not-ready
            text: { en: They stop receiving traffic, zh-CN: 不再收到流量 }
            right: false
            because:
              en: Missed heartbeats usually have that effect, but the controller that checks them is down too.
              zh-CN: 平时心跳中断确实会这样，但负责检查心跳的控制器也停了。
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  - id: all-fail
    title: { en: Control plane fails, zh-CN: 控制平面宕机 }
    intro:
      en: Power off the other two control plane nodes, then try to list your Pods.
      zh-CN: 切断另外两个控制平面节点的电源，再试着查看 Pod。
    do:
      - fault: { fault: host-down, target: $master }
        as: second
      - fault: { fault: host-down, target: $master }
        as: last
      # Exceeds the 50-second grace period after which a healthy control plane would mark a node as unreachable.
      - wait: 1m
      - kubectl: get pods --request-timeout=5s
    milestones:
      - id: none-left
        short: { en: all down, zh-CN: 全部断电 }
        title: { en: Pods keep running without the control plane, zh-CN: 控制平面宕机，Pod 照常运行 }
        text:
          en: |-
            The kubelets can’t reach an API server, but they keep running the Pods that were already assigned to them. The [[Service]] rules on each node also stay in place, so traffic still reaches the shop.
          zh-CN: |-
            各节点的 [[kubelet]] 连不上 [[kube-apiserver]]，但会继续运行已分配给本节点的 Pod。节点上的 [[Service]] 转发规则也保持不变，所以流量仍能到达小店。
        look: [walkthrough, control-plane, nodes]
        subject: [pod]
        on: { type: host, step: down }
        after: runs
      - id: blind
        short: { en: no API, zh-CN: 连不上 }
        title: { en: 'kubectl fails, but the Pods keep serving', zh-CN: kubectl 连不上集群，Pod 照常服务 }
        text:
          en: |-
            Without an API server, you can’t read or change any objects. All three replicas are still running, but if a worker node failed now, its Pods wouldn’t be replaced.
          zh-CN: |-
            没有 [[kube-apiserver]]，就无法查看或修改任何对象。3 个副本都还在运行，但如果这时有工作节点宕机，上面的 Pod 就无法在别处重建。
        look: [walkthrough, kubectl, control-plane, nodes]
        subject: [process/kubectl, pod]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods }
        on: { type: output, exitCode: '1' }
        after: none-left
  - id: back
    title: { en: One node recovers, zh-CN: 恢复一个节点 }
    intro:
      en: Power one control plane node back on.
      zh-CN: 给一个控制平面节点恢复供电。
    do:
      - heal: second
    milestones:
      - id: power
        short: { en: power on, zh-CN: 恢复供电 }
        title: { en: One control plane node recovers, zh-CN: 一个控制平面节点恢复 }
        text:
          en: The node boots.
          zh-CN: 节点开始启动。
        on: { type: host, step: up }
        after: blind
      - id: leads-again
        joins: true
        short: { en: leader, zh-CN: Leader }
        title: { en: One control plane node is enough in this cluster, zh-CN: 本例中只需恢复一个控制平面节点 }
        text:
          en: |-
            The cluster’s state is safe in etcd. The controller manager acquires the Lease and reconciles: three replicas are desired and three exist, so there’s nothing to change.

            One node is enough because this cluster uses external etcd, which stayed up. By default, `kubeadm` runs etcd on the control plane nodes (a stacked topology), so two of the three would have to recover to restore quorum.
          zh-CN: |-
            集群状态都保存在 etcd 里。这个节点上的 kube-controller-manager 取得租约后开始调谐：期望 3 个副本，当前也是 3 个，所以无需改动。

            恢复一个节点就够，是因为这里的 etcd 独立部署，一直在运行。`kubeadm` 默认把 etcd 部署在控制平面节点上（堆叠部署），这时三个节点要恢复两个，etcd 才能形成多数派。
        look: [walkthrough, control-plane, nodes]
        subject: [node/control-plane-1]
        on: { type: leadership, lease: kube-controller-manager, leader: 'true' }
        after: power
    expect:
      # The scheduler uses a separate Lease, which it may acquire slightly later.
      - event: { type: leadership, lease: kube-scheduler, leader: 'true' }
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
recap:
  - lead: { en: 1 leader, zh-CN: 1 个 Leader }
    text:
      en: One controller manager is active at a time. The others stand by, ready to acquire the Lease.
      zh-CN: 同一时间只有一个 kube-controller-manager 工作，其余实例作为备用，等待获取租约。
  - lead: { en: 15 s, zh-CN: 15 秒 }
    text:
      en: By default, a failed leader’s Lease expires after 15 seconds. Until then, changes are stored but not reconciled.
      zh-CN: Leader 宕机后，租约默认在 15 秒后过期。在此期间，修改可以保存，但控制器不会处理。
  - lead: { en: 0 Pods lost, zh-CN: 0 个 Pod 停止 }
    text:
      en: None of the shop’s Pods stopped while the control plane was down, but a lost Pod wouldn’t have been replaced.
      zh-CN: 控制平面宕机期间，小店已有的 Pod 照常运行，但集群无法重建丢失的 Pod。
challenges:
  - id: choose-leader
    title:
      en: Make the controller manager on control-plane-3 the leader
      zh-CN: 让 control-plane-3 上的 kube-controller-manager 成为 Leader
    hint:
      en: |-
        `kubectl get leases -n kube-system` shows the current holder. When can another instance acquire that Lease, and which instances would compete for it?

        Power on control-plane-3, and leave control-plane-2 off. Then power off control-plane-1, and wait about 15 seconds for the Lease to expire.
      zh-CN: |-
        `kubectl get leases -n kube-system` 会显示租约当前的持有者。其他实例何时才能获取租约？哪些实例会参与竞争？

        给 control-plane-3 恢复供电，让 control-plane-2 保持断电。再切断 control-plane-1 的电源，等待 15 秒左右，让租约过期。
    solved:
      en: By default, leader election has no preferred instance. A leader keeps its role while it renews the Lease. Once the Lease is available, the first instance to update it takes over.
      zh-CN: 默认情况下，选主不会优先考虑某个实例。Leader 只要持续续租，就不会被替换；租约空出后，最先更新租约的实例接管工作。
    from: leads-again
    compare:
      en: Of the three control plane nodes, only control-plane-1 is running. You may power any of them on or off.
      zh-CN: 三个控制平面节点中，目前只有 control-plane-1 在运行。你可以开关其中任意节点的电源。
    goal:
      - event: { type: leadership, lease: kube-controller-manager, leader: 'true', process: kube-controller-manager-3 }
  - id: without-masters
    title:
      en: Scale the shop to five replicas, then power off the whole control plane
      zh-CN: 把小店扩容到 5 个副本，再切断整个控制平面的电源
    hint:
      en: |-
        Check the `READY` column of `kubectl get deployment shop`. Which components does a new Pod need before it counts as ready?

        Run `kubectl scale deployment shop --replicas=5`. Wait until all five Pods are ready, which can take a minute after the outage. Then power off control-plane-1.
      zh-CN: |-
        查看 `kubectl get deployment shop` 的 `READY` 列。新 Pod 从创建到就绪，需要哪些组件参与？

        执行 `kubectl scale deployment shop --replicas=5`，等 5 个 Pod 全部就绪。控制平面刚恢复，这可能需要 1 分钟左右。然后切断 control-plane-1 的电源。
    solved:
      en: The control plane was needed to create and schedule the new Pods. Once they’ve started, each node’s kubelet keeps them running on its own.
      zh-CN: 创建和调度新 Pod 需要控制平面。Pod 启动之后，各节点的 kubelet 就能独立维持它们运行。
    from: leads-again
    compare:
      en: Finish with exactly five ready Pods in the Deployment `shop`, and all three control plane nodes powered off. Two of them are already off.
      zh-CN: 最终 Deployment `shop` 要恰好有 5 个就绪的 Pod，且三个控制平面节点全部断电。其中两个目前已经断电。
    goal:
      - says: { en: The control plane is down, zh-CN: 控制平面已宕机 }
        when:
          - host: { name: control-plane-1, up: false }
          - host: { name: control-plane-2, up: false }
          - host: { name: control-plane-3, up: false }
      - says: { en: Five replicas are running, zh-CN: 5 个副本在运行 }
        when:
          - pods: { prefix: shop-, phase: Running, ready: true, count: 5 }
tests:
  # Timers drive these steps: the failed leader's Lease expires, and kubectl times out.
  withoutCause: [takes-over, third, runs, blind, leads-again]
  solutions:
    choose-leader:
      - heal: fault-3
      - fault: { fault: host-down, target: control-plane-1 }
    without-masters:
      - kubectl: scale deployment shop --replicas=5
      - wait: 90s
      - fault: { fault: host-down, target: control-plane-1 }
  attempts:
    - handsOn: leases
      if: it lists all Leases there
      outcome: reached
      do:
        - kubectl: get lease -n kube-system
    - handsOn: leases
      if: it forgets the namespace
      outcome: open
      do:
        - kubectl: get leases
    - handsOn: dark
      if: it looks first
      outcome: reached
      do:
        - kubectl: get leases -n kube-system
        - fault: { fault: host-down, target: $hostOfLeader(kube-controller-manager) }
    - handsOn: dark
      if: a node loses power
      outcome: open
      do:
        - fault: { fault: host-down, target: node-1 }
    - handsOn: stored
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/shop --replicas 3
    - handsOn: stored
      if: it has another number
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=4
