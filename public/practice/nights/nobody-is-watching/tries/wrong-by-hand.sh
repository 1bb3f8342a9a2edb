# and the controller-manager still doesn't run.
kubectl -n shop get endpointslices -o json | jq '.items[].endpoints |= map(select(.nodeName != "node02"))' | kubectl replace -f -
