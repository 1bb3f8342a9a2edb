# Covers the three probe types. A brief database outage affects two instances of the shop: one has only a readiness probe,
# while the other also has a liveness probe with the same check.
formatVersion: 1
name: probes
title: { en: 'Liveness and readiness probes: is your app healthy?', zh-CN: 存活探针与就绪探针：应用正常吗？ }
about:
  en: >-
    This shop takes 35 seconds to start and depends on a database. By default, Kubernetes knows only whether the shop’s process is running.
    To learn more, it needs a health check, called a **probe**. There are three kinds, each with its own purpose.
  zh-CN: >-
    这家小店启动要 35 秒，而且依赖数据库。默认情况下，Kubernetes 只知道进程是否在运行。要判断应用是否正常，就需要健康检查，也就是**探针**（probe）。探针有三种，用途各不相同。
moment: restarted
seed: 2
topology: { controlPlanes: 1, etcd: 1, nodes: 3 }
settle: 20s
look: [probes, nodes]
reserve:
  calls: true
  rows:
    - { object: deployments/default/shop-a, service: true, probes: 1 }
    - { object: deployments/default/shop-b, probes: 3 }
    - { object: deployments/default/db, service: true }
prepare:
  - kubectl: create -f db.yaml
    files:
      db.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: db }
        spec:
          replicas: 1
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-3 }
              containers: [{ name: db, image: example.com/db:1.0 }]
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop-db }
        spec:
          selector: { app: db }
          ports: [{ port: 5984 }]
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: shop }
        data:
          default.conf: |
            server {
              location = /alive { return 200 "alive\n"; }
              location / { proxy_pass http://shop-db:5984; }
            }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          type: LoadBalancer
          selector: { app: shop }
          ports: [{ port: 80 }]
  - until:
      - pods: { prefix: db-, phase: Running, ready: true, count: 1 }
  - wait: 2s
chapters:
  - id: readiness
    title: { en: The readiness probe, zh-CN: 就绪探针 }
    intro:
      en: Deploy the shop with a readiness probe.
      zh-CN: 启动小店，给它配一个就绪探针。
    do:
      - kubectl: apply -f shop-a.yaml
        files:
          shop-a.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop-a }
            spec:
              replicas: 1
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop, copy: a } }
              template:
                metadata:
                  labels: { app: shop, copy: a }
                  annotations: { vitrine.sim/start-seconds: '35' }
                spec:
                  nodeSelector: { kubernetes.io/hostname: node-1 }
                  volumes: [{ name: conf, configMap: { name: shop } }]
                  containers:
                    - name: shop
                      image: nginx:1.29
                      volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }]
                      readinessProbe:
                        httpGet: { path: /health, port: 80 }
                        periodSeconds: 5
                        failureThreshold: 3
      - until:
          - pods: { prefix: shop-a-, ready: true }
      - wait: 1s
      - requests: { service: default/shop }
      - wait: 4s
    milestones:
      - id: asks
        handsOn:
          ask:
            en: Deploy the shop from `shop-a.yaml`.
            zh-CN: 用 `shop-a.yaml` 启动小店。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop-a }
        short: { en: not ready, zh-CN: 未就绪 }
        title: { en: The Pod is running but not ready, zh-CN: Pod 已运行，但未就绪 }
        text:
          en: |-
            The container is running, but the app is still starting, so the kubelet’s requests to `/health` fail. This check, which runs every 5 seconds here, is the **readiness probe**. Until it passes, the [[Service]] routes no traffic to the Pod.

            A probe can send an HTTP request (`httpGet`, which passes with a status from 200 to 399), connect to a port (`tcpSocket`), run a command (`exec`) or call a gRPC health check (`grpc`). A container without probes counts as ready as soon as it starts.
          zh-CN: |-
            容器已经运行，应用却还在启动。kubelet 每 5 秒请求一次 `/health`，都没有成功。这项检查就是[[**就绪探针**]]（readiness probe）。探针通过之前，[[Service]] 不会向这个 Pod 转发流量。

            探测方式有四种：发送 HTTP 请求（`httpGet`，状态码 200 到 399 算通过）、连接端口（`tcpSocket`）、执行命令（`exec`）和 gRPC 健康检查（`grpc`）。没有配置探针的容器，一启动就算就绪。
        look: [probes, nodes]
        subject: [pod/shop-a]
        hops:
          - { type: runtime, step: container-started }
          - { type: probe, step: failed }
          - { type: probe, step: failed }
          - { type: probe, step: failed }
        proof: { kind: object, key: pods/default/$pod(shop-a-), fields: [status.phase, 'status.conditions[Ready].status'] }
        on: { type: probe, probe: readiness, step: failed, failures: '3' }
      - id: passes
        short: { en: passes, zh-CN: 通过 }
        title: { en: The probe passes, zh-CN: 探针通过 }
        text:
          en: The probe passes.
          zh-CN: 探针通过了。
        on: { type: probe, probe: readiness, step: passed }
        after: asks
      - id: ready
        joins: true
        short: { en: ready, zh-CN: 就绪 }
        title: { en: 'The probe passes, and the Pod receives traffic', zh-CN: 探针通过，Pod 开始接收流量 }
        text:
          en: |-
            The app has started and can reach its database, so the probe passes. The kubelet reports the Pod as ready, which makes it one of the [[Service]]’s ready **endpoints**. Readiness probing continues for as long as the container runs.
          zh-CN: |-
            应用启动完成，也连上了数据库，所以探针通过。kubelet 上报 Pod 已就绪，Pod 就成为 [[Service]] 的可用[[**端点**]]（endpoint）。只要容器在运行，就绪探针就会持续探测。
        look: [probes, nodes]
        subject: [pod/shop-a]
        hops:
          - { type: probe, step: passed }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
          - { type: traffic-answer, to: kubectl, answer: answered }
        proof: { kind: object, key: pods/default/$pod(shop-a-), fields: [status.phase, 'status.conditions[Ready].status'] }
        on: { type: traffic-answer, to: kubectl, answer: answered }
        after: passes
  - id: liveness
    title: { en: The liveness probe, zh-CN: 存活探针 }
    intro:
      en: Deploy shop-b, which also has a liveness probe on the same path.
      zh-CN: 再部署 shop-b，它多了一个存活探针，探测路径与就绪探针相同。
    do:
      - kubectl: apply -f shop-b.yaml
        files:
          shop-b.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop-b }
            spec:
              replicas: 1
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop, copy: b } }
              template:
                metadata:
                  labels: { app: shop, copy: b }
                  annotations: { vitrine.sim/start-seconds: '35' }
                spec:
                  nodeSelector: { kubernetes.io/hostname: node-2 }
                  volumes: [{ name: conf, configMap: { name: shop } }]
                  containers:
                    - name: shop
                      image: nginx:1.29
                      volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }]
                      readinessProbe:
                        httpGet: { path: /health, port: 80 }
                        periodSeconds: 5
                        failureThreshold: 3
                      livenessProbe:
                        httpGet: { path: /health, port: 80 }
                        periodSeconds: 10
                        failureThreshold: 3
      - until:
          - event: { type: runtime, step: container-exited, container: shop }
    milestones:
      - id: alive
        handsOn:
          ask:
            en: Deploy `shop-b.yaml`, which adds a liveness probe on the same path.
            zh-CN: 部署 `shop-b.yaml`，它在同一路径上增加了存活探针。
          form: goal
          goal:
            - object: { key: deployments/default/shop-b }
        short: { en: liveness, zh-CN: 存活探针 }
        title: { en: A liveness probe detects an app that hangs, zh-CN: 存活探针检查应用是否卡死 }
        text:
          en: |-
            An app can hang without exiting, so [[shop-b]] also has a **liveness probe**. If the probe fails three times in a row, the kubelet restarts the container. But shop-b is still starting, and its probe has already failed once.

            By default, a probe runs every 10 seconds (`periodSeconds`) and times out after 1 second (`timeoutSeconds`). The kubelet acts after three consecutive failures (`failureThreshold`).
          zh-CN: |-
            应用可能卡死了却不退出，所以 [[shop-b]] 还配了[[**存活探针**]]（liveness probe）。如果探针连续失败 3 次，kubelet 就重启容器。可是 shop-b 还在启动，探针已经失败了 1 次。

            默认每 10 秒探测一次（`periodSeconds`），最多等 1 秒（`timeoutSeconds`），连续失败 3 次后 kubelet 才会重启容器（`failureThreshold`）。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: request, fromKind: kubectl, method: POST }
          - { type: runtime, step: container-started }
          - { type: probe, probe: liveness, step: failed }
        proof: { kind: file, name: shop-b.yaml, fields: ['livenessProbe:'] }
        on: { type: probe, probe: liveness, step: failed, failures: '1' }
        after: ready
      - id: too-slow
        short: { en: too slow, zh-CN: 启动太慢 }
        title: { en: The container is killed during startup, zh-CN: 应用还没启动完，容器就被终止 }
        text:
          en: |-
            The probe fails three times within 30 seconds, but the app needs 35 to start. The kubelet therefore kills a healthy container every time it starts. A liveness probe can’t tell a slow start from a hang.

            The Pod stays on its node, and only the container is replaced. When restarts keep happening, the kubelet waits longer between them, and kubectl shows `CrashLoopBackOff`.
          zh-CN: |-
            应用启动要 35 秒，探针却在 30 秒内就失败了 3 次。于是 kubelet 终止了一个正常的容器，容器重启后还会再次被终止。存活探针分不清应用是启动慢，还是卡死了。

            Pod 还在原来的节点上，换掉的只是容器。反复重启时，kubelet 会逐渐延长等待时间，kubectl 显示 `CrashLoopBackOff`。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: probe, probe: liveness, step: failed, failures: '2' }
          - { type: probe, probe: liveness, step: failed, failures: '3' }
          - { type: cri, call: StopContainer }
        on: { type: runtime, step: container-exited, container: shop }
        after: alive
  - id: startup
    title: { en: The startup probe, zh-CN: 启动探针 }
    intro:
      en: Give shop-b a startup probe.
      zh-CN: 给 shop-b 加一个启动探针。
    button: { en: Add a startup probe, zh-CN: 加上启动探针 }
    do:
      - kubectl: patch deployment shop-b --patch-file=startup.yaml
        files:
          startup.yaml: |
            spec:
              template:
                spec:
                  containers:
                    - name: shop
                      startupProbe:
                        httpGet: { path: /alive, port: 80 }
                        periodSeconds: 5
                        failureThreshold: 12
      - until:
          - pods: { prefix: shop-b-, ready: true }
      - wait: 4s
    milestones:
      - id: held
        handsOn:
          ask:
            en: '`startup.yaml` adds a startup probe that runs every 5 seconds. Fill in the number of failures that gives the app 60 seconds. Save, then patch `shop-b`.'
            zh-CN: '`startup.yaml` 添加每 5 秒执行一次的启动探针。填写失败次数，给应用留出 60 秒，保存后用 patch 更新 `shop-b`。'
          form: copy
          line: [nano startup.yaml, kubectl patch deployment shop-b --patch-file=startup.yaml]
          edits: 'failureThreshold:'
          clearsValue: true
          goal:
            - object:
                key: deployments/default/shop-b
                fields:
                  spec.template.spec.containers[shop].startupProbe.failureThreshold: ['12', '13']
        short: { en: starting, zh-CN: 启动中 }
        title: { en: A startup probe gives the app time to start, zh-CN: 启动探针为应用留出启动时间 }
        text:
          en: |-
            The **startup probe** runs first, and the other two probes are disabled until it passes. Here the kubelet restarts the container only after 12 failures, 5 seconds apart, which gives the app about a minute to start.

            `initialDelaySeconds` also postpones a probe, but the delay is fixed, even if the app starts quickly.
          zh-CN: |-
            [[**启动探针**]]（startup probe）最先执行，在它通过之前，另外两种探针都不会执行。这里每 5 秒探测一次，失败 12 次才重启容器，所以应用有约 1 分钟的启动时间。

            `initialDelaySeconds` 也能推迟探测，但延迟是固定的，不会因为应用启动得快而缩短。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: probe, probe: startup, failures: '1' }
          - { type: probe, probe: startup, failures: '5' }
        proof: { kind: file, name: startup.yaml, fields: ['startupProbe:'] }
        on: { type: probe, probe: startup, step: failed, failures: '5' }
        after: too-slow
      - id: started
        short: { en: started, zh-CN: 启动完成 }
        title: { en: The readiness and liveness probes take over, zh-CN: 就绪探针和存活探针开始工作 }
        text:
          en: |-
            The startup probe has passed and won’t run again for this container. Both Pods now serve traffic and have a readiness probe, but only [[shop-b]] has a liveness probe. The readiness and liveness probes request `/health`, which depends on the database.
          zh-CN: |-
            启动探针通过后就不再执行，除非容器重启。现在两个 Pod 都在处理请求，都有就绪探针，[[shop-b]] 还多一个存活探针。这两种探针访问的都是 `/health`，而这个接口依赖数据库。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: probe, probe: startup, step: passed }
          - { type: probe, probe: liveness, step: passed }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        on: { type: storage, op: put, resource: deployments, object: default/shop-b, readyReplicas: '1' }
        after: held
  - id: hiccup
    title: { en: A database outage, zh-CN: 数据库短暂中断 }
    intro:
      en: The database goes down for half a minute.
      zh-CN: 数据库要停半分钟。
    button: { en: Stop the database briefly, zh-CN: 让数据库停一会儿 }
    do:
      - kubectl: scale deployment db --replicas=0
      - until:
          - event: { type: runtime, step: container-exited, container: shop }
      - wait: 2s
      - kubectl: scale deployment db --replicas=1
      - until:
          - pods: { prefix: shop-, ready: true, count: 2 }
      - wait: 4s
    milestones:
      - id: counts
        handsOn:
          ask:
            en: Stop the database by scaling the Deployment `db` to 0 replicas.
            zh-CN: 把 Deployment `db` 缩容到 0 个副本，停掉数据库。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/db, desired: '0' }
        short: { en: 1 of 3, zh-CN: 1 / 3 }
        title: { en: One failure is below the threshold, zh-CN: 失败一次，还没达到阈值 }
        text:
          en: |-
            Without the database, both client requests and probes fail. The kubelet doesn’t act yet, because a single failure could be temporary. It waits for three consecutive failures, and one success resets the count.
          zh-CN: |-
            数据库一停，客户端请求和探测都会失败。一次失败可能只是偶然，所以 kubelet 先计数，连续失败 3 次才判定为异常，其间只要成功一次就重新计数。
        look: [probes, nodes]
        subject: [pod/shop-a, pod/shop-b]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: probe, probe: readiness, step: failed, pod: '/shop-a-/' }
        on: { type: probe, probe: readiness, step: failed, pod: '/shop-a-/' }
        after: started
      - id: unready
        short: { en: not ready, zh-CN: 未就绪 }
        title: { en: shop-a isn’t ready, zh-CN: shop-a 未就绪 }
        text:
          en: The kubelet reports shop-a as not ready.
          zh-CN: kubelet 上报 shop-a 未就绪。
        on: { type: storage, op: put, resource: deployments, object: default/shop-a, readyReplicas: '0' }
        after: counts
      - id: no-traffic
        joins: true
        short: { en: no traffic, zh-CN: 摘除流量 }
        title: { en: A failed readiness probe stops traffic, zh-CN: 就绪探针失败：摘除流量，不重启 }
        text:
          en: |-
            Both Pods are now marked as not ready, so the [[Service]] stops routing traffic to them. The containers keep running, and the kubelet keeps probing.

            A readiness probe is most useful when just one of several Pods is unhealthy, because the others take over its traffic. Here both Pods share a database, so the Service has no ready endpoints.

            Readiness also matters when a Deployment gradually replaces its Pods with a new version. Another lesson covers these rolling updates.
          zh-CN: |-
            两个 Pod 都被标记为未就绪，[[Service]] 不再向它们转发流量。不过容器照常运行，kubelet 也继续探测。

            就绪探针最适合应对个别 Pod 的异常，因为流量会转给其余的 Pod。这里两个 Pod 共用一个数据库，所以同时变为未就绪，Service 也就没有可用的端点了。

            Deployment 逐步把 Pod 换成新版本时，也要依据就绪状态。这叫滚动更新，另有一课讲解。
        look: [probes, nodes]
        subject: [pod/unready]
        hops:
          - { type: probe, probe: readiness, failures: '2' }
          - { type: probe, probe: readiness, failures: '3' }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        on: { type: traffic-answer, to: kubectl, answer: refused }
        after: unready
      - id: restarted
        short: { en: restart, zh-CN: 重启 }
        title: { en: A failed liveness probe triggers a restart, zh-CN: 存活探针失败：重启容器 }
        text:
          en: |-
            [[shop-b]]’s liveness probe has also failed three times, so the kubelet restarts the container, even though that can’t fix the database. If shop-b had a hundred replicas, all of them would restart. [[shop-a]] keeps running.
          zh-CN: |-
            [[shop-b]] 的存活探针也失败了 3 次，kubelet 于是终止容器，准备重启。但重启小店修不好数据库。假如 shop-b 有 100 个副本，这些副本都会白白重启。[[shop-a]] 则继续运行。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: probe, probe: liveness, failures: '3' }
          - { type: cri, call: StopContainer }
        on: { type: runtime, step: container-exited, container: shop }
        after: no-traffic
      - id: a-back
        short: { en: shop-a ready, zh-CN: shop-a 恢复 }
        title: { en: shop-a recovers as soon as the database does, zh-CN: 数据库一恢复，shop-a 就重新就绪 }
        text:
          en: |-
            [[shop-a]] passes its next readiness probe and is serving again within seconds. It handles all the traffic while [[shop-b]] repeats its slow startup. If both Pods had that liveness probe, the shop would still be down.
          zh-CN: |-
            [[shop-a]] 通过了下一次探测，几秒内就恢复服务。[[shop-b]] 却得从头启动，流量全由 shop-a 承担。如果两个 Pod 都配了这种存活探针，小店现在还无法访问。
        look: [probes, nodes]
        subject: [pod/shop-a]
        hops:
          - { type: request, fromKind: kubectl, method: PATCH }
          - { type: runtime, step: container-started, container: db }
          - { type: probe, probe: readiness, step: passed }
          - { type: traffic-answer, to: kubectl, answer: answered }
        on: { type: probe, probe: startup, step: failed, failures: '4' }
        after: restarted
      - id: b-back
        known: true
        short: { en: shop-b ready, zh-CN: shop-b 恢复 }
        title: { en: Use liveness probes for faults a restart can fix, zh-CN: 存活探针只查重启能解决的问题 }
        text:
          en: |-
            [[shop-b]] is finally ready. A liveness probe should check the process itself, as `/alive` does, rather than a dependency. To summarize: startup probes delay the other probes, readiness probes control traffic, and liveness probes trigger restarts.

            An app that exits when it fails may not need a liveness probe, because by default the kubelet restarts it anyway.
          zh-CN: |-
            [[shop-b]] 总算恢复了。存活探针应当只检查进程本身，比如访问 `/alive`，不要检查外部依赖。总之，启动探针推迟其他探针，就绪探针决定是否转发流量，存活探针决定是否重启。

            出错后会自行退出的应用可以不配存活探针，因为 kubelet 默认就会重启容器。
        look: [probes, nodes]
        subject: [pod/shop-b]
        hops:
          - { type: probe, probe: startup, step: passed }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
        on: { type: storage, op: put, resource: deployments, object: default/shop-b, readyReplicas: '1' }
        after: a-back
    questions:
      - id: is-it-restarted
        after: counts
        review: { subject: [pod/shop-a] }
        premise:
          en: shop-a has only a readiness probe.
          zh-CN: shop-a 只配了就绪探针。
        ask:
          en: If that probe keeps failing, is the container restarted?
          zh-CN: 如果探测一直失败，容器会重启吗？
        options:
          - id: restarted
            text: { en: 'Yes, after three failures', zh-CN: 会，失败 3 次就重启 }
            right: false
            because:
              en: Of the three probes, only liveness and startup probes trigger restarts.
              zh-CN: 三种探针中，只有存活探针和启动探针会触发重启。
          - id: replaced
            text: { en: 'No, the Pod is replaced', zh-CN: 不会，会换一个新 Pod }
            right: false
            because:
              en: A Pod that isn’t ready still counts as one of the Deployment’s replicas.
              zh-CN: Pod 即使未就绪，也仍然算 Deployment 的一个副本。
          - id: no-visitors
            text: { en: 'No, it just gets no traffic', zh-CN: 不会，只是摘除流量 }
            right: true
            because:
              en: A failed readiness probe stops Service traffic, but doesn’t restart the container.
              zh-CN: 就绪探针失败只会摘除流量，不会重启容器。
    expect:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 2 }
      - never: { type: runtime, step: container-exited, pod: '/shop-a-/' }
