{{- if .Values.serverBlock }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "chart.fullname" . }}-server-block
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "server-block") | nindent 4 }}
data:
  server-block.conf: |-
    {{- tpl .Values.serverBlock . | nindent 4 }}
{{- end }}
