# Covers container restarts, a kubelet outage, and how the kubelet reclaims disk space.
formatVersion: 1
name: inside-a-node
title: { en: What does the kubelet do?, zh-CN: kubelet 在节点上做什么？ }
about:
  en: >-
    Your shop runs on [[node-1]]. Containers crash and disks fill up, yet you don’t have to log in to fix them, because an agent on the node does it for you. What happens if that agent stops?
  zh-CN: >-
    你的小店运行在 [[node-1]] 上。容器会崩溃，磁盘会写满，你却不用登录节点去处理，因为节点上有一个组件专门负责这些事。要是这个组件也停了呢？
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
    title: { en: A container crashes, zh-CN: 容器崩溃 }
    intro:
      en: The shop’s container crashes.
      zh-CN: 小店的容器崩溃了。
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
      - wait: 7s
    milestones:
      - id: crashed
        short: { en: crashed, zh-CN: 崩溃 }
        title: { en: The container crashes, zh-CN: 容器崩溃 }
        text:
          en: Its process exits with an error.
          zh-CN: 容器里的进程报错退出。
        on: { type: runtime, step: container-exited, pod: '/^default\/shop-/' }
      - id: restarted
        joins: true
        short: { en: restarted, zh-CN: 重启 }
        title: { en: The kubelet restarts the crashed container, zh-CN: kubelet 重启崩溃的容器 }
        text:
          en: |-
            Every node runs a [[**kubelet**]], which starts the containers of that node’s Pods, monitors them and reports their status to kube-apiserver. By default, it restarts a crashed container without involving the control plane.
          zh-CN: |-
            每个节点上都有一个 [[**kubelet**]]，负责启动和监控本节点上各个 Pod 的容器，并向 kube-apiserver 上报状态。容器崩溃后，kubelet 默认会直接将其重启，不需要控制平面参与。
        look: [node-1]
        subject: [process/node-1/kubelet, container/shop]
        hops:
          - { type: runtime, step: container-exited }
          - { type: cri, from: node-1/kubelet, call: StartContainer }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        after: crashed
    questions:
      - id: no-kubelet
        after: restarted
        premise:
          en: The shop’s Pod is running on node-1.
          zh-CN: 小店的 Pod 运行在 node-1 上。
        ask:
          en: That node’s kubelet stops. What happens to the Pod in the next few seconds?
          zh-CN: 如果该节点的 kubelet 停了，接下来几秒，Pod 会怎样？
        options:
          - id: closed
            text: { en: It stops, zh-CN: 马上停止 }
            right: false
            because:
              en: The kubelet manages containers, but they’re separate processes that keep running without it.
              zh-CN: kubelet 负责管理容器，但容器是独立的进程，不会随 kubelet 停止。
          - id: moved
            text: { en: It moves to node-2, zh-CN: 迁移到 node-2 }
            right: false
            because:
              en: A Pod never moves to another node, and the control plane hasn’t detected the failure yet.
              zh-CN: Pod 不会迁移到别的节点，何况控制平面还没发现故障。
          - id: nothing
            text: { en: It keeps running, zh-CN: 继续运行 }
            right: true
            because:
              en: A container is a separate process on the node, so it keeps running without the kubelet.
              zh-CN: 容器是节点上的独立进程，没有 kubelet 也能继续运行。
  - id: kubelet-stops
    title: { en: The kubelet stops, zh-CN: kubelet 停了 }
    intro:
      en: Stop the kubelet on node-1.
      zh-CN: 停掉 node-1 的 kubelet。
    do:
      - fault: { fault: process-down, target: node-1/kubelet }
        as: kubelet
      - wait: 9s
      - kubectl: get nodes
    milestones:
      - id: stopped
        handsOn:
          ask:
            en: Stop the kubelet on node-1.
            zh-CN: 停掉 node-1 的 kubelet。
          form: switch
          goal:
            - event: { type: process, step: down, target: node-1/kubelet }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: The kubelet stops, zh-CN: kubelet 停止 }
        text:
          en: The containers aren’t affected.
          zh-CN: 容器不受影响。
        on: { type: process, step: down, target: node-1/kubelet }
        after: restarted
      - id: sells-on
        joins: true
        short: { en: running, zh-CN: 照常运行 }
        title: { en: Containers keep running without the kubelet, zh-CN: kubelet 停了，容器照常运行 }
        text:
          en: |-
            The shop is still open, and kubectl still shows [[node-1]] as `Ready`. By default, the control plane marks a node as unhealthy after 50 seconds without a [[**heartbeat**]].

            The containers would keep running even if containerd, which started them, stopped too. Their parent is a **shim**, a small process that runs separately for each Pod.
          zh-CN: |-
            小店还在营业，kubectl 也仍显示 [[node-1]] 为 `Ready`。默认情况下，控制平面要连续 50 秒收不到[[**心跳**]]，才会认定节点异常。

            即使负责启动容器的 containerd 也停了，容器仍会继续运行，因为容器的父进程是 **shim**。shim 是独立于 containerd 运行的辅助进程，每个 Pod 一个。
        look: [node-1, node-1/kubelet]
        subject: [container]
        proof: { kind: output }
        marks: ['^node-1 ']
        on: { type: output, stdout: '/ Ready /' }
        after: stopped
    questions:
      - id: second-crash
        after: sells-on
        premise:
          en: The kubelet on node-1 has just stopped.
          zh-CN: node-1 的 kubelet 刚刚停止。
        ask:
          en: Now a container on that node crashes. What happens next?
          zh-CN: 这时该节点上有一个容器崩溃了，接下来会怎样？
        options:
          - id: restarted
            text: { en: containerd restarts it, zh-CN: 由 containerd 重启 }
            right: false
            because:
              en: containerd doesn’t restart a Pod’s containers on its own. The kubelet has to request that.
              zh-CN: containerd 不会自行重启 Pod 的容器，重启要由 kubelet 发起。
          - id: closed
            text: { en: It stays down, zh-CN: 容器不会重启 }
            right: true
            because:
              en: Restarting containers is the kubelet’s job.
              zh-CN: 重启容器由 kubelet 负责。
          - id: elsewhere
            text: { en: node-2 takes over, zh-CN: 由 node-2 接管 }
            right: false
            because:
              en: The control plane doesn’t know about the crash, because the kubelet can’t report it.
              zh-CN: kubelet 无法上报状态，所以控制平面不知道容器崩溃了。
  - id: crash-again
    title: { en: Another crash, zh-CN: 再次崩溃 }
    intro:
      en: The shop’s container crashes again.
      zh-CN: 小店的容器又崩溃了。
    do:
      - fault: { fault: container-crash, target: default/$pod(shop-) }
      - wait: 6s
      - kubectl: get pods
    milestones:
      - id: nobody
        short: { en: no restart, zh-CN: 没有重启 }
        title: { en: 'The container is down, but kubectl shows Running', zh-CN: 容器已退出，kubectl 却显示 Running }
        text:
          en: |-
            Without the [[kubelet]], the container isn’t restarted and the crash isn’t reported. Requests to the shop fail, and the Pod’s status in the API is stale.
          zh-CN: |-
            [[kubelet]] 停止后，崩溃的容器不会被重启，控制平面也收不到状态更新。访问小店的请求都失败了，API 里的 Pod 状态却还是旧的。
        look: [node-1, node-1/kubelet]
        subject: [pod/shop]
        proof: { kind: output }
        hops:
          - { type: runtime, step: container-exited }
          - { type: traffic-answer, to: kubectl, answer: refused }
          - { type: request, from: kubectl, method: GET, resource: pods }
        marks: ['^shop-']
        on: { type: output, stdout: '/shop-.* Running /' }
        after: sells-on
  - id: back
    title: { en: The kubelet recovers, zh-CN: kubelet 恢复 }
    intro:
      en: Start the kubelet again.
      zh-CN: 重新启动 kubelet。
    do:
      # Delay the recovery, so that a learner who branches off here starts with the kubelet still down.
      - wait: 1s
      - heal: kubelet
      - wait: 5s
    milestones:
      - id: compared
        handsOn:
          ask:
            en: Start the kubelet on node-1 again.
            zh-CN: 重新启动 node-1 的 kubelet。
          form: switch
          goal:
            - event: { type: process, step: up, target: node-1/kubelet }
        short: { en: reconciled, zh-CN: 调谐 }
        title: { en: The kubelet recovers and restarts the container, zh-CN: kubelet 恢复后重启容器 }
        text:
          en: |-
            Like a controller, the [[kubelet]] **reconciles**: it continually compares the desired state from kube-apiserver with the actual state from [[containerd]]. The shop’s container should be running but isn’t, so the kubelet restarts it.
          zh-CN: |-
            和控制器一样，[[kubelet]] 也在不断**调谐**：从 kube-apiserver 获取期望状态，再与 [[containerd]] 返回的实际状态对比。小店的容器本该运行，却已经退出，所以 kubelet 重启了它。
        look: [node-1]
        subject: [process/node-1/kubelet, container/shop]
        hops:
          - { type: process, step: up, target: node-1/kubelet }
          - { type: response, to: node-1/kubelet }
          - { type: cri, from: node-1/kubelet }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        after: nobody
  - id: runtime
    title: { en: Container runtime, zh-CN: 容器运行时 }
    intro:
      en: Check which container runtime node-1 uses.
      zh-CN: 查看 node-1 使用的容器运行时。
    do:
      - kubectl: get node node-1 -o yaml | grep containerRuntime
    milestones:
      - id: containerd
        short: { en: containerd, zh-CN: containerd }
        title: { en: 'This node uses containerd, not Docker', zh-CN: 节点用的是 containerd，不是 Docker }
        text:
          en: |-
            The [[**container runtime**]] here is [[**containerd**]]. The [[kubelet]] calls it through the Container Runtime Interface ([[**CRI**]]). Images that you build with Docker still work, because they’re compatible with the Open Container Initiative (**OCI**) standard.
          zh-CN: |-
            这里的[[**容器运行时**]]是 [[**containerd**]]，[[kubelet]] 通过 [[**CRI**]]（容器运行时接口）调用它。用 Docker 构建的镜像照样能用，因为这些镜像兼容 **OCI**（开放容器倡议）标准。
        look: [node-1, node-1/containerd]
        subject: [process/node-1/containerd]
        proof: { kind: object, key: nodes/node-1, fields: [status.nodeInfo.containerRuntimeVersion] }
        on: { type: output, stdout: '/containerd:/' }
        after: compared
  - id: old-machine
    title: { en: A node from 2021, zh-CN: 2021 年的节点 }
    intro:
      en: Add a node with software from 2021, and run a Pod on it.
      zh-CN: 添加一个仍在使用 2021 年软件版本的节点，在上面运行一个 Pod。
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
        short: { en: dockershim, zh-CN: dockershim }
        title: { en: Older kubelets called Docker through dockershim, zh-CN: 旧版 kubelet 通过 dockershim 调用 Docker }
        text:
          en: |-
            Docker Engine doesn’t implement CRI, so this [[kubelet]] calls it through a built-in adapter, [[**dockershim**]]. Docker then calls [[containerd]]. Kubernetes 1.24 removed dockershim, but you can still use Docker Engine with an external adapter, cri-dockerd.

            Current control planes don’t support a kubelet this old. This node is here only for comparison.
          zh-CN: |-
            Docker 没有实现 CRI，所以旧版 [[kubelet]] 通过内置的适配器 [[**dockershim**]] 调用 Docker，再由 Docker 调用 [[containerd]]。Kubernetes 1.24 移除了 dockershim，但安装外部适配器 cri-dockerd 后仍可使用 Docker。

            现在的控制平面已不支持这么旧的 kubelet，这个节点仅用于对比。
        look: [node-1, node-3]
        subject: [process/dockershim]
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
        premise:
          en: A node’s kubelet monitors the free disk space.
          zh-CN: kubelet 会监控节点的剩余磁盘空间。
        ask:
          en: A Pod named archive writes a huge file that nearly fills the disk. What does the kubelet remove first?
          zh-CN: 名为 archive 的 Pod 写了一个大文件，磁盘快满了。kubelet 会先清理哪一项？
        options:
          - id: images
            text: { en: Unused images, zh-CN: 未使用的镜像 }
            right: true
            because:
              en: Images can be pulled again when they’re needed.
              zh-CN: 镜像即使被删除，需要时也能重新拉取。
          - id: file
            text: { en: The huge file, zh-CN: 那个大文件 }
            right: false
            because:
              en: The kubelet doesn’t delete individual files from a Pod’s emptyDir volume. It deletes dead containers and unused images first.
              zh-CN: kubelet 不会单独删除 Pod 写入 emptyDir 卷的文件，而是先清理已终止的容器和未使用的镜像。
          - id: pod
            text: { en: The archive Pod, zh-CN: archive 这个 Pod }
            right: false
            because:
              en: The kubelet evicts Pods if deleting unused images doesn’t free enough space.
              zh-CN: 只有清理镜像后空间仍然不足，kubelet 才会驱逐 Pod。
  - id: disk
    title: { en: Disk pressure, zh-CN: 磁盘压力 }
    intro:
      en: A few minutes later, the archive Pod writes 30 GB.
      zh-CN: 几分钟后，名为 archive 的 Pod 写入了 30 GB 数据。
    do:
      # The kubelet has just restarted, and image garbage collection skips images detected less than two minutes ago.
      - wait: 3m
      - kubectl: exec archive -- fallocate -l 30500M /data/old.tar
    milestones:
      - id: images-go
        short: { en: cleanup, zh-CN: 清理镜像 }
        title: { en: The kubelet deletes unused images, zh-CN: kubelet 清理未使用的镜像 }
        text:
          en: |-
            Less than 15% of the disk is free, so the node reports **DiskPressure**, which temporarily keeps new Pods from being scheduled to it. Before evicting any Pods, the [[kubelet]] reclaims space by deleting two unused images.

            15% is the default eviction threshold for the filesystem that stores images. Periodic **image garbage collection** is a separate mechanism: it runs every five minutes and, by default, deletes unused images once disk usage reaches 85%.
          zh-CN: |-
            磁盘可用空间不足 15%，节点因此上报 **DiskPressure**（磁盘压力），暂时不再接收新的 Pod。[[kubelet]] 不会马上驱逐 Pod，而是先删除两个未使用的镜像来释放空间。

            15% 是镜像所在文件系统的默认驱逐阈值。定期的**镜像垃圾回收**是另一套机制，每 5 分钟执行一次，默认在磁盘利用率达到 85% 时删除未使用的镜像。
        look: [node-1]
        subject: [disk]
        proof: { kind: disk, node: node-1 }
        hops:
          - { type: cri, from: node-1/kubelet }
          - { type: runtime, step: image-removed }
        on: { type: runtime, step: image-removed, image: '/tomcat/' }
        after: detour
    expect:
      - event: { type: storage, resource: nodes, object: node-1, taints: '/disk-pressure/' }
  - id: more
    title: { en: Eviction, zh-CN: 驱逐 }
    intro:
      en: The archive Pod writes another 3 GB.
      zh-CN: archive 又写入了 3 GB 数据。
    do:
      - kubectl: exec archive -- fallocate -l 3G /data/new.tar
      - wait: 13s
      - kubectl: get pods
    milestones:
      - id: evicted
        short: { en: evicted, zh-CN: 驱逐 }
        title: { en: 'With no images to delete, the kubelet evicts a Pod', zh-CN: 没有镜像可删，kubelet 驱逐 Pod }
        text:
          en: |-
            This is a node-pressure **eviction**. Among Pods that use more disk space than they requested, the [[kubelet]] evicts lower-priority Pods first. Priorities are equal here, so it evicts archive, which exceeds its request the most, and deletes that Pod’s emptyDir volume.

            `kubectl get pods` shows `Error` because the container was killed. `kubectl describe pod archive` shows the reason: `Evicted`.
          zh-CN: |-
            这叫节点压力**驱逐**（eviction）。在磁盘用量超出资源请求的 Pod 中，[[kubelet]] 先驱逐优先级低的。这里优先级都相同，archive 超出得最多，所以被驱逐，其 emptyDir 卷也被删除。

            因为容器是被强制终止的，所以 `kubectl get pods` 显示 `Error`。用 `kubectl describe pod archive` 可以看到原因是 `Evicted`。
        look: [kubectl, node-1]
        subject: [pod/archive]
        proof: { kind: disk, node: node-1 }
        hops:
          - { type: runtime, step: container-exited }
          - { type: request, from: node-1/kubelet, resource: pods, subresource: status }
        marks: ['^archive ']
        on: { type: output, stdout: '/archive .* Error /' }
        after: images-go
