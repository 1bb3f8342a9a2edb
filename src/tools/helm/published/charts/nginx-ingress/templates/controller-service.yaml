apiVersion: v1
kind: Service
metadata:
  name: {{ include "chart.fullname" . }}-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "controller") | nindent 4 }}
  {{- with .Values.controller.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.controller.service.type }}
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "controller") | nindent 4 }}
  ports:
  - name: http
    port: {{ .Values.controller.service.httpPort.port }}
    targetPort: http
    protocol: TCP
    {{- with .Values.controller.service.httpPort.nodePort }}
    nodePort: {{ . }}
    {{- end }}
  - name: https
    port: {{ .Values.controller.service.httpsPort.port }}
    targetPort: https
    protocol: TCP
    {{- with .Values.controller.service.httpsPort.nodePort }}
    nodePort: {{ . }}
    {{- end }}
