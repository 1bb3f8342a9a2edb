# Compares a bare Pod with five workload controllers: Deployment, StatefulSet, DaemonSet, Job and CronJob.
formatVersion: 1
name: who-keeps-it
title: { en: 'Workloads: what replaces a deleted Pod?', zh-CN: 工作负载：删了 Pod，怎么又来一个？ }
about:
  en: >-
    This cluster runs a shop, a database, a [[`guard`]] agent on each node, and [[`note`]], which you created by hand. All of them run as **Pods**. If you delete these Pods, which ones are replaced, and under what names?
  zh-CN: >-
    集群里有小店 [[`shop`]]、数据库 [[`db`]]、各节点上的代理程序 [[`guard`]]，还有你手工创建的 [[`note`]]，它们都以 **Pod** 的形式运行。如果删除这些 Pod，哪些会被重建？新 Pod 叫什么名字？
moment: rings
seed: 12
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes]
reserve:
  nodes: 4
  rows:
    - { object: deployments/default/shop }
    - { object: statefulsets/default/db }
    - { object: daemonsets/default/guard }
    - { object: pods/default/note, temporary: true }
    - { object: jobs/default/bill }
    - { object: cronjobs/default/bell }
prepare:
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=2
  - kubectl: apply -f others.yaml
    files:
      others.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: db
        spec:
          serviceName: db
          replicas: 2
          selector:
            matchLabels: { app: db }
          template:
            metadata:
              labels: { app: db }
            spec:
              containers:
                - name: redis
                  image: redis:8
                  volumeMounts:
                    - name: data
                      mountPath: /data
          volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes: [ReadWriteOnce]
                resources:
                  requests:
                    storage: 1Gi
        ---
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: guard
        spec:
          selector:
            matchLabels: { app: guard }
          template:
            metadata:
              labels: { app: guard }
            spec:
              containers:
                - name: guard
                  image: busybox:1.37
                  command: [sleep, infinity]
  - kubectl: run note --image=nginx:1.29
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 2 }
      - pods: { prefix: db-, phase: Running, ready: true, count: 2 }
      - pods: { prefix: guard-, phase: Running, ready: true, count: 3 }
      - pods: { prefix: note, phase: Running, ready: true }
  - kubectl: exec db-0 -- sh -c 'echo 36 loaves for Saturday > /data/orders'
