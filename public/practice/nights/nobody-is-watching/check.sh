#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
# A controller-manager that has just started gives each node time to check in.
sleep 90
# Two visitors a second, for a minute.
lost=0
for _ in $(seq 120); do
  curl -sf -m 2 -o /dev/null localhost:30080 || lost=$((lost + 1))
  sleep 0.4
done
if [ "$lost" -gt 0 ]; then
  echo "We watched the door for a minute: of 120 visitors, $lost got no page."
  exit 1
fi
if ! kubectl -n kube-system wait --for=condition=Ready pod kube-controller-manager-controlplane --timeout=5s > /dev/null 2>&1; then
  echo "Everybody got a page, and the controller-manager still doesn't run. The next failure will go unnoticed, too."
  exit 1
fi
echo "We watched the door for a minute: everybody got a page."
