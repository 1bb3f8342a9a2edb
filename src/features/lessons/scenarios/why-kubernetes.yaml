# The same small shop twice: with Docker on one machine, and with Kubernetes on three. Then a container crashes, and machines lose power.
name: why-kubernetes
title: { en: Docker works. Why Kubernetes?, zh-CN: 有了 Docker，为什么还要 Kubernetes？ }
about:
  en: >-
    This shop runs on Docker, on one machine. Visitors come and get their page. So what's Kubernetes for? Open the same shop on both,
    and then have a really bad day.
  zh-CN: >-
    这家小店用 Docker 开在一台机器上，访客一来就能打开页面，挺好的。那 Kubernetes 有什么用？用它把同样的店再开一家，然后让机器出事，看哪家还开着。
moment: dark
seed: 6
topology:
  controlPlanes: 1
  etcd: 3
  nodes: 3
  docker: true
  balancer: [node-3]
  # A shop that closes at once would lose a request to one drain in ten. The lesson about Services teaches that.
  images: { 'nginx:1.29': { lingers: 2s } }
settle: 20s
view: row
look: [docker-host]
prepare:
  - kubectl: create service loadbalancer shop --tcp=80:80
  - kubectl: docker run -d --name shop --restart=always -p 80:80 nginx:1.29
  - wait: 4s
  - requests: { service: docker-host/shop }
  - wait: 8s
