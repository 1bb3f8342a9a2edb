# Follows a Pod's deletion through the rows of the command's walkthrough: one write, then three parallel paths. Later
# chapters add a preStop hook, a process that ignores SIGTERM, a finalizer and `--force`.
# The shop has its own image, because nginx and httpd set a stop signal other than SIGTERM.
formatVersion: 1
name: pod-deletion
title: { en: What happens when you delete a Pod?, zh-CN: 删除一个 Pod，会发生什么？ }
about:
  en: >-
    Rollouts, scale-downs and node drains all delete Pods, and each deletion can drop requests. The shop has three replicas behind a Service. Delete one, and follow it from your command to its last signal.
  zh-CN: >-
    滚动更新、缩容和排空节点都会删除 Pod，而每次删除都可能丢请求。小店有 3 个副本，通过 Service 接收流量。删除其中一个，看看从执行命令到容器退出的完整流程。
moment: replaced
seed: 11
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: architecture
look: [kubectl, nodes]
prepare:
  - kubectl: apply -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 3
          selector:
            matchLabels: { app: shop }
          template:
            metadata:
              labels: { app: shop }
              annotations: { vitrine.sim/stop-seconds: '2' }
            spec:
              containers:
                - name: shop
                  image: ghcr.io/acme/shop:1.0
                  readinessProbe:
                    httpGet: { path: /, port: 80 }
                    initialDelaySeconds: 4
                    periodSeconds: 1
  - kubectl: expose deployment shop --type=NodePort --port=80
  - until:
      - pods: { prefix: shop-, ready: true, count: 3 }
  - kubectl: apply -f others.yaml
    files:
      others.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: worker
        spec:
          nodeName: node-2
          containers:
            - name: worker
              image: busybox:1.37
              command: [sleep, infinity]
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: report
          finalizers: [example.com/archive]
        spec:
          nodeName: node-3
          containers:
            - name: report
              image: ghcr.io/acme/report:1.0
  - until:
      - pods: { ready: true, count: 5 }
  - wait: 2s
  - requests: { service: default/shop }
  - wait: 8s
