# A rolling update under load scales one ReplicaSet up and another down. An update to a nonexistent image is then rolled back.
formatVersion: 1
name: rolling-update
title: { en: 'Rolling updates: how do you avoid downtime?', zh-CN: 滚动更新：如何不停机发布？ }
about:
  en: >-
    The shop [[`web`]] runs three replicas of version 1.28, and you want to release 1.29. Stopping all three before starting the new ones
    would close the shop for a while. Watch what Kubernetes does instead.
  zh-CN: >-
    小店 [[`web`]] 有三个副本，都是 1.28 版。你想换成 1.29 版，要是先全部停掉再启动，小店就得关一会儿门。看看 Kubernetes 是怎么做的。
moment: handover
seed: 8
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [replicasets, nodes]
reserve:
  outputLines: 6
  rows:
    - { object: deployments/default/web, service: true, replicaSets: 3 }
prepare:
  # Each Pod has a readiness probe and delays its shutdown until kube-proxy stops routing to it.
  - kubectl: apply -f web.yaml
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
          labels: { app: web }
        spec:
          replicas: 3
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
              - name: nginx
                image: nginx:1.28
                readinessProbe:
                  httpGet: { path: /, port: 80 }
                  periodSeconds: 1
                lifecycle:
                  preStop:
                    sleep: { seconds: 3 }
  - kubectl: expose deployment web --type=NodePort --port=80
  - until:
      - pods: { prefix: web-, phase: Running, ready: true, count: 3 }
  - wait: 2s
  - requests: { service: default/web }
  - wait: 8s
