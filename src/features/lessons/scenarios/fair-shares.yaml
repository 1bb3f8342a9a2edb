# Two teams share a cluster: namespaces, a quota whose rejections are reported on the Pods' owner, and RBAC.
formatVersion: 1
name: fair-shares
title: { en: 'Quotas and RBAC: how do teams share a cluster?', zh-CN: 配额与 RBAC：多团队如何共用集群？ }
about:
  en: >-
    The shop team and the lab team share a cluster. The lab runs 11 replicas of a test app, which fill every node. Now the shop needs one more Pod. How do you give each team a fair share?
  zh-CN: >-
    小店和实验室两个团队共用一个集群。实验室用 11 个副本跑测试，占满了所有节点。这时小店想再加一个 Pod。怎样才能公平地分配资源？
moment: one-level-up
seed: 16
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes, requests]
reserve:
  unscheduled: true
  podsPerNode: { node-1: 4, node-2: 3, node-3: 4 }
prepare:
  - kubectl: create namespace shop
  - kubectl: create namespace lab
  - kubectl: apply -f web.yaml
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
          namespace: shop
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: nginx:1.29
                  resources:
                    requests: { cpu: 500m }
  - until:
      - pods: { namespace: shop, prefix: web-, phase: Running, ready: true }
  - kubectl: apply -f test.yaml
    files:
      test.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: test
          namespace: lab
        spec:
          replicas: 11
          selector:
            matchLabels: { app: test }
          template:
            metadata:
              labels: { app: test }
            spec:
              containers:
                - name: test
                  image: nginx:1.29
                  resources:
                    requests: { cpu: 500m }
  - until:
      - pods: { namespace: lab, prefix: test-, phase: Running, ready: true, count: 11 }
