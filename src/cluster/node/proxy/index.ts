// kube-proxy and the rules it programs.
export type { KubeProxyState } from './kube-proxy.ts'
export { kubeProxy, takesVisitors } from './kube-proxy.ts'
