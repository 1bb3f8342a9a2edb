// Pairs each check with its violation, if any. Violated checks are sorted first, with the earliest violation
// at the top.
import type { CheckEntry } from '../../../../session/protocol/calls.ts'
import type { ViolatedCheck } from '../../../../session/protocol/frame.ts'

export interface CheckStatus {
  readonly entry: CheckEntry
  readonly violation: ViolatedCheck | null
}

export function buildCheckStatuses(
  entries: readonly CheckEntry[],
  violations: readonly ViolatedCheck[],
): readonly CheckStatus[] {
  const statuses = entries.map((entry) => ({
    entry,
    violation: violations.find(({ name }) => name === entry.name) ?? null,
  }))
  const rank = ({ violation }: CheckStatus): number => violation?.seq ?? Number.MAX_SAFE_INTEGER
  return statuses.sort((a, b) => rank(a) - rank(b))
}
