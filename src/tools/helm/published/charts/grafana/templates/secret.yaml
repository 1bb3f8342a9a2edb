apiVersion: v1
kind: Secret
metadata:
  name: {{ include "chart.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" .) | nindent 4 }}
type: Opaque
data:
  admin-user: {{ .Values.adminUser | b64enc }}
  admin-password: {{ .Values.adminPassword | default (randAlphaNum 40) | b64enc }}
