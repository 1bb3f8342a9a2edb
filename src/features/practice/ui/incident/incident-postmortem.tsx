// The postmortem shown when an incident is over: its root cause, its cost, and the output that would have
// revealed the cause.

import './incident.css'
import type { CommandView, IncidentCause, RequestColumns } from '../../../../session/protocol/views.ts'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { renderStaticChildren } from '../../../../ui/design/static-children.ts'
import { useClockFormatter } from '../../../../ui/design/time-formatters.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { ExplainButton } from '../../../../ui/page/panels/kubectl/explain-button.tsx'
import { useTerminal } from '../../../../ui/store/terminal.ts'
import { useView } from '../../../../ui/store/view.ts'
import { listChanges } from './changes.ts'
import { findClueLines, revealsCause } from './clues.ts'
import { DrawnCauses } from './drawn-causes.tsx'
import { useIncident, useIncidentText, useServiceTraffic } from './incident.ts'

const SECOND = 1_000_000
/** The number of seconds before the fault that the chart shows. */
const LEAD_IN_SECONDS = 20
const MIN_CHART_SECONDS = 60
const WIDTH = 900
const HEIGHT = 54
/**
 * The vertical extent of the slanted segment of a leader line, which connects an event's time to its label.
 */
const LEADER_LINE = { top: HEIGHT + 34, bottom: HEIGHT + 58 }
/** The maximum number of output lines to show. */
const MAX_LINES = 7
const LINES_AFTER_CLUE = 2

const outputOf = ({ output }: CommandView): string => output.map(({ text }) => text).join('')

/** For each cause, the learner's first command whose output revealed it, or undefined if none did. */
function useClues(): readonly (CommandView | undefined)[] {
  const causes = useIncidentText()?.causes ?? []
  const alarmAt = useIncident()?.alarmAt ?? 0
  const commands = useTerminal().filter(({ at }) => at >= alarmAt)
  return causes.map((cause) =>
    commands.find((command) => revealsCause(cause, command.line, outputOf(command))),
  )
}

export function IncidentPostmortem() {
  const texts = useTexts(practiceTexts).incident
  const translate = useTranslate()
  const text = useIncidentText()
  const clues = useClues()
  if (text === null) return null
  return (
    <section id="stage" className="incident-postmortem" tabIndex={-1}>
      <p>{texts.rootCause}</p>
      {renderStaticChildren(
        text.causes.map(({ was: causeTitle, because: explanation }) => (
          <>
            <h2>
              <Sentence text={translate(causeTitle)} />
            </h2>
            <p>
              <Sentence text={translate(explanation)} />
            </p>
          </>
        )),
      )}
      <DrawnCauses />
      <h3>{texts.timeline}</h3>
      <RequestTimeline clues={clues} />
      {text.causes.map((cause, index) => (
        <Clue key={cause.after} cause={cause} command={clues[index]} />
      ))}
      <Changes />
    </section>
  )
}

/** The learner's commands that changed the cluster, each with its walkthrough. */
function Changes() {
  const texts = useTexts(practiceTexts).incident
  const markers = useView(({ timeline }) => timeline.markers)
  const changes = listChanges(useTerminal(), markers)
  if (changes.length === 0) return null
  return (
    <>
      <h3>{texts.yourChanges}</h3>
      {changes.map(({ seq, line }) => (
        <p key={seq}>
          <code>{line}</code>
          <ExplainButton seq={seq} description={line} isDebrief />
        </p>
      ))}
    </>
  )
}

interface ClueProps {
  readonly cause: IncidentCause
  /** The learner's command whose output contained the clue. */
  readonly command: CommandView | undefined
}

function Clue({ cause, command }: ClueProps) {
  const texts = useTexts(practiceTexts).incident
  const translate = useTranslate()
  return (
    <div className="incident-clue">
      {command === undefined ? (
        <pre>
          <mark>{cause.look}</mark>
        </pre>
      ) : (
        <OutputExcerpt output={outputOf(command)} cause={cause} line={command.line} />
      )}
      <p>
        <strong>{command === undefined ? texts.clueMissed : texts.clueSeen}</strong>{' '}
        <Sentence text={translate(cause.clue)} />
      </p>
    </div>
  )
}

interface OutputExcerptProps {
  readonly output: string
  readonly cause: IncidentCause
  readonly line: string
}

const highlight = (line: string) => <mark>{line.trimEnd()}</mark>

