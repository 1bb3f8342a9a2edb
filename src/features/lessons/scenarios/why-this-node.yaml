# Covers scheduling criteria: resource requests rather than usage, taints, labels, free capacity and spreading replicas.
formatVersion: 1
name: why-this-node
title: { en: 'Scheduling: why did my Pod land on this node?', zh-CN: Pod 为什么调度到这个节点？ }
about:
  en: >-
    You have three nodes with 2 CPUs each, and a shop that needs two replicas. The **scheduler** chooses a node for each Pod. In this lesson, you’ll see how it decides.
  zh-CN: >-
    集群有 3 个节点，每个节点 2 核 CPU。小店要运行 2 个副本，放在哪个节点由**调度器**决定。这一课来看看调度器是怎么选的。
# With this seed, the shop is scheduled to node-1, which has the fast disk.
moment: ninety-percent
seed: 7
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: scores
look: [nodes]
prepare:
  - kubectl: taint node node-3 only=db:NoSchedule
  - kubectl: apply -f report.yaml
    files:
      report.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: report }
        spec:
          replicas: 2
          selector: { matchLabels: { app: report } }
          template:
            metadata: { labels: { app: report } }
            spec:
              containers:
                - name: report
                  image: nginx:1.29
                  resources: { requests: { cpu: 1800m } }
  - until:
      - pods: { prefix: report-, phase: Running, ready: true, count: 2 }
