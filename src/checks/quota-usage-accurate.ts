// Checks that `status.used` of each ResourceQuota without scopes matches the objects in its namespace. The
// check runs after the cluster has settled, because the quota controller updates usage asynchronously. It
// covers `pods`, `requests.cpu` and `count/…`.

import { milliValue } from '../cluster/api/formats/quantity.ts'
import type { Pod } from '../cluster/api/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { isPodTerminal, podRequests } from './pod-requests.ts'
import type { RecordedStore } from './recorded-store.ts'

const MILLIS_PER_UNIT = 1000

type ResourceList = Readonly<Record<string, string>>

function checkQuotaUsage(recorded: RecordedStore): ViolationMessages {
  const violations: string[] = []
  for (const { key, object } of recorded.getByResource('resourcequotas').values()) {
    const { spec, status } = object as typeof object & {
      readonly spec: { readonly hard?: ResourceList; readonly scopes?: readonly string[] }
      readonly status?: { readonly used?: ResourceList }
    }
    if (spec.scopes !== undefined) continue
    for (const name of Object.keys(spec.hard ?? {})) {
      const actual = computeUsage(recorded, object.metadata.namespace ?? '', name)
      const reported = milliValue(status?.used?.[name] ?? '0')
      if (actual !== undefined && actual !== reported)
        violations.push(`${key} says that ${reported / 1000} of ${name} is used, where ${actual / 1000} is`)
    }
  }
  return violations
}

/** Returns the usage in milli-units, or undefined for a resource that this check does not cover. */
function computeUsage(recorded: RecordedStore, namespace: string, name: string): number | undefined {
  const [, resource] = /^count\/([a-z]+)/.exec(name) ?? []
  const namespaceObjects = [...recorded.getByResource(resource ?? 'pods').values()].filter(
    ({ object }) => object.metadata.namespace === namespace,
  )
  if (resource !== undefined) return namespaceObjects.length * MILLIS_PER_UNIT
  const pods = namespaceObjects.map(({ object }) => object as Pod).filter((pod) => !isPodTerminal(pod))
  if (name === 'pods') return pods.length * MILLIS_PER_UNIT
  return name === 'requests.cpu' ? pods.reduce((sum, pod) => sum + podRequests(pod).cpu, 0) : undefined
}

export const quotaUsageAccurate: Check = {
  name: 'quotas-counted',
  title: { en: 'Quota usage is accurate', 'zh-CN': '资源配额与实际用量一致' },
  description: {
    en: 'Once the cluster has settled, the usage that a ResourceQuota reports matches the objects in its namespace.',
    'zh-CN': '集群稳定后，ResourceQuota 记录的用量等于其命名空间中对象的实际用量。',
  },
  requiresSettledCluster: true,
  start: (recorded) => ({ onSettled: () => checkQuotaUsage(recorded) }),
}
