# The ReplicaSet from the `pod-creation` lesson, whose figure shows each component's writes.
- name: thirteen-steps
  comparesWrites: true
  steps:
    - create: replicasets/web
      container: { name: web, image: 'nginx:1.29', resources: { requests: { cpu: 500m, memory: 256Mi } } }
    - { until: replicasets/web, shows: '"availableReplicas":1' }
