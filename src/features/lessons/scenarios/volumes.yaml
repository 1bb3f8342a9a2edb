# A crash erases a file in the container, replacing the Pod erases one in an emptyDir, and a node failure blocks access to one on a PVC.
formatVersion: 1
name: volumes
title: { en: 'Volumes and PVCs: which data outlives a Pod?', zh-CN: 存储卷与 PVC：Pod 删了，数据还在吗？ }
about:
  en: >-
    Containers crash, Pods are replaced and nodes fail, but the shop’s orders have to survive. You’ll write three files to three kinds
    of storage, then break one thing after another to see which files remain. First, you need a disk.
  zh-CN: >-
    容器会崩溃，Pod 会被替换，节点会宕机，小店的订单却不能丢。你将在三种存储里各写一个文件，再逐一制造故障，看哪个文件还在。先来申请一块磁盘。
moment: new-pod
seed: 1
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: files
look: [node-1]
prepare:
  # Force the shop's first Pod onto node-1. Its replacement is also scheduled there, because of image locality.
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
    title: { en: Request storage, zh-CN: 申请存储 }
    intro:
      en: Request 1 GiB of storage.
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
        handsOn:
          ask:
            en: Apply `claim.yaml` to request storage.
            zh-CN: 应用 `claim.yaml`，申请存储。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: persistentvolumeclaims, object: default/orders }
        short: { en: PVC, zh-CN: PVC }
        title: { en: A PVC is a request for storage, zh-CN: PVC 用来申请存储 }
        text:
          en: |-
            A [[**PersistentVolumeClaim**]] (PVC) specifies how much storage you need. Its [[**StorageClass**]] defines the type of storage and the provisioner that creates it. This class delays provisioning until a Pod uses the PVC, so the PVC is [[`Pending`]] for now.

            The class sets `volumeBindingMode: WaitForFirstConsumer`, so that the volume is created where the Pod will run. The access mode `ReadWriteOnce` lets one node at a time mount the volume for reading and writing. `ReadWriteMany` requires shared storage, such as NFS.
          zh-CN: |-
            **PVC**（持久卷声明）写明需要多大的存储，[[**StorageClass**]]（存储类）决定存储的类型和创建方式。这个 StorageClass 要等有 Pod 使用 PVC 时才创建存储，所以 PVC 暂时处于 [[`Pending`]]。

            这个 StorageClass 设置了 `volumeBindingMode: WaitForFirstConsumer`，以便在 Pod 将要运行的位置创建存储。访问模式 `ReadWriteOnce` 表示存储卷同一时间只能由一个节点以读写方式挂载；`ReadWriteMany` 需要 NFS 这类共享存储。
        look: [node-1, kubectl]
        subject: [pvc]
        proof: { kind: file, name: claim.yaml, fields: ['storageClassName:', 'resources:'] }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: response, to: kubectl, method: POST }
        on: { type: output, stdout: '/orders created/' }
  - id: start
    title: { en: Mount volumes, zh-CN: 挂载存储卷 }
    intro:
      en: Add two volumes to the shop.
      zh-CN: 给小店加上两个存储卷。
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
        handsOn:
          ask:
            en: 'In `shop.yaml`, set `claimName` to `orders`, then apply it.'
            zh-CN: '把 `shop.yaml` 中的 `claimName` 设为 `orders`，再应用该文件。'
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'claimName:'
          clearsValue: true
          goal:
            - object:
                key: deployments/default/shop
                fields:
                  spec.template.spec.volumes[data].persistentVolumeClaim.claimName: orders
        short: { en: PV, zh-CN: PV }
        title: { en: A PV is provisioned and bound to the PVC, zh-CN: 自动创建 PV，并与 PVC 绑定 }
        text:
          en: |-
            The provisioner creates the storage, here a directory on [[node-1]], and a [[**PersistentVolume**]] (PV) object that represents it. This is **dynamic provisioning**. The PVC is now [[`Bound`]] to that PV, which no other PVC can use. Administrators can also create PVs manually.

            A PVC belongs to a namespace, while PVs and StorageClasses are cluster-scoped. In a real cluster, the provisioner usually runs in its own Pod as part of a **CSI** driver.
          zh-CN: |-
            供应程序（provisioner）在 [[node-1]] 上建好目录，并创建对应的 **PV**（持久卷），这叫**动态供应**。随后 PV 与 PVC 一对一绑定（[[`Bound`]]）。管理员也可以事先手动创建 PV。

            PVC 属于某个命名空间，PV 和 StorageClass 则是集群级资源。真实集群里，供应程序通常是 **CSI**（容器存储接口）驱动的一部分，运行在单独的 Pod 里。
        look: [node-1]
        subject: [pv, disk]
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: runtime, step: container-killed }
          - { type: request, fromKind: kube-scheduler, resource: persistentvolumeclaims }
          - { type: request, method: POST, resource: persistentvolumes }
          - { type: request, resource: persistentvolumeclaims, subresource: status }
        on: { type: storage, resource: persistentvolumeclaims, phase: Bound }
        after: claim
      - id: mounted
        short: { en: two volumes, zh-CN: 挂载 }
        title: { en: The new Pod mounts two volumes, zh-CN: 新 Pod 挂载了两个存储卷 }
        text:
          en: |-
            To the container, a **volume** is usually just a directory. [[`/cache`]] is an [[**emptyDir**]], which the kubelet creates for this Pod. [[`/data`]] is the PV, which exists independently of the Pod. The manifest references only the PVC, not the storage behind it.
          zh-CN: 在容器看来，**存储卷**通常就是一个目录。[[`/cache`]] 是 [[**emptyDir**]]，即 kubelet 专为这个 Pod 创建的空目录。[[`/data`]] 是独立于 Pod 的 PV。Pod 只引用 PVC，不用关心背后是哪种存储。
        look: [node-1]
        subject: [volume, disk]
        proof: { kind: file, name: shop.yaml, fields: ['volumes:'] }
        hops:
          - { type: watch, resource: pods, toKind: kubelet }
          - { type: runtime, step: volumes-mounted }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: bound
  - id: write
    title: { en: Three files, zh-CN: 三个文件 }
    intro:
      en: Write a file to each location.
      zh-CN: 在三个位置各写一个文件。
    do:
      - kubectl: exec deploy/shop -- sh -c 'echo A > /tmp/note; echo B > /cache/note; echo C > /data/note'
    button: { en: Write three files, zh-CN: 写入三个文件 }
    milestones:
      - id: three-notes
        short: { en: three files, zh-CN: 三个文件 }
        title: { en: Three files in three kinds of storage, zh-CN: 三个文件，三种存储 }
        text:
          en: |-
            File A is in the container’s writable layer, on top of the image. B is in the emptyDir, and C is on the PV. Inside the container, all three look like ordinary files.
          zh-CN: 文件 A 在容器的可写层里，这一层叠加在只读的镜像之上。B 在 emptyDir 里，C 在 PV 上。从容器里看，三者都是普通文件。
        look: [node-1, kubectl]
        subject: [container, volume, disk]
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: request, toKind: kubelet }
          - { type: files, writer: web }
        on: { type: files, place: directory, writer: web }
        after: mounted
    questions:
      - id: after-crash
        after: three-notes
        premise:
          en: File A is in the writable layer, B in an emptyDir and C on a PV.
          zh-CN: 文件 A 在可写层，B 在 emptyDir，C 在 PV。
        ask:
          en: Which files survive a container restart?
          zh-CN: kubelet 重启容器后，还剩哪些文件？
        options:
          - id: all
            text: { en: 'A, B and C', zh-CN: A、B、C 都在 }
            right: false
            because:
              en: Unlike `docker restart`, the kubelet creates a new container, so A is lost.
              zh-CN: '`docker restart` 会保留可写层，kubelet 却会新建一个容器。'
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
    title: { en: The container exits, zh-CN: 容器退出 }
    intro:
      en: Terminate the container’s main process.
      zh-CN: 终止容器的主进程。
    do:
      - kubectl: exec deploy/shop -- sh -c 'kill 1'
      - until:
          - event: { type: runtime, step: container-started }
      - wait: 2s
    milestones:
      - id: restarted
        short: { en: A is lost, zh-CN: A 丢失 }
        title: { en: A restart discards the writable layer, zh-CN: 容器重启，可写层的数据丢失 }
        text:
          en: |-
            To restart a container, the kubelet creates a new one from the image. Anything the old container wrote outside its volumes is lost, including A. Both volumes are mounted again, so B and C survive.
          zh-CN: kubelet 重启容器，其实是用镜像新建一个容器。旧容器写在存储卷以外的文件全部丢失，包括 A。两个存储卷会重新挂载，所以 B 和 C 都还在。
        look: [node-1]
        subject: [container]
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
      en: Delete the Pod. Its ReplicaSet will create a replacement.
      zh-CN: 删除 Pod，ReplicaSet 会补一个新的。
    do:
      - kubectl: delete pod -l app=shop
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false, count: 1 }
      - wait: 1s
    milestones:
      - id: new-pod
        handsOn:
          ask:
            en: Delete the shop’s Pod, which has the label `app=shop`.
            zh-CN: 删除小店的 Pod，它的标签是 `app=shop`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', deleting: 'true' }
            - never: { type: storage, op: delete, resource: deployments }
        short: { en: B is lost, zh-CN: B 丢失 }
        title: { en: 'The emptyDir is deleted, but the PV remains', zh-CN: emptyDir 随 Pod 删除，PV 还在 }
        text:
          en: |-
            An emptyDir is deleted with its Pod, so B is lost. The PVC and its PV are separate objects that outlive the Pod. The new Pod references the same PVC, so it can still read C.

            When you delete the PVC, the PV’s **reclaim policy** determines what happens to the data. `Delete`, the default for dynamically provisioned volumes, removes the data, while `Retain` keeps it.
          zh-CN: |-
            emptyDir 会随 Pod 一起被删除，所以 B 丢失了。PVC 和 PV 是独立的对象，不随 Pod 删除。新 Pod 引用的还是这个 PVC，所以 C 还在。

            删除 PVC 以后，数据的去留由 PV 的**回收策略**决定：`Delete` 连数据一起删除，是动态供应的默认值；`Retain` 保留数据。
        look: [node-1]
        subject: [volume, disk]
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
        review: { subject: [disk] }
        premise:
          en: The shop’s PV is a directory on node-1. node-2 is idle.
          zh-CN: 小店的 PV 是 node-1 上的目录。node-2 空闲。
        ask:
          en: node-1 loses power. Where does the replacement Pod run?
          zh-CN: node-1 断电后，新 Pod 会在哪里运行？
        options:
          - id: moved
            text: { en: 'On node-2, with its data', zh-CN: 在 node-2，数据还在 }
            right: false
            because:
              en: Kubernetes doesn’t copy a volume’s data between nodes.
              zh-CN: Kubernetes 不会在节点之间复制存储卷的数据。
          - id: empty
            text: { en: 'On node-2, without its data', zh-CN: 在 node-2，没有数据 }
            right: false
            because:
              en: The PVC is already bound to this PV, so it won’t get a new one.
              zh-CN: PVC 已经绑定了这个 PV，不会改绑其他 PV。
          - id: waits
            text: { en: 'Nowhere: it stays Pending', zh-CN: 无法运行，一直 Pending }
            right: true
            because:
              en: A Pod can run only on a node that can access its volumes.
              zh-CN: Pod 只能在能访问其存储卷的节点上运行。
  - id: power-cut
    title: { en: The node fails, zh-CN: 节点断电 }
    intro:
      en: The node that holds the PV loses power.
      zh-CN: PV 所在的节点断电了。
    do:
      - fault: { fault: host-down, target: $nodeOf(shop-) }
        as: power
      - until:
          - event: { type: schedule }
      - wait: 2s
    milestones:
      - id: dark
        handsOn:
          ask:
            en: Cut the power to node-1.
            zh-CN: 切断 node-1 的电源。
          form: switch
          goal:
            - host: { name: node-1, up: false }
        short: { en: power lost, zh-CN: 断电 }
        title: { en: A local PV is unavailable while its node is down, zh-CN: 节点宕机，本地 PV 无法访问 }
        text:
          en: |-
            This PV is local storage: a directory on one node’s disk. File C still exists, but no other node can access it. After about six minutes, the Pod will be evicted and replaced.
          zh-CN: 这个 PV 是本地存储，只是节点磁盘上的一个目录。文件 C 还在，其他节点却读不到。大约 6 分钟后，集群会驱逐小店的 Pod，再新建一个。
        look: [node-1]
        subject: [pv, disk]
        hops:
          - { type: host, step: down }
        on: { type: host, step: down }
        after: new-pod
      - id: waits
        short: { en: Pending, zh-CN: Pending }
        title: { en: The new Pod can’t be scheduled, zh-CN: 新 Pod 无法调度 }
        text:
          en: |-
            A [[**taint**]] keeps new Pods off the failed node. Although [[node-2]] has capacity, the PV’s **node affinity** allows only [[node-1]], so the Pod stays [[`Pending`]]. With network storage, such as NFS or a cloud disk, the Pod could access C from another node.

            A cloud disk is usually limited to one zone and attached to one node at a time. Until it’s detached from the failed node, which may require an administrator’s help, the new Pod waits with a `Multi-Attach error`.
          zh-CN: |-
            PV 的**节点亲和性**要求 Pod 在 [[node-1]] 上运行，但该节点宕机后带有[[**污点**]]，不接收新 Pod，所以 Pod 一直处于 [[`Pending`]]。如果用 NFS、云盘等网络存储，Pod 在 [[node-2]] 上也能读到 C。

            云盘通常不能跨可用区，同一时间也只能挂接（attach）到一个节点。在云盘从故障节点解除挂接之前，新 Pod 会一直等待并报 `Multi-Attach error`，这时可能需要管理员介入。
        look: [node-1]
        subject: [pod/pending]
        proof: { kind: decision }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: schedule }
        on: { type: schedule }
        after: dark
  - id: power-back
    title: { en: The node recovers, zh-CN: 节点恢复 }
    intro:
      en: Power the node back on.
      zh-CN: 给节点恢复供电。
    do:
      - heal: power
      - until:
          - event: { type: runtime, step: container-started }
          - pods: { prefix: shop-, count: 1 }
          - pods: { prefix: shop-, phase: Running, ready: true, deleting: false }
      - wait: 1s
    milestones:
      - id: back
        short: { en: C survives, zh-CN: C 还在 }
        title: { en: The Pod starts on the node that holds its PV, zh-CN: Pod 在 PV 所在的节点上启动 }
        text:
          en: |-
            Once [[node-1]] recovers, the Pod starts there with C intact. But the shop was down the whole time, and a disk failure would have destroyed C. A PV outlives Pods, but you still need backups.

            All replicas of a Deployment share the PVCs that its Pod template references. A database needs one PVC per replica, which a **StatefulSet** creates from its `volumeClaimTemplates`.
          zh-CN: |-
            [[node-1]] 恢复了，Pod 在上面启动，C 完好无损。但这段时间小店一直无法访问；要是磁盘坏了，C 也保不住。所以即使用了 PV，数据也仍然需要备份。

            Deployment 的所有副本共用 Pod 模板中引用的 PVC。数据库需要每个副本各有一个 PVC，这就要用 **StatefulSet** 的 `volumeClaimTemplates`。
        look: [node-1]
        subject: [pod/new]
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
      en: An emptyDir survives container restarts, but is deleted with its Pod. The writable layer is lost on every restart.
      zh-CN: 容器重启后，可写层的数据会丢失，emptyDir 的数据还在。删除 Pod 时，emptyDir 也会被删除。
  - lead: { en: PVC and PV, zh-CN: PVC 和 PV }
    text:
      en: A PVC requests storage, and a PV provides it. Both outlive the Pod.
      zh-CN: PVC 申请存储，PV 提供存储，两者都不随 Pod 删除。
  - lead: { en: StorageClass, zh-CN: StorageClass }
    text:
      en: A StorageClass defines what kind of PV to provision for a PVC. A local PV ties the Pod to one node.
      zh-CN: StorageClass 决定为 PVC 自动创建哪种 PV。使用本地 PV 的 Pod 只能在对应的节点上运行。
