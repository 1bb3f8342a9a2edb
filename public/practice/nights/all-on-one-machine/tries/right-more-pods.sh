kubectl uncordon node01 node02
kubectl -n shop scale deployment shop --replicas=12
