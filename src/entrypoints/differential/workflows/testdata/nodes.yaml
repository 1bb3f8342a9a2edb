# Node lifecycle: taints, unreachable nodes and Pod garbage collection.
- name: pod-without-node
  steps:
    - { create: pods/web, metadata: &held { finalizers: [example.com/hold] }, pod: { nodeName: nowhere } }
    - { until: pods/web, shows: deletionTimestamp }
- name: pod-deleted-unscheduled
  steps:
    - { create: pods/web, metadata: *held, pod: { schedulerName: nobody } }
    - { delete: pods/web }
    - { until: pods/web, shows: '"phase":"Failed"' }
- name: node-toleration-ends
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - create: pods/brief
      metadata: *held
      pod: { nodeSelector: &second { kubernetes.io/hostname: node-2 }, tolerations: [&repair { key: repair, operator: Exists, effect: NoExecute, tolerationSeconds: 1 }] }
    - { create: pods/patient, pod: { nodeSelector: *second, tolerations: [{ <<: *repair, tolerationSeconds: 3600 }] } }
    - { patch: nodes/node-2, spec: { taints: [{ key: repair, effect: NoExecute }] } }
    - { until: pods/brief, shows: '"phase":"Succeeded"' }
    - { patch: nodes/node-2, spec: { taints: null } }
- name: node-lost
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { create: pods/web, pod: { nodeSelector: *second } }
    - create: statefulsets/db
      pod: { nodeSelector: *second, tolerations: [&impatient { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0 }] }
    - { create: services/web }
    - { powerOff: node-2 }
    - { until: pods/db-0, shows: deletionTimestamp }
    - { look: nodes/node-2, at: spec.taints }
    - { create: daemonsets/agent }
- name: node-returns
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { create: deployments/web, pod: { nodeSelector: *second } }
    - { powerOff: node-2 }
    - { until: nodes/node-2, shows: NoExecute }
    - { powerOn: node-2 }
    - { until: events, shows: Cancelling deletion }
    - { until: deployments/web, shows: '"availableReplicas":1' }
    - { look: nodes/node-2, at: spec.taints }
- name: node-conditions
  cluster: cloud
  isAlone: true
  steps:
    # This node has no kubelet that would correct its status.
    - create: nodes/$NS
      spec: { unschedulable: true }
      status:
        conditions:
          - { type: Ready, status: 'True' }
          - { type: MemoryPressure, status: 'True' }
          - { type: PIDPressure, status: 'True' }
          - { type: NetworkUnavailable, status: 'True' }
    - { look: nodes/$NS, at: spec.taints }
    - { delete: nodes/$NS }
- name: daemonset-tainted-nodes
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { patch: nodes/node-1, spec: { unschedulable: true } }
    - { create: daemonsets/agent }
    - { patch: nodes/node-2, spec: { taints: [{ key: repair, effect: NoSchedule }] } }
    - { patch: daemonsets/agent, container: { image: 'registry.k8s.io/pause:3.9' } }
