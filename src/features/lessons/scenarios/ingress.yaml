# Exposes an application with a NodePort, a LoadBalancer and an Ingress, which has no effect without a controller.
formatVersion: 1
name: ingress
title: { en: 'Ingress: how does external traffic get in?', zh-CN: Ingress：外部流量如何进入集群？ }
about:
  en: |-
    Pod IPs and ClusterIPs are normally reachable only inside the cluster, but your visitors are outside, and so is your computer. There are three common ways to expose an app, and each usually builds on the previous one.
  zh-CN: |-
    Pod IP 和 ClusterIP 通常只能在集群内访问，而访客和你的电脑都在集群外。对外暴露服务有三种常见方式，后一种往往建立在前一种之上。
moment: second
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, balancer: [node-1] }
look: [application, nodes]
reserve:
  rows:
    - { object: pods/default/controller, service: true, temporary: true }
    - { object: pods/default/shop, service: true }
    - { object: pods/default/bakery, service: true }
prepare:
  - kubectl: run shop --labels=app=shop --image=traefik/whoami --overrides='{"spec":{"nodeName":"node-2"}}'
  - kubectl: run bakery --labels=app=bakery --image=traefik/whoami --overrides='{"spec":{"nodeName":"node-2"}}'
  - kubectl: expose pod bakery --port=80
  - until:
      - pods: { ready: true, count: 2 }
  - wait: 3s
