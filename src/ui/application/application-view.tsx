// The Application view: a Service is a line, a node is a column, and a Pod sits where they cross. `layout/` decides every place and
// every word, and the components only draw them. Arrow keys move from item to item.

import '../diagram/diagram-item.css'
import './application.css'
import type { CSSProperties, UIEvent } from 'react'
import { memo, useCallback, useEffect, useRef, useState } from 'react'
import type { StageView } from '../../session/protocol/views.ts'
import { Input } from '../design/controls/field.tsx'
import { useSize } from '../design/use-size.ts'
import { moveFocus } from '../diagram/arrow-focus.ts'
import { ContextMenuLayer } from '../diagram/context-menu/menu-layer.tsx'
import { FirstTabStop } from '../diagram/tab-stop.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { nodeLookOf } from '../marks/looks.ts'
import { NodeMark } from '../marks/marks.tsx'
import { RequestStrip } from '../service-requests/request-strip.tsx'
import { WalkingClients } from '../service-requests/walking-clients.tsx'
import { request } from '../store/host.ts'
import { useMode } from '../store/mode.ts'
import { rememberLast } from '../store/remember-last.ts'
import { select, subjectKey } from '../store/selection.ts'
import { followed, useView } from '../store/view.ts'
import { ControlStrip } from './control-strip.tsx'
import { GridHead } from './grid-head.tsx'
import { GridRow } from './grid-row.tsx'
import { HopCaption } from './hop-caption.tsx'
import { Lanes } from './lanes.tsx'
import type { Column, Grid } from './layout/grid.ts'
import { Legend } from './legend.tsx'
import { Monolith } from './monolith.tsx'
import { useCutFrom } from './network-cuts.ts'
import { styleOf, units } from './places.ts'
import { wayOf } from './request-ways.ts'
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
        <RequestStrip isLow />
      </section>
      <ContextMenuLayer />
    </>
  )
}

/** With more rows, the browser paints only those in sight. */
const MANY_ROWS = 30

/** By `namespace/name`. */
const uidsOf = rememberLast(
  (pods: StageView['pods']) =>
    new Map(Object.values(pods).map(({ namespace, name, uid }) => [`${namespace}/${name}`, uid])),
)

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
            {columns.map(({ node, ...column }) => {
              const style = styleOf({ ...column, y: 0, height: bodyHeight - 3 })
              if (node === null)
                return column.width < 40 ? null : (
                  <i key="" className="grid-column is-foot is-empty" style={style} />
                )
              const look = nodeLookOf(hosts[node]?.up !== false, nodes[node])
              return <NodeMark key={node} look={look} className="grid-column is-foot" style={style} />
            })}
            {columns.map((column, index) => (
              <Cut key={column.node} column={column} next={columns[index + 1]} height={bodyHeight} />
            ))}
            <Lanes grid={grid} />
            <WalkingClients
              size={grid.size === 'large' ? 'medium' : 'small'}
              scale={grid.scale}
              isDrawn={(service) => service in grid.lineOf}
              wayOf={(request) =>
                wayOf(grid, request, (pod) => uidsOf(useView.getState().stage.pods).get(pod))
              }
            />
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

/** A red wall between two neighbours that can't reach each other. Other pairs say so only in their heads. */
function Cut({
  column,
  next,
  height,
}: {
  readonly column: Column
  readonly next: Column | undefined
  readonly height: number
}) {
  const isCut = useCutFrom(column.node ?? '').includes(next?.node ?? '')
  const x = (column.x + column.width + (next?.x ?? 0)) / 2
  return isCut ? (
    <i className="grid-cut" style={styleOf({ x: x - 4, y: 0, width: 8, height: height - 3 })} />
  ) : null
}

function clearOnGround(target: EventTarget): void {
  if (target instanceof Element && target.closest('button, .grid-details') === null) select(null)
}
