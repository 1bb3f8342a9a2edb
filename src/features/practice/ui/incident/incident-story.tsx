// Shown when the incident is over: its cause, its cost, and the output that would have revealed the cause.

import './incident.css'
import type { Cause, CommandView, RequestColumns } from '../../../../session/protocol/views.ts'
import { inPlace } from '../../../../ui/design/in-place.ts'
import { useClock } from '../../../../ui/design/moment.ts'
import { widthOf } from '../../../../ui/design/phrases.ts'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useTerminal } from '../../../../ui/store/terminal.ts'
import { useIncident, useIncidentText, useServiceTraffic } from './incident.ts'

const SECOND = 1_000_000
/** The number of seconds before the fault that the chart shows. */
const BEFORE = 20
const WIDTH = 900
const HEIGHT = 54
/** The width of a Chinese character in the texts below it. */
const LETTER = 14
/** The most lines of an output that are shown. */
const MAX_LINES = 12

const printedBy = ({ printed }: CommandView): string => printed.map(({ text }) => text).join('')

/** For each cause, the first command of the reader that showed it. Undefined: none did. */
function useClues(): readonly (CommandView | undefined)[] {
  const causes = useIncidentText()?.causes ?? []
  const alarmAt = useIncident()?.alarmAt ?? 0
  const typed = useTerminal().filter(({ at }) => at >= alarmAt)
  return causes.map(({ shows }) => typed.find((command) => printedBy(command).includes(shows)))
}

export function IncidentStory() {
  const texts = usePracticeTexts().incident
  const translated = useTranslated()
  const text = useIncidentText()
  const clues = useClues()
  if (text === null) return null
  return (
    <section id="stage" className="incident-story" tabIndex={-1}>
      <p>{texts.was}</p>
      {inPlace(
        text.causes.map(({ was, because }) => (
          <>
            <h2>
              <Sentence text={translated(was)} />
            </h2>
            <p>
              <Sentence text={translated(because)} />
            </p>
          </>
        )),
      )}
      <h3>{texts.whatWhen}</h3>
      <Course clues={clues} />
      {text.causes.map((cause, index) => (
        <Clue key={cause.after} cause={cause} shown={clues[index]} />
      ))}
    </section>
  )
}

interface ClueProps {
  readonly cause: Cause
  /** The reader's command whose output showed the clue. */
  readonly shown: CommandView | undefined
}

function Clue({ cause: { look, shows, clue }, shown }: ClueProps) {
  const texts = usePracticeTexts().incident
  const translated = useTranslated()
  return (
    <div className="incident-clue">
      {shown === undefined ? (
        <pre>
          <mark>{look}</mark>
        </pre>
      ) : (
        <Shown output={printedBy(shown)} shows={shows} line={shown.line} />
      )}
      <p>
        <strong>{shown === undefined ? texts.clueThere : texts.clueHere}</strong>{' '}
        <Sentence text={translated(clue)} />
      </p>
    </div>
  )
}

interface ShownProps {
  readonly output: string
  readonly shows: string
  readonly line: string
}

const marked = (line: string) => <mark>{line}</mark>

function Shown({ output, shows, line }: ShownProps) {
  const lines = output.trimEnd().split('\n')
  const first = lines.findIndex((one) => one.includes(shows))
  const from = Math.max(0, first - MAX_LINES + 3)
  return (
    <pre>
      <b>$ {line}</b>
      {inPlace(
        lines.slice(from, from + MAX_LINES).flatMap((one) => ['\n', one.includes(shows) ? marked(one) : one]),
      )}
    </pre>
  )
}

interface Column {
  readonly from: number
  readonly ok: number
  readonly lost: number
}

/** Columns of the chart, in seconds of virtual time. */
const columnsFrom = ({ from, length, columns }: RequestColumns, start: number): readonly Column[] =>
  columns
    .map(({ ok, lost }, index) => ({ from: from + index * length, ok, lost }))
    .filter((column) => column.from >= start)

/** Requests over time: served ones above the line, lost ones below it. */
function Course({ clues }: { readonly clues: readonly (CommandView | undefined)[] }) {
  const texts = usePracticeTexts().incident
  const clock = useClock()
  const incident = useIncident()
  const traffic = useServiceTraffic()
  const causes = useIncidentText()?.causes ?? []
  if (incident === null || traffic === null) return null
  const start = incident.brokenAt / SECOND - BEFORE
  const { length } = traffic.whole
  const columns = columnsFrom(traffic.whole, start)
  const end = Math.max(start + 60, (columns.at(-1)?.from ?? 0) + length)
  const x = (second: number): number => ((second - start) / (end - start)) * WIDTH
  const most = Math.max(1, ...columns.map(({ ok, lost }) => ok + lost))
  const width = Math.max(1, (length / (end - start)) * WIDTH - 1)
  const marks = [
    ...causes.map(({ after }, index) => ({
      at: incident.brokenAt + after * SECOND,
      says: index === 0 ? texts.breaks : texts.alsoBreaks,
      kind: 'bad',
    })),
    { at: incident.alarmAt, says: texts.alarm, kind: '' },
    ...clues.flatMap((clue) => (clue === undefined ? [] : [{ at: clue.at, says: texts.seen, kind: 'clue' }])),
    ...(incident.over === null ? [] : [{ at: incident.over.fixedAt, says: texts.fixed, kind: 'ok' }]),
  ]
  /** The right end of the last text in each row. */
  const rows: number[] = []
  const placed = marks.map(({ at, says, kind }) => {
    const left = x(at / SECOND)
    const width = LETTER * (widthOf(says) + 4)
    const isLast = left + width > WIDTH
    const from = isLast ? left - width : left
    const free = rows.findIndex((end) => end < from)
    const row = free < 0 ? rows.length : free
    rows[row] = from + width
    return { at, says, kind, left, isLast, y: HEIGHT + 46 + row * 24 }
  })
  return (
    <svg
      className="incident-course"
      viewBox={`0 0 ${WIDTH} ${HEIGHT + 34 + rows.length * 24}`}
      aria-hidden="true"
    >
      {columns.map(({ from, ok, lost }) => (
        <g key={from} transform={`translate(${x(from)} ${HEIGHT})`}>
          <rect className="is-ok" y={-(ok / most) * HEIGHT} width={width} height={(ok / most) * HEIGHT} />
          <rect className="is-lost" y="4" width={width} height={(lost / most) * HEIGHT * 0.5} />
        </g>
      ))}
      <path className="ground" d={`M0 ${HEIGHT + 2}H${WIDTH}`} />
      {placed.map(({ at, kind, left, y }) => (
        <path key={at} data-kind={kind} d={`M${left} ${HEIGHT}V${y + 4}`} />
      ))}
      {placed.map(({ at, says, kind, left, isLast, y }) => (
        <text
          key={at}
          data-kind={kind}
          x={isLast ? left - 7 : left + 7}
          y={y}
          textAnchor={isLast ? 'end' : 'start'}
        >
          <tspan>{clock(at)}</tspan> {says}
        </text>
      ))}
    </svg>
  )
}
