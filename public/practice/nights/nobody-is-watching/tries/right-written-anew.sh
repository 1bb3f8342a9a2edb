kubeadm init phase control-plane controller-manager
