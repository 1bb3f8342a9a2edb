// Large tables of test cases: `npm test` runs a sample of each, and `npm run test:full` runs all rows.

/** `npm run test:full` sets this variable. Set it yourself to run one file with all rows. */
export const isFullRun = process.env.VITRINE_FULL === 'true'

/** In a full run, all rows. Otherwise the row at index `first`, and each `every`th row after it. */
export function sampled<Row>(rows: readonly Row[], every: number, first = 0): readonly Row[] {
  if (isFullRun) return rows
  const sample = rows.filter((_, index) => index >= first && (index - first) % every === 0)
  if (sample.length === 0 && rows.length > 0) throw new Error(`The table has no row at index ${first}.`)
  return sample
}
