apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" .) | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" .) | nindent 4 }}
  ports:
  - name: https
    port: {{ .Values.service.port }}
    targetPort: https
    protocol: TCP
