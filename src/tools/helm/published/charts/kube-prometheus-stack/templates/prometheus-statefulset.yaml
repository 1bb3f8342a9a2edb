{{- if .Values.prometheus.enabled }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus-{{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-prometheus
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus" "name" "prometheus") | nindent 4 }}
spec:
  replicas: {{ .Values.prometheus.prometheusSpec.replicas }}
  serviceName: prometheus-{{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-prometheus
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "prometheus" "name" "prometheus") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "prometheus" "name" "prometheus") | nindent 8 }}
    spec:
      {{- with .Values.prometheus.prometheusSpec.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.prometheus.prometheusSpec.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.prometheus.prometheusSpec.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: prometheus
        image: "quay.io/prometheus/prometheus:v3.6.0"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http-web
          containerPort: 9090
        {{- with .Values.prometheus.prometheusSpec.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
