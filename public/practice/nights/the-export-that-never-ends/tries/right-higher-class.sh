kubectl create priorityclass shop --value=1000
kubectl -n shop patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'
