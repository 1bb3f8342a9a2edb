// Limits the size and cost of a command's output. A short command can request more text than a string can
// hold, or take unreasonably long. Code that generates text must charge it to the budget first.
import type { Json } from '../../../simulator/json.ts'
import { isJsonArray } from '../../../simulator/json.ts'
import { countSteps } from '../../../simulator/work-meter.ts'
import { failure } from '../failure.ts'

/** The maximum output length, which is about twice the size of a table of 150,000 Pods. */
const MAX_CHARACTERS = 64 * 1024 * 1024

/** The cost of one traversed value, in characters. */
export const STEP_COST = 16

export interface OutputBudget {
  remaining: number
}

export const createOutputBudget = (): OutputBudget => ({ remaining: MAX_CHARACTERS })

export function consumeBudget(budget: OutputBudget, characters: number): void {
  countSteps()
  // Ignore negative counts and NaN, which a template could use to bypass the limit.
  if (characters > 0) budget.remaining -= characters
  if (budget.remaining < 0)
    throw failure(
      `the output would be longer than ${MAX_CHARACTERS} characters, or take too long: ask for less`,
    )
}

/** Charges the approximate size of a value when it is printed with one member per line. */
export function consumeBudgetForValue(budget: OutputBudget, value: Json, indent = 0): void {
  if (typeof value !== 'object' || value === null) {
    consumeBudget(budget, typeof value === 'string' ? value.length : 1)
    return
  }
  const isList = isJsonArray(value)
  for (const [key, member] of Object.entries<Json>(value)) {
    consumeBudget(budget, indent + (isList ? 1 : key.length))
    consumeBudgetForValue(budget, member, indent + 4)
  }
}
