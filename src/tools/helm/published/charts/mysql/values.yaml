image:
  registry: docker.io
  repository: bitnami/mysql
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
  rootPassword: ""
primary:
  service:
    type: ClusterIP
    ports:
      mysql: 3306
  resources: {}
