// The legend below the grid. It explains only what the picture has right now, trouble first.

import type { Grid } from './layout/grid.ts'
import type { ApplicationTexts } from './texts.ts'
import { useApplicationTexts } from './texts.ts'

type Sign = keyof ApplicationTexts['legend']

const SIGNS: readonly Sign[] = [
  'down',
  'failing',
  'recorded',
  'coming',
  'failed',
  'unschedulable',
  'answers',
  'running',
  'named',
  'calls',
  'count',
  'starting',
  'unready',
  'terminating',
]

export function Legend({ grid: { rows, lanes } }: { readonly grid: Grid }) {
  const texts = useApplicationTexts().legend
  const marks = rows.flatMap(({ cells }) => cells.flatMap((cell) => cell.marks))
  const present = new Set<string | undefined>([
    ...rows.map(({ label }) => label?.look).filter((look) => look !== 'starting'),
    ...marks.map(({ shape, look }) => (shape === 'count' ? shape : look)),
    ...lanes.map(({ isNamed }) => (isNamed ? 'named' : 'calls')),
  ])
  return (
    <p className="grid-legend" aria-hidden="true">
      {SIGNS.filter((sign) => present.has(sign)).map((sign) => (
        <span key={sign}>
          <i data-sign={sign}>{sign === 'count' ? 7 : null}</i>
          {texts[sign]}
        </span>
      ))}
    </p>
  )
}
