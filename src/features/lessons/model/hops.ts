// Finds the hops (animated messages and actions) of a lesson step: the causal chain from the current position
// to the step's milestones, plus related messages such as Raft replication and events for other watchers.
// Concurrent messages of the same kind form a group, which is shown as one hop.

import { endTimeOf } from '../../../session/history/event-end.ts'
import type { Recording } from '../../../session/history/recording.ts'
import type { Facts } from '../../../session/projections/facts.ts'
import { extractFacts, processKind } from '../../../session/projections/facts.ts'
import { getHopLabel } from '../../../session/projections/hop-labels.ts'
import { walkCauses } from '../../../session/projections/lookup.ts'
import type { Pattern } from '../../../session/projections/milestones.ts'
import { getMatchableTypes, matchesPattern } from '../../../session/projections/milestones.ts'
import type { AnimationHop } from '../../../session/protocol/lesson-view.ts'
import { assert } from '../../../simulator/assert.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { isMessage } from '../../../simulator/trace.ts'
import { getHopWeight, HOP_WEIGHT } from './hop-weights.ts'

/** Virtual time after `from`, up to and including `until`, in microseconds. */
export interface TimeRange {
  readonly from: number
  readonly until: number
}

/** Events that are shown as one hop. `buildMotionTimeline` later assigns their screen time. */
export interface EventGroup {
  readonly events: readonly TraceEvent[]
  readonly label: AnimationHop['label']
  /** Start of the group, in microseconds of virtual time. */
  readonly from: number
  readonly until: number
  /**
   * The number of objects created, deleted or scheduled. It is 1 for groups where a count is not meaningful.
   */
  readonly count: number
  /**
   * The importance of the group. If there are too many groups, the least important are dropped. See
   * `getHopWeight`.
   */
  readonly weight: number
}

type EventWithFacts = readonly [TraceEvent, Facts]

/** Event types that are shown as hops even though they are not messages. */
const LOCAL_WORK_EVENT_TYPES: ReadonlySet<string> = new Set([
  'reconcile',
  'schedule',
  'runtime',
  'usage',
  'host',
  'process',
  'leadership',
])

/**
 * Returns the groups of events that lead to the given milestones.
 * @param targets The `seq` of each milestone's event.
 */
export function findCausalGroups(
  recording: Recording,
  span: TimeRange,
  targets: readonly number[],
): readonly EventGroup[] {
  const selectedEvents = collectCausalPath(recording, span, targets)
  const pathStart = Math.min(...[...selectedEvents.values()].map(({ at }) => at))
  for (const event of eventsIn(recording, span))
    if (
      endTimeOf(event) >= pathStart &&
      endTimeOf(event) <= span.until &&
      isRelatedToPath(event, selectedEvents)
    )
      selectedEvents.set(event.seq, event)
  const groups = groupConcurrentEvents(recording, [...selectedEvents.values()].filter(isVisibleEvent))
  const importantGroups = groups.filter(({ weight }) => weight > HOP_WEIGHT.hidden)
  return importantGroups.length > 0 ? importantGroups : groups
}

/**
 * Builds one group for each pattern that matches an event. The group contains the matches since the previous
 * group started, or all matches if none are that recent. If the same pattern is listed again later, the group
 * contains only its first match.
 */
export function findGroupsByPatterns(
  recording: Recording,
  span: TimeRange,
  patterns: readonly Pattern[],
): readonly EventGroup[] {
  // Extracting facts is slow, and a step can span minutes of heartbeats and traffic.
  const types = getMatchableTypes(patterns)
  const events = [...eventsIn(recording, span)]
    .filter(({ type }) => types?.has(type) ?? true)
    .map((event) => [event, extractFacts(event, recording.findRequest)] as const)
  const groups: EventGroup[] = []
  const patternKeys = patterns.map((pattern) => JSON.stringify(pattern))
  for (const [index, pattern] of patterns.entries()) {
    const isRepeatedLater = patternKeys.includes(patternKeys[index] ?? '', index + 1)
    const allMatches = events.filter(([, facts]) => matchesPattern(pattern, facts))
    const since = groups.at(-1)?.from ?? span.from
    const laterMatches = allMatches.filter(([{ at }]) => at >= since)
    const entries = laterMatches.length > 0 ? laterMatches : allMatches
    if (entries.length > 0) groups.push(createGroup(isRepeatedLater ? entries.slice(0, 1) : entries))
  }
  return groups
}

function collectCausalPath(
  recording: Recording,
  span: TimeRange,
  targets: readonly number[],
): Map<number, TraceEvent> {
  const selectedEvents = new Map<number, TraceEvent>()
  for (const seq of targets) {
    const target = recording.find(seq)
    if (target === undefined) continue
    for (const event of walkCauses(recording, target)) {
      if (endTimeOf(event) <= span.from) break
      selectedEvents.set(event.seq, event)
    }
  }
  return selectedEvents
}

