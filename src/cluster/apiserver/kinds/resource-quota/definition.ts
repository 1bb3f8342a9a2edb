// ResourceQuota. Models kubernetes/pkg/registry/core/resourcequota and its printer.

import { getOwn, shallowMerge } from '../../../../simulator/json.ts'
import type { ResourceQuota } from '../../../api/quota/resource-quota.ts'
import { RESOURCE_QUOTAS } from '../../../api/quota/resource-quota.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export const resourceQuotaKind = defineKind(RESOURCE_QUOTAS, {
  shortNames: ['quota'],
  subresources: ['status'],
  columns: [NAME_COLUMN, textColumn('Request'), textColumn('Limit'), AGE_COLUMN],
  applyDefaults: (quota) => (quota.spec === undefined ? shallowMerge(quota, { spec: {} }) : quota),
  prepareForCreate: (quota) => shallowMerge(quota, { status: {} }),
  prepareForUpdate: (quota, old) => shallowMerge(quota, { status: old.status }),
  prepareForStatusUpdate: (quota, old) => shallowMerge(quota, { spec: old.spec, status: quota.status ?? {} }),
  hasLazyValidation: true,
  row: (quota, now) => [
    quota.metadata.name,
    formatUsage(quota, (name) => !name.startsWith('limits.')),
    formatUsage(quota, (name) => name.startsWith('limits.')),
    ageOf(quota, now),
  ],
})

/** Formats usage against the hard limits, such as `pods: 1/2, requests.cpu: 400m/1`. */
function formatUsage(
  { status: { hard = {}, used = {} } }: ResourceQuota,
  shouldInclude: (name: string) => boolean,
): string {
  const names = Object.keys(hard).filter(shouldInclude).sort()
  return names.map((name) => `${name}: ${getOwn(used, name) ?? '0'}/${getOwn(hard, name) ?? '0'}`).join(', ')
}
