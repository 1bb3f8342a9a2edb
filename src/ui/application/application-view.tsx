// The Application view: a Service is a line, a node is a column, and a Pod sits where they cross. `layout/` decides every place and
// every word, and the components only draw them. Arrow keys move from item to item.

import '../diagram/diagram-item.css'
import './application.css'
import type { CSSProperties, UIEvent } from 'react'
import { memo, useCallback, useEffect, useRef, useState } from 'react'
import { Input } from '../design/controls/field.tsx'
import { useSize } from '../design/use-size.ts'
import { moveFocus } from '../diagram/arrow-focus.ts'
import { ContextMenuLayer } from '../diagram/context-menu/menu-layer.tsx'
import { FirstTabStop } from '../diagram/tab-stop.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { request } from '../store/host.ts'
import { useMode } from '../store/mode.ts'
import { select, subjectKey } from '../store/selection.ts'
import { followed, useView } from '../store/view.ts'
import { ClientDots } from './client-dots.tsx'
import { ControlStrip } from './control-strip.tsx'
import { GridHead } from './grid-head.tsx'
import { GridRow } from './grid-row.tsx'
import { HopCaption } from './hop-caption.tsx'
import { Lanes } from './lanes.tsx'
import type { Grid } from './layout/grid.ts'
import { Legend } from './legend.tsx'
import { Monolith } from './monolith.tsx'
import { styleOf, units } from './places.ts'
import { useApplicationTexts } from './texts.ts'
import { useGrid } from './use-grid.ts'

export function ApplicationView() {
  const texts = useApplicationTexts()
  const name = useTexts().stage.stage
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const [filter, setFilter] = useState('')
  const [folds, setFolds] = useState<Readonly<Record<string, boolean>>>({})
  const [scrolled, setScrolled] = useState(0)
  const grid = useGrid(size, { filter, folds })
  const isLab = useMode(({ lab }) => lab)
  const isTaught = useView((view) => followed(view) !== null) && !isLab
  const isDirected = useView(({ scenario }) => scenario?.hasSteps !== true) && isTaught
  const hasTools = useView(({ practice }) => practice === null) && !isDirected
  useEffect(() => request('showGrid'), [])
  const fold = useCallback(
    (namespace: string, isOpen: boolean) => setFolds((all) => ({ ...all, [namespace]: isOpen })),
    [],
  )
  const onScroll = ({ currentTarget }: UIEvent): void => setScrolled(currentTarget.scrollTop)
  const seen = grid === null || size === null ? 0 : (size.height + scrolled) / grid.scale - grid.headHeight
  const below = grid?.rows.filter(({ y }) => y + 12 > seen).length ?? 0
  return (
    <>
      <section
        id="stage"
        className="application"
        aria-label={name}
        aria-busy={grid === null}
        data-size={grid?.size}
        data-strip={hasTools}
        data-fault-marks=""
        style={{ '--unit': `${grid?.scale ?? 1}px` } as CSSProperties}
        onKeyDown={(event) => moveFocus(event.nativeEvent, event.currentTarget)}
      >
        <FirstTabStop
          value={subjectKey({ kind: 'host', name: grid?.columns[0]?.node ?? grid?.side?.host ?? '' })}
        >
          {hasTools ? (
            <div className="application-top">
              {filter !== '' || (grid?.size === 'small' && grid.rows.length > 4) ? (
                <Input
                  className="application-filter"
                  type="search"
                  size="small"
                  aria-label={texts.find}
                  placeholder={texts.find}
                  value={filter}
                  onChange={({ target }) => setFilter(target.value)}
                />
              ) : null}
              <ControlStrip />
            </div>
          ) : null}
          <div
            ref={room}
            className="application-room"
            style={{ scrollPaddingTop: units(grid?.headHeight ?? 0) }}
            onScroll={onScroll}
          >
            {grid === null ? null : <Sheet grid={grid} onFold={fold} />}
          </div>
        </FirstTabStop>
        {hasTools || isTaught ? (
          <div className="application-foot">
            {isTaught ? <HopCaption /> : grid === null ? null : <Legend grid={grid} />}
            {below === 0 ? null : <b className="application-more">{texts.moreRows(below)}</b>}
          </div>
        ) : null}
      </section>
      <ContextMenuLayer />
    </>
  )
}

/** With more rows, the browser paints only those in sight. */
const MANY_ROWS = 30

interface SheetProps {
  readonly grid: Grid
  onFold(namespace: string, isOpen: boolean): void
}

/** ARIA lets a table be a grid, which gets the arrow keys from a screen reader. Biome doesn't know that, so its rule is off here. */
const Sheet = memo(function Sheet({ grid, onFold }: SheetProps) {
  const texts = useApplicationTexts()
  const { width, bodyHeight, columns, rows, zones, side } = grid
  const hosts = useView(({ stage }) => stage.hosts)
  const nodes = useView(({ stage }) => stage.nodes)
  const columnsX = columns[0]?.x ?? 0
  const hasGrid = side === null || rows.length > 0
  return (
    <div
      className="grid-sheet"
      style={{ width: units(width) }}
      onPointerDown={({ target }) => clearOnGround(target)}
    >
      {side === null ? null : <Monolith side={side} size={grid.size} />}
      {hasGrid ? (
        <>
          <div className="grid-ground" style={{ top: units(grid.headHeight) }} aria-hidden="true">
            {zones.map((zone) => (
              <i
                key={zone.x}
                className="grid-zone is-foot"
                style={styleOf({ ...zone, y: 0, height: bodyHeight })}
              />
            ))}
            {columns.map(({ node, x, width: own }) =>
              node === null && own < 40 ? null : (
                <i
                  key={node}
                  className="grid-column is-foot"
                  data-state={
                    node === null
                      ? 'none'
                      : hosts[node]?.up === false
                        ? 'dark'
                        : nodes[node]?.unschedulable
                          ? 'cordoned'
                          : 'up'
                  }
                  style={styleOf({ x, width: own, y: 0, height: bodyHeight - 3 })}
                />
              ),
            )}
            <Lanes grid={grid} />
            <ClientDots grid={grid} />
          </div>
          <table
            role="grid"
            className="grid-table"
            aria-label={texts.grid}
            aria-colcount={columns.length + 1}
            aria-readonly="true"
          >
            <GridHead grid={grid} />
            <tbody data-many={rows.length > MANY_ROWS} style={{ height: units(bodyHeight) }}>
              {rows.map((row) => (
                <GridRow key={row.id} row={row} columns={columns} width={width} onFold={onFold} />
              ))}
            </tbody>
          </table>
        </>
      ) : null}
      {rows.length > 0 || side !== null || columnsX < 130 ? null : (
        <p className="grid-empty" style={{ width: units(columnsX - 36), top: units(grid.headHeight) }}>
          <b>{texts.empty}</b>
          {texts.emptyHint}
        </p>
      )}
    </div>
  )
})

function clearOnGround(target: EventTarget): void {
  if (target instanceof Element && target.closest('button, .grid-details') === null) select(null)
}
