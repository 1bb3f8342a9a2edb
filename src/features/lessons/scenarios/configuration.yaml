# A container consumes a ConfigMap value in three ways, only one of which receives updates. Also introduces Secrets.
formatVersion: 1
name: configuration
title: { en: How do ConfigMaps and Secrets reach your app?, zh-CN: ConfigMap 和 Secret 如何传给应用？ }
about:
  en: >-
    If you change a price in a [[**ConfigMap**]], does the running shop see the change? A loaf of bread costs $4. You don’t want to build a
    new image whenever that changes, so you keep the price outside the image.
  zh-CN: >-
    改了 [[**ConfigMap**]] 里的价格，正在运行的小店能读到新价格吗？一个面包卖 4 元。总不能每调一次价就重新构建镜像，所以把价格放在镜像之外。
moment: file-follows
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 1 }
settle: 20s
view: files
look: [node-1]
prepare:
  - kubectl: create configmap prices --from-literal=price=4
chapters:
  - id: start
    title: { en: Use a ConfigMap, zh-CN: 使用 ConfigMap }
    intro:
      en: Start a shop that reads the price in three ways.
      zh-CN: 启动小店，用三种方式读取价格。
    do:
      # A readiness probe and a shutdown delay prevent failed requests during a restart.
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              selector:
                matchLabels: { app: shop }
              template:
                metadata:
                  labels: { app: shop }
                spec:
                  volumes:
                  - name: prices
                    configMap:
                      name: prices
                  containers:
                  - name: web
                    image: nginx:1.29
                    env:
                    - name: PRICE
                      valueFrom:
                        configMapKeyRef:
                          name: prices
                          key: price
                    volumeMounts:
                    - name: prices
                      mountPath: /config
                    - name: prices
                      mountPath: /app/price
                      subPath: price
                    readinessProbe:
                      httpGet: { path: /, port: 80 }
                      periodSeconds: 1
                    lifecycle:
                      preStop:
                        sleep: { seconds: 3 }
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: shop
            spec:
              type: NodePort
              selector: { app: shop }
              ports: [{ port: 80 }]
      - until:
          - pods: { prefix: shop-, phase: Running, ready: true, count: 1 }
      - wait: 1s
    milestones:
      - id: volume
        handsOn:
          ask:
            en: The ConfigMap `prices` has the key `price`. In `shop.yaml`, fill in the `key` that the variable `PRICE` reads. Save, then apply the file.
            zh-CN: ConfigMap `prices` 里有一个键 `price`。在 `shop.yaml` 中填写变量 `PRICE` 读取的 `key`，保存后应用。
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'key:'
          clearsValue: true
          goal:
            - object:
                key: deployments/default/shop
                fields:
                  spec.template.spec.containers[web].env[PRICE].valueFrom.configMapKeyRef.key: price
        short: { en: volume, zh-CN: 存储卷 }
        title: { en: The kubelet turns keys into files, zh-CN: kubelet 把键写成文件 }
        text:
          en: |-
            A ConfigMap stores key-value pairs separately from the image. This Pod uses the ConfigMap as a [[**volume**]], so before any container starts, the kubelet fetches the data and writes one file for each key.

            If the ConfigMap is missing, the Pod waits for it, unless the reference is marked optional. The ConfigMap must be in the Pod’s namespace, and can hold up to 1 MiB.
          zh-CN: |-
            ConfigMap 保存键值对，让配置与镜像分离。这个 Pod 把 ConfigMap 声明为**存储卷**，所以 kubelet 会在启动容器前读取内容，把每个键写成一个文件。

            如果 ConfigMap 不存在，Pod 会一直等待，除非把引用标记为可选。ConfigMap 必须和 Pod 在同一个命名空间，最多存 1 MiB。
        look: [node-1]
        subject: [setting/file]
        proof: { kind: file, name: shop.yaml, fields: ['volumes:'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: watch, resource: pods, toKind: kubelet }
          - { type: response, resource: configmaps, toKind: kubelet }
          - { type: files, writer: kubelet }
        on: { type: files, writer: kubelet, name: prices }
      - id: three-ways
        short: { en: three ways, zh-CN: 三种方式 }
        title: { en: Three ways to consume a ConfigMap, zh-CN: 使用 ConfigMap 的三种方式 }
        text:
          en: |-
            The container gets the price as an **environment variable**, as a file in the mounted volume, and as a single file mounted with [[**subPath**]]. Your app can read any of them without knowing about Kubernetes.

            A mounted volume hides any files that the image has at the mount path. Use `subPath` to add one file without hiding the others. `envFrom` turns every key into an environment variable.
          zh-CN: |-
            容器可以从三处读到价格：[[**环境变量**]]、存储卷里的文件，以及用 [[**subPath**]] 单独挂载的文件。应用照常读取即可，不必为 Kubernetes 修改代码。

            把整个卷挂载到某个目录，会遮住该目录下原有的文件；如果只想添加一个文件，就用 `subPath`。`envFrom` 能一次性把所有键值对导入为环境变量。
        look: [node-1]
        subject: [setting]
        proof: { kind: file, name: shop.yaml, fields: ['configMapKeyRef:', 'mountPath:', 'subPath:'] }
        hops:
          - { type: runtime, step: container-created }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: volume
    questions:
      - id: who-follows
        after: three-ways
        premise:
          en: A container reads a ConfigMap in three ways. It uses an environment variable, a volume and a `subPath` mount.
          zh-CN: 容器用三种方式读取同一个 ConfigMap。分别是环境变量、存储卷和 `subPath`。
        ask:
          en: You edit the ConfigMap. Which of them show the change two minutes later?
          zh-CN: 修改 ConfigMap 两分钟后，哪几处更新了？
        options:
          - id: all
            text: { en: All three, zh-CN: 三处都更新了 }
            right: false
            because:
              en: The variable and the `subPath` file need a container restart, which editing a ConfigMap doesn’t trigger.
              zh-CN: 环境变量和 `subPath` 文件要重启容器才会更新，而修改 ConfigMap 不会触发重启。
          - id: file
            text: { en: Only the file in the volume, zh-CN: 只有存储卷里的文件 }
            right: true
            because:
              en: The kubelet updates the files in the volume, after a delay.
              zh-CN: kubelet 会更新存储卷里的文件，只是有延迟。
          - id: none
            text: { en: None of them, zh-CN: 三处都没更新 }
            right: false
            because:
              en: That’s true at first, but the volume is updated after about a minute.
              zh-CN: 刚改完确实如此，但存储卷大约一分钟后就会更新。
  - id: change
    title: { en: Update the ConfigMap, zh-CN: 修改 ConfigMap }
    intro:
      en: Change the price in the ConfigMap.
      zh-CN: 修改 ConfigMap 里的价格。
    do:
      - kubectl: patch configmap prices -p '{"data":{"price":"5"}}'
      - until:
          - event: { type: files, writer: kubelet, text: '/price: 5/' }
    milestones:
      - id: changed
        handsOn:
          ask:
            en: 'Edit the ConfigMap `prices`: set the price to `"5"`, and save.'
            zh-CN: 编辑 ConfigMap `prices`，把价格改成 `"5"` 并保存。
          form: blank
          line: kubectl edit configmap prices
          gap: configmap
          edits: 'price:'
          goal:
            - event: { type: storage, op: put, resource: configmaps, object: default/prices, data: price=5 }
        short: { en: changed, zh-CN: 已修改 }
        title: { en: 'The ConfigMap is updated, but the Pod isn’t', zh-CN: ConfigMap 已更新，容器里还是旧值 }
        text:
          en: |-
            The new price is saved, but nothing restarts. The Deployment’s Pod template refers to the [[ConfigMap]] by name. Because the template hasn’t changed, the Deployment doesn’t replace its Pod.
          zh-CN: 新价格已经保存，但容器不会重启。Deployment 的 Pod 模板只引用 [[ConfigMap]] 的名字，模板没变，就不会替换 Pod。
        look: [node-1, kubectl]
        subject: [configmap]
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: etcd-request, op: txn, key: '/configmaps/' }
          - { type: response, to: kubectl, method: PATCH }
        on: { type: output, stdout: '/patched/' }
        after: three-ways
      - id: file-follows
        short: { en: file updated, zh-CN: 文件更新 }
        title: { en: The kubelet updates the file in the volume, zh-CN: kubelet 更新了存储卷里的文件 }
        text:
          en: |-
            The [[kubelet]] refreshes [[ConfigMap]] volumes periodically, so the file now contains 5, without a restart. Your app still has to reload the file, and many apps only read their configuration at startup.

            By default, the kubelet syncs each Pod every 60 to 90 seconds, so a change can take about that long. The kubelet writes the files to a new directory and then switches a symlink, so your app never sees a half-written file.
          zh-CN: |-
            [[kubelet]] 会定期同步 [[ConfigMap]] 卷，所以即使容器没有重启，文件里的价格也变成了 5。不过应用还得重新加载文件，而很多应用只在启动时读取配置。

            kubelet 默认每 60 到 90 秒同步一次 Pod，所以更新可能要等这么久。kubelet 先把文件全部写进新目录，再切换符号链接，因此应用不会读到写了一半的文件。
        look: [node-1, node-1/kubelet]
        subject: [setting/file]
        hops:
          - { type: files, writer: kubelet, text: '/price: 5/' }
        on: { type: files, writer: kubelet, text: '/price: 5/' }
        after: changed
  - id: later
    title: { en: Five minutes later, zh-CN: 5 分钟后 }
    intro:
      en: Wait five minutes, then check inside the container.
      zh-CN: 等 5 分钟，再到容器里看看。
    do:
      - wait: 5m
      - kubectl: exec deploy/shop -- sh -c 'echo $PRICE $(cat /config/price) $(cat /app/price)'
    button: { en: 'Wait, then look inside', zh-CN: 快进 5 分钟再看 }
    milestones:
      - id: never
        short: { en: not updated, zh-CN: 不会更新 }
        title: { en: The variable and the subPath file aren’t updated, zh-CN: 环境变量和 subPath 文件不会更新 }
        text:
          en: |-
            Environment variables are set once, when the container starts. A [[`subPath`]] mount keeps pointing to the original file, even after the kubelet replaces it. Both values stay at 4 until the container restarts.

            A restart can also be unplanned. If one of three replicas crashes tonight, it comes back with the new price, while the other two keep the old one.
          zh-CN: |-
            环境变量只在容器启动时设置一次。即使 kubelet 已经换上新文件，[[`subPath`]] 挂载仍指向原来的文件。只要容器不重启，这两处的价格就一直是 4。

            容器也可能意外重启。如果三个副本里有一个半夜崩溃，它重启后就会使用新价格，而另外两个仍在使用旧价格。
        look: [node-1, kubectl]
        subject: [setting/variable, setting/subPath]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: request, toKind: kubelet }
          - { type: stream, to: kubectl, carries: output }
        on: { type: output, stdout: '/^4 5 4/' }
        after: file-follows
  - id: restart
    title: { en: A new Pod, zh-CN: 换新 Pod }
    intro:
      en: Replace the Pod while it’s serving traffic.
      zh-CN: 在访客持续访问时替换 Pod。
    do:
      - kubectl: rollout restart deployment shop
      - requests: { service: default/shop }
      - until:
          - event: { type: storage, op: delete, resource: pods }
          - pods: { prefix: shop-, count: 1 }
      - wait: 1s
    milestones:
      - id: new-pod
        handsOn:
          ask:
            en: Restart the Deployment `shop`.
            zh-CN: 重启 Deployment `shop`。
          form: copy
          goal:
            - event: { type: storage, op: put, resource: replicasets, object: '/^default\/shop-/', fresh: 'true' }
        short: { en: a new Pod, zh-CN: 新 Pod }
        title: { en: A new Pod gets the current values, zh-CN: 新 Pod 读到最新的配置 }
        text:
          en: |-
            `kubectl rollout restart` starts a [[**rollout**]], in which the [[Deployment]] gradually replaces its Pods. The new container sees the current price, 5, in all three places. The old container’s environment variable stays at 4 until that container terminates.

            The image stays the same. The lesson on rolling updates explains rollouts in detail.
          zh-CN: |-
            `kubectl rollout restart` 会触发**滚动更新**，即逐步用新 Pod 替换旧 Pod。新容器读到的是当前价格，三处都是 5。旧容器终止前，它的环境变量一直是 4。

            镜像保持不变。这个过程详见滚动更新一课。
        look: [node-1]
        subject: [pod/new]
        hops:
          - { type: request, from: kubectl, method: PATCH }
          - { type: watch, resource: pods, toKind: kubelet, event: ADDED }
          - { type: files, writer: kubelet }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: never
      - id: old-gone
        short: { en: rolled out, zh-CN: 全部更新 }
        title: { en: The old Pod is terminated, zh-CN: 旧 Pod 终止，新配置全面生效 }
        text:
          en: |-
            That’s the usual way to change a setting: edit the [[ConfigMap]], then restart the [[Deployment]]. Even with a single replica, a Deployment by default keeps the old Pod running until the new one is ready.

            Tools that generate manifests can automate the second step. Kustomize adds a hash of the content to a generated ConfigMap’s name, and many Helm charts put one in the Pod template. A new hash triggers a rollout.
          zh-CN: |-
            改配置通常就是这两步：先改 [[ConfigMap]]，再重启 [[Deployment]]。即使只有一个副本，Deployment 默认也会等新 Pod 就绪后再终止旧 Pod。

            第二步可以交给生成 YAML 的工具。Kustomize 生成 ConfigMap 时，会在名字后加上内容的哈希值；很多 Helm chart 则把哈希值写进 Pod 模板。哈希值一变，就会触发滚动更新。
        look: [node-1]
        subject: [pod]
        proof: { kind: none }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
          - { type: runtime, step: container-killed }
          - { type: request, fromKind: kubelet, method: DELETE, resource: pods }
        on: { type: storage, op: delete, resource: pods }
        after: new-pod
    expect:
      - answered: default/shop
  - id: secret
    title: { en: A password, zh-CN: 密码 }
    intro:
      en: Give the shop its database password.
      zh-CN: 把数据库的密码交给小店。
    do:
      - kubectl: create secret generic db --from-literal=password=rye42
      - kubectl: set env deployment/shop --from=secret/db
      - until:
          - event: { type: storage, op: delete, resource: pods }
          - pods: { prefix: shop-, count: 1 }
      - wait: 1s
    milestones:
      - id: secret
        handsOn:
          ask:
            en: Create a Secret named `db` that contains `password=rye42`.
            zh-CN: 创建名为 `db` 的 Secret，内容是 `password=rye42`。
          form: copy
          goal:
            - says: { en: 'the Secret `db` with the `password` `rye42`, which is stored as `cnllNDI=`', zh-CN: 'Secret `db` 的 `password` 为 `rye42`（存储为 `cnllNDI=`）' }
              when:
                - object:
                    key: secrets/default/db
                    fields:
                      data.password: cnllNDI=
        short: { en: Secret, zh-CN: Secret }
        title: { en: You consume a Secret like a ConfigMap, zh-CN: Secret 的用法和 ConfigMap 相同 }
        text:
          en: |-
            Passwords, tokens and keys belong in a [[**Secret**]]. Like a ConfigMap, it reaches a container as environment variables or files, and updates work the same way. The container sees the password in plain text.

            `kubectl set env` added the variable to the Pod template, which triggered a rollout. Mounting the Secret as a file is safer, because environment variables can easily leak into logs. On Linux nodes, Secret volumes are kept in memory rather than on disk.
          zh-CN: |-
            密码、令牌和密钥应该放进 [[**Secret**]]。它的用法和 ConfigMap 一样，可以注入为环境变量，也可以挂载成文件，更新的规则也相同。容器拿到的是明文。

            `kubectl set env` 把变量加进了 Pod 模板，所以触发了滚动更新。挂载成文件更安全，因为环境变量容易泄露到日志里。在 Linux 节点上，Secret 卷保存在内存中，而不是磁盘上。
        look: [node-1]
        subject: [secret]
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: PATCH }
          - { type: response, resource: secrets, toKind: kubelet }
          - { type: runtime, step: container-started }
        on: { type: runtime, step: container-started, container: web }
        after: old-gone
    questions:
      - id: encrypted
        after: secret
        review: { subject: [secret] }
        premise:
          en: A Secret’s data shows a password as `cnllNDI=`.
          zh-CN: Secret 对象里的密码显示为 `cnllNDI=`。
        ask:
          en: What do you need to recover the original?
          zh-CN: 要还原出明文，需要什么？
        options:
          - id: key
            text: { en: The cluster’s key, zh-CN: 集群的密钥 }
            right: false
            because:
              en: It looks encrypted, but no key is involved.
              zh-CN: 看着像密文，其实用不着密钥。
          - id: nothing
            text: { en: No key at all, zh-CN: 不需要任何密钥 }
            right: true
            because:
              en: It’s base64, which is just another way to write the same bytes.
              zh-CN: 这是 base64 编码，只是同一串字节的另一种写法。
          - id: impossible
            text: { en: It can’t be done, zh-CN: 还原不了 }
            right: false
            because:
              en: It isn’t a hash. The container’s password was decoded from this very value.
              zh-CN: 这不是哈希值，容器里的密码就是由这个值解码得到的。
  - id: decode
    title: { en: Inside the Secret, zh-CN: Secret 的内容 }
    intro:
      en: Try to recover the password from the Secret.
      zh-CN: 试着从 Secret 还原出密码。
    button: { en: Read the Secret, zh-CN: 读取 Secret }
    do:
      - kubectl: get secret db -o jsonpath='{.data.password}' | base64 -d
    milestones:
      - id: only-encoded
        handsOn:
          ask:
            en: Read the password from the Secret `db`, and decode it with `base64 -d`.
            zh-CN: 读取 Secret `db` 中的密码，并用 `base64 -d` 解码。
          form: blank
          gap: base64 -d
          goal:
            - output: { stdout: rye42 }
        short: { en: base64, zh-CN: base64 }
        title: { en: 'A Secret is encoded, not encrypted', zh-CN: Secret 只做了编码，没有加密 }
        text:
          en: |-
            The value is encoded in **base64**, which anyone can decode. By default, Secrets are also stored unencrypted in etcd. To protect them, restrict who can read them with role-based access control (**RBAC**), and enable encryption at rest.

            Anyone who can create Pods in a namespace can mount and read any Secret in that namespace. Remember to keep Secret manifests out of Git, too.
          zh-CN: |-
            这是 **base64** 编码，人人都能解码；Secret 在 etcd 里默认也不加密。要保护 Secret，应当用 **RBAC**（基于角色的访问控制）限制读取权限，并开启静态加密（先加密，再存入 etcd）。

            只要有权限在某个命名空间里创建 Pod，就能挂载并读到那里的 Secret。另外，别把 Secret 的 YAML 提交到 Git。
        look: [node-1, kubectl]
        subject: [secret]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, resource: secrets }
          - { type: response, to: kubectl, resource: secrets }
        on: { type: output, stdout: '/^rye42/' }
        after: secret
