controller:
  kind: deployment
  replicaCount: 1
  image:
    repository: nginx/nginx-ingress
    tag: ""
    pullPolicy: IfNotPresent
  ingressClass:
    name: nginx
    create: true
  service:
    type: LoadBalancer
    annotations: {}
    httpPort:
      enable: true
      port: 80
      nodePort: ""
    httpsPort:
      enable: true
      port: 443
      nodePort: ""
  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
