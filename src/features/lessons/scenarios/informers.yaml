# Opens the ReplicaSet controller to show the shared informer cache, the work queue and retries with backoff.
# `session/readers/inside/inside.test.ts` checks the numbers in the texts against the simulation.
formatVersion: 1
name: informers
title: { en: Informers and work queues, zh-CN: Informer 与工作队列 }
about:
  en: >-
    A watch delivers events, but what does a controller do with them? Open the ReplicaSet controller, and follow an event through its informer’s cache and its work queue. Then make a reconcile fail.
  zh-CN: >-
    控制器通过监听收到事件之后，是怎样处理的？这一课打开 ReplicaSet 控制器，看事件如何经过 Informer 缓存和工作队列，再看调谐失败后会发生什么。
moment: merged
seed: 3
topology: { controlPlanes: 1, etcd: 1, nodes: 3 }
settle: 20s
view: architecture
look: [kube-controller-manager-1]
prepare:
  - kubectl: create deployment shop --image=nginx:1.29
  - kubectl: expose deployment shop --port=80
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
  - wait: 3s
chapters:
  - id: cache
    title: { en: The shared cache, zh-CN: 共享缓存 }
    intro:
      en: Scale the shop to two replicas.
      zh-CN: 把 shop 扩容到 2 个副本。
    do:
      - kubectl: scale deployment shop --replicas=2
    milestones:
      - id: scaled
        handsOn:
          ask:
            en: Scale the Deployment `shop` to 2 replicas.
            zh-CN: 把 Deployment `shop` 扩容到 2 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '2' }
        short: { en: scale, zh-CN: 扩容 }
        title: { en: You scale the shop, zh-CN: 扩容 shop }
        text:
          en: The Deployment now requests two replicas.
          zh-CN: Deployment 的期望副本数变为 2。
        on: { type: request, from: kubectl, method: PATCH, resource: deployments }
      - id: cached
        joins: true
        short: { en: cache, zh-CN: 缓存 }
        title: { en: An informer caches what it watches, zh-CN: Informer 缓存监听到的对象 }
        text:
          en: |-
            An **informer** keeps the objects of one kind in the controller’s memory. Its [[**Reflector**]] runs the list-watch, and its [[**Indexer**]] is the cache. So far, that has only one of the shop’s Pods, because the new Pod’s `ADDED` event is just arriving.

            The Indexer stores each object under its `namespace/name`, and can maintain further indexes, such as Pods by owner. The diagram lists the Pods of `shop`, but the cache holds the Pods of all namespaces. A cache can lag behind etcd, so controllers have to tolerate stale data.
          zh-CN: |-
            **Informer** 把同一类对象缓存在控制器的内存里。其中 [[**Reflector**]] 负责 list-watch，[[**Indexer**]] 就是缓存本身。新 Pod 的 `ADDED` 事件刚刚送到，所以缓存里暂时只有 shop 原来的那个 Pod。

            Indexer 按 `namespace/name` 存放对象，还可以建立其他索引，比如按属主查找 Pod。图中只列出 `shop` 的 Pod，缓存里其实有所有命名空间的 Pod。缓存可能落后于 etcd，所以控制器必须能容忍旧数据。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [cache]
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: watch, event: ADDED, kind: Pod, toKind: kube-controller-manager }
        on: { type: watch, event: ADDED, kind: Pod, toKind: kube-controller-manager }
        after: scaled
      - id: ordered
        short: { en: in order, zh-CN: 顺序 }
        title: { en: Changes reach the cache in order, zh-CN: 变更按顺序写入缓存 }
        text:
          en: |-
            The `ADDED` event has put the new Pod into the [[Indexer]], where it is [[`Pending`]]. The Pod has just been scheduled, so a `MODIFIED` event follows. The [[Reflector]] passes on a Pod’s changes in order, so an older version never overwrites a newer one.

            In client-go, the changes wait in a queue between the Reflector and the Indexer, classically **DeltaFIFO**, which the simulation and the diagram omit. DeltaFIFO groups the pending changes (deltas) by object, so it preserves their order for each object, but not across objects. Since Kubernetes 1.33, informers use `RealFIFO` instead by default, which keeps all of an informer’s changes in order. With either queue, the informer updates the Indexer first, and then notifies the controllers’ event handlers.
          zh-CN: |-
            `ADDED` 事件已把新 Pod 写入 [[Indexer]]，状态是 [[`Pending`]]。这个 Pod 刚完成调度，所以紧接着又来了 `MODIFIED` 事件。[[Reflector]] 按顺序传递同一个 Pod 的变更，旧版本不会覆盖新版本。

            在 client-go 中，Reflector 和 Indexer 之间还有一个队列，经典实现是 **DeltaFIFO**，模拟和图中都省略了它。DeltaFIFO 把待处理的变更（Delta）按对象归并，所以只保证同一个对象的变更有序。从 Kubernetes 1.33 起，Informer 默认改用 `RealFIFO`，同一个 Informer 的所有变更都按到达顺序处理。无论用哪种队列，Informer 都是先更新 Indexer，再通知各控制器的事件处理函数。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-scheduler-1]
        subject: [cache]
        hops:
          - { type: request, fromKind: kube-scheduler, subresource: binding }
          - { type: watch, event: MODIFIED, kind: Pod, toKind: kube-controller-manager }
        on: { type: watch, event: MODIFIED, kind: Pod, toKind: kube-controller-manager }
        after: cached
      - id: shared
        short: { en: shared, zh-CN: 共享 }
        title: { en: One watch serves many controllers, zh-CN: 多个控制器共用一个监听 }
        text:
          en: |-
            The controllers in kube-controller-manager share one Pod informer, so [[kube-apiserver]] sends each Pod event to that process once. Here, the EndpointSlice controller finds the ready Pod in the same cache, which 18 controllers read.

            This is a **shared informer**: one watch and one cache, with an event handler for each interested controller. A real cluster runs a slightly different set of controllers. Sharing ends at the process boundary, so the scheduler and each kubelet watch Pods separately.
          zh-CN: |-
            kube-controller-manager 里的控制器共用一个 Pod Informer，所以每个 Pod 事件只需向这个进程发送一次。EndpointSlice 控制器从同一份缓存里读到了就绪的 Pod。这里共有 18 个控制器读这份缓存。

            这就是 **SharedInformer**：监听和缓存都只有一份，各控制器按需注册自己的事件处理函数。真实集群运行的控制器与这里略有不同。共享仅限于同一个进程，调度器和每个 kubelet 仍然各自监听 Pod。
        inside: endpointslice-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [cache]
        hops:
          - { type: runtime, step: container-started }
          - { type: watch, event: MODIFIED, kind: Pod, toKind: kube-controller-manager }
          - { type: reconcile, step: start, controller: endpointslice-controller, ready: '2' }
        on: { type: reconcile, step: start, controller: endpointslice-controller, ready: '2' }
        after: ordered
    expect:
      - event: { type: storage, resource: deployments, object: default/shop, readyReplicas: '2' }
  - id: queue
    title: { en: The work queue, zh-CN: 工作队列 }
    intro:
      en: Scale the shop to nine replicas.
      zh-CN: 把 shop 扩容到 9 个副本。
    do:
      - kubectl: scale deployment shop --replicas=9
    milestones:
      - id: key
        handsOn:
          ask:
            en: Scale the Deployment `shop` to 9 replicas.
            zh-CN: 把 Deployment `shop` 扩容到 9 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '9' }
        short: { en: key, zh-CN: key }
        title: { en: 'The work queue holds keys, not events', zh-CN: 工作队列存放 key，不存放事件 }
        text:
          en: |-
            An event handler adds only a key, the ReplicaSet’s `namespace/name`, to the controller’s [[**work queue**]]. A worker takes the key and reconciles: 9 Pods are desired, but the cache has 2. For a Pod’s event, the handler adds the key of the Pod’s owner.

            Unlike the cache, the work queue belongs to one controller. By default, the ReplicaSet controller has five workers, but the queue never gives the same key to two of them at once.
          zh-CN: |-
            事件处理函数只把 key，也就是 ReplicaSet 的 `namespace/name`，放入[[**工作队列**]]。worker 取出 key 开始调谐：期望 9 个 Pod，缓存里只有 2 个。如果变化的是 Pod，入队的就是其属主的 key。

            缓存是共享的，工作队列则是各控制器独有的。ReplicaSet 控制器默认有 5 个 worker，但队列不会把同一个 key 同时交给两个 worker。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [queue]
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: watch, event: MODIFIED, kind: ReplicaSet, toKind: kube-controller-manager }
          - { type: reconcile, step: start, controller: replicaset-controller, action: create-pods }
        on: { type: reconcile, step: start, controller: replicaset-controller, action: create-pods, desired: '9' }
        after: shared
      - id: merged
        short: { en: one key, zh-CN: 去重 }
        title: { en: Many events leave one key in the queue, zh-CN: 多个事件只留下一个 key }
        text:
          en: |-
            While the worker created seven Pods, 11 events arrived for the same key, and the work queue kept that key once. Adding a key that is already queued changes nothing.

            The events report the new Pods and their later changes. If a key is added while a worker is processing it, the queue marks it as *dirty*, and hands it out again after that worker is done. So no change is overlooked.
          zh-CN: |-
            worker 创建 7 个 Pod 期间，同一个 key 又收到了 11 个事件，但工作队列只保留一个 key。已经在排队的 key 不会重复入队。

            这些事件来自新 Pod 的创建和后续变化。如果 key 在处理期间再次入队，队列会先把它标记为 dirty，等 worker 处理完再重新排队，所以不会漏掉变化。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [queue]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: watch, event: ADDED, kind: Pod, toKind: kube-controller-manager }
          - { type: reconcile, step: end, controller: replicaset-controller }
        on: { type: reconcile, step: end, controller: replicaset-controller }
        after: key
      - id: counted
        short: { en: reconcile, zh-CN: 调谐 }
        title: { en: One reconcile covers all those events, zh-CN: 一次调谐处理所有这些事件 }
        text:
          en: |-
            A single reconcile covers all 11 events, because it compares the current state with the desired state. It counted nine Pods in the cache, with no read from [[kube-apiserver]], and wrote the ReplicaSet’s status. Meanwhile, newer events have queued the key again.

            This design is called *level-triggered*: the reconcile doesn’t know which events occurred. Writes always go to kube-apiserver, and reach the cache through the watch. A controller can still read from kube-apiserver when it needs fresh data, for example to reread the ReplicaSet before it adopts a Pod. The ReplicaSet controller also counts the creations that it hasn’t seen yet, so that a stale cache causes no duplicates.
          zh-CN: |-
            调谐只比较当前状态和期望状态，所以一次就能处理完这 11 个事件。它从缓存里数出 9 个 Pod，没有向 [[kube-apiserver]] 发送读请求，只写了一次 ReplicaSet 的状态。在此期间，新的事件又让 key 入队了。

            这种设计叫水平触发（level-triggered），调谐并不知道发生过哪些事件。写请求总是发给 kube-apiserver，结果再通过监听进入缓存。确实需要最新数据时，控制器也会直接读 kube-apiserver，比如接管 Pod 之前，会重新读取 ReplicaSet。ReplicaSet 控制器还会记录尚未观察到的创建操作，避免因缓存滞后而重复创建。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [reconcile]
        hops:
          - { type: reconcile, step: start, controller: replicaset-controller }
          - { type: request, fromKind: kube-controller-manager, resource: replicasets, subresource: status }
          - { type: reconcile, step: end, controller: replicaset-controller }
        on: { type: reconcile, step: end, controller: replicaset-controller }
        after: merged
      - id: resync
        short: { en: resync, zh-CN: resync }
        title: { en: A resync is not a relist, zh-CN: resync 不是重新 list }
        text:
          en: |-
            A **resync** periodically replays the cached objects to the event handlers, whereas a **relist** fetches them from [[kube-apiserver]] again. The simulation omits resyncs, so with all nine Pods ready, the queue stays empty.

            A relist repairs the cache after a watch couldn’t resume. A resync sends no request, so it can’t repair the cache, but it lets a controller recheck objects that haven’t changed. It arrives as an update in which the old and new objects have the same `resourceVersion`, which some handlers ignore. By default, kube-controller-manager’s shared informers resync every 12 to 24 hours.
          zh-CN: |-
            **resync** 是定期把缓存里的对象再交给事件处理函数，**relist** 才是向 [[kube-apiserver]] 重新获取对象。模拟中省略了 resync，所以 9 个 Pod 全部就绪后，队列一直为空。

            监听无法续接时，要靠重新 list 来修正缓存。resync 不发请求，所以不能修正缓存，它的作用是让控制器重新检查没有变化的对象。处理函数收到的是一次更新，只是新旧对象的 `resourceVersion` 相同，有些处理函数会忽略它。kube-controller-manager 的共享 Informer 默认每 12 到 24 小时 resync 一次。
        inside: replicaset-controller
        look: [kube-controller-manager-1, nodes]
        subject: [cache]
        hops:
          - { type: runtime, step: container-started }
          - { type: watch, event: MODIFIED, kind: Pod, toKind: kube-controller-manager }
          - { type: storage, resource: deployments, object: default/shop, readyReplicas: '9' }
        on: { type: storage, resource: deployments, object: default/shop, readyReplicas: '9' }
        after: counted
    questions:
      - id: how-many-keys
        after: key
        premise:
          en: While a worker creates seven Pods for a ReplicaSet, their watch events arrive.
          zh-CN: worker 正在为一个 ReplicaSet 创建 7 个 Pod，这些 Pod 的事件陆续到达。
        ask:
          en: How many entries are in the work queue when the worker is done?
          zh-CN: worker 处理完时，工作队列里有几项？
        options:
          - id: each
            text: { en: One for each event, zh-CN: 每个事件一项 }
            right: false
            because:
              en: The queue holds keys. All these events lead to the same key, the ReplicaSet’s.
              zh-CN: 队列存放的是 key，而这些事件都对应同一个 ReplicaSet 的 key。
          - id: one
            text: { en: One, zh-CN: 一项 }
            right: true
            because:
              en: Each event adds the ReplicaSet’s key, and the queue keeps a key only once.
              zh-CN: 每个事件都让这个 ReplicaSet 的 key 入队，而相同的 key 只保留一个。
          - id: none
            text: { en: None, zh-CN: 一项也没有 }
            right: false
            because:
              en: The worker may have read the cache before these changes, so the key must be processed again.
              zh-CN: worker 读缓存时可能还没有这些变化，所以这个 key 必须再处理一次。
  - id: failure
    title: { en: A reconcile fails, zh-CN: 调谐失败 }
    intro:
      en: A ResourceQuota limits the namespace to nine Pods. Then the shop is scaled to ten.
      zh-CN: 先用 ResourceQuota 把命名空间限制为 9 个 Pod，再把 shop 扩容到 10 个副本。
    button: { en: 'Allow nine Pods, then scale to ten', zh-CN: 限额 9 个 Pod，再扩容到 10 个 }
    do:
      - kubectl: create quota pod-limit --hard=pods=9
      - wait: 2s
      - kubectl: scale deployment shop --replicas=10
      - wait: 170s
      - kubectl: get replicasets
    milestones:
      - id: rejected
        short: { en: rejected, zh-CN: 被拒绝 }
        title: { en: The tenth Pod is rejected, zh-CN: 第 10 个 Pod 被拒绝 }
        text:
          en: The quota rejects the tenth Pod, so the reconcile fails.
          zh-CN: 第 10 个 Pod 超出配额，调谐失败。
        on: { type: reconcile, step: end, controller: replicaset-controller, outcome: failed, desired: '10' }
        after: resync
      - id: backoff
        joins: true
        short: { en: backoff, zh-CN: 退避 }
        title: { en: A failed key is retried with backoff, zh-CN: 失败的 key 退避后重试 }
        text:
          en: |-
            The quota rejects the tenth Pod, so the worker requeues the key with a delay that doubles after each failure. This **exponential backoff** starts at 5 ms. After 16 failures, the delay is 164 seconds.

            With client-go’s default rate limiter, the delay stops growing at 1,000 seconds. That limiter also caps the overall rate of retries, which the simulation omits. A waiting key occupies no worker, so other ReplicaSets aren’t held up.
          zh-CN: |-
            第 10 个 Pod 超出配额，调谐失败，key 要延迟一段时间再入队，而且每失败一次，延迟就翻倍。这叫**指数退避**。延迟从 5 毫秒起，失败 16 次后已增加到 164 秒。

            使用 client-go 默认的限速器时，延迟最长为 1000 秒。这个限速器还会限制整个队列的重试速率，模拟中省略了这一点。等待中的 key 不占用 worker，所以不会拖慢其他 ReplicaSet。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [queue]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: response, toKind: kube-controller-manager, method: POST, resource: pods, status: '403' }
          - { type: reconcile, step: end, controller: replicaset-controller, outcome: failed }
          - { type: response, to: kubectl, method: GET, resource: replicasets }
        on: { type: output, stdout: /DESIRED/ }
        after: rejected
    questions:
      - id: when-retried
        after: backoff
        premise:
          en: A quota has rejected a ReplicaSet’s new Pod 16 times, and you delete that quota.
          zh-CN: ReplicaSet 的新 Pod 已被配额拒绝 16 次，现在你删除了这个配额。
        ask:
          en: When is the Pod created?
          zh-CN: 这个 Pod 什么时候创建？
        options:
          - id: at-once
            text: { en: Immediately, zh-CN: 立即创建 }
            right: false
            because:
              en: The ReplicaSet controller doesn’t watch ResourceQuotas, so the deletion adds no key to its queue.
              zh-CN: ReplicaSet 控制器不监听 ResourceQuota，删除配额不会让 key 入队。
          - id: retry
            text: { en: At the next retry, zh-CN: 下一次重试时 }
            right: true
            because:
              en: No event adds the key, so it waits until its backoff ends.
              zh-CN: 没有事件让这个 key 入队，只能等退避结束。
          - id: never
            text: { en: Only if you scale again, zh-CN: 要再扩容一次才会创建 }
            right: false
            because:
              en: The ReplicaSet controller keeps retrying a key until the reconcile succeeds.
              zh-CN: ReplicaSet 控制器会一直重试，直到调谐成功。
  - id: recovery
    title: { en: The retry succeeds, zh-CN: 重试成功 }
    intro:
      en: Delete the ResourceQuota.
      zh-CN: 删除 ResourceQuota。
    do:
      - kubectl: delete quota pod-limit
      - until:
          - event: { type: storage, resource: deployments, object: default/shop, readyReplicas: '10' }
    milestones:
      - id: waiting
        handsOn:
          ask:
            en: Delete the ResourceQuota `pod-limit`.
            zh-CN: 删除 ResourceQuota `pod-limit`。
          form: copy
          goal:
            - event: { type: storage, op: delete, resource: resourcequotas, object: default/pod-limit }
        short: { en: still waiting, zh-CN: 仍在等待 }
        title: { en: 'The quota is gone, but the key still waits', zh-CN: 配额已删除，key 仍在等待 }
        text:
          en: |-
            Deleting the quota doesn’t trigger a reconcile, because the ReplicaSet controller watches only ReplicaSets and Pods. The key still has more than two minutes to wait.

            Other controllers in kube-controller-manager do receive the deletion, but each event handler adds keys only to its own controller’s queue.
          zh-CN: |-
            ReplicaSet 控制器只监听 ReplicaSet 和 Pod，所以删除配额不会触发它的调谐。这个 key 还要再等两分多钟。

            kube-controller-manager 里的其他控制器会收到删除事件，但事件处理函数只向自己所属控制器的队列添加 key。
        inside: replicaset-controller
        look: [kube-controller-manager-1, kube-apiserver-1]
        subject: [queue]
        hops:
          - { type: request, from: kubectl, method: DELETE }
          - { type: storage, op: delete, resource: resourcequotas }
          - { type: response, to: kubectl, method: DELETE }
        on: { type: response, to: kubectl, method: DELETE, resource: resourcequotas }
        after: backoff
      - id: retried
        short: { en: retry, zh-CN: 重试 }
        title: { en: The next retry creates the Pod, zh-CN: 下一次重试创建了 Pod }
        text:
          en: |-
            When the backoff ends, the key returns to the queue, and the reconcile creates the tenth Pod. After this success, the worker resets the key’s failure count, so a new failure would start at 5 ms again.

            In client-go, a worker calls `AddRateLimited` after a failure, `Forget` after a success, and `Done` in both cases. An event handler calls `Add`, which ignores any backoff.
          zh-CN: |-
            退避结束后 key 重新入队，这次调谐成功创建了第 10 个 Pod。worker 随即清零这个 key 的失败次数，下次再失败，延迟又从 5 毫秒算起。

            在 client-go 中，worker 失败后调用 `AddRateLimited`，成功后调用 `Forget`，无论成败都要调用 `Done`。事件处理函数调用的是 `Add`，不受退避影响。
        inside: replicaset-controller
        look: [kube-controller-manager-1, nodes]
        subject: [reconcile]
        hops:
          - { type: reconcile, step: start, controller: replicaset-controller, action: create-pods }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: watch, event: ADDED, kind: Pod, toKind: kube-controller-manager }
        on: { type: watch, event: ADDED, kind: Pod, toKind: kube-controller-manager }
        after: waiting
    expect:
      - pods: { prefix: shop-, ready: true, count: 10 }
