# Three notes: in the container, in an emptyDir, on a claim. A crash takes one, a new Pod the next, and a dead node locks up the last.
name: volumes
title: { en: Which volumes outlive a Pod?, zh-CN: Pod 删了，哪些数据还在？ }
about:
  en: >-
    Containers crash, Pods are replaced, and machines die. The shop's orders should survive all of that. You'll leave three notes in three
    places, then break one thing after another. First you need a disk.
  zh-CN: >-
    容器会崩溃，Pod 会更换，机器会断电，小店的订单却不能丢。我们在三个地方各留一张便条，再一样一样弄坏，看哪张还在。先得申请一块盘。
moment: new-pod
seed: 1
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: files
look: [node-1]
prepare:
  # The shop begins on node-1. Its next Pod goes there, too, because that node has the image.
  - kubectl: cordon node-2
  - kubectl: create -f shop.yaml --save-config
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers: [{ name: web, image: "nginx:1.29" }]
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
  - kubectl: uncordon node-2
  - wait: 2s
chapters:
  - id: claim
    title: { en: A claim, zh-CN: 申请存储 }
    intro:
      en: Ask for 1 GiB of storage.
      zh-CN: 申请 1 GiB 存储。
    do:
      - kubectl: apply -f claim.yaml
        files:
          claim.yaml: |
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              name: orders
            spec:
              storageClassName: standard
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  storage: 1Gi
    milestones:
      - id: claim
        turn:
          ask:
            en: 'Ask for a disk: apply `claim.yaml`.'
            zh-CN: 申请一块磁盘：把 `claim.yaml` 交给集群。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: persistentvolumeclaims, object: default/orders }
        short: { en: PVC, zh-CN: PVC }
        title: { en: A PVC asks for storage, zh-CN: PVC 是一张申请单 }
        text:
          en: |-
            A **PersistentVolumeClaim** (PVC) says how much you need, not where it is. It names a **StorageClass**: a kind of storage, with a provisioner that creates it on demand. No Pod uses the claim yet, so it's `Pending`.

            The class has `volumeBindingMode: WaitForFirstConsumer`: the storage should be where the Pod will run. `ReadWriteOnce` means that one node at a time may mount it. `ReadWriteMany` needs shared storage, such as NFS.
          zh-CN: |-
            **PVC**（持久卷声明）只说要多大，不管盘在哪。它指定的 **StorageClass**（存储类）决定用哪种存储、由哪个程序创建。这里要等有 Pod 使用它才建盘，所以先是 `Pending`。

            这个类设置了 `volumeBindingMode: WaitForFirstConsumer`，好把存储建在 Pod 要去的地方。`ReadWriteOnce` 表示同一时间只能由一个节点挂载；`ReadWriteMany` 需要 NFS 这类共享存储。
        look: [node-1, kubectl]
        proof: { kind: file, name: claim.yaml, fields: ['storageClassName:', 'resources:'] }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: response, to: kubectl, method: POST }
        on: { type: output, stdout: '/orders created/' }
  - id: start
    title: { en: A Pod uses it, zh-CN: Pod 来用 }
    intro:
      en: Give the shop two volumes.
      zh-CN: 给小店加上两个卷。
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              strategy: { type: Recreate }
              selector:
                matchLabels: { app: shop }
              template:
                metadata:
                  labels: { app: shop }
                spec:
                  volumes:
                  - name: cache
                    emptyDir: {}
                  - name: data
                    persistentVolumeClaim:
                      claimName: orders
                  containers:
                  - name: web
                    image: nginx:1.29
                    volumeMounts:
                    - name: cache
                      mountPath: /cache
                    - name: data
                      mountPath: /data
      - until:
          - event: { type: runtime, step: container-started }
          - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
      - wait: 1s
    milestones:
      - id: bound
        short: { en: PV, zh-CN: PV }
        title: { en: A PV is the storage itself, zh-CN: PV 才是那块盘 }
        text:
          en: |-
            The class's provisioner creates the storage, here a folder on node-1, and records it as a **PersistentVolume** (PV). Claim and PV are `Bound`, one to one. That's **dynamic provisioning**. An admin can also create PVs by hand.

            A PVC belongs to a namespace; PVs and StorageClasses belong to the whole cluster. In a real cluster the provisioner runs in a Pod of its own, usually as part of a **CSI** driver.
          zh-CN: |-
            存储类的制备程序在 node-1 上建好目录，登记为 **PV**（持久卷），再与 PVC 一对一绑定（`Bound`）。这叫**动态制备**。管理员也可以事先手工创建 PV。

            PVC 属于某个命名空间，PV 和 StorageClass 属于整个集群。真实集群里，制备程序（provisioner）运行在单独的 Pod 里，通常是 **CSI** 驱动的一部分。
        look: [node-1]
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: runtime, step: container-killed }
          - { type: request, fromKind: kube-scheduler, resource: persistentvolumeclaims }
          - { type: request, method: POST, resource: persistentvolumes }
          - { type: request, resource: persistentvolumeclaims, subresource: status }
        on: { type: storage, resource: persistentvolumeclaims, phase: Bound }
        after: claim
      - id: mounted
        short: { en: two volumes, zh-CN: 两个卷 }
        title: { en: The new Pod mounts two volumes, zh-CN: 新 Pod 挂载了两个卷 }
        text:
          en: |-
            To the container, a **volume** is just a folder. `/cache` is an **emptyDir**, which the kubelet makes for this one Pod. `/data` is the PV, outside the Pod. The Pod names only the claim, so this YAML fits any storage.
          zh-CN: 在容器看来，**卷**就是一个目录。`/cache` 是 **emptyDir**，kubelet 专为这个 Pod 建的空目录。`/data` 是 Pod 外面的 PV。Pod 只写 PVC 的名字，不用管背后是哪种存储。
        look: [node-1]
        proof: { kind: file, name: shop.yaml, fields: ['volumes:'] }
        hops:
          - { type: watch, resource: pods, toKind: kubelet }
          - { type: runtime, step: volumes-mounted }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: bound
  - id: write
    title: { en: Three notes, zh-CN: 三张便条 }
    intro:
      en: Leave a note in each place.
      zh-CN: 在三个地方各留一张便条。
    do:
      - kubectl: exec deploy/shop -- sh -c 'echo A > /tmp/note; echo B > /cache/note; echo C > /data/note'
    button: { en: Write three notes, zh-CN: 写三张便条 }
    milestones:
      - id: three-notes
        short: { en: three notes, zh-CN: 三张便条 }
        title: { en: Three notes in three places, zh-CN: 三张便条，三个地方 }
        text:
          en: |-
            A is in the container's own files, its writable layer on top of the image. B is in the emptyDir, and C is on the PV. From inside, all three look alike.
          zh-CN: A 在容器自己的文件里，也就是镜像上面的可写层。B 在 emptyDir 里，C 在 PV 上。从容器里看，三个文件没有区别。
        look: [node-1, kubectl]
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: request, toKind: kubelet }
          - { type: files, writer: web }
        on: { type: files, place: directory, writer: web }
        after: mounted
    questions:
      - id: after-crash
        after: three-notes
        ask:
          en: The container ends, and the kubelet restarts it. Which notes are left?
          zh-CN: 容器退出，kubelet 把它重启。还剩哪几张便条？
        options:
          - id: all
            text: { en: 'A, B and C', zh-CN: A、B、C 都在 }
            right: false
            because:
              en: That's how `docker restart` works. The kubelet makes a new container.
              zh-CN: '`docker restart` 是这样，kubelet 却会新建一个容器。'
          - id: volumes
            text: { en: B and C, zh-CN: 剩 B 和 C }
            right: true
            because:
              en: The container is new, but the Pod is the same.
              zh-CN: 容器是新的，Pod 还是原来的。
          - id: claim
            text: { en: Only C, zh-CN: 只剩 C }
            right: false
            because:
              en: An emptyDir belongs to the Pod, and the Pod is still there.
              zh-CN: emptyDir 属于 Pod，而 Pod 还在。
  - id: crash
    title: { en: The container ends, zh-CN: 容器退出 }
    intro:
      en: End the container's process.
      zh-CN: 结束容器的进程。
    do:
      - kubectl: exec deploy/shop -- sh -c 'kill 1'
      - until:
          - event: { type: runtime, step: container-started }
      - wait: 2s
    milestones:
      - id: restarted
        short: { en: A is gone, zh-CN: A 丢了 }
        title: { en: A went with the container, zh-CN: A 随容器一起丢了 }
        text:
          en: |-
            A restart is a new container, fresh from the image. Whatever the old one wrote outside its volumes is lost. Both volumes are mounted again, with B and C in them.
          zh-CN: 所谓重启，其实是用镜像新建一个容器，旧容器写在卷以外的文件全部丢失。两个卷重新挂载进来，B 和 C 都还在。
        look: [node-1]
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: runtime, step: container-exited }
          - { type: runtime, step: container-created }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: three-notes
  - id: delete
    title: { en: The Pod is deleted, zh-CN: 删除 Pod }
    intro:
      en: Delete the Pod. Its ReplicaSet will make another.
      zh-CN: 删除 Pod，ReplicaSet 会补一个新的。
    do:
      - kubectl: delete pod -l app=shop
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 1 }
      - wait: 1s
    milestones:
      - id: new-pod
        turn:
          ask:
            en: Delete the shop's Pod, which has the label `app=shop`.
            zh-CN: 删除小店的 Pod，它的标签是 `app=shop`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', deleting: 'true' }
            - never: { type: storage, op: delete, resource: deployments }
        short: { en: B is gone, zh-CN: B 丢了 }
        title: { en: 'B went with the Pod, C stays', zh-CN: B 随 Pod 删除，C 还在 }
        text:
          en: |-
            An emptyDir lives as long as its Pod, so the new Pod gets an empty one. The PVC and its PV are objects of their own. The new Pod names the same claim, and finds C.

            C stays until you delete the PVC. Then the PV's **reclaim policy** decides: `Delete`, the default for provisioned volumes, removes the data, and `Retain` keeps it.
          zh-CN: |-
            emptyDir 和 Pod 同生共死，新 Pod 拿到的是空目录。PVC 和 PV 是独立的对象，不随 Pod 删除。新 Pod 用的还是这个 PVC，所以 C 还在。

            删除 PVC 以后，C 的去留由 PV 的**回收策略**决定：`Delete` 连数据一起删除，是动态制备的默认值；`Retain` 保留数据。
        look: [node-1]
        hops:
          - { type: request, from: kubectl, method: DELETE }
          - { type: runtime, step: container-killed }
          - { type: runtime, step: volumes-mounted }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: restarted
    questions:
      - id: node-dies
        after: new-pod
        ask:
          en: Now node-1 loses power, and node-2 is free. Where's the shop ten minutes later?
          zh-CN: 现在 node-1 断电，node-2 空着。10 分钟后，小店在哪里？
        options:
          - id: moved
            text: { en: 'On node-2, with C', zh-CN: 在 node-2，带着 C }
            right: false
            because:
              en: Kubernetes doesn't copy data. Watch where C is.
              zh-CN: Kubernetes 不会复制数据。看看 C 在哪里。
          - id: empty
            text: { en: 'On node-2, without C', zh-CN: 在 node-2，没有 C }
            right: false
            because:
              en: The claim is bound to this PV, and it won't get another.
              zh-CN: PVC 已经绑定了这个 PV，不会再换一个。
          - id: waits
            text: { en: Nowhere. It waits, zh-CN: 哪也去不了，一直等 }
            right: true
            because:
              en: A Pod can only run where its volume can be reached.
              zh-CN: Pod 只能去够得着卷的节点。
  - id: power-cut
    title: { en: The node dies, zh-CN: 节点断电 }
    intro:
      en: The machine with the volume loses power.
      zh-CN: 卷所在的机器断电了。
    do:
      - fault: { fault: host-down, target: $nodeOf(shop-) }
        as: power
      - until:
          - event: { type: schedule }
      - wait: 2s
    milestones:
      - id: dark
        turn:
          ask:
            en: Cut the power to node-1.
            zh-CN: 切断 node-1 的电源。
          form: switch
          goal:
            - host: { name: node-1, up: false }
        short: { en: no power, zh-CN: 断电 }
        title: { en: C is on a machine without power, zh-CN: C 困在断电的机器上 }
        text:
          en: |-
            This PV is local storage: a folder on one machine's disk. The note is still there, but no other node can reach it. After about six minutes, the cluster will give up on the Pod and make a new one.
          zh-CN: 这个 PV 是本地存储，只是一台机器磁盘上的目录。便条还在，别的节点却读不到。大约 6 分钟后，集群会放弃这个 Pod，另建一个。
        look: [node-1]
        hops:
          - { type: host, step: down }
        on: { type: host, step: down }
        after: new-pod
      - id: waits
        short: { en: Pending, zh-CN: Pending }
        title: { en: The new Pod waits for its volume, zh-CN: 新 Pod 只能等着 }
        text:
          en: |-
            Dead node-1 is marked with a **taint**, which keeps Pods away. node-2 has room, but the PV's **node affinity** allows only node-1. So the Pod stays `Pending`. With network storage, such as NFS or a cloud disk, it could find C from another node.

            A cloud's network disk stays in its zone, and is attached to one node at a time. Until an admin frees it from the dead node, the new Pod waits with a `Multi-Attach error`.
          zh-CN: |-
            断电的 node-1 有**污点**，不收 Pod；PV 的**节点亲和性**却只允许 node-1，新 Pod 只好一直 `Pending`。换成 NFS、云盘这类网络存储，Pod 就能带着 C 去 node-2。

            云盘这种网络磁盘不能跨可用区，同一时间也只能挂接到一个节点。管理员把它从故障节点上释放之前，新 Pod 会一直等，报 `Multi-Attach error`。
        look: [node-1]
        proof: { kind: decision }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: schedule }
        on: { type: schedule }
        after: dark
  - id: power-back
    title: { en: The node is back, zh-CN: 节点恢复 }
    intro:
      en: Switch the machine on again.
      zh-CN: 给机器重新通电。
    do:
      - heal: power
      - until:
          - event: { type: runtime, step: container-started }
          - pods: { prefix: shop-, count: 1 }
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false }
      - wait: 1s
    milestones:
      - id: back
        short: { en: C is back, zh-CN: C 还在 }
        title: { en: The Pod goes to its data, zh-CN: 数据在哪，Pod 去哪 }
        text:
          en: |-
            node-1 is back, the Pod starts there, and C has survived everything. But the shop was closed all that time, and a broken disk would have taken C, too. A PV outlives Pods. It's no backup.

            All replicas of a Deployment share the claims that it names. A database wants one for each replica, and a **StatefulSet** makes those from its `volumeClaimTemplates`.
          zh-CN: |-
            node-1 恢复了，Pod 在上面启动，C 完好无损。但这段时间小店一直关着；要是磁盘坏了，C 也保不住。PV 比 Pod 活得久，却不是备份。

            Deployment 的所有副本共用同一个 PVC。数据库需要每个副本各有一个，这就要用 **StatefulSet** 的 `volumeClaimTemplates`。
        look: [node-1]
        hops:
          - { type: host, step: up }
          - { type: request, subresource: binding }
          - { type: runtime, step: volumes-mounted }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: waits
recap:
  - lead: { en: emptyDir, zh-CN: emptyDir }
    text:
      en: It survives a container's restart, and goes with its Pod. The container's own files survive neither.
      zh-CN: 重启容器不丢，删除 Pod 才丢。容器自己的文件，连重启都保不住。
  - lead: { en: PVC and PV, zh-CN: PVC 和 PV }
    text:
      en: The PVC is your request, and the PV is the storage bound to it. Both outlive the Pod.
      zh-CN: PVC 是申请，PV 是与它绑定的存储。两个都不随 Pod 删除。
  - lead: { en: StorageClass, zh-CN: StorageClass }
    text:
      en: It says what kind of PV to create for a claim. A local one ties the Pod to its node.
      zh-CN: 决定为 PVC 自动创建哪种 PV。本地存储会把 Pod 拴在一个节点上。
challenges:
  - id: database
    title:
      en: Start a Redis whose data survives the deletion of its Pod
      zh-CN: 启动一个 Redis，删除 Pod 也不丢数据
    hint:
      en: 'Redis saves into `/data`, where the shop mounts the claim. `kubectl set image deployment/shop web=redis:8` puts it there. When it runs: `kubectl exec deploy/shop -- redis-cli set bread 42`, `kubectl delete pod -l app=shop`, and then `kubectl exec deploy/shop -- redis-cli get bread`.'
      zh-CN: 'Redis 把数据存在 `/data`，正是小店挂载 PVC 的位置。用 `kubectl set image deployment/shop web=redis:8` 换上它。等它运行起来，依次执行 `kubectl exec deploy/shop -- redis-cli set bread 42`、`kubectl delete pod -l app=shop`，最后 `kubectl exec deploy/shop -- redis-cli get bread`。'
    from: new-pod
    compare:
      en: In the lesson, a note survived. Now it's a database.
      zh-CN: 这一课里保住的是便条，这次是数据库。
    goal:
      - says: { en: Redis has stored `bread` = 42 on a PV, zh-CN: Redis 把 `bread` = 42 存到了 PV 上 }
        when:
          - event: { type: files, place: directory, text: '/"bread":"42"/' }
      - says: { en: Its Pod is gone, zh-CN: 原来的 Pod 已删除 }
        follows: true
        when:
          - event: { type: storage, op: delete, resource: pods }
      - says: { en: The new Pod still knows the value, zh-CN: 新 Pod 还能读出这个值 }
        follows: true
        when:
          - event: { type: output, stdout: '/^"?42"?\s*$/' }
  - id: reclaim
    title:
      en: Get rid of C for good, with its PV
      zh-CN: 彻底删除 C，连 PV 一起
    hint:
      en: '`kubectl delete pvc orders --wait=false` isn''t enough: a claim stays `Terminating` while a Pod uses it. After `kubectl delete deployment shop` it goes, and the reclaim policy `Delete` takes the PV with it.'
      zh-CN: '只执行 `kubectl delete pvc orders --wait=false` 还不够：只要有 Pod 在用，PVC 就停在 `Terminating`。再执行 `kubectl delete deployment shop`，PVC 才会删除；回收策略是 `Delete`，PV 也跟着删除。'
    from: new-pod
    compare:
      en: In the lesson, C survived a restart, a new Pod and a power cut.
      zh-CN: 这一课里，重启容器、更换 Pod、断电，C 都还在。
    goal:
      - says: { en: The PVC is deleted, zh-CN: PVC 已删除 }
        when:
          - event: { type: storage, op: delete, resource: persistentvolumeclaims }
      - says: { en: The PV is deleted, zh-CN: PV 已删除 }
        when:
          - event: { type: storage, op: delete, resource: persistentvolumes }
tests:
  # The controller's clock detects the missing heartbeats.
  withoutCause: [waits]
  solutions:
    database:
      - kubectl: set image deployment/shop web=redis:8
      - wait: 30s
      - kubectl: exec deploy/shop -- redis-cli set bread 42
      - kubectl: delete pod -l app=shop
      - wait: 15s
      - kubectl: exec deploy/shop -- redis-cli get bread
    reclaim:
      - kubectl: delete pvc orders --wait=false
      - kubectl: delete deployment shop
  attempts:
    - turn: claim
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f claim.yaml
    - turn: claim
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f claim.yaml --dry-run=server
    - turn: new-pod
      if: it names the Pod
      outcome: reached
      do:
        - kubectl: delete pod $pod(shop-)
    - turn: new-pod
      if: it deletes the Deployment
      outcome: open
      do:
        - kubectl: delete deployment shop
    - turn: dark
      if: it looks first
      outcome: reached
      do:
        - kubectl: get nodes
        - fault: { fault: host-down, target: node-1 }
    - turn: dark
      if: another machine loses power
      outcome: open
      do:
        - fault: { fault: host-down, target: node-2 }
