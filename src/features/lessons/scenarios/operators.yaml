# A new kind is stored, and nothing happens. Then an operator starts in a Pod, and runs the usual loop for that kind.
name: operators
title: { en: How does an operator work?, zh-CN: Operator 是怎么工作的？ }
about:
  en: >-
    Kubernetes knows Pods and Deployments. It doesn't know shops. Teach it a kind of your own, then start the program that makes such objects come true: an **operator**.
  zh-CN: >-
    Kubernetes 认识 Pod 和 Deployment，却不认识“小店”。先给它添加一种自定义资源类型，再启动一个专管这类对象的程序，也就是 **Operator**。
moment: loop
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: architecture
chapters:
  - id: wish
    title: { en: A kind of your own, zh-CN: 自己的资源类型 }
    intro:
      en: Ask for a small shop, in your own words.
      zh-CN: 用自己的说法，申请一家小号的店。
    do:
      - kubectl: apply -f bakery.yaml
        files: &bakery
          bakery.yaml: |
            apiVersion: example.com/v1
            kind: Shop
            metadata:
              name: bakery
            spec:
              size: small
    milestones:
      - id: unknown
        short: { en: unknown, zh-CN: 不认识 }
        title: { en: The cluster has no kind Shop, zh-CN: 集群不认识 Shop }
        text:
          en: |-
            Each shop needs a Deployment and a Service, and you're tired of writing both. You'd rather write `kind: Shop` and a size. kubectl asks which kinds exist, and Shop isn't one of them.
          zh-CN: |-
            每开一家店，都要写一个 Deployment 和一个 Service。要是只写 `kind: Shop` 和规模就好了。可 kubectl 查了集群支持的资源类型，里面没有 Shop。
        proof: { kind: file, name: bakery.yaml, fields: ['kind: Shop', size] }
        on: { type: output, stderr: /no matches for kind/ }
  - id: define
    title: { en: The definition, zh-CN: 定义类型 }
    intro:
      en: Define the kind.
      zh-CN: 先定义这种类型。
    do:
      - kubectl: apply -f crd.yaml
        files:
          crd.yaml: |
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: { name: shops.example.com }
            spec:
              group: example.com
              names: { kind: Shop, plural: shops }
              scope: Namespaced
              versions:
                - name: v1
                  served: true
                  storage: true
                  subresources: { status: {} }
                  additionalPrinterColumns:
                    - { name: Size, type: string, jsonPath: .spec.size }
                    - { name: Phase, type: string, jsonPath: .status.phase }
                  schema:
                    openAPIV3Schema:
                      type: object
                      properties:
                        spec:
                          type: object
                          properties:
                            size: { type: string, enum: [small, medium, large] }
                        status:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
      - wait: 1s
    milestones:
      - id: defined
        turn:
          ask:
            en: 'Teach the cluster the kind Shop: apply `crd.yaml`.'
            zh-CN: 让集群认识 Shop 这个种类：把 `crd.yaml` 交给集群。
          form: goal
          goal:
            - event: { type: storage, op: put, key: '/customresourcedefinitions/' }
        short: { en: CRD, zh-CN: CRD }
        title: { en: A CRD adds the kind, zh-CN: CRD 添加了新类型 }
        text:
          en: |-
            A **CustomResourceDefinition** (**CRD**) gives kube-apiserver a new kind: its name, and which fields it may have. Nothing restarts. From now on, kubectl, validation and watches work for Shops as they do for Pods.

            This CRD allows three sizes: `small`, `medium` and `large`. kube-apiserver refuses any other.
          zh-CN: |-
            **CRD**（CustomResourceDefinition，自定义资源定义）给 kube-apiserver 添加一种资源类型：叫什么，有哪些字段。不用重启，Shop 就能像 Pod 一样创建、查询和监听。

            这个 CRD 只允许三种大小：`small`、`medium` 和 `large`。写别的值，kube-apiserver 会拒绝。
        proof: { kind: file, name: crd.yaml, fields: [names] }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: etcd-request, op: txn, key: /customresourcedefinitions/ }
        on: { type: storage, op: put, resource: customresourcedefinitions }
    questions:
      - id: created
        after: defined
        ask:
          en: Now you create the Shop `bakery`. What happens?
          zh-CN: 现在创建 Shop `bakery`，结果是什么？
        options:
          - id: runs
            text: { en: Its Pods start, zh-CN: 小店的 Pod 启动 }
            right: false
            because:
              en: The CRD says what a Shop looks like. It doesn't say what to do about one.
              zh-CN: CRD 只规定 Shop 有哪些字段，没有规定该为它做什么。
          - id: refused
            text: { en: It's refused again, zh-CN: 再次被拒绝 }
            right: false
            because:
              en: The kind exists now. kube-apiserver doesn't ask whether a controller exists, too.
              zh-CN: 类型已经有了。有没有控制器来处理，kube-apiserver 并不检查。
          - id: stored
            text: { en: "It's stored, and that's all", zh-CN: 只是存进 etcd }
            right: true
            because:
              en: A record does nothing until a controller acts on it.
              zh-CN: 没有控制器处理，记录就只是记录。
  - id: create
    title: { en: A custom resource, zh-CN: 自定义资源 }
    intro:
      en: Create the Shop, and look a minute later.
      zh-CN: 创建 Shop，一分钟后再看。
    do:
      - kubectl: apply -f bakery.yaml
        files: *bakery
      - wait: 60s
      - kubectl: get shops,deployments,pods
    milestones:
      - id: stored
        short: { en: stored, zh-CN: 存储 }
        title: { en: The Shop is stored, zh-CN: Shop 存进了 etcd }
        text:
          en: |-
            An object of your own kind is a **custom resource**. It takes the same first steps as any other: kubectl writes, and etcd stores. Next, a controller should be notified.
          zh-CN: |-
            这种自定义类型的对象，就叫**自定义资源**（custom resource）。前两步和别的对象一样：kubectl 写入，etcd 存储。下一步，该通知控制器了。
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: etcd-request, op: txn, key: /shops/ }
        on: { type: storage, op: put, resource: shops.example.com, fresh: 'true' }
      - id: nothing
        short: { en: nothing, zh-CN: 没有动静 }
        title: { en: 'A minute later, still nothing', zh-CN: 一分钟后，仍然没有动静 }
        text:
          en: |-
            No Deployment, no Pod, not even an error. The built-in controllers don't know what a Shop means, so the loop stops after “store”. A CRD alone only gives you a place to keep data.

            The garbage collector does watch every kind, including yours. But it only looks at owners, and never at the `spec`.
          zh-CN: |-
            没有 Deployment，没有 Pod，连报错都没有。内置的控制器不懂 Shop 是什么意思，循环到“存储”就停了。光有 CRD，只是多了个存数据的地方。

            垃圾回收器倒是监听所有类型，也包括 Shop。但它只看属主关系，不看 `spec`。
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /PHASE/ }
        after: stored
    expect:
      - pods: { count: 0 }
  - id: operate
    title: { en: The operator, zh-CN: Operator 登场 }
    intro:
      en: Start a program that knows what a Shop means.
      zh-CN: 启动一个懂得 Shop 的程序。
    do:
      - kubectl: apply -f operator.yaml
        files:
          operator.yaml: |
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: { name: shop-operator }
            rules:
              - { apiGroups: [example.com], resources: [shops], verbs: [list, watch] }
              - { apiGroups: [example.com], resources: [shops/status], verbs: [update] }
              - { apiGroups: [apps], resources: [deployments], verbs: [list, watch, create, patch] }
              - { apiGroups: [''], resources: [services], verbs: [list, watch, create] }
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata:
              name: shop-operator
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata:
              name: shop-operator
            roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator }
            subjects:
              - { kind: ServiceAccount, name: shop-operator, namespace: default }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop-operator
            spec:
              selector:
                matchLabels: { app: shop-operator }
              template:
                metadata:
                  labels: { app: shop-operator }
                spec:
                  serviceAccountName: shop-operator
                  nodeSelector: { kubernetes.io/hostname: node-2 }
                  containers:
                    - name: operator
                      image: example.com/shop-operator:1.0
    milestones:
      - id: started
        short: { en: operator, zh-CN: Operator }
        title: { en: The operator starts in a Pod, zh-CN: Operator 在 Pod 里启动 }
        text:
          en: |-
            An **operator** is a controller for your own kind, with the know-how to run one application. It's an ordinary program in an ordinary Pod, and one more client of kube-apiserver.

            Ours only knows that a small shop needs one Pod, and a large one three. Operators for databases also know how to back up, upgrade and fail over: the work of a human operator. Most are written in Go, with Kubebuilder or the Operator SDK.
          zh-CN: |-
            **Operator** 就是自定义资源的控制器，内置了某个应用的运维经验。它只是普通 Pod 里的普通程序，对 kube-apiserver 来说，不过是多了一个客户端。

            这个 Operator 只知道小号的店要 1 个 Pod，大号的要 3 个。数据库的 Operator 还会备份、升级和故障切换，也就是运维人员（operator）的工作。Operator 大多用 Go 编写，常用 Kubebuilder 或 Operator SDK。
        proof: { kind: object, key: deployments/default/shop-operator, fields: ['spec.template.spec.containers[operator].image'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: watch, event: ADDED, kind: Pod, to: node-2/kubelet }
          - { type: runtime, step: container-started }
          - { type: request, fromKind: operator, resource: shops, watch: 'false' }
        on: { type: request, fromKind: operator, resource: shops, watch: 'false' }
      - id: lists
        short: { en: list-watch, zh-CN: list-watch }
        title: { en: Its list brings the waiting Shop, zh-CN: list 查到已有的 Shop }
        text:
          en: |-
            Like every controller, it starts with **list-watch**, so it finds a Shop that's older than itself. It has no special powers: it asks as its Pod's **ServiceAccount**, and **RBAC** decides what it may do.

            Without these rules, every list ends in `403 Forbidden`. You'd see that in `kubectl logs`, and not on the Shop.
          zh-CN: |-
            和所有控制器一样，Operator 先做 **list-watch**，所以早就存在的 Shop 也不会漏掉。它没有特权：身份是 Pod 的 **ServiceAccount**，能做什么由 **RBAC** 决定。

            没有这些规则，每次 list 都会返回 `403 Forbidden`。这个错误要用 `kubectl logs` 才看得到，Shop 上不会显示。
        proof: { kind: object, key: clusterroles/shop-operator, fields: [rules.0.resources, rules.0.verbs] }
        hops:
          - { type: response, toKind: operator, resource: shops, watch: 'false' }
        on: { type: response, toKind: operator, resource: shops, watch: 'false' }
        after: started
      - id: reconciles
        short: { en: reconcile, zh-CN: 调谐 }
        title: { en: It creates what's missing, zh-CN: 缺什么，就创建什么 }
        text:
          en: |-
            The operator compares what the Shop asks for with what exists, and fixes the difference. It **reconciles**. It starts no container itself: it writes a Deployment and a Service, and names the Shop as their owner.
          zh-CN: |-
            Operator 对比 Shop 的要求和现状，再补上差距，这叫**调谐**（reconcile）。它自己不启动容器，只是创建 Deployment 和 Service，并注明属主是这个 Shop。
        proof: { kind: object, key: deployments/default/bakery, fields: ['metadata.ownerReferences[bakery].kind', spec.replicas] }
        hops:
          - { type: request, fromKind: operator, resource: shops, watch: 'true' }
          - { type: reconcile, step: start, processKind: operator, kind: Deployment }
          - { type: request, fromKind: operator, method: POST, resource: deployments }
          - { type: request, fromKind: operator, method: POST, resource: services }
        on: { type: storage, op: put, resource: services, object: default/bakery }
        after: lists
      - id: open
        short: { en: status, zh-CN: status }
        title: { en: The operator reports that it's open, zh-CN: Operator 上报：已开张 }
        text:
          en: |-
            From the Deployment on, the usual 13 steps start the Pod. The operator watches Deployments too, sees that one Pod is ready, and writes that into the Shop. You write the `spec`; the operator writes the `status`.
          zh-CN: |-
            有了 Deployment，Pod 就按熟悉的 13 步启动。Operator 也监听 Deployment，看到 Pod 就绪，便把结果写回 Shop。`spec` 由你写，`status` 由 Operator 写。
        proof: { kind: object, key: shops.example.com/default/bakery, fields: [spec.size, status.phase, status.readyReplicas] }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: reconcile, step: start, processKind: operator, phase: Open }
          - { type: request, fromKind: operator, subresource: status }
        on: { type: storage, resource: shops.example.com, phase: Open }
        after: reconciles
    expect:
      - pods: { prefix: bakery-, ready: true, count: 1 }
  - id: grow
    title: { en: The loop, zh-CN: 同一个循环 }
    intro:
      en: Change one word in the Shop.
      zh-CN: 只改 Shop 里的一个词。
    button: { en: Make the shop large, zh-CN: 把小店改成 large }
    do:
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"large"}}'
    milestones:
      - id: loop
        short: { en: the loop, zh-CN: 循环 }
        title: { en: 'The same loop, for your own kind', zh-CN: 换了类型，还是那个循环 }
        text:
          en: |-
            You write, etcd stores, kube-apiserver notifies, and the operator acts, with a write of its own. These are the first five of the 13 steps. That's all an operator is: a CRD, plus a controller that runs this loop.
          zh-CN: |-
            你写入，etcd 存储，kube-apiserver 通知，Operator 行动，而行动又是一次写入。这正是 13 步里的前 5 步。所谓 Operator 模式，就是 CRD 加上运行这个循环的控制器。
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: etcd-request, op: txn, key: /shops/ }
          - { type: watch, toKind: operator, kind: Shop }
          - { type: reconcile, step: start, did: scale-owned }
          - { type: request, fromKind: operator, method: PATCH }
        on: { type: storage, resource: deployments, object: default/bakery, wanted: '3' }
      - id: grown
        short: { en: three Pods, zh-CN: 3 个 Pod }
        title: { en: The built-in controllers do the rest, zh-CN: 剩下的交给内置控制器 }
        text:
          en: |-
            The operator's write starts the next round, and two more Pods come. The loop also works against you: scale this Deployment by hand, and the operator puts it back. To change a shop, change the Shop.
          zh-CN: |-
            Operator 的写入开启了下一轮循环，于是多了 2 个 Pod。要是手动改这个 Deployment 的副本数，Operator 会马上改回去。想调整小店，就要改 Shop。
        proof: { kind: object, key: shops.example.com/default/bakery, fields: [spec.size, status.phase, status.readyReplicas] }
        hops:
          - { type: watch, event: MODIFIED, kind: Deployment, toKind: kube-controller-manager }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, resource: shops.example.com, phase: Open }
        after: loop
    expect:
      - pods: { prefix: bakery-, ready: true, count: 3 }
  - id: stop
    title: { en: Without the operator, zh-CN: Operator 停了 }
    intro:
      en: Stop the operator.
      zh-CN: 停掉 Operator。
    button: { en: Stop the operator, zh-CN: 停掉 Operator }
    do:
      - kubectl: scale deployment shop-operator --replicas=0
      - until:
          - pods: { prefix: shop-operator-, count: 0 }
      - wait: 1s
    milestones:
      - id: stopped
        turn:
          ask:
            en: 'Stop the operator: scale the Deployment `shop-operator` to 0.'
            zh-CN: 停掉 Operator：把 Deployment `shop-operator` 缩到 0 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop-operator, wanted: '0' }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: The shop runs without its operator, zh-CN: Operator 停了，小店照常 }
        text:
          en: |-
            The operator's own Pod is deleted, and its watch ends. The shop's three Pods don't need it, and their ReplicaSet would still replace a lost one. But changes to the Shop have to wait, and so do repairs.
          zh-CN: |-
            Operator 自己的 Pod 删除了，监听也就断了。小店的 3 个 Pod 照常运行，少了一个，ReplicaSet 照样会补。但该由 Operator 做的修改和修复，都得等着。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-exited }
        on: { type: storage, op: delete, resource: pods, object: /shop-operator/ }
    expect:
      - pods: { prefix: bakery-, ready: true, count: 3 }
  - id: miss
    title: { en: Nobody watches, zh-CN: 没人监听 }
    intro:
      en: Change the Shop twice while the operator is away.
      zh-CN: 趁 Operator 不在，把 Shop 改两次。
    button: { en: Change the Shop twice, zh-CN: 把 Shop 改两次 }
    do:
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"small"}}'
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'
    milestones:
      - id: missed
        short: { en: missed, zh-CN: 错过 }
        title: { en: It misses two changes, zh-CN: 两次修改都错过了 }
        text:
          en: |-
            You changed the size to `small`, one Pod, and then to `medium`, two Pods. Both writes were stored. The Deployment still asks for three, and the `status` is out of date.
          zh-CN: |-
            你先改成 `small`（1 个 Pod），又改成 `medium`（2 个 Pod）。两次都存进了 etcd，可 Deployment 仍是 3 个副本，`status` 也还是旧的。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: shops }
          - { type: etcd-request, op: txn, key: /shops/ }
          - { type: request, from: kubectl, method: PATCH, resource: shops }
          - { type: etcd-request, op: txn, key: /shops/ }
        on: { type: storage, resource: shops.example.com, generation: '4' }
        after: stopped
    questions:
      - id: returns
        after: missed
        ask:
          en: The operator comes back. What happens to the three Pods?
          zh-CN: Operator 恢复后，3 个 Pod 会变成几个？
        options:
          - id: stays
            text: { en: All three stay, zh-CN: 还是 3 个 }
            right: false
            because:
              en: It missed the events, but its list brings the Shop as it is now.
              zh-CN: 事件错过了，但 list 能查到 Shop 的最新状态。
          - id: replays
            text: { en: 'Down to one, then up to two', zh-CN: 先减到 1 个，再加到 2 个 }
            right: false
            because:
              en: It doesn't replay the changes. It never learns that the shop was small in between.
              zh-CN: Operator 不会重放修改，根本不知道中间有过 `small`。
          - id: straight
            text: { en: Straight down to two, zh-CN: 直接减到 2 个 }
            right: true
            because:
              en: It compares the Shop as it is now with the Deployment as it is now.
              zh-CN: Operator 只对比现在的 Shop 和现在的 Deployment。
  - id: return
    title: { en: It comes back, zh-CN: Operator 恢复 }
    intro:
      en: Start the operator again.
      zh-CN: 重新启动 Operator。
    do:
      - kubectl: scale deployment shop-operator --replicas=1
    milestones:
      - id: scaled
        short: { en: compares, zh-CN: 对比 }
        title: { en: The operator compares again, zh-CN: Operator 重新对比 }
        text:
          en: It lists again, and finds one Pod too many.
          zh-CN: 重新 list 之后，发现多了 1 个 Pod。
        on: { type: storage, resource: deployments, object: default/bakery, wanted: '2' }
      - id: caught-up
        joins: true
        short: { en: catches up, zh-CN: 补上 }
        title: { en: It goes straight to two, zh-CN: 直接减到 2 个 }
        text:
          en: |-
            The new Pod remembers nothing. It lists, reads `medium`, and reconciles. An operator acts on the present state, and an event only tells it when to look. That's called **level-triggered**, and it's why a missed event does no harm.
          zh-CN: |-
            新 Pod 什么都不记得，重新 list，读到 `medium` 就调谐。Operator 只看当前状态，事件只是提醒它去看。这叫**水平触发**（level-triggered），所以错过事件也不要紧。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: operator, resource: shops, watch: 'false' }
          - { type: response, toKind: operator, resource: shops, watch: 'false' }
          - { type: reconcile, step: start, did: scale-owned }
          - { type: request, fromKind: operator, method: PATCH }
        on:
          - { type: storage, op: delete, resource: pods, object: /bakery/ }
          - { type: storage, resource: deployments, object: default/shop-operator, readyReplicas: '1' }
        after: scaled
    expect:
      - pods: { prefix: bakery-, count: 2 }
      - never: { type: storage, resource: deployments, object: default/bakery, wanted: '1' }
  - id: close
    title: { en: Closing time, zh-CN: 关店 }
    intro:
      en: Delete the Shop.
      zh-CN: 删除 Shop。
    do:
      - kubectl: delete shop bakery
    milestones:
      - id: deleted
        turn:
          ask:
            en: Delete the Shop `bakery`.
            zh-CN: 删除 Shop `bakery`。
          form: goal
          goal:
            - event: { type: storage, op: delete, resource: '/^shops\./', object: default/bakery }
        short: { en: deleted, zh-CN: 删除 }
        title: { en: The Shop is deleted, zh-CN: Shop 已删除 }
        text:
          en: Its record is gone from etcd.
          zh-CN: 记录已从 etcd 里删除。
        on: { type: storage, op: delete, resource: shops.example.com }
      - id: collected
        joins: true
        short: { en: collected, zh-CN: 回收 }
        title: { en: The Shop takes its objects along, zh-CN: Shop 删了，下属对象跟着删 }
        text:
          en: |-
            The operator deleted nothing. The Deployment and the Service named the Shop in their `ownerReferences`, so the garbage collector removed them, and their Pods followed.

            For things outside the cluster, such as a cloud database, an operator puts a finalizer on its object. The deletion then waits until the operator has cleaned up.
          zh-CN: |-
            Operator 什么也没删。Deployment 和 Service 的 `ownerReferences` 里写着这个 Shop，属主删除后，垃圾回收器就删掉它们，Pod 也随之删除。

            如果还管着集群外的东西，比如云数据库，Operator 会给对象加上 finalizer。这样，删除要等 Operator 清理完才会完成。
        hops:
          - { type: request, from: kubectl, method: DELETE }
          - { type: watch, event: DELETED, resource: shops }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-exited }
        on: { type: storage, op: delete, resource: pods, object: /bakery/ }
        after: deleted
    expect:
      - pods: { prefix: bakery-, count: 0 }
      - never: { type: request, fromKind: operator, method: DELETE }
