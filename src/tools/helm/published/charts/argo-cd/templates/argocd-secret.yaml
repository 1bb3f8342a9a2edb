apiVersion: v1
kind: Secret
metadata:
  name: argocd-secret
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/part-of: argocd
type: Opaque
