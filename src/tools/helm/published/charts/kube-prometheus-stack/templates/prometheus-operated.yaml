{{- if .Values.prometheus.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: prometheus-operated
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus") | nindent 4 }}
spec:
  type: ClusterIP
  clusterIP: None
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "prometheus") | nindent 4 }}
  ports:
  - name: http-web
    port: 9090
    targetPort: http-web
    protocol: TCP
{{- end }}
