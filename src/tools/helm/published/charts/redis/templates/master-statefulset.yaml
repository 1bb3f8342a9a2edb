apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "chart.fullname" . }}-master
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "master") | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ include "chart.fullname" . }}-master
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "master") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "master") | nindent 8 }}
    spec:
      {{- with .Values.primary.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.primary.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.primary.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: redis
        image: "{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        env:
        - name: REDIS_PASSWORD
          value: {{ .Values.auth.password | default "changeme" | quote }}
        ports:
        - name: redis
          containerPort: 6379
        {{- with .Values.primary.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