chapters:
  - id: alone
    title: { en: A bare Pod, zh-CN: 裸 Pod }
    intro:
      en: Delete the Pod `note`.
      zh-CN: 删除 Pod `note`。
    do:
      - kubectl: delete pod note --now
    milestones:
      - id: gone
        handsOn:
          ask:
            en: Delete the Pod `note`.
            zh-CN: 删除 Pod `note`。
          form: goal
          goal:
            - pods: { prefix: note, deleting: false, count: 0 }
            - says:
                en: the deletion of `note` and nothing else
                zh-CN: 只删除 `note`
              when:
                - pods: { prefix: note, deleting: false, count: 0 }
                - never: { type: storage, resource: pods, object: '/^default\/[^n]/', deleting: 'true' }
              # One command may delete several objects, one after another.
              lasts: 1s
        short: { en: bare Pod, zh-CN: 裸 Pod }
        title: { en: A bare Pod isn’t replaced, zh-CN: 裸 Pod 不会重建 }
        text:
          en: |-
            [[`note`]] was a bare Pod: you created it directly, so no controller replaces it. That’s why people rarely create Pods themselves. Instead, they create a **workload**, such as a Deployment, and let controllers manage the Pods.

            The lesson’s command adds `--now`, which gives containers 1 second to shut down instead of the default 30. The Pod is deleted either way.
          zh-CN: |-
            [[`note`]] 是你直接创建的裸 Pod，不归任何控制器管理，删除后不会重建。所以大家很少直接创建 Pod，而是创建 Deployment 这样的**工作负载**，让控制器来管理 Pod。

            演示中的命令加了 `--now`，把等待容器退出的时间从默认的 30 秒缩短到 1 秒。不加这个参数，Pod 同样会被删除。
        look: [nodes]
        subject: [pod/note]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
          - { type: request, toKind: kube-apiserver, fromKind: kubelet, method: DELETE }
        on: { type: storage, op: delete, resource: pods, object: default/note }
    questions:
      - id: shop-pod
        after: gone
        review: { subject: [workload/shop] }
        premise:
          en: A Deployment has two replicas.
          zh-CN: 一个 Deployment 有两个副本。
        ask:
          en: You delete one of its Pods. What do you see a second later?
          zh-CN: 删除其中一个 Pod，一秒后会怎样？
        options:
          - id: another
            text: { en: A new Pod with a new name, zh-CN: 出现名字不同的新 Pod }
            right: true
            because:
              en: The ReplicaSet controller finds that a replica is missing, and creates a new Pod.
              zh-CN: ReplicaSet 控制器发现少了一个副本，就新建一个 Pod。
          - id: one
            text: { en: Only one Pod is left, zh-CN: 只剩一个 Pod }
            right: false
            because:
              en: The desired state is still two replicas.
              zh-CN: 期望状态仍然是两个副本。
          - id: same
            text: { en: 'The same Pod, restarted', zh-CN: 原来的 Pod 重新启动 }
            right: false
            because:
              en: A deleted Pod never comes back. It can only be replaced.
              zh-CN: 删掉的 Pod 不会回来，只能由新 Pod 代替。
  - id: shop
    title: { en: Deployment, zh-CN: Deployment }
    intro:
      en: Delete one of the shop’s Pods.
      zh-CN: 删除小店的一个 Pod。
    do:
      - kubectl: delete pod $pod(shop-) --wait=false
    milestones:
      - id: another
        short: { en: replaced, zh-CN: 重建 }
        title: { en: The ReplicaSet replaces the Pod immediately, zh-CN: ReplicaSet 立即补上新 Pod }
        text:
          en: |-
            A [[**Deployment**]] handles updates, with one [[**ReplicaSet**]] per version to maintain the replica count. The ReplicaSet controller **reconciles** by creating a Pod with a new name and IP address. That’s fine, because the shop is **stateless** and its replicas are interchangeable.

            Why both? A ReplicaSet doesn’t update its existing Pods when its template changes. So when you change the image, the Deployment creates a second ReplicaSet and scales it up while scaling the old one down. A later lesson shows this rolling update.
          zh-CN: |-
            [[**Deployment**]] 负责版本更新，每个版本由一个 [[**ReplicaSet**]] 维持副本数。控制器**调谐**时补上了新 Pod，名字和 IP 地址都变了。不过小店是**无状态**的，不在本地保存数据，副本可以互相替代。

            为什么要分两层？因为模板变化时，ReplicaSet 不会更新已有的 Pod。所以更换镜像时，Deployment 会新建一个 ReplicaSet，一边给新的扩容，一边给旧的缩容。这就是后面的课要讲的滚动更新。
        look: [nodes]
        subject: [replicaset/shop, pod/new]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: watch, event: MODIFIED, kind: Pod, toKind: kube-controller-manager }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: schedule }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '2' }
        after: gone
    expect:
      - pods: { prefix: shop-, ready: true, count: 2 }
      - pods: { prefix: shop-, deleting: true, count: 0 }
    questions:
      - id: db-pod
        after: another
        review: { subject: [workload/db] }
        premise:
          en: A StatefulSet runs a database as the Pods `db-0` and `db-1`.
          zh-CN: 数据库的两个 Pod `db-0` 和 `db-1` 由 StatefulSet 管理。
        ask:
          en: You delete `db-0`. What’s the new Pod called?
          zh-CN: 删除 `db-0` 后，新 Pod 叫什么？
        options:
          - id: next
            text: { en: db-2, zh-CN: db-2 }
            right: false
            because:
              en: The two replicas are numbered 0 and 1, and number 0 is the one that’s missing.
              zh-CN: 两个副本的序号是 0 和 1，现在缺的是 0。
          - id: random
            text: { en: db-x7k2p, zh-CN: db-x7k2p }
            right: false
            because:
              en: ReplicaSets, DaemonSets and Jobs add a random suffix. A StatefulSet numbers its Pods.
              zh-CN: ReplicaSet、DaemonSet 和 Job 使用随机后缀，StatefulSet 使用序号。
          - id: same
            text: { en: db-0, zh-CN: db-0 }
            right: true
            because:
              en: A StatefulSet gives each replica a stable name.
              zh-CN: StatefulSet 的每个副本都有固定的名字。
  - id: database
    title: { en: StatefulSet, zh-CN: StatefulSet }
    intro:
      en: Delete the database’s first Pod.
      zh-CN: 删除数据库的第一个 Pod。
    do:
      - kubectl: delete pod db-0
      - until:
          - pods: { prefix: db-0, phase: Running, ready: true }
      - kubectl: exec db-0 -- cat /data/orders
    milestones:
      - id: same-name
        short: { en: same name, zh-CN: 同名 }
        title: { en: A StatefulSet keeps the Pod’s name and volume, zh-CN: StatefulSet 保留 Pod 的名字和存储卷 }
        text:
          en: |-
            This [[**StatefulSet**]] gives each replica its own volume through a **PersistentVolumeClaim** (PVC), so the bread order in `/data/orders` is still there. The replacement is created only after the old Pod terminates, because two Pods acting as [[`db-0`]] could corrupt the data.

            The PVC, `data-db-0`, remains when the Pod is deleted. A later lesson covers volumes. If you add a headless Service (one without its own IP address), each replica also gets a stable DNS name.

            The manifest resembles a Deployment’s, with `kind: StatefulSet` and two more fields in `spec`. Run `cat others.yaml` to read all of it.

            ```yaml
            serviceName: db
            volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
            ```
          zh-CN: |-
            这个 [[**StatefulSet**]] 通过 [[**PVC**]]（持久卷声明）给每个副本分配存储卷，所以旧 Pod 保存的订单还在。StatefulSet 要等旧 Pod 终止后才创建新 Pod，因为同时运行两个 [[`db-0`]] 可能损坏数据。

            Pod 被删除后，名为 `data-db-0` 的 PVC 还在，后面讲存储卷时会细说。再配上 Headless Service（自身没有 IP 地址的 Service），每个副本还会有固定的域名。

            资源清单和 Deployment 的很像，只是类型为 `kind: StatefulSet`，`spec` 下多了两个字段。执行 `cat others.yaml` 可以查看全文。

            ```yaml
            serviceName: db
            volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
            ```
        look: [nodes]
        subject: [workload/db, pod/new]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: request, from: kubectl, subresource: exec }
        on: { type: output, stdout: '/36 loaves/' }
        after: another
  - id: machine
    title: { en: DaemonSet, zh-CN: DaemonSet }
    intro:
      en: Another node joins the cluster.
      zh-CN: 一个新节点加入集群。
    do:
      - add: node
    milestones:
      - id: everywhere
        short: { en: per node, zh-CN: 每节点一个 }
        title: { en: A DaemonSet adds a Pod to the new node, zh-CN: DaemonSet 在新节点上创建 Pod }
        text:
          en: |-
            A fourth [[`guard`]] Pod has appeared, although you didn’t scale anything. These Pods belong to a [[**DaemonSet**]], which runs one Pod on every eligible node, including nodes that join later.

            DaemonSets typically run log collectors, monitoring agents and network plugins. A node is eligible only if it matches the Pod’s node selector and the Pod tolerates the node’s `NoSchedule` taints. Control plane nodes usually have such a taint, a marker that keeps ordinary Pods away. A later lesson covers these scheduling rules.
          zh-CN: |-
            你没有扩容，却出现了第四个 [[`guard`]]。这些 Pod 由 [[**DaemonSet**]] 管理，它在每个符合条件的节点上运行一个 Pod，新加入的节点也不例外。

            日志收集、监控代理和网络插件通常都这样部署。节点要符合条件，其标签必须匹配 Pod 的节点选择器；如果节点带有 `NoSchedule` 污点，Pod 还必须容忍该污点。控制平面节点通常就带有这种污点，用来阻止普通 Pod 调度上去。这些调度规则后面的课会讲。
        look: [nodes]
        subject: [workload/guard, pod/new]
        hops:
          - { type: request, fromKind: kubelet, method: POST, resource: nodes }
          - { type: watch, kind: Node, toKind: kube-controller-manager, event: ADDED }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: daemonsets, object: default/guard, numberReady: '4' }
        after: same-name
  - id: bill
    title: { en: Job, zh-CN: Job }
    intro:
      en: Create a Job that prints a bill.
      zh-CN: 创建一个生成账单的 Job。
    do:
      - kubectl: create job bill --image=busybox:1.37 -- sh -c 'sleep 2; echo 12 loaves, 36 euros'
    milestones:
      - id: done
        handsOn:
          ask:
            en: Create a Job named `bill`, which runs a command once.
            zh-CN: 创建名为 `bill` 的 Job，执行一次命令。
          form: blank
          gap: job
          goal:
            - object: { key: jobs/default/bill }
        short: { en: done, zh-CN: 完成 }
        title: { en: A Job runs its Pod to completion, zh-CN: Job 的 Pod 完成任务后退出 }
        text:
          en: |-
            A shop runs continuously, but a bill is printed once. A [[**Job**]] handles one-off tasks like this. By default, it runs one Pod and retries if that Pod fails. This Pod succeeded, so its status is [[`Completed`]].

            To run several Pods, set `completions` and `parallelism`. `backoffLimit` sets the maximum number of retries, which is 6 by default.
          zh-CN: |-
            小店要一直运行，账单却只需生成一次，这类任务适合用 [[**Job**]]。Job 默认运行一个 Pod，失败了就重试。这个 Pod 成功退出，所以状态是 [[`Completed`]]（已完成）。

            要运行多个 Pod，可以设置 `completions`（需要成功完成的 Pod 数）和 `parallelism`（最多同时运行的 Pod 数）。重试次数由 `backoffLimit` 限制，默认是 6 次。
        look: [nodes]
        subject: [workload/bill]
        hops:
          - { type: request, from: kubectl, method: POST, resource: jobs }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: runtime, step: container-exited }
        on: { type: storage, op: put, resource: jobs, object: default/bill, succeeded: '1' }
        after: everywhere
  - id: bell
    title: { en: CronJob, zh-CN: CronJob }
    intro:
      en: Create a CronJob that rings a bell every minute.
      zh-CN: 创建一个每分钟响一次铃的 CronJob。
    do:
      - kubectl: 'create cronjob bell --image=busybox:1.37 --schedule="* * * * *" -- echo ding'
    milestones:
      - id: rings
        handsOn:
          ask:
            en: Create a CronJob named `bell` with the schedule `* * * * *`, which means every minute.
            zh-CN: 创建名为 `bell` 的 CronJob，Cron 表达式为 `* * * * *`，即每分钟一次。
          form: blank
          gap: '* * * * *'
          goal:
            - object:
                key: cronjobs/default/bell
                fields:
                  spec.schedule: '/^(\*|\*\/1|0-59) \* \* \* \*$/'
        short: { en: each minute, zh-CN: 每分钟 }
        title: { en: A CronJob creates a Job every minute, zh-CN: CronJob 每分钟创建一个 Job }
        text:
          en: |-
            A [[**CronJob**]] creates Jobs on a schedule. The schedule’s five fields are minute, hour, day of the month, month and day of the week, and an asterisk means “every”. For example, `0 7 * * 1` runs on Mondays at 7:00.

            In a manifest, write `schedule: "0 7 * * 1"` under `spec`, next to a `jobTemplate` that describes the Job. `kubectl get cronjob bell -o yaml` shows a complete example.
          zh-CN: |-
            [[**CronJob**]] 定时创建 Job。Cron 表达式的五个字段依次是分、时、日、月、星期，`*` 表示任意值。例如，`0 7 * * 1` 就是每周一早上七点。

            在资源清单中，把 `schedule: "0 7 * * 1"` 写在 `spec` 下，再用同级的 `jobTemplate` 描述 Job。`kubectl get cronjob bell -o yaml` 会输出完整的例子。
        look: [nodes]
        subject: [workload/bell]
        hops:
          - { type: request, from: kubectl, method: POST, resource: cronjobs }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: jobs }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: jobs, object: '/^default\/bell-/', succeeded: '1' }
        after: done
    questions:
      - id: close-shop
        after: rings
        review: { subject: [workload/shop] }
        premise:
          en: The shop’s Deployment has two Pods.
          zh-CN: 小店的 Deployment 有两个 Pod。
        ask:
          en: You delete the Deployment. What happens to the Pods?
          zh-CN: 删除这个 Deployment，两个 Pod 会怎样？
        options:
          - id: pods
            text: { en: They keep running, zh-CN: 继续运行 }
            right: false
            because:
              en: By default, deleting a Deployment also deletes its ReplicaSets and their Pods.
              zh-CN: 删除 Deployment 时，默认会一并删除它的 ReplicaSet 和 Pod。
          - id: deployment
            text: { en: 'They are deleted, too', zh-CN: 一并被删除 }
            right: true
            because:
              en: By default, an object that has an owner is deleted along with that owner.
              zh-CN: 默认情况下，删除一个对象时，从属于它的对象也会被删除。
          - id: set
            text: { en: They are replaced, zh-CN: 换成新的 }
            right: false
            because:
              en: The ReplicaSet is deleted as well, so nothing replaces the Pods.
              zh-CN: ReplicaSet 也一并被删除了，所以不会再创建 Pod。
  - id: close
    title: { en: Cascading deletion, zh-CN: 级联删除 }
    intro:
      en: Delete the shop’s Deployment.
      zh-CN: 删除小店的 Deployment。
    do:
      - kubectl: delete deployment shop
      - until:
          - pods: { prefix: shop-, count: 0 }
    milestones:
      - id: leaving
        handsOn:
          ask:
            en: Delete the Deployment `shop`.
            zh-CN: 删除 Deployment `shop`。
          form: goal
          goal:
            - event: { type: storage, op: delete, resource: deployments, object: default/shop }
            - says:
                en: the deletion of `shop` with its Pods, and nothing else
                zh-CN: 只删除 `shop` 及其 Pod
              when:
                - event: { type: storage, op: delete, resource: deployments, object: default/shop }
                - pods: { prefix: shop-, deleting: false, count: 0 }
                - never: { type: storage, op: delete, resource: [statefulsets, daemonsets, cronjobs] }
              # One command may delete several objects, one after another.
              lasts: 1s
        short: { en: deleting, zh-CN: 删除中 }
        title: { en: The first Pod is deleted, zh-CN: 第一个 Pod 已删除 }
        text:
          en: One of the shop’s Pods has been deleted.
          zh-CN: 小店的一个 Pod 已删除。
        on: { type: storage, op: delete, resource: pods, object: '/^default\/shop-/' }
        after: rings
      - id: closed
        joins: true
        short: { en: deleted, zh-CN: 已删除 }
        title: { en: Deleting the Deployment deletes its Pods, zh-CN: Pod 随 Deployment 一起被删除 }
        text:
          en: |-
            Each Pod names its ReplicaSet in an **owner reference**, and the ReplicaSet names the [[Deployment]]. The **garbage collector** deletes objects whose owner no longer exists. So to remove an app, delete its Deployment rather than its Pods.

            This is called **cascading deletion**. The garbage collector is one of the controllers.
          zh-CN: |-
            Pod 的**属主**是 ReplicaSet，ReplicaSet 的属主是 [[Deployment]]。属主被删除后，**垃圾回收**机制会逐层清理从属对象，这叫**级联删除**。所以要下线应用，应该删除 Deployment，只删 Pod 没有用。

            属主写在对象的 `ownerReferences` 字段里。负责清理的垃圾回收器也是一个控制器。
        look: [nodes]
        subject: [workload/shop, pod/gone]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: replicasets }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/shop-/' }
        after: leaving
