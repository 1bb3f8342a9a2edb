#!/bin/bash
kubectl create namespace shop
cat > /root/shop.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
spec:
  replicas: 3
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: registry.k8s.io/hpa-example
          ports:
            - { name: http, containerPort: 80 }
          resources:
            requests: { cpu: 200m }
          livenessProbe:
            exec: { command: [curl, -sf, -m, "0.2", http://localhost/] }
            initialDelaySeconds: 2
            periodSeconds: 2
            failureThreshold: 1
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
