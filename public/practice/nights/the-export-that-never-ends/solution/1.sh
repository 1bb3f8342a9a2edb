kubectl -n shop patch cronjob export -p '{"spec":{"concurrencyPolicy":"Replace"}}'
