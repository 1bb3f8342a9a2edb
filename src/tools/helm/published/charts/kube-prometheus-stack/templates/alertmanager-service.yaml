{{- if .Values.alertmanager.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-alertmanager
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "alertmanager" "name" "alertmanager") | nindent 4 }}
spec:
  type: ClusterIP
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "alertmanager" "name" "alertmanager") | nindent 4 }}
  ports:
  - name: http-web
    port: 9093
    targetPort: http-web
    protocol: TCP
{{- end }}
