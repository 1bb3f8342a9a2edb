deployment:
  replicas: 1
image:
  registry: docker.io
  repository: traefik
  tag: ""
ingressClass:
  enabled: true
  isDefaultClass: true
ports:
  web:
    port: 8000
    exposedPort: 80
    nodePort: ""
  websecure:
    port: 8443
    exposedPort: 443
    nodePort: ""
service:
  type: LoadBalancer
  annotations: {}
resources: {}
