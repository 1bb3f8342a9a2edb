{{- if (index .Values "kube-state-metrics").enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-kube-state-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "kube-state-metrics" "name" "kube-state-metrics") | nindent 4 }}
spec:
  type: ClusterIP
  selector:
    {{- include "chart.partSelector" (dict "root" . "component" "kube-state-metrics" "name" "kube-state-metrics") | nindent 4 }}
  ports:
  - name: http
    port: 8080
    targetPort: http
    protocol: TCP
{{- end }}
