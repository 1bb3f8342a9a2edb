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
    port: {{ .Values.controller.service.ports.http }}
    targetPort: http
    protocol: TCP
    {{- with .Values.controller.service.nodePorts.http }}
    nodePort: {{ . }}
    {{- end }}
  - name: https
    port: {{ .Values.controller.service.ports.https }}
    targetPort: https
    protocol: TCP
    {{- with .Values.controller.service.nodePorts.https }}
    nodePort: {{ . }}
    {{- end }}
