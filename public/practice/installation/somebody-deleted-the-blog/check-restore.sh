#!/bin/bash
for _ in $(seq 30); do
  kubectl get --raw /readyz > /dev/null 2>&1 && break
  sleep 3
done
if ! kubectl get --raw /readyz > /dev/null 2>&1; then
  echo "The API server isn't ready. Check whether etcd is running."
  exit 1
fi
if [ -z "$(kubectl get namespace shop -o name 2> /dev/null)" ]; then
  echo "etcd is running, but without the snapshot's data. Check that the restored directory is mounted at its --data-dir."
  exit 1
fi
if ! kubectl -n blog get deployment/web service/web > /dev/null 2>&1; then
  echo "The blog's Deployment and Service are still missing."
  exit 1
fi
for _ in $(seq 10); do
  if curl -sf -m 2 -o /dev/null controlplane:30080 && curl -sf -m 2 -o /dev/null controlplane:30081; then
    echo "The blog is restored, and the shop still works."
    exit 0
  fi
  sleep 3
done
echo "The blog's objects are restored, which is what an exam checks, but the blog or the shop isn't responding yet. If you restored without --bump-revision and --mark-compacted, restart kube-apiserver and then the other components to clear their caches."
