# Compares polling with watching, then shows how a kubelet catches up after a network partition.
formatVersion: 1
name: everybody-knows
title: { en: 'List-watch: how do components learn about changes?', zh-CN: list-watch：组件如何感知变化？ }
about:
  en: >-
    You change an object, and a moment later the components that depend on it react. Are they notified, or do they keep checking? Compare both approaches side by side. Then disconnect a node at the worst possible moment.
  zh-CN: >-
    你修改一个对象，相关组件马上就有反应。它们是收到了通知，还是在不停地查询？把两种办法放在一起比一比，再在关键时刻切断一个节点的网络。
moment: told
seed: 5
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: row
look: [kubectl, nodes]
prepare:
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=3
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  # The scheduler is unaware of the partition and would otherwise schedule the replacement Pods to node-1.
  - kubectl: taint node node-1 elsewhere=rather:PreferNoSchedule
chapters:
  - id: ask
    title: { en: Polling, zh-CN: 轮询 }
    intro:
      en: The first terminal lists the Pods every two seconds.
      zh-CN: 第一个终端每两秒查询一次 Pod。
    do:
      - kubectl: watch -n 2 kubectl get pods
        background: true
    milestones:
      - id: answered
        short: { en: list, zh-CN: 查询 }
        title: { en: One terminal lists the Pods, zh-CN: 一个终端查询 Pod }
        text:
          en: It receives the full list.
          zh-CN: 它收到完整的列表。
        on: { type: output, stdout: /Running/ }
      - id: asks
        view: terminals
        joins: true
        short: { en: polling, zh-CN: 轮询 }
        title: { en: One terminal polls every two seconds, zh-CN: 一个终端每两秒轮询一次 }
        text:
          en: |-
            The terminal sends the same request over and over, and receives the full list each time. This is called [[**polling**]]. It works, and many programs do it.

            The Linux `watch` command just reruns another command and shows its output. It’s unrelated to the Kubernetes watch in the next step.
          zh-CN: |-
            终端反复发送同一个请求，每次都收到完整的列表。这叫[[**轮询**]]（polling）。这个办法可行，很多程序就是这么做的。

            Linux 的 `watch` 命令只是反复执行另一条命令，和下一步要讲的监听（watch）没有关系。
        look: [kubectl, kube-apiserver-1]
        subject: [terminal/polling]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /Running/ }
        after: answered
  - id: listen
    title: { en: Watching, zh-CN: 监听 }
    intro:
      en: The second terminal lists the Pods once, then keeps a connection open.
      zh-CN: 第二个终端只获取一次列表（list），然后保持监听。
    do:
      - kubectl: kubectl get pods --watch
        background: true
    milestones:
      - id: listens
        handsOn:
          ask:
            en: Now list the Pods once, then watch for changes.
            zh-CN: 换个办法：只获取一次 Pod 列表，然后一直监听变化。
          form: copy
          goal:
            - says:
                en: a watch on the Pods in the namespace `default`
                zh-CN: 监听命名空间 `default` 中的 Pod
              when:
                - event: { type: request, from: kubectl, resource: pods, namespace: [default, ''], watch: 'true' }
        short: { en: list-watch, zh-CN: list-watch }
        title: { en: 'The other terminal lists once, then watches', zh-CN: 另一个终端先 list，再监听 }
        text:
          en: |-
            The second terminal receives the same list, which carries a version, the `resourceVersion`. The terminal’s next request stays open and streams every change after that version. That’s a **watch**. The scheduler, the controllers and the kubelets all use this **list-watch** pattern.

            Since Kubernetes 1.35, these components combine the two steps by default: a single watch request streams the existing objects first, and then the changes. The simulation shows two separate requests.
          zh-CN: |-
            第二个终端收到的列表带有版本号 `resourceVersion`。终端再发一个请求并保持连接，接收这个版本之后的变化，这叫**监听**（watch）。两步合称 **list-watch**，调度器、控制器和 kubelet 都这样做。

            从 Kubernetes 1.35 起，这些组件默认把两步合成一个 watch 请求，先以流式方式接收现有对象，再接收后续变化。模拟中仍分成两个请求。
        look: [kubectl, kube-apiserver-1]
        subject: [terminal/watching]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
          - { type: request, from: kubectl, resource: pods, watch: 'true' }
        on: { type: request, from: kubectl, resource: pods, watch: 'true' }
        after: asks
    questions:
      - id: quiet-minute
        after: listens
        premise:
          en: One terminal polls every two seconds, and another has a watch open.
          zh-CN: 一个终端每两秒轮询一次，另一个正在监听。
        ask:
          en: If nothing changes for a minute, how many requests does each send?
          zh-CN: 如果一分钟内没有任何变化，它们各发几个请求？
        options:
          - id: same
            text: { en: 30 and 30, zh-CN: 30 个和 30 个 }
            right: false
            because:
              en: As long as a watch stays open, it needs no further requests.
              zh-CN: 只要监听没有断开，就不用再发请求。
          - id: one
            text: { en: 0 and 0, zh-CN: 0 个和 0 个 }
            right: false
            because:
              en: A polling client has to send a request to find out that nothing has changed.
              zh-CN: 轮询的终端不发请求，就无法知道有没有变化。
          - id: none
            text: { en: 30 and 0, zh-CN: 30 个和 0 个 }
            right: true
            because:
              en: The first terminal sends a request every two seconds. The second just waits.
              zh-CN: 第一个终端每两秒发一个请求，第二个只需等待。
  - id: quiet
    title: { en: A minute without changes, zh-CN: 没有变化的一分钟 }
    intro:
      en: A minute passes.
      zh-CN: 等待一分钟。
    button: { en: Fast-forward one minute, zh-CN: 快进一分钟 }
    do:
      # The extra second excludes each terminal's initial request from the last minute's count.
      - wait: 61s
      - kubectl: date
    milestones:
      - id: counted
        short: { en: one minute, zh-CN: 一分钟 }
        title: { en: Polling wasted thirty requests, zh-CN: 轮询的 30 次请求全白费了 }
        text:
          en: |-
            With three Pods, that hardly matters. But a large cluster has thousands of Pods, and hundreds of clients that need to track them.
          zh-CN: 只有三个 Pod 时，这不算什么。但大型集群有几千个 Pod，还有几百个客户端需要跟踪它们的变化。
        look: [kubectl, kube-apiserver-1]
        subject: [terminal/polling]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /UTC/ }
        after: listens
  - id: news
    title: { en: A Pod is added, zh-CN: 新增一个 Pod }
    intro:
      en: Scale the shop to four replicas.
      zh-CN: 把 shop 扩容到 4 个副本。
    do:
      - kubectl: scale deployment shop --replicas=4
    milestones:
      - id: told
        handsOn:
          ask:
            en: Scale the Deployment `shop` to 4 replicas.
            zh-CN: 把 Deployment `shop` 扩容到 4 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '4' }
        short: { en: event, zh-CN: 事件 }
        title: { en: The watch delivers the change immediately, zh-CN: 监听立即收到变化 }
        text:
          en: |-
            A few milliseconds after the new Pod is stored, the watch delivers an event that contains just this Pod. The scheduler receives the same event, so it can pick a node right away.
          zh-CN: 新 Pod 存入 etcd 几毫秒后，监听的终端就收到一条变更通知（事件），里面只有这个 Pod，而不是整个列表。调度器也收到了这个事件，马上就能开始调度。
        look: [kubectl, kube-scheduler-1]
        subject: [terminal/watching]
        proof: { kind: conversations }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: watch, event: ADDED, kind: Pod, toKind: kube-scheduler }
          - { type: watch, event: ADDED, to: kubectl }
        on: { type: output, stdout: /Pending/ }
        after: counted
      - id: late
        short: { en: delay, zh-CN: 延迟 }
        title: { en: Polling detects the change later, zh-CN: 轮询晚了一步 }
        text:
          en: |-
            The first terminal had to wait for its next request, and fetched the full list to find one new Pod. Polling more often would put more load on [[kube-apiserver]]. A watch is both faster *and* cheaper.
          zh-CN: 轮询要等到下一次请求才能发现变化，而且为了一个新 Pod，又获取了一遍完整的列表。提高轮询频率虽能缩短延迟，却会加重 [[kube-apiserver]] 的负载。监听不仅更快，开销也更小。
        look: [kubectl, kube-apiserver-1]
        subject: [terminal/polling]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /NAME/ }
        after: told
    expect:
      - event: { type: storage, resource: deployments, object: default/shop, readyReplicas: '4' }
  - id: cut
    title: { en: A network partition, zh-CN: 网络分区 }
    intro:
      en: node-1 is disconnected from the network. Then its Pod is deleted.
      zh-CN: 先切断 node-1 的网络，再删除它上面的 Pod。
    button: { en: 'Disconnect node-1, then delete its Pod', zh-CN: 切断 node-1 的网络，再删除它的 Pod }
    do:
      - fault: { fault: partition, target: node-1 }
        as: cut
      - kubectl: delete pod -l app=shop --field-selector=spec.nodeName=node-1 --wait=false
    milestones:
      - id: deleted
        view: architecture
        short: { en: deleted, zh-CN: 删除 }
        title: { en: You delete the Pod on node-1, zh-CN: 删除 node-1 上的 Pod }
        text:
          en: The Pod on node-1 is marked for deletion.
          zh-CN: node-1 上的 Pod 已标记为待删除。
        on: { type: request, from: kubectl, method: DELETE, resource: pods }
        after: late
      - id: missed
        joins: true
        short: { en: missed, zh-CN: 错过 }
        title: { en: node-1 misses the event, zh-CN: node-1 没收到通知 }
        text:
          en: |-
            The Pod on [[node-1]] is marked for deletion, and its replacement is already running on another node. But the event can’t reach node-1’s [[kubelet]], which is responsible for stopping the Pod. So the old container keeps running.

            The scheduler doesn’t know yet that node-1 is unreachable, so it could have scheduled the replacement there, too. To avoid that, node-1 was given a **taint** beforehand. A later lesson explains taints.
          zh-CN: |-
            [[node-1]] 上的 Pod 已标记为待删除，新 Pod 也已经在别的节点运行。可是负责停止旧 Pod 的是 node-1 的 [[kubelet]]。节点断网后，kubelet 收不到事件，所以旧容器还在运行。

            调度器这时还不知道 node-1 不可达，有可能把新 Pod 也调度过去。为了避免这种情况，本课事先给 node-1 加了**污点**（taint），后面的课会讲。
        look: [kube-apiserver-1, nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: watch, event: MODIFIED, resource: pods, to: node-1/kubelet }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: deleted
    expect:
      - pods: { prefix: shop-, ready: true, deleting: false, count: 4 }
  - id: silence
    title: { en: The connection times out, zh-CN: 连接超时 }
    intro:
      en: Wait until the kubelet notices the broken connection.
      zh-CN: 等 kubelet 发现断线。
    do:
      - until:
          - milestone: asks-anew
    milestones:
      - id: asks-anew
        short: { en: reconnect, zh-CN: 重新连接 }
        title: { en: 'After 45 seconds, the kubelet drops the connection', zh-CN: 45 秒后，kubelet 放弃旧连接 }
        text:
          en: |-
            An idle watch looks just like a broken connection. So after 30 seconds of silence, the [[kubelet]] sends a ping. When 15 more seconds pass without a reply, it closes the connection and tries to list again. It can’t get through yet.
          zh-CN: 收不到事件，可能是没有变化，也可能是连接断了。所以如果连续 30 秒收不到数据，[[kubelet]] 就探测一次连接；再过 15 秒仍无响应，就关闭连接，重新 list。不过现在还连不上。
        look: [node-1, kube-apiserver-1]
        on: { type: request, from: node-1/kubelet, resource: pods, watch: 'false' }
        after: missed
    questions:
      - id: cut-off
        after: asks-anew
        premise:
          en: You deleted a Pod while its node was disconnected.
          zh-CN: 节点断网期间，你删除了它上面的一个 Pod。
        ask:
          en: What happens to the Pod’s container when the node reconnects?
          zh-CN: 网络恢复后，这个 Pod 的容器会怎样？
        options:
          - id: for-ever
            text: { en: It keeps running, zh-CN: 一直运行 }
            right: false
            because:
              en: The event was lost, but the Pod object is still marked for deletion.
              zh-CN: kubelet 虽然错过了事件，但 Pod 对象上的删除标记还在。
          - id: asks
            text: { en: The kubelet stops it, zh-CN: kubelet 停掉它 }
            right: true
            because:
              en: The kubelet lists its Pods again and sees that this one is marked for deletion.
              zh-CN: kubelet 重新 list，就会发现 Pod 带有删除标记。
          - id: repeats
            text: { en: You have to delete it again, zh-CN: 得再删一次 }
            right: false
            because:
              en: The Pod is already marked for deletion. The kubelet only has to read the current state.
              zh-CN: 删除标记已经存入 etcd，kubelet 读取当前状态就能看到这个标记。
  - id: mended
    title: { en: The network is restored, zh-CN: 网络恢复 }
    intro:
      en: node-1 is connected again.
      zh-CN: node-1 的网络恢复了。
    do:
      - heal: cut
      # Lets the deletion reach every watcher before the challenge begins.
      - wait: 2s
    milestones:
      - id: stopped
        short: { en: stops, zh-CN: 停掉 }
        title: { en: The kubelet stops the container, zh-CN: kubelet 停掉容器 }
        text:
          en: The kubelet stops the container.
          zh-CN: kubelet 停掉容器。
        on: { type: runtime, step: [container-killed, container-exited], process: node-1/containerd, pod: '/^default\/shop-/' }
        after: asks-anew
      - id: caught-up
        joins: true
        short: { en: catches up, zh-CN: 同步 }
        title: { en: The kubelet lists again and catches up, zh-CN: kubelet 重新 list，同步状态 }
        text:
          en: |-
            The [[kubelet]] lists [[node-1]]’s Pods again, finds one marked for deletion and stops its container. Some courses say that components list periodically, but they only relist after an error, like this one. A periodic resync just replays the local cache.

            After the list, the kubelet watches from the new `resourceVersion`. kube-apiserver didn’t have to keep track of what node-1 missed.

            The kubelet lists again because a connection that stops responding ends the watch with an error. When a watch ends normally, or kube-apiserver closes the connection, the component usually resumes from the last `resourceVersion` it saw and receives every change since then. If that version is too old, kube-apiserver responds with `410 Gone`, and the component has to list again.
          zh-CN: |-
            [[kubelet]] 重新 list 本节点的 Pod，发现一个 Pod 带有删除标记，于是停止了容器。有的教材说组件会“定期 list”，其实像这样监听出错后才会重新 list；定期执行的是 resync，它只重放本地缓存。

            list 之后，kubelet 从新的 `resourceVersion` 开始监听。kube-apiserver 不必跟踪 node-1 错过了哪些事件。

            连接无响应属于监听出错，所以 kubelet 要重新 list。如果监听正常结束，或者是 kube-apiserver 关闭了连接，通常不用重新 list。组件带上最后收到的 `resourceVersion`，就能接收之后的所有变化。如果版本太旧，kube-apiserver 会返回 `410 Gone`，这时组件也要重新 list。
        look: [kube-apiserver-1, node-1]
        subject: [process/node-1/kubelet]
        hops:
          - { type: request, from: node-1/kubelet, method: GET, resource: pods, watch: 'false' }
        on: { type: storage, op: delete, resource: pods }
        after: stopped
    expect:
      - pods: { prefix: shop-, ready: true, count: 4 }
      - pods: { prefix: shop-, deleting: true, count: 0 }
