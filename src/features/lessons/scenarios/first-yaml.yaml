# One Deployment as a file: read it, apply it, change it and compare, and then repair a colleague's indentation.
name: first-yaml
title: { en: 'Write it down: YAML', zh-CN: 把要求写成 YAML 文件 }
about:
  en: >-
    Commands are quick, but next month you won't know what you typed. So teams describe what they want in files, written in **YAML**,
    and keep them in Git. Here's one for the shop. So far, only the Pod `hello` runs.
  zh-CN: >-
    命令虽然快，可过一个月就想不起来输入过什么了。所以团队都把要求写成 **YAML** 文件，放进 Git。小店的文件已经备好，集群里现在只有 Pod `hello`。
moment: selected
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 3, coreDns: true }
settle: 20s
look: [application, nodes]
prepare:
  - kubectl: run hello --image=nginx:1.29
  - until:
      - pods: { prefix: hello, phase: Running, ready: true }
chapters:
  - id: read
    title: { en: The file, zh-CN: 这个文件 }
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
        turn:
          ask: { en: Read the file `shop.yaml`., zh-CN: 读一读文件 `shop.yaml`。 }
          form: copy
          line: cat shop.yaml
          goal:
            - output: { stdout: 'kind: Deployment' }
        known: true
        short: { en: four keys, zh-CN: 四个字段 }
        title: { en: Four keys stand at the left edge, zh-CN: 顶格写的字段有四个 }
        text:
          en: |-
            `apiVersion` and `kind` say what it is, `metadata` names it, and `spec` is what you want. An indented line belongs to the key above it. Such a file is called a **manifest**.
          zh-CN: |-
            `apiVersion` 和 `kind` 说明这是什么，`metadata` 写名字，`spec` 写你的要求。缩进的行属于上面那个字段。这样的文件叫**资源清单**（manifest）。
        look: [nodes]
        proof: { kind: file, name: shop.yaml, fields: ['spec:'] }
        marks: ['^(apiVersion|kind|metadata|spec):']
        on: { type: output, stdout: '/kind: Deployment/' }
  - id: send
    title: { en: To the cluster, zh-CN: 交给集群 }
    intro:
      en: Send it to the cluster.
      zh-CN: 把文件交给集群。
    do:
      - kubectl: apply -f shop.yaml
    milestones:
      - id: applied
        turn:
          ask: { en: Send `shop.yaml` to the cluster., zh-CN: 把 `shop.yaml` 交给集群。 }
          form: copy
          line: kubectl apply -f shop.yaml
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '2' }
        short: { en: apply, zh-CN: 应用 }
        title: { en: Two Pods from one template, zh-CN: 一个模板，两个 Pod }
        text:
          en: |-
            `-f` names the file. Each Pod is a copy of its `template`, and `replicas` says how many. But how does the Deployment tell its own Pods from `hello`?
          zh-CN: |-
            `-f` 后面写文件名。每个 Pod 都照着模板 `template` 创建，数量由 `replicas` 决定。可是 Deployment 怎么分清自己的 Pod 和 `hello`？
        look: [nodes]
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
      en: List only the shop's Pods.
      zh-CN: 只列出小店的 Pod。
    do:
      - kubectl: get pods -l app=shop
    milestones:
      - id: selected
        turn:
          ask:
            en: List only the Pods with the label `app=shop`.
            zh-CN: 只列出带标签 `app=shop` 的 Pod。
          form: copy
          line: kubectl get pods -l app=shop
          goal:
            # hello would come first.
            - output: { stdout: '(AGE|GATES|LABELS)\nshop-.* Running|^pod/shop-' }
        known: true
        short: { en: labels, zh-CN: 标签 }
        title: { en: A label says who belongs, zh-CN: 靠标签认出自己的 Pod }
        text:
          en: |-
            The template gives each Pod a **label**, `app: shop`. The **selector** finds them by it, just as your `-l` did. `hello` lacks that label, so it's left out.

            A Service finds its Pods in the same way. `kubectl get pods --show-labels` shows the labels of each Pod.
          zh-CN: |-
            模板给每个 Pod 贴上**标签** `app: shop`，**标签选择器**（selector）就靠它找 Pod，和你写的 `-l` 一样。`hello` 没有这个标签，所以不在其中。

            Service 也是这样找 Pod 的。`kubectl get pods --show-labels` 能看到每个 Pod 的标签。
        look: [pods/default/$pod(shop-), 'pods/default/$pod(shop-, 2)']
        proof: { kind: file, name: shop.yaml, fields: ['selector:', 'labels:'] }
        on: { type: output, stdout: '/shop-/' }
        after: applied
  - id: look-up
    title: { en: The manual, zh-CN: 查手册 }
    intro:
      en: Look up a field.
      zh-CN: 查一个字段。
    do:
      - kubectl: explain deployment.spec.replicas
    milestones:
      - id: explained
        turn:
          ask:
            en: Look up what `replicas` means.
            zh-CN: 查一查 `replicas` 是什么意思。
          form: copy
          line: kubectl explain deployment.spec.replicas
          goal:
            - output: { stdout: 'wanted number of Pods' }
        known: true
        short: { en: explain, zh-CN: 查字段 }
        title: { en: The manual is built in, zh-CN: kubectl 自带手册 }
        text:
          en: |-
            Each dot is one level of indentation: `replicas` stands under `spec`. Leave off the last word, and you get all the fields that may stand there. Now change the file.
          zh-CN: |-
            每个点对应一层缩进：`replicas` 写在 `spec` 下面。去掉最后一个词，就能看到这一层的所有字段。接下来改一改文件。
        look: [nodes]
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        marks: ['wanted number of Pods']
        on: { type: output, stdout: '/wanted number/' }
        after: selected
  - id: change
    title: { en: A change, zh-CN: 改一处 }
    intro:
      en: Write 3 in the file, then compare.
      zh-CN: 把文件里的数改成 3，再对比。
    button: { en: Write 3 and compare, zh-CN: 改成 3，再对比 }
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
        turn:
          ask:
            en: Set `replicas` to 3 in `shop.yaml` and save, then compare the file with the cluster.
            zh-CN: 把 `shop.yaml` 里的 `replicas` 改成 3 并保存，再对比文件和集群。
          form: copy
          line: [nano shop.yaml, kubectl diff -f shop.yaml]
          edits: 'replicas:'
          goal:
            - output: { stdout: '\n\+  replicas: 3\n' }
        known: true
        short: { en: diff, zh-CN: 对比 }
        title: { en: Still two Pods, zh-CN: Pod 还是两个 }
        text:
          en: |-
            Saving a file changes nothing in the cluster. `diff` shows what would change: the line with `-` goes, and the one with `+` comes.
          zh-CN: |-
            保存文件不会改变集群。`diff` 显示的是将要发生的变化：带 `-` 的行去掉，带 `+` 的行加上。
        look: [nodes]
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        marks: ['^[-+]  replicas:']
        on: { type: output, stdout: '/replicas: 3/' }
        after: explained
  - id: send-again
    title: { en: Once more, zh-CN: 再交一次 }
    intro:
      en: Make it happen.
      zh-CN: 让改动生效。
    do:
      - kubectl: apply -f shop.yaml
    milestones:
      - id: configured
        turn:
          ask:
            en: Send the changed `shop.yaml` to the cluster.
            zh-CN: 把改好的 `shop.yaml` 交给集群。
          form: goal
          line: kubectl apply -f shop.yaml
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '3' }
        short: { en: three, zh-CN: 三个 }
        title: { en: The same command updates, zh-CN: 更新也用同一条命令 }
        text:
          en: |-
            This time kubectl says `configured`. You never say what to do, only how it should be, and `apply` works out the difference. That's called **declarative**.
          zh-CN: |-
            这次 kubectl 显示 `configured`（已更新）。你不用写怎么做，只写想要的结果，差别由 `apply` 来算。这叫**声明式**。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        on:
          - { type: output, stdout: '/configured/' }
          - { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: compared
  - id: in-place
    title: { en: Without the file, zh-CN: 不经过文件 }
    intro:
      en: Ask for four, without the file.
      zh-CN: 不改文件，加到四个。
    button: { en: Ask for four, zh-CN: 加到 4 个 }
    do:
      # A script can't answer an editor.
      - kubectl: patch deployment shop -p '{"spec":{"replicas":4}}'
    milestones:
      - id: edited
        turn:
          ask:
            en: Open the cluster's own copy of `shop`, set `replicas` under `spec` to 4, and save.
            zh-CN: 直接打开集群里的 `shop`，把 `spec` 下的 `replicas` 改成 4 并保存。
          form: copy
          line: kubectl edit deployment shop
          edits: 'replicas:'
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '4' }
        short: { en: edit, zh-CN: 直接改 }
        title: { en: 'Four Pods, and the file says three', zh-CN: Pod 有四个，文件里还是 3 }
        text:
          en: |-
            `kubectl edit` changes an object right in the cluster, as soon as you save. That's quick, but your file doesn't know, and your next `apply` brings back three.
          zh-CN: |-
            `kubectl edit` 直接修改集群里的对象，一保存就生效。快是快，可文件没有跟着变，下次 `apply` 又会改回 3 个。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: file, name: shop.yaml, fields: ['replicas:'] }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: configured
  - id: draft
    title: { en: A first draft, zh-CN: 生成草稿 }
    intro:
      en: Let kubectl write a Service.
      zh-CN: 让 kubectl 写一个 Service。
    do:
      - kubectl: expose deployment shop --port=80 --dry-run=client -o yaml
    milestones:
      - id: dry-run
        turn:
          ask:
            en: Let kubectl write the YAML of a Service for `shop`, without creating it.
            zh-CN: 让 kubectl 替 `shop` 写出 Service 的 YAML，但不创建。
          form: copy
          line: kubectl expose deployment shop --port=80 --dry-run=client -o yaml
          goal:
            - output: { stdout: 'kind: Service\n' }
            - output: { stdout: 'app: shop\n' }
            - never: { type: storage, resource: services, object: default/shop }
        known: true
        short: { en: dry run, zh-CN: 试运行 }
        title: { en: kubectl writes the YAML for you, zh-CN: YAML 可以让 kubectl 来写 }
        text:
          en: |-
            A **dry run** creates nothing, and `-o yaml` prints what it would have sent. Start your own files this way. Next, a colleague asks for help with one that was typed by hand.

            Add `> service.yaml` to save the output as a file. It works with `create deployment` and `run`, too.
          zh-CN: |-
            **试运行**（dry run）什么也不创建，`-o yaml` 把本来要发送的内容打印出来。自己写文件，就从这里起步。接下来，帮同事看一个手写的文件。

            在命令末尾加上 `> service.yaml`，就能存成文件。`create deployment` 和 `run` 也可以这样用。
        look: [nodes]
        proof: { kind: output }
        marks: ['^kind: Service']
        on: { type: output, stdout: '/kind: Service/' }
        after: edited
  - id: colleague
    title: { en: A colleague's file, zh-CN: 同事的文件 }
    intro:
      en: Apply a colleague's file.
      zh-CN: 提交同事的文件。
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
        turn:
          ask:
            en: Send your colleague's `blog.yaml` to the cluster.
            zh-CN: 把同事的 `blog.yaml` 交给集群。
          form: goal
          line: kubectl apply -f blog.yaml
          goal:
            - output: { stderr: 'error parsing blog\.yaml' }
        known: true
        short: { en: an error, zh-CN: 报错 }
        title: { en: Two spaces are missing, zh-CN: 少了两个空格 }
        text:
          en: |-
            kubectl can't read the file, so nothing was sent. In YAML, **indentation** says what belongs to what. Look around the line that the error names: `image` starts too far left.
          zh-CN: |-
            kubectl 读不懂这个文件，什么也没发出去。YAML 靠**缩进**表示从属关系。看看报错的那一行前后：`image` 太靠左了。
        look: [nodes]
        proof: { kind: file, name: blog.yaml, fields: ['containers:'] }
        marks: ['yaml: line']
        on: { type: output, stderr: '/yaml: line/' }
        after: dry-run
  - id: repair
    title: { en: In line, zh-CN: 对齐 }
    intro:
      en: Line up image with name, and apply.
      zh-CN: 把 image 和 name 对齐，再提交。
    button: { en: Fix it and apply, zh-CN: 改好再提交 }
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
        turn:
          ask:
            en: In `blog.yaml`, line up `image` with `name`, and send the file again.
            zh-CN: 在 `blog.yaml` 里把 `image` 和 `name` 对齐，再交给集群。
          form: goal
          line: [nano blog.yaml, kubectl apply -f blog.yaml]
          edits: 'image:'
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/blog, wanted: '2', images: 'nginx:1.29' }
        short: { en: in line, zh-CN: 对齐 }
        title: { en: The blog runs, zh-CN: 博客运行起来了 }
        text:
          en: |-
            A dash starts an item of a list, here one container. The keys of that item line up under each other. Indent with spaces, never with tabs.
          zh-CN: |-
            短横线表示列表里的一项，这里是一个容器。同一项的字段要上下对齐。缩进只能用空格，不能用 Tab。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/blog-/' }
        proof: { kind: file, name: blog.yaml, fields: ['containers:'] }
        on:
          - { type: output, stdout: '/created/' }
          - { type: storage, op: put, resource: deployments, object: default/blog, readyReplicas: '2' }
        after: refused
