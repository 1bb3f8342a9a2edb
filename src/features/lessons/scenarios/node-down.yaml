# A node loses power. The API objects are stale until the controllers detect the failure and, minutes later, replace its Pods.
formatVersion: 1
name: node-down
title: { en: What happens when a node fails?, zh-CN: 节点宕机了会怎样？ }
about:
  en: >-
    Your shop runs as a single Pod on one of three nodes. Now someone trips over that node’s power cable. How long does the cluster
    take to notice, and how long until the shop is open again?
  zh-CN: >-
    小店只有一个 Pod，运行在三节点集群的某个节点上。现在，有人绊掉了这个节点的电源线。集群多久才会发现？小店多久才能重新开门？
moment: record-lies
seed: 10
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: architecture
look: [etcd, nodes]
prepare:
  - kubectl: create -f web.yaml
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 1
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: nginx
                  image: nginx:1.29
                  ports: [{ containerPort: 80 }]
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec:
          type: LoadBalancer
          selector: { app: web }
          ports: [{ port: 80 }]
  - until:
      - pods: { prefix: web-, phase: Running, ready: true, count: 1 }
  - wait: 2s
  - requests: { service: default/web }
  - wait: 4s
chapters:
  - id: power-cut
    title: { en: Power failure, zh-CN: 断电 }
    intro:
      en: The node that runs the shop loses power.
      zh-CN: 小店所在的节点断电了。
    do:
      - fault: { fault: host-down, target: $nodeOf(web-) }
        as: power
      - wait: 5s
    milestones:
      - id: power-lost
        handsOn:
          ask:
            en: Cut the power to the node that runs the shop.
            zh-CN: 切断小店所在节点的电源。
          form: switch
          goal:
            - host: { name: $nodeOf(web-), up: false }
        short: { en: power lost, zh-CN: 断电 }
        title: { en: 'The Pod stops, but its status isn’t updated', zh-CN: Pod 已停止，状态却没有更新 }
        text:
          en: |-
            Normally, the [[kubelet]] reports when a container exits. This time the kubelet lost power too, so [[kube-apiserver]] still serves the last reported status, `Running`. A wavy line marks that status as stale.
          zh-CN: |-
            容器退出时，本该由 [[kubelet]] 上报。但这次 kubelet 也随节点断电而停止，所以 [[kube-apiserver]] 返回的仍是断电前的 `Running`，已经与实际不符，图中用波浪线标出。
        look: [walkthrough, nodes]
        subject: [pod/node-1, object/Pod]
        on: { type: host, step: down }
    questions:
      - id: what-does-kubectl-say
        after: opening
        premise:
          en: The shop runs in a single Pod.
          zh-CN: 小店只有一个 Pod。
        ask:
          en: Its node suddenly loses power. Seconds later, what status does kubectl show for the Pod?
          zh-CN: 它所在的节点突然断电。几秒后，kubectl 显示这个 Pod 是什么状态？
        options:
          - id: error
            text: { en: Error, zh-CN: Error（出错） }
            right: false
            because:
              en: The kubelet would have to report the error, but it’s down too.
              zh-CN: 错误要由 kubelet 上报，但 kubelet 也停止了。
          - id: running
            text: { en: Running, zh-CN: Running（运行中） }
            right: true
            because:
              en: The kubelet is down too, so it can’t report a new status.
              zh-CN: kubelet 也停止了，无法上报新的状态。
          - id: gone
            text: { en: The Pod isn’t listed, zh-CN: 查不到这个 Pod }
            right: false
            because:
              en: The Pod object is stored in etcd, not on the node. Its status is still Running.
              zh-CN: Pod 对象保存在 etcd 里，不在节点上，状态仍是 Running。
  - id: ask
    title: { en: Seconds later, zh-CN: 十几秒后 }
    intro:
      en: Check the Pod’s status.
      zh-CN: 查看 Pod 的状态。
    do:
      - wait: 5s
      - kubectl: get pods -o wide
    milestones:
      - id: record-lies
        handsOn:
          ask:
            en: List the Pods to check the shop’s status.
            zh-CN: 列出 Pod，查看小店的状态。
          form: goal
          goal:
            - says: { en: 'the status of the `web` Pods', zh-CN: '`web` Pod 的状态' }
              when:
                - output: { stdout: 'web-[\s\S]*Running' }
        short: { en: still “Running”, zh-CN: 仍是 Running }
        title: { en: kubectl still shows Running, zh-CN: kubectl 仍显示 Running }
        text:
          en: |-
            kubectl reads the Pod’s status from the API, not from the node. The [[Service]] relies on the same stale status, so it keeps routing requests to the failed node, where they time out. Meanwhile, the node controller counts down from the [[kubelet]]’s last contact.

            A distributed system can’t tell a failed node from a slow one. It has to choose how long to wait before it assumes a failure.
          zh-CN: |-
            kubectl 从 API 读取 Pod 的状态，并不访问节点。[[Service]] 依据的也是这份滞后的状态，所以请求仍然发往断电的节点，最终超时。与此同时，节点控制器正在倒计时，起点是最后一次收到该节点消息的时刻。

            分布式系统无法区分节点是宕机了还是响应慢，只能设定一个时限，超时就按故障处理。
        look: [walkthrough, kubectl, nodes]
        subject: [object/Pod]
        proof: { kind: output }
        on: { type: output, stdout: '/ Running /' }
        after: power-lost
  - id: suspicion
    title: { en: 50 seconds later, zh-CN: 50 秒后 }
    intro:
      en: Wait for the cluster to detect the failure.
      zh-CN: 等待集群发现故障。
    do:
      - until:
          - event: { type: storage, resource: nodes, ready: Unknown }
      - wait: 4s
    milestones:
      - id: unknown
        short: { en: NotReady, zh-CN: NotReady }
        title: { en: The node becomes NotReady, zh-CN: 节点变为 NotReady }
        text:
          en: The node controller sets the node’s Ready condition to Unknown.
          zh-CN: 节点控制器把节点的 Ready 设为 Unknown。
        on: { type: storage, op: put, resource: nodes, object: $power-lost.target, ready: Unknown }
        after: power-lost
      - id: not-ready
        joins: true
        short: { en: 50 s, zh-CN: 50 秒 }
        title: { en: The node becomes NotReady, zh-CN: 节点变为 NotReady }
        text:
          en: |-
            The [[kubelet]] renews its node’s **Lease** every 10 seconds as a **heartbeat**. After 50 seconds without one, the node controller sets the `Ready` condition to `Unknown`, which kubectl shows as [[`NotReady`]].

            The condition is `Unknown` because the controller can’t tell a power failure from a network failure. A Lease is a small object that holds a timestamp. The controller’s timeout, `--node-monitor-grace-period`, is 50 seconds by default (40 before Kubernetes 1.32). The controller checks every 5 seconds, so detection can take a little longer. It also marks the node’s Pods as not ready.
          zh-CN: |-
            [[kubelet]] 每 10 秒更新一次节点的**租约**（Lease），这就是**心跳**。如果 50 秒没有心跳，节点控制器就把节点的 `Ready` 设为 `Unknown`，kubectl 显示为 [[`NotReady`]]。

            之所以是 `Unknown`，是因为控制器分不清断电和断网。Lease 是一个带时间戳的小对象。控制器的等待时限由 `--node-monitor-grace-period` 决定，默认为 50 秒（Kubernetes 1.32 之前是 40 秒）。控制器每 5 秒检查一次，所以实际可能多出几秒。控制器还会把该节点上的 Pod 标为未就绪。
        look: [walkthrough, kube-controller-manager-1, nodes]
        subject: [object/node-1]
        hops:
          - { type: reconcile, step: start, controller: node-lifecycle-controller }
          - { type: request, fromKind: kube-controller-manager, resource: nodes, subresource: status }
          - { type: request, fromKind: kube-controller-manager, resource: pods, subresource: status }
        proof:
          kind: object
          key: pods/default/$pod(web-)
          fields: [status.phase, 'status.conditions[Ready].status']
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', phase: Running, ready: 'False' }
        from: unknown
      - id: out-of-service
        short: { en: not ready, zh-CN: 未就绪 }
        title: { en: The endpoint is marked as not ready, zh-CN: 端点变为未就绪 }
        text:
          en: kube-proxy learns that no endpoint is ready.
          zh-CN: kube-proxy 得知没有就绪的端点。
        hops:
          - { type: watch, resource: endpointslices, toKind: kube-proxy }
        on: { type: watch, resource: endpointslices, toKind: kube-proxy, event: MODIFIED }
        from: not-ready
      - id: none-ready
        joins: true
        short: { en: 0 of 1, zh-CN: 0 / 1 }
        title: { en: 'Without a ready endpoint, requests are rejected', zh-CN: 没有就绪的端点，请求直接被拒绝 }
        text:
          en: |-
            A [[**Service**]] routes traffic to the ready endpoints in its **EndpointSlice**, and now there are none. **kube-proxy** updates its rules to reject connections, so requests fail immediately instead of timing out. The shop is still closed.

            The Pod’s endpoint stays in the EndpointSlice with `ready: false`. On each node, kube-proxy translates EndpointSlices into rules that the kernel applies.
          zh-CN: |-
            [[**Service**]] 把流量转发给 **EndpointSlice** 中就绪的端点。现在没有端点就绪，**kube-proxy** 就把规则改成拒绝连接。请求不再等到超时，而是立即失败，小店仍然无法访问。

            这个 Pod 的端点还在 EndpointSlice 里，只是标着 `ready: false`。各节点的 kube-proxy 根据 EndpointSlice 生成规则，由内核执行。
        look: [walkthrough, nodes]
        subject: [service]
        on: { type: network, step: rules-synced }
        from: not-ready
      - id: no-execute
        short: { en: taint, zh-CN: 污点 }
        title: { en: The Pod tolerates the taint for 5 minutes, zh-CN: 节点有了污点，Pod 可容忍 5 分钟 }
        text:
          en: |-
            Nodes often recover quickly, so Kubernetes doesn’t replace their Pods right away. The node gets a **taint**, a marker that repels Pods. By default, existing Pods have a **toleration** that lets them stay for 5 minutes.

            The node actually gets two taints with the key `node.kubernetes.io/unreachable`. The `NoSchedule` taint keeps new Pods off the node, and the `NoExecute` taint evicts existing ones. Pods tolerate the `NoExecute` taint for 300 seconds by default. DaemonSet Pods tolerate it indefinitely.
          zh-CN: |-
            节点往往很快就能恢复，所以集群不急着替换 Pod，而是先给节点加上排斥 Pod 的**污点**（taint）。已有的 Pod 默认配有对该污点的**容忍**（toleration），还能再留 5 分钟。

            污点其实有两个，键都是 `node.kubernetes.io/unreachable`。`NoSchedule` 污点阻止新 Pod 调度到该节点，`NoExecute` 污点则用来驱逐已有的 Pod。对于后者，Pod 默认容忍 300 秒，DaemonSet 的 Pod 则会一直容忍。
        hops:
          - { type: reconcile, step: start, controller: node-lifecycle-controller }
          - { type: request, fromKind: kube-controller-manager, resource: nodes, method: [PATCH, PUT], subresource: '' }
          - { type: watch, resource: nodes, toKind: [kube-scheduler, kube-controller-manager] }
        look: [walkthrough, kube-controller-manager-1, nodes]
        subject: [object/node-1, process/kube-controller-manager]
        on:
          type: storage
          op: put
          resource: nodes
          object: $power-lost.target
          taints: '/unreachable:NoExecute/'
        after: unknown
    questions:
      - id: when-is-it-replaced
        after: none-ready
        premise:
          en: A node running a Deployment’s Pod has just become NotReady.
          zh-CN: 宕机的节点刚变为 NotReady。
        ask:
          en: By default, when is the Pod replaced?
          zh-CN: 默认情况下，Deployment 何时替换该节点上的 Pod？
        options:
          - id: now
            text: { en: Within seconds, zh-CN: 几秒之内 }
            right: false
            because:
              en: The old Pod still counts as a replica, even though it isn’t ready.
              zh-CN: 旧 Pod 虽然未就绪，但仍然计入副本数。
          - id: never
            text: { en: When the node recovers, zh-CN: 等节点恢复以后 }
            right: false
            because:
              en: The replacement doesn’t need this node. It can run on another one.
              zh-CN: 新 Pod 可以调度到其他节点，不必等这个节点。
          - id: after-eviction
            text: { en: In about five minutes, zh-CN: 大约 5 分钟后 }
            right: true
            because:
              en: The node has five minutes to recover before its Pod is evicted.
              zh-CN: 如果节点 5 分钟后仍未恢复，集群就会驱逐并替换 Pod。
  - id: doubt
    title: { en: A minute later, zh-CN: 1 分钟后 }
    intro:
      en: List the Pods again.
      zh-CN: 再次列出 Pod。
    do:
      - kubectl: get pods
    milestones:
      - id: still-one
        short: { en: still 1/1, zh-CN: 仍是 1/1 }
        title: { en: The READY column still shows 1/1, zh-CN: READY 列仍显示 1/1 }
        text:
          en: |-
            `1/1` counts the containers that were ready in the [[kubelet]]’s last report. The node controller changed a different field, the Pod’s Ready condition, which this column doesn’t show.

            `kubectl describe pod` shows that field under Conditions, and `kubectl get nodes` lists the node as `NotReady`.
          zh-CN: |-
            `1/1` 是 [[kubelet]] 最后一次上报时就绪的容器数。节点控制器修改的是另一个字段，即 Pod 的 Ready Condition，而这一列不显示该字段。

            在 `kubectl describe pod` 的 Conditions 里可以看到这个字段。`kubectl get nodes` 也会把节点显示为 `NotReady`。
        look: [walkthrough, kubectl, nodes]
        subject: [object/Pod]
        proof: { kind: object, key: pods/default/$pod(web-), fields: ['status.containerStatuses[nginx].ready', 'status.conditions[Ready].status'] }
        on: { type: output, stdout: '/1.1 +Running/' }
        after: no-execute
  - id: eviction
    title: { en: Six minutes later, zh-CN: 6 分钟后 }
    intro:
      en: Five minutes pass, and the node doesn’t recover.
      zh-CN: 5 分钟过去了，节点没有恢复。
    do:
      - until:
          - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 1 }
      - wait: 6s
    milestones:
      - id: evicted
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: The old Pod is evicted, zh-CN: 旧 Pod 被驱逐 }
        text:
          en: A controller deletes the Pod.
          zh-CN: 控制器删除这个 Pod。
        on: { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        from: no-execute
      - id: terminating
        joins: true
        short: { en: Terminating, zh-CN: Terminating }
        title: { en: The evicted Pod is stuck in Terminating, zh-CN: 旧 Pod 被驱逐，停在 Terminating }
        text:
          en: |-
            The toleration has expired, so a controller deletes the Pod. This is an **eviction**. The Pod object remains, shown as [[`Terminating`]], because the [[kubelet]] is down and can’t confirm that the container has stopped.

            The Pod stays in this state until the node recovers or someone intervenes, for example by deleting the Node object or force-deleting the Pod.
          zh-CN: |-
            容忍时间已到，控制器删除这个 Pod，这叫**驱逐**（eviction）。但节点已断电，[[kubelet]] 无法确认容器已经停止，所以 Pod 对象还在，显示为 [[`Terminating`]]。

            这个状态会持续到节点恢复或管理员介入，比如删除 Node 对象，或者强制删除 Pod。
        look: [walkthrough, kube-controller-manager-1, nodes]
        subject: [object/Pod]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: etcd-request, op: txn, key: '/pods.default.web-/' }
        proof: { kind: object, key: pods/default/$pod(web-), fields: [metadata.deletionTimestamp] }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', deleting: 'true' }
        from: evicted
      - id: replacement
        short: { en: replacement, zh-CN: 新 Pod }
        title: { en: A replacement Pod is created, zh-CN: 创建新的 Pod }
        text:
          en: The ReplicaSet controller creates a new Pod.
          zh-CN: ReplicaSet 控制器新建一个 Pod。
        on:
          type: request
          fromKind: kube-controller-manager
          method: POST
          resource: pods
          subresource: ''
        from: evicted
      - id: elsewhere
        joins: true
        short: { en: scheduled, zh-CN: 已调度 }
        title: { en: A new Pod is scheduled to another node, zh-CN: 新 Pod 调度到另一个节点 }
        text:
          en: |-
            A terminating or deleted Pod no longer counts as a replica, so the **ReplicaSet** controller creates a replacement. The scheduler rules out the failed node because of its taints, and selects a healthy one.

            A StatefulSet, which is typically used for databases, creates a replacement only after the old Pod object has been removed. Otherwise, two Pods with the same identity could corrupt their data.
          zh-CN: |-
            正在删除的 Pod 不计入副本数，所以 **ReplicaSet** 控制器马上新建一个 Pod。故障节点带有污点，于是调度器选择了一个健康的节点。

            常用于数据库的 StatefulSet 则要等旧 Pod 对象被彻底删除后才创建新 Pod，因为两个身份相同的 Pod 可能写坏同一份数据。
        hops:
          - { type: reconcile, step: start, controller: replicaset-controller }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: schedule, pod: '/web-/' }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
        look: [walkthrough, kube-controller-manager-1, kube-scheduler-1, nodes]
        subject: [pod/node-2]
        proof: { kind: decision }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', node: '/^node-/' }
        from: replacement
      - id: running-again
        known: true
        short: { en: recovered, zh-CN: 服务恢复 }
        title: { en: 'The new Pod is ready, and traffic resumes', zh-CN: 新 Pod 就绪，服务恢复 }
        text:
          en: |-
            The outage lasted six minutes: about one to detect the failure, and five for the toleration to expire. If that’s too long for your app, run at least two replicas on different nodes.
          zh-CN: |-
            服务中断了 6 分钟，其中约 1 分钟用来发现故障，5 分钟用来等待容忍时间结束。如果无法接受这么久的中断，就在不同的节点上运行至少两个副本。
        look: [walkthrough, nodes]
        subject: [pod/node-2]
        hops:
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', ready: 'True' }
        from: replacement
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 1 }
      - pods: { prefix: web-, deleting: true, count: 1 }
      - event: { type: storage, resource: deployments, object: default/web, readyReplicas: '1' }
  - id: two-lines
    title: { en: Two Pods, zh-CN: 两个 Pod }
    intro:
      en: List the Pods once more.
      zh-CN: 再次列出 Pod。
    do:
      - kubectl: get pods
    milestones:
      - id: both
        short: { en: two Pods, zh-CN: 两个 Pod }
        title: { en: 'Two Pods are listed, but only one is running', zh-CN: 列出了两个 Pod，只有一个在运行 }
        text:
          en: |-
            The new Pod is `Running`. The old one is still [[`Terminating`]], waiting for its [[kubelet]] to come back and confirm that the container has stopped.
          zh-CN: |-
            新 Pod 的状态是 `Running`。旧 Pod 仍是 [[`Terminating`]]，要等节点恢复、[[kubelet]] 确认容器已经停止，才会从列表中消失。
        look: [walkthrough, kubectl, nodes]
        subject: [object/Pod]
        proof: { kind: output }
        marks: ['Terminating']
        on: { type: output, stdout: '/Terminating/' }
        after: running-again
  - id: return
    title: { en: Power restored, zh-CN: 恢复供电 }
    intro:
      en: Power the node back on.
      zh-CN: 给这个节点恢复供电。
    do:
      - heal: power
      - until:
          - event: { type: storage, resource: nodes, ready: 'True', taints: '/^$/' }
      - wait: 1s
    milestones:
      - id: power-back
        short: { en: power on, zh-CN: 恢复供电 }
        title: { en: The node boots, zh-CN: 节点启动 }
        text:
          en: The node boots.
          zh-CN: 节点启动。
        on: { type: host, step: up }
        after: power-lost
      - id: confirmed
        joins: true
        short: { en: deleted, zh-CN: 删除 }
        title: { en: The Pod object is removed, zh-CN: Pod 对象已删除 }
        text:
          en: The kubelet confirms that the container has stopped.
          zh-CN: kubelet 确认容器已经停了。
        on: { type: storage, op: delete, resource: pods, object: $terminating.object }
        after: power-back
      - id: checked-in
        joins: true
        short: { en: recovered, zh-CN: 恢复 }
        title: { en: The old Pod is finally removed, zh-CN: 旧 Pod 终于被删除 }
        text:
          en: |-
            The [[kubelet]] starts, resumes its heartbeats and reports `Ready`. One of the Pods assigned to its node is marked for deletion. The kubelet verifies that this Pod’s container has stopped, and then removes the Pod object.
          zh-CN: |-
            [[kubelet]] 启动后恢复心跳，并上报 `Ready`。分配给本节点的 Pod 中，有一个已标记为待删除。确认容器已经停止后，kubelet 才从 API 中彻底删除这个 Pod 对象。
        look: [walkthrough, nodes]
        subject: [node/node-1]
        hops:
          - { type: host, step: up }
          - { type: request, fromKind: kubelet, method: GET, watch: 'false', resource: pods }
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
          - { type: watch, event: DELETED, resource: pods, toKind: kube-controller-manager }
        on: { type: watch, event: DELETED, resource: pods, toKind: kube-controller-manager }
        after: confirmed
      - id: ready-again
        short: { en: Ready, zh-CN: Ready }
        title: { en: The node is Ready and schedulable again, zh-CN: 节点恢复 Ready，可接收新 Pod }
        text:
          en: |-
            The node controller removes the taints, so new Pods can be scheduled to the node again. The shop doesn’t move back, because a Pod is scheduled only once in its lifetime.
          zh-CN: |-
            节点控制器去掉了污点，新的 Pod 又能调度到这个节点了。不过小店不会迁回来，因为每个 Pod 只调度一次。
        hops:
          - { type: request, fromKind: kube-controller-manager, method: [PATCH, PUT], resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        look: [walkthrough, kube-controller-manager-1, kube-scheduler-1, nodes]
        subject: [object/node-1]
        on: { type: storage, op: put, resource: nodes, object: $power-lost.target, ready: 'True', taints: '/^$/' }
        after: power-back
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, count: 1 }
      - pods: { prefix: web-, deleting: true, count: 0 }
