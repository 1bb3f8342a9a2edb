// Converts a Pod to an endpoint of a Service. Models podToEndpoint and podEndpointsChanged in
// k8s.io/endpointslice.
import { deepEqual } from '../../../simulator/json.ts'
import type { Endpoint, Pod, Service } from '../../api/objects.ts'
import { isReady, isTerminal } from '../shared/pod-state.ts'

const podAddress = (pod: Pod): string => pod.status.podIP ?? ''

/** A terminating Pod is still included, so that its traffic can drain. */
export const belongsInEndpoints = (pod: Pod): boolean => !isTerminal(pod) && podAddress(pod) !== ''

export function podToEndpoint(pod: Pod, service: Service, zone: string | undefined): Endpoint {
  const serving = isReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating)
  const { namespace, name, uid } = pod.metadata
  const { nodeName, hostname, subdomain } = pod.spec
  // DNS publishes `hostname.subdomain` only under the Service that the subdomain names.
  const hasDnsName = (hostname ?? '') !== '' && subdomain === service.metadata.name
  return {
    addresses: [podAddress(pod)],
    conditions: { ready, serving, terminating },
    ...(hasDnsName ? { hostname } : {}),
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(nodeName === undefined ? {} : { nodeName }),
    ...(zone === undefined ? {} : { zone }),
  } as Endpoint
}

/** True if the Pod's endpoint in any Service may have changed. */
export function podEndpointsChanged(oldPod: Pod, newPod: Pod): boolean {
  return (
    podAddress(oldPod) !== podAddress(newPod) ||
    isReady(oldPod) !== isReady(newPod) ||
    isTerminal(oldPod) !== isTerminal(newPod) ||
    oldPod.metadata.deletionTimestamp !== newPod.metadata.deletionTimestamp ||
    oldPod.spec.nodeName !== newPod.spec.nodeName ||
    oldPod.spec.hostname !== newPod.spec.hostname ||
    !deepEqual(oldPod.metadata.labels, newPod.metadata.labels)
  )
}
