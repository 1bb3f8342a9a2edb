{{- if (index .Values "prometheus-node-exporter").enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-prometheus-node-exporter
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus-node-exporter" "name" "prometheus-node-exporter") | nindent 4 }}
spec:
  type: ClusterIP
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "prometheus-node-exporter" "name" "prometheus-node-exporter") | nindent 4 }}
  ports:
  - name: metrics
    port: 9100
    targetPort: metrics
    protocol: TCP
{{- end }}
