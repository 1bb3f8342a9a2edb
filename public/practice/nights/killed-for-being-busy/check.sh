#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
log=$(mktemp)
# 20 visitors a second, and each waits for 0.9 s. The shop has 30 seconds to adjust, and then a minute counts.
visitor=0
while [ "$visitor" -lt 1800 ]; do
  visitor=$((visitor + 1))
  { curl -sf -m 0.9 -o /dev/null localhost:30080 || echo "$visitor" >> "$log"; } &
  sleep 0.05
done
wait
lost=$(awk '$1 > 600' "$log" | wc -l)
# In a crowd, one visitor in a hundred may be unlucky.
if [ "$lost" -gt 12 ]; then
  echo "We watched the door for a minute: of 1200 visitors, $lost got no page."
  exit 1
fi
echo "We watched the door for a minute: the shop keeps up with the crowd."
