kubectl uncordon node01 node02
kubectl -n shop rollout restart deployment shop