recap:
  - lead: { en: Readiness, zh-CN: 就绪 }
    text:
      en: When the readiness probe keeps failing, the Pod gets no traffic from Services. The container isn’t restarted.
      zh-CN: 就绪探针连续失败，Service 就不再向 Pod 转发流量，但容器不会重启。
  - lead: { en: Liveness, zh-CN: 存活 }
    text:
      en: When the liveness probe keeps failing, the kubelet restarts the container, so don’t use this probe to check dependencies.
      zh-CN: 存活探针连续失败，kubelet 就重启容器，所以不要用存活探针检查外部依赖。
  - lead: { en: Startup, zh-CN: 启动 }
    text:
      en: The startup probe delays the other two probes until the app has started.
      zh-CN: 启动探针通过之前，另外两种探针不会执行，启动慢的应用就不会被误杀。
experiment:
  question: { en: How strict should a liveness probe be?, zh-CN: 存活探针该设得多严格？ }
  description:
    en: The shop takes 35 seconds to start. Later, it has an 8-second glitch. Finally, it fails in a way that only a restart can fix.
    zh-CN: 小店启动要 35 秒。运行期间会短暂出错，8 秒后自行恢复；最后又出现只有重启才能解决的故障。
  lesson:
    en: Relaxing a liveness probe to allow for a slow start also delays failure detection. With a startup probe, the liveness probe can be strict.
    zh-CN: 如果因为应用启动慢而放宽存活探针，故障也要更久才能发现。有了启动探针，存活探针就可以设得更严格。
  reached: { en: The probe tolerated the glitch and triggered a restart soon after the real failure., zh-CN: 短暂出错没有触发重启，持续故障时容器很快就重启了。 }
  parameters:
    - { file: web.yaml, field: 'spec.template.spec.containers[web].livenessProbe.periodSeconds', values: [1, 5, 10, 20], start: 10, help: { en: Seconds between probes, zh-CN: '每隔几秒探测一次' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].livenessProbe.failureThreshold', values: [1, 3, 5], start: 3, help: { en: 'Failures in a row before a restart', zh-CN: '连续失败几次就重启' } }
    - { file: web.yaml, field: 'spec.template.spec.containers[web].startupProbe', values: [off, on], help: { en: Delays the other probes until the app starts, zh-CN: '启动完成之前，其他探针先不探测' } }
  yaml: |
    readinessProbe:
      { tcpSocket: { port: 80 }, periodSeconds: 1 }
    livenessProbe:
      httpGet: { path: /, port: 80 }
      periodSeconds:
      failureThreshold:
    startupProbe:
      httpGet: { path: /, port: 80 }
      periodSeconds: 2
      failureThreshold: 30
  seed: 2
  topology: { etcd: 1, nodes: 1 }
  prepare:
    - kubectl: create service loadbalancer web --tcp=80:80
    - wait: 2s
  do:
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata:
                labels: { app: web }
                annotations: { vitrine.sim/start-seconds: '35' }
              spec:
                containers:
                  - name: web
                    image: nginx:1.29
                    readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
                    livenessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 10, failureThreshold: 3 }
                    startupProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 2, failureThreshold: 30 }
    - wait: 45s
    - requests: { service: default/web, perSecond: 1 }
    - wait: 30s
    - mark: { en: glitch, zh-CN: 出错 8 秒 }
    - { kubectl: exec deploy/web -- mv /usr/share/nginx/html/index.html /tmp/, background: true }
    - wait: 8s
    - { kubectl: exec deploy/web -- mv /tmp/index.html /usr/share/nginx/html/, background: true }
    - wait: 47s
    - mark: { en: failure, zh-CN: 持续故障 }
    - { kubectl: exec deploy/web -- rm /usr/share/nginx/html/index.html, background: true }
    - wait: 110s
  lanes:
    - { pods: web-, by: container }
    - name: { en: Failed probes, zh-CN: 探测失败 }
      dots: [{ on: { type: probe, probe: liveness, step: failed }, bad: true }]
  rows: 8
  measures:
    lost: { count: lost, atMost: 65, unit: { en: failed requests, zh-CN: 个请求失败 } }
    restarts:
      count: { type: runtime, step: [container-killed, container-exited], container: web }
      atMost: 1
      unit: { en: kills, zh-CN: 次被杀 }
      singular: { en: kill, zh-CN: 次被杀 }
      missed: { en: 'The shop needed one restart, but the kubelet killed it {restarts} times.', zh-CN: '小店只需要重启 1 次，kubelet 却终止了容器 {restarts} 次。' }
  tour:
    - set: { periodSeconds: 10, failureThreshold: 3, startupProbe: off }
      say: { en: 'With the defaults, the shop is healthy but never gets to finish starting.', zh-CN: 这是默认值。应用没有故障，却总是来不及完成启动。 }
    - set: { periodSeconds: 10, failureThreshold: 5, startupProbe: off }
      say: { en: 'A higher threshold lets the shop start, but also delays the restart after a real failure.', zh-CN: 提高阈值后，应用能启动了，但真正的故障也要更久才能发现。 }
    - set: { periodSeconds: 1, failureThreshold: 3, startupProbe: on }
      say: { en: 'The startup probe lets the shop start, but now a brief glitch triggers a restart.', zh-CN: 启动探针留出了启动时间，但现在短暂出错也会触发重启。 }
    - set: { periodSeconds: 5, failureThreshold: 3, startupProbe: on }
