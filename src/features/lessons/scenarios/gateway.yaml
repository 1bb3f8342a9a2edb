# Publishes an application through Gateway API: three kinds with three owners, status conditions and a canary.
formatVersion: 1
name: gateway
title: { en: 'Gateway API: how do teams share an entry point?', zh-CN: Gateway API：多个团队如何共用一个入口？ }
about:
  en: |-
    Version 2 of the shop is ready, and you want to try it on a tenth of the requests. An Ingress has no field for that, but its successor, **Gateway API**, does. It divides routing among three objects, each with its own owner.
  zh-CN: |-
    小店的 v2 已经就绪，你想先让它处理一成请求。Ingress 没有这样的字段，它的后继方案 **Gateway API** 则原生支持。Gateway API 把路由配置拆成三种对象，分别由不同的角色管理。
moment: split
seed: 1
topology: { etcd: 1, nodes: 1 }
view: routes
look: [nodes]
prepare:
  - kubectl: apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml
  - kubectl: apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml
  - kubectl: create namespace infra
  - kubectl: run shop-v1 --image=hashicorp/http-echo --port=5678 -- -text=v1
  - kubectl: expose pod shop-v1 --port=80 --target-port=5678
  - kubectl: run shop-v2 --image=hashicorp/http-echo --port=5678 -- -text=v2
  - kubectl: expose pod shop-v2 --port=80 --target-port=5678
  - until:
      - pods: { ready: true, count: 2 }
      - pods: { namespace: nginx-gateway, ready: true }
      - object:
          key: gatewayclasses.gateway.networking.k8s.io/nginx
          fields: { 'status.conditions[Accepted].status': 'True' }
  - wait: 1s
