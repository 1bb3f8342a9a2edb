apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "webhook") | nindent 4 }}
spec:
  type: ClusterIP
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "webhook") | nindent 4 }}
  ports:
  - name: http-metrics
    port: 443
    targetPort: http-metrics
    protocol: TCP
