#!/bin/bash
manifests=/etc/kubernetes/manifests
answers() { kubectl get --raw /readyz > /dev/null 2>&1; }

copies=$(grep -l 'name: kube-apiserver' $manifests/* | wc -l)
if [ "$copies" -gt 1 ]; then
  echo "The kubelet reads all files in $manifests, whatever their endings, and $copies of them describe an API server."
  exit 1
fi
for _ in $(seq 20); do
  answers && break
  sleep 3
done
for _ in $(seq 12); do
  if ! answers; then
    echo "The API server doesn't answer. Its newest log ends with: $(tail -qn 1 "$(ls -t /var/log/pods/kube-system_kube-apiserver*/*/*.log | head -n 1)" | cut -d ' ' -f 4-)"
    exit 1
  fi
  sleep 10
done
if ! grep -qE 'authorization-mode=(Node,RBAC|RBAC,Node)' $manifests/kube-apiserver.yaml; then
  echo "The API server answers, but not as yesterday: it has another authorization mode."
  exit 1
fi
echo "The API server has answered for two minutes, with its settings of yesterday."