chapters:
  - id: node-port
    title: { en: A port on every node, zh-CN: 每个节点开一个端口 }
    intro: { en: 'Create a NodePort Service, and connect to it through node-1.', zh-CN: 创建 NodePort Service，再通过 node-1 访问。 }
    do:
      - kubectl: create service nodeport shop --tcp=80 --node-port=30080
      - wait: 2s
      - kubectl: curl -s node-1:30080
    milestones:
      - id: port
        handsOn:
          ask:
            en: Expose the shop on port 30080 of every node.
            zh-CN: 通过每个节点的 30080 端口暴露小店。
          form: blank
          gap: '30080'
          goal:
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"nodePort":30080/' }
        short: { en: NodePort, zh-CN: NodePort }
        title: { en: A NodePort forwards traffic to the Pod, zh-CN: NodePort 把流量转发给 Pod }
        text:
          en: |-
            Follow one **packet** of your request, hop by hop. A [[**NodePort**]] [[Service]] exposes the same port on all nodes, even those that don’t run the shop. On [[node-1]], a rule rewrites the packet’s destination to the Pod’s IP address. This is [[**DNAT**]].

            DNAT stands for destination network address translation. It happens in the node’s kernel, using rules that kube-proxy maintains. By default, node ports range from 30000 to 32767.
          zh-CN: |-
            我们来逐跳跟踪一个**数据包**。[[**NodePort**]] [[Service]] 在每个节点上开放同一个端口，包括没有小店 Pod 的节点。[[node-1]] 的转发规则把包的目的地址改成 Pod IP，这叫 [[**DNAT**]]。

            DNAT 即目的地址转换，由节点的内核按照 kube-proxy 维护的规则完成。NodePort 的端口范围默认是 30000 到 32767。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: dnat
      - id: snat
        short: { en: SNAT, zh-CN: SNAT }
        title: { en: SNAT replaces the client’s IP address, zh-CN: SNAT 替换了客户端的源 IP }
        text:
          en: |-
            [[node-1]] records the translation in [[**conntrack**]], the kernel’s connection table, in order to reverse it for the response. The node also rewrites the source address so that the response returns through it. This [[**SNAT**]], or masquerading, hides your IP address from the shop.

            SNAT stands for source network address translation. The new source is node-1’s address on `flannel.1`, the interface that carries packets to Pods on other nodes. With `externalTrafficPolicy: Local`, a node forwards external traffic only to local Pods and preserves the client’s IP address.
          zh-CN: |-
            [[node-1]] 把这次改写记在内核的连接跟踪表 [[**conntrack**]] 里，以便还原回包（响应数据包）的地址。为了让回包原路返回，还要把源地址换成节点的 IP，这叫 [[**SNAT**]]。小店因此看不到你的真实 IP。

            SNAT 即源地址转换。新的源地址是 node-1 上 `flannel.1` 的 IP，发往其他节点上 Pod 的包都经过这个网络接口。设置 `externalTrafficPolicy: Local` 后，节点只把外部流量转给本机的 Pod，不必做 SNAT，因此能保留源 IP。
        on: { type: hops, flow: client, direction: request }
        hop: snat
        after: port
  - id: load-balancer
    title: { en: A public IP address, zh-CN: 一个公网 IP }
    intro: { en: Request a load balancer from the cloud provider., zh-CN: 向云厂商申请一个负载均衡器。 }
    button: { en: Get a load balancer, zh-CN: 改为 LoadBalancer }
    do:
      - kubectl: patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
      - wait: 7s
      - kubectl: curl -s 203.0.113.1
    milestones:
      - id: balancer
        handsOn:
          ask:
            en: Edit the Service `shop`, and change its `type` to `LoadBalancer`.
            zh-CN: 编辑 Service `shop`，把 `type` 改为 `LoadBalancer`。
          form: goal
          line: kubectl edit service shop
          edits: 'type:'
          goal:
            - object:
                key: services/default/shop
                fields:
                  spec.type: LoadBalancer
        short: { en: LoadBalancer, zh-CN: LoadBalancer }
        title: { en: A load balancer provides one IP for all nodes, zh-CN: 负载均衡器提供统一的公网 IP }
        text:
          en: |-
            Visitors won’t type port 30080, and [[node-1]] may fail. For a **LoadBalancer** [[Service]], your cloud provider creates a load balancer that forwards traffic to healthy nodes. It typically can’t route by hostname, so exposing ten Services means paying for ten load balancers.

            This load balancer forwards packets unchanged. Others connect to the NodePort or directly to Pods. Without a cloud provider, the external IP stays `<pending>` until you install an implementation such as MetalLB.
          zh-CN: |-
            NodePort 端口难记，节点也可能宕机。改成 **LoadBalancer** 类型后，云厂商会提供负载均衡器，把流量转给健康的节点。它通常只按 IP 和端口转发（四层转发），所以每个对外的 [[Service]] 都得单独买一个。

            这里的负载均衡器原样转发数据包，有些负载均衡器则会把流量转给 NodePort，或者直连 Pod。自建集群要装 MetalLB 之类的组件，否则外部 IP 一直是 `<pending>`。
        on: { type: hops, flow: client, direction: request, destination: 203.0.113.1 }
        hop: dnat
        after: snat
  - id: rule
    title: { en: One address for all sites, zh-CN: 多个网站共用一个入口 }
    intro: { en: Create a routing rule for a hostname., zh-CN: 按域名写一条规则。 }
    do:
      - kubectl: apply -f ingress.yaml
        files:
          ingress.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: shop }
            spec:
              ingressClassName: nginx
              rules:
              - host: shop.example
                http:
                  paths:
                  - path: /
                    pathType: Prefix
                    backend:
                      service:
                        name: shop
                        port: { number: 80 }
    milestones:
      - id: saved
        handsOn:
          ask:
            en: In `ingress.yaml`, fill in `host` to route `shop.example` to the shop. Save, then apply the file.
            zh-CN: 在 `ingress.yaml` 中填写 `host`，把 `shop.example` 路由到小店，保存后应用。
          form: copy
          line: [nano ingress.yaml, kubectl apply -f ingress.yaml]
          edits: '- host:'
          clearsValue: true
          goal:
            - object:
                key: ingresses/default/shop
                fields:
                  spec.rules[0].host: shop.example
        short: { en: Ingress, zh-CN: Ingress }
        title: { en: An Ingress routes requests by host and path, zh-CN: Ingress 按域名和路径分流 }
        text:
          en: |-
            An HTTP request identifies its site in the `Host` header. An [[**Ingress**]] defines routing rules for hosts and paths, which lets many sites share one IP address. This one routes all paths on [[`shop.example`]] to the [[Service]] [[`shop`]].
          zh-CN: |-
            HTTP 请求的 `Host` 头里带有域名。[[**Ingress**]] 按域名和路径定义路由规则，比如把 [[`shop.example`]] 的请求转给 [[Service]] [[`shop`]]。这样多个网站就能共用一个 IP。
        view: application
        look: [nodes]
        subject: [ingress]
        proof: { kind: file, name: ingress.yaml, fields: ['- host'] }
        on: { type: storage, op: put, resource: ingresses }
        after: balancer
    questions:
      - id: who-follows
        after: saved
        review: { subject: [ingress] }
        premise:
          en: You’ve created an Ingress without installing anything else.
          zh-CN: 你创建了 Ingress，但没有另外安装组件。
        ask:
          en: Which component implements its rules?
          zh-CN: 哪个组件会执行这些规则？
        options:
          - id: proxy
            text: { en: kube-proxy, zh-CN: kube-proxy }
            right: false
            because: { en: 'kube-proxy handles IP addresses and ports, not HTTP.', zh-CN: kube-proxy 只处理 IP 和端口，不解析 HTTP。 }
          - id: api
            text: { en: kube-apiserver, zh-CN: kube-apiserver }
            right: false
            because: { en: kube-apiserver only stores the Ingress object., zh-CN: kube-apiserver 只负责保存 Ingress 对象。 }
          - id: nothing
            text: { en: None, zh-CN: 没有组件执行 }
            right: true
            because: { en: Kubernetes doesn’t include an ingress controller., zh-CN: Kubernetes 不自带 Ingress 控制器。 }
  - id: nothing
    title: { en: Check the Ingress, zh-CN: 查看 Ingress }
    intro: { en: Check whether the Ingress has an address., zh-CN: 看看 Ingress 有没有分配到地址。 }
    do:
      - wait: 10s
      - kubectl: get ingress
    milestones:
      - id: no-address
        handsOn:
          ask:
            en: List the Ingresses, and look for an address.
            zh-CN: 列出 Ingress，看看有没有地址。
          form: goal
          goal:
            - output: { stdout: 'shop\.example' }
        short: { en: no address, zh-CN: 没有地址 }
        title: { en: 'Without a controller, an Ingress does nothing', zh-CN: 没有控制器，Ingress 不生效 }
        text:
          en: |-
            `ADDRESS` stays empty, and no error is reported. You need to install an **ingress controller**, which watches [[Ingress]] objects and implements their rules. `CLASS` determines which controller handles this Ingress.
          zh-CN: |-
            `ADDRESS` 一直为空，也没有报错。监听 [[Ingress]] 并执行规则的组件叫 **Ingress 控制器**，需要你自己安装。`CLASS` 列表示这个 Ingress 由哪个控制器处理。
        look: [nodes]
        subject: [ingress]
        proof: { kind: output }
        on: { type: output, stdout: '/ADDRESS/' }
        after: saved
  - id: controller
    title: { en: The controller, zh-CN: 安装控制器 }
    intro: { en: Install an ingress controller., zh-CN: 安装一个 Ingress 控制器。 }
    button: { en: Install a controller, zh-CN: 安装控制器 }
    do:
      - kubectl: apply -f controller.yaml
        files:
          controller.yaml: |
            # Shortened: a real controller also needs arguments, a ServiceAccount and its roles.
            apiVersion: networking.k8s.io/v1
            kind: IngressClass
            metadata: { name: nginx }
            spec: { controller: k8s.io/ingress-nginx }
            ---
            apiVersion: v1
            kind: Pod
            metadata: { name: controller, labels: { app: controller } }
            spec:
              nodeName: node-1
              containers: [{ name: nginx, image: registry.k8s.io/ingress-nginx/controller:v1.13.3 }]
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: controller }
            spec:
              type: LoadBalancer
              externalTrafficPolicy: Local
              selector: { app: controller }
              ports: [{ port: 80 }]
      - until:
          - event: { type: storage, op: put, resource: ingresses }
      - wait: 1s
      - kubectl: get ingress
    milestones:
      - id: address
        short: { en: controller, zh-CN: 控制器 }
        title: { en: This controller runs a reverse proxy in a Pod, zh-CN: 控制器在 Pod 里运行反向代理 }
        text:
          en: |-
            This controller, ingress-nginx, accepts requests and forwards them to Pods. The controller has to be exposed too, but one LoadBalancer [[Service]] is enough for all sites. In public DNS, you’d point [[`shop.example`]] at that Service’s external IP.

            You’ll find ingress-nginx in many clusters, but the project was retired in March 2026. Traefik and HAProxy work in a similar way. A cloud provider’s controller may configure a load balancer outside the cluster instead.
          zh-CN: |-
            这里的控制器是 ingress-nginx，负责接收并转发请求。控制器本身也要对外暴露，但所有网站可以共用一个 LoadBalancer [[Service]]。把 [[`shop.example`]] 解析到该 Service 的外部 IP 就行了。

            很多集群还在用 ingress-nginx，不过该项目已于 2026 年 3 月停止维护。Traefik、HAProxy 的原理类似。云厂商的控制器则可能直接配置集群外的负载均衡器。
        look: [nodes]
        subject: [pod/controller, loadbalancer/controller]
        proof: { kind: output }
        on: { type: output, stdout: '/203\.0\.113\.2/' }
        after: no-address
    questions:
      - id: whose-address
        after: address
        review: { subject: [pod/controller] }
        premise:
          en: You reach the shop through an ingress controller that runs in a Pod.
          zh-CN: 你通过运行在 Pod 里的 Ingress 控制器访问小店。
        ask:
          en: Which source IP does the shop see?
          zh-CN: 小店看到的源 IP 是谁的？
        options:
          - id: yours
            text: { en: Yours, zh-CN: 你自己的 }
            right: false
            because: { en: Your connection ends at the controller., zh-CN: 你的连接只到控制器为止。 }
          - id: node
            text: { en: The node’s, zh-CN: 节点的 }
            right: false
            because: { en: 'The last leg is Pod-to-Pod traffic, which needs no SNAT.', zh-CN: 从控制器到小店是 Pod 间通信，不做 SNAT。 }
          - id: controller
            text: { en: The controller’s, zh-CN: 控制器的 }
            right: true
            because: { en: The controller opens its own connection to the shop., zh-CN: 控制器会另建一条连接访问小店。 }
  - id: request
    title: { en: Follow a request, zh-CN: 跟踪一个请求 }
    intro: { en: Send a request for the shop’s hostname to that IP address., zh-CN: 带上小店的域名，访问这个 IP。 }
    button: { en: Request shop.example, zh-CN: 访问 shop.example }
    do:
      - kubectl: 'curl -s -H ''Host: shop.example'' 203.0.113.2 | grep -E ''Remote|Forwarded-For'''
    milestones:
      - id: first
        short: { en: connection 1, zh-CN: 第一条连接 }
        title: { en: Your connection ends at the controller, zh-CN: 你的连接到控制器为止 }
        text:
          en: |-
            Until now, the kernel has only forwarded packets. This time, a proxy accepts your connection and reads the HTTP request. With HTTPS, TLS is usually terminated here, so the controller needs the certificates.

            There was no SNAT this time, because the controller’s Service has `externalTrafficPolicy: Local`.
          zh-CN: |-
            之前都是内核在转发数据包，这次则由代理接受连接，解析 HTTP 请求。HTTPS 通常也在这里解密，所以控制器需要 TLS 证书。

            这次没有做 SNAT，因为控制器的 Service 设置了 `externalTrafficPolicy: Local`。
        view: packet
        on: { type: hops, flow: client, direction: request, pod: default/controller }
        hop: deliver
        after: address
      - id: second
        short: { en: connection 2, zh-CN: 第二条连接 }
        title: { en: The controller opens a second connection, zh-CN: Ingress 控制器另建连接 }
        text:
          en: |-
            The host matches your rule. This controller selects one of the [[Service]]’s endpoints and connects directly to that Pod, bypassing the ClusterIP. Because the controller works at **layer 7** (HTTP), it can select a different Pod for each request.
          zh-CN: |-
            请求的域名与规则匹配，于是这个控制器从 [[Service]] 的端点中选一个 Pod 直接连接，不经过 ClusterIP。按 HTTP 内容转发叫**七层转发**，每个请求都可以重新选择 Pod。
        on: { type: hops, flow: backend }
        hop: proxy
        after: first
      - id: seen
        short: { en: source IP, zh-CN: 源 IP }
        title: { en: The shop sees the controller’s IP address, zh-CN: 小店看到的是控制器的 IP }
        text:
          en: |-
            To the shop, every request appears to come from the controller, so the controller passes your IP address in the **X-Forwarded-For** header. An app that logs or rate-limits clients should read the address from there.

            Trust this header only if your own proxy set it, because any client can forge it.
          zh-CN: |-
            在小店看来，所有请求都来自控制器。你的真实 IP 由控制器写在请求头 **X-Forwarded-For** 里。应用记日志或限流时，应当读取这个请求头。

            客户端可以伪造这个请求头，所以只能信任你自己的代理写入的值。
        proof: { kind: output }
        on: { type: hops, flow: backend, pod: default/shop }
        hop: deliver
        after: second
    expect:
      - output: { stdout: 'X-Forwarded-For: 192.168.1.20' }
  - id: other-host
    title: { en: Another hostname, zh-CN: 换一个域名 }
    intro: { en: 'Keep the IP address, but use the bakery’s hostname.', zh-CN: IP 不变，换成面包店的域名。 }
    do:
      - kubectl: 'curl -s -H ''Host: bakery.example'' 203.0.113.2'
    milestones:
      - id: not-found
        handsOn:
          ask:
            en: Send a request for `bakery.example` to the same IP address.
            zh-CN: 向同一个 IP 发送请求，域名用 `bakery.example`。
          form: blank
          gap: bakery.example
          goal:
            - output: { stdout: '404 Not Found' }
        short: { en: '404', zh-CN: '404' }
        title: { en: 'Without a matching rule, the controller returns 404', zh-CN: 没有匹配的规则，控制器返回 404 }
        text:
          en: |-
            The bakery is running, but no Ingress rule matches its hostname. The controller’s status code tells you where to look. For a 404, check the host and path. A 503 usually means that a rule matched, but its [[Service]] has no ready endpoints.
          zh-CN: |-
            面包店在运行，只是没有 Ingress 规则匹配它的域名。控制器返回的状态码可以提示排查方向：遇到 404，检查域名和路径；503 通常说明规则已匹配，但 [[Service]] 没有就绪的端点。
        on: { type: hops, flow: client, direction: reply }
        hop: proxy
        after: seen
  - id: inside-only
    title: { en: One entry point, zh-CN: 只留一个入口 }
    intro: { en: Remove the shop’s own load balancer., zh-CN: 释放小店自己的负载均衡器。 }
    button: { en: Switch the shop to ClusterIP, zh-CN: 把小店改回 ClusterIP }
    do:
      - kubectl: patch service shop -p '{"spec":{"type":"ClusterIP"}}'
      - wait: 6s
      - kubectl: get services
    milestones:
      - id: gateway
        short: { en: Gateway API, zh-CN: Gateway API }
        title: { en: Only the controller needs a load balancer, zh-CN: 只有控制器需要负载均衡器 }
        text:
          en: |-
            This is the usual setup: one load balancer, an ingress controller, and ClusterIP Services behind it. [[Ingress]] is still common, but ingress-nginx was retired in March 2026, so choose another controller for new clusters. The successor to Ingress is the **Gateway API**.

            In the Gateway API, a **Gateway** defines the entry point and an **HTTPRoute** defines a site’s routes. Both APIs need a controller.

            Ingress remains supported, but gets no new features. An HTTPRoute can match headers and split traffic by weight, whereas an Ingress needs controller-specific annotations for that.
          zh-CN: |-
            常见的架构就是负载均衡器、[[Ingress]] 控制器加 ClusterIP Service。Ingress 仍很常用，但 ingress-nginx 已于 2026 年 3 月停止维护，新集群应改用其他控制器。Ingress 的后继方案是 **Gateway API**。

            Gateway API 用 **Gateway** 定义入口，用 **HTTPRoute** 定义路由，同样需要安装控制器。

            Ingress 还能继续用，只是不再加新功能。HTTPRoute 原生支持按请求头匹配和按权重分流，Ingress 则要靠各家控制器自己的注解。
        view: application
        look: [nodes]
        subject: [loadbalancer]
        proof: { kind: output }
        marks: ['LoadBalancer']
        on: { type: output, stdout: '/EXTERNAL-IP/' }
        after: not-found
