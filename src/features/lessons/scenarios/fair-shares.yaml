# Two teams, one cluster: namespaces, a quota whose refusal stands one level up, and who may do what.
name: fair-shares
title: { en: How do two teams share a cluster?, zh-CN: 两个团队怎么共用一个集群？ }
about:
  en: >-
    The shop and the lab share a cluster. The lab asked for eleven copies of its test and got them all. Every machine is full now, and the
    shop would like one more Pod. Who sees to a fair share?
  zh-CN: >-
    小店和实验室共用一个集群。实验室要了 11 个副本跑测试，全都给了，机器也占满了。这时小店想再加一个 Pod。怎样才算公平？
moment: one-level-up
seed: 16
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes]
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
    title: { en: No room, zh-CN: 占满了 }
    intro:
      en: The shop wants a second copy.
      zh-CN: 小店想加到 2 个副本。
    do:
      - kubectl: scale deployment web --replicas=2 --namespace=shop
    milestones:
      - id: no-room
        turn:
          ask:
            en: In the namespace `shop`, scale the Deployment `web` to 2.
            zh-CN: 把命名空间 `shop` 里的 Deployment `web` 加到 2 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: shop/web, wanted: '2' }
        short: { en: no room, zh-CN: 没地方 }
        title: { en: "The shop's second Pod finds no room", zh-CN: 小店的第二个 Pod 没地方放 }
        text:
          en: |-
            Each team has a **namespace** of its own, so both can call something `web` without a clash. But that only divides names, not machines. The lab came first and took them all.
          zh-CN: |-
            两个团队各有一个**命名空间**（namespace），同名也不冲突。但命名空间只管名字，不划分机器。实验室先来，就把机器占满了。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: schedule, message: '/^0.3 nodes/' }
        on: { type: storage, op: put, resource: pods, object: '/^shop\/web-/', scheduled: 'False' }
    questions:
      - id: over-quota
        after: no-room
        ask:
          en: The lab has 11 Pods. You give it a quota of 4. What happens to the other 7?
          zh-CN: 实验室有 11 个 Pod，你给它设 4 个的配额。多出来的 7 个会怎样？
        options:
          - id: deleted
            text: { en: They're deleted, zh-CN: 马上删除 }
            right: false
            because:
              en: A quota is only checked when a Pod is created. It never takes one away.
              zh-CN: 只有新建 Pod 时才查配额，已有的不会删。
          - id: refused
            text: { en: You get an error, zh-CN: 配额设不上 }
            right: false
            because:
              en: A quota can be lower than what's in use. It only counts for new Pods.
              zh-CN: 配额可以低于已有的数量，只对新建的 Pod 起作用。
          - id: stay
            text: { en: They stay, zh-CN: 继续运行 }
            right: true
            because:
              en: A quota refuses new Pods. It never takes one away.
              zh-CN: 配额只拒绝新的 Pod，不收回已有的。
  - id: quota
    title: { en: A quota, zh-CN: 配额 }
    intro:
      en: Give the lab a quota.
      zh-CN: 给实验室设配额。
    do:
      - kubectl: create quota fair --hard=pods=4 --namespace=lab
      - wait: 1s
      - kubectl: get quota --namespace=lab
    milestones:
      - id: counted
        turn:
          ask:
            en: Give the namespace `lab` a quota of 4 Pods, named `fair`.
            zh-CN: 给命名空间 `lab` 设一个配额 `fair`，最多 4 个 Pod。
          form: blank
          gap: '4'
          goal:
            - event: { type: storage, op: put, resource: resourcequotas, object: lab/fair, spec: '/pods":"4"/' }
        short: { en: 11 of 4, zh-CN: 限 4 个 }
        title: { en: 'Allowed 4, has 11, and keeps them', zh-CN: 限 4 个，已有 11 个，照样运行 }
        text:
          en: |-
            A **ResourceQuota** holds for one namespace. It can limit Pods, CPU, memory, disks and more. From now on, kube-apiserver counts each new Pod before it's saved. Such a check is called **admission control**.
          zh-CN: |-
            **ResourceQuota**（资源配额）管一个命名空间，可以限制 Pod、CPU、内存、磁盘等。从现在起，每新建一个 Pod，kube-apiserver 都先查配额，超了就拒绝。这类检查叫**准入控制**。
        look: [nodes]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: resourcequotas }
          - { type: request, from: kubectl, method: GET, resource: resourcequotas }
        on: { type: output, stdout: '/pods: 11/' }
        after: no-room
  - id: share
    title: { en: Room, zh-CN: 腾出地方 }
    intro:
      en: The lab makes do with two copies.
      zh-CN: 实验室减到 2 个副本。
    do:
      - kubectl: scale deployment test --replicas=2 --namespace=lab
    milestones:
      - id: room
        short: { en: room, zh-CN: 有地方了 }
        title: { en: 'The lab gives way, and the shop grows', zh-CN: 实验室让出地方，小店加了一个 }
        text:
          en: |-
            You didn't have to ask again. The scheduler kept the shop's Pod in its queue and tried again as soon as there was room.
          zh-CN: |-
            小店不用重新提交。它的 Pod 一直在调度器那里排队，一有地方就再试一次。
        look: [nodes]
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
        ask:
          en: The lab asks for 6 copies, but its quota is 4. Where does it say so?
          zh-CN: 实验室要 6 个副本，配额却只有 4 个。在哪里能看到“超出配额”？
        options:
          - id: set
            text: { en: At the ReplicaSet, zh-CN: 在 ReplicaSet 上 }
            right: true
            because:
              en: It's the one that creates the Pods, so it's the one that gets the refusal.
              zh-CN: Pod 由它创建，被拒绝的也是它。
          - id: answer
            text: { en: In kubectl's answer, zh-CN: 在 kubectl 的输出里 }
            right: false
            because:
              en: You only changed a number, and that's allowed. The refusal came later, when a Pod should have been created.
              zh-CN: 你只是改了一个数字，这没问题。到创建 Pod 时才被拒绝。
          - id: pods
            text: { en: At two pending Pods, zh-CN: 在 Pending 的 Pod 上 }
            right: false
            because:
              en: There are no such Pods. They were refused before they were saved.
              zh-CN: 这两个 Pod 还没存进 etcd 就被拒绝了，根本不存在。
  - id: refusal
    title: { en: Too many, zh-CN: 太多了 }
    intro:
      en: The lab asks for six.
      zh-CN: 实验室要 6 个副本。
    do:
      - kubectl: scale deployment test --replicas=6 --namespace=lab
      - wait: 3s
      - kubectl: events --types=Warning --namespace=lab
    milestones:
      - id: one-level-up
        view: row
        short: { en: one level up, zh-CN: 上一层 }
        title: { en: The reason stands one level up, zh-CN: 原因写在上一层 }
        text:
          en: |-
            kubectl said `scaled`, and yet there are only four Pods. The ReplicaSet was refused the fifth, and an **event** says why. So if Pods are missing and none is pending, look at what should create them.
          zh-CN: |-
            kubectl 显示 `scaled`（已扩缩），却只有 4 个 Pod。第 5 个被拒绝了，原因写在 ReplicaSet 的**事件**里。Pod 少了，又没有 Pending 的，就往上一层查。
        look: [quota, kube-controller-manager-1, nodes]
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
      en: Ann is new in the lab. She wants to see its Pods.
      zh-CN: ann 刚来实验室，想看看那里的 Pod。
    do:
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: forbidden
        turn:
          ask:
            en: List the Pods of `lab` as the user `ann`.
            zh-CN: 以用户 `ann` 的身份列出 `lab` 里的 Pod。
          form: blank
          gap: ann
          goal:
            - output: { stderr: '"ann" cannot list resource "pods".* "lab"' }
        short: { en: forbidden, zh-CN: 禁止 }
        title: { en: 'Ann is new, and may do nothing', zh-CN: ann 刚来，什么也不能做 }
        text:
          en: |-
            kube-apiserver knows who's asking: that's **authentication**. What she may do is up to **RBAC**, role-based access control, and Ann has no role yet. Roles only ever allow things. Everything else is `Forbidden`.
          zh-CN: |-
            kube-apiserver 通过**身份认证**知道她是谁。能做什么，则由 **RBAC**（基于角色的访问控制）决定，而 ann 还没有角色。角色只写允许做什么，没写的一律 `Forbidden`（禁止）。
        look: [kubectl, kube-apiserver-1, permissions]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, status: '403' }
        on: { type: output, stderr: '/Forbidden/' }
        after: one-level-up
  - id: role
    title: { en: What, zh-CN: 能做什么 }
    intro:
      en: Create a role that may read Pods.
      zh-CN: 创建一个能查看 Pod 的角色。
    do:
      - kubectl: create role reader --verb=get,list --resource=pods --namespace=lab
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: role-alone
        short: { en: a Role, zh-CN: 角色 }
        title: { en: 'There''s a Role now, but Ann doesn''t have it', zh-CN: 有了角色，还没交给 ann }
        text:
          en: |-
            A **Role** says what may be done: here, get and list Pods. It doesn't say who may do it, so Ann is refused again.
          zh-CN: |-
            **Role**（角色）只写明能做什么，这里是查看和列出 Pod，没写谁能做。所以 ann 还是被拒绝。
        look: [kubectl, kube-apiserver-1, permissions]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: roles }
          - { type: request, from: kubectl, method: GET, resource: pods }
          - { type: response, to: kubectl, resource: pods, status: '403' }
        on: { type: output, stderr: '/Forbidden/' }
        after: forbidden
  - id: binding
    title: { en: Who, zh-CN: 谁能做 }
    intro:
      en: Give the role to Ann.
      zh-CN: 把角色交给 ann。
    do:
      - kubectl: create rolebinding ann-reads --role=reader --user=ann --namespace=lab
      - kubectl: get pods --namespace=lab --as=ann
    milestones:
      - id: allowed
        short: { en: allowed, zh-CN: 允许 }
        title: { en: A RoleBinding gives it to Ann, zh-CN: RoleBinding 把角色交给 ann }
        text:
          en: |-
            A **RoleBinding** says who gets the Role. Why two objects? That way, one Role can serve a whole team. Programs in Pods get their permissions the same way, in the name of a **ServiceAccount**.
          zh-CN: |-
            **RoleBinding** 写明角色给谁。分成两个对象，同一个角色就能给整个团队用。Pod 里的程序也这样获得权限，只是身份换成了 **ServiceAccount**（服务账号）。
        look: [kubectl, kube-apiserver-1, permissions]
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
        ask:
          en: Can Ann see the shop's Pods now, too?
          zh-CN: 小店的 Pod，ann 也能看吗？
        options:
          - id: 'yes'
            text: { en: 'Yes, she may read Pods', zh-CN: 能，已经允许看 Pod }
            right: false
            because:
              en: Her Role only counts in the lab's namespace. A ClusterRole can count everywhere.
              zh-CN: 她的角色只在实验室的命名空间里有效。要处处有效，得用 ClusterRole。
          - id: 'no'
            text: { en: 'No, only those of the lab', zh-CN: 不能，只能看实验室的 }
            right: true
            because:
              en: A Role only counts in its own namespace.
              zh-CN: 角色只在自己的命名空间里有效。
  - id: next-door
    title: { en: Next door, zh-CN: 隔壁 }
    intro:
      en: Ask the cluster whether she may.
      zh-CN: 问问集群行不行。
    do:
      - kubectl: auth can-i list pods --namespace=shop --as=ann
    milestones:
      - id: not-there
        short: { en: 'no', zh-CN: 不行 }
        title: { en: 'The shop''s Pods are none of Ann''s business', zh-CN: 小店的 Pod，ann 看不了 }
        text:
          en: |-
            `kubectl auth can-i` asks without doing anything. A Role ends at its namespace; for the whole cluster, there's the **ClusterRole**. So that's how two teams share a cluster: each has its own namespace, its own quota and its own roles.
          zh-CN: |-
            `kubectl auth can-i` 只问能不能做，并不真的去做。Role 只管本命名空间，要管整个集群，得用 **ClusterRole**。两个团队就这样共用集群，命名空间、配额、权限各管各的。
        look: [kubectl, kube-apiserver-1, permissions]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST }
          - { type: response, to: kubectl }
        on: { type: output, stdout: '/^no/' }
        after: allowed
