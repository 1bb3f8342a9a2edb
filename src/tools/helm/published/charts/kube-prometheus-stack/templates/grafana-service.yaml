{{- if .Values.grafana.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-grafana
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "grafana" "name" "grafana") | nindent 4 }}
spec:
  type: {{ .Values.grafana.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "grafana" "name" "grafana") | nindent 4 }}
  ports:
  - name: http
    port: {{ .Values.grafana.service.port }}
    targetPort: http
    protocol: TCP
{{- end }}