recap:
  - lead: { en: Deployment, zh-CN: Deployment }
    text:
      en: It maintains interchangeable replicas through a ReplicaSet. A **StatefulSet** gives each replica a stable name and storage.
      zh-CN: 通过 ReplicaSet 维持一组可以互相替代的副本。**StatefulSet** 的副本则有固定的名字和存储卷。
  - lead: { en: DaemonSet, zh-CN: DaemonSet }
    text:
      en: It runs one Pod on every eligible node, including new ones.
      zh-CN: 在每个符合条件的节点上运行一个 Pod，新节点也不例外。
  - lead: { en: Job, zh-CN: Job }
    text:
      en: It runs a task to completion. A **CronJob** creates Jobs on a schedule.
      zh-CN: 运行一次性任务，完成后结束。**CronJob** 定时创建 Job。
challenges:
  - id: ring
    title:
      en: Trigger the CronJob manually by creating a Job named “now”
      zh-CN: 手动触发 CronJob，创建名为 now 的 Job
    hint:
      en: |-
        Look at `jobTemplate` in `kubectl get cronjob bell -o yaml`. It already describes the Job that you need, so look for a flag that reuses it.

        You can create a Job from a CronJob’s template: `kubectl create job now --from=cronjob/bell`.
      zh-CN: |-
        看看 `kubectl get cronjob bell -o yaml` 中的 `jobTemplate`，它已经描述了你需要的 Job。找找哪个参数能复用它。

        可以借用 CronJob 的模板：`kubectl create job now --from=cronjob/bell`。
    solved:
      en: A CronJob just creates ordinary Jobs from a template. A Job that you create yourself starts right away, so you can test a task without changing its schedule.
      zh-CN: CronJob 只是按模板定时创建普通的 Job。手动创建的 Job 会立即运行，所以不用修改定时规则就能测试任务。
    from: rings
    compare:
      en: Run the task of the CronJob `bell` without waiting for its schedule. The Job must be named `now` and complete successfully. `kubectl create job --help` has examples.
      zh-CN: 不等定时触发，立即运行 CronJob `bell` 的任务。Job 必须名为 `now`，并成功完成。`kubectl create job --help` 里有例子。
    goal:
      - pods: { prefix: now-, phase: Succeeded }
  - id: night
    title:
      en: Stop the database’s Pods without deleting its StatefulSet
      zh-CN: 停止数据库的 Pod，但保留 StatefulSet
    hint:
      en: |-
        `kubectl get statefulset db` shows the ready and desired replicas. Which of these numbers tells the controller how many Pods to run?

        Scale it to zero replicas: `kubectl scale statefulset db --replicas=0`.
      zh-CN: |-
        `kubectl get statefulset db` 会显示就绪副本数和期望副本数。控制器根据哪个数字决定运行多少个 Pod？

        把副本数缩到 0：`kubectl scale statefulset db --replicas=0`。
    solved:
      en: The desired state is now zero replicas, so the controller has nothing to replace. By default, the PVCs remain, and the Pods get their data back when you scale up again.
      zh-CN: 期望副本数变成了 0，控制器就不再重建 Pod。PVC 默认会保留，再次扩容时，Pod 仍能使用原来的数据。
    from: rings
    compare:
      en: The database isn’t needed overnight. Change the StatefulSet `db` so that it has no Pods and doesn’t try to replace them.
      zh-CN: 夜间用不到数据库。修改 StatefulSet `db`，让它一个 Pod 都不剩，也不再尝试重建。
    goal:
      - event: { type: storage, op: put, resource: statefulsets, desired: '0' }
      - pods: { prefix: db-, count: 0 }
    broken: { en: The StatefulSet was deleted, zh-CN: StatefulSet 被删除了 }
    keep:
      - never: { type: storage, op: delete, resource: statefulsets }
