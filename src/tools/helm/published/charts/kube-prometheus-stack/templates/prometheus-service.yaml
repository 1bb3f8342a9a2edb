{{- if .Values.prometheus.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-prometheus
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus" "name" "prometheus") | nindent 4 }}
spec:
  type: {{ .Values.prometheus.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "prometheus" "name" "prometheus") | nindent 4 }}
  ports:
  - name: http-web
    port: {{ .Values.prometheus.service.port }}
    targetPort: http-web
    protocol: TCP
{{- end }}
