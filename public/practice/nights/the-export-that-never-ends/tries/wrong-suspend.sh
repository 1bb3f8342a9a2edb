# got no page.
kubectl -n shop patch cronjob export -p '{"spec":{"suspend":true}}'