chapters:
  - id: idle
    title: { en: Idle nodes, zh-CN: 空闲的节点 }
    intro:
      en: How busy are the nodes?
      zh-CN: 看看节点忙不忙。
    do:
      - kubectl: top nodes
    milestones:
      - id: two-percent
        handsOn:
          ask:
            en: Check the CPU usage of the nodes.
            zh-CN: 查看各节点的 CPU 用量。
          form: blank
          gap: nodes
          goal:
            - output: { stdout: 'CPU\(cores\).*\nnode-' }
        short: { en: 2%, zh-CN: 2% }
        title: { en: The nodes are almost idle, zh-CN: 节点几乎都是空闲的 }
        text:
          en: |-
            CPU utilization is only 2%. [[node-1]] and [[node-2]] each run a [[`report`]] Pod, which does its work at night. [[node-3]] has no workloads.
          zh-CN: CPU 利用率只有 2%。[[node-1]] 和 [[node-2]] 上各有一个 [[`report`]] Pod，夜里才会忙起来。[[node-3]] 上没有工作负载。
        look: [kubectl, nodes]
        subject: [usage]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, path: '/summary$/' }
          - { type: request, toKind: kubelet, path: '/summary$/' }
          - { type: response, to: kubectl, path: '/summary$/' }
        on: { type: output, stdout: '/CPU/' }
    questions:
      - id: does-it-fit
        after: two-percent
        premise:
          en: node-1 and node-2 are idle, but `report` requests 1.8 of the 2 CPUs on each. node-3 is reserved for a database.
          zh-CN: node-1 和 node-2 各有 2 核，都很空闲，但上面的 `report` Pod 各请求了 1.8 核。node-3 是数据库专用的。
        ask:
          en: Where do two new Pods run if each requests 0.5 CPU?
          zh-CN: 两个新 Pod 各请求 0.5 核，会调度到哪里？
        options:
          - id: idlest
            text: { en: Both on node-3, zh-CN: 都调度到 node-3 }
            right: false
            because:
              en: node-3 is empty, but its taint keeps these Pods away.
              zh-CN: node-3 虽然空着，但带有污点，不接收这两个 Pod。
          - id: slower
            text: { en: On node-1 and node-2, zh-CN: node-1 和 node-2 }
            right: false
            because:
              en: The CPU that `report` requested counts as allocated, even while it’s idle.
              zh-CN: '`report` 请求的 CPU 即使闲置，也会被调度器算作已分配。'
          - id: wait
            text: { en: 'Nowhere: they stay Pending', zh-CN: 无法调度，停在 Pending }
            right: true
            because:
              en: The scheduler counts resource requests, so even an idle node can be full.
              zh-CN: 调度器按资源请求计算，所以空闲的节点也可能放不下新 Pod。
  - id: open
    title: { en: Deploy the shop, zh-CN: 部署小店 }
    intro:
      en: Deploy the shop, then check its Pods.
      zh-CN: 部署小店，再查看 Pod 的状态。
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              replicas: 2
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  containers:
                    - name: shop
                      image: nginx:1.29
                      resources: { requests: { cpu: 500m } }
      - wait: 2s
      - kubectl: describe pod -l app=shop --show-events | tail -n 1
    milestones:
      - id: tried
        short: { en: filter, zh-CN: 过滤 }
        title: { en: The shop’s Pods are unschedulable, zh-CN: 小店的 Pod 无法调度 }
        text:
          en: The scheduler checks each node.
          zh-CN: 调度器逐个检查节点。
        on: { type: schedule, pod: '/^default\/shop-/', message: '/^0.3 nodes/' }
        after: two-percent
      - id: nobody
        joins: true
        short: { en: 0/3, zh-CN: 0/3 }
        title: { en: 'The Pods are Pending, and an event explains why', zh-CN: Pod 无法调度，事件给出了原因 }
        text:
          en: |-
            Both replicas are [[**Pending**]] because they can’t be scheduled. `0/3` means that none of the three nodes is suitable. One has a [[`taint`]], which we’ll cover shortly. The other two show [[`Insufficient cpu`]]. How is that possible at 2% utilization?

            The part after `preemption` tells you whether evicting a lower-priority Pod would help. In this case, it wouldn’t.
          zh-CN: |-
            两个副本都无法调度，处于 [[**Pending**]]。`0/3` 表示 3 个节点都不满足条件：一个有污点（`taint`），稍后再讲；另两个 CPU 不足（`Insufficient cpu`）。可是，利用率不是才 2% 吗？

            `preemption`（抢占）后面的内容说明驱逐低优先级的 Pod 能否腾出资源。本例中，抢占也解决不了问题。
        look: [kube-scheduler-1, nodes]
        subject: [pod/pending]
        proof: { kind: none }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: schedule, pod: '/^default\/shop-/' }
          - { type: request, from: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: '/Insufficient cpu/' }
        after: tried
  - id: promised
    title: { en: Usage and requests, zh-CN: 用量与资源请求 }
    intro:
      en: Inspect node-1 to see why it’s short of CPU.
      zh-CN: CPU 才用了 2%，怎么会不够？看看 node-1。
    do:
      - kubectl: kubectl top node node-1; kubectl describe node node-1 | grep -A2 Resource
    milestones:
      - id: ninety-percent
        short: { en: 90%, zh-CN: 90% }
        title: { en: '2% of the CPU is used, but 90% is requested', zh-CN: CPU 只用了 2%，却已请求 90% }
        text:
          en: |-
            Each [[`report`]] Pod has a **resource request** of 1800m, or 1.8 of the node’s 2 CPUs. The Pod is idle now, but it will need that CPU tonight. That’s why the scheduler adds up requests and ignores actual usage.
          zh-CN: 每个 [[`report`]] Pod 的**资源请求**（request）是 1800m，即 2 核中的 1.8 核。这些 CPU 现在闲着，夜里却要用。所以调度器只按资源请求计算，不看实际用量。
        look: [node-1]
        subject: [pod/report]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, path: '/summary$/' }
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, resource: pods }
        marks: ['[0-9]%']
        on: { type: output, stdout: '/90%/' }
        after: nobody
  - id: room
    title: { en: Free up CPU, zh-CN: 释放 CPU }
    intro:
      en: The report app needs only one replica.
      zh-CN: report 留 1 个副本就够了。
    do:
      - kubectl: scale deployment report --replicas=1
    milestones:
      - id: fits
        handsOn:
          ask:
            en: 'Free up CPU: scale the Deployment `report` to 1 replica.'
            zh-CN: 把 Deployment `report` 缩容到 1 个副本，释放 CPU。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/report, desired: '1' }
        short: { en: retry, zh-CN: 重试 }
        title: { en: The shop’s Pods now fit, zh-CN: 小店的 Pod 可以调度了 }
        text:
          en: The scheduler retries the shop’s Pods.
          zh-CN: 调度器重新尝试调度小店的 Pod。
        on: { type: schedule, pod: '/^default\/shop-/', node: '/^node/' }
        after: ninety-percent
      - id: starts
        joins: true
        short: { en: running, zh-CN: 启动 }
        title: { en: 'report scales down, and the shop is scheduled', zh-CN: report 缩容后，小店调度成功 }
        text:
          en: |-
            You didn’t have to apply the manifest again. The scheduler keeps unschedulable Pods in a queue and retries them when the cluster changes.
          zh-CN: 你不用重新提交资源清单。调度器把无法调度的 Pod 留在队列里，集群有变化时会自动重试。
        look: [kube-scheduler-1, nodes]
        subject: [pod/shop]
        proof: { kind: none }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: watch, event: DELETED, resource: pods, toKind: kube-scheduler }
          - { type: schedule, pod: '/^default\/shop-/', node: '/^node/' }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '2' }
        after: fits
  - id: database
    title: { en: Taints and tolerations, zh-CN: 污点与容忍 }
    intro:
      en: Start the database.
      zh-CN: 启动数据库。
    do:
      - kubectl: apply -f db.yaml
        files:
          db.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: db }
            spec:
              tolerations:
                - key: only
                  value: db
              containers:
                - name: db
                  image: redis:8
                  resources: { requests: { cpu: 1500m } }
    milestones:
      - id: let-in
        handsOn:
          ask:
            en: Start the database from `db.yaml`, which tolerates node-3’s taint.
            zh-CN: 用 `db.yaml` 启动数据库，它能容忍 node-3 的污点。
          form: goal
          goal:
            - object: { key: pods/default/db }
        short: { en: scheduled, zh-CN: 已调度 }
        title: { en: The database fits on node-3, zh-CN: 数据库调度到 node-3 }
        text:
          en: The scheduler finds a node for the database.
          zh-CN: 调度器为数据库找到了节点。
        on: { type: schedule, pod: default/db }
        after: starts
      - id: tolerates
        joins: true
        short: { en: taint, zh-CN: 污点 }
        title: { en: The database tolerates node-3’s taint, zh-CN: 数据库容忍了 node-3 的污点 }
        text:
          en: |-
            [[node-3]] has the **taint** [[`only=db`]], which keeps Pods away. That’s why the shop wasn’t scheduled there. The database’s manifest has a matching **toleration**, so its Pod can run on node-3.

            A toleration allows a Pod onto a node, but doesn’t force it to run there. The database could also have been scheduled to any other node with enough CPU.
          zh-CN: |-
            [[node-3]] 带有**污点**（taint）[[`only=db`]]，所以即使节点空着，小店的 Pod 也不能调度到这里。数据库配置了对应的**容忍**（toleration），因此可以调度到 node-3。

            容忍只表示 Pod 可以调度到该节点，并不保证调度到那里。如果其他节点资源充足，数据库也可能调度到其他节点。
        look: [kube-scheduler-1, nodes]
        subject: [pod/db]
        proof: { kind: file, name: db.yaml, fields: ['tolerations:', '- key:', 'value:'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: pods }
          - { type: schedule, pod: default/db }
          - { type: runtime, step: container-started, pod: default/db }
        on: { type: storage, op: put, resource: pods, object: default/db, phase: Running, ready: 'True' }
        after: let-in
  - id: photos
    title: { en: Node selectors, zh-CN: 节点选择器 }
    intro:
      en: Start the photos app, which needs a fast disk.
      zh-CN: 启动 photos，它需要高速磁盘。
    do:
      - kubectl: apply -f photos.yaml
        files:
          photos.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: photos }
            spec:
              selector:
                matchLabels: { app: photos }
              template:
                metadata: { labels: { app: photos } }
                spec:
                  nodeSelector: { disk: ssd }
                  containers:
                    - name: photos
                      image: nginx:1.29
                      resources:
                        requests: { cpu: 100m }
    milestones:
      - id: no-label
        handsOn:
          ask:
            en: 'The photos app needs a fast disk. In `photos.yaml`, set `nodeSelector` to `{ disk: ssd }`. Save, then apply the file.'
            zh-CN: 'photos 需要高速磁盘。在 `photos.yaml` 中把 `nodeSelector` 设为 `{ disk: ssd }`，保存后应用。'
          form: copy
          line: [nano photos.yaml, kubectl apply -f photos.yaml]
          edits: 'nodeSelector:'
          clearsValue: true
          goal:
            - object:
                key: deployments/default/photos
                fields:
                  spec.template.spec.nodeSelector.disk: ssd
        short: { en: Pending, zh-CN: Pending }
        title: { en: No node matches the nodeSelector, zh-CN: 没有节点匹配 nodeSelector }
        text:
          en: |-
            [[`photos`]] has a **nodeSelector**, so it can only be scheduled to a node with the **label** `disk=ssd`. Because no node has that label, the Pod stays Pending.
          zh-CN: '[[`photos`]] 配置了 **nodeSelector**（节点选择器），只能调度到带有[[**标签**]] `disk=ssd` 的节点。目前没有这样的节点，所以 Pod 停在 Pending。'
        look: [kube-scheduler-1, nodes]
        subject: [pod/pending]
        proof: { kind: file, name: photos.yaml, fields: ['nodeSelector:'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: schedule, pod: '/^default\/photos-/', message: '/^0.3 nodes/' }
        on: { type: schedule, pod: '/^default\/photos-/', message: '/^0.3 nodes/' }
        after: tolerates
  - id: label
    title: { en: Node labels, zh-CN: 节点标签 }
    intro:
      en: Label node-1, which has a fast disk.
      zh-CN: node-1 有高速磁盘，给它打上标签。
    do:
      - kubectl: label node node-1 disk=ssd
    milestones:
      - id: found
        handsOn:
          ask:
            en: Give node-1 the label that `photos` requires.
            zh-CN: 给 node-1 打上 `photos` 要求的标签。
          form: blank
          gap: disk=ssd
          goal:
            - pods: { prefix: photos-, node: node-1 }
        short: { en: match, zh-CN: 匹配 }
        title: { en: node-1 has the label, zh-CN: node-1 有这个标签 }
        text:
          en: The scheduler finds a node with the label.
          zh-CN: 调度器找到了带标签的节点。
        on: { type: schedule, pod: '/^default\/photos-/', node: node-1 }
        after: no-label
      - id: labelled
        joins: true
        short: { en: label, zh-CN: 标签 }
        title: { en: 'photos is scheduled to the labeled node', zh-CN: 打上标签后，photos 调度到 node-1 }
        text:
          en: |-
            Kubernetes doesn’t know which disks are fast, so you label the nodes yourself. The scheduler simply matches those labels against the selector.
          zh-CN: Kubernetes 不知道哪个节点的磁盘快，所以要由你来打标签。调度器只检查标签是否匹配。
        look: [kube-scheduler-1, nodes]
        subject: [pod/photos]
        proof: { kind: none }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: schedule, pod: '/^default\/photos-/', node: node-1 }
          - { type: runtime, step: container-started, pod: '/^default\/photos-/' }
        on: { type: storage, op: put, resource: deployments, object: default/photos, readyReplicas: '1' }
        after: found
  - id: choice
    title: { en: Filtering and scoring, zh-CN: 过滤与打分 }
    intro:
      en: The report is finished. Start the search app.
      zh-CN: report 的任务结束了，接着启动 search。
    button: { en: Stop report and start search, zh-CN: 停掉 report，启动 search }
    do:
      - kubectl: scale deployment report --replicas=0
      - until:
          - pods: { prefix: report-, count: 0 }
      - kubectl: create deployment search --image=nginx:1.29
    milestones:
      - id: chosen
        short: { en: chosen, zh-CN: 选中 }
        title: { en: The scheduler picks a node, zh-CN: 调度器选出节点 }
        text:
          en: The scheduler picks one of two nodes.
          zh-CN: 调度器在两个节点中选一个。
        on: { type: schedule, pod: '/^default\/search-/' }
        after: labelled
      - id: most-room
        joins: true
        short: { en: scores, zh-CN: 打分 }
        title: { en: The node with more free capacity scores higher, zh-CN: 剩余资源多的节点得分更高 }
        text:
          en: |-
            First, the scheduler **filters** the nodes, ruling out [[node-3]]. Then it **scores** the others, by default favoring more unrequested CPU and memory, so [[`search`]] gets the node that `report` freed up. Older courses call these phases predicates and priorities.

            Free capacity is one of several scoring criteria. For example, a node also scores higher if it already has the image.
          zh-CN: |-
            调度器先[[**过滤**]]（也叫预选），排除 [[node-3]]，再给剩下的两个节点[[**打分**]]（也叫优选）。默认情况下，未分配的 CPU 和内存越多，得分越高，所以 [[`search`]] 调度到了 `report` 刚腾出的节点。

            剩余资源只是打分项之一，比如节点上已有所需的镜像，也会加分。
        look: [kube-scheduler-1, nodes]
        subject: [score]
        proof: { kind: decision }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: schedule, pod: '/^default\/search-/' }
          - { type: runtime, step: container-started, pod: '/^default\/search-/' }
        on: { type: storage, op: put, resource: deployments, object: default/search, readyReplicas: '1' }
        after: chosen
    questions:
      - id: do-they-move
        after: most-room
        premise:
          en: Both replicas of the shop run on node-1. node-2 now has free capacity.
          zh-CN: 小店的两个副本都在 node-1 上。现在 node-2 有了空余资源。
        ask:
          en: What happens in the next minute?
          zh-CN: 一分钟后会怎样？
        options:
          - id: stay
            text: { en: Both stay on node-1, zh-CN: 都留在 node-1 }
            right: true
            because:
              en: A Pod is scheduled only once and never moves to another node.
              zh-CN: Pod 只调度一次，之后不会更换节点。
          - id: one-moves
            text: { en: One moves to node-2, zh-CN: 一个迁移到 node-2 }
            right: false
            because:
              en: A Pod never moves. It can only be replaced by a new one.
              zh-CN: Pod 不会迁移，只能用新的 Pod 替换。
          - id: both-new
            text: { en: Both are rescheduled, zh-CN: 两个都重新调度 }
            right: false
            because:
              en: The scheduler only assigns Pods that don’t have a node yet.
              zh-CN: 调度器只调度尚未分配节点的 Pod。
  - id: later
    title: { en: A minute later, zh-CN: 一分钟后 }
    intro:
      en: Wait a minute, then list the Pods.
      zh-CN: 过一分钟再看。
    do:
      - wait: 1m
      - kubectl: get pods -l app=shop -o wide
    milestones:
      - id: still-there
        short: { en: same node, zh-CN: 节点不变 }
        title: { en: Both replicas are still on node-1, zh-CN: 两个副本还在 node-1 }
        text:
          en: |-
            A Pod is scheduled once and stays on that node for its lifetime. That leaves the shop at risk: if [[node-1]] fails, both replicas go down together.
          zh-CN: Pod 只调度一次，即使其他节点更空闲也不会迁移。这就留下了隐患：一旦 [[node-1]] 宕机，两个副本会同时不可用。
        look: [kubectl, nodes]
        subject: [pod/shop]
        proof: { kind: output }
        on: { type: output, stdout: '/shop-/' }
        after: most-room
  - id: apart
    title: { en: Spread the replicas, zh-CN: 打散副本 }
    intro:
      en: Two nodes have free capacity now. Replace both shop Pods.
      zh-CN: 现在两个节点都有空余资源，重建小店的两个 Pod。
    do:
      - kubectl: rollout restart deployment shop
      - until:
          - event: { type: storage, op: put, resource: replicasets, object: '/^default\/shop-/', desired: '0' }
          - pods: { prefix: shop-, count: 2 }
      - kubectl: get pods -l app=shop -o wide
    milestones:
      - id: spread
        short: { en: spread, zh-CN: 打散 }
        title: { en: The new replicas run on different nodes, zh-CN: 新副本分布在不同节点上 }
        text:
          en: |-
            When the new Pods are scheduled, a node that already runs one of them scores lower, so they land on different nodes. The shop can now survive a node failure. By default, though, spreading is only a preference. To require it, use Pod **anti-affinity**.

            In the default scoring, spreading has twice the weight of free capacity. But if only one node passes the filters, as happened earlier, it gets both replicas. With a required `podAntiAffinity` rule, the second replica would stay Pending instead. **Affinity** (`podAffinity`) does the opposite: for example, it can keep a cache on the same node as its app.
          zh-CN: |-
            调度新 Pod 时，已有新副本的节点得分较低，所以两个副本分开了，小店能承受单个节点宕机。不过调度器默认只是尽量打散，要强制分开，可以配置**反亲和性**。

            默认的打分规则中，“打散副本”一项的权重是“剩余资源”的两倍。但如果像之前那样只有一个候选节点，两个副本仍会调度到一起。此时如果配置了硬性的 `podAntiAffinity`，第二个副本就会停在 Pending。**亲和性**（`podAffinity`）正相反，比如可以让缓存和应用运行在同一个节点上。
        look: [kube-scheduler-1, nodes]
        subject: [pod/shop, score]
        proof: { kind: none }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: schedule, pod: '/^default\/shop-/' }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
          - { type: schedule, pod: '/^default\/shop-/' }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        on: { type: output, stdout: '/shop-/' }
        after: still-there
