apiVersion: v1
kind: Pod
metadata:
  name: extended-resource-demo
spec:
  containers:
  - name: extended-resource-demo-ctr
    image: nginx
    resources:
      limits:
        example.com/dongle: "3"
      requests:
        example.com/dongle: "3"
