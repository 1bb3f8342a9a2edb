apiVersion: v1
kind: Pod
metadata:
  name: extended-resource-demo-2
spec:
  containers:
  - name: extended-resource-demo-2-ctr
    image: nginx
    resources:
      limits:
        example.com/dongle: "2"
      requests:
        example.com/dongle: "2"
