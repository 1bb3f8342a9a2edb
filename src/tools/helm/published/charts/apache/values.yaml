image:
  registry: docker.io
  repository: bitnami/apache
  # Empty: the chart's appVersion.
  tag: ""
nameOverride: ""
fullnameOverride: ""
resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
replicaCount: 1
containerPorts:
  http: 8080
  https: 8443
service:
  type: LoadBalancer
  ports:
    http: 80
    https: 443
  nodePorts:
    http: ""
    https: ""
  annotations: {}