recap:
  - lead: { en: '90%', zh-CN: '90%' }
    text:
      en: 'The scheduler counts requests, not usage: 90% of the CPU was requested while only 2% was used.'
      zh-CN: 调度器按资源请求计算，不看实际用量。本课中节点的 CPU 只用了 2%，资源请求却已占到 90%。
  - lead: { en: 0/3, zh-CN: 0/3 }
    text:
      en: The events of an unschedulable Pod summarize why the nodes were ruled out.
      zh-CN: Pod 无法调度时，事件里会汇总节点不满足条件的原因。
  - lead: { en: Once, zh-CN: 1 次 }
    text:
      en: A Pod is scheduled only once. To use another node, you have to replace the Pod.
      zh-CN: Pod 只调度一次。要更换节点，只能重建 Pod。
experiment:
  question: { en: 'With two nodes at most, how much CPU should you request?', zh-CN: 最多 2 个节点，该请求多少 CPU？ }
  description:
    en: The shop has four Pods, and each node has one CPU. Here, each Pod’s limit is the same as its request. You can afford two nodes.
    zh-CN: 小店有 4 个 Pod，每个节点有 1 核 CPU。本例中 Pod 的资源限制等于资源请求。你的预算只够 2 个节点。
  lesson:
    en: The scheduler adds up requests, not usage. A node can be half idle and still be full, so request only slightly more than a Pod needs.
    zh-CN: 调度器只看资源请求，不看实际用量。节点即使有一半 CPU 闲置，也可能放不下新 Pod，所以资源请求比实际需要略多一点就好。
  reached: { en: 'Two Pods fit on each node, and each has enough CPU.', zh-CN: 每个节点正好放下 2 个 Pod，CPU 也都够用。 }
  parameters:
    - file: web.yaml
      field: ['spec.template.spec.containers[web].resources.requests.cpu', 'spec.template.spec.containers[web].resources.limits.cpu']
      values: [200m, 400m, 600m, 800m]
      start: 800m
      help: { en: '1000m is one CPU. The limit gets the same value', zh-CN: 1000m 即 1 核。资源限制也取这个值 }
    - { field: topology.nodes, values: [1, 2, 3, 4], start: 2, help: { en: You can afford two, zh-CN: 预算只够 2 个 } }
  yaml: |
    replicas: 4
    …
    resources:
      requests:
        cpu:
    topology:
      nodes:
  # The Pods run near their capacity, so with random balancing (iptables), requests would time out in every run.
  topology: { etcd: 1, nodes: 2, nodeCpu: 1, balancer: [node-1], proxyMode: ipvs }
  prepare:
    - kubectl: create service loadbalancer web --tcp=80:80
  do:
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 4
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers:
                  - name: web
                    image: registry.k8s.io/hpa-example
                    resources: { requests: { cpu: 800m }, limits: { cpu: 800m } }
    - wait: 12s
    - mark: { en: traffic starts, zh-CN: 流量进入 }
    - requests: { service: default/web, perSecond: 10 }
    - wait: 18s
  lanes: [{ pods: web-, by: node }]
  rows: 4
  measures:
    pending:
      last: [recorded]
      atMost: 0
      unit: { en: of 4 Pods Pending, zh-CN: 个 Pod 处于 Pending }
      missed: { en: 'No node has {cpu} of unrequested CPU left, however idle it is.', zh-CN: '即使实际用量很低，各节点未分配的 CPU 也都不足 {cpu}。' }
    lost: { count: lost, atMost: 0, unit: { en: failed requests, zh-CN: 个请求失败 } }
    machines:
      parameter: nodes
      atMost: 2
      unit: { en: nodes, zh-CN: 个节点 }
      singular: { en: node, zh-CN: 个节点 }
      missed: { en: 'It works, but you pay for {nodes} nodes when the traffic needs only one CPU in total.', zh-CN: '虽然可行，但要付 {nodes} 个节点的钱，而这些流量总共只需要 1 核 CPU。' }
  tour:
    - set: { cpu: 800m, nodes: 2 }
      say: { en: 'Both nodes are half idle, yet two Pods are unschedulable.', zh-CN: 两个节点都有一半 CPU 空闲，却有 2 个 Pod 无法调度。 }
    - set: { cpu: 800m, nodes: 4 }
      say: { en: 'Adding nodes helps, but three quarters of their CPU sits idle.', zh-CN: 增加节点管用，但四分之三的 CPU 都闲着。 }
    - set: { cpu: 200m, nodes: 1 }
      say: { en: 'Small Pods are easy to schedule, but with such a low limit they can’t handle the traffic.', zh-CN: 资源请求小，Pod 容易调度，但资源限制太低，流量处理不过来。 }
    - set: { cpu: 400m, nodes: 2 }
