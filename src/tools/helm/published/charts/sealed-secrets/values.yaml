replicaCount: 1
image:
  repository: docker.io/bitnami/sealed-secrets-controller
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
