#!/bin/bash
for machine in controlplane node01; do
  curl -s -m 2 "http://$machine:30080" | grep -q nginx && continue
  waiting=$(kubectl -n shop get services --no-headers | awk '$4 == "<pending>" { print $1; exit }')
  opened=$(kubectl -n shop get services -o jsonpath='{.items[*].spec.ports[*].nodePort}')
  target=$(kubectl -n shop get services -o jsonpath='{.items[*].spec.ports[?(@.nodePort==30080)].targetPort}')
  if [ -n "$waiting" ]; then
    echo "EXTERNAL-IP of $waiting stays <pending>: somebody outside the cluster has to give it, and here nobody does."
  elif [ -z "$opened" ]; then
    echo "Nothing answers on port 30080 of $machine: no Service opens a port on the machines."
  elif [[ " $opened " != *" 30080 "* ]]; then
    echo "The machines open port $opened. The router knows only 30080."
  elif [[ $target =~ ^[0-9]+$ && $target != 80 ]]; then
    echo "Port 30080 leads to port $target of the Pods, and they listen on 80. In the Service, that is targetPort."
  else
    echo "$machine opens port 30080, but no Pod answers there."
  fi
  exit 1
done
echo "Both machines show the shop on port 30080."
