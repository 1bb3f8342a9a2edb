// The downward API, which exposes Pod fields to a container through environment variables or a volume. Models
// podFieldSelectorRuntimeValue of pkg/kubelet/kubelet_pods.go and ExtractContainerResourceValue of
// pkg/api/v1/resource.

import { milliValue, unitValue } from '../../../api/formats/quantity.ts'
import type { Container, Immutable, Pod } from '../../../api/objects.ts'

/** The values that don't come from the Pod object. */
export interface DownwardApiInputs {
  readonly podIP: string
  readonly hostIP: string
  readonly allocatable: Readonly<Record<string, string>>
}

interface ResourceFieldSelector {
  readonly resource: string
  readonly containerName?: string
  readonly divisor?: string
}

export function resolvePodField(
  { metadata, spec }: Pod,
  path: string,
  { podIP, hostIP }: DownwardApiInputs,
): string {
  const [, mapName, key = ''] = /^metadata\.(labels|annotations)\['([^']*)'\]$/.exec(path) ?? []
  if (mapName !== undefined)
    return new Map(Object.entries(metadata[mapName as 'labels'] ?? {})).get(key) ?? ''
  switch (path) {
    case 'metadata.name':
      return metadata.name
    case 'metadata.namespace':
      return metadata.namespace
    case 'metadata.uid':
      return metadata.uid
    case 'metadata.labels':
    case 'metadata.annotations':
      return Object.entries(metadata[path === 'metadata.labels' ? 'labels' : 'annotations'] ?? {})
        .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
        .sort()
        .join('\n')
    case 'spec.nodeName':
      return spec.nodeName ?? ''
    case 'spec.serviceAccountName':
      return spec.serviceAccountName ?? 'default'
    case 'status.podIP':
    case 'status.podIPs':
      return podIP
    case 'status.hostIP':
    case 'status.hostIPs':
      return hostIP
    default:
      return ''
  }
}

/**
 * Returns a request or limit in units of the divisor, rounded up. A missing limit defaults to the node's
 * allocatable amount, which is the most that the container could use (defaultPodLimitsForDownwardAPI).
 */
export function resolveResourceField(
  pod: Pod,
  container: Container,
  { resource, containerName, divisor = '1' }: Immutable<ResourceFieldSelector>,
  allocatable: Readonly<Record<string, string>>,
): string {
  const [listName = '', name = ''] = resource.split('.')
  const targetContainer =
    containerName === undefined
      ? container
      : (pod.spec.containers.find((candidate) => candidate.name === containerName) ?? container)
  const { requests = {}, limits = {} } = targetContainer.resources ?? {}
  const amount = (listName === 'limits' ? (limits[name] ?? allocatable[name]) : requests[name]) ?? '0'
  // The apiserver stores an omitted divisor as 0.
  const effectiveDivisor = divisor === '0' ? '1' : divisor
  const value =
    name === 'cpu'
      ? milliValue(amount) / milliValue(effectiveDivisor)
      : unitValue(amount) / unitValue(effectiveDivisor)
  return String(Math.ceil(value))
}