chapters:
  - id: crash
    title: { en: A shop on Docker, zh-CN: Docker 上的小店 }
    intro:
      en: The shop crashes, with visitors in it.
      zh-CN: 访客正逛着，小店的程序崩溃了。
    do:
      - fault: { fault: container-crash, target: docker-host/shop }
      - wait: 6s
    milestones:
      - id: one-command
        short: { en: open, zh-CN: 营业 }
        title: { en: The shop is open, zh-CN: 小店开着 }
        text:
          en: One `docker run`, and the shop is open.
          zh-CN: 一条 `docker run`，小店就开门了。
        on: { type: packet, step: answered }
      - id: started-again
        joins: true
        short: { en: restarted, zh-CN: 重启 }
        title: { en: Docker restarts it within a second, zh-CN: 不到一秒，Docker 就把它重启了 }
        text:
          en: |-
            A few visitors were out of luck, and that's all. As long as this machine is fine, Docker keeps your shop open. And when the machine isn't fine?

            Docker restarts a crashed container because of `--restart=always`. Without it, the container stays down.
          zh-CN: |-
            只有几个访客没打开页面。只要机器没事，Docker 就能让小店一直开着。可要是机器出了事呢？

            Docker 会重启崩溃的容器，是因为启动时加了 `--restart=always`。不加，容器就一直停着。
        look: [docker-host]
        hops:
          - { type: runtime, step: container-exited, pod: docker-host/shop }
          - { type: runtime, step: container-started, pod: docker-host/shop }
        proof: { kind: none }
        on: { type: runtime, step: container-started, pod: docker-host/shop }
        after: one-command
  - id: cluster-shop
    title: { en: The same shop on Kubernetes, zh-CN: 同样的店，开在 Kubernetes 上 }
    intro:
      en: Open the same shop on Kubernetes, in three copies.
      zh-CN: 在 Kubernetes 上开同样的店，开三份。
    do:
      - kubectl: create deployment shop --image=nginx:1.29 --replicas=3
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
      - wait: 3s
    milestones:
      - id: three-machines
        turn:
          ask:
            en: Open the same shop on Kubernetes, with 3 copies.
            zh-CN: 在 Kubernetes 上开同样的店，开 3 份。
          form: blank
          gap: '3'
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '3', images: 'nginx:1.29' }
        short: { en: three machines, zh-CN: 三台机器 }
        title: { en: Kubernetes finds a machine for each copy, zh-CN: Kubernetes 给每一份都找好了机器 }
        text:
          en: |-
            Three machines, or **nodes**, form one **cluster**. Each copy of the shop is a **Pod**: Kubernetes' wrapper around a container. You asked for three and never said where they should go. You say what you want, and Kubernetes sees to the rest.

            The part that sees to it stands above the machines. It's called the **control plane**. The lesson “Who does what in a cluster?” introduces its programs.
          zh-CN: |-
            三台机器组成一个**集群**，每台叫一个**节点**。每份小店是一个 **Pod**，也就是 Kubernetes 给容器套的一层外壳。你只说要三份，放在哪里，由 Kubernetes 安排。

            负责安排的是画在机器上方的**控制平面**（Master）。“集群里，谁负责什么？”那一课会逐个介绍它的组件。
        look: [docker-host, nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: started-again
  - id: open-doors
    title: { en: Visitors for both, zh-CN: 两家都有访客 }
    intro:
      en: Now both shops get the same number of visitors.
      zh-CN: 现在两家店的访客一样多。
    do:
      - requests: { service: default/shop }
      - wait: 9s
    milestones:
      - id: one-address
        short: { en: one address, zh-CN: 一个地址 }
        title: { en: One address leads to all three Pods, zh-CN: 三个 Pod，对外只有一个地址 }
        text:
          en: |-
            The green line is that address. Kubernetes calls it a **Service**, and it was set up before. The three Pods take turns behind it. Visitors can't tell which one they got.
          zh-CN: 连着三个 Pod 的绿线就是这个地址，叫 **Service**，事先已经建好。访客只管访问它，后面的三个 Pod 轮流接待。
        look: [docker-host, nodes]
        hops:
          - { type: traffic-request, from: kubectl }
        proof: { kind: none }
        on: { type: packet, step: answered, pod: '/^default\/shop-/' }
        after: three-machines
    questions:
      - id: which-shop-sells
        after: one-address
        ask:
          en: Two machines lose power, docker-host and node-1. Which shop still sells?
          zh-CN: docker-host 和 node-1 同时断电。哪家店还开着？
        options:
          - id: docker
            text: { en: The one on Docker, zh-CN: Docker 那家 }
            right: false
            because:
              en: Docker restarts a container on its own machine only, and that machine is dark.
              zh-CN: Docker 只会在自己这台机器上重启容器，而这台机器正断着电。
          - id: kubernetes
            text: { en: The one on Kubernetes, zh-CN: Kubernetes 那家 }
            right: true
            because:
              en: Two of its three copies are on machines that still have power.
              zh-CN: 三份里有两份在没断电的机器上。
          - id: none
            text: { en: Neither of them, zh-CN: 两家都关了 }
            right: false
            because:
              en: Kubernetes lost one copy, but the other two are still open.
              zh-CN: Kubernetes 那家少了一份，另外两份还开着。
  - id: power-cut
    title: { en: The power fails, zh-CN: 停电 }
    intro:
      en: Watch the visitors on both sides.
      zh-CN: 看看两边的访客。
    do:
      - fault: { fault: host-down, target: docker-host }
        as: docker-power
      - fault: { fault: host-down, target: node-1 }
        as: node-power
      - wait: 13s
    milestones:
      - id: dark
        turn:
          ask:
            en: Cut the power to docker-host and node-1.
            zh-CN: 切断 docker-host 和 node-1 的电源。
          form: switch
          goal:
            - host: { name: docker-host, up: false }
            - host: { name: node-1, up: false }
        short: { en: no power, zh-CN: 断电 }
        title: { en: 'One shop is closed, the other one limps', zh-CN: 一家关了，另一家时好时坏 }
        text:
          en: |-
            The cluster hasn't noticed yet. It still sends every third visitor to node-1, where they wait for nothing. Will it find out without you?
          zh-CN: |-
            集群还不知道 node-1 断了电，照样把三分之一的访客转过去，让他们白等。你不去处理，它自己能发现吗？
        look: [docker-host, nodes]
        hops:
          - { type: host, step: down, target: docker-host }
          - { type: host, step: down, target: node-1 }
        proof: { kind: none }
        on: { type: packet, step: timed-out }
        after: one-address
  - id: noticed
    title: { en: A minute later, zh-CN: 一分钟后 }
    intro:
      en: Do nothing. Just wait.
      zh-CN: 什么都不做，等着。
    do:
      - until:
          - node: { name: node-1, ready: Unknown }
      - wait: 15s
    milestones:
      - id: silent
        short: { en: silent, zh-CN: 失联 }
        title: { en: node-1 has gone quiet, zh-CN: node-1 失联了 }
        text:
          en: node-1 hasn't checked in for 50 seconds.
          zh-CN: node-1 已经 50 秒没有消息。
        on: { type: storage, op: put, resource: nodes, object: node-1, ready: Unknown }
        after: dark
      - id: off-the-list
        joins: true
        short: { en: off the list, zh-CN: 不再转发 }
        title: { en: Kubernetes takes node-1 off the list, zh-CN: 集群不再把访客转给 node-1 }
        text:
          en: |-
            Each node sends a **heartbeat** to the **control plane**, drawn above them, every 10 seconds. node-1 missed five in a row, so it's off the list. Every visitor gets a page again, and your phone never rang.
          zh-CN: |-
            每个节点每 10 秒向上方的**控制平面**（Master）发一次**心跳**，node-1 却一连 50 秒没有消息。绕开它以后，访客又都能打开页面了，你的手机一声都没响。
        look: [docker-host, nodes]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: [PUT, PATCH], resource: nodes }
          - { type: request, fromKind: kube-controller-manager, method: PUT, resource: endpointslices }
        proof: { kind: none }
        on:
          - { type: network, step: rules-synced, process: node-2/kube-proxy }
          - { type: network, step: rules-synced, process: node-3/kube-proxy }
          # The record of the Deployment counts two, too.
          - { type: storage, op: put, resource: deployments, object: default/shop }
          # This comes 5 s later. By then the last lost request has left the traffic lane.
          - { type: storage, op: put, resource: nodes, object: node-1, taints: '/unreachable:NoExecute/' }
        after: silent
  - id: replaced
    title: { en: Three again, zh-CN: 又是三份 }
    intro:
      en: Give it five more minutes.
      zh-CN: 再等五分钟。
    do:
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 3 }
      - wait: 5s
    milestones:
      - id: three-again
        short: { en: three again, zh-CN: 又是三份 }
        title: { en: Kubernetes replaces the lost copy, zh-CN: 少了的那一份，集群补上了 }
        text:
          en: |-
            After five minutes, Kubernetes stops waiting for node-1 and starts a new Pod elsewhere. You asked for three once. That's the **desired state**, and Kubernetes keeps restoring it: **self-healing**. The shop on Docker is still closed.
          zh-CN: |-
            5 分钟后，集群不再等 node-1，在别的节点上补了一个 Pod。当初说好三份，这就是**期望状态**；少了自动补上，叫**自愈**。Docker 那家店还关着。
        look: [docker-host, nodes]
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: request, fromKind: kube-scheduler, method: POST, subresource: binding }
          - { type: runtime, step: container-started }
        proof: { kind: none }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: off-the-list
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 3 }
  - id: power-back
    title: { en: Power again, zh-CN: 恢复供电 }
    intro:
      en: The power comes back.
      zh-CN: 恢复供电。
    do:
      - heal: docker-power
      - heal: node-power
      - wait: 25s
    milestones:
      - id: docker-back
        short: { en: it starts, zh-CN: 启动 }
        title: { en: Docker starts the shop, zh-CN: Docker 启动小店 }
        text:
          en: Docker starts the shop.
          zh-CN: Docker 启动小店。
        on: { type: runtime, step: container-started, pod: docker-host/shop }
        after: three-again
      - id: open-again
        joins: true
        short: { en: open again, zh-CN: 重新开门 }
        title: { en: 'The machine is back, and so is the shop on Docker', zh-CN: 恢复供电，Docker 那家也开了 }
        text:
          en: |-
            Can your shop be closed for a few hours? Then Docker on one machine is enough. Kubernetes takes several machines and a lot more learning. It's for shops that can't close.
          zh-CN: |-
            如果小店偶尔关几个小时也不要紧，一台机器加 Docker 就够了。Kubernetes 要用好几台机器，也要多学不少东西，适合不能关门的店。
        look: [docker-host, nodes]
        hops:
          - { type: host, step: up, target: docker-host }
          - { type: runtime, step: container-started, pod: docker-host/shop }
          - { type: request, fromKind: kubelet, method: PUT, resource: leases }
        proof: { kind: none }
        on:
          - { type: request, from: node-2/kubelet, method: PUT, resource: leases }
          - { type: request, from: node-3/kubelet, method: PUT, resource: leases }
        after: docker-back
