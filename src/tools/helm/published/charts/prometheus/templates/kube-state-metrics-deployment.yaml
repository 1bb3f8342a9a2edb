{{- if (index .Values "kube-state-metrics").enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-kube-state-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "kube-state-metrics" "name" "kube-state-metrics") | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "kube-state-metrics" "name" "kube-state-metrics") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "kube-state-metrics" "name" "kube-state-metrics") | nindent 8 }}
    spec:
      {{- with (index .Values "kube-state-metrics").nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "kube-state-metrics").tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (index .Values "kube-state-metrics").affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: kube-state-metrics
        image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        ports:
        - name: http
          containerPort: 8080
        {{- with (index .Values "kube-state-metrics").resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
{{- end }}
