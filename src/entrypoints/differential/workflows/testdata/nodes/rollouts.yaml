# Rollouts under traffic. The server starts listening after 3 s and exits immediately on SIGTERM.
- name: rollout-plain
  nodes: 3
  steps:
    - create: deployments/web
      spec: &three { replicas: 3 }
      container: &server { sh: echo ok > /tmp/index.html; sleep 3; httpd -f -p 80 -h /tmp & trap 'exit 0' TERM; wait }
    - &service { create: services/web }
    - &five-rollouts
      repeat: 5
      steps:
        - { until: deployments/web, shows: '"availableReplicas":3' }
        - { wait: 6 }
        - { startRequests: web }
        - { patch: deployments/web, spec: { template: { metadata: { labels: { run: r$RUN } } } } }
        - { until: 'pods?labelSelector=run!=r$RUN', lacks: nodeName }
        - { wait: 6 }
        - { stopRequests: web }
- name: rollout-with-probe
  nodes: 3
  steps:
    - { create: deployments/web, spec: *three, container: { <<: *server, readinessProbe: &probe { httpGet: { port: 80 }, periodSeconds: 2 } } }
    - *service
    - *five-rollouts
- name: rollout-with-pre-stop
  nodes: 3
  steps:
    - { create: deployments/web, spec: *three, container: { <<: *server, lifecycle: &hook { preStop: { sleep: { seconds: 5 } } } } }
    - *service
    - *five-rollouts
- name: rollout-with-both
  nodes: 3
  steps:
    - { create: deployments/web, spec: *three, container: { <<: *server, readinessProbe: *probe, lifecycle: *hook } }
    - *service
    - *five-rollouts