challenges:
  - id: database
    title:
      en: Run Redis so that its data survives Pod deletion
      zh-CN: 运行 Redis，确保删除 Pod 后数据不丢
    hint:
      en: |-
        Run `kubectl describe deployment shop`, and read `Mounts` and `Volumes`. Which directory outlives the Pod, and what is the container’s name?

        Redis stores its data in `/data`, where the shop mounts the PVC. Switch to Redis with `kubectl set image deployment/shop web=redis:8`. Once the Pod is ready, run `kubectl exec deploy/shop -- redis-cli set bread 42` and `kubectl delete pod -l app=shop`. Wait for the new Pod, then run `kubectl exec deploy/shop -- redis-cli get bread`.
      zh-CN: |-
        执行 `kubectl describe deployment shop`，查看 `Mounts` 和 `Volumes`。哪个目录不随 Pod 删除？容器叫什么名字？

        Redis 把数据保存在 `/data`，这正是小店挂载 PVC 的位置。用 `kubectl set image deployment/shop web=redis:8` 把镜像换成 Redis。Pod 就绪后，依次执行 `kubectl exec deploy/shop -- redis-cli set bread 42`、`kubectl delete pod -l app=shop`。等新 Pod 启动后，再执行 `kubectl exec deploy/shop -- redis-cli get bread`。
    solved:
      en: |-
        Redis saved its data on a volume that exists independently of the Pod. The new Pod mounted the same volume, so Redis loaded the data again at startup.
      zh-CN: |-
        Redis 把数据保存在独立于 Pod 的存储卷上。新 Pod 挂载了同一个存储卷，所以 Redis 启动时重新加载了数据。
    from: new-pod
    compare:
      en: |-
        Run `redis:8`, which saves its data in `/data`. You may reuse the Deployment `shop`. In the container, run `redis-cli set bread 42`. Then delete the Pod, and get 42 from `redis-cli get bread` in its replacement.
      zh-CN: |-
        运行 `redis:8`，其数据目录是 `/data`，可以沿用 Deployment `shop`。在容器里执行 `redis-cli set bread 42`，然后删除 Pod，再在新 Pod 里用 `redis-cli get bread` 读出 42。
    goal:
      - says: { en: Redis has stored `bread` = 42 on a PV, zh-CN: Redis 把 `bread` = 42 存到了 PV 上 }
        when:
          - event: { type: files, place: directory, text: '/"bread":"42"/' }
      - says: { en: The original Pod is deleted, zh-CN: 原来的 Pod 已删除 }
        follows: true
        when:
          - event: { type: storage, op: delete, resource: pods }
      - says: { en: The new Pod returns the value, zh-CN: 新 Pod 还能读出这个值 }
        follows: true
        when:
          - event: { type: output, stdout: '/^"?42"?\s*$/' }
  - id: reclaim
    title:
      en: Permanently delete the PV and its data
      zh-CN: 彻底删除 PV 和其中的数据
    hint:
      en: |-
        Run `kubectl describe pvc orders`, and read `Used By`. Then check the reclaim policy with `kubectl get pv`. What could block the deletion?

        `kubectl delete pvc orders --wait=false` isn’t enough, because a PVC stays `Terminating` while a Pod uses it. After `kubectl delete deployment shop`, the PVC is removed. So is the PV, because its reclaim policy is `Delete`.
      zh-CN: |-
        执行 `kubectl describe pvc orders`，查看 `Used By`，再用 `kubectl get pv` 查看回收策略。什么会阻止删除？

        只执行 `kubectl delete pvc orders --wait=false` 还不够：只要有 Pod 在用，PVC 就停在 `Terminating`。再执行 `kubectl delete deployment shop`，PVC 才会被删除。由于回收策略是 `Delete`，PV 也会一并被删除。
    solved:
      en: |-
        Kubernetes postpones a PVC’s deletion while a Pod uses it. Once the PVC is removed, the reclaim policy `Delete` removes the PV and its data too. With `Retain`, the data would remain.
      zh-CN: |-
        只要还有 Pod 在用，Kubernetes 就会推迟删除 PVC。PVC 删除后，回收策略 `Delete` 会一并删除 PV 和数据；如果是 `Retain`，数据则会保留。
    from: new-pod
    compare:
      en: |-
        File C survived a restart, a Pod deletion and a power failure. Now remove both the PVC `orders` and its PV from the cluster. The shop doesn’t have to keep running.
      zh-CN: |-
        经过容器重启、Pod 重建和节点断电，文件 C 都还在。现在请彻底删除 PVC `orders` 及其 PV，小店不必继续运行。
    goal:
      - says: { en: The PVC is deleted, zh-CN: PVC 已删除 }
        when:
          - event: { type: storage, op: delete, resource: persistentvolumeclaims }
      - says: { en: The PV is deleted, zh-CN: PV 已删除 }
        when:
          - event: { type: storage, op: delete, resource: persistentvolumes }
