# Drains two nodes without a PDB, with a PDB that blocks the drain, and with a correct PDB, then spreads the Pods.
# The cart deliberately keeps the Recreate strategy, so that the report flags it.
formatVersion: 1
name: drain
title: { en: 'Node drains and PDBs: will your app stay up?', zh-CN: 节点排空与 PDB：应用扛得住吗？ }
about:
  en: >-
    Both nodes need a reboot, one after the other. The shop is healthy and has two replicas, both on [[node-1]]. All you have to do is clear the Pods off each node first. What could go wrong?
  zh-CN: >-
    两个节点需要依次重启。小店运行正常，两个副本都在 [[node-1]] 上。重启前先把 Pod 撤走不就行了，还能出什么事？
moment: held
endsInReport: true
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
look: [application, nodes]
reserve:
  podsPerNode: { node-1: 2, node-2: 2 }
prepare:
  - kubectl: cordon node-2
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
              annotations: { vitrine.sim/start-seconds: '10' }
            spec:
              containers:
                - name: nginx
                  image: nginx:1.29
                  readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 2 }
                  lifecycle: { preStop: { sleep: { seconds: 3 } } }
  - kubectl: create service loadbalancer web --tcp=80:80
  - until:
      - pods: { prefix: web-, phase: Running, ready: true, count: 2 }
  - kubectl: uncordon node-2
  - wait: 2s
  - requests: { service: default/web }
  - wait: 6s
