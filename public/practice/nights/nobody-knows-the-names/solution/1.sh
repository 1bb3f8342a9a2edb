kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi
