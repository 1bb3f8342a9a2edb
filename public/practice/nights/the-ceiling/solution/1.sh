kubectl -n shop patch hpa shop -p '{"spec":{"maxReplicas":8}}'