function* eventsIn(recording: Recording, { from, until }: TimeRange): Generator<TraceEvent> {
  const end = recording.lengthAt(until)
  // Start early enough to include messages that were sent before `from` and arrive after it.
  for (let index = recording.lengthAt(from - recording.longestFlight); index < end; index++) {
    const event = recording.event(index)
    if (event !== undefined && endTimeOf(event) > from) yield event
  }
}

/**
 * Returns true for messages that accompany the causal path: Raft replication and its acknowledgments, the
 * same watch event sent to other watchers, and the response to kubectl.
 */
function isRelatedToPath(event: TraceEvent, selectedEvents: ReadonlyMap<number, TraceEvent>): boolean {
  if (!isMessage(event)) return false
  if (event.type === 'raft') {
    const cause = selectedEvents.get(event.cause)
    if (cause === undefined) return false
    return cause.type === 'etcd-request' || raftType(cause) === 'MsgProp' || raftType(event) === 'MsgAppResp'
  }
  if (event.type === 'watch')
    return [...selectedEvents.values()].some(
      (candidate) =>
        candidate.type === 'watch' && candidate.cause === event.cause && candidate.at === event.at,
    )
  return event.type === 'response' && event.to === 'kubectl'
}

const raftType = (event: TraceEvent): string | undefined =>
  event.type === 'raft' && isMessage(event)
    ? (event.message as { readonly message?: { readonly type?: string } }).message?.type
    : undefined

export const isVisibleEvent = (event: TraceEvent): boolean =>
  isMessage(event) || (LOCAL_WORK_EVENT_TYPES.has(event.type) && !('step' in event && event.step === 'end'))

/**
 * Groups overlapping events of the same kind. An event joins a group if it starts before the group's last
 * message arrives. Raft messages are grouped regardless of timing. The groups are sorted by first arrival.
 */
export function groupConcurrentEvents(
  recording: Recording,
  events: readonly TraceEvent[],
): readonly EventGroup[] {
  const groups: { key: string; until: number; entries: EventWithFacts[] }[] = []
  for (const event of [...events].sort((a, b) => a.at - b.at || a.seq - b.seq)) {
    const facts = extractFacts(event, recording.findRequest)
    const key = computeGroupKey(event, facts)
    const existingGroup = groups.findLast((group) => group.key === key)
    if (existingGroup !== undefined && event.type === 'raft') {
      // The leader sends repeated messages, so keep only the first one between each pair of members.
      if (!existingGroup.entries.some(([candidate]) => hasSameEndpoints(candidate, event)))
        existingGroup.entries.push([event, facts])
    } else if (existingGroup !== undefined && event.at < existingGroup.until) {
      existingGroup.entries.push([event, facts])
      existingGroup.until = Math.max(existingGroup.until, endTimeOf(event))
    } else groups.push({ key, until: endTimeOf(event), entries: [[event, facts]] })
  }
  return groups.map(({ entries }) => createGroup(entries)).sort((a, b) => firstArrival(a) - firstArrival(b))
}

const hasSameEndpoints = (a: TraceEvent, b: TraceEvent): boolean =>
  isMessage(a) && isMessage(b) && a.from === b.from && a.to === b.to

const firstArrival = ({ events }: EventGroup): number => Math.min(...events.map(endTimeOf))

/** Merges groups of the same kind, even if they are far apart in time. */
export function mergeSimilar(
  recording: Recording,
  eventGroups: readonly EventGroup[],
): readonly EventGroup[] {
  const groups = new Map<string, EventWithFacts[]>()
  for (const event of eventGroups.flatMap((group) => group.events)) {
    const facts = extractFacts(event, recording.findRequest)
    const key = computeGroupKey(event, facts)
    groups.set(key, [...(groups.get(key) ?? []), [event, facts]])
  }
  return [...groups.values()].map(createGroup)
}

/** Returns a key that is equal for events that would be displayed the same way. */
function computeGroupKey(event: TraceEvent, facts: Facts): string {
  // Ignore the receiver of a watch event, because all watchers receive the same one.
  const to = isMessage(event) && event.type !== 'watch' ? processKind(event.to) : ''
  const endpoints = `${processKind(event.process)} ${to}`
  return `${event.type} ${endpoints} ${getHopLabel(event, facts).en.replaceAll(/\d+/g, '')}`
}

/** Returns true for events that create, delete or schedule an object. Only these display a count. */
const isCounted = ({ type, method, event }: Facts): boolean => {
  if (type === 'request') return method === 'POST' || method === 'DELETE'
  if (type === 'watch') return event === 'ADDED'
  return type === 'schedule'
}

function createGroup(entries: readonly EventWithFacts[]): EventGroup {
  const events = entries.map(([event]) => event)
  const [first] = entries
  assert(first !== undefined, 'a step must have at least one event')
  const [event, facts] = first
  return {
    events,
    label: getHopLabel(event, facts),
    from: Math.min(...events.map(({ at }) => at)),
    until: Math.max(...events.map(endTimeOf)),
    count: isCounted(facts) ? events.length : 1,
    weight: Math.max(...entries.map(([, eventFacts]) => getHopWeight(eventFacts))),
  }
}
