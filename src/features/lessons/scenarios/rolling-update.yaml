# A Deployment changes its image under load: two ReplicaSets, one growing, one shrinking. Then an image that doesn't exist, and the way back.
name: rolling-update
title: { en: How do you update without downtime?, zh-CN: 怎样更新，小店不用关门？ }
about:
  en: >-
    The shop `web` runs in three copies of version 1.28. You want 1.29. Stop all three and start three new ones? Then it's closed for a
    while. Watch how Kubernetes does it instead.
  zh-CN: >-
    小店 `web` 有三个副本，都是 1.28 版。你想换成 1.29 版，要是先全部停掉再启动，小店就得关一会儿门。看看 Kubernetes 怎么换。
moment: handover
seed: 8
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [replicasets, nodes]
prepare:
  # Each Pod has a readiness probe, and waits before it stops, until no rule leads to it.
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
    title: { en: Three copies, zh-CN: 三个副本 }
    intro:
      en: First a look back. This is how the three Pods came to run.
      zh-CN: 先回头看看，这三个 Pod 是怎么来的。
    milestones:
      - id: first-set
        short: { en: ReplicaSet, zh-CN: ReplicaSet }
        title: { en: The first ReplicaSet, zh-CN: 第一个 ReplicaSet }
        text:
          en: The controller makes a ReplicaSet for the Deployment.
          zh-CN: 控制器为 Deployment 创建了一个 ReplicaSet。
        on: { type: storage, op: put, resource: replicasets, fresh: 'true', object: '/^default\/web-/' }
      - id: three-ready
        joins: true
        short: { en: 3 of 3, zh-CN: 3 / 3 }
        title: { en: A ReplicaSet keeps three Pods running, zh-CN: ReplicaSet 一直保持三个 Pod }
        text:
          en: |-
            You created a **Deployment**: this version, three copies. It makes no Pods itself. Each version gets a **ReplicaSet** that keeps the number right. So far there's one version and one ReplicaSet.

            The ReplicaSet's name ends with a hash of the Pod template. Its Pods carry the same hash, so two versions never get mixed up.
          zh-CN: |-
            你创建的是 **Deployment**，写明了版本和副本数。Pod 不由它直接创建，每个版本各有一个 **ReplicaSet** 负责数量。现在只有一个版本，也就只有一个 ReplicaSet。

            ReplicaSet 的名字末尾是 Pod 模板的哈希，它的 Pod 也带着同样的哈希，所以两个版本不会弄混。
        look: [nodes]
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
      en: Ask for version 1.29.
      zh-CN: 换成 1.29 版。
    do:
      - kubectl: set image deployment/web nginx=nginx:1.29
    milestones:
      - id: asked
        turn:
          ask:
            en: Give the Deployment `web` the image `nginx:1.29`.
            zh-CN: 把 Deployment `web` 的镜像换成 `nginx:1.29`。
          form: blank
          gap: nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/web, images: 'nginx:1.29' }
        short: { en: asked, zh-CN: 提交 }
        title: { en: kubectl sends the new image, zh-CN: kubectl 提交新镜像 }
        text:
          en: kubectl sends the new image.
          zh-CN: kubectl 提交新镜像。
        on: { type: request, from: kubectl, method: PATCH, resource: deployments }
        after: three-ready
      - id: changed
        joins: true
        short: { en: 1 line, zh-CN: 改一行 }
        title: { en: You change one line, zh-CN: 你只改了一行 }
        text:
          en: |-
            The record says 1.29 now, and that's all you have to do. The three Pods still run 1.28. Who replaces them?
          zh-CN: |-
            记录里的镜像已经是 1.29，你要做的就这么多。三个 Pod 还在运行 1.28 版。谁来换掉它们？
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: etcd-request, op: txn, key: /deployments.default.web/ }
        proof: { kind: object, key: deployments/default/web, fields: ['spec.template.spec.containers[nginx].image', spec.replicas] }
        on: { type: storage, op: put, resource: deployments, object: default/web }
        from: asked
      - id: second-set
        short: { en: 2nd set, zh-CN: 第二个 }
        title: { en: Version 1.29 gets its own ReplicaSet, zh-CN: 1.29 版有了自己的 ReplicaSet }
        text:
          en: |-
            A controller **reconciles**: no ReplicaSet fits version 1.29, so it makes one. The old one still wants three Pods, and the new one starts with one. Here **maxSurge** allows one Pod too many, and **maxUnavailable** none too few.

            Both are 25% by default. `maxSurge` is rounded *up*, so 25% of 3 is 1. `maxUnavailable` is rounded *down*, to 0.
          zh-CN: |-
            控制器**调谐**时发现 1.29 版还没有 ReplicaSet，就新建一个。旧的仍要 3 个 Pod，新的先要 1 个，因为这里最多只能多出 1 个（**maxSurge**），而且一个也不能少（**maxUnavailable**）。

            两者默认都是 25%。`maxSurge` 向上取整，3 的 25% 算作 1；`maxUnavailable` 向下取整，算作 0。
        look: [nodes]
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
          en: The new Pod is ready, and the nodes don't know it yet.
          zh-CN: 新 Pod 已就绪，各节点还不知道。
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', ready: 'True' }
        from: surge
      - id: fourth-runs
        joins: true
        short: { en: 4 run, zh-CN: 4 个 }
        title: { en: First one more, zh-CN: 先多一个 }
        text:
          en: |-
            The new Pod took a few seconds to get **ready**, that is, able to take visitors. No old Pod stops before that. Once the nodes know, visitors get either version, so both have to work side by side.

            With four copies or more, one old Pod may stop right away: by default, a quarter may be missing.
          zh-CN: |-
            新 Pod 过了几秒才**就绪**（能接待访客）。在这之前，旧 Pod 一个也不停。新 Pod 开始接待以后，访客可能看到新版，也可能看到旧版，两个版本要能同时使用。

            副本有 4 个以上时，可以马上停掉一个旧的：默认允许少四分之一。
        look: [nodes]
        hops:
          - { type: runtime, step: container-started }
          - { type: watch, resource: endpointslices, toKind: kube-proxy }
        on: { type: watch, resource: endpointslices, toKind: kube-proxy, event: MODIFIED }
        from: fourth-ready
      - id: handover
        short: { en: handover, zh-CN: 交接 }
        title: { en: Then one less, zh-CN: 再少一个 }
        text:
          en: |-
            Four were ready, one too many. So the old ReplicaSet wants only 2 of its 3, and one goes. It keeps serving for 3 seconds (**preStop**), enough for every node to learn of it. That's why no visitor is lost.

            `preStop` is a line in this Deployment, not a default. Without it, a few visitors may be lost. A Pod that has to go gets 30 seconds in all to finish its work.
          zh-CN: |-
            就绪的有 4 个了，旧 ReplicaSet 就从 3 个减到 2 个。要停的 Pod 先等 3 秒（**preStop**），直到各节点不再往它这里转发。这期间它照常响应，所以一个访客也不会丢。

            `preStop` 是这个 Deployment 里专门写的，默认没有。不写，就可能丢掉几个访客。要停的 Pod 一共有 30 秒把手上的事做完。
        look: [nodes]
        hops:
          - { type: reconcile, step: start, controller: replicaset-controller, did: delete-pods, have: '3', want: '2' }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', deleting: 'true' }
        from: surge
      - id: old-empty
        short: { en: old 0, zh-CN: 旧的归零 }
        title: { en: The old ReplicaSet wants no Pods, zh-CN: 旧的 ReplicaSet 归零 }
        text:
          en: The old ReplicaSet wants no Pods any more.
          zh-CN: 旧的 ReplicaSet 不再要 Pod。
        on: { type: storage, op: put, resource: replicasets, object: $first-set.object, wanted: '0' }
        from: changed
      - id: rolled-out
        joins: true
        short: { en: done, zh-CN: 完成 }
        title: { en: 'One more, one less, until all are new', zh-CN: 多一个，少一个，直到全是新的 }
        text:
          en: |-
            The shop never had fewer than three Pods ready, so it never closed. This is called a **rolling update**.
          zh-CN: |-
            从头到尾，就绪的 Pod 一直不少于 3 个，小店也就没关过门。这叫**滚动更新**。
        look: [nodes]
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
        ask:
          en: How many Pods serve your visitors at the worst moment?
          zh-CN: 更新途中，最少有几个 Pod 在接待访客？
        options:
          - id: two
            text: { en: Two, zh-CN: 两个 }
            right: false
            because:
              en: It would be two if an old Pod went first. Here a new one comes first.
              zh-CN: 先停旧的才会只剩两个。这里先来的是新的。
          - id: none
            text: { en: None, zh-CN: 一个都没有 }
            right: false
            because:
              en: You can have that, with the strategy `Recreate`. It isn't the default.
              zh-CN: 确实有这种更新方式，叫 `Recreate`，但它不是默认的。
          - id: three
            text: { en: Three, zh-CN: 三个 }
            right: true
            because:
              en: A new Pod is added first. Only when it can serve does an old one go.
              zh-CN: 先添一个新的，等它能接待访客，才停一个旧的。
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 3 }
      - pods: { prefix: web-, count: 3 }
  - id: keep
    title: { en: What's left, zh-CN: 留下了什么 }
    intro:
      en: Which ReplicaSets are there now?
      zh-CN: 现在有哪些 ReplicaSet？
    do:
      - kubectl: get replicasets
    milestones:
      - id: kept
        turn:
          ask:
            en: List the ReplicaSets.
            zh-CN: 列出 ReplicaSet。
          form: goal
          goal:
            - output: { stdout: 'web-.* 0         0 ' }
        short: { en: kept, zh-CN: 保留 }
        title: { en: 'The old ReplicaSet stays, without Pods', zh-CN: 旧的 ReplicaSet 空了，但还留着 }
        text:
          en: |-
            Why keep it if it wants 0 Pods? Because it still knows what version 1.28 looked like. It's an earlier **revision**, and your way back.

            Ten old ones are kept, unless `revisionHistoryLimit` says otherwise.
          zh-CN: |-
            副本数已经是 0，为什么还留着？因为 1.28 版的配置都在里面，这是一个**历史版本**（revision）。想退回去，就靠它。

            默认保留十个旧的，由 `revisionHistoryLimit` 决定。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: /web-/ }
        after: rolled-out
    questions:
      - id: what-if-it-is-broken
        after: kept
        ask:
          en: Next time, someone types 1.92. There's no such image. What do your visitors get?
          zh-CN: 下次更新，有人错打成 1.92，没有这个镜像。访客还打得开小店吗？
        options:
          - id: back
            text: { en: 'A short break, then their page', zh-CN: 断一会儿，再恢复 }
            right: false
            because:
              en: There was no break, because no working Pod was stopped.
              zh-CN: 没有断过，因为正常的 Pod 一个也没停。
          - id: stops
            text: { en: 'Their page, without a break', zh-CN: 一直打得开 }
            right: true
            because:
              en: The new Pod never got ready, so no working Pod was stopped for it.
              zh-CN: 新 Pod 一直没就绪，正常的 Pod 就一个也没停。
          - id: down
            text: { en: 'An error, until you fix it', zh-CN: 报错，等你来改 }
            right: false
            because:
              en: The three working Pods are still there. Only the fourth one fails.
              zh-CN: 三个正常的 Pod 都还在，出错的只有第四个。
  - id: broken
    title: { en: A typo, zh-CN: 打错了 }
    intro:
      en: Update to an image that doesn't exist.
      zh-CN: 换成一个不存在的镜像。
    do:
      - kubectl: set image deployment/web nginx=nginx:1.92
      - until:
          - event: { type: runtime, step: pull-failed }
      - wait: 6s
    milestones:
      - id: third-set
        short: { en: 3rd set, zh-CN: 第三个 }
        title: { en: A third ReplicaSet, zh-CN: 第三个 ReplicaSet }
        text:
          en: Version 1.92 gets a ReplicaSet, too.
          zh-CN: 1.92 版也有了自己的 ReplicaSet。
        on: { type: storage, op: put, resource: replicasets, fresh: 'true', object: '/^default\/web-/' }
        after: kept
      - id: stuck
        joins: true
        short: { en: stuck, zh-CN: 卡住 }
        title: { en: The update stops at the first new Pod, zh-CN: 更新停在第一个新 Pod }
        text:
          en: |-
            All three old Pods stay until a new one is ready, so this typo does no harm. But Kubernetes only knows what your check, the **readiness probe**, tells it. A version that passes it and then shows nonsense would replace them all.

            Here the probe asks for the page `/`. Any answer that isn't an error will do. A later lesson is all about probes.
          zh-CN: |-
            新 Pod 没就绪，三个旧 Pod 就都留着，所以启动不了的版本反倒不危险。就绪与否，只看你配置的检查，叫**就绪探针**。要是检查通过、内容却是错的，旧 Pod 照样会全部换掉。

            这里的探针（`readinessProbe`）请求的是网页 `/`，只要不报错就算通过。后面有一课专门讲探针。
        look: [nodes]
        hops:
          - { type: runtime, step: pull-started }
          - { type: runtime, step: pull-failed }
        proof: { kind: none }
        on: { type: storage, op: put, resource: pods, object: '/^default\/web-/', waiting: ErrImagePull }
        from: third-set
  - id: undo
    title: { en: Back again, zh-CN: 回滚 }
    intro:
      en: Go back to the version before.
      zh-CN: 退回上一个版本。
    do:
      - kubectl: rollout undo deployment/web
    milestones:
      - id: undone
        turn:
          ask:
            en: Take the last update of `web` back.
            zh-CN: 撤销 `web` 的上一次更新。
          form: copy
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/web, images: 'nginx:1.29' }
        short: { en: undo, zh-CN: 回滚 }
        title: { en: kubectl sends the old image, zh-CN: kubectl 提交旧镜像 }
        text:
          en: kubectl sends the old image.
          zh-CN: kubectl 提交旧镜像。
        on: { type: request, from: kubectl, method: PATCH, resource: deployments }
        after: stuck
      - id: reused
        joins: true
        short: { en: old line, zh-CN: 旧的一行 }
        title: { en: Going back is one more change, zh-CN: 回滚也只是又改一次 }
        text:
          en: |-
            kubectl reads version 1.29 from its ReplicaSet and writes it back into the Deployment. This is called a **rollback**, and to Kubernetes it's an update like any other.
          zh-CN: |-
            kubectl 从 1.29 版的 ReplicaSet 里读出镜像，写回 Deployment。这叫**回滚**，对 Kubernetes 来说和普通更新没有两样。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: GET, resource: replicasets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
        proof: { kind: object, key: deployments/default/web, fields: ['spec.template.spec.containers[nginx].image', spec.replicas] }
        on: { type: storage, op: put, resource: deployments, object: default/web }
        from: undone
      - id: new-empty
        short: { en: 3rd 0, zh-CN: 第三个归零 }
        title: { en: Version 1.92 wants no Pods, zh-CN: 1.92 版归零 }
        text:
          en: The ReplicaSet of version 1.92 wants no Pods any more.
          zh-CN: 1.92 版的 ReplicaSet 不再要 Pod。
        on: { type: storage, op: put, resource: replicasets, object: $third-set.object, wanted: '0' }
        from: undone
      - id: back
        joins: true
        short: { en: back, zh-CN: 退回 }
        title: { en: Only the broken Pod goes, zh-CN: 只删掉了坏的那个 Pod }
        text:
          en: |-
            Three Pods of version 1.29 are there already, so nothing has to start. And your visitors? They never knew.
          zh-CN: |-
            1.29 版的 3 个 Pod 本来就在，不用再启动新的。整个过程，访客一点也不受影响。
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
      en: At least three were ready at any moment. An old one went only when a new one was ready.
      zh-CN: 任何时候，就绪的都不少于 3 个。新的就绪了，旧的才停。
  - lead: { en: 0 lost, zh-CN: 0 个丢失 }
    text:
      en: Every visitor got a page, even while the update was stuck.
      zh-CN: 更新卡住的时候，每个访客也都能打开页面。
