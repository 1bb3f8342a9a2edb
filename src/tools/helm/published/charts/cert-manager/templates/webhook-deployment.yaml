apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "chart.fullname" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "webhook") | nindent 4 }}
spec:
  replicas: {{ .Values.webhook.replicaCount }}
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "webhook") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "webhook") | nindent 8 }}
    spec:
      {{- with .Values.webhook.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.webhook.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.webhook.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: webhook
        image: "quay.io/jetstack/cert-manager-webhook:{{ .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http-metrics
          containerPort: 9402
        {{- with .Values.webhook.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
