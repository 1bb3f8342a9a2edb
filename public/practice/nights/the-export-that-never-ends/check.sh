#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
log=$(mktemp)
# 11 visitors a second, and each waits for 1 s. The shop has 120 seconds to adjust, and then a minute counts.
visitor=0
while [ "$visitor" -lt 1980 ]; do
  visitor=$((visitor + 1))
  { curl -sf -m 1 -o /dev/null localhost:30080 || echo "$visitor" >> "$log"; } &
  sleep 0.0909
done
wait
lost=$(awk '$1 > 1320' "$log" | wc -l)
# In a crowd, one visitor in a hundred may be unlucky.
if [ "$lost" -gt 6 ]; then
  echo "We watched the door for a minute: of 660 visitors, $lost got no page."
  exit 1
fi
if ! kubectl -n shop get cronjob export > /dev/null 2>&1; then
  echo "The shop keeps up with the crowd, and accounting gets no export any more."
  exit 1
fi
echo "We watched the door for a minute: the shop keeps up with the crowd."