chapters:
  - id: delete
    title: { en: 'One write, three paths', zh-CN: 一次写入，三条路径 }
    intro:
      en: Delete one of the shop’s Pods.
      zh-CN: 删除小店的一个 Pod。
    do:
      - kubectl: delete pod $pod(shop-)
      - until: [{ pods: { prefix: shop-, ready: true, deleting: false, count: 3 } }]
      - wait: 3s
    milestones:
      - id: marked
        handsOn:
          ask:
            en: Delete one of the shop’s Pods.
            zh-CN: 删除小店的一个 Pod。
          form: blank
          gap: delete
          goal:
            - event: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', deleting: 'true' }
        short: { en: marked, zh-CN: 标记删除 }
        title: { en: The Pod is only marked for deletion, zh-CN: Pod 只是被标记为删除 }
        text:
          en: |-
            [[kube-apiserver]] doesn’t remove the Pod yet, but sets its **deletionTimestamp** to the end of a 30-second **grace period**. The container is still running. Three components will react to this one write.

            kubectl now shows the Pod as `Terminating`. That isn’t a phase: `status.phase` is still `Running`. The mark can’t be undone.

            The grace period comes from the Pod’s `terminationGracePeriodSeconds`, which defaults to 30. `kubectl delete --grace-period` overrides it. A Pod that was never scheduled, or has already finished, gets no grace period.
          zh-CN: |-
            [[kube-apiserver]] 没有立即移除 Pod，只是把 **deletionTimestamp** 设为 30 秒**宽限期**结束的时刻。容器仍在运行。接下来，三个组件会响应这一次写入。

            此时 kubectl 把 Pod 显示为 `Terminating`。这不是 Pod 的阶段，`status.phase` 仍是 `Running`。删除标记无法撤销。

            宽限期取自 Pod 的 `terminationGracePeriodSeconds`，默认 30 秒，也可以用 `kubectl delete --grace-period` 指定。尚未调度或已经结束的 Pod 没有宽限期。
        rows: [marked]
        look: [kubectl, kube-apiserver-1, etcd]
        on: { type: storage, op: put, resource: pods, deleting: 'true' }
      - id: signal
        short: { en: SIGTERM, zh-CN: SIGTERM }
        title: { en: 'Path 1: the kubelet stops the container', zh-CN: 路径 1：kubelet 停止容器 }
        text:
          en: |-
            The [[kubelet]] has [[containerd]] send **SIGTERM** at once, while the [[Service]] still routes to the Pod. The signal asks the app to finish its work and exit. The kubelet doesn’t watch endpoints, so it can’t wait for them.

            This Pod has no preStop hook, which would run first. The signal goes to the container’s main process. SIGTERM is the default, but an image can choose another signal with `STOPSIGNAL`. The official nginx image uses SIGQUIT, and httpd uses SIGWINCH.

            If a Pod has several containers, they are stopped in no guaranteed order. Sidecar containers, which are init containers with `restartPolicy: Always`, are stopped after the others.
          zh-CN: |-
            [[kubelet]] 立即让 [[containerd]] 发送 **SIGTERM**，而此时 [[Service]] 仍在向这个 Pod 转发请求。这个信号通知应用收尾并退出。kubelet 不监听端点，所以不会等待流量摘除。

            这个 Pod 没有 preStop 钩子，否则会先执行钩子。信号发给容器的主进程，默认是 SIGTERM，镜像也可以用 `STOPSIGNAL` 另行指定，比如 nginx 官方镜像用 SIGQUIT，httpd 用 SIGWINCH。

            Pod 有多个容器时，停止顺序没有保证。Sidecar 容器（设置了 `restartPolicy: Always` 的 Init 容器）则在其他容器之后停止。
        rows: [stop-signal]
        look: [kube-apiserver-1, nodes]
        hops:
          - { type: watch, toKind: kubelet, resource: pods }
          - { type: cri, call: StopContainer }
        on: { type: cri, call: StopContainer }
        from: marked
      - id: replaced
        short: { en: replace, zh-CN: 补建 }
        title: { en: 'Path 2: the ReplicaSet replaces the Pod', zh-CN: 路径 2：ReplicaSet 补建 Pod }
        text:
          en: |-
            Meanwhile, the ReplicaSet controller stops counting the terminating Pod, and creates a replacement right away. It doesn’t wait for the old container to exit, so the two can run at the same time.

            A StatefulSet is different. Its replacement has the same name, so it can’t be created until the old Pod object is gone. A Pod without a controller isn’t replaced at all.
          zh-CN: |-
            与此同时，ReplicaSet 控制器不再把这个 Pod 计入副本数，立即创建一个新 Pod。控制器不等旧容器退出，所以新旧容器可能同时运行。

            StatefulSet 则不同：新 Pod 与旧 Pod 同名，必须等旧对象移除后才能创建。没有控制器管理的 Pod 不会补建。
        rows: [created]
        look: [kube-controller-manager-1, kube-apiserver-1]
        on: { type: storage, op: put, resource: pods, fresh: 'true' }
        from: marked
      - id: rules
        short: { en: endpoint, zh-CN: 摘除流量 }
        title: { en: 'Path 3: the traffic stops', zh-CN: 路径 3：摘除流量 }
        text:
          en: |-
            In parallel with SIGTERM, the EndpointSlice controller marks the Pod’s endpoint as not ready, and then each node’s kube-proxy updates its rules. Only now do new connections avoid the Pod.

            The endpoint isn’t removed yet. It stays in the **EndpointSlice** with `ready: false` and `terminating: true`, and `serving` stays true as long as the Pod is ready. If a Service has no ready endpoint, kube-proxy falls back to those that are terminating but still serving.

            New rules don’t move established TCP connections. The app has to finish their requests and close them.
          zh-CN: |-
            在 [[kubelet]] 停止容器的同时，EndpointSlice 控制器把这个 Pod 的端点标记为未就绪，各节点的 kube-proxy 随后更新规则。直到这时，新连接才不再发往这个 Pod。

            端点并没有立即删除，而是留在 **EndpointSlice** 中，状态为 `ready: false`、`terminating: true`。只要 Pod 仍然就绪，`serving` 就保持为 true。如果 Service 没有就绪的端点，kube-proxy 会改用这些正在终止、但仍能提供服务的端点。

            新规则不影响已经建立的 TCP 连接，应用需要自己处理完请求，再关闭连接。
        rows: [endpoint-unready, rules]
        look: [kube-controller-manager-1, nodes]
        on:
          - { type: network, process: node-1/kube-proxy }
          - { type: network, process: node-2/kube-proxy }
          - { type: network, process: node-3/kube-proxy }
        from: marked
      - id: removed
        short: { en: removed, zh-CN: 移除对象 }
        title: { en: The kubelet finishes the deletion, zh-CN: kubelet 完成删除 }
        text:
          en: |-
            Once the container has exited, the [[kubelet]] sends a second DELETE request, which removes the Pod object from etcd. The grace period is a limit, not a delay: this Pod needed about three of its 30 seconds.

            Before that request, the kubelet stops the Pod’s sandbox, unmounts its volumes and reports the final phase, `Succeeded` or `Failed`. The request has a grace period of zero.

            This is why a Pod on an unreachable node stays `Terminating`: its kubelet can’t confirm that it has stopped. The Pod is removed once you delete the Node, or taint it as `out-of-service`.
          zh-CN: |-
            容器退出后，[[kubelet]] 再发送一次 DELETE 请求，Pod 对象这才从 etcd 中移除。宽限期只是上限，不必等满：这个 Pod 只用了 3 秒左右。

            发送请求之前，kubelet 会停止 Pod 沙箱、卸载存储卷，并上报最终阶段 `Succeeded` 或 `Failed`。这次请求的宽限期为 0。

            不可达节点上的 Pod 之所以一直处于 `Terminating`，就是因为 kubelet 无法确认 Pod 已经停止。删除 Node，或给它加上 `out-of-service` 污点后，这个 Pod 才会被清理。
        rows: [removed]
        look: [kube-apiserver-1, nodes]
        hops:
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
        on: { type: storage, op: delete, resource: pods, object: $marked.object }
        after: marked
      - id: one-clock
        short: { en: the race, zh-CN: 竞态 }
        title: { en: The three paths race each other, zh-CN: 三条路径互不等待 }
        text:
          en: |-
            Nothing coordinates the three paths, so SIGTERM can arrive before the traffic stops. If the app closes its port on SIGTERM, connections in that gap are refused.

            Here the gap lasts milliseconds. During a rollout it can last a second, because kube-proxy by default syncs at most once a second. Large clusters and external load balancers can take much longer.
          zh-CN: |-
            三条路径并行执行、互不等待，所以 SIGTERM 可能早于流量摘除。如果应用一收到 SIGTERM 就关闭端口，这段空档里的新连接就会被拒绝。

            这里的空档只有毫秒级。kube-proxy 默认每秒最多同步一次规则，所以滚动更新时空档可达 1 秒。集群规模大，或者使用外部负载均衡器时，还可能长得多。
        rows: [scheduled, pod-ready, clock]
        look: [nodes]
        hops:
          - { type: cri, call: StartContainer }
          - { type: request, fromKind: kubelet, method: PATCH, resource: pods }
        on: { type: storage, op: put, resource: pods, object: $replaced.object, ready: 'True' }
        after: replaced
    questions:
      - id: endpoint-or-sigterm
        after: marked
        premise:
          en: The Pod is marked for deletion, and the Service still sends it requests.
          zh-CN: Pod 已被标记为删除，Service 仍在向它转发请求。
        ask:
          en: When does its container get SIGTERM, the signal to stop?
          zh-CN: 容器什么时候收到停止信号 SIGTERM？
        options:
          - id: after-endpoint
            text: { en: Once its endpoint is removed, zh-CN: 等端点摘除之后 }
            right: false
            because:
              en: That would be safer, but nothing enforces this order. The kubelet doesn’t watch endpoints.
              zh-CN: 这样更安全，但 Kubernetes 并不保证这个顺序，kubelet 也不监听端点。
          - id: at-once
            text: { en: 'At once, despite the traffic', zh-CN: 立即收到，不等流量摘除 }
            right: true
            because:
              en: The kubelet and the EndpointSlice controller learn of the same write, and neither waits for the other.
              zh-CN: kubelet 和 EndpointSlice 控制器收到同一次变更的通知，各自处理，互不等待。
          - id: after-grace
            text: { en: After the grace period, zh-CN: 等宽限期结束之后 }
            right: false
            because:
              en: The grace period is the time that the container gets to exit. SIGKILL comes at its end.
              zh-CN: 宽限期是留给容器退出的时间，结束时发送的是 SIGKILL。
    expect:
      - milestone: one-clock
      - pods: { prefix: shop-, count: 3 }
  - id: hook
    title: { en: Add a preStop hook, zh-CN: 添加 preStop 钩子 }
    intro:
      en: Delay the signal with a hook.
      zh-CN: 用钩子推迟停止信号。
    do:
      - kubectl: patch deployment shop --patch-file hook.yaml
        files:
          hook.yaml: |
            spec:
              template:
                spec:
                  containers:
                    - name: shop
                      lifecycle:
                        preStop:
                          sleep: { seconds: 5 }
      - until: [{ milestone: hooked }, { pods: { prefix: shop-, count: 3 } }]
      - wait: 3s
    milestones:
      - id: applied
        handsOn:
          ask:
            en: Patch `shop` with `hook.yaml`, which delays the signal.
            zh-CN: 用 `hook.yaml` 修改 `shop`，推迟停止信号。
          form: copy
          goal:
            - says: { en: a `preStop` hook in the Deployment `shop`, zh-CN: Deployment `shop` 带有 `preStop` 钩子 }
              when:
                - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[shop].lifecycle': /preStop/ } }
        short: { en: apply, zh-CN: 提交 }
        title: { en: The rollout begins, zh-CN: 滚动更新开始 }
        text:
          en: The Deployment’s Pod template has changed, so its Pods are replaced.
          zh-CN: Deployment 的 Pod 模板变了，所以要替换 Pod。
        on: { type: storage, op: put, resource: deployments, replicas: '4' }
        after: one-clock
      - id: hooked
        joins: true
        short: { en: preStop, zh-CN: preStop }
        title: { en: A preStop hook runs before the signal, zh-CN: preStop 钩子先于停止信号执行 }
        text:
          en: |-
            The shop’s new Pods have a **preStop** hook, which the [[kubelet]] runs before it sends the signal. This one just sleeps for five seconds. Adding it took a rollout, in which the old Pods, having no hook, could still lose requests.

            A hook can also run a command in the container (`exec`) or send an HTTP request (`httpGet`). The kubelet performs `sleep` itself, so the image needs no shell. If a hook fails, the container is stopped anyway.
          zh-CN: |-
            小店的新 Pod 带有 **preStop** 钩子，[[kubelet]] 会先执行钩子，再发送停止信号。这个钩子只是等待 5 秒。添加钩子触发了滚动更新，旧 Pod 还没有钩子，所以终止时仍可能丢请求。

            钩子也可以在容器里执行命令（`exec`），或者发送 HTTP 请求（`httpGet`）。`sleep` 由 kubelet 自己执行，所以镜像里不需要 shell。即使钩子失败，容器也照样会停止。
        look: [kubectl, nodes]
        subject: [object/Deployment, object/Pod]
        proof: { kind: file, name: hook.yaml, section: 'lifecycle:' }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        on: { type: storage, op: put, resource: deployments, updatedReplicas: '3', replicas: '3' }
        after: applied
    expect:
      - milestone: hooked
      - pods: { prefix: shop-, count: 3 }
  - id: delete-again
    title: { en: Delete a Pod with the hook, zh-CN: 删除带钩子的 Pod }
    intro:
      en: Delete one of the new Pods.
      zh-CN: 删除一个新 Pod。
    do:
      - kubectl: delete pod $pod(shop-)
      - wait: 10s
    milestones:
      - id: marked-again
        short: { en: delete, zh-CN: 删除 }
        title: { en: kubectl deletes a new Pod, zh-CN: kubectl 删除一个新 Pod }
        text:
          en: This Pod has the hook.
          zh-CN: 这个 Pod 带有钩子。
        on: { type: request, from: kubectl, method: DELETE, resource: pods }
        after: hooked
      - id: traffic-first
        joins: true
        short: { en: traffic first, zh-CN: 先摘流量 }
        title: { en: Now the traffic stops first, zh-CN: 这次先摘除了流量 }
        text:
          en: |-
            While the preStop hook sleeps, the app keeps serving and the nodes update their rules, so SIGTERM reaches a Pod that gets no new connections. The hook counts against the grace period, which leaves the app 25 seconds.

            The sleep is an estimate, not a guarantee. Make it longer than your slowest proxy or load balancer needs.

            If a hook is still running when the grace period ends, the kubelet stops waiting for it and sends the signal. The container then gets two more seconds before SIGKILL.
          zh-CN: |-
            preStop 钩子等待期间，应用照常服务，各节点更新规则，所以 SIGTERM 到达时已经没有新连接了。钩子的耗时计入宽限期，留给应用退出的时间还剩 25 秒。

            等待时长只是估计，不是保证，应当大于最慢的代理或负载均衡器摘除流量所需的时间。

            如果宽限期结束时钩子还没执行完，kubelet 就不再等待，直接发送停止信号，再过 2 秒发送 SIGKILL。
        rows: [marked, stop-signal, removed, clock]
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: watch, toKind: kube-proxy }
          - { type: cri, call: StopContainer }
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
        on: { type: storage, op: delete, resource: pods, object: $marked-again.object }
        after: marked-again
    questions:
      - id: no-handler
        after: traffic-first
        premise:
          en: The Pod `worker` runs `sleep` as its main process, which has no handler for SIGTERM.
          zh-CN: Pod `worker` 的主进程是 `sleep`，没有注册 SIGTERM 的处理函数。
        ask:
          en: You delete the Pod. When does the process end?
          zh-CN: 删除这个 Pod 后，进程什么时候结束？
        options:
          - id: at-once
            text: { en: At once, zh-CN: 立即结束 }
            right: false
            because:
              en: An ordinary process would, but Linux doesn’t apply SIGTERM’s default action to PID 1.
              zh-CN: 普通进程会立即结束，但 Linux 不会对 PID 为 1 的进程执行 SIGTERM 的默认动作。
          - id: after-grace
            text: { en: After 30 seconds, zh-CN: 30 秒后 }
            right: true
            because:
              en: As PID 1, it ignores SIGTERM, so it runs until SIGKILL ends the grace period.
              zh-CN: 它的 PID 是 1，会忽略 SIGTERM，所以一直运行到宽限期结束、收到 SIGKILL。
          - id: never
            text: { en: Never, zh-CN: 永远不会结束 }
            right: false
            because:
              en: SIGKILL follows the grace period, and a process can’t ignore it.
              zh-CN: 宽限期结束后还有 SIGKILL，进程无法忽略这个信号。
    expect:
      - milestone: traffic-first
      - pods: { prefix: shop-, ready: true, deleting: false, count: 3 }
      - answered: default/shop
  - id: kill
    title: { en: The grace period ends, zh-CN: 宽限期结束 }
    intro:
      en: Delete a Pod that ignores SIGTERM.
      zh-CN: 删除一个忽略 SIGTERM 的 Pod。
    do:
      - kubectl: delete pod worker
    milestones:
      - id: killed
        handsOn:
          ask:
            en: Delete the Pod `worker`.
            zh-CN: 删除 Pod `worker`。
          form: goal
          goal:
            - event: { type: storage, resource: pods, object: default/worker, deleting: 'true' }
        short: { en: SIGKILL, zh-CN: SIGKILL }
        title: { en: SIGKILL ends the grace period, zh-CN: 宽限期结束，发送 SIGKILL }
        text:
          en: |-
            [[`worker`]] ignored SIGTERM, so after 30 seconds [[containerd]] sent SIGKILL, which leaves no chance to clean up. A container’s main process normally runs as **PID 1**, and ignores SIGTERM unless it has a handler.

            The container’s exit code is 137, which is 128 plus SIGKILL’s number, 9.

            A common cause is a start script: the shell is PID 1, and doesn’t forward the signal to your app. Start the app with `exec`, or run it under a small init program such as tini.
          zh-CN: |-
            [[`worker`]] 忽略了 SIGTERM，所以 30 秒后 [[containerd]] 发送 SIGKILL，进程没有机会收尾。容器的主进程通常是 **PID 1**，如果没有注册处理函数，就会忽略 SIGTERM。

            容器的退出码是 137，即 128 加上 SIGKILL 的编号 9。

            常见的原因是启动脚本：shell 成了 PID 1，却不把信号转发给应用。可以用 `exec` 启动应用，或者使用 tini 这类轻量的 init 程序。
        rows: [marked, stop-signal, killed]
        look: [kubectl, node-2]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: cri, call: StopContainer }
          - { type: runtime, step: container-killed }
        on: { type: runtime, step: container-killed, pod: default/worker }
    questions:
      - id: finalizer
        after: killed
        premise:
          en: The Pod `report` has a finalizer, which blocks its deletion until a controller has cleaned up.
          zh-CN: Pod `report` 带有 Finalizer，控制器完成清理之前，删除无法完成。
        ask:
          en: You delete the Pod, but that controller isn’t running. What remains?
          zh-CN: 你删除了这个 Pod，但该控制器没有运行。什么会留下来？
        options:
          - id: both
            text: { en: The object and its running container, zh-CN: Pod 对象和运行中的容器 }
            right: false
            because:
              en: The kubelet stops the containers regardless of finalizers.
              zh-CN: 不管有没有 Finalizer，kubelet 都会停止容器。
          - id: object
            text: { en: Only the Pod object, zh-CN: 只有 Pod 对象 }
            right: true
            because:
              en: A finalizer only keeps kube-apiserver from removing the object.
              zh-CN: Finalizer 只是阻止 kube-apiserver 移除对象。
          - id: nothing
            text: { en: 'Nothing, after 30 seconds', zh-CN: 30 秒后都不会留下 }
            right: false
            because:
              en: The grace period limits the containers. A finalizer has no timeout.
              zh-CN: 宽限期限制的是容器，Finalizer 没有超时时间。
    expect:
      - milestone: killed
      - pods: { prefix: worker, count: 0 }
  - id: finalize
    title: { en: A finalizer, zh-CN: Finalizer }
    intro:
      en: Delete a Pod that has a finalizer.
      zh-CN: 删除一个带 Finalizer 的 Pod。
    do:
      - kubectl: delete pod report --wait=false
      - wait: 35s
      - kubectl: get pod report
    milestones:
      - id: held
        short: { en: finalizer, zh-CN: Finalizer }
        title: { en: 'A finalizer keeps the object, not the container', zh-CN: Finalizer 留住的是对象，不是容器 }
        text:
          en: |-
            The container of [[`report`]] stopped as usual, but its **finalizer** keeps the Pod object in the API, even after the grace period. [[kube-apiserver]] removes an object only when its list of finalizers is empty.

            A finalizer is just a name in `metadata.finalizers`. The controller that added it sees the `deletionTimestamp`, cleans up and removes the name. For example, the Job controller uses one to count each Pod before it disappears.

            kubectl shows `Completed` or `Error` instead of `Terminating` once the Pod has stopped, so check its metadata.
          zh-CN: |-
            [[`report`]] 的容器照常停止了，但因为有 **Finalizer**，宽限期过后 Pod 对象仍留在 API 中。只有 Finalizer 列表为空，[[kube-apiserver]] 才会移除对象。

            Finalizer 只是 `metadata.finalizers` 中的一个名称。添加它的控制器发现 `deletionTimestamp` 后执行清理，再移除这个名称。例如，Job 控制器就靠 Finalizer 保证每个 Pod 先计数、后移除。

            Pod 停止后，kubectl 显示的是 `Completed` 或 `Error`，而不是 `Terminating`，所以要查看 metadata 才能确认。
        look: [kubectl, node-3]
        subject: [pod/report]
        proof: { kind: object, key: pods/default/report, fields: [metadata.deletionTimestamp, metadata.finalizers, status.phase] }
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: cri, call: StopContainer }
          - { type: request, from: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /report .*Completed/ }
        after: killed
    expect:
      - milestone: held
  - id: force
    title: { en: Force deletion, zh-CN: 强制删除 }
    intro:
      en: Try to force the deletion.
      zh-CN: 尝试强制删除。
    do:
      - kubectl: delete pod report --force --wait=false
      - wait: 3s
    milestones:
      - id: still-held
        handsOn:
          ask:
            en: Try to force the deletion of `report`.
            zh-CN: 尝试强制删除 `report`。
          form: blank
          gap: force
          goal:
            - says: { en: a forced deletion of `report`, zh-CN: 强制删除 `report` }
              when:
                - event: { type: output, stdout: '/"report" force deleted/' }
                - event: { type: response, to: kubectl, method: DELETE, object: default/report }
        short: { en: --force, zh-CN: --force }
        title: { en: --force doesn’t remove finalizers, zh-CN: --force 不会移除 Finalizer }
        text:
          en: |-
            kubectl prints “force deleted”, but [[`report`]] is still there, because `--force` only sets the grace period to zero. The finalizer stays until its controller removes it, or you do.

            Without `--wait=false`, kubectl would keep waiting for the object to disappear.

            Repair the controller if you can. Removing a finalizer by hand skips its cleanup, which can leave behind a disk or a load balancer, for example.
          zh-CN: |-
            kubectl 显示“force deleted”，但 [[`report`]] 仍然存在，因为 `--force` 只是把宽限期设为 0。Finalizer 要由对应的控制器移除，或者由你手动移除。

            如果不加 `--wait=false`，kubectl 会一直等待对象消失。

            应当优先修复控制器。手动移除 Finalizer 会跳过清理，可能遗留磁盘、负载均衡器等资源。
        look: [kubectl, kube-apiserver-1]
        subject: [pod/report]
        marks: [force deleted]
        proof: { kind: object, key: pods/default/report, fields: [metadata.deletionGracePeriodSeconds, metadata.finalizers] }
        on: { type: output, stdout: '/"report" force deleted/' }
    questions:
      - id: force
        after: still-held
        premise:
          en: A node becomes NotReady because its kubelet hangs. You force-delete the shop Pod on it.
          zh-CN: 一个节点因 kubelet 卡住而变成 NotReady，你强制删除了上面的小店 Pod。
        ask:
          en: The Pod has no finalizer. What happens?
          zh-CN: 这个 Pod 没有 Finalizer。结果会怎样？
        options:
          - id: killed
            text: { en: The container is killed at once, zh-CN: 容器立即被终止 }
            right: false
            because:
              en: kube-apiserver only changes objects. Stopping the container is the kubelet’s job.
              zh-CN: kube-apiserver 只修改对象，停止容器要靠 kubelet。
          - id: waits
            text: { en: The Pod stays Terminating, zh-CN: Pod 一直处于 Terminating }
            right: false
            because:
              en: That happens without `--force`, because kube-apiserver then waits for the kubelet.
              zh-CN: 不加 `--force` 才会这样，因为那时 kube-apiserver 要等 kubelet 确认。
          - id: runs
            text: { en: Only the object is removed, zh-CN: 只移除 Pod 对象 }
            right: true
            because:
              en: kube-apiserver doesn’t wait for the kubelet, which hasn’t seen the deletion.
              zh-CN: kube-apiserver 不等 kubelet 确认，而 kubelet 还没有处理这次删除。
    expect:
      - milestone: still-held
      - pods: { prefix: report, count: 1 }
  - id: force-unconfirmed
    title: { en: Without the kubelet, zh-CN: kubelet 卡住时 }
    intro:
      en: Force-delete a Pod whose kubelet hangs.
      zh-CN: 在 kubelet 卡住时强制删除 Pod。
    button: { en: Freeze the kubelet and force-delete, zh-CN: 冻结 kubelet 并强制删除 }
    do:
      - fault: { fault: process-frozen, target: '$nodeOf(shop-, 2)/kubelet' }
      # Until the node is NotReady, the replacement could be scheduled on it.
      - wait: 1m
      - kubectl: delete pod $pod(shop-, 2) --force
      - until: [{ milestone: still-running }]
      - wait: 2s
    milestones:
      - id: still-running
        short: { en: still running, zh-CN: 仍在运行 }
        title: { en: --force doesn’t wait for the kubelet, zh-CN: --force 不等 kubelet 确认 }
        text:
          en: |-
            A **force deletion** removes the Pod object at once, even if the [[kubelet]] is down and the container keeps running. The API lists three shop Pods, while the nodes run four.

            A healthy kubelet would stop the container within seconds, unless a graceful stop is already under way, but kubectl wouldn’t wait for that either.

            This is dangerous for a StatefulSet, whose replacement takes the same identity and may write to the same data. Force-delete such a Pod only if you know that its containers have stopped, for example because the machine is off.
          zh-CN: |-
            **强制删除**会立即移除 Pod 对象，即使 [[kubelet]] 已经卡住、容器仍在运行。API 中只有 3 个小店 Pod，节点上却运行着 4 个。

            如果 kubelet 正常，容器会在几秒内停止（除非优雅终止已经开始），但 kubectl 同样不会等待。

            这对 StatefulSet 很危险：新 Pod 沿用同一个身份，可能与旧容器同时写入同一份数据。只有确认容器已经停止（比如机器已关机），才能强制删除这类 Pod。
        look: [kubectl, nodes]
        subject: [pod/shop]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: cri, call: StartContainer }
        on: { type: storage, op: put, resource: pods, ready: 'True', deleting: 'false' }
        after: still-held
    expect:
      - milestone: still-running
      - pods: { prefix: shop-, ready: true, count: 3 }
      - never: { type: runtime, step: container-exited }
