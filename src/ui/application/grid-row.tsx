// One row of the grid: a workload, a Service without one, or the folded workloads of a namespace.

import './rows.css'
import { memo, useEffect, useRef } from 'react'
import { Button } from '../design/controls/button.tsx'
import { DiagramItem } from '../diagram/diagram-item.tsx'
import { ServiceMark } from '../marks/marks.tsx'
import { arrowHead } from '../marks/paths.ts'
import { ServiceWires } from '../marks/wires.tsx'
import { GateCard } from './gate-card.tsx'
import { GridPod } from './grid-pod.tsx'
import type { Arc, Column, Details, Head, Label, Point, Row } from './layout/grid.ts'
import { styleOf, units } from './places.ts'
import { useApplicationTexts } from './texts.ts'

interface RowProps {
  readonly row: Row
  readonly columns: readonly Column[]
  readonly width: number
  onFold(namespace: string, isOpen: boolean): void
}

function Drawn({ row, columns, width, onFold }: RowProps) {
  const { y, height, label, fold, note, heads, gates, wires, cells, arcs, details } = row
  const origin = { x: 0, y }
  const drawing = { viewBox: `0 ${y} ${width} ${height}`, style: styleOf({ x: 0, y: 0, width, height }) }
  return (
    <tr
      aria-label={row.name}
      className="grid-row"
      data-dim={row.isDim}
      style={styleOf({ ...origin, width, height })}
    >
      <th
        scope="row"
        aria-colindex={1}
        style={styleOf({ ...origin, width: columns[0]?.x ?? 0, height }, origin)}
      >
        {heads.map(({ key, set }) =>
          set === null ? null : <i key={key} className="grid-band" style={styleOf(set.band, origin)} />,
        )}
        {fold === null ? null : (
          <i
            className="grid-fold-band"
            style={styleOf({ ...fold.box, width: (columns.at(-1)?.x ?? 0) - fold.box.x }, origin)}
          />
        )}
        {wires.every(({ look }) => look === 'unlisted') ? null : (
          <ServiceWires className="grid-wires" wires={wires} {...drawing} />
        )}
        {fold === null ? null : (
          <Button
            variant="plain"
            className="grid-fold"
            style={styleOf(fold.box, origin)}
            aria-expanded={fold.isOpen}
            onClick={() => onFold(fold.namespace, !fold.isOpen)}
          >
            {fold.text}
          </Button>
        )}
        {gates.map((gate) => (
          <GateCard key={gate.box.y} gate={gate} origin={origin} />
        ))}
        {label === null ? null : <RowLabel label={label} origin={origin} />}
        {heads.map((head) => (
          <BandHead key={head.key} head={head} origin={origin} />
        ))}
        {note === null ? null : (
          <span className="grid-note" data-tone={note.tone} style={styleOf(note.box, origin)}>
            {note.text}
          </span>
        )}
        {arcs.length === 0 ? null : (
          <svg className="grid-arcs" aria-hidden="true" {...drawing}>
            {arcs.map(drawArc)}
          </svg>
        )}
        {details === null ? null : <RowDetails details={details} origin={origin} />}
      </th>
      {cells.map(({ column: index, marks }) => {
        const { node = null, x = 0, width: own = 0 } = columns[index] ?? {}
        return (
          <td key={node} aria-colindex={index + 2} style={styleOf({ x, y, width: own, height }, origin)}>
            {marks.map((mark) => (
              <GridPod key={mark.id} mark={mark} node={node} origin={{ x, y }} />
            ))}
          </td>
        )
      })}
    </tr>
  )
}

// cache: the layout makes all rows again for each change, and most of them are as before.
const texts = new WeakMap<object, string>()

function textOf(value: object): string {
  const text = texts.get(value) ?? JSON.stringify(value)
  texts.set(value, text)
  return text
}

export const GridRow = memo(
  Drawn,
  (a, b) => a.width === b.width && textOf(a.row) === textOf(b.row) && textOf(a.columns) === textOf(b.columns),
)

function RowLabel({ label, origin }: { readonly label: Label; readonly origin: Point }) {
  const { box, key, name, look, text, fontSize, above, below } = label
  const item = {
    subject: { kind: 'object', key } as const,
    name,
    ...(text.includes('…') && { title: key.slice(key.lastIndexOf('/') + 1) }),
    hasPin: !key.startsWith('pods/'),
  }
  const words = (
    <>
      {above === '' ? null : <small>{above}</small>}
      <strong style={{ fontSize: units(fontSize) }}>{text}</strong>
      {below === '' ? null : <small>{below}</small>}
    </>
  )
  return look === 'workload' || look === 'deleted' ? (
    <DiagramItem {...item} className={`grid-label grid-workload is-${look}`} style={styleOf(box, origin)}>
      {words}
    </DiagramItem>
  ) : (
    <ServiceMark
      item={item}
      look={look}
      size={box.height > 40 ? 'medium' : 'small'}
      className="grid-label"
      style={styleOf(box, origin)}
    >
      {words}
    </ServiceMark>
  )
}

function BandHead({
  head: { box, centreY, key, name, above, below, set },
  origin,
}: {
  readonly head: Head
  readonly origin: Point
}) {
  const { sets } = useApplicationTexts()
  return (
    <DiagramItem
      subject={{ kind: 'object', key }}
      name={name}
      className={set === null ? 'grid-words' : 'grid-words is-set'}
      hasPin={false}
      style={{ ...styleOf(box, origin), gridTemplateRows: `${units(centreY - box.y)} 1fr` }}
    >
      <span>
        {above.map((text) => (
          <span key={text}>{text}</span>
        ))}
      </span>
      <span>
        {set === null ? null : (
          <span className="grid-wanted" data-tone={set.before === null ? 'plain' : 'now'}>
            <small>{sets.wants}</small>
            {set.before === null ? null : <s>{set.before}</s>}
            <em>{set.wanted}</em>
          </span>
        )}
        {below.map(({ text, tone }) => (
          <span key={text} data-tone={tone}>
            {text}
          </span>
        ))}
      </span>
    </DiagramItem>
  )
}

const ARC_RISE = 16

function drawArc({ from, to, tone }: Arc) {
  const bend = { x: (from.x + to.x) / 2, y: Math.min(from.y, to.y) - ARC_RISE }
  return (
    <g key={`${from.x} ${from.y} ${to.x} ${to.y}`} data-tone={tone}>
      <path d={`M${from.x} ${from.y}Q${bend.x} ${bend.y} ${to.x} ${to.y}`} />
      <path d={arrowHead(bend, to, 7)} />
    </g>
  )
}

function RowDetails({
  details: { box, lines },
  origin,
}: {
  readonly details: Details
  readonly origin: Point
}) {
  const card = useRef<HTMLDivElement>(null)
  useEffect(() => {
    card.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  return (
    <div ref={card} className="grid-details" style={styleOf(box, origin)}>
      {lines.map(({ title, box: titleBox, chips }) => (
        <div key={title}>
          <b style={styleOf(titleBox, box)}>{title}</b>
          {chips.map(({ box: own, key, kind, text, name }) =>
            key === null ? (
              <span key={`${own.x} ${own.y}`} className="grid-said" title={name} style={styleOf(own, box)}>
                {text}
              </span>
            ) : (
              <DiagramItem
                key={`${own.x} ${own.y}`}
                subject={{ kind: 'object', key }}
                name={name}
                className="grid-chip"
                hasPin={false}
                style={styleOf(own, box)}
              >
                {kind === '' ? null : <span>{kind}</span>} <b>{text}</b>
              </DiagramItem>
            ),
          )}
        </div>
      ))}
    </div>
  )
}
