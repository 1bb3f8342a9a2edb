# What the kubelet does: it starts again what crashes, is missed only when something happens, and makes room on a full disk.
name: inside-a-node
title: { en: What does a node do all day?, zh-CN: 节点上整天在忙什么？ }
about:
  en: >-
    Your shop runs on node-1. Programs crash there, and disks fill up, but nobody logs in to fix it. One small program takes care of all that.
    What if it stops itself?
  zh-CN: >-
    你的小店在 node-1 上运行。那里的程序会崩溃，磁盘会写满，却从来不用登录上去处理。这些事都由节点上的一个组件照管。要是它自己停了呢？
moment: detour
seed: 7
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: programs
look: [nodes]
prepare:
  - kubectl: apply -f old.yaml
    files:
      old.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: old }
        spec:
          nodeName: node-1
          terminationGracePeriodSeconds: 1
          containers:
            - { name: db, image: 'mongo:7' }
            - { name: report, image: 'tomcat:10' }
  - until:
      - pods: { prefix: old, phase: Running }
  - kubectl: delete pod old
  - kubectl: apply -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 1
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers:
                - name: shop
                  image: nginx:1.29
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions:
                          - { key: kubernetes.io/hostname, operator: In, values: [node-1] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          type: LoadBalancer
          selector: { app: shop }
          ports: [{ port: 80 }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: archive }
        spec:
          nodeName: node-1
          containers:
            - name: archive
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{ name: data, mountPath: /data }]
          volumes:
            - { name: data, emptyDir: {} }
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true }
      - pods: { prefix: archive, phase: Running, ready: true }
  - wait: 5s
  - requests: { service: default/shop }
  - wait: 5s
