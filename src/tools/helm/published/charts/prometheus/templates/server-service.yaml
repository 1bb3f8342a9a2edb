apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}-server
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "server") | nindent 4 }}
spec:
  type: {{ .Values.server.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "server") | nindent 4 }}
  ports:
  - name: http
    port: {{ .Values.server.service.servicePort }}
    targetPort: http
    protocol: TCP