chapters:
  - id: full
    title: { en: A full cluster, zh-CN: 集群占满了 }
    intro:
      en: The shop needs a second replica.
      zh-CN: 小店要扩容到 2 个副本。
    do:
      - kubectl: scale deployment web --replicas=2 --namespace=shop
    milestones:
      - id: no-room
        handsOn:
          ask:
            en: In the namespace `shop`, scale the Deployment `web` to 2 replicas.
            zh-CN: 把命名空间 `shop` 里的 Deployment `web` 扩容到 2 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: shop/web, desired: '2' }
        short: { en: Pending, zh-CN: Pending }
        title: { en: The shop’s second Pod is unschedulable, zh-CN: 小店的第二个 Pod 无法调度 }
        text:
          en: |-
            Each team has its own [[**namespace**]], so both teams can name an object [[`web`]] without a conflict. But namespaces share the same nodes, and the lab’s Pods have already requested all the remaining CPU.
          zh-CN: |-
            两个团队各有一个**命名空间**（namespace），即使双方的对象同名也不会冲突。但节点是所有命名空间共用的，剩余的 CPU 已经全部分配给了实验室的 Pod。
        look: [nodes]
        subject: [pod/pending]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: schedule, message: '/^0.3 nodes/' }
        on: { type: storage, op: put, resource: pods, object: '/^shop\/web-/', scheduled: 'False' }
    questions:
      - id: over-quota
        after: no-room
        review: { subject: [namespace/lab] }
        premise:
          en: The namespace `lab` has 11 Pods.
          zh-CN: 命名空间 `lab` 里已有 11 个 Pod。
        ask:
          en: You give it a quota of 4 Pods. What happens to the other 7?
          zh-CN: 你把 Pod 配额设为 4，多出来的 7 个会怎样？
        options:
          - id: deleted
            text: { en: They’re deleted, zh-CN: 马上被删除 }
            right: false
            because:
              en: A Pod quota is checked when a Pod is created. It doesn’t delete existing Pods.
              zh-CN: Pod 配额在创建 Pod 时检查，不会删除已有的 Pod。
          - id: refused
            text: { en: You get an error, zh-CN: 配额创建失败 }
            right: false
            because:
              en: A quota can be lower than current usage. It then blocks new Pods.
              zh-CN: 配额可以低于当前用量，但只对新建的 Pod 起作用。
          - id: stay
            text: { en: They keep running, zh-CN: 继续运行 }
            right: true
            because:
              en: A quota rejects new Pods, but doesn’t delete existing ones.
              zh-CN: 配额只拒绝新的 Pod，不会删除已有的 Pod。
  - id: quota
    title: { en: Resource quotas, zh-CN: 资源配额 }
    intro:
      en: Give the lab a quota.
      zh-CN: 给实验室设配额。
    do:
      - kubectl: create quota fair --hard=pods=4 --namespace=lab
      - wait: 1s
      - kubectl: get quota --namespace=lab
    milestones:
      - id: counted
        handsOn:
          ask:
            en: Create a quota named `fair` that limits the namespace `lab` to 4 Pods.
            zh-CN: 给命名空间 `lab` 设一个配额 `fair`，最多 4 个 Pod。
          form: blank
          gap: '4'
          goal:
            - event: { type: storage, op: put, resource: resourcequotas, object: lab/fair, spec: '/pods":"4"/' }
        short: { en: 11 of 4, zh-CN: 限 4 个 }
        title: { en: The quota doesn’t remove existing Pods, zh-CN: 配额不影响已在运行的 Pod }
        text:
          en: |-
            A **ResourceQuota** limits the Pods, CPU, memory, storage or other resources in one namespace. The 11 Pods keep running, but kube-apiserver now checks each new Pod against the quota before storing it. Checks like this are called **admission control**.
          zh-CN: |-
            **ResourceQuota**（资源配额）限制一个命名空间的 Pod 数、CPU、内存、存储等。已有的 11 个 Pod 照常运行，但新建 Pod 时，kube-apiserver 会先检查配额，超出就拒绝。这类检查叫**准入控制**。
        look: [nodes]
        subject: [namespace/lab]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: resourcequotas }
          - { type: request, from: kubectl, method: GET, resource: resourcequotas }
        on: { type: output, stdout: '/pods: 11/' }
        after: no-room
  - id: share
    title: { en: Free up CPU, zh-CN: 释放 CPU }
    intro:
      en: The lab scales down to two replicas.
      zh-CN: 实验室缩容到 2 个副本。
    do:
      - kubectl: scale deployment test --replicas=2 --namespace=lab
    milestones:
      - id: room
        short: { en: scheduled, zh-CN: 已调度 }
        title: { en: "The lab scales down, and the shop’s Pod starts", zh-CN: 实验室缩容后，小店的 Pod 调度成功 }
        text:
          en: |-
            You didn’t have to scale the shop again. The scheduler kept the Pending Pod in its queue and retried as soon as CPU became available.
          zh-CN: |-
            你不用再执行一次扩容。小店的 Pod 一直在调度队列里，一有资源释放，调度器就会重试。
        look: [nodes]
        subject: [pod/new]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: schedule, pod: '/^shop\/web-/' }
          - { type: runtime, step: container-started, pod: '/^shop\/web-/' }
        on: { type: storage, op: put, resource: deployments, object: shop/web, readyReplicas: '2' }
        after: counted
    expect:
      - pods: { namespace: lab, prefix: test-, count: 2 }
    questions:
      - id: where
        after: room
        review: { subject: [namespace/lab] }
        premise:
          en: A namespace’s quota allows 4 Pods.
          zh-CN: 命名空间的配额只允许 4 个 Pod。
        ask:
          en: You scale its Deployment to 6 replicas. Where does the error appear?
          zh-CN: 你把其中的 Deployment 扩容到 6 个副本，在哪里能看到报错？
        options:
          - id: set
            text: { en: In the ReplicaSet’s events, zh-CN: 在 ReplicaSet 的事件里 }
            right: true
            because:
              en: The ReplicaSet controller creates the Pods, so it receives the error.
              zh-CN: Pod 由 ReplicaSet 控制器创建，所以收到报错的是这个控制器。
          - id: answer
            text: { en: In the output of kubectl scale, zh-CN: 在 kubectl scale 的输出里 }
            right: false
            because:
              en: Changing the replica count succeeds. The quota is checked later, when the Pods are created.
              zh-CN: 修改副本数会成功，到创建 Pod 时才检查配额。
          - id: pods
            text: { en: On two Pending Pods, zh-CN: 在 Pending 的 Pod 上 }
            right: false
            because:
              en: Those Pods don’t exist, because they were rejected before being stored.
              zh-CN: 超出配额的两个 Pod 还没存进 etcd 就被拒绝了，根本不存在。
  - id: refusal
    title: { en: Exceeding the quota, zh-CN: 超出配额 }
    intro:
      en: The lab scales to six replicas.
      zh-CN: 实验室扩容到 6 个副本。
    do:
      - kubectl: scale deployment test --replicas=6 --namespace=lab
      - wait: 3s
      - kubectl: events --types=Warning --namespace=lab
    milestones:
      - id: one-level-up
        view: row
        short: { en: over quota, zh-CN: 超出配额 }
        title: { en: The ReplicaSet’s events show the quota error, zh-CN: 配额报错在 ReplicaSet 的事件里 }
        text:
          en: |-
            kubectl printed `scaled`, yet there are only four Pods. [[kube-apiserver]] rejected the fifth, and an **event** on the [[ReplicaSet]] explains why. If Pods are missing and none is Pending, check the controller that should have created them.
          zh-CN: |-
            kubectl 显示 `scaled`，Pod 却只有 4 个。[[kube-apiserver]] 拒绝了第 5 个，原因在 [[ReplicaSet]] 的**事件**里。如果 Pod 数量不够，又没有 Pod 处于 Pending，就去查 ReplicaSet 等上层对象的事件。
        look: [quota, kube-controller-manager-1, nodes]
        subject: [event]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: response, toKind: kube-controller-manager, status: '403' }
          - { type: request, from: kubectl, method: GET, resource: events }
        on: { type: output, stdout: '/exceeded quota/' }
        after: room
  - id: stranger
    title: { en: A new colleague, zh-CN: 新同事 }
    intro:
      en: Ann has just joined the lab and wants to list its Pods.
      zh-CN: ann 刚来实验室，想看看那里的 Pod。
    do:
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: forbidden
        handsOn:
          ask:
            en: List the Pods in `lab` as the user `ann`.
            zh-CN: 以用户 `ann` 的身份列出 `lab` 里的 Pod。
          form: blank
          gap: ann
          goal:
            - output: { stderr: '"ann" cannot list resource "pods".* "lab"' }
        short: { en: forbidden, zh-CN: 禁止 }
        title: { en: Ann has no permission to list Pods, zh-CN: ann 没有查看 Pod 的权限 }
        text:
          en: |-
            [[kube-apiserver]] first identifies the user, which is called **authentication**. Then **RBAC** (role-based access control) decides whether the request is authorized. A request is [[`Forbidden`]] unless one of the user’s roles allows it. Ann has no role in this namespace yet.
          zh-CN: |-
            [[kube-apiserver]] 先通过**认证**确认用户身份，再用 **RBAC**（基于角色的访问控制）鉴权，即检查用户的角色是否允许这项操作。ann 在这个命名空间里还没有角色，所以收到了 [[`Forbidden`]]。
        look: [kubectl, kube-apiserver-1, permissions]
        subject: [authorization]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, status: '403' }
        on: { type: output, stderr: '/Forbidden/' }
        after: one-level-up
  - id: role
    title: { en: Create a Role, zh-CN: 创建 Role }
    intro:
      en: Create a Role that allows reading Pods.
      zh-CN: 创建一个允许查看 Pod 的 Role。
    do:
      - kubectl: create role reader --verb=get,list --resource=pods --namespace=lab
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: role-alone
        handsOn:
          ask:
            en: In `lab`, create a Role named `reader` that allows the verbs `get` and `list` on Pods.
            zh-CN: 在 `lab` 中创建 Role `reader`，允许对 Pod 执行 `get` 和 `list`。
          form: copy
          goal:
            - says: { en: 'the Role `reader` in `lab`, with `get` and `list` on `pods`', zh-CN: '`lab` 中的 Role `reader` 允许对 `pods` 执行 `get` 和 `list`' }
              when:
                - object: { key: roles/lab/reader, fields: { rules: '/"get"/' } }
                - object: { key: roles/lab/reader, fields: { rules: '/"list"/' } }
                - object: { key: roles/lab/reader, fields: { rules: '/"pods"/' } }
        short: { en: Role, zh-CN: Role }
        title: { en: A Role alone doesn’t give Ann access, zh-CN: 只有 Role，ann 仍然没有权限 }
        text:
          en: |-
            A [[**Role**]] is a set of permissions: in this case, to get and list Pods. It doesn’t name any users, so Ann’s request is denied again.
          zh-CN: |-
            [[**Role**]]（角色）定义一组权限，这里是对 Pod 执行 get（查看）和 list（列出）。Role 不指定用户，所以 ann 的请求仍然被拒绝。
        look: [kubectl, kube-apiserver-1, permissions]
        subject: [role]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: roles }
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, resource: pods, status: '403' }
        on: { type: output, stderr: '/Forbidden/' }
        after: forbidden
  - id: binding
    title: { en: Bind the Role, zh-CN: 绑定 Role }
    intro:
      en: Grant the Role to Ann.
      zh-CN: 把 Role 授予 ann。
    do:
      - kubectl: create rolebinding ann-reads --role=reader --user=ann --namespace=lab
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: allowed
        handsOn:
          ask:
            en: In `lab`, create a RoleBinding named `ann-reads` that grants your new Role to the user `ann`.
            zh-CN: 在 `lab` 中创建 RoleBinding `ann-reads`，把刚才的 Role 授予用户 `ann`。
          form: blank
          gap: reader
          goal:
            - object:
                key: rolebindings/lab/ann-reads
                fields:
                  roleRef.kind: Role
                  roleRef.name: reader
            - says: { en: 'the user `ann` as a subject', zh-CN: '绑定的主体包含用户 `ann`' }
              when:
                - object:
                    key: rolebindings/lab/ann-reads
                    fields:
                      subjects[ann].kind: User
        short: { en: allowed, zh-CN: 允许 }
        title: { en: A RoleBinding grants the Role to Ann, zh-CN: RoleBinding 把 Role 授予 ann }
        text:
          en: |-
            A [[**RoleBinding**]] grants a Role to users or groups. Because the binding is a separate object, you can reuse one Role for a whole team. Apps in Pods get permissions the same way, using a **ServiceAccount** as their identity.
          zh-CN: |-
            [[**RoleBinding**]] 把 Role 授予用户或用户组。因为绑定是独立的对象，所以整个团队可以复用同一个 Role。Pod 里的程序也这样获得权限，只是身份换成了 **ServiceAccount**（服务账号）。
        look: [kubectl, kube-apiserver-1, permissions]
        subject: [rolebinding]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: rolebindings }
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, resource: pods, status: '200' }
        on: { type: output, stdout: '/^NAME/' }
        after: role-alone
    questions:
      - id: other-team
        after: allowed
        review: { subject: [role] }
        premise:
          en: A Role in the namespace `lab` lets Ann list Pods.
          zh-CN: 命名空间 `lab` 里的 Role 允许 ann 查看 Pod。
        ask:
          en: Can she also list the Pods in `shop`?
          zh-CN: 她也能查看 `shop` 里的 Pod 吗？
        options:
          - id: 'yes'
            text: { en: 'Yes, in any namespace', zh-CN: 能，不限命名空间 }
            right: false
            because:
              en: Her Role applies only in `lab`. Cluster-wide access needs a ClusterRole and a ClusterRoleBinding.
              zh-CN: 这个 Role 只在 `lab` 里有效。要在整个集群生效，需要 ClusterRole 和 ClusterRoleBinding。
          - id: 'no'
            text: { en: 'No, only in lab', zh-CN: 不能，仅限 lab }
            right: true
            because:
              en: A Role applies only in its own namespace.
              zh-CN: Role 只在所属的命名空间里有效。
  - id: next-door
    title: { en: Another namespace, zh-CN: 其他命名空间 }
    intro:
      en: Check Ann’s permissions in the shop’s namespace.
      zh-CN: 检查 ann 在小店命名空间里的权限。
    do:
      - kubectl: auth can-i list pods --namespace=shop --as=ann
    milestones:
      - id: not-there
        handsOn:
          ask:
            en: Use `kubectl auth can-i` to check whether `ann` can list Pods in `shop`.
            zh-CN: 用 `kubectl auth can-i` 检查 `ann` 能否列出 `shop` 中的 Pod。
          form: blank
          gap: shop
          goal:
            - says: { en: 'a check of whether `ann` can `list` Pods in `shop`', zh-CN: '检查 `ann` 能否在 `shop` 中 `list` Pod' }
              when:
                - event: { type: request, from: kubectl, as: ann, resource: /^selfsubject/ }
                - output: { stdout: '^no|^Resources' }
        short: { en: denied, zh-CN: 无权限 }
        title: { en: A Role applies only in its namespace, zh-CN: Role 只在所属的命名空间里有效 }
        text:
          en: |-
            `kubectl auth can-i` checks a permission without performing the action. Ann’s Role doesn’t apply here: cluster-wide access needs a **ClusterRole** and a ClusterRoleBinding. To share a cluster, give each team its own namespace, quota and Roles.
          zh-CN: |-
            `kubectl auth can-i` 只检查权限，不执行操作。ann 的 Role 在这里无效；要在整个集群授权，需要 **ClusterRole** 和 ClusterRoleBinding。共用集群时，每个团队都应有各自的命名空间、配额和权限。
        look: [kubectl, kube-apiserver-1, permissions]
        subject: [role]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: response, to: kubectl }
        on: { type: output, stdout: '/^no/' }
        after: allowed
