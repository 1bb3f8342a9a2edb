# Deployments, ReplicaSets and ReplicationControllers. The image tag 0.404 doesn't exist.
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
- name: deployment-selector-immutable
  steps:
    - { create: deployments/web, spec: { replicas: 0 } }
    - { patch: deployments/web, spec: &relabelled { selector: { matchLabels: { app: next } }, template: { metadata: { labels: { app: next } } } } }
    - { create: replicasets/other, spec: { replicas: 0 } }
    - { patch: replicasets/other, spec: *relabelled }
- name: deployment-hash-collision
  steps:
    - { create: deployments/web, spec: { replicas: 0 } }
    - { patch: replicasets/@web, pod: { terminationGracePeriodSeconds: 5 } }
- name: deployment-overlapping
  steps:
    - { create: deployments/web }
    - { create: deployments/twin, spec: &likeWeb { selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } } } } }
    - { patch: deployments/web/scale, spec: { replicas: 2 } }
- name: deployment-releases-replicaset
  steps:
    - { create: deployments/web }
    - { patch: replicasets/@web, metadata: { labels: { app: debug } } }
- name: deployment-adopts-again
  steps:
    - { create: deployments/web }
    - { patch: replicasets/@web, metadata: &ownerless { ownerReferences: null } }
    - { patch: replicasets/@web/scale, spec: { replicas: 0 } }
- name: deployment-becomes-available
  steps:
    - { create: deployments/web, spec: { minReadySeconds: 3600, progressDeadlineSeconds: 7200 } }
    - { patch: deployments/web, spec: { minReadySeconds: 0 } }
- name: deployment-recreate-held
  steps:
    - { create: deployments/web, spec: { strategy: { type: Recreate }, template: { metadata: &held { finalizers: [example.com/hold] } } } }
    - *second
- name: deployment-failure-ends
  steps:
    - { create: deployments/web, pod: { serviceAccountName: robot } }
    - { create: serviceaccounts/robot }
    - { until: deployments/web, shows: '"availableReplicas":1' }
- name: deployment-namespace-terminating
  steps:
    - { create: deployments/web, spec: { replicas: 0 } }
    - { create: pods/held, metadata: *held }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: NamespaceDeletionContentFailure }
    - *second
- name: replicaset-other-owners
  steps:
    - { create: configmaps/owner }
    - create: pods/shared
      metadata: { labels: &web { app: web }, ownerReferences: [&owner { apiVersion: v1, kind: ConfigMap, name: owner, uid: $UID(configmaps/owner) }] }
    - { create: pods/taken, metadata: { labels: *web, ownerReferences: [{ <<: *owner, controller: true }] } }
    - { create: replicasets/web, spec: { replicas: 2 } }
- name: replicaset-failed-pod
  steps:
    - { create: replicasets/web, pod: { schedulerName: nobody } }
    - { patch: pods/@web/status, status: { phase: Failed } }
- name: replicaset-deletion-cost
  steps:
    - { create: pods/cheap, metadata: { labels: *web, annotations: { controller.kubernetes.io/pod-deletion-cost: '-5' } } }
    - { create: pods/dear, metadata: { labels: *web, annotations: { controller.kubernetes.io/pod-deletion-cost: '100' } } }
    - { create: pods/web }
    - { create: replicasets/web }
- name: replicaset-overlapping
  steps:
    - { create: replicasets/web }
    - { create: replicasets/twin, spec: *likeWeb }
    - { delete: replicasets/web, propagationPolicy: Orphan }
- name: replicaset-fully-labelled
  steps:
    - { create: pods/web }
    - { create: replicasets/web, spec: { replicas: 2, template: { metadata: { labels: { tier: front } } } } }
    - { patch: pods/web, metadata: *ownerless }
- name: replicaset-deleted-adopts-nothing
  steps:
    - { create: replicasets/web, metadata: *held }
    - { delete: replicasets/web }
    - { delete: pods/@web }
    - { create: pods/web }
