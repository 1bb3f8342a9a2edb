apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "chart.fullname" . }}-server
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "server") | nindent 4 }}
data:
  prometheus.yml: |
    global:
      scrape_interval: 1m
