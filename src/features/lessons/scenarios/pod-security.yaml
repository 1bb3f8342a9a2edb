# Reduces a Pod's privileges step by step, then enforces the `restricted` standard in its namespace.
formatVersion: 1
name: pod-security
title: { en: 'Pod security: what may a container do?', zh-CN: Pod 安全：容器有哪些权限？ }
about:
  en: |-
    If attackers exploit a bug in the shop, they get all the privileges of its container. The defaults grant more than a web server needs. You’ll reduce them, and then make the namespace reject Pods that have too many.
  zh-CN: |-
    攻击者一旦利用了小店的漏洞，就能获得容器的全部权限，而默认权限远超 Web 服务器所需。这一课先逐项收紧权限，再让命名空间拒绝权限过大的 Pod。
moment: rejected
seed: 1
topology: { etcd: 1, nodes: 1 }
view: security
look: [nodes]
prepare:
  - kubectl: apply -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          selector:
            matchLabels:
              app: shop
          replicas: 1
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
                - name: web
                  image: nginx:1.29
                  securityContext:
                    runAsNonRoot: false
                    readOnlyRootFilesystem: false
                  volumeMounts:
                    - name: tmp
                      mountPath: /tmp
              volumes:
                - name: tmp
                  emptyDir: {}
      blog.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: blog
        spec:
          selector:
            matchLabels:
              app: blog
          replicas: 1
          template:
            metadata:
              labels:
                app: blog
            spec:
              containers:
                - name: web
                  image: nginxinc/nginx-unprivileged:1.29
                  securityContext:
                    runAsNonRoot: true
                    readOnlyRootFilesystem: true
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    seccompProfile:
                      type: RuntimeDefault
  - until:
      - pods: { ready: true }
  - wait: 1s
