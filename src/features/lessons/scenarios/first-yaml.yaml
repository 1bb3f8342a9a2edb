# One Deployment as a file: read it, apply it, change it and compare, and then repair a colleague's indentation.
formatVersion: 1
name: first-yaml
title: { en: Your first YAML manifest, zh-CN: 编写第一份 YAML 资源清单 }
about:
  en: >-
    Commands are quick, but next month you won’t remember what you typed. That’s why teams describe the desired state in **YAML**
    files and keep them in Git. Here’s one for the shop. So far, only the Pod [[`hello`]] is running.
  zh-CN: >-
    用命令操作虽然快，可过一个月就想不起来输入过什么了。所以团队通常把期望状态写成 **YAML** 文件，放进 Git。小店的文件已经备好，目前只有 Pod [[`hello`]] 在运行。
moment: selected
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 3, coreDns: true }
settle: 20s
look: [application, nodes]
reserve:
  outputLines: 1
  podsPerNode: { node-3: 2 }
  rows:
    - { object: pods/default/hello }
    - { object: deployments/default/shop }
    - { object: deployments/default/blog }
prepare:
  - kubectl: run hello --image=nginx:1.29
  - until:
      - pods: { prefix: hello, phase: Running, ready: true }
chapters:
  - id: read
    title: { en: Read a manifest, zh-CN: 阅读资源清单 }
    intro:
      en: Read the file.
      zh-CN: 读一读这个文件。
    do:
      - kubectl: cat shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 2
              selector:
                matchLabels:
                  app: shop
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginx:1.29
    milestones:
      - id: four-keys
        handsOn:
          ask: { en: Read the file `shop.yaml`., zh-CN: 读一读文件 `shop.yaml`。 }
          form: copy
          line: cat shop.yaml
          goal:
            - says:
                en: the contents of `shop.yaml`
                zh-CN: 文件 `shop.yaml` 的内容
              when:
                - output: { stdout: 'kind: Deployment' }
        known: true
        short: { en: manifest, zh-CN: 资源清单 }
        title: { en: This manifest has four top-level fields, zh-CN: 这份资源清单有四个顶层字段 }
        text:
          en: |-
            A **manifest** is a file that describes one or more Kubernetes objects. `apiVersion` and `kind` identify an object’s type, `metadata` names it, and `spec` holds its desired state. Indentation nests one field inside another.
          zh-CN: |-
            描述对象的文件叫**资源清单**（manifest）。`apiVersion` 和 `kind` 指明类型，`metadata` 包含对象的名字，`spec` 描述期望状态。缩进表示字段的层级。
        look: [nodes]
        proof: { kind: file, name: shop.yaml, fields: ['spec:'] }
        marks: ['^(apiVersion|kind|metadata|spec):']
        on: { type: output, stdout: '/kind: Deployment/' }
  - id: send
    title: { en: Apply the manifest, zh-CN: 应用资源清单 }
    intro:
      en: Apply the manifest to the cluster.
      zh-CN: 把资源清单应用到集群。
    do:
      - kubectl: apply -f shop.yaml
    milestones:
      - id: applied
        handsOn:
          ask: { en: Apply `shop.yaml` to the cluster., zh-CN: 把 `shop.yaml` 应用到集群。 }
          form: copy
          line: kubectl apply -f shop.yaml
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '2' }
        short: { en: apply, zh-CN: 应用 }
        title: { en: Two Pods from one template, zh-CN: 一个模板，两个 Pod }
        text:
          en: |-
            `apply` sends the file named by `-f` to the cluster. The [[Deployment]]’s [[ReplicaSet]] creates Pods from the `template`, and `replicas` sets how many. But how does the ReplicaSet distinguish its own Pods from [[`hello`]]?
          zh-CN: |-
            `apply` 把 `-f` 指定的文件提交给集群。[[Deployment]] 创建 [[ReplicaSet]]，后者按模板 `template` 创建 Pod，数量由 `replicas` 决定。ReplicaSet 怎么区分自己的 Pod 和 [[`hello`]]？
        look: [nodes]
        subject: [pod/shop]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: file, name: shop.yaml, fields: ['replicas:', 'template:'] }
        on:
          - { type: output, stdout: '/created/' }
          - { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '2' }
        after: four-keys
  - id: select
    title: { en: Labels, zh-CN: 标签 }
    intro:
      en: List only the shop’s Pods.
      zh-CN: 只列出小店的 Pod。
    do:
      - kubectl: get pods -l app=shop
    milestones:
      - id: selected
        handsOn:
          ask:
            en: List only the Pods with the label `app=shop`.
            zh-CN: 只列出带标签 `app=shop` 的 Pod。
          form: copy
          line: kubectl get pods -l app=shop
          goal:
            # If `hello` were listed, it would sort first.
            - says:
                en: a list of both `shop` Pods, without `hello`
                zh-CN: 列表中有 `shop` 的两个 Pod，没有 `hello`
              when:
                - output: { stdout: '(AGE|GATES|LABELS)\nshop-.* Running|^shop-|^pod/shop-' }
                - output: { stdout: 'shop-.*\n(shop|pod/shop)-' }
        known: true
        short: { en: labels, zh-CN: 标签 }
        title: { en: A selector finds Pods by their labels, zh-CN: 标签选择器按标签查找 Pod }
        text:
          en: |-
            The template gives each Pod a **label**, the key-value pair `app: shop`. The **selector** matches Pods with that label, just as your `-l` did. [[`hello`]] doesn’t have the label, so it’s left out.

            A Service finds its Pods in the same way. `kubectl get pods --show-labels` shows the labels of each Pod.
          zh-CN: |-
            模板给每个 Pod 打上**标签**，即键值对 `app: shop`。**标签选择器**（selector）按标签匹配 Pod，和你写的 `-l` 一样。[[`hello`]] 没有这个标签，所以不会被选中。

            Service 也是这样找 Pod 的。用 `kubectl get pods --show-labels` 能查看每个 Pod 的标签。
        look: [pods/default/$pod(shop-), 'pods/default/$pod(shop-, 2)', labels]
        subject: [pod/shop]
        proof: { kind: file, name: shop.yaml, fields: ['selector:', 'labels:'] }
        on: { type: output, stdout: '/shop-/' }
        after: applied
  - id: look-up
    title: { en: Look up a field, zh-CN: 查字段 }
    intro:
      en: Look up a field.
      zh-CN: 查一个字段。
    do:
      - kubectl: explain deployment.spec.replicas
    milestones:
      - id: explained
        handsOn:
          ask:
            en: Look up what `replicas` means.
            zh-CN: 查一查 `replicas` 是什么意思。
          form: copy
          line: kubectl explain deployment.spec.replicas
          goal:
            - says:
                en: the documentation of a Deployment’s `spec.replicas` field
                zh-CN: Deployment 的 `spec.replicas` 字段的说明
              when:
                - output: { stdout: 'desired number of Pods' }
        known: true
        short: { en: explain, zh-CN: 查字段 }
        title: { en: kubectl explain describes each field, zh-CN: 用 kubectl explain 查字段说明 }
        text:
          en: |-
            The dots follow the nesting in the manifest: `replicas` is a field of `spec`. Leave off `.replicas` to list all the fields of `spec`. Next, you’ll change the file.
          zh-CN: |-
            用点号分隔的路径对应资源清单的层级：`replicas` 是 `spec` 下的字段。去掉末尾的 `.replicas`，就能看到 `spec` 下的所有字段。接下来改一改文件。
        look: [nodes, replicas]
        subject: [workload/shop]
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        marks: ['desired number of Pods']
        on: { type: output, stdout: '/desired number/' }
        after: selected
  - id: change
    title: { en: Preview a change, zh-CN: 预览改动 }
    intro:
      en: Set replicas to 3 in the file, then compare.
      zh-CN: 把文件里的副本数改成 3，再对比。
    button: { en: Set to 3 and compare, zh-CN: 改成 3，再对比 }
    do:
      - kubectl: diff -f shop.yaml
        files:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 3
              selector:
                matchLabels:
                  app: shop
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: web
                      image: nginx:1.29
    milestones:
      - id: compared
        handsOn:
          ask:
            en: Set `replicas` to 3 in `shop.yaml` and save, then compare the file with the cluster.
            zh-CN: 把 `shop.yaml` 里的 `replicas` 改成 3 并保存，再对比文件和集群。
          form: copy
          line: [nano shop.yaml, kubectl diff -f shop.yaml]
          edits: 'replicas:'
          goal:
            - says:
                en: a diff in which `replicas` changes from 2 to 3
                zh-CN: 差异中 `replicas` 从 2 变为 3
              when:
                - output: { stdout: '\n\+  replicas: 3\n' }
        known: true
        short: { en: diff, zh-CN: 对比 }
        title: { en: kubectl diff previews the change, zh-CN: 用 kubectl diff 预览改动 }
        text:
          en: |-
            There are still two Pods, because saving a file doesn’t affect the cluster. `diff` shows what applying the file would change: `-` marks the current value, and `+` marks the new one.
          zh-CN: |-
            Pod 还是两个，因为保存文件不会改变集群。`diff` 显示执行 `apply` 后会有什么变化：带 `-` 的是当前值，带 `+` 的是新值。
        look: [nodes, replicas]
        subject: [workload/shop]
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        marks: ['^[-+]  replicas:']
        on: { type: output, stdout: '/replicas: 3/' }
        after: explained
  - id: send-again
    title: { en: Apply the change, zh-CN: 应用改动 }
    intro:
      en: Apply your change.
      zh-CN: 让改动生效。
    do:
      - kubectl: apply -f shop.yaml
    milestones:
      - id: configured
        handsOn:
          ask:
            en: Apply the updated `shop.yaml` to the cluster.
            zh-CN: 把改好的 `shop.yaml` 应用到集群。
          form: goal
          line: kubectl apply -f shop.yaml
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '3' }
            - says:
                en: an update that comes from applying `shop.yaml`
                zh-CN: 通过应用 `shop.yaml` 来更新 Deployment
              when:
                - event: { type: command, line: '/ (apply|replace) |^(apply|replace) /' }
        short: { en: update, zh-CN: 更新 }
        title: { en: kubectl apply also updates objects, zh-CN: 更新对象也用 kubectl apply }
        text:
          en: |-
            This time kubectl prints `configured`. You describe the desired state instead of the steps to get there, and `apply` works out what to change. This approach is called **declarative**.
          zh-CN: |-
            这次 kubectl 显示 `configured`（已更新）。你不用写操作步骤，只需描述期望状态，`apply` 会算出要改什么。这种方式叫**声明式**。
        look: [nodes, replicas]
        subject: [workload/shop]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        on:
          - { type: output, stdout: '/configured/' }
          - { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: compared
  - id: in-place
    title: { en: Edit the live object, zh-CN: 直接编辑对象 }
    intro:
      en: Scale to four replicas without changing the file.
      zh-CN: 不改文件，扩容到 4 个副本。
    button: { en: Scale to four, zh-CN: 扩容到 4 个副本 }
    do:
      # Use `patch`, because a script can't drive an interactive editor.
      - kubectl: patch deployment shop -p '{"spec":{"replicas":4}}'
    milestones:
      - id: edited
        handsOn:
          ask:
            en: 'Edit the Deployment `shop` in the cluster: set `replicas` under `spec` to 4, and save.'
            zh-CN: 直接编辑集群里的 Deployment `shop`，把 `spec` 下的 `replicas` 改成 4 并保存。
          form: copy
          line: kubectl edit deployment shop
          edits: 'replicas:'
          goal:
            - says:
                en: 4 replicas under `spec` (edits to `status` are ignored)
                zh-CN: 把 `spec` 下的 `replicas` 改为 4（对 `status` 的修改会被忽略）
              when:
                - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '4' }
        short: { en: edit, zh-CN: 直接改 }
        title: { en: 'Four Pods, but the manifest still says three', zh-CN: Pod 有 4 个，文件里写的还是 3 个 }
        text:
          en: |-
            `kubectl edit` updates the live object when you save and close the editor. That’s quick, but your manifest doesn’t change, so the next `apply` scales back to three replicas.

            `kubectl patch` makes the same change without an editor: you pass the fields to update on the command line. The lesson uses it when it runs this step for you.
          zh-CN: |-
            `kubectl edit` 直接修改集群里的对象，保存并退出编辑器后就生效。快是快，可文件没有跟着变，下次 `apply` 又会改回 3 个副本。

            `kubectl patch` 不用打开编辑器也能完成同样的修改，要更新的字段直接写在命令里。自动演示这一步时，用的就是这条命令。
        look: [nodes, replicas]
        subject: [workload/shop]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: configured
  - id: draft
    title: { en: Generate a manifest, zh-CN: 生成资源清单 }
    intro:
      en: Have kubectl generate a Service manifest.
      zh-CN: 让 kubectl 生成 Service 的资源清单。
    do:
      - kubectl: expose deployment shop --port=80 --dry-run=client -o yaml
    milestones:
      - id: dry-run
        handsOn:
          ask:
            en: Generate a Service manifest for `shop` on port 80, without creating the Service.
            zh-CN: 为 `shop` 生成 Service 的 YAML，端口为 80，但不实际创建。
          form: copy
          line: kubectl expose deployment shop --port=80 --dry-run=client -o yaml
          goal:
            - says:
                en: the YAML of a Service for `shop`, with `port` and `targetPort` 80
                zh-CN: 输出 `shop` 的 Service YAML，`port` 和 `targetPort` 都是 80
              when:
                - output: { stdout: 'kind: Service\n' }
                - output: { stdout: 'app: shop\n' }
                - output: { stdout: ' port: 80\n' }
                - output: { stdout: 'targetPort: 80\n' }
            - never: { type: storage, resource: services, object: default/shop }
        known: true
        short: { en: dry run, zh-CN: 试运行 }
        title: { en: kubectl writes the YAML for you, zh-CN: YAML 可以让 kubectl 来写 }
        text:
          en: |-
            A **dry run** creates nothing, and `-o yaml` prints the object that kubectl would have sent. That’s a good starting point for your own manifests. Next, a colleague needs help with a handwritten one.

            Add `> service.yaml` to save the output as a file. The same flags work with `create deployment` and `run`.
          zh-CN: |-
            **试运行**（dry run）不会创建对象，`-o yaml` 把本来要发送的内容打印出来。自己写资源清单时，可以拿这段输出当初稿。接下来，帮同事看一个手写的文件。

            在命令末尾加上 `> service.yaml`，就能把输出存成文件。`create deployment` 和 `run` 也支持试运行。
        look: [nodes]
        subject: [workload/shop]
        proof: { kind: output }
        marks: ['^kind: Service']
        on: { type: output, stdout: '/kind: Service/' }
        after: edited
  - id: colleague
    title: { en: A colleague’s file, zh-CN: 同事的文件 }
    intro:
      en: Apply a colleague’s file.
      zh-CN: 把同事的文件应用到集群。
    do:
      - kubectl: apply -f blog.yaml
        files:
          blog.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: blog
            spec:
              replicas: 2
              selector:
                matchLabels:
                  app: blog
              template:
                metadata:
                  labels:
                    app: blog
                spec:
                  containers:
                    - name: web
                    image: nginx:1.29
    milestones:
      - id: refused
        handsOn:
          ask:
            en: Apply your colleague’s `blog.yaml` to the cluster.
            zh-CN: 把同事的 `blog.yaml` 应用到集群。
          form: goal
          line: kubectl apply -f blog.yaml
          goal:
            - says:
                en: kubectl’s response to applying `blog.yaml`
                zh-CN: 应用 `blog.yaml` 时 kubectl 返回的结果
              when:
                - output: { stderr: 'error parsing .*(blog\.yaml|STDIN)' }
        known: true
        short: { en: an error, zh-CN: 报错 }
        title: { en: The indentation is off by two spaces, zh-CN: 缩进少了两个空格 }
        text:
          en: |-
            kubectl can’t parse the file, so nothing was created. In YAML, **indentation** defines the structure. Look near the line that the error mentions: `image` isn’t indented far enough.
          zh-CN: |-
            kubectl 无法解析这个文件，所以没有创建任何对象。YAML 靠**缩进**表示层级。看看报错行的前后，会发现 `image` 的缩进不够。
        look: [nodes]
        proof: { kind: file, name: blog.yaml, fields: ['containers:'] }
        marks: ['yaml: line']
        on: { type: output, stderr: '/yaml: line/' }
        after: dry-run
  - id: repair
    title: { en: Fix the indentation, zh-CN: 修正缩进 }
    intro:
      en: Line up image with name, and apply.
      zh-CN: 把 image 和 name 对齐，再应用。
    button: { en: Fix it and apply, zh-CN: 修正并应用 }
    do:
      - kubectl: apply -f blog.yaml
        files:
          blog.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: blog
            spec:
              replicas: 2
              selector:
                matchLabels:
                  app: blog
              template:
                metadata:
                  labels:
                    app: blog
                spec:
                  containers:
                    - name: web
                      image: nginx:1.29
    milestones:
      - id: repaired
        handsOn:
          ask:
            en: In `blog.yaml`, line up `image` with `name`, and apply the file again.
            zh-CN: 在 `blog.yaml` 里把 `image` 和 `name` 对齐，再重新应用。
          form: goal
          line: [nano blog.yaml, kubectl apply -f blog.yaml]
          edits: 'image:'
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/blog, desired: '2', images: 'nginx:1.29' }
        short: { en: fixed, zh-CN: 对齐 }
        title: { en: The blog is running, zh-CN: 博客运行起来了 }
        text:
          en: |-
            A dash starts a list item, in this case a container. All fields of that item must line up. Indent with spaces, never with tabs.
          zh-CN: |-
            短横线表示列表里的一项，这里是一个容器。同一项的字段要上下对齐。缩进只能用空格，不能用 Tab。
        look: [nodes]
        subject: [workload/blog, pod/blog]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/blog-/' }
        proof: { kind: file, name: blog.yaml, fields: ['containers:'] }
        on:
          - { type: output, stdout: '/created/' }
          - { type: storage, op: put, resource: deployments, object: default/blog, readyReplicas: '2' }
        after: refused
