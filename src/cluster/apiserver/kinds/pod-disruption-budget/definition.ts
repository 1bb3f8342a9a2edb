// PodDisruptionBudget limits how many Pods can be evicted at the same time. Models
// kubernetes/pkg/registry/policy/poddisruptionbudget and its printer.

import type * as policyV1 from 'kubernetes-types/policy/v1'
import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import { isConditionTrue, setCondition } from '../../../api/conditions.ts'
import { isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { Immutable, Pod, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export type BudgetStatus = Immutable<policyV1.PodDisruptionBudgetStatus>
export interface PodDisruptionBudget extends StoredObject<'policy/v1', 'PodDisruptionBudget'> {
  readonly spec: Immutable<policyV1.PodDisruptionBudgetSpec>
  readonly status: BudgetStatus
}

export const DISRUPTION_BUDGETS = resourceRef<PodDisruptionBudget>(
  'policy',
  'poddisruptionbudgets',
  'PodDisruptionBudget',
)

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

/** Returns the status with `disruptionsAllowed` set and the DisruptionAllowed condition updated to match. */
export function withDisruptionsAllowed(
  status: BudgetStatus,
  disruptionsAllowed: number,
  observedGeneration: number,
  time: string,
): BudgetStatus {
  const isAllowed = disruptionsAllowed > 0
  const condition = {
    type: 'DisruptionAllowed',
    status: isAllowed ? 'True' : 'False',
    reason: isAllowed ? 'SufficientPods' : 'InsufficientPods',
    message: '',
    observedGeneration,
    lastTransitionTime: time,
  }
  return { ...status, disruptionsAllowed, conditions: setCondition(status.conditions, condition) }
}

/** Reports whether the Pod is not ready and can be evicted without counting against the budget. */
export function canEvictUnhealthyPod({ spec, status }: PodDisruptionBudget, pod: Pod): boolean {
  if (isConditionTrue(pod.status.conditions, 'Ready')) return false
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true
  return status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0
}
