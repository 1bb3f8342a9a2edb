// The user's terminal windows as the subject of a step. Each shows a running command, the Pods that it has printed, and its
// requests of the last minute. The chart has a row for each window, with a stroke for a request and a dot for a change.

import './terminal-windows.css'
import type { CommandView, Conversation } from '../../../session/protocol/views.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { WINDOWS } from '../layout/control-plane-places.ts'
import { printedRows } from './printed-rows.ts'

/** The strokes of requests within this time would cover each other. */
const AT_ONCE = 300_000
const MINUTE = 60_000_000
/** The chart spans the quiet minute and the time after it. */
const MIN_SPAN = 66_000_000

interface Window extends Conversation {
  readonly typed: CommandView | undefined
}

/** A place for each window. It is empty until its command begins. */
function useWindows(): readonly (Window | undefined)[] {
  const conversations = useView(({ views }) => views.conversations)
  const terminal = useView(({ stage }) => stage.terminal)
  return Array.from({ length: WINDOWS }, (_, index) => {
    const one = conversations?.[index]
    return one && { ...one, typed: terminal[one.command] }
  })
}

export function Windows() {
  const texts = useTexts().stage.windows
  const windows = useWindows()
  const now = useView(({ clock }) => clock.now)
  const printed = windows.map((one) =>
    printedRows(one?.typed?.printed.map(({ text }) => text).join('') ?? ''),
  )
  const isNews = (name: string): boolean =>
    printed.some((rows) => rows.length > 0 && !rows.some((row) => row.name === name))
  const recent = ({ askedAt }: Window): number => askedAt.filter((at) => at > now - MINUTE).length
  const said = windows.flatMap((one) =>
    one === undefined ? [] : [`${one.typed?.line}: ${recent(one)} ${texts.recent(recent(one))}`],
  )
  return (
    <DiagramItem
      subject={{ kind: 'process', id: 'kubectl' }}
      name={['kubectl', ...said].join(', ')}
      className="windows"
    >
      {windows.map((one, index) =>
        one === undefined ? null : (
          <span key={one.command} className={`window${one.isWatching ? ' is-watching' : ''}`}>
            <span className="window-head">
              <strong>{one.isWatching ? texts.watches : texts.asks}</strong>
              <small>{texts.received(one.objects)}</small>
            </span>
            <code>{one.typed?.line}</code>
            <span className="window-rows">
              {printed[index]?.toReversed().map(({ line, name, workload, own, status }) => (
                <span key={line} className={isNews(name) ? 'is-news' : ''}>
                  <span>
                    <span className="window-workload">{workload}</span>
                    {own}
                  </span>
                  <span>{status}</span>
                </span>
              ))}
            </span>
            <span className="window-count">
              <b>{recent(one)}</b>
              <span>{texts.recent(recent(one))}</span>
            </span>
          </span>
        ),
      )}
    </DiagramItem>
  )
}

export function WindowRequestsChart() {
  const texts = useTexts().stage.windows
  const windows = useWindows()
  const now = useView(({ clock }) => clock.now)
  const from = windows[0]?.askedAt[0] ?? now
  const share = (micros: number): string => `${((micros / Math.max(MIN_SPAN, now - from)) * 100).toFixed(2)}%`
  return (
    <div className="asked" aria-hidden="true">
      {windows.map((one) => {
        if (one === undefined) return null
        const since = one.askedAt.at(-1) ?? now
        return (
          <div key={one.command}>
            <span>{one.isWatching ? texts.watches : texts.asks}</span>
            <i>
              {one.isWatching ? <u style={{ left: share(since - from), width: share(now - since) }} /> : null}
              {[...new Set(one.askedAt)].map((at, index, all) => (
                <b
                  key={at}
                  data-next={at - (all[index - 1] ?? -AT_ONCE) < AT_ONCE || undefined}
                  style={{ left: share(at - from) }}
                />
              ))}
              {[...new Set(one.eventsAt)].map((at) => (
                <em key={at} style={{ left: share(at - from) }} />
              ))}
            </i>
          </div>
        )
      })}
      <small>
        <b /> {texts.request} <u /> {texts.line} <em /> {texts.news}
      </small>
    </div>
  )
}
