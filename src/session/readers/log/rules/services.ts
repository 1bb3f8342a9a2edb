// Log rules for the request path: Service endpoints, each machine's forwarding rules, the load balancer and
// failed requests.
import { SERVICE_NAME_LABEL } from '../../../../cluster/api/labels.ts'
import type { EndpointSlice } from '../../../../cluster/api/objects.ts'
import type { LogRule } from '../entry.ts'
import { fact } from '../entry.ts'
import type { Change, Recorded } from './change.ts'

const readyAddresses = (slice: EndpointSlice | null): readonly string[] =>
  (slice?.endpoints ?? []).flatMap(({ addresses, conditions }) =>
    conditions?.ready === false ? [] : addresses,
  )

export const endpointsRule: LogRule<Change<EndpointSlice>> = ({ object, previous }) => {
  const metadata = (object ?? previous)?.metadata
  const name = metadata?.labels?.[SERVICE_NAME_LABEL]
  if (name === undefined) return []
  const subject = `Service/${metadata?.namespace}/${name}`
  // kube-apiserver maintains these endpoints itself, and the entries below name the controller.
  if (subject === 'Service/default/kubernetes') return []
  const [currentAddresses, previousAddresses] = [readyAddresses(object), readyAddresses(previous)]
  const added = currentAddresses.filter((address) => !previousAddresses.includes(address)).length
  const removed = previousAddresses.filter((address) => !currentAddresses.includes(address)).length
  return [
    ...(added > 0 ? [fact('endpoints-added', subject, { name, number: added })] : []),
    ...(removed > 0 ? [fact('endpoints-removed', subject, { name, number: removed })] : []),
  ]
}

export const forwardingRule: LogRule<Recorded<'network'>> = ({ step, machine, process }, before, after) => {
  if (machine !== undefined && (step === 'target-removed' || step === 'target-added'))
    return [fact(step, machine)]
  const [node = ''] = process.split('/')
  const previousRules = before.services.rules[node] ?? {}
  return Object.entries(after.services.rules[node] ?? {}).flatMap(([service, pods]) =>
    // The `kubernetes` Service routes to kube-apiserver rather than to Pods.
    pods.join() === (previousRules[service] ?? []).join() || service === 'default/kubernetes'
      ? []
      : [fact('rules-written', `Service/${service}`, { node })],
  )
}

/**
 * Logs when a Service starts (`losing`) and stops (`recovered`) failing requests. The success rate stays
 * below 100% until all requests in its sampling window have succeeded, which keeps the two entries from
 * flapping.
 */
export const requestFailureRule: LogRule = (_event, before, after) => {
  if (after.serviceRequests.services === before.serviceRequests.services) return []
  return Object.entries(after.serviceRequests.services).flatMap(([service, { successRate }]) => {
    const previousStats = before.serviceRequests.services[service]
    const wasFailing = (previousStats?.successRate ?? 100) < 100
    if (successRate === null) return []
    const isFailing = successRate < 100
    if (isFailing === wasFailing) return []
    const subject = `Service/${service}`
    if (wasFailing) return [fact('recovered', subject)]
    return [fact('losing', subject, (previousStats?.lost ?? 0) === 0 ? { reason: 'first' } : {})]
  })
}
