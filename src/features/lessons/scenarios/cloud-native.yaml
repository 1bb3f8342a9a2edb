# The same shop as one program and as three services. Both get a good release and a bad one. Then the network between two services fails.
name: cloud-native
title: { en: What does cloud native mean?, zh-CN: 云原生到底是什么意思？ }
about:
  en: >-
    This shop is one program, a **monolith**: catalog, checkout and reviews, all in one container. People say that you should make it
    cloud native. What would that change, and what would it cost? Build the shop a second time, and compare.
  zh-CN: >-
    这家小店是一个程序：商品目录、结账、评论都在同一个容器里，这叫**单体应用**。常有人说该改成“云原生”。改了有什么好处，又有什么代价？再开一家，比比看。
moment: reviews-crash
seed: 6
topology:
  controlPlanes: 1
  etcd: 3
  nodes: 3
  docker: true
  # Visitors enter beside the link that the lesson cuts.
  balancer: [node-3]
  images:
    'shop.example/shop:v3': &bug { after: 2s, exits: 1, log: 'reviews: division by zero' }
    'shop.example/reviews:v3': *bug
    'shop.example/reviews': &graceful { lingers: 2s }
    'shop.example/catalog': *graceful
settle: 20s
look: [application, docker-host]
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
      en: Open the same shop on Kubernetes, as three programs.
      zh-CN: 在 Kubernetes 上开同样的店，拆成三个程序。
    do:
      - kubectl: apply -f shop.yaml
        files:
          # Each service has a machine of its own, so that a broken link parts two of them.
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
        turn:
          ask:
            en: Build the second shop from `shop.yaml`.
            zh-CN: 用 `shop.yaml` 搭起第二家店。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/reviews }
        short: { en: declared, zh-CN: 声明 }
        title: { en: You describe it. Kubernetes runs it, zh-CN: 你写下要什么，集群来实现 }
        text:
          en: |-
            One file lists three programs and their container images. It says what should run, not how to start it. That's a **declarative API**. Each program gets a Deployment of its own, and so its own Pod.

            Each program has one copy here, like the monolith, and the file gives each a machine of its own. A real shop would run several copies, and let Kubernetes place them.
          zh-CN: |-
            一个文件列出三个程序和各自的容器镜像，只写要运行什么，不写怎么启动，这叫**声明式 API**。每个程序各有一个 Deployment，也就各有自己的 Pod。

            为了和单体对比，每个程序只运行一份，文件里还给它们各指定了一台机器。真正的网店会各运行几份，位置交给 Kubernetes 安排。
        look: [docker-host, nodes]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\//' }
        proof: { kind: file, name: shop.yaml, fields: ['metadata: { name:', 'image:'] }
        on:
          - { type: storage, op: put, resource: deployments, object: default/catalog, readyReplicas: '1' }
          - { type: storage, op: put, resource: deployments, object: default/checkout, readyReplicas: '1' }
          - { type: storage, op: put, resource: deployments, object: default/reviews, readyReplicas: '1' }
  - id: visitors
    title: { en: Visitors for both, zh-CN: 两家都有访客 }
    intro:
      en: Now both shops get the same number of visitors.
      zh-CN: 现在两家店的访客一样多。
    button: { en: Let visitors in, zh-CN: 放访客进来 }
    do:
      - requests: { service: default/catalog, perSecond: 2 }
      - requests: { service: default/checkout, perSecond: 2 }
      - requests: { service: default/reviews, perSecond: 2 }
      - wait: 8s
    milestones:
      - id: microservices
        short: { en: microservices, zh-CN: 微服务 }
        title: { en: 'One program on the left, three on the right', zh-CN: 左边一个程序，右边三个 }
        text:
          en: |-
            These are **microservices**: small programs that each do one job, and are released and scaled on their own. Each has its own address, a Service. They talk over the network: the checkout asks the catalog for prices.

            Visitors still see one shop. Their browser fetches each part of the page from the service that owns it, usually through one shared entrance. Our checkout is a stand-in: an nginx that passes each request on to the catalog.
          zh-CN: |-
            这就是**微服务**：每个服务只管一件事，各自发布、各自扩容，各有一个地址（Service）。服务之间通过网络调用，比如结账（checkout）要向商品目录（catalog）查价格。

            访客看到的仍是一家店。页面的各个部分由各自的服务提供，前面通常还有一个统一的入口。这里的结账服务由 nginx 代替，只是把每个请求转给商品目录。
        look: [docker-host, nodes]
        hops:
          - { type: traffic-request, from: node-2/cni, to: node-1/cni }
        proof: { kind: none }
        on: { type: packet, step: answered, pod: '/^default\/reviews-/' }
        after: declared
  - id: release-all
    title: { en: A change to the monolith, zh-CN: 单体发布新版 }
    intro:
      en: Reviews get stars. Release that in the monolith.
      zh-CN: 评论要加上星级，先在单体里发布。
    button: { en: Release v2 of the monolith, zh-CN: 发布单体的 v2 }
    do:
      - kubectl: docker rm -f monolith
      - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v2
      - wait: 6s
    milestones:
      - id: all-replaced
        short: { en: everything, zh-CN: 整个换掉 }
        title: { en: A small change replaces the whole shop, zh-CN: 改一点，整家店都要换 }
        text:
          en: |-
            Version 2 only adds stars to the reviews. But it's one program, so catalog and checkout are rebuilt, retested and restarted, too. Every team has to be ready on the same day, so releases get rare and large.

            The short gap comes from having one container on one machine. On Kubernetes, a monolith can be replaced without a gap, too, but still only as a whole.
          zh-CN: |-
            v2 只是给评论加了星级。可整家店是一个程序，商品目录和结账也得跟着重新构建、测试、重启。各个团队要等到同一天上线，发版越来越少，改动却更多。

            中间关了一会儿门，是因为只有一台机器、一个容器。单体放到 Kubernetes 上也能不停机更新，但仍然只能整个换。
        look: [docker-host, nodes]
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
      zh-CN: 同样的改动，在评论服务里发布。
    button: { en: Release v2 of the reviews, zh-CN: 发布评论服务的 v2 }
    do:
      - kubectl: set image deployment/reviews reviews=shop.example/reviews:v2
      - until:
          - milestone: only-reviews
      - wait: 3s
    milestones:
      - id: pipeline
        turn:
          ask:
            en: In the Deployment `reviews`, give the container `reviews` the image `shop.example/reviews:v2`.
            zh-CN: 把 Deployment `reviews` 里容器 `reviews` 的镜像换成 `shop.example/reviews:v2`。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/reviews, images: 'shop.example/reviews:v2' }
        short: { en: CI/CD, zh-CN: CI/CD }
        title: { en: 'A commit becomes an image, then a release', zh-CN: 从提交代码到镜像，再上线 }
        text:
          en: |-
            With **CI/CD**, a pipeline tests each commit and builds an image (continuous integration), then releases it (continuous delivery). The pipeline isn't part of Kubernetes and isn't simulated here. You just ran its last step: “use image v2”.

            Git, the tests, the build and the image registry are all outside this cluster. Jenkins, GitLab CI and GitHub Actions run such pipelines. If no person has to approve the release, it's called continuous deployment.
          zh-CN: |-
            **CI/CD** 是一条流水线：每次提交代码，自动测试、构建镜像（持续集成），再发布（持续交付）。流水线在集群之外，这里没有模拟；你刚才执行的是最后一步：换成 v2 镜像。

            Git、测试、构建和镜像仓库都不属于 Kubernetes。常见的流水线工具有 Jenkins、GitLab CI 和 GitHub Actions。上线不用人工确认的，叫持续部署。
        look: [docker-host, nodes]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        after: all-replaced
      - id: only-reviews
        short: { en: only reviews, zh-CN: 只换评论 }
        title: { en: Only the reviews are replaced, zh-CN: 只换了评论服务 }
        text:
          en: |-
            Catalog and checkout weren't touched. The old Pod wasn't patched, either: a new one started from the new image, and then the old one was deleted. Replacing things instead of changing them is called **immutable infrastructure**.
          zh-CN: |-
            商品目录和结账完全没动。评论服务也不是原地修改：先用新镜像启动新 Pod，再删除旧的。只替换、不修改，这叫**不可变基础设施**。
        look: [docker-host, nodes]
        hops:
          - { type: runtime, step: container-exited, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/reviews-/' }
        after: pipeline
    questions:
      - id: which-shop-sells
        after: only-reviews
        ask:
          en: Version 3 has a bug, and the code for reviews keeps crashing. Both shops get it. Which one still sells?
          zh-CN: v3 有个 bug，评论的代码一运行就崩溃。两家店都上了 v3，哪家还能卖东西？
        options:
          - id: both
            text: { en: 'Both, without reviews', zh-CN: 两家都能，只是没有评论 }
            right: false
            because:
              en: A crash ends the whole program, and the monolith is one program.
              zh-CN: 崩溃的是整个程序，而单体只有一个程序。
          - id: services
            text: { en: The one with three services, zh-CN: 拆成三个服务的那家 }
            right: true
            because:
              en: Its checkout doesn't need the reviews.
              zh-CN: 结账用不着评论服务。
          - id: none
            text: { en: Neither of them, zh-CN: 两家都不能 }
            right: false
            because:
              en: Catalog and checkout are programs of their own, and keep running.
              zh-CN: 商品目录和结账是独立的程序，照常运行。
  - id: bug
    title: { en: A bad release, zh-CN: 发布出了问题 }
    intro:
      en: Both shops get version 3.
      zh-CN: 两家店都上线 v3。
    button: { en: Release v3 in both shops, zh-CN: 两家都发布 v3 }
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
        title: { en: The reviews crash, zh-CN: 评论崩溃了 }
        text:
          en: Version 3 starts, and crashes.
          zh-CN: v3 启动后就崩溃了。
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: only-reviews
      - id: second-crash
        joins: true
        short: { en: again, zh-CN: 又崩溃 }
        title: { en: They crash again, zh-CN: 又崩溃了 }
        text:
          en: Kubernetes restarts it, and it crashes again.
          zh-CN: Kubernetes 重启了容器，结果又崩溃了。
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: first-crash
      - id: reviews-crash
        joins: true
        short: { en: crash, zh-CN: 崩溃 }
        title: { en: 'One shop is closed, the other lacks reviews', zh-CN: 一家关了门，一家只少了评论 }
        text:
          en: |-
            The bug takes the whole monolith down, checkout included. On the right it takes down one service, and visitors keep buying. Both are restarted again and again, but no restart fixes a bug.

            `Error` soon turns into `CrashLoopBackOff`: Kubernetes waits before the next restart. The fault stays small only because the other services work without the reviews. You have to write them that way, and a monolith can catch many errors, too. A readiness probe stops many bad releases before they replace the old Pod.
          zh-CN: |-
            同一个 bug，左边整个单体都崩溃了，连结账也用不了；右边只坏了评论，访客照样下单。两边都在反复重启，可重启修不好 bug。

            `Error` 很快会变成 `CrashLoopBackOff`，表示 Kubernetes 正等着下一次重启。故障没有扩散，是因为另外两个服务不依赖评论，这要靠写代码时就设计好；单体也能自己处理不少错误，不一定崩溃。加上就绪探针，不少坏版本在换掉旧 Pod 之前就会被拦住。
        look: [docker-host, nodes]
        hops:
          - { type: runtime, step: container-exited, image: 'shop.example/shop:v3' }
          - { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        proof: { kind: none }
        on: { type: runtime, step: container-exited, image: 'shop.example/reviews:v3' }
        after: second-crash
  - id: back
    title: { en: Back to version 2, zh-CN: 退回 v2 }
    intro:
      en: Take the release back in both shops.
      zh-CN: 两家店都退回上一版。
    button: { en: Go back to v2, zh-CN: 两家都退回 v2 }
    do:
      - kubectl: docker rm -f monolith
      - kubectl: docker run -d --name monolith --restart=always -p 80:80 shop.example/shop:v2
      - kubectl: rollout undo deployment/reviews
      - wait: 12s
    milestones:
      - id: devops
        short: { en: DevOps, zh-CN: DevOps }
        title: { en: The team that built it takes it back, zh-CN: 谁开发，谁运维 }
        text:
          en: |-
            The reviews team saw the errors and went back to v2 with one command, without waiting for another department. That's **DevOps**: development and operations share the responsibility, and automate the way from code to running service.

            DevOps is a way of working, not a tool. It works for a monolith, too, but there a step back also undoes what the other teams had in that release.
          zh-CN: |-
            评论团队发现出错，一条命令就退回了 v2，不用等别的部门。这就是 **DevOps**：开发和运维共同对线上的服务负责，把从写代码到上线的过程自动化。

            DevOps 是工作方式，不是某个工具。单体也能这样做，只是一回滚，别的团队同一批上线的改动也跟着撤销了。
        look: [docker-host, nodes]
        hops:
          - { type: runtime, step: container-started, pod: '/^default\/reviews-/' }
        proof: { kind: none }
        on: { type: storage, op: delete, resource: pods, object: '/^default\/reviews-/' }
        after: reviews-crash
    questions:
      - id: who-fails
        after: devops
        ask:
          en: Nothing crashes, but node-1 and node-2 can't reach each other. What stops working?
          zh-CN: 程序都没崩溃，只是 node-1 和 node-2 之间断网了。什么会出问题？
        options:
          - id: nothing
            text: { en: Nothing, zh-CN: 都没问题 }
            right: false
            because:
              en: The checkout needs prices from the catalog.
              zh-CN: 结账要向商品目录查价格。
          - id: checkout
            text: { en: The checkout, zh-CN: 结账 }
            right: true
            because:
              en: It can't get prices from the catalog.
              zh-CN: 结账查不到价格了。
          - id: catalog
            text: { en: The catalog, zh-CN: 商品目录 }
            right: false
            because:
              en: The catalog calls no other service. The checkout does.
              zh-CN: 商品目录不调用别的服务，结账才调用。
  - id: price
    title: { en: The price, zh-CN: 代价 }
    intro:
      en: The network between two machines fails.
      zh-CN: 两台机器之间的网络断了。
    button: { en: Cut that connection, zh-CN: 切断这段网络 }
    do:
      - fault: { fault: partition, target: node-1~node-2 }
        as: link
      - wait: 12s
    milestones:
      - id: cost
        short: { en: the price, zh-CN: 代价 }
        title: { en: 'Everything runs, and you can''t buy', zh-CN: 程序都在运行，却结不了账 }
        text:
          en: |-
            In the monolith, asking for a price is a function call. Here it crosses a network, which can be slow or fail. That's the cost: more parts to run and watch, and faults that are harder to find.

            Data gets harder, too: one order may have to be saved in several databases. Teams answer with time-outs, retries, and logs, metrics and traces (observability). A service mesh does some of that for every call. For a small team, a monolith is often the better choice.
          zh-CN: |-
            在单体里，查价格只是一次函数调用；拆开以后要走网络，可能变慢，也可能中断。这就是代价：要运行、要监控的东西更多，故障也更难查。

            数据也更难保持一致：一笔订单可能要写进好几个数据库。常见的对策是超时、重试，加上日志、指标和链路追踪（可观测性）。服务网格能替每次调用做其中一部分。团队不大的话，单体往往更合适。
        look: [docker-host, nodes]
        hops:
          - { type: traffic-request, from: node-2/cni, to: node-1/cni }
        proof: { kind: none }
        on: { type: packet, step: timed-out }
        after: devops
  - id: definition
    title: { en: In one sentence, zh-CN: 一句话总结 }
    intro:
      en: The network works again.
      zh-CN: 网络恢复了。
    button: { en: Repair the connection, zh-CN: 恢复这段网络 }
    do:
      - heal: link
      - wait: 12s
    milestones:
      - id: cloud-native
        short: { en: cloud native, zh-CN: 云原生 }
        title: { en: 'Cloud native is how, not where', zh-CN: 云原生不等于上云 }
        text:
          en: |-
            **Cloud native** is a way to build and run software so that it can change often, scale, and survive failures. Its usual means are containers, microservices, declarative APIs, CI/CD and DevOps. It works in your own data center, too.

            The Cloud Native Computing Foundation (CNCF), the home of Kubernetes, gave five examples in its definition of 2018: containers, service meshes, microservices, immutable infrastructure and declarative APIs. None of them is a must. Moving an unchanged program to a rented machine doesn't make it cloud native.
          zh-CN: |-
            **云原生**是一套构建和运行软件的方法，让应用能频繁发布、弹性扩缩、出了故障自动恢复。常用手段是容器、微服务、声明式 API、CI/CD 和 DevOps。在自己的机房里也能做。

            Kubernetes 所在的云原生计算基金会（CNCF）在 2018 年的定义里举了五项代表技术：容器、服务网格、微服务、不可变基础设施、声明式 API。哪一项都不是必选。把程序原样搬到云主机上，还不算云原生。
        look: [docker-host, nodes]
        hops:
          - { type: traffic-answer, from: node-1/cni, to: node-2/cni }
        proof: { kind: none }
        on: { type: traffic-answer, from: node-1/cni, to: node-2/cni }
        after: cost
recap:
  - lead: { en: What, zh-CN: 是什么 }
    text:
      en: Cloud native software is built to change often, scale and survive failures, in any cloud or your own data center.
      zh-CN: 云原生是构建和运行软件的方法，目标是频繁发布、弹性扩缩、故障自愈，公有云和自己的机房都适用。
  - lead: { en: How, zh-CN: 怎么做 }
    text:
      en: Microservices run in containers, under a declarative API. CI/CD releases them, and with DevOps their teams also run them.
      zh-CN: 拆成微服务，装进容器，用声明式 API 管理；靠 CI/CD 自动发布，按 DevOps 的方式协作。
  - lead: { en: The cost, zh-CN: 代价 }
    text:
      en: Three programs can fail instead of one, and so can the network between them.
      zh-CN: 可能出故障的程序从一个变成三个，还多了它们之间的网络。
challenges:
  - id: there-and-back
    title:
      en: Release v2 of the catalog, and take it back
      zh-CN: 发布商品目录的 v2，再退回来
    hint:
      en: 'First `kubectl set image deployment/catalog catalog=shop.example/catalog:v2`. When the new Pod runs: `kubectl rollout undo deployment/catalog`'
      zh-CN: '先执行 `kubectl set image deployment/catalog catalog=shop.example/catalog:v2`。等新 Pod 运行起来，再执行 `kubectl rollout undo deployment/catalog`'
    from: cloud-native
    compare:
      en: In the monolith, each release replaced the whole shop.
      zh-CN: 单体每发布一次，整家店都要换。
    goal:
      - says: { en: The catalog runs v2, zh-CN: 商品目录换成了 v2 }
        stays: true
        when:
          - event: { type: cri, call: CreateContainer, image: '/catalog:v2/' }
          - event: { type: storage, op: delete, resource: pods, object: '/^default\/catalog-/' }
      - says: { en: It's back at v1, zh-CN: 又退回了 v1 }
        follows: true
        when:
          - event: { type: cri, call: CreateContainer, image: '/catalog:v1/' }
          - pods: { prefix: catalog-, count: 1 }
  - id: scale-one
    title:
      en: Many look, few buy. Run three copies of the catalog only
      zh-CN: 逛的人多，买的人少：只把商品目录加到三份
    hint:
      en: '`kubectl scale deployment catalog --replicas=3`'
      zh-CN: '`kubectl scale deployment catalog --replicas=3`'
    from: cloud-native
    compare:
      en: With the monolith, you'd copy the checkout and the reviews, too.
      zh-CN: 换成单体，结账和评论也得跟着多开。
    goal:
      - says: { en: 'Three copies of the catalog run, and one of each other service', zh-CN: 商品目录有三份，另外两个服务各一份 }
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
    - turn: declared
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f shop.yaml
    - turn: declared
      if: it is a dry run
      outcome: open
      do:
        - kubectl: apply -f shop.yaml --dry-run=server
    - turn: pipeline
      if: it uses the editor
      outcome: reached
      do:
        - kubectl: edit deploy reviews
        - edit: { from: 'image: shop.example/reviews:v1', to: 'image: shop.example/reviews:v2' }
    - turn: pipeline
      if: it has another version
      outcome: open
      do:
        - kubectl: set image deployment/reviews reviews=shop.example/reviews:v3
