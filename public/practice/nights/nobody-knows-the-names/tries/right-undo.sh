kubectl -n kube-system rollout undo deployment coredns
