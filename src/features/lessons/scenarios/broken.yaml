# Six things that do not work, four of them mended with the reader: where the reason stands depends on how far a Pod has come.
name: broken
title: { en: It's broken. Where do you look first?, zh-CN: 出故障了，先看哪里？ }
about:
  en: >-
    A bakery moved into this cluster, and hardly anything works. Not a single visitor gets a page. The cluster knows the reason for each fault
    and writes it down. But where?
  zh-CN: >-
    一家面包店搬进了这个集群，结果处处出错，访客一个页面也打不开。每个故障的原因，集群里都有记录。可是该去哪里找？
moment: list
seed: 4
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes]
prepare:
  - kubectl: apply -f bakery.yaml
    files:
      bakery.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: bell }
        spec:
          selector: { matchLabels: { app: bell } }
          template:
            metadata: { labels: { app: bell } }
            spec:
              containers:
                - name: bell
                  image: nginx:1.29
                  readinessProbe: { httpGet: { path: /ready, port: 80 }, periodSeconds: 5 }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: menu }
        spec:
          selector: { matchLabels: { app: menu } }
          template:
            metadata: { labels: { app: menu } }
            spec:
              containers:
                - name: menu
                  image: nginx:1.299
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: orders }
        spec:
          selector: { matchLabels: { app: orders } }
          template:
            metadata: { labels: { app: orders } }
            spec:
              containers:
                - name: orders
                  image: mysql:8
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: oven }
        spec:
          selector: { matchLabels: { app: oven } }
          template:
            metadata: { labels: { app: oven } }
            spec:
              containers:
                - name: oven
                  image: nginx:1.29
                  resources: { requests: { cpu: 8 } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: till }
        spec:
          selector: { matchLabels: { app: till } }
          template:
            metadata: { labels: { app: till } }
            spec:
              containers:
                - name: till
                  image: nginx:1.29
                  envFrom: [{ configMapRef: { name: prices } }]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: web
                  image: nginx:1.29
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec:
          type: NodePort
          selector: { app: web }
          ports: [{ port: 80, targetPort: 8080 }]
  - wait: 36s
  - requests: { service: default/web }
  - wait: 4s
