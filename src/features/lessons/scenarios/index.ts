// The scenarios that come with Vitrine: one data file each, and one line here, in the order of the course. All but the flagship
// are loaded lazily, so that the first screen need not wait for them.
import * as podCreation from './pod-creation.yaml'

type Source = () => Promise<{ readonly default: typeof podCreation.default }>

export const scenarioSources: Readonly<Record<string, Source>> = {
  'why-kubernetes': () => import('./why-kubernetes.yaml'),
  'cloud-native': () => import('./cloud-native.yaml'),
  'who-is-who': () => import('./who-is-who.yaml'),
  'pod-creation': async () => podCreation,
  'pod-inside': () => import('./pod-inside.yaml'),
  'who-keeps-it': () => import('./who-keeps-it.yaml'),
  'rolling-update': () => import('./rolling-update.yaml'),
  configuration: () => import('./configuration.yaml'),
  volumes: () => import('./volumes.yaml'),
  probes: () => import('./probes.yaml'),
  limits: () => import('./limits.yaml'),
  autoscaling: () => import('./autoscaling.yaml'),
  'service-requests': () => import('./service-requests.yaml'),
  'pod-to-pod': () => import('./pod-to-pod.yaml'),
  'cluster-ip': () => import('./cluster-ip.yaml'),
  dns: () => import('./dns.yaml'),
  ingress: () => import('./ingress.yaml'),
  'network-policy': () => import('./network-policy.yaml'),
  'everybody-knows': () => import('./everybody-knows.yaml'),
  'why-this-node': () => import('./why-this-node.yaml'),
  'inside-a-node': () => import('./inside-a-node.yaml'),
  'fair-shares': () => import('./fair-shares.yaml'),
  operators: () => import('./operators.yaml'),
  'hundred-nodes': () => import('./hundred-nodes.yaml'),
  broken: () => import('./broken.yaml'),
  'node-down': () => import('./node-down.yaml'),
  'etcd-member-down': () => import('./etcd-member-down.yaml'),
  'etcd-majority-down': () => import('./etcd-majority-down.yaml'),
  'etcd-speed': () => import('./etcd-speed.yaml'),
  'masters-down': () => import('./masters-down.yaml'),
  // The lab has no chapters, so it is no lesson.
  lab: () => import('./lab.yaml'),
}
