// Draws the wires of a row. Wires of one look are one path, so their shared trunk is painted once.

import { groupBy } from '../../session/protocol/group-by.ts'
import type { Wire } from './layout/grid.ts'
import { pathThrough } from './places.ts'

/** What works is drawn last, so that the shared trunk has its colour. */
const LAYERS: readonly Wire['look'][] = ['faint', 'starting', 'down', 'lost', 'live']

const CORNER = 9
/** Half the length of the bar that ends the line of a Service that is down. */
const STOP = 5

function pathOf({ points, look }: Wire): string {
  return pathThrough(points, CORNER) + (look === 'down' ? `m0 ${-STOP}v${2 * STOP}` : '')
}

export function Wires({ wires }: { readonly wires: readonly Wire[] }) {
  const byLook = groupBy(wires, ({ look }) => look)
  const layers = LAYERS.flatMap((look) => {
    const own = byLook.get(look)
    return own === undefined ? [] : [{ look, path: own.map(pathOf).join('') }]
  })
  return (
    <>
      <path
        data-look="bridge"
        d={layers.flatMap(({ look, path }) => (look === 'faint' ? [] : path)).join('')}
      />
      {layers.map(({ look, path }) => (
        <path key={look} data-look={look} d={path} />
      ))}
    </>
  )
}