recap:
  - lead: { en: 3 paths, zh-CN: 3 条路径 }
    text:
      en: One write stops the container, stops its traffic and starts its replacement, all in parallel.
      zh-CN: 一次写入同时触发三件事：停止容器、摘除流量、补建 Pod。
  - lead: { en: 30 s, zh-CN: 30 秒 }
    text:
      en: The default grace period covers both the preStop hook and the shutdown after SIGTERM. Then comes SIGKILL.
      zh-CN: 默认的宽限期包含 preStop 钩子和收到 SIGTERM 后的退出时间，超时则发送 SIGKILL。
  - lead: { en: --force, zh-CN: --force }
    text:
      en: A force deletion doesn’t wait for the kubelet, and doesn’t remove finalizers.
      zh-CN: 强制删除不等 kubelet 确认，也不会移除 Finalizer。
experiment:
  question: { en: Can you stop Pods without losing requests or work?, zh-CN: 终止 Pod 时，能不能既不丢请求，也不丢失未完成的工作？ }
  description:
    en: A rollout replaces three Pods. On SIGTERM, the app closes its port and needs 27 seconds to finish its orders.
    zh-CN: 滚动更新要替换 3 个 Pod。应用收到 SIGTERM 后立即关闭端口，再用 27 秒处理完剩余的订单。
  lesson:
    en: The hook must outlast the update of the rules, and the grace period must cover both the hook and the shutdown.
    zh-CN: 钩子要等到转发规则更新完毕，宽限期则要大于钩子和应用退出的总耗时。
  reached: { en: 'Every request succeeded, and every container exited by itself.', zh-CN: 所有请求都成功了，所有容器都正常退出。 }
  parameters:
    - { file: shop.yaml, field: 'spec.template.spec.containers[shop].lifecycle.preStop.sleep.seconds', values: [0, 5, 20], help: { en: How long the preStop hook delays SIGTERM, zh-CN: preStop 钩子把 SIGTERM 推迟多久 } }
    - { file: shop.yaml, field: spec.template.spec.terminationGracePeriodSeconds, values: [20, 30, 45], start: 30, help: { en: The time allowed before SIGKILL, zh-CN: 宽限期，超时则发送 SIGKILL } }
  yaml: |
    terminationGracePeriodSeconds:
    containers:
      - name: shop
        lifecycle:
          preStop:
            sleep:
              seconds:
  topology: { etcd: 1, nodes: 3 }
  prepare:
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata:
                labels: { app: shop }
                annotations: { vitrine.sim/stop-seconds: '27' }
              spec:
                terminationGracePeriodSeconds: 30
                containers:
                  - name: shop
                    image: ghcr.io/acme/shop:1.0
                    readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: 2, periodSeconds: 1 }
                    lifecycle: { preStop: { sleep: { seconds: 0 } } }
    - kubectl: create service loadbalancer shop --tcp=80:80
    - until: [{ pods: { prefix: shop-, ready: true, count: 3 } }]
    - wait: 12s
  do:
    - requests: { service: default/shop, perSecond: 10 }
    - wait: 4s
    - { mark: { en: kubectl rollout restart, zh-CN: kubectl rollout restart } }
    - kubectl: rollout restart deployment/shop
    - wait: 61s
  lanes:
    - { pods: shop-, by: version }
    - name: { en: SIGTERM, zh-CN: SIGTERM }
      dots: [{ on: { type: cri, call: StopContainer } }]
    - name: { en: SIGKILL, zh-CN: SIGKILL }
      dots: [{ on: { type: runtime, step: container-killed }, bad: true }]
  rows: 8
  measures:
    lost:
      count: lost
      atMost: 0
      unit: { en: failed requests, zh-CN: 个请求失败 }
      singular: { en: failed request, zh-CN: 个请求失败 }
      missed: { en: 'The app closed its port on SIGTERM, before the nodes had updated their rules.', zh-CN: 应用收到 SIGTERM 就关闭了端口，而各节点还没有更新转发规则。 }
    killed:
      count: { type: runtime, step: container-killed }
      atMost: 0
      unit: { en: killed containers, zh-CN: 个容器被强杀 }
      singular: { en: killed container, zh-CN: 个容器被强杀 }
      missed: { en: 'The hook’s {seconds} seconds and the app’s 27 don’t fit in a grace period of {terminationGracePeriodSeconds}.', zh-CN: '钩子等待 {seconds} 秒，应用退出需要 27 秒，合计超过了 {terminationGracePeriodSeconds} 秒的宽限期。' }
  tour:
    - set: { seconds: 0, terminationGracePeriodSeconds: 45 }
      say: { en: 'The grace period is long enough, but requests fail. Why?', zh-CN: 宽限期足够长，却还是有请求失败。为什么？ }
    - set: { seconds: 5, terminationGracePeriodSeconds: 30 }
      say: { en: 'The hook saves the requests, but uses up time that the app needed.', zh-CN: 钩子保住了请求，却占用了应用退出所需的时间。 }
    - set: { seconds: 5, terminationGracePeriodSeconds: 45 }