experiment:
  question: { en: Can you update fast and lose no visitor?, zh-CN: 更新能不能又快，又不丢访客？ }
  story:
    en: The shop has four Pods, and it takes three to keep up with the visitors. A new Pod needs 8 seconds to start.
    zh-CN: 小店有 4 个 Pod，至少要 3 个才接待得过来。新 Pod 启动要 8 秒。
  lesson:
    en: 'One Pod extra, one missing: two start at once while three keep serving. With four replicas, that’s the default. It only works with a probe.'
    zh-CN: 多 1 个，少 1 个：两个同时启动，三个继续接待。副本数是 4 时，这正是默认值。前提是有就绪探针。
  reached: { en: 'Every visitor got a page, and the update took {took} seconds.', zh-CN: '每位访客都打开了页面，更新用了 {took} 秒。' }
  knobs:
    - { file: web.yaml, field: spec.strategy.rollingUpdate.maxSurge, values: [1, 2, 3], help: { en: 'How many extra Pods there may be', zh-CN: '最多可以多出几个 Pod' } }
    - { file: web.yaml, field: spec.strategy.rollingUpdate.maxUnavailable, values: [0, 1, 2, 3], help: { en: 'How many of the four may be missing', zh-CN: '4 个里最多可以少几个' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].readinessProbe', values: [off, on], help: { en: 'No visitors until the Pod answers', zh-CN: '探测通过了，才把访客转过来' } }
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
  topology: { etcd: 1, nodes: 3, balancer: [node-2] }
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
    lost: { count: lost, atMost: 0, unit: { en: visitors lost, zh-CN: 位访客流失 } }
    took:
      from: update
      to: done
      atMost: 30
      unit: { en: s to finish, zh-CN: 秒完成 }
      missed: { en: 'New Pods start only {starting} at a time, so the update takes {took} seconds.', zh-CN: '新 Pod 一次只启动 {starting} 个，所以更新要 {took} 秒。' }
    pods:
      peak: [recorded, starting, ready, unready]
      atMost: 5
      unit: { en: Pods (plus leaving), zh-CN: 个 Pod（不含退出中） }
      missed: { en: 'It’s quick, but the nodes need room for {pods} Pods, plus those that are leaving.', zh-CN: '快是快，可节点要同时放下 {pods} 个 Pod，还不算正在退出的。' }
    starting: { peak: [starting] }
  tour:
    - set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: off }
      say: { en: 'No Pod may be missing, and yet visitors are lost. Why?', zh-CN: 一个 Pod 也不许少，却还是丢了访客。为什么？ }
    - set: { maxSurge: 1, maxUnavailable: 0, readinessProbe: on }
      say: { en: 'With a probe, an old Pod stays until the new one really serves. That’s safe, and slow.', zh-CN: 有了探针，新 Pod 真能接待了，旧的才停。稳是稳，就是慢。 }
    - set: { maxSurge: 1, maxUnavailable: 2, readinessProbe: on }
      say: { en: 'Two may be missing. That’s quick, but two Pods can’t keep up.', zh-CN: 允许少 2 个就快了，可剩下的 2 个接待不过来。 }
    - set: { maxSurge: 1, maxUnavailable: 1, readinessProbe: on }