chapters:
  - id: cordon
    title: { en: Cordon the node, zh-CN: 禁止调度 }
    intro:
      en: Mark node-1 as unschedulable.
      zh-CN: 让 node-1 不再接收新 Pod。
    do:
      - kubectl: cordon node-1
    milestones:
      - id: cordoned
        handsOn:
          ask:
            en: Cordon node-1 to keep new Pods off it.
            zh-CN: 让 node-1 不再接收新 Pod（cordon）。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: nodes, object: node-1, taints: '/unschedulable/' }
        short: { en: cordon, zh-CN: 禁止调度 }
        title: { en: A cordoned node keeps its existing Pods, zh-CN: 禁止调度不影响已有的 Pod }
        text:
          en: |-
            A [[**cordon**]] marks a node as unschedulable, without affecting the Pods already running there. If you removed a Pod without cordoning first, its replacement could be scheduled to the same node.

            `kubectl get nodes` shows the node as `SchedulingDisabled`. A drain cordons the node automatically, so you rarely need to do it yourself.
          zh-CN: |-
            节点设为[[**禁止调度**]]（cordon）后，调度器不再往这里调度新 Pod，已有的 Pod 照常运行。如果跳过这一步直接删除 Pod，新建的 Pod 可能又被调度回来。

            `kubectl get nodes` 会显示 `SchedulingDisabled`。`kubectl drain` 会自动先执行 cordon，所以平时很少需要单独执行这一步。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: object, key: nodes/node-1, fields: [spec.unschedulable] }
        subject: [node/node-1]
        on: { type: storage, op: put, resource: nodes, object: node-1, taints: /unschedulable/ }
    questions:
      - id: what-comes-first
        after: cordoned
        review: { subject: [node/node-1] }
        premise:
          en: Both replicas run on node-1. They have no disruption budget.
          zh-CN: 两个副本都在 node-1 上。没有中断预算之类的保护措施。
        ask:
          en: You drain node-1 to remove its Pods. What happens first?
          zh-CN: 排空 node-1 时，最先发生什么？
        options:
          - id: new-first
            text: { en: A new Pod starts on node-2, zh-CN: node-2 先启动新 Pod }
            right: false
            because:
              en: A rolling update starts a new Pod first by default, but a drain only removes Pods.
              zh-CN: 先创建新 Pod 是滚动更新的默认做法，排空只负责驱逐 Pod。
          - id: one
            text: { en: One Pod is terminated, zh-CN: 先终止一个 Pod }
            right: false
            because:
              en: kubectl evicts Pods in parallel, even if they belong to the same app.
              zh-CN: 即使 Pod 属于同一个应用，kubectl 也会同时驱逐它们。
          - id: both
            text: { en: Both Pods are terminated, zh-CN: 两个 Pod 同时终止 }
            right: true
            because:
              en: A drain evicts the node’s Pods in parallel.
              zh-CN: 排空时，节点上的 Pod 同时被驱逐。
  - id: first-drain
    title: { en: The first drain, zh-CN: 第一次排空 }
    intro:
      en: Drain node-1.
      zh-CN: 排空 node-1。
    do:
      - kubectl: drain node-1
      - until:
          - pods: { prefix: web-, node: node-2, ready: true, count: 2 }
      - wait: 3s
    milestones:
      - id: both-evicted
        handsOn:
          ask:
            en: Drain node-1.
            zh-CN: 排空（drain）node-1。
          form: blank
          gap: drain
          goal:
            - pods: { prefix: web-, node: node-1, deleting: false, count: 0 }
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: Both Pods are evicted at once, zh-CN: 两个 Pod 同时被驱逐 }
        text:
          en: |-
            A [[**drain**]] sends kube-apiserver an **eviction** request for each Pod that it has to remove from the node. Nothing protects these two Pods, so both are deleted. The [[ReplicaSet]] creates replacements, but only once the old Pods are already terminating.

            On a real cluster, you usually need `--ignore-daemonsets`, because a drain doesn’t evict DaemonSet Pods. You also need `--force` for bare Pods, which won’t be recreated, and `--delete-emptydir-data` for Pods with an `emptyDir` volume, whose data will be lost.
          zh-CN: |-
            **排空**（drain）就是请求 kube-apiserver **驱逐**节点上的 Pod。因为没有任何保护，两个 Pod 都被删除了。旧 Pod 开始终止后，[[ReplicaSet]] 才创建新 Pod。

            真实集群里通常还要加 `--ignore-daemonsets`，因为排空不会驱逐 DaemonSet 的 Pod。裸 Pod 被删除后不会重建，要加 `--force` 确认；`emptyDir` 里的数据会丢失，要加 `--delete-emptydir-data` 确认。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        proof: { kind: none }
        subject: [pod/node-1]
        on: { type: storage, op: put, resource: deployments, object: default/web, replicas: '2', readyReplicas: '0' }
        after: cordoned
      - id: drained
        short: { en: drained, zh-CN: 排空 }
        title: { en: node-1 is empty, zh-CN: node-1 空了 }
        text:
          en: node-1 is empty.
          zh-CN: node-1 空了。
        on: { type: output, stdout: /drained/ }
        after: both-evicted
      - id: closed
        joins: true
        short: { en: outage, zh-CN: 服务中断 }
        title: { en: 'The drain succeeds, but the shop is down', zh-CN: 排空成功，服务却中断了 }
        text:
          en: |-
            kubectl prints `drained` as soon as the old Pods are deleted. It doesn’t wait for their replacements, which take 10 seconds to start. In the meantime, requests fail, even though you had two replicas.
          zh-CN: |-
            旧 Pod 一删完，kubectl 就显示 `drained`，不会等新 Pod 就绪。小店启动需要 10 秒，就绪之前请求都会失败，有两个副本也无济于事。
        hops:
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
          - { type: traffic-answer, to: kubectl, answer: refused }
        look: [nodes]
        subject: [service/web]
        proof: { kind: output }
        on: { type: probe, probe: readiness, step: failed, failures: '4' }
        after: drained
      - id: open-again
        known: true
        short: { en: recovered, zh-CN: 恢复 }
        title: { en: The shop recovers on node-2, zh-CN: 小店在 node-2 上恢复 }
        text:
          en: |-
            Routine maintenance just caused an outage. A cluster upgrade typically drains every node, and on a managed cluster that may happen while you sleep.
          zh-CN: |-
            一次例行维护就造成了服务中断。升级集群时，通常每个节点都要排空一次。如果是云上的托管集群，这可能就发生在你睡觉的时候。
        hops:
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof: { kind: requests, service: default/web }
        subject: [pod/node-2]
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '2' }
        after: closed
  - id: uncordon
    title: { en: Uncordon node-1, zh-CN: node-1 恢复调度 }
    intro:
      en: node-1 has rebooted. Make it schedulable again.
      zh-CN: node-1 已重启，让它恢复调度。
    do:
      - kubectl: uncordon node-1
    milestones:
      - id: uncordoned
        handsOn:
          ask:
            en: node-1 has rebooted. Uncordon it to make it schedulable again.
            zh-CN: node-1 已重启，用 uncordon 恢复调度。
          form: goal
          goal:
            - says: { en: 'node-1 is schedulable', zh-CN: 'node-1 可以调度' }
              when:
                - object:
                    key: nodes/node-1
                    fields:
                      spec.unschedulable: ['', 'false']
        short: { en: uncordon, zh-CN: 恢复调度 }
        title: { en: 'node-1 is uncordoned, but stays empty', zh-CN: 恢复调度后，node-1 仍然空着 }
        text:
          en: |-
            Running Pods are never rescheduled, so none return to [[node-1]]. Both replicas are now on [[node-2]], which you have to drain next.
          zh-CN: |-
            运行中的 Pod 不会被重新调度，所以不会回到 [[node-1]]。现在两个副本都在 [[node-2]] 上，而接下来要排空的正是 node-2。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: none }
        subject: [node/node-1]
        on: { type: storage, op: put, resource: nodes, object: node-1, taints: '/^$/' }
        after: open-again
  - id: budget
    title: { en: Create a PDB, zh-CN: 创建 PDB }
    intro:
      en: Specify how many Pods must stay available.
      zh-CN: 规定至少要有几个 Pod 可用。
    do:
      - kubectl: create pdb web --selector=app=web --min-available=2
    milestones:
      - id: budget-asked
        handsOn:
          ask:
            en: Create a disruption budget named `web`, with a minimum that keeps both Pods available.
            zh-CN: 创建名为 `web` 的中断预算，设置最少可用数，让 2 个 Pod 都保持可用。
          form: blank
          gap: '2'
          goal:
            - event: { type: storage, op: put, resource: poddisruptionbudgets, object: default/web, spec: '/"minAvailable":(2[,}]|"100%")/' }
        short: { en: PDB, zh-CN: PDB }
        title: { en: The PDB is stored, zh-CN: PDB 存进了 etcd }
        text:
          en: The PDB is stored.
          zh-CN: PDB 存进了 etcd。
        on: { type: storage, op: put, resource: poddisruptionbudgets, fresh: 'true' }
        after: uncordoned
      - id: budget
        joins: true
        short: { en: PDB, zh-CN: PDB }
        title: { en: A PDB sets how many Pods must stay available, zh-CN: PDB 规定可用 Pod 数的下限 }
        text:
          en: |-
            A **PodDisruptionBudget** ([[PDB]]) specifies how many of the selected Pods must stay ready. kube-apiserver checks eviction requests against it. You don’t want another outage, so you play it safe and require both Pods to stay ready.
          zh-CN: |-
            [[**PDB**]]（Pod 中断预算，也译作干扰预算）规定一组 Pod 至少要有几个保持就绪，kube-apiserver 收到驱逐请求时会据此检查。为避免服务再次中断，这里先要求两个 Pod 都保持就绪。
        hops:
          - { type: request, from: kubectl, method: POST, resource: poddisruptionbudgets }
          - { type: request, fromKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy] }
        subject: [pdb]
        on: { type: storage, op: put, resource: poddisruptionbudgets, fresh: 'false' }
        from: budget-asked
    questions:
      - id: how-long
        after: budget
        review: { subject: [pdb] }
        premise:
          en: 'Both replicas run on node-2. Their PDB has `minAvailable: 2`.'
          zh-CN: '仅有的两个副本都在 node-2 上。PDB 设置了 `minAvailable: 2`。'
        ask:
          en: How long does draining node-2 take?
          zh-CN: 排空 node-2 要多久？
        options:
          - id: surge
            text: { en: Until two new Pods are ready, zh-CN: 两个新 Pod 就绪后完成 }
            right: false
            because:
              en: A replacement is created only after an eviction, and the PDB allows none.
              zh-CN: 驱逐旧 Pod 之后才会创建新 Pod，而 PDB 不允许任何驱逐。
          - id: forced
            text: { en: '30 seconds, then the Pods are force-deleted', zh-CN: 30 秒，之后强制删除 Pod }
            right: false
            because:
              en: The 30-second grace period starts only once an eviction is allowed. By default, a drain doesn’t bypass a PDB.
              zh-CN: 30 秒的宽限期要等驱逐获准后才开始计算。排空默认不会绕过 PDB。
          - id: never
            text: { en: It never ends, zh-CN: 永远完不成 }
            right: true
            because:
              en: Neither Pod can be evicted, and a drain doesn’t create a third.
              zh-CN: 两个 Pod 都不能被驱逐，排空也不会创建第三个 Pod。
  - id: blocked
    title: { en: The second drain, zh-CN: 第二次排空 }
    intro:
      en: Drain node-2 with a 20-second timeout.
      zh-CN: 排空 node-2，最多等 20 秒。
    do:
      - kubectl: drain node-2 --timeout=20s
    milestones:
      - id: refused
        short: { en: rejected, zh-CN: 被拒绝 }
        title: { en: kube-apiserver rejects both evictions, zh-CN: 两次驱逐都被拒绝 }
        text:
          en: |-
            Two Pods are ready and the [[PDB]] requires two, so no disruptions are allowed. kubectl retries every 5 seconds and gets the same error.
          zh-CN: |-
            就绪的 Pod 有 2 个，[[PDB]] 也要求 2 个，所以允许的中断数为 0。kubectl 每 5 秒重试一次，每次都被拒绝。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        subject: [pdb, pod/blocked]
        on: { type: output, stderr: /Cannot evict pod/ }
        after: budget
      - id: blocked
        short: { en: blocked, zh-CN: 卡住 }
        title: { en: An overly strict PDB blocks the drain, zh-CN: PDB 过于严格，排空无法完成 }
        text:
          en: |-
            kubectl gave up only because you set `--timeout`. By default, it retries forever. The shop stays up, but you can’t drain the node for its reboot.

            A single replica with `minAvailable: 1` also blocks drains, as does `maxUnavailable: 0`. A managed cluster’s upgrade typically waits for a while, then either fails or deletes the Pods anyway.
          zh-CN: |-
            kubectl 退出只是因为你加了 `--timeout`，否则它会一直重试。小店没受影响，节点却始终无法排空，也就没法安全重启。

            只有 1 个副本却写 `minAvailable: 1`，或者写 `maxUnavailable: 0`，结果也一样。托管集群升级时通常会等待一段时间，然后要么失败，要么强行删除 Pod。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: none }
        subject: [pdb]
        on: { type: output, exitCode: '1' }
        after: refused
  - id: one-may-go
    title: { en: Relax the PDB, zh-CN: 放宽 PDB }
    intro:
      en: Require one available Pod instead of two.
      zh-CN: 改为至少 1 个 Pod 可用。
    button: { en: Set minAvailable to 1, zh-CN: 把 minAvailable 改成 1 }
    do:
      - kubectl: patch pdb web -p '{"spec":{"minAvailable":1}}'
    milestones:
      - id: patched
        handsOn:
          ask:
            en: Edit the PDB `web`, and set `minAvailable` to 1.
            zh-CN: 编辑 PDB `web`，把 `minAvailable` 改为 1。
          form: goal
          line: kubectl edit pdb web
          edits: 'minAvailable:'
          goal:
            - object:
                key: poddisruptionbudgets/default/web
                fields:
                  spec.minAvailable: ['1', '50%']
        short: { en: 1 of 2, zh-CN: 留 1 个 }
        title: { en: The PDB is updated, zh-CN: PDB 已更新 }
        text:
          en: The PDB is updated.
          zh-CN: PDB 已更新。
        on: { type: request, from: kubectl, method: PATCH, resource: poddisruptionbudgets }
        after: blocked
      - id: allowed
        joins: true
        short: { en: 1 of 2, zh-CN: 留 1 个 }
        title: { en: The PDB now allows one disruption, zh-CN: PDB 现在允许驱逐一个 Pod }
        text:
          en: |-
            Two Pods are ready and one is required, so one can be evicted. A drain needs more ready replicas than the [[PDB]]’s minimum. Before you drain, check the allowed disruptions with `kubectl get pdb`.

            `maxUnavailable: 1` has the same effect with two replicas, and doesn’t need updating when you scale up.
          zh-CN: |-
            就绪的 Pod 有 2 个，[[PDB]] 只要求 1 个，所以可以驱逐 1 个。就绪副本数高于 PDB 的下限，排空才能进行。排空之前，建议先用 `kubectl get pdb` 查看允许的中断数。

            有 2 个副本时，写成 `maxUnavailable: 1` 效果相同，以后扩容也不用跟着改。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: poddisruptionbudgets }
          - { type: request, fromKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        subject: [pdb]
        on: { type: response, toKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        from: patched
  - id: in-turn
    title: { en: The third drain, zh-CN: 第三次排空 }
    intro:
      en: Drain node-2 again.
      zh-CN: 再排空一次 node-2。
    do:
      - kubectl: drain node-2
      - until:
          - pods: { prefix: web-, node: node-1, ready: true, count: 2 }
      - wait: 2s
    milestones:
      - id: first-gone
        handsOn:
          ask:
            en: Drain node-2 again.
            zh-CN: 再次排空 node-2。
          form: goal
          goal:
            - says: { en: 'an eviction from node-2', zh-CN: '驱逐 node-2 上的 Pod' }
              when:
                - event: { type: response, subresource: eviction }
                - event: { type: storage, resource: pods, node: node-2, deleting: 'true' }
        short: { en: 1 evicted, zh-CN: 驱逐一个 }
        title: { en: One Pod is evicted, zh-CN: 一个 Pod 被驱逐 }
        text:
          en: One Pod is evicted.
          zh-CN: 一个 Pod 被驱逐。
        on: { type: storage, op: delete, resource: pods }
        after: allowed
      - id: held
        joins: true
        short: { en: 1 blocked, zh-CN: 保留一个 }
        title: { en: 'One Pod is evicted, and the PDB protects the other', zh-CN: 一个 Pod 被驱逐，另一个受 PDB 保护 }
        text:
          en: |-
            As before, kubectl tried to evict both Pods. The first eviction used up the budget, so the second was rejected. The remaining Pod serves all traffic while a replacement starts on [[node-1]].
          zh-CN: |-
            和上次一样，kubectl 请求驱逐两个 Pod。驱逐第一个 Pod 就用完了中断预算，所以第二个驱逐请求被拒绝。新 Pod 在 [[node-1]] 上启动期间，流量全由留下的 Pod 处理。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        subject: [pod/node-2]
        on: { type: response, subresource: eviction, status: '429' }
        after: first-gone
      - id: second-evicted
        short: { en: 2 evicted, zh-CN: 驱逐第二个 }
        title: { en: 'The second eviction waits for a ready replacement', zh-CN: 新 Pod 就绪后，才驱逐第二个 }
        text:
          en: |-
            With two Pods ready again, kubectl’s next retry succeeds. A PDB counts ready Pods, so it depends on your **readiness probe**. Without a probe, a Pod counts as ready even while its app is still starting.
          zh-CN: |-
            就绪的 Pod 恢复到 2 个，kubectl 重试成功。PDB 只统计就绪的 Pod，而应用是否真正就绪，要靠**就绪探针**判断。如果没有探针，即使应用还在启动，Pod 也会算作就绪。
        hops:
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
          - { type: response, subresource: eviction, status: '201' }
        proof: { kind: none }
        subject: [pod/node-2]
        on: { type: response, subresource: eviction, status: '201' }
        after: held
      - id: emptied
        known: true
        short: { en: drained, zh-CN: 已排空 }
        title: { en: node-2 is drained without downtime, zh-CN: node-2 已排空，服务没有中断 }
        text:
          en: |-
            This drain took longer than the first, but no requests failed. That’s the trade-off: a PDB slows down maintenance to keep your app available.
          zh-CN: |-
            这次排空比第一次慢，但没有请求失败。PDB 就是用更长的维护时间，换取应用持续可用。
        hops:
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
        proof: { kind: none }
        subject: [node/node-2]
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '2' }
        after: second-evicted
    questions:
      - id: does-the-pdb-spread
        after: emptied
        review: { subject: [node/node-1] }
        premise:
          en: 'Both shop replicas run on node-1. Their PDB has `minAvailable: 1`.'
          zh-CN: '小店的两个副本都在 node-1 上。PDB 设置了 `minAvailable: 1`。'
        ask:
          en: You uncordon node-2. Does a replica now move there as a precaution?
          zh-CN: node-2 恢复调度后，会有副本转到那里，以防 node-1 宕机吗？
        options:
          - id: moves
            text: { en: 'Yes, the PDB requires it', zh-CN: 会，这是 PDB 的要求 }
            right: false
            because:
              en: A PDB only limits evictions. It doesn’t place Pods, or protect them from a node failure.
              zh-CN: PDB 只限制驱逐，不决定 Pod 的位置，也防不住节点故障。
          - id: stays
            text: { en: 'No, both stay on node-1', zh-CN: 不会，都留在 node-1 }
            right: true
            because:
              en: A PDB only limits evictions. It doesn’t place Pods, or protect them from a node failure.
              zh-CN: PDB 只限制驱逐，不决定 Pod 的位置，也防不住节点故障。
    expect:
      - answered: default/web
  - id: together
    title: { en: Uncordon node-2, zh-CN: node-2 恢复调度 }
    intro:
      en: node-2 has rebooted. Make it schedulable again.
      zh-CN: node-2 已重启，让它恢复调度。
    do:
      - kubectl: uncordon node-2
    milestones:
      - id: together
        short: { en: one node, zh-CN: 同一节点 }
        title: { en: node-1 is a single point of failure, zh-CN: node-1 存在单点故障风险 }
        text:
          en: |-
            The drains have left both Pods on [[node-1]]. If that node fails, the shop is down for about six minutes by default, with or without a PDB. To survive a node failure, you need a replica on another node.

            `kubectl delete pod` and rolling updates also bypass PDBs. A PDB restricts tools that use the Eviction API, such as `kubectl drain` and node autoscalers.
          zh-CN: |-
            排空之后，两个 Pod 都在 [[node-1]] 上。一旦这个节点宕机，默认约 6 分钟后 Pod 才会在别处重建，其间服务中断，有 PDB 也没用。要扛住节点故障，其他节点上也必须有副本。

            `kubectl delete pod` 和滚动更新也不受 PDB 限制。PDB 约束的是通过 Eviction API 发起的驱逐，比如排空节点或节点自动缩容。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: none }
        subject: [node/node-1]
        on: { type: storage, op: put, resource: nodes, object: node-2, taints: '/^$/' }
        after: emptied
  - id: spread
    title: { en: Spread the replicas, zh-CN: 打散副本 }
    intro:
      en: Spread the Pods across the nodes.
      zh-CN: 把 Pod 分散到各个节点。
    do:
      - kubectl: patch deployment web --patch-file spread.yaml
        files:
          spread.yaml: |
            spec:
              template:
                spec:
                  topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: DoNotSchedule
                    nodeTaintsPolicy: Honor
                    labelSelector:
                      matchLabels: { app: web }
                    matchLabelKeys: [pod-template-hash]
      - until:
          - pods: { prefix: web-, node: node-2, ready: true, count: 1 }
          - pods: { prefix: web-, ready: true, deleting: false, count: 2 }
          - event: { type: storage, resource: replicasets, desired: '0' }
          - pods: { prefix: web-, count: 2 }
    milestones:
      - id: old-empty
        short: { en: replaced, zh-CN: 替换 }
        title: { en: The Pods are replaced, zh-CN: Pod 换成了新的 }
        text:
          en: The Pods are replaced.
          zh-CN: Pod 换成了新的。
        on: { type: storage, op: put, resource: replicasets, desired: '0' }
        after: together
      - id: apart
        joins: true
        short: { en: spread, zh-CN: 打散 }
        title: { en: Each node gets one Pod, zh-CN: 每个节点一个 Pod }
        text:
          en: |-
            This **topology spread constraint** allows the replica counts on eligible nodes to differ by at most one. It applies only when a Pod is scheduled. Your change triggered a rolling update, so both Pods were replaced.

            Without a constraint, spreading is only a preference. `nodeTaintsPolicy: Honor` excludes cordoned nodes from the calculation; otherwise, a replacement would stay `Pending` during a drain. `matchLabelKeys` makes the scheduler count each revision separately.
          zh-CN: |-
            这条**拓扑分布约束**规定，符合条件的节点之间，副本数最多相差 1。约束只在调度时起作用。这次修改触发了滚动更新，所以两个新 Pod 都是按约束调度的。

            如果不设置约束，调度器只会尽量打散副本，不保证分布均匀。`nodeTaintsPolicy: Honor` 让调度器在计算分布时排除已禁止调度的节点；少了这一项，排空期间新 Pod 会一直处于 `Pending` 状态。`matchLabelKeys` 让调度器分别统计各个版本的 Pod。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
          - { type: runtime, step: container-started }
        proof: { kind: file, name: spread.yaml, fields: [topologySpreadConstraints] }
        subject: [pod/web]
        on: { type: storage, op: delete, resource: pods }
        after: old-empty
    expect:
      - pods: { prefix: web-, node: node-1, ready: true, count: 1 }
      - pods: { prefix: web-, node: node-2, ready: true, count: 1 }
      - answered: default/web
  - id: cart
    title: { en: Another team’s YAML, zh-CN: 别的团队的 YAML }
    intro:
      en: Another team adds a shopping cart.
      zh-CN: 另一个团队部署了购物车服务。
    do:
      - kubectl: apply -f cart.yaml
        files:
          cart.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: cart }
            spec:
              replicas: 2
              selector: { matchLabels: { app: cart } }
              strategy: { type: Recreate }
              template:
                metadata:
                  labels: { app: cart }
                  annotations: { vitrine.sim/start-seconds: '10' }
                spec:
                  topologySpreadConstraints:
                    - topologyKey: kubernetes.io/hostname
                      maxSkew: 1
                      whenUnsatisfiable: DoNotSchedule
                      nodeTaintsPolicy: Honor
                      labelSelector: { matchLabels: { app: cart } }
                      matchLabelKeys: [pod-template-hash]
                  containers:
                    - name: nginx
                      image: nginx:1.29
                      readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 2 }
                      lifecycle: { preStop: { sleep: { seconds: 3 } } }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: cart }
            spec:
              selector: { app: cart }
              ports: [{ port: 80 }]
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: { name: cart }
            spec:
              maxUnavailable: 1
              selector: { matchLabels: { app: cart } }
      - until:
          - pods: { prefix: cart-, ready: true, count: 2 }
      - wait: 2s
    milestones:
      - id: cart
        short: { en: the cart, zh-CN: 购物车 }
        title: { en: Is the cart just as resilient?, zh-CN: 购物车也扛得住吗？ }
        text:
          en: |-
            The cart has two replicas on different nodes, a readiness probe and a PDB. Yet one line of its manifest will cause an outage. To find that line in advance, this simulator can test drains, node failures and updates on copies of the cluster.
          zh-CN: |-
            购物车的两个副本在不同节点上，也有就绪探针和 PDB。但它的 YAML 里有一行配置，迟早会导致服务中断。不用等到那一天，本模拟器可以复制集群，把排空、断电和更新都演练一遍。
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started }
        proof: { kind: none }
        subject: [workload/cart]
        on: { type: storage, op: put, resource: deployments, object: default/cart, readyReplicas: '2' }
        after: apart
