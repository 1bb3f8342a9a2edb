// The virtualized event table, which renders only the visible rows. One row at a time is focusable. The arrow
// keys move the focus and selection, and Enter seeks to the event.

import type { KeyboardEvent } from 'react'
import { useEffect, useRef, useState } from 'react'
import type { Row } from '../../../../session/protocol/views.ts'
import { Button } from '../../../design/controls/button.tsx'
import { useParticipantsFormatter } from '../../../design/event-participants.ts'
import { useRowMask } from '../../../design/masked-row.ts'
import { useExactTimeFormatter } from '../../../design/time-formatters.ts'
import { useLazyTexts, useTranslate } from '../../../i18n/use-texts.ts'
import { goToEvent } from '../../../store/go-to.ts'
import { hover, select, useEmphasis, useSelection } from '../../../store/selection.ts'
import { useView } from '../../../store/view.ts'
import type { RowSource, RowsSnapshot } from './row-source.ts'
import { useVirtualScroll } from './use-virtual-scroll.ts'
import { OVERSCAN, ROW_HEIGHT } from './windowing.ts'

/** The rows that stay visible after Page Up or Page Down. */
const PAGE_OVERLAP_ROWS = 2
/** `aria-rowindex` starts at 1, which is the header. */
const FIRST_ARIA_ROW_INDEX = 2

interface EventTableProps {
  readonly source: RowSource
  readonly snapshot: RowsSnapshot
}

