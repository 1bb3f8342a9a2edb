{{- if (index .Values "prometheus-pushgateway").enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-prometheus-pushgateway
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "prometheus-pushgateway" "name" "prometheus-pushgateway") | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "prometheus-pushgateway" "name" "prometheus-pushgateway") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "prometheus-pushgateway" "name" "prometheus-pushgateway") | nindent 8 }}
    spec:
      {{- with (index .Values "prometheus-pushgateway").nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "prometheus-pushgateway").tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "prometheus-pushgateway").affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: prometheus-pushgateway
        image: "quay.io/prometheus/pushgateway:v1.11.1"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http
          containerPort: 9091
        {{- with (index .Values "prometheus-pushgateway").resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
