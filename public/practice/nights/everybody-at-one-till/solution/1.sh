kubectl -n shop patch service till -p '{"spec":{"sessionAffinity":"None"}}'
