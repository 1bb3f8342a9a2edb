# No Service is called "shop" yet.
kubectl -n shop expose deployment web --port=80
