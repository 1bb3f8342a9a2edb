# Two containers reach their limits: one is throttled, the other killed. Then the node runs out of memory, and evicts a Pod.
formatVersion: 1
name: limits
title: { en: What happens when a container hits its resource limits?, zh-CN: 容器达到资源限制会怎样？ }
about:
  en: >-
    Your shop shares a node’s CPU and memory with other Pods. For each resource, a container can specify a [[**request**]] and a
    [[**limit**]]. What do they guarantee, and what happens when a container needs more?
  zh-CN: >-
    小店和其他 Pod 共用一个节点的 CPU 和内存。对每种资源，都可以为容器设置**资源请求**（request）和**资源限制**（limit）。两者各有什么作用？资源不够用了又会怎样？
moment: killed
seed: 3
topology: { controlPlanes: 1, etcd: 1, nodes: 1 }
settle: 20s
view: gauges
look: [nodes]
prepare:
  - kubectl: create -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 1
          selector: { matchLabels: { app: shop } }
          template:
            metadata:
              labels: { app: shop }
              annotations: { vitrine.sim/memory: 100Mi }
            spec:
              containers:
                - name: shop
                  image: registry.k8s.io/hpa-example
                  resources:
                    requests: { cpu: 250m, memory: 64Mi }
                    limits: { cpu: 400m, memory: 256Mi }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          type: LoadBalancer
          selector: { app: shop }
          ports: [{ port: 80 }]
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
  - wait: 2s
  - requests: { service: default/shop, perSecond: 2 }
  - wait: 42s