chapters:
  - id: crash
    title: { en: A crash, zh-CN: 崩溃 }
    intro:
      en: The shop crashes.
      zh-CN: 小店的程序崩溃了。
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
      - wait: 7s
    milestones:
      - id: crashed
        short: { en: crashed, zh-CN: 崩溃 }
        title: { en: The shop crashes, zh-CN: 程序退出 }
        text:
          en: It ends with an error.
          zh-CN: 程序报错退出。
        on: { type: runtime, step: container-exited, pod: '/^default\/shop-/' }
      - id: restarted
        joins: true
        short: { en: back again, zh-CN: 重启 }
        title: { en: 'The shop crashes, and the kubelet restarts it', zh-CN: 小店崩溃，kubelet 马上重启 }
        text:
          en: |-
            Every node has a **kubelet**. It starts the node's containers, watches over them and reports to kube-apiserver. For a restart, it doesn't have to ask.
          zh-CN: |-
            每个节点上都有一个 **kubelet**，负责启动本节点的容器，照看它们，并向 kube-apiserver 上报状态。重启容器，它自己就能决定。
        look: [node-1]
        hops:
          - { type: runtime, step: container-exited }
          - { type: cri, from: node-1/kubelet, call: StartContainer }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        after: crashed
    questions:
      - id: no-kubelet
        after: restarted
        ask:
          en: Now the kubelet itself stops. What happens to the shop?
          zh-CN: 现在 kubelet 自己停了。小店会怎样？
        options:
          - id: closed
            text: { en: It closes, zh-CN: 马上关门 }
            right: false
            because:
              en: The kubelet only starts containers. They don't need it to run.
              zh-CN: kubelet 只负责启动容器，容器运行并不靠它。
          - id: moved
            text: { en: It moves to node-2, zh-CN: 搬到 node-2 }
            right: false
            because:
              en: Pods never move. And the cluster doesn't even know yet that something is wrong.
              zh-CN: Pod 从不搬家，何况集群还没发现出了事。
          - id: nothing
            text: { en: It stays open, zh-CN: 照常营业 }
            right: true
            because:
              en: A container is a program on the machine, as with Docker. It runs without the kubelet.
              zh-CN: 容器就是机器上的程序，和用 Docker 时一样，没有 kubelet 也能运行。
  - id: kubelet-stops
    title: { en: No kubelet, zh-CN: kubelet 停了 }
    intro:
      en: Stop the kubelet of node-1.
      zh-CN: 停掉 node-1 的 kubelet。
    do:
      - fault: { fault: process-down, target: node-1/kubelet }
        as: kubelet
      - wait: 9s
      - kubectl: get nodes
    milestones:
      - id: stopped
        turn:
          ask:
            en: Stop the kubelet of node-1.
            zh-CN: 停掉 node-1 的 kubelet。
          form: switch
          goal:
            - event: { type: process, step: down, target: node-1/kubelet }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: The kubelet stops, zh-CN: kubelet 停止 }
        text:
          en: It takes nothing with it.
          zh-CN: 容器不受影响。
        on: { type: process, step: down, target: node-1/kubelet }
        after: restarted
      - id: sells-on
        joins: true
        short: { en: open, zh-CN: 照常营业 }
        title: { en: 'The kubelet is gone, the shop is open', zh-CN: kubelet 停了，小店还开着 }
        text:
          en: |-
            And kubectl still says `Ready`. The kubelet would have to miss a few **heartbeats** before the cluster gets suspicious.

            Even containerd, which started the containers, may stop. Each Pod has a small process that holds on to them, a **shim**.
          zh-CN: |-
            kubectl 也还显示 `Ready`（就绪），因为要连着几次收不到**心跳**，集群才会起疑。

            就连启动容器的 containerd 也可以停。每个 Pod 有一个小进程（**shim**）守着容器。
        look: [node-1, node-1/kubelet]
        proof: { kind: output }
        on: { type: output, stdout: '/ Ready /' }
        after: stopped
    questions:
      - id: second-crash
        after: sells-on
        ask:
          en: There's no kubelet, and the shop crashes again. What happens?
          zh-CN: kubelet 还停着，小店又崩溃了。会怎样？
        options:
          - id: restarted
            text: { en: containerd restarts it, zh-CN: 由 containerd 重启 }
            right: false
            because:
              en: containerd only does what the kubelet asks for.
              zh-CN: containerd 只按 kubelet 的要求做。
          - id: closed
            text: { en: It stays closed, zh-CN: 一直关着 }
            right: true
            because:
              en: Restarting it was the kubelet's job.
              zh-CN: 重启是 kubelet 的活儿。
          - id: elsewhere
            text: { en: node-2 takes over, zh-CN: 换到 node-2 }
            right: false
            because:
              en: The cluster doesn't know about the crash. The kubelet would have reported it.
              zh-CN: 集群不知道它崩溃了，因为上报也是 kubelet 的活儿。
  - id: crash-again
    title: { en: Another crash, zh-CN: 再次崩溃 }
    intro:
      en: The shop crashes again.
      zh-CN: 小店又崩溃了。
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
      - wait: 6s
      - kubectl: get pods
    milestones:
      - id: nobody
        short: { en: no restart, zh-CN: 没有重启 }
        title: { en: 'The shop is closed, and kubectl says Running', zh-CN: 小店关着，kubectl 却显示 Running }
        text:
          en: |-
            Restarting and reporting were both the kubelet's job. You only miss it when something happens.
          zh-CN: |-
            重启和上报，都是 kubelet 的活儿。平时感觉不到它，一出事才知道缺了它。
        look: [node-1, node-1/kubelet]
        proof: { kind: output }
        hops:
          - { type: runtime, step: container-exited }
          - { type: traffic-answer, to: kubectl, answer: refused }
          - { type: request, from: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: '/shop-.* Running /' }
        after: sells-on
  - id: back
    title: { en: It's back, zh-CN: 恢复 }
    intro:
      en: Start the kubelet again.
      zh-CN: 重新启动 kubelet。
    do:
      # Who tries something before this begins without a kubelet.
      - wait: 1s
      - heal: kubelet
      - wait: 5s
    milestones:
      - id: compared
        turn:
          ask:
            en: Start the kubelet of node-1 again.
            zh-CN: 重新启动 node-1 的 kubelet。
          form: switch
          goal:
            - event: { type: process, step: up, target: node-1/kubelet }
        short: { en: compared, zh-CN: 对照 }
        title: { en: 'The kubelet is back, and so is the shop', zh-CN: kubelet 恢复，小店也开了 }
        text:
          en: |-
            The kubelet **reconciles**, too. kube-apiserver says what should run here, and containerd says what does. One container is missing, so it has to be started. That's what a kubelet does all day.
          zh-CN: |-
            kubelet 也在**调谐**：该运行什么，看 kube-apiserver；实际在运行什么，看 containerd。少一个，就启动一个。它整天忙的就是这件事。
        look: [node-1]
        hops:
          - { type: process, step: up, target: node-1/kubelet }
          - { type: response, to: node-1/kubelet }
          - { type: cri, from: node-1/kubelet }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        after: nobody
  - id: runtime
    title: { en: And Docker?, zh-CN: Docker 呢？ }
    intro:
      en: See what runs the containers.
      zh-CN: 看看是什么在运行容器。
    do:
      - kubectl: get node node-1 -o yaml | grep containerRuntime
    milestones:
      - id: containerd
        short: { en: containerd, zh-CN: containerd }
        title: { en: There's no Docker here, zh-CN: 这里没有 Docker }
        text:
          en: |-
            The **container runtime** here is **containerd**. The kubelet calls it through **CRI**, the Container Runtime Interface. Images that you build with Docker work all the same, because images follow a common standard, **OCI**.
          zh-CN: |-
            这里的**容器运行时**是 **containerd**，kubelet 通过 **CRI**（容器运行时接口）调用它。用 Docker 构建的镜像照样能用，因为镜像都遵循 **OCI** 标准。
        look: [node-1, node-1/containerd]
        proof: { kind: object, key: nodes/node-1, fields: [status.nodeInfo.containerRuntimeVersion] }
        on: { type: output, stdout: '/containerd:/' }
        after: compared
  - id: old-machine
    title: { en: A machine from 2021, zh-CN: 2021 年的机器 }
    intro:
      en: Add a machine from 2021, and run a container there.
      zh-CN: 添加一台 2021 年的机器，在上面运行一个容器。
    do:
      - add: old-node
      - until:
          - node: { name: node-3, ready: 'True' }
      - kubectl: run museum --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-3"}}'
      - until:
          - pods: { prefix: museum, phase: Running, ready: true, count: 1 }
      - kubectl: get node node-3 -o yaml | grep containerRuntime
    milestones:
      - id: detour
        short: { en: the detour, zh-CN: 绕路 }
        title: { en: 'In 2021, the way could lead through Docker', zh-CN: 2021 年，可以绕道 Docker }
        text:
          en: |-
            Docker doesn't speak CRI. So this kubelet asks an adapter, **dockershim**, which asks Docker, which asks containerd. It was one choice of several, until Kubernetes 1.24 removed it. The container is the same, only the detour is gone.

            Today's control planes don't support a node this old. It's only here to look at.
          zh-CN: |-
            Docker 不支持 CRI，所以这里的 kubelet 先找适配器 **dockershim**，再经 Docker 找到 containerd。当时也可以不绕路；从 1.24 起，dockershim 移除了。容器还是一样的。

            现在的控制平面已不支持这么旧的节点，放在这里只为让你看看。
        look: [node-1, node-3]
        proof: { kind: output }
        hops:
          - { type: cri, from: node-3/kubelet, call: StartContainer }
          - { type: cri, from: node-3/dockershim, call: StartContainer }
          - { type: cri, from: node-3/dockerd, call: StartContainer }
          - { type: runtime, step: container-started, process: node-3/containerd }
        on: { type: output, stdout: '/docker:/' }
        after: containerd
    questions:
      - id: full-disk
        after: detour
        ask:
          en: 'On node-1, archive writes one huge file, and the disk is nearly full. What does the kubelet delete first?'
          zh-CN: node-1 上，archive 写了一个巨大的文件，磁盘快满了。kubelet 先删什么？
        options:
          - id: images
            text: { en: Unused images, zh-CN: 没在用的镜像 }
            right: true
            because:
              en: They can be pulled again any time.
              zh-CN: 以后要用，再拉取一次就行。
          - id: file
            text: { en: The huge file, zh-CN: 那个大文件 }
            right: false
            because:
              en: That might be your only copy. An image can be pulled again any time.
              zh-CN: 文件说不定只有这一份，镜像却随时能再拉取。
          - id: pod
            text: { en: The Pod archive, zh-CN: archive 这个 Pod }
            right: false
            because:
              en: Not yet. As long as deleting images is enough, all Pods stay.
              zh-CN: 还没到这一步。删镜像就够的话，Pod 都不动。
  - id: disk
    title: { en: A full disk, zh-CN: 磁盘快满了 }
    intro:
      en: Later, archive writes 30 GB.
      zh-CN: 过了一会儿，archive 写了 30 GB。
    do:
      # The kubelet is new, and touches no image that it has known for less than two minutes.
      - wait: 3m
      - kubectl: exec archive -- fallocate -l 30500M /data/old.tar
    milestones:
      - id: images-go
        short: { en: images go, zh-CN: 清理镜像 }
        title: { en: The kubelet deletes images that it doesn't need, zh-CN: kubelet 先删没在用的镜像 }
        text:
          en: |-
            At 85% it starts to make room: **image garbage collection**. Two images were left over from earlier, and now they're gone. For a while, the node reports **DiskPressure** and gets no new Pods.
          zh-CN: |-
            磁盘用到 85%，kubelet 就开始**镜像垃圾回收**，删掉了以前留下的两个镜像。节点会报告 **DiskPressure**（磁盘压力），一段时间内不接收新的 Pod。
        look: [node-1]
        proof: { kind: disk, node: node-1 }
        hops:
          - { type: cri, from: node-1/kubelet }
          - { type: runtime, step: image-removed }
        on: { type: runtime, step: image-removed, image: '/tomcat/' }
        after: detour
    expect:
      - event: { type: storage, resource: nodes, object: node-1, taints: '/disk-pressure/' }
  - id: more
    title: { en: Still more, zh-CN: 还在写 }
    intro:
      en: archive writes another 3 GB.
      zh-CN: archive 又写了 3 GB。
    do:
      - kubectl: exec archive -- fallocate -l 3G /data/new.tar
      - wait: 13s
      - kubectl: get pods
    milestones:
      - id: evicted
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: 'No unused image is left, so the greediest Pod goes', zh-CN: 没有镜像可删，最占地方的 Pod 被驱逐 }
        text:
          en: |-
            That's a node-pressure **eviction**, and the Pod's files go with it. It hits the Pod that uses most beyond what it asked for, so your shop was never in danger.

            `kubectl get pods` says `Error`, because the program was killed. `kubectl describe pod archive` says why: `Evicted`.
          zh-CN: |-
            这叫节点压力**驱逐**（eviction），Pod 写的文件也一起删掉。最先驱逐的是用量超出请求最多的 Pod，所以小店一直很安全。

            `kubectl get pods` 显示 `Error`，因为程序是强制结束的。原因要看 `kubectl describe pod archive`：`Evicted`。
        look: [kubectl, node-1]
        proof: { kind: disk, node: node-1 }
        hops:
          - { type: runtime, step: container-exited }
          - { type: request, from: node-1/kubelet, resource: pods, subresource: status }
        on: { type: output, stdout: '/archive .* Error /' }
        after: images-go
recap:
  - lead: { en: The kubelet, zh-CN: kubelet }
    text:
      en: It starts its node's containers, restarts them after a crash, and reports on them.
      zh-CN: 启动本节点的容器，崩溃了就重启，并上报状态。
  - lead: { en: containerd, zh-CN: containerd }
    text:
      en: It runs the containers, and the kubelet calls it through CRI. Until Kubernetes 1.24, Docker could stand in between.
      zh-CN: 负责运行容器，kubelet 通过 CRI 调用它。Kubernetes 1.24 之前，中间还可以隔着 Docker。
  - lead: { en: 85%, zh-CN: '85%' }
    text:
      en: When the disk is that full, the kubelet makes room. Unused images go first, Pods last.
      zh-CN: 磁盘用到这么多，kubelet 就腾空间，先删没在用的镜像，最后才驱逐 Pod。
challenges:
  - id: elsewhere
    title:
      en: The kubelet is stopped and the shop is closed. Open it on node-2
      zh-CN: kubelet 停了，小店也关着。让它在 node-2 上开门
    hint:
      en: The scheduler still trusts node-1. `kubectl cordon node-1` tells it not to. Then delete the Pod, and a new one comes.
      zh-CN: 调度器还会选 node-1，先用 `kubectl cordon node-1` 排除它，再删掉 Pod，就会有新的。
    from: nobody
    compare:
      en: In the lesson, the kubelet had to come back.
      zh-CN: 这一课里，要等 kubelet 恢复才行。
    goal:
      - pods: { prefix: shop-, phase: Running, ready: true, node: node-2 }
  - id: lone-pod
    title:
      en: You made archive by hand, so no controller replaces it. Do it yourself
      zh-CN: archive 是手工创建的，没有控制器来补。自己补上
    hint:
      en: 'Delete what is left of it: `kubectl delete pod archive`. Then `kubectl run archive --image=busybox:1.37 -- sleep infinity`.'
      zh-CN: '先删掉剩下的记录：`kubectl delete pod archive`，再执行 `kubectl run archive --image=busybox:1.37 -- sleep infinity`。'
    from: evicted
    compare:
      en: The shop has a Deployment, so it would have got a new Pod by itself.
      zh-CN: 小店有 Deployment，会自动创建新的 Pod。
    goal:
      - pods: { prefix: archive, phase: Running, ready: true }
tests:
  # The eviction manager checks every ten seconds.
  withoutCause: [images-go]
  solutions:
    elsewhere:
      - kubectl: cordon node-1
      - kubectl: delete pod -l app=shop --wait=false
    lone-pod:
      - kubectl: delete pod archive
      - kubectl: run archive --image=busybox:1.37 -- sleep infinity
  attempts:
    - turn: stopped
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: node-1/kubelet }
    - turn: stopped
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: node-2/kubelet }
    - turn: compared
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - heal: fault-2
    - turn: compared
      if: it deletes the Pod
      outcome: open
      do:
        - kubectl: delete pod $pod(shop-) --wait=false
