{{- if .Values.alertmanager.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: alertmanager-operated
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "alertmanager") | nindent 4 }}
spec:
  type: ClusterIP
  clusterIP: None
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "alertmanager") | nindent 4 }}
  ports:
  - name: http-web
    port: 9093
    targetPort: http-web
    protocol: TCP
{{- end }}