chapters:
  - id: deploy
    title: { en: Three replicas, zh-CN: 三个副本 }
    intro:
      en: First, look back at how the three Pods were created.
      zh-CN: 先回头看看，这三个 Pod 是怎么来的。
    milestones:
      - id: first-set
        short: { en: ReplicaSet, zh-CN: ReplicaSet }
        title: { en: The first ReplicaSet, zh-CN: 第一个 ReplicaSet }
        text:
          en: The controller creates a ReplicaSet for the Deployment.
          zh-CN: 控制器为 Deployment 创建了一个 ReplicaSet。
        on: { type: storage, op: put, resource: replicasets, fresh: 'true', object: '/^default\/web-/' }
      - id: three-ready
        joins: true
        short: { en: 3 of 3, zh-CN: 3 / 3 }
        title: { en: A ReplicaSet keeps three Pods running, zh-CN: ReplicaSet 维持三个 Pod }
        text:
          en: |-
            Your [[**Deployment**]] specifies an image and three replicas, but it doesn’t create Pods directly. Each version gets its own [[**ReplicaSet**]], which maintains the desired number of Pods. So far, there’s only one version.

            The ReplicaSet’s name ends with a hash of the Pod template. Its Pods carry the same hash, so two versions never get mixed up.
          zh-CN: |-
            [[**Deployment**]] 指定了镜像和副本数，但不直接创建 Pod。每个版本各有一个 [[**ReplicaSet**]]，负责维持 Pod 的数量。现在只有一个版本，也就只有一个 ReplicaSet。

            ReplicaSet 的名字末尾是 Pod 模板的哈希值，它管理的 Pod 在标签里也带有这个哈希值，所以两个版本不会弄混。
        look: [nodes]
        subject: [replicaset/1.28]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: replicasets }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '3' }
        after: first-set
  - id: update
    title: { en: From 1.28 to 1.29, zh-CN: 从 1.28 到 1.29 }
    intro:
      en: Update to version 1.29.
      zh-CN: 更新到 1.29 版。
    do:
      - kubectl: set image deployment/web nginx=nginx:1.29
    milestones:
      - id: asked
        handsOn:
          ask:
            en: Set the image of the Deployment `web` to `nginx:1.29`.
            zh-CN: 把 Deployment `web` 的镜像换成 `nginx:1.29`。
          form: blank
          gap: nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/web, images: 'nginx:1.29' }
        short: { en: set image, zh-CN: 提交 }
        title: { en: kubectl updates the image, zh-CN: kubectl 更新镜像名 }
        text:
          en: kubectl updates the image name in the Deployment.
          zh-CN: kubectl 更新 Deployment 里的镜像名。
        on: { type: request, from: kubectl, method: PATCH, resource: deployments }
        after: three-ready
      - id: changed
        joins: true
        short: { en: new image, zh-CN: 新镜像 }
        title: { en: You change the image in the Pod template, zh-CN: 你只改了 Pod 模板里的镜像 }
        text:
          en: |-
            The [[Deployment]] now specifies 1.29, and that one line is all you have to change. The three Pods are still running 1.28. What replaces them?
          zh-CN: |-
            [[Deployment]] 里的镜像已经是 1.29，你只需要改这一行。三个 Pod 还在运行 1.28 版，谁来替换它们？
        look: [nodes]
        subject: [workload/web]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.web/ }
        proof: { kind: object, key: deployments/default/web, fields: ['spec.template.spec.containers[nginx].image', spec.replicas] }
        on: { type: storage, op: put, resource: deployments, object: default/web }
        from: asked
      - id: second-set
        short: { en: new version, zh-CN: 新版本 }
        title: { en: Version 1.29 gets its own ReplicaSet, zh-CN: 1.29 版有了自己的 ReplicaSet }
        text:
          en: |-
            The [[Deployment]] controller **reconciles** by creating a ReplicaSet for 1.29, with one replica at first. Two settings control the pace, and both default to 25% of the replicas. **maxSurge**, rounded up, limits the extra Pods. **maxUnavailable**, rounded down, limits the unavailable ones.

            25% of three replicas is 0.75, so here `maxSurge` is 1 and `maxUnavailable` is 0. You can set either to a number or a percentage, under `spec.strategy.rollingUpdate`.
          zh-CN: |-
            控制器**调谐**时为 1.29 版新建 ReplicaSet，副本数先设为 1。更新节奏由两个参数决定，默认都是副本数的 25%：**maxSurge** 限制多出的 Pod 数，向上取整；**maxUnavailable** 限制不可用的副本数，向下取整。

            3 个副本的 25% 是 0.75，所以这里 `maxSurge` 为 1，`maxUnavailable` 为 0。两者都在 `spec.strategy.rollingUpdate` 下设置，可以写整数或百分比。
        look: [nodes]
        subject: [replicaset/1.29]
        hops:
          - { type: watch, resource: deployments, toKind: kube-controller-manager }
          - { type: reconcile, step: start, controller: deployment-controller }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: replicasets }
        proof: { kind: object, key: replicasets/default/$newestSet(web), fields: ['spec.template.spec.containers[nginx].image', spec.replicas] }
        on: { type: storage, op: put, resource: replicasets, fresh: 'true', object: '/^default\/web-/' }
        from: changed
      - id: surge
        short: { en: 3 + 1, zh-CN: 3 + 1 }
        title: { en: A fourth Pod, zh-CN: 第四个 Pod }
        text:
          en: The controller adds a fourth Pod.
          zh-CN: 控制器创建了第四个 Pod。
        on: { type: storage, op: put, resource: pods, fresh: 'true', object: '/^default\/web-/' }
        from: second-set
      - id: fourth-ready
        joins: true
        short: { en: 4 ready, zh-CN: 4 个就绪 }
        title: { en: The fourth Pod is ready, zh-CN: 第四个 Pod 就绪 }
        text:
          en: The new Pod is ready, but isn’t receiving traffic yet.
          zh-CN: 新 Pod 已就绪，但还没有收到流量。
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', ready: 'True' }
        from: surge
      - id: fourth-runs
        joins: true
        short: { en: 4 running, zh-CN: 4 个运行 }
        title: { en: 'First, a new Pod becomes ready', zh-CN: 先等一个新 Pod 就绪 }
        text:
          en: |-
            The new Pod took a few seconds to become **ready** to serve requests, while all the old Pods kept running. Once the new Pod is a Service endpoint, a request can reach either version, so the two must be compatible.

            With four or more replicas, the rollout starts terminating old Pods right away, because by default 25% of the replicas may be unavailable.
          zh-CN: |-
            几秒后，新 Pod **就绪**，可以处理请求了。在这之前，旧 Pod 一个也不停。新 Pod 成为 Service 的端点后，新旧版本会同时接收流量，所以必须相互兼容。

            如果有 4 个或更多副本，更新一开始就会终止部分旧 Pod，因为默认允许 25% 的副本不可用。
        look: [nodes]
        subject: [pod/1.29]
        hops:
          - { type: runtime, step: container-started }
          - { type: watch, resource: endpointslices, toKind: kube-proxy }
        on: { type: watch, resource: endpointslices, toKind: kube-proxy, event: MODIFIED }
        from: fourth-ready
      - id: handover
        short: { en: scale down, zh-CN: 缩容 }
        title: { en: Then an old Pod is terminated, zh-CN: 然后终止一个旧 Pod }
        text:
          en: |-
            With four Pods ready, the old [[ReplicaSet]] is scaled down from 3 to 2. A **preStop** hook keeps the terminating Pod serving for 3 more seconds, long enough for every node to stop routing to it. That’s why no request fails.

            This Deployment defines the `preStop` hook explicitly. Without it, a few requests might fail. By default, a terminating Pod has a grace period of 30 seconds, which includes the time spent in the hook.
          zh-CN: |-
            4 个 Pod 就绪后，旧 [[ReplicaSet]] 从 3 个副本缩容到 2 个。**preStop** 钩子在容器停止前执行，让旧 Pod 继续服务 3 秒，足够各节点更新转发规则，所以没有请求失败。

            这个 Deployment 专门配置了 `preStop` 钩子，否则可能有少量请求失败。Pod 终止的宽限期默认是 30 秒，包含钩子的执行时间。
        look: [nodes]
        subject: [pod/terminating]
        hops:
          - { type: reconcile, step: start, controller: replicaset-controller, action: delete-pods, current: '3', desired: '2' }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', deleting: 'true' }
        from: surge
      - id: old-empty
        short: { en: scaled to 0, zh-CN: 缩容到 0 }
        title: { en: The old ReplicaSet is scaled to zero, zh-CN: 旧 ReplicaSet 缩容到 0 }
        text:
          en: The old ReplicaSet is scaled to zero.
          zh-CN: 旧 ReplicaSet 缩容到 0。
        on: { type: storage, op: put, resource: replicasets, object: $first-set.object, desired: '0' }
        from: changed
      - id: rolled-out
        joins: true
        short: { en: done, zh-CN: 完成 }
        title: { en: The rollout continues until all Pods are updated, zh-CN: 逐个替换，直到所有 Pod 都已更新 }
        text:
          en: |-
            At least three Pods were ready throughout, so the shop had no downtime. Replacing Pods gradually like this is called a **rolling update**.
          zh-CN: |-
            从头到尾，就绪的 Pod 一直不少于 3 个，所以小店没有停机。这种逐步替换 Pod 的方式叫**滚动更新**。
        look: [nodes]
        subject: [replicaset/1.29]
        hops:
          - { type: runtime, step: container-started }
          - { type: runtime, step: container-started }
        proof: { kind: none }
        on:
          type: storage
          op: put
          resource: deployments
          object: default/web
          replicas: '3'
          updatedReplicas: '3'
          availableReplicas: '3'
        after: old-empty
    questions:
      - id: how-many-serve
        after: second-set
        review: { subject: [workload/web] }
        premise:
          en: You’re updating a three-replica Deployment. It uses the default strategy.
          zh-CN: 你正在更新一个 3 副本的 Deployment。它使用默认的更新策略。
        ask:
          en: How many Pods are ready at the lowest point?
          zh-CN: 过程中最少有几个 Pod 就绪？
        options:
          - id: two
            text: { en: Two, zh-CN: 两个 }
            right: false
            because:
              en: It would be two if an old Pod were terminated first, but here a new Pod starts first.
              zh-CN: 先终止旧 Pod 才会只剩两个，而这里是先启动新 Pod。
          - id: none
            text: { en: None, zh-CN: 一个都没有 }
            right: false
            because:
              en: That happens with the `Recreate` strategy, which isn’t the default.
              zh-CN: '`Recreate` 策略才会这样，但它不是默认策略。'
          - id: three
            text: { en: Three, zh-CN: 三个 }
            right: true
            because:
              en: 25% of 3 rounds down to a `maxUnavailable` of 0, so an old Pod is terminated only after a new one is ready.
              zh-CN: 3 的 25% 向下取整，`maxUnavailable` 为 0，所以新 Pod 就绪后才终止旧 Pod。
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 3 }
      - pods: { prefix: web-, count: 3 }
  - id: keep
    title: { en: Revision history, zh-CN: 历史版本 }
    intro:
      en: Which ReplicaSets are there now?
      zh-CN: 现在有哪些 ReplicaSet？
    do:
      - kubectl: get replicasets
    milestones:
      - id: kept
        handsOn:
          ask:
            en: List the ReplicaSets.
            zh-CN: 列出 ReplicaSet。
          form: goal
          goal:
            - says: { en: 'a list of the ReplicaSets', zh-CN: 'ReplicaSet 列表' }
              when:
                - output: { stdout: 'web-.* 0         0 |replicaset.apps/web-|kind: ReplicaSet\n  metadata' }
        short: { en: revision, zh-CN: 历史版本 }
        title: { en: 'The old ReplicaSet is kept, with zero replicas', zh-CN: 旧 ReplicaSet 缩容到 0 后仍然保留 }
        text:
          en: |-
            Why keep an empty [[ReplicaSet]]? It still holds the Pod template for version 1.28, so you can return to that earlier **revision**.

            By default, a Deployment keeps ten old ReplicaSets. You can change that with `revisionHistoryLimit`.
          zh-CN: |-
            副本数已经是 0，为什么还要保留旧 [[ReplicaSet]]？因为里面保存着 1.28 版的 Pod 模板。有了这个**历史版本**（revision），才能回滚。

            默认保留 10 个旧 ReplicaSet，可以用 `revisionHistoryLimit` 调整。
        look: [nodes]
        subject: [replicaset/1.28]
        proof: { kind: output }
        on: { type: output, stdout: /web-/ }
        after: rolled-out
    questions:
      - id: what-if-it-is-broken
        after: kept
        review: { subject: [workload/web] }
        premise:
          en: The shop has three ready replicas.
          zh-CN: 小店的 3 个副本都已就绪。
        ask:
          en: You update them to the image tag 1.92, which doesn’t exist. What do visitors see?
          zh-CN: 滚动更新时，你把镜像版本错打成了不存在的 1.92。访客还打得开小店吗？
        options:
          - id: back
            text: { en: A brief outage, zh-CN: 短暂中断后恢复 }
            right: false
            because:
              en: There’s no outage, because no healthy Pod is terminated.
              zh-CN: 服务不会中断，因为正常的 Pod 一个也没停。
          - id: stops
            text: { en: 'The shop, as usual', zh-CN: 一直打得开 }
            right: true
            because:
              en: The new Pod never becomes ready, so no old Pod is terminated.
              zh-CN: 新 Pod 一直无法就绪，所以旧 Pod 都会继续运行。
          - id: down
            text: { en: 'An error, until you fix it', zh-CN: 修复前一直报错 }
            right: false
            because:
              en: The three working Pods are still there. Only the fourth one fails.
              zh-CN: 三个正常的 Pod 都还在，出错的只有第四个。
  - id: broken
    title: { en: A typo, zh-CN: 镜像写错 }
    intro:
      en: Update to an image that doesn’t exist.
      zh-CN: 换成一个不存在的镜像。
    do:
      - kubectl: set image deployment/web nginx=nginx:1.92
      - until:
          - event: { type: runtime, step: pull-failed }
      - wait: 6s
    milestones:
      - id: third-set
        short: { en: bad image, zh-CN: 错误镜像 }
        title: { en: A third ReplicaSet, zh-CN: 第三个 ReplicaSet }
        text:
          en: Version 1.92 gets a ReplicaSet, too.
          zh-CN: 1.92 版也有了自己的 ReplicaSet。
        subject: [replicaset/1.92]
        on: { type: storage, op: put, resource: replicasets, fresh: 'true', object: '/^default\/web-/' }
        after: kept
      - id: stuck
        joins: true
        short: { en: stuck, zh-CN: 卡住 }
        title: { en: The rollout stalls at the first new Pod, zh-CN: 发布卡在第一个新 Pod }
        text:
          en: |-
            The three old Pods keep running until a new one is ready, so this typo does no harm. But readiness depends on your health check, the **readiness probe**. A buggy version that passes the probe would replace all three Pods.

            This probe requests the path `/`, and any status code from 200 to 399 counts as success.
          zh-CN: |-
            只要新 Pod 没就绪，三个旧 Pod 就继续运行，所以服务不受影响。不过，Pod 是否就绪取决于你配置的**就绪探针**。有缺陷的版本只要通过探测，照样会替换所有旧 Pod。

            这里的探针（`readinessProbe`）请求路径 `/`，状态码在 200 到 399 之间就算通过。
        look: [nodes]
        subject: [pod/1.92]
        hops:
          - { type: runtime, step: pull-started }
          - { type: runtime, step: pull-failed }
        proof: { kind: none }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', waiting: ErrImagePull }
        from: third-set
  - id: history
    title: { en: List the revisions, zh-CN: 查看历史版本 }
    intro:
      en: Which revisions can you return to?
      zh-CN: 可以回滚到哪些版本？
    do:
      - kubectl: rollout history deployment/web
    milestones:
      - id: revisions
        handsOn:
          ask:
            en: Before you roll back, list the revisions of `web`.
            zh-CN: 回滚之前，先列出 `web` 的历史版本。
          form: copy
          goal:
            - says: { en: the revisions of `web`, zh-CN: '`web` 的历史版本' }
              when:
                - output: { stdout: 'REVISION +CHANGE-CAUSE' }
        short: { en: history, zh-CN: 版本列表 }
        title: { en: Each ReplicaSet is a numbered revision, zh-CN: 每个 ReplicaSet 对应一个编号 }
        text:
          en: |-
            Revision 1 is version 1.28, revision 2 is 1.29, and revision 3 is the broken 1.92. The list doesn’t show the images, so add `--revision=2` to read that revision’s Pod template before you return to it.

            `kubectl rollout undo` returns to the previous revision, unless you choose another with `--to-revision`. To fill the `CHANGE-CAUSE` column, set the annotation `kubernetes.io/change-cause` on the Deployment with each update.
          zh-CN: |-
            编号 1 对应 1.28，2 对应 1.29，3 对应写错的 1.92。列表不显示镜像，所以回滚前可以加上 `--revision=2`，查看该版本的 Pod 模板。

            `kubectl rollout undo` 默认回滚到上一个版本，也可以用 `--to-revision` 指定编号。`CHANGE-CAUSE` 一列来自 Deployment 的 `kubernetes.io/change-cause` 注解，需要你在每次更新时设置。
        look: [nodes]
        subject: [replicaset/1.28, replicaset/1.29, replicaset/1.92]
        proof: { kind: output }
        on: { type: output, stdout: /REVISION/ }
        after: stuck
  - id: undo
    title: { en: Roll back, zh-CN: 回滚 }
    intro:
      en: Roll back to the previous revision.
      zh-CN: 回滚到上一个版本。
    do:
      - kubectl: rollout undo deployment/web
    milestones:
      - id: undone
        handsOn:
          ask:
            en: Roll back the last update of `web`.
            zh-CN: 把 `web` 回滚到上一个版本。
          form: copy
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/web, images: 'nginx:1.29' }
        short: { en: undo, zh-CN: 回滚 }
        title: { en: kubectl starts the rollback, zh-CN: kubectl 发起回滚 }
        text:
          en: kubectl restores the previous Pod template.
          zh-CN: kubectl 恢复之前的 Pod 模板。
        on: { type: request, from: kubectl, method: PATCH, resource: deployments }
        after: revisions
      - id: reused
        joins: true
        short: { en: rollback, zh-CN: 恢复模板 }
        title: { en: A rollback restores the previous Pod template, zh-CN: 回滚就是恢复之前的 Pod 模板 }
        text:
          en: |-
            kubectl copies the Pod template from the 1.29 [[ReplicaSet]] back into the [[Deployment]]. This is called a **rollback**, and Kubernetes handles it like any other update.
          zh-CN: |-
            kubectl 从 1.29 版的 [[ReplicaSet]] 里读出 Pod 模板，写回 [[Deployment]]。这叫**回滚**，处理过程和普通更新一样。
        look: [nodes]
        subject: [workload/web]
        hops:
          - { type: request, from: kubectl, method: GET, resource: replicasets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
        proof: { kind: object, key: deployments/default/web, fields: ['spec.template.spec.containers[nginx].image', spec.replicas] }
        on: { type: storage, op: put, resource: deployments, object: default/web }
        from: undone
      - id: new-empty
        short: { en: scaled to 0, zh-CN: 缩容到 0 }
        title: { en: Version 1.92 is scaled to zero, zh-CN: 1.92 版缩容到 0 }
        text:
          en: The ReplicaSet for version 1.92 is scaled to zero.
          zh-CN: 1.92 版的 ReplicaSet 缩容到 0。
        on: { type: storage, op: put, resource: replicasets, object: $third-set.object, desired: '0' }
        from: undone
      - id: back
        joins: true
        short: { en: rolled back, zh-CN: 已回滚 }
        title: { en: Only the broken Pod is deleted, zh-CN: 只需删除故障 Pod }
        text:
          en: |-
            Three Pods are already running version 1.29, so no new ones are needed. Your visitors never noticed a thing.
          zh-CN: |-
            1.29 版的 3 个 Pod 本来就在，不用再启动新的。整个过程中，访客没有受到任何影响。
        look: [nodes]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        proof: { kind: none }
        on:
          type: storage
          op: put
          resource: deployments
          object: default/web
          replicas: '3'
          updatedReplicas: '3'
          availableReplicas: '3'
        after: new-empty
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 3 }
      - pods: { prefix: web-, count: 3 }
