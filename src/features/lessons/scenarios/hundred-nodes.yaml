# A cluster of a hundred nodes: a wish for two hundred Pods, and a machine that dies among many.
name: hundred-nodes
title: { en: Does this work with 100 machines?, zh-CN: 100 台机器，也能这样管吗？ }
about:
  en: >-
    So far you had three machines. Here are a hundred, each a small tile, and all of them are empty. They have one scheduler and one set of
    controllers, like your three. You're about to ask for 200 Pods.
  zh-CN: >-
    前面都是 3 台机器。这里有 100 台，每台是一个小格，现在都空着。管它们的还是一个调度器、一组控制器。你马上要启动 200 个 Pod。
moment: dark
seed: 7
topology: { controlPlanes: 1, etcd: 3, nodes: 100 }
settle: 25s
prepare:
  - kubectl: create service loadbalancer web --tcp=80:80
  - wait: 1s
chapters:
  - id: deploy
    title: { en: 200 copies, zh-CN: 200 个副本 }
    intro:
      en: One command, one number.
      zh-CN: 一条命令，一个数字。
    do:
      - kubectl: create deployment web --image=nginx:1.28 --replicas=200
      - until:
          - pods: { prefix: web-, phase: Running, ready: true, count: 200 }
      - requests: { service: default/web, perSecond: 20 }
      - wait: 5s
    milestones:
      - id: submitted
        turn:
          ask:
            en: Create a Deployment `web` with 200 copies of `nginx:1.28`.
            zh-CN: 用镜像 `nginx:1.28` 创建 Deployment `web`，要 200 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/web, wanted: '200', images: 'nginx:1.28' }
        short: { en: submit, zh-CN: 提交 }
        title: { en: One line asks for 200 copies, zh-CN: 一行命令，要 200 个副本 }
        text:
          en: |-
            It's the same command as for one copy, with another number. And it makes one small record, whatever the number is.
          zh-CN: |-
            和要 1 个副本是同一条命令，只是数字不同。存进 etcd 的也只是一条小小的记录。
        look: [kubectl, nodes]
        on: { type: request, from: kubectl, method: POST, resource: deployments }
      - id: first-pod
        short: { en: 1st Pod, zh-CN: 第一个 }
        title: { en: 'First one Pod, then two, then four', zh-CN: 先建 1 个，再建 2 个，再建 4 个 }
        text:
          en: |-
            Suppose a quota forbids new Pods. Then all 200 requests would fail for the same reason. So the ReplicaSet controller tries one first. It works, and the number doubles each time. This is called **slow start**.

            After that, a limit of 20 requests a second keeps the controller from flooding kube-apiserver.
          zh-CN: |-
            万一配额不够，200 次请求会因为同一个原因全部失败。所以 ReplicaSet 控制器先试 1 个，成功了，再一批批翻倍。这叫**慢启动**。

            之后还有每秒 20 次请求的限制，免得 kube-apiserver 应付不过来。
        look: [kube-controller-manager-1, nodes]
        hops:
          - { type: watch, event: ADDED, resource: replicasets, toKind: kube-controller-manager }
          - { type: reconcile, step: start, controller: replicaset-controller }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
        on: { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
        from: submitted
      - id: first-choice
        short: { en: scheduler, zh-CN: 调度 }
        title: { en: 'The scheduler compares all hundred', zh-CN: 调度器把 100 个节点都比一遍 }
        text:
          en: |-
            The table shows a few of them. In a still larger cluster, that would take too long. There the scheduler stops **filtering** when it has found enough nodes that fit, and **scores** only those.

            Above 100 nodes, `percentageOfNodesToScore` says how many are enough: about half, and fewer the more there are.
          zh-CN: |-
            表里只列了其中几个。集群再大，全比一遍就太慢了。那时**预选**找到足够多的节点就停，**优选**只给这些节点打分。

            超过 100 个节点时，由 `percentageOfNodesToScore` 决定看多少，大约一半，节点越多比例越小。
        look: [kube-scheduler-1, nodes]
        hops:
          - { type: watch, event: ADDED, resource: pods, toKind: kube-scheduler }
          - { type: schedule, pod: '/web-/' }
        on: { type: schedule, pod: '/^default\/web-/' }
        from: first-pod
      - id: all-ready
        short: { en: 200 of 200, zh-CN: 200 / 200 }
        title: { en: '200 Pods run, two on each machine', zh-CN: 200 个 Pod 都在运行，每台 2 个 }
        text:
          en: |-
            There was no plan for that. A machine that already has a copy gets fewer points for the next one, so that one goes elsewhere. Do that 200 times, and it comes out even.
          zh-CN: |-
            事先没有计划。节点上已经有一个副本，下一个在这里得分就低，于是去了别处。这样选上 200 次，自然就均匀了。
        look: [nodes]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
          - { type: runtime, step: container-started }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        proof: { kind: object, key: deployments/default/web, fields: [spec.replicas, status.readyReplicas] }
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '200' }
        from: submitted
    questions:
      - id: how-many-first
        after: submitted
        ask:
          en: 200 Pods are missing. How many do the controllers try to create at first?
          zh-CN: 缺 200 个 Pod，控制器先创建几个？
        options:
          - id: all
            text: { en: All 200, zh-CN: 200 个 }
            right: false
            because:
              en: If one is refused, the other 199 would be, too.
              zh-CN: 如果 1 个建不了，另外 199 个也建不了。
          - id: one
            text: { en: Just 1, zh-CN: 1 个 }
            right: true
            because:
              en: If that one is refused, it saves 199 useless requests.
              zh-CN: 如果这 1 个建不了，就省下了另外 199 次请求。
          - id: one-a-node
            text: { en: '100, one a node', zh-CN: 100 个，每台 1 个 }
            right: false
            because:
              en: Controllers only count Pods. Nodes are the scheduler's job.
              zh-CN: 控制器只管数量，选节点是调度器的事。
      - id: how-are-they-spread
        after: first-choice
        ask:
          en: Each Pod is placed on its own, one after the other. How do the 200 end up?
          zh-CN: Pod 一个接一个地单独安排，最后会怎么分布？
        options:
          - id: even
            text: { en: 'Evenly, two on each', zh-CN: 很均匀，每台 2 个 }
            right: true
            because:
              en: A machine that already has a copy gets fewer points for the next one.
              zh-CN: 节点上已经有一个副本，下一个在这里得分就低。
          - id: filled
            text: { en: 'The first ones are full', zh-CN: 前面满，后面空 }
            right: false
            because:
              en: An empty machine gets a better score, so those come first.
              zh-CN: 越空的节点得分越高，所以先用空的。
          - id: random
            text: { en: 'At random, some have none', zh-CN: 随机，有多有少 }
            right: false
            because:
              en: Only ties are decided at random. After the first Pod, some machines are better than others.
              zh-CN: 只有同分才随机选。有了第一个 Pod 以后，得分就有高有低了。
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, count: 200 }
  - id: one-dies
    title: { en: One dies, zh-CN: 断电一台 }
    intro:
      en: With a hundred machines, one is always about to fail. Cut the power to one.
      zh-CN: 有 100 台机器，总有一台快要出故障。切断其中一台的电源。
    do:
      - fault: { fault: host-down, target: node-41 }
        as: power
      - until:
          - node: { name: node-41, ready: Unknown }
      - wait: 4s
    milestones:
      - id: dark
        short: { en: dark, zh-CN: 断电 }
        title: { en: One of a hundred machines dies, zh-CN: 100 台机器，有 1 台断电 }
        text:
          en: |-
            Two of 200 Pods are gone, so for a while one visitor in a hundred waits in vain. With that many machines, something is always broken. The cluster is made for it.
          zh-CN: |-
            200 个 Pod 里停了 2 个，所以有一小段时间，100 个访客里有 1 个打不开页面。机器一多，出故障就是常事，集群本来就是为此设计的。
        look: [node-41, nodes]
        on: { type: host, step: down }
      - id: unknown
        known: true
        short: { en: Unknown, zh-CN: Unknown }
        title: { en: '50 seconds later, it''s off the list', zh-CN: 50 秒后，不再往那里转发 }
        text:
          en: |-
            No **heartbeat** for 50 seconds, so node-41 is marked `Unknown`, and its Pods get no more visitors. If it stays away for five minutes, they'll be **evicted** and replaced. The other 99 machines aren't affected.

            What if more than 55% of the nodes fell silent at once? That's more likely a broken network than so many dead machines. So the controllers would evict slowly, or not at all.
          zh-CN: |-
            50 秒没有**心跳**，node-41 标为 `Unknown`（未知），上面的 Pod 不再接待访客。再过 5 分钟还不恢复，就**驱逐**它们，另建新的。另外 99 台不受影响。

            要是超过 55% 的节点同时失联，多半是网络坏了，而不是这么多机器一起断电。这时控制器会放慢驱逐，甚至停止。
        look: [node-41, nodes]
        hops:
          - { type: request, fromKind: kube-controller-manager, resource: nodes, subresource: status }
          - { type: request, fromKind: kube-controller-manager, resource: pods, subresource: status }
        on: { type: storage, op: put, resource: nodes, object: $dark.target, ready: Unknown }
        after: dark
    expect:
      - event: { type: storage, resource: deployments, object: default/web, readyReplicas: '198' }
  - id: back
    title: { en: It's back, zh-CN: 恢复供电 }
    intro:
      en: The power is back before the five minutes are over.
      zh-CN: 5 分钟还没到，电就来了。
    do:
      - heal: power
    milestones:
      - id: boots
        short: { en: power on, zh-CN: 恢复供电 }
        title: { en: The machine boots, zh-CN: 机器启动 }
        text:
          en: The machine boots.
          zh-CN: 机器启动。
        on: { type: host, step: up }
        after: dark
      - id: whole
        joins: true
        short: { en: whole again, zh-CN: 复原 }
        title: { en: 200 of 200 again, zh-CN: 又是 200 个 }
        text:
          en: |-
            It was back within five minutes, so its Pods weren't given up. The kubelet restarts their containers. Three machines or a hundred: it's the same story, told more often.
          zh-CN: |-
            不到 5 分钟就恢复了供电，两个 Pod 没有被驱逐，kubelet 重新启动了它们的容器。3 台机器怎么管，100 台也怎么管。
        look: [node-41, nodes]
        hops:
          - { type: host, step: up }
          - { type: runtime, step: container-started }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        on: { type: storage, op: put, resource: deployments, object: default/web, readyReplicas: '200' }
        after: boots
    expect:
      - pods: { prefix: web-, phase: Running, ready: true, count: 200 }
recap:
  - lead: { en: 10 s, zh-CN: 10 秒 }
    text:
      en: One command, and 200 Pods run. The controllers began with a single one.
      zh-CN: 一条命令，200 个 Pod 就运行起来了。控制器最初只建了 1 个。
  - lead: { en: 2 a machine, zh-CN: 每台 2 个 }
    text:
      en: There was no plan. The scheduler just likes to keep copies apart.
      zh-CN: 没有事先计划，只是调度器喜欢把副本分开放。
  - lead: { en: 1 of 100, zh-CN: 1 / 100 }
    text:
      en: One machine died, and 99 didn't care. Once it was back, its kubelet restarted its Pods.
      zh-CN: 一台断电，99 台不受影响。恢复供电以后，kubelet 重新启动了上面的 Pod。
challenges:
  - id: three-hundred
    title: { en: Get 300 copies running within 20 seconds, zh-CN: 20 秒内让 300 个副本同时运行 }
    hint:
      en: '`kubectl scale deployment web` takes a number.'
      zh-CN: '`kubectl scale deployment web` 后面可以给数字。'
    from: whole
    compare:
      en: 'In the lesson, 200 took 10 seconds.'
      zh-CN: 这一课里，200 个副本用了 10 秒。
    within: 20s
    goal:
      - pods: { prefix: web-, phase: Running, ready: true, count: 300 }
  - id: clear-a-node
    title:
      en: Clear node-7 for repair, and keep 200 copies in the end
      zh-CN: 腾空 node-7 以便维修，最后仍有 200 个副本
    hint:
      en: '`kubectl drain node-7` asks its Pods to leave.'
      zh-CN: '`kubectl drain node-7` 会驱逐那里的 Pod。'
    from: whole
    compare:
      en: 'In the lesson, node-41 lost its Pods without warning.'
      zh-CN: 这一课里，node-41 是突然断电的。
    within: 2m
    goal:
      - says: { en: node-7 is empty, zh-CN: node-7 空了 }
        when:
          - pods: { prefix: web-, node: node-7, count: 0 }
      - says: { en: 200 copies run on the other nodes, zh-CN: 200 个副本都在别的节点上运行 }
        follows: true
        when:
          - pods: { prefix: web-, phase: Running, ready: true, deleting: false, count: 200 }
tests:
  # The controller's clock detects the missing heartbeats.
  withoutCause: [unknown]
  solutions:
    three-hundred:
      - kubectl: scale deployment web --replicas=300
    clear-a-node:
      - kubectl: drain node-7
  attempts:
    - turn: submitted
      if: it uses short names
      outcome: reached
      do:
        - kubectl: create deploy web --replicas 200 --image nginx:1.28
    - turn: submitted
      if: it forgets the number
      outcome: open
      do:
        - kubectl: create deployment web --image=nginx:1.28
