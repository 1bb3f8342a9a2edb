// The Service by which Pods reach the API, default/kubernetes, and the EndpointSlice behind it, which the apiservers
// themselves keep. Models controlplane/controller/kubernetesservice and controlplane/reconcilers.
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { EndpointSlice, Service } from '../../api/objects.ts'
import { asResourceVersion, asUid } from '../../api/objects.ts'
import { KUBERNETES_ADDRESS } from './service-addresses.ts'

export const UNSTORED = {
  uid: asUid(''),
  resourceVersion: asResourceVersion(''),
  creationTimestamp: '',
} as const

const SECURE_PORT = 6443
const NAMESPACE = 'default'
const NAME = 'kubernetes'
export const KUBERNETES_KEY = `${NAMESPACE}/${NAME}`

export function kubernetesService(): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: NAME,
      namespace: NAMESPACE,
      labels: { component: 'apiserver', provider: 'kubernetes' },
      ...UNSTORED,
    },
    spec: {
      type: 'ClusterIP',
      clusterIP: KUBERNETES_ADDRESS,
      clusterIPs: [KUBERNETES_ADDRESS],
      ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: SECURE_PORT }],
    },
    status: {},
  }
}

/** The slice as the first apiserver writes it. */
export function kubernetesSlice(address: string): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: NAME,
      namespace: NAMESPACE,
      labels: { [SERVICE_NAME_LABEL]: NAME },
      ...UNSTORED,
    },
    addressType: 'IPv4',
    ports: [{ name: 'https', port: SECURE_PORT, protocol: 'TCP' }],
    endpoints: [endpointAt(address)],
  }
}

const addressesIn = (slice: EndpointSlice): readonly string[] =>
  slice.endpoints.flatMap(({ addresses }) => addresses)

/** The slice with one more apiserver in it; the same slice where it is in already. */
export function withApiserver(slice: EndpointSlice, address: string): EndpointSlice {
  const present = addressesIn(slice)
  return present.includes(address) ? slice : withApiservers(slice, [...present, address])
}

/** The slice with exactly these apiservers in it, in the order of their addresses; the same slice where it has them. */
export function withApiservers(slice: EndpointSlice, living: readonly string[]): EndpointSlice {
  const addresses = [...living].sort((a, b) => (a < b ? -1 : 1))
  if (addressesIn(slice).join() === addresses.join()) return slice
  return { ...slice, endpoints: addresses.map(endpointAt) }
}

const endpointAt = (address: string): EndpointSlice['endpoints'][number] => ({
  addresses: [address],
  conditions: { ready: true },
})