recap:
  - lead: { en: 1 line, zh-CN: 1 行 }
    text:
      en: You changed one line. The controllers did the rest, with a ReplicaSet for each version.
      zh-CN: 你只改了一行。剩下的由控制器完成，每个版本用一个 ReplicaSet。
  - lead: { en: 3 Pods, zh-CN: 3 个 Pod }
    text:
      en: At least three Pods were ready at all times, because each old Pod kept running until its replacement was ready.
      zh-CN: 就绪的 Pod 始终不少于 3 个，因为新 Pod 就绪后，旧 Pod 才终止。
  - lead: { en: 0 failed, zh-CN: 0 次失败 }
    text:
      en: Every request succeeded, even while the rollout was stalled.
      zh-CN: 即使发布卡住，所有请求也都成功了。
experiment:
  question: { en: Can you update fast without dropping requests?, zh-CN: 更新能不能既快，又不丢请求？ }
  description:
    en: The shop has four Pods, and needs three to keep up with its traffic. A new Pod takes 8 seconds to start.
    zh-CN: 小店有 4 个 Pod，至少要 3 个才扛得住流量。新 Pod 启动要 8 秒。
  lesson:
    en: With four replicas, both parameters default to 1. If there’s a readiness probe, three Pods keep serving while two new ones start.
    zh-CN: 有 4 个副本时，`maxSurge` 和 `maxUnavailable` 默认都相当于 1。只要配置了就绪探针，2 个新 Pod 启动期间就仍有 3 个 Pod 提供服务。
  reached: { en: 'Every request succeeded, and the update took {took} seconds.', zh-CN: '所有请求都成功了，更新用了 {took} 秒。' }
  parameters:
    - { file: web.yaml, field: spec.strategy.rollingUpdate.maxSurge, values: [1, 2, 3], help: { en: How many extra Pods are allowed, zh-CN: '最多可以多出几个 Pod' } }
    - { file: web.yaml, field: spec.strategy.rollingUpdate.maxUnavailable, values: [0, 1, 2, 3], help: { en: How many Pods may be unavailable, zh-CN: 最多允许几个 Pod 不可用 } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].readinessProbe', values: [off, on], help: { en: No traffic until the probe succeeds, zh-CN: 探测通过后才接收流量 } }
  yaml: |
    replicas: 4
    strategy:
      rollingUpdate:
        maxSurge:
        maxUnavailable:
    …
    lifecycle:
      preStop: { sleep: { seconds: 3 } }
    readinessProbe:
      httpGet: { path: /, port: 80 }
      periodSeconds: 1
  seed: 8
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
            replicas: 4
            selector: { matchLabels: { app: web } }
            strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
            template:
              metadata:
                labels: { app: web }
                annotations: { vitrine.sim/start-seconds: '8' }
              spec:
                containers:
                  - name: web
                    image: registry.k8s.io/hpa-example:1
                    resources: { requests: { cpu: 200m }, limits: { cpu: 250m } }
                    readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
                    lifecycle: { preStop: { sleep: { seconds: 3 } } }
    - kubectl: create service loadbalancer web --tcp=80:80
    - until: [{ pods: { prefix: web-, phase: Running, ready: true, count: 4 } }]
    - wait: 12s
  do:
    - requests: { service: default/web, perSecond: 6 }
    - wait: 5s
    - { mark: { en: kubectl set image, zh-CN: kubectl set image }, as: update }
    - kubectl: set image deployment/web web=registry.k8s.io/hpa-example:2
    - wait: 55s
  milestones:
    - { id: begun, after: update, on: { type: storage, resource: deployments, updatedReplicas: ['0', '1', '2', '3'] } }
    - { id: done, after: begun, on: { type: storage, resource: deployments, replicas: '4', updatedReplicas: '4', availableReplicas: '4' } }
  lanes: [{ pods: web-, by: version }]
  rows: 8
  measures:
    lost: { count: lost, atMost: 0, unit: { en: failed requests, zh-CN: 个请求失败 } }
    took:
      from: update
      to: done
      atMost: 30
      unit: { en: s to finish, zh-CN: 秒完成 }
      missed: { en: 'New Pods start only {starting} at a time, so the update takes {took} seconds.', zh-CN: '新 Pod 一次只启动 {starting} 个，所以更新要 {took} 秒。' }
    pods:
      peak: [recorded, starting, ready, unready]
      atMost: 5
      unit: { en: non-terminating Pods, zh-CN: 个 Pod（不含终止中） }
      missed: { en: 'It’s quick, but the nodes need capacity for {pods} Pods, plus those that are terminating.', zh-CN: '快是快，但集群要同时容纳 {pods} 个 Pod，还不算正在终止的。' }
    starting: { peak: [starting] }
  tour:
    - set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: off }
      say: { en: 'Requests fail even though maxUnavailable is 0. Why?', zh-CN: maxUnavailable 明明是 0，却还是有请求失败。为什么？ }
    - set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: on }
      say: { en: 'With a probe, an old Pod stays until the new one can serve requests. That’s safe, but slow.', zh-CN: 有了探针，旧 Pod 要等新 Pod 能处理请求后才终止。稳是稳，就是慢。 }
    - set: { maxSurge: 1, maxUnavailable: 2, readinessProbe: on }
      say: { en: 'With two Pods unavailable, the update is quick, but the other two can’t keep up.', zh-CN: 允许 2 个 Pod 不可用，更新是快了，可剩下的 2 个扛不住流量。 }
    - set: { maxSurge: 1, maxUnavailable: 1, readinessProbe: on }