challenges:
  - id: let-it-run
    title:
      en: Get the shop’s Pending Pods scheduled, in one of three ways
      zh-CN: 让小店的 Pending Pod 完成调度（有三种办法）
    hint:
      en: |-
        Read the events at the end of `kubectl describe pod -l app=shop --show-events`. They give two reasons for ruling out nodes, and removing either one is enough.

        Lower the request: `kubectl set resources deployment shop --requests=cpu=100m`. Or free up CPU: `kubectl scale deployment report --replicas=1`. Or remove the taint: `kubectl taint node node-3 only-`.
      zh-CN: |-
        查看 `kubectl describe pod -l app=shop --show-events` 末尾的事件。节点被排除的原因有两种，解决任意一种即可。

        调低资源请求：`kubectl set resources deployment shop --requests=cpu=100m`。或者释放 CPU：`kubectl scale deployment report --replicas=1`。或者去掉 node-3 的污点：`kubectl taint node node-3 only-`。
    from: ninety-percent
    compare:
      en: |-
        Both replicas of the Deployment `shop` must be running and ready. Try a different fix from the lesson’s. You may change any workload or node, for example with `kubectl edit` or `kubectl taint`.
      zh-CN: |-
        让 Deployment `shop` 的 2 个副本都运行并就绪。试试与演示不同的办法：可以用 `kubectl edit`、`kubectl taint` 等命令修改任意工作负载或节点。
    solved:
      en: |-
        The scheduler needs just one node that passes all its filters: here, enough unrequested CPU and no untolerated taint. That’s why lowering the request, freeing up CPU and removing the taint all work.
      zh-CN: |-
        只要有一个节点通过过滤，Pod 就能调度。本例的条件是未分配的 CPU 足够，且没有无法容忍的污点，所以调低资源请求、释放 CPU、去掉污点都可行。
    goal:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 2 }
  - id: photos-move
    title:
      en: Run photos on a node other than node-1
      zh-CN: 让 photos 在 node-1 以外的节点上运行
    hint:
      en: |-
        Compare the node selector in `kubectl describe pod -l app=photos` with `kubectl get nodes --show-labels`. Which nodes match? Would a running Pod move if that changed?

        Move the label with `kubectl label node node-2 disk=ssd` and `kubectl label node node-1 disk-`. Then replace the Pod: `kubectl delete pod -l app=photos`.
      zh-CN: |-
        对比 `kubectl describe pod -l app=photos` 中的节点选择器和 `kubectl get nodes --show-labels` 中的标签。哪些节点匹配？标签变了，运行中的 Pod 会迁移吗？

        先用 `kubectl label node node-2 disk=ssd` 和 `kubectl label node node-1 disk-` 转移标签，再用 `kubectl delete pod -l app=photos` 触发重建。
    from: spread
    compare:
      en: |-
        The Deployment `photos` needs a ready Pod on node-2 or node-3. You may change the nodes or the Deployment.
      zh-CN: |-
        让 Deployment `photos` 在 node-2 或 node-3 上有一个就绪的 Pod。修改节点或 Deployment 都可以。
    solved:
      en: |-
        A Pod is scheduled only once, so running on another node takes a new Pod. The scheduler places new Pods according to the current labels and selectors.
      zh-CN: |-
        Pod 只调度一次，所以要在其他节点上运行，就得新建 Pod。调度器会按当前的标签和选择器为新 Pod 选择节点。
    goal:
      - pods: { prefix: photos-, phase: Running, ready: true, node: '!node-1' }
