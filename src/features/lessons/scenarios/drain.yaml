# Two nodes are drained in turn: without a budget, with one that blocks, and with one that protects. Then the Pods are spread.
# The cart's strategy Recreate is left for the report to find.
name: drain
title: { en: Will it survive a drain?, zh-CN: 腾空节点，小店扛得住吗？ }
about:
  en: >-
    Both machines need a reboot, one after the other. Nothing is broken, and the shop has two Pods, both on node-1. You only have to move
    them out of the way first. What could go wrong?
  zh-CN: >-
    两台机器都要重启，一台一台来。没有故障，小店也有两个 Pod，都在 node-1 上。只要先把 Pod 挪开就行，还能出什么事？
moment: held
endsInReport: true
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
look: [application, nodes]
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
    title: { en: No new Pods, zh-CN: 不再接收新 Pod }
    intro:
      en: Close node-1 for new Pods.
      zh-CN: 让 node-1 不再接收新 Pod。
    do:
      - kubectl: cordon node-1
    milestones:
      - id: cordoned
        turn:
          ask:
            en: 'Close node-1 for new Pods: cordon it.'
            zh-CN: 让 node-1 不再接收新 Pod（cordon）。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: nodes, object: node-1, taints: '/unschedulable/' }
        short: { en: cordon, zh-CN: 隔离 }
        title: { en: 'The node is closed, and its Pods stay', zh-CN: 节点隔离了，Pod 还在 }
        text:
          en: |-
            A **cordon** is a note for the scheduler: no new Pods here. It moves nothing. But without it, a Pod that you send away could be replaced on the very same node.

            `kubectl get nodes` shows it as `SchedulingDisabled`. A drain begins with a cordon, so you rarely type it yourself.
          zh-CN: |-
            这叫**隔离**（cordon），只是告诉调度器别再往这里放新 Pod，原有的一个也不动。少了这一步，刚赶走一个 Pod，替补可能又落到同一个节点上。

            `kubectl get nodes` 会显示 `SchedulingDisabled`。`kubectl drain` 会先隔离节点，所以平时很少单独输入这条命令。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: object, key: nodes/node-1, fields: [spec.unschedulable] }
        on: { type: storage, op: put, resource: nodes, object: node-1, taints: /unschedulable/ }
    questions:
      - id: what-comes-first
        after: cordoned
        ask:
          en: Now you empty node-1. What happens first?
          zh-CN: 现在腾空 node-1，最先发生什么？
        options:
          - id: new-first
            text: { en: A new Pod starts on node-2, zh-CN: node-2 先启动新 Pod }
            right: false
            because:
              en: A rolling update works that way. A drain only removes Pods.
              zh-CN: 滚动更新才是先建新的。腾空只管删除 Pod。
          - id: one
            text: { en: One Pod has to go, zh-CN: 先停掉一个 Pod }
            right: false
            because:
              en: kubectl doesn't know that the two belong together, so it doesn't take turns.
              zh-CN: kubectl 不知道这两个 Pod 是一家的，不会一个一个来。
          - id: both
            text: { en: Both Pods have to go, zh-CN: 两个 Pod 一起停 }
            right: true
            because:
              en: A drain asks all Pods of the node to leave at once.
              zh-CN: 腾空时，节点上的 Pod 同时被驱逐。
  - id: first-drain
    title: { en: The first drain, zh-CN: 第一次腾空 }
    intro:
      en: Empty node-1.
      zh-CN: 腾空 node-1。
    do:
      - kubectl: drain node-1
      - until:
          - pods: { prefix: web-, node: node-2, ready: true, count: 2 }
      - wait: 3s
    milestones:
      - id: both-evicted
        turn:
          ask:
            en: Drain node-1.
            zh-CN: 腾空（drain）node-1。
          form: blank
          gap: drain
          goal:
            - pods: { prefix: web-, node: node-1, deleting: false, count: 0 }
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: Both Pods are evicted at once, zh-CN: 两个 Pod 同时被驱逐 }
        text:
          en: |-
            A **drain** asks kube-apiserver for an **eviction** of each Pod on the node. No rule forbids it, so both are deleted. Pods never move. The ReplicaSet creates new ones, but only now that the old ones are leaving.

            On a real cluster you add `--ignore-daemonsets`, because a DaemonSet's Pods belong to their node. A drain also stops at a Pod without a controller (`--force`) or with an `emptyDir` (`--delete-emptydir-data`): those would be lost for good.
          zh-CN: |-
            **腾空**（drain）就是请 kube-apiserver **驱逐**节点上的每个 Pod。没有规则拦着，两个就都删了。Pod 不会搬家，旧的开始终止，ReplicaSet 才新建替补。

            真实集群里还要加 `--ignore-daemonsets`，因为 DaemonSet 的 Pod 离不开节点。没有控制器的 Pod 要加 `--force`，带 `emptyDir` 的要加 `--delete-emptydir-data`，因为删掉就找不回来了。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/web, replicas: '2', readyReplicas: '0' }
        after: cordoned
      - id: drained
        short: { en: drained, zh-CN: 腾空 }
        title: { en: node-1 is empty, zh-CN: node-1 空了 }
        text:
          en: node-1 is empty.
          zh-CN: node-1 空了。
        on: { type: output, stdout: /drained/ }
        after: both-evicted
      - id: closed
        joins: true
        short: { en: closed, zh-CN: 关门 }
        title: { en: 'The drain succeeds, and the shop is closed', zh-CN: 腾空成功，小店却关门了 }
        text:
          en: |-
            kubectl says `drained` as soon as the old Pods are gone. It doesn't wait for the new ones, and this shop needs 10 seconds to start. Two Pods were no better than one.
          zh-CN: |-
            旧 Pod 一删完，kubectl 就显示 `drained`，不管新 Pod 有没有就绪。可小店启动要 10 秒，这期间访客都打不开页面。两个副本和一个没有两样。
        hops:
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
          - { type: traffic-answer, to: kubectl, answer: refused }
        look: [nodes]
        proof: { kind: output }
        on: { type: probe, probe: readiness, step: failed, failures: '4' }
        after: drained
      - id: open-again
        known: true
        short: { en: open again, zh-CN: 重新开门 }
        title: { en: The shop reopens on node-2, zh-CN: 小店在 node-2 重新开门 }
        text:
          en: |-
            Nothing broke, and you still lost visitors. A cluster upgrade drains every node, and in a cloud that may happen while you sleep.
          zh-CN: |-
            什么都没坏，却丢了访客。升级集群时，每个节点都要腾空一次。在云上，这可能就发生在你睡觉的时候。
        hops:
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof: { kind: requests, service: default/web }
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '2' }
        after: closed
  - id: uncordon
    title: { en: node-1 is back, zh-CN: node-1 回来了 }
    intro:
      en: node-1 has had its reboot. Open it again.
      zh-CN: node-1 重启完了，解除隔离。
    do:
      - kubectl: uncordon node-1
    milestones:
      - id: uncordoned
        short: { en: uncordon, zh-CN: 解除隔离 }
        title: { en: 'node-1 is open, and stays empty', zh-CN: 解除隔离，node-1 仍然空着 }
        text:
          en: |-
            The scheduler only places new Pods, so nothing moves back. Now both Pods are on node-2, and that's the machine you have to drain next.
          zh-CN: |-
            调度器只安排新 Pod，所以没有 Pod 会搬回来。现在两个都在 node-2 上，而下一台要腾空的正是 node-2。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: none }
        on: { type: storage, op: put, resource: nodes, object: node-1, taints: '/^$/' }
        after: open-again
  - id: budget
    title: { en: A budget, zh-CN: 干扰预算 }
    intro:
      en: Say how many Pods have to stay.
      zh-CN: 规定至少要留下几个 Pod。
    do:
      - kubectl: create pdb web --selector=app=web --min-available=2
    milestones:
      - id: budget-asked
        turn:
          ask:
            en: 'Set a budget for `web`: both of its Pods must stay ready.'
            zh-CN: 给 `web` 设一个预算：2 个 Pod 都必须保持就绪。
          form: blank
          gap: '2'
          goal:
            - event: { type: storage, op: put, resource: poddisruptionbudgets, object: default/web, spec: '/"minAvailable":(2[,}]|"100%")/' }
        short: { en: budget, zh-CN: 预算 }
        title: { en: The budget is stored, zh-CN: 预算存进了 etcd }
        text:
          en: The budget is stored.
          zh-CN: 预算存进了 etcd。
        on: { type: storage, op: put, resource: poddisruptionbudgets, fresh: 'true' }
        after: uncordoned
      - id: budget
        joins: true
        short: { en: budget, zh-CN: 预算 }
        title: { en: A budget says how many must stay, zh-CN: 预算规定至少留几个 }
        text:
          en: |-
            A **PodDisruptionBudget** (PDB) says how many of these Pods must stay ready. kube-apiserver checks it before every eviction. You don't want to lose a visitor again, so you play it safe: both.
          zh-CN: |-
            **Pod 干扰预算**（PDB）规定这组 Pod 至少要有几个保持就绪，kube-apiserver 每次驱逐前都会检查。你不想再丢访客，就选了最保险的：两个都要留下。
        hops:
          - { type: request, from: kubectl, method: POST, resource: poddisruptionbudgets }
          - { type: request, fromKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy] }
        on: { type: storage, op: put, resource: poddisruptionbudgets, fresh: 'false' }
        from: budget-asked
    questions:
      - id: how-long
        after: budget
        ask:
          en: Two Pods, and both must stay ready. How long does the drain of node-2 take?
          zh-CN: 两个 Pod 都必须保持就绪，腾空 node-2 要多久？
        options:
          - id: surge
            text: { en: Until two new Pods are ready, zh-CN: 等两个新 Pod 就绪 }
            right: false
            because:
              en: A new Pod is only created when an old one goes, and none may go.
              zh-CN: 旧的走了才会建新的，可现在一个也不许走。
          - id: forced
            text: { en: '30 seconds, then it uses force', zh-CN: 30 秒后强制删除 }
            right: false
            because:
              en: The 30 seconds are for a Pod that's already evicted. kubectl never overrules a budget by itself.
              zh-CN: 30 秒是留给已被驱逐的 Pod 的。kubectl 不会自己绕过预算。
          - id: never
            text: { en: It never ends, zh-CN: 永远完不成 }
            right: true
            because:
              en: No Pod may go, and nothing creates a third one.
              zh-CN: 一个也不许走，又不会多出第三个。
  - id: blocked
    title: { en: The second drain, zh-CN: 第二次腾空 }
    intro:
      en: Empty node-2, and give it 20 seconds.
      zh-CN: 腾空 node-2，最多等 20 秒。
    do:
      - kubectl: drain node-2 --timeout=20s
    milestones:
      - id: refused
        short: { en: refused, zh-CN: 被拒绝 }
        title: { en: kube-apiserver refuses both evictions, zh-CN: 两次驱逐都被拒绝 }
        text:
          en: |-
            Two ready, two needed, none to spare. kubectl asks again every 5 seconds, and gets the same answer.
          zh-CN: |-
            就绪 2 个，要留 2 个，一个也匀不出来。kubectl 每 5 秒重试一次，结果都一样。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        on: { type: output, stderr: /Cannot evict pod/ }
        after: budget
      - id: blocked
        short: { en: blocked, zh-CN: 卡住 }
        title: { en: The safest budget blocks every drain, zh-CN: 最保险的预算卡住了腾空 }
        text:
          en: |-
            kubectl only gave up because you set `--timeout`. Without it, it would ask forever. The shop is safe, and this machine never gets its reboot.

            One replica with `minAvailable: 1` does the same, and so does `maxUnavailable: 0`. A cloud's upgrade waits for a while, and then either fails or deletes the Pods anyway.
          zh-CN: |-
            kubectl 停下来，只是因为你加了 `--timeout`，不然会一直试下去。小店没事，这台机器却永远重启不了。

            只有 1 个副本却写 `minAvailable: 1`，或者写 `maxUnavailable: 0`，结果也一样。云上的自动升级会等一阵，然后要么失败，要么强行删除 Pod。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: none }
        on: { type: output, exitCode: '1' }
        after: refused
  - id: one-may-go
    title: { en: One may go, zh-CN: 允许少一个 }
    intro:
      en: Ask for one Pod, not two.
      zh-CN: 改成至少留 1 个。
    button: { en: Set minAvailable to 1, zh-CN: 把 minAvailable 改成 1 }
    do:
      - kubectl: patch pdb web -p '{"spec":{"minAvailable":1}}'
    milestones:
      - id: patched
        short: { en: 1 of 2, zh-CN: 留 1 个 }
        title: { en: The budget is changed, zh-CN: 预算改了 }
        text:
          en: The budget is changed.
          zh-CN: 预算改了。
        on: { type: request, from: kubectl, method: PATCH, resource: poddisruptionbudgets }
        after: blocked
      - id: allowed
        joins: true
        short: { en: 1 of 2, zh-CN: 留 1 个 }
        title: { en: Now one Pod may go, zh-CN: 现在可以走一个 }
        text:
          en: |-
            Two ready, one needed, one to spare. A budget only works if you run more Pods than it asks for. `kubectl get pdb` shows how many may go, so look there before you drain.

            `maxUnavailable: 1` says the same here, and still fits when you change the number of replicas.
          zh-CN: |-
            就绪 2 个，要留 1 个，可以走 1 个。副本数比预算要求的多，腾空才走得通。`kubectl get pdb` 会显示还能走几个，腾空之前值得先看一眼。

            这里写成 `maxUnavailable: 1` 效果相同，而且以后改了副本数也不用跟着改。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: poddisruptionbudgets }
          - { type: request, fromKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        on: { type: response, toKind: kube-controller-manager, resource: poddisruptionbudgets, subresource: status }
        from: patched
  - id: in-turn
    title: { en: The third drain, zh-CN: 第三次腾空 }
    intro:
      en: Empty node-2 again.
      zh-CN: 再腾空一次 node-2。
    do:
      - kubectl: drain node-2
      - until:
          - pods: { prefix: web-, node: node-1, ready: true, count: 2 }
      - wait: 2s
    milestones:
      - id: first-gone
        short: { en: one goes, zh-CN: 走一个 }
        title: { en: One Pod goes, zh-CN: 走了一个 Pod }
        text:
          en: One Pod goes.
          zh-CN: 走了一个 Pod。
        on: { type: storage, op: delete, resource: pods }
        after: allowed
      - id: held
        joins: true
        short: { en: one stays, zh-CN: 留一个 }
        title: { en: 'One Pod goes, and the budget holds the other', zh-CN: 走了一个，预算留住另一个 }
        text:
          en: |-
            kubectl asked for both, as before. The first eviction used up the budget, so the second is refused. That Pod serves every visitor while the new one starts on node-1.
          zh-CN: |-
            kubectl 和上次一样，要驱逐两个。第一个用完了预算，第二个就被拒绝。新 Pod 在 node-1 上启动的这段时间，访客全由留下的 Pod 接待。
        hops:
          - { type: request, from: kubectl, subresource: eviction }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: response, subresource: eviction, status: '429' }
        proof: { kind: object, key: poddisruptionbudgets/default/web, fields: [spec.minAvailable, status.currentHealthy, status.disruptionsAllowed] }
        on: { type: response, subresource: eviction, status: '429' }
        after: first-gone
      - id: second-evicted
        short: { en: its turn, zh-CN: 轮到第二个 }
        title: { en: 'The new Pod is ready, so the second may go', zh-CN: 新 Pod 就绪，第二个才走 }
        text:
          en: |-
            Two were ready again, so kubectl's next try got through. The budget counts ready Pods, and trusts your **readiness probe**. Without one, a Pod counts as ready while it's still starting.
          zh-CN: |-
            就绪的又有 2 个了，kubectl 再试一次就通过了。预算只数就绪的 Pod，靠的是**就绪探针**。没有探针，还在启动的 Pod 也会算作就绪。
        hops:
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
          - { type: response, subresource: eviction, status: '201' }
        proof: { kind: none }
        on: { type: response, subresource: eviction, status: '201' }
        after: held
      - id: emptied
        known: true
        short: { en: empty, zh-CN: 腾空了 }
        title: { en: 'node-2 is empty, and the shop never closed', zh-CN: node-2 空了，小店没关过门 }
        text:
          en: |-
            This drain took longer than the first, and lost no visitor. That's the deal: the machine waits for the shop.
          zh-CN: |-
            这次腾空比第一次慢，但一个访客也没丢。预算的作用就是让机器等小店。
        hops:
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '2' }
        after: second-evicted
    questions:
      - id: power-cut
        after: emptied
        ask:
          en: Suppose node-1 loses power tonight. Does the budget keep the shop open?
          zh-CN: 假如今晚 node-1 断电，预算能让小店不关门吗？
        options:
          - id: stays
            text: { en: 'Yes, one Pod has to stay', zh-CN: 能，至少会留一个 }
            right: false
            because:
              en: A budget can only refuse an eviction, and a power cut doesn't ask.
              zh-CN: 预算只能拒绝驱逐请求，断电可不会先来申请。
          - id: closes
            text: { en: 'No, the shop closes', zh-CN: 不能，小店会关门 }
            right: true
            because:
              en: A budget can only refuse an eviction, and a power cut doesn't ask.
              zh-CN: 预算只能拒绝驱逐请求，断电可不会先来申请。
    expect:
      - answered: default/web
  - id: together
    title: { en: node-2 is back, zh-CN: node-2 回来了 }
    intro:
      en: node-2 has had its reboot. Open it again.
      zh-CN: node-2 重启完了，解除隔离。
    do:
      - kubectl: uncordon node-2
    milestones:
      - id: together
        short: { en: one node, zh-CN: 挤在一起 }
        title: { en: Both Pods share one power cable, zh-CN: 两个 Pod 共用一根电源线 }
        text:
          en: |-
            The drains have left both Pods on node-1. If it dies, the shop is closed for six minutes, budget or not. Only a Pod on another machine helps against that.

            `kubectl delete pod` and rolling updates don't ask the budget, either. It only guards against those who ask for an eviction, such as a drain or a cluster autoscaler.
          zh-CN: |-
            腾空之后，两个 Pod 都留在了 node-1 上。这台机器一断电，小店就要关 6 分钟，有预算也没用。只有别的机器上也有 Pod，才防得住。

            `kubectl delete pod` 和滚动更新也不受预算限制。预算只管驱逐请求，比如腾空节点，或者集群自动缩容。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: nodes }
          - { type: watch, resource: nodes, toKind: kube-scheduler }
        proof: { kind: none }
        on: { type: storage, op: put, resource: nodes, object: node-2, taints: '/^$/' }
        after: emptied
  - id: spread
    title: { en: Apart, zh-CN: 打散 }
    intro:
      en: Ask for the Pods to be spread over the nodes.
      zh-CN: 要求把 Pod 分散到各个节点。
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
          - event: { type: storage, resource: replicasets, wanted: '0' }
          - pods: { prefix: web-, count: 2 }
    milestones:
      - id: old-empty
        short: { en: replaced, zh-CN: 替换 }
        title: { en: The Pods are replaced, zh-CN: Pod 换成了新的 }
        text:
          en: The Pods are replaced.
          zh-CN: Pod 换成了新的。
        on: { type: storage, op: put, resource: replicasets, wanted: '0' }
        after: together
      - id: apart
        joins: true
        short: { en: spread, zh-CN: 打散 }
        title: { en: Each node gets one Pod, zh-CN: 每个节点一个 Pod }
        text:
          en: |-
            A **topology spread constraint** keeps the Pods apart: from node to node, their numbers may differ by one at most. It only counts when a Pod is placed. Your change began a rolling update, so both were placed again.

            Without it, the scheduler only prefers to spread. `nodeTaintsPolicy: Honor` leaves cordoned nodes out of the count, or a replacement would stay `Pending` during a drain. `matchLabelKeys` counts each version by itself.
          zh-CN: |-
            **拓扑分布约束**规定，各节点上的 Pod 数最多相差 1 个。约束只在调度时起作用。这次修改触发了滚动更新，所以两个 Pod 都重新调度了一遍。

            不写约束，调度器只是尽量打散。`nodeTaintsPolicy: Honor` 表示不算已隔离的节点，否则腾空期间，替补会一直 `Pending`。`matchLabelKeys` 让每个版本各算各的。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
          - { type: runtime, step: container-started }
        proof: { kind: file, name: spread.yaml, fields: [topologySpreadConstraints] }
        on: { type: storage, op: delete, resource: pods }
        after: old-empty
    expect:
      - pods: { prefix: web-, node: node-1, ready: true, count: 1 }
      - pods: { prefix: web-, node: node-2, ready: true, count: 1 }
      - answered: default/web
  - id: cart
    title: { en: Another team's YAML, zh-CN: 别的团队的 YAML }
    intro:
      en: Another team adds a shopping cart.
      zh-CN: 别的团队加了一个购物车。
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
        title: { en: The cart looks just as safe. Is it?, zh-CN: 购物车看着也稳，真的吗？ }
        text:
          en: |-
            Two Pods, spread, with a probe and a budget. And yet one line of its YAML will cost visitors. You needn't wait for that day: Vitrine can rehearse every drain, power cut and update on copies of this cluster.
          zh-CN: |-
            两个 Pod，打散了，有探针，也有预算。可 YAML 里还有一行，迟早会丢访客。不用等到那一天，Vitrine 可以复制这个集群，把腾空、断电和更新都演练一遍。
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/cart, readyReplicas: '2' }
        after: apart
