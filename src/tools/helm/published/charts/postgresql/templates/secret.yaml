apiVersion: v1
kind: Secret
metadata:
  name: {{ include "chart.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" .) | nindent 4 }}
type: Opaque
data:
  password: {{ .Values.auth.postgresPassword | default (randAlphaNum 10) | b64enc }}
