# got no page.
kubectl -n shop set resources deployment shop --limits=cpu=2
