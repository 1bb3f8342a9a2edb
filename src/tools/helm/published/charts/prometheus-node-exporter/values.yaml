image:
  registry: quay.io
  repository: prometheus/node-exporter
  tag: ""
service:
  type: ClusterIP
  port: 9100
  targetPort: 9100
resources: {}
