apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}-master
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "master") | nindent 4 }}
spec:
  type: {{ .Values.primary.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "master") | nindent 4 }}
  ports:
  - name: redis
    port: {{ .Values.primary.service.ports.redis }}
    targetPort: redis
    protocol: TCP
