// The Kubernetes release that all cluster components run.

export const RELEASE = 'v1.35.0'
export const MINOR_VERSION = Number(RELEASE.split('.')[1])
/** The etcd version that ships with this Kubernetes release. */
export const ETCD_RELEASE = '3.6.6'

/** Returns the image reference for a component such as `kube-proxy`. */
export const componentImage = (name: string): string =>
  `registry.k8s.io/${name}:${name === 'etcd' ? `${ETCD_RELEASE}-0` : RELEASE}`

/** The CoreDNS image that kubeadm 1.35 installs. */
export const DNS_IMAGE = 'registry.k8s.io/coredns/coredns:v1.13.1'
