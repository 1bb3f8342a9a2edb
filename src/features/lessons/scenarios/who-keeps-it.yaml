# Five controllers, and what each does when its Pod goes: nothing, another, the same name, one for each machine, until it is done.
name: who-keeps-it
title: { en: I deleted a Pod. Why is there a new one?, zh-CN: 删了一个 Pod，怎么又来一个？ }
about:
  en: >-
    A shop, a database, a guard on each machine, and a note that you made by hand. All of them are **Pods**. Delete one after the other. What comes back, and under which name?
  zh-CN: >-
    一家小店 `shop`，一个数据库 `db`，每台机器上一个 `guard`，还有你手工创建的 `note`，全都是 **Pod**。一个个删掉，看看哪些会回来，叫什么名字。
moment: rings
seed: 12
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes]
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
    title: { en: A Pod by itself, zh-CN: 孤零零的 Pod }
    intro:
      en: Delete the note.
      zh-CN: 删除 note。
    do:
      - kubectl: delete pod note --now
    milestones:
      - id: gone
        turn:
          ask:
            en: Delete the Pod `note`.
            zh-CN: 删除 Pod `note`。
          form: goal
          goal:
            - pods: { prefix: note, deleting: false, count: 0 }
        short: { en: gone, zh-CN: 没了 }
        title: { en: The note is gone for good, zh-CN: note 一去不回 }
        text:
          en: |-
            You made `note` by hand, so no controller looks after it. That's why people hardly ever create Pods themselves. They create a **workload**, such as a Deployment, and its controller makes the Pods.
          zh-CN: '`note` 是你手工创建的，没有控制器管它，删了就没有了。所以大家几乎不直接创建 Pod，而是创建 Deployment 这样的**工作负载**，由控制器去建 Pod。'
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
          - { type: request, toKind: kube-apiserver, fromKind: kubelet, method: DELETE }
        on: { type: storage, op: delete, resource: pods, object: default/note }
    questions:
      - id: shop-pod
        after: gone
        ask:
          en: The shop has two Pods, from a Deployment. You delete one. What's there a second later?
          zh-CN: 小店有两个 Pod，来自一个 Deployment。删掉一个，一秒后会怎样？
        options:
          - id: another
            text: { en: A new Pod with a new name, zh-CN: 来一个新 Pod，名字也新 }
            right: true
            because:
              en: A controller only counts, and one was missing.
              zh-CN: 控制器只管数量，发现少了一个，就补一个。
          - id: one
            text: { en: Only one Pod is left, zh-CN: 只剩一个 Pod }
            right: false
            because:
              en: You asked for two, and that still stands.
              zh-CN: 当初要的是两个，这个要求还在。
          - id: same
            text: { en: 'The same Pod, restarted', zh-CN: 原来的 Pod 重新启动 }
            right: false
            because:
              en: A deleted Pod never comes back. It gets replaced.
              zh-CN: 删掉的 Pod 不会回来，只会由新的代替。
  - id: shop
    title: { en: The shop, zh-CN: 小店 }
    intro:
      en: Delete a Pod of the shop.
      zh-CN: 删除小店的一个 Pod。
    do:
      - kubectl: delete pod $pod(shop-) --wait=false
    milestones:
      - id: another
        short: { en: another, zh-CN: 另一个 }
        title: { en: A new Pod comes before the old one has stopped, zh-CN: 旧 Pod 还没停完，新的就来了 }
        text:
          en: |-
            The **Deployment** has a **ReplicaSet**, whose controller **reconciles**: two wanted, one left. The new Pod has another name and address. For a **stateless** shop, one copy is as good as the other.
          zh-CN: '**Deployment** 靠 **ReplicaSet** 保持副本数，控制器**调谐**时发现少了一个，马上补上。名字和地址都变了，不过小店是**无状态**的，哪个副本都一样。'
        look: [nodes]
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
        ask:
          en: The database runs as `db-0` and `db-1`. You delete `db-0`. What's the new Pod called?
          zh-CN: 数据库的两个 Pod 叫 `db-0` 和 `db-1`。删掉 `db-0`，补上来的叫什么？
        options:
          - id: next
            text: { en: db-2, zh-CN: db-2 }
            right: false
            because:
              en: There are still two places, 0 and 1, and 0 was free.
              zh-CN: 位置只有 0 和 1 两个，空出来的是 0。
          - id: random
            text: { en: db-x7k2p, zh-CN: db-x7k2p }
            right: false
            because:
              en: Only a Deployment names its Pods like that, because nobody has to tell them apart.
              zh-CN: Deployment 的 Pod 才这样取名，因为不用分清哪个是哪个。
          - id: same
            text: { en: db-0, zh-CN: db-0 }
            right: true
            because:
              en: The controller that looks after the database keeps each name.
              zh-CN: 管数据库的控制器会保留每个名字。
  - id: database
    title: { en: The database, zh-CN: 数据库 }
    intro:
      en: Delete the first Pod of the database.
      zh-CN: 删除数据库的第一个 Pod。
    do:
      - kubectl: delete pod db-0
      - until:
          - pods: { prefix: db-0, phase: Running, ready: true }
      - kubectl: exec db-0 -- cat /data/orders
    milestones:
      - id: same-name
        short: { en: same name, zh-CN: 同名 }
        title: { en: 'db-0 is new, its name and disk are old', zh-CN: db-0 是新的，名字和磁盘是旧的 }
        text:
          en: |-
            A **StatefulSet** gives each name a disk of its own, requested by a **PersistentVolumeClaim** (PVC). So the order for Saturday is still there. This time the old Pod had to be gone first: two Pods on one disk could ruin the data.

            The claim, `data-db-0`, stays when the Pod goes. A later lesson is all about volumes. Other programs find the database under its name, wherever it runs.
          zh-CN: |-
            **StatefulSet** 通过 **PVC**（持久卷声明）给每个名字配一块磁盘，所以周六的订单还在。这次要等旧 Pod 完全停掉，新的才启动，因为两个 Pod 同时写一块磁盘，会弄坏数据。

            Pod 删除后，名为 `data-db-0` 的 PVC 还在，后面讲卷的那一课会细说。不管数据库在哪台机器上，别的程序都能按名字找到它。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: request, from: kubectl, subresource: exec }
        on: { type: output, stdout: '/36 loaves/' }
        after: another
  - id: machine
    title: { en: The guards, zh-CN: guard }
    intro:
      en: Another machine joins the cluster.
      zh-CN: 一台新机器加入集群。
    do:
      - add: node
    milestones:
      - id: everywhere
        short: { en: one each, zh-CN: 每台一个 }
        title: { en: The new machine gets a guard of its own, zh-CN: 新机器也有了自己的 guard }
        text:
          en: |-
            You never asked for a fourth one. But the guards belong to a **DaemonSet**, and that wants one on every machine, new ones included.

            That's how you run what every machine needs: programs that collect logs, measure, or set up the network. The network plugin usually runs like this.
          zh-CN: |-
            第四个 `guard` 不是你加的。它们归 **DaemonSet** 管，每个节点上都要有一个，新加入的也不例外。

            每台机器都需要的程序就这样运行，比如收集日志、监控、配置网络。网络插件通常就是这样部署的。
        look: [nodes]
        hops:
          - { type: request, fromKind: kubelet, method: POST, resource: nodes }
          - { type: watch, kind: Node, toKind: kube-controller-manager, event: ADDED }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: daemonsets, object: default/guard, numberReady: '4' }
        after: same-name
  - id: bill
    title: { en: A bill, zh-CN: 账单 }
    intro:
      en: Create a Job that writes a bill.
      zh-CN: 创建一个写账单的 Job。
    do:
      - kubectl: create job bill --image=busybox:1.37 -- sh -c 'sleep 2; echo 12 loaves, 36 euros'
    milestones:
      - id: done
        short: { en: done, zh-CN: 完成 }
        title: { en: 'The bill is written, and the Pod is done', zh-CN: 账单写好，Pod 就完成了 }
        text:
          en: |-
            Shops should run for ever, a bill is written once. That's what a **Job** is for. It creates another Pod only if one fails. This one is `Completed`, and that's not an error.
          zh-CN: 小店要一直运行，账单只写一次，这种活交给 **Job**。Pod 失败了，它才会再建一个。这次做好了，状态是 `Completed`（已完成），不是错误。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: jobs }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: runtime, step: container-exited }
        on: { type: storage, op: put, resource: jobs, object: default/bill, succeeded: '1' }
        after: everywhere
  - id: bell
    title: { en: A bell, zh-CN: 闹钟 }
    intro:
      en: Create a bell that rings every minute.
      zh-CN: 创建一个每分钟响一次的闹钟。
    do:
      - kubectl: 'create cronjob bell --image=busybox:1.37 --schedule="* * * * *" -- echo ding'
    milestones:
      - id: rings
        short: { en: each minute, zh-CN: 每分钟 }
        title: { en: 'Every minute, a CronJob rings the bell', zh-CN: CronJob 每分钟响一次铃 }
        text:
          en: |-
            A **CronJob** creates a Job when it's time. Its five stars stand for minute, hour, day, month and weekday, and a star means “every”. `0 7 * * 1` rings on Mondays at seven.
          zh-CN: '**CronJob** 到点就创建一个 Job。五个星号依次是分钟、小时、日期、月份和星期，`*` 表示“每”。`0 7 * * 1` 就是每周一早上七点。'
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: cronjobs }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: jobs }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: jobs, object: '/^default\/bell-/', succeeded: '1' }
        after: done
    questions:
      - id: close-shop
        after: rings
        ask:
          en: You delete the Deployment of the shop. What happens to its two Pods?
          zh-CN: 删除小店的 Deployment，它的两个 Pod 会怎样？
        options:
          - id: pods
            text: { en: They keep running, zh-CN: 继续运行 }
            right: false
            because:
              en: They belonged to the Deployment, so they went with it.
              zh-CN: Pod 属于这个 Deployment，会跟着删除。
          - id: deployment
            text: { en: 'They go, too', zh-CN: 跟着删除 }
            right: true
            because:
              en: Each object says who owns it, and goes with its owner.
              zh-CN: 每个对象都写着属主是谁，属主删除，它也跟着删除。
          - id: set
            text: { en: They are replaced, zh-CN: 换成新的 }
            right: false
            because:
              en: Nothing asks for two Pods any more, so nothing replaces them.
              zh-CN: Deployment 都删除了，也就不会再补 Pod。
  - id: close
    title: { en: Closing time, zh-CN: 关门 }
    intro:
      en: Delete the Deployment of the shop.
      zh-CN: 删除小店的 Deployment。
    do:
      - kubectl: delete deployment shop
      - until:
          - pods: { prefix: shop-, count: 0 }
    milestones:
      - id: leaving
        turn:
          ask:
            en: Delete the Deployment `shop`.
            zh-CN: 删除 Deployment `shop`。
          form: goal
          goal:
            - event: { type: storage, op: delete, resource: deployments, object: default/shop }
        short: { en: leaving, zh-CN: 离开 }
        title: { en: One Pod goes, zh-CN: 一个 Pod 停了 }
        text:
          en: One Pod of the shop is gone.
          zh-CN: 小店的一个 Pod 停了。
        on: { type: storage, op: delete, resource: pods, object: '/^default\/shop-/' }
        after: rings
      - id: closed
        joins: true
        short: { en: closed, zh-CN: 关门 }
        title: { en: 'The shop closes, and nothing comes back', zh-CN: 小店关门，Pod 不再回来 }
        text:
          en: |-
            Each Pod names its ReplicaSet in an **owner reference**, and the ReplicaSet names the Deployment. The **garbage collector** deletes objects whose owner is gone. So to end something, delete what you asked for, not what came of it.

            This is called **cascading deletion**. The garbage collector is one of the controllers.
          zh-CN: |-
            Pod 的**属主**是 ReplicaSet，ReplicaSet 的属主是 Deployment。属主删除后，**垃圾回收**会一层层跟着删，这叫**级联删除**。所以想关掉小店，要删 Deployment，光删 Pod 没用。

            属主写在对象的 `ownerReferences` 字段里。垃圾回收器也是一个控制器。
        look: [nodes]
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
      en: It keeps a number of copies, one as good as the other. A **StatefulSet** also keeps their names and disks.
      zh-CN: 保持若干个一样的副本。**StatefulSet** 还保留它们的名字和磁盘。
  - lead: { en: DaemonSet, zh-CN: DaemonSet }
    text:
      en: It keeps one Pod on each machine, new ones included.
      zh-CN: 让每台机器上都有一个 Pod，新机器也不例外。
  - lead: { en: Job, zh-CN: Job }
    text:
      en: It runs until the work is done. A **CronJob** starts Jobs by the clock.
      zh-CN: 做完就结束。**CronJob** 定时创建 Job。
