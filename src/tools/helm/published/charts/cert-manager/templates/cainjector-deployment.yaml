apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "chart.fullname" . }}-cainjector
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "cainjector") | nindent 4 }}
spec:
  replicas: {{ .Values.cainjector.replicaCount }}
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "cainjector") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "cainjector") | nindent 8 }}
    spec:
      {{- with .Values.cainjector.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.cainjector.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.cainjector.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: cainjector
        image: "quay.io/jetstack/cert-manager-cainjector:{{ .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http-metrics
          containerPort: 9402
        {{- with .Values.cainjector.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
