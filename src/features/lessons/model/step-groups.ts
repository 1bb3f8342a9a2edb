// Finds the hops of a step that names no milestone: all that its operations cause, and all that components discover meanwhile. The
// Architecture view gets each watch event, and a close-up only the outline.

import type { TraceEvent } from '../../../kernel/trace.ts'
import type { Branch } from '../../../session/history/branch.ts'
import { endOf } from '../../../session/history/event-end.ts'
import type { Recording } from '../../../session/history/recording.ts'
import type { Facts } from '../../../session/projections/facts.ts'
import { factsOf } from '../../../session/projections/facts.ts'
import type { EventGroup, Span } from './hops.ts'
import { isShown, mergeSimilar, together } from './hops.ts'
import { PACES } from './motion.ts'

export type WholePace = 'outline' | 'thorough'

/**
 * A longer silence separates two rounds, such as a Pod's creation and its start. Equal messages of one round travel as one. If that
 * leaves too many hops, the rounds get longer.
 */
const SILENCES_MICROS = [150_000, 5_000_000, 30_000_000] as const
/** Hops from this weight on are never left out for a longer round's sake. */
const NEEDED = 5

/** The importance of a hop, from 0 to 6 like `weightOf`. It knows nothing of the step's subject, so changes count more than reports. */
function importanceOf(facts: Facts, { weight }: EventGroup, pace: WholePace): number {
  const isThorough = pace === 'thorough'
  switch (facts.type) {
    case 'watch':
      return isThorough ? NEEDED : facts.event === 'ADDED' ? 3.5 : 1
    case 'request':
      if (facts.method === 'GET') return facts.fromKind === 'kubectl' ? 2 : 0
      if (facts.fromKind === 'kubectl') return 6
      return facts.subresource === 'status' ? (isThorough || facts.resource === 'pods' ? 3 : 0) : weight - 0.5
    case 'reconcile':
      return facts.step === 'start' ? 0 : 2
    case 'cri':
      return facts.call === 'StartContainer' ? 4 : weight / 2
    case 'cni':
    case 'runtime':
      return weight / 2
    case 'raft':
      return weight >= NEEDED ? 4 : 0
    case 'etcd-request':
      return isThorough && weight > 0 ? 2 : 0
    default:
      return weight > 2 ? weight : 0
  }
}

function roundsIn(events: readonly TraceEvent[], silence: number): readonly (readonly TraceEvent[])[] {
  const rounds: TraceEvent[][] = []
  let busyUntil = Number.NEGATIVE_INFINITY
  for (const event of events) {
    if (event.at - busyUntil > silence) rounds.push([])
    rounds.at(-1)?.push(event)
    busyUntil = Math.max(busyUntil, endOf(event))
  }
  return rounds
}

function groupsOf(
  recording: Recording,
  rounds: readonly (readonly TraceEvent[])[],
  pace: WholePace,
): readonly EventGroup[] {
  const groups = rounds.flatMap((round) => {
    // The programs of a machine start and stop with it.
    const hasMachine = round.some(({ type }) => type === 'host')
    return mergeSimilar(
      recording,
      together(recording, hasMachine ? round.filter(({ type }) => type !== 'process') : round),
    )
  })
  const seen = new Map<string, number>()
  return groups.flatMap((group, place) => {
    const [first] = group.events
    const before = seen.get(group.label.en) ?? 0
    seen.set(group.label.en, before + 1)
    const own = first === undefined ? 0 : importanceOf(factsOf(first, recording.requestOf), group, pace)
    const isRepeat = group.label.en === groups[place - 1]?.label.en && first?.type !== 'watch'
    // What the step has shown before counts less.
    return own === 0 || isRepeat ? [] : [{ ...group, weight: own >= NEEDED ? own : own / (1 + before / 2) }]
  })
}

export function groupsIn(branch: Branch, { from, until }: Span, pace: WholePace): readonly EventGroup[] {
  const { recording } = branch
  const events: TraceEvent[] = []
  for (let index = branch.lengthAt(from), end = branch.lengthAt(until); index < end; index++) {
    const event = branch.isFollowed(index) ? recording.event(index) : undefined
    if (event !== undefined && isShown(event) && endOf(event) <= until) events.push(event)
  }
  let groups: readonly EventGroup[] = []
  for (const silence of SILENCES_MICROS) {
    groups = groupsOf(recording, roundsIn(events, silence), pace)
    if (groups.filter(({ weight }) => weight >= NEEDED).length <= PACES[pace].maxHops * 0.6) break
  }
  const kept = new Set(groups.toSorted((a, b) => b.weight - a.weight).slice(0, PACES[pace].maxHops))
  // A merged group lasts until its last message. The picture must not run ahead of the groups in between.
  return groups
    .filter((group) => kept.has(group))
    .map((group, place, all) => {
      const first = Math.min(...group.events.map(endOf))
      return { ...group, until: Math.min(group.until, Math.max(first, all[place + 1]?.from ?? group.until)) }
    })
}
