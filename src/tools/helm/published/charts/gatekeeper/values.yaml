replicaCount: 1
image:
  repository: openpolicyagent/gatekeeper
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
