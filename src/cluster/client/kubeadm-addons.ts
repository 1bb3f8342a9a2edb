// The objects that kubeadm creates for kube-proxy, CoreDNS and joining nodes.

import { encodeBase64 } from '../../linux/encodings/base64.ts'
import type { Task } from '../../simulator/task.ts'
import { DEFAULT_SERVER_URL } from '../api/admin-config.ts'
import { CLUSTER_CERTIFICATE } from '../api/cluster-ca.ts'
import { DAEMON_SETS } from '../api/groups/apps.ts'
import { RBAC, ROLE_BINDINGS, ROLES } from '../api/groups/rbac.ts'
import { DNS_ADDRESS, KUBELET_CONFIG } from '../api/kubelet-config.ts'
import { getMachineAddress, machineName } from '../api/machine-names.ts'
import type { Draft, KubeObject } from '../api/objects.ts'
import type { ClusterProfile } from '../api/profile.ts'
import { readClusterProfile } from '../api/profile.ts'
import { componentImage, DNS_IMAGE, RELEASE } from '../api/release.ts'
import type { ResourceRef } from '../api/resources.ts'
import { CONFIG_MAPS, DEPLOYMENTS, SERVICE_ACCOUNTS, SERVICES } from '../api/resources.ts'
import { SERVICE_ACCOUNT_PATH } from '../api/service-account.ts'
import type { ApiResult } from './index.ts'
import { api, failedWith } from './index.ts'

const NAMESPACE = 'kube-system'
const PUBLIC_NAMESPACE = 'kube-public'
/** The ConfigMap in which kubeadm stores its configuration. */
const KUBEADM_CONFIG_MAP = 'kubeadm-config'

export type Addons = (profile: ClusterProfile) => readonly Addon[]

/** Creates the objects that don't exist yet. Returns the first API error's message, or null on success. */
export function* installAddons(addons: Addons): Task<string | null> {
  for (const createAddon of addons(yield* readClusterProfile())) {
    const created = yield* createAddon()
    if (!created.ok && !failedWith(created, 'AlreadyExists')) return created.status.message ?? 'create failed'
  }
  return null
}

const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
`

const CLUSTER_CONFIGURATION = `apiVersion: kubeadm.k8s.io/v1beta4
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
dns: {}
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${RELEASE}
networking:
  dnsDomain: cluster.local
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/12
`

const DNS_LABELS = { 'k8s-app': 'kube-dns' }

const DEFAULT_REQUESTS = { cpu: '100m', memory: '70Mi' }
const SMALL_REQUESTS = { cpu: '50m', memory: '50Mi' }

const buildDnsContainer = (requests: typeof DEFAULT_REQUESTS) => ({
  name: 'coredns',
  image: DNS_IMAGE,
  imagePullPolicy: 'IfNotPresent',
  args: ['-conf', '/etc/coredns/Corefile'],
  resources: { limits: { memory: '170Mi' }, requests },
  volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
  ports: [
    { containerPort: 53, name: 'dns', protocol: 'UDP' },
    { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
    { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
  ],
  livenessProbe: {
    httpGet: { path: '/health', port: 8080, scheme: 'HTTP' },
    initialDelaySeconds: 60,
    timeoutSeconds: 5,
    successThreshold: 1,
    failureThreshold: 5,
  },
  readinessProbe: { httpGet: { path: '/ready', port: 8181, scheme: 'HTTP' } },
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
    readOnlyRootFilesystem: true,
  },
})

/** Prefers to spread the CoreDNS replicas across nodes. */
const DNS_ANTI_AFFINITY_TERM = {
  weight: 100,
  podAffinityTerm: {
    labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] },
    topologyKey: 'kubernetes.io/hostname',
  },
}

const buildDnsPodSpec = (requests: typeof DEFAULT_REQUESTS) => ({
  priorityClassName: 'system-cluster-critical',
  serviceAccountName: 'coredns',
  tolerations: [
    { key: 'CriticalAddonsOnly', operator: 'Exists' },
    { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
  ],
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  affinity: {
    podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [DNS_ANTI_AFFINITY_TERM] },
  },
  containers: [buildDnsContainer(requests)],
  dnsPolicy: 'Default',
  volumes: [
    {
      name: 'config-volume',
      configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] },
    },
  ],
})

const PROXY_LABELS = { 'k8s-app': 'kube-proxy' }
const PROXY_CONFIG_DIR = '/var/lib/kube-proxy'

const PROXY_POD = {
  priorityClassName: 'system-node-critical',
  serviceAccountName: 'kube-proxy',
  hostNetwork: true,
  tolerations: [{ operator: 'Exists' }],
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  containers: [
    {
      name: 'kube-proxy',
      image: componentImage('kube-proxy'),
      imagePullPolicy: 'IfNotPresent',
      command: ['/usr/local/bin/kube-proxy', `--config=${PROXY_CONFIG_DIR}/config.conf`],
      securityContext: { privileged: true },
      volumeMounts: [{ name: 'kube-proxy', mountPath: PROXY_CONFIG_DIR }],
    },
  ],
  volumes: [{ name: 'kube-proxy', configMap: { name: 'kube-proxy' } }],
}

const proxyConfig = (mode: string): string => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
clusterCIDR: 10.244.0.0/16
kind: KubeProxyConfiguration
mode: ${mode}
`