recap:
  - lead: { en: The kubelet, zh-CN: kubelet }
    text:
      en: The kubelet starts its node’s containers, restarts them after a crash, and reports their status.
      zh-CN: kubelet 启动本节点的容器，在容器崩溃后将其重启，并上报状态。
  - lead: { en: containerd, zh-CN: containerd }
    text:
      en: The kubelet calls the container runtime through CRI. Since Kubernetes 1.24, using Docker Engine requires cri-dockerd.
      zh-CN: kubelet 通过 CRI 调用容器运行时。从 Kubernetes 1.24 起，用 Docker 作为运行时需要安装 cri-dockerd。
  - lead: { en: 85%, zh-CN: '85%' }
    text:
      en: By default, disk usage above 85% makes the kubelet delete unused images. If that isn’t enough, it evicts Pods.
      zh-CN: 默认情况下，磁盘利用率超过 85% 时，kubelet 先清理未使用的镜像，空间仍不足才驱逐 Pod。
challenges:
  - id: elsewhere
    title:
      en: Get the shop running on node-2 while node-1’s kubelet is down
      zh-CN: node-1 的 kubelet 停了，让小店在 node-2 上恢复运行
    hint:
      en: |-
        Check node-1’s status with `kubectl get nodes`, and the node affinity in `kubectl get deployment shop -o yaml`. Where would a new Pod be scheduled?

        The shop prefers node-1, so mark it unschedulable with `kubectl cordon node-1`. Then run `kubectl delete pod -l app=shop --wait=false`. Without that last flag, kubectl would wait for the stopped kubelet to finish the deletion.
      zh-CN: |-
        用 `kubectl get nodes` 查看 node-1 的状态，再用 `kubectl get deployment shop -o yaml` 查看节点亲和性。新 Pod 会调度到哪里？

        小店会优先调度到 node-1，所以先用 `kubectl cordon node-1` 禁止向该节点调度，再执行 `kubectl delete pod -l app=shop --wait=false`。不加最后这个参数，kubectl 会一直等待已停止的 kubelet 完成删除。
    solved:
      en: A Pod never moves between nodes, so the shop needed a new one. Each kubelet manages only its own node, which is why node-2 could start that Pod without any help from node-1.
      zh-CN: Pod 不会在节点间迁移，所以小店需要一个新 Pod。每个 kubelet 只管理本节点，因此 node-2 启动新 Pod 不依赖 node-1。
    from: nobody
    compare:
      en: The shop’s only container has crashed. At least one Pod of the Deployment `shop` must be running and ready on node-2. Leave node-1’s kubelet stopped.
      zh-CN: 小店唯一的容器已经崩溃。Deployment `shop` 至少要有一个 Pod 在 node-2 上运行并就绪，其间不能启动 node-1 的 kubelet。
    goal:
      - pods: { prefix: shop-, phase: Running, ready: true, node: node-2 }
    broken: { en: node-1’s kubelet was started again, zh-CN: node-1 的 kubelet 被重新启动了 }
    keep:
      - never: { type: process, step: up, target: node-1/kubelet }
  - id: lone-pod
    title:
      en: Recreate archive, a bare Pod that no controller replaces
      zh-CN: 手动重建被驱逐的裸 Pod archive
    hint:
      en: |-
        Run `kubectl describe pod archive`. What’s the Pod’s status, and is its name available for a new Pod?

        Delete the evicted Pod with `kubectl delete pod archive`. Then run `kubectl run archive --image=busybox:1.37 -- sleep infinity`.
      zh-CN: |-
        执行 `kubectl describe pod archive`。这个 Pod 是什么状态？新 Pod 现在能用这个名称吗？

        先用 `kubectl delete pod archive` 删除被驱逐的 Pod，再执行 `kubectl run archive --image=busybox:1.37 -- sleep infinity`。
    solved:
      en: An evicted Pod is never restarted, so archive needed a new Pod, which has none of the old emptyDir data. A Deployment would have created the replacement automatically.
      zh-CN: 被驱逐的 Pod 不会重启，只能新建一个，原来 emptyDir 卷里的数据也不会恢复。如果由 Deployment 管理，Pod 就会自动重建。
    from: evicted
    compare:
      en: Get a Pod named `archive` running and ready on any node. The original ran `sleep infinity` in the image `busybox:1.37`. You don’t need to recreate its volume.
      zh-CN: 让名为 `archive` 的 Pod 在任意节点上运行并就绪。原来的 Pod 使用镜像 `busybox:1.37`，执行 `sleep infinity`。不必重建存储卷。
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
    - handsOn: stopped
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - fault: { fault: process-down, target: node-1/kubelet }
    - handsOn: stopped
      if: another program stops
      outcome: open
      do:
        - fault: { fault: process-down, target: node-2/kubelet }
    - handsOn: compared
      if: it looks first
      outcome: reached
      do:
        - kubectl: get pods
        - heal: fault-2
    - handsOn: compared
      if: it deletes the Pod
      outcome: open
      do:
        - kubectl: delete pod $pod(shop-) --wait=false
    - challenge: elsewhere
      if: the kubelet is started first
      outcome: broken
      do:
        - heal: fault-2
        - wait: 2s
