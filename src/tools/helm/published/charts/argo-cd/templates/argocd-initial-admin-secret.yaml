apiVersion: v1
kind: Secret
metadata:
  name: argocd-initial-admin-secret
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/part-of: argocd
type: Opaque
data:
  password: {{ randAlphaNum 16 | b64enc | quote }}
