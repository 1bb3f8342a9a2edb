// Finds a scenario's milestones in the trace. A milestone is a pattern over an event's facts (its fields,
// flattened into strings), and may also require the event to be caused by another milestone's event.

import { getOwn } from '../../simulator/json.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import type { Facts } from './facts.ts'
import { extractFacts } from './facts.ts'
import type { CauseLookup } from './lookup.ts'
import { walkCauses } from './lookup.ts'
import type { HopRef } from './traversal-facts.ts'
import { findHop, traversalOf } from './traversal-facts.ts'

/**
 * Maps each fact to an exact string, a list of alternatives or a `/regular expression/`. The value `$id.fact`
 * refers to a fact of the event that reached milestone `id`.
 */
export type Pattern = Readonly<Record<string, string | readonly string[]>>

export interface MilestonePattern {
  readonly id: string
  /**
   * The first matching event reaches the milestone. With several patterns, the milestone is reached once each
   * has matched an event.
   */
  readonly on: Pattern | readonly Pattern[]
  /** The milestone whose event must be in the chain of causes. */
  readonly from?: string | undefined
  /**
   * A milestone that must be reached first. Use it for events without a causing message, such as timeouts.
   */
  readonly after?: string | undefined
  /**
   * The name of a hop (one step of a packet through a machine's network stack) that the event must contain.
   * It may be a later hop of the event that reached `after`.
   */
  readonly hop?: string | undefined
}

export interface MilestoneReached {
  readonly id: string
  readonly at: number
  readonly seq: number
}

/** Facts about the event that reached a milestone. Later milestones refer to them, even if the recording has dropped the event. */
interface MilestoneOrigin {
  readonly facts: Facts
  /** Events whose consequences count as consequences of the milestone. */
  readonly sources: readonly number[]
  readonly hop?: HopRef
}

export interface MilestoneState {
  readonly reached: readonly MilestoneReached[]
  /** Keyed by the milestone's id. */
  readonly origins: ReadonlyMap<string, MilestoneOrigin>
  /** For milestones with several patterns, by id: the indexes of the patterns that have matched. */
  readonly partialMatches: ReadonlyMap<string, readonly number[]>
}

const EMPTY_MAP: ReadonlyMap<string, never> = new Map<string, never>()
export const noMilestones: MilestoneState = { reached: [], origins: EMPTY_MAP, partialMatches: EMPTY_MAP }

export function matchesPattern(pattern: Pattern, facts: Facts): boolean {
  for (const fact of Object.keys(pattern)) {
    const expected = pattern[fact]
    const actual = getOwn(facts, fact)
    if (actual === undefined || expected === undefined) return false
    const isMatch =
      typeof expected === 'string'
        ? matchesValue(expected, actual)
        : expected.some((option) => matchesValue(option, actual))
    if (!isMatch) return false
  }
  return true
}

const matchesValue = (expected: string, actual: string): boolean =>
  expected.length > 1 && expected.startsWith('/') && expected.endsWith('/')
    ? matchesRegex(expected.slice(1, -1), actual)
    : expected === actual

const MAX_REGEX_INPUT_LENGTH = 4096

