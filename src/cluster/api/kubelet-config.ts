// The configuration that kubeadm gives all kubelets: a file on each machine, and a ConfigMap for later ones.

/** The address of the Service kube-dns in clusters that kubeadm made. */
export const DNS_ADDRESS = '10.96.0.10'

export const KUBELET_CONFIG_PATH = '/var/lib/kubelet/config.yaml'

export const KUBELET_CONFIG = `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- ${DNS_ADDRESS}
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
kind: KubeletConfiguration
rotateCertificates: true
staticPodPath: /etc/kubernetes/manifests
`
