# got no page.
kubectl -n shop delete secret shop-tls
