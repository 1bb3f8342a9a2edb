apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" .) | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" .) | nindent 4 }}
  ports:
  - name: web
    port: {{ .Values.ports.web.exposedPort }}
    targetPort: web
    protocol: TCP
    {{- with .Values.ports.web.nodePort }}
    nodePort: {{ . }}
    {{- end }}
  - name: websecure
    port: {{ .Values.ports.websecure.exposedPort }}
    targetPort: websecure
    protocol: TCP
    {{- with .Values.ports.websecure.nodePort }}
    nodePort: {{ . }}
    {{- end }}