recap:
  - lead: { en: 3 options, zh-CN: 3 种方式 }
    text:
      en: A NodePort exposes a port on every node. A LoadBalancer adds one external address. An Ingress routes requests by host and path.
      zh-CN: NodePort 在每个节点上开放端口，LoadBalancer 提供统一的外部地址，Ingress 再按域名和路径分流。
  - lead: { en: 1 controller, zh-CN: 1 个控制器 }
    text:
      en: An Ingress has no effect without a controller. The same is true of the Gateway API.
      zh-CN: 不安装控制器，Ingress 就不会生效。Gateway API 也一样。
  - lead: { en: 2 connections, zh-CN: 2 条连接 }
    text:
      en: The client connects to the controller, which connects to the Pod. The client’s IP address is passed in `X-Forwarded-For`.
      zh-CN: 客户端连接控制器，控制器再连接 Pod。客户端的真实 IP 放在 `X-Forwarded-For` 里。
challenges:
  - id: two-sites
    title: { en: Serve two sites from one IP address, zh-CN: 让两个网站共用一个 IP }
    hint:
      en: |-
        Run `kubectl describe ingress shop` to see the class, host, path and backend of a working Ingress. Which of them must differ for the bakery?

        Add a rule: `kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'`. Then try `curl -H 'Host: bakery.example' 203.0.113.2`, and repeat with the shop’s hostname.
      zh-CN: |-
        用 `kubectl describe ingress shop` 查看小店的 class、域名、路径和后端。换成面包店，哪几项要改？

        加一条规则：`kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'`。然后运行 `curl -H 'Host: bakery.example' 203.0.113.2`，再换成小店的域名试试。
    line: kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'
    gap: bakery:80
    from: gateway
    compare:
      en: |-
        Use `kubectl create ingress` to route `bakery.example` to port 80 of the Service `bakery`, with the class `nginx`. Then use curl to request both `bakery.example` and `shop.example` from the controller at 203.0.113.2.
      zh-CN: |-
        用 `kubectl create ingress` 把 `bakery.example` 转给 Service `bakery` 的 80 端口，class 为 `nginx`。再用 curl 通过控制器（203.0.113.2）访问 `bakery.example` 和 `shop.example`。
    solved:
      en: |-
        The controller selects a Service by each request’s `Host` header and path, so a new site needs a routing rule rather than its own IP address and load balancer.
      zh-CN: |-
        控制器根据每个请求的 `Host` 头和路径选择 Service，所以新增网站只需加一条路由规则，不需要单独的 IP 和负载均衡器。
    goal:
      - says: { en: The controller routes a request to the bakery, zh-CN: 控制器把请求转给了面包店 }
        when:
          - event: { type: hops, flow: backend, pod: default/bakery }
      - says: { en: The controller routes a request to the shop, zh-CN: 控制器把请求转给了小店 }
        when:
          - event: { type: hops, flow: backend, pod: default/shop }
  - id: own-address
    title: { en: Preserve your source IP through a NodePort, zh-CN: 通过 NodePort 访问，并保留你的源 IP }
    hint:
      en: |-
        Look for the external traffic policy in `kubectl describe service shop`, and for the shop’s node in `kubectl get pods -o wide`.

        With the policy `Cluster`, a node uses SNAT because the Pod may be on another node. With `Local`, it forwards external traffic only to its own Pods.

        Turn SNAT off: `kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'`. Now `curl -m 2 node-1:30080` times out, so connect to the Pod’s node: `curl node-2:30080`.
      zh-CN: |-
        用 `kubectl describe service shop` 查看外部流量策略（External Traffic Policy），再用 `kubectl get pods -o wide` 查看小店在哪个节点上。

        策略为 `Cluster` 时，Pod 可能在其他节点上，所以要做 SNAT。策略为 `Local` 时，节点只把外部流量转给本机的 Pod。

        先去掉 SNAT：`kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'`。这时 `curl -m 2 node-1:30080` 会超时，要改为访问 Pod 所在的节点：`curl node-2:30080`。
    from: snat
    compare:
      en: |-
        The shop saw node-1’s IP address instead of yours, 192.168.1.20. Change the Service `shop` so that the shop sees your address, then connect to node port 30080 with curl. Leave the Pod on its node.
      zh-CN: |-
        小店看到的是 node-1 的 IP，而你的 IP 是 192.168.1.20。不要移动 Pod，修改 Service `shop`，再用 curl 访问节点的 30080 端口，让小店看到你的 IP。
    solved:
      en: |-
        With `externalTrafficPolicy: Local`, a node forwards external traffic only to its own Pods. The response returns through that node anyway, so SNAT is unnecessary. However, nodes without such a Pod drop the traffic.
      zh-CN: |-
        设置 `externalTrafficPolicy: Local` 后，节点只把外部流量转给本机的 Pod，回包自然经过该节点，所以不需要 SNAT。代价是，没有对应 Pod 的节点会丢弃这些流量。
    goal:
      - says: { en: The shop sends its response to your computer’s IP address, zh-CN: 小店的回包直接发往你的 IP }
        when:
          - event: { type: hops, direction: reply, machine: node-2, destination: 192.168.1.20, packet: syn-ack }
