apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "chart.fullname" . }}-repo-server
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "repo-server") | nindent 4 }}
spec:
  replicas: {{ .Values.repoServer.replicas }}
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "repo-server") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "repo-server") | nindent 8 }}
    spec:
      {{- with .Values.repoServer.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.repoServer.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.repoServer.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: repo-server
        image: "{{ .Values.global.image.repository }}:{{ .Values.global.image.tag | default .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        args:
        - /usr/local/bin/argocd-repo-server
        ports:
        - name: http
          containerPort: 8081
        {{- with .Values.repoServer.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
