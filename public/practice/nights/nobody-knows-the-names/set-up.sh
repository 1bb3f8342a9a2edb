#!/bin/bash
kubectl create namespace shop
cat > /root/shop.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stock
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: stock }
  template:
    metadata:
      labels: { app: stock }
    spec:
      containers:
        - name: stock
          image: nginx:1.28
          ports:
            - { name: http, containerPort: 80 }
---
apiVersion: v1
kind: Service
metadata:
  name: stock
  namespace: shop
spec:
  selector: { app: stock }
  ports:
    - { port: 80, targetPort: http }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
  namespace: shop
data:
  default.conf: |
    server {
      listen 80;
      resolver 10.96.0.10 valid=1s;
      location / {
        set $stock stock.shop.svc.cluster.local;
        proxy_pass http://$stock;
      }
    }
---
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
          image: nginx:1.28
          ports:
            - { name: http, containerPort: 80 }
          volumeMounts:
            - { name: settings, mountPath: /etc/nginx/conf.d }
      volumes:
        - { name: settings, configMap: { name: shop } }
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
kubectl -n shop rollout status deployment stock
