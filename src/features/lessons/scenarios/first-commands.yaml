# Ten commands that the learner types: start, list, inspect and delete a Pod, then deploy, expose, visit and scale a shop.
name: first-commands
title: { en: Your first commands, zh-CN: kubectl 入门 }
about:
  en: >-
    This cluster has three nodes, and one red Pod that a colleague left behind. You talk to a cluster with one program, **kubectl**.
    Ten commands are enough to open a shop, and you type them all. Nothing here can break.
  zh-CN: >-
    这个集群有三个节点，还有同事留下的一个红色 Pod。操作集群只用一个工具：**kubectl**。十条命令就能开一家小店，每一条都由你来输入。放心试，弄不坏。
moment: three
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 3, coreDns: true }
settle: 20s
look: [application, nodes]
prepare:
  - kubectl: create namespace blog
  - wait: 2s
  - kubectl: run draft -n blog --image=ngnix:1.29
  - wait: 100s
chapters:
  - id: start
    title: { en: A first Pod, zh-CN: 第一个 Pod }
    intro:
      en: Start a web server.
      zh-CN: 启动一个 Web 服务器。
    do:
      - kubectl: run hello --image=nginx:1.29
    milestones:
      - id: hello
        turn:
          ask:
            en: Start a web server named `hello`, from the image `nginx:1.29`.
            zh-CN: 用镜像 `nginx:1.29` 启动一个 Web 服务器，取名 `hello`。
          form: copy
          line: kubectl run hello --image=nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: pods, object: default/hello, images: 'nginx:1.29' }
        short: { en: run, zh-CN: 启动 }
        title: { en: Your first Pod runs, zh-CN: 你的第一个 Pod 运行起来了 }
        text:
          en: |-
            kubectl sent your request, and the cluster picked a node for the **Pod**. Green means that it runs. At work there's no picture, so you have to ask.
          zh-CN: |-
            kubectl 把你的要求发给集群，集群给这个 **Pod** 挑了一个节点。绿色表示正在运行。实际工作中没有这张图，得用命令来查。
        look: [pods/default/hello]
        hops:
          - { type: request, from: kubectl, method: POST, resource: pods }
          - { type: runtime, step: container-started, pod: default/hello }
        proof: { kind: output }
        on: { type: storage, op: put, resource: pods, object: default/hello, ready: 'True' }
  - id: list
    title: { en: A list, zh-CN: 列出来 }
    intro:
      en: List your Pods.
      zh-CN: 列出你的 Pod。
    do:
      - kubectl: get pods
    milestones:
      - id: listed
        turn:
          ask: { en: List your Pods., zh-CN: 列出你的 Pod。 }
          form: copy
          line: kubectl get pods
          goal:
            - output: { stdout: 'hello +1/1' }
        known: true
        short: { en: get, zh-CN: 查看 }
        title: { en: 'A verb, then a kind', zh-CN: 先写动词，再写种类 }
        text:
          en: |-
            Most commands are built like this one: what to do, and with which kind of thing. `1/1` says that one of one containers is ready. But where's the red Pod?
          zh-CN: |-
            大多数命令都是这个格式：先写做什么，再写对哪一类对象做。`1/1` 表示一共 1 个容器，就绪 1 个。可是红色的 Pod 怎么没列出来？
        look: [pods/default/hello]
        proof: { kind: output }
        marks: ['^hello ']
        on: { type: output, stdout: '/hello +1/' }
        after: hello
  - id: other-namespace
    title: { en: Another namespace, zh-CN: 另一个命名空间 }
    intro:
      en: Look in the namespace blog.
      zh-CN: 到命名空间 blog 里看看。
    do:
      - kubectl: get pods -n blog
    milestones:
      - id: namespace
        turn:
          ask:
            en: List the Pods in the namespace `blog`.
            zh-CN: 列出命名空间 `blog` 里的 Pod。
          form: copy
          line: kubectl get pods -n blog
          goal:
            - output: { stdout: 'draft +0/1' }
        known: true
        short: { en: namespace, zh-CN: 命名空间 }
        title: { en: It's in another namespace, zh-CN: 它在另一个命名空间里 }
        text:
          en: |-
            A **namespace** is like a folder, and `-n` says which one you mean. Without it, you're in `default`. So there's `draft`, and `0/1` says that it isn't ready.

            `kubectl get pods -A` lists the Pods of all namespaces. `kubectl get namespaces` shows which ones there are.
          zh-CN: |-
            **命名空间**（namespace）好比文件夹，用 `-n` 指定；不写，就是 `default`。红色的 Pod 叫 `draft`，`0/1` 表示还没就绪。

            `kubectl get pods -A` 列出所有命名空间的 Pod。`kubectl get namespaces` 能看到有哪些命名空间。
        look: [pods/blog/draft]
        proof: { kind: output }
        marks: ['^draft ']
        on: { type: output, stdout: '/draft +0/' }
        after: listed
  - id: ask-why
    title: { en: The reason, zh-CN: 查原因 }
    intro:
      en: Ask why it doesn't start.
      zh-CN: 查查它为什么启动不了。
    do:
      - kubectl: describe pod draft -n blog
    milestones:
      - id: described
        turn:
          ask:
            en: Ask why `draft` doesn't start.
            zh-CN: 查查 `draft` 为什么启动不了。
          form: copy
          line: kubectl describe pod draft -n blog
          goal:
            - output: { stdout: 'Failed to pull image "ngnix' }
        known: true
        short: { en: describe, zh-CN: 详情 }
        title: { en: The reason is at the bottom, zh-CN: 原因写在最下面 }
        text:
          en: |-
            `describe` prints a lot. Read the **Events** at the bottom first: they say what Kubernetes tried. Here it can't find the image, because two letters of its name are swapped.
          zh-CN: |-
            `describe` 的输出很长，先看最下面的**事件**（Events），那里写着 Kubernetes 做过什么。这次是拉不到镜像，因为镜像名里有两个字母写反了。
        look: [pods/blog/draft]
        proof: { kind: output }
        marks: ['Failed to pull image']
        on: { type: output, stdout: '/Failed to pull image/' }
        after: namespace
  - id: clean-up
    title: { en: Away with it, zh-CN: 删掉它 }
    intro:
      en: Delete it.
      zh-CN: 删除这个 Pod。
    do:
      - kubectl: delete pod draft -n blog
    milestones:
      - id: deleted
        turn:
          ask:
            en: Delete the Pod `draft` in `blog`.
            zh-CN: 删除 `blog` 里的 Pod `draft`。
          form: copy
          line: kubectl delete pod draft -n blog
          goal:
            - event: { type: storage, op: delete, resource: pods, object: blog/draft }
        known: true
        short: { en: delete, zh-CN: 删除 }
        title: { en: It's gone for good, zh-CN: 删了就不会再回来 }
        text:
          en: |-
            A Pod made by hand stays gone, and its name is free again. That's how you fix a mistyped `run`: delete the Pod, and start over. For a shop, you want something that comes back.
          zh-CN: |-
            手工创建的 Pod，删了就不会再有，名字也空了出来。`run` 打错了就这样改：删掉，重来。可要开店，Pod 丢了得能自动补上才行。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
        proof: { kind: output }
        on: { type: output, stdout: '/deleted/' }
        after: described
  - id: deploy
    title: { en: A shop, zh-CN: 开一家小店 }
    intro:
      en: Open a shop that's looked after.
      zh-CN: 开一家有控制器照看的小店。
    do:
      - kubectl: create deployment shop --image=nginx:1.29
    milestones:
      - id: deployed
        turn:
          ask:
            en: Create a Deployment named `shop`, from the image `nginx:1.29`.
            zh-CN: 用镜像 `nginx:1.29` 创建一个 Deployment，取名 `shop`。
          form: copy
          line: kubectl create deployment shop --image=nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, images: 'nginx:1.29' }
        short: { en: create, zh-CN: 创建 }
        title: { en: This Pod is looked after, zh-CN: 这个 Pod 丢了会补上 }
        text:
          en: |-
            A **Deployment** creates Pods and replaces lost ones. Each new Pod gets another name and another address, so how would anyone find the shop?
          zh-CN: |-
            **Deployment** 负责创建 Pod，少了就补。可是每个新 Pod 的名字和地址都不一样，别的程序怎么找到小店？
        look: [pods/default/$pod(shop-)]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: output }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '1' }
        after: deleted
  - id: expose
    title: { en: An address, zh-CN: 一个地址 }
    intro:
      en: Give it an address.
      zh-CN: 给小店一个地址。
    do:
      - kubectl: expose deployment shop --port=80
      - wait: 3s
    milestones:
      - id: exposed
        turn:
          ask:
            en: Give `shop` an address, on port 80.
            zh-CN: 给 `shop` 一个固定的地址，端口用 80。
          form: copy
          line: kubectl expose deployment shop --port=80
          goal:
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"port":80[,}]/' }
        short: { en: expose, zh-CN: 暴露 }
        title: { en: The Service is saved, zh-CN: Service 存好了 }
        text:
          en: The Service is saved.
          zh-CN: Service 存好了。
        on: { type: output, stdout: '/exposed/' }
        after: deployed
      - id: reachable
        joins: true
        known: true
        short: { en: address, zh-CN: 地址 }
        title: { en: The shop has an address that stays, zh-CN: 小店有了固定的地址 }
        text:
          en: |-
            The new line is a **Service**. It leads to the shop's Pods, whichever they are. Other Pods can now call it by its name, `shop`. Try that.
          zh-CN: |-
            新出现的圆角框是 **Service**。不管 Pod 怎么换，它都通向小店。别的 Pod 现在用名字 `shop` 就能访问，试试看。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: POST, resource: services }
        proof: { kind: output }
        on:
          - { type: network, step: rules-synced, process: node-1/kube-proxy }
          - { type: network, step: rules-synced, process: node-2/kube-proxy }
          - { type: network, step: rules-synced, process: node-3/kube-proxy }
        after: exposed
  - id: visit
    title: { en: A visit, zh-CN: 访问一次 }
    intro:
      en: Visit it from hello.
      zh-CN: 从 hello 访问小店。
    do:
      - kubectl: exec hello -- curl -s shop
    milestones:
      - id: visited
        turn:
          ask:
            en: Visit `shop` from inside the Pod `hello`.
            zh-CN: 从 Pod `hello` 里访问 `shop`。
          form: copy
          line: kubectl exec hello -- curl -s shop
          goal:
            - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
        short: { en: exec, zh-CN: 执行 }
        title: { en: The shop answers, zh-CN: 小店返回了页面 }
        text:
          en: |-
            Everything after `--` runs inside the container. There, `curl` fetched the shop's page. On your own computer that would fail: the name only works inside the cluster.
          zh-CN: |-
            `--` 后面的命令在容器里执行，这次是用 `curl` 取回小店的页面。在你自己的电脑上就不行，因为这个名字只在集群里有效。
        look: [nodes]
        hops:
          - { type: traffic-request }
          - { type: traffic-answer }
        proof: { kind: output }
        marks: ['<h1>Welcome to nginx']
        on: { type: output, stdout: '/Welcome to nginx/' }
        after: reachable
  - id: read-log
    title: { en: The log, zh-CN: 看日志 }
    intro:
      en: Find your visit in its log.
      zh-CN: 在日志里找到这次访问。
    do:
      - kubectl: logs deployment/shop
    milestones:
      - id: logged
        turn:
          ask:
            en: Find your visit in the log of `shop`.
            zh-CN: 在 `shop` 的日志里找到你刚才的访问。
          form: copy
          line: kubectl logs deployment/shop
          goal:
            - output: { stdout: '"GET / HTTP/1.1" 200' }
        known: true
        short: { en: logs, zh-CN: 日志 }
        title: { en: Your visit is in the log, zh-CN: 日志里有你的这次访问 }
        text:
          en: |-
            `describe` is what Kubernetes saw. `logs` is what your program said. When something's wrong, you'll need both. The last command is yours to find.
          zh-CN: |-
            `describe` 是 Kubernetes 看到的，`logs` 是程序自己打印的。出了问题，两个都要看。最后一条命令，你自己来找。
        look: [pods/default/$pod(shop-)]
        proof: { kind: output }
        marks: ['"GET / HTTP']
        on: { type: output, stdout: '/GET . HTTP/' }
        after: visited
  - id: grow
    title: { en: Three copies, zh-CN: 三个副本 }
    intro:
      en: Run three copies.
      zh-CN: 运行三个副本。
    do:
      - kubectl: scale deployment shop --replicas=3
    milestones:
      - id: three
        turn:
          ask:
            en: Run three copies of `shop`; `kubectl scale --help` has an example.
            zh-CN: 把 `shop` 加到 3 个副本，`kubectl scale --help` 里有例子。
          form: goal
          line: kubectl scale deployment shop --replicas=3
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '3' }
        short: { en: scale, zh-CN: 扩容 }
        title: { en: 'Three Pods, one address', zh-CN: 三个 Pod，一个地址 }
        text:
          en: |-
            The new Pods joined the Service by themselves. Don't memorize commands: each has `--help`, with examples, and `kubectl --help` lists them all.
          zh-CN: |-
            新 Pod 自动加入了 Service。命令不用背：每条命令都有 `--help`，里面带例子；`kubectl --help` 会列出所有命令。
        look: [nodes]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: output }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: logged
