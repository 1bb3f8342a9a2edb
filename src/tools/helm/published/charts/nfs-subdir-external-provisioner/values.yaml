replicaCount: 1
image:
  repository: registry.k8s.io/sig-storage/nfs-subdir-external-provisioner
  tag: ""
  pullPolicy: IfNotPresent
serviceAccount:
  create: true
service:
  type: ClusterIP
  port: 443
resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
args: []