export function EventTable({ source, snapshot }: EventTableProps) {
  const texts = useLazyTexts().events
  const virtualScroll = useVirtualScroll(source, snapshot, ROW_HEIGHT)
  const { scroller, range, startIndex, isFollowing, follow, scrollToRow, onScroll } = virtualScroll
  const [activeIndex, setActiveIndex] = useState<number | null>(null)
  const shouldFocus = useRef(false)
  const { total, cursor, rowAt, timeOf } = snapshot
  const redact = useRowMask()
  const selectedObject = useSelectedObject()
  // The tab stop must be a rendered row. Prefer the active row, then the row at the cursor, then the first
  // rendered row.
  const focusableIndex = [activeIndex ?? -1, cursor].find(
    (index) => index >= range.first && index < range.end,
  )
  const tabStop = focusableIndex ?? range.first

  useEffect(() => {
    if (!shouldFocus.current || activeIndex === null) return
    const button = scroller.current?.querySelector<HTMLButtonElement>(`[data-index="${activeIndex}"] button`)
    if (button === null || button === undefined) return
    shouldFocus.current = false
    button.focus({ preventScroll: true })
  })

  const moveFocusTo = (index: number): void => {
    const next = Math.min(total - 1, Math.max(startIndex, index))
    shouldFocus.current = true
    setActiveIndex(next)
    scrollToRow(next)
    const row = rowAt(next)
    if (row !== undefined) select({ kind: 'event', seq: row.seq })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const visibleRowCount = range.end - range.first - 2 * OVERSCAN
    const pageSize = Math.max(1, visibleRowCount - PAGE_OVERLAP_ROWS)
    const target = {
      ArrowUp: tabStop - 1,
      ArrowDown: tabStop + 1,
      PageUp: tabStop - pageSize,
      PageDown: tabStop + pageSize,
      Home: startIndex,
      End: total - 1,
    }[event.key]
    // Elsewhere these keys control playback, but the table handles them while a row has focus.
    if (target !== undefined || event.key === ' ' || event.key === 'Enter') event.stopPropagation()
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    moveFocusTo(target)
  }

  const indexes = Array.from({ length: range.end - range.first }, (_, offset) => range.first + offset)
  return (
    <>
      <div className="events-scroll" ref={scroller} onScroll={onScroll}>
        {/* The padding takes up the space of the rows that aren't rendered. */}
        <div
          style={{
            paddingTop: (range.first - startIndex) * ROW_HEIGHT,
            // Add one extra row so that scrolling can stop on a row boundary at the end of the table too.
            paddingBottom: (total - range.end + 1) * ROW_HEIGHT,
          }}
        >
          <table className="events-table mono" aria-rowcount={total + 1} onKeyDown={onKeyDown}>
            <caption className="visually-hidden">{texts.table}</caption>
            <thead>
              <tr aria-rowindex={1}>
                {(['time', 'way', 'label', 'detail', 'cause'] as const).map((column) => (
                  <th scope="col" key={column} className={`events-${column}`}>
                    {texts[column]}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {indexes.map((index) => (
                <EventRow
                  key={index}
                  index={index}
                  row={redactIfLoaded(rowAt(index), redact)}
                  timeOf={timeOf}
                  selectedObject={selectedObject}
                  timing={index === cursor ? 'now' : index > cursor ? 'future' : 'past'}
                  isTabStop={index === tabStop}
                  onActivate={setActiveIndex}
                />
              ))}
            </tbody>
          </table>
        </div>
      </div>
      {!isFollowing && (
        <Button variant="primary" size="small" className="events-follow" onClick={follow}>
          {texts.follow} <span aria-hidden="true">↓</span>
        </Button>
      )}
    </>
  )
}

const redactIfLoaded = (row: Row | undefined, redact: (row: Row) => Row): Row | undefined =>
  row === undefined ? undefined : redact(row)

interface EventRowProps {
  readonly index: number
  readonly row: Row | undefined
  readonly timing: 'past' | 'now' | 'future'
  readonly isTabStop: boolean
  readonly timeOf: RowsSnapshot['timeOf']
  readonly selectedObject: string | null
  readonly onActivate: (index: number) => void
}

function EventRow({ index, row, timing, isTabStop, timeOf, selectedObject, onActivate }: EventRowProps) {
  const texts = useLazyTexts().events
  const emphasis = useEmphasis(row === undefined ? 'none' : `event ${row.seq}`)
  const formatTime = useExactTimeFormatter()
  const formatRoute = useParticipantsFormatter()
  if (row === undefined)
    return (
      <tr
        className="events-row"
        data-index={index}
        aria-rowindex={FIRST_ARIA_ROW_INDEX + index}
        aria-busy="true"
      >
        <td colSpan={5}>…</td>
      </tr>
    )
  const activate = (): void => {
    onActivate(index)
    goToEvent(row.seq)
  }
  return (
    <tr
      className="events-row"
      data-index={index}
      data-place={timing}
      data-level={row.level}
      data-emphasis={emphasis}
      data-ok={row.ok}
      data-related={(row.object !== null && row.object === selectedObject) || undefined}
      aria-rowindex={FIRST_ARIA_ROW_INDEX + index}
      aria-current={timing === 'now' ? 'true' : undefined}
      onPointerEnter={() => hover({ kind: 'event', seq: row.seq })}
      onPointerLeave={() => hover(null)}
    >
      <td className="events-time">{formatTime(row.at)}</td>
      <td className="events-way">{formatRoute(row)}</td>
      <td className="events-label">
        <Button
          variant="plain"
          className="events-row-button"
          tabIndex={isTabStop ? 0 : -1}
          onClick={activate}
        >
          {!row.ok && (
            <>
              <span aria-hidden="true">✕ </span>
              <span className="visually-hidden">{texts.failed} </span>
            </>
          )}
          {row.label}
        </Button>
        {row.milestone !== null && <MilestoneChip id={row.milestone} />}
      </td>
      <td className="events-detail">{row.detail}</td>
      <td className="events-cause">
        <CauseButton cause={row.cause} at={timeOf(row.cause)} />
      </td>
    </tr>
  )
}

/**
 * Shows the milestone's number if its ID is numeric, as in the Pod creation scenario, and its short name
 * otherwise.
 */
function MilestoneChip({ id }: { readonly id: string }) {
  const texts = useLazyTexts().events
  const translate = useTranslate()
  const chapters = useView(({ scenario }) => scenario?.chapters)
  const step = chapters?.flatMap(({ milestones }) => milestones).find((milestone) => milestone.id === id)
  const isNumber = step === undefined || /^[\d.]+$/.test(id)
  return <span className="events-step">{isNumber ? texts.milestone(id) : translate(step.short)}</span>
}

/**
 * Returns the key of the selected object in the format of `Row.object`. A Pod that is selected by UID is
 * resolved to its key.
 */
function useSelectedObject(): string | null {
  const selected = useSelection((selection) => selection.selected)
  const pod = useView(({ diagram }) => (selected?.kind === 'pod' ? diagram.pods[selected.uid] : undefined))
  if (selected?.kind === 'object') return selected.key
  return pod === undefined ? null : `pods/${pod.namespace}/${pod.name}`
}

/** @param at the time of the causing event. If its row isn't loaded, its `seq` is shown instead. */
function CauseButton({ cause, at }: { readonly cause: number; readonly at: number | undefined }) {
  const texts = useLazyTexts().events
  const formatTime = useExactTimeFormatter()
  const name = at === undefined ? `#${cause}` : formatTime(at)
  return cause <= 0 ? null : (
    <Button
      variant="plain"
      className="events-cause-button"
      tabIndex={-1}
      title={texts.goToCause(name)}
      aria-label={texts.goToCause(name)}
      onClick={() => goToEvent(cause)}
      onPointerEnter={() => hover({ kind: 'event', seq: cause })}
    >
      {texts.causedBy(name)}
    </Button>
  )
}
