# Nodes that have no kubelet, so nothing corrects their status or finishes the deletion of their Pods.
- name: node-without-status
  cluster: cloud
  isAlone: true
  steps:
    - { create: nodes/$NS }
    # A step takes at least 2 seconds, so these span one of the node controller's scans.
    - &taints { look: nodes/$NS, at: spec.taints }
    - *taints
    - *taints
    - { delete: nodes/$NS }
- name: node-out-of-service
  cluster: cloud
  isAlone: true
  steps:
    - create: nodes/$NS
      spec: { taints: [{ key: node.kubernetes.io/out-of-service, effect: NoExecute }] }
      status: { conditions: [{ type: Ready, status: 'False' }] }
    - { create: pods/web, metadata: { finalizers: [example.com/hold] }, pod: { nodeName: $NS } }
    - { until: pods/web, shows: '"phase":"Failed"' }
    - { delete: nodes/$NS }
- name: node-evicts-terminating-pod
  cluster: cloud
  isAlone: true
  steps:
    - { create: nodes/$NS, status: { conditions: [{ type: Ready, status: 'True' }] } }
    - { create: pods/web, pod: { nodeName: $NS } }
    - { delete: pods/web }
    - { patch: nodes/$NS, spec: { taints: [{ key: repair, effect: NoExecute }] } }
    - { delete: nodes/$NS }
