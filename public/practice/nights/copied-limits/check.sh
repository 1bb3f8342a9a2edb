#!/bin/bash
kubectl -n shop rollout status deployment shop --timeout=45s > /dev/null 2>&1
# 8 visitors in a Pod ask once a second each. The shop has 10 seconds to adjust, and then a minute counts.
crowd='
visit() {
  local lost=0 next=$1 pause
  for second in $(seq -9 60); do
    pause=$((next - $(date +%s%3N)))
    sleep "$((pause / 1000)).$(printf %03d $((pause % 1000)))"
    next=$((next + 1000))
    curl -sf -m 0.9 -o /dev/null shop.shop.svc.cluster.local || lost=$((lost + (second > 0)))
  done
  return $lost
}
begin=$(($(date +%s%3N) + 2000))
for visitor in $(seq 8); do
  visit $((begin + visitor * 1000 / 8)) &
  visitors="$visitors $!"
done
lost=0
for visitor in $visitors; do
  wait "$visitor"
  lost=$((lost + $?))
done
echo $lost'
lost=$(kubectl run visitors --image=nginx:1.28 --restart=Never --rm -i --quiet --command -- bash -c "$crowd" < /dev/null)
# In a crowd, one visitor in a hundred may be unlucky.
if [ "${lost:=480}" -gt 4 ]; then
  echo "We watched the door for a minute: of 480 visitors, $lost got no page."
  exit 1
fi
echo "We watched the door for a minute: the shop keeps up with the crowd."
