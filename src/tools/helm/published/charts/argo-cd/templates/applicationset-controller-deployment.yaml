apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "chart.fullname" . }}-applicationset-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "chart.partLabels" (dict "root" . "component" "applicationset-controller") | nindent 4 }}
spec:
  replicas: {{ .Values.applicationSet.replicas }}
  selector:
    matchLabels:
      {{- include "chart.partSelector" (dict "root" . "component" "applicationset-controller") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "chart.partLabels" (dict "root" . "component" "applicationset-controller") | nindent 8 }}
    spec:
      {{- with .Values.applicationSet.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.applicationSet.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.applicationSet.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: applicationset-controller
        image: "{{ .Values.global.image.repository }}:{{ .Values.global.image.tag | default .Chart.AppVersion }}"
        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
        args:
        - /usr/local/bin/argocd-applicationset-controller
        ports:
        - name: http
          containerPort: 7000
        {{- with .Values.applicationSet.resources }}
        resources: {{- toYaml . | nindent 10 }}
        {{- end }}
