{{- if .Values.prometheusOperator.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "operator") | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "operator") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "operator") | nindent 8 }}
    spec:
      {{- with .Values.prometheusOperator.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.prometheusOperator.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.prometheusOperator.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: kube-prometheus-stack
        image: "quay.io/prometheus-operator/prometheus-operator:{{ .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: https
          containerPort: 10250
        {{- with .Values.prometheusOperator.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
