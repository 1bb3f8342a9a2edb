# A node loses power and recovers. The Deployment has a second replica on another node, but the StatefulSet doesn't.
- name: node-loses-power
  nodes: 3
  steps:
    - { patch: nodes/node-1, spec: &cordoned { unschedulable: true } }
    - create: deployments/web
      spec: { replicas: 2 }
      pod:
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: { matchLabels: { app: web } } }
      container: &server { sh: echo ok > /tmp/index.html; httpd -f -p 80 -h /tmp & trap 'exit 0' TERM; wait }
    - { create: statefulsets/db, pod: { nodeSelector: { kubernetes.io/hostname: node-2 } }, container: *server }
    - { create: services/web }
    - { until: deployments/web, shows: &two '"availableReplicas":2' }
    - { until: statefulsets/db, shows: &one '"availableReplicas":1' }
    - { patch: nodes/node-1, spec: { unschedulable: null } }
    - { wait: 5 }
    - { startRequests: web }
    - { powerOff: node-2 }
    - { until: nodes/node-2, shows: NodeStatusUnknown, measure: until the node is NotReady }
    - { until: endpointslices, shows: '"ready":false', measure: until its Pods leave the endpoints }
    - { wait: 10 }
    - { stopRequests: web }
    - { until: pods/db-0, shows: deletionTimestamp, measure: until its Pods are evicted }
    - { until: deployments/web, shows: *two, measure: until the Deployment's Pod is replaced }
    - { wait: 20 }
    - { look: pods/db-0, at: status.phase }
    - { look: statefulsets/db, at: status }
    - { powerOn: node-2 }
    - { until: nodes/node-2, lacks: NodeStatusUnknown|KubeletNotReady, measure: 'with power again, until the node is Ready' }
    - { until: statefulsets/db, shows: *one, measure: 'with power again, until the StatefulSet''s Pod is replaced' }
