{{- if .Values.alertmanager.enabled }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager-{{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-alertmanager
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "alertmanager" "name" "alertmanager") | nindent 4 }}
spec:
  replicas: 1
  serviceName: alertmanager-{{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-alertmanager
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "alertmanager" "name" "alertmanager") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "alertmanager" "name" "alertmanager") | nindent 8 }}
    spec:
      {{- with .Values.alertmanager.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.alertmanager.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.alertmanager.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: alertmanager
        image: "quay.io/prometheus/alertmanager:v0.28.1"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http-web
          containerPort: 9093
        {{- with .Values.alertmanager.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
