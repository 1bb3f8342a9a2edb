// Exports a session's trace in formats that other tools can read.

import { isMessage } from '../../../simulator/trace.ts'
import { countOmitted, findNewsStart, listNewsIndexes } from '../../history/idle-time.ts'
import { findCompleteStart } from '../../history/retained-events.ts'
import type { Session } from '../../session.ts'
import { toExportedEvent } from '../inspector/exported-event.ts'
import { milestonesBySeq } from '../inspector/milestone-names.ts'
import { rowAt } from '../inspector/row-at.ts'

export function exportAs(session: Session, format: 'ndjson' | 'chrome-trace' | 'mermaid'): string {
  switch (format) {
    case 'ndjson':
      return exportNdjson(session)
    case 'chrome-trace':
      return exportChromeTrace(session)
    case 'mermaid':
      return exportMermaid(session)
  }
}

/**
 * Exports the trace up to the cursor as one JSON object per line. If early events were dropped, the first
 * line gives their count.
 */
export function exportNdjson({ branch, length }: Session): string {
  const { recording } = branch
  const from = findCompleteStart(branch, length)
  const lines = from === 0 ? [] : [`${JSON.stringify({ type: 'dropped', events: from })}\n`]
  for (let index = from; index < length; index++) {
    const event = recording.event(index)
    if (event !== undefined) lines.push(`${JSON.stringify(toExportedEvent(event))}\n`)
  }
  return lines.join('')
}

/**
 * Exports the trace in Chrome's trace event format, for Perfetto. Processes become threads, and messages
 * become slices with flow arrows. The format's `ph` is the event type: `i` is an instant, `X` a slice, `s` and
 * `f` the start and finish of an arrow, and `M` metadata.
 */
function exportChromeTrace(session: Session): string {
  const { recording } = session.branch
  const milestoneNames = milestonesBySeq(session.branch)
  const threads = new Map<string, number>()
  const getThreadId = (process: string): number => {
    const existingId = threads.get(process)
    if (existingId !== undefined) return existingId
    threads.set(process, threads.size + 1)
    return threads.size
  }
  const traceEvents: object[] = []
  const droppedEvents = countOmitted(recording, session.length)
  for (const index of listNewsIndexes(recording, session.length)) {
    const event = recording.event(index)
    const row = rowAt(recording, index, milestoneNames)
    if (event === undefined || row === undefined || row.level === 'noise') continue
    const base = {
      pid: 1,
      tid: getThreadId(event.process),
      ts: event.at,
      name: `${row.label} ${row.detail}`.trim(),
      cat: event.type,
    }
    if (!isMessage(event)) {
      traceEvents.push({ ...base, ph: 'i', s: 't', args: { seq: event.seq, cause: event.cause } })
      continue
    }
    const duration = event.deliveredAt - event.sentAt
    traceEvents.push({
      ...base,
      ph: 'X',
      dur: duration,
      args: { seq: event.seq, cause: event.cause, to: event.to },
    })
    traceEvents.push({
      pid: 1,
      tid: base.tid,
      ts: event.sentAt,
      ph: 's',
      id: event.seq,
      name: 'message',
      cat: event.type,
    })
    traceEvents.push({
      pid: 1,
      tid: getThreadId(event.to),
      ts: event.deliveredAt,
      ph: 'f',
      bp: 'e',
      id: event.seq,
      name: 'message',
      cat: event.type,
    })
  }
  for (const [process, tid] of threads)
    traceEvents.push({ ph: 'M', pid: 1, tid, name: 'thread_name', args: { name: process } })
  return JSON.stringify({ traceEvents, displayTimeUnit: 'ms', otherData: { droppedEvents } })
}

/** A sequence diagram with more messages than this is unreadable. */
const MAX_MERMAID_MESSAGES = 300

/**
 * Exports the messages on the causal chain that the scenario's narration follows as a Mermaid sequence
 * diagram.
 */
function exportMermaid(session: Session): string {
  const { branch } = session
  const { recording } = branch
  const milestoneNames = milestonesBySeq(branch)
  const lines = ['sequenceDiagram']
  const from = findNewsStart(recording, session.length)
  for (const index of listNewsIndexes(recording, session.length)) {
    if (lines.length > MAX_MERMAID_MESSAGES) break
    const row = branch.isFollowed(index) ? rowAt(recording, index, milestoneNames) : undefined
    if (row?.from == null || row.to === null) continue
    const text = `${row.label} ${row.detail}`.trim().replaceAll(/[;#:]/g, ' ')
    lines.push(`  ${toParticipantId(row.from)}->>${toParticipantId(row.to)}: ${text}`)
  }
  if (lines.length > MAX_MERMAID_MESSAGES)
    lines.push(`  %% Only the first ${MAX_MERMAID_MESSAGES} messages are listed.`)
  if (from > 0) lines.splice(1, 0, `  %% The first ${from} events are no longer in memory.`)
  return `${lines.join('\n')}\n`
}

const toParticipantId = (process: string): string => process.replaceAll(/[^A-Za-z0-9]/g, '_')
