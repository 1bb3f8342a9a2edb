apiVersion: v2
name: kube-prometheus-stack
description: Prometheus with its operator, Alertmanager, Grafana and exporters
type: application
version: 77.12.0
appVersion: "v0.85.0"
