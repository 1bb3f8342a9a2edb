// The head of the grid, which stays while the rows scroll: the clients, the zones, and each node with its switch and its state.

import { useNodeWords } from '../cluster-state/node-words.ts'
import { DiagramItem } from '../diagram/diagram-item.tsx'
import { PowerSwitch, useHasSwitches } from '../diagram/power-switch.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import { nodeLookOf } from '../marks/looks.ts'
import { NodeMark } from '../marks/marks.tsx'
import { useView } from '../store/view.ts'
import { ClientsLabel } from './clients-label.tsx'
import { NARROW_COLUMN } from './layout/columns.ts'
import type { Clients, Column, Grid } from './layout/grid.ts'
import { firstFitting, fittingSize } from './layout/names.ts'
import { useCutFrom } from './network-cuts.ts'
import { styleOf, units } from './places.ts'
import { useApplicationTexts } from './texts.ts'

export function GridHead({ grid }: { readonly grid: Grid }) {
  const texts = useApplicationTexts()
  const { headHeight, columnsY, columns, zones, clients, lineOf, rows } = grid
  const height = headHeight - columnsY
  const last = columns.length - 1
  const waiting = columns[last]
  const hasWaiting = rows.some(({ cells }) => cells.some(({ column }) => column === last))
  const textSize = grid.size === 'large' ? 14 : 12
  return (
    <thead className="grid-head" style={{ height: units(headHeight) }}>
      <tr>
        <td aria-colindex={1} aria-label={clients === null ? texts.grid : undefined}>
          {zones.map((zone) => (
            <span
              key={zone.x}
              className="grid-zone"
              style={styleOf({ ...zone, y: 0, height: headHeight })}
              aria-hidden="true"
            >
              {zone.name}
            </span>
          ))}
          {clients === null ? null : (
            <Corner clients={clients} height={headHeight} lineOf={lineOf} textSize={textSize} />
          )}
        </td>
        {columns.map((column, index) =>
          column.node === null ? null : (
            <NodeHead
              key={column.node}
              {...column}
              node={column.node}
              index={index}
              y={columnsY}
              height={height}
              textSize={textSize}
            />
          ),
        )}
        {waiting === undefined || !hasWaiting ? null : (
          <th
            scope="col"
            aria-colindex={last + 2}
            className={waiting.width < 40 ? 'visually-hidden' : 'grid-column grid-waiting is-empty'}
            style={waiting.width < 40 ? undefined : styleOf({ ...waiting, y: columnsY, height })}
          >
            {texts.noNode}
          </th>
        )}
      </tr>
    </thead>
  )
}

interface CornerProps {
  readonly clients: Clients
  readonly height: number
  readonly lineOf: Grid['lineOf']
  readonly textSize: number
}

function Corner({ clients: { box, x, entrance }, height, lineOf, textSize }: CornerProps) {
  const top = box.y + box.height - 4
  return (
    <>
      <ClientsLabel
        box={box}
        textSize={textSize}
        isCounted={(id) => id in lineOf}
        trunk={{ x, y: top, width: 0, height: height - top }}
      />
      {entrance === null ? null : (
        <DiagramItem
          subject={{ kind: 'object', key: entrance.key }}
          name={`${entrance.kind} ${entrance.text}`}
          className="grid-entrance"
          hasPin={entrance.kind === 'Ingress'}
          style={styleOf(entrance.box)}
        >
          <span>{entrance.kind}</span> <b>{entrance.text}</b>
        </DiagramItem>
      )}
    </>
  )
}

interface NodeHeadProps extends Column {
  readonly node: string
  readonly index: number
  readonly y: number
  readonly height: number
  readonly textSize: number
}

/** Below this height, the head has only the name and one word. */
const LOW_HEAD = 56

function NodeHead({ node: name, x, width, text, index, y, height, textSize }: NodeHeadProps) {
  const texts = useTexts().stage
  const own = useApplicationTexts()
  const words = useNodeWords(name)
  const zone = useView(({ application }) => application?.zones[name])
  const hasSwitch = useHasSwitches()
  const isCutOff = useView(({ stage }) =>
    Object.values(stage.faults).some(({ fault, target }) => fault === 'partition' && target === name),
  )
  const cutFrom = useCutFrom(name)
  const stopped = useView(({ stage }) =>
    Object.values(stage.processes).find(({ host, up, frozen }) => host === name && (!up || frozen)),
  )
  const isUp = words?.host.up !== false
  const node = words?.node
  const troubles = [
    ...(isUp ? [] : [texts.powerless]),
    ...(isUp && isCutOff ? [texts.cutOff] : []),
    ...cutFrom.map(own.cutFrom),
    ...(words?.host.role === 'docker'
      ? [texts.besideCluster]
      : node === undefined
        ? [texts.notInCluster]
        : []),
    ...(words?.notes.filter((note) => note !== texts.cpuFull) ?? []),
    ...(isUp && stopped !== undefined ? [`${stopped.kind} ${stopped.up ? texts.frozen : texts.down}`] : []),
  ]
  const isNarrow = width < NARROW_COLUMN
  const room = width - (isNarrow ? 4 : 20)
  const said = firstFitting(
    [
      troubles.slice(0, 2).join(' · '),
      ...troubles.slice(0, 1),
      ...(isUp ? [] : [own.off]),
      ...(cutFrom.length > 0 ? [texts.cutOff] : []),
    ],
    room,
    textSize,
  )
  const share =
    node === undefined ? 0 : Math.round((100 * node.cpu.requested) / Math.max(1, node.cpu.allocatable))
  const load = firstFitting([own.cpu(share), `${share}%`], room - 30, textSize)
  const isLow = height < LOW_HEAD
  const isBad =
    !isUp || isCutOff || cutFrom.length > 0 || (node !== undefined && node.ready !== 'True' && !node.isNew)
  return (
    <NodeMark
      as="th"
      look={nodeLookOf(isUp, node)}
      scope="col"
      aria-colindex={index + 2}
      aria-label={[words?.said ?? name, ...(zone === undefined ? [] : [zone])].join(', ')}
      className="grid-column grid-node"
      data-narrow={isNarrow}
      data-low={isLow}
      style={styleOf({ x, y, width, height })}
    >
      <DiagramItem
        subject={{ kind: 'host', name }}
        name={words?.said ?? name}
        className="grid-node-name"
        title={name}
      >
        <strong style={{ fontSize: units(isNarrow ? fittingSize(text, width - 4, 12, 14) : 16) }}>
          {text}
        </strong>
        {said !== '' ? (
          <small data-tone={isBad ? 'bad' : 'plain'}>{said}</small>
        ) : isLow || !isUp || node === undefined ? null : (
          <small className="grid-load" title={own.reserved}>
            <i>
              <i style={{ width: `${Math.min(100, share)}%` }} />
            </i>
            {load}
          </small>
        )}
      </DiagramItem>
      {hasSwitch && words !== null && !(isLow && isNarrow) ? (
        <PowerSwitch host={name} className={isNarrow ? 'grid-switch is-round' : 'grid-switch'} />
      ) : null}
    </NodeMark>
  )
}
