sed -i 's/grace-perod/grace-period/' /etc/kubernetes/manifests/kube-controller-manager.yaml