chapters:
  - id: root
    title: { en: User, zh-CN: 用户 }
    intro: { en: Check the container’s user., zh-CN: 查看容器的用户。 }
    do:
      - kubectl: exec deploy/shop -- id
    milestones:
      - id: root
        handsOn:
          ask: { en: Run `id` in the shop’s container to see its user., zh-CN: 在小店的容器里运行 `id`，查看当前用户。 }
          form: copy
          goal:
            - says: { en: the user of the shop’s container, zh-CN: 小店容器的用户 }
              when:
                - event: { type: request, from: kubectl, subresource: exec }
                - output: { stdout: 'uid=0|^root|^0' }
        short: { en: User, zh-CN: 用户 }
        title: { en: Many images run as root, zh-CN: 很多镜像以 root 用户运行 }
        text:
          en: |-
            By default, the image determines the user, and nginx starts as root, with the user ID (UID) 0. Root can replace the container’s programs. Containers share the node’s kernel, so a process that escapes its container is normally root on the node too.
          zh-CN: |-
            容器的用户默认由镜像决定，nginx 以 root 启动，用户 ID（UID）为 0。root 可以替换容器里的程序。容器与节点共用内核，进程一旦逃逸，通常也就成了节点上的 root。
        look: [nodes]
        subject: [user]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: stream, to: kubectl }
        on: { type: output, stdout: '/uid=0/' }
  - id: token
    title: { en: ServiceAccount, zh-CN: ServiceAccount }
    intro: { en: Look for credentials in the container., zh-CN: 查看容器里的凭据。 }
    do:
      - kubectl: exec deploy/shop -- ls /var/run/secrets/kubernetes.io/serviceaccount
    milestones:
      - id: token
        handsOn:
          ask:
            en: |-
              Kubernetes has mounted this directory in the container. List its files with `ls`.
            zh-CN: |-
              Kubernetes 在容器里挂载了这个目录。用 `ls` 列出其中的文件。
          form: blank
          gap: ls
          goal:
            - says: { en: the files in the `serviceaccount` directory, zh-CN: '`serviceaccount` 目录中的文件' }
              when:
                - event: { type: request, from: kubectl, subresource: exec }
                - output: { stdout: token }
        short: { en: ServiceAccount, zh-CN: ServiceAccount }
        title:
          en: |-
            A ServiceAccount is the Pod’s API identity
          zh-CN: |-
            ServiceAccount 是 Pod 访问 API 的身份
        text:
          en: |-
            With this `token`, a process can call kube-apiserver as the Pod’s [[**ServiceAccount**]]. Pods that don’t set `serviceAccountName` share the account `default`. It starts with almost no permissions, but anything that you grant it applies to all of those Pods.

            Give each app that calls the API its own ServiceAccount. For other apps, set `automountServiceAccountToken: false` in the Pod’s spec. A later lesson grants permissions with RBAC.
          zh-CN: |-
            凭这个 `token`，进程能以 Pod 的 [[**ServiceAccount**]]（服务账号）身份访问 kube-apiserver。未设置 `serviceAccountName` 的 Pod 共用 `default` 账号。它起初几乎没有权限，但一旦授权，这些 Pod 都会获得。

            需要访问 API 的应用应使用各自的 ServiceAccount，其他应用可以在 Pod 的 spec 中设置 `automountServiceAccountToken: false`。后面的课程会介绍如何用 RBAC 授权。
        look: [nodes]
        subject: [service-account]
        proof: { kind: output }
        marks: ['token']
        hops:
          - { type: request, from: kubectl, subresource: exec }
          - { type: stream, to: kubectl }
        on: { type: output, stdout: '/token/' }
        after: root
    questions:
      - id: root-image
        after: token
        review: { subject: [user] }
        premise: { en: An image runs as root., zh-CN: 某个镜像以 root 用户运行。 }
        ask:
          en: |-
            You set only `runAsNonRoot: true`. What happens to the new container?
          zh-CN: |-
            只设置 `runAsNonRoot: true`，新容器会怎样？
        options:
          - id: switches
            text: { en: It runs as another user, zh-CN: 改用其他用户运行 }
            right: false
            because:
              en: |-
                This field doesn’t choose a user. The image or `runAsUser` does.
              zh-CN: |-
                这个字段不负责选择用户，用户由镜像或 `runAsUser` 决定。
          - id: warns
            text: { en: 'It runs as root, with a warning', zh-CN: 仍以 root 运行，并产生警告 }
            right: false
            because: { en: The kubelet enforces this field., zh-CN: kubelet 会强制执行这项要求。 }
          - id: blocked
            text: { en: It doesn’t start, zh-CN: 无法启动 }
            right: true
            because:
              en: |-
                The kubelet checks the user before it creates the container.
              zh-CN: |-
                kubelet 在创建容器之前会检查用户。
  - id: non-root
    title: { en: runAsNonRoot, zh-CN: runAsNonRoot }
    intro: { en: Forbid the root user., zh-CN: 禁止以 root 运行。 }
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              selector:
                matchLabels:
                  app: shop
              replicas: 1
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginx:1.29
                      securityContext:
                        runAsNonRoot: true
                        readOnlyRootFilesystem: false
                      volumeMounts:
                        - name: tmp
                          mountPath: /tmp
                  volumes:
                    - name: tmp
                      emptyDir: {}
      - wait: 4s
      - kubectl: events --types=Warning
    milestones:
      - id: non-root
        handsOn:
          ask:
            en: |-
              In `shop.yaml`, set `runAsNonRoot` to `true`, then apply the file.
            zh-CN: |-
              把 `shop.yaml` 中的 `runAsNonRoot` 改为 `true`，再应用该文件。
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'runAsNonRoot:'
          goal:
            - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[0].securityContext.runAsNonRoot': 'true' } }
        short: { en: runAsNonRoot, zh-CN: runAsNonRoot }
        title: { en: 'runAsNonRoot checks the user, but doesn’t change it', zh-CN: runAsNonRoot 只检查用户，不切换用户 }
        text:
          en: |-
            A **security context** sets a container’s user and privileges. This one forbids root, but the image still runs as root, so the kubelet refuses to create the container. The rolling update stalls, and the old Pod keeps running.
          zh-CN: |-
            **安全上下文**（securityContext）用来设置容器的用户和权限。现在它禁止 root，镜像却仍以 root 运行，所以 kubelet 拒绝创建容器。滚动更新因此卡住，旧 Pod 继续运行。
        look: [nodes]
        subject: [user]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kubelet, resource: pods, subresource: status }
          - { type: request, from: kubectl, resource: events }
        on: { type: output, stdout: '/will run as root/' }
        after: token
  - id: unprivileged
    title: { en: Non-root image, zh-CN: 非 root 镜像 }
    intro: { en: Use an image that doesn’t need root., zh-CN: 换用不需要 root 的镜像。 }
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              selector:
                matchLabels:
                  app: shop
              replicas: 1
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginxinc/nginx-unprivileged:1.29
                      securityContext:
                        runAsNonRoot: true
                        readOnlyRootFilesystem: false
                      volumeMounts:
                        - name: tmp
                          mountPath: /tmp
                  volumes:
                    - name: tmp
                      emptyDir: {}
      - wait: 1s
      - until:
          - pods: { count: 1 }
          - pods: { ready: true, count: 1 }
      - wait: 1s
      - kubectl: exec deploy/shop -- id
    milestones:
      - id: unprivileged
        handsOn:
          ask:
            en: |-
              In `shop.yaml`, change the image to `nginxinc/nginx-unprivileged:1.29`, then apply the file.
            zh-CN: |-
              把 `shop.yaml` 中的镜像改为 `nginxinc/nginx-unprivileged:1.29`，再应用该文件。
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'image:'
          goal:
            - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[0].image': '/^(docker\.io\/)?nginxinc\/nginx-unprivileged:1\.29$/' } }
        short: { en: Non-root image, zh-CN: 非 root 镜像 }
        title: { en: Use an image that’s built for a non-root user, zh-CN: 使用为非 root 用户构建的镜像 }
        text:
          en: |-
            This variant of nginx runs as UID 101, so it passes the check. It listens on port 8080, so a Service would need a new `targetPort`. For your own images, add a numeric `USER` to the Dockerfile.

            `runAsUser` overrides the image’s user, but the program must be able to run that way. The standard nginx image would crash, because only root can write to its cache directory.
          zh-CN: |-
            这个 nginx 镜像以 UID 101 运行，所以通过了检查。它监听 8080 端口，如果有 Service，还要修改 `targetPort`。自己构建镜像时，在 Dockerfile 中用 `USER` 指定数字 UID 即可。

            `runAsUser` 可以覆盖镜像的用户，但程序本身必须支持。标准 nginx 镜像会因此崩溃，因为它的缓存目录只有 root 能写入。
        look: [nodes]
        subject: [user]
        proof: { kind: file, name: shop.yaml, fields: ['image:'] }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
          - { type: stream, to: kubectl }
        on: { type: output, stdout: '/uid=101/' }
        after: non-root
  - id: read-only
    title: { en: Read-only, zh-CN: 只读 }
    intro: { en: Protect the container’s files., zh-CN: 保护容器里的文件。 }
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              selector:
                matchLabels:
                  app: shop
              replicas: 1
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginxinc/nginx-unprivileged:1.29
                      securityContext:
                        runAsNonRoot: true
                        readOnlyRootFilesystem: true
                      volumeMounts:
                        - name: tmp
                          mountPath: /tmp
                  volumes:
                    - name: tmp
                      emptyDir: {}
      - wait: 1s
      - until:
          - pods: { count: 1 }
          - pods: { ready: true, count: 1 }
      - wait: 1s
      - kubectl: exec deploy/shop -- touch /etc/nginx/conf.d/backdoor.conf
    milestones:
      - id: read-only
        handsOn:
          ask:
            en: |-
              In `shop.yaml`, set `readOnlyRootFilesystem` to `true`, then apply the file.
            zh-CN: |-
              把 `shop.yaml` 中的 `readOnlyRootFilesystem` 改为 `true`，再应用该文件。
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'readOnlyRootFilesystem:'
          goal:
            - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem': 'true' } }
        short: { en: Read-only, zh-CN: 只读 }
        title: { en: A read-only root file system prevents tampering, zh-CN: 只读根文件系统防止文件被篡改 }
        text:
          en: |-
            The [[**root file system**]] holds the image’s files. An attacker can no longer change or add files there, which is why the lesson’s `touch` command fails. Volumes are exempt, so this manifest mounts an `emptyDir` at `/tmp` for nginx’s temporary files.
          zh-CN: |-
            [[**根文件系统**]]存放来自镜像的文件。设为只读后，攻击者无法在其中修改或添加文件，所以本课执行的 `touch` 失败了。存储卷不受影响，清单在 `/tmp` 挂载了 `emptyDir`，供 nginx 存放临时文件。
        look: [nodes]
        subject: [file-system]
        proof: { kind: file, name: shop.yaml, fields: ['readOnlyRootFilesystem:', 'mountPath:', 'emptyDir:'] }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
          - { type: stream, to: kubectl }
        on: { type: output, stderr: '/exit code 1/' }
        after: unprivileged
  - id: levels
    title: { en: Security levels, zh-CN: 安全级别 }
    intro: { en: Check which standard the namespace requires., zh-CN: 查看命名空间要求的安全标准。 }
    do:
      - kubectl: get namespace default --show-labels
    milestones:
      - id: levels
        handsOn:
          ask:
            en: |-
              A namespace label can require new Pods to run as non-root. Show the labels of the namespace `default`.
            zh-CN: |-
              命名空间可以通过标签，禁止新 Pod 使用 root。查看命名空间 `default` 的标签。
          form: copy
          goal:
            - says: { en: the labels of the namespace `default`, zh-CN: 命名空间 `default` 的标签 }
              when:
                - output: { stdout: 'kubernetes.io/metadata.name\W+default' }
        short: { en: Levels, zh-CN: 安全级别 }
        title: { en: The Pod Security Standards define three levels, zh-CN: Pod 安全标准分为三级 }
        text:
          en: |-
            No label sets a level here, so the default applies: **privileged**, which allows everything. **baseline** blocks known ways to take over a node, such as mounting its directories. **restricted**, the strictest level, also requires hardening, including a non-root user.

            `restricted` doesn’t require a read-only root file system. An administrator can configure a different default for the whole cluster.
          zh-CN: |-
            这里没有用标签指定级别，所以采用默认的 **privileged**，不做任何限制。**baseline** 禁止挂载节点目录等已知的提权手段。**restricted** 最严格，还要求非 root 运行等加固措施。

            `restricted` 不要求只读根文件系统。管理员可以为整个集群配置其他默认级别。
        look: [nodes]
        subject: [namespace]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: GET, resource: namespaces }
          - { type: response, to: kubectl, resource: namespaces }
        on: { type: output, stdout: '/LABELS/' }
        after: read-only
  - id: enforced
    title: { en: Enforce, zh-CN: 强制执行 }
    intro: { en: Set a standard for the whole namespace., zh-CN: 为整个命名空间设置安全标准。 }
    do:
      - kubectl: label namespace default pod-security.kubernetes.io/enforce=restricted
    milestones:
      - id: enforced
        handsOn:
          ask:
            en: |-
              Make the namespace `default` enforce the strictest level, `restricted`.
            zh-CN: |-
              让命名空间 `default` 强制执行最严格的 `restricted` 级别。
          form: blank
          gap: restricted
          goal:
            - says:
                en: |-
                  the level `restricted` in the namespace’s `enforce` label
                zh-CN: |-
                  命名空间的 `enforce` 标签为 `restricted`
              when:
                - object: { key: namespaces/default, fields: { metadata.labels: '/"pod-security\.kubernetes\.io\/enforce":"restricted"/' } }
        short: { en: Enforce, zh-CN: 强制执行 }
        title: { en: A namespace label enforces a security standard, zh-CN: 用命名空间标签强制执行安全标准 }
        text:
          en: |-
            **Pod Security admission**, a part of kube-apiserver, now checks each new Pod in this namespace. The shop’s Pod doesn’t meet the standard yet, as the warning shows, but existing Pods keep running.

            To check the existing Pods before you enforce a level, add `--dry-run=server` to the command.
          zh-CN: |-
            kube-apiserver 内置的 **Pod 安全准入**（Pod Security admission）现在会检查该命名空间中每个新建的 Pod。警告说明小店的 Pod 还不达标，但已有的 Pod 会继续运行。

            想在强制执行之前先检查已有的 Pod，可以给命令加上 `--dry-run=server`。
        look: [nodes]
        subject: [namespace]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: namespaces }
          - { type: response, to: kubectl, method: PATCH }
        on: { type: output, stdout: '/labeled/' }
        after: levels
    questions:
      - id: violating-template
        after: enforced
        review: { subject: [namespace] }
        premise:
          en: |-
            A Deployment’s Pod template violates the level that its namespace enforces.
          zh-CN: |-
            Deployment 的 Pod 模板不符合命名空间强制执行的安全级别。
        ask: { en: You scale it from 1 to 2 replicas. What happens?, zh-CN: 把它从 1 个副本扩容到 2 个，会怎样？ }
        options:
          - id: no-pod
            text: { en: 'The command succeeds, but no Pod appears', zh-CN: 命令成功，但没有新 Pod }
            right: true
            because:
              en: |-
                The level is enforced on Pods, which the ReplicaSet controller creates later.
              zh-CN: |-
                Pod 安全准入只会拒绝 Pod，而 Pod 是随后由 ReplicaSet 控制器创建的。
          - id: error
            text: { en: The command fails, zh-CN: 命令报错 }
            right: false
            because:
              en: |-
                The level isn’t enforced on Deployments. At most, you get a warning.
              zh-CN: |-
                Pod 安全准入不会拒绝 Deployment，最多给出警告。
          - id: pending
            text: { en: The new Pod stays Pending, zh-CN: 新 Pod 一直 Pending }
            right: false
            because: { en: 'A rejected Pod is never stored, so it has no status.', zh-CN: 被拒绝的 Pod 不会被保存，也就没有状态。 }
  - id: rejected
    title: { en: Rejected, zh-CN: 被拒绝 }
    intro: { en: Add a replica., zh-CN: 增加一个副本。 }
    do:
      - kubectl: scale deployment shop --replicas=2
    milestones:
      - id: rejected
        handsOn:
          ask:
            en: |-
              Scale the Deployment `shop` to 2 replicas.
            zh-CN: |-
              把 Deployment `shop` 扩容到 2 个副本。
          form: goal
          goal:
            - object: { key: deployments/default/shop, fields: { spec.replicas: '2' } }
        short: { en: Rejected, zh-CN: 被拒绝 }
        title: { en: 'The Deployment is accepted, but its Pod is rejected', zh-CN: Deployment 被接受，Pod 却被拒绝 }
        text:
          en: |-
            kubectl printed `scaled`, yet there’s still one Pod. The ReplicaSet controller tried to create the second, so it received the error instead of you. If the remaining Pod were deleted, its replacement would be rejected too, and the shop would be down.
          zh-CN: |-
            kubectl 输出了 `scaled`，Pod 却仍然只有一个。创建 Pod 的是 ReplicaSet 控制器，所以收到报错的是它。如果现有的 Pod 被删除，替补的 Pod 同样会被拒绝，小店就会中断服务。
        look: [nodes]
        subject: [workload]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods }
          - { type: response, toKind: kube-controller-manager, status: '403' }
        on: { type: storage, op: put, resource: deployments, object: default/shop, conditions: '/FailedCreate/' }
        after: enforced
  - id: event
    title: { en: FailedCreate, zh-CN: FailedCreate }
    intro: { en: Find the error., zh-CN: 查找报错。 }
    do:
      - kubectl: events --types=Warning
    milestones:
      - id: event
        handsOn:
          ask:
            en: |-
              There’s no Pod to describe. Find the error in the events.
            zh-CN: |-
              没有 Pod 可供查看，请到事件中查找报错。
          form: copy
          goal:
            - says:
                en: |-
                  the `FailedCreate` event of the ReplicaSet
                zh-CN: |-
                  ReplicaSet 的 `FailedCreate` 事件
              when:
                - output: { stdout: violates }
        short: { en: FailedCreate, zh-CN: FailedCreate }
        title: { en: The ReplicaSet’s events list the missing settings, zh-CN: ReplicaSet 的事件列出了缺少的设置 }
        text:
          en: |-
            Three settings are missing. The container must forbid gaining privileges through programs such as sudo. It must drop its [[**capabilities**]], which are individual privileges of root. And it needs a **seccomp** profile, which filters its calls to the kernel.

            `kubectl describe replicaset --show-events` shows the same event.
          zh-CN: |-
            还缺三项设置：禁止通过 sudo 等程序提权；放弃所有 [[**capabilities**]]，即从 root 权限中拆分出的各项特权；启用 **seccomp**，过滤容器发起的系统调用。

            `kubectl describe replicaset --show-events` 也能看到这条事件。
        look: [nodes]
        subject: [namespace]
        proof: { kind: output }
        marks: ['FailedCreate']
        hops:
          - { type: request, from: kubectl, resource: events }
          - { type: response, to: kubectl, resource: events }
        on: { type: output, stdout: '/FailedCreate/' }
        after: rejected
  - id: admitted
    title: { en: Admitted, zh-CN: 通过准入 }
    intro: { en: Meet the standard., zh-CN: 满足安全标准。 }
    do:
      - kubectl: apply -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              selector:
                matchLabels:
                  app: shop
              replicas: 2
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginxinc/nginx-unprivileged:1.29
                      securityContext:
                        runAsNonRoot: true
                        readOnlyRootFilesystem: true
                        allowPrivilegeEscalation: false
                        capabilities:
                          drop: [ALL]
                        seccompProfile:
                          type: RuntimeDefault
                      volumeMounts:
                        - name: tmp
                          mountPath: /tmp
                  volumes:
                    - name: tmp
                      emptyDir: {}
      - wait: 5s
      - wait: 1s
      - until:
          - pods: { count: 2 }
          - pods: { ready: true, count: 2 }
      - wait: 1s
      - kubectl: get pods
    milestones:
      - id: admitted
        handsOn:
          ask:
            en: |-
              We’ve added the three settings to `shop.yaml`. Fill in `allowPrivilegeEscalation`, then apply the file.
            zh-CN: |-
              这三项设置已加入 `shop.yaml`。补上 `allowPrivilegeEscalation` 的值，再应用该文件。
          clearsValue: true
          form: copy
          line: [nano shop.yaml, kubectl apply -f shop.yaml]
          edits: 'allowPrivilegeEscalation:'
          goal:
            - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation': 'false' } }
        short: { en: Admitted, zh-CN: 通过准入 }
        title: { en: Pods that meet the standard are admitted, zh-CN: 符合标准的 Pod 通过了准入 }
        text:
          en: |-
            Both replicas are running. Use this security context as the starting point for your own apps. On a real node, the kernel enforces the three new settings. In Vitrine they’re only admission rules, so dropping capabilities has no effect at run time.
          zh-CN: |-
            两个副本都运行起来了。你自己的应用也可以从这份安全上下文开始。在真实节点上，新增的三项设置由内核强制执行；Vitrine 只在准入时检查它们，放弃 capabilities 在运行时没有效果。
        look: [nodes]
        subject: [workload]
        proof: { kind: file, name: shop.yaml, fields: ['allowPrivilegeEscalation:', 'capabilities:', 'drop:', 'seccompProfile:', 'type:'] }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
          - { type: request, from: kubectl, resource: pods }
        on: { type: output, stdout: '/READY/' }
        after: event
