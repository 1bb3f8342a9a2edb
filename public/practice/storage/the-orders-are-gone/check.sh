#!/bin/bash
pods() { kubectl -n shop get pods -o name --field-selector=status.phase=Running | grep orders | head -n 1; }
orders() { kubectl -n shop exec "$(pods)" -- redis-cli "$@"; }

if [ -z "$(pods)" ]; then
  waiting=$(kubectl -n shop get pods -o name | grep orders | head -n 1)
  echo "The database doesn't run: $(kubectl -n shop get events --field-selector=type=Warning -o jsonpath='{.items[-1:].message}')"
  exit 1
fi
orders set order-17 "a pot" > /dev/null
kubectl -n shop delete "$(pods)" > /dev/null
for _ in $(seq 20); do
  sleep 3
  [ -n "$(pods)" ] && [ "$(orders ping 2> /dev/null)" = PONG ] && break
done
if [ "$(orders get order-17)" != "a pot" ]; then
  if kubectl -n shop get "$(pods)" -o json | grep -q emptyDir; then
    echo "We placed an order and replaced the Pod, and the order is gone: an emptyDir goes with its Pod."
  elif kubectl -n shop get "$(pods)" -o json | grep -q persistentVolumeClaim; then
    echo "We placed an order and replaced the Pod, and the order is gone: the disk is mounted, but not at /data."
  elif [ -n "$(kubectl -n shop get pvc -o name)" ]; then
    echo "We placed an order and replaced the Pod, and the order is gone: there is a claim, but the Pod doesn't use it."
  else
    echo "We placed an order and replaced the Pod, and the order is gone."
  fi
  exit 1
fi
echo "We placed an order and replaced the Pod. The order is still there."
