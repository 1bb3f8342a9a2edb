kubectl -n shop patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","imagePullPolicy":"IfNotPresent"}]}}}}'
