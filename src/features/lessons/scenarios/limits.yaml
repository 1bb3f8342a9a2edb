# Two containers reach their limits: one is throttled, the other killed. Then the node runs out of memory, and evicts a Pod.
name: limits
title: { en: What happens when a Pod hits its limit?, zh-CN: Pod 达到资源限制，会怎样？ }
about:
  en: >-
    Your shop shares a machine with other Pods, and they all want its CPU and memory. Each container can name two numbers for both: a
    **request** and a **limit**. What do they promise, and what happens when a container wants more?
  zh-CN: >-
    小店和别的 Pod 共用一台机器，CPU 和内存都得分着用。对这两种资源，容器可以各写两个数：**资源请求**（request）和**资源限制**（limit）。它们各管什么？不够用了又会怎样？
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
      en: A cache joins the shop on its machine. Then both get busy.
      zh-CN: 这台机器上再运行一个缓存，随后两个 Pod 都忙了起来。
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
        turn:
          ask:
            en: Start a neighbour for the shop, from `cache.yaml`.
            zh-CN: 用 `cache.yaml` 给小店添一个邻居。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/cache }
        short: { en: placed, zh-CN: 调度 }
        title: { en: The scheduler finds room, zh-CN: 调度器找到了位置 }
        text:
          en: The scheduler finds room for the cache.
          zh-CN: 调度器给缓存找到了位置。
        on: { type: storage, op: put, resource: pods, object: '/^default\/cache-/', node: node-1 }
      - id: request
        joins: true
        known: true
        short: { en: request, zh-CN: 请求 }
        title: { en: A request reserves room, zh-CN: 资源请求：先把位置占好 }
        text:
          en: |-
            A **request** is what a container reserves. The scheduler only picks a node where all requests still fit, whatever is really in use. This cache reserves `128Mi` of memory and `100m` of CPU, a tenth of a core.

            `m` means thousandths of a core, and `Mi` is about a megabyte. When the node's CPU is fully used, containers share it in proportion to their requests.
          zh-CN: |-
            **资源请求**（request）是容器预留的量。调度器只看请求值加起来放不放得下，不看实际用量。这个缓存请求了 `128Mi` 内存和 `100m` CPU，也就是 0.1 个核。

            `m` 是千分之一个核，`Mi` 约等于 1 MB。节点的 CPU 用满时，各容器按请求的比例分配。
        look: [nodes]
        hops:
          - { type: request, fromKind: kubectl, method: POST }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
        proof: { kind: file, name: cache.yaml, fields: ['resources:'] }
        on: { type: storage, op: put, resource: deployments, object: default/cache, readyReplicas: '1' }
        after: placed
      - id: above-request
        short: { en: limit, zh-CN: 限制 }
        title: { en: Only the limit is a wall, zh-CN: 请求可以超，限制不能超 }
        text:
          en: |-
            The cache has grown past its request, and nothing happens: a container may use what's free. The **limit** is the most that it may use. The node's Linux kernel enforces it, for each container.

            The kernel does this with cgroups. The limits on a node may add up to more than the node has.
          zh-CN: |-
            缓存的内存超过了请求，却安然无恙：节点有空闲，容器就可以多用。**资源限制**（limit）才是上限，由节点的 Linux 内核对每个容器强制执行。

            内核靠 cgroup 做到这一点。一个节点上，各容器的限制加起来可以超过节点的容量。
        look: [nodes]
        hops:
          - { type: usage, container: cache, memory: '167772160' }
        on: { type: usage, container: cache, memory: '167772160' }
        after: request
      - id: throttled
        short: { en: throttled, zh-CN: 限流 }
        title: { en: At its CPU limit the shop gets slow, zh-CN: CPU 达到限制：小店变慢 }
        text:
          en: |-
            More visitors come, and the shop needs more CPU than its limit allows. So the kernel makes it wait: it's **throttled**. Visitors queue, and the first will soon give up. But the container isn't killed.

            `400m` means 40 ms of CPU time in every 100 ms. When they're used up, the container pauses, even on an idle node. No Event tells you so.
          zh-CN: |-
            访客多了，小店要用的 CPU 超过了限制。内核就让它等一等再运行，这叫 **CPU 限流**（throttling）。访客排起了队，很快就会有人等不及，但容器不会被杀。

            `400m` 就是每 100 毫秒里最多用 40 毫秒 CPU。用完就暂停，节点再空闲也一样。限流不会产生 Event。
        look: [nodes]
        hops:
          - { type: usage, container: shop, throttled: 'true' }
        on: { type: usage, container: shop, throttled: 'true' }
        after: above-request
      - id: killed
        short: { en: OOMKilled, zh-CN: OOMKilled }
        title: { en: At its memory limit the cache is killed, zh-CN: 内存达到限制：缓存被杀 }
        text:
          en: |-
            A program can wait for CPU, but leaked memory can't be taken back. So the kernel kills the cache: **OOMKilled**, out of memory, with exit code 137. The node's free memory doesn't help.

            137 is 128 plus 9, the number of the signal SIGKILL. The program gets no chance to clean up.
          zh-CN: |-
            CPU 不够可以等，泄漏的内存却收不回来。所以内核直接杀掉了缓存，这就是 **OOMKilled**（内存不足被杀），退出码是 137。节点上空闲的内存再多也没用。

            137 是 128 加 9，9 是信号 SIGKILL 的编号。程序连收尾的机会都没有。
        look: [nodes]
        hops:
          - { type: runtime, step: container-exited }
        on: { type: runtime, step: container-exited, reason: OOMKilled, exitCode: '137' }
        after: throttled
      - id: restarted
        short: { en: restarted, zh-CN: 重启 }
        title: { en: 'The same Pod, a new container', zh-CN: Pod 还在，容器重启 }
        text:
          en: |-
            The kubelet restarts the container in the same Pod, and its memory starts small again. But this cache leaks, so it will be killed again and again. The Pod's status keeps the reason.

            `kubectl describe pod` shows it under Last State. The kubelet waits longer before each restart, up to 5 minutes: that's `CrashLoopBackOff`.
          zh-CN: |-
            kubelet 在原来的 Pod 里重启容器，内存用量又降了下来。可是这个缓存有内存泄漏，还会一次次被杀。上次退出的原因，留在 Pod 的状态里。

            `kubectl describe pod` 的 Last State 里能看到。每次重启前等得更久，最长 5 分钟，这时显示 `CrashLoopBackOff`。
        look: [nodes]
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
        ask:
          en: Soon the shop hits its CPU limit, and the cache its memory limit. Which one is killed?
          zh-CN: 小店马上会达到 CPU 限制，缓存会达到内存限制。哪一个会被杀掉？
        options:
          - id: both
            text: { en: Both, zh-CN: 两个都会 }
            right: false
            because:
              en: A container at its CPU limit only has to wait.
              zh-CN: CPU 达到限制，容器只是要等一等。
          - id: cache
            text: { en: Only the cache, zh-CN: 只有缓存 }
            right: true
            because:
              en: Too little CPU makes a container slow. Too little memory kills it.
              zh-CN: CPU 不够只是变慢，内存不够才会被杀。
          - id: none
            text: { en: 'Neither: the node has room', zh-CN: 都不会，节点还有空闲 }
            right: false
            because:
              en: A limit holds however much the node has free.
              zh-CN: 不管节点有多少空闲，限制都有效。
  - id: more-cpu
    title: { en: More CPU, zh-CN: 多给一些 CPU }
    intro:
      en: Raise the shop's CPU limit to a whole core.
      zh-CN: 把小店的 CPU 限制提高到 1 个核。
    button: { en: Raise the shop's CPU limit, zh-CN: 提高小店的 CPU 限制 }
    do:
      - kubectl: patch pod $pod(shop-) --subresource=resize --patch-file=cpu.yaml
        files:
          cpu.yaml: |
            spec:
              containers:
                - name: shop
                  resources:
                    limits: { cpu: '1' }
      - until:
          - event: { type: usage, container: shop, answerMillis: '100' }
    milestones:
      - id: fast-again
        short: { en: fast again, zh-CN: 变快了 }
        title: { en: With a higher limit the queue is gone, zh-CN: 限制一提高，就不用排队了 }
        text:
          en: |-
            The shop uses hardly more CPU than before, but it no longer has to pause, and no more visitors give up. So if an app is slow on an idle node, look at its CPU limit.

            This resized the running Pod, which is stable since Kubernetes 1.35. New Pods follow the Deployment, so change that, too. Many teams set a CPU request and no CPU limit.
          zh-CN: |-
            小店的 CPU 用量几乎没变，只是不用再停下来等，访客也就不再流失。所以，节点很空闲，应用却很慢，就该查一查 CPU 限制。

            这里直接调整了运行中的 Pod，这个功能从 Kubernetes 1.35 起正式可用。新建的 Pod 仍以 Deployment 为准，所以那里也要改。不少团队对 CPU 只设请求，不设限制。
        look: [nodes]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: watch, resource: pods, toKind: kubelet, object: '/^default\/shop-/' }
          - { type: usage, container: shop, answerMillis: '100' }
        on: { type: usage, container: shop, cpuLimit: '1000', answerMillis: '100' }
        after: restarted
  - id: guaranteed
    title: { en: A fixed cache, zh-CN: 修好缓存 }
    intro:
      en: A new version of the cache has no leak, and reserves all that it may use.
      zh-CN: 新版缓存不再泄漏，而且最多能用多少，就预留多少。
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
        short: { en: new cache, zh-CN: 新缓存 }
        title: { en: The new cache runs, zh-CN: 新缓存已运行 }
        text:
          en: The new cache runs.
          zh-CN: 新缓存已经运行。
        on: { type: usage, container: cache, qosClass: Guaranteed }
        after: fast-again
      - id: qos
        joins: true
        known: true
        short: { en: QoS, zh-CN: QoS }
        title: { en: The numbers give each Pod a class, zh-CN: 请求和限制决定 QoS 类 }
        text:
          en: |-
            Requests and limits give a Pod its **QoS class**, its quality of service. If every container's requests equal its limits, for CPU and memory, it's `Guaranteed`, like the new cache. The shop requests less than it may use: it's `Burstable`.

            You don't set the class. kube-apiserver works it out when the Pod is created. A limit without a request counts as the request, too.
          zh-CN: |-
            请求和限制决定了 Pod 的 **QoS 类**（服务质量）。各容器 CPU 和内存的请求都等于限制，就是 `Guaranteed`，比如新的缓存。小店的请求低于限制，是 `Burstable`。

            QoS 类不用自己写，创建 Pod 时由 kube-apiserver 算出。只写限制、不写请求，请求就默认等于限制。
        look: [nodes]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
        proof: { kind: object, key: pods/default/$pod(cache-), fields: [status.qosClass] }
        on: { type: storage, op: put, resource: deployments, object: default/cache, readyReplicas: '1' }
        after: fixed
  - id: full-node
    title: { en: A full node, zh-CN: 节点满了 }
    intro:
      en: A colleague starts a report, without requests or limits.
      zh-CN: 同事运行了一个报表程序，请求和限制都没写。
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
        turn:
          ask:
            en: Start the Pod in `report.yaml`, which names no requests and no limits.
            zh-CN: 启动 `report.yaml` 里的 Pod，它没写资源请求，也没写资源限制。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: pods, object: default/report }
        short: { en: BestEffort, zh-CN: BestEffort }
        title: { en: A Pod without any numbers, zh-CN: 什么都没写的 Pod }
        text:
          en: |-
            A Pod without any requests or limits is `BestEffort`, the third class. Nothing is reserved for it, so it's easy to place. And no limit stops it from taking all the memory that's free.
          zh-CN: |-
            请求和限制都不写的 Pod 是第三类：`BestEffort`。它什么都不预留，所以很容易调度。它也没有上限，空闲的内存有多少就能用多少。
        look: [nodes]
        hops:
          - { type: request, fromKind: kubectl, method: POST }
          - { type: watch, event: ADDED, resource: pods, toKind: kubelet }
          - { type: runtime, step: container-started }
          - { type: usage, container: report, memory: '1073741824' }
        on: { type: usage, container: report, memory: '1073741824' }
        after: qos
      - id: node-full
        short: { en: node full, zh-CN: 节点满了 }
        title: { en: The node runs out of memory, zh-CN: 节点的内存快用完了 }
        text:
          en: |-
            No container is above a limit, but less than `100Mi` of the node's memory is left. The kubelet checks that every 10 seconds. It has to free memory before the whole machine stalls.

            The node reports `MemoryPressure`, and takes no new `BestEffort` Pods. If memory runs out faster than the kubelet looks, the kernel kills a container by itself, usually a `BestEffort` one first.
          zh-CN: |-
            没有容器超过限制，可节点的内存只剩不到 `100Mi` 了。kubelet 每 10 秒检查一次，必须赶在整台机器卡住之前腾出内存。

            节点会上报 `MemoryPressure`，不再接收新的 `BestEffort` Pod。如果 kubelet 还没来得及检查，内存就耗尽了，内核会自己杀容器，通常先杀 `BestEffort` 的。
        look: [nodes]
        hops:
          - { type: usage, container: report, memory: '3523215360' }
        on: { type: usage, container: report, memory: '3523215360' }
        after: best-effort
      - id: evicted
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: The kubelet evicts the report, zh-CN: 报表 Pod 被驱逐 }
        text:
          en: |-
            The kubelet ends a whole Pod: an **eviction**. Pods that use more than their request go first, by lowest priority, then by largest excess. So `BestEffort` usually goes first, and `Guaranteed` last. The shop, above its request, would be next.

            The kubelet ranks by these numbers, not by the class. A `Burstable` Pod below its request is evicted as late as a `Guaranteed` one. An evicted Pod is never restarted; a Deployment would create a new one.
          zh-CN: |-
            kubelet 终止了整个 Pod，这叫**驱逐**（eviction）。先驱逐用量超过请求的：先看谁优先级低，再看谁超得多。所以通常 `BestEffort` 最先，`Guaranteed` 最后。

            小店也超过了请求，下一个就是它。kubelet 排序看的是这些数，不是 QoS 类：没超过请求的 `Burstable` Pod，和 `Guaranteed` 一样晚被驱逐。被驱逐的 Pod 不会重启；如果属于 Deployment，会另建一个。
        look: [nodes, node-1/kubelet]
        hops:
          - { type: cri, call: StopContainer }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof: { kind: object, key: pods/default/report, fields: [status.phase, status.reason] }
        on: { type: storage, op: put, resource: pods, object: default/report, phase: Failed }
        after: node-full
    questions:
      - id: who-goes
        after: node-full
        ask:
          en: One Pod has to go. How does the kubelet choose?
          zh-CN: 总得有一个 Pod 让位。kubelet 怎么选？
        options:
          - id: newest
            text: { en: The newest Pod, zh-CN: 选最晚来的 }
            right: false
            because:
              en: Age doesn't count. Use above the request does.
              zh-CN: 跟先来后到无关，要看用量超过请求多少。
          - id: largest
            text: { en: The Pod that uses the most, zh-CN: 选用得最多的 }
            right: false
            because:
              en: A large Pod that stays within its request is among the last to go.
              zh-CN: 用得再多，只要没超过请求，就排在后面。
          - id: above-request
            text: { en: The Pod furthest above its request, zh-CN: 选超过请求最多的 }
            right: true
            because:
              en: A request protects what it reserves. These Pods all have the same priority.
              zh-CN: 请求以内的用量才受保护。这几个 Pod 的优先级都一样。
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
      - pods: { prefix: cache-, phase: Running, ready: true, count: 1 }
