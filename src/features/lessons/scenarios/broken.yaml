# Six failures, four of which the learner fixes. Where the cause is reported depends on the Pod's lifecycle stage.
formatVersion: 1
name: broken
title: { en: 'Troubleshooting Pods: where do you look first?', zh-CN: 排查 Pod 故障，先看哪里？ }
about:
  en: >-
    A bakery has moved into this cluster, and hardly anything works. Not a single visitor can load a page. Each fault leaves a clue
    somewhere in the cluster, but where?
  zh-CN: >-
    一家面包店的网站搬进了这个集群，结果处处出错，访客一个页面也打不开。每个故障都在集群里留下了线索，可是该去哪里找？
moment: list
seed: 4
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
look: [application, nodes]
reserve:
  unscheduled: true
  outputLines: 6
  rows:
    - { object: deployments/default/web, service: true }
    # The challenges' workloads come next, so that they stay in view when the terminal opens.
    - { object: deployments/default/till }
    - { object: deployments/default/bell }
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
  # The logs of `orders` are read during a back-off, because they are empty just after a restart.
  - wait: 46s
  - requests: { service: default/web }
  - wait: 4s
chapters:
  - id: overview
    title: { en: An overview, zh-CN: 先看全局 }
    intro:
      en: Start by listing the Pods.
      zh-CN: 先列出 Pod。
    do:
      - kubectl: get pods
    milestones:
      - id: list
        short: { en: status, zh-CN: 状态 }
        title: { en: Five of the six Pods aren’t ready, zh-CN: 六个 Pod，五个没就绪 }
        text:
          en: |-
            `STATUS` rarely gives you the root cause. It shows how far each Pod got, which tells you where to look next. Investigate the Pods one at a time.
          zh-CN: |-
            `STATUS` 通常不会给出根本原因，但能反映 Pod 卡在哪一步，你可以据此决定去哪里查。下面逐个排查。
        look: [nodes]
        subject: [pod/failed, pod/pending, pod/unready, pod/starting]
        proof: { kind: output }
        on: { type: output, stdout: '/ImagePull/' }
    questions:
      - id: no-image
        after: list
        review: { subject: [pod/menu] }
        premise:
          en: The `menu` Pod can’t pull its image.
          zh-CN: '`menu` 的 Pod 拉取镜像失败。'
        ask:
          en: Where do you find the cause?
          zh-CN: 去哪里找原因？
        options:
          - id: logs
            text: { en: In its logs, zh-CN: 看日志 }
            right: false
            because:
              en: Logs contain a container’s output, and this container never started.
              zh-CN: 日志是容器的输出，而这个容器还没启动过。
          - id: describe
            text: { en: In its events, zh-CN: 看事件 }
            right: true
            because:
              en: The kubelet reports a failed image pull in an event.
              zh-CN: kubelet 会把镜像拉取失败的原因写进事件。
          - id: delete
            text: { en: In a new Pod, zh-CN: 换个新 Pod }
            right: false
            because:
              en: A new Pod would use the same template and fail in the same way.
              zh-CN: 新 Pod 用的还是同一个模板，镜像照样会拉取失败。
  - id: menu
    title: { en: The image pull fails, zh-CN: 镜像拉取失败 }
    intro:
      en: Look at the Pod’s events.
      zh-CN: 看看 Pod 的事件。
    button: { en: Investigate the failed pull, zh-CN: 排查拉取失败的原因 }
    do:
      - kubectl: describe pod -l app=menu
    milestones:
      - id: not-found
        handsOn:
          ask:
            en: Show the details and events of the `menu` Pod.
            zh-CN: 查看 `menu` 的 Pod 详情和事件。
          form: blank
          gap: describe
          goal:
            - output: { stdout: 'Failed to pull image' }
        short: { en: no image, zh-CN: 没有镜像 }
        title: { en: 'ImagePullBackOff: the image doesn’t exist', zh-CN: ImagePullBackOff：镜像不存在 }
        text:
          en: |-
            `nginx:1.299: not found`. The tag has an extra 9, so the Pod is stuck in [[**ImagePullBackOff**]]. When a container has never started, check the **events** at the end of the `kubectl describe` output.

            By default, events are kept for one hour. `kubectl get events` lists all events in the current namespace.
          zh-CN: |-
            `nginx:1.299: not found`，版本号多打了一个 9，Pod 就卡在 [[**ImagePullBackOff**]]。如果容器从未启动，就先看 `kubectl describe` 输出末尾的**事件**。

            事件默认保留一小时。`kubectl get events` 列出当前命名空间的所有事件。
        look: [pods/default/$pod(menu-)]
        subject: [pod/menu]
        proof: { kind: output }
        marks: ['Failed to pull image']
        on: { type: output, stdout: '/not found/' }
        after: list
  - id: menu-mended
    title: { en: Fix the image, zh-CN: 修正镜像 }
    intro:
      en: Correct the typo.
      zh-CN: 改正镜像的版本号。
    do:
      - kubectl: set image deployment/menu menu=nginx:1.29
    milestones:
      - id: menu-runs
        handsOn:
          ask:
            en: In the Deployment `menu`, set the image of the container `menu` to `nginx:1.29`.
            zh-CN: 把 Deployment `menu` 里容器 `menu` 的镜像改成 `nginx:1.29`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/menu, images: 'nginx:1.29' }
        known: true
        short: { en: menu, zh-CN: 菜单 }
        title: { en: The menu Pod is running, zh-CN: menu 修好了 }
        text:
          en: |-
            Fixing the [[Deployment]] rolled out a new Pod with the correct image. That’s one fault fixed. Next is [[`orders`]], a database.
          zh-CN: |-
            修改 [[Deployment]] 后，使用正确镜像的新 Pod 替换了旧 Pod。第一个故障解决了，接下来是数据库 [[`orders`]]。
        look: [nodes]
        subject: [pod/new]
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
        review: { subject: [pod/orders] }
        premise:
          en: The `orders` container keeps exiting and restarting.
          zh-CN: '`orders` 的容器反复退出、重启。'
        ask:
          en: Where do you find out why it exits?
          zh-CN: 去哪里查退出的原因？
        options:
          - id: events
            text: { en: In the Pod’s events, zh-CN: 看事件 }
            right: false
            because:
              en: The events show that the container keeps restarting, but not the app’s error message.
              zh-CN: 事件只显示容器在反复重启，应用的报错要看日志。
          - id: image
            text: { en: In its image, zh-CN: 看镜像 }
            right: false
            because:
              en: The image was pulled and the app started, so check the app’s output first.
              zh-CN: 镜像已经拉取成功，应用也启动过，所以先看应用的输出。
          - id: logs
            text: { en: In its logs, zh-CN: 看日志 }
            right: true
            because:
              en: The app did start, and it logged an error before exiting.
              zh-CN: 程序启动过，退出之前打印了原因。
  - id: orders
    title: { en: The container crashes, zh-CN: 容器反复退出 }
    intro:
      en: Read the container’s logs.
      zh-CN: 查看容器的日志。
    button: { en: Investigate the crashes, zh-CN: 排查容器退出的原因 }
    do:
      - kubectl: logs -l app=orders
    milestones:
      - id: no-password
        handsOn:
          ask:
            en: Read the logs of `orders`.
            zh-CN: 查看 `orders` 的日志。
          form: blank
          gap: logs
          goal:
            - output: { stdout: 'MYSQL_ROOT_PASSWORD' }
        short: { en: logs, zh-CN: 日志 }
        title: { en: 'CrashLoopBackOff: the database needs a password', zh-CN: CrashLoopBackOff：数据库缺少密码 }
        text:
          en: |-
            The kubelet only sees that the container exited, and keeps restarting it: immediately at first, then after 10, 20, 40 seconds and so on, up to five minutes by default. The status shows [[`Error`]] after a crash, then **CrashLoopBackOff** during the wait.

            If the logs are empty, the container may have just restarted, and `kubectl logs --previous` shows its previous run. If that’s empty too, `kubectl describe pod POD` shows the reason and exit code under Last State, and any failed probes in the events.

            To investigate further, `kubectl debug` with `--copy-to` creates a copy of the Pod, in which you can run a shell instead of the crashing command.
          zh-CN: |-
            kubelet 只知道容器退出了，于是不断重启容器：第一次立即重启，之后依次等待 10、20、40 秒，逐次翻倍，默认最长 5 分钟。状态先是 [[`Error`]]，等待时变为 **CrashLoopBackOff**。

            如果日志为空，可能是容器刚刚重启，可以用 `kubectl logs --previous` 查看上一次运行的日志。如果仍然为空，就执行 `kubectl describe pod POD`，在 Last State 里查看退出原因和退出码，在事件里查看探针是否失败。

            还可以用 `kubectl debug` 加 `--copy-to` 复制一个 Pod，把启动命令换成 shell，再进入容器排查。
        look: [pods/default/$pod(orders-)]
        subject: [pod/orders]
        proof: { kind: output }
        marks: ['password option is not specified', MYSQL_ROOT_PASSWORD]
        on: { type: output, stdout: '/PASSWORD/' }
        after: menu-runs
  - id: orders-mended
    title: { en: Set a password, zh-CN: 设置密码 }
    intro:
      en: Set the database password.
      zh-CN: 为数据库设置密码。
    do:
      - kubectl: set env deployment/orders MYSQL_ROOT_PASSWORD=flour
    milestones:
      - id: orders-run
        handsOn:
          ask:
            en: Set the root password of `orders`, using the environment variable named in the logs.
            zh-CN: 用日志里提示的环境变量，为 `orders` 设置 root 密码。
          form: blank
          gap: MYSQL_ROOT_PASSWORD
          goal:
            - says:
                en: a value for `MYSQL_ROOT_PASSWORD` in the Deployment `orders`
                zh-CN: Deployment `orders` 设置了 `MYSQL_ROOT_PASSWORD`
              when:
                - object: { key: deployments/default/orders, fields: { 'spec.template.spec.containers[orders].env[MYSQL_ROOT_PASSWORD]': /value/ } }
        known: true
        short: { en: orders, zh-CN: 订单 }
        title: { en: The database is running, zh-CN: 数据库运行起来了 }
        text:
          en: |-
            That’s the second fault fixed. In production, you’d keep that password in a **Secret**. Next is [[`oven`]], which is `Pending` and hasn’t been scheduled to a node.
          zh-CN: |-
            第二个故障也解决了。生产环境中，密码要放在 **Secret** 里。接下来是 [[`oven`]]，它一直处于 `Pending` 状态，还没被调度到任何节点。
        look: [nodes]
        subject: [pod/new]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started }
        # The old Pod is briefly ready at each restart, so wait until it has been replaced.
        on: { type: storage, op: put, resource: deployments, object: default/orders, replicas: '1', readyReplicas: '1' }
        after: no-password
    expect:
      - pods: { prefix: orders-, count: 1 }
  - id: oven
    title: { en: The Pod is unschedulable, zh-CN: Pod 无法调度 }
    intro:
      en: Look at the Pod’s events.
      zh-CN: 看看 Pod 的事件。
    do:
      - kubectl: describe pod -l app=oven
    milestones:
      - id: too-large
        handsOn:
          ask:
            en: Find out why the `oven` Pod is Pending. Its label is `app=oven`.
            zh-CN: 查出 `oven` 的 Pod 为什么处于 Pending 状态。它的标签是 `app=oven`。
          form: goal
          goal:
            - says:
                en: the scheduler’s message in the events of the `oven` Pod
                zh-CN: 调度器在 `oven` 的 Pod 事件中给出的原因
              when:
                - output: { stdout: 'Insufficient cpu' }
        short: { en: Pending, zh-CN: CPU 不足 }
        title: { en: 'Pending: no node has enough CPU', zh-CN: Pending：所有节点的 CPU 都不够 }
        text:
          en: |-
            `0/3 nodes are available: 3 Insufficient cpu.` The Pod’s **resource request** would reserve 8 CPUs, but each node has only 2. The Pod stays **Pending** until a node has enough capacity.
          zh-CN: |-
            `0/3 nodes are available: 3 Insufficient cpu.` [[`oven`]] 的**资源请求**是 8 核 CPU，而每个节点只有 2 核，所以 Pod 无法调度，一直处于 **Pending** 状态。
        look: [nodes, requests]
        subject: [pod/pending]
        proof: { kind: output }
        marks: [Insufficient cpu]
        on: { type: output, stdout: '/Insufficient cpu/' }
        after: orders-run
  - id: oven-mended
    title: { en: Lower the CPU request, zh-CN: 调低资源请求 }
    intro:
      en: Half a CPU is enough.
      zh-CN: 0.5 核 CPU 就够了。
    do:
      - kubectl: set resources deployment/oven --requests=cpu=500m
    milestones:
      - id: oven-runs
        handsOn:
          ask:
            en: Lower the CPU request of `oven` so that it fits on a node. Half a CPU is enough.
            zh-CN: 调低 `oven` 的 CPU 请求，让节点放得下。0.5 核就够了。
          form: blank
          gap: 500m
          goal:
            - says:
                en: an `oven` Pod that fits on a node (half a CPU is `500m`)
                zh-CN: 有节点放得下 `oven` 的 Pod（0.5 核写作 `500m`）
              when:
                - event: { type: storage, op: put, resource: pods, object: '/^default\/oven-/', scheduled: 'True' }
        known: true
        short: { en: oven, zh-CN: 烤箱 }
        title: { en: The oven Pod is running, zh-CN: oven 也修好了 }
        text:
          en: |-
            Three faults are fixed. But look at the traffic: requests are still failing, even though [[`web`]] is running and ready.
          zh-CN: |-
            已经解决三个故障了。可是 [[`web`]] 明明在运行，也已就绪，访客的请求却还是失败。
        look: [nodes, requests]
        subject: [pod/new]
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
        review: { subject: [pod/web] }
        premise:
          en: A Pod is running and ready, but clients’ connections are refused.
          zh-CN: Pod 正在运行且已就绪，客户端的连接却被拒绝。
        ask:
          en: Where do you look first?
          zh-CN: 先看哪里？
        options:
          - id: between
            text: { en: At the Service, zh-CN: 看 Service }
            right: true
            because:
              en: The Service routes traffic to the Pod, so a wrong port or selector breaks the connection.
              zh-CN: 流量经 Service 转发给 Pod，端口或标签选择器写错都会导致连接失败。
          - id: log
            text: { en: In the Pod’s logs, zh-CN: 看 Pod 的日志 }
            right: false
            because:
              en: Refused connections never reach the app, so they don’t appear in its logs.
              zh-CN: 被拒绝的连接没有到达应用，所以不会出现在日志里。
          - id: node
            text: { en: At the node, zh-CN: 看节点 }
            right: false
            because:
              en: A Pod that stays ready suggests a healthy node. Check how traffic reaches the Pod first.
              zh-CN: Pod 一直就绪，说明节点多半正常，应该先查流量的转发路径。
  - id: visitors
    title: { en: Connections are refused, zh-CN: 连接被拒绝 }
    intro:
      en: Look at the Service.
      zh-CN: 看看 Service。
    button: { en: Investigate the failed requests, zh-CN: 排查请求失败的原因 }
    do:
      - wait: 3s
      - kubectl: describe service web
    milestones:
      - id: wrong-port
        handsOn:
          ask:
            en: Show the details of the Service `web`, including its target port.
            zh-CN: 查看 Service `web` 的详情，包括目标端口。
          form: goal
          goal:
            - says:
                en: the details of the Service `web`, including its target port
                zh-CN: Service `web` 的详情，其中包含目标端口
              when:
                - output: { stdout: '\b8080\b' }
        short: { en: wrong port, zh-CN: 端口不对 }
        title: { en: The Service targets the wrong port, zh-CN: Service 的目标端口写错了 }
        text:
          en: |-
            The **Service** forwards traffic to [[`TargetPort`]] 8080, but nginx listens on port 80, so every connection is refused.

            Another common mistake is a selector that matches no Pods, which leaves the Service without endpoints. `kubectl get endpointslices` reveals both mistakes: `PORTS` shows the target port, and `ENDPOINTS` lists the IP addresses of the selected Pods.
          zh-CN: |-
            **Service** 的目标端口（[[`TargetPort`]]）是 8080，而 nginx 监听的是 80 端口，所以连接全被拒绝。

            另一个常见的错误是标签选择器和 Pod 的标签不匹配，这时 Service 没有端点。这两种错误都能用 `kubectl get endpointslices` 发现：`PORTS` 列是目标端口，`ENDPOINTS` 列是所选 Pod 的 IP 地址。
        look: [nodes, ports]
        subject: [service/web]
        proof: { kind: output }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-answer, to: kubectl, answer: refused }
        marks: ['^Port:', '^TargetPort:']
        on: { type: output, stdout: '/TargetPort/' }
        after: oven-runs
  - id: web-mended
    title: { en: Fix the target port, zh-CN: 修正目标端口 }
    intro:
      en: Set the target port to 80.
      zh-CN: 把目标端口改成 80。
    do:
      - kubectl: patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
      - wait: 6s
    milestones:
      - id: open
        handsOn:
          ask:
            en: Edit the Service `web` so that it forwards traffic to the port that nginx listens on.
            zh-CN: 编辑 Service `web`，把流量转发到 nginx 监听的端口。
          form: goal
          line: kubectl edit service web
          edits: 'targetPort:'
          goal:
            - event: { type: storage, op: put, resource: services, object: default/web, spec: '/"targetPort":80\b/' }
        short: { en: up, zh-CN: 可用 }
        title: { en: The Service is reachable, zh-CN: Service 可以访问了 }
        text:
          en: |-
            With `targetPort: 80`, requests reach nginx. You found four faults by checking events, logs and the [[Service]], guided by each Pod’s status. The two remaining Pods, [[`bell`]] and [[`till`]], are yours to fix.

            `kubectl patch` makes the same change without an editor, and the lesson uses it when it runs this step for you. The JSON after `-p` has the same structure as the manifest, and `"port":80` identifies the entry to update.
          zh-CN: |-
            改成 `targetPort: 80` 后，请求就能到达 nginx 了。你从 Pod 的状态入手，通过事件、日志和 [[Service]] 找出了四个故障。还剩 [[`bell`]] 和 [[`till`]]，交给你了。

            `kubectl patch` 不用打开编辑器就能完成同样的修改，自动演示这一步时用的就是它。`-p` 后面的 JSON 与资源清单结构相同，其中 `"port":80` 指明要修改哪一项。
        look: [nodes, ports]
        subject: [service/web]
        hops:
          - { type: watch, kind: EndpointSlice, toKind: kube-proxy }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: packet, step: answered }
        after: wrong-port
