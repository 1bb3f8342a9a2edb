apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cmd-params-cm
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/part-of: argocd
data:
  {{- range $key, $value := .Values.configs.params }}
  {{ $key }}: {{ $value | quote }}
  {{- end }}
