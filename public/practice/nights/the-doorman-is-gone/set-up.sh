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
          image: nginx:1.28
          ports:
            - { name: http, containerPort: 80 }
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
kubectl create namespace policy
kubectl -n policy create deployment policy --image=registry.example.com/policy:1.4 --port=8443
kubectl -n policy expose deployment policy --port=443 --target-port=8443
kubectl -n policy rollout status deployment policy
kubectl apply -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: policy
webhooks:
  - name: pods.policy.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig:
      service: { namespace: policy, name: policy, path: /validate }
    rules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }
EOF