recap:
  - lead: { en: 0 reads, zh-CN: 0 次读请求 }
    text:
      en: Controllers read from a cache that a shared **informer** keeps up to date with a single watch.
      zh-CN: 控制器从共享的 **Informer** 缓存读取对象，一份缓存只需要一个监听。
  - lead: { en: 11 to 1, zh-CN: 11 比 1 }
    text:
      en: The **work queue** holds each key once, so 11 events caused one reconcile.
      zh-CN: '**工作队列**会对 key 去重，所以 11 个事件只触发了一次调谐。'
  - lead: { en: 5 ms to 164 s, zh-CN: 5 毫秒到 164 秒 }
    text:
      en: A failed key is retried after a delay that doubles with each failure.
      zh-CN: 调谐失败的 key 会延迟重试，每失败一次，延迟翻一倍。
challenges:
  - id: skip-backoff
    title:
      en: Get the tenth Pod without waiting for the backoff
      zh-CN: 不等退避结束，就让第 10 个 Pod 运行起来
    hint:
      en: |-
        Deleting the quota isn’t enough. Which objects does the ReplicaSet controller watch, and what does its event handler do when one of them changes?

        Run `kubectl delete quota pod-limit`. Then cause an event with `kubectl label replicaset -l app=shop retry=now`.
      zh-CN: |-
        只删除配额还不够。ReplicaSet 控制器监听哪些对象？这些对象变化时，事件处理函数会做什么？

        先执行 `kubectl delete quota pod-limit`，再用 `kubectl label replicaset -l app=shop retry=now` 触发一个事件。
    solved:
      en: An event adds the key to the queue immediately, whatever its backoff. The reconcile doesn’t care what changed, and creates the missing Pod.
      zh-CN: 事件会让 key 立即入队，不受退避影响。调谐不关心具体改了什么，发现缺少 Pod 就会创建。
    from: backoff
    within: 2m
    compare:
      en: The next retry is about two and a half minutes away. Get ten ready `shop` Pods within two minutes. `kubectl label` changes an object without changing its spec.
      zh-CN: 距离下一次重试还有大约两分半钟。请在 2 分钟内让 `shop` 有 10 个就绪的 Pod。`kubectl label` 可以修改对象而不改动它的 spec。
    goal:
      - says: { en: The shop has ten ready Pods, zh-CN: shop 有 10 个就绪的 Pod }
        when:
          - pods: { prefix: shop-, ready: true, deleting: false, count: 10 }
  - id: owner-key
    title:
      en: Make the controller create a Pod by changing only a label
      zh-CN: 只修改标签，让控制器创建新 Pod
    hint:
      en: |-
        `kubectl get pods --show-labels` shows the labels by which the ReplicaSet selects its Pods. Which key does a Pod’s event add to the queue?

        Remove a selected label from one Pod or from all of them: `kubectl label pods -l app=shop app-`.
      zh-CN: |-
        用 `kubectl get pods --show-labels` 查看 ReplicaSet 靠哪些标签选择 Pod。Pod 的事件会让哪个 key 入队？

        从一个或全部 Pod 上删除选择器用到的标签：`kubectl label pods -l app=shop app-`。
    solved:
      en: The Pod’s event queued its owner’s key. The reconcile found too few matching Pods in the cache, released those that no longer match, and created replacements.
      zh-CN: Pod 的事件让属主的 key 入队。调谐发现缓存里匹配的 Pod 不够，于是释放不再匹配的 Pod，并创建新 Pod 补足。
    from: shared
    compare:
      en: Change a Pod’s labels so that its ReplicaSet releases it and creates a replacement.
      zh-CN: 修改一个 Pod 的标签，让 ReplicaSet 释放它，并创建新 Pod 补足副本。
    goal:
      - says: { en: The ReplicaSet has released a Pod, zh-CN: ReplicaSet 释放了一个 Pod }
        when:
          - event: { type: reconcile, controller: replicaset-controller, action: release-object }
      - says: { en: At least three Pods are ready, zh-CN: 至少有 3 个 Pod 就绪 }
        when:
          - pods: { prefix: shop-, ready: true, deleting: false, minCount: 3 }
