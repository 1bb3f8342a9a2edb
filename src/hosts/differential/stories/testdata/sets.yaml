# StatefulSets and DaemonSets.
- name: statefulset-create
  steps:
    - { create: services/db, spec: { clusterIP: None } }
    - { create: statefulsets/db, spec: { replicas: 2, serviceName: db } }
- name: statefulset-scale-down
  steps:
    - { create: statefulsets/db, spec: { replicas: 3, podManagementPolicy: Parallel, ordinals: { start: 5 } } }
    - { patch: statefulsets/db/scale, spec: { replicas: 1 } }
- name: statefulset-rollout
  steps:
    - { create: statefulsets/db, spec: { replicas: 2 } }
    - &second { patch: statefulsets/db, container: { image: 'registry.k8s.io/pause:3.9' } }
- name: statefulset-partition
  steps:
    - { create: statefulsets/db, spec: { replicas: 2, updateStrategy: { rollingUpdate: { partition: 1 } } } }
    - *second
- name: statefulset-on-delete
  steps:
    - { create: statefulsets/db, spec: { replicas: 2, updateStrategy: { type: OnDelete } } }
    - *second
    - { delete: pods/db-0 }
- name: statefulset-stuck
  steps:
    - { create: statefulsets/db, spec: { replicas: 3 }, container: { image: 'busybox:0.404' } }
- name: statefulset-claims
  steps:
    - { create: storageclasses/$NS, volumeBindingMode: WaitForFirstConsumer }
    - { create: persistentvolumes/$NS, spec: { storageClassName: $NS } }
    - create: statefulsets/db
      spec:
        persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: $NS, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    - { until: statefulsets/db, shows: '"readyReplicas":1' }
- name: daemonset-create
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: { tolerations: [{ operator: Exists }] } }
- name: daemonset-rollout
  placesPods: true
  steps:
    - { create: daemonsets/agent }
    - { patch: daemonsets/agent, container: { image: 'registry.k8s.io/pause:3.9' } }
- name: daemonset-stuck
  steps:
    - { create: daemonsets/agent }
    - { patch: daemonsets/agent, container: { image: 'busybox:0.404' } }
- name: daemonset-follows-labels
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: { nodeSelector: { $NS: here } } }
    - { patch: nodes/node-1, metadata: { labels: { $NS: here } } }
    - { patch: nodes/node-2, metadata: { labels: { $NS: here } } }
    - { patch: nodes/node-1, metadata: { labels: { $NS: null } } }
- name: daemonset-surge
  placesPods: true
  steps:
    - { create: daemonsets/agent, spec: { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }, pod: &one { nodeSelector: { kubernetes.io/hostname: node-1 } } }
    - &newer { patch: daemonsets/agent, container: { image: 'registry.k8s.io/pause:3.9' } }
- name: daemonset-rollback
  placesPods: true
  steps:
    - { create: daemonsets/agent, spec: { updateStrategy: { type: OnDelete } }, pod: *one }
    - *newer
    - { patch: daemonsets/agent, container: { image: 'registry.k8s.io/pause:3.8' } }
- name: statefulset-rollback
  steps:
    - { create: statefulsets/db, spec: { revisionHistoryLimit: 0 } }
    - *second
    - { patch: statefulsets/db, container: { image: 'registry.k8s.io/pause:3.8' } }
- name: statefulset-orphans
  steps:
    - { create: statefulsets/db }
    - { delete: statefulsets/db, propagationPolicy: Orphan }
    - { create: statefulsets/db }
