# Three ways in: a NodePort, a LoadBalancer, and an Ingress, which does nothing until a controller runs.
name: ingress
title: { en: How do requests get in from outside?, zh-CN: 集群外的请求怎么进来？ }
about:
  en: |-
    Pod addresses and ClusterIPs only work inside the cluster. Your visitors are outside, and so is your computer. There are three common ways in, and each usually builds on the one before.
  zh-CN: |-
    Pod IP 和 ClusterIP 都只能在集群里用，可访客在集群外，你的电脑也是。对外暴露服务有三种常见办法，通常一层套一层。
moment: second
seed: 1
topology: { etcd: 1, nodes: 2, proxyMode: iptables, balancer: [node-1] }
look: [application, nodes]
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
    intro: { en: 'Open a port, and call it on node-1.', zh-CN: 开一个端口，从 node-1 访问。 }
    do:
      - kubectl: create service nodeport shop --tcp=80 --node-port=30080
      - wait: 2s
      - kubectl: curl -s node-1:30080
    milestones:
      - id: port
        turn:
          ask:
            en: Open port 30080 on every node for the shop.
            zh-CN: 在每个节点上为小店打开 30080 端口。
          form: blank
          gap: '30080'
          goal:
            - event: { type: storage, op: put, resource: services, object: default/shop, spec: '/"nodePort":30080/' }
        short: { en: NodePort, zh-CN: NodePort }
        title: { en: A node's port leads to the shop, zh-CN: 节点的端口通向小店 }
        text:
          en: |-
            This picture follows one **packet** of your request, stop by stop. A **NodePort** Service opens the same port on every node. The shop isn't on node-1, so a rule there writes the Pod's address into the packet as its new destination: **DNAT**.

            Each tall box is a node, with the stops in its kernel. The card between them is the packet, with its source and destination addresses. DNAT stands for destination network address translation. By default, these ports lie between 30000 and 32767.
          zh-CN: |-
            这张图跟着请求里的一个**数据包**，一站一站地走。**NodePort** 类型的 Service 在每个节点上开同一个端口。node-1 上没有小店，规则就把包的目的地址改成 Pod 的，这叫 **DNAT**。

            两边的大框是节点，里面是包在内核里经过的各站。中间的卡片就是这个包，写着源地址和目的地址。DNAT 就是目的地址转换。端口范围默认是 30000 到 32767。
        view: packet
        on: { type: hops, flow: client, direction: request }
        hop: dnat
      - id: snat
        short: { en: SNAT, zh-CN: SNAT }
        title: { en: node-1 puts itself in as the sender, zh-CN: 源地址也换成了 node-1 的 }
        text:
          en: |-
            node-1 notes the swap in **conntrack**, the kernel's table of connections, to undo it in the reply. So the reply must come back through node-1, which rewrites the source, too: **SNAT**, or masquerading. The shop never sees your address.

            The new source is node-1's address on `flannel.1`, the device that carries packets to Pods on other nodes. With `externalTrafficPolicy: Local`, a node only uses its own Pods, and your address stays.
          zh-CN: |-
            node-1 把这次改写记在内核的连接跟踪表 **conntrack** 里，回包时好改回去。为了让回包经过自己，它把源地址也换成自己的，这叫 **SNAT**。小店因此看不到你的真实 IP。

            SNAT 就是源地址转换。换上的是 node-1 上 `flannel.1` 的 IP，发往其他节点上 Pod 的包都走这个设备。设置 `externalTrafficPolicy: Local` 后，节点只转给本机的 Pod，就能保留源 IP。
        on: { type: hops, flow: client, direction: request }
        hop: snat
        after: port
  - id: load-balancer
    title: { en: One public address, zh-CN: 一个公网 IP }
    intro: { en: Ask the cloud for a load balancer., zh-CN: 向云厂商申请一个负载均衡器。 }
    button: { en: Get a load balancer, zh-CN: 改为 LoadBalancer }
    do:
      - kubectl: patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
      - wait: 7s
      - kubectl: curl -s 203.0.113.1
    milestones:
      - id: balancer
        short: { en: LoadBalancer, zh-CN: LoadBalancer }
        title: { en: One address in front of all nodes, zh-CN: 节点前面多了一个公网 IP }
        text:
          en: |-
            Visitors won't type port 30080, and node-1 may fail. With type **LoadBalancer**, your cloud provides one address that leads to healthy nodes. But it doesn't read HTTP, so ten sites need ten balancers, and you pay for each.

            This balancer passes packets on unchanged. Others connect to the NodePort, or straight to Pods. Without a cloud, the address stays `<pending>` until you install something like MetalLB.
          zh-CN: |-
            总不能让访客记端口号，节点也会宕机。改成 **LoadBalancer** 类型，云厂商就给一个固定 IP，转到健康的节点。可它只认 IP 和端口（四层），十个网站得买十个。

            这里的负载均衡器原样转发数据包，也有的转给 NodePort，或者直连 Pod。自建集群要装 MetalLB 之类的组件，否则地址一直是 `<pending>`。
        on: { type: hops, flow: client, direction: request, destination: 203.0.113.1 }
        hop: dnat
        after: snat
  - id: rule
    title: { en: One address for all sites, zh-CN: 多个网站共用一个入口 }
    intro: { en: Write a rule for a host name., zh-CN: 按域名写一条规则。 }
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
        short: { en: Ingress, zh-CN: Ingress }
        title: { en: An Ingress sorts requests by name and path, zh-CN: Ingress 按域名和路径分流 }
        text:
          en: |-
            Every HTTP request names its site, in the `Host` header. An **Ingress** is a list of rules about that: `shop.example`, with any path, goes to the Service `shop`. So many sites can share one address.
          zh-CN: |-
            每个 HTTP 请求都在 `Host` 头里带着域名。**Ingress** 就是按域名和路径写的规则，比如 `shop.example` 转给 `shop`。这样多个网站就能共用一个 IP。
        view: application
        look: [nodes]
        proof: { kind: file, name: ingress.yaml, fields: ['- host'] }
        on: { type: storage, op: put, resource: ingresses }
        after: balancer
    questions:
      - id: who-follows
        after: saved
        ask: { en: The Ingress is saved. What follows its rules now?, zh-CN: Ingress 创建成功了。现在谁来执行这些规则？ }
        options:
          - id: proxy
            text: { en: kube-proxy, zh-CN: kube-proxy }
            right: false
            because: { en: 'kube-proxy knows addresses and ports, not HTTP.', zh-CN: kube-proxy 只管 IP 和端口，不懂 HTTP。 }
          - id: api
            text: { en: kube-apiserver, zh-CN: kube-apiserver }
            right: false
            because: { en: It only stores them., zh-CN: kube-apiserver 只负责保存。 }
          - id: nothing
            text: { en: Nothing does, zh-CN: 没有组件执行 }
            right: true
            because: { en: Kubernetes comes with no program for that., zh-CN: Kubernetes 不自带这样的组件。 }
  - id: nothing
    title: { en: Only a record, zh-CN: 只是一条记录 }
    intro: { en: See which address it got., zh-CN: 看看分到了什么地址。 }
    do:
      - wait: 10s
      - kubectl: get ingress
    milestones:
      - id: no-address
        turn:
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
            `ADDRESS` stays empty, and there's no error. The rules need a program that watches and follows them: an **ingress controller**. You have to install one. `CLASS` says which one is meant.
          zh-CN: |-
            `ADDRESS` 一直空着，也不报错。规则得有程序来监听、执行，这个程序叫 **Ingress 控制器**，要自己安装。`CLASS` 指定由哪个控制器处理。
        look: [nodes]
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
        short: { en: a controller, zh-CN: 控制器 }
        title: { en: The controller is a proxy in a Pod, zh-CN: 控制器是 Pod 里的反向代理 }
        text:
          en: |-
            This one is nginx, which takes requests and passes them on. It needs a way in like any Pod: one LoadBalancer Service, for all sites. In public DNS, you'd point `shop.example` at that address.

            You'll find ingress-nginx in many clusters, but the project was retired in March 2026. Traefik and HAProxy work in the same way. A cloud's controller may configure a proxy outside the cluster instead.
          zh-CN: |-
            这个控制器其实就是 nginx。它自己也要对外暴露，用一个 LoadBalancer 就够所有网站共用。再把 `shop.example` 解析到这个 IP 就行了。

            很多集群还在用 ingress-nginx，不过该项目已于 2026 年 3 月停止维护。Traefik、HAProxy 的原理相同。云厂商的控制器则往往是去配置集群外的七层负载均衡器。
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/203\.0\.113\.2/' }
        after: no-address
    questions:
      - id: whose-address
        after: address
        ask:
          en: You call the shop through the Ingress. Whose address does its Pod see?
          zh-CN: 通过 Ingress 访问，小店看到的源 IP 是谁的？
        options:
          - id: yours
            text: { en: Yours, zh-CN: 你自己的 }
            right: false
            because: { en: Your packets go no further than the controller., zh-CN: 你发的包只到控制器为止。 }
          - id: node
            text: { en: node-1's, zh-CN: node-1 的 }
            right: false
            because: { en: 'The last stretch is Pod to Pod, which needs no SNAT.', zh-CN: 后半程是 Pod 间通信，不做 SNAT。 }
          - id: controller
            text: { en: The controller's, zh-CN: 控制器的 }
            right: true
            because: { en: The controller calls the shop on a connection of its own., zh-CN: 控制器是用自己的连接访问小店的。 }
  - id: request
    title: { en: 'One request, two connections', zh-CN: 一个请求，两条连接 }
    intro: { en: Ask that address for the shop., zh-CN: 带上小店的域名，访问这个 IP。 }
    button: { en: Call shop.example, zh-CN: 访问 shop.example }
    do:
      - kubectl: 'curl -s -H ''Host: shop.example'' 203.0.113.2 | grep -E ''Remote|Forwarded-For'''
    milestones:
      - id: first
        short: { en: connection 1, zh-CN: 第一条连接 }
        title: { en: Your connection ends at the controller, zh-CN: 你的连接到控制器为止 }
        text:
          en: |-
            So far the kernel only passed packets on. Now a program accepts your connection and reads the request. With HTTPS, this is where it's decrypted, so the controller holds the certificates.

            There was no SNAT this time: the controller's Service has `externalTrafficPolicy: Local`.
          zh-CN: |-
            之前都是内核在转发数据包，这次是一个程序接下连接，读出 HTTP 请求。HTTPS 也在这里解密，所以证书要配在 Ingress 上。

            这次没有做 SNAT，因为控制器的 Service 设置了 `externalTrafficPolicy: Local`。
        view: packet
        on: { type: hops, flow: client, direction: request, pod: default/controller }
        hop: deliver
        after: address
      - id: second
        short: { en: connection 2, zh-CN: 第二条连接 }
        title: { en: The controller opens a second connection, zh-CN: 控制器另建一条连接 }
        text:
          en: |-
            The host matches your rule. The controller picks a Pod from the Service's endpoints and connects straight to it, skipping the ClusterIP. It works on **layer 7**, HTTP, so it can choose again for every request.
          zh-CN: |-
            域名匹配上了。控制器从 Service 的端点列表里选一个 Pod，直接连过去，不经过 ClusterIP。按 HTTP 内容转发叫**七层转发**，每个请求都可以重新选 Pod。
        on: { type: hops, flow: backend }
        hop: proxy
        after: first
      - id: seen
        short: { en: the sender, zh-CN: 源 IP }
        title: { en: The shop sees the controller's address, zh-CN: 小店看到的是控制器的 IP }
        text:
          en: |-
            To the shop, every visitor comes from the controller. So the controller writes your address into an HTTP header, **X-Forwarded-For**. A program that logs or limits its visitors has to read it there.

            Trust that header only if it comes from your own proxy: any client can send one.
          zh-CN: |-
            在小店看来，所有请求都来自控制器。你的真实 IP 由控制器写在请求头 **X-Forwarded-For** 里，记日志、做限流都得从这里取。

            这个头客户端也能伪造，所以只能信任自己的代理传来的值。
        proof: { kind: output }
        on: { type: hops, flow: backend, pod: default/shop }
        hop: deliver
        after: second
    expect:
      - output: { stdout: 'X-Forwarded-For: 192.168.1.20' }
  - id: other-host
    title: { en: Another name, zh-CN: 换一个域名 }
    intro: { en: Ask the same address for the bakery., zh-CN: IP 不变，换成面包店的域名。 }
    do:
      - kubectl: 'curl -s -H ''Host: bakery.example'' 203.0.113.2'
    milestones:
      - id: not-found
        turn:
          ask:
            en: Ask the same address for the site `bakery.example`.
            zh-CN: 向同一个地址请求网站 `bakery.example`。
          form: blank
          gap: bakery.example
          goal:
            - output: { stdout: '404 Not Found' }
        short: { en: '404', zh-CN: '404' }
        title: { en: 'No rule, so the controller answers 404', zh-CN: 没有规则，控制器返回 404 }
        text:
          en: |-
            The bakery runs, but no Ingress names it. The controller's errors tell you where to look. With 404, check host and path. With 503, a rule matched, but its Service has no ready Pod.
          zh-CN: |-
            面包店在运行，只是没有对应的规则。看控制器返回的状态码就知道查哪里。404 查域名和路径；503 说明规则匹配上了，但 Service 没有就绪的 Pod。
        on: { type: hops, flow: client, direction: reply }
        hop: proxy
        after: seen
  - id: inside-only
    title: { en: One way in, zh-CN: 只留一个入口 }
    intro: { en: Give the shop's own balancer back., zh-CN: 退掉小店自己的负载均衡器。 }
    button: { en: Drop the first balancer, zh-CN: 把小店改回 ClusterIP }
    do:
      - kubectl: patch service shop -p '{"spec":{"type":"ClusterIP"}}'
      - wait: 6s
      - kubectl: get services
    milestones:
      - id: gateway
        short: { en: Gateway API, zh-CN: Gateway API }
        title: { en: One way in is enough, zh-CN: 一个入口就够了 }
        text:
          en: |-
            That's the usual set-up: one balancer, one proxy, and plain Services behind it. Ingress has a successor, the **Gateway API**. It splits the record in two: a **Gateway** for the entrance, and an **HTTPRoute** for each site. It needs a controller, too.

            Ingress stays, but gets no new features. An HTTPRoute can match headers and split traffic by weight, where an Ingress needs annotations that differ for each controller.
          zh-CN: |-
            常见的架构就是这样，只有控制器对外。Ingress 的下一代是 **Gateway API**，把配置拆成两部分：**Gateway** 定义入口，**HTTPRoute** 定义路由。同样要装控制器。

            Ingress 还能继续用，只是不再加新功能。按请求头匹配、按权重灰度，HTTPRoute 直接支持，Ingress 则要靠各家控制器自己的注解。
        view: application
        look: [nodes]
        proof: { kind: output }
        on: { type: output, stdout: '/EXTERNAL-IP/' }
        after: not-found
recap:
  - lead: { en: 3 ways in, zh-CN: 3 种入口 }
    text:
      en: A NodePort is a port on every node. A LoadBalancer puts one address in front. An Ingress shares it by host and path.
      zh-CN: NodePort 在每个节点开端口，LoadBalancer 在前面加一个固定 IP，Ingress 再按域名和路径分流。
  - lead: { en: 1 controller, zh-CN: 1 个控制器 }
    text:
      en: Without it, an Ingress is only a record. The same goes for the Gateway API.
      zh-CN: 不装控制器，Ingress 只是一条记录。Gateway API 也一样。
  - lead: { en: 2 connections, zh-CN: 2 条连接 }
    text:
      en: Yours ends at the controller, which opens its own. Your address travels in `X-Forwarded-For`.
      zh-CN: 访客连控制器，控制器再连 Pod。真实 IP 放在 `X-Forwarded-For` 里。
challenges:
  - id: two-sites
    title: { en: Serve two sites behind one address, zh-CN: 用一个 IP 提供两个网站 }
    hint:
      en: |-
        Add a rule: `kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'`. Then try `curl -H 'Host: bakery.example' 203.0.113.2`, and the same for the shop.
      zh-CN: |-
        加一条规则：`kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'`。然后运行 `curl -H 'Host: bakery.example' 203.0.113.2`，再换成小店的域名试试。
    line: kubectl create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'
    gap: bakery:80
    from: gateway
    compare:
      en: In the lesson, `bakery.example` was a 404. `kubectl create ingress` adds a rule that leads to the Service `bakery`, port 80. Then call both sites with curl.
      zh-CN: 这一课里，访问 `bakery.example` 得到的是 404。用 `kubectl create ingress` 加一条规则，指向 Service `bakery` 的 80 端口，再用 curl 访问两个网站。
    goal:
      - says: { en: The controller passes a request to the bakery, zh-CN: 控制器把请求转给了面包店 }
        when:
          - event: { type: hops, flow: backend, pod: default/bakery }
      - says: { en: And one to the shop, zh-CN: 小店也能通过控制器访问 }
        when:
          - event: { type: hops, flow: backend, pod: default/shop }
  - id: own-address
    title: { en: Let the shop see your address through its NodePort, zh-CN: 走 NodePort，让小店看到你的真实 IP }
    hint:
      en: |-
        Turn SNAT off: `kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'`. Now `curl -m 2 node-1:30080` times out. Which node has the Pod?
      zh-CN: |-
        先去掉 SNAT：`kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'`。这时 `curl -m 2 node-1:30080` 会超时。想想 Pod 在哪个节点上？
    from: snat
    compare: { en: 'In the lesson, it saw node-1''s address.', zh-CN: 这一课里，小店看到的是 node-1 的 IP。 }
    goal:
      - says: { en: The shop replies to your computer's address, zh-CN: 小店的回包直接发往你的 IP }
        when:
          - event: { type: hops, direction: reply, machine: node-2, destination: 192.168.1.20, packet: syn-ack }
tests:
  solutions:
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
    - turn: port
      if: its words are in another order
      outcome: reached
      do:
        - kubectl: create svc nodeport shop --node-port 30080 --tcp 80:80
    - turn: port
      if: it has another port
      outcome: open
      do:
        - kubectl: create service nodeport shop --tcp=80 --node-port=30081
    - turn: no-address
      if: it uses describe
      outcome: reached
      do:
        - kubectl: describe ing shop
    - turn: no-address
      if: it lists the Services
      outcome: open
      do:
        - kubectl: get services
    - turn: not-found
      if: it only asks for the headers
      outcome: reached
      do:
        - kubectl: "curl -I -H 'Host: bakery.example' http://203.0.113.2/"
    - turn: not-found
      if: it asks for the shop
      outcome: open
      do:
        - kubectl: "curl -s -H 'Host: shop.example' 203.0.113.2"
