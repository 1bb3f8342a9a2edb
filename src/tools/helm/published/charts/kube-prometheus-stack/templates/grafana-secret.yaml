{{- if .Values.grafana.enabled }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-grafana
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "grafana") | nindent 4 }}
stringData:
  admin-user: admin
  admin-password: {{ .Values.grafana.adminPassword | quote }}
{{- end }}
