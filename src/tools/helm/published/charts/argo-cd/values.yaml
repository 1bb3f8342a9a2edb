nameOverride: argocd
global:
  image:
    repository: quay.io/argoproj/argocd
    tag: ""
crds:
  install: true
  keep: true
controller:
  replicas: 1
server:
  replicas: 1
  service:
    type: ClusterIP
    servicePortHttp: 80
  resources: {}
repoServer:
  replicas: 1
redis:
  enabled: true
applicationSet:
  replicas: 1
configs:
  params:
    server.insecure: false
