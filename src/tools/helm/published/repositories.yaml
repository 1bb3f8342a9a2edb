# The repositories that can be reached here, each with its charts. A chart is a folder in charts/.
repositories:
  argoproj.github.io/argo-helm: [argo-cd]
  bitnami-labs.github.io/sealed-secrets: [sealed-secrets]
  charts.bitnami.com/bitnami: [apache, mysql, nginx, postgresql, redis]
  charts.external-secrets.io: [external-secrets]
  charts.jetstack.io: [cert-manager]
  falcosecurity.github.io/charts: [falco]
  ghcr.io/nginx/charts: [nginx-gateway-fabric, nginx-ingress]
  grafana.github.io/helm-charts: [grafana]
  helm.cilium.io: [cilium]
  helm.nginx.com/stable: [nginx-ingress]
  helm.releases.hashicorp.com: [vault]
  helm.traefik.io/traefik: [traefik]
  kedacore.github.io/charts: [keda]
  kubernetes-sigs.github.io/metrics-server: [metrics-server]
  kubernetes-sigs.github.io/nfs-subdir-external-provisioner: [nfs-subdir-external-provisioner]
  kubernetes.github.io/dashboard: [kubernetes-dashboard]
  kubernetes.github.io/ingress-nginx: [ingress-nginx]
  kyverno.github.io/kyverno: [kyverno]
  metallb.github.io/metallb: [metallb]
  open-policy-agent.github.io/gatekeeper/charts: [gatekeeper]
  openebs.github.io/charts: [openebs]
  prometheus-community.github.io/helm-charts: [kube-prometheus-stack, prometheus, prometheus-node-exporter]
  stefanprodan.github.io/podinfo: [podinfo]
  traefik.github.io/charts: [traefik]

# Chart.yaml has the newest release. These are the older ones as [version, appVersion], from new to old.
olderReleases:
  apache:
    - [11.4.0, 2.4.64]
    - [11.3.2, 2.4.63]
  argo-cd:
    - [9.1.10, v3.2.2]
    - [9.1.4, v3.2.0]
    - [8.5.8, v3.1.7]
    - [8.0.17, v3.0.6]
    - [7.9.1, v2.14.11]
    - [7.8.28, v2.14.11]
    - [7.7.16, v2.13.3]
    - [7.7.3, v2.13.0]
    - [7.6.8, v2.12.4]
    - [7.3.11, v2.11.7]
  cert-manager:
    - [v1.18.2, v1.18.2]
    - [v1.17.1, v1.17.1]
    - [v1.16.2, v1.16.2]
  grafana:
    - [9.4.5, 12.1.1]
    - [8.10.4, 11.5.2]
  ingress-nginx:
    - [4.12.1, 1.12.1]
    - [4.11.3, 1.11.3]
    - [4.10.1, 1.10.1]
  kube-prometheus-stack:
    - [70.4.2, v0.81.0]
    - [61.3.2, v0.75.1]
  metrics-server:
    - [3.12.2, 0.7.2]
  mysql:
    - [13.0.4, 9.3.0]
    - [12.3.5, 8.4.5]
  nginx:
    - [21.1.23, 1.29.1]
    - [21.0.0, 1.29.0]
    - [20.1.7, 1.28.0]
    - [19.0.0, 1.27.4]
    - [18.3.6, 1.27.4]
    - [18.2.6, 1.27.3]
    - [18.2.5, 1.27.2]
    - [15.14.0, 1.25.4]
  nginx-gateway-fabric:
    - [2.2.1, 2.2.1]
    - [1.6.2, 1.6.2]
    - [1.5.1, 1.5.1]
    - [1.4.0, 1.4.0]
  nginx-ingress:
    - [2.2.2, 5.1.1]
    - [2.1.0, 5.0.0]
    - [1.4.2, 3.7.2]
  podinfo:
    - [6.8.0, 6.8.0]
    - [6.7.1, 6.7.1]
  postgresql:
    - [15.5.38, 16.4.0]
    - [12.12.10, 15.4.0]
  prometheus:
    - [27.5.1, v3.2.1]
    - [25.27.0, v2.54.1]
  prometheus-node-exporter:
    - [4.45.2, 1.9.1]
  redis:
    - [21.2.14, 8.0.3]
    - [20.13.4, 7.4.3]
  traefik:
    - [34.4.1, v3.3.4]
    - [28.3.0, v3.0.4]
