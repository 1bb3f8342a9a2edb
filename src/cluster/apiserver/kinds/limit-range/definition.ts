// LimitRange sets bounds and defaults for the resources of each container, Pod or claim in a namespace.
// Models kubernetes/pkg/registry/core/limitrange and its defaults.

import type * as coreV1 from 'kubernetes-types/core/v1'
import { shallowMerge } from '../../../../simulator/json.ts'
import type { Immutable, StoredObject } from '../../../api/objects.ts'
import type { ResourceList } from '../../../api/quota/amounts.ts'
import { resourceRef } from '../../../api/resources.ts'
import { mapCopyOnWrite } from '../../strategy/defaulting.ts'
import { defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'

export const LIMIT_RANGE_FIELDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const
export type LimitRangeField = (typeof LIMIT_RANGE_FIELDS)[number]

export interface LimitRangeItem
  extends Omit<Immutable<coreV1.LimitRangeItem>, LimitRangeField>,
    Readonly<Partial<Record<LimitRangeField, ResourceList>>> {}
export interface LimitRange extends StoredObject<'v1', 'LimitRange'> {
  readonly spec: { readonly limits: readonly LimitRangeItem[] }
}

export const LIMIT_RANGES = resourceRef<LimitRange>('', 'limitranges', 'LimitRange')

export const limitRangeKind = defineKind(LIMIT_RANGES, {
  shortNames: ['limits'],
  columns: [NAME_COLUMN, CREATED_COLUMN],
  applyDefaults: (range) => {
    const limits = range.spec?.limits ?? []
    const defaultedLimits = mapCopyOnWrite(limits, withDefaults)
    return defaultedLimits === range.spec?.limits
      ? range
      : shallowMerge(range, { spec: { limits: defaultedLimits } })
  },
  prepareForCreate: (range) =>
    range.metadata.name === '' ? withMeta(range, { name: range.metadata.uid }) : range,
  hasLazyValidation: true,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

/**
 * Applies defaults to a Container item: `default` falls back to `max`, and `defaultRequest` falls back to
 * `default`, then to `min`.
 */
function withDefaults(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item
  const limits = { ...item.max, ...item.default }
  const requests = { ...item.min, ...limits, ...item.defaultRequest }
  const countResources = (list: ResourceList | undefined): number => Object.keys(list ?? {}).length
  const isAlreadyDefaulted =
    countResources(limits) === countResources(item.default) &&
    countResources(requests) === countResources(item.defaultRequest)
  if (isAlreadyDefaulted) return item
  return shallowMerge(item, { default: limits, defaultRequest: requests })
}
