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
if [ "$(curl -s -m 2 localhost:30080)" = "An empty shop" ]; then
  echo "Everybody got a page, and the shop has nothing left to sell. Its stock was deleted with the claim."
  exit 1
fi
echo "We watched the door for a minute: everybody got a page."