challenges:
  - id: first-version
    title:
      en: Roll back to version 1.28 without downtime
      zh-CN: 不停机回滚到 1.28 版
    hint:
      en: |-
        `kubectl rollout history deployment/web` lists the revisions. The previous one is now the broken 1.92. Which revision ran 1.28?

        `kubectl rollout undo deployment/web --to-revision=1` rolls back to the first revision.
      zh-CN: |-
        `kubectl rollout history deployment/web` 列出历史版本。现在的上一个版本是写错的 1.92，哪个才是 1.28？

        `kubectl rollout undo deployment/web --to-revision=1` 回滚到第一个版本。
    solved:
      en: |-
        Returning to an earlier version is an ordinary rolling update. Pods running 1.29 kept serving until Pods running 1.28 were ready, so the Service always had ready endpoints.
      zh-CN: |-
        回到旧版本也是一次普通的滚动更新。1.28 版的 Pod 就绪之前，1.29 版的 Pod 继续处理请求，所以 Service 始终有就绪的端点。
    from: back
    compare:
      en: |-
        Return the Deployment `web` to `nginx:1.28`, with three ready replicas and no failed requests. `kubectl rollout history` lists a Deployment’s revisions.
      zh-CN: |-
        让 Deployment `web` 回到 `nginx:1.28`，3 个副本全部就绪，其间不能有请求失败。`kubectl rollout history` 可以列出历史版本。
    goal:
      - says: { en: Version 1.28 has started, zh-CN: 1.28 版启动了 }
        when:
          - event: { type: runtime, step: container-started, image: '/1\.28/' }
      - says: { en: 'After that, three Pods are ready, and no others are left', zh-CN: 之后只剩三个 Pod，且全部就绪 }
        follows: true
        when:
          - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 3 }
          - pods: { prefix: web-, count: 3 }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
    keep:
      - answered: default/web
  - id: two-at-a-time
    title:
      en: Start a rollout with two new Pods instead of one
      zh-CN: 让更新一开始就创建两个新 Pod
    hint:
      en: |-
        Run `kubectl describe deployment web`, and read the `RollingUpdateStrategy` line. Which setting allows extra Pods, and how many does it allow for three replicas?

        `maxSurge` limits the number of extra Pods. Set it to 2 with `kubectl edit deployment web`. Then start a rollout: `kubectl set image deployment/web nginx=nginx:1.30`.
      zh-CN: |-
        执行 `kubectl describe deployment web`，查看 `RollingUpdateStrategy` 一行。哪项设置允许多出 Pod？3 个副本时能多出几个？

        `maxSurge` 规定最多可以多出几个 Pod。用 `kubectl edit deployment web` 把它改成 2，再开始一次更新：`kubectl set image deployment/web nginx=nginx:1.30`。
    solved:
      en: |-
        In a rolling update, the new ReplicaSet starts with as many extra Pods as `maxSurge` allows. A larger surge speeds up the rollout, but needs more spare capacity on the nodes.
      zh-CN: |-
        滚动更新时，新 ReplicaSet 的初始副本数取决于 `maxSurge` 允许多出几个 Pod。多出的 Pod 越多，发布越快，但节点也需要更多空闲资源。
    from: back
    compare:
      en: |-
        Update the Deployment `web` to an image that it hasn’t used yet, such as `nginx:1.30`. The new ReplicaSet must have exactly two replicas from the moment it’s created. The container is named `nginx`.
      zh-CN: |-
        把 Deployment `web` 更新到没用过的镜像，比如 `nginx:1.30`，容器名是 `nginx`。新 ReplicaSet 创建时，副本数必须正好是 2。
    goal:
      - event: { type: storage, op: put, resource: replicasets, fresh: 'true', desired: '2' }
