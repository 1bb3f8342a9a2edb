# got no page.
kubectl -n shop scale deployment shop --replicas=9