recap:
  - lead: { en: '2 identities', zh-CN: '2 种身份' }
    text:
      en: |-
        A container runs as a Linux user, and its Pod calls the API as a ServiceAccount. Limit both.
      zh-CN: |-
        容器以 Linux 用户的身份运行，Pod 以 ServiceAccount 的身份访问 API，两者都要限制权限。
  - lead: { en: UID 101, zh-CN: UID 101 }
    text:
      en: |-
        `runAsNonRoot` only checks the user. With a read-only root file system, mount volumes where the app writes.
      zh-CN: |-
        `runAsNonRoot` 只负责检查用户。根文件系统只读时，要为应用写入的目录挂载存储卷。
  - lead: { en: '1 of 2', zh-CN: '1/2 就绪' }
    text:
      en: |-
        Pod Security admission rejects Pods, not Deployments. If Pods are missing, read the ReplicaSet’s events.
      zh-CN: |-
        Pod 安全准入拒绝的是 Pod，而不是 Deployment。缺少 Pod 时，查看 ReplicaSet 的事件。
challenges:
  - id: read-only-blog
    title: { en: Run the blog with a read-only root file system, zh-CN: 让博客在只读根文件系统上运行 }
    from: admitted
    compare:
      en: |-
        `blog.yaml` meets the `restricted` standard, but its Pod won’t stay up. Read it with `cat blog.yaml` and apply it, then find the cause and fix it. Keep the image and the security context. You can compare it with `shop.yaml`.
      zh-CN: |-
        `blog.yaml` 符合 `restricted` 标准，它的 Pod 却无法正常运行。先用 `cat blog.yaml` 查看，再应用该文件，找出原因并修复，不要改动镜像和安全上下文。可以参考 `shop.yaml`。
    hint:
      en: |-
        After you apply the file, read the log of the blog’s Pod. Which directory does nginx try to write to?

        Mount an `emptyDir` at `/tmp`: run `nano blog.yaml`, and add the last six lines of `shop.yaml` with the same indentation. Then run `kubectl apply -f blog.yaml`.
      zh-CN: |-
        应用文件后，查看博客 Pod 的日志。nginx 想写入哪个目录？

        在 `/tmp` 挂载 `emptyDir`：运行 `nano blog.yaml`，把 `shop.yaml` 的最后六行按相同缩进加到末尾，再运行 `kubectl apply -f blog.yaml`。
    solved:
      en: |-
        A volume isn’t part of the root file system, so nginx can write its temporary files there. Its programs and configuration remain read-only.
      zh-CN: |-
        存储卷不属于根文件系统，所以 nginx 可以在其中写入临时文件，而程序和配置仍然是只读的。
    goal:
      - says:
          en: |-
            `blog` has its original image and a read-only root file system
          zh-CN: |-
            `blog` 使用原来的镜像，根文件系统为只读
        when:
          - object: { key: deployments/default/blog, fields: { 'spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem': 'true' } }
          - object: { key: deployments/default/blog, fields: { 'spec.template.spec.containers[0].image': 'nginxinc/nginx-unprivileged:1.29' } }
      - says: { en: All Pods of `blog` are ready, zh-CN: '`blog` 的所有 Pod 都已就绪' }
        when:
          - pods: { prefix: blog-, ready: true }
          - pods: { prefix: blog-, ready: false, count: 0 }
          # A crashing container is ready for a moment, so readiness alone isn't enough.
          - object: { key: deployments/default/blog, fields: { 'spec.template.spec.containers[0].volumeMounts': '/"\/tmp\/?"/' } }
  - id: own-account
    title: { en: Give the shop its own ServiceAccount, zh-CN: 为小店创建专用的 ServiceAccount }
    from: admitted
    compare:
      en: |-
        Create a ServiceAccount named `shop`, and run both of the shop’s Pods with it. The shop never calls the API, so its containers must have no token. The manifest is `shop.yaml`.
      zh-CN: |-
        创建名为 `shop` 的 ServiceAccount，并让小店的两个 Pod 都使用它。小店不访问 API，所以容器里不能有令牌。清单是 `shop.yaml`。
    hint:
      en: |-
        Run `kubectl explain pod.spec`, and look for the fields with “ServiceAccount” in their names.

        Run `kubectl create serviceaccount shop`. In `shop.yaml`, add `serviceAccountName: shop` and `automountServiceAccountToken: false` above `containers`, with the same indentation. Then run `kubectl apply -f shop.yaml`.
      zh-CN: |-
        运行 `kubectl explain pod.spec`，查找名称中带有 ServiceAccount 的字段。

        运行 `kubectl create serviceaccount shop`。在 `shop.yaml` 的 `containers` 上方，以相同缩进加入 `serviceAccountName: shop` 和 `automountServiceAccountToken: false`，再运行 `kubectl apply -f shop.yaml`。
    solved:
      en: |-
        Permissions that are granted to `default` no longer apply to the shop, and its containers have no token to steal. A Pod’s ServiceAccount can’t change, so the Deployment replaced the Pods.
      zh-CN: |-
        授予 `default` 的权限不再影响小店，容器里也没有可窃取的令牌。Pod 的 ServiceAccount 不能修改，所以 Deployment 替换了 Pod。
    goal:
      - says:
          en: |-
            Both Pods are ready, with the ServiceAccount `shop`
          zh-CN: |-
            两个 Pod 都已就绪，且使用 ServiceAccount `shop`
        when:
          - object: { key: deployments/default/shop, fields: { spec.template.spec.serviceAccountName: shop, status.updatedReplicas: '2', status.replicas: '2', status.readyReplicas: '2' } }
          - event: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', serviceAccount: shop, ready: 'True' }
      - says: { en: The new Pods have no token, zh-CN: 新 Pod 没有挂载令牌 }
        when:
          - event: { type: storage, op: put, resource: pods, object: '/^default\/shop-/', serviceAccount: shop, mountsToken: 'false', ready: 'True' }
