#!/bin/bash
cat > ~/claim.yaml <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
EOF
kubectl create namespace shop
kubectl -n shop create deployment orders --image=redis:8
kubectl -n shop rollout status deployment orders
kubectl -n shop exec deploy/orders -- redis-cli set order-1 "2 cups"
kubectl -n shop delete pod -l app=orders
kubectl -n shop rollout status deployment orders
