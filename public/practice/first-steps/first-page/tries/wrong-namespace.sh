# Your Pod is in the namespace default.
kubectl run page --image=nginx
