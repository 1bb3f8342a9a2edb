// Determines whether a Service's failed requests indicate a real problem. Failures before its first Pod is
// ready don't count.

import type { PodView } from '../../projections/diagram-state.ts'
import type { ServiceTraffic } from '../../projections/service-requests.ts'
import { isStarting } from '../../shared/pod-status.ts'

type ListPods = () => readonly Pick<PodView, 'namespace' | 'existsInApi' | 'deleting' | 'node' | 'status'>[]

/** This runs for every frame, so a large cluster must list only the Pods that the page has. */
export function listFailingServices(
  services: Readonly<Record<string, ServiceTraffic>>,
  listPods: ListPods,
): readonly string[] {
  return Object.entries(services)
    .filter(([key, traffic]) => isServiceFailing(traffic, key.slice(0, key.indexOf('/')), listPods))
    .map(([key]) => key)
}

export function isServiceFailing(
  { successRate, seconds }: Pick<ServiceTraffic, 'successRate' | 'seconds'>,
  namespace: string,
  listPods: ListPods,
): boolean {
  if (successRate === null || successRate === 100) return false
  const firstSuccessSecond = seconds.find(({ ok }) => ok > 0)?.second
  if (firstSuccessSecond !== undefined)
    return seconds.some(({ second, lost }) => second > firstSuccessSecond && lost > 0)
  return !listPods().some(
    (pod) =>
      pod.namespace === namespace &&
      pod.existsInApi &&
      !pod.deleting &&
      pod.node !== null &&
      isStarting(pod.status),
  )
}
