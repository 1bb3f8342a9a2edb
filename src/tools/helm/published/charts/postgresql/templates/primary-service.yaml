apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}-primary
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "primary") | nindent 4 }}
spec:
  type: {{ .Values.primary.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "primary") | nindent 4 }}
  ports:
  - name: postgresql
    port: {{ .Values.primary.service.ports.postgresql }}
    targetPort: postgresql
    protocol: TCP
