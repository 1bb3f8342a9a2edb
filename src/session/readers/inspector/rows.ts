// Returns pages of event rows around the cursor, filtered by level, process, type, text or causal chain.

import type { Branch } from '../../history/branch.ts'
import { countOmitted, findNewsEnd, findNewsStart, listNewsIndexes } from '../../history/idle-time.ts'
import type { BoundedLookup } from '../../history/retained-events.ts'
import { createBoundedLookup } from '../../history/retained-events.ts'
import type { Level, Row } from '../../projections/rows.ts'
import type { RowPage, RowQuery } from '../../protocol/views.ts'
import type { Session } from '../../session.ts'
import { milestonesBySeq } from './milestone-names.ts'
import { rowAt } from './row-at.ts'

/**
 * The verbosity levels. `story` has only the main events, and `noise` includes routine background traffic.
 */
const LEVEL_RANK: Readonly<Record<Level, number>> = { story: 0, detail: 1, noise: 2 }

const MAX_PAGE_ROWS = 1_000

export function queryRows(session: Session, query: RowQuery): RowPage {
  const { branch, length } = session
  const { recording } = branch
  const lookup = createBoundedLookup(branch)
  // Look up the causes first: it may restore dropped events and drop others, which changes the start.
  const causes = query.chain === undefined ? undefined : collectCauses(query.chain, lookup)
  const from = findNewsStart(recording, length)
  const requestedEnd =
    query.future === true ? branch.lengthAt(Math.max(branch.viewedUntil, session.cursor)) : length
  const end = Math.min(requestedEnd, findNewsEnd(recording, length))
  const milestoneNames = milestonesBySeq(branch)
  const { base, droppedMatches, indexes } = search(session, query, { from, end, causes, lookup })
  const cursor = indexes.findLastIndex((index) => index < length)
  const limit = Math.max(0, Math.min(query.limit, MAX_PAGE_ROWS))
  const total = droppedMatches + indexes.length
  const requestedOffset = Math.max(0, query.offset ?? total - limit)
  const offset = Math.max(droppedMatches, requestedOffset)
  const pageIndexes = indexes.slice(
    offset - droppedMatches,
    Math.max(0, requestedOffset + limit - droppedMatches),
  )
  const rows = pageIndexes.flatMap((index) => rowAt(recording, index, milestoneNames, lookup) ?? [])
  const dropped = countOmitted(recording, length)
  return { total, offset, rows, cursor: cursor < 0 ? -1 : droppedMatches + cursor, base, dropped }
}

/** The range of events to search and, when filtering by causal chain, the causes of the selected event. */
interface SearchScope {
  readonly from: number
  readonly end: number
  readonly causes: ReadonlySet<number> | undefined
  readonly lookup: BoundedLookup
}

interface SearchResult {
  readonly branch: Branch
  readonly filter: string
  /**
   * The index of the first searched event. `droppedMatches` counts the matches from that index on whose
   * events are no longer retained.
   */
  readonly base: number
  readonly droppedMatches: number
  /** All events before this index were searched. */
  readonly end: number
  readonly indexes: readonly number[]
}

// cache: the last search of each session. The page repeats it while the clock runs.
const searches = new WeakMap<Session, SearchResult>()

/** Finds the matching events from `from` to `end`. */
function search(session: Session, query: RowQuery, { from, end, causes, lookup }: SearchScope): SearchResult {
  const { branch } = session
  const { recording } = branch
  const { level, process, types, text = '' } = query
  // Later events can belong to the chain, so a chain is always searched from the start.
  const chain = causes === undefined ? undefined : withConsequences(branch, causes, from, end)
  const filter = JSON.stringify([level, process, types, text])
  const cached = searches.get(session)
  const canResume =
    chain === undefined &&
    cached?.branch === branch &&
    cached.filter === filter &&
    cached.base <= from &&
    cached.end >= from &&
    cached.end <= end
  const indexes = canResume ? cached.indexes.filter((index) => index >= from) : []
  const retainedCount = indexes.length
  const lowercaseText = text.toLowerCase()
  const noMilestones: ReadonlyMap<number, string> = new Map()
  for (const index of listNewsIndexes(recording, end, 'oldest', canResume ? cached.end : from)) {
    const event = recording.event(index)
    if (event === undefined || LEVEL_RANK[recording.classificationBySeq(event.seq).level] > LEVEL_RANK[level])
      continue
    if (types !== undefined && !types.includes(event.type)) continue
    if (chain !== undefined && !chain.has(event.seq)) continue
    if (process !== undefined && event.process !== process && (!('to' in event) || event.to !== process))
      continue
    if (lowercaseText !== '' && !containsText(rowAt(recording, index, noMilestones, lookup), lowercaseText))
      continue
    indexes.push(index)
  }
  const droppedMatches = canResume ? cached.droppedMatches + cached.indexes.length - retainedCount : 0
  const result = { branch, filter, base: canResume ? cached.base : from, droppedMatches, end, indexes }
  if (chain === undefined) searches.set(session, result)
  return result
}

const containsText = (row: Row | undefined, text: string): boolean =>
  row !== undefined &&
  `${row.process} ${row.to ?? ''} ${row.label} ${row.detail}`.toLowerCase().includes(text)

/** Returns the `seq` of an event and of all its recorded causes. */
function collectCauses(seq: number, lookup: BoundedLookup): ReadonlySet<number> {
  const causes = new Set<number>([seq])
  for (let event = lookup.find(seq); event !== undefined; event = lookup.find(event.cause))
    causes.add(event.seq)
  return causes
}

/** Adds the consequences of the chain's newest event. */
function withConsequences(
  { recording }: Branch,
  causes: ReadonlySet<number>,
  from: number,
  end: number,
): ReadonlySet<number> {
  const chain = new Set(causes)
  const [selectedSeq = 0] = causes
  const consequences = new Set<number>([selectedSeq])
  for (const index of listNewsIndexes(recording, end, 'oldest', from)) {
    const event = recording.event(index)
    if (event === undefined || event.seq <= selectedSeq || !consequences.has(event.cause)) continue
    consequences.add(event.seq)
    chain.add(event.seq)
  }
  return chain
}
