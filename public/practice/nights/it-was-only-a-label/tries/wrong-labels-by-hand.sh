# but the next release undoes it.
kubectl -n shop label pods -l app=shop tier=web