/** Repetition operators can take quadratic time, so a pattern that has them is tested only against the start of a long text. */
export const matchesRegex = (pattern: string, text: string): boolean =>
  compileRegex(pattern).test(/[*+{]/.test(pattern) ? text.slice(0, MAX_REGEX_INPUT_LENGTH) : text)

// cache: compiled patterns, at most 1,000.
const regexCache = new Map<string, RegExp>()
const MAX_CACHED_REGEXES = 1_000

function compileRegex(pattern: string): RegExp {
  const cached = regexCache.get(pattern)
  if (cached !== undefined) return cached
  if (regexCache.size >= MAX_CACHED_REGEXES) regexCache.clear()
  const regex = new RegExp(pattern)
  regexCache.set(pattern, regex)
  return regex
}

/** Finds the request that a response or watch event belongs to. */
export type RequestOf = (event: Delivery) => Delivery | undefined

export function createMilestoneReducer(
  milestones: readonly MilestonePattern[],
  lookup: CauseLookup,
  requestOf: RequestOf,
): (state: MilestoneState, event: TraceEvent) => MilestoneState {
  const patternsOf = (milestone: MilestonePattern): readonly Pattern[] =>
    Array.isArray(milestone.on) ? milestone.on : [milestone.on as Pattern]
  // cache: the event types that can reach the next milestones (null for any type), keyed by the reached list.
  // Extracting facts is slow, and most events can be skipped by type.
  const candidateTypesCache = new WeakMap<readonly MilestoneReached[], ReadonlySet<string> | null>()
  const computeCandidateTypes = (reached: readonly MilestoneReached[]): ReadonlySet<string> | null => {
    const ids = new Set<string | undefined>(reached.map(({ id }) => id))
    const pending = milestones.filter(({ id }) => !ids.has(id))
    // An absent `from` or `after` counts as reached.
    ids.add(undefined)
    const eligible = pending.filter(({ from, after }) => ids.has(from) && ids.has(after))
    return getMatchableTypes(eligible.flatMap(patternsOf))
  }
  return (state, event) => {
    let types = candidateTypesCache.get(state.reached)
    if (types === undefined) {
      types = computeCandidateTypes(state.reached)
      candidateTypesCache.set(state.reached, types)
    }
    if (types !== null && !types.has(event.type)) return state
    const facts = extractFacts(event, requestOf)
    let next = state
    for (const milestone of milestones) {
      if (next.reached.some((entry) => entry.id === milestone.id)) continue
      // Only a milestone with a hop may follow a milestone that this same event has reached.
      const baseState = milestone.hop === undefined ? state : next
      if (milestone.after !== undefined && !baseState.reached.some((entry) => entry.id === milestone.after))
        continue
      const resolvedPatterns = patternsOf(milestone).map((pattern) => resolveReferences(pattern, baseState))
      next = advance(next, milestone, resolvedPatterns, event, facts, lookup)
    }
    return next
  }
}

/** Returns false for an empty string, a regular expression or a reference. */
const isTypeName = (value: string): boolean => /^[a-z]/.test(value)

/** Returns the event types that the patterns can match, or null for any type. */
export function getMatchableTypes(patterns: readonly Pattern[]): ReadonlySet<string> | null {
  const types = patterns.flatMap(({ type }) => type ?? '')
  return types.every(isTypeName) ? new Set(types) : null
}

const REFERENCE = /^\$([a-z0-9.-]+)\.(\w+)$/

/**
 * Substitutes `$id.fact` references. A reference to an unreached milestone is left unchanged and matches
 * nothing.
 */
function resolveReferences(pattern: Pattern, { origins }: MilestoneState): Pattern {
  const values = Object.values(pattern)
  if (!values.some((value) => typeof value === 'string' && value.startsWith('$'))) return pattern
  const resolve = (value: string): string => {
    const [, id, fact = ''] = REFERENCE.exec(value) ?? []
    if (id === undefined) return value
    return getOwn(origins.get(id)?.facts ?? {}, fact) ?? value
  }
  return Object.fromEntries(
    Object.entries(pattern).map(([fact, value]) => [
      fact,
      typeof value === 'string' ? resolve(value) : value,
    ]),
  )
}

function advance(
  state: MilestoneState,
  milestone: MilestonePattern,
  requiredPatterns: readonly Pattern[],
  event: TraceEvent,
  facts: Facts,
  lookup: CauseLookup,
): MilestoneState {
  const { id } = milestone
  const matchedIndexes = state.partialMatches.get(id) ?? []
  const index = requiredPatterns.findIndex(
    (pattern, patternIndex) => !matchedIndexes.includes(patternIndex) && matchesPattern(pattern, facts),
  )
  if (index < 0 || !hasRequiredCause(state, milestone, event, lookup)) return state
  const hop = findMilestoneHop(state, milestone, event)
  if (hop?.index === -1) return state
  if (matchedIndexes.length + 1 < requiredPatterns.length) {
    return { ...state, partialMatches: new Map(state.partialMatches).set(id, [...matchedIndexes, index]) }
  }
  return {
    ...state,
    reached: [...state.reached, { id, at: event.at, seq: event.seq }],
    origins: new Map(state.origins).set(id, {
      facts,
      sources: collectCausalSources(event, lookup),
      ...(hop && { hop }),
    }),
  }
}

/** Returns undefined if the milestone doesn't specify a hop. The index is -1 if the event lacks that hop. */
function findMilestoneHop(
  { origins }: MilestoneState,
  { hop, after, from }: MilestonePattern,
  event: TraceEvent,
): HopRef | undefined {
  if (hop === undefined) return undefined
  const { seq } = event
  const previous = origins.get(after ?? from ?? '')?.hop
  return { seq, index: findHop(traversalOf(event), hop, previous?.seq === seq ? previous.index : -1) }
}

/**
 * A recorded event shares its cause with the messages sent during the same delivery, so that cause also
 * counts as a source. For a write, so does the etcd request, because one member records the write and another
 * may respond. The same applies to watch events: with several apiservers, other clients may receive one
 * before the client that acts on it.
 */
function collectCausalSources(event: TraceEvent, lookup: CauseLookup): readonly number[] {
  const sources = event.cause === 0 ? [event.seq] : [event.seq, event.cause]
  if (event.type !== 'storage' && event.type !== 'watch') return sources
  for (const { type, seq } of walkCauses(lookup, event)) if (type === 'etcd-request') return [...sources, seq]
  return sources
}

function hasRequiredCause(
  { origins }: MilestoneState,
  { from }: MilestonePattern,
  event: TraceEvent,
  lookup: CauseLookup,
): boolean {
  if (from === undefined) return true
  const sources = origins.get(from)?.sources
  if (sources === undefined) return false
  const earliest = Math.min(...sources)
  for (let seq = event.seq; seq >= earliest; seq = lookup.causeOf(seq)) if (sources.includes(seq)) return true
  return false
}