recap:
  - lead: { en: 1 list, zh-CN: 1 次 list }
    text:
      en: A component lists objects once, then receives only the changes through a watch. That’s **list-watch**.
      zh-CN: 组件先 list 一次，之后通过监听接收变化。这就是 **list-watch**。
  - lead: { en: 30 to 0, zh-CN: 30 比 0 }
    text:
      en: In a minute without changes, polling sent 30 requests and the watch sent none.
      zh-CN: 在没有变化的一分钟里，轮询发了 30 个请求，监听一个也没发。
  - lead: { en: 45 s, zh-CN: 45 秒 }
    text:
      en: By default, a component drops a connection that has been unresponsive for 45 seconds, then lists again to catch up.
      zh-CN: 默认情况下，如果连接持续 45 秒没有任何响应，组件就会断开重连，再通过 list 获取最新状态。
experiment:
  question: { en: How often should you poll?, zh-CN: 多久轮询一次才合适？ }
  description:
    en: Your program must detect a new Pod within a second. Because kube-apiserver has other clients too, your program may send only ten requests.
    zh-CN: 你的程序要在 1 秒之内发现新 Pod。但 kube-apiserver 还要服务其他客户端，所以你最多只能发 10 个请求。
  lesson:
    en: Polling is either slow or wasteful. With list-watch, you list once, and kube-apiserver then sends each change as it happens.
    zh-CN: 轮询要么延迟高，要么开销大。list-watch 只需 list 一次，之后一有变化，kube-apiserver 就会推送。
  reached: { en: 'With one list and one watch, the event arrived after {delay} ms.', zh-CN: '只用了一次 list 和一次 watch，通知延迟为 {delay} 毫秒。' }
  parameters:
    - { name: ask, values: [20s, 10s, 5s, 2s, 1s, watch], start: 10s }
  yaml: |
    ask:
    watch -n SECONDS kubectl get pods # 20s, 10s, 5s, 2s, 1s
    kubectl get pods --watch # watch
  topology: { etcd: 1, nodes: 1 }
  prepare:
    - kubectl: run old --image=nginx:1.29
    - until: [{ pods: { prefix: old, ready: true } }]
  do:
    - { when: { ask: 20s }, do: [{ shell: watch -n 20 kubectl get pods, background: true }] }
    - { when: { ask: 10s }, do: [{ shell: watch -n 10 kubectl get pods, background: true }] }
    - { when: { ask: 5s }, do: [{ shell: watch -n 5 kubectl get pods, background: true }] }
    - { when: { ask: 2s }, do: [{ shell: watch -n 2 kubectl get pods, background: true }] }
    - { when: { ask: 1s }, do: [{ shell: watch -n 1 kubectl get pods, background: true }] }
    - { when: { ask: watch }, do: [{ shell: kubectl get pods --watch, background: true }] }
    - wait: 20.6s
    - mark: { en: a new Pod, zh-CN: 新 Pod }
    - kubectl: run news --image=nginx:1.29
    - wait: 24.4s
  milestones:
    - { id: saved, on: { type: storage, resource: pods, object: default/news } }
    - { id: known, after: saved, on: { type: output, stdout: '/news  /' } }
  requests:
    title: { en: Requests, zh-CN: 请求 }
    on: { type: request, from: kubectl, method: GET, resource: pods }
  lanes:
    - pods: news
    - name: { en: Your program, zh-CN: 你的程序 }
      spans:
        - { to: saved, state: ready, label: { en: up to date, zh-CN: 已同步 } }
        - { from: saved, to: known, state: failed, label: { en: stale, zh-CN: 数据滞后 } }
        - { from: known, state: ready, label: { en: updated, zh-CN: 已更新 } }
  rows: 2
  measures:
    delay:
      from: saved
      to: known
      in: ms
      atMost: 1000
      unit: { en: ms delay, zh-CN: 毫秒延迟 }
      missed: { en: 'The Pod was created just after a request, and your program polls only every {ask}.', zh-CN: '新 Pod 恰好在一次请求之后创建，而你的程序每 {ask} 才轮询一次。' }
    requests:
      count: requests
      atMost: 10
      unit: { en: requests, zh-CN: 个请求 }
      missed: { en: 'That’s quick, but it took {requests} requests to detect one Pod.', zh-CN: '快是快，可为了发现 1 个新 Pod，程序发了 {requests} 个请求。' }
  tour:
    - set: { ask: 10s }
    - set: { ask: 1s }
    - set: { ask: watch }
