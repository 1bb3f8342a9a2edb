replicas: 1
image:
  repository: registry.k8s.io/metrics-server/metrics-server
  tag: ""
containerPort: 10250
defaultArgs:
  - --cert-dir=/tmp
  - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
  - --kubelet-use-node-status-port
  - --metric-resolution=15s
args: []
service:
  type: ClusterIP
  port: 443
apiService:
  create: true
  insecureSkipTLSVerify: true
resources: {}