challenges:
  - id: slow-starter
    title:
      en: Get shop-b ready without removing its liveness probe
      zh-CN: 保留存活探针，让 shop-b 成功启动
    hint:
      en: |-
        Run `kubectl describe pod -l copy=b`, and read the `Liveness` line and the events. How long does the probe give the app to start?

        Add a `startupProbe` with `kubectl edit deployment shop-b`. Its period multiplied by its `failureThreshold` must exceed the startup time. For example, next to `livenessProbe`, add `startupProbe: { tcpSocket: { port: 80 }, periodSeconds: 5, failureThreshold: 12 }`.
      zh-CN: |-
        执行 `kubectl describe pod -l copy=b`，查看 `Liveness` 一行和事件。探针给应用留了多少启动时间？

        用 `kubectl edit deployment shop-b` 加一个 `startupProbe`。探测间隔与 `failureThreshold` 的乘积要大于启动时间。例如，在 `livenessProbe` 的同一层级加上 `startupProbe: { tcpSocket: { port: 80 }, periodSeconds: 5, failureThreshold: 12 }`。
    solved:
      en: |-
        The liveness probe no longer reaches its failure threshold during startup. A startup probe is usually the best way to ensure that, because it doesn’t delay the detection of a later hang.
      zh-CN: |-
        存活探针在启动期间不再达到失败阈值，容器也就不会被杀。这类问题通常首选启动探针，因为应用之后卡死时，存活探针仍能及时发现。
    from: too-slow
    compare:
      en: |-
        The app in the Deployment `shop-b` needs 35 seconds to start, and keeps being restarted. Its Pod must become ready and pass a liveness probe.
      zh-CN: |-
        Deployment `shop-b` 的应用启动要 35 秒，现在却反复重启。请让 Pod 就绪，并通过存活探针。
    goal:
      - says: { en: shop-b is ready, zh-CN: shop-b 已就绪 }
        when:
          - pods: { prefix: shop-b-, phase: Running, ready: true }
      - says: { en: Its liveness probe passes, zh-CN: shop-b 的存活探针通过了 }
        when:
          - event: { type: probe, probe: liveness, step: passed, pod: '/shop-b-/' }
  - id: ride-it-out
    title:
      en: Get shop-b through a database outage without a restart
      zh-CN: 再次停掉数据库，但不让 shop-b 重启
    hint:
      en: |-
        `kubectl describe pod -l copy=b` shows the path that each probe requests. Which path works without the database? Check the app’s configuration with `kubectl describe configmap shop`.

        Use `kubectl edit deployment shop-b` to change the liveness probe’s path to `/alive`. When shop-b is ready again, run `kubectl scale deployment db --replicas=0`.
      zh-CN: |-
        `kubectl describe pod -l copy=b` 会显示各探针请求的路径。哪个路径不依赖数据库？用 `kubectl describe configmap shop` 查看应用的配置。

        用 `kubectl edit deployment shop-b` 把存活探针的路径改成 `/alive`。等 shop-b 重新就绪，再执行 `kubectl scale deployment db --replicas=0`。
    solved:
      en: |-
        The liveness probe passes without the database, so the kubelet leaves the container running. The failing readiness probe only stops traffic, which lets shop-b recover without another slow start.
      zh-CN: |-
        存活探针不依赖数据库，所以 kubelet 不会重启容器。就绪探针失败只会摘除流量，数据库恢复后，shop-b 不必从头启动。
    from: started
    compare:
      en: |-
        Prepare the Deployment `shop-b`, then scale `db` to 0 replicas. During the outage, shop-b must fail its existing readiness probe, but keep a liveness probe that never fails.
      zh-CN: |-
        先调整 Deployment `shop-b`，再把 `db` 缩容到 0。数据库停止期间，shop-b 原有的就绪探针应当失败，存活探针须保留且始终通过。
    goal:
      - says: { en: 'The database is down, and shop-b gets no traffic', zh-CN: 数据库已停止，shop-b 不再接收流量 }
        when:
          - pods: { prefix: db-, count: 0 }
          - event: { type: probe, probe: readiness, result: failure, answer: '502', pod: '/shop-b-/' }
      - says: { en: Its liveness probe still passes, zh-CN: shop-b 的存活探针仍然通过 }
        follows: true
        when:
          - event: { type: probe, probe: liveness, step: passed, pod: '/shop-b-/' }
    broken: { en: The liveness probe triggered a restart of shop-b, zh-CN: 存活探针触发了 shop-b 重启 }
    keep:
      - never: { type: probe, probe: liveness, result: failure }