recap:
  - lead: { en: Request, zh-CN: 请求 }
    text:
      en: A request reserves room on a node. A container may use more, up to its limit.
      zh-CN: 资源请求在节点上预留位置。容器可以多用，但不能超过资源限制。
  - lead: { en: Limit, zh-CN: 限制 }
    text:
      en: At its CPU limit a container gets slow. At its memory limit it's `OOMKilled`, with exit code 137.
      zh-CN: CPU 达到限制，容器变慢；内存达到限制，容器被杀，显示 `OOMKilled`，退出码 137。
  - lead: { en: Eviction, zh-CN: 驱逐 }
    text:
      en: 'A full node first evicts Pods above their requests: usually `BestEffort`, then `Burstable`, and `Guaranteed` last.'
      zh-CN: 节点内存不足时，先驱逐超过请求的 Pod：通常先是 `BestEffort`，再是 `Burstable`，最后是 `Guaranteed`。
experiment:
  question: { en: Which limits does the shop need?, zh-CN: 小店的资源限制该设多大？ }
  story:
    en: The shop runs in two Pods, and fills a cache after half a minute. Your team’s quota for limits is 1 CPU and 512Mi in all.
    zh-CN: 小店有 2 个 Pod，半分钟后缓存会填满。团队的配额规定，资源限制合计不能超过 1 个 CPU 和 512Mi 内存。
  lesson:
    en: With too little CPU a container is throttled, which makes it slow, and too little memory kills it. But generous limits use up the quota, and then the second Pod is never created.
    zh-CN: CPU 给少了，容器被限流，就会变慢；内存给少了，容器被杀。给得太多又会用光配额，第二个 Pod 就创建不出来。
  reached: { en: 'Both Pods fit the quota, and each has enough.', zh-CN: 两个 Pod 都在配额之内，资源也都够用。 }
  knobs:
    - { file: web.yaml, field: 'spec.template.spec.containers[web].resources.limits.cpu', values: [200m, 300m, 400m, 600m], help: { en: '1000m is one CPU. At its limit, a container is throttled', zh-CN: '1000m 是 1 个 CPU。用到上限，容器就被限流' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].resources.limits.memory', values: [128Mi, 256Mi, 384Mi], help: { en: '1Mi is about one megabyte', zh-CN: '1Mi 约等于 1 MB' } }
  yaml: |
    replicas: 2
    …
    resources:
      requests: { cpu: 200m, memory: 128Mi }
      limits:
        cpu:
        memory:
  topology: { etcd: 1, nodes: 1 }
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
    lost: { count: lost, atMost: 0, unit: { en: visitors lost, zh-CN: 位访客流失 } }
    killed:
      count: { type: runtime, step: container-exited, reason: OOMKilled }
      atMost: 0
      unit: { en: × OOMKilled, zh-CN: 次 OOMKilled }
    pods:
      peak: [ready]
      atLeast: 2
      unit: { en: of 2 Pods fit the quota, zh-CN: 个 Pod 在配额内 }
  tour:
    - set: { cpu: 200m, memory: 256Mi }
      say: { en: 'With too little CPU, nothing crashes. The shop is throttled, and gets so slow that visitors give up.', zh-CN: CPU 不够，容器不会崩溃，但会被限流，慢得访客等不及。 }
    - set: { cpu: 400m, memory: 128Mi }
      say: { en: 'With too little memory, all is well until the kernel kills it.', zh-CN: 内存不够，起初一切正常，然后容器就被内核杀掉。 }
    - set: { cpu: 600m, memory: 384Mi }
      say: { en: 'With plenty of both, the quota has room for one Pod only.', zh-CN: 两样都给足，配额就只够 1 个 Pod。 }
    - set: { cpu: 400m, memory: 256Mi }
challenges:
  - id: last-to-go
    title:
      en: Make the shop the last Pod that a full node evicts
      zh-CN: 节点内存不足时，让小店最后一个被驱逐
    hint:
      en: 'Keep it further below its request than the cache: `kubectl set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi`. Then choose “Use up the memory” in the menu of node-1.'
      zh-CN: 让小店的请求余量比缓存更大：`kubectl set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi`。然后在 node-1 的菜单里选“内存压力”。
    from: qos
    compare:
      en: In the lesson, the shop was above its request, and would have gone before the cache.
      zh-CN: 这一课里，小店超过了请求，会比缓存先被驱逐。
    goal:
      - says: { en: The node is short of memory, zh-CN: 节点内存不足 }
        when:
          - event: { type: storage, resource: nodes, taints: /memory-pressure/ }
      - says: { en: 'The cache is evicted, and the shop still runs', zh-CN: 缓存被驱逐，小店还在运行 }
        when:
          - pods: { prefix: cache-, phase: Failed }
    broken: { en: The shop was evicted first, zh-CN: 小店先被驱逐了 }
    keep:
      - pods: { prefix: shop-, phase: Failed, deleting: false, count: 0 }
  - id: too-tight
    title:
      en: Get the shop OOMKilled on a node that's almost empty
      zh-CN: 节点几乎空着，也让小店被 OOMKilled
    hint:
      en: 'The shop needs `100Mi`. Try `kubectl set resources deployment shop --limits=memory=80Mi`.'
      zh-CN: 小店需要 `100Mi` 内存。试试 `kubectl set resources deployment shop --limits=memory=80Mi`。
    from: qos
    compare:
      en: In the lesson, it took a leak. A limit that's too low does it at every start.
      zh-CN: 这一课里是因为内存泄漏。限制设得太低，每次一启动就会被杀。
    goal:
      - says: { en: The kernel has killed a container of the shop, zh-CN: 内核杀掉了小店的容器 }
        when:
          - event: { type: runtime, step: container-exited, container: shop, reason: OOMKilled }
tests:
  tries:
    - that: too little CPU loses visitors and kills nothing
      set: { cpu: 200m, memory: 256Mi }
      measures: { lost: [200, 320], killed: [0, 0] }
    - that: too little memory kills
      set: { cpu: 400m, memory: 128Mi }
      measures: { killed: [2, 4] }
    - that: both Pods fit the quota and have enough
      set: { cpu: 400m, memory: 256Mi }
      goal: true
  # The kubelet measures by its own clock, and so does its eviction manager.
  withoutCause: [above-request, throttled, fast-again, best-effort, node-full, evicted]
  solutions:
    last-to-go:
      - kubectl: set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi
      - wait: 15s
      - fault: { fault: node-memory-pressure, target: node-1 }
    too-tight:
      - kubectl: set resources deployment shop --limits=memory=80Mi
  attempts:
    - turn: placed
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f cache.yaml
    - turn: placed
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f cache.yaml --dry-run=server
    - turn: best-effort
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f report.yaml
    - turn: best-effort
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat report.yaml