recap:
  - lead: { en: Drain, zh-CN: 腾空 }
    text:
      en: It evicts all Pods of a node at once. New ones only start after that.
      zh-CN: 节点上的 Pod 同时被驱逐，之后新的才开始启动。
  - lead: { en: Budget, zh-CN: 预算 }
    text:
      en: It makes a drain wait for ready Pods. With none to spare, the drain waits forever.
      zh-CN: 让腾空等新 Pod 就绪。一个也不许少，就永远等下去。
  - lead: { en: Spread, zh-CN: 打散 }
    text:
      en: A power cut asks no budget. Only a Pod on another node helps.
      zh-CN: 断电不看预算，只有别的节点上的 Pod 才顶得上。
experiment:
  question: { en: Can you drain a node unnoticed?, zh-CN: 腾空节点，能不能不丢访客？ }
  story:
    en: You drain node-1, which has all Pods. The visitors need two, and a new one takes 10 seconds to start.
    zh-CN: Pod 都在要腾空的 node-1 上。至少要 2 个才接待得过来，新 Pod 启动要 10 秒。
  lesson:
    en: 'Let the budget ask for as many Pods as your visitors need, and run one more. It only works with a probe.'
    zh-CN: 访客需要几个 Pod，预算就写几个，副本再多 1 个。前提是有就绪探针。
  reached: { en: 'Every visitor got a page, and the node was empty after {took} seconds.', zh-CN: '每位访客都打开了页面，{took} 秒后节点腾空。' }
  knobs:
    - { file: web.yaml, field: spec.minAvailable, values: [0, 1, 2, 3], help: { en: 'How many ready Pods a drain must leave', zh-CN: '腾空时，至少留几个就绪的 Pod' } }
    - { file: web.yaml, field: spec.replicas, values: [2, 3, 4], help: { en: 'How many Pods the shop runs', zh-CN: '小店运行几个 Pod' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].readinessProbe', values: [off, on], start: on, help: { en: 'Not ready until the Pod answers', zh-CN: '探测通过了，才算就绪' } }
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
  topology: { etcd: 1, nodes: 2, balancer: [node-2] }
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
    - { id: drained, after: drain, on: { type: output, stdout: /drained/ }, mark: { en: drained, zh-CN: 腾空完成 } }
  lanes: [{ pods: web-, by: node }]
  rows: 8
  measures:
    lost: { count: lost, atMost: 0, unit: { en: visitors lost, zh-CN: 位访客流失 }, singular: { en: visitor lost, zh-CN: 位访客流失 } }
    took:
      from: drain
      to: drained
      atMost: 60
      unit: { en: s to drain, zh-CN: 秒腾空 }
      missed: { en: 'The Pods leave one at a time, so the drain takes {took} seconds.', zh-CN: 'Pod 一次只走一个，所以腾空要 {took} 秒。' }
      never: { en: 'Of {replicas} Pods, {minAvailable} must stay. None may go, so the drain never ends.', zh-CN: '一共 {replicas} 个 Pod，却要留 {minAvailable} 个。一个也不许走，腾空永远完不成。' }
    pods:
      knob: replicas
      atMost: 3
      unit: { en: replicas, zh-CN: 个副本 }
      missed: { en: 'That works, but you pay for {replicas} Pods all year. Fewer will do.', zh-CN: '行是行，可平时也得养着 {replicas} 个 Pod。再少一点也够。' }
  tour:
    - set: { replicas: 2, minAvailable: 0, readinessProbe: on }
      say: { en: 'This budget allows everything, so it’s as good as none.', zh-CN: 这个预算什么都允许，等于没有。 }
    - set: { replicas: 2, minAvailable: 2, readinessProbe: on }
      say: { en: 'Both have to stay. No visitor is lost, but look at the drain.', zh-CN: 两个都得留下。访客一个没丢，可是腾空呢？ }
    - set: { replicas: 3, minAvailable: 2, readinessProbe: off }
      say: { en: 'One Pod to spare, but no probe: the budget counts Pods that are still starting.', zh-CN: 多了一个 Pod，却没有探针，预算把还在启动的也算上了。 }
    - set: { replicas: 3, minAvailable: 2, readinessProbe: on }
challenges:
  - id: keep-the-budget
    title:
      en: Get the blocked drain through without touching the budget
      zh-CN: 不改预算，让卡住的腾空完成
    hint:
      en: 'The budget wants two ready Pods. Give it one to spare with `kubectl scale deployment web --replicas=3`, and then try `kubectl drain node-2` again.'
      zh-CN: '预算要求 2 个就绪的 Pod。先用 `kubectl scale deployment web --replicas=3` 多加一个，再试一次 `kubectl drain node-2`。'
    from: blocked
    compare:
      en: In the lesson, you lowered the budget.
      zh-CN: 这一课里，你放宽了预算。
    goal:
      - says: { en: The budget has allowed an eviction, zh-CN: 预算放行了一次驱逐 }
        when:
          - event: { type: response, subresource: eviction, status: '201' }
      - says: { en: node-2 is empty, zh-CN: node-2 空了 }
        when:
          - pods: { prefix: web-, node: node-2, count: 0 }
    broken: { en: 'The budget was changed, or a visitor was lost', zh-CN: 预算被改了，或者丢了访客 }
    keep:
      - answered: default/web
      - never: { type: request, from: kubectl, resource: poddisruptionbudgets, method: [PATCH, PUT, DELETE] }
  - id: apart-again
    title:
      en: Drain node-1, and end with a Pod on each node again
      zh-CN: 腾空 node-1，再让两个节点各有一个 Pod
    hint:
      en: 'After `kubectl drain node-1` and `kubectl uncordon node-1`, nothing moves back. `kubectl rollout restart deployment/web` has the Pods placed again.'
      zh-CN: '执行 `kubectl drain node-1` 和 `kubectl uncordon node-1` 以后，Pod 不会自己搬回来。`kubectl rollout restart deployment/web` 会换上新 Pod，重新调度。'
    from: apart
    compare:
      en: In the lesson, each drain left both Pods on one node.
      zh-CN: 这一课里，每次腾空以后，两个 Pod 都挤在一个节点上。
    goal:
      - says: { en: node-1 was empty, zh-CN: node-1 腾空过 }
        stays: true
        when:
          - pods: { prefix: web-, node: node-1, count: 0 }
      - says: { en: 'After that, each node has a ready Pod', zh-CN: 之后，每个节点都有就绪的 Pod }
        follows: true
        when:
          - pods: { prefix: web-, node: node-1, ready: true, deleting: false }
          - pods: { prefix: web-, node: node-2, ready: true, deleting: false }
    broken: { en: A visitor was lost, zh-CN: 丢了访客 }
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
    - turn: cordoned
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch node node-1 -p '{"spec":{"unschedulable":true}}'
    - turn: cordoned
      if: it closes the other node
      outcome: open
      do:
        - kubectl: cordon node-2
    - turn: both-evicted
      if: it has the usual flag
      outcome: reached
      do:
        - kubectl: drain node-1 --ignore-daemonsets
    - turn: both-evicted
      if: it drains the other node
      outcome: open
      do:
        - kubectl: drain node-2
    - turn: budget-asked
      if: it gives a share
      outcome: reached
      do:
        - kubectl: create poddisruptionbudget web --min-available=100% --selector app=web
    - turn: budget-asked
      if: it has another number
      outcome: open
      do:
        - kubectl: create pdb web --selector=app=web --min-available=1
