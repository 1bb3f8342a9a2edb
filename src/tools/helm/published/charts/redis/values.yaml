image:
  registry: docker.io
  repository: bitnami/redis
  # Empty: the chart's appVersion.
  tag: ""
nameOverride: ""
fullnameOverride: ""
resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
architecture: standalone
auth:
  # Empty: a random one.
  password: ""
primary:
  service:
    type: ClusterIP
    ports:
      redis: 6379
  resources: {}
