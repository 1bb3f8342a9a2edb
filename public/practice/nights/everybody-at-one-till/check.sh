#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
log=$(mktemp)
# 6 visitors a second, and each waits for 1 s. The shop has 20 seconds to adjust, and then a minute counts.
visitor=0
while [ "$visitor" -lt 480 ]; do
  visitor=$((visitor + 1))
  { curl -sf -m 1 -o /dev/null localhost:30080 || echo "$visitor" >> "$log"; } &
  sleep 0.1667
done
wait
lost=$(awk '$1 > 120' "$log" | wc -l)
# In a crowd, one visitor in a hundred may be unlucky.
if [ "$lost" -gt 3 ]; then
  echo "We watched the door for a minute: of 360 visitors, $lost got no page."
  exit 1
fi
echo "We watched the door for a minute: the shop keeps up with the crowd."
