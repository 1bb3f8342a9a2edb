# Compares a monolith with three microservices during a good and a bad release, then partitions two of the services.
formatVersion: 1
name: cloud-native
title: { en: What does cloud native mean?, zh-CN: 云原生到底是什么意思？ }
about:
  en: >-
    This shop is a [[**monolith**]]: one program that contains the catalog, checkout and reviews. People keep telling you to make it cloud
    native. What would that change, and what would it cost? Build a second version of the shop and compare the two.
  zh-CN: >-
    这家小店的商品目录、结账和评论都在同一个程序里，这叫**单体应用**。常有人说该改成“云原生”。改了有什么好处，又有什么代价？我们再搭建一个版本来对比。
moment: reviews-crash
seed: 6
topology:
  controlPlanes: 1
  etcd: 3
  nodes: 3
  docker: true
  # Client traffic enters at node-3 to bypass the link that the lesson cuts.
  balancer: [node-3]
  images:
    'shop.example/shop:v3': &bug { after: 2s, exits: 1, log: 'reviews: division by zero' }
    'shop.example/reviews:v3': *bug
    'shop.example/reviews': &graceful { lingers: 2s }
    'shop.example/catalog': *graceful
settle: 20s
look: [application, docker-host]
reserve:
  calls: true
  podsPerNode: { node-3: 2 }
  rows:
    - { object: deployments/default/checkout, service: true }
    - { object: deployments/default/catalog, service: true }
    - { object: deployments/default/reviews, service: true }
