image:
  registry: docker.io
  repository: bitnami/postgresql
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
  postgresPassword: ""
primary:
  service:
    type: ClusterIP
    ports:
      postgresql: 5432
  resources: {}