recap:
  - lead: { en: About 1 min, zh-CN: 约 1 分钟 }
    text:
      en: Files in a ConfigMap volume are updated automatically, but your app has to reload them.
      zh-CN: ConfigMap 卷里的文件会自动更新，但应用需要自行重新加载。
  - lead: { en: On restart, zh-CN: 重启才更新 }
    text:
      en: Environment variables and `subPath` files keep their startup values. Use `kubectl rollout restart` to pick up changes.
      zh-CN: 环境变量和 `subPath` 文件保持容器启动时的值。要读到新值，可以执行 `kubectl rollout restart`。
  - lead: { en: base64, zh-CN: base64 }
    text:
      en: A Secret works like a ConfigMap. By default, its data is encoded but not encrypted, so limit who may read it.
      zh-CN: Secret 的用法和 ConfigMap 一样。它的内容默认只编码、不加密，所以要限制读取权限。
experiment:
  question: { en: When does a ConfigMap change take effect?, zh-CN: 改了配置，什么时候生效？ }
  description:
    en: You change the price in the ConfigMap from 4 to 5. The shop reads the price every three seconds. Can it get the new price without a restart?
    zh-CN: 你把 ConfigMap 里的价格从 4 改成 5。小店每 3 秒读一次价格。如果不重启，小店能读到新价格吗？
  lesson:
    en: Only a volume mounted without `subPath` is updated, which can take a minute or more. Environment variables and `subPath` mounts keep their startup values.
    zh-CN: 只有挂载整个存储卷，文件才会随 ConfigMap 更新，而且可能要等 1 分钟甚至更久。环境变量和 `subPath` 文件一直是容器启动时的值。
  reached: { en: 'The kubelet updated the file in the running Pod after {delay} seconds.', zh-CN: '{delay} 秒后，kubelet 更新了文件，其间容器没有重启。' }
  parameters:
    - { name: from, values: [env, subPath, volume] }
    - { name: restart, values: [off, on] }
  yaml: |
    from:
      valueFrom: { configMapKeyRef: … } # env
      mountPath: /config/price # subPath
      subPath: price # subPath
      mountPath: /config # volume
    restart:
      kubectl rollout restart deploy/shop
  topology: { etcd: 1, nodes: 1 }
  prepare:
    - kubectl: create configmap prices --from-literal=price=4
    - when: { from: env }
      do:
        - kubectl: apply -f shop.yaml
          files:
            shop.yaml: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: shop }
              spec:
                selector: { matchLabels: { app: shop } }
                template:
                  metadata: { labels: { app: shop } }
                  spec:
                    containers:
                      - name: web
                        image: nginx:1.29
                        env: [{ name: PRICE, valueFrom: { configMapKeyRef: { name: prices, key: price } } }]
    - when: { from: subPath }
      do:
        - kubectl: apply -f shop.yaml
          files:
            shop.yaml: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: shop }
              spec:
                selector: { matchLabels: { app: shop } }
                template:
                  metadata: { labels: { app: shop } }
                  spec:
                    volumes: [{ name: prices, configMap: { name: prices } }]
                    containers:
                      - name: web
                        image: nginx:1.29
                        volumeMounts: [{ name: prices, mountPath: /config/price, subPath: price }]
    - when: { from: volume }
      do:
        - kubectl: apply -f shop.yaml
          files:
            shop.yaml: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: shop }
              spec:
                selector: { matchLabels: { app: shop } }
                template:
                  metadata: { labels: { app: shop } }
                  spec:
                    volumes: [{ name: prices, configMap: { name: prices } }]
                    containers:
                      - name: web
                        image: nginx:1.29
                        volumeMounts: [{ name: prices, mountPath: /config }]
    - until: [{ pods: { prefix: shop-, phase: Running, ready: true } }]
    - wait: 5s
  do:
    - wait: 6s
    - { mark: { en: 'price: 5', zh-CN: 'price: 5' }, as: changed }
    - kubectl: patch configmap prices -p '{"data":{"price":"5"}}'
    - { when: { restart: on }, do: [{ kubectl: rollout restart deployment shop }] }
    - repeat: 38
      do:
        - { kubectl: "exec deploy/shop -- sh -c 'echo costs ${PRICE:-$(cat /config/price)}'", background: true }
        - wait: 3s
  milestones:
    - { id: arrived, after: changed, on: { type: output, stdout: /costs 5/ } }
  requests:
    title: { en: Prices, zh-CN: 读到的价格 }
    ok: { type: output, stdout: /costs 5/ }
    lost: { type: output, stdout: /costs 4/ }
  lanes:
    - { pods: shop-, by: version }
    - name: { en: Price, zh-CN: 价格 }
      spans:
        - { to: changed, state: ready, label: { en: '4', zh-CN: '4' } }
        - { from: changed, to: arrived, state: failed, label: { en: still 4, zh-CN: 还是 4 } }
        - { from: arrived, state: ready, label: { en: '5', zh-CN: '5' } }
  rows: 3
  measures:
    delay:
      from: changed
      to: arrived
      atMost: 90
      unit: { en: s to take effect, zh-CN: 秒后生效 }
      never: { en: 'With {from}, the container keeps the price that it started with.', zh-CN: '使用 {from} 时，容器读到的一直是启动时的价格。' }
    restarts:
      count: { type: runtime, step: container-started }
      atMost: 0
      unit: { en: restart(s), zh-CN: 次重启 }
      missed: { en: 'That’s quick, but only because the Pod was replaced.', zh-CN: 生效很快，但这是因为替换了 Pod。 }
  tour:
    - set: { from: env }
      say: { en: An environment variable is set when the container starts., zh-CN: 环境变量在容器启动时就定下了。 }
    - set: { from: subPath }
      say: { en: 'A file mounted with subPath isn’t updated either.', zh-CN: 这次改用 subPath 挂载文件，价格仍然不会更新。 }
    - set: { from: subPath, restart: on }
    - set: { from: volume }
