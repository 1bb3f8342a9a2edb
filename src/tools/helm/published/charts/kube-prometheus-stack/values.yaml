grafana:
  enabled: true
  adminPassword: prom-operator
  service:
    type: ClusterIP
    port: 80
alertmanager:
  enabled: true
prometheus:
  enabled: true
  service:
    type: ClusterIP
    port: 9090
  prometheusSpec:
    replicas: 1
    retention: 10d
prometheusOperator:
  enabled: true
kube-state-metrics:
  enabled: true
prometheus-node-exporter:
  enabled: true
