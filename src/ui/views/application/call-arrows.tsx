// Draws the call arrows in the grid's margin and from a proxy. A solid arrow is an observed or declared call,
// and a dotted arrow is only a reference in configuration. Only solid arrows turn red on failure.

import { buildArrowHead, buildRoundedPath } from '../../drawing/shapes/geometry.ts'
import { toBoxStyle, units } from './box-style.ts'
import type { CallArrow, Grid } from './layout/grid.ts'
import { CLIENTS } from './layout/grid.ts'

/**
 * Arrows from the same caller partly overlap. Healthy arrows are drawn last, so that the shared segment has
 * their color.
 */
function getDrawOrder({ isDimmed, isReferenceOnly, isFailing }: CallArrow): number {
  if (isDimmed) return 0
  if (isReferenceOnly) return 1
  return isFailing ? 2 : 3
}

export function CallArrows({ grid: { arrows, width, height, preset } }: { readonly grid: Grid }) {
  const headSize = preset.size === 'XS' ? 7 : 9
  return (
    <>
      <svg
        className="grid-arrows"
        viewBox={`0 0 ${width} ${height}`}
        style={toBoxStyle({ x: 0, y: 0, width, height })}
        aria-hidden="true"
      >
        {arrows
          .toSorted((a, b) => getDrawOrder(a) - getDrawOrder(b))
          .map(({ id, from, points, isReferenceOnly, isFailing, isDimmed, isDropped }) => {
            const [first, secondToLast, last] = [points[0], points.at(-2), points.at(-1)]
            if (first === undefined || secondToLast === undefined || last === undefined) return null
            return (
              <g
                key={id}
                data-named={isReferenceOnly}
                data-tone={isFailing ? 'bad' : 'plain'}
                data-dim={isDimmed}
              >
                <path className="grid-arrow" d={buildRoundedPath(points, headSize + 2)} />
                {from === CLIENTS ? null : <circle cx={first.x} cy={first.y} r={headSize / 2.4} />}
                {isDropped ? (
                  <g transform={`translate(${last.x} ${last.y}) scale(0.9)`}>
                    <circle r="11" />
                    <path className="grid-cross" d="M-4.500-4.500 4.500 4.500M4.500-4.500-4.500 4.500" />
                  </g>
                ) : (
                  <path d={buildArrowHead(secondToLast, last, headSize)} />
                )}
              </g>
            )
          })}
      </svg>
      {arrows.map(({ id, label, isFailing }) =>
        label === null ? null : (
          <b
            key={id}
            className="grid-arrow-label"
            data-tone={isFailing ? 'bad' : 'plain'}
            style={{ left: units(label.position.x), top: units(label.position.y) }}
          >
            {label.text}
          </b>
        ),
      )}
    </>
  )
}
