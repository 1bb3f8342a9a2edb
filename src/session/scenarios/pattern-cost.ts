// Checks whether a regular expression from a scenario file is safe to run. Even a short pattern can cause
// catastrophic backtracking, so this module estimates the number of match paths without running the pattern.
// Top-level alternatives aren't counted: their costs add up rather than multiply, and the length is limited.
import { LIMITS } from '../input/limits.ts'

/** A match path is one combination of choices: `(a|b)c?` has four. */
const MAX_MATCH_PATHS = 64
/** Lower, because with a repetition (`*`, `+` or `{n,m}`) each path can take quadratic time. */
const MAX_MATCH_PATHS_WITH_REPETITION = 4

const ESCAPE = /\\./
const CHARACTER_CLASS = /\[(?:\\.|[^\]\\])*\]/
/** Matches `(`, `(?:`, or the `(?` that starts any other kind of group. */
const GROUP_START = /\((?:\?:?)?/
/** Includes the `?` that makes a quantifier lazy. */
const QUANTIFIER = /(?:[*+?]|\{\d+(?:,\d*)?\})\??/
const TOKEN = new RegExp(
  [ESCAPE, CHARACTER_CLASS, GROUP_START, QUANTIFIER, /./].map(({ source }) => source).join('|'),
  'gs',
)

const isBackreference = (token: string): boolean => /^\\[1-9k]/.test(token)
const isRepetition = (token: string): boolean => /^(?:[*+]|\{\d)/.test(token)

/** Returns the reason why a pattern is rejected, or undefined if it is safe. */
export function validatePattern(source: string): string | undefined {
  if (source.length > LIMITS.pattern) return `is longer than ${LIMITS.pattern} characters`
  try {
    new RegExp(source)
  } catch {
    return 'is not a regular expression'
  }
  const tokens: readonly string[] = source.match(TOKEN) ?? []
  if (tokens.includes('(?')) return 'has a lookaround or a named group, which are not supported here'
  if (tokens.some(isBackreference)) return 'refers back to a group, which is not supported here'
  return validatePatternCost(tokens)
}

interface Group {
  readonly parent: Group | null
  alternatives: number
  /** True if the group contains an alternative or a quantifier, at any depth. */
  hasChoices: boolean
}

function validatePatternCost(tokens: readonly string[]): string | undefined {
  let group: Group = { parent: null, alternatives: 1, hasChoices: false }
  let repetitions = 0
  let matchPaths = 1
  for (const [index, token] of tokens.entries()) {
    if (token.startsWith('(')) {
      group = { parent: group, alternatives: 1, hasChoices: false }
    } else if (token === ')' && group.parent !== null) {
      if (group.hasChoices && isRepetition(tokens[index + 1] ?? ''))
        return 'repeats a group that has a repetition or alternatives in it'
      matchPaths *= group.alternatives
      group.parent.hasChoices ||= group.hasChoices
      group = group.parent
    } else if (token === '|') {
      group.alternatives++
      group.hasChoices = true
    } else if (token.startsWith('?')) {
      matchPaths *= 2
      group.hasChoices = true
    } else if (isRepetition(token)) {
      repetitions++
      group.hasChoices = true
    }
  }
  if (repetitions > 1) return 'has more than one repetition (*, + or {})'
  const limit = repetitions > 0 ? MAX_MATCH_PATHS_WITH_REPETITION : MAX_MATCH_PATHS
  return matchPaths > limit ? 'has too many alternatives' : undefined
}
