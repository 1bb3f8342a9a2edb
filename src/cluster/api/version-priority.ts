// Orders the versions of an API group. Discovery prefers the first.

/** In ascending order. A stable version has no suffix. */
const MATURITY = ['alpha', 'beta', '']
const NONSTANDARD_MATURITY = -1

function rankVersion(version: string): readonly [maturity: number, major: number, minor: number] {
  const [, major, maturity = '', minor = 0] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? []
  if (major === undefined) return [NONSTANDARD_MATURITY, 0, 0]
  return [MATURITY.indexOf(maturity), Number(major), Number(minor)]
}

/**
 * Stable versions come before betas and alphas, higher numbers first, and other names last. Models
 * CompareKubeAwareVersionStrings.
 */
export function compareVersionPriority(a: string, b: string): number {
  const ranksOfA = rankVersion(a)
  const rankDifferences = rankVersion(b).map((rank, i) => rank - (ranksOfA[i] ?? 0))
  const alphabeticalOrder = a < b ? -1 : Number(a > b)
  return rankDifferences.find((difference) => difference !== 0) ?? alphabeticalOrder
}
