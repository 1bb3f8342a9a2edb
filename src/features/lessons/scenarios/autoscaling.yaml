# Traffic rises twice, then drops. The HorizontalPodAutoscaler scales up immediately and scales down after five minutes.
formatVersion: 1
name: autoscaling
title: { en: 'Autoscaling: how does the HPA calculate replicas?', zh-CN: 自动伸缩：HPA 如何计算副本数？ }
about:
  en: >-
    Two Pods serve two requests per second. Tonight the shop will be on television, and you don’t want to sit there typing `kubectl scale`. Kubernetes can scale for you, but how does it know how many replicas you need?
  zh-CN: >-
    小店有 2 个 Pod，每秒处理 2 个请求。今晚小店要上电视，你不想守在屏幕前敲 `kubectl scale`。Kubernetes 可以代劳，可它怎么知道需要几个副本？
moment: doubled
seed: 6
topology:
  # Round robin loads every Pod equally, so that the percentages in the text hold for each of them.
  proxyMode: ipvs
  controlPlanes: 1
  etcd: 3
  nodes: 3
  balancer: [node-2]
  images: { registry.k8s.io/hpa-example: { lingers: 2s } }
settle: 20s
view: load
look: [nodes]
prepare:
  # Each request to this image costs 100 ms of one core.
  - kubectl: create -f shop.yaml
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
                  image: registry.k8s.io/hpa-example
                  resources:
                    requests: { cpu: 200m }
                    limits: { cpu: 250m }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          type: LoadBalancer
          selector: { app: shop }
          ports: [{ port: 80 }]
  - wait: 10s
  # At exactly 2 requests per second, idle CPU usage would round each replica count up.
  - requests: { service: default/shop, perSecond: 1.9 }
  # Usage is measured in 15 s windows. This wait aligns each HPA sync with the end of a window.
  - wait: 30s
