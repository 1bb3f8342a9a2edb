# Evictions and PodDisruptionBudgets.
- name: budget-empty-selector
  steps:
    - { create: pods/web, metadata: { labels: null } }
    - { create: poddisruptionbudgets/all, spec: { minAvailable: 1, selector: { matchLabels: null } } }
    - { create: poddisruptionbudgets/none, spec: { minAvailable: 1, selector: null } }
    - { evict: pods/web }
- name: budget-twice
  steps:
    - { create: pods/web }
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 0 } }
    - { create: poddisruptionbudgets/twin, spec: { minAvailable: 0, selector: { matchLabels: { app: web } } } }
    - { evict: pods/web }
- name: budget-rounds-up
  steps:
    - { create: statefulsets/db, spec: { replicas: 3, podManagementPolicy: Parallel } }
    - { create: poddisruptionbudgets/db, spec: { minAvailable: 34% } }
    - { look: poddisruptionbudgets/db, at: status.desiredHealthy }
    - { patch: poddisruptionbudgets/db, spec: { minAvailable: null, maxUnavailable: 34% } }
- name: budget-owner-without-scale
  steps:
    - { create: jobs/work, spec: { template: { metadata: { labels: { app: work } } } } }
    - { create: poddisruptionbudgets/work, spec: { maxUnavailable: 1 } }
    - { evict: pods/@work }
- name: budget-custom-scale
  steps:
    - create: customresourcedefinitions/widgets.$NS.example.com
      spec:
        group: $NS.example.com
        versions:
          - name: v1
            served: true
            storage: true
            schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
            subresources: { scale: { specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas } }
    - { create: widgets/owner, spec: { replicas: 4 } }
    # The controller manager discovers a new kind within 30 seconds. Garbage collection of this object signals that it has.
    - { create: widgets/gone, metadata: { ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: gone, uid: gone }] } }
    - { until: widgets/gone, shows: NotFound }
    - create: pods/web
      metadata:
        ownerReferences: [{ apiVersion: $NS.example.com/v1, kind: Widget, name: owner, uid: $UID(widgets/owner), controller: true }]
    - { create: poddisruptionbudgets/web, spec: { maxUnavailable: 2 } }
- name: eviction-ended-pod
  steps:
    - { create: pods/web, pod: { restartPolicy: Never }, container: { image: 'busybox:1.36', command: [sh, -c, exit 0] } }
    - &strict { create: poddisruptionbudgets/web, spec: { minAvailable: 1 } }
    - { evict: pods/web }
- name: eviction-unready-pod
  steps:
    - { create: pods/web, container: { image: 'nginx:1.27-alpine', readinessProbe: { exec: { command: ['false'] } } } }
    - { until: pods/web, shows: '"phase":"Running"' }
    - *strict
    - { evict: pods/web }
    - { patch: poddisruptionbudgets/web, spec: { unhealthyPodEvictionPolicy: AlwaysAllow } }
    - { evict: pods/web }
- name: eviction-held-pod
  steps:
    - { create: pods/web, metadata: { finalizers: [example.com/hold] } }
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 0 } }
    - { evict: pods/web }
- name: eviction-options
  steps:
    - { create: pods/web }
    - { evict: pods/web, deleteOptions: { dryRun: [All] } }
    - { evict: pods/web, deleteOptions: { preconditions: { uid: another } } }