chapters:
  - id: class
    title: { en: GatewayClass, zh-CN: GatewayClass }
    intro: { en: Find out which implementation is installed., zh-CN: 查看集群安装了哪种实现。 }
    do:
      - kubectl: get gatewayclasses
    milestones:
      - id: class
        handsOn:
          ask: { en: List the cluster’s `gatewayclasses`., zh-CN: 列出集群中的 `gatewayclasses`。 }
          form: goal
          goal:
            - says: { en: a list of the GatewayClasses, zh-CN: GatewayClass 列表 }
              when:
                - event: { type: response, to: kubectl, resource: gatewayclasses, status: '200' }
                - output: { stdout: nginx }
        short: { en: GatewayClass, zh-CN: GatewayClass }
        title: { en: A GatewayClass names the controller, zh-CN: GatewayClass 指定控制器 }
        text:
          en: |-
            Like Ingress, [[Gateway]] API needs a controller, whose provider supplies a [[**GatewayClass**]]. The class [[`nginx`]] names the controller in the Pod [[`nginx-gateway`]]. This file requests an entry point of that class.

            Gateway API is an add-on. The controller here is NGINX Gateway Fabric, a separate project from the retired ingress-nginx. This cluster models version 1.6, whose controller and proxy share one Pod. Envoy Gateway, Istio, Cilium and Traefik implement the same API.
          zh-CN: |-
            [[Gateway]] API 和 Ingress 一样离不开控制器。[[**GatewayClass**]] 由控制器的提供商给出，这里的 [[`nginx`]] 对应 Pod [[`nginx-gateway`]] 中的控制器。下面的文件用它申请一个流量入口。

            Gateway API 需要另行安装。这里的控制器是 NGINX Gateway Fabric，与已停止维护的 ingress-nginx 是两个项目。这里模拟的是 1.6 版，控制器和代理在同一个 Pod 中。Envoy Gateway、Istio、Cilium 和 Traefik 也实现了这套 API。
        look: [nodes]
        subject: [gatewayclass]
        proof: { kind: file, name: gateway.yaml, section: 'spec:', fields: ['gatewayClassName:'] }
        hops:
          - { type: request, from: kubectl, resource: gatewayclasses }
          - { type: response, to: kubectl, resource: gatewayclasses }
        on: { type: output, stdout: '/ACCEPTED/' }
  - id: listener
    title: { en: Gateway, zh-CN: Gateway }
    intro: { en: Create an entry point., zh-CN: 创建流量入口。 }
    do:
      - kubectl: apply -f gateway.yaml
        files:
          gateway.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata:
              name: public
              namespace: infra
            spec:
              gatewayClassName: nginx
              listeners:
                - name: http
                  protocol: HTTP
                  port: 80
                  allowedRoutes:
                    namespaces:
                      from: Same
      - wait: 6s
      - kubectl: get gateways --namespace=infra
    milestones:
      - id: listener
        handsOn:
          ask:
            en: |-
              As the cluster operator, create the Gateway in `gateway.yaml`.
            zh-CN: |-
              作为集群运维人员，用 `gateway.yaml` 创建 Gateway。
          form: goal
          goal:
            - object: { key: gateways.gateway.networking.k8s.io/infra/public }
        short: { en: Gateway, zh-CN: Gateway }
        title: { en: A Gateway provides an address and listeners, zh-CN: Gateway 提供地址和监听器 }
        text:
          en: |-
            The cluster operator owns the [[**Gateway**]]. Each **listener** defines a protocol and a port. The proxy has no routes yet; this file adds one.

            The controller has configured the proxy and reported its address. An HTTPS listener also refers to a TLS certificate, so application teams don’t need access to the private key.
          zh-CN: |-
            [[**Gateway**]] 由集群运维人员管理，每个**监听器**（listener）定义协议和端口。代理中还没有路由，下面的文件将添加一条。

            控制器已配置好代理并上报了地址。HTTPS 监听器还会引用 TLS 证书，因此应用团队不必接触私钥。
        look: [nodes]
        subject: [gateway]
        proof: { kind: file, name: route.yaml, section: 'spec:', fields: ['parentRefs:'] }
        hops:
          - { type: request, from: kubectl, method: POST, resource: gateways }
          - { type: request, method: PATCH, resource: gateways, subresource: status }
          - { type: response, to: kubectl, method: GET, resource: gateways, status: '200' }
        on: { type: output, stdout: '/203\.0\.113\.1/' }
        after: class
    questions:
      - id: other-namespace
        after: listener
        review: { subject: [gateway] }
        premise:
          en: |-
            A Gateway allows routes only from its own namespace.
          zh-CN: |-
            某个 Gateway 只允许同一命名空间的路由接入。
        ask:
          en: |-
            You apply a route for it in another namespace. What happens?
          zh-CN: |-
            你在另一个命名空间为它创建路由，会怎样？
        options:
          - id: error
            text: { en: kubectl prints an error, zh-CN: kubectl 报错 }
            right: false
            because:
              en: |-
                kube-apiserver validates the route’s fields, but doesn’t compare them with the Gateway.
              zh-CN: |-
                kube-apiserver 只校验路由自身的字段，不会对照 Gateway。
          - id: ignored
            text: { en: 'It’s created, but has no effect', zh-CN: 创建成功，但不生效 }
            right: true
            because:
              en: |-
                The controller checks the route afterward, and reports the problem in its status.
              zh-CN: |-
                控制器随后才检查路由，并把问题写入它的状态。
          - id: works
            text: { en: It starts routing requests, zh-CN: 开始转发请求 }
            right: false
            because:
              en: |-
                Both sides must agree: the route names the Gateway, and the Gateway allows the route.
              zh-CN: |-
                需要双方都同意：路由引用 Gateway，Gateway 也允许该路由接入。
  - id: route
    title: { en: HTTPRoute, zh-CN: HTTPRoute }
    intro: { en: 'Create a route, and test it.', zh-CN: 创建路由并测试。 }
    do:
      - kubectl: apply -f route.yaml
        files:
          route.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata:
              name: shop
            spec:
              parentRefs:
                - name: public
                  namespace: infra
              hostnames: [shop.example]
              rules:
                - backendRefs:
                    - name: shop-v1
                      port: 80
                      weight: 90
                    - name: shop-v2
                      port: 80
                      weight: 0
      - until:
          - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, conditions: '/NotAllowed/' }
      - kubectl: "curl -s -H 'Host: shop.example' 203.0.113.1"
    milestones:
      - id: route
        handsOn:
          ask:
            en: |-
              As the shop’s developer, create the HTTPRoute in `route.yaml`.
            zh-CN: |-
              作为小店的开发者，用 `route.yaml` 创建 HTTPRoute。
          form: goal
          goal:
            - object: { key: httproutes.gateway.networking.k8s.io/default/shop }
        short: { en: HTTPRoute, zh-CN: HTTPRoute }
        title: { en: An HTTPRoute connects a hostname to Services, zh-CN: HTTPRoute 把域名关联到 Service }
        text:
          en: |-
            Developers own the [[**HTTPRoute**]], in their app’s namespace. It names a Gateway in [[`parentRefs`]] and the Services in `backendRefs`. The route was created without an error, yet the proxy has no rule for it and returns 404.

            A rule can also have `matches`, which select requests by path, header or method, as in `matches: [{ path: { value: /blog } }]`. A rule without them matches all paths.
          zh-CN: |-
            [[**HTTPRoute**]] 由开发者管理，和应用放在同一个命名空间。[[`parentRefs`]] 指向 Gateway，`backendRefs` 指向 Service。路由创建成功了，代理中却没有对应的规则，请求返回 404。

            规则还可以用 `matches` 按路径、请求头或方法匹配请求，例如 `matches: [{ path: { value: /blog } }]`。省略时匹配所有路径。
        look: [nodes]
        subject: [httproute]
        proof: { kind: output }
        marks: ['404']
        hops:
          - { type: request, from: kubectl, method: POST, resource: httproutes }
          - { type: request, method: PATCH, resource: httproutes, subresource: status }
          - { type: traffic-answer, to: kubectl }
        on: { type: output, stdout: '/404/' }
        after: listener
  - id: conditions
    title: { en: Conditions, zh-CN: Conditions }
    intro: { en: Read the route’s status., zh-CN: 查看路由的状态。 }
    do:
      - kubectl: describe httproute shop
    milestones:
      - id: conditions
        handsOn:
          ask:
            en: |-
              Describe the HTTPRoute `shop` to find out what’s wrong.
            zh-CN: |-
              查看 HTTPRoute `shop` 的详情，找出问题。
          form: goal
          goal:
            - says:
                en: |-
                  the status conditions of the HTTPRoute `shop`
                zh-CN: |-
                  HTTPRoute `shop` 的 Conditions
              when:
                - output: { stdout: NotAllowedByListeners }
        short: { en: Conditions, zh-CN: Conditions }
        title: { en: Status conditions explain why a route fails, zh-CN: 路由不生效时，查看 Conditions }
        text:
          en: |-
            The controller reports its results as **conditions**, each with a type, a status and a reason. [[`Accepted`]] is [[`False`]], with the reason `NotAllowedByListeners`. The listener allows routes only from the [[Gateway]]’s own namespace, but this route is in another.

            `Same` is the default. If a route has no conditions at all, no controller has claimed it. Check the name and namespace of its Gateway.
          zh-CN: |-
            控制器把检查结果写入 **Conditions**，每条都有类型、状态和原因。[[`Accepted`]] 为 [[`False`]]，原因是 `NotAllowedByListeners`：监听器只允许 [[Gateway]] 所在命名空间的路由接入，而这条路由在另一个命名空间。

            `Same` 是默认值。如果路由没有任何 Condition，说明没有控制器处理它，应检查所引用 Gateway 的名称和命名空间。
        look: [nodes]
        subject: [httproute]
        proof: { kind: file, name: gateway.yaml, section: 'allowedRoutes:', fields: ['from:'] }
        marks: ['NotAllowedByListeners', 'Status: +False', 'Type: +Accepted']
        hops:
          - { type: request, from: kubectl, resource: httproutes }
          - { type: response, to: kubectl }
        on: { type: output, stdout: '/NotAllowedByListeners/' }
        after: route
  - id: allowed
    title: { en: allowedRoutes, zh-CN: 允许接入 }
    intro: { en: Allow routes from other namespaces., zh-CN: 允许其他命名空间的路由接入。 }
    do:
      - kubectl: apply -f gateway.yaml
        files:
          gateway.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata:
              name: public
              namespace: infra
            spec:
              gatewayClassName: nginx
              listeners:
                - name: http
                  protocol: HTTP
                  port: 80
                  allowedRoutes:
                    namespaces:
                      from: All
      - until:
          - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, conditions: 'Accepted ResolvedRefs' }
      - kubectl: "curl -s -H 'Host: shop.example' 203.0.113.1"
    milestones:
      - id: allowed
        handsOn:
          ask:
            en: |-
              In `gateway.yaml`, change `from: Same` to `from: All`, then apply the file.
            zh-CN: |-
              把 `gateway.yaml` 中的 `from: Same` 改为 `from: All`，再应用该文件。
          form: copy
          line: [nano gateway.yaml, kubectl apply -f gateway.yaml]
          edits: 'from:'
          goal:
            - object:
                key: gateways.gateway.networking.k8s.io/infra/public
                fields: { 'spec.listeners[0].allowedRoutes.namespaces.from': All }
        short: { en: allowedRoutes, zh-CN: 允许接入 }
        title: { en: The Gateway’s owner decides who may attach, zh-CN: Gateway 的管理者决定谁能接入 }
        text:
          en: |-
            The controller has accepted the route and added its rule to the proxy, so the same request reaches version 1. From here on, the shop’s team can change its routing without editing the shared [[Gateway]].

            `All` lets any namespace claim a hostname on this listener. In production, prefer `Selector`, which allows only namespaces with certain labels.
          zh-CN: |-
            控制器接受了路由，并把规则下发给代理，同样的请求现在由 v1 响应。从此，小店团队可以自行调整路由，不必修改共用的 [[Gateway]]。

            `All` 允许任何命名空间在该监听器上声明域名。生产环境建议使用 `Selector`，只允许带有指定标签的命名空间接入。
        look: [nodes]
        subject: [gateway]
        proof: { kind: file, name: gateway.yaml, section: 'allowedRoutes:', fields: ['from:'] }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: gateways }
          - { type: request, method: PATCH, resource: httproutes, subresource: status }
          - { type: traffic-answer, to: kubectl }
        on: { type: output, stdout: '/^v1/' }
        after: conditions
    questions:
      - id: share
        after: allowed
        review: { subject: [service] }
        premise:
          en: |-
            Two Services have one Pod each. A route gives them the weights 90 and 10.
          zh-CN: |-
            两个 Service 各有一个 Pod，路由给它们的权重分别是 90 和 10。
        ask: { en: How many requests does the second Service get?, zh-CN: 第二个 Service 会收到多少请求？ }
        options:
          - id: half
            text: { en: About half, zh-CN: 约一半 }
            right: false
            because:
              en: |-
                The proxy chooses the Service by weight, however many Pods it has.
              zh-CN: |-
                代理按权重选择 Service，与 Pod 数量无关。
          - id: none
            text: { en: 'None, unless the first one fails', zh-CN: 平时没有，第一个故障时才有 }
            right: false
            because: { en: 'A weight is a share of the traffic, not a priority.', zh-CN: 权重表示流量比例，而不是优先级。 }
          - id: tenth
            text: { en: About a tenth, zh-CN: 约一成 }
            right: true
            because: { en: Its share is its weight divided by the sum of the weights., zh-CN: 流量比例等于自身权重除以权重之和。 }
  - id: canary
    title: { en: Weights, zh-CN: 权重 }
    intro: { en: Send some of the traffic to version 2., zh-CN: 把一部分流量分给 v2。 }
    do:
      - kubectl: apply -f route.yaml
        files:
          route.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata:
              name: shop
            spec:
              parentRefs:
                - name: public
                  namespace: infra
              hostnames: [shop.example]
              rules:
                - backendRefs:
                    - name: shop-v1
                      port: 80
                      weight: 90
                    - name: shop-v2
                      port: 80
                      weight: 10
      # The controller updates its proxy when the watch event arrives.
      - wait: 1s
    milestones:
      - id: canary
        handsOn:
          ask:
            en: |-
              In `route.yaml`, change the weight of `shop-v2` to 10, then apply the file.
            zh-CN: |-
              把 `route.yaml` 中 `shop-v2` 的权重改为 10，再应用该文件。
          form: copy
          line: [nano route.yaml, kubectl apply -f route.yaml]
          edits: 'weight: 0'
          goal:
            - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, object: default/shop, backends: shop-v1=90% shop-v2=10% }
        short: { en: Weights, zh-CN: 权重 }
        title: { en: Weights split the traffic for a canary release, zh-CN: 用权重实现金丝雀发布 }
        text:
          en: |-
            A **canary release** sends a small share of the traffic to a new version, so that a bug affects few requests. The proxy’s shares have changed without a restart.

            Raise the weight while the version stays healthy, or reset it to 0. Weights are relative, so 9:1 is the same as 90:10. A rolling update can’t hold such an exact share, because there it depends on the number of Pods.
          zh-CN: |-
            **金丝雀发布**（灰度发布）先把少量流量分给新版本，即使有 bug，影响也有限。控制器已更新代理中的比例，不需要重启 Pod。

            运行正常就逐步调高权重，出了问题就改回 0。权重是相对值，9:1 等同于 90:10。滚动更新的流量比例取决于 Pod 数量，无法这样精确控制。
        look: [nodes]
        subject: [weight/shop-v2]
        proof: { kind: file, name: route.yaml, section: '- backendRefs:', fields: ['weight: 10'] }
        hops:
          - { type: request, from: kubectl, method: PATCH, resource: httproutes }
          - { type: response, to: kubectl, method: PATCH }
        on: { type: output, stdout: '/configured/' }
        after: allowed
  - id: split
    title: { en: Canary, zh-CN: 验证分流 }
    intro: { en: 'Send 20 requests, and count the responses.', zh-CN: 发送 20 个请求，统计响应。 }
    button: { en: Send 20 requests, zh-CN: 发送 20 个请求 }
    do:
      - kubectl: "for i in $(seq 20); do curl -s -H 'Host: shop.example' 203.0.113.1; done | sort | uniq -c"
    milestones:
      - id: split
        short: { en: Canary, zh-CN: 验证分流 }
        title: { en: Weights set each version’s share of the requests, zh-CN: 权重决定各版本的请求比例 }
        text:
          en: |-
            The proxy chooses a Service for each request, so one visitor may see both versions. The wires show where 20 requests went. Change the weight to send them again.

            To send only testers to version 2, match on a header or use a separate hostname. Vitrine spreads the requests evenly. Many real proxies choose at random, so a small sample varies more.
          zh-CN: |-
            代理为每个请求单独选择 Service，所以同一位访客可能先后看到两个版本。连线的粗细表示这 20 个请求的实际去向。调整权重，即可重新发送。

            如果只想让测试人员访问 v2，可以按请求头匹配，或使用单独的域名。Vitrine 会均匀地分配请求。很多真实的代理是随机选择的，请求较少时偏差更大。
        look: [nodes]
        subject: [weight/shop-v2]
        proof:
          kind: file
          name: route.yaml
          section: '- backendRefs:'
          fields: ['weight: 10']
          control: { field: weight, value: '10', values: ['0', '10', '30', '90', '270'] }
        hops:
          - { type: traffic-request, from: kubectl }
          - { type: traffic-answer, to: kubectl }
        on: { type: output, stdout: '/v2/' }
        after: canary
  - id: missing
    title: { en: Missing backend, zh-CN: 后端缺失 }
    intro:
      en: |-
        A colleague ends the trial by deleting the Service of version 2.
      zh-CN: |-
        同事想结束试用，直接删除了 v2 的 Service。
    button: { en: Delete the Service shop-v2, zh-CN: 删除 Service shop-v2 }
    do:
      - kubectl: delete service shop-v2
      - until:
          - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, conditions: '/BackendNotFound/' }
      - kubectl: "for i in $(seq 20); do curl -sI -H 'Host: shop.example' 203.0.113.1; done | grep HTTP | sort | uniq -c"
    milestones:
      - id: missing
        short: { en: Missing backend, zh-CN: 后端缺失 }
        title: { en: A missing backend fails its share of requests, zh-CN: 后端不存在时，分给它的请求会失败 }
        text:
          en: |-
            The Pod [[`shop-v2`]] still runs, but the route refers to a Service that is gone, so [[`ResolvedRefs`]] is false. The proxy doesn’t move that share to version 1; it returns status 500 instead.

            Remove a backend from the route before you delete it. `ResolvedRefs` is also false if the Service is in another namespace, unless a **ReferenceGrant** in that namespace permits the reference.
          zh-CN: |-
            Pod [[`shop-v2`]] 仍在运行，但路由引用的 Service 已不存在，所以 [[`ResolvedRefs`]] 变为 False。代理不会把这部分流量转给 v1，而是返回 500。

            应先从路由中移除后端，再删除 Service。如果 Service 在其他命名空间，而那里没有 **ReferenceGrant** 授权这次引用，`ResolvedRefs` 同样为 False。
        look: [nodes]
        subject: [httproute]
        proof: { kind: output }
        marks: ['500']
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: services }
          - { type: request, method: PATCH, resource: httproutes, subresource: status }
          - { type: traffic-answer, to: kubectl, status: '500' }
        on: { type: output, stdout: '/500/' }
        after: split