challenges:
  - id: first-version
    title:
      en: Go back to version 1.28, with the shop open all the time
      zh-CN: 退回 1.28 版，小店不关门
    hint:
      en: '`kubectl rollout history deployment/web` lists the versions. `kubectl rollout undo deployment/web --to-revision=1` goes back to the first.'
      zh-CN: '`kubectl rollout history deployment/web` 列出各个版本。`kubectl rollout undo deployment/web --to-revision=1` 退回第一个。'
    from: back
    compare:
      en: In the lesson, you went back by one version.
      zh-CN: 这一课只退回了一个版本。
    goal:
      - says: { en: Version 1.28 has started, zh-CN: 1.28 版启动了 }
        when:
          - event: { type: runtime, step: container-started, image: '/1\.28/' }
      - says: { en: 'After that, three Pods are ready, and no others are left', zh-CN: 之后三个 Pod 就绪，没有多余的 }
        follows: true
        when:
          - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 3 }
          - pods: { prefix: web-, count: 3 }
    broken: { en: A visitor waited in vain, zh-CN: 有访客白等了 }
    keep:
      - answered: default/web
  - id: two-at-a-time
    title:
      en: Make an update that starts with two new Pods, not one
      zh-CN: 让更新一开始就多建两个新 Pod
    hint:
      en: '`maxSurge` says how many Pods may be there on top. Set it to 2 with `kubectl edit deployment web`. Then begin an update: `kubectl set image deployment/web nginx=nginx:1.30`.'
      zh-CN: '`maxSurge` 规定最多可以多出几个 Pod。用 `kubectl edit deployment web` 把它改成 2，再开始一次更新：`kubectl set image deployment/web nginx=nginx:1.30`。'
    from: back
    compare:
      en: In the lesson, it started with one.
      zh-CN: 这一课一开始只多建了一个。
    goal:
      - event: { type: storage, op: put, resource: replicasets, fresh: 'true', wanted: '2' }
tests:
  tries:
    - that: without a probe, visitors are lost although no Pod may be missing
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
    - turn: asked
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy web
        - edit: { from: 'image: nginx:1.28', to: 'image: nginx:1.29' }
    - turn: asked
      if: it only gives the version
      outcome: open
      do:
        - kubectl: set image deployment/web nginx=1.29
    - turn: kept
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get rs -o wide
    - turn: kept
      if: it lists the Deployments
      outcome: open
      do:
        - kubectl: get deployments
    - turn: undone
      if: it sets the image again
      outcome: reached
      do:
        - kubectl: set image deploy/web nginx=nginx:1.29
    - turn: undone
      if: it goes back too far
      outcome: open
      do:
        - kubectl: rollout undo deployment/web --to-revision=1
