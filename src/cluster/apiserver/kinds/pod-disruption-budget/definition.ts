// PodDisruptionBudget limits how many Pods can be evicted at the same time. Models
// kubernetes/pkg/registry/policy/poddisruptionbudget and its printer.

import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import { isConditionTrue } from '../../../api/conditions.ts'
import { isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { BudgetStatus, PodDisruptionBudget } from '../../../api/groups/policy.ts'
import { DISRUPTION_BUDGETS } from '../../../api/groups/policy.ts'
import type { Pod } from '../../../api/objects.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'

const EMPTY_STATUS: BudgetStatus = Object.freeze({
  disruptionsAllowed: 0,
  currentHealthy: 0,
  desiredHealthy: 0,
  expectedPods: 0,
})

export const podDisruptionBudgetKind = defineKind(DISRUPTION_BUDGETS, {
  shortNames: ['pdb'],
  subresources: ['status'],
  allowUnconditionalUpdate: false,
  nameRule: isValidPathSegment,
  columns: [
    NAME_COLUMN,
    textColumn('Min Available'),
    textColumn('Max Unavailable'),
    integerColumn('Allowed Disruptions'),
    AGE_COLUMN,
  ],
  applyDefaults: (budget) => (budget.spec === undefined ? shallowMerge(budget, { spec: {} }) : budget),
  prepareForCreate: (budget) => shallowMerge(withMeta(budget, { generation: 1 }), { status: EMPTY_STATUS }),
  prepareForUpdate: (budget, old) =>
    shallowMerge(bumpGeneration(budget, old, !semanticEqual(budget.spec, old.spec)), { status: old.status }),
  prepareForStatusUpdate: (budget, old) => shallowMerge(budget, { spec: old.spec }),
  hasLazyValidation: true,
  row: (budget, now) => [
    budget.metadata.name,
    String(budget.spec.minAvailable ?? 'N/A'),
    String(budget.spec.maxUnavailable ?? 'N/A'),
    budget.status.disruptionsAllowed,
    ageOf(budget, now),
  ],
})

/** Reports whether the Pod is not ready and can be evicted without counting against the budget. */
export function canEvictUnhealthyPod({ spec, status }: PodDisruptionBudget, pod: Pod): boolean {
  if (isConditionTrue(pod.status.conditions, 'Ready')) return false
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true
  return status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0
}
