// The standing lines of a close-up, between the measured boxes of its marks.

import type { Boxes } from '../../diagram/use-boxes.ts'
import { arrowHead, connect, pathThrough, pointOn } from '../../marks/paths.ts'

export interface Link {
  /** The anchors of two marks. */
  readonly from: string
  readonly to: string
  /**
   * `watch`: news follows it. `broken`: it would, but its end is stopped. `once`: a value came this way at the start. `names`: a record
   * names another. `calls`: a program calls another, or a container reaches a volume.
   */
  readonly look: 'watch' | 'broken' | 'once' | 'names' | 'calls'
  readonly label?: string
}

export function Links({ links, boxes }: { readonly links: readonly Link[]; readonly boxes: Boxes }) {
  return (
    <svg className="close-up-links" aria-hidden="true" data-overlay="">
      {[...new Map(links.map((link) => [`${link.from} ${link.to}`, link])).values()].map(
        ({ from, to, look, label }) => {
          const [start, end] = [boxes.get(from), boxes.get(to)]
          const points = start === undefined || end === undefined ? [] : connect(start, end)
          const [before, tip, middle] = [points.at(-2), points.at(-1), pointOn([points], 0.5)]
          if (before === undefined || tip === undefined || middle === undefined) return null
          return (
            <g key={`${from} ${to}`} data-look={look}>
              {look === 'broken' ? null : <path className="link-halo" d={pathThrough(points, 8)} />}
              <path className="link-line" d={pathThrough(points, 8)} />
              <path
                d={
                  look === 'broken'
                    ? `M${middle.x - 7} ${middle.y}l14-6m-14 12l14-6`
                    : arrowHead(before, tip, 8)
                }
              />
              {label === undefined ? null : (
                <text
                  x={middle.x + (before.x === tip.x ? 7 : -12)}
                  y={middle.y + (before.x === tip.x ? 3 : -7)}
                >
                  {label}
                </text>
              )}
            </g>
          )
        },
      )}
    </svg>
  )
}
