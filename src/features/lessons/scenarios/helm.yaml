# Installs a chart, upgrades and rolls back its release, and compares Helm with Kustomize and GitOps.
formatVersion: 1
name: helm
title: { en: 'Helm: how do you package and release an app?', zh-CN: Helm：如何打包和发布应用？ }
about:
  en: |-
    The shop needs nearly the same manifests in staging and in production, and copies would drift apart. **Helm** generates them from one package, called a [[**chart**]]. A colleague has installed the chart in `./web` for staging. You’ll release it to production.
  zh-CN: |-
    预发环境和生产环境的清单几乎相同，各存一份又容易改漏。**Helm** 用同一个软件包生成这些清单，这个包叫 [[**chart**]]。同事已用 `./web` 中的 chart 部署了预发环境（staging），现在由你发布到生产环境。
moment: rolled-back
seed: 1
topology: { etcd: 1, nodes: 2 }
view: releases
look: [nodes]
prepare:
  - kubectl: helm install staging ./web
    files:
      web/Chart.yaml: |
        apiVersion: v2
        name: web
        version: 1.0.0
      web/values.yaml: |
        replicas: 1
        tag: "1.28"
      web/templates/deployment.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: {{ .Release.Name }}
        spec:
          selector:
            matchLabels:
              app: {{ .Release.Name }}
          replicas: {{ .Values.replicas }}
          template:
            metadata:
              labels:
                app: {{ .Release.Name }}
            spec:
              containers:
                - name: web
                  image: nginx:{{ .Values.tag }}
      web/templates/service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: {{ .Release.Name }}
        spec:
          selector:
            app: {{ .Release.Name }}
          ports:
            - port: 80
  - until:
      - pods: { ready: true }
  - wait: 1s
