// Limits the cost of an expression while it runs, so that none keeps the API server busy. Models the limits of
// apiserver/pkg/apis/cel; the costs of single steps are cel-go's, roughly.
import { CostError } from './errors.ts'

/** For one expression. */
export const MAX_PER_CALL = 1_000_000
/** The limit for all expressions that validate one object. */
export const MAX_PER_OBJECT = 10_000_000

export class Spending {
  spent = 0
  private readonly most: number

  constructor(most: number) {
    this.most = most
  }

  spend(steps: number): void {
    this.spent += steps
    if (this.spent > this.most) throw new CostError()
  }

  /** For reading or writing a whole text. */
  spendOnText(text: string): void {
    this.spend(Math.ceil(text.length / 10))
  }
}
