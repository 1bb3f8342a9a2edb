// Limits the runtime cost of CEL expressions, so that they can't stall the API server. Models the limits of
// apiserver/pkg/apis/cel. The costs of individual operations approximate those of cel-go.

import { countSteps } from '../../../simulator/work-meter.ts'
import { CostError } from './errors.ts'

/** The cost limit for one evaluation of an expression. */
export const PER_CALL_COST_LIMIT = 1_000_000
/** The limit for all expressions that validate one object. */
export const PER_OBJECT_COST_BUDGET = 10_000_000

export class CostBudget {
  spent = 0
  private readonly limit: number

  constructor(limit: number) {
    this.limit = limit
  }

  spend(cost: number): void {
    countSteps(cost)
    this.spent += cost
    if (this.spent > this.limit) throw new CostError()
  }

  /** Charges for traversing a string, at one unit per 10 characters. */
  spendOnString(text: string): void {
    this.spend(Math.ceil(text.length / 10))
  }
}
