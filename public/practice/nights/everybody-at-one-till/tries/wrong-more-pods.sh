# got no page.
kubectl -n shop scale deployment till --replicas=7