chapters:
  - id: measure
    title: { en: CPU usage, zh-CN: CPU 用量 }
    intro:
      en: Check how busy the Pods are.
      zh-CN: 看看 Pod 有多忙。
    do:
      - kubectl: top pods
    milestones:
      - id: measured
        handsOn:
          ask:
            en: See how much CPU the Pods use.
            zh-CN: 看看 Pod 用了多少 CPU。
          form: blank
          gap: top
          goal:
            - output: { stdout: 'CPU\(cores\).*\nshop-' }
        short: { en: usage, zh-CN: 用量 }
        title: { en: Each Pod uses half of its CPU request, zh-CN: CPU 用量是资源请求的一半 }
        text:
          en: |-
            Each Pod uses about 100m of CPU, half of its 200m [[**request**]]. The figures come from **metrics-server**, an add-on that collects them from every kubelet and serves the Metrics API. Both `kubectl top` and CPU-based autoscaling depend on that API.

            metrics-server typically scrapes the kubelets every 15 seconds and keeps no history. Many clusters, including those created with kubeadm, don’t include it. This simulated cluster has the Metrics API built in, so there’s no metrics-server Pod.
          zh-CN: |-
            每个 Pod 用了约 100m CPU，是**资源请求**（200m）的一半。插件 **metrics-server** 从各个 kubelet 采集用量，再通过 Metrics API 提供这些数据。按 CPU 自动伸缩就依赖这个 API。

            metrics-server 通常每 15 秒采集一次，不保存历史数据，`kubectl top` 也依赖它。很多集群默认没有安装这个插件，比如 kubeadm 搭建的集群。这个模拟集群内置了 Metrics API，所以看不到 metrics-server 的 Pod。
        look: [kubectl, nodes]
        subject: [cpu]
        hops:
          - { type: request, from: kubectl, path: '/metrics.k8s.io.v1beta1.namespaces/' }
          - { type: response, to: kubectl, path: '/metrics.k8s.io.v1beta1.namespaces/' }
        proof: { kind: output }
        on: { type: output, stdout: '/shop-/' }
  - id: autoscale
    title: { en: Create an HPA, zh-CN: 创建 HPA }
    intro:
      en: Target 50% CPU utilization, with 2 to 6 replicas.
      zh-CN: 目标 CPU 利用率设为 50%，副本数在 2 到 6 之间。
    do:
      - kubectl: autoscale deployment shop --cpu=50% --min=2 --max=6
      - until:
          - event: { type: reconcile, action: compute-replicas }
    milestones:
      - id: created
        handsOn:
          ask:
            en: Autoscale `shop` between 2 and 6 replicas, with a target of 50% CPU utilization.
            zh-CN: 让 `shop` 在 2 到 6 个副本之间自动伸缩，目标 CPU 利用率为 50%。
          form: blank
          gap: '6'
          goal:
            - event: { type: storage, op: put, resource: horizontalpodautoscalers, object: default/shop, spec: '/"minReplicas":2[,}]/' }
            - event: { type: storage, op: put, resource: horizontalpodautoscalers, object: default/shop, spec: '/"maxReplicas":6[,}]/' }
            - event: { type: storage, op: put, resource: horizontalpodautoscalers, object: default/shop, spec: '/Utilization":50[,}]/' }
        short: { en: HPA, zh-CN: HPA }
        title: { en: You give the HPA a target utilization, zh-CN: 给 HPA 设定目标利用率 }
        text:
          en: |-
            A **HorizontalPodAutoscaler**, or [[**HPA**]], adjusts the replica count to keep average CPU utilization near your target. Utilization is usage as a percentage of the request. The count stays between `minReplicas` and `maxReplicas`, which you can change with `kubectl edit hpa`.

            Horizontal scaling changes the number of Pods. Vertical scaling changes each Pod’s resources. You can do that manually, but automating it takes an add-on, the VerticalPodAutoscaler. An HPA can also scale on memory or, with an adapter, on metrics such as queue length. With several metrics, it calculates a replica count for each and uses the highest.
          zh-CN: |-
            [[**HPA**]]（HorizontalPodAutoscaler）自动调整副本数，让平均 CPU 利用率接近目标值。利用率是用量占资源请求的百分比。副本数的范围由 `minReplicas` 和 `maxReplicas` 决定，可以用 `kubectl edit hpa` 修改。

            增减 Pod 叫水平伸缩；调整每个 Pod 的资源叫垂直伸缩，可以手动完成，自动调整才需要插件 VPA（VerticalPodAutoscaler）。HPA 也能按内存伸缩；安装指标适配器后，还能按队列长度等指标伸缩。有多个指标时，HPA 会分别计算副本数，取最大值。
        look: [kubectl, nodes]
        subject: [hpa]
        hops:
          - { type: request, from: kubectl, method: POST, resource: horizontalpodautoscalers }
        proof: { kind: object, key: horizontalpodautoscalers/default/shop, fields: [spec.minReplicas, spec.maxReplicas] }
        on: { type: output, stdout: '/autoscaled/' }
        after: measured
      - id: formula
        short: { en: formula, zh-CN: 公式 }
        title: { en: The HPA recalculates every 15 seconds, zh-CN: HPA 每 15 秒计算一次副本数 }
        text:
          en: |-
            By default, the [[HPA]] controller computes `ceil(replicas × utilization / target)` every 15 seconds, where [[`ceil`]] means round up. Two replicas at 48% with a target of 50% give 1.92, which rounds up to 2, so nothing changes.

            The controller runs in kube-controller-manager. For this HPA, it considers only the Pods’ recent CPU usage, not your traffic or the time of day.
          zh-CN: |-
            [[HPA]] 控制器默认每 15 秒计算一次：副本数 × 当前利用率 ÷ 目标值，再向上取整（[[`ceil`]]）。现在是 2 × 48% ÷ 50% = 1.92，取整后还是 2，不用调整。

            这个控制器运行在 kube-controller-manager 里。对于这个 HPA，控制器只看 Pod 最近的 CPU 用量，不考虑流量和时段。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: request, fromKind: kube-controller-manager, path: '/stats.summary/' }
          - { type: reconcile, step: check, action: compute-replicas }
        proof: { kind: none }
        on: { type: reconcile, step: check, action: compute-replicas }
        after: created
    questions:
      - id: how-many
        after: formula
        review: { subject: [hpa] }
        premise:
          en: Two replicas are running. Their HPA allows up to 6.
          zh-CN: 当前有 2 个副本。HPA 的上限是 6。
        ask:
          en: CPU utilization rises to twice the target. How many replicas does the HPA scale to?
          zh-CN: CPU 利用率涨到目标值的两倍，HPA 会扩容到几个副本？
        options:
          - id: three
            text: { en: '3, one at a time', zh-CN: 3 个，一个一个加 }
            right: false
            because:
              en: The HPA calculates the desired count directly, instead of adding one Pod at a time.
              zh-CN: HPA 直接算出期望副本数，不会逐个增加 Pod。
          - id: four
            text: { en: '4, twice as many', zh-CN: 4 个，正好翻倍 }
            right: true
            because:
              en: Twice the load needs twice as many replicas.
              zh-CN: 负载翻倍，副本数也要翻倍。
          - id: six
            text: { en: '6, the maximum', zh-CN: 6 个，直接加满 }
            right: false
            because:
              en: The maximum is only an upper bound. Four replicas are enough to meet the target.
              zh-CN: 6 个只是上限，4 个副本就能让利用率回到目标值。
  - id: rush
    title: { en: Scaling up, zh-CN: 扩容 }
    intro:
      en: Traffic rises to four requests per second.
      zh-CN: 流量涨到每秒 4 个请求。
    button: { en: Double the traffic, zh-CN: 让流量翻倍 }
    do:
      # Start the spike right after an HPA sync, so that the next sync measures a full window of it.
      - until:
          - event: { type: reconcile, action: compute-replicas }
      - stop: default/shop
      - requests: { service: default/shop, perSecond: 3.9 }
      - until:
          - milestone: settled
    milestones:
      - id: doubled
        short: { en: 2 → 4, zh-CN: 2 → 4 }
        title: { en: 'When utilization doubles, the HPA doubles the replicas', zh-CN: 利用率翻倍，副本数也翻倍 }
        text:
          en: |-
            Both Pods now use nearly all of their CPU request. That’s about twice the target, so the formula gives 4. The [[HPA]] scales up as soon as the metrics show the spike, usually within a minute.

            Utilization can exceed 100%, because it’s relative to the request, not to the limit or the node’s capacity. The scaling rate is limited, too: by default, each step can at most double the replica count, unless that count is very small.
          zh-CN: |-
            两个 Pod 的利用率都接近 100%，约是目标值的两倍，所以需要 4 个副本。[[HPA]] 算出结果后立即扩容，从流量上涨到扩容通常不到 1 分钟。

            利用率可以超过 100%，因为分母是资源请求，不是资源限制，也不是节点的容量。每次扩容的幅度也有上限：默认最多翻一倍，只有副本很少时才可以超过这个幅度。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: request, fromKind: kube-controller-manager, path: '/stats.summary/' }
          - { type: reconcile, step: start, action: scale-to-load }
        proof: { kind: none }
        on: { type: reconcile, step: start, action: scale-to-load }
        after: formula
      - id: four-run
        short: { en: 4 Pods, zh-CN: 4 个 Pod }
        title: { en: The HPA updates the Deployment’s replica count, zh-CN: HPA 只修改 Deployment 的副本数 }
        text:
          en: |-
            The [[HPA]] doesn’t create Pods. It sets `replicas: 4` on the [[Deployment]], just as `kubectl scale` would. The Deployment and ReplicaSet controllers, the scheduler and the kubelets do the rest.

            If you use an HPA, leave `replicas` out of the manifest from the start. Otherwise, each `kubectl apply` resets the count, and removing the field later can briefly drop the count to 1. The HPA also overrides manual scaling, unless you scale to 0.
          zh-CN: |-
            [[HPA]] 不创建 Pod，只把 [[Deployment]] 的 `replicas` 改成 4，和 `kubectl scale` 一样。剩下的事照旧由 Deployment 控制器、ReplicaSet 控制器、调度器和 kubelet 完成。

            使用 HPA 时，资源清单里从一开始就不要写 `replicas`，否则每次 `kubectl apply` 都会把副本数改回去；事后再删这个字段，副本数可能先降到 1。HPA 也会覆盖手动设置的副本数，除非你缩容到 0。
        look: [kube-controller-manager-1, nodes]
        subject: [workload, pod/new]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: PUT, subresource: scale }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        proof: { kind: object, key: deployments/default/shop, fields: [spec.replicas] }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: doubled
      - id: settled
        short: { en: 50%, zh-CN: 50% }
        title: { en: Utilization is back at the target, zh-CN: 利用率回到了目标值 }
        text:
          en: |-
            Four Pods now share the traffic, so utilization is back at about 50%. The [[HPA]] ignores small fluctuations: by default, it doesn’t scale while utilization is within 10% of the target, which here means 45% to 55%.

            That margin is called the tolerance. The HPA is also cautious with new Pods. Until they’re ready and have metrics, it counts them as idle when deciding whether to scale up.
          zh-CN: |-
            4 个 Pod 分担流量，利用率回到了 50% 左右。小幅波动不会触发伸缩：默认情况下，只要偏差不超过目标值的一成（这里是 45% 到 55%），[[HPA]] 就不调整。

            这个范围叫容差（tolerance）。HPA 对新 Pod 也很谨慎：判断是否扩容时，如果 Pod 还没就绪或还没有指标，其用量就按 0 计算。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: reconcile, step: check, action: compute-replicas, pods: '4', estimatedPods: '0', usage: '/^(4[5-9]|5[0-5])$/' }
        proof: { kind: none }
        on: { type: reconcile, step: check, action: compute-replicas, pods: '4', estimatedPods: '0', usage: '/^(4[5-9]|5[0-5])$/' }
        after: four-run
  - id: on-air
    title: { en: The replica limit, zh-CN: 副本数上限 }
    intro:
      en: The show airs, bringing 12 requests per second.
      zh-CN: 节目开播，流量涨到每秒 12 个请求。
    button: { en: Triple the traffic, zh-CN: 让流量涨到三倍 }
    do:
      - until:
          - event: { type: reconcile, action: compute-replicas }
      - stop: default/shop
      - requests: { service: default/shop, perSecond: 11.8 }
      - until:
          - milestone: six-run
    milestones:
      - id: ceiling
        short: { en: maximum, zh-CN: 上限 }
        title: { en: maxReplicas caps the replica count, zh-CN: 计算结果超过了 maxReplicas }
        text:
          en: |-
            The Pods have hit their CPU limit, and requests are timing out. The formula gives 10, but [[`maxReplicas`]] is 6. The new Pods also arrive late, because an HPA reacts only after the load has risen.

            Choose a target that leaves some headroom, and raise `minReplicas` before an expected spike.
          zh-CN: |-
            Pod 的 CPU 用量达到了资源限制，请求开始超时。公式算出 10 个副本，但 [[`maxReplicas`]] 是 6。而且 HPA 总是慢一步：负载先上来，它才扩容。

            所以目标值要留出余量。如果事先知道有高峰，就提前调大 `minReplicas`。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: request, fromKind: kube-controller-manager, path: '/stats.summary/' }
          - { type: reconcile, step: start, action: scale-to-load }
        proof: { kind: none }
        on: { type: reconcile, step: start, action: scale-to-load, desired: '6' }
        after: settled
      - id: six-run
        short: { en: 6 Pods, zh-CN: 6 个 Pod }
        title: { en: 'Six replicas cope, but utilization stays high', zh-CN: 扩到 6 个副本，利用率仍偏高 }
        text:
          en: |-
            Requests succeed again, but there’s little headroom. The maximum caps your costs and protects your database from overload. Note that an HPA doesn’t add nodes: if the nodes are full, new Pods stay `Pending`.

            A node autoscaler, such as Cluster Autoscaler or Karpenter, adds nodes when it finds unschedulable Pods.
          zh-CN: |-
            请求不再超时，只是 CPU 余量不多。设置上限是为了控制费用，也避免压垮数据库。另外，HPA 不会增加节点，节点资源不足时，新 Pod 只能停在 `Pending`。

            增加节点由 Cluster Autoscaler、Karpenter 等组件负责，它们发现有 Pod 无法调度时，就会扩容节点。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: PUT, subresource: scale }
          - { type: runtime, step: container-started }
          - { type: reconcile, step: check, action: compute-replicas, pods: '6', estimatedPods: '0', usage: '/^(9[0-9]|10[0-1])$/' }
        proof: { kind: none }
        on: { type: reconcile, step: check, action: compute-replicas, pods: '6', estimatedPods: '0', usage: '/^(9[0-9]|10[0-1])$/' }
        after: ceiling
    questions:
      - id: when-fewer
        after: six-run
        review: { subject: [hpa] }
        premise:
          en: An HPA has scaled up for a spike. It uses the default settings.
          zh-CN: HPA 在高峰时扩了容。它使用默认配置。
        ask:
          en: Now traffic drops. When are the extra Pods removed?
          zh-CN: 现在流量回落，多出来的 Pod 什么时候会被删除？
        options:
          - id: at-once
            text: { en: Within 15 seconds, zh-CN: 15 秒之内 }
            right: false
            because:
              en: The calculated count drops quickly, but the HPA waits five minutes.
              zh-CN: 公式的结果马上就变小，但 HPA 要等 5 分钟。
          - id: five-minutes
            text: { en: After five minutes, zh-CN: 5 分钟以后 }
            right: true
            because:
              en: The HPA waits in case the traffic returns.
              zh-CN: 流量可能再次上涨，所以 HPA 会先等一等。
          - id: never
            text: { en: When you delete them, zh-CN: 等你手动删除 }
            right: false
            because:
              en: An HPA also scales down, but it waits five minutes first.
              zh-CN: HPA 也会缩容，只是要等 5 分钟。
  - id: calm
    title: { en: Scaling down, zh-CN: 缩容 }
    intro:
      en: Traffic drops below two requests per second.
      zh-CN: 流量降到每秒不足 2 个请求。
    button: { en: Reduce the traffic, zh-CN: 降低流量 }
    do:
      - stop: default/shop
      - requests: { service: default/shop, perSecond: 1.5 }
      - until:
          - pods: { prefix: shop-, count: 2 }
      - wait: 2s
    milestones:
      - id: waits
        short: { en: waiting, zh-CN: 等待 }
        title: { en: The stabilization window delays scaling down, zh-CN: 稳定窗口推迟了缩容 }
        text:
          en: |-
            Two replicas would be enough now, but the [[HPA]] uses its highest recommendation from the last five minutes. That period is the **stabilization window**. Without it, every short lull would remove Pods that you need again a moment later.

            You can change the window with `behavior.scaleDown.stabilizationWindowSeconds`. By default, there’s no window for scaling up.
          zh-CN: |-
            现在 2 个副本就够了，但 [[HPA]] 缩容时会取最近 5 分钟内最大的计算结果，这段时间叫**稳定窗口**。如果没有这个窗口，流量稍一下降，Pod 就会被删除，转眼又得重建。

            窗口的长度可以用 `behavior.scaleDown.stabilizationWindowSeconds` 修改。扩容默认没有稳定窗口。
        look: [kube-controller-manager-1, nodes]
        subject: [hpa]
        hops:
          - { type: reconcile, step: check, action: compute-replicas, result: '2' }
        proof: { kind: none }
        on: { type: reconcile, step: check, action: compute-replicas, result: '2', rule: stabilization }
        after: six-run
      - id: scaled-down
        short: { en: 6 → 2, zh-CN: 6 → 2 }
        title: { en: The HPA scales down, zh-CN: HPA 缩容 }
        text:
          en: Five minutes have passed.
          zh-CN: 5 分钟到了。
        on: { type: reconcile, step: start, action: scale-to-load, desired: '2' }
        after: waits
      - id: two-again
        joins: true
        short: { en: 2 Pods, zh-CN: 2 个 Pod }
        title: { en: 'After five minutes, the HPA scales down to two', zh-CN: 5 分钟后，缩容到 2 个副本 }
        text:
          en: |-
            The last high recommendation has expired, so the [[Deployment]] is back at two replicas. The [[HPA]] scales up quickly and down slowly because a spare Pod costs little, while a shortage can cause failed requests.
          zh-CN: |-
            高峰时的计算结果已经移出稳定窗口，副本数回到 2。之所以扩容快、缩容慢，是因为 Pod 多了只是多花点钱，少了却可能导致请求失败。
        look: [kube-controller-manager-1, nodes]
        subject: [pod]
        hops:
          - { type: reconcile, step: start, action: scale-to-load }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/shop, replicas: '2' }
        after: scaled-down
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 2 }
  - id: blind
    title: { en: A small change, zh-CN: 一个小改动 }
    intro:
      en: A colleague adds a container to the shop’s Pods.
      zh-CN: 同事给小店的 Pod 加了一个容器。
    button: { en: Apply a colleague’s change, zh-CN: 应用同事的改动 }
    do:
      - kubectl: patch deployment shop --type=json --patch-file=change.json
        files:
          change.json: |
            [{ "op": "add", "path": "/spec/template/spec/containers/-", "value": { "name": "cache", "image": "redis:8" } }]
      - until:
          - pods: { prefix: shop-, deleting: true }
      - wait: 30s
      - kubectl: get hpa
    milestones:
      - id: unknown
        short: { en: unknown, zh-CN: unknown }
        title: { en: 'Without a CPU request, utilization is unknown', zh-CN: 没有资源请求，就无法计算利用率 }
        text:
          en: |-
            [[`<unknown>`]] means that the [[HPA]] can’t calculate utilization, so it stops scaling. There are two common causes: metrics-server is missing, or at least one container in the Pod has no CPU request.

            The shop keeps running, so the problem is easy to miss until the next spike. `kubectl describe hpa` shows the cause.
          zh-CN: |-
            [[`<unknown>`]] 表示 [[HPA]] 算不出利用率，也就不再伸缩。常见原因有两个：没装 metrics-server，或者 Pod 里至少有一个容器没有设置 CPU 资源请求。

            小店照常营业，所以往往到下一次高峰才会发现问题。`kubectl describe hpa` 会写明原因。
        look: [kubectl, nodes]
        subject: [hpa]
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: runtime, step: container-started }
          - { type: response, to: kubectl, resource: horizontalpodautoscalers }
        proof: { kind: output }
        on: { type: output, stdout: '/<unknown>/' }
        after: two-again
