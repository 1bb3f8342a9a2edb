apiVersion: v1
kind: Pod
metadata:
  name: high-priority
spec:
  containers:
  - name: high-priority
    image: ubuntu
    resources:
      limits:
        memory: "10Gi"
        cpu: "500m"
      requests:
        memory: "10Gi"
        cpu: "500m"
    command: ["/bin/sh"]
    args: ["-c", "while true; do echo hello; sleep 10;done"]
  priorityClassName: high
