# PVC binding, and Pods that use PVCs. See `policies.yaml` for the simpler cases.
- name: volume-selector
  steps:
    - { create: persistentvolumes/$NS.slow, metadata: { labels: { speed: slow } }, spec: &own { storageClassName: $NS } }
    - { create: persistentvolumes/$NS.fast, metadata: { labels: { speed: fast } }, spec: { <<: *own, capacity: { storage: 5Gi } } }
    - create: persistentvolumeclaims/data
      spec: { <<: *own, selector: { matchExpressions: [{ key: speed, operator: NotIn, values: [slow] }] } }
- name: volume-modes
  steps:
    - { create: persistentvolumes/$NS.block, spec: { <<: *own, volumeMode: Block } }
    - { create: persistentvolumes/$NS.shared, spec: { <<: *own, accessModes: [ReadWriteOnce, ReadWriteMany] } }
    - { create: persistentvolumes/$NS.large, spec: { <<: *own, capacity: { storage: 5Gi } } }
    - &claim { create: persistentvolumeclaims/data, spec: *own }
- name: volume-reserved
  steps:
    - { create: storageclasses/$NS }
    - { create: persistentvolumes/$NS, spec: { <<: *own, claimRef: { namespace: $NS, name: data } } }
    - { create: persistentvolumeclaims/other, spec: *own }
    - *claim
- name: volume-named
  steps:
    - &volume { create: persistentvolumes/$NS, spec: *own }
    - { create: persistentvolumeclaims/large, spec: { <<: *own, volumeName: $NS, resources: { requests: { storage: 5Gi } } } }
    - { create: persistentvolumeclaims/data, spec: { <<: *own, volumeName: $NS } }
    - { create: persistentvolumeclaims/late, spec: { <<: *own, volumeName: $NS } }
- name: volume-reused
  steps:
    - *volume
    - *claim
    - { delete: persistentvolumeclaims/data }
    - *claim
    - { patch: persistentvolumes/$NS, spec: { claimRef: null } }
    - { until: persistentvolumeclaims/data, shows: Bound }
- name: volume-cannot-be-deleted
  steps:
    - { create: persistentvolumes/$NS, spec: { <<: *own, persistentVolumeReclaimPolicy: Delete } }
    - *claim
    - { delete: persistentvolumeclaims/data }
- name: volume-provisioner-missing
  steps:
    - { create: storageclasses/$NS, provisioner: example.com/disks }
    - *claim
- name: volume-cannot-grow
  steps:
    - *volume
    - *claim
    - { patch: persistentvolumeclaims/data, spec: { resources: { requests: { storage: 2Gi } } } }
- name: volume-node-affinity
  placesPods: true
  steps:
    - create: persistentvolumes/$NS
      spec:
        <<: *own
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-2] }] }] } }
    - *claim
    - { create: pods/web, pod: &mounts { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
    - { create: pods/elsewhere, pod: { <<: *mounts, nodeSelector: { kubernetes.io/hostname: node-1 } } }
- name: volume-one-pod
  steps:
    - { create: persistentvolumes/$NS, spec: &single { <<: *own, accessModes: [ReadWriteOncePod] } }
    - { create: persistentvolumeclaims/data, spec: *single }
    - { create: pods/first, pod: *mounts }
    - { create: pods/second, pod: *mounts }
- name: volume-protection-restored
  steps:
    - *volume
    - *claim
    - { patch: persistentvolumes/$NS, metadata: { finalizers: null } }
    - { patch: persistentvolumeclaims/data, metadata: { finalizers: null } }
- name: volume-rebound
  steps:
    - *volume
    - *claim
    - { patch: persistentvolumes/$NS, spec: { claimRef: null } }
    - { until: persistentvolumes/$NS, shows: '"phase":"Bound"' }
- name: volume-modes-edited
  steps:
    - *volume
    - *claim
    - { patch: persistentvolumes/$NS, spec: { accessModes: [ReadWriteMany], capacity: { storage: 2Gi } } }
    - { until: persistentvolumeclaims/data, shows: ReadWriteMany }
- name: volume-reserved-wrong-mode
  steps:
    - { create: persistentvolumes/$NS, spec: { <<: *own, claimRef: { namespace: $NS, name: data } } }
    - { create: persistentvolumeclaims/data, spec: { <<: *own, accessModes: [ReadWriteMany] } }
- name: volume-ephemeral-name-taken
  steps:
    - { create: persistentvolumeclaims/web-data, spec: *own }
    - &ephemeral
      create: pods/web
      pod:
        schedulingGates: [{ name: example.com/wait }]
        volumes:
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec: { <<: *own, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
- name: volume-ephemeral-recreated
  steps:
    - *ephemeral
    - { delete: persistentvolumeclaims/web-data }