tests:
  solutions:
    skip-backoff:
      - kubectl: delete quota pod-limit
      - kubectl: label replicaset -l app=shop retry=now
    owner-key:
      - kubectl: label pods -l app=shop app-
  attempts:
    - { challenge: skip-backoff, if: it only deletes the quota, outcome: late, do: [{ kubectl: delete quota pod-limit }] }
    - { challenge: owner-key, if: it scales instead, outcome: open, do: [{ kubectl: scale deployment shop --replicas=3 }] }
    - { handsOn: scaled, if: it uses short names, outcome: reached, do: [{ kubectl: scale deploy/shop --replicas 2 }] }
    - { handsOn: scaled, if: it has another number, outcome: open, do: [{ kubectl: scale deployment shop --replicas=3 }] }
    - { handsOn: key, if: it uses short names, outcome: reached, do: [{ kubectl: scale deploy/shop --replicas 9 }] }
    - { handsOn: key, if: it has another number, outcome: open, do: [{ kubectl: scale deployment shop --replicas=4 }] }
    - { handsOn: waiting, if: it uses the full name, outcome: reached, do: [{ kubectl: delete resourcequota/pod-limit }] }
    - { handsOn: waiting, if: it only reads the quota, outcome: open, do: [{ kubectl: get quota pod-limit }] }
