#!/bin/bash
kubectl -n shop wait --for=condition=Ready pod --all --timeout=20s > /dev/null 2>&1
pods=$(kubectl -n shop get pods -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.status.podIP}{"\n"}{end}')
if [ -z "$pods" ]; then
  if [ -n "$(kubectl -n default get pods -o name)" ]; then
    echo "Your Pod is in the namespace default. The shop is in shop, and a Pod can't move."
  else
    echo "There's no Pod in the namespace shop yet."
  fi
  exit 1
fi

while read -r name address; do
  if [ -n "$address" ] && [ "$(curl -s -m 2 -o /dev/null -w '%{http_code}' "http://$address")" = 200 ]; then
    echo "$name shows its page. You can go into the meeting."
    exit 0
  fi
done <<< "$pods"

read -r name _ <<< "$pods"
waiting=$(kubectl -n shop get pod "$name" -o jsonpath='{.status.containerStatuses[*].state.waiting.reason}')
if [ -n "$waiting" ]; then
  echo "$name doesn't run yet: $waiting."
else
  echo "$name is there, but nothing answers on its port 80."
fi
exit 1
