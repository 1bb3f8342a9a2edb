// A backtracking pattern matcher. Unlike the built-in RegExp, it counts its steps, so no pattern can stall
// the simulation and the result is the same in every JavaScript engine. For patterns with alternation it can
// search for the longest match, as POSIX requires.

import { countSteps } from '../../../simulator/work-meter.ts'
import type { Alternatives, PatternNode } from './node.ts'
import { isWordCharacter, PatternError } from './node.ts'

export interface Match {
  readonly start: number
  readonly end: number
  /**
   * The captured text of each group, starting at `\1`. An entry is undefined if its group didn't participate.
   */
  readonly groups: readonly (string | undefined)[]
}

/**
 * The total step limit for all searches with one pattern. It allows several passes over a text of the maximum
 * length.
 */
const MAX_STEPS = 10_000_000
const MAX_DEPTH = 1_000
/**
 * The step limit for finding a longer match at the same position. If it is exceeded, the best match so far is
 * used.
 */
const MAX_STEPS_FOR_LONGEST = 20_000

class StepBudget {
  steps = 0
  private readonly maxSteps: number

  constructor(maxSteps: number) {
    this.maxSteps = maxSteps
  }

  spend(steps: number): void {
    countSteps(steps)
    this.steps += steps
    if (this.steps > this.maxSteps) throw new PatternError('Regular expression too big')
  }
}

type Continuation = (position: number) => number | null
type Span = readonly [start: number, end: number]

class Matcher {
  private depth = 0
  groups: (Span | undefined)[] = []
  /** The match start set by `\K`. */
  startOverride: number | undefined
  private readonly text: string
  private readonly budget: StepBudget

  constructor(text: string, budget: StepBudget) {
    this.text = text
    this.budget = budget
  }

  /**
   * Matches `nodes` from `index` on, followed by `next`. Returns the end position, or null if there is no
   * match.
   */
  matchSequence(
    nodes: readonly PatternNode[],
    index: number,
    position: number,
    next: Continuation,
  ): number | null {
    let [node, cursor, nextIndex] = [nodes[index], position, index + 1]
    // Single characters need no backtracking, so they are matched in a loop to save recursion depth.
    for (; node?.kind === 'character'; node = nodes[nextIndex++]) {
      this.budget.spend(1)
      if (cursor === this.text.length || !node.matches(this.text.charAt(cursor++))) return null
    }
    if (node === undefined) return next(cursor)
    return this.matchNode(node, cursor, (end) => this.matchSequence(nodes, nextIndex, end, next))
  }

  private matchNode(node: PatternNode, position: number, next: Continuation): number | null {
    this.budget.spend(1)
    if (this.depth > MAX_DEPTH) throw new PatternError('Regular expression too big')
    this.depth++
    const end = this.matchByKind(node, position, next)
    this.depth--
    return end
  }

  /** `keep` is Perl's `\K`, and `other` is the extglob `!(a|b)`. */
  private matchByKind(node: PatternNode, position: number, next: Continuation): number | null {
    const { text } = this
    switch (node.kind) {
      case 'character':
        return this.matchSequence([node], 0, position, next)
      case 'keep': {
        const previousStart = this.startOverride
        this.startOverride = position
        const end = next(position)
        if (end === null) this.startOverride = previousStart
        return end
      }
      case 'backreference': {
        const span = this.groups[node.number]
        if (span === undefined) return null
        const [start, end] = span
        const [expected, actual] = [text.slice(start, end), text.slice(position, position + end - start)]
        const isSame = node.ignoresCase
          ? expected.toLowerCase() === actual.toLowerCase()
          : expected === actual
        return isSame ? next(position + expected.length) : null
      }
      case 'group':
        return this.matchGroup(node.number, node.alternatives, position, next)
      case 'repeat':
        return node.node.kind === 'character' && !node.isLazy
          ? this.matchCharacterRun(node.node.matches, node.min, node.max, position, next)
          : this.matchRepeat(node, 0, position, next)
      case 'lookaround':
        return this.matchesLookaround(node.alternatives, node.isBehind, position) === node.isNegated
          ? null
          : next(position)
      case 'other':
        for (let end = text.length; end >= position; end--) {
          if (this.matchesSpan(node.alternatives, position, end)) continue
          const matchEnd = next(end)
          if (matchEnd !== null) return matchEnd
        }
        return null
      default:
        return this.isAtAnchor(node.kind, position) ? next(position) : null
    }
  }

  private isAtAnchor(
    anchor: Exclude<
      PatternNode['kind'],
      'character' | 'keep' | 'backreference' | 'group' | 'repeat' | 'lookaround' | 'other'
    >,
    position: number,
  ): boolean {
    const { text } = this
    const [isWordBefore, isWordAfter] = [
      isWordCharacter(text.charAt(position - 1)),
      isWordCharacter(text.charAt(position)),
    ]
    switch (anchor) {
      case 'start':
        return position === 0
      case 'end':
        return position === text.length
      case 'line-start':
        return position === 0 || text.charAt(position - 1) === '\n'
      case 'line-end':
        return position === text.length || text.charAt(position) === '\n'
      case 'word-edge':
        return isWordBefore !== isWordAfter
      case 'no-word-edge':
        return isWordBefore === isWordAfter
      case 'word-start':
        return !isWordBefore && isWordAfter
      case 'word-end':
        return isWordBefore && !isWordAfter
    }
  }

