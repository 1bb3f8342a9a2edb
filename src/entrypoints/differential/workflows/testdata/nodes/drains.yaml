# Drains under traffic. Both Pods run on the drained node, have a probe and a hook, and start listening after 3 s.
- name: drain-without-budget
  nodes: 3
  isAlone: true
  steps:
    - &service { create: services/web }
    - &five-drains
      repeat: 5
      steps:
        - { patch: nodes/node-1, spec: &cordoned { unschedulable: true } }
        - { patch: nodes/node-3, spec: *cordoned }
        - { patch: nodes/node-2, spec: &open { unschedulable: null } }
        - create: deployments/web
          spec: { replicas: 2 }
          container:
            sh: echo ok > /tmp/index.html; sleep 3; httpd -f -p 80 -h /tmp & trap 'exit 0' TERM; wait
            readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 }
            lifecycle: { preStop: { sleep: { seconds: 2 } } }
        - &ready { until: deployments/web, shows: '"availableReplicas":2' }
        - { patch: nodes/node-3, spec: *open }
        - { wait: 2 }
        - { startRequests: web }
        - { empty: node-2 }
        - *ready
        - { wait: 2 }
        - { stopRequests: web }
        - { delete: deployments/web }
        - { until: pods, lacks: nodeName }
- name: drain-with-budget
  nodes: 3
  isAlone: true
  steps: [*service, { create: poddisruptionbudgets/web, spec: { minAvailable: 1 } }, *five-drains]