recap:
  - lead: { en: 4 keys, zh-CN: 4 个字段 }
    text:
      en: '`apiVersion`, `kind`, `metadata` and `spec`. Below them, indentation says what belongs to what.'
      zh-CN: '`apiVersion`、`kind`、`metadata` 和 `spec`。再往下，靠缩进表示从属关系。'
  - lead: { en: 1 command, zh-CN: 1 条命令 }
    text:
      en: '`kubectl apply -f` creates and updates. `kubectl diff -f` shows beforehand what it would change.'
      zh-CN: '创建和更新都用 `kubectl apply -f`。事先想知道会改什么，用 `kubectl diff -f`。'
  - lead: { en: 0 by heart, zh-CN: 不用背 }
    text:
      en: '`--dry-run=client -o yaml` writes a first draft, and `kubectl explain` knows every field.'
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
    - turn: four-keys
      if: it reads the top of the file
      outcome: reached
      do:
        - kubectl: head shop.yaml
    - turn: four-keys
      if: it only lists the files
      outcome: open
      do:
        - kubectl: ls
    - turn: applied
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop.yaml
    - turn: applied
      if: it forgets -f
      outcome: open
      do:
        - kubectl: apply shop.yaml
    - turn: selected
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po --selector app=shop -o wide
    - turn: selected
      if: it lists all Pods
      outcome: open
      do:
        - kubectl: get pods
    - turn: explained
      if: it uses short names
      outcome: reached
      do:
        - kubectl: explain deploy.spec.replicas
    - turn: explained
      if: it skips a level
      outcome: open
      do:
        - kubectl: explain deployment.replicas
    - turn: compared
      if: it uses another editor
      outcome: reached
      do:
        - kubectl: vi shop.yaml
        - edit: { from: 'replicas: 2', to: 'replicas: 3' }
        - kubectl: kubectl diff -f shop.yaml
    - turn: compared
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: kubectl diff -f shop.yaml
    - turn: configured
      if: it uses replace
      outcome: reached
      do:
        - kubectl: replace -f shop.yaml
    - turn: configured
      if: it uses create
      outcome: open
      do:
        - kubectl: create -f shop.yaml
    - turn: edited
      if: it uses scale
      outcome: reached
      do:
        - kubectl: scale deployment shop --replicas=4
    - turn: edited
      if: it has another number
      outcome: open
      do:
        - kubectl: edit deployment shop
        - edit: { from: 'replicas: 3', to: 'replicas: 5' }
    - turn: dry-run
      if: it uses create
      outcome: reached
      do:
        - kubectl: create service clusterip shop --tcp=80 --dry-run=client -o yaml
    - turn: dry-run
      if: it really creates the Service
      outcome: open
      do:
        - kubectl: expose deployment shop --port=80 -o yaml
    - turn: refused
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f blog.yaml
    - turn: refused
      if: it applies the other file
      outcome: open
      do:
        - kubectl: apply -f shop.yaml
    - turn: repaired
      if: it uses create
      outcome: reached
      do:
        - kubectl: vi blog.yaml
        - edit: { from: '  image:', to: '    image:' }
        - kubectl: create -f blog.yaml
    - turn: repaired
      if: image moves too far
      outcome: open
      do:
        - kubectl: nano blog.yaml
        - edit: { from: '  image:', to: '      image:' }
        - kubectl: apply -f blog.yaml