challenges:
  - id: release-report
    title:
      en: Finish the deletion that a finalizer blocks
      zh-CN: 完成被 Finalizer 卡住的删除
    hint:
      en: |-
        Run `kubectl get pod report -o yaml`, and read its metadata. What is kube-apiserver waiting for?

        Empty the list of finalizers: `kubectl patch pod report -p '{"metadata":{"finalizers":null}}'`.
      zh-CN: |-
        执行 `kubectl get pod report -o yaml`，查看 metadata。kube-apiserver 在等什么？

        清空 Finalizer 列表：`kubectl patch pod report -p '{"metadata":{"finalizers":null}}'`。
    solved:
      en: The Pod had already stopped, so kube-apiserver removed it together with its last finalizer. The cleanup that the finalizer stood for never ran.
      zh-CN: Pod 早已停止，所以最后一个 Finalizer 一移除，kube-apiserver 就移除了对象。不过，这个 Finalizer 对应的清理工作并没有执行。
    from: still-held
    compare:
      en: The controller that should clean up after `report` has been uninstalled, and `--force` didn’t help. Remove the Pod from the API.
      zh-CN: 负责清理 `report` 的控制器已经卸载，`--force` 也不起作用。请把这个 Pod 从 API 中移除。
    goal:
      - event: { type: storage, op: delete, resource: pods, object: default/report }
  - id: shorter-grace
    title:
      en: Delete a stubborn Pod quickly, without --force
      zh-CN: 不用 --force，快速删除忽略 SIGTERM 的 Pod
    hint:
      en: |-
        `worker` always uses its whole grace period. Which option of the `delete` command changes that period?

        Run `kubectl delete pod worker --grace-period=3`.
      zh-CN: |-
        `worker` 总会耗尽宽限期。`delete` 命令的哪个选项可以修改宽限期？

        执行 `kubectl delete pod worker --grace-period=3`。
    solved:
      en: A short grace period brings SIGKILL forward. Unlike with `--force`, the object stays until the kubelet confirms that the container has stopped.
      zh-CN: 缩短宽限期可以提前发送 SIGKILL。与 `--force` 不同，对象会一直保留到 kubelet 确认容器已经停止。
    from: traffic-first
    compare:
      en: Deleting `worker` took 30 seconds. Do it within 10, and make sure that its container stops before its object is removed.
      zh-CN: 刚才删除 `worker` 用了 30 秒。请在 10 秒内完成，并保证先停止容器，再移除对象。
    within: 10s
    since: delete
    goal:
      - says: { en: The container has stopped, zh-CN: 容器已经停止 }
        when:
          - event: { type: runtime, step: container-exited, pod: default/worker }
      - says: { en: 'After that, the Pod object is removed', zh-CN: 之后 Pod 对象被移除 }
        follows: true
        when:
          - event: { type: storage, op: delete, resource: pods, object: default/worker }
