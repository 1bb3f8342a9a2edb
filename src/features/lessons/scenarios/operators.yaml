# A custom resource has no effect until an operator starts in a Pod and reconciles it.
formatVersion: 1
name: operators
title: { en: How do CRDs and operators work?, zh-CN: CRD 和 Operator 是怎么工作的？ }
about:
  en: >-
    Kubernetes has built-in kinds such as Pod and Deployment, but none for a shop. You’ll add your own kind to the API, then start an **operator**, a controller that manages objects of that kind.
  zh-CN: >-
    Kubernetes 内置了 Pod、Deployment 等资源类型，却没有“小店”。先添加一种自定义资源类型，再启动专门管理这类对象的控制器，也就是 **Operator**。
moment: loop
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: architecture
chapters:
  - id: wish
    title: { en: An unknown kind, zh-CN: 未知的资源类型 }
    intro:
      en: Try to create an object of kind Shop.
      zh-CN: 试着创建一个 Shop 类型的对象。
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
        short: { en: unknown, zh-CN: 未知类型 }
        title: { en: The API doesn’t recognize the Shop kind, zh-CN: API 中没有 Shop 类型 }
        text:
          en: |-
            Each shop needs a Deployment and a Service, and you’re tired of writing both. You’d rather write `kind: Shop` and a size. But when kubectl looks up the kinds that the API supports, Shop isn’t among them.
          zh-CN: |-
            每开一家店，都要写一个 Deployment 和一个 Service。要是只写 `kind: Shop` 和店铺规模（`size`）就能开店，那就方便了。但 kubectl 查了集群支持的资源类型，里面没有 Shop。
        proof: { kind: file, name: bakery.yaml, fields: ['kind: Shop', size] }
        hops:
          - { type: request, from: kubectl, method: GET }
        subject: [process/kube-apiserver]
        on: { type: output, stderr: /no matches for kind/ }
  - id: define
    title: { en: The CRD, zh-CN: 定义 CRD }
    intro:
      en: Define the Shop kind.
      zh-CN: 先定义 Shop 类型。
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
        handsOn:
          ask:
            en: Apply `crd.yaml` to add the Shop kind to the API.
            zh-CN: 应用 `crd.yaml`，为集群添加 Shop 类型。
          form: goal
          goal:
            - event: { type: storage, op: put, key: '/customresourcedefinitions/' }
        short: { en: CRD, zh-CN: CRD }
        title: { en: A CRD adds the kind, zh-CN: CRD 添加了新类型 }
        text:
          en: |-
            A **CustomResourceDefinition** ([[**CRD**]]) registers a new kind with [[kube-apiserver]] by declaring its name and schema. No restart is needed. You can now create, list and watch Shops just like Pods.

            This schema allows three sizes: `small`, `medium` and `large`. kube-apiserver rejects any other value.
          zh-CN: |-
            [[**CRD**]]（CustomResourceDefinition，自定义资源定义）向 [[kube-apiserver]] 注册一种资源类型，声明其名称和字段。无需重启，你就能像操作 Pod 一样创建、查询和监听 Shop。

            这个 CRD 只允许三种规模：`small`、`medium` 和 `large`。kube-apiserver 会拒绝其他取值。
        proof: { kind: file, name: crd.yaml, fields: [names] }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: etcd-request, op: txn, key: /customresourcedefinitions/ }
        subject: [object/CustomResourceDefinition]
        on: { type: storage, op: put, resource: customresourcedefinitions }
    questions:
      - id: created
        after: defined
        premise:
          en: You’ve installed a CRD for the Shop kind, and nothing else.
          zh-CN: 你只安装了定义 Shop 类型的 CRD。
        ask:
          en: What happens when you create a Shop?
          zh-CN: 这时创建一个 Shop，会怎样？
        options:
          - id: runs
            text: { en: Its Pods start, zh-CN: 小店的 Pod 启动 }
            right: false
            because:
              en: A CRD defines a Shop’s fields, but creating Pods takes a controller.
              zh-CN: CRD 只定义 Shop 的字段，创建 Pod 还需要控制器。
          - id: refused
            text: { en: It’s rejected, zh-CN: 请求被拒绝 }
            right: false
            because:
              en: The kind is registered, and kube-apiserver doesn’t check whether a controller exists for it.
              zh-CN: 类型已经注册，kube-apiserver 不会检查有没有对应的控制器。
          - id: stored
            text: { en: It’s stored but has no effect, zh-CN: 只是存进 etcd }
            right: true
            because:
              en: The object is just data until a controller acts on it.
              zh-CN: 没有控制器处理，对象就只是一份数据。
  - id: create
    title: { en: A custom resource, zh-CN: 自定义资源 }
    intro:
      en: Create the Shop, and check on it a minute later.
      zh-CN: 创建 Shop，一分钟后再查看结果。
    do:
      - kubectl: apply -f bakery.yaml
        files: *bakery
      - wait: 60s
      - kubectl: get shops,deployments,pods
    milestones:
      - id: stored
        handsOn:
          ask:
            en: Try again to create the Shop in `bakery.yaml`.
            zh-CN: 再次创建 `bakery.yaml` 中的 Shop。
          form: goal
          goal:
            - object: { key: shops.example.com/default/bakery }
        short: { en: stored, zh-CN: 存储 }
        title: { en: The Shop is stored, zh-CN: Shop 存进了 etcd }
        text:
          en: |-
            An object of a kind that you define is a **custom resource**. As with any object, [[kube-apiserver]] validates it and stores it in etcd. Normally, a controller would then be notified and act on it.
          zh-CN: |-
            自定义类型的对象叫作**自定义资源**（custom resource）。和其他对象一样，它由 [[kube-apiserver]] 校验后存进 etcd。通常，接下来就该由控制器处理了。
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: etcd-request, op: txn, key: /shops/ }
        subject: [object/Shop]
        on: { type: storage, op: put, resource: shops.example.com, fresh: 'true' }
      - id: nothing
        short: { en: no Pods, zh-CN: 没有 Pod }
        title: { en: 'Without a controller, no Pods are created', zh-CN: 没有控制器，就不会创建 Pod }
        text:
          en: |-
            A minute later, there’s no Deployment, no Pod and not even an error, because none of the built-in controllers reconciles Shops. A CRD only adds a resource type; acting on its objects takes a controller.

            The garbage collector does watch Shops, but it reads only metadata such as owner references, not the `spec`.
          zh-CN: |-
            一分钟过去了，没有 Deployment，没有 Pod，连报错都没有，因为没有哪个内置控制器负责管理 Shop。CRD 只是添加了一种资源类型，处理这些对象还需要控制器。

            垃圾回收器虽然也监听 Shop，但只读取属主关系等元数据，不读取 `spec`。
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, method: GET, resource: pods }
        subject: [object/Shop]
        on: { type: output, stdout: /PHASE/ }
        after: stored
    expect:
      - pods: { count: 0 }
  - id: operate
    title: { en: The operator, zh-CN: 部署 Operator }
    intro:
      en: Deploy a controller for Shops.
      zh-CN: 部署一个管理 Shop 的控制器。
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
            An **operator** is a controller that uses custom resources to manage a specific application. It typically runs in an ordinary Pod and connects to [[kube-apiserver]] like any other client.

            This one is simple: it runs one replica for a small shop and three for a large one. Database operators also automate backups, upgrades and failover, which a human operator would otherwise handle. Many are written in Go with Kubebuilder or the Operator SDK.
          zh-CN: |-
            **Operator** 是自定义资源的控制器，封装了特定应用的运维逻辑。它通常运行在普通的 Pod 里，和其他客户端一样访问 [[kube-apiserver]]。

            这个 Operator 很简单：小型店运行 1 个副本，大型店运行 3 个。数据库的 Operator 还能自动完成备份、升级和故障切换，这些原本是运维人员（operator）的工作。很多 Operator 用 Go 编写，常用的框架有 Kubebuilder 和 Operator SDK。
        proof: { kind: object, key: deployments/default/shop-operator, fields: ['spec.template.spec.containers[operator].image'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: watch, event: ADDED, kind: Pod, to: node-2/kubelet }
          - { type: runtime, step: container-started }
          - { type: request, fromKind: operator, resource: shops, watch: 'false' }
        subject: [pod/shop-operator]
        on: { type: request, fromKind: operator, resource: shops, watch: 'false' }
      - id: lists
        short: { en: list-watch, zh-CN: list-watch }
        title: { en: The operator lists the existing Shops, zh-CN: Operator 通过 list 查到已有的 Shop }
        text:
          en: |-
            Like the built-in controllers, the operator uses **list-watch**, so it also finds Shops that were created before it started. It authenticates as its Pod’s **ServiceAccount**, and **RBAC** determines what it’s allowed to do.

            Without the right RBAC permissions, the operator’s list requests would fail with `403 Forbidden`. You’d see the error in `kubectl logs`, but not in the Shop’s status.
          zh-CN: |-
            和内置控制器一样，Operator 也使用 **list-watch**，所以不会漏掉在它启动前创建的 Shop。它以 Pod 的 **ServiceAccount** 身份通过认证，权限由 **RBAC** 决定。

            如果缺少相应的 RBAC 权限，list 请求就会返回 `403 Forbidden`。这个错误要用 `kubectl logs` 查看，不会显示在 Shop 的状态里。
        proof: { kind: object, key: clusterroles/shop-operator, fields: [rules.0.resources, rules.0.verbs] }
        hops:
          - { type: response, toKind: operator, resource: shops, watch: 'false' }
        subject: [pod/shop-operator, object/Shop]
        on: { type: response, toKind: operator, resource: shops, watch: 'false' }
        after: started
      - id: reconciles
        short: { en: reconcile, zh-CN: 调谐 }
        title: { en: The operator creates a Deployment and a Service, zh-CN: Operator 创建 Deployment 和 Service }
        text:
          en: |-
            The operator **reconciles**: it compares the Shop’s desired state with the current state and corrects any difference. Rather than starting containers itself, it creates a Deployment and a Service, with the Shop as their owner.
          zh-CN: |-
            Operator 对比 Shop 的期望状态和当前状态，再消除差异，这叫**调谐**（reconcile）。它不直接启动容器，而是创建 Deployment 和 Service，并把两者的属主（owner）设为这个 Shop。
        proof: { kind: object, key: deployments/default/bakery, fields: ['metadata.ownerReferences[bakery].kind', spec.replicas] }
        hops:
          - { type: request, fromKind: operator, resource: shops, watch: 'true' }
          - { type: reconcile, step: start, processKind: operator, kind: Deployment }
          - { type: request, fromKind: operator, method: POST, resource: deployments }
          - { type: request, fromKind: operator, method: POST, resource: services }
        subject: [object/Deployment, object/Service]
        on: { type: storage, op: put, resource: services, object: default/bakery }
        after: lists
      - id: open
        short: { en: status, zh-CN: status }
        title: { en: The operator updates the Shop’s status, zh-CN: Operator 更新 Shop 的状态 }
        text:
          en: |-
            The Deployment controller creates a ReplicaSet, and the Pod starts in the usual way. The operator also watches Deployments, so it sees that one replica is ready and updates the Shop. You write the `spec`; the operator writes the `status`.
          zh-CN: |-
            Deployment 控制器创建 ReplicaSet 后，Pod 按常规流程启动。Operator 也监听 Deployment，发现副本就绪后，便把结果写回 Shop。`spec` 由你写，`status` 由 Operator 写。
        proof: { kind: object, key: shops.example.com/default/bakery, fields: [spec.size, status.phase, status.readyReplicas] }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
          - { type: reconcile, step: start, processKind: operator, phase: Open }
          - { type: request, fromKind: operator, subresource: status }
        subject: [object/Shop]
        on: { type: storage, resource: shops.example.com, phase: Open }
        after: reconciles
    expect:
      - pods: { prefix: bakery-, ready: true, count: 1 }
  - id: grow
    title: { en: The control loop, zh-CN: 控制循环 }
    intro:
      en: Change the Shop’s size.
      zh-CN: 修改 Shop 的规模。
    button: { en: Make the shop large, zh-CN: 把小店改成 large }
    do:
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"large"}}'
    milestones:
      - id: loop
        handsOn:
          ask:
            en: Edit the Shop `bakery`, and set its `size` to `large`.
            zh-CN: 编辑 Shop `bakery`，把 `size` 改为 `large`。
          form: goal
          line: kubectl edit shop bakery
          edits: 'size:'
          goal:
            - object:
                key: shops.example.com/default/bakery
                fields:
                  spec.size: large
        short: { en: the loop, zh-CN: 循环 }
        title: { en: The operator runs a standard control loop, zh-CN: Operator 运行的也是控制循环 }
        text:
          en: |-
            You update the Shop, etcd stores it, and [[kube-apiserver]] notifies the operator, which scales the Deployment. The built-in controllers work the same way. The operator pattern is simply a CRD plus a controller that runs this loop.
          zh-CN: |-
            你对 Shop 的修改存进 etcd 后，[[kube-apiserver]] 通知 Operator，Operator 再给 Deployment 扩容。内置控制器也是这样工作的。所谓 Operator 模式，就是 CRD 加上运行这个循环的控制器。
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: etcd-request, op: txn, key: /shops/ }
          - { type: watch, toKind: operator, kind: Shop }
          - { type: reconcile, step: start, action: scale-owned }
          - { type: request, fromKind: operator, method: PATCH }
        subject: [pod/shop-operator]
        on: { type: storage, resource: deployments, object: default/bakery, desired: '3' }
      - id: grown
        short: { en: three Pods, zh-CN: 3 个 Pod }
        title: { en: The built-in controllers add two Pods, zh-CN: 内置控制器新建 2 个 Pod }
        text:
          en: |-
            The Deployment and ReplicaSet controllers respond by adding two Pods. If you scale this Deployment manually, the operator reverts your change. To make a lasting change, edit the Shop object instead.
          zh-CN: |-
            Deployment 和 ReplicaSet 控制器随即调谐，新建了 2 个 Pod。如果你手动修改这个 Deployment 的副本数，Operator 会马上改回去，所以要调整规模，应该修改 Shop 对象。
        proof: { kind: object, key: shops.example.com/default/bakery, fields: [spec.size, status.phase, status.readyReplicas] }
        hops:
          - { type: watch, event: MODIFIED, kind: Deployment, toKind: kube-controller-manager }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        subject: [process/kube-controller-manager, pod/bakery]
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
        handsOn:
          ask:
            en: 'Stop the operator: scale the Deployment `shop-operator` to 0.'
            zh-CN: 停掉 Operator：把 Deployment `shop-operator` 缩容到 0 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop-operator, desired: '0' }
        short: { en: stopped, zh-CN: 停止 }
        title: { en: The shop runs without its operator, zh-CN: Operator 停了，小店照常运行 }
        text:
          en: |-
            The operator’s Pod is deleted, which closes its watches. The shop’s three Pods keep running, and their ReplicaSet would still replace a lost one. However, the Shop won’t be reconciled until the operator is running again.
          zh-CN: |-
            Operator 的 Pod 被删除后，监听随之断开。小店的 3 个 Pod 照常运行，即使少了一个，ReplicaSet 也会补建。但对 Shop 的调谐，要等 Operator 恢复后才能继续。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-exited }
        subject: [pod/bakery]
        on: { type: storage, op: delete, resource: pods, object: /shop-operator/ }
    expect:
      - pods: { prefix: bakery-, ready: true, count: 3 }
  - id: miss
    title: { en: Missed events, zh-CN: 错过的事件 }
    intro:
      en: Change the Shop twice while the operator is stopped.
      zh-CN: 在 Operator 停止期间，把 Shop 修改两次。
    button: { en: Change the Shop twice, zh-CN: 把 Shop 改两次 }
    do:
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"small"}}'
      - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'
    milestones:
      - id: missed
        short: { en: missed, zh-CN: 错过 }
        title: { en: The operator misses two changes, zh-CN: Operator 错过了两次修改 }
        text:
          en: |-
            You changed the size to `small` (one replica), then to [[`medium`]] (two replicas). Both changes were stored, but the Deployment still specifies three replicas, and the Shop’s `status` is stale.
          zh-CN: |-
            你先把规模改成 `small`（1 个副本），又改成 [[`medium`]]（2 个副本）。两次修改都存进了 etcd，但 Deployment 的副本数仍是 3，Shop 的 `status` 也没有更新。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: shops }
          - { type: etcd-request, op: txn, key: /shops/ }
          - { type: request, from: kubectl, method: PATCH, resource: shops }
          - { type: etcd-request, op: txn, key: /shops/ }
        subject: [object/Shop, object/Deployment]
        on: { type: storage, resource: shops.example.com, generation: '4' }
        after: stopped
    questions:
      - id: returns
        after: missed
        premise:
          en: A Shop’s operator is stopped. Meanwhile, you’ve resized the Shop from three replicas to one, then to two.
          zh-CN: Operator 已停止。在此期间，你把 Shop 从 3 个副本改成 1 个，又改成 2 个。
        ask:
          en: What does the operator do when it restarts?
          zh-CN: Operator 恢复后，副本数会怎样变化？
        options:
          - id: stays
            text: { en: Keeps all three, zh-CN: 还是 3 个 }
            right: false
            because:
              en: The operator missed the events, but its list request returns the Shop’s latest spec.
              zh-CN: Operator 虽然错过了事件，但能通过 list 查到 Shop 最新的 spec。
          - id: replays
            text: { en: 'Scales to one, then to two', zh-CN: 先减到 1 个，再加到 2 个 }
            right: false
            because:
              en: The operator doesn’t replay changes, so it never sees the intermediate size.
              zh-CN: Operator 不会重放修改，所以看不到中间状态。
          - id: straight
            text: { en: Scales directly to two, zh-CN: 直接减到 2 个 }
            right: true
            because:
              en: The operator compares the Shop’s latest spec with the current Deployment.
              zh-CN: Operator 只对比 Shop 最新的 spec 和当前的 Deployment。
  - id: return
    title: { en: The operator restarts, zh-CN: Operator 恢复 }
    intro:
      en: Start the operator again.
      zh-CN: 重新启动 Operator。
    do:
      - kubectl: scale deployment shop-operator --replicas=1
    milestones:
      - id: scaled
        short: { en: reconcile, zh-CN: 调谐 }
        title: { en: The operator reconciles again, zh-CN: Operator 重新调谐 }
        text:
          en: It lists the objects again and finds one replica too many.
          zh-CN: Operator 重新查询（list）后，发现多了 1 个副本。
        on: { type: storage, resource: deployments, object: default/bakery, desired: '2' }
      - id: caught-up
        joins: true
        short: { en: scaled down, zh-CN: 缩容 }
        title: { en: The operator scales directly to two replicas, zh-CN: Operator 直接缩容到 2 个副本 }
        text:
          en: |-
            The restarted operator lists the Shops, reads [[`medium`]] and reconciles. It acts on the latest state, and events only tell it when to check. This design is called **level-triggered**, and it’s why the missed events do no harm.
          zh-CN: |-
            Operator 重启后通过 list 读到最新的规模 [[`medium`]]，并据此调谐。它只依据最新状态行动，事件只用来触发检查。这叫**水平触发**（level-triggered）：即使错过事件，也不影响最终结果。
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: operator, resource: shops, watch: 'false' }
          - { type: response, toKind: operator, resource: shops, watch: 'false' }
          - { type: reconcile, step: start, action: scale-owned }
          - { type: request, fromKind: operator, method: PATCH }
        subject: [pod/shop-operator, object/Deployment]
        on:
          - { type: storage, op: delete, resource: pods, object: /bakery/ }
          - { type: storage, resource: deployments, object: default/shop-operator, readyReplicas: '1' }
        after: scaled
    expect:
      - pods: { prefix: bakery-, count: 2 }
      - never: { type: storage, resource: deployments, object: default/bakery, desired: '1' }
  - id: close
    title: { en: Cascading deletion, zh-CN: 级联删除 }
    intro:
      en: Delete the Shop.
      zh-CN: 删除 Shop。
    do:
      - kubectl: delete shop bakery
    milestones:
      - id: deleted
        handsOn:
          ask:
            en: Delete the Shop `bakery`.
            zh-CN: 删除 Shop `bakery`。
          form: goal
          goal:
            - event: { type: storage, op: delete, resource: '/^shops\./', object: default/bakery }
        short: { en: deleted, zh-CN: 删除 }
        title: { en: The Shop is deleted, zh-CN: Shop 已删除 }
        text:
          en: The object is removed from etcd.
          zh-CN: 对象已从 etcd 中删除。
        on: { type: storage, op: delete, resource: shops.example.com }
      - id: collected
        joins: true
        short: { en: collected, zh-CN: 回收 }
        title: { en: The Shop’s dependents are garbage collected, zh-CN: 垃圾回收器删除 Shop 的从属对象 }
        text:
          en: |-
            The operator didn’t delete anything. The Deployment and the Service listed the Shop in their `ownerReferences`, so the garbage collector deleted them, followed by the ReplicaSet and its Pods.

            To clean up external resources, such as a cloud database, an operator adds a finalizer to the custom resource. The object then remains until the operator has finished the cleanup and removed the finalizer.
          zh-CN: |-
            Operator 没有删除任何对象。Deployment 和 Service 的 `ownerReferences` 指向这个 Shop，所以 Shop 被删除后，垃圾回收器清理了这两个对象，以及下层的 ReplicaSet 和 Pod。

            如果还要清理云数据库等外部资源，Operator 会给自定义资源加上 Finalizer（暂缓删除的标记）。等 Operator 清理完毕并移除 Finalizer，对象才会真正被删除。
        hops:
          - { type: request, from: kubectl, method: DELETE }
          - { type: watch, event: DELETED, resource: shops }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-exited }
        subject: [process/kube-controller-manager]
        on: { type: storage, op: delete, resource: pods, object: /bakery/ }
        after: deleted
    expect:
      - pods: { prefix: bakery-, count: 0 }
      - never: { type: request, fromKind: operator, method: DELETE }