challenges:
  - id: new-price
    title:
      en: Change the price in the environment variable to 6 without downtime
      zh-CN: 不停机把环境变量里的价格改成 6
    hint:
      en: |-
        `kubectl describe deployment shop` shows where `PRICE` comes from. When does a container read that value? Note that there’s only one replica to serve requests.

        First run `kubectl patch configmap prices -p '{"data":{"price":"6"}}'`. Deleting the only Pod could cause downtime, whereas `kubectl rollout restart deployment shop` starts the new Pod first.
      zh-CN: |-
        `kubectl describe deployment shop` 会显示 `PRICE` 的来源。容器什么时候读取这个值？注意，处理请求的副本只有一个。

        先执行 `kubectl patch configmap prices -p '{"data":{"price":"6"}}'`。直接删除唯一的 Pod 可能导致停机，而 `kubectl rollout restart deployment shop` 会先启动新 Pod。
    from: only-encoded
    compare:
      en: |-
        `PRICE` must still come from the key `price` in the ConfigMap `prices`. No Pod of the Deployment `shop` may keep the old price, and no request may fail.
      zh-CN: |-
        `PRICE` 的值仍须来自 ConfigMap `prices` 的键 `price`。Deployment `shop` 不能留下使用旧价格的 Pod，其间也不能有请求失败。
    solved:
      en: |-
        Environment variables are set when a container starts, so the new price needed a new container. No request failed, because a Pod was serving traffic throughout the replacement.
      zh-CN: |-
        环境变量在容器启动时设置，所以新价格要在新容器里才能生效。替换过程中始终有 Pod 在处理请求，因此没有请求失败。
    goal:
      - says: { en: A container has started with the price set to 6, zh-CN: 新容器已启动，价格为 6 }
        when:
          - event: { type: files, name: 'prices:web', text: '/price: 6$/' }
      - says: { en: The Pod with the old price is deleted, zh-CN: 使用旧价格的 Pod 已删除 }
        follows: true
        when:
          - event: { type: storage, op: delete, resource: pods }
    broken: { en: A request failed, zh-CN: 有请求失败了 }
    keep:
      - answered: default/shop
  - id: read-secret
    title:
      en: Find the password without reading the Secret object
      zh-CN: 在不查询 Secret 的情况下读出密码
    hint:
      en: |-
        How does the shop get the password? Look under `Environment` in `kubectl describe deployment shop`.

        The container has the password in plain text. `kubectl exec deploy/shop -- printenv` prints its environment variables.
      zh-CN: |-
        小店是怎么拿到密码的？查看 `kubectl describe deployment shop` 里的 `Environment`。

        容器里有明文密码，执行 `kubectl exec deploy/shop -- printenv` 列出环境变量就能看到。
    from: only-encoded
    compare:
      en: |-
        Suppose that you can’t read the Secret `db`, but can run commands in Pods. Use that permission to print the database password in plain text.
      zh-CN: |-
        假设你无权读取 Secret `db`，但可以在 Pod 里执行命令。利用这项权限，输出数据库的明文密码。
    solved:
      en: |-
        The kubelet passes a Secret’s values to the container in plain text. Permission to `exec` into a Pod therefore exposes the Secrets that it uses.
      zh-CN: |-
        kubelet 把 Secret 的值以明文交给容器。所以，有权限 `exec` 进入 Pod，就能读到这个 Pod 使用的 Secret。
    goal:
      - event: { type: request, from: kubectl, subresource: exec }
      - event: { type: output, stdout: '/rye42/' }