challenges:
  - id: deaf
    title:
      en: Make node-2 miss a Pod’s deletion, then catch up
      zh-CN: 让 node-2 错过 Pod 的删除事件，再恢复同步
    hint:
      en: |-
        `kubectl get pods -o wide` shows which Pods run on node-2. Which connection does its kubelet need to learn about a deletion?

        Right-click node-2 and disconnect it from the network. Delete one of its Pods, adding `--wait=false` so that kubectl returns immediately. Then reconnect the node from the same menu.
      zh-CN: |-
        用 `kubectl get pods -o wide` 查看哪些 Pod 在 node-2 上。kubelet 要靠哪条连接才能得知 Pod 被删除？

        右键点击 node-2，切断它的网络。删除它上面的一个 Pod，加上 `--wait=false` 可以让 kubectl 立即返回。再从同一个菜单恢复网络。
    solved:
      en: The deletion was stored in etcd, so you didn’t have to repeat it. Once the kubelet could reach kube-apiserver again, it caught up through its watch or a new list.
      zh-CN: 删除操作的结果已存入 etcd，所以不用再删一次。kubelet 与 kube-apiserver 恢复通信后，通过监听或重新 list 就能同步到最新状态。
    from: caught-up
    compare:
      en: Delete a `shop` Pod on node-2 while that node can’t receive events. Then get its kubelet to stop the container. Right-click a node to see the faults that you can cause.
      zh-CN: 在 node-2 收不到事件时，删除它上面的一个 `shop` Pod，再让它的 kubelet 停掉容器。右键点击节点，可以查看能制造哪些故障。
    goal:
      - says: { en: node-2 receives no events, zh-CN: node-2 收不到通知 }
        when:
          - event: { type: fault, step: injected, target: '/^node-2/' }
      - says: { en: One of its Pods is deleted, zh-CN: 删除了它的一个 Pod }
        follows: true
        when:
          - event: { type: storage, resource: pods, node: node-2, deleting: 'true' }
      - says: { en: 'After that, node-2 is connected again', zh-CN: 之后，node-2 的网络恢复了 }
        follows: true
        when:
          - event: { type: fault, step: healed, target: '/^node-2/' }
      - says: { en: The kubelet stopped the container, zh-CN: kubelet 停掉了容器 }
        follows: true
        when:
          - event: { type: runtime, step: [container-killed, container-exited], process: node-2/containerd }
  - id: slower
    title:
      en: Scale the shop to zero and watch its Pods being deleted
      zh-CN: 把 shop 缩容到 0，监听 Pod 的删除
    hint:
      en: |-
        Check that the lesson’s `kubectl get pods --watch` is still running. If you stopped it, start it again, because a new watch won’t show earlier deletions.

        With the watch open, run `kubectl scale deployment shop --replicas=0`.
      zh-CN: |-
        确认前面的 `kubectl get pods --watch` 还在运行。如果已经停止，先重新执行，因为新的监听不会显示之前的删除事件。

        保持监听，再执行 `kubectl scale deployment shop --replicas=0`。
    solved:
      en: kube-apiserver sent `DELETED` events over the open watch, so kubectl needed no further requests. A polling client would have to compare two lists to notice a deletion.
      zh-CN: kube-apiserver 通过已建立的监听连接推送 `DELETED` 事件，kubectl 不必再发请求。如果用轮询，就得对比前后两份列表，才能发现删除。
    from: caught-up
    compare:
      en: Leave the Deployment `shop` with no Pods. A kubectl watch on the Pods must be open while they are deleted; polling doesn’t count.
      zh-CN: 让 Deployment `shop` 一个 Pod 都不剩。删除期间，必须用 kubectl 监听 Pod，轮询不算。
    goal:
      - says: { en: Your watch reported a deleted Pod, zh-CN: 你监听到了 Pod 的删除事件 }
        when:
          - event: { type: watch, event: DELETED, to: kubectl }
      - says: { en: The shop has no Pods left, zh-CN: shop 一个 Pod 都不剩 }
        when:
          - pods: { prefix: shop-, count: 0 }
