# The start page's cluster: a Deployment with one replica per node, and visitors who reach it through a load balancer.
# It isn't a lesson, because it has no chapters.
formatVersion: 1
name: shop
title: { en: A running shop, zh-CN: 营业中的小店 }
about:
  en: Three replicas serve a steady stream of requests. Power off a machine, and watch the cluster recover.
  zh-CN: 三个副本正在持续处理请求。关掉一台机器，看看集群如何恢复。
seed: 11
# One replica is a different load for each node, so the scheduler has a real choice for the next Pod.
topology: { controlPlanes: 1, etcd: 3, nodes: 3, nodeCpus: [4, 3, 2] }
settle: 20s
prepare:
  - kubectl: create -f shop.yaml
    files:
      shop.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 3
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers:
                - name: shop
                  image: httpd:2.4
                  ports: [{ containerPort: 80 }]
                  resources: { requests: { cpu: 250m, memory: 256Mi } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          type: LoadBalancer
          selector: { app: shop }
          ports: [{ port: 80 }]
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  # Requests would fail until the load balancer is ready.
  - wait: 5s
  - requests: { service: default/shop }
  # The traffic strip starts with some history.
  - wait: 20s