chapters:
  - id: chart
    title: { en: Chart, zh-CN: Chart }
    intro: { en: Look inside the chart., zh-CN: 查看 chart 的内容。 }
    do:
      - kubectl: helm show values ./web
    milestones:
      - id: chart
        handsOn:
          ask: { en: Show the settings that the chart offers., zh-CN: 查看这个 chart 提供了哪些配置项。 }
          form: copy
          goal:
            - says: { en: the chart’s default values, zh-CN: chart 的默认 values }
              when:
                - output: { stdout: 'tag: "1\.28"' }
        short: { en: Chart, zh-CN: Chart }
        title: { en: A chart contains templates and default values, zh-CN: chart 由模板和默认值组成 }
        text:
          en: |-
            A **template** is a manifest with placeholders in double braces, which Helm fills in with [[**values**]]. The chart’s [[`values.yaml`]] holds the defaults: one replica, and the image tag 1.28.

            This chart is a directory on your computer. Most software that you add to a cluster, such as a gateway controller, is published as a chart in a repository or registry.
          zh-CN: |-
            [[**模板**]]是带有双花括号占位符的清单，Helm 用 [[**values**]]（配置值）填充它们。默认值写在 chart 的 [[`values.yaml`]] 里：1 个副本，镜像 tag 为 1.28。

            这个 chart 是你电脑上的一个目录。网关控制器等常用软件，大多以 chart 的形式发布在 chart 仓库或镜像仓库中。
        look: [nodes]
        subject: [chart]
        proof: { kind: output }
        on: { type: output, stdout: '/tag:/' }
  - id: rendered
    title: { en: Render, zh-CN: 渲染 }
    intro: { en: Preview the manifests., zh-CN: 预览生成的清单。 }
    do:
      - kubectl: helm template shop ./web --set replicas=2
    milestones:
      - id: rendered
        handsOn:
          ask:
            en: |-
              Preview the manifests for `shop`, with `replicas` set to 2.
            zh-CN: |-
              预览 `shop` 的清单，把 `replicas` 设为 2。
          form: blank
          gap: replicas=2
          goal:
            - says:
                en: |-
                  manifests with 2 replicas, from `--set replicas=2`
                zh-CN: |-
                  用 `--set replicas=2` 生成的清单
              when:
                - output: { stdout: '  replicas: 2\n' }
        short: { en: Render, zh-CN: 渲染 }
        title: { en: Helm renders ordinary manifests, zh-CN: Helm 渲染出的是普通清单 }
        text:
          en: |-
            [[`--set`]] overrides one value, and the others keep their defaults. Helm renders the template on your computer, and `helm template` only prints the result, so the cluster is unchanged. Move the slider to render another replica count.

            Like kubectl, Helm is a client, and needs no controller in the cluster.
          zh-CN: |-
            [[`--set`]] 覆盖指定的值，其余仍用默认值。模板在你的电脑上渲染，`helm template` 只输出结果，不会改动集群。拖动滑块，可以换一个副本数重新渲染。

            Helm 和 kubectl 一样是客户端，集群里不需要安装控制器。
        look: [nodes]
        subject: []
        proof: { kind: output }
        marks: ['replicas: 2']
        on: { type: output, stdout: '/replicas: 2/' }
        after: chart
  - id: installed
    title: { en: Install, zh-CN: 安装 }
    intro: { en: Install the chart., zh-CN: 安装 chart。 }
    do:
      - kubectl: helm install shop ./web --set replicas=2
    milestones:
      - id: installed
        handsOn:
          ask:
            en: |-
              Use `helm install` with the name `shop`, the chart `./web` and 2 replicas.
            zh-CN: |-
              用同样的参数运行 `helm install`：名称为 `shop`，chart 为 `./web`，2 个副本。
          form: goal
          goal:
            - says:
                en: |-
                  revision 1 of the release `shop`, with the status `deployed`
                zh-CN: |-
                  release `shop` 的修订版本 1，状态为 `deployed`
              when:
                - object: { key: secrets/default/sh.helm.release.v1.shop.v1, fields: { metadata.labels.status: deployed } }
            - object: { key: deployments/default/shop, fields: { spec.replicas: '2', 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
        short: { en: Install, zh-CN: 安装 }
        title: { en: A release is one installation of a chart, zh-CN: chart 每安装一次，就是一个 release }
        text:
          en: |-
            Helm created a Deployment and a Service, which together form the [[**release**]] [[`shop`]]. It also recorded revision 1: the chart, your values and the manifests. By default, each revision is stored in a Secret, so your colleagues see the same history.

            `helm list` shows the releases in a namespace. In practice, staging and production run in separate namespaces or clusters.
          zh-CN: |-
            Helm 创建了 Deployment 和 Service，它们组成名为 [[`shop`]] 的 [[**release**]]。chart、values 和清单被记为修订版本（revision）1。修订版本默认存放在 Secret 中，所以同事也能看到。

            `helm list` 可以列出命名空间中的 release。实际工作中，预发和生产环境会使用不同的命名空间或集群。
        look: [nodes]
        subject: [release/shop]
        proof: { kind: output }
        marks: ['REVISION']
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '2' }
        after: rendered
    questions:
      - id: forgotten
        after: installed
        review: { subject: [revision/shop.v1] }
        premise:
          en: |-
            A chart defaults to one replica. You installed it with `--set replicas=2`.
          zh-CN: |-
            chart 默认只有 1 个副本，你安装时指定了 `--set replicas=2`。
        ask:
          en: |-
            You upgrade with only `--set tag=1.29`. How many replicas run afterward?
          zh-CN: |-
            升级时只指定 `--set tag=1.29`，之后有几个副本？
        options:
          - id: one
            text: { en: One, zh-CN: '1 个' }
            right: true
            because:
              en: |-
                If you pass any values, Helm combines them with the chart’s defaults, not with your earlier values.
              zh-CN: |-
                只要传入了 values，Helm 就以 chart 的默认值为基础，不再沿用上次的值。
          - id: two
            text: { en: Two, zh-CN: '2 个' }
            right: false
            because:
              en: |-
                That would require `--reuse-values`, or passing the replica count again.
              zh-CN: |-
                除非加上 `--reuse-values`，或再次指定副本数。
  - id: upgraded
    title: { en: Upgrade, zh-CN: 升级 }
    intro: { en: Upgrade the image., zh-CN: 升级镜像。 }
    do:
      - kubectl: helm upgrade shop ./web --set tag=1.29
      - until:
          - pods: { prefix: shop-, count: 1 }
      - wait: 1s
      - kubectl: helm get values shop
    milestones:
      - id: upgraded
        handsOn:
          ask:
            en: |-
              Upgrade the release, setting only `tag` to 1.29.
            zh-CN: |-
              升级这个 release，只把 `tag` 设为 1.29。
          form: blank
          gap: tag=1.29
          goal:
            - says:
                en: |-
                  revision 2 of the release `shop`, with the status `deployed`
                zh-CN: |-
                  release `shop` 的修订版本 2，状态为 `deployed`
              when:
                - object: { key: secrets/default/sh.helm.release.v1.shop.v2, fields: { metadata.labels.status: deployed } }
            - object: { key: deployments/default/shop, fields: { spec.replicas: ['1', '2'], 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
        short: { en: Upgrade, zh-CN: 升级 }
        title: { en: An upgrade with new values drops the old ones, zh-CN: 传入新值升级时，旧值不会保留 }
        text:
          en: |-
            Each upgrade adds a revision. Revision 2 has the new image, but the shop has lost a replica, because Helm applied your new value to the chart’s defaults. The earlier [[`--set`]] no longer counts.

            `--reuse-values` starts from the previous revision’s values instead, but ignores new defaults in a newer chart. `helm get values shop` shows the values that you supplied.
          zh-CN: |-
            每次升级都会新增一个修订版本。修订版本 2 换了镜像，小店却少了一个副本：Helm 把新值叠加在 chart 的默认值上，上次的 [[`--set`]] 已经失效。

            `--reuse-values` 会沿用上一个修订版本的值，但也会忽略新版 chart 的默认值。`helm get values shop` 可以查看你传入的值。
        look: [nodes]
        subject: []
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
          - { type: request, from: kubectl, method: GET, resource: secrets }
        on: { type: output, stdout: '/USER-SUPPLIED/' }
        after: installed
  - id: values-file
    title: { en: Values file, zh-CN: values 文件 }
    intro: { en: Keep the values in a file., zh-CN: 把 values 写进文件。 }
    do:
      - kubectl: helm upgrade shop ./web -f prod.yaml
        files:
          prod.yaml: |
            replicas: 2
            tag: "1.29"
    milestones:
      - id: values-file
        handsOn:
          ask:
            en: |-
              `prod.yaml` contains both values. Upgrade `shop` again, with `-f prod.yaml` instead of `--set`.
            zh-CN: |-
              `prod.yaml` 包含这两个值。再次升级 `shop`，这次用 `-f prod.yaml` 代替 `--set`。
          form: goal
          goal:
            - says:
                en: |-
                  revision 3 of the release `shop`, with the status `deployed`
                zh-CN: |-
                  release `shop` 的修订版本 3，状态为 `deployed`
              when:
                - object: { key: secrets/default/sh.helm.release.v1.shop.v3, fields: { metadata.labels.status: deployed } }
            - object: { key: deployments/default/shop, fields: { spec.replicas: '2', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
        short: { en: Values file, zh-CN: values 文件 }
        title: { en: Keep each environment’s values in a file, zh-CN: 每个环境使用一个 values 文件 }
        text:
          en: |-
            The second replica is back. Pass the same **values file** to every upgrade, and keep it in Git, where changes can be reviewed. The file overrides the chart’s defaults, and `--set` overrides the file.

            Quote a tag such as `"1.30"`, or YAML reads it as the number 1.3.
          zh-CN: |-
            第二个副本恢复了。每次升级都应传入同一个 **values 文件**，并把它放进 Git，方便评审。文件会覆盖 chart 的默认值，`--set` 又会覆盖文件。

            `"1.30"` 这样的 tag 要加引号，否则 YAML 会把它解析成数字 1.3。
        look: [nodes]
        subject: []
        proof: { kind: file, name: prod.yaml }
        marks: ['REVISION']
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '2' }
        after: upgraded
    questions:
      - id: after-failure
        after: values-file
        review: { subject: [revision/shop.v3] }
        premise:
          en: |-
            Suppose that you upgrade with `--wait`, and the new Pod never becomes ready.
          zh-CN: |-
            假设升级时加了 `--wait`，而新 Pod 始终无法就绪。
        ask: { en: What will Helm do with the Deployment when the wait times out?, zh-CN: 等待超时后，Helm 会怎样处理 Deployment？ }
        options:
          - id: restores
            text: { en: It restores the previous version, zh-CN: 恢复到上一个版本 }
            right: false
            because:
              en: |-
                Helm rolls back automatically only if you pass a flag for that.
              zh-CN: |-
                只有指定了相应参数，Helm 才会自动回滚。
          - id: leaves
            text: { en: It leaves the change in place, zh-CN: 保留这次修改 }
            right: true
            because: { en: 'Helm marks the revision as failed, and exits.', zh-CN: Helm 只把该修订版本标记为失败，然后退出。 }
          - id: deletes
            text: { en: It deletes the Deployment, zh-CN: 删除 Deployment }
            right: false
            because: { en: A failed upgrade doesn’t uninstall the release., zh-CN: 升级失败不会卸载 release。 }
  - id: failed
    title: { en: Failed upgrade, zh-CN: 升级失败 }
    intro: { en: Upgrade to a tag that doesn’t exist., zh-CN: 升级到一个不存在的镜像 tag。 }
    do:
      - kubectl: helm upgrade shop ./web -f prod.yaml --set tag=1.299 --wait --timeout=20s
    milestones:
      - id: failed
        handsOn:
          ask:
            en: |-
              Upgrade to the mistyped tag 1.299, and wait up to 20 seconds for the Pods.
            zh-CN: |-
              升级到写错的 tag 1.299，并等待 Pod 就绪，最多 20 秒。
          form: blank
          gap: '1.299'
          goal:
            - says:
                en: |-
                  revision 4 of the release `shop`, with the status `failed`
                zh-CN: |-
                  release `shop` 的修订版本 4，状态为 `failed`
              when:
                - object: { key: secrets/default/sh.helm.release.v1.shop.v4, fields: { metadata.labels.status: failed } }
            - object: { key: deployments/default/shop, fields: { spec.replicas: ['1', '2'], 'spec.template.spec.containers[0].image': 'nginx:1.299' } }
        short: { en: Failed upgrade, zh-CN: 升级失败 }
        title: { en: A failed upgrade stays in the cluster, zh-CN: 升级失败后，修改仍留在集群中 }
        text:
          en: |-
            The image can’t be pulled, so revision 4 has failed. The old Pods keep running, but the [[Deployment]] still has the wrong tag. Without `--wait`, Helm would have reported success as soon as kube-apiserver accepted the manifests.

            With `--atomic`, Helm waits and rolls back a failed upgrade. Vitrine models Helm 3; Helm 4 renames this flag to `--rollback-on-failure`.
          zh-CN: |-
            镜像拉取不到，修订版本 4 失败了。旧 Pod 还在运行，但 [[Deployment]] 里仍是错误的 tag。如果不加 `--wait`，kube-apiserver 一接受清单，Helm 就会报告成功。

            加上 `--atomic`，Helm 会等待就绪，并在失败时自动回滚。Vitrine 模拟的是 Helm 3，该参数在 Helm 4 中改名为 `--rollback-on-failure`。
        look: [nodes]
        subject: []
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: cri, call: PullImage }
          - { type: request, from: kubectl, method: PUT, resource: secrets }
        on: { type: output, stderr: '/UPGRADE FAILED/' }
        after: values-file
  - id: history
    title: { en: History, zh-CN: 历史 }
    intro: { en: List the revisions., zh-CN: 列出修订版本。 }
    do:
      - kubectl: helm history shop
    milestones:
      - id: history
        handsOn:
          ask:
            en: |-
              Use `helm history` to list the revisions of `shop`.
            zh-CN: |-
              用 `helm history` 列出 `shop` 的修订版本。
          form: goal
          goal:
            - says: { en: the history of the release `shop`, zh-CN: release `shop` 的历史 }
              when:
                - event: { type: command, line: '/hist/' }
                - output: { stdout: failed }
        short: { en: History, zh-CN: 历史 }
        title: { en: The history shows the last successful revision, zh-CN: 从历史中找到最后一次成功的发布 }
        text:
          en: |-
            Revision 3 is still marked [[`deployed`]], because no later upgrade succeeded. A status records the result of a Helm command. It doesn’t change if the Pods fail later, so check their health with kubectl.
          zh-CN: |-
            之后没有成功的升级，所以修订版本 3 仍标记为 [[`deployed`]]。这里的状态只记录 Helm 命令的结果，Pod 之后出了故障也不会更新，运行状况还是要用 kubectl 查看。
        look: [nodes]
        subject: [revision/shop.v3]
        proof: { kind: output }
        marks: ['deployed']
        hops:
          - { type: request, from: kubectl, resource: secrets }
          - { type: response, to: kubectl, resource: secrets }
        on: { type: output, stdout: '/superseded/' }
        after: failed
  - id: rolled-back
    title: { en: Rollback, zh-CN: 回滚 }
    intro: { en: Restore the last successful revision., zh-CN: 恢复到最后一次成功的修订版本。 }
    do:
      - kubectl: helm rollback shop 3
    milestones:
      - id: rolled-back
        handsOn:
          ask: { en: 'Roll back to the last successful revision, by its number.', zh-CN: 按编号回滚到最后一次成功的修订版本。 }
          form: blank
          gap: '3'
          goal:
            - says:
                en: |-
                  revision 5 of the release `shop`, with the status `deployed`
                zh-CN: |-
                  release `shop` 的修订版本 5，状态为 `deployed`
              when:
                - object: { key: secrets/default/sh.helm.release.v1.shop.v5, fields: { metadata.labels.status: deployed } }
            - object: { key: deployments/default/shop, fields: { spec.replicas: '2', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
        short: { en: Rollback, zh-CN: 回滚 }
        title: { en: A rollback adds a new revision, zh-CN: 回滚也会新增一个修订版本 }
        text:
          en: |-
            Revision 5 is a copy of revision 3, and the broken Pod is gone. Helm restores all objects of the release, whereas `kubectl rollout undo` restores one workload’s Pod template. Neither restores the data in a volume or database.
          zh-CN: |-
            修订版本 5 复制了修订版本 3 的内容，出错的 Pod 已被删除。Helm 会恢复 release 的所有对象，而 `kubectl rollout undo` 只恢复一个工作负载的 Pod 模板。两者都不会恢复存储卷或数据库中的数据。
        look: [nodes]
        subject: [revision/shop.v3, revision/shop.v5]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: POST, resource: secrets }
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/shop-/' }
        after: history
  - id: kustomize
    title: { en: Kustomize, zh-CN: Kustomize }
    intro: { en: Deploy an app without templates., zh-CN: 不用模板部署应用。 }
    do:
      - kubectl: apply -k prod
        files:
          base/blog.yaml: |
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
                      image: nginx:1.28
          base/kustomization.yaml: |
            resources: [blog.yaml]
          prod/kustomization.yaml: |
            resources: [../base]
            images:
              - name: nginx
                newTag: "1.29"
    milestones:
      - id: kustomize
        handsOn:
          ask:
            en: |-
              The blog has no chart. Apply its directory `prod` with Kustomize.
            zh-CN: |-
              博客没有 chart。用 Kustomize 应用它的 `prod` 目录。
          form: copy
          goal:
            - object: { key: deployments/default/blog, fields: { spec.replicas: '1', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
        short: { en: Kustomize, zh-CN: Kustomize }
        title: { en: 'For a few differences, Kustomize is enough', zh-CN: 差异不多时，Kustomize 就够了 }
        text:
          en: |-
            **Kustomize** is built into kubectl. It takes plain manifests, the base, and applies the changes in an overlay, without templates or releases. That’s often enough for your own apps. Choose Helm if others install your app, or if you need conditions and loops.
          zh-CN: |-
            **Kustomize** 内置于 kubectl，它在普通清单（base）上叠加差异（overlay），没有模板，也没有 release。部署自己的应用，这通常就够了。要分发给别人，或需要条件和循环时，再选 Helm。
        look: [nodes]
        subject: [workload/blog]
        proof: { kind: file, name: prod/kustomization.yaml }
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/blog-/' }
        on: { type: storage, op: put, resource: deployments, object: default/blog, readyReplicas: '1' }
        after: rolled-back
  - id: gitops
    title: { en: GitOps, zh-CN: GitOps }
    intro: { en: Change the release without Helm., zh-CN: 绕过 Helm 修改应用。 }
    do:
      - kubectl: scale deployment shop --replicas=1
    milestones:
      - id: gitops
        handsOn:
          ask:
            en: |-
              Bypass Helm: use kubectl to scale the Deployment `shop` to 1 replica.
            zh-CN: |-
              绕过 Helm，用 kubectl 把 Deployment `shop` 缩容到 1 个副本。
          form: goal
          goal:
            - object: { key: deployments/default/shop, fields: { spec.replicas: '1', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
        short: { en: GitOps, zh-CN: GitOps }
        title: { en: 'Helm doesn’t watch for drift, but GitOps can', zh-CN: Helm 不监控配置漂移，GitOps 可以 }
        text:
          en: |-
            Revision 5 specifies two replicas, but the [[Deployment]] now has one. This **drift** lasts until the next upgrade or rollback. With **GitOps**, a controller such as Argo CD or Flux continuously compares the cluster with the charts or manifests in Git, and can fix drift.

            On a team that uses GitOps, you release by merging a change to the values file, and roll back by reverting that commit. For Helm releases, Flux detects drift only if you enable it. Vitrine doesn’t simulate these controllers.
          zh-CN: |-
            修订版本 5 记录的是 2 个副本，[[Deployment]] 却只有 1 个，这叫**配置漂移**，要到下次升级或回滚才会纠正。采用 **GitOps** 后，Argo CD、Flux 等控制器会持续对比集群与 Git 中的配置，并可自动纠正。

            在采用 GitOps 的团队里，合并对 values 文件的修改就是发布，撤销该提交就是回滚。对于 Helm release，Flux 的漂移检测需要手动开启。Vitrine 没有模拟这类控制器。
        look: [nodes]
        subject: [revision/shop.v5]
        proof: { kind: output }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: request, fromKind: kube-controller-manager, method: DELETE, resource: pods }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/shop-/' }
        after: kustomize
recap:
  - lead: { en: '1 chart', zh-CN: '1 个 chart' }
    text:
      en: |-
        Helm renders a chart’s templates with your values. Each installation is a release.
      zh-CN: |-
        Helm 用你的 values 渲染 chart 的模板，每次安装得到一个 release。
  - lead: { en: '5 revisions', zh-CN: '5 个修订版本' }
    text:
      en: |-
        Each upgrade or rollback adds a revision. By default, a failed upgrade isn’t rolled back.
      zh-CN: |-
        每次升级或回滚都会新增修订版本。升级失败后，默认不会自动回滚。
  - lead: { en: '1 values file', zh-CN: '1 个文件' }
    text:
      en: |-
        Keep the values in a file, and pass it to every upgrade. For small differences, Kustomize is enough.
      zh-CN: |-
        把 values 写进文件，每次升级都传入。差异不多时，用 Kustomize 就够了。
challenges:
  - id: scale-release
    title: { en: Scale a release without changing its image, zh-CN: 扩容 release，保持镜像不变 }
    from: rolled-back
    compare:
      en: |-
        Use Helm to scale the release `shop` to 3 replicas. It must keep the image `nginx:1.29` throughout. The chart is `./web`, and the values file is `prod.yaml`.
      zh-CN: |-
        用 Helm 把 release `shop` 扩容到 3 个副本，镜像必须始终是 `nginx:1.29`。chart 是 `./web`，values 文件是 `prod.yaml`。
    hint:
      en: |-
        Compare `helm get values shop` with `helm show values ./web`. Which tag would an upgrade use if you set only the replica count?

        Pass both values: `helm upgrade shop ./web -f prod.yaml --set replicas=3`. To keep the change for later upgrades, put it in the file.
      zh-CN: |-
        对比 `helm get values shop` 和 `helm show values ./web`。如果升级时只指定副本数，会使用哪个镜像 tag？

        两个值都要传入：`helm upgrade shop ./web -f prod.yaml --set replicas=3`。要让以后的升级也沿用，就把它写进文件。
    solved:
      en: |-
        The new revision has both the tag and the replica count. Its Pod template is unchanged, so the Deployment added one Pod and replaced none.
      zh-CN: |-
        新的修订版本同时包含镜像 tag 和副本数。Pod 模板没有变化，所以 Deployment 只新增了一个 Pod，没有替换原有的 Pod。
    goal:
      - says: { en: A new revision sets 3 replicas, zh-CN: 新的修订版本把副本数设为 3 }
        when:
          - event: { type: storage, op: put, resource: secrets, object: '/release\.v1\.shop/' }
          - object: { key: deployments/default/shop, fields: { spec.replicas: '3', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
      - says: { en: '3 Pods of `shop` are ready', zh-CN: '`shop` 的 3 个 Pod 都已就绪' }
        when:
          - pods: { prefix: shop-, ready: true, count: 3 }
    keep:
      - object: { key: deployments/default/shop, fields: { 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
    broken:
      en: |-
        The shop no longer uses `nginx:1.29`. A value that you leave out returns to the chart’s default.
      zh-CN: |-
        小店的镜像不再是 `nginx:1.29`。没有传入的值会恢复为 chart 的默认值。
  - id: automatic-rollback
    title: { en: Make a failed upgrade roll back automatically, zh-CN: 让失败的升级自动回滚 }
    from: values-file
    compare:
      en: |-
        Upgrade the release `shop` (chart `./web`) to the nonexistent tag 1.299, with `--timeout=20s`. Make the same command restore `nginx:1.29` when the upgrade fails.
      zh-CN: |-
        把 release `shop`（chart 为 `./web`）升级到不存在的 tag 1.299，并指定 `--timeout=20s`。要求升级失败时，这条命令能自动恢复到 `nginx:1.29`。
    hint:
      en: |-
        Look through `helm upgrade --help` for a flag that rolls back a failed upgrade.

        Run `helm upgrade shop ./web -f prod.yaml --set tag=1.299 --atomic --timeout=20s`.
      zh-CN: |-
        查看 `helm upgrade --help`，找一个能在升级失败时回滚的参数。

        运行 `helm upgrade shop ./web -f prod.yaml --set tag=1.299 --atomic --timeout=20s`。
    solved:
      en: |-
        Helm waited for the Pods, marked the revision as failed, and restored the last successful one. The command still exits with an error, so a deployment pipeline notices.
      zh-CN: |-
        Helm 等待 Pod 就绪超时后，把该修订版本标记为失败，并恢复到最后一次成功的版本。命令仍会以错误退出，发布流水线因此能发现问题。
    goal:
      - says: { en: The upgrade to 1.299 starts, zh-CN: 开始升级到 1.299 }
        when:
          - event: { type: storage, op: put, resource: deployments, object: default/shop, images: 'nginx:1.299' }
      - says: { en: Helm rolls back to 1.29 automatically, zh-CN: Helm 自动回滚到 1.29 }
        when:
          - event: { type: output, stderr: '/has been rolled back/' }
          - object: { key: deployments/default/shop, fields: { spec.replicas: '2', 'spec.template.spec.containers[0].image': 'nginx:1.29' } }
tests:
  solutions:
    scale-release:
      - kubectl: helm upgrade shop ./web -f prod.yaml --set replicas=3
    automatic-rollback:
      - kubectl: helm upgrade shop ./web -f prod.yaml --set tag=1.299 --atomic --timeout=20s
  attempts:
    - handsOn: chart
      if: it reads the file
      outcome: reached
      do:
        - kubectl: cat web/values.yaml
    - handsOn: chart
      if: it lists the releases
      outcome: open
      do:
        - kubectl: helm list
    - handsOn: rendered
      if: it uses a dry run
      outcome: reached
      do:
        - kubectl: helm install shop web --set replicas=2 --dry-run
    - handsOn: rendered
      if: the value is misspelled
      outcome: open
      do:
        - kubectl: helm template shop web --set replica=2
    - handsOn: installed
      if: it uses upgrade --install
      outcome: reached
      do:
        - kubectl: helm upgrade --install shop web --set replicas=2
    - handsOn: installed
      if: it omits the value
      outcome: open
      do:
        - kubectl: helm install shop web
    - handsOn: upgraded
      if: it uses --set-string
      outcome: reached
      do:
        - kubectl: helm upgrade shop web --set-string tag=1.29
    - handsOn: upgraded
      if: it bypasses Helm
      outcome: open
      do:
        - kubectl: set image deployment/shop web=nginx:1.29
    - handsOn: values-file
      if: it uses the long flag
      outcome: reached
      do:
        - kubectl: helm upgrade shop web --values prod.yaml
    - handsOn: values-file
      if: it upgrades the other release
      outcome: open
      do:
        - kubectl: helm upgrade staging web -f prod.yaml
    - handsOn: failed
      if: it has a shorter timeout
      outcome: reached
      do:
        - kubectl: helm upgrade shop ./web -f prod.yaml --set tag=1.299 --wait --timeout=5s
    - handsOn: failed
      if: it does not wait
      outcome: open
      do:
        - kubectl: helm upgrade shop ./web -f prod.yaml --set tag=1.299
    - handsOn: history
      if: it prints YAML
      outcome: reached
      do:
        - kubectl: helm history shop -o yaml
    - handsOn: history
      if: it names the other release
      outcome: open
      do:
        - kubectl: helm history staging
    - handsOn: rolled-back
      if: it omits the number
      outcome: reached
      do:
        - kubectl: helm rollback shop
    - handsOn: rolled-back
      if: it goes back too far
      outcome: open
      do:
        - kubectl: helm rollback shop 1
    - handsOn: kustomize
      if: it uses a pipe
      outcome: reached
      do:
        - kubectl: kubectl kustomize prod | kubectl apply -f -
    - handsOn: kustomize
      if: it applies the base
      outcome: open
      do:
        - kubectl: apply -k base
    - handsOn: gitops
      if: it uses a short name
      outcome: reached
      do:
        - kubectl: scale deploy/shop --replicas 1
    - handsOn: gitops
      if: it scales to 0
      outcome: open
      do:
        - kubectl: scale deploy/shop --replicas 0
    - challenge: scale-release
      if: it reuses the values
      outcome: reached
      do:
        - kubectl: helm upgrade shop web --reuse-values --set replicas=3
    - challenge: scale-release
      if: it sets only the replicas
      outcome: broken
      do:
        - kubectl: helm upgrade shop web --set replicas=3
