# got no page.
kubectl -n shop rollout restart deployment shop