recap:
  - lead: { en: '3 owners', zh-CN: '3 种角色' }
    text:
      en: |-
        The provider owns the GatewayClass, the cluster operator owns the Gateway, and developers own their HTTPRoutes.
      zh-CN: |-
        GatewayClass 由提供商管理，Gateway 由集群运维人员管理，HTTPRoute 由开发者管理。
  - lead: { en: '2 conditions', zh-CN: '2 条 Condition' }
    text:
      en: |-
        A route can be created and still not work. Check `Accepted` and `ResolvedRefs` in its status.
      zh-CN: |-
        路由创建成功不代表已经生效，还要查看状态中的 `Accepted` 和 `ResolvedRefs`。
  - lead: { en: '90 : 10', zh-CN: '90 : 10' }
    text:
      en: |-
        Weights divide the requests among Services, regardless of how many Pods they have.
      zh-CN: |-
        权重决定各个 Service 的流量比例，与 Pod 数量无关。
challenges:
  - id: beta-site
    title: { en: Give version 2 its own hostname, zh-CN: 为 v2 配置单独的域名 }
    from: split
    compare:
      en: |-
        Through the same Gateway, send all requests for `beta.example` to port 80 of the Service `shop-v2`. Leave the route `shop` unchanged; its manifest is `route.yaml`. Once the new route is accepted, test with `curl -H 'Host: beta.example' 203.0.113.1`.
      zh-CN: |-
        通过同一个 Gateway，把 `beta.example` 的请求全部转给 Service `shop-v2` 的 80 端口。不要改动路由 `shop`（清单是 `route.yaml`）。新路由被接受后，用 `curl -H 'Host: beta.example' 203.0.113.1` 验证。
    hint:
      en: |-
        Run `cat route.yaml`. A route’s rules apply to all of its hostnames, so you need a second route. Which fields must differ?

        Run `cp route.yaml beta.yaml` and `nano beta.yaml`. Change the name to `beta` and the hostname to `beta.example`, and remove the backend `shop-v1`. Apply the file, wait until the route is accepted, and send the request.
      zh-CN: |-
        运行 `cat route.yaml`。路由的规则对它的所有域名都生效，所以需要再建一个路由。哪些字段要改？

        运行 `cp route.yaml beta.yaml` 和 `nano beta.yaml`。把名称改为 `beta`，域名改为 `beta.example`，删除后端 `shop-v1`。应用该文件，等路由被接受后再发送请求。
    solved:
      en: |-
        Many routes can attach to one listener, and the proxy selects among them by hostname. You published a site without changing the Gateway or paying for another address.
      zh-CN: |-
        一个监听器可以接入多个路由，代理按域名选择。因此发布新网站不必修改 Gateway，也不需要新的地址。
    goal:
      - says:
          en: |-
            An accepted route sends `beta.example` only to `shop-v2`
          zh-CN: |-
            路由已被接受，且把 `beta.example` 全部转给 `shop-v2`
        when:
          - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, hostnames: '/beta\.example/', backends: shop-v2=100%, ports: '80', conditions: Accepted ResolvedRefs }
      - says: { en: Version 2 responds to a request through the Gateway, zh-CN: v2 响应了经过 Gateway 的请求 }
        when:
          - event: { type: hops, flow: backend, pod: default/shop-v2 }
        follows: true
    keep:
      - object: { key: httproutes.gateway.networking.k8s.io/default/shop, fields: { metadata.generation: '2' } }
    broken:
      en: |-
        The route `shop` was changed. A new route needs a different `metadata.name`.
      zh-CN: |-
        路由 `shop` 被改动了。新路由需要使用不同的 `metadata.name`。
  - id: resolve-refs
    title: { en: Repair the shop’s route, zh-CN: 修复小店的路由 }
    from: missing
    compare:
      en: |-
        A tenth of the requests for `shop.example` fail. The trial is over, so send all of them to `shop-v1`, and make both conditions of the route `shop` true. Its manifest is `route.yaml`.
      zh-CN: |-
        `shop.example` 有一成请求失败。试用已经结束，请把请求全部转给 `shop-v1`，并让路由 `shop` 的两条 Condition 都为 True。它的清单是 `route.yaml`。
    hint:
      en: |-
        Run `kubectl describe httproute shop`, and read the message of the condition that is false.

        Run `nano route.yaml`, delete the three lines of the backend `shop-v2`, and run `kubectl apply -f route.yaml`. A weight of 0 would stop the errors, but leave the broken reference.
      zh-CN: |-
        运行 `kubectl describe httproute shop`，查看状态为 False 的那条 Condition 给出的信息。

        运行 `nano route.yaml`，删除后端 `shop-v2` 的三行，再运行 `kubectl apply -f route.yaml`。把权重改为 0 也能消除报错，但无效的引用仍然存在。
    solved:
      en: |-
        Every Service that the route refers to now exists. Weights are relative, so the only backend with a weight above 0 receives all requests.
      zh-CN: |-
        路由引用的 Service 现在都存在。权重是相对值，只有一个后端的权重大于 0 时，请求就全部转给它。
    goal:
      - says:
          en: |-
            All requests go to `shop-v1`, and both conditions are true
          zh-CN: |-
            请求全部转给 `shop-v1`，两条 Condition 都为 True
        when:
          - event: { type: storage, op: put, resource: httproutes.gateway.networking.k8s.io, object: default/shop, hostnames: '/shop\.example/', backends: shop-v1=100%, ports: '80', conditions: Accepted ResolvedRefs }
