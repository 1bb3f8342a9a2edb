#!/bin/bash
# Prints the number of orders in the database.
orders() { kubectl -n shop exec deploy/orders -- redis-cli get orders 2> /dev/null; }
# Succeeds if an order is saved within 30 seconds. A connection to a stale IP address takes 10 seconds to time out.
wait_for_order() {
  local before
  before=$(orders)
  for _ in $(seq 6); do
    sleep 5
    [ "$(orders)" != "$before" ] && return 0
  done
  return 1
}

if ! wait_for_order; then
  database=$(kubectl -n shop get deployment api -o jsonpath='{.spec.template.spec.containers[0].env[?(@.name=="DATABASE")].value}')
  if [[ $database =~ ^[0-9.]+$ ]] && [ -n "$(kubectl -n shop get services -o name)" ]; then
    echo "The Service exists, but api still connects to $database instead of the Service's name."
  else
    echo "No order was saved within 30 seconds. The last log line of api is: $(kubectl -n shop logs deploy/api --tail=1)"
  fi
  exit 1
fi

kubectl -n shop delete pod -l app=orders > /dev/null
kubectl -n shop rollout status deployment orders --timeout=60s > /dev/null
if ! wait_for_order; then
  echo "Orders were saved until we replaced the database Pod, which then got a new IP address."
  exit 1
fi
echo "Orders are being saved, even after we replaced the database Pod."