recap:
  - lead: { en: 0 s, zh-CN: 0 秒 }
    text:
      en: The node is down, but the Pod’s status is still `Running`. Requests time out.
      zh-CN: 节点已经宕机，Pod 的状态却仍是 `Running`，请求全部超时。
  - lead: { en: 50 s, zh-CN: 50 秒 }
    text:
      en: The node becomes `NotReady`, and the Service stops routing requests to the Pod on that node.
      zh-CN: 节点变为 `NotReady`，Service 不再向该节点上的 Pod 转发请求。
  - lead: { en: 6 min, zh-CN: 6 分钟 }
    text:
      en: The old Pod is evicted, and a replacement starts on another node.
      zh-CN: 旧 Pod 被驱逐，新 Pod 在其他节点上启动，小店重新开门。
experiment:
  question: { en: How long should a Pod tolerate an unreachable node?, zh-CN: 节点不可达，Pod 该容忍多久？ }
  description:
    en: A node reboots and is back in about a minute. Later, a node fails permanently. At first, the cluster can’t tell the difference.
    zh-CN: 一个节点重启，约 1 分钟后恢复。后来又有节点彻底宕机。集群起初无法区分这两种情况。
  lesson:
    en: A second replica keeps the shop open, but some requests fail until the failure is detected. That takes about 50 seconds, however short the toleration is.
    zh-CN: 有了第二个副本，小店不用关门，但集群发现故障之前，仍有部分请求失败。发现故障要 50 秒左右，这段时间与容忍时间的长短无关。
  reached: { en: 'The Pod wasn’t evicted during the reboot, and was replaced {replaced} seconds after the power failure.', zh-CN: '节点重启没有触发驱逐，断电后 {replaced} 秒就补齐了副本。' }
  parameters:
    - { file: web.yaml, field: spec.replicas, values: [1, 2, 3] }
    - { file: web.yaml, field: 'spec.template.spec.tolerations[NoExecute].tolerationSeconds', values: [0, 30, 60, 120, 300], start: 300, help: { en: How long a Pod stays on an unreachable node, zh-CN: 节点不可达后，Pod 多久被驱逐 } }
  yaml: |
    replicas:
    …
    tolerations:
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds:
  seed: 6
  topology: { etcd: 1, nodes: 3 }
  prepare:
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 1
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                tolerations:
                  - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }
                containers: [{ name: web, image: nginx:1.29 }]
    - kubectl: create service loadbalancer web --tcp=80:80
    - kubectl: rollout status deployment/web
    - wait: 15s
  do:
    - requests: { service: default/web, perSecond: 1 }
    - wait: 15s
    - { mark: { en: reboot, zh-CN: 重启 }, as: reboot }
    - fault: { fault: host-down, target: $nodeOf(web-), for: 58s }
    - wait: 105s
    - { mark: { en: power failure, zh-CN: 断电 }, as: cut }
    - fault: { fault: host-down, target: $nodeOf(web-) }
    - wait: 390s
  milestones:
    - { id: created, after: cut, on: { type: storage, op: put, resource: pods, fresh: 'true' } }
    - { id: replaced, after: created, on: { type: storage, op: put, object: $created.object, ready: 'True' } }
  lanes: [{ pods: web-, by: node }]
  rows: 6
  measures:
    lost: { count: lost, atMost: 70, unit: { en: failed requests, zh-CN: 个请求失败 } }
    evicted:
      count: { type: storage, resource: pods, deleting: 'true' }
      distinct: object
      from: reboot
      to: cut
      atMost: 0
      unit: { en: evicted needlessly, zh-CN: 次误驱逐 }
      missed: { en: 'The node recovered, but its Pod had already been evicted.', zh-CN: 节点恢复了，上面的 Pod 却已经被驱逐。 }
    replaced:
      from: cut
      to: replaced
      atMost: 100
      unit: { en: s to replace, zh-CN: 秒补齐 }
      missed:
        en: After the node was tainted, its Pod wasn’t evicted for another {tolerationSeconds} seconds.
        zh-CN: 给节点打上污点后，又过了 {tolerationSeconds} 秒，Pod 才被驱逐。
  tour:
    - set: { replicas: 1, tolerationSeconds: 300 }
      say: { en: 'These are the defaults: one replica and a five-minute toleration.', zh-CN: 这是默认值：1 个副本，容忍 5 分钟。 }
    - set: { replicas: 2, tolerationSeconds: 300 }
      say: { en: 'A second replica keeps the shop open, but replacing the lost Pod takes minutes.', zh-CN: 有了第二个副本，小店不用关门，但缺少的副本要很久才能补齐。 }
    - set: { replicas: 2, tolerationSeconds: 0 }
      say: { en: 'Even with a 0-second toleration, replacement takes almost a minute, and now a reboot causes an eviction.', zh-CN: 即使容忍时间为 0，替换 Pod 也要将近 1 分钟，而且节点重启也会触发驱逐。 }
    - set: { replicas: 2, tolerationSeconds: 30 }