chapters:
  - id: two-limits
    title: { en: Two limits, zh-CN: 两种限制 }
    intro:
      en: A cache starts on the shop’s node. Then both Pods get busy.
      zh-CN: 在这个节点上再运行一个缓存，随后小店和缓存的负载都会上升。
    do:
      - kubectl: apply -f cache.yaml
        files:
          cache.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: cache }
            spec:
              replicas: 1
              strategy: { type: Recreate }
              selector: { matchLabels: { app: cache } }
              template:
                metadata:
                  labels: { app: cache }
                  annotations: { vitrine.sim/memory: '60Mi,100Mi@10s,160Mi@20s,200Mi@35s,240Mi@50s,280Mi@65s' }
                spec:
                  containers:
                    - name: cache
                      image: redis:8.0
                      resources:
                        requests:
                          cpu: 100m
                          memory: 128Mi
                        limits:
                          memory: 256Mi
      - until:
          - event: { type: usage, container: cache, memory: '167772160' }
      - wait: 2s
      - requests: { service: default/shop, perSecond: 2.05 }
      - until:
          - event: { type: runtime, step: container-exited, reason: OOMKilled }
      - wait: 5s
    milestones:
      - id: placed
        handsOn:
          ask:
            en: Deploy a cache next to the shop from `cache.yaml`.
            zh-CN: 用 `cache.yaml` 部署一个缓存。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/cache }
        short: { en: scheduled, zh-CN: 调度 }
        title: { en: The cache Pod is scheduled, zh-CN: 缓存 Pod 完成调度 }
        text:
          en: The scheduler assigns the cache Pod to node-1.
          zh-CN: 调度器把缓存 Pod 调度到 node-1。
        on: { type: storage, op: put, resource: pods, object: '/^default\/cache-/', node: node-1 }
      - id: request
        joins: true
        known: true
        short: { en: request, zh-CN: 请求 }
        title: { en: A request reserves capacity on a node, zh-CN: 资源请求在节点上预留容量 }
        text:
          en: |-
            A [[**request**]] is the capacity reserved for a container. The scheduler selects a node only if the Pod’s requests fit in the node’s unreserved capacity, regardless of actual usage. This cache requests [[`128Mi`]] of memory and [[`100m`]] of CPU, a tenth of a core.

            `m` means thousandths of a core, and `Mi` means mebibytes (about 1.05 MB each). When the node’s CPU is fully used, containers share it in proportion to their requests.
          zh-CN: |-
            **资源请求**（request）是为容器预留的资源量。调度器根据节点上资源请求的总和判断能否放下新 Pod，不看实际用量。这个缓存请求了 [[`128Mi`]] 内存和 [[`100m`]] CPU（即 0.1 核）。

            `m` 表示千分之一核，`1Mi` 约等于 1.05 MB。节点的 CPU 用满时，各容器按资源请求的比例分配 CPU。
        look: [nodes]
        subject: [cpu/cache, memory/cache]
        hops:
          - { type: request, fromKind: kubectl, method: POST }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
        proof: { kind: file, name: cache.yaml, fields: ['resources:'] }
        on: { type: storage, op: put, resource: deployments, object: default/cache, readyReplicas: '1' }
        after: placed
      - id: above-request
        short: { en: limit, zh-CN: 限制 }
        title: { en: 'Usage can exceed the request, but not the limit', zh-CN: 用量可以超过请求，不能超过限制 }
        text:
          en: |-
            The cache now uses more memory than it requested, which is allowed while the node has memory to spare. The [[**limit**]] is the maximum it may use. The node’s Linux kernel enforces each container’s limits.

            The kernel does this with cgroups. The containers’ limits may add up to more than the node’s capacity, which is called overcommitment.
          zh-CN: |-
            缓存的内存用量超过了资源请求，但仍正常运行，因为节点有空闲内存时，容器可以多用。**资源限制**（limit）才是上限，由节点的 Linux 内核对每个容器强制执行。

            内核通过 cgroup（控制组）限制进程的资源用量。一个节点上，各容器的限制加起来可以超过节点的容量，这叫超卖（overcommitment）。
        look: [nodes]
        subject: [memory/cache]
        hops:
          - { type: usage, container: cache, memory: '167772160' }
        on: { type: usage, container: cache, memory: '167772160' }
        after: request
      - id: throttled
        short: { en: throttled, zh-CN: 限流 }
        title: { en: 'At its CPU limit, the shop is throttled', zh-CN: CPU 达到限制：小店被限流 }
        text:
          en: |-
            As traffic grows, the shop needs more CPU than its limit allows. The container is [[**throttled**]]: the kernel repeatedly pauses it, but doesn’t kill it. HTTP requests queue up, and some will soon time out.

            A limit of `400m` allows 40 ms of CPU time in every 100 ms period. Once that’s used up, the container pauses until the next period, even on an idle node. Throttling doesn’t generate an Event.
          zh-CN: |-
            流量增加后，小店需要的 CPU 超过了限制，内核就会间歇地暂停容器，这叫 **CPU 限流**（throttling）。HTTP 请求开始排队，有些很快就会超时，但容器不会被杀。

            `400m` 就是每 100 毫秒里最多用 40 毫秒 CPU。额度用完后，即使节点很空闲，容器也要暂停到下一个周期。限流不会产生事件。
        look: [nodes]
        subject: [cpu/shop]
        hops:
          - { type: usage, container: shop, throttled: 'true' }
        on: { type: usage, container: shop, throttled: 'true' }
        after: above-request
      - id: killed
        short: { en: OOMKilled, zh-CN: OOMKilled }
        title: { en: 'At its memory limit, the cache is killed', zh-CN: 内存达到限制：缓存被杀 }
        text:
          en: |-
            The kernel can make a process wait for CPU, but can’t take back memory that’s in use, so it kills the cache. The container’s status is [[**OOMKilled**]] (out of memory), with exit code 137. Free memory on the node doesn’t prevent this.

            Exit code 137 is 128 plus 9, the signal number of SIGKILL. The process gets no chance to clean up.
          zh-CN: |-
            CPU 不够，进程可以等；正在使用的内存却收不回来，内核只好杀掉缓存进程。这就是 [[**OOMKilled**]]（内存不足被杀），退出码是 137。即使节点还有空闲内存，超限的容器也会被杀。

            137 是 128 加 9，9 是信号 SIGKILL 的编号。程序连收尾的机会都没有。
        look: [nodes]
        subject: [memory/cache]
        hops:
          - { type: runtime, step: container-exited }
        on: { type: runtime, step: container-exited, reason: OOMKilled, exitCode: '137' }
        after: throttled
      - id: restarted
        short: { en: restarted, zh-CN: 重启 }
        title: { en: The container restarts in the same Pod, zh-CN: Pod 还在，容器重启 }
        text:
          en: |-
            The kubelet restarts the container, and memory usage drops. But the cache has a memory leak, so it will be killed repeatedly. The Pod’s status records why the previous container terminated.

            `kubectl describe pod` shows the reason under Last State. The kubelet waits longer before each restart, up to 5 minutes by default. During that wait, kubectl shows `CrashLoopBackOff`.
          zh-CN: |-
            kubelet 在原来的 Pod 里重启容器，内存用量降了下来。可是这个缓存有内存泄漏，还会反复被杀。容器上次退出的原因保存在 Pod 的状态里。

            在 `kubectl describe pod` 的 Last State 里可以看到这个原因。重启前的等待时间会逐次延长，默认最长 5 分钟，等待期间显示 `CrashLoopBackOff`。
        look: [nodes]
        subject: [pod/cache]
        hops:
          - { type: cri, call: StartContainer }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof:
          kind: object
          key: pods/default/$pod(cache-)
          fields:
            - status.containerStatuses[cache].lastState.terminated.exitCode
            - status.containerStatuses[cache].lastState.terminated.reason
        on: { type: storage, op: put, resource: deployments, object: default/cache, readyReplicas: '1' }
        after: killed
    questions:
      - id: which-dies
        after: above-request
        review: { subject: [cpu/shop, memory/cache] }
        premise:
          en: The shop and the cache run on a node with spare capacity.
          zh-CN: 小店和缓存所在的节点还有空闲资源。
        ask:
          en: The shop hits its CPU limit, and the cache hits its memory limit. Which is killed?
          zh-CN: 小店达到了 CPU 限制，缓存达到了内存限制。哪个容器会被杀？
        options:
          - id: both
            text: { en: Both, zh-CN: 两个都会 }
            right: false
            because:
              en: A container that reaches its CPU limit is only throttled.
              zh-CN: CPU 达到限制，容器只会被限流。
          - id: cache
            text: { en: Only the cache, zh-CN: 只有缓存 }
            right: true
            because:
              en: CPU limits are enforced by throttling, and memory limits by OOM kills.
              zh-CN: 容器达到 CPU 限制只会被限流，超过内存限制才会被杀。
          - id: none
            text: { en: Neither, zh-CN: 都不会 }
            right: false
            because:
              en: Limits apply even when the node has spare capacity.
              zh-CN: 不管节点有多少空闲资源，限制都有效。
  - id: more-cpu
    title: { en: More CPU, zh-CN: 多给一些 CPU }
    intro:
      en: Raise the shop’s CPU limit to one core.
      zh-CN: 把小店的 CPU 限制提高到 1 核。
    button: { en: Raise the shop’s CPU limit, zh-CN: 提高小店的 CPU 限制 }
    do:
      - kubectl: patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml
        files:
          cpu.yaml: |
            spec:
              containers:
                - name: shop
                  resources:
                    limits:
                      cpu: 1
      - until:
          - event: { type: usage, container: shop, answerMillis: '100' }
    milestones:
      - id: fast-again
        handsOn:
          ask:
            en: In `cpu.yaml`, set the CPU limit to one core. Save, then resize the shop’s running Pod with that patch.
            zh-CN: 在 `cpu.yaml` 中把 CPU 限制设为 1 核，保存后用这个补丁原地调整小店的 Pod。
          form: copy
          line: [nano cpu.yaml, kubectl patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml]
          edits: 'cpu:'
          clearsValue: true
          goal:
            - object:
                key: pods/default/$pod(shop-)
                fields:
                  spec.containers[shop].resources.limits.cpu: '1'
        short: { en: fast again, zh-CN: 变快了 }
        title: { en: A higher CPU limit ends the throttling, zh-CN: 提高 CPU 限制后，限流消失 }
        text:
          en: |-
            The shop uses barely more CPU than before, but it’s no longer throttled, so HTTP requests stop timing out. If an app is slow on an idle node, check its CPU limit.

            You resized the Pod in place, a feature that is stable as of Kubernetes 1.35. New Pods are created from the Deployment’s template, so update that too. Many teams set a CPU request but no CPU limit.
          zh-CN: |-
            小店的 CPU 用量几乎没变，但不再被限流，HTTP 请求也就不再超时。如果节点很空闲，应用却很慢，就该查一查 CPU 限制。

            这里原地调整了运行中 Pod 的资源，这个功能从 Kubernetes 1.35 起正式可用。新建的 Pod 仍以 Deployment 的模板为准，所以模板也要修改。不少团队对 CPU 只设请求，不设限制。
        look: [nodes]
        subject: [cpu/shop]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: watch, resource: pods, toKind: kubelet, object: '/^default\/shop-/' }
          - { type: usage, container: shop, answerMillis: '100' }
        on: { type: usage, container: shop, cpuLimit: '1000', answerMillis: '100' }
        after: restarted
  - id: guaranteed
    title: { en: Fix the cache, zh-CN: 修复缓存 }
    intro:
      en: A new version of the cache fixes the leak, and its requests equal its limits.
      zh-CN: 新版缓存修复了内存泄漏，而且资源请求等于资源限制。
    do:
      - kubectl: apply -f fixed-cache.yaml
        files:
          fixed-cache.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: cache }
            spec:
              replicas: 1
              strategy: { type: Recreate }
              selector: { matchLabels: { app: cache } }
              template:
                metadata:
                  labels: { app: cache }
                  annotations: { vitrine.sim/memory: 160Mi }
                spec:
                  containers:
                    - name: cache
                      image: redis:8.2
                      resources:
                        requests: { cpu: 100m, memory: 256Mi }
                        limits: { cpu: 100m, memory: 256Mi }
      - until:
          - event: { type: usage, container: cache, qosClass: Guaranteed }
      - wait: 3s
    milestones:
      - id: fixed
        handsOn:
          ask:
            en: '`fixed-cache.yaml` fixes the leak. Fill in `requests` with the same values as its `limits`. Save, then apply the file.'
            zh-CN: '`fixed-cache.yaml` 修复了内存泄漏。照着 `limits` 的值填写 `requests`，保存后应用。'
          form: copy
          line: [nano fixed-cache.yaml, kubectl apply -f fixed-cache.yaml]
          edits: 'requests:'
          clearsValue: true
          goal:
            - object:
                key: deployments/default/cache
                fields:
                  spec.template.spec.containers[cache].resources.requests.cpu: 100m
                  spec.template.spec.containers[cache].resources.requests.memory: 256Mi
        short: { en: new cache, zh-CN: 新缓存 }
        title: { en: The new cache is running, zh-CN: 新缓存已运行 }
        text:
          en: The new cache is running.
          zh-CN: 新缓存已经运行。
        on: { type: usage, container: cache, qosClass: Guaranteed }
        after: fast-again
      - id: qos
        joins: true
        known: true
        short: { en: QoS, zh-CN: QoS }
        title: { en: Requests and limits determine the QoS class, zh-CN: 请求和限制决定 QoS 类 }
        text:
          en: |-
            Every Pod has a **QoS class** (quality of service). If each container has CPU and memory requests equal to its limits, the Pod is [[`Guaranteed`]], like the new cache. The shop’s requests are below its limits, so it’s [[`Burstable`]].

            You don’t set the class yourself: kube-apiserver assigns it when the Pod is created. If you specify a limit without a request, the request defaults to the limit.
          zh-CN: |-
            请求和限制决定了 Pod 的 **QoS 类**（服务质量）。如果各容器都设了 CPU 和内存限制，且请求等于限制，Pod 就属于 [[`Guaranteed`]]，比如新缓存。小店的请求低于限制，属于 [[`Burstable`]]。

            QoS 类不用自己写，创建 Pod 时由 kube-apiserver 算出。只写限制、不写请求，请求就默认等于限制。
        look: [nodes]
        subject: [pod/cache]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
        proof: { kind: object, key: pods/default/$pod(cache-), fields: [status.qosClass] }
        on: { type: storage, op: put, resource: deployments, object: default/cache, readyReplicas: '1' }
        after: fixed
  - id: full-node
    title: { en: Memory pressure, zh-CN: 内存压力 }
    intro:
      en: A colleague runs a report Pod without requests or limits.
      zh-CN: 同事运行了一个报表程序，没有设置资源请求和限制。
    do:
      - kubectl: apply -f report.yaml
        files:
          report.yaml: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: report
              annotations: { vitrine.sim/memory: '300Mi,1Gi@8s,2Gi@16s,3360Mi@24s' }
            spec:
              containers:
                - name: report
                  image: example.com/report:1.0
      - until:
          - pods: { prefix: report, phase: Failed }
      - wait: 12s
    milestones:
      - id: best-effort
        handsOn:
          ask:
            en: Create the Pod in `report.yaml`, which has no requests or limits.
            zh-CN: 创建 `report.yaml` 里的 Pod，它没有设置资源请求和限制。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: pods, object: default/report }
        short: { en: BestEffort, zh-CN: BestEffort }
        title: { en: A Pod without requests or limits is BestEffort, zh-CN: 不设请求和限制的 Pod 是 BestEffort }
        text:
          en: |-
            The report Pod is in the third QoS class, [[`BestEffort`]]. It’s easy to schedule because it reserves nothing. Without a limit, however, it can consume all of the node’s free memory.
          zh-CN: |-
            报表 Pod 属于第三种 QoS 类：[[`BestEffort`]]。它不预留资源，所以很容易调度。但因为没有资源限制，它可能耗尽节点的空闲内存。
        look: [nodes]
        subject: [pod/report]
        hops:
          - { type: request, fromKind: kubectl, method: POST }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
          - { type: usage, container: report, memory: '1073741824' }
        on: { type: usage, container: report, memory: '1073741824' }
        after: qos
      - id: node-full
        short: { en: low memory, zh-CN: 内存不足 }
        title: { en: The node runs low on memory, zh-CN: 节点的内存快用完了 }
        text:
          en: |-
            No container has exceeded a limit, but the node’s available memory is below [[`100Mi`]], the default eviction threshold. The kubelet, which checks every 10 seconds, has to reclaim memory before the whole node stalls.

            The node reports `MemoryPressure` and stops accepting new `BestEffort` Pods. If memory runs out before the kubelet reacts, the kernel’s OOM killer kills a container, usually starting with `BestEffort` Pods.
          zh-CN: |-
            没有容器超过限制，但节点的可用内存已低于默认的驱逐阈值 [[`100Mi`]]。kubelet 每 10 秒检查一次，必须赶在整个节点卡死之前回收内存。

            节点会上报 `MemoryPressure`，不再接收新的 `BestEffort` Pod。如果 kubelet 还没来得及处理，内存就耗尽了，内核的 OOM Killer 会直接杀掉容器，通常从 `BestEffort` Pod 开始。
        look: [nodes]
        subject: [memory/node-1]
        hops:
          - { type: usage, container: report, memory: '3523215360' }
        on: { type: usage, container: report, memory: '3523215360' }
        after: best-effort
      - id: evicted
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: The kubelet evicts the report Pod, zh-CN: 报表 Pod 被驱逐 }
        text:
          en: |-
            In an **eviction**, the [[kubelet]] terminates a whole Pod. It starts with Pods that exceed their requests, ranking them by priority (lowest first) and then by the size of the excess. That usually puts [[`BestEffort`]] Pods first and [[`Guaranteed`]] Pods last.

            The shop also exceeds its request and would be evicted next. The ranking doesn’t use the QoS class itself: a `Burstable` Pod within its request is treated like a `Guaranteed` one. An evicted Pod isn’t restarted, but if it belongs to a Deployment, it’s replaced.
          zh-CN: |-
            [[kubelet]] 终止了整个 Pod，这叫**驱逐**（eviction）。用量超过资源请求的 Pod 先被驱逐，其中优先级低的在前；优先级相同，则超出多的在前。通常 [[`BestEffort`]] 排最前，[[`Guaranteed`]] 排最后。

            小店的用量也超过了资源请求，如果内存仍然不足，接下来就会被驱逐。排序并不直接依据 QoS 类，没超过资源请求的 `Burstable` Pod 与 `Guaranteed` Pod 在排序时没有区别。被驱逐的 Pod 不会重启；如果它属于 Deployment，控制器会新建一个。
        look: [nodes, node-1/kubelet]
        subject: [pod/report]
        hops:
          - { type: cri, call: StopContainer }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof: { kind: object, key: pods/default/report, fields: [status.phase, status.reason] }
        on: { type: storage, op: put, resource: pods, object: default/report, phase: Failed }
        after: node-full
    questions:
      - id: who-goes
        after: node-full
        review: { subject: [memory/node-1] }
        premise:
          en: A node is low on memory. Its Pods have equal priority.
          zh-CN: 节点内存不足。各 Pod 的优先级相同。
        ask:
          en: Which Pod does the kubelet evict first?
          zh-CN: kubelet 先驱逐哪一个？
        options:
          - id: oldest
            text: { en: The oldest Pod, zh-CN: 最早创建的 }
            right: false
            because:
              en: The kubelet compares usage with requests. Age doesn’t matter.
              zh-CN: 与创建时间无关，要看用量超过资源请求多少。
          - id: largest
            text: { en: The Pod with the largest request, zh-CN: 资源请求最大的 }
            right: false
            because:
              en: A large Pod that stays within its request is among the last to be evicted.
              zh-CN: 资源请求再大，只要用量没有超出，就排在后面。
          - id: above-request
            text: { en: The Pod furthest above its request, zh-CN: 用量超出资源请求最多的 }
            right: true
            because:
              en: At equal priority, Pods are ranked by how far their usage exceeds their requests.
              zh-CN: 优先级相同时，kubelet 按用量超出资源请求的多少排序。
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
      - pods: { prefix: cache-, phase: Running, ready: true, count: 1 }
