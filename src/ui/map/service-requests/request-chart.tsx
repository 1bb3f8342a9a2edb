// The request chart counts all requests to a Service since the first one, including those of skipped seconds. Answered requests
// are above the axis, and lost ones below it. Each column covers the same length of time.

import { useShallow } from 'zustand/react/shallow'
import type { RequestColumns } from '../../../session/protocol/views.ts'
import { textWidth } from '../../design/text-width.ts'
import { useLateTexts, useTranslated } from '../../i18n/use-texts.ts'
import { useTaskStart } from '../../service-requests/task-start.ts'
import { useView } from '../../store/view.ts'
import type { Rect } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'
import { changeIn, namePlaces } from './mark-names.ts'
import { requestedName } from './ways.ts'

/** The least number of columns. They leave room for the next seconds. */
const MIN_COLUMNS = 40
/** Narrower charts show only the two numbers. */
const MIN_FOR_WORDS = 185
/** The fraction of the height above the axis. The rest is for lost requests. */
const ABOVE = 0.58
const HEAD = 26
/** The space for the names of actions. */
const FOOT = 16
/** The size of their letters, as in the style sheets. */
const LETTER = { usual: 13, large: 16 }
/** The room of the two sums, in such letters. */
const SUMS = 17

export function RequestCharts({ layout }: { readonly layout: Layout }) {
  return (
    <svg className="map-charts" width="1" height="1" aria-hidden="true">
      {Object.entries(layout.charts).map(([name, rect]) => (
        <RequestChart key={name} name={name} rect={rect} letter={LETTER[layout.large ? 'large' : 'usual']} />
      ))}
    </svg>
  )
}

function RequestChart({ name, rect, letter }: Pick<MarksProps, 'name' | 'rect' | 'letter'>) {
  const texts = useLateTexts().serviceRequests
  const service = useView((view) => view.views.serviceRequests?.services[requestedName(view, name)])
  const start = useTaskStart()
  if (service === undefined || service.whole.columns.length === 0) return null
  const whole = since(service.whole, start)
  const { columns } = whole
  const served = columns.reduce((sum, { ok }) => sum + ok, 0)
  const lost = columns.reduce((sum, one) => sum + one.lost, 0)
  const most = Math.max(1, ...columns.map(({ ok, lost: bad }) => ok + bad))
  const { x, width } = rect
  const isWide = width > MIN_FOR_WORDS
  const room = rect.height - HEAD - FOOT
  const axis = rect.y + HEAD + room * ABOVE
  const up = room * ABOVE - 3
  const down = room * (1 - ABOVE) - 3
  const step = width / Math.max(MIN_COLUMNS, columns.length)
  const bar = step > 7 ? step - 2.5 : step > 3 ? step - 1 : step
  const paths = { now: '', lost: '' }
  columns.forEach((column, index) => {
    const left = (x + index * step).toFixed(1)
    const all = (column.ok / most) * up
    const bad = (column.lost / most) * down
    const box = (top: number, height: number): string =>
      height <= 0
        ? ''
        : `M${left} ${top.toFixed(1)}h${bar.toFixed(1)}v${height.toFixed(1)}h${(-bar).toFixed(1)}z`
    paths.now += box(axis - 2 - all, all)
    paths.lost += box(axis + 2, bad)
  })
  return (
    <g className="map-chart">
      <path className="map-chart-now" d={paths.now} />
      <path className="map-chart-lost" d={paths.lost} />
      <path className="map-chart-axis" d={`M${x} ${axis}H${x + width}`} />
      <Marks name={name} rect={rect} letter={letter} step={step} whole={whole} />
      <text x={x + width} y={rect.y + 14} className="map-chart-sum">
        <tspan className="map-chart-served">{served}</tspan>
        {isWide ? <tspan dx="5">{texts.served}</tspan> : null}
        <tspan dx="12" className={lost > 0 ? 'map-chart-missed' : 'map-chart-none'}>
          {lost}
        </tspan>
        {isWide ? <tspan dx="5">{texts.lost}</tspan> : null}
      </text>
    </g>
  )
}

/** The columns from the one that contains this second. */
function since({ from, length, columns }: RequestColumns, second: number): RequestColumns {
  const first = Math.max(0, Math.floor((second - from) / length))
  return { from: from + first * length, length, columns: columns.slice(first) }
}

interface MarksProps {
  /** The chart's Service, or Docker's machine. */
  readonly name: string
  readonly rect: Rect
  /** The size of the letters in pixels. */
  readonly letter: number
  readonly step: number
  readonly whole: RequestColumns
}

/** Faults, their ends, and commands that change what runs, each at its second. */
function Marks({ name, rect, letter, step, whole }: MarksProps) {
  const translated = useTranslated()
  const marks = useView(
    useShallow(({ timeline, clock }) => timeline.marks.filter(({ at }) => at <= clock.now)),
  )
  const docker = useView(
    ({ stage }) => Object.values(stage.hosts).find(({ role }) => role === 'docker')?.name,
  )
  const shown = marks.flatMap(({ id, kind, at, label, target = '' }) => {
    const brief = changeIn(label.en)
    const isOfCommand = kind === 'command' && brief !== undefined
    if (kind !== 'fault' && kind !== 'heal' && !isOfCommand) return []
    if ((target.split('/')[0] === docker) !== (name === docker)) return []
    const x = rect.x + ((at / 1_000_000 - whole.from) / whole.length) * step
    if (x < rect.x || x > rect.x + rect.width) return []
    const text = brief ?? translated(label)
    return [
      {
        key: `${id} ${at}`,
        kind,
        x,
        text,
        width: textWidth(text, letter),
      },
    ]
  })
  const places = namePlaces(shown, { ...rect, sums: SUMS * letter })
  const bottom = rect.y + rect.height
  return shown.map((mark) => {
    const place = places.get(mark)
    // Only a line with a name reaches into the row of that name, so none is crossed out.
    const top = place?.isAbove === true ? rect.y + 2 : rect.y + HEAD - 4
    return (
      <g key={mark.key} className={`map-chart-mark is-${mark.kind}`}>
        <path d={`M${mark.x.toFixed(1)} ${top}V${place?.isAbove === false ? bottom : bottom - FOOT}`} />
        {place === undefined ? null : (
          <text x={place.left} y={place.isAbove ? rect.y + 14 : bottom - 2}>
            {mark.text + place.ending}
          </text>
        )}
      </g>
    )
  })
}