recap:
  - lead: { en: Never started, zh-CN: 没启动过 }
    text:
      en: Run `kubectl describe`, and read the events at the end to see what’s blocking the Pod.
      zh-CN: 执行 `kubectl describe`，根据末尾的事件判断 Pod 卡在哪里。
  - lead: { en: Keeps crashing, zh-CN: 启动又退出 }
    text:
      en: Run `kubectl logs`, and look for the app’s error message.
      zh-CN: 执行 `kubectl logs`，查看应用的报错。
  - lead: { en: Ready but unreachable, zh-CN: 就绪但无法访问 }
    text:
      en: Run `kubectl describe service`, and compare the selector and target port with the Pod’s labels and port.
      zh-CN: 执行 `kubectl describe service`，核对标签选择器和目标端口是否与 Pod 匹配。
challenges:
  - id: till
    title:
      en: The till Pod won’t start. Find out why, and fix it
      zh-CN: till 启动不了，找出原因并修复
    hint:
      en: |-
        The container never started, so check the events to see what’s missing: `kubectl describe pod -l app=till`.

        The container reads its environment variables from the ConfigMap `prices`, which doesn’t exist. Run `kubectl create configmap prices --from-literal=bread=3`, then wait for the kubelet to retry.
      zh-CN: |-
        容器没启动过，所以先看事件，里面会指出缺少什么：`kubectl describe pod -l app=till`。

        容器要从 ConfigMap `prices` 读取环境变量，但该对象不存在。执行 `kubectl create configmap prices --from-literal=bread=3`，再等 kubelet 重试。
    solved:
      en: |-
        The kubelet can’t create a container while a required ConfigMap is missing, so the cause was in the events and there were no logs. Now that nothing required is missing, the container can start.
      zh-CN: |-
        缺少必需的 ConfigMap 时，kubelet 无法创建容器，所以没有日志，原因要到事件里找。现在必需的配置不再缺失，容器就能启动了。
    from: open
    compare:
      en: |-
        The Deployment `till` needs a running, ready Pod. If your fix needs a new object, `kubectl create --help` lists the kinds you can create, and any sample data will do.
      zh-CN: |-
        让 Deployment `till` 的 Pod 运行并就绪。如果需要新建对象，可以用 `kubectl create --help` 查看支持的类型，数据内容不限。
    goal:
      - pods: { prefix: till-, phase: Running, ready: true }
  - id: bell
    title:
      en: The bell Pod is running, but never becomes ready. Fix it
      zh-CN: bell 在运行却一直未就绪，请修复
    hint:
      en: |-
        Run `kubectl describe pod -l app=bell`, and compare the events with the `Readiness` line. What does the kubelet request, and what’s the response?

        nginx returns 404 for `/ready`. Change the readiness probe’s path to `/` with `kubectl edit deployment bell`.
      zh-CN: |-
        执行 `kubectl describe pod -l app=bell`，对照事件和 `Readiness` 一行。kubelet 请求了什么，得到了什么响应？

        nginx 对 `/ready` 返回 404。用 `kubectl edit deployment bell` 把就绪探针的路径改成 `/`。
    solved:
      en: |-
        nginx was healthy, but returned 404 for `/ready`, and an HTTP probe passes only with a status from 200 to 399. With no readiness probe failing, the kubelet reports the Pod as ready.
      zh-CN: |-
        nginx 本身正常，但之前对 `/ready` 返回 404，而 HTTP 探针只把 200 到 399 算作通过。现在没有失败的就绪探针，kubelet 就上报 Pod 已就绪。
    from: open
    compare:
      en: |-
        The Deployment `bell` runs nginx, and its Pod shows `0/1` in the `READY` column. Find the cause, and get it to `1/1`.
      zh-CN: |-
        Deployment `bell` 运行的是 nginx，Pod 的 `READY` 列一直是 `0/1`。请找出原因，让这一列变成 `1/1`。
    goal:
      - pods: { prefix: bell-, phase: Running, ready: true }