recap:
  - lead: { en: CRD, zh-CN: CRD }
    text:
      en: A CRD adds a kind to the API. kube-apiserver validates and stores objects of that kind, but doesn’t act on them.
      zh-CN: 每个 CRD 定义一种资源类型。kube-apiserver 只负责校验并存储该类型的对象。
  - lead: { en: Operator, zh-CN: Operator }
    text:
      en: An operator is a controller that watches custom resources, manages the objects they need, and updates their `status`.
      zh-CN: Operator 是自定义资源的控制器，负责监听变化、管理所需的对象，并把结果写进 `status`。
  - lead: { en: Reconcile, zh-CN: 调谐 }
    text:
      en: An operator compares the desired state with the current state, so it reaches the right result even if it has missed events.
      zh-CN: Operator 只对比期望状态和当前状态，所以即使错过事件，也不影响最终结果。
challenges:
  - id: away
    title:
      en: Stop the operator, break the shop, and predict how it recovers
      zh-CN: 停掉 Operator 后制造故障，预测恢复的结果
    hint:
      en: |-
        Run `kubectl get shops,deployments,pods`. The operator is an ordinary Deployment with a replica count. Which object will it read the shop’s desired state from when it restarts?

        Run `kubectl scale deployment shop-operator --replicas=0`. Once the operator’s Pod has terminated, run `kubectl delete deployment bakery`, and set the size to `medium` with `kubectl edit shop bakery`. Finally, run `kubectl scale deployment shop-operator --replicas=1`.
      zh-CN: |-
        执行 `kubectl get shops,deployments,pods`。Operator 也是普通的 Deployment，有自己的副本数。重启后，它会从哪个对象读取小店的期望状态？

        先执行 `kubectl scale deployment shop-operator --replicas=0`。等 Operator 的 Pod 终止后，执行 `kubectl delete deployment bakery`，再用 `kubectl edit shop bakery` 把规模改成 `medium`。最后执行 `kubectl scale deployment shop-operator --replicas=1`。
    from: grown
    compare:
      en: |-
        The Shop `bakery` is `large` again. Stop `shop-operator`, and wait until its Pod is deleted. Then delete the Deployment `bakery`, and set the Shop’s size to `medium`. How many Pods will the shop get? Start the operator to find out.
      zh-CN: |-
        Shop `bakery` 现在的规模是 `large`。停掉 `shop-operator`，等它的 Pod 删除后，删除 Deployment `bakery`，并把 Shop 的规模改成 `medium`。猜猜小店会有几个 Pod，再恢复 Operator 验证。
    solved:
      en: |-
        The operator is level-triggered, so it doesn’t need the events that it missed. It found a Shop without a Deployment, and created one from the Shop’s latest `spec`.
      zh-CN: |-
        Operator 是水平触发的，所以错过事件也没关系。它发现 Shop 缺少 Deployment，就按 Shop 最新的 `spec` 重建了一个。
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
      - says: { en: The operator has recreated the Deployment with two replicas, zh-CN: Operator 已重建 Deployment，副本数为 2 }
        follows: true
        when:
          - event: { type: request, fromKind: operator, method: POST, resource: deployments }
          - pods: { prefix: bakery-, ready: true, deleting: false, count: 2 }
  - id: forbidden
    title:
      en: Revoke the operator’s permissions, and find the error in its logs
      zh-CN: 收回 Operator 的权限，在日志中找到报错
    hint:
      en: |-
        `kubectl describe clusterrolebinding shop-operator` shows where the operator’s permissions come from. Its open watches aren’t authorized again, so what would make it send a new request?

        Run `kubectl delete clusterrolebinding shop-operator`. Then trigger reconciliation with `kubectl delete service bakery`, and check `kubectl logs deployment/shop-operator`.
      zh-CN: |-
        `kubectl describe clusterrolebinding shop-operator` 会显示 Operator 的权限来源。已建立的监听不会重新鉴权，怎样才能让 Operator 发出新请求？

        执行 `kubectl delete clusterrolebinding shop-operator`，再用 `kubectl delete service bakery` 触发调谐，然后查看 `kubectl logs deployment/shop-operator`。
    from: grown
    compare:
      en: |-
        The Shop `bakery` still exists, managed by the Deployment `shop-operator`. Change the operator’s RBAC permissions, cause it to send a request that kube-apiserver denies with `403 Forbidden`, and display the error in its logs.
      zh-CN: |-
        Shop `bakery` 尚未删除，由 Deployment `shop-operator` 管理。修改 Operator 的 RBAC 权限，设法让它发出一个被拒绝（`403 Forbidden`）的请求，再从日志中查出这条报错。
    solved:
      en: |-
        An operator is an ordinary API client, so RBAC checks each of its requests. Errors are returned to the operator rather than to you, so check its logs when a custom resource has no effect.
      zh-CN: |-
        Operator 是普通的 API 客户端，每个请求都要经过 RBAC 鉴权。报错只返回给 Operator，所以自定义资源不生效时，要查看 Operator 的日志。
    goal:
      - says: { en: kube-apiserver denies the operator’s request, zh-CN: kube-apiserver 拒绝了 Operator 的请求 }
        when:
          - event: { type: response, toKind: operator, status: '403' }
      - says: { en: You’ve found the error in the logs, zh-CN: 你在日志里找到了报错 }
        when:
          - event: { type: output, stdout: /ERROR .* is forbidden/ }
tests:
  solutions:
    loop:
      - kubectl: edit shop bakery
      - edit: { from: 'size: small', to: 'size: large' }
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
    - handsOn: defined
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f crd.yaml
    - handsOn: defined
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f crd.yaml --dry-run=server
    - handsOn: stopped
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/shop-operator --replicas 0
    - handsOn: stopped
      if: it scales the bakery
      outcome: open
      do:
        - kubectl: scale deployment bakery --replicas=0
    - handsOn: deleted
      if: it names the file
      outcome: reached
      do:
        - kubectl: delete -f bakery.yaml
    - handsOn: deleted
      if: it deletes the Deployment
      outcome: open
      do:
        - kubectl: delete deployment bakery
    - handsOn: stored
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f bakery.yaml
    - handsOn: stored
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat bakery.yaml
    - handsOn: loop
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch shop bakery --type=merge -p '{"spec":{"size":"large"}}'
    - handsOn: loop
      if: it sets another value
      outcome: open
      do:
        - kubectl: edit shop bakery
        - edit: { from: 'size: small', to: 'size: medium' }
