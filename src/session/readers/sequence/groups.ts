// The groups of the sequence view: the chapters of a lesson, and the user's actions between them.

import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import type { SessionCommand } from '../../commands/commands.ts'
import { faultHeading } from '../../commands/fault-messages.ts'
import { withKubectlPrefix } from '../../commands/kubectl-prefix.ts'
import type { Branch } from '../../history/branch.ts'
import { untranslated } from '../../projections/phrases/phrase.ts'
import type { SequenceGroup } from '../../protocol/sequence-view.ts'
import type { Session } from '../../session.ts'

interface Boundary extends SequenceGroup {
  /** The group begins with this event. */
  readonly at: number
  readonly seq: number
}

/** Read-only commands don't start a group. */
const READ_ONLY_COMMAND =
  /^\s*(kubectl\s+)?(get|describe|logs|top|explain|version|api-resources|api-versions|cluster-info|rollout (status|history)|wait|events|diff|auth|config|completion)\b/
const MAX_TITLE_LENGTH = 60

/** The starts of all groups, sorted by time. */
export function findGroupBoundaries({ scenario, branch, start }: Session): readonly Boundary[] {
  const { reached } = branch.milestones.at(branch.recording.length)
  const chapters = scenario.chapters.flatMap(({ id, title, milestones, do: operations }): Boundary[] => {
    const startCommand = branch.commands.find(
      ({ command }) => command.do === 'chapter' && command.chapter === id,
    )
    if (startCommand !== undefined) return [{ id, title, at: startCommand.at, seq: 0 }]
    // A user can also run the chapter's command by hand. That doesn't begin the chapter.
    if (operations.length > 0) return []
    const first = reached.findIndex((milestone) => milestone.id === milestones[0]?.id)
    const event = findEarliestCause(branch, reached[first]?.seq ?? 0, reached[first - 1]?.seq ?? 0)
    return event === undefined ? [] : [{ id, title, at: event.at, seq: event.seq }]
  })
  return [...chapters, ...findActionBoundaries(branch).filter(({ at }) => at >= start)].sort(
    (a, b) => a.at - b.at || a.seq - b.seq,
  )
}

/**
 * Finds where a chapter without commands starts: the earliest cause of its first milestone that follows the
 * previous milestone.
 */
function findEarliestCause({ recording }: Branch, seq: number, previousSeq: number): TraceEvent | undefined {
  let first = recording.find(seq)
  for (let cause = first; cause !== undefined && cause.seq > previousSeq; cause = recording.find(cause.cause))
    first = cause
  return first
}

export function findActionBoundaries({ commands }: Pick<Branch, 'commands'>): readonly Boundary[] {
  const faults = commands.flatMap(({ command }) => (command.do === 'fault' ? [command] : []))
  return commands.flatMap(({ at, command, scripted }, index): Boundary[] => {
    const title = scripted ? null : buildGroupTitle(command, faults)
    return title === null ? [] : [{ id: `action-${index}`, title, at, seq: 0 }]
  })
}

type FaultCommand = SessionCommand & { readonly do: 'fault' }

function buildGroupTitle(command: SessionCommand, faults: readonly FaultCommand[]): LocalizedText | null {
  switch (command.do) {
    case 'kubectl': {
      if (READ_ONLY_COMMAND.test(command.line)) return null
      const line = withKubectlPrefix(command.line)
      return untranslated(line.length > MAX_TITLE_LENGTH ? `${line.slice(0, MAX_TITLE_LENGTH)}…` : line)
    }
    case 'request':
      return command.method === 'GET' ? null : untranslated(`${command.method} ${command.path}`)
    case 'fault':
      return faultHeading(command.spec)
    case 'add-node':
      return text('Node added', '添加节点')
    case 'send-requests':
      return text(`Requests to ${command.service}`, `向 ${command.service} 发送请求`)
    case 'heal': {
      const fault = faults.find((_, index) => `fault-${index + 1}` === command.id)
      const heading = fault === undefined ? untranslated(command.id) : faultHeading(fault.spec)
      return text(`Ended: ${heading.en}`, `已恢复：${heading['zh-CN']}`)
    }
    default:
      return null
  }
}

export const groupAt = (
  boundaries: readonly Boundary[],
  { at, seq }: Pick<TraceEvent, 'at' | 'seq'>,
): string =>
  boundaries.findLast((boundary) => boundary.at < at || (boundary.at === at && boundary.seq <= seq))?.id ??
  boundaries[0]?.id ??
  ''
