// An invisible list over the diagram that makes its rows accessible to pointers, keyboards and screen
// readers. Clicking a row selects its event, and clicking its number seeks to it.

import type { KeyboardEvent, MouseEvent } from 'react'
import { useRef, useState } from 'react'
import { Button } from '../../design/controls/button.tsx'
import { request } from '../../store/backend.ts'
import { goToEvent } from '../../store/go-to.ts'
import { hover, select } from '../../store/selection.ts'
import { TIME_COLUMN_EMS } from './layout.ts'
import type { PlacedRow } from './place-row.ts'
import type { SequenceRenderProps } from './sequence-diagram.tsx'
import { describeRow, formatRowTime } from './sequence-labels.ts'

/** Returns the index of the row that `key` navigates to, or null if it isn't a navigation key. */
export function getRowIndexForKey(key: string, index: number, count: number): number | null {
  switch (key) {
    case 'ArrowDown':
      return Math.min(count - 1, index + 1)
    case 'ArrowUp':
      return Math.max(0, index - 1)
    case 'Home':
      return 0
    case 'End':
      return count - 1
    default:
      return null
  }
}

/**
 * Seeks to the row's time. If the row is a milestone, the lesson moves to that milestone, simulating ahead if
 * necessary.
 */
function seekToRow({ row }: PlacedRow): void {
  if (row.milestone !== null) request('seek', { step: row.milestone })
  else goToEvent(row.seq)
}

const selectRow = ({ row }: PlacedRow): void => {
  // A future step has no event yet.
  if (row.seq !== 0) select({ kind: 'event', seq: row.seq })
}

export function RowList({ view, layout, texts, language }: SequenceRenderProps) {
  const { rows, fontSize, width, isNarrow } = layout
  const list = useRef<HTMLOListElement>(null)
  const [focusedId, setFocusedId] = useState<string | null>(null)
  const currentIndex = rows.findIndex(({ row }) => row.state === 'now')
  const focusedIndex = rows.findIndex(({ row }) => row.id === focusedId)
  const tabStop = focusedIndex >= 0 ? focusedIndex : Math.max(0, currentIndex)
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const next = getRowIndexForKey(event.key, tabStop, rows.length)
    if (next === null) return
    event.preventDefault()
    const isSeekButton = event.target instanceof Element && event.target.classList.contains('sequence-seek')
    list.current?.children[next]
      ?.querySelector<HTMLElement>(isSeekButton ? '.sequence-seek' : '.sequence-select')
      ?.focus()
  }
  // Clicking the time column also seeks. Keyboard users can do the same with the number button.
  const onClick = (event: MouseEvent<HTMLElement>, placedRow: PlacedRow): void => {
    const isPointerClick = event.detail > 0
    const isInTimeColumn =
      !isNarrow && isPointerClick && event.nativeEvent.offsetX > width - TIME_COLUMN_EMS * fontSize
    if (isInTimeColumn) seekToRow(placedRow)
    else selectRow(placedRow)
  }
  return (
    <ol ref={list} className="sequence-rows" aria-label={texts.steps} onKeyDown={onKeyDown}>
      {rows.map((placedRow, index) => {
        const { row, top, height, x } = placedRow
        const description = describeRow(row, view, texts, language)
        const tabIndex = index === tabStop ? 0 : -1
        const numberWidth = 2 * fontSize
        return (
          <li
            key={row.id}
            style={{ top, height }}
            aria-current={row.state === 'now' ? 'step' : undefined}
            onFocus={() => setFocusedId(row.id)}
            onPointerEnter={() => hover(row.seq === 0 ? null : { kind: 'event', seq: row.seq })}
            onPointerLeave={() => hover(null)}
          >
            <Button
              variant="plain"
              className="sequence-select"
              data-stage-item={`row ${row.id}`}
              tabIndex={tabIndex}
              aria-label={description}
              onClick={(event) => onClick(event, placedRow)}
            />
            <Button
              variant="plain"
              className="sequence-seek"
              data-stage-item={`moment ${row.id}`}
              tabIndex={tabIndex}
              style={{ left: x - numberWidth / 2, top: 0, width: numberWidth, height }}
              aria-label={texts.goTo(
                [formatRowTime(row, view.start), row.label[language]].filter(Boolean).join(' '),
              )}
              onClick={() => seekToRow(placedRow)}
            />
          </li>
        )
      })}
    </ol>
  )
}