tests:
  tries:
    - that: half-idle nodes serve every request but can’t fit another Pod
      set: { cpu: 800m, nodes: 2 }
      measures: { pending: [2, 2], lost: [0, 0] }
    - that: a modest request fits twice on a node
      set: { cpu: 400m, nodes: 2 }
      goal: true
  solutions:
    no-label:
      - kubectl: nano photos.yaml
      - edit: { from: 'nodeSelector: ', to: 'nodeSelector: { disk: ssd }' }
      - kubectl: apply -f photos.yaml
    let-it-run:
      - kubectl: scale deployment report --replicas=1
    photos-move:
      - kubectl: label node node-2 disk=ssd
      - kubectl: label node node-1 disk-
      - kubectl: delete pod -l app=photos --wait=false
  attempts:
    - challenge: let-it-run
      if: the Pod asks for less
      outcome: reached
      do:
        - kubectl: set resources deployment shop --requests=cpu=100m
    - challenge: let-it-run
      if: the closed node is opened
      outcome: reached
      do:
        - kubectl: taint node node-3 only-
    - challenge: let-it-run
      if: somebody makes room
      outcome: reached
      do:
        - kubectl: scale deployment report --replicas=1
    - handsOn: two-percent
      if: it uses short names
      outcome: reached
      do:
        - kubectl: top no
    - handsOn: two-percent
      if: it asks about Pods
      outcome: open
      do:
        - kubectl: top pods
    - handsOn: fits
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/report --replicas 1
    - handsOn: fits
      if: it scales the shop
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=1
    - handsOn: found
      if: it uses short names
      outcome: reached
      do:
        - kubectl: label no/node-1 disk=ssd
    - handsOn: found
      if: it has another value
      outcome: open
      do:
        - kubectl: label node node-1 disk=fast
    - handsOn: let-in
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f db.yaml
    - handsOn: let-in
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat db.yaml
    - handsOn: no-label
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi photos.yaml
        - edit: { from: 'nodeSelector: ', to: 'nodeSelector: {"disk":"ssd"}' }
        - kubectl: apply -f photos.yaml
    - handsOn: no-label
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano photos.yaml
        - edit: { from: 'nodeSelector: ', to: 'nodeSelector: { disk: hdd }' }
        - kubectl: apply -f photos.yaml