recap:
  - lead: { en: Namespace, zh-CN: 命名空间 }
    text:
      en: It divides names. To limit a team's share of the machines, you need a quota.
      zh-CN: 只划分名字。要限制各自用多少，还得有配额。
  - lead: { en: 1 level up, zh-CN: 上一层 }
    text:
      en: That's where the reason stands when a Pod was refused and doesn't even exist.
      zh-CN: Pod 还没创建就被拒绝时，去创建它的那一层找原因。
  - lead: { en: RBAC, zh-CN: RBAC }
    text:
      en: A Role says what's allowed, and a RoleBinding says to whom. The rest is forbidden.
      zh-CN: Role 写明能做什么，RoleBinding 写明谁能做。其余一律禁止。
challenges:
  - id: six
    title:
      en: Let the lab have its six copies after all
      zh-CN: 还是让实验室得到 6 个副本
    hint:
      en: 'The quota is an object like any other. `kubectl edit quota fair --namespace=lab` changes it, and `kubectl delete quota fair --namespace=lab` removes it.'
      zh-CN: '配额也是普通的对象：`kubectl edit quota fair --namespace=lab` 能修改它，`kubectl delete quota fair --namespace=lab` 能删掉它。'
    from: one-level-up
    compare:
      en: In the lesson, two copies were refused.
      zh-CN: 这一课里，有 2 个副本被拒绝。
    goal:
      - pods: { namespace: lab, prefix: test-, phase: Running, ready: true, count: 6 }
  - id: cleaner
    title:
      en: Allow the user ann to delete Pods of the lab, then delete one in her name
      zh-CN: 给 ann 权限，再以她的名义删除实验室的一个 Pod
    hint:
      en: 'She needs one more verb: `delete`. Then do it in her name, with `--as=ann`.'
      zh-CN: '她还缺一个动词：`delete`。然后用 `--as=ann`，以她的名义来做。'
    from: not-there
    compare:
      en: In the lesson, she could only read.
      zh-CN: 这一课里，她只能看。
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
    - turn: no-room
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/web --replicas 2 -n shop
    - turn: no-room
      if: it forgets the namespace
      outcome: open
      do:
        - kubectl: scale deployment web --replicas=2
    - turn: counted
      if: it uses short names
      outcome: reached
      do:
        - kubectl: 'create -n lab resourcequota fair --hard pods=4'
    - turn: counted
      if: it has another number
      outcome: open
      do:
        - kubectl: create quota fair --hard=pods=11 --namespace=lab
    - turn: forbidden
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -n lab --as ann
    - turn: forbidden
      if: it asks as the administrator
      outcome: open
      do:
        - kubectl: get pods --namespace=lab