chapters:
  - id: overview
    title: { en: An overview, zh-CN: 先看全局 }
    intro:
      en: See what there is.
      zh-CN: 看看都有什么。
    do:
      - kubectl: get pods
    milestones:
      - id: list
        short: { en: how, zh-CN: 状况 }
        title: { en: 'Six Pods, and five aren''t ready', zh-CN: 六个 Pod，五个没就绪 }
        text:
          en: |-
            `STATUS` doesn't say why. It says how far each Pod got before it was stuck, and that tells you where to look. Take them one by one.
          zh-CN: |-
            `STATUS` 不写原因，只写每个 Pod 走到哪一步卡住了。知道卡在哪一步，就知道该去哪里找。一个一个来。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/ImagePull/' }
    questions:
      - id: no-image
        after: list
        ask:
          en: '`menu` can''t pull its image. Where do you find the reason?'
          zh-CN: '`menu` 拉不到镜像。去哪里找原因？'
        options:
          - id: logs
            text: { en: In its log, zh-CN: 看日志 }
            right: false
            because:
              en: A log is what a program prints, and this one never started.
              zh-CN: 日志是程序打印的，而这个程序还没启动过。
          - id: describe
            text: { en: In its events, zh-CN: 看事件 }
            right: true
            because:
              en: The kubelet couldn't go on, and wrote the reason there.
              zh-CN: kubelet 卡在这一步，就把原因写进了事件。
          - id: delete
            text: { en: In a new Pod, zh-CN: 换个新 Pod }
            right: false
            because:
              en: A new Pod comes from the same template, and gets stuck at the same place.
              zh-CN: 新 Pod 用的还是同一个模板，照样卡在这里。
  - id: menu
    title: { en: It never started, zh-CN: 没启动过 }
    intro:
      en: Look at the Pod's events.
      zh-CN: 看看 Pod 的事件。
    do:
      - kubectl: describe pod -l app=menu
    milestones:
      - id: not-found
        turn:
          ask:
            en: Read the details and events of the Pod of `menu`.
            zh-CN: 查看 `menu` 的 Pod 的详情和事件。
          form: blank
          gap: describe
          goal:
            - output: { stdout: 'Failed to pull image' }
        short: { en: no image, zh-CN: 没有镜像 }
        title: { en: There's no such image, zh-CN: 没有这个镜像 }
        text:
          en: |-
            `nginx:1.299: not found`. Someone typed a 9 too many, and the Pod is stuck in **ImagePullBackOff**. If no container ever started, the reason is in the **events**, at the end of `kubectl describe`.

            Events are kept for one hour. `kubectl get events` shows those of all objects.
          zh-CN: |-
            `nginx:1.299: not found`，版本号多打了一个 9，Pod 就卡在 **ImagePullBackOff**。容器没启动过，原因就在**事件**里，也就是 `kubectl describe` 的最后几行。

            事件只保留一小时。`kubectl get events` 能看到所有对象的事件。
        look: [pods/default/$pod(menu-)]
        proof: { kind: output }
        on: { type: output, stdout: '/not found/' }
        after: list
  - id: menu-mended
    title: { en: The right image, zh-CN: 换对镜像 }
    intro:
      en: Correct the typo.
      zh-CN: 改正打错的字。
    do:
      - kubectl: set image deployment/menu menu=nginx:1.29
    milestones:
      - id: menu-runs
        turn:
          ask:
            en: In the Deployment `menu`, give the container `menu` the image `nginx:1.29`.
            zh-CN: 把 Deployment `menu` 里容器 `menu` 的镜像改成 `nginx:1.29`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/menu, images: 'nginx:1.29' }
        known: true
        short: { en: menu, zh-CN: 菜单 }
        title: { en: The menu is there, zh-CN: menu 修好了 }
        text:
          en: |-
            You fixed the Deployment, and it made a new Pod with the right image. One down. Next is `orders`, a database.
          zh-CN: |-
            你改的是 Deployment，它换了一个新 Pod，镜像也对了。修好一个。接下来是数据库 `orders`。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/menu, readyReplicas: '1' }
        after: not-found
    expect:
      - pods: { prefix: menu-, count: 1 }
    questions:
      - id: crash-loop
        after: menu-runs
        ask:
          en: '`orders` starts, ends, and starts again. Where''s the reason now?'
          zh-CN: '`orders` 启动了又退出，反反复复。这次去哪里找原因？'
        options:
          - id: events
            text: { en: In its events again, zh-CN: 还是看事件 }
            right: false
            because:
              en: They only say that it keeps ending. The program itself said why.
              zh-CN: 事件只说它反复退出。为什么退出，程序自己写在日志里。
          - id: image
            text: { en: In its image, zh-CN: 看镜像 }
            right: false
            because:
              en: Without an image, nothing would have started. And this program got as far as printing a reason.
              zh-CN: 镜像没问题，不然根本启动不了。程序启动以后，打印了原因。
          - id: logs
            text: { en: In its log, zh-CN: 看日志 }
            right: true
            because:
              en: The program did start, and before it ended, it said why.
              zh-CN: 程序启动过，退出之前打印了原因。
  - id: orders
    title: { en: It starts and ends, zh-CN: 启动又退出 }
    intro:
      en: Read what the program printed.
      zh-CN: 读读程序打印了什么。
    do:
      - kubectl: logs -l app=orders
    milestones:
      - id: no-password
        turn:
          ask:
            en: Read what `orders` printed.
            zh-CN: 看看 `orders` 的程序打印了什么。
          form: blank
          gap: logs
          goal:
            - output: { stdout: 'MYSQL_ROOT_PASSWORD' }
        short: { en: the log, zh-CN: 日志 }
        title: { en: The database wants a password, zh-CN: 数据库要一个密码 }
        text:
          en: |-
            Kubernetes can't know that. It only sees a program that ends, so it restarts it: at once, then after 10 seconds, 20, 40. Each time, the status says `Error` first, and then **CrashLoopBackOff**.

            If the container is running again, `kubectl logs --previous` shows what the last one printed.
          zh-CN: |-
            Kubernetes 不懂数据库，只看到程序退出，就重新启动：先是马上，再等 10 秒、20 秒、40 秒。每次失败后，状态先是 `Error`，再变成 **CrashLoopBackOff**。

            如果容器又在运行了，`kubectl logs --previous` 能看到上一次打印的内容。
        look: [pods/default/$pod(orders-)]
        proof: { kind: output }
        on: { type: output, stdout: '/PASSWORD/' }
        after: menu-runs
  - id: orders-mended
    title: { en: A password, zh-CN: 给个密码 }
    intro:
      en: Give it a password.
      zh-CN: 给它一个密码。
    do:
      - kubectl: set env deployment/orders MYSQL_ROOT_PASSWORD=flour
    milestones:
      - id: orders-run
        known: true
        short: { en: orders, zh-CN: 订单 }
        title: { en: The database runs, zh-CN: 数据库运行起来了 }
        text:
          en: |-
            Two down. At work, you'd keep that password in a **Secret**. Next is `oven`, which is `Pending` and isn't on any machine.
          zh-CN: |-
            修好两个。实际工作中，密码要放在 **Secret** 里。接下来是 `oven`，它一直 `Pending`，哪台机器上都没有。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/orders, readyReplicas: '1' }
        after: no-password
    expect:
      - pods: { prefix: orders-, count: 1 }
  - id: oven
    title: { en: It has no node, zh-CN: 没有节点 }
    intro:
      en: Look at its events.
      zh-CN: 看看它的事件。
    do:
      - kubectl: describe pod -l app=oven
    milestones:
      - id: too-large
        short: { en: too large, zh-CN: 太大 }
        title: { en: No machine is large enough, zh-CN: 哪台机器都放不下 }
        text:
          en: |-
            `0/3 nodes are available: 3 Insufficient cpu.` Its **resource request** is 8 CPUs, and each machine has 2. It could stay **Pending** forever.
          zh-CN: |-
            `0/3 nodes are available: 3 Insufficient cpu.` `oven` 的**资源请求**是 8 个 CPU，而每台机器只有 2 个，只能一直 **Pending**。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/Insufficient cpu/' }
        after: orders-run
  - id: oven-mended
    title: { en: Half a CPU, zh-CN: 少要一点 }
    intro:
      en: Half a CPU is enough.
      zh-CN: 半个 CPU 就够。
    do:
      - kubectl: set resources deployment/oven --requests=cpu=500m
    milestones:
      - id: oven-runs
        known: true
        short: { en: oven, zh-CN: 烤箱 }
        title: { en: The oven is on, zh-CN: oven 也修好了 }
        text:
          en: |-
            Three down. But look at the visitors: `web` runs, it's ready, and they still don't get a page.
          zh-CN: |-
            修好三个。可是看看访客：`web` 在运行，也就绪，页面却还是打不开。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/oven, readyReplicas: '1' }
        after: too-large
    expect:
      - pods: { prefix: oven-, count: 1 }
    questions:
      - id: no-page
        after: oven-runs
        ask:
          en: The Pod is fine, its visitors aren't. Where do you look?
          zh-CN: Pod 没问题，访客却进不来。该看哪里？
        options:
          - id: between
            text: { en: At the Service, zh-CN: 看 Service }
            right: true
            because:
              en: It stands between the visitors and the Pod, and it leads them to the wrong port.
              zh-CN: 它在访客和 Pod 之间，把访客带到了错误的端口。
          - id: log
            text: { en: In the Pod's log, zh-CN: 看 Pod 的日志 }
            right: false
            because:
              en: It's empty. The visitors never get as far as the program.
              zh-CN: 日志是空的，访客根本没到程序那里。
          - id: node
            text: { en: At the machine, zh-CN: 看机器 }
            right: false
            because:
              en: The other Pods on the machines are fine, too. The way to this one is wrong.
              zh-CN: 机器没问题，是通往 Pod 的路错了。
  - id: visitors
    title: { en: It runs, zh-CN: 在运行，却进不去 }
    intro:
      en: Look at the Service.
      zh-CN: 看看 Service。
    do:
      - wait: 3s
      - kubectl: describe service web
    milestones:
      - id: wrong-port
        short: { en: wrong port, zh-CN: 端口不对 }
        title: { en: The Service knocks at the wrong door, zh-CN: Service 敲错了门 }
        text:
          en: |-
            The **Service** has `TargetPort` 8080, but nginx listens on 80. So every visitor is turned away at the Pod's door.

            The other usual mistake: the Service looks for a label that no Pod has. Then its EndpointSlice is empty.
          zh-CN: |-
            **Service** 的 `TargetPort` 是 8080，而 nginx 用的是 80，所以访客到了 Pod 门口，全被拒绝。

            另一个常见的错误，是 Service 要找的标签和 Pod 对不上。那样的话，端点列表是空的。
        look: [nodes]
        proof: { kind: output }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-answer, to: kubectl, answer: refused }
        on: { type: output, stdout: '/TargetPort/' }
        after: oven-runs
  - id: web-mended
    title: { en: The right door, zh-CN: 换对端口 }
    intro:
      en: Lead the visitors to port 80.
      zh-CN: 把访客带到 80 端口。
    do:
      - kubectl: patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
      - wait: 6s
    milestones:
      - id: open
        short: { en: open, zh-CN: 营业 }
        title: { en: The bakery is open, zh-CN: 面包店开门了 }
        text:
          en: |-
            Four faults, three places to look, and how far the Pod got tells you which one. Two are left, `bell` and `till`. They're yours.
          zh-CN: |-
            四个故障，原因分别在事件、日志和 Service 里。该查哪里，看 Pod 卡在哪一步。还剩 `bell` 和 `till`，交给你了。
        look: [nodes]
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: packet, step: answered }
        after: wrong-port