challenges:
  - id: ring
    title:
      en: Ring the bell now, with a Job named now. Don't wait for the clock
      zh-CN: 不等到点，建一个名叫 now 的 Job 马上响铃
    hint:
      en: 'A CronJob can lend its template: `kubectl create job now --from=cronjob/bell`.'
      zh-CN: 可以借用 CronJob 的模板：`kubectl create job now --from=cronjob/bell`。
    from: rings
    compare:
      en: In the lesson, you had to wait for the next minute.
      zh-CN: 这一课里，要等到下一分钟。
    goal:
      - pods: { prefix: now-, phase: Succeeded }
  - id: night
    title:
      en: Close the database for the night, and keep its StatefulSet
      zh-CN: 让数据库夜里休息，但留着它的 StatefulSet
    hint:
      en: 'How many copies should there be at night? `kubectl scale statefulset db --replicas=0`'
      zh-CN: 夜里应该有几个副本？`kubectl scale statefulset db --replicas=0`
    from: rings
    compare:
      en: In the lesson, you deleted the shop. But `kubectl scale` works for `statefulset db`, too.
      zh-CN: 这一课里，你删除了小店。其实 `kubectl scale` 对 `statefulset db` 也有效。
    goal:
      - event: { type: storage, op: put, resource: statefulsets, wanted: '0' }
      - pods: { prefix: db-, count: 0 }
    broken: { en: The StatefulSet was deleted, zh-CN: StatefulSet 被删除了 }
    keep:
      - never: { type: storage, op: delete, resource: statefulsets }
tests:
  # A CronJob follows the clock.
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
    - turn: gone
      if: it uses short names
      outcome: reached
      do:
        - kubectl: delete po/note
    - turn: gone
      if: it deletes another Pod
      outcome: open
      do:
        - kubectl: delete pod db-0
    - turn: leaving
      if: it uses short names
      outcome: reached
      do:
        - kubectl: delete deploy/shop
    - turn: leaving
      if: it only deletes the Pods
      outcome: open
      do:
        - kubectl: delete pod -l app=shop
