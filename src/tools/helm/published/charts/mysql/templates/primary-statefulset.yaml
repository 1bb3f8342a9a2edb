apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "chart.fullname" . }}-primary
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "primary") | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ include "chart.fullname" . }}-primary
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "primary") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "primary") | nindent 8 }}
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
      - name: mysql
        image: "{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        env:
        - name: MYSQL_ROOT_PASSWORD
          value: {{ .Values.auth.rootPassword | default "changeme" | quote }}
        ports:
        - name: mysql
          containerPort: 3306
        {{- with .Values.primary.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
