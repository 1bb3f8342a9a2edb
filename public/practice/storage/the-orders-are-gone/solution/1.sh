kubectl -n shop apply -f claim.yaml
kubectl -n shop patch deployment orders -p '
spec:
  template:
    spec:
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: orders }
      containers:
        - name: redis
          volumeMounts:
            - name: data
              mountPath: /data
'
