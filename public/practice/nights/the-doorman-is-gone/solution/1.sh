kubectl patch validatingwebhookconfiguration policy --type=json -p '[{"op":"add","path":"/webhooks/0/namespaceSelector","value":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["policy","kube-system"]}]}}]'
kubectl -n policy rollout restart deployment policy
kubectl -n policy rollout status deployment policy
kubectl -n shop rollout restart deployment shop
