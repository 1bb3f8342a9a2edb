apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: '{{ include "chart.fullname" . }}'
  namespace: '{{ .Release.Namespace }}'
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: '{{ include "chart.fullname" . }}'
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  - secrets
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - patch
  - update
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - gatewayclasses
  - gateways
  - httproutes
  - referencegrants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - gatewayclasses/status
  - gateways/status
  - httproutes/status
  verbs:
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: '{{ include "chart.fullname" . }}'
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: '{{ include "chart.fullname" . }}'
subjects:
- kind: ServiceAccount
  name: '{{ include "chart.fullname" . }}'
  namespace: '{{ .Release.Namespace }}'
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gateway.nginx.org/service-type: '{{ if semverCompare ">=2.0.0" .Chart.Version
      }}{{ .Values.nginx.service.type }}{{ end }}'
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: '{{ include "chart.fullname" . }}'
  namespace: '{{ .Release.Namespace }}'
spec:
  ports:
  - name: http
    port: 80
    protocol: TCP
    targetPort: 80
  - name: https
    port: 443
    protocol: TCP
    targetPort: 443
  selector:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  type: '{{ if semverCompare "<2.0.0" .Chart.Version }}{{ .Values.service.type }}{{
    else }}ClusterIP{{ end }}'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: '{{ include "chart.fullname" . }}'
  namespace: '{{ .Release.Namespace }}'
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: '{{ .Release.Name }}'
      app.kubernetes.io/name: '{{ include "chart.name" . }}'
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: '{{ .Release.Name }}'
        app.kubernetes.io/name: '{{ include "chart.name" . }}'
    spec:
      containers:
      - image: ghcr.io/nginx/nginx-gateway-fabric:{{ .Chart.AppVersion }}
        name: nginx-gateway
        volumeMounts:
        - mountPath: /etc/nginx/conf.d
          name: nginx-conf
      - image: ghcr.io/nginx/nginx-gateway-fabric/nginx:{{ .Chart.AppVersion }}
        name: nginx
        volumeMounts:
        - mountPath: /etc/nginx/conf.d
          name: nginx-conf
      serviceAccountName: '{{ include "chart.fullname" . }}'
      volumes:
      - emptyDir: {}
        name: nginx-conf
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  labels:
    app.kubernetes.io/instance: '{{ .Release.Name }}'
    app.kubernetes.io/name: '{{ include "chart.name" . }}'
  name: nginx
spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
