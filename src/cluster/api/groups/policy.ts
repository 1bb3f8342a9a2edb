// The `policy` API group. Both the disruption controller and the eviction API update a budget's status.

import type * as policyV1 from 'kubernetes-types/policy/v1'
import { setCondition } from '../conditions.ts'
import type { Immutable, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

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
