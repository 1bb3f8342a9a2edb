#!/bin/bash
ask() { kubectl -n shop exec client -- wget -qO- -T 2 http://shop 2>&1; }

if ! kubectl -n shop get service shop > /dev/null 2>&1; then
  echo "No Service is called \"shop\" yet. A Service's name is its address, so http://shop needs that name."
  exit 1
fi
wanted=$(kubectl -n shop get service shop -o jsonpath='{.spec.selector}')
if [ -z "$(kubectl -n shop get endpoints shop -o jsonpath='{.subsets[*].addresses[*].ip}' 2> /dev/null)" ]; then
  echo "The Service looks for Pods with $wanted, and finds none. The shop's Pods have {\"tier\":\"front\"}."
  exit 1
fi
if ! ask > /dev/null; then
  echo "http://shop doesn't answer on port 80: $(ask | head -n 1)"
  exit 1
fi
# The nodes hear of the last Pod up to a second later.
sleep 2
served=$(for _ in $(seq 30); do ask; done | sort -u | grep -c '^web-')
if [ "$served" -lt 3 ]; then
  echo "Of 30 requests, all went to $served of the three Pods."
  exit 1
fi

# Their labels may have been put on by hand.
kubectl -n shop delete pods -l tier=front > /dev/null
kubectl -n shop rollout status deployment web --timeout=60s > /dev/null
sleep 3
if ! ask > /dev/null; then
  echo "All three took part. Then we replaced them, and nobody answers: the new ones don't have your labels."
  exit 1
fi
echo "http://shop answers, and all three Pods take part, also after we replaced them."
