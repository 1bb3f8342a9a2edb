// The Services whose rules are compared. Each has fixed IP addresses, fixed ports and a manually managed
// EndpointSlice, so the recorded rules stay valid when the simulation's random choices change.
import type { JsonObject } from '../../../simulator/json.ts'
import type { ApiClient } from '../api-client.ts'

/** The node whose rules are compared. */
export const NODE = 'node-1'

const LOCAL_ENDPOINT = { addresses: ['10.244.1.200'], nodeName: NODE }
const SECOND_LOCAL_ENDPOINT = { addresses: ['10.244.1.30'], nodeName: NODE }
const REMOTE_ENDPOINT = { addresses: ['10.244.2.200'], nodeName: 'node-2' }
const TERMINATING = { conditions: { ready: false, serving: true, terminating: true } }

const ENDPOINTS = {
  everywhere: [REMOTE_ENDPOINT, LOCAL_ENDPOINT, SECOND_LOCAL_ENDPOINT],
  elsewhere: [REMOTE_ENDPOINT],
  none: [],
  unready: [{ ...LOCAL_ENDPOINT, conditions: { ready: false, serving: false } }],
  'stopping-here': [{ ...LOCAL_ENDPOINT, ...TERMINATING }, REMOTE_ENDPOINT],
}

interface ServiceCase {
  readonly name: string
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer'
  readonly endpoints: keyof typeof ENDPOINTS
  readonly hasExternalIP?: boolean
  readonly ports?: readonly { name?: string; port: number; protocol: string }[]
  readonly ipMode?: 'Proxy'
  readonly spec?: JsonObject
}

const POLICIES = ['Cluster', 'Local']
const VARIANTS = [
  { name: 'inner', type: 'ClusterIP' },
  { name: 'external-ip', type: 'ClusterIP', hasExternalIP: true },
  { name: 'node-port', type: 'NodePort' },
  { name: 'balancer', type: 'LoadBalancer' },
  {
    name: 'ranges',
    type: 'LoadBalancer',
    spec: { loadBalancerSourceRanges: ['192.0.2.0/24', '198.18.0.0/15'] },
  },
] as const

/**
 * Every combination of Service variant, traffic policies and endpoint placement (on both nodes, remote only,
 * or none).
 */
const COMBINATIONS = VARIANTS.flatMap((variant: Omit<ServiceCase, 'endpoints'>) =>
  POLICIES.flatMap((internalTrafficPolicy) =>
    (variant.name === 'inner' ? [null] : POLICIES).flatMap((externalTrafficPolicy) =>
      (['everywhere', 'elsewhere', 'none'] as const).map(
        (endpoints): ServiceCase => ({
          ...variant,
          name: `${variant.name}-in-${internalTrafficPolicy}-ex-${externalTrafficPolicy ?? 'no'}-${endpoints}`.toLowerCase(),
          endpoints,
          spec: { ...variant.spec, internalTrafficPolicy, externalTrafficPolicy },
        }),
      ),
    ),
  ),
)

const LOCAL_POLICIES = { internalTrafficPolicy: 'Local', externalTrafficPolicy: 'Local' }
const STICKY = { sessionAffinity: 'ClientIP' }

const CASES: readonly ServiceCase[] = [
  ...COMBINATIONS,
  { name: 'headless', type: 'ClusterIP', endpoints: 'everywhere', spec: { clusterIP: 'None' } },
  { name: 'unready', type: 'NodePort', endpoints: 'unready' },
  { name: 'stopping', type: 'NodePort', endpoints: 'stopping-here', spec: LOCAL_POLICIES },
  { name: 'sticky', type: 'ClusterIP', endpoints: 'everywhere', spec: STICKY },
  {
    name: 'sticky-local',
    type: 'NodePort',
    endpoints: 'everywhere',
    spec: { ...STICKY, ...LOCAL_POLICIES, sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } },
  },
  { name: 'behind-proxy', type: 'LoadBalancer', endpoints: 'everywhere', ipMode: 'Proxy' },
  {
    name: 'range-with-node',
    type: 'LoadBalancer',
    endpoints: 'everywhere',
    spec: { loadBalancerSourceRanges: ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'] },
  },
  {
    name: 'ports',
    type: 'LoadBalancer',
    endpoints: 'everywhere',
    hasExternalIP: true,
    ports: [
      { name: 'http', port: 80, protocol: 'TCP' },
      { name: 'dns', port: 53, protocol: 'UDP' },
      { name: 'dns-tcp', port: 53, protocol: 'TCP' },
    ],
  },
]

const SERVICES_PATH = '/api/v1/namespaces/default/services'
const SLICES_PATH = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'
const MIN_NODE_PORT = 30_000
/** The last port of each case's range is its health check port. */
const NODE_PORTS_PER_CASE = 10

/** @param caseNumber from 1 to 254, used to derive unique IP addresses and node ports */
async function createService(api: ApiClient, serviceCase: ServiceCase, caseNumber: number): Promise<void> {
  const { name, type, ports = [{ port: 80, protocol: 'TCP' }] } = serviceCase
  const firstNodePort = MIN_NODE_PORT + NODE_PORTS_PER_CASE * caseNumber
  const spec = {
    type,
    clusterIP: `10.96.100.${caseNumber}`,
    ports: ports.map((port, index) =>
      type === 'ClusterIP' ? port : { ...port, nodePort: firstNodePort + index },
    ),
    ...(serviceCase.hasExternalIP === true ? { externalIPs: [`198.51.100.${caseNumber}`] } : {}),
    // Setting a class prevents the cluster's load balancer provider from assigning an IP address.
    ...(type === 'LoadBalancer' ? { loadBalancerClass: 'example.com/by-hand' } : {}),
    ...(type === 'LoadBalancer' && serviceCase.spec?.externalTrafficPolicy === 'Local'
      ? { healthCheckNodePort: firstNodePort + NODE_PORTS_PER_CASE - 1 }
      : {}),
    ...serviceCase.spec,
  }
  await api.requestOrThrow('POST', SERVICES_PATH, {
    body: { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec },
  })
  await api.requestOrThrow('POST', SLICES_PATH, {
    body: {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      ports: ports.map((port) => ({ name: '', ...port, port: 8_000 + port.port })),
      endpoints: ENDPOINTS[serviceCase.endpoints],
    },
  })
  if (type !== 'LoadBalancer') return
  const ingress = [{ ip: `203.0.113.${caseNumber}`, ipMode: serviceCase.ipMode ?? 'VIP' }]
  await api.requestOrThrow('PATCH', `${SERVICES_PATH}/${name}/status`, {
    body: { status: { loadBalancer: { ingress } } },
    contentType: 'application/merge-patch+json',
  })
}

export async function createServices(api: ApiClient): Promise<void> {
  for (const [index, serviceCase] of CASES.entries()) await createService(api, serviceCase, index + 1)
}
