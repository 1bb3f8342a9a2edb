// Two terminals side by side: one that asks again and again, and one that watches. Between them and the band, each request of the
// last minute is an arrow, and an open watch is a dotted line with its events.

import './terminals.css'
import type { CommandView, Conversation } from '../../../session/protocol/views.ts'
import { useView } from '../../store/view.ts'
import { Band } from '../frame/band.tsx'
import { usePods } from '../frame/cast.ts'
import { Frame } from '../frame/frame.tsx'
import { windowAnchor } from '../frame/routes.ts'
import { Row } from '../row/row.tsx'
import { useCloseUpTexts } from '../texts.ts'
import type { PrintedRow } from './printed-rows.ts'
import { printedRows } from './printed-rows.ts'

const WINDOWS = [0, 1] as const
const MINUTE = 60_000_000
/** The newest rows of a window. */
const MAX_ROWS = 5

export function Terminals() {
  const conversations = useView(({ views }) => views.conversations)
  const terminal = useView(({ stage }) => stage.terminal)
  const pods = usePods()
  const isMoving = useView(({ lesson }) => lesson?.phase === 'moving')
  const windows = WINDOWS.map((index) => {
    const conversation = conversations?.[index]
    const typed = terminal[conversation?.command ?? '']
    return {
      index,
      conversation,
      typed,
      rows: printedRows(typed?.printed.map(({ text }) => text).join('') ?? ''),
    }
  })
  const known = windows.filter(({ rows }) => rows.length > 0)
  // A watch keeps the rows of a Pod that has gone.
  const isNews = (name: string): boolean =>
    pods.some((pod) => pod.name === name) && known.some(({ rows }) => !rows.some((row) => row.name === name))
  const hasNews = known.some(({ rows }) => rows.some(({ name }) => isNews(name)))
  // An author's lesson may have no command that keeps running. A built-in one begins its first during the step.
  if (!isMoving && windows.every(({ conversation }) => conversation === undefined)) return <Row />
  return (
    <Frame band={<Band />} trafficOf={() => null}>
      <div className="terminals">
        {windows.map(({ index, conversation, typed, rows }) =>
          conversation === undefined ? (
            <div key={index} />
          ) : (
            <div key={index}>
              <Requests conversation={conversation} />
              <Window
                conversation={conversation}
                typed={typed}
                rows={rows}
                isNews={isNews}
                isBehind={hasNews && !rows.some(({ name }) => isNews(name))}
              />
            </div>
          ),
        )}
      </div>
    </Frame>
  )
}

function Requests({
  conversation: { askedAt, eventsAt, isWatching },
}: {
  readonly conversation: Conversation
}) {
  const texts = useCloseUpTexts().terminals
  const now = useView(({ clock }) => Math.ceil(clock.now / 100_000) * 100_000)
  const recent = (moments: readonly number[]): readonly number[] => moments.filter((at) => at > now - MINUTE)
  const [asked, events] = [recent(askedAt), recent(eventsAt)]
  return (
    <div className="asked">
      {[...new Set(asked)].map((at) => (
        <i key={at} style={{ left: `${(3 + (94 * (now - at)) / MINUTE).toFixed(1)}%` }} />
      ))}
      {isWatching ? <u /> : null}
      <p>
        <b>{texts.requests(asked.length)}</b> {texts.lastMinute}
        {isWatching ? (
          <em data-tone={events.length > 0 ? 'now' : undefined}>{texts.openLine(events.length)}</em>
        ) : null}
      </p>
    </div>
  )
}

interface WindowProps {
  readonly conversation: Conversation
  readonly typed: CommandView | undefined
  readonly rows: readonly PrintedRow[]
  /** True for a Pod that only this window knows. */
  isNews(name: string): boolean
  /** True if only the other window knows a Pod. */
  readonly isBehind: boolean
}

function Window({
  conversation: { command, isWatching, objects },
  typed,
  rows,
  isNews,
  isBehind,
}: WindowProps) {
  const texts = useCloseUpTexts().terminals
  return (
    <div className="window" data-anchor={windowAnchor(command)}>
      <strong>{isWatching ? texts.watches : texts.asks}</strong>
      <code className="window-line">$ {typed?.line}</code>
      <div className="window-rows">
        {rows.slice(-MAX_ROWS).map(({ line, name, workload, own, status }) => (
          <code key={line} data-news={isNews(name)}>
            <span>
              <span className="window-workload">{workload}</span>
              {own}
            </span>
            <span>{status}</span>
          </code>
        ))}
        {isBehind ? <em>{texts.behind}</em> : null}
      </div>
      <p>
        <b>{objects}</b> {texts.received}
      </p>
    </div>
  )
}
