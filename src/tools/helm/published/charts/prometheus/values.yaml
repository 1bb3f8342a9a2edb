server:
  replicaCount: 1
  image:
    repository: quay.io/prometheus/prometheus
    tag: ""
  persistentVolume:
    enabled: true
    size: 8Gi
  retention: 15d
  service:
    type: ClusterIP
    servicePort: 80
  resources: {}
alertmanager:
  enabled: true
kube-state-metrics:
  enabled: true
prometheus-node-exporter:
  enabled: true
prometheus-pushgateway:
  enabled: true