recap:
  - lead: { en: 15 s, zh-CN: 15 秒 }
    text:
      en: By default, an HPA computes `ceil(replicas × utilization / target)` every 15 seconds and sets `replicas` within its minimum and maximum.
      zh-CN: HPA 默认每 15 秒算一次“副本数 × 当前利用率 ÷ 目标值”，向上取整后写入 `replicas`，但不会超出设定的上下限。
  - lead: { en: 50%, zh-CN: 50% }
    text:
      en: Utilization is the usage from metrics-server divided by the request. If either is missing, the HPA shows `<unknown>`.
      zh-CN: 利用率等于 metrics-server 提供的用量除以资源请求。缺少任何一项，HPA 都会显示 `<unknown>`。
  - lead: { en: 5 min, zh-CN: 5 分钟 }
    text:
      en: By default, an HPA scales up immediately but waits five minutes before scaling down.
      zh-CN: 默认情况下，HPA 立即扩容，缩容则要等 5 分钟。
experiment:
  question: { en: How many Pods do you need for two spikes?, zh-CN: 应对两次高峰，最少要几个 Pod？ }
  description:
    en: Traffic builds up, then drops. After 90 seconds, it suddenly returns. You pay for each Pod by the minute.
    zh-CN: 流量逐渐上涨，随后回落，90 秒后又突然暴涨。每个 Pod 都按分钟计费。
  lesson:
    en: An HPA lags behind the load. Only the Pods left over from the first spike are ready in time for the second.
    zh-CN: HPA 总是慢一步。第二次高峰到来时，只有第一次高峰留下的 Pod 能及时处理请求。
  reached: { en: 'Every request succeeded, with at most {pods} Pods.', zh-CN: '所有请求都成功了，最多用了 {pods} 个 Pod。' }
  parameters:
    - { file: hpa.yaml, field: 'spec.metrics[Resource].resource.target.averageUtilization', values: [30, 50, 70, 90], start: 70, help: { en: 'Target CPU usage, as a percentage of the request', zh-CN: 目标 CPU 利用率，即用量占资源请求的比例 } }
    - { file: hpa.yaml, field: spec.behavior.scaleDown.stabilizationWindowSeconds, values: [0, 60, 120, 300], help: { en: 'How long to wait before removing Pods', zh-CN: '负载降下来后，等多久再缩容' } }
  yaml: |
    minReplicas: 2
    maxReplicas: 10
    …
    target:
      type: Utilization
      averageUtilization:
    …
    scaleDown:
      stabilizationWindowSeconds:
  seed: 6
  # The Pods run near their capacity, so with random balancing (iptables), requests would time out in every run.
  topology: { etcd: 1, nodes: 3, balancer: [node-2], proxyMode: ipvs }
  prepare:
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
              metadata: { labels: { app: web } }
              spec:
                containers:
                  - name: web
                    image: registry.k8s.io/hpa-example
                    resources: { requests: { cpu: 200m }, limits: { cpu: 250m } }
                    lifecycle: { preStop: { sleep: { seconds: 2 } } }
    - kubectl: create service loadbalancer web --tcp=80:80
    - until: [{ pods: { prefix: web-, phase: Running, ready: true, count: 2 } }]
    - wait: 3s
    - requests: { service: default/web, perSecond: 1.1 }
    - wait: 30s
  do:
    - kubectl: apply -f hpa.yaml
      files:
        hpa.yaml: |
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: { name: web }
          spec:
            scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
            minReplicas: 2
            maxReplicas: 10
            metrics:
              - type: Resource
                resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } }
            behavior: { scaleDown: { stabilizationWindowSeconds: 0 } }
    - wait: 30s
    - mark: { en: first spike, zh-CN: 第一次高峰 }
    - stop: default/web
    - requests: { service: default/web, perSecond: 3.6 }
    - wait: 45s
    - stop: default/web
    - requests: { service: default/web, perSecond: 7 }
    - wait: 75s
    - stop: default/web
    - requests: { service: default/web, perSecond: 1.1 }
    - wait: 90s
    - mark: { en: second spike, zh-CN: 第二次高峰 }
    - stop: default/web
    - requests: { service: default/web, perSecond: 7 }
    - wait: 75s
    - stop: default/web
    - requests: { service: default/web, perSecond: 1.1 }
    - wait: 345s
  lanes: [{ pods: web- }]
  rows: 10
  measures:
    lost: { count: lost, atMost: 0, unit: { en: failed requests, zh-CN: 个请求失败 } }
    minutes:
      sum: [recorded, starting, ready, unready]
      atMost: 45
      unit: { en: Pod-minutes, zh-CN: Pod·分钟 }
      missed: { en: 'The shop stays up, but you pay for up to {pods} Pods long after the spike.', zh-CN: '小店撑住了，但高峰过后很久，你仍在为多达 {pods} 个 Pod 付费。' }
    pods: { peak: [recorded, starting, ready, unready] }
  tour:
    - set: { averageUtilization: 70, stabilizationWindowSeconds: 0 }
      say: { en: 'The HPA keeps up with the gradual first spike, but not with the sudden second one.', zh-CN: 第一次高峰来得慢，HPA 跟得上。第二次就跟不上了。 }
    - set: { averageUtilization: 30, stabilizationWindowSeconds: 0 }
      say: { en: 'A lower target adds more Pods, but they’re removed before the second spike.', zh-CN: 调低目标值后 Pod 更多了，但新增的 Pod 在第二次高峰前就被删除了。 }
    - set: { averageUtilization: 70, stabilizationWindowSeconds: 300 }
      say: { en: 'The default five-minute window keeps the Pods running, at extra cost.', zh-CN: 默认的窗口是 5 分钟，Pod 保留到了第二次高峰，但费用也更高。 }
    - set: { averageUtilization: 70, stabilizationWindowSeconds: 120 }