tests:
  tries:
    - that: without a probe, requests fail although maxUnavailable is 0
      set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: off }
      measures: { lost: [20, 80] }
      says: still starting
    - that: the default is quick and safe
      set: { maxSurge: 1, maxUnavailable: 1, readinessProbe: on }
      goal: true
    - that: one at a time is safe and slow
      set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: on }
      measures: { lost: [0, 0], took: [40, 55] }
      says: only 1 at a time
  solutions:
    first-version:
      - kubectl: rollout undo deployment/web --to-revision=1
    two-at-a-time:
      - kubectl: patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}'
      - kubectl: set image deployment/web nginx=nginx:1.30
  attempts:
    - challenge: first-version
      if: a power cut loses a client
      outcome: broken
      do:
        - fault: { fault: host-down, target: node-2 }
        - wait: 4s
    - handsOn: asked
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy web
        - edit: { from: 'image: nginx:1.28', to: 'image: nginx:1.29' }
    - handsOn: asked
      if: it only gives the version
      outcome: open
      do:
        - kubectl: set image deployment/web nginx=1.29
    - handsOn: kept
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get rs -o wide
    - handsOn: kept
      if: it lists the Deployments
      outcome: open
      do:
        - kubectl: get deployments
    - handsOn: revisions
      if: it uses short names
      outcome: reached
      do:
        - kubectl: rollout history deploy web
    - handsOn: revisions
      if: it lists the ReplicaSets
      outcome: open
      do:
        - kubectl: get replicasets
    - handsOn: undone
      if: it sets the image again
      outcome: reached
      do:
        - kubectl: set image deploy/web nginx=nginx:1.29
    - handsOn: undone
      if: it goes back too far
      outcome: open
      do:
        - kubectl: rollout undo deployment/web --to-revision=1
