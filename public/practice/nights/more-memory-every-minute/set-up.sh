#!/bin/bash
kubectl create namespace shop
cat > /root/shop.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
spec:
  replicas: 6
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: registry.example.com/shop:2.3
          ports:
            - { name: http, containerPort: 80 }
          resources:
            requests: { memory: 64Mi }
            limits: { memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  namespace: shop
spec:
  type: NodePort
  selector: { app: shop }
  ports:
    - { port: 80, targetPort: http, nodePort: 30080 }
EOF
kubectl apply -f /root/shop.yaml
kubectl -n shop rollout status deployment shop
