// Parses semantic versions such as 1.2.3-rc.1+build, and constraints such as `>=1.2 <2 || ~3.1`. Models
// Masterminds/semver.

export interface Version {
  readonly numbers: readonly [major: number, minor: number, patch: number]
  readonly prerelease: string
  readonly build: string
  /** The string that was parsed. */
  readonly original: string
}

const VERSION = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:-([\w.-]+))?(?:\+([\w.-]+))?$/

/** Returns undefined if the string is not a valid version. */
export function parseVersion(original: string): Version | undefined {
  const match = VERSION.exec(original)
  if (match === null) return undefined
  const [, major, minor = 0, patch = 0, prerelease = '', build = ''] = match
  return { numbers: [Number(major), Number(minor), Number(patch)], prerelease, build, original }
}

/** Returns a negative number if `a` is older than `b`. */
function compareVersions(a: Version, b: Version): number {
  for (const index of [0, 1, 2] as const) {
    const difference = a.numbers[index] - b.numbers[index]
    if (difference !== 0) return difference
  }
  if (a.prerelease === b.prerelease) return 0
  if (a.prerelease === '' || b.prerelease === '') return a.prerelease === '' ? 1 : -1
  return comparePrereleases(a.prerelease.split('.'), b.prerelease.split('.'))
}

function comparePrereleases(a: readonly string[], b: readonly string[]): number {
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const [x, y] = [a[i], b[i]]
    if (x === y) continue
    if (x === undefined || y === undefined) return x === undefined ? -1 : 1
    const [isXNumber, isYNumber] = [/^\d+$/.test(x), /^\d+$/.test(y)]
    if (isXNumber && isYNumber) return Number(x) - Number(y)
    if (isXNumber !== isYNumber) return isXNumber ? -1 : 1
    return x < y ? -1 : 1
  }
  return 0
}

const MAX_CONSTRAINT_LENGTH = 200
const CONSTRAINT =
  /\s*(=|==|!=|>=|=>|<=|=<|>|<|~>|~|\^|)\s*(v?(?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2}(?:-[\w.-]+)?(?:\+[\w.-]+)?)\s*(?:,|$|(?=[\s=!<>~^\d]))/y

/**
 * Compiles a constraint expression into a predicate. Returns undefined if the expression is invalid or too
 * long.
 */
export function parseConstraints(text: string): ((version: Version) => boolean) | undefined {
  if (text.length > MAX_CONSTRAINT_LENGTH) return undefined
  const alternatives = text
    .replace(/(\S+)\s+-\s+(\S+)/g, '>=$1 <=$2')
    .split('||')
    .map((alternative) => parseAndGroup(alternative))
  if (alternatives.includes(undefined)) return undefined
  return (version) =>
    alternatives.some((alternative) => alternative?.every((constraint) => constraint(version)) === true)
}

type Constraint = (version: Version) => boolean

function parseAndGroup(text: string): readonly Constraint[] | undefined {
  const constraints: Constraint[] = []
  for (let offset = 0; offset < text.trimEnd().length; offset = CONSTRAINT.lastIndex) {
    CONSTRAINT.lastIndex = offset
    const match = CONSTRAINT.exec(text)
    if (match === null) return undefined
    const [, operator = '', rawVersion = ''] = match
    constraints.push(createConstraint(operator, rawVersion))
  }
  return constraints.length === 0 ? undefined : constraints
}

/** Increments the component at `index` (0 is the major version) and resets the components after it. */
const incrementVersion = ({ numbers }: Version, index: number): Version => {
  const next = numbers.map((number, i) => {
    if (i < index) return number
    return i === index ? number + 1 : 0
  })
  return { numbers: [next[0] ?? 0, next[1] ?? 0, next[2] ?? 0], prerelease: '', build: '', original: '' }
}

const ZERO_VERSION: Version = { numbers: [0, 0, 0], prerelease: '', build: '', original: '' }

function createConstraint(operator: string, rawVersion: string): Constraint {
  const [core = '', ...rest] = rawVersion.replace(/^v/, '').split(/(?=[-+])/)
  const parts = core.split('.')
  const wildcardIndex = parts.findIndex((part) => /[xX*]/.test(part))
  /** The number of version components that the constraint specifies. */
  const precision = wildcardIndex < 0 ? parts.length : wildcardIndex
  // A partial version such as `1.2` stands for the range from 1.2.0 up to, but excluding, 1.3.0.
  const isPartial = precision < 3
  const lastIndex = precision - 1
  const paddedCore = [...parts.slice(0, precision), '0', '0', '0'].slice(0, 3).join('.')
  const bound = parseVersion(paddedCore + rest.join('')) ?? ZERO_VERSION
  const compareToBound = (version: Version): number => compareVersions(version, bound)
  const isBelowNext = (version: Version, index: number): boolean =>
    index < 0 || compareVersions(version, incrementVersion(bound, index)) < 0
  const matches = (version: Version): boolean => {
    switch (operator) {
      case '!=':
        return isPartial
          ? compareToBound(version) < 0 || !isBelowNext(version, lastIndex)
          : compareToBound(version) !== 0
      case '>':
        return isPartial ? !isBelowNext(version, lastIndex) : compareToBound(version) > 0
      case '<':
        return compareToBound(version) < 0
      case '>=':
      case '=>':
        return compareToBound(version) >= 0
      case '<=':
      case '=<':
        return isPartial ? isBelowNext(version, lastIndex) : compareToBound(version) <= 0
      case '^': {
        const firstNonZero = bound.numbers.findIndex((number) => number > 0)
        return (
          compareToBound(version) >= 0 &&
          isBelowNext(version, Math.min(firstNonZero < 0 ? 2 : firstNonZero, lastIndex))
        )
      }
      case '~':
      case '~>':
        return compareToBound(version) >= 0 && isBelowNext(version, Math.min(1, lastIndex))
      default:
        return isPartial
          ? compareToBound(version) >= 0 && isBelowNext(version, lastIndex)
          : compareToBound(version) === 0
    }
  }
  // A pre-release version only matches a constraint that also has a pre-release.
  return (version) => (version.prerelease === '' || bound.prerelease !== '') && matches(version)
}