challenges:
  - id: find-the-cause
    title:
      en: Find out why the HPA shows <unknown>, and fix it
      zh-CN: 查出 HPA 显示 <unknown> 的原因并修复
    hint:
      en: |-
        Read the conditions and events in `kubectl describe hpa shop`. What is missing, and in which container?

        The container `cache` has no CPU request. Add one with `kubectl set resources deployment shop -c cache --requests=cpu=20m`, then wait for the new Pods’ metrics.
      zh-CN: |-
        查看 `kubectl describe hpa shop` 中的 Condition 和事件。哪个容器缺少了什么？

        容器 `cache` 缺少 CPU 资源请求。用 `kubectl set resources deployment shop -c cache --requests=cpu=20m` 补上，再等待新 Pod 的指标。
    from: unknown
    compare:
      en: |-
        The HPA `shop` has stopped scaling. Display its error message with kubectl, then fix the cause so that the HPA can calculate replicas again.
      zh-CN: |-
        HPA `shop` 不再伸缩了。先用 kubectl 查出它的报错，再修复问题，让 HPA 重新算出副本数。
    solved:
      en: |-
        A Pod’s CPU utilization is its usage divided by the sum of its containers’ requests. The added container, `cache`, had no request, which was enough to prevent that calculation.
      zh-CN: |-
        Pod 的 CPU 利用率等于用量除以各容器的资源请求之和。同事添加的容器 `cache` 当时没有资源请求，所以 HPA 算不出利用率。
    goal:
      - says: { en: You’ve read the HPA’s events, zh-CN: 查看了 HPA 的事件 }
        stays: true
        when:
          - event: { type: output, stdout: '/missing request for cpu/' }
      - says: { en: The HPA can calculate replicas again, zh-CN: HPA 又能算出副本数了 }
        when:
          - event: { type: reconcile, action: compute-replicas }
  - id: lower-target
    title:
      en: Scale to four replicas by changing only the target
      zh-CN: 流量不变，只改目标值，让 HPA 扩容到 4 个副本
    hint:
      en: |-
        `kubectl get hpa shop` shows the current utilization and replica count. For which target does `ceil(replicas × utilization / target)` give 4?

        2 × 48% / 25% rounds up to 4. Set `averageUtilization` to 25 with `kubectl edit hpa shop`, and wait 15 seconds.
      zh-CN: |-
        `kubectl get hpa shop` 会显示当前的利用率和副本数。目标值是多少时，“副本数 × 当前利用率 ÷ 目标值”向上取整后等于 4？

        2 × 48% ÷ 25% 向上取整后是 4。用 `kubectl edit hpa shop` 把 `averageUtilization` 改成 25，等 15 秒。
    from: formula
    compare:
      en: |-
        The traffic stays the same. Change the target CPU utilization of the HPA `shop` so that its formula gives exactly 4, then wait for four ready Pods.
      zh-CN: |-
        修改 HPA `shop` 的目标 CPU 利用率，让公式的结果正好是 4，再等 4 个 Pod 就绪。
    solved:
      en: |-
        The HPA scales by the ratio of utilization to target, so halving the target has the same effect as doubling the load. A lower target leaves more headroom, but costs more.
      zh-CN: |-
        HPA 按利用率与目标值之比伸缩，所以目标值减半和负载翻倍的效果相同。目标值越低，余量越大，费用也越高。
    goal:
      - says: { en: The formula gives 4 with a lower target, zh-CN: 目标值调低，公式算出 4 }
        when:
          - event: { type: reconcile, action: compute-replicas, result: '4', targetUsage: '/^[1-4]?[0-9]$/' }
      - says: { en: Four Pods are ready, zh-CN: 4 个 Pod 已就绪 }
        when:
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 4 }
tests:
  tries:
    - that: the lowest target alone doesn't prevent failed requests in the second spike
      set: { averageUtilization: 30, stabilizationWindowSeconds: 0 }
      measures: { lost: [30, 400] }
      says: overloaded
    - that: the Pods of the first spike serve the second
      set: { averageUtilization: 70, stabilizationWindowSeconds: 120 }
      goal: true
  # The HPA syncs on a timer.
  withoutCause: [doubled, four-run, settled, ceiling, six-run, waits, scaled-down, two-again]
  solutions:
    find-the-cause:
      - kubectl: describe hpa shop
      - kubectl: set resources deployment shop -c cache --requests=cpu=20m
    lower-target:
      - kubectl: patch hpa shop --type=json -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":25}]'
  attempts:
    - handsOn: measured
      if: it selects by label
      outcome: reached
      do:
        - kubectl: top pod -l app=shop
    - handsOn: measured
      if: it only lists them
      outcome: open
      do:
        - kubectl: get pods
    - handsOn: created
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: autoscale deploy/shop --min 2 --max 6 --cpu 50%
    - handsOn: created
      if: it has another maximum
      outcome: open
      do:
        - kubectl: autoscale deployment shop --cpu=50% --min=2 --max=4
