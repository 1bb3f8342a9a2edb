replicaCount: 1
image:
  repository: ghcr.io/external-secrets/external-secrets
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