tests:
  tries:
    - that: a subPath never follows
      set: { from: subPath }
      measures: { delay: null }
    - that: a volume follows without a restart
      set: { from: volume }
      goal: true
  # The kubelet syncs volumes on a timer.
  withoutCause: [file-follows]
  solutions:
    volume:
      - kubectl: nano shop.yaml
      - edit: { from: 'key: ', to: 'key: price' }
      - kubectl: apply -f shop.yaml
    new-price:
      - kubectl: patch configmap prices -p '{"data":{"price":"6"}}'
      - kubectl: rollout restart deployment shop
    read-secret:
      - kubectl: exec deploy/shop -- printenv
    changed:
      - kubectl: edit configmap prices
      - edit: { from: 'price: "4"', to: 'price: "5"' }
  attempts:
    - handsOn: changed
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch cm prices -p '{"data":{"price":"5"}}'
    - handsOn: changed
      if: it has another price
      outcome: open
      do:
        - kubectl: edit configmap prices
        - edit: { from: 'price: "4"', to: 'price: "6"' }
    - handsOn: new-pod
      if: it uses short names
      outcome: reached
      do:
        - kubectl: rollout restart deploy/shop
    - handsOn: new-pod
      if: it applies the same file again
      outcome: open
      do:
        - kubectl: apply -f shop.yaml
    - handsOn: volume
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi shop.yaml
        - edit: { from: 'key: ', to: 'key: "price"' }
        - kubectl: apply -f shop.yaml
    - handsOn: volume
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano shop.yaml
        - edit: { from: 'key: ', to: 'key: prices' }
        - kubectl: apply -f shop.yaml
    - handsOn: secret
      if: it reads a file
      outcome: reached
      do:
        - kubectl: printf rye42 > password; kubectl create secret generic db --from-file=password
    - handsOn: secret
      if: it creates a ConfigMap
      outcome: open
      do:
        - kubectl: create configmap db --from-literal=password=rye42
    - handsOn: only-encoded
      if: it decodes the copied value
      outcome: reached
      do:
        - kubectl: echo cnllNDI= | base64 --decode
    - handsOn: only-encoded
      if: it does not decode the value
      outcome: open
      do:
        - kubectl: get secret db -o yaml
