service:
  type: LoadBalancer
nginx:
  service:
    type: LoadBalancer
