#!/bin/bash
sed -i '/--leader-elect=true/a\    - --node-monitor-grace-perod=30s' /etc/kubernetes/manifests/kube-controller-manager.yaml
sleep 40
ssh node02 poweroff
sleep 10
