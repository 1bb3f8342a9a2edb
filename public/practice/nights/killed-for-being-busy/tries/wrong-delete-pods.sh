# got no page.
kubectl -n shop delete pods --all
