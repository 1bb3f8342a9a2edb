#!/bin/bash
# The prices that the copies of web show, one a line.
prices() {
  for address in $(kubectl -n shop get pods -l app=web -o jsonpath='{.items[*].status.podIP}'); do
    curl -s -m 2 "http://$address" | grep -o '[0-9]*$'
  done
}

shown=$(prices)
old=$(grep -vc '^12$' <<< "$shown")
if [ "$old" -gt 0 ]; then
  written=$(kubectl -n shop get configmap prices -o jsonpath='{.data.cup}')
  if [ "$written" = 12 ]; then
    echo "The ConfigMap says 12, and $old of $(wc -l <<< "$shown") Pods don't: their environment variable was set when they started."
  else
    echo "$old of $(wc -l <<< "$shown") Pods don't say 12 yet."
  fi
  exit 1
fi

kubectl -n shop delete "$(kubectl -n shop get pods -l app=web -o name | head -n 1)" > /dev/null
kubectl -n shop rollout status deployment web --timeout=60s > /dev/null
if [ "$(prices | grep -vc '^12$')" -gt 0 ]; then
  echo "All copies said 12. Then we replaced one, and the new one says 10."
  exit 1
fi
echo "Every copy says 12, and so does one that started just now."