tests:
  # Client requests need no cause.
  withoutCause: [open]
  solutions:
    open:
      - kubectl: edit service web
      - edit: { from: 'targetPort: 8080', to: 'targetPort: 80' }
    till:
      - kubectl: create configmap prices --from-literal=bread=3
    bell:
      - kubectl: patch deployment bell -p '{"spec":{"template":{"spec":{"containers":[{"name":"bell","readinessProbe":{"httpGet":{"path":"/"}}}]}}}}'
  attempts:
    - handsOn: not-found
      if: it reads all events
      outcome: reached
      do:
        - kubectl: get events
    - handsOn: not-found
      if: it asks for the log
      outcome: open
      do:
        - kubectl: logs -l app=menu
    - handsOn: menu-runs
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy menu
        - edit: { from: 'image: nginx:1.299', to: 'image: nginx:1.29' }
    - handsOn: menu-runs
      if: it only deletes the Pod
      outcome: open
      do:
        - kubectl: delete pod -l app=menu
    - handsOn: no-password
      if: it names the Deployment
      outcome: reached
      do:
        - kubectl: logs deploy/orders
    - handsOn: no-password
      if: it reads the events
      outcome: open
      do:
        - kubectl: describe pod -l app=orders
    - handsOn: orders-run
      if: it chooses another password
      outcome: reached
      do:
        - kubectl: set env deploy orders MYSQL_ROOT_PASSWORD=rye
    - handsOn: orders-run
      if: it sets another variable
      outcome: open
      do:
        - kubectl: set env deploy orders PASSWORD=flour
    - handsOn: too-large
      if: it reads all events
      outcome: reached
      do:
        - kubectl: get events
    - handsOn: too-large
      if: it asks for the log
      outcome: open
      do:
        - kubectl: logs -l app=oven
    - handsOn: oven-runs
      if: it requests one CPU
      outcome: reached
      do:
        - kubectl: set resources deploy oven --requests=cpu=1
    - handsOn: oven-runs
      if: it omits the unit
      outcome: open
      do:
        - kubectl: set resources deploy oven --requests=cpu=500
    - handsOn: wrong-port
      if: it prints YAML
      outcome: reached
      do:
        - kubectl: get service web -o yaml
    - handsOn: wrong-port
      if: it only lists the Service
      outcome: open
      do:
        - kubectl: get service web
    - handsOn: open
      if: it uses a patch
      outcome: reached
      do:
        - kubectl: patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    - handsOn: open
      if: it changes the Service’s own port
      outcome: open
      do:
        - kubectl: edit service web
        - edit: { from: 'port: 80', to: 'port: 8080' }
