kubectl taint node node01 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