tests:
  # The node lifecycle controller detects missing heartbeats on a timer.
  withoutCause: [waits]
  solutions:
    bound:
      - kubectl: nano shop.yaml
      - edit: { from: 'claimName: ', to: 'claimName: orders' }
      - kubectl: apply -f shop.yaml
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
    - handsOn: claim
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f claim.yaml
    - handsOn: claim
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f claim.yaml --dry-run=server
    - handsOn: new-pod
      if: it names the Pod
      outcome: reached
      do:
        - kubectl: delete pod $pod(shop-)
    - handsOn: new-pod
      if: it deletes the Deployment
      outcome: open
      do:
        - kubectl: delete deployment shop
    - handsOn: dark
      if: it looks first
      outcome: reached
      do:
        - kubectl: get nodes
        - fault: { fault: host-down, target: node-1 }
    - handsOn: dark
      if: another machine loses power
      outcome: open
      do:
        - fault: { fault: host-down, target: node-2 }
    - handsOn: bound
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi shop.yaml
        - edit: { from: 'claimName: ', to: 'claimName: "orders"' }
        - kubectl: apply -f shop.yaml
    - handsOn: bound
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano shop.yaml
        - edit: { from: 'claimName: ', to: 'claimName: data' }
        - kubectl: apply -f shop.yaml