tests:
  solutions:
    saved:
      - kubectl: nano ingress.yaml
      - edit: { from: '- host: ', to: '- host: shop.example' }
      - kubectl: apply -f ingress.yaml
    balancer:
      - kubectl: edit service shop
      - edit: { from: 'type: NodePort', to: 'type: LoadBalancer' }
    two-sites:
      - kubectl: create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'
      - kubectl: "curl -H 'Host: bakery.example' 203.0.113.2"
      - kubectl: "curl -H 'Host: shop.example' 203.0.113.2"
    own-address:
      - kubectl: patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
      - wait: 2s
      - kubectl: curl node-2:30080
  attempts:
    - challenge: own-address
      if: the node still masquerades
      outcome: open
      do:
        - kubectl: curl node-2:30080
    - handsOn: port
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: create svc nodeport shop --node-port 30080 --tcp 80:80
    - handsOn: port
      if: it has another port
      outcome: open
      do:
        - kubectl: create service nodeport shop --tcp=80 --node-port=30081
    - handsOn: no-address
      if: it uses describe
      outcome: reached
      do:
        - kubectl: describe ing shop
    - handsOn: no-address
      if: it lists the Services
      outcome: open
      do:
        - kubectl: get services
    - handsOn: not-found
      if: it only asks for the headers
      outcome: reached
      do:
        - kubectl: "curl -I -H 'Host: bakery.example' http://203.0.113.2/"
    - handsOn: not-found
      if: it asks for the shop
      outcome: open
      do:
        - kubectl: "curl -s -H 'Host: shop.example' 203.0.113.2"
    - handsOn: balancer
      if: it uses patch
      outcome: reached
      do:
        - kubectl: patch service shop --type=merge -p '{"spec":{"type":"LoadBalancer"}}'
    - handsOn: balancer
      if: it sets another value
      outcome: open
      do:
        - kubectl: edit service shop
        - edit: { from: 'type: NodePort', to: 'type: ClusterIP' }
    - handsOn: saved
      if: it uses vi and another spelling of the value
      outcome: reached
      do:
        - kubectl: vi ingress.yaml
        - edit: { from: '- host: ', to: '- host: "shop.example"' }
        - kubectl: apply -f ingress.yaml
    - handsOn: saved
      if: it fills in another value
      outcome: open
      do:
        - kubectl: nano ingress.yaml
        - edit: { from: '- host: ', to: '- host: shop' }
        - kubectl: apply -f ingress.yaml
