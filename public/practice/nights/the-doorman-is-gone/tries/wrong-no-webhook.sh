# and no new Pod is checked any more.
kubectl delete validatingwebhookconfiguration policy
kubectl -n shop rollout restart deployment shop