recap:
  - lead: { en: 1 machine, zh-CN: 1 台机器 }
    text:
      en: Docker looks after this one. It restarts a crashed container, but never on another machine.
      zh-CN: Docker 只管这一台。容器崩溃了它会重启，但不会换到别的机器上。
  - lead: { en: 6 minutes, zh-CN: 6 分钟 }
    text:
      en: The shop on Docker was closed that long. Without power, it still would be.
      zh-CN: Docker 那家店关了这么久。要是一直不恢复供电，就会一直关着。
  - lead: { en: 3 copies, zh-CN: 3 份 }
    text:
      en: You asked for them once. Kubernetes saw that one was missing and replaced it.
      zh-CN: 你只说过一次。少了一份，Kubernetes 自己发现，自己补上。
advice:
  title: { en: Is it worth it for you? Five questions, zh-CN: 对你来说值得吗？五个问题 }
  questions:
    - ask: { en: 'How many programs do you run? Count the shop, its database, its search.', zh-CN: 你要运行几个程序？小店、数据库、搜索，各算一个 }
      options:
        - { text: { en: 1 to 3, zh-CN: 1 到 3 个 }, points: 0 }
        - { text: { en: 4 to 10, zh-CN: 4 到 10 个 }, points: 1 }
        - { text: { en: more, zh-CN: 更多 }, points: 2 }
    - ask: { en: How many machines do they need?, zh-CN: 需要几台机器？ }
      options:
        - { text: { en: one, zh-CN: 1 台 }, points: 0 }
        - { text: { en: 2 or 3, zh-CN: 2 到 3 台 }, points: 1 }
        - { text: { en: more, zh-CN: 更多 }, points: 2 }
    - ask: { en: How often do you release a new version?, zh-CN: 多久发布一次新版本？ }
      options:
        - { text: { en: every month, zh-CN: 每月 }, points: 0 }
        - { text: { en: every week, zh-CN: 每周 }, points: 1 }
        - { text: { en: every day, zh-CN: 每天 }, points: 2 }
    - ask: { en: How bad is an hour offline?, zh-CN: 停机一小时有多严重？ }
      options:
        - { text: { en: it's fine, zh-CN: 没关系 }, points: 0 }
        - { text: { en: annoying, zh-CN: 挺麻烦 }, points: 1 }
        - { text: { en: very bad, zh-CN: 很严重 }, points: 3 }
    - ask: { en: 'Who''ll look after it?', zh-CN: 谁来维护？ }
      options:
        - { text: { en: nobody has time, zh-CN: 都没空 }, points: -2 }
        - { text: { en: one of us on the side, zh-CN: 有人兼顾 }, points: 0 }
        - { text: { en: a team, zh-CN: 一个团队 }, points: 1 }
  answers:
    - least: -99
      text:
        en: '**Docker is enough.** Let it restart crashed containers, keep a backup elsewhere, and come back when you''ve grown.'
        zh-CN: '**用 Docker 就够了。** 让它自动重启，在别处留一份备份。业务变大了再回来看看。'
    - least: 3
      text:
        en: '**Try something in between.** Many providers run your containers on several machines, and you don''t look after any of them.'
        zh-CN: '**先看看折中的办法。** 很多云厂商能在多台机器上替你运行容器，你不用维护机器。'
    - least: 6
      text:
        en: '**Kubernetes is worth it.** Start with a cluster that a provider runs for you, unless your own team wants to.'
        zh-CN: '**Kubernetes 值得用。** 除非自己有团队来维护，不妨先用云厂商托管的集群。'
challenges:
  - id: five-copies
    title:
      en: The shop is packed. Run five copies on Kubernetes
      zh-CN: 访客太多了，把集群里的小店加到五份
    hint:
      en: 'The number at the end says how many copies you want: `kubectl scale deployment shop --replicas=5`.'
      zh-CN: 最后的数字就是你要的份数：`kubectl scale deployment shop --replicas=5`。
    line: kubectl scale deployment shop --replicas=5
    gap: '5'
    from: open-again
    compare:
      en: With Docker, you'd start each copy yourself, and find a machine for it.
      zh-CN: 用 Docker 的话，每一份都要自己启动，还得自己找机器。
    goal:
      - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 5 }
  - id: without-a-loss
    title:
      en: Turn node-2 off without losing a visitor
      zh-CN: 关掉 node-2，一个访客也不能丢
    hint:
      en: 'Move its copies away first: `kubectl drain node-2`. Then point at node-2 in the picture and cut its power.'
      zh-CN: 先把 node-2 上的小店挪走：`kubectl drain node-2`。然后在图上指向 node-2，切断它的电源。
    from: open-again
    compare:
      en: In the lesson, the sudden power cut cost Kubernetes some visitors, too.
      zh-CN: 这一课里是突然断电，集群里的小店也丢了一些访客。
    goal:
      - says: { en: node-2 has no copy of the shop left, zh-CN: node-2 上的小店都挪走了 }
        when:
          - pods: { prefix: shop-, node: node-2, count: 0 }
      - says: { en: node-2 has no power, zh-CN: node-2 已断电 }
        when:
          - host: { name: node-2, up: false }
      - says: { en: Three copies run on other machines, zh-CN: 三份都在别的机器上运行 }
        when:
          - pods: { prefix: shop-, node: node-2, deleting: false, count: 0 }
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 3 }
      # By then, a request that was still sent there has timed out.
      - says: { en: 'A minute without power, and no visitor lost', zh-CN: 断电满一分钟，访客一个没丢 }
        when:
          - host: { name: node-2, up: false }
        lasts: 60s
    broken: { en: A visitor waited in vain, zh-CN: 有访客白等了 }
    keep:
      - answered: default/shop
tests:
  # Client requests need no cause, and timers detect the missing heartbeats.
  withoutCause: [dark, silent, off-the-list, three-again, open-again]
  solutions:
    five-copies:
      - kubectl: scale deployment shop --replicas=5
    without-a-loss:
      - kubectl: drain node-2
      - wait: 20s
      - fault: { fault: host-down, target: node-2 }
  attempts:
    - challenge: without-a-loss
      if: a power cut loses a client
      outcome: broken
      do:
        - fault: { fault: host-down, target: node-2 }
        - wait: 4s
    - turn: three-machines
      if: it corrects the number
      outcome: reached
      do:
        - kubectl: create deploy shop --image=nginx:1.29 --replicas=2
        - kubectl: scale deploy shop --replicas=3
    - turn: three-machines
      if: it has another number
      outcome: open
      do:
        - kubectl: create deployment shop --image=nginx:1.29 --replicas=5
    - turn: dark
      if: node-1 goes first
      outcome: reached
      do:
        - fault: { fault: host-down, target: node-1 }
        - fault: { fault: host-down, target: docker-host }
    - turn: dark
      if: only one machine loses power
      outcome: open
      do:
        - fault: { fault: host-down, target: docker-host }
