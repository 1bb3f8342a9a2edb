# Ten commands that the learner types: start, list, inspect and delete a Pod, then deploy, expose, visit and scale a shop.
formatVersion: 1
name: first-commands
title: { en: Your first kubectl commands, zh-CN: kubectl 入门 }
about:
  en: >-
    This cluster has three nodes and one broken Pod that a colleague left behind. You manage a cluster with the command-line tool
    **kubectl**. You’ll type just ten commands to get an online shop running. It’s safe to make mistakes here.
  zh-CN: >-
    这个集群有三个节点，还有同事留下的一个故障 Pod。操作集群用的是命令行工具 **kubectl**。只用十条命令就能上线一个网店应用（下称“小店”），每一条都由你来输入。放心尝试，输错了也没关系。
moment: three
seed: 3
topology: { controlPlanes: 1, etcd: 3, nodes: 3, coreDns: true }
settle: 20s
look: [application, nodes]
reserve:
  calls: true
  rows:
    - { object: pods/default/hello }
    - { object: pods/blog/draft, temporary: true }
    - { object: deployments/default/shop, service: true }
prepare:
  - kubectl: create namespace blog
  - wait: 2s
  - kubectl: run draft -n blog --image=ngnix:1.29
  - wait: 100s
chapters:
  - id: start
    title: { en: Run a Pod, zh-CN: 第一个 Pod }
    intro:
      en: Start a web server.
      zh-CN: 启动一个 Web 服务器。
    do:
      - kubectl: run hello --image=nginx:1.29
    milestones:
      - id: hello
        handsOn:
          ask:
            en: Start a web server named `hello`, from the image `nginx:1.29`.
            zh-CN: 用镜像 `nginx:1.29` 启动一个 Web 服务器，取名 `hello`。
          form: copy
          line: kubectl run hello --image=nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: pods, object: default/hello, images: 'nginx:1.29' }
        short: { en: run, zh-CN: 启动 }
        title: { en: Your first Pod is running, zh-CN: 你的第一个 Pod 运行起来了 }
        text:
          en: |-
            kubectl sent your request to the cluster, which picked a node and started the **Pod** there. A real cluster doesn’t come with a diagram, so you check on your Pods with kubectl.
          zh-CN: |-
            kubectl 把请求发给集群，集群选了一个节点，启动了这个 **Pod**。实际工作中没有这张图，Pod 的状态得用命令来查。
        look: [pods/default/hello]
        subject: [pod/hello]
        hops:
          - { type: request, from: kubectl, method: POST, resource: pods }
          - { type: runtime, step: container-started, pod: default/hello }
        proof: { kind: output }
        on: { type: storage, op: put, resource: pods, object: default/hello, ready: 'True' }
  - id: list
    title: { en: List Pods, zh-CN: 列出 Pod }
    intro:
      en: List your Pods.
      zh-CN: 列出你的 Pod。
    do:
      - kubectl: get pods
    milestones:
      - id: listed
        handsOn:
          ask: { en: List your Pods., zh-CN: 列出你的 Pod。 }
          form: copy
          line: kubectl get pods
          goal:
            - says:
                en: a list of Pods that includes `hello`
                zh-CN: 包含 `hello` 的 Pod 列表
              when:
                - output: { stdout: 'hello +1/1|pod/hello\n|name: hello|"name": "hello' }
        known: true
        short: { en: get, zh-CN: 查看 }
        title: { en: kubectl get lists your Pods, zh-CN: 用 kubectl get 列出 Pod }
        text:
          en: |-
            Many commands follow this pattern: a verb, then a resource type. [[`1/1`]] means that the Pod’s only container is ready to serve requests. But where’s your colleague’s Pod?
          zh-CN: |-
            很多命令都是这个格式：先写动词，再写资源类型。[[`1/1`]] 表示 Pod 里唯一的容器已经就绪，可以处理请求。可是同事的 Pod 怎么没列出来？
        look: [pods/default/hello]
        subject: [pod/hello]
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
        handsOn:
          ask:
            en: List the Pods in the namespace `blog`.
            zh-CN: 列出命名空间 `blog` 里的 Pod。
          form: copy
          line: kubectl get pods -n blog
          goal:
            - says:
                en: a list of the Pods in the namespace `blog`
                zh-CN: 命名空间 `blog` 中的 Pod 列表
              when:
                - output: { stdout: 'draft +0/1|pod/draft\n|name: draft|"name": "draft' }
        known: true
        short: { en: namespace, zh-CN: 命名空间 }
        title: { en: The Pod is in another namespace, zh-CN: 故障 Pod 在另一个命名空间里 }
        text:
          en: |-
            A [[**namespace**]] groups objects such as Pods, much like a folder. You select one with `-n`; otherwise kubectl uses the current namespace, here `default`. The broken Pod is [[`draft`]], and [[`0/1`]] shows that it isn’t ready.

            `kubectl get pods -A` lists the Pods in all namespaces. `kubectl get namespaces` lists the namespaces themselves.
          zh-CN: |-
            **命名空间**（namespace）好比文件夹，用 `-n` 指定；不写就用当前命名空间，这里是 `default`。故障 Pod 叫 [[`draft`]]，[[`0/1`]] 表示未就绪。

            `kubectl get pods -A` 列出所有命名空间的 Pod，`kubectl get namespaces` 则列出命名空间本身。
        look: [pods/blog/draft]
        subject: [namespace/blog, pod/draft]
        proof: { kind: output }
        marks: ['draft +0/1']
        on: { type: output, stdout: '/draft +0/' }
        after: listed
  - id: ask-why
    title: { en: Find the cause, zh-CN: 查原因 }
    intro:
      en: Find out why the Pod won’t start.
      zh-CN: 查查这个 Pod 为什么启动不了。
    do:
      - kubectl: describe pod draft -n blog
    milestones:
      - id: described
        handsOn:
          ask:
            en: Find out why `draft` won’t start.
            zh-CN: 查查 `draft` 为什么启动不了。
          form: copy
          line: kubectl describe pod draft -n blog
          goal:
            - says:
                en: the events of the Pod `draft`
                zh-CN: Pod `draft` 的事件
              when:
                - output: { stdout: 'Failed to pull image "ngnix' }
        known: true
        short: { en: describe, zh-CN: 详情 }
        title: { en: The Pod’s events show the cause, zh-CN: 从 Pod 的事件里找原因 }
        text:
          en: |-
            `describe` prints a lot, so start with the **Events** at the bottom, which show what Kubernetes has tried. Here it can’t pull the image, because two letters in the image name are swapped.

            Since version 1.36, kubectl omits the events when it describes several objects at once, or matches a name by its prefix. Add `--show-events` to see them in any version.
          zh-CN: |-
            `describe` 的输出很长，先看最下面的**事件**（Events），那里记录了 Kubernetes 做过什么。这次是镜像拉取失败，因为镜像名里有两个字母写反了。

            从 1.36 起，一次查看多个对象或只写名字的前缀时，kubectl 默认不显示事件。加上 `--show-events`，新旧版本都会显示。
        look: [pods/blog/draft]
        subject: [pod/draft]
        proof: { kind: output }
        marks: ['Failed to pull image']
        on: { type: output, stdout: '/Failed to pull image/' }
        after: namespace
  - id: clean-up
    title: { en: Delete a Pod, zh-CN: 删除 Pod }
    intro:
      en: Delete the broken Pod.
      zh-CN: 删除这个 Pod。
    do:
      - kubectl: delete pod draft -n blog
    milestones:
      - id: deleted
        handsOn:
          ask:
            en: Delete the Pod `draft` in `blog`.
            zh-CN: 删除 `blog` 里的 Pod `draft`。
          form: copy
          line: kubectl delete pod draft -n blog
          goal:
            - event: { type: storage, op: delete, resource: pods, object: blog/draft }
            - says:
                en: the deletion of `draft` and nothing else
                zh-CN: 只删除 `draft`
              when:
                - event: { type: storage, op: delete, resource: pods, object: blog/draft }
                - never: { type: storage, resource: namespaces, object: blog }
                - never: { type: storage, resource: pods, object: default/hello, deleting: 'true' }
              # One command may delete several objects, one after another.
              lasts: 1s
        known: true
        short: { en: delete, zh-CN: 删除 }
        title: { en: A bare Pod isn’t replaced, zh-CN: 裸 Pod 删除后不会重建 }
        text:
          en: |-
            A Pod that you create directly is called a bare Pod, and nothing recreates it once it’s deleted. If you mistype a `run` command, delete the Pod and start over. For a shop, though, you want lost Pods to be replaced automatically.
          zh-CN: |-
            直接创建的 Pod 叫裸 Pod，被删除后不会自动重建。如果 `run` 命令输错了，删掉 Pod 重来就行。正式开店不能靠裸 Pod：Pod 少了，得让集群自动补上。
        look: [nodes]
        subject: [pod/draft]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
        proof: { kind: output }
        on: { type: output, stdout: '/deleted/' }
        after: described
  - id: deploy
    title: { en: Create a Deployment, zh-CN: 创建 Deployment }
    intro:
      en: Run the shop as a Deployment.
      zh-CN: 用 Deployment 运行小店。
    do:
      - kubectl: create deployment shop --image=nginx:1.29
    milestones:
      - id: deployed
        handsOn:
          ask:
            en: Create a Deployment named `shop`, from the image `nginx:1.29`.
            zh-CN: 用镜像 `nginx:1.29` 创建一个 Deployment，取名 `shop`。
          form: copy
          line: kubectl create deployment shop --image=nginx:1.29
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, images: 'nginx:1.29' }
        short: { en: create, zh-CN: 创建 }
        title: { en: A Deployment keeps your app running, zh-CN: Deployment 让应用持续运行 }
        text:
          en: |-
            A [[**Deployment**]] creates a [[**ReplicaSet**]], which creates Pods and replaces lost ones. Why both? A ReplicaSet runs one version of your app, and the Deployment handles updates by switching to a new ReplicaSet. New Pods get new IP addresses, so how do clients find them?

            A Pod’s name shows this chain: the Deployment’s name, a hash that identifies the ReplicaSet, and a random suffix.
          zh-CN: |-
            [[**Deployment**]] 创建 [[**ReplicaSet**]]，后者创建 Pod，少了就补。分两层是因为一个 ReplicaSet 只管一个版本，更新时由 Deployment 切换到新的 ReplicaSet。Pod 重建后 IP 会变，客户端怎么找到小店？

            从 Pod 的名字就能看出这层关系：先是 Deployment 的名字，再是标识 ReplicaSet 的哈希值，最后是随机后缀。
        look: [pods/default/$pod(shop-)]
        subject: [workload/shop]
        hops:
          - { type: request, from: kubectl, method: POST, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: output }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '1' }
        after: deleted
  - id: expose
    title: { en: Create a Service, zh-CN: 创建 Service }
    intro:
      en: Give the shop a stable address.
      zh-CN: 给小店一个固定的地址。
    do:
      - kubectl: expose deployment shop --port=80
      - wait: 3s
    milestones:
      - id: exposed
        handsOn:
          ask:
            en: Expose `shop` on port 80 to give it a stable address.
            zh-CN: 暴露（expose）`shop` 的 80 端口，让小店有固定的地址。
          form: copy
          line: kubectl expose deployment shop --port=80
          goal:
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"port":80[,}]/' }
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"targetPort":80[,}]/' }
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"protocol":"TCP"/' }
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"app":"shop"/' }
        short: { en: expose, zh-CN: 暴露 }
        title: { en: The Service is created, zh-CN: Service 已创建 }
        text:
          en: The Service is created.
          zh-CN: Service 已创建。
        on: { type: output, stdout: '/exposed/' }
        after: deployed
      - id: reachable
        joins: true
        known: true
        short: { en: Service, zh-CN: Service }
        title: { en: A Service gives the shop a stable address, zh-CN: Service 让小店有了固定的地址 }
        text:
          en: |-
            You created a [[**Service**]], which routes traffic to the shop’s Pods even as they’re replaced. Other Pods in this namespace can now reach the Service by its name, [[`shop`]]. Try that next.
          zh-CN: |-
            你创建了一个 [[**Service**]]。不管小店的 Pod 怎么换，Service 都能把流量转发过去。同一命名空间的 Pod 用名字 [[`shop`]] 就能访问小店，试试看。
        look: [nodes]
        subject: [service/shop]
        hops:
          - { type: request, from: kubectl, method: POST, resource: services }
        proof: { kind: output }
        on:
          - { type: network, step: rules-synced, process: node-1/kube-proxy }
          - { type: network, step: rules-synced, process: node-2/kube-proxy }
          - { type: network, step: rules-synced, process: node-3/kube-proxy }
        after: exposed
  - id: visit
    title: { en: Send a request, zh-CN: 发送请求 }
    intro:
      en: Send the shop a request from the hello Pod.
      zh-CN: 从 hello 访问小店。
    do:
      - kubectl: exec hello -- curl -s shop
    milestones:
      - id: visited
        handsOn:
          ask:
            en: Send a request to `shop` from inside the Pod `hello`.
            zh-CN: 从 Pod `hello` 里访问 `shop`。
          form: copy
          line: kubectl exec hello -- curl -s shop
          goal:
            - says:
                en: a response from `shop` to a request from `hello`
                zh-CN: 从 `hello` 发出请求，并得到 `shop` 的响应
              when:
                - event: { type: traffic-answer, answer: answered, pod: '/^default\/shop-/' }
                - event: { type: request, from: kubectl, subresource: exec, object: default/hello }
        short: { en: exec, zh-CN: 执行 }
        title: { en: The shop responds, zh-CN: 小店返回了页面 }
        text:
          en: |-
            Like `docker exec`, `kubectl exec` runs a command inside a container. That command goes after the `--`. Here, `curl` fetched the shop’s page. That would fail on your own computer, because the [[Service]]’s name only resolves inside the cluster.
          zh-CN: |-
            `--` 后面的命令在容器里执行，这次是用 `curl` 请求小店的页面。在你自己的电脑上这样访问会失败，因为 [[Service]] 的名字只能在集群内解析。
        look: [nodes]
        subject: [service/shop]
        hops:
          - { type: traffic-request }
          - { type: traffic-answer }
        proof: { kind: output }
        marks: ['<h1>Welcome to nginx']
        on: { type: output, stdout: '/Welcome to nginx/' }
        after: reachable
  - id: read-log
    title: { en: Read the logs, zh-CN: 看日志 }
    intro:
      en: Find your request in the logs.
      zh-CN: 在日志里找到这次请求。
    do:
      - kubectl: logs deployment/shop
    milestones:
      - id: logged
        handsOn:
          ask:
            en: Find your request in the logs of `shop`.
            zh-CN: 在 `shop` 的日志里找到你刚才的请求。
          form: copy
          line: kubectl logs deployment/shop
          goal:
            - says:
                en: the shop’s logs, with your `GET /` request
                zh-CN: 小店的日志，其中有你的 `GET /` 请求
              when:
                - output: { stdout: '"GET / HTTP/1.1" 200' }
        known: true
        short: { en: logs, zh-CN: 日志 }
        title: { en: Your request is in the logs, zh-CN: 日志里有刚才的请求 }
        text:
          en: |-
            `describe` shows what Kubernetes observed, while `logs` shows what your app printed. You’ll need both for troubleshooting. Now try to work out the last command yourself.
          zh-CN: |-
            `describe` 显示 Kubernetes 观察到的情况，`logs` 显示应用自己的输出，排查问题时两个都要看。最后一条命令，试着自己写出来。
        look: [pods/default/$pod(shop-)]
        subject: [pod/shop]
        proof: { kind: output }
        marks: ['"GET / HTTP']
        on: { type: output, stdout: '/GET . HTTP/' }
        after: visited
  - id: grow
    title: { en: Scale up, zh-CN: 扩容 }
    intro:
      en: Scale to three replicas.
      zh-CN: 扩容到 3 个副本。
    do:
      - kubectl: scale deployment shop --replicas=3
    milestones:
      - id: three
        handsOn:
          ask:
            en: Scale `shop` to three replicas; `kubectl scale --help` has an example.
            zh-CN: 把 `shop` 扩容到 3 个副本，`kubectl scale --help` 里有例子。
          form: goal
          line: kubectl scale deployment shop --replicas=3
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, desired: '3' }
        short: { en: scale, zh-CN: 扩容 }
        title: { en: Three Pods behind one Service, zh-CN: 三个 Pod 共用一个 Service }
        text:
          en: |-
            You scaled the [[Deployment]], its [[ReplicaSet]] created two more Pods, and the [[Service]] picked them up automatically. There’s no need to memorize commands: `kubectl --help` lists them, and each has its own `--help`.
          zh-CN: |-
            [[Deployment]] 扩容后，[[ReplicaSet]] 新建了两个 Pod，[[Service]] 会自动向它们转发流量。命令不用背，`kubectl --help` 能列出命令，每条命令也都有 `--help`。
        look: [nodes]
        subject: [service/shop, pod/shop]
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: deployments }
          - { type: runtime, step: container-started, pod: '/^default\/shop-/' }
        proof: { kind: output }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '3' }
        after: logged
