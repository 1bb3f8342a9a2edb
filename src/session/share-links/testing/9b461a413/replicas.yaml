name: replicas
title: Replicas and node failures
topology: { etcd: 1, nodes: 3 }
experiment:
  question: How many replicas does the app need to survive a node failure?
  story: A node loses power while clients send one request per second.
  lesson: A second replica on another node keeps the Service available.
  knobs:
    - { file: web.yaml, field: spec.replicas, values: [1, 2, 3] }
  prepare:
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 1
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec: { containers: [{ name: web, image: nginx:1.29 }] }
    - kubectl: create service loadbalancer web --tcp=80:80
    - kubectl: rollout status deployment/web
    - wait: 5s
  do:
    - requests: { service: default/web, perSecond: 1 }
    - wait: 10s
    - mark: Node failure
    - fault: { fault: host-down, target: $nodeOf(web-) }
    - wait: 2m
  lanes: [{ pods: web-, by: node }]
  measures:
    failed: { count: lost, atMost: 40, unit: failed requests }
    pods: { knob: replicas, atMost: 2, unit: Pods, singular: Pod }