recap:
  - lead: { en: Open, zh-CN: 开店 }
    text:
      en: '`create deployment` starts an app, `expose` gives it an address, and `scale` sets the number of copies.'
      zh-CN: '`create deployment` 启动应用，`expose` 给它地址，`scale` 调整副本数。'
  - lead: { en: Look, zh-CN: 查看 }
    text:
      en: '`get` lists, `describe` explains, and `logs` shows what the program printed. `-n` names the namespace.'
      zh-CN: '`get` 列出对象，`describe` 查详情，`logs` 看程序的输出。命名空间用 `-n` 指定。'
  - lead: { en: Try, zh-CN: 试验 }
    text:
      en: '`run` starts a single Pod, `exec` runs a command in it, and `delete` removes it.'
      zh-CN: '`run` 启动单个 Pod，`exec` 在里面执行命令，`delete` 删除它。'
tests:
  attempts:
    - turn: hello
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: run --image nginx:1.29 hello
    - turn: hello
      if: the image is mistyped
      outcome: open
      do:
        - kubectl: run hello --image=ngnix:1.29
    - turn: listed
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -o wide
    - turn: listed
      if: it lists the nodes
      outcome: open
      do:
        - kubectl: get nodes
    - turn: namespace
      if: it lists all namespaces
      outcome: reached
      do:
        - kubectl: get pods -A
    - turn: namespace
      if: it takes the namespace for a name
      outcome: open
      do:
        - kubectl: get pods blog
    - turn: described
      if: it reads the events
      outcome: reached
      do:
        - kubectl: events -n blog
    - turn: described
      if: it forgets the namespace
      outcome: open
      do:
        - kubectl: describe pod draft
    - turn: deleted
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: delete -n blog po/draft
    - turn: deleted
      if: it deletes the other Pod
      outcome: open
      do:
        - kubectl: delete pod hello
    - turn: deployed
      if: it uses short names
      outcome: reached
      do:
        - kubectl: create deploy shop --image nginx:1.29
    - turn: deployed
      if: it starts a bare Pod
      outcome: open
      do:
        - kubectl: run shop --image=nginx:1.29
    - turn: exposed
      if: it creates the Service itself
      outcome: reached
      do:
        - kubectl: create service clusterip shop --tcp=80:80
    - turn: exposed
      if: it has another port
      outcome: open
      do:
        - kubectl: expose deployment shop --port=8080
    - turn: visited
      if: it writes a whole address
      outcome: reached
      do:
        - kubectl: exec hello -- curl http://shop.default
    - turn: visited
      if: hello visits itself
      outcome: open
      do:
        - kubectl: exec hello -- curl -s localhost
    - turn: logged
      if: it selects by label
      outcome: reached
      do:
        - kubectl: logs -l app=shop
    - turn: logged
      if: it reads the log of hello
      outcome: open
      do:
        - kubectl: logs hello
    - turn: three
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy shop
        - edit: { from: 'replicas: 1', to: 'replicas: 3' }
    - turn: three
      if: it only reads the help
      outcome: open
      do:
        - kubectl: scale --help
