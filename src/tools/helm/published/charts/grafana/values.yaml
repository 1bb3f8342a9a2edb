replicas: 1
image:
  registry: docker.io
  repository: grafana/grafana
  tag: ""
service:
  type: ClusterIP
  port: 80
  nodePort: ""
adminUser: admin
adminPassword: ""
persistence:
  enabled: false
resources: {}