recap:
  - lead: { en: Request, zh-CN: 请求 }
    text:
      en: A request reserves capacity on a node. A container may use more, up to its limit.
      zh-CN: 资源请求在节点上预留容量。容器可以多用，但不能超过资源限制。
  - lead: { en: Limit, zh-CN: 限制 }
    text:
      en: A container is throttled at its CPU limit. If it exceeds its memory limit, it’s `OOMKilled`, with exit code 137.
      zh-CN: CPU 达到限制，容器被限流；内存超过限制，容器被杀，显示 `OOMKilled`，退出码为 137。
  - lead: { en: Eviction, zh-CN: 驱逐 }
    text:
      en: Under memory pressure, the kubelet first evicts Pods that exceed their requests. `BestEffort` Pods are usually first, and `Guaranteed` Pods last.
      zh-CN: 节点内存不足时，kubelet 先驱逐用量超过资源请求的 Pod，通常从 `BestEffort` Pod 开始，最后才轮到 `Guaranteed` Pod。
experiment:
  question: { en: What limits does the shop need?, zh-CN: 小店的资源限制该设多大？ }
  description:
    en: The shop has two replicas, which fill their caches after half a minute. Your team’s quota caps total limits at 1 CPU and 512Mi.
    zh-CN: 小店有 2 个 Pod，各自的缓存会在半分钟后写满。团队的配额规定，资源限制合计不能超过 1 核 CPU 和 512Mi 内存。
  lesson:
    en: A container is throttled if its CPU limit is too low, and killed if its memory limit is too low. But generous limits exhaust the quota, so the second Pod can’t be created.
    zh-CN: CPU 给少了，容器被限流，就会变慢；内存给少了，容器被杀。给得太多又会用光配额，第二个 Pod 就创建不出来。
  reached: { en: Both Pods fit within the quota and have enough resources., zh-CN: 两个 Pod 都在配额之内，资源也都够用。 }
  parameters:
    - { file: web.yaml, field: 'spec.template.spec.containers[web].resources.limits.cpu', values: [200m, 300m, 400m, 600m], help: { en: '1000m is one CPU. At its limit, a container is throttled', zh-CN: '1000m 即 1 核。用到上限，容器就被限流' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].resources.limits.memory', values: [128Mi, 256Mi, 384Mi], help: { en: '1Mi is about one megabyte', zh-CN: '1Mi 约等于 1 MB' } }
  yaml: |
    replicas: 2
    …
    resources:
      requests: { cpu: 200m, memory: 128Mi }
      limits:
        cpu:
        memory:
  # The Pods run near their capacity, so with random balancing (iptables), requests would time out in every run.
  topology: { etcd: 1, nodes: 1, proxyMode: ipvs }
  prepare:
    - kubectl: create quota team --hard=limits.cpu=1,limits.memory=512Mi
    - wait: 2s
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 2
            selector: { matchLabels: { app: web } }
            template:
              metadata:
                labels: { app: web }
                annotations: { vitrine.sim/memory: '90Mi,180Mi@33s', vitrine.sim/start-seconds: '2' }
              spec:
                containers:
                  - name: web
                    image: registry.k8s.io/hpa-example
                    resources: { requests: { cpu: 200m, memory: 128Mi }, limits: { cpu: 200m, memory: 128Mi } }
    - kubectl: create service loadbalancer web --tcp=80:80
    - until: [{ pods: { prefix: web-, phase: Running, ready: true } }]
    - wait: 4s
  do:
    - requests: { service: default/web, perSecond: 7 }
    - wait: 45s
  lanes: [{ pods: web- }]
  rows: 2
  measures:
    lost: { count: lost, atMost: 0, unit: { en: failed requests, zh-CN: 个请求失败 } }
    killed:
      count: { type: runtime, step: container-exited, reason: OOMKilled }
      atMost: 0
      unit: { en: OOM kills, zh-CN: 次 OOMKilled }
      singular: { en: OOM kill, zh-CN: 次 OOMKilled }
    pods:
      peak: [ready]
      atLeast: 2
      unit: { en: of 2 Pods fit the quota, zh-CN: 个 Pod 在配额内 }
  tour:
    - set: { cpu: 200m, memory: 256Mi }
      say: { en: 'With too little CPU, the shop doesn’t crash, but it’s throttled so much that requests time out.', zh-CN: CPU 不够，容器不会崩溃，但会被限流，导致请求超时。 }
    - set: { cpu: 400m, memory: 128Mi }
      say: { en: 'With too little memory, the container runs normally until the kernel kills it.', zh-CN: 内存限制太低时，容器起初运行正常，随后就被内核杀掉。 }
    - set: { cpu: 600m, memory: 384Mi }
      say: { en: 'With generous limits, the quota allows only one Pod.', zh-CN: 两项限制都设得很高，配额就只够创建 1 个 Pod。 }
    - set: { cpu: 400m, memory: 256Mi }
challenges:
  - id: last-to-go
    title:
      en: Make the shop the last Pod to be evicted under memory pressure
      zh-CN: 节点内存不足时，让小店最后一个被驱逐
    hint:
      en: |-
        Compare each Pod’s memory usage in the diagram with its request, which `kubectl describe node node-1` lists. Which Pod uses more than it requested?

        Raise the shop’s memory request so that it has more headroom than the cache: `kubectl set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi`. Once the Pod has been replaced, choose “Exhaust memory” from node-1’s menu.
      zh-CN: |-
        用 `kubectl describe node node-1` 查看各 Pod 的内存请求，再对比图中的用量。哪个 Pod 的用量超过了请求？

        调高小店的内存请求，使小店的余量（请求减去用量）大于缓存的余量：`kubectl set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi`。等 Pod 替换完成，再在 node-1 的菜单里选“内存压力”。
    solved:
      en: |-
        The kubelet ranks Pods by whether they exceed their memory request, then by priority, then by usage minus request. The cache now ranks ahead of the shop. The QoS class itself isn’t part of the ranking.
      zh-CN: |-
        kubelet 决定驱逐顺序时，先看内存用量是否超过请求，再看优先级，最后看用量与请求的差值。现在缓存排在了小店前面。排序并不直接依据 QoS 类。
    from: qos
    compare:
      en: |-
        Prepare the Deployments, then choose “Exhaust memory” from node-1’s menu. `cache` must be evicted while `shop` keeps running. You can change a Deployment with `kubectl edit` or `kubectl set resources`.
      zh-CN: |-
        先调整 Deployment，再在 node-1 的菜单里选“内存压力”。`cache` 被驱逐时，`shop` 必须仍在运行。可以用 `kubectl edit` 或 `kubectl set resources` 修改 Deployment。
    goal:
      - says: { en: The node is under memory pressure, zh-CN: 节点内存不足 }
        when:
          - event: { type: storage, resource: nodes, taints: /memory-pressure/ }
      - says: { en: The cache is evicted while the shop keeps running, zh-CN: 缓存被驱逐，小店还在运行 }
        when:
          - pods: { prefix: cache-, phase: Failed }
    broken: { en: The shop was evicted first, zh-CN: 小店先被驱逐了 }
    keep:
      - pods: { prefix: shop-, phase: Failed, deleting: false, count: 0 }
  - id: too-tight
    title:
      en: Get the shop OOMKilled on a node with plenty of free memory
      zh-CN: 在内存充足的节点上，让小店触发 OOMKilled
    hint:
      en: |-
        Compare the shop’s memory usage in the diagram with the request and limit in `kubectl describe deployment shop`. Which of the two does the kernel enforce?

        The shop needs `100Mi` of memory. Try `kubectl set resources deployment shop --limits=memory=80Mi`. The limit can’t be lower than the request, which is `64Mi`.
      zh-CN: |-
        用 `kubectl describe deployment shop` 查看内存的请求和限制，再对比图中的用量。内核强制执行的是哪一项？

        小店需要 `100Mi` 内存。试试 `kubectl set resources deployment shop --limits=memory=80Mi`。注意，限制不能低于请求（`64Mi`）。
    solved:
      en: |-
        The kernel enforces each container’s memory limit, however much memory the node has free. If the limit is below what the app needs to start, the container is killed on every attempt.
      zh-CN: |-
        不管节点有多少空闲内存，内核都会强制执行容器的内存限制。如果限制低于应用启动所需的内存，容器每次一启动就会被杀。
    from: qos
    compare:
      en: |-
        The cache was killed because of a memory leak, but the shop has no leak. Change the Deployment `shop` so that its container is `OOMKilled` anyway. You can use `kubectl edit` or `kubectl set resources`.
      zh-CN: |-
        缓存被杀是因为内存泄漏，小店并没有泄漏。请修改 Deployment `shop`，让容器照样触发 `OOMKilled`。可以用 `kubectl edit` 或 `kubectl set resources`。
    goal:
      - says: { en: The kernel has killed the shop’s container, zh-CN: 内核杀掉了小店的容器 }
        when:
          - event: { type: runtime, step: container-exited, container: shop, reason: OOMKilled }
tests:
  tries:
    - that: a low CPU limit causes failed requests but kills no container
      set: { cpu: 200m, memory: 256Mi }
      measures: { lost: [200, 320], killed: [0, 0] }
    - that: a low memory limit gets the containers killed
      set: { cpu: 400m, memory: 128Mi }
      measures: { killed: [2, 4] }
    - that: both Pods fit the quota and have enough
      set: { cpu: 400m, memory: 256Mi }
      goal: true
  # The kubelet's metrics collection and eviction manager run on timers.
  withoutCause: [above-request, throttled, fast-again, best-effort, node-full, evicted]
  solutions:
    fixed:
      - kubectl: nano fixed-cache.yaml
      - edit: { from: 'requests: ', to: 'requests: { cpu: 100m, memory: 256Mi }' }
      - kubectl: apply -f fixed-cache.yaml
    fast-again:
      - kubectl: nano cpu.yaml
      - edit: { from: 'cpu: ', to: 'cpu: 1' }
      - kubectl: patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml
    last-to-go:
      - kubectl: set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi
      - wait: 15s
      - fault: { fault: node-memory-pressure, target: node-1 }
    too-tight:
      - kubectl: set resources deployment shop --limits=memory=80Mi
  attempts:
    - handsOn: placed
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f cache.yaml
    - handsOn: placed
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f cache.yaml --dry-run=server
    - handsOn: best-effort
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f report.yaml
    - handsOn: best-effort
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat report.yaml
    - handsOn: fast-again
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi cpu.yaml
        - edit: { from: 'cpu: ', to: 'cpu: 1000m' }
        - kubectl: patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml
    - handsOn: fast-again
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano cpu.yaml
        - edit: { from: 'cpu: ', to: 'cpu: 500m' }
        - kubectl: patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml
    - handsOn: fixed
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi fixed-cache.yaml
        - edit: { from: 'requests: ', to: 'requests: { memory: 256Mi, cpu: 0.1 }' }
        - kubectl: apply -f fixed-cache.yaml
    - handsOn: fixed
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano fixed-cache.yaml
        - edit: { from: 'requests: ', to: 'requests: { cpu: 100m, memory: 128Mi }' }
        - kubectl: apply -f fixed-cache.yaml