recap:
  - lead: { en: Namespace, zh-CN: 命名空间 }
    text:
      en: A namespace scopes object names. To limit a team’s resources, add a ResourceQuota.
      zh-CN: 不同命名空间里的对象可以同名。要限制团队占用的资源，还需要配额。
  - lead: { en: Events, zh-CN: 事件 }
    text:
      en: A Pod that would exceed the quota isn’t created. For a Deployment, look for the error in the ReplicaSet’s events.
      zh-CN: 超出配额的 Pod 不会被创建。使用 Deployment 时，要到 ReplicaSet 的事件里找原因。
  - lead: { en: RBAC, zh-CN: RBAC }
    text:
      en: A Role defines permissions, and a RoleBinding grants them. Anything not granted is forbidden.
      zh-CN: Role 定义权限，RoleBinding 授予权限。未授权的操作一律禁止。
challenges:
  - id: six
    title:
      en: Let the lab run all six replicas
      zh-CN: 让实验室的 6 个副本全部运行
    hint:
      en: |-
        Run `kubectl events --types=Warning --namespace=lab`. Which object prevents the ReplicaSet from creating more Pods?

        Raise `spec.hard.pods` to 6 with `kubectl edit quota fair --namespace=lab`, or remove the quota with `kubectl delete quota fair --namespace=lab`. Then wait for the ReplicaSet controller to retry.
      zh-CN: |-
        执行 `kubectl events --types=Warning --namespace=lab`。是哪个对象导致 ReplicaSet 无法创建更多 Pod？

        用 `kubectl edit quota fair --namespace=lab` 把 `spec.hard.pods` 调到 6，或者用 `kubectl delete quota fair --namespace=lab` 删除配额。然后等 ReplicaSet 控制器重试。
    from: one-level-up
    compare:
      en: |-
        The Deployment `test` in the namespace `lab` specifies six replicas, but has only four Pods. Get all six running and ready in that namespace.
      zh-CN: |-
        命名空间 `lab` 里的 Deployment `test` 期望 6 个副本，却只有 4 个 Pod。让 6 个副本都在这个命名空间里运行并就绪。
    solved:
      en: |-
        The ReplicaSet controller keeps retrying while replicas are missing. Once the quota no longer blocked its requests, the new Pods passed admission control.
      zh-CN: |-
        只要副本不够，ReplicaSet 控制器就会不断重试。配额不再拦截创建请求后，新 Pod 就通过了准入控制。
    goal:
      - pods: { namespace: lab, prefix: test-, phase: Running, ready: true, count: 6 }
  - id: cleaner
    title:
      en: Allow the user ann to delete Pods in lab, then delete one as ann
      zh-CN: 给 ann 授权，再以她的身份删除 lab 里的一个 Pod
    hint:
      en: |-
        `kubectl describe role reader --namespace=lab` lists the verbs that Ann may use on Pods. Which one is missing?

        Add `delete` to `verbs` with `kubectl edit role reader --namespace=lab`. Then run `kubectl delete pod $pod(lab/test-) --namespace=lab --as=ann`.
      zh-CN: |-
        `kubectl describe role reader --namespace=lab` 会列出 ann 能对 Pod 执行的操作。还缺哪一项？

        用 `kubectl edit role reader --namespace=lab` 在 `verbs` 里加上 `delete`，再执行 `kubectl delete pod $pod(lab/test-) --namespace=lab --as=ann`。
    from: not-there
    compare:
      en: |-
        Ann can only read the Pods in the namespace `lab`. Any of them will do, but the deletion counts only if you impersonate her with `--as=ann`.
      zh-CN: |-
        ann 目前只能查看命名空间 `lab` 里的 Pod。删除其中任意一个即可，但必须加上 `--as=ann`，以她的身份执行。
    solved:
      en: |-
        RBAC permissions are additive: a request is allowed if any role bound to the user covers its verb, resource and namespace. So you can extend Ann’s Role or bind another one.
      zh-CN: |-
        RBAC 的权限是累加的：用户绑定的角色中，只要有一个允许在该命名空间对该资源执行该操作，请求就能通过。所以可修改 ann 的 Role 或再绑定一个。
    goal:
      - event: { type: response, to: kubectl, method: DELETE, resource: pods, namespace: lab, as: ann, status: '200' }
