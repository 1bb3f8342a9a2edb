kubectl -n shop patch service shop -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'
