# Network disks. Nodes 1 and 3 share a zone. `fake-disks.ts` stubs the cloud disk driver for the real control plane.
- name: disk-attached
  cluster: cloud
  placesPods: true
  steps:
    - &claim { create: persistentvolumeclaims/data }
    - &first
      create: pods/first
      pod:
        <<: &mounts { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] }
        nodeSelector: { kubernetes.io/hostname: node-1 }
    - &firstRuns { until: pods/first, shows: '"phase":"Running"' }
    - { <<: *first, create: pods/beside }
- name: disk-stays-in-zone
  cluster: cloud
  placesPods: true
  steps:
    - *claim
    - *first
    - *firstRuns
    - { delete: pods/first }
    - { create: pods/second, pod: { <<: *mounts, nodeSelector: { topology.kubernetes.io/zone: zone-b } } }
- name: disk-multi-attach
  cluster: cloud
  placesPods: true
  steps:
    - *claim
    - *first
    - *firstRuns
    - &second { create: pods/second, pod: { <<: *mounts, nodeSelector: { kubernetes.io/hostname: node-3 } } }
    - &refused { until: events, shows: Multi-Attach }
- name: disk-moves
  cluster: cloud
  placesPods: true
  steps:
    - *claim
    - *first
    - *firstRuns
    - *second
    - *refused
    - { delete: pods/first }
    - &secondRuns { until: pods/second, shows: '"phase":"Running"' }
- name: disk-shared
  cluster: cloud
  placesPods: true
  steps:
    - { <<: *claim, spec: { accessModes: [ReadWriteMany] } }
    - *first
    - *firstRuns
    - *second
    - *secondRuns
- name: disk-class-names-zone
  cluster: cloud
  placesPods: true
  steps:
    - create: storageclasses/$NS
      provisioner: disk.csi.vitrine.sim
      volumeBindingMode: WaitForFirstConsumer
      allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [zone-b] }] }]
    - { <<: *claim, spec: { storageClassName: $NS } }
    - *first
    - { create: persistentvolumeclaims/other, spec: { storageClassName: $NS } }
    - { create: pods/second, pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: other } }] } }
    - *secondRuns
- name: disk-needs-no-attachment
  cluster: cloud
  placesPods: true
  steps:
    - { create: csidrivers/$NS.example.com, spec: { attachRequired: false } }
    - { create: storageclasses/$NS }
    - create: persistentvolumes/$NS
      spec: { storageClassName: $NS, hostPath: null, csi: { driver: $NS.example.com, volumeHandle: one } }
    - { <<: *claim, spec: { storageClassName: $NS } }
    - *first
    - *second
    - *secondRuns
- name: disk-of-finished-job
  cluster: cloud
  steps:
    - *claim
    - { create: jobs/work, pod: { <<: *mounts, nodeSelector: { kubernetes.io/hostname: node-2 } }, container: { image: 'busybox:1.36', command: [sh, -c, exit 0] } }
    - { until: jobs/work, shows: '"Complete"' }
    - { delete: persistentvolumeclaims/data }
- name: disk-out-of-service
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - *claim
    - *first
    - *firstRuns
    - { powerOff: node-1 }
    - { until: nodes/node-1, shows: NoExecute }
    - *second
    - *refused
    - { patch: nodes/node-1, spec: { taints: [{ key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }] } }
    - *secondRuns
