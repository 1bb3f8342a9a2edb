replicaCount: 1
image:
  repository: ghcr.io/stefanprodan/podinfo
  tag: ""
ui:
  message: ""
  color: "#34577c"
service:
  type: ClusterIP
  externalPort: 9898
resources: {}