tests:
  solutions:
    allowed:
      - kubectl: nano gateway.yaml
      - edit: { from: 'from: Same', to: 'from: All' }
      - kubectl: kubectl apply -f gateway.yaml
    canary:
      - kubectl: nano route.yaml
      - edit: { from: 'weight: 0', to: 'weight: 10' }
      - kubectl: kubectl apply -f route.yaml
    beta-site:
      - kubectl: sed 's/shop$/beta/; s/shop.example/beta.example/; s/90/0/' route.yaml | kubectl apply -f -
      - wait: 6s
      - kubectl: "curl -s -H 'Host: beta.example' 203.0.113.1"
    resolve-refs:
      - kubectl: head -n 14 route.yaml | kubectl apply -f -
  attempts:
    - handsOn: class
      if: it uses describe
      outcome: reached
      do:
        - kubectl: describe gatewayclass
    - handsOn: class
      if: it lists the Pods
      outcome: open
      do:
        - kubectl: get pods -A
    - handsOn: listener
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f gateway.yaml
    - handsOn: listener
      if: it only reads the file
      outcome: open
      do:
        - kubectl: cat gateway.yaml
    - handsOn: route
      if: it uses create
      outcome: reached
      do:
        - kubectl: create -f route.yaml
    - handsOn: route
      if: it applies the other file
      outcome: open
      do:
        - kubectl: apply -f gateway.yaml
    - handsOn: conditions
      if: it prints YAML
      outcome: reached
      do:
        - kubectl: get httproute shop -o yaml
    - handsOn: conditions
      if: it only lists the routes
      outcome: open
      do:
        - kubectl: get httproutes
    - handsOn: allowed
      if: it uses sed
      outcome: reached
      do:
        - kubectl: sed s/Same/All/ gateway.yaml | kubectl apply -f -
    - handsOn: allowed
      if: the file is unchanged
      outcome: open
      do:
        - kubectl: apply -f gateway.yaml
    - handsOn: canary
      if: the weights are 9 and 1
      outcome: reached
      do:
        - kubectl: sed 's/ 90$/ 9/; s/ 0$/ 1/' route.yaml | kubectl apply -f -
    - handsOn: canary
      if: the share is wrong
      outcome: open
      do:
        - kubectl: sed 's/ 0$/ 50/' route.yaml | kubectl apply -f -
    - challenge: beta-site
      if: it overwrites the first route
      outcome: broken
      do:
        - kubectl: sed s/shop.example/beta.example/ route.yaml | kubectl apply -f -
    - challenge: resolve-refs
      if: the conditions were true only for an earlier generation
      outcome: open
      do:
        - kubectl: head -n 14 route.yaml | sed s/shop.example/other.example/ | kubectl apply -f -
        - kubectl: sed 's/ 10$/ 0/' route.yaml | kubectl apply -f -