recap:
  - lead: { en: Drain, zh-CN: 排空 }
    text:
      en: Without a PDB, a drain evicts a node’s Pods all at once, before their replacements start.
      zh-CN: 没有 PDB 时，排空会同时驱逐节点上的 Pod，之后新 Pod 才开始启动。
  - lead: { en: PDB, zh-CN: PDB }
    text:
      en: A PDB makes a drain wait until enough Pods are ready. If it allows no disruptions, the drain is blocked.
      zh-CN: PDB 会让排空等到有足够的 Pod 就绪再继续。如果 PDB 不允许任何中断，排空就无法完成。
  - lead: { en: Spread, zh-CN: 打散 }
    text:
      en: A PDB doesn’t protect against node failures, so spread your replicas across nodes.
      zh-CN: PDB 防不住节点故障，所以还要把副本分散到不同节点。
experiment:
  question: { en: Can you drain a node without downtime?, zh-CN: 排空节点，能不能不中断服务？ }
  description:
    en: You drain node-1, which runs all the replicas. It takes two Pods to handle the traffic, and a new Pod takes 10 seconds to start.
    zh-CN: Pod 都在要排空的 node-1 上。处理当前流量至少需要 2 个 Pod，新 Pod 启动要 10 秒。
  lesson:
    en: Set the PDB’s minimum to the number of Pods your traffic needs, and run one extra replica. You also need a readiness probe.
    zh-CN: 如果处理流量需要 N 个 Pod，就把 PDB 的下限设为 N，副本数设为 N+1。前提是有就绪探针。
  reached: { en: 'Every request succeeded, and the node was drained in {took} seconds.', zh-CN: '所有请求都成功了，排空用时 {took} 秒。' }
  parameters:
    - { file: web.yaml, field: spec.minAvailable, values: [0, 1, 2, 3], help: { en: 'Pods that must stay ready during a drain', zh-CN: 排空时，至少留几个就绪的 Pod } }
    - { file: web.yaml, field: spec.replicas, values: [2, 3, 4], help: { en: 'How many Pods the shop runs', zh-CN: '小店运行几个 Pod' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].readinessProbe', values: [off, on], start: on, help: { en: A Pod is ready only once it responds, zh-CN: '探测通过了，才算就绪' } }
  yaml: |
    kind: PodDisruptionBudget
    minAvailable:
    ---
    kind: Deployment
    replicas:
    …
    resources: { limits: { cpu: 250m } }
    lifecycle:
      preStop: { sleep: { seconds: 3 } }
    readinessProbe:
      httpGet: { path: /, port: 80 }
      periodSeconds: 1
  seed: 3
  # The Pods run near their capacity, so with random balancing (iptables), requests would time out in every run.
  topology: { etcd: 1, nodes: 2, balancer: [node-2], proxyMode: ipvs }
  prepare:
    - kubectl: cordon node-2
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
                annotations: { vitrine.sim/start-seconds: '10' }
              spec:
                containers:
                  - name: web
                    image: registry.k8s.io/hpa-example:1
                    resources: { limits: { cpu: 250m } }
                    readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
                    lifecycle: { preStop: { sleep: { seconds: 3 } } }
          ---
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: { name: web }
          spec:
            minAvailable: 0
            selector: { matchLabels: { app: web } }
    - kubectl: create service loadbalancer web --tcp=80:80
    - kubectl: rollout status deployment/web
    - kubectl: uncordon node-2
    - wait: 14s
  do:
    - requests: { service: default/web, perSecond: 4 }
    - wait: 5s
    - { mark: { en: kubectl drain, zh-CN: kubectl drain }, as: drain }
    - { kubectl: drain node-1, background: true }
    - wait: 65s
  milestones:
    - { id: drained, after: drain, on: { type: output, stdout: /drained/ }, mark: { en: drained, zh-CN: 排空完成 } }
  lanes: [{ pods: web-, by: node }]
  rows: 8
  measures:
    lost: { count: lost, atMost: 0, unit: { en: failed requests, zh-CN: 个请求失败 }, singular: { en: failed request, zh-CN: 个请求失败 } }
    took:
      from: drain
      to: drained
      atMost: 60
      unit: { en: s to drain, zh-CN: 秒完成排空 }
      missed: { en: 'The Pods are evicted one at a time, so the drain takes {took} seconds.', zh-CN: '每次只能驱逐一个 Pod，所以排空要 {took} 秒。' }
      never: { en: 'The PDB requires {minAvailable} Pods, and you run {replicas}. None can be evicted, so the drain never ends.', zh-CN: '一共 {replicas} 个 Pod，PDB 却要求 {minAvailable} 个可用。一个也不能驱逐，所以排空无法完成。' }
    pods:
      parameter: replicas
      atMost: 3
      unit: { en: replicas, zh-CN: 个副本 }
      missed: { en: 'That works, but you pay for {replicas} Pods all year. Fewer will do.', zh-CN: '虽然可行，但平时也要为 {replicas} 个 Pod 付费。副本再少一些也够用。' }
  tour:
    - set: { replicas: 2, minAvailable: 0, readinessProbe: on }
      say: { en: 'This PDB allows every eviction, so it offers no protection.', zh-CN: 这个 PDB 允许所有驱逐，起不到保护作用。 }
    - set: { replicas: 2, minAvailable: 2, readinessProbe: on }
      say: { en: 'Both Pods must stay available. No requests fail, but the drain is blocked.', zh-CN: 两个 Pod 都必须可用。没有请求失败，但排空卡住了。 }
    - set: { replicas: 3, minAvailable: 2, readinessProbe: off }
      say: { en: 'There’s a spare replica but no probe, so the PDB counts Pods that are still starting.', zh-CN: 多了一个副本，却没有探针，所以 PDB 把还在启动的 Pod 也算作可用。 }
    - set: { replicas: 3, minAvailable: 2, readinessProbe: on }
challenges:
  - id: keep-the-budget
    title:
      en: Complete the blocked drain without changing the PDB
      zh-CN: 不改 PDB，让卡住的排空完成
    hint:
      en: |-
        Run `kubectl get pdb web`. The allowed disruptions are the number of ready Pods minus the minimum. Which of those two numbers can you still change?

        The PDB requires two ready Pods. Add a third replica with `kubectl scale deployment web --replicas=3`, and then try `kubectl drain node-2` again.
      zh-CN: |-
        执行 `kubectl get pdb web`。允许的中断数等于就绪的 Pod 数减去下限。这两个数中，你还能改哪一个？

        PDB 要求 2 个就绪的 Pod。先用 `kubectl scale deployment web --replicas=3` 增加 1 个副本，再试一次 `kubectl drain node-2`。
    from: blocked
    compare:
      en: |-
        Drain node-2 so that its `web` Pods are evicted rather than deleted directly. Don’t edit or delete the PDB `web`, and don’t let any request to the shop fail.
      zh-CN: |-
        排空 node-2，上面的 `web` Pod 必须通过驱逐移除，不能直接删除。不能修改或删除 PDB `web`，发往小店的请求也不能失败。
    solved:
      en: |-
        A PDB allows an eviction if enough ready Pods remain afterwards. With more than two Pods ready, one could be evicted while the others kept serving traffic.
      zh-CN: |-
        只要驱逐后仍有足够的 Pod 就绪，PDB 就会放行。就绪的 Pod 超过 2 个时，就可以驱逐一个，由其余的 Pod 继续处理流量。
    goal:
      - says: { en: The PDB has allowed an eviction, zh-CN: PDB 放行了一次驱逐 }
        when:
          - event: { type: response, subresource: eviction, status: '201' }
      - says: { en: node-2 is drained, zh-CN: node-2 已排空 }
        when:
          - pods: { prefix: web-, node: node-2, count: 0 }
    broken: { en: 'The PDB was changed, or a request failed', zh-CN: PDB 被修改了，或者有请求失败 }
    keep:
      - answered: default/web
      - never: { type: request, from: kubectl, resource: poddisruptionbudgets, method: [PATCH, PUT, DELETE] }
  - id: apart-again
    title:
      en: Drain node-1, then spread the Pods across both nodes again
      zh-CN: 排空 node-1，再让两个节点各有一个 Pod
    hint:
      en: |-
        After the drain, check `kubectl get nodes` and `kubectl get pods -o wide`. Can node-1 accept Pods? When does the scheduler apply a topology spread constraint?

        After `kubectl drain node-1` and `kubectl uncordon node-1`, both Pods stay on node-2. Once they’re ready, `kubectl rollout restart deployment/web` replaces them with newly scheduled Pods.
      zh-CN: |-
        排空后，查看 `kubectl get nodes` 和 `kubectl get pods -o wide`。node-1 还能接收 Pod 吗？拓扑分布约束在什么时候起作用？

        执行 `kubectl drain node-1` 和 `kubectl uncordon node-1` 以后，Pod 不会自动迁回。等两个 Pod 都就绪，再用 `kubectl rollout restart deployment/web` 重建 Pod，让调度器重新选择节点。
    from: apart
    compare:
      en: |-
        First, drain node-1 until it has no `web` Pods. After that, node-1 and node-2 must each run a ready `web` Pod. Don’t let any request to the shop fail.
      zh-CN: |-
        先排空 node-1，直到上面没有 `web` Pod。之后，node-1 和 node-2 上都要有就绪的 `web` Pod。整个过程中，发往小店的请求不能失败。
    solved:
      en: |-
        A topology spread constraint applies only when a Pod is scheduled. Uncordoning a node doesn’t move running Pods, so it takes a new Pod to restore the spread.
      zh-CN: |-
        拓扑分布约束只在调度时起作用。节点恢复调度后，运行中的 Pod 不会迁移，所以要新建 Pod 才能重新打散副本。
    goal:
      - says: { en: node-1 has been drained, zh-CN: node-1 已排空 }
        stays: true
        when:
          - pods: { prefix: web-, node: node-1, count: 0 }
      - says: { en: 'After that, each node has a ready Pod', zh-CN: 之后，每个节点都有就绪的 Pod }
        follows: true
        when:
          - pods: { prefix: web-, node: node-1, ready: true, deleting: false }
          - pods: { prefix: web-, node: node-2, ready: true, deleting: false }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
    keep:
      - answered: default/web
tests:
  tries:
    - that: the safest budget never finishes
      set: { replicas: 2, minAvailable: 2, readinessProbe: on }
      measures: { lost: [0, 0], took: null }
      says: never ends
    - that: one Pod more than the budget asks for is enough
      set: { replicas: 3, minAvailable: 2, readinessProbe: on }
      goal: true
    - that: without a probe, the budget counts Pods that are still starting
      set: { replicas: 3, minAvailable: 2, readinessProbe: off }
      measures: { lost: [10, 80] }
      says: still starting
  solutions:
    patched:
      - kubectl: edit pdb web
      - edit: { from: 'minAvailable: 2', to: 'minAvailable: 1' }
    keep-the-budget:
      - kubectl: scale deployment web --replicas=3
      - kubectl: drain node-2
    apart-again:
      - kubectl: drain node-1
      - wait: 20s
      - kubectl: uncordon node-1
      - kubectl: rollout restart deployment/web
  attempts:
    - { challenge: keep-the-budget, if: the budget is deleted, outcome: broken, do: [{ kubectl: delete pdb web }] }
    - challenge: apart-again
      if: the node is only opened again
      outcome: open
      do: [{ kubectl: drain node-1 }, { wait: 20s }, { kubectl: uncordon node-1 }]
    - handsOn: cordoned
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch node node-1 -p '{"spec":{"unschedulable":true}}'
    - handsOn: cordoned
      if: it closes the other node
      outcome: open
      do:
        - kubectl: cordon node-2
    - handsOn: both-evicted
      if: it has the usual flag
      outcome: reached
      do:
        - kubectl: drain node-1 --ignore-daemonsets
    - handsOn: both-evicted
      if: it drains the other node
      outcome: open
      do:
        - kubectl: drain node-2
    - handsOn: budget-asked
      if: it gives a share
      outcome: reached
      do:
        - kubectl: create poddisruptionbudget web --min-available=100% --selector app=web
    - handsOn: budget-asked
      if: it has another number
      outcome: open
      do:
        - kubectl: create pdb web --selector=app=web --min-available=1
    - handsOn: uncordoned
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch node node-1 -p '{"spec":{"unschedulable":false}}'
    - handsOn: uncordoned
      if: it names another node
      outcome: open
      do:
        - kubectl: uncordon node-2
    - handsOn: patched
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch pdb web --type=merge -p '{"spec":{"minAvailable":1}}'
    - handsOn: patched
      if: it sets another value
      outcome: open
      do:
        - kubectl: edit pdb web
        - edit: { from: 'minAvailable: 2', to: 'minAvailable: 0' }
    - handsOn: first-gone
      if: it ignores DaemonSets
      outcome: reached
      do:
        - kubectl: drain node-2 --ignore-daemonsets
    - handsOn: first-gone
      if: it bypasses the PDB
      outcome: open
      do:
        - kubectl: delete pod -l app=web --wait=false