recap:
  - lead: { en: 4 fields, zh-CN: 4 个字段 }
    text:
      en: A manifest has `apiVersion`, `kind`, `metadata` and, for most kinds, `spec`. Indentation defines the structure.
      zh-CN: 资源清单包含 `apiVersion`、`kind` 和 `metadata`，多数类型还有 `spec`。层级靠缩进表示。
  - lead: { en: 1 command, zh-CN: 1 条命令 }
    text:
      en: '`kubectl apply -f` both creates and updates objects. `kubectl diff -f` previews the changes.'
      zh-CN: '创建和更新都用 `kubectl apply -f`。要预览改动，用 `kubectl diff -f`。'
  - lead: { en: 2 shortcuts, zh-CN: 不用背 }
    text:
      en: '`--dry-run=client -o yaml` generates a first draft, and `kubectl explain` describes each field.'
      zh-CN: '`--dry-run=client -o yaml` 能生成草稿，`kubectl explain` 能查每个字段。'
tests:
  solutions:
    compared:
      - kubectl: nano shop.yaml
      - edit: { from: 'replicas: 2', to: 'replicas: 3' }
      - kubectl: kubectl diff -f shop.yaml
    edited:
      - kubectl: edit deployment shop
      - edit: { from: 'replicas: 3', to: 'replicas: 4' }
    repaired:
      - kubectl: nano blog.yaml
      - edit: { from: '  image:', to: '    image:' }
      - kubectl: kubectl apply -f blog.yaml
  attempts:
    - handsOn: refused
      if: the path starts with a dot
      outcome: reached
      do:
        - kubectl: apply -f ./blog.yaml
    - handsOn: refused
      if: it pipes the file
      outcome: reached
      do:
        - kubectl: cat blog.yaml | kubectl apply -f -
    - handsOn: four-keys
      if: it reads the top of the file
      outcome: reached
      do:
        - kubectl: head shop.yaml
    - handsOn: four-keys
      if: it only lists the files
      outcome: open
      do:
        - kubectl: ls
    - handsOn: applied
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop.yaml
    - handsOn: applied
      if: it forgets -f
      outcome: open
      do:
        - kubectl: apply shop.yaml
    - handsOn: selected
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po --selector app=shop -o wide
    - handsOn: selected
      if: it lists all Pods
      outcome: open
      do:
        - kubectl: get pods
    - handsOn: explained
      if: it uses short names
      outcome: reached
      do:
        - kubectl: explain deploy.spec.replicas
    - handsOn: explained
      if: it skips a level
      outcome: open
      do:
        - kubectl: explain deployment.replicas
    - handsOn: compared
      if: it uses another editor
      outcome: reached
      do:
        - kubectl: vi shop.yaml
        - edit: { from: 'replicas: 2', to: 'replicas: 3' }
        - kubectl: kubectl diff -f shop.yaml
    - handsOn: compared
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: kubectl diff -f shop.yaml
    - handsOn: configured
      if: it uses replace
      outcome: reached
      do:
        - kubectl: replace -f shop.yaml
    - handsOn: configured
      if: it uses create
      outcome: open
      do:
        - kubectl: create -f shop.yaml
    - handsOn: edited
      if: it uses scale
      outcome: reached
      do:
        - kubectl: scale deployment shop --replicas=4
    - handsOn: edited
      if: it has another number
      outcome: open
      do:
        - kubectl: edit deployment shop
        - edit: { from: 'replicas: 3', to: 'replicas: 5' }
    - handsOn: dry-run
      if: it uses create
      outcome: reached
      do:
        - kubectl: create service clusterip shop --tcp=80 --dry-run=client -o yaml
    - handsOn: dry-run
      if: it really creates the Service
      outcome: open
      do:
        - kubectl: expose deployment shop --port=80 -o yaml
    - handsOn: refused
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f blog.yaml
    - handsOn: refused
      if: it applies the other file
      outcome: open
      do:
        - kubectl: apply -f shop.yaml
    - handsOn: repaired
      if: it uses create
      outcome: reached
      do:
        - kubectl: vi blog.yaml
        - edit: { from: '  image:', to: '    image:' }
        - kubectl: create -f blog.yaml
    - handsOn: repaired
      if: image moves too far
      outcome: open
      do:
        - kubectl: nano blog.yaml
        - edit: { from: '  image:', to: '      image:' }
        - kubectl: apply -f blog.yaml
    - handsOn: selected
      if: it names one Pod
      outcome: open
      do:
        - kubectl: get pod $pod(shop-)
    - handsOn: configured
      if: it scales without the file
      outcome: open
      do:
        - kubectl: scale deploy shop --replicas=3
    - handsOn: configured
      if: it applies the file after scaling
      outcome: reached
      do:
        - kubectl: scale deploy shop --replicas=3
        - kubectl: apply -f shop.yaml
    - handsOn: dry-run
      if: it has another port
      outcome: open
      do:
        - kubectl: expose deployment shop --port=8080 --dry-run=client -o yaml