tests:
  solutions:
    non-root:
      - kubectl: nano shop.yaml
      - edit: { from: 'runAsNonRoot: false', to: 'runAsNonRoot: true' }
      - kubectl: kubectl apply -f shop.yaml
    unprivileged:
      - kubectl: nano shop.yaml
      - edit: { from: 'nginx:1.29', to: 'nginxinc/nginx-unprivileged:1.29' }
      - kubectl: kubectl apply -f shop.yaml
    read-only:
      - kubectl: nano shop.yaml
      - edit: { from: 'Filesystem: false', to: 'Filesystem: true' }
      - kubectl: kubectl apply -f shop.yaml
    admitted:
      - kubectl: nano shop.yaml
      - edit: { from: 'Escalation: ', to: 'Escalation: false' }
      - kubectl: kubectl apply -f shop.yaml
    read-only-blog:
      - kubectl: nano blog.yaml
      - edit:
          from: RuntimeDefault
          to: |-
            RuntimeDefault
                      volumeMounts: [{ name: tmp, mountPath: /tmp/ }]
                  volumes: [{ name: tmp, emptyDir: {} }]
      - kubectl: apply -f blog.yaml
    own-account:
      - kubectl: create serviceaccount shop
      - kubectl: patch deployment shop -p '{"spec":{"template":{"spec":{"serviceAccountName":"shop","automountServiceAccountToken":false}}}}'
  attempts:
    - handsOn: root
      if: it uses whoami
      outcome: reached
      do:
        - kubectl: exec deploy/shop -- whoami
    - handsOn: root
      if: it runs outside the container
      outcome: open
      do:
        - kubectl: id
    - handsOn: token
      if: it uses the long format
      outcome: reached
      do:
        - kubectl: exec deploy/shop -- ls -l /var/run/secrets/kubernetes.io/serviceaccount
    - handsOn: token
      if: it lists another directory
      outcome: open
      do:
        - kubectl: exec deploy/shop -- ls /
    - handsOn: non-root
      if: it uses sed
      outcome: reached
      do:
        - kubectl: sed /runAsNonRoot/s/false/true/ shop.yaml | kubectl apply -f -
    - handsOn: non-root
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: apply -f shop.yaml
    - handsOn: unprivileged
      if: it uses set image
      outcome: reached
      do:
        - kubectl: set image deploy/shop web=nginxinc/nginx-unprivileged:1.29
    - handsOn: unprivileged
      if: it changes only the tag
      outcome: open
      do:
        - kubectl: set image deploy/shop web=nginx:1.28
    - handsOn: read-only
      if: it uses sed
      outcome: reached
      do:
        - kubectl: sed s/false/true/ shop.yaml | kubectl apply -f -
    - handsOn: read-only
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: apply -f shop.yaml
    - handsOn: levels
      if: it describes the namespace
      outcome: reached
      do:
        - kubectl: describe ns default
    - handsOn: levels
      if: the list has no labels
      outcome: open
      do:
        - kubectl: get namespace default
    - handsOn: enforced
      if: it uses a short name
      outcome: reached
      do:
        - kubectl: label ns default pod-security.kubernetes.io/enforce=restricted
    - handsOn: enforced
      if: it sets a weaker level
      outcome: open
      do:
        - kubectl: label namespace default pod-security.kubernetes.io/enforce=baseline
    - handsOn: rejected
      if: it uses a short name
      outcome: reached
      do:
        - kubectl: scale deploy/shop --replicas 2
    - handsOn: rejected
      if: it scales to 3
      outcome: open
      do:
        - kubectl: scale deploy/shop --replicas 3
    - handsOn: event
      if: it describes the ReplicaSets
      outcome: reached
      do:
        - kubectl: describe rs
    - handsOn: event
      if: it describes the Pod
      outcome: open
      do:
        - kubectl: describe pods
    - handsOn: admitted
      if: it uses sed
      outcome: reached
      do:
        - kubectl: sed '/Escalation/s/$/false/' shop.yaml | kubectl apply -f -
    - handsOn: admitted
      if: it allows escalation
      outcome: open
      do:
        - kubectl: sed '/Escalation/s/$/true/' shop.yaml | kubectl apply -f -
    - challenge: read-only-blog
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: apply -f blog.yaml
    - challenge: read-only-blog
      if: it makes the file system writable
      outcome: open
      do:
        - kubectl: sed /readOnly/s/true/false/ blog.yaml | kubectl apply -f -