tests:
  tries:
    - that: a long grace period alone loses requests
      set: { seconds: 0, terminationGracePeriodSeconds: 45 }
      measures: { lost: [1, 30], killed: [0, 0] }
      says: closed its port
    - that: the hook counts against the grace period
      set: { seconds: 5, terminationGracePeriodSeconds: 30 }
      measures: { lost: [0, 0], killed: [3, 3] }
      says: don’t fit
    - that: a short hook and a longer grace period lose nothing
      set: { seconds: 5, terminationGracePeriodSeconds: 45 }
      goal: true
  solutions:
    release-report:
      - kubectl: patch pod report -p '{"metadata":{"finalizers":null}}'
    shorter-grace:
      - kubectl: delete pod worker --grace-period=3
  attempts:
    - { challenge: release-report, if: it forces the deletion again, outcome: open, do: [{ kubectl: delete pod report --force --grace-period=0 --wait=false }] }
    - { challenge: shorter-grace, if: it uses --now, outcome: reached, do: [{ kubectl: delete pod worker --now }] }
    - { challenge: shorter-grace, if: it keeps the grace period, outcome: late, do: [{ kubectl: delete pod worker }] }
    - { challenge: shorter-grace, if: it uses --force, outcome: late, do: [{ kubectl: delete pod worker --force }] }
    - { handsOn: marked, if: it deletes another replica, outcome: reached, do: [{ kubectl: 'delete po $pod(shop-, 2)' }] }
    - { handsOn: marked, if: it only lists the Pods, outcome: open, do: [{ kubectl: get pods }] }
    - { handsOn: applied, if: it uses short names, outcome: reached, do: [{ kubectl: patch deploy/shop --patch-file=hook.yaml }] }
    - { handsOn: applied, if: it applies the patch as a manifest, outcome: open, do: [{ kubectl: apply -f hook.yaml }] }
    - { handsOn: killed, if: it uses short names, outcome: reached, do: [{ kubectl: delete po/worker }] }
    - { handsOn: killed, if: it deletes another Pod, outcome: open, do: [{ kubectl: delete pod report --wait=false }] }
    - { handsOn: still-held, if: it waits for the deletion, outcome: reached, do: [{ kubectl: delete pod report --force --grace-period=0 }] }
    - { handsOn: still-held, if: it doesn’t force the deletion, outcome: open, do: [{ kubectl: delete pod report --wait=false }] }