tests:
  solutions:
    six:
      - kubectl: patch quota fair --namespace=lab -p '{"spec":{"hard":{"pods":"6"}}}'
    cleaner:
      - kubectl: create role cleaner --verb=delete --resource=pods --namespace=lab
      - kubectl: create rolebinding ann-cleans --role=cleaner --user=ann --namespace=lab
      - wait: 1s
      - kubectl: delete pod -l app=test --namespace=lab --as=ann
  attempts:
    - challenge: cleaner
      if: another user deletes it
      outcome: open
      do:
        - kubectl: delete pod -l app=test --namespace=lab
    - handsOn: no-room
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/web --replicas 2 -n shop
    - handsOn: no-room
      if: it forgets the namespace
      outcome: open
      do:
        - kubectl: scale deployment web --replicas=2
    - handsOn: counted
      if: it uses short names
      outcome: reached
      do:
        - kubectl: 'create -n lab resourcequota fair --hard pods=4'
    - handsOn: counted
      if: it has another number
      outcome: open
      do:
        - kubectl: create quota fair --hard=pods=11 --namespace=lab
    - handsOn: forbidden
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -n lab --as ann
    - handsOn: forbidden
      if: it asks as the administrator
      outcome: open
      do:
        - kubectl: get pods --namespace=lab
    - handsOn: role-alone
      if: it repeats the flag
      outcome: reached
      do:
        - kubectl: create role reader -n lab --verb=list --verb=get --resource=po
    - handsOn: role-alone
      if: it omits a verb
      outcome: open
      do:
        - kubectl: create role reader -n lab --verb=get --resource=pods
    - handsOn: allowed
      if: it uses the short namespace flag
      outcome: reached
      do:
        - kubectl: create -n lab rolebinding ann-reads --user ann --role reader
    - handsOn: allowed
      if: it binds a group
      outcome: open
      do:
        - kubectl: create rolebinding ann-reads -n lab --group=ann --role=reader
    - handsOn: not-there
      if: it uses short names
      outcome: reached
      do:
        - kubectl: auth can-i list po -n shop --as ann
    - handsOn: not-there
      if: it checks the lab
      outcome: open
      do:
        - kubectl: auth can-i list pods -n lab --as=ann
