// Computes the resources that a Pod requests from its node: the greater of its containers' sum (including
// sidecars) and its peak during initialization, plus overhead. Models PodRequests of
// component-helpers/resource for CPU, memory and ephemeral storage, as plain numbers. For quotas and output,
// `computePodResources` covers every resource and limits too, and preserves each quantity's format.

import { milliValue, unitValue } from '../formats/quantity.ts'
import { someItem } from '../frozen-lists.ts'
import type { Container, Pod } from '../objects.ts'
import { isRestartableInit } from '../restart-policy.ts'

/** CPU is in millicores. Memory and storage are in bytes. */
export interface ResourceAmounts {
  readonly cpu: number
  readonly memory: number
  readonly 'ephemeral-storage': number
}

export const RESOURCE_NAMES = ['cpu', 'memory', 'ephemeral-storage'] as const
const ZERO: ResourceAmounts = Object.freeze({ cpu: 0, memory: 0, 'ephemeral-storage': 0 })

const hasRequests = ({ resources }: Container): boolean => resources?.requests !== undefined

export function parseResourceAmounts(list: Readonly<Record<string, string>> | undefined): ResourceAmounts {
  if (list === undefined) return ZERO
  return {
    cpu: milliValue(list.cpu ?? '0'),
    memory: unitValue(list.memory ?? '0'),
    'ephemeral-storage': unitValue(list['ephemeral-storage'] ?? '0'),
  }
}

export function podRequests(pod: Pod): ResourceAmounts {
  const { containers, initContainers, overhead } = pod.spec
  if (initContainers === undefined && overhead === undefined && !someItem(containers, hasRequests))
    return ZERO
  let total = sumRequests(pod.spec.containers)
  let sidecars = ZERO
  let initPeak = ZERO
  for (const container of pod.spec.initContainers ?? []) {
    const requests = parseResourceAmounts(container.resources?.requests)
    if (isRestartableInit(container)) sidecars = add(sidecars, requests)
    // An init container runs alongside the sidecars that started before it.
    initPeak = max(initPeak, isRestartableInit(container) ? sidecars : add(sidecars, requests))
  }
  total = max(add(total, sidecars), initPeak)
  return add(total, parseResourceAmounts(pod.spec.overhead))
}

export const sumRequests = (containers: readonly Container[]): ResourceAmounts =>
  containers.reduce((sum, { resources }) => add(sum, parseResourceAmounts(resources?.requests)), ZERO)

const add = (a: ResourceAmounts, b: ResourceAmounts): ResourceAmounts => ({
  cpu: a.cpu + b.cpu,
  memory: a.memory + b.memory,
  'ephemeral-storage': a['ephemeral-storage'] + b['ephemeral-storage'],
})

const max = (a: ResourceAmounts, b: ResourceAmounts): ResourceAmounts => ({
  cpu: Math.max(a.cpu, b.cpu),
  memory: Math.max(a.memory, b.memory),
  'ephemeral-storage': Math.max(a['ephemeral-storage'], b['ephemeral-storage']),
})
