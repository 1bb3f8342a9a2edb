# Deployments, ReplicaSets and ReplicationControllers. No registry has the tag 0.404.
- name: deployment-create
  steps:
    - { create: deployments/web, metadata: { annotations: { team: shop } }, spec: { replicas: 2 } }
- name: deployment-scale
  steps:
    - { create: deployments/web }
    - { patch: deployments/web/scale, spec: { replicas: 3 } }
    - { patch: deployments/web/scale, spec: { replicas: 0 } }
- name: deployment-rollout
  steps:
    - { create: deployments/web, spec: { replicas: 2 } }
    - &second { patch: deployments/web, container: { image: 'registry.k8s.io/pause:3.9' } }
- name: deployment-no-surge
  steps:
    - { create: deployments/web, spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }
    - *second
- name: deployment-recreate
  steps:
    - { create: deployments/web, spec: { replicas: 2, strategy: { type: Recreate } } }
    - *second
- name: deployment-paused
  steps:
    - { create: deployments/web }
    - { patch: deployments/web, spec: { paused: true } }
    - *second
    - { patch: deployments/web, spec: { replicas: 2 } }
- name: deployment-resumed
  steps:
    - { create: deployments/web, spec: { paused: true } }
    - *second
    - { patch: deployments/web, spec: { paused: false } }
- name: deployment-rollback
  steps:
    - { create: deployments/web }
    - { <<: *second, metadata: { annotations: { kubernetes.io/change-cause: newer } } }
    - { patch: deployments/web, container: { image: 'registry.k8s.io/pause:3.8' } }
- name: deployment-history-limit
  steps:
    - { create: deployments/web, spec: { revisionHistoryLimit: 1 } }
    - *second
    - { patch: deployments/web, container: { image: 'registry.k8s.io/pause:3.10' } }
- name: deployment-stuck-scaled
  steps:
    - { create: deployments/web, spec: { replicas: 2 } }
    - &broken { patch: deployments/web, container: { image: 'busybox:0.404' } }
    - { patch: deployments/web/scale, spec: { replicas: 5 } }
- name: deployment-deadline
  steps:
    - { create: deployments/web }
    - { <<: *broken, spec: { progressDeadlineSeconds: 5 } }
    - { until: deployments/web, shows: ProgressDeadlineExceeded }
- name: deployment-rollover
  steps:
    - { create: deployments/web }
    - *broken
    - *second
- name: deployment-min-ready
  steps:
    - { create: deployments/web, spec: { minReadySeconds: 3600, progressDeadlineSeconds: 7200 } }
- name: deployment-adopts
  steps:
    - { create: replicasets/web, metadata: { labels: { app: web } } }
    - { create: deployments/web }
- name: replicaset-replaces
  steps:
    - { create: replicasets/web, spec: { replicas: 2 } }
    - { delete: pods/@web }
- name: replicaset-adopts
  steps:
    - { create: pods/web }
    - { create: replicasets/web, spec: { replicas: 2 } }
- name: replicaset-releases
  steps:
    - { create: replicasets/web }
    - { patch: pods/@web, metadata: { labels: { app: debug } } }
- name: replicaset-deletes-unready-first
  steps:
    - { create: replicasets/web }
    - { create: pods/web, container: { image: 'busybox:0.404' } }
- name: replicationcontroller-scale
  steps:
    - { create: replicationcontrollers/web, spec: { replicas: 3 } }
    - { patch: replicationcontrollers/web/scale, spec: { replicas: 1 } }
- name: replicationcontroller-orphans
  steps:
    - { create: replicationcontrollers/web }
    - { delete: replicationcontrollers/web }
- name: deployment-scaled-while-stuck-down
  steps:
    - { create: deployments/web, spec: { replicas: 3, strategy: { rollingUpdate: { maxSurge: 2, maxUnavailable: 1 } } } }
    - *broken
    - { patch: deployments/web/scale, spec: { replicas: 1 } }
- name: deployment-loses-replicaset
  steps:
    - { create: deployments/web }
    - { delete: replicasets }
- name: deployment-refused-pods
  steps:
    - { create: deployments/web, pod: { priorityClassName: missing } }
- name: deployment-terminating-pod
  steps:
    - { create: deployments/web, spec: { template: { metadata: { finalizers: [example.com/hold] } } } }
    - { delete: pods/@web }
