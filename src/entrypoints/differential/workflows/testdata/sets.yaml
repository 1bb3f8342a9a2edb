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
- name: statefulset-ended-pods
  steps:
    - { create: statefulsets/db, spec: { replicas: 2, podManagementPolicy: Parallel }, pod: &unscheduled { schedulerName: nobody } }
    - { patch: pods/db-0/status, status: { phase: Failed } }
    - { patch: pods/db-1/status, status: { phase: Succeeded } }
- name: statefulset-min-ready
  steps:
    - { create: statefulsets/db, spec: { replicas: 2, minReadySeconds: 3600 } }
- name: statefulset-refused-pod
  steps:
    - { create: resourcequotas/limit, spec: { hard: { pods: '1' } } }
    - { create: statefulsets/db, spec: { replicas: 3 } }
- name: statefulset-claims-scaled
  steps:
    - &class { create: storageclasses/$NS, volumeBindingMode: WaitForFirstConsumer }
    - create: statefulsets/db
      pod: *unscheduled
      spec: &claiming
        replicas: 2
        podManagementPolicy: Parallel
        persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: $NS, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    - { patch: statefulsets/db/scale, spec: { replicas: 1 } }
- name: statefulset-retention-changed
  steps:
    - *class
    - { create: statefulsets/db, pod: *unscheduled, spec: *claiming }
    - { patch: statefulsets/db, spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: Retain, whenDeleted: Delete } } }
    - { patch: statefulsets/db, spec: { volumeClaimTemplates: [] } }
- name: statefulset-partition-loses-pod
  steps:
    - { create: statefulsets/db, spec: { replicas: 2, updateStrategy: { rollingUpdate: { partition: 1 } } } }
    - *second
    - { delete: pods/db-0 }
- name: statefulset-start-moves
  steps:
    - { create: statefulsets/db, spec: { replicas: 2 } }
    - { patch: statefulsets/db, spec: { ordinals: { start: 1 } } }
- name: statefulset-broken-rollout-undone
  steps:
    - { create: statefulsets/db }
    - { patch: statefulsets/db, container: { image: 'busybox:0.404' } }
    - { patch: statefulsets/db, container: { image: 'registry.k8s.io/pause:3.8' } }
- name: daemonset-node-affinity
  placesPods: true
  steps:
    - create: daemonsets/agent
      pod:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }
                - { matchFields: [{ key: metadata.name, operator: In, values: [node-2] }] }
- name: daemonset-too-large
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: *one, container: { resources: { requests: { memory: 1Ti } } } }
- name: daemonset-ended-pods
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: { <<: [*one, *unscheduled] } }
    - { patch: pods/@agent/status, status: { phase: Failed } }
    - { patch: pods/@agent/status, status: { phase: Succeeded } }
- name: daemonset-refused-pods
  steps:
    - { create: daemonsets/agent, pod: { serviceAccountName: robot } }
- name: daemonset-second-pod
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: { <<: *one, hostNetwork: true } }
    - { create: pods/agent, pod: { nodeName: node-1 } }
- name: daemonset-loses-revision
  placesPods: true
  steps:
    - { create: daemonsets/agent, spec: { minReadySeconds: 3600 }, pod: *one }
    - { delete: controllerrevisions/@agent }
- name: statefulset-claim-terminating
  steps:
    - *class
    - &held { create: persistentvolumeclaims/data-db-0, metadata: { finalizers: [example.com/hold] }, spec: { storageClassName: $NS } }
    - { create: statefulsets/db, pod: *unscheduled, spec: { <<: *claiming, replicas: 1 } }
    - { delete: persistentvolumeclaims/data-db-0 }
    - { delete: pods/db-0 }
- name: statefulset-later-claim-fails
  steps:
    - *class
    - *held
    - { <<: *held, create: persistentvolumeclaims/data-db-1 }
    - { delete: persistentvolumeclaims/data-db-1 }
    - { create: statefulsets/db, pod: *unscheduled, spec: *claiming }
- name: statefulset-failed-pod-held
  steps:
    - { create: statefulsets/db, pod: *unscheduled }
    - { patch: pods/db-0, metadata: { finalizers: [example.com/hold] } }
    - { patch: pods/db-0/status, status: { phase: Failed } }
- name: statefulset-min-ready-raised
  steps:
    - { create: statefulsets/db }
    - { patch: statefulsets/db, spec: { minReadySeconds: 20 } }
    - { until: statefulsets/db, shows: '"availableReplicas":1' }
- name: daemonset-min-ready-raised
  placesPods: true
  steps:
    - { create: daemonsets/agent, pod: *one }
    - { patch: daemonsets/agent, spec: { minReadySeconds: 20 } }
    - { until: daemonsets/agent, shows: '"numberAvailable":1' }
- name: daemonset-stuck-twice
  steps:
    - { create: daemonsets/agent }
    - { patch: daemonsets/agent, container: { image: 'busybox:0.404' } }
    - { patch: daemonsets/agent, container: { env: [{ name: ATTEMPT, value: second }] } }