# Above the terminal, a laptop has no space for the Architecture view's traffic, which these challenges are about.
challenges:
  - id: stay-open
    title:
      en: Keep the shop available while you power off its node
      zh-CN: 切断小店所在节点的电源，同时保持服务可用
    hint:
      en: |-
        Before you cut the power, run `kubectl get pods -o wide`. If the node listed there fails, which Pod can take over the traffic?

        Run `kubectl scale deployment web --replicas=2`. When both Pods are ready on different nodes, power off one of those nodes and wait about 6 minutes.
      zh-CN: |-
        断电之前，先执行 `kubectl get pods -o wide`。如果列出的节点宕机，还有哪个 Pod 能接管流量？

        执行 `kubectl scale deployment web --replicas=2`。等两个 Pod 在不同节点上就绪，再切断其中一个节点的电源，等待约 6 分钟。
    solved:
      en: |-
        A replica on another node was already ready, so the shop didn’t have to wait for a replacement. Once the failure was detected, the Service routed all traffic to the remaining ready endpoints.
      zh-CN: |-
        其他节点上已有就绪的副本，所以小店不必等待新 Pod。集群发现故障后，Service 就把流量全部转发给其余就绪的端点。
    from: ready-again
    view: application
    compare:
      en: |-
        Prepare the Deployment `web`, then power off a node that runs the shop. Leave it off until the cluster evicts its Pod. Some requests may fail, but `web` must have a ready Pod throughout.
      zh-CN: |-
        先调整 Deployment `web`，再切断小店所在节点的电源，直到集群驱逐上面的 Pod。允许部分请求失败，但 `web` 必须始终有就绪的 Pod。
    goal:
      - says: { en: A node has lost power, zh-CN: 一个节点已断电 }
        when:
          - event: { type: host, step: down }
      - says:
          en: Some requests fail for a minute, then all traffic goes to the other Pod
          zh-CN: 第一分钟有部分请求失败，之后的请求全由另一个 Pod 处理
        when:
          - event: { type: storage, op: put, resource: nodes, ready: Unknown }
      - says: { en: The unreachable Pod is evicted after about 6 minutes, zh-CN: 大约 6 分钟后，故障节点上的 Pod 被驱逐 }
        when:
          - event: { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
    broken: { en: The shop had no ready Pod, zh-CN: 小店一度没有就绪的 Pod }
    keep:
      - pods: { prefix: web-, phase: Running, ready: true, deleting: false }
  - id: sooner
    title:
      en: Power off the shop’s node, and get its Pod replaced within three minutes
      zh-CN: 切断小店所在节点的电源，3 分钟内换上新 Pod
    hint:
      en: |-
        After you cut the power, check `kubectl get nodes` and the tolerations in `kubectl describe pod -l app=web`. What is the cluster waiting for, and what will it do then?

        `kubectl delete pod -l app=web --wait=false` doesn’t wait for the toleration to expire. Run it only after the node is `NotReady`, or the new Pod may be scheduled to the same node.
      zh-CN: |-
        断电后，查看 `kubectl get nodes`，以及 `kubectl describe pod -l app=web` 里的 Tolerations。集群在等什么？之后会做什么？

        用 `kubectl delete pod -l app=web --wait=false` 手动删除 Pod，就不必等 5 分钟。但要先等节点变为 `NotReady`，否则新 Pod 可能又调度到这个节点。
    solved:
      en: |-
        A terminating Pod no longer counts as a replica, so it can be replaced without confirmation from its kubelet. Most of the original outage was the default five-minute toleration, which you didn’t wait for.
      zh-CN: |-
        正在终止或已删除的 Pod 不计入副本数，所以不必等 kubelet 确认就能替换。之前的中断主要耗在默认的 5 分钟容忍时间上，这次省去了这段等待。
    from: ready-again
    view: application
    compare:
      en: |-
        On its own, the cluster took 6 minutes. Keep the Deployment `web` at one replica. The new Pod must be ready while the old Pod’s node is still off.
      zh-CN: |-
        集群自动替换 Pod 花了 6 分钟。请保持 Deployment `web` 的副本数为 1。新 Pod 就绪时，旧 Pod 所在的节点应仍处于断电状态。
    within: 3m
    goal:
      - says: { en: A node has lost power, zh-CN: 一个节点已断电 }
        when:
          - event: { type: host, step: down }
      - says: { en: Its Pod is terminating or deleted, zh-CN: 该节点上的 Pod 正在终止或已删除 }
        follows: true
        when:
          - host: { name: $nodeOf(web-), up: false }
          - event: { type: storage, resource: pods, object: '/^default\/web-/', deleting: 'true' }
      - says: { en: A replacement Pod is ready, zh-CN: 新 Pod 已就绪 }
        follows: true
        when:
          - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 1 }
