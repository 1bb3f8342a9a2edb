replicaCount: 1
installCRDs: false
crds:
  enabled: false
webhook:
  replicaCount: 1
cainjector:
  replicaCount: 1