const DNS_PORTS = [
  { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
  { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
  { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
]

const DNS_SERVICE_METADATA = {
  labels: { ...DNS_LABELS, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
  annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
}

const metadata = (name: string, extraFields = {}) => ({ namespace: NAMESPACE, name, ...extraFields })

/** A task that creates one add-on object. */
type Addon = () => Task<ApiResult<KubeObject>>
const addon =
  <T extends KubeObject>(ref: ResourceRef<T>, draft: Draft<T>): Addon =>
  () =>
    api.create(ref, draft)

/** Returns the apiserver URL that the machines' kubeconfigs use. */
function* getServerAddress(): Task<string> {
  const { servesAtMachineAddress, naming } = yield* readClusterProfile()
  const firstControlPlane = machineName({ naming, role: 'control-plane', number: 1 })
  return servesAtMachineAddress ? `https://${getMachineAddress(firstControlPlane)}:6443` : DEFAULT_SERVER_URL
}

/**
 * This kubeconfig is public and contains no credentials, because a joining node reads it before trust is
 * established.
 */
const createClusterInfo: Addon = function* () {
  const kubeconfig = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(CLUSTER_CERTIFICATE)}
    server: ${yield* getServerAddress()}
  name: ""
contexts: null
current-context: ""
kind: Config
users: null
`
  const metadata = { namespace: PUBLIC_NAMESPACE, name: 'cluster-info' }
  return yield* api.create(CONFIG_MAPS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata,
    data: { kubeconfig },
  })
}

const createProxyConfigMap: Addon = function* () {
  const { proxyMode = 'iptables' } = yield* readClusterProfile()
  const kubeconfig = `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: ${SERVICE_ACCOUNT_PATH}/ca.crt
    server: ${yield* getServerAddress()}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: ${SERVICE_ACCOUNT_PATH}/token
`
  return yield* api.create(CONFIG_MAPS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metadata('kube-proxy', { labels: { app: 'kube-proxy' } }),
    data: { 'config.conf': proxyConfig(proxyMode), 'kubeconfig.conf': kubeconfig },
  })
}

const rbacRef = (kind: string, name: string) => ({ apiGroup: RBAC, kind, name })
const BOOTSTRAPPERS_GROUP = rbacRef('Group', 'system:bootstrappers:kubeadm:default-node-token')
const NODES_GROUP = rbacRef('Group', 'system:nodes')

/** A Role and its RoleBinding, which let the subjects read one ConfigMap. */
function grantConfigMapRead(
  namespace: string,
  name: string,
  configMap: string,
  subjects: readonly ReturnType<typeof rbacRef>[],
): readonly Addon[] {
  const common = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { namespace, name } } as const
  const rule = { apiGroups: [''], resources: ['configmaps'], resourceNames: [configMap], verbs: ['get'] }
  return [
    addon(ROLES, { ...common, kind: 'Role', rules: [rule] }),
    addon(ROLE_BINDINGS, { ...common, kind: 'RoleBinding', roleRef: rbacRef('Role', name), subjects }),
  ]
}

export const dnsAddons: Addons = ({ hasSmallSystemRequests }) => [
  addon(SERVICE_ACCOUNTS, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata('coredns') }),
  addon(CONFIG_MAPS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metadata('coredns'),
    data: { Corefile: COREFILE },
  }),
  addon(SERVICES, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata('kube-dns', DNS_SERVICE_METADATA),
    spec: { clusterIP: DNS_ADDRESS, ports: DNS_PORTS, selector: DNS_LABELS },
  }),
  addon(DEPLOYMENTS, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: metadata('coredns', { labels: DNS_LABELS }),
    spec: {
      replicas: 2,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      selector: { matchLabels: DNS_LABELS },
      template: {
        metadata: { labels: DNS_LABELS },
        spec: buildDnsPodSpec(hasSmallSystemRequests ? SMALL_REQUESTS : DEFAULT_REQUESTS),
      },
    },
  }),
]

/** Listed in creation order, because Pods depend on their ServiceAccount and ConfigMap. */
export const proxyAddons: Addons = () => [
  addon(SERVICE_ACCOUNTS, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata('kube-proxy') }),
  createProxyConfigMap,
  addon(DAEMON_SETS, {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: metadata('kube-proxy', { labels: PROXY_LABELS }),
    spec: {
      selector: { matchLabels: PROXY_LABELS },
      template: { metadata: { labels: PROXY_LABELS }, spec: PROXY_POD },
    },
  }),
]

export const allAddons: Addons = (profile) => [
  ...proxyAddons(profile),
  ...(profile.coreDns === false ? [] : dnsAddons(profile)),
  createClusterInfo,
  ...grantConfigMapRead(PUBLIC_NAMESPACE, 'kubeadm:bootstrap-signer-clusterinfo', 'cluster-info', [
    rbacRef('User', 'system:anonymous'),
  ]),
  ...grantConfigMapRead(NAMESPACE, 'kube-proxy', 'kube-proxy', [BOOTSTRAPPERS_GROUP]),
  ...grantConfigMapRead(NAMESPACE, 'kubeadm:kubelet-config', 'kubelet-config', [
    NODES_GROUP,
    BOOTSTRAPPERS_GROUP,
  ]),
  ...grantConfigMapRead(NAMESPACE, 'kubeadm:nodes-kubeadm-config', KUBEADM_CONFIG_MAP, [
    BOOTSTRAPPERS_GROUP,
    NODES_GROUP,
  ]),
  addon(CONFIG_MAPS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metadata('kubelet-config'),
    data: { kubelet: KUBELET_CONFIG },
  }),
  addon(CONFIG_MAPS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metadata(KUBEADM_CONFIG_MAP),
    data: { ClusterConfiguration: CLUSTER_CONFIGURATION },
  }),
]