tests:
  tries:
    - that: polling that is quick enough is wasteful
      set: { ask: 1s }
      measures: { delay: [0, 1000], requests: [40, 46] }
    - that: a watch is quick and cheap
      set: { ask: watch }
      goal: true
  solutions:
    deaf:
      - fault: { fault: partition, target: node-2 }
      - kubectl: delete pod -l app=shop --wait=false
      - wait: 10s
      - heal: fault-2
    slower:
      - kubectl: scale deployment shop --replicas=0
  attempts:
    - challenge: deaf
      if: the node is back before the deletion
      outcome: open
      do:
        - fault: { fault: partition, target: node-2 }
        - heal: fault-2
        - kubectl: delete pod -l app=shop
    - challenge: slower
      if: no watch runs
      outcome: open
      do:
        - kubectl: "\x03" # Ctrl+C
        - kubectl: scale deployment shop --replicas=0
    - handsOn: listens
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -w
    - handsOn: listens
      if: it only lists
      outcome: open
      do:
        - kubectl: get pods
    - handsOn: told
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/shop --replicas 4
    - handsOn: told
      if: it has another number
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=5
    - handsOn: listens
      if: it watches another namespace
      outcome: open
      do:
        - kubectl: get pods -n kube-system -w
    - handsOn: listens
      if: it watches all namespaces
      outcome: reached
      do:
        - kubectl: get pods -A -w