recap:
  - lead: { en: Deploy, zh-CN: 部署 }
    text:
      en: '`create deployment` starts an app, `expose` creates a Service for it, and `scale` sets the number of replicas.'
      zh-CN: '`create deployment` 启动应用，`expose` 创建 Service，`scale` 调整副本数。'
  - lead: { en: Inspect, zh-CN: 查看 }
    text:
      en: '`get` lists objects, `describe` shows their details, and `logs` prints an app’s output. `-n` selects the namespace.'
      zh-CN: '`get` 列出对象，`describe` 查详情，`logs` 看程序的输出。命名空间用 `-n` 指定。'
  - lead: { en: Test, zh-CN: 试验 }
    text:
      en: '`run` starts a single Pod, `exec` runs a command in it, and `delete` removes the Pod.'
      zh-CN: '`run` 启动单个 Pod，`exec` 在容器里执行命令，`delete` 删除 Pod。'
tests:
  attempts:
    - handsOn: listed
      if: it prints only names
      outcome: reached
      do:
        - kubectl: get pods -o name
    - handsOn: hello
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: run --image nginx:1.29 hello
    - handsOn: hello
      if: the image is mistyped
      outcome: open
      do:
        - kubectl: run hello --image=ngnix:1.29
    - handsOn: listed
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -o wide
    - handsOn: listed
      if: it lists the nodes
      outcome: open
      do:
        - kubectl: get nodes
    - handsOn: namespace
      if: it lists all namespaces
      outcome: reached
      do:
        - kubectl: get pods -A
    - handsOn: namespace
      if: it takes the namespace for a name
      outcome: open
      do:
        - kubectl: get pods blog
    - handsOn: described
      if: it reads the events
      outcome: reached
      do:
        - kubectl: events -n blog
    - handsOn: described
      if: it forgets the namespace
      outcome: open
      do:
        - kubectl: describe pod draft
    - handsOn: deleted
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: delete -n blog po/draft
    - handsOn: deleted
      if: it deletes the other Pod
      outcome: open
      do:
        - kubectl: delete pod hello
    - handsOn: deployed
      if: it uses short names
      outcome: reached
      do:
        - kubectl: create deploy shop --image nginx:1.29
    - handsOn: deployed
      if: it starts a bare Pod
      outcome: open
      do:
        - kubectl: run shop --image=nginx:1.29
    - handsOn: exposed
      if: it creates the Service itself
      outcome: reached
      do:
        - kubectl: create service clusterip shop --tcp=80:80
    - handsOn: exposed
      if: it has another port
      outcome: open
      do:
        - kubectl: expose deployment shop --port=8080
    - handsOn: visited
      if: it writes a whole address
      outcome: reached
      do:
        - kubectl: exec hello -- curl http://shop.default
    - handsOn: visited
      if: hello visits itself
      outcome: open
      do:
        - kubectl: exec hello -- curl -s localhost
    - handsOn: logged
      if: it selects by label
      outcome: reached
      do:
        - kubectl: logs -l app=shop
    - handsOn: logged
      if: it reads the log of hello
      outcome: open
      do:
        - kubectl: logs hello
    - handsOn: three
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy shop
        - edit: { from: 'replicas: 1', to: 'replicas: 3' }
    - handsOn: three
      if: it only reads the help
      outcome: open
      do:
        - kubectl: scale --help
    - handsOn: deleted
      if: it deletes the whole namespace
      outcome: open
      do:
        - kubectl: delete namespace blog
    - handsOn: deleted
      if: it deletes the Pods of all namespaces
      outcome: open
      do:
        - kubectl: delete pods --all -A
    - handsOn: exposed
      if: it has another target port
      outcome: open
      do:
        - kubectl: expose deployment shop --port=80 --target-port=8080
    - handsOn: exposed
      if: it names the default target port
      outcome: reached
      do:
        - kubectl: expose deployment shop --port=80 --target-port=80
    - handsOn: exposed
      if: it uses UDP
      outcome: open
      do:
        - kubectl: expose deployment shop --port=80 --protocol=UDP
    - handsOn: exposed
      if: it selects the other Pod
      outcome: open
      do:
        - kubectl: expose pod hello --name=shop --port=80
    - handsOn: visited
      if: the shop sends the request
      outcome: open
      do:
        - kubectl: exec deploy/shop -- curl -s shop