parts: { monolith: [checkout, catalog, reviews] }
prepare:
  - kubectl: create -f services.yaml
    files:
      services.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: catalog }
        spec: { type: LoadBalancer, selector: { app: catalog }, ports: [{ port: 80 }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: checkout }
        spec: { type: LoadBalancer, selector: { app: checkout }, ports: [{ port: 80 }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: reviews }
        spec: { type: LoadBalancer, selector: { app: reviews }, ports: [{ port: 80 }] }
        ---
        # The checkout asks the catalog for each visitor.
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: checkout }
        data:
          default.conf: |
            server {
              listen 80;
              location / { proxy_pass http://catalog; }
            }
  - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v1
  - wait: 6s
  - requests: { service: docker-host/monolith, perSecond: 6 }
  - wait: 6s
chapters:
  - id: split
    title: { en: Three services, zh-CN: 拆成三个服务 }
    intro:
      en: Deploy the same shop on Kubernetes as three services.
      zh-CN: 把同样的小店拆成三个服务，部署到 Kubernetes 上。
    do:
      - kubectl: apply -f shop.yaml
        files:
          # Each service runs on a separate node, so that cutting a link partitions two of them.
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: catalog }
            spec:
              replicas: 1
              selector: { matchLabels: { app: catalog } }
              template:
                metadata: { labels: { app: catalog } }
                spec:
                  nodeSelector: { kubernetes.io/hostname: node-1 }
                  containers:
                    - name: catalog
                      image: shop.example/catalog:v1
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: checkout }
            spec:
              replicas: 1
              selector: { matchLabels: { app: checkout } }
              template:
                metadata: { labels: { app: checkout } }
                spec:
                  nodeSelector: { kubernetes.io/hostname: node-2 }
                  containers:
                    - name: checkout
                      image: nginx:1.29
                      volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }]
                  volumes: [{ name: settings, configMap: { name: checkout } }]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: reviews }
            spec:
              replicas: 1
              selector: { matchLabels: { app: reviews } }
              template:
                metadata: { labels: { app: reviews } }
                spec:
                  nodeSelector: { kubernetes.io/hostname: node-3 }
                  containers:
                    - name: reviews
                      image: shop.example/reviews:v1
      - until:
          - pods: { phase: Running, ready: true, count: 3 }
      - wait: 2s
    milestones:
      - id: declared
        handsOn:
          ask:
            en: Deploy the second shop from `shop.yaml`.
            zh-CN: 用 `shop.yaml` 部署第二家店。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/reviews }
        short: { en: declarative, zh-CN: 声明式 }
        title: { en: A manifest declares the desired state, zh-CN: 用资源清单声明期望状态 }
        text:
          en: |-
            The manifest lists three services and their container images. You describe the desired state, and Kubernetes works out how to reach it. That’s a **declarative API**. Each service has its own [[Deployment]] and runs in its own Pod.

            For this comparison, each service has one replica and is pinned to a separate node. In production, you’d run several replicas and let the scheduler place them.
          zh-CN: |-
            资源清单列出了三个服务和各自的容器镜像。你只描述期望状态，由 Kubernetes 负责实现，这叫**声明式 API**。每个服务各有一个 [[Deployment]]，运行在各自的 Pod 里。

            为了和单体对比，每个服务只有一个副本，三个服务分别固定在不同的节点上。生产环境通常会运行多个副本，由调度器选择节点。
        look: [docker-host, nodes]
        subject: [workload]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\//' }
        proof: { kind: file, name: shop.yaml, fields: ['metadata: { name:', 'image:'] }
        on:
          - { type: storage, op: put, resource: deployments, object: default/catalog, readyReplicas: '1' }
          - { type: storage, op: put, resource: deployments, object: default/checkout, readyReplicas: '1' }
          - { type: storage, op: put, resource: deployments, object: default/reviews, readyReplicas: '1' }
  - id: visitors
    title: { en: Traffic for both, zh-CN: 接入流量 }
    intro:
      en: Now both shops receive the same amount of traffic.
      zh-CN: 现在两家店的流量一样多。
    button: { en: Send traffic, zh-CN: 发送请求 }
    do:
      - requests: { service: default/catalog, perSecond: 2 }
      - requests: { service: default/checkout, perSecond: 2 }
      - requests: { service: default/reviews, perSecond: 2 }
      - wait: 8s
    milestones:
      - id: microservices
        short: { en: microservices, zh-CN: 微服务 }
        title: { en: 'One monolith, or three microservices', zh-CN: 一个单体与三个微服务 }
        text:
          en: |-
            These are **microservices**: small programs that each do one job and are released and scaled independently. Each has a stable address, provided by a Service. They communicate over the network: for example, checkout calls the catalog to get prices.

            Visitors still see one shop. Their browser fetches each part of the page from the service that owns it, usually through a shared gateway. The checkout service here is a stub: an nginx server that forwards each request to the catalog.
          zh-CN: |-
            这就是**微服务**：每个服务只负责一件事，独立发布、独立伸缩，各有自己的 Service。服务之间通过网络调用，比如结账（checkout）要向商品目录（catalog）查询价格。

            访客看到的仍是一家店。页面的各个部分由各自的服务提供，前面通常还有一个统一的入口。这里的结账服务用 nginx 模拟，只是把每个请求转给商品目录。
        look: [docker-host, nodes]
        subject: [container/monolith, service]
        hops:
          - { type: traffic-request, from: node-2/cni, to: node-1/cni }
        proof: { kind: none }
        on: { type: packet, step: answered, pod: '/^default\/reviews-/' }
        after: declared
  - id: release-all
    title: { en: A change to the monolith, zh-CN: 单体发布新版 }
    intro:
      en: You’ve added star ratings to reviews. Release the change in the monolith first.
      zh-CN: 评论功能要增加星级评分，先在单体里发布。
    button: { en: Release v2 of the monolith, zh-CN: 发布单体的 v2 }
    do:
      - kubectl: docker rm -f monolith
      - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v2
      - wait: 6s
    milestones:
      - id: all-replaced
        short: { en: full release, zh-CN: 整体发布 }
        title: { en: A small change redeploys the whole monolith, zh-CN: 改动再小，单体也要整体发布 }
        text:
          en: |-
            Version 2 only adds star ratings. But because the shop is one program, the catalog and checkout are rebuilt, retested and restarted too. All teams have to coordinate, so releases tend to become large and infrequent.

            The brief outage happened because the only container was stopped first. On Kubernetes, a monolith can also be updated without downtime, but still only as a whole.
          zh-CN: |-
            v2 只是给评论加了星级。但整家店是一个程序，商品目录和结账也得跟着重新构建、测试、重启。各团队必须一起上线，所以发布往往越来越少，每次的改动越来越大。

            服务短暂中断，是因为先停掉了唯一的容器。单体放到 Kubernetes 上也能不停机更新，但仍然只能整体替换。
        look: [docker-host, nodes]
        subject: [container/monolith]
        hops:
          - { type: runtime, step: container-exited, pod: docker-host/monolith }
          - { type: runtime, step: container-started, pod: docker-host/monolith }
        proof: { kind: none }
        on: { type: runtime, step: container-started, pod: docker-host/monolith }
        after: microservices
  - id: release-one
    title: { en: A change to one service, zh-CN: 只发布一个服务 }
    intro:
      en: Release the same change in the reviews service.
      zh-CN: 在评论服务里发布同样的改动。
    button: { en: Release reviews v2, zh-CN: 发布评论服务的 v2 }
    do:
      - kubectl: set image deployment/reviews reviews=shop.example/reviews:v2
      - until:
          - milestone: only-reviews
      - wait: 3s
    milestones:
      - id: pipeline
        handsOn:
          ask:
            en: In the Deployment `reviews`, set the image of the container `reviews` to `shop.example/reviews:v2`.
            zh-CN: 把 Deployment `reviews` 里容器 `reviews` 的镜像换成 `shop.example/reviews:v2`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/reviews, images: 'shop.example/reviews:v2' }
        short: { en: CI/CD, zh-CN: CI/CD }
        title: { en: A CI/CD pipeline builds and releases the image, zh-CN: CI/CD 流水线构建并发布镜像 }
        text:
          en: |-
            With **CI/CD**, a pipeline tests each commit and builds an image (continuous integration), then makes it ready to release (continuous delivery). The pipeline isn’t simulated here, so you ran its final step yourself: updating the [[Deployment]]’s image.

            Git, the tests, the build and the image registry are all separate from Kubernetes. Common pipeline tools include Jenkins, GitLab CI and GitHub Actions. Releasing without manual approval is called continuous deployment.
          zh-CN: |-
            每次提交代码，**CI/CD** 流水线都会自动测试、构建镜像（持续集成），让新版本随时可以发布（持续交付）。这里没有模拟流水线，你刚才执行的是最后一步：更新 [[Deployment]] 的镜像。

            Git、测试、构建和镜像仓库都不属于 Kubernetes。常见的流水线工具有 Jenkins、GitLab CI 和 GitHub Actions。如果发布不需要人工确认，就叫持续部署。
        look: [docker-host, nodes]
        subject: [workload/reviews]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        after: all-replaced
      - id: only-reviews
        short: { en: only reviews, zh-CN: 只换评论 }
        title: { en: Only the reviews Pod is replaced, zh-CN: 只替换了评论服务的 Pod }
        text:
          en: |-
            The catalog and checkout weren’t affected. The old reviews Pod wasn’t modified either: a new Pod started from the new image, and then the old one was deleted. Replacing instances instead of modifying them is called **immutable infrastructure**.
          zh-CN: |-
            商品目录和结账完全没动。评论服务也不是原地修改：先用新镜像启动新 Pod，再删除旧的。只替换、不修改，这叫**不可变基础设施**。
        look: [docker-host, nodes]
        subject: [pod/reviews]
        hops:
          - { type: runtime, step: container-exited, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/reviews-/' }
        after: pipeline
    questions:
      - id: which-shop-sells
        after: only-reviews
        premise:
          en: One shop is a monolith, and the other consists of microservices.
          zh-CN: 一家店是单体应用，另一家由微服务组成。
        ask:
          en: A bug in the reviews code crashes the process that runs it. Which shop can still take orders?
          zh-CN: 两家都上线了会让进程崩溃的评论代码，哪家还能下单？
        options:
          - id: both
            text: { en: 'Both, without reviews', zh-CN: 两家都能，只是没有评论 }
            right: false
            because:
              en: The monolith is a single process, so the crash stops checkout too.
              zh-CN: 单体只有一个进程，崩溃后结账也无法使用。
          - id: services
            text: { en: The microservices, zh-CN: 微服务那家 }
            right: true
            because:
              en: The checkout service doesn’t depend on the reviews service.
              zh-CN: 结账服务不依赖评论服务。
          - id: none
            text: { en: Neither of them, zh-CN: 两家都不能 }
            right: false
            because:
              en: In the microservices shop, the catalog and checkout are separate processes that keep running.
              zh-CN: 拆成微服务后，商品目录和结账是独立的进程，照常运行。
  - id: bug
    title: { en: A bad release, zh-CN: 发布出了问题 }
    intro:
      en: Release version 3, which contains the bug, in both shops.
      zh-CN: 两家店都上线带有这个 bug 的 v3。
    button: { en: Release v3 of both apps, zh-CN: 两边都发布 v3 }
    do:
      - kubectl: set image deployment/reviews reviews=shop.example/reviews:v3
      - kubectl: docker rm -f monolith
      - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v3
      - until:
          - milestone: reviews-crash
      - wait: 9s
    milestones:
      - id: first-crash
        short: { en: crash, zh-CN: 崩溃 }
        title: { en: The reviews service crashes, zh-CN: 评论服务崩溃 }
        text:
          en: Version 3 crashes shortly after it starts.
          zh-CN: v3 启动后就崩溃了。
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: only-reviews
      - id: second-crash
        joins: true
        short: { en: again, zh-CN: 又崩溃 }
        title: { en: The reviews service crashes again, zh-CN: 评论服务再次崩溃 }
        text:
          en: The kubelet restarts the container, which crashes again.
          zh-CN: kubelet 重启了容器，但容器再次崩溃。
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: first-crash
      - id: reviews-crash
        joins: true
        short: { en: crash, zh-CN: 崩溃 }
        title: { en: Microservices limit the impact of a crash, zh-CN: 微服务缩小了故障范围 }
        text:
          en: |-
            The bug takes down the whole monolith, including checkout. In the other shop, only the reviews service fails, so visitors can keep buying. The monolith and the reviews service restart repeatedly, but restarting doesn’t fix a bug.

            `Error` soon turns into `CrashLoopBackOff`, which means that the kubelet is waiting before the next restart. The failure is contained only because the other services were designed to work without reviews. A monolith can also handle many errors without crashing. A readiness probe stops many bad releases before they replace the old Pod.
          zh-CN: |-
            同一个 bug 让整个单体崩溃，连结账也用不了；微服务那家店只有评论不可用，访客照样能下单。单体和评论服务都在反复重启，但重启修不好 bug。

            `Error` 很快会变成 `CrashLoopBackOff`，表示 kubelet 正在等待下一次重启。故障没有扩散，是因为另外两个服务在设计上就不依赖评论服务。单体也能自行处理不少错误，不一定崩溃。另外，如果配置了就绪探针，不少有问题的版本会因为无法就绪而被拦下，旧 Pod 则继续运行。
        look: [docker-host, nodes]
        subject: [container/monolith, pod/reviews]
        hops:
          - { type: runtime, step: container-exited, image: 'shop.example/shop:v3' }
          - { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        proof: { kind: none }
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: second-crash
  - id: back
    title: { en: Rollback, zh-CN: 回滚 }
    intro:
      en: Roll back the release in both shops.
      zh-CN: 两家店都回滚到上一版。
    button: { en: Roll back to v2, zh-CN: 回滚到 v2 }
    do:
      - kubectl: docker rm -f monolith
      - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v2
      - kubectl: rollout undo deployment/reviews
      - wait: 12s
    milestones:
      - id: devops
        handsOn:
          ask:
            en: Roll the Deployment `reviews` back to v2.
            zh-CN: 把 Deployment `reviews` 回滚到 v2。
          form: goal
          line: kubectl rollout undo deployment/reviews
          goal:
            - object:
                key: deployments/default/reviews
                fields:
                  spec.template.spec.containers[reviews].image: shop.example/reviews:v2
        short: { en: DevOps, zh-CN: DevOps }
        title: { en: 'DevOps: the team that builds it also runs it', zh-CN: DevOps：谁开发，谁运维 }
        text:
          en: |-
            The reviews team saw the errors and rolled back to v2 with one command, without waiting for another department. That’s **DevOps**: development and operations share responsibility for a service and automate its delivery to production.

            DevOps is a way of working, not a tool. It also applies to a monolith, although rolling back a monolith undoes every team’s changes in that release.
          zh-CN: |-
            评论团队发现故障后，用一条命令就回滚到了 v2，不用等别的部门。这就是 **DevOps**：开发和运维共同对线上的服务负责，把从写代码到上线的过程自动化。

            DevOps 是工作方式，不是某个工具。单体也能这样做，只是一回滚，其他团队同批上线的改动也会被撤销。
        look: [docker-host, nodes]
        subject: [workload/reviews]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/reviews-/' }
        after: reviews-crash
    questions:
      - id: who-fails
        after: devops
        review: { subject: [workload/checkout, workload/catalog] }
        premise:
          en: Checkout gets its prices from the catalog.
          zh-CN: 结账服务要向商品目录查询价格。
        ask:
          en: The network between their nodes fails. What stops working?
          zh-CN: 两者所在的节点之间断网了，哪个服务会出问题？
        options:
          - id: nothing
            text: { en: Nothing, zh-CN: 都没问题 }
            right: false
            because:
              en: Checkout can no longer reach the catalog.
              zh-CN: 结账服务连不上商品目录了。
          - id: checkout
            text: { en: Checkout, zh-CN: 结账 }
            right: true
            because:
              en: It can’t get prices from the catalog.
              zh-CN: 结账服务查不到价格了。
          - id: catalog
            text: { en: The catalog, zh-CN: 商品目录 }
            right: false
            because:
              en: The catalog doesn’t depend on any other service, so it keeps working.
              zh-CN: 商品目录不依赖其他服务，所以不受影响。
  - id: price
    title: { en: The cost, zh-CN: 代价 }
    intro:
      en: The network between two nodes fails.
      zh-CN: 两个节点之间的网络断了。
    button: { en: Partition the network, zh-CN: 切断这段网络 }
    do:
      - fault: { fault: partition, target: node-1~node-2 }
        as: link
      - wait: 12s
    milestones:
      - id: cost
        short: { en: the cost, zh-CN: 代价 }
        title: { en: A network partition breaks checkout, zh-CN: 网络分区导致无法结账 }
        text:
          en: |-
            In the monolith, a price lookup is a function call. Between microservices, it’s a network request, which can be slow or fail. That’s the cost: more components to run and monitor, and failures that are harder to diagnose.

            Keeping data consistent is harder too, because one order may span several databases. To cope with failures, teams use timeouts, retries and observability (logs, metrics and traces). A service mesh provides some of this for every call. For a small team, a monolith is often the better choice.
          zh-CN: |-
            在单体里，查价格只是一次函数调用；拆开以后要走网络，可能变慢，也可能失败。这就是代价：需要运行和监控的组件更多，故障也更难排查。

            数据也更难保持一致，因为一笔订单可能要写进好几个数据库。应对故障的常见手段有超时、重试和可观测性（日志、指标、链路追踪），其中一部分可以交给服务网格（统一管理服务间通信的基础设施）。团队不大的话，单体往往更合适。
        look: [docker-host, nodes]
        subject: [service/checkout]
        hops:
          - { type: traffic-request, from: node-2/cni, to: node-1/cni }
        proof: { kind: none }
        on: { type: packet, step: timed-out }
        after: devops
  - id: definition
    title: { en: A definition, zh-CN: 云原生的定义 }
    intro:
      en: The network works again.
      zh-CN: 网络恢复了。
    button: { en: Restore the network, zh-CN: 恢复这段网络 }
    do:
      - heal: link
      - wait: 12s
    milestones:
      - id: cloud-native
        short: { en: cloud native, zh-CN: 云原生 }
        title: { en: Cloud native is a way to build and run software, zh-CN: 云原生是一套方法 }
        text:
          en: |-
            **Cloud native** software is built and operated so that it can be updated often, scale with demand and survive failures. Common techniques include containers, microservices, declarative APIs, CI/CD and DevOps. The approach works in your own data center too.

            The Cloud Native Computing Foundation (CNCF), which hosts Kubernetes, listed five typical techniques in its 2018 definition: containers, service meshes, microservices, immutable infrastructure and declarative APIs. None of them is mandatory. Moving an unchanged application to a cloud VM doesn’t make it cloud native.
          zh-CN: |-
            **云原生**是一套构建和运行软件的方法，让应用能频繁发布、弹性伸缩、出了故障自动恢复。常用手段是容器、微服务、声明式 API、CI/CD 和 DevOps。这套方法也适用于自建机房。

            托管 Kubernetes 项目的云原生计算基金会（CNCF）在 2018 年的定义里举了五项代表技术：容器、服务网格、微服务、不可变基础设施、声明式 API。这些技术都不是必需的。把程序原样搬到云主机上，还不算云原生。
        look: [docker-host, nodes]
        subject: [service]
        hops:
          - { type: traffic-answer, from: node-1/cni, to: node-2/cni }
        proof: { kind: none }
        on: { type: traffic-answer, from: node-1/cni, to: node-2/cni }
        after: cost
recap:
  - lead: { en: What, zh-CN: 是什么 }
    text:
      en: Cloud native software is built for frequent releases, scaling and resilience, in any cloud or your own data center.
      zh-CN: 云原生是构建和运行软件的方法，目标是频繁发布、弹性伸缩、故障自愈，公有云和自建机房都适用。
  - lead: { en: How, zh-CN: 怎么做 }
    text:
      en: Microservices run in containers and are managed through a declarative API. Teams release them with CI/CD and operate them too (DevOps).
      zh-CN: 把应用拆成微服务，装进容器，用声明式 API 管理；靠 CI/CD 自动发布，按 DevOps 的方式协作。
  - lead: { en: The cost, zh-CN: 代价 }
    text:
      en: There are more services that can fail, and the network between them can fail too.
      zh-CN: 可能出故障的服务变多了，服务之间的网络也可能出故障。
challenges:
  - id: there-and-back
    title:
      en: Roll out v2 of the catalog, then roll it back
      zh-CN: 发布商品目录的 v2，再回滚
    hint:
      en: |-
        `kubectl get deployment catalog -o wide` shows the current image. Which two commands released and rolled back the reviews service in the lesson?

        First run `kubectl set image deployment/catalog catalog=shop.example/catalog:v2`. Once the new Pod has replaced the old one, run `kubectl rollout undo deployment/catalog`.
      zh-CN: |-
        `kubectl get deployment catalog -o wide` 会显示当前的镜像。前面发布和回滚评论服务时，用了哪两条命令？

        先执行 `kubectl set image deployment/catalog catalog=shop.example/catalog:v2`。等新 Pod 替换了旧 Pod，再执行 `kubectl rollout undo deployment/catalog`。
    from: cloud-native
    compare:
      en: |-
        Update the container `catalog` in the Deployment `catalog` to `shop.example/catalog:v2`. Wait until the old Pod has been deleted, then return to v1. Keep the replica count at 1.
      zh-CN: |-
        把 Deployment `catalog` 里容器 `catalog` 的镜像更新为 `shop.example/catalog:v2`。等旧 Pod 删除后，再回滚到 v1。副本数保持为 1。
    solved:
      en: |-
        A rollback is another rollout, which starts a new Pod from the previous image. Because the catalog has its own Deployment, neither change required restarting checkout or reviews.
      zh-CN: |-
        回滚也是一次发布，即用原来的镜像启动新 Pod。因为商品目录有独立的 Deployment，两次变更都不需要重启结账和评论服务。
    goal:
      - says: { en: The catalog runs v2, zh-CN: 商品目录换成了 v2 }
        stays: true
        when:
          - event: { type: storage, op: put, resource: pods, images: '/catalog:v2/', ready: 'True' }
      - says: { en: The catalog is rolled back to v1, zh-CN: 商品目录已回滚到 v1 }
        follows: true
        when:
          - event: { type: storage, op: put, resource: pods, images: '/catalog:v1/', ready: 'True', deleting: 'false' }
          - event: { type: storage, op: delete, resource: pods, images: '/catalog:v2/' }
          - pods: { prefix: catalog-, count: 1 }
  - id: scale-one
    title:
      en: 'Most visitors just browse: scale only the catalog to three replicas'
      zh-CN: 逛的人多，买的人少：只把商品目录扩容到 3 个副本
    hint:
      en: |-
        Run `kubectl get deployments`. Each service has its own replica count, and only one of them needs to change.

        Run `kubectl scale deployment catalog --replicas=3`.
      zh-CN: |-
        执行 `kubectl get deployments`。每个服务都有自己的副本数，只需修改其中一个。

        执行 `kubectl scale deployment catalog --replicas=3`。
    from: cloud-native
    compare:
      en: |-
        The Deployment `catalog` needs three ready Pods. Leave `checkout` and `reviews` at one replica each, and run no other Pods.
      zh-CN: |-
        让 Deployment `catalog` 有 3 个就绪的 Pod。`checkout` 和 `reviews` 各保持 1 个副本，不要运行其他 Pod。
    solved:
      en: |-
        Each microservice has its own Deployment, so you can add capacity just where it’s needed. With the monolith, you’d have to scale checkout and reviews too.
      zh-CN: |-
        每个微服务都有独立的 Deployment，所以可以只给繁忙的服务扩容。如果是单体应用，结账和评论也得跟着扩容。
    goal:
      - says: { en: 'The catalog has three replicas, and the other services have one each', zh-CN: 商品目录有 3 个副本，另外两个服务各 1 个 }
        when:
          - pods: { prefix: catalog-, phase: Running, ready: true, deleting: false, count: 3 }
          - pods: { deleting: false, count: 5 }
tests:
  # Client requests need no cause.
  withoutCause: [cost, cloud-native]
  solutions:
    there-and-back:
      - kubectl: set image deployment/catalog catalog=shop.example/catalog:v2
      - wait: 15s
      - kubectl: rollout undo deployment/catalog
    scale-one:
      - kubectl: scale deployment catalog --replicas=3
  attempts:
    - challenge: there-and-back
      if: it rolls back as soon as the rollout has finished
      outcome: reached
      do:
        - kubectl: kubectl set image deploy/catalog catalog=shop.example/catalog:v2; kubectl rollout status deploy/catalog; kubectl rollout undo deploy/catalog
    - handsOn: declared
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop.yaml
    - handsOn: declared
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f shop.yaml --dry-run=server
    - handsOn: pipeline
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy reviews
        - edit: { from: 'image: shop.example/reviews:v1', to: 'image: shop.example/reviews:v2' }
    - handsOn: pipeline
      if: it has another version
      outcome: open
      do:
        - kubectl: set image deployment/reviews reviews=shop.example/reviews:v3
    - handsOn: devops
      if: it sets the image
      outcome: reached
      do:
        - kubectl: set image deploy/reviews reviews=shop.example/reviews:v2
    - handsOn: devops
      if: it only restarts the Pods
      outcome: open
      do:
        - kubectl: rollout restart deploy/reviews
