{{- if (index .Values "prometheus-node-exporter").enabled }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}-prometheus-node-exporter
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus-node-exporter" "name" "prometheus-node-exporter") | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "prometheus-node-exporter" "name" "prometheus-node-exporter") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "prometheus-node-exporter" "name" "prometheus-node-exporter") | nindent 8 }}
    spec:
      {{- with (index .Values "prometheus-node-exporter").nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "prometheus-node-exporter").tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "prometheus-node-exporter").affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: node-exporter
        image: "quay.io/prometheus/node-exporter:v1.9.1"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: metrics
          containerPort: 9100
        {{- with (index .Values "prometheus-node-exporter").resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
