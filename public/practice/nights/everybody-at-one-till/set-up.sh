#!/bin/bash
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl -n kube-system patch deployment metrics-server --type=json \
  -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl create namespace shop
cat > /root/shop.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: till
  namespace: shop
spec:
  replicas: 4
  selector:
    matchLabels: { app: till }
  template:
    metadata:
      labels: { app: till }
    spec:
      containers:
        - name: till
          image: registry.k8s.io/hpa-example
          ports:
            - { name: http, containerPort: 80 }
          resources:
            requests: { cpu: 100m }
            limits: { cpu: 500m }
---
apiVersion: v1
kind: Service
metadata:
  name: till
  namespace: shop
spec:
  selector: { app: till }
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
        set $till till.shop.svc.cluster.local;
        proxy_pass http://$till;
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
spec:
  replicas: 1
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
kubectl -n shop rollout status deployment till