tests:
  tries:
    - that: the defaults never let a healthy shop start
      set: { periodSeconds: 10, failureThreshold: 3, startupProbe: off }
      measures: { lost: [190, 200], restarts: [4, 6] }
      says: killed during startup
    - that: a startup probe lets the liveness probe be strict
      set: { periodSeconds: 5, failureThreshold: 3, startupProbe: on }
      goal: true
  # Client requests need no cause.
  withoutCause: [no-traffic]
  solutions:
    held:
      - kubectl: nano startup.yaml
      - edit: { from: 'failureThreshold: ', to: 'failureThreshold: 12' }
      - kubectl: patch deployment shop-b --patch-file=startup.yaml
    slow-starter:
      - kubectl: patch deployment shop-b -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","startupProbe":{"tcpSocket":{"port":80},"failureThreshold":6}}]}}}}'
    ride-it-out:
      - kubectl: patch deployment shop-b -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"httpGet":{"path":"/alive"}}}]}}}}'
      - wait: 45s
      - kubectl: scale deployment db --replicas=0
  attempts:
    - handsOn: asks
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop-a.yaml
    - handsOn: asks
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f shop-a.yaml --dry-run=server
    - handsOn: counts
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/db --replicas 0
    - handsOn: counts
      if: it only deletes the Pod
      outcome: open
      do:
        - kubectl: delete pod $pod(db-)
    - handsOn: alive
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop-b.yaml
    - handsOn: alive
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat shop-b.yaml
    - handsOn: held
      if: it counts the first probe at 0 seconds
      outcome: reached
      do:
        - kubectl: sed -i 's/failureThreshold:/& 13/' startup.yaml
        - kubectl: patch deploy/shop-b --patch-file startup.yaml
    - handsOn: held
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano startup.yaml
        - edit: { from: 'failureThreshold: ', to: 'failureThreshold: 3' }
        - kubectl: patch deployment shop-b --patch-file=startup.yaml