recap:
  - lead: { en: CRD, zh-CN: CRD }
    text:
      en: A CRD adds a kind. kube-apiserver checks and stores its objects, and that's all.
      zh-CN: CRD 添加一种资源类型。kube-apiserver 只负责校验和存储它的对象。
  - lead: { en: Operator, zh-CN: Operator }
    text:
      en: An operator is the controller for that kind. It runs in a Pod, watches, writes other objects, and reports in the `status`.
      zh-CN: Operator 是这种类型的控制器。它运行在 Pod 里，监听变化，创建别的对象，再把结果写进 `status`。
  - lead: { en: Reconcile, zh-CN: 调谐 }
    text:
      en: It compares what you want now with what exists now, so it can miss events and still get it right.
      zh-CN: Operator 只对比期望状态和当前状态，所以错过了事件，结果也不会错。
challenges:
  - id: away
    title:
      en: Stop the operator, break the shop, and predict what it does on its return
      zh-CN: 停掉 Operator 搞破坏，猜恢复后会怎样
    hint:
      en: 'Run `kubectl scale deployment shop-operator --replicas=0`. When its Pod is gone, run `kubectl delete deployment bakery`, and set the size to `medium` with `kubectl edit shop bakery`. How many Pods will come? Start the operator to find out.'
      zh-CN: 先执行 `kubectl scale deployment shop-operator --replicas=0`。等 Pod 停了，执行 `kubectl delete deployment bakery`，再用 `kubectl edit shop bakery` 把大小改成 `medium`。猜猜会启动几个 Pod，然后恢复 Operator。
    from: grown
    compare:
      en: The task begins before you deleted the Shop. In the lesson, its Deployment was still there when the operator came back.
      zh-CN: 任务从删除 Shop 之前开始。这一课里，Deployment 一直都在。
    goal:
      - says: { en: The operator has stopped, zh-CN: Operator 停了 }
        stays: true
        when:
          - pods: { prefix: shop-operator-, count: 0 }
      - says: { en: The Deployment is deleted and the Shop is changed, zh-CN: Deployment 已删除，Shop 已修改 }
        follows: true
        when:
          - event: { type: storage, op: delete, resource: deployments, object: default/bakery }
          - event: { type: storage, op: put, resource: shops.example.com }
      - says: { en: The operator is back and has opened a medium shop, zh-CN: Operator 恢复，开出了中号的店 }
        follows: true
        when:
          - event: { type: request, fromKind: operator, method: POST, resource: deployments }
          - pods: { prefix: bakery-, ready: true, deleting: false, count: 2 }
  - id: forbidden
    title:
      en: Take the operator's rights away, and find its complaint
      zh-CN: 收回 Operator 的权限，找到它的报错
    hint:
      en: 'Run `kubectl delete clusterrolebinding shop-operator`. Then give it work with `kubectl delete service bakery`, and read `kubectl logs deployment/shop-operator`.'
      zh-CN: 执行 `kubectl delete clusterrolebinding shop-operator`，再用 `kubectl delete service bakery` 给它找点事做，然后查看 `kubectl logs deployment/shop-operator`。
    from: grown
    compare:
      en: The task begins before you deleted the Shop. In the lesson, RBAC allowed all the operator's requests.
      zh-CN: 任务从删除 Shop 之前开始。这一课里，RBAC 放行了它的所有请求。
    goal:
      - says: { en: kube-apiserver refuses the operator, zh-CN: kube-apiserver 拒绝了 Operator }
        when:
          - event: { type: response, toKind: operator, status: '403' }
      - says: { en: You've read the reason in its log, zh-CN: 你在日志里读到了原因 }
        when:
          - event: { type: output, stdout: /ERROR .* is forbidden/ }
tests:
  solutions:
    away:
      - kubectl: scale deployment shop-operator --replicas=0
      - wait: 5s
      - kubectl: delete deployment bakery
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'
      - kubectl: scale deployment shop-operator --replicas=1
    forbidden:
      - kubectl: delete clusterrolebinding shop-operator
      - kubectl: delete service bakery
      - wait: 1s
      - kubectl: logs deployment/shop-operator
  attempts:
    - challenge: away
      if: the operator runs all the time
      outcome: open
      do:
        - kubectl: delete deployment bakery
        - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'
    - turn: defined
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f crd.yaml
    - turn: defined
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f crd.yaml --dry-run=server
    - turn: stopped
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/shop-operator --replicas 0
    - turn: stopped
      if: it scales the bakery
      outcome: open
      do:
        - kubectl: scale deployment bakery --replicas=0
    - turn: deleted
      if: it names the file
      outcome: reached
      do:
        - kubectl: delete -f bakery.yaml
    - turn: deleted
      if: it deletes the Deployment
      outcome: open
      do:
        - kubectl: delete deployment bakery