function OutputExcerpt({ output, cause, line }: OutputExcerptProps) {
  const lines = output.trimEnd().split('\n')
  const clueLines = findClueLines(cause, line, output)
  const [clueIndex = 0] = clueLines
  // Only the whole list shows that an object is missing.
  const lineCount = clueLines.length === 0 ? lines.length : MAX_LINES
  const preferredEnd = clueIndex + 1 + LINES_AFTER_CLUE
  const from = Math.max(0, preferredEnd - MAX_LINES)
  return (
    <pre>
      <b>$ {line}</b>
      {renderStaticChildren(
        lines
          .slice(from, from + lineCount)
          .flatMap((outputLine, index) => [
            '\n',
            clueLines.includes(from + index) ? highlight(outputLine) : outputLine,
          ]),
      )}
    </pre>
  )
}

interface Column {
  readonly from: number
  readonly ok: number
  readonly lost: number
}

/** Returns the chart columns from `start` onward. Times are in seconds of virtual time. */
const buildColumns = (
  { from, secondsPerColumn, columns }: RequestColumns,
  start: number,
): readonly Column[] =>
  columns
    .map(({ ok, lost }, index) => ({ from: from + index * secondsPerColumn, ok, lost }))
    .filter((column) => column.from >= start)

/** Requests over time: served ones above the line, lost ones below it. */
function RequestTimeline({ clues }: { readonly clues: readonly (CommandView | undefined)[] }) {
  const texts = useTexts(practiceTexts).incident
  const formatTime = useClockFormatter()
  const incident = useIncident()
  const traffic = useServiceTraffic()
  const causes = useIncidentText()?.causes ?? []
  if (incident === null || traffic === null) return null
  const start = incident.brokenAt / SECOND - LEAD_IN_SECONDS
  const { secondsPerColumn } = traffic.history
  const columns = buildColumns(traffic.history, start)
  const end = Math.max(start + MIN_CHART_SECONDS, (columns.at(-1)?.from ?? 0) + secondsPerColumn)
  const x = (second: number): number => ((second - start) / (end - start)) * WIDTH
  const maxRequests = Math.max(1, ...columns.map(({ ok, lost }) => ok + lost))
  const width = Math.max(1, (secondsPerColumn / (end - start)) * WIDTH - 1)
  const markers = [
    ...causes.map(({ after }, index) => ({
      at: incident.brokenAt + after * SECOND,
      label: index === 0 ? texts.breaks : texts.alsoBreaks,
      kind: 'bad',
    })),
    { at: incident.alarmAt, label: texts.alarm, kind: '' },
    ...clues.flatMap((clue) =>
      clue === undefined ? [] : [{ at: clue.at, label: texts.seen, kind: 'clue' }],
    ),
    ...(incident.resolution === null
      ? []
      : [{ at: incident.resolution.fixedAt, label: texts.fixed, kind: 'ok' }]),
  ]
  // The labels occupy equal-width columns in chronological order, so they never overlap and their leader
  // lines never cross.
  const events = markers.toSorted((a, b) => a.at - b.at)
  const renderLeaderLine = ({ at, kind }: (typeof events)[number], index: number) => {
    const labelX = ((index + 0.5) * WIDTH) / events.length
    const path = `M${x(at / SECOND)} ${HEIGHT}V${LEADER_LINE.top}L${labelX} ${LEADER_LINE.bottom}`
    return <path data-kind={kind} d={path} />
  }
  const renderLabel = ({ at, label, kind }: (typeof events)[number]) => (
    <li data-kind={kind}>
      <b>{formatTime(at)}</b> {label}
    </li>
  )
  return (
    <>
      <svg
        className="incident-timeline"
        viewBox={`0 0 ${WIDTH} ${LEADER_LINE.bottom}`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        {columns.map(({ from, ok, lost }) => (
          <g key={from} transform={`translate(${x(from)} ${HEIGHT})`}>
            <rect
              className="is-ok"
              y={-(ok / maxRequests) * HEIGHT}
              width={width}
              height={(ok / maxRequests) * HEIGHT}
            />
            <rect className="is-lost" y="4" width={width} height={(lost / maxRequests) * HEIGHT * 0.5} />
          </g>
        ))}
        <path d={`M0 ${HEIGHT + 2}H${WIDTH}`} />
        {renderStaticChildren(events.map(renderLeaderLine))}
      </svg>
      <ol className="incident-events">{renderStaticChildren(events.map(renderLabel))}</ol>
    </>
  )
}
