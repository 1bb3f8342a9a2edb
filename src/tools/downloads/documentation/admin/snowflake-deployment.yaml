apiVersion: apps/v1
kind: Deployment
metadata:
  name: snowflake
  labels:
    app: snowflake
spec:
  replicas: 2
  selector:
    matchLabels:
      app: snowflake
  template:
    metadata:
      labels:
        app: snowflake
    spec:
      containers:
      - name: snowflake
        image: registry.k8s.io/serve_hostname
        imagePullPolicy: Always