tests:
  tries:
    - that: replacement takes about 50 seconds even with a toleration of 0 seconds
      set: { replicas: 2, tolerationSeconds: 0 }
      measures: { evicted: [1, 2], replaced: [40, 60] }
    - that: two Pods and half a minute are enough
      set: { replicas: 2, tolerationSeconds: 30 }
      goal: true
  # The node lifecycle controller detects missing heartbeats on a timer, which triggers the later steps.
  withoutCause: [unknown, not-ready, out-of-service, none-ready, no-execute, evicted, terminating, replacement, elsewhere, running-again, ready-again]
  solutions:
    stay-open:
      - kubectl: scale deployment web --replicas=2
      - wait: 10s
      - fault: { fault: host-down, target: node-2 }
    sooner:
      - fault: { fault: host-down, target: node-2 }
      - wait: 70s
      - kubectl: delete pod -l app=web --wait=false
  attempts:
    - handsOn: power-lost
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods -o wide
        - fault: { fault: host-down, target: $nodeOf(web-) }
    - handsOn: power-lost
      if: only the container crashes
      outcome: open
      do:
        - fault: { fault: container-crash, target: default/$pod(web-) }
    - handsOn: record-lies
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po
    - handsOn: record-lies
      if: it lists the nodes
      outcome: open
      do:
        - kubectl: get nodes
    - challenge: sooner
      if: it forces the deletion
      outcome: reached
      do:
        - fault: { fault: host-down, target: node-2 }
        - kubectl: cordon node-2
        - kubectl: delete pod -l app=web --force --grace-period=0
    - challenge: sooner
      if: another node loses power
      outcome: open
      do:
        - fault: { fault: host-down, target: node-3 }
        - kubectl: cordon node-3
        - kubectl: delete pod -l app=web --wait=false
