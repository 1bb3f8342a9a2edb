#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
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

# The next release replaces all Pods.
kubectl -n shop rollout restart deployment shop > /dev/null
kubectl -n shop rollout status deployment shop --timeout=60s > /dev/null
sleep 3
if ! curl -sf -m 2 -o /dev/null localhost:30080; then
  echo "Everybody got a page, but the next release undoes it. In a trial of a restart nobody got in: the new Pods don't have the label."
  exit 1
fi
echo "We watched the door for a minute: everybody got a page."