tests:
  # A CronJob is triggered by a timer.
  withoutCause: [rings]
  solutions:
    ring:
      - kubectl: create job now --from=cronjob/bell
    night:
      - kubectl: scale statefulset db --replicas=0
  attempts:
    - challenge: night
      if: the Pods are only deleted
      outcome: open
      do:
        - kubectl: delete pod -l app=db
    - handsOn: gone
      if: it uses short names
      outcome: reached
      do:
        - kubectl: delete po/note
    - handsOn: gone
      if: it deletes another Pod
      outcome: open
      do:
        - kubectl: delete pod db-0
    - handsOn: leaving
      if: it uses short names
      outcome: reached
      do:
        - kubectl: delete deploy/shop
    - handsOn: leaving
      if: it only deletes the Pods
      outcome: open
      do:
        - kubectl: delete pod -l app=shop
    - handsOn: gone
      if: it deletes all Pods
      outcome: open
      do:
        - kubectl: delete pods --all
    - handsOn: leaving
      if: it deletes all workloads
      outcome: open
      do:
        - kubectl: delete all --all
    - handsOn: leaving
      if: it orphans the Pods
      outcome: open
      do:
        - kubectl: delete deployment shop --cascade=orphan
    - handsOn: done
      if: it runs another command
      outcome: reached
      do:
        - kubectl: create job bill --image=busybox -- echo 36
    - handsOn: done
      if: it creates a Deployment
      outcome: open
      do:
        - kubectl: create deployment bill --image=busybox:1.37
    - handsOn: rings
      if: it uses a step value
      outcome: reached
      do:
        - kubectl: create cj bell --image=busybox --schedule='*/1 * * * *' -- date
    - handsOn: rings
      if: it runs hourly
      outcome: open
      do:
        - kubectl: create cj bell --image=busybox --schedule='1 * * * *' -- date