  private matchGroup(
    number: number,
    alternatives: Alternatives,
    position: number,
    next: Continuation,
  ): number | null {
    const previousSpan = this.groups[number]
    for (const alternative of alternatives) {
      const end = this.matchSequence(alternative, 0, position, (stop) => {
        const savedSpan = this.groups[number]
        if (number > 0) this.groups[number] = [position, stop]
        const matchEnd = next(stop)
        if (matchEnd === null) this.groups[number] = savedSpan
        return matchEnd
      })
      if (end !== null) return end
    }
    this.groups[number] = previousSpan
    return null
  }

  private matchesSpan(alternatives: Alternatives, start: number, end: number): boolean {
    return alternatives.some(
      (alternative) =>
        this.matchSequence(alternative, 0, start, (position) => (position === end ? position : null)) !==
        null,
    )
  }

  private matchesLookaround(alternatives: Alternatives, isBehind: boolean, position: number): boolean {
    if (!isBehind)
      return alternatives.some(
        (alternative) => this.matchSequence(alternative, 0, position, (end) => end) !== null,
      )
    for (let start = position; start >= 0; start--)
      if (this.matchesSpan(alternatives, start, position)) return true
    return false
  }

  /** Greedily matches a repeated single character, then backtracks one character at a time. */
  private matchCharacterRun(
    matches: (character: string) => boolean,
    min: number,
    max: number,
    position: number,
    next: Continuation,
  ): number | null {
    const { text } = this
    let end = position
    while (end < text.length && end - position < max && matches(text.charAt(end))) end++
    this.budget.spend(end - position)
    for (; end - position >= min; end--) {
      const matchEnd = next(end)
      if (matchEnd !== null) return matchEnd
    }
    return null
  }

  private matchRepeat(
    repeat: Extract<PatternNode, { kind: 'repeat' }>,
    count: number,
    position: number,
    next: Continuation,
  ): number | null {
    const { node, min, max, isLazy } = repeat
    // Once `min` is reached, an empty repetition is rejected, because it could repeat forever.
    const matchAnother = (): number | null =>
      count >= max
        ? null
        : this.matchSequence([node], 0, position, (end) =>
            end === position && count >= min ? null : this.matchRepeat(repeat, count + 1, end, next),
          )
    if (isLazy && count >= min) return next(position) ?? matchAnother()
    return matchAnother() ?? (count >= min ? next(position) : null)
  }
}

/** Whether the nodes contain an alternation, in which case the first match may not be the longest. */
const hasAlternation = (nodes: readonly PatternNode[]): boolean =>
  nodes.some((node) => {
    if (node.kind === 'repeat') return hasAlternation([node.node])
    return node.kind === 'group' && (node.alternatives.length > 1 || node.alternatives.some(hasAlternation))
  })

export interface Pattern {
  /** Returns the first match at or after `from`, or null if there is none. */
  find(text: string, from?: number): Match | null
  matchesFully(text: string): boolean
  /** Counts the steps of all searches so far. */
  readonly budget: { readonly steps: number }
}

/** @param preferLongest If true, the longest match at a position wins instead of the first one found. */
export function createPattern(alternatives: Alternatives, preferLongest: boolean): Pattern {
  const budget = new StepBudget(MAX_STEPS)
  const root: PatternNode = { kind: 'group', number: 0, alternatives }
  const seeksLongest = preferLongest && hasAlternation([root])
  const [firstAlternative] = alternatives
  const firstNode = alternatives.length === 1 ? firstAlternative?.[0] : undefined
  return {
    budget,
    matchesFully: (text) =>
      new Matcher(text, budget).matchSequence([root], 0, 0, (position) =>
        position === text.length ? position : null,
      ) !== null,
    find(text, from = 0) {
      for (let start = from; start <= text.length; start++) {
        if (
          firstNode?.kind === 'character' &&
          (start === text.length || !firstNode.matches(text.charAt(start)))
        ) {
          budget.spend(1)
          continue
        }
        const matcher = new Matcher(text, budget)
        const end = matcher.matchSequence([root], 0, start, (position) => position)
        if (end === null) continue
        const firstMatch = { end, groups: matcher.groups }
        const best =
          seeksLongest && end < text.length
            ? (findLongerMatch(text, root, start, end) ?? firstMatch)
            : firstMatch
        const groups = best.groups
          .slice(1)
          .map((span) => (span === undefined ? undefined : text.slice(...span)))
        return { start: matcher.startOverride ?? start, end: best.end, groups }
      }
      return null
    },
  }
}

/**
 * Returns the longest match at `start` that is found within `MAX_STEPS_FOR_LONGEST` steps, or null if none
 * extends beyond `firstEnd`.
 */
function findLongerMatch(
  text: string,
  root: PatternNode,
  start: number,
  firstEnd: number,
): { readonly end: number; readonly groups: readonly (Span | undefined)[] } | null {
  const matcher = new Matcher(text, new StepBudget(MAX_STEPS_FOR_LONGEST))
  let best: ReturnType<typeof findLongerMatch> = null
  try {
    matcher.matchSequence([root], 0, start, (position) => {
      if (position > (best?.end ?? firstEnd)) best = { end: position, groups: [...matcher.groups] }
      // Reporting a failure makes the matcher backtrack and try the remaining alternatives.
      return position === text.length ? position : null
    })
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
  }
  return best
}