recap:
  - lead: { en: Never started, zh-CN: 没启动过 }
    text:
      en: '`kubectl describe`. The events at the end say what''s in the way.'
      zh-CN: 用 `kubectl describe`，最后的事件写着卡在哪里。
  - lead: { en: Started and ended, zh-CN: 启动又退出 }
    text:
      en: '`kubectl logs`. The program says it itself.'
      zh-CN: 用 `kubectl logs`，程序自己打印了原因。
  - lead: { en: Runs without visitors, zh-CN: 在运行，进不去 }
    text:
      en: '`kubectl describe service`. Compare its labels and ports with those of the Pod.'
      zh-CN: 用 `kubectl describe service`，对照标签和端口。
challenges:
  - id: till
    title:
      en: The till doesn't start. Find out why, and fix it
      zh-CN: till 启动不了。找出原因，修好它
    hint:
      en: 'It never started, so look at its events: `kubectl describe pod -l app=till`. They name what''s missing.'
      zh-CN: '它没启动过，所以看事件：`kubectl describe pod -l app=till`。缺什么，那里写着名字。'
    from: open
    compare:
      en: It waits for something that doesn't exist. `kubectl create configmap`, followed by a name, creates such a thing.
      zh-CN: 它在等一个不存在的东西。`kubectl create configmap` 后面加上名字，就能创建。
    goal:
      - pods: { prefix: till-, phase: Running, ready: true }
  - id: bell
    title:
      en: The bell runs, but never gets ready. Fix it
      zh-CN: bell 在运行，却一直不就绪。修好它
    hint:
      en: 'Its events say what the kubelet asks for, and what it gets. `kubectl edit deployment bell` lets you change the question.'
      zh-CN: '事件里写着 kubelet 请求了什么、得到了什么。用 `kubectl edit deployment bell` 可以改。'
    from: open
    compare:
      en: Its probe asks for a page that nginx doesn't have.
      zh-CN: 探针请求的页面，nginx 里没有。
    goal:
      - pods: { prefix: bell-, phase: Running, ready: true }
tests:
  # Client requests need no cause.
  withoutCause: [open]
  solutions:
    till:
      - kubectl: create configmap prices --from-literal=bread=3
    bell:
      - kubectl: patch deployment bell -p '{"spec":{"template":{"spec":{"containers":[{"name":"bell","readinessProbe":{"httpGet":{"path":"/"}}}]}}}}'
  attempts:
    - turn: not-found
      if: it reads all events
      outcome: reached
      do:
        - kubectl: get events
    - turn: not-found
      if: it asks for the log
      outcome: open
      do:
        - kubectl: logs -l app=menu
    - turn: menu-runs
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy menu
        - edit: { from: 'image: nginx:1.299', to: 'image: nginx:1.29' }
    - turn: menu-runs
      if: it only deletes the Pod
      outcome: open
      do:
        - kubectl: delete pod -l app=menu
    - turn: no-password
      if: it names the Deployment
      outcome: reached
      do:
        - kubectl: logs deploy/orders
    - turn: no-password
      if: it reads the events
      outcome: open
      do:
        - kubectl: describe pod -l app=orders
