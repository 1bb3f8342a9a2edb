apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "chart.fullname" . }}-application-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "application-controller") | nindent 4 }}
