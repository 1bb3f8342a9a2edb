// Renders a session as a transcript, the text form of a golden trace: the milestones with their times, and
// the actions between them. A line should change only when behavior changes, so the text omits details that
// any new component would affect: the order of simultaneous events, exact times, generated names, reads,
// watches and the number of status updates.

import type { Row } from '../../projections/rows.ts'
import type { Session } from '../../session.ts'
import { milestonesBySeq } from '../inspector/milestone-names.ts'
import { rowAt } from '../inspector/row-at.ts'

interface Section {
  readonly title: string
  /** The number of times that each line occurred. */
  readonly lines: Map<string, number>
}

export function buildTranscript(session: Session): string {
  const { branch, start } = session
  const { recording } = branch
  const milestoneNames = milestonesBySeq(branch)
  const sections: Section[] = [{ title: 'begins', lines: new Map() }]
  for (let index = branch.lengthAt(start); index < recording.length; index++) {
    const isShownInPlayback = branch.isFollowed(index)
    const row = isShownInPlayback ? rowAt(recording, index, milestoneNames) : undefined
    if (row === undefined) continue
    if (row.milestone !== null)
      sections.push({ title: `${row.milestone}, ${formatRoundedTime(row.at - start)}`, lines: new Map() })
    const line = formatRow(row)
    const lines = sections.at(-1)?.lines
    if (line !== undefined) lines?.set(line, (lines.get(line) ?? 0) + 1)
  }
  return `# ${session.scenario.name}, seed ${session.seed}\n${sections.map(formatSection).join('')}`
}

/** Formats a time in seconds, rounding later times more coarsely. */
function formatRoundedTime(micros: number): string {
  const seconds = micros / 1_000_000
  const step = seconds < 20 ? 1 : seconds < 100 ? 10 : 30
  return `${Math.round(seconds / step) * step} s`
}

function formatSection({ title, lines }: Section): string {
  const entries = [...lines].map(([line, times]) =>
    times > 1 && hasStableCount(line) ? `  ${line} (${times} times)\n` : `  ${line}\n`,
  )
  return `\n${title}\n${entries.sort().join('')}`
}

/**
 * The number of container events is stable, whereas the number of retries or updates depends on exact timing.
 */
const hasStableCount = (line: string): boolean => line.includes(': container-')

/** Returns the transcript line for a row, or undefined if the row is irrelevant to behavior. */
function formatRow({ type, process, from, ok, label, detail, object }: Row): string | undefined {
  switch (type) {
    case 'command':
      return maskGeneratedValues(`you: ${label}`)
    case 'output':
    case 'fault':
    case 'host':
    case 'process':
    case 'leadership':
    case 'panic':
    case 'packet':
      return maskGeneratedValues(`${process}: ${label} ${detail}`)
    case 'schedule':
      return maskGeneratedValues(`${process}: ${object} ${label}`)
    case 'runtime':
      return maskGeneratedValues(`${stripNodeName(process)}: ${label} ${object}`)
    case 'request':
      return /^(?:POST|PUT|PATCH|DELETE) /.test(label)
        ? maskGeneratedValues(`${stripNodeName(from ?? '')}: ${label} ${detail}`)
        : undefined
    case 'response':
      // Omit conflicts between concurrent writes, because they depend on exact timing.
      return ok || label.startsWith('409') ? undefined : maskGeneratedValues(`${process}: ${label} ${detail}`)
    default:
      return undefined
  }
}

/** Removes the node name from a process ID, because the scheduler's line already shows it. */
const stripNodeName = (process: string): string => process.replace(/^node-\d+\//, '')

/** Generated names, ids and numbers, each with its placeholder. */
const PLACEHOLDERS: readonly (readonly [RegExp, string])[] = [
  [/\b\d{4}-\d\d-\d\d [\d:]{8}\+00:00/g, '‹time›'],
  [/-[bcdfghjklmnpqrstvwxz2456789]{8,10}(?=-|\b)/g, '-‹hash›'],
  [/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-‹name›'],
  [/\b[0-9a-f]{12}\b/g, '‹id›'],
  [/\b\d+(?:\.\d+){3}\b/g, '‹address›'],
  [/:3[0-2]\d{3}\b/g, ':‹nodePort›'],
  [/\b\d+(?:\.\d+)?(?=m?s\b)/g, '‹n›'],
]

const maskGeneratedValues = (line: string): string =>
  PLACEHOLDERS.reduce((text, [pattern, placeholder]) => text.replace(pattern, placeholder), line).trimEnd()
