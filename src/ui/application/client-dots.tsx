// Draws the clients as dots, directly into the DOM. Each stands for a recent request, with that request's Pod and outcome. So
// they keep moving while the reader reads a lesson, and they stop if the reader has paused the cluster.

import { useEffect, useEffectEvent, useRef } from 'react'
import { requestAt } from '../service-requests/recent-requests.ts'
import type { View } from '../store/view.ts'
import { isPausedByUser, useView } from '../store/view.ts'
import type { Grid, Point } from './layout/grid.ts'
import { pointOn, wayOf } from './request-ways.ts'

/** In screen seconds: between two dots, the way of one, and how long a lost one stays at its end. */
const EVERY = 0.8
const WAY = 2
const STAY = 0.5
/** Whoever asked for less motion sees the dots of this moment. */
const STILL_SECONDS = 100.3
const MAX_STREAMS = 8

interface Dot extends Point {
  readonly isLost: boolean
}

function dotsAt(grid: Grid, view: View, seconds: number): readonly Dot[] {
  const streams = Object.entries(view.views.serviceRequests?.services ?? {}).filter(
    ([id, { perSecond }]) => perSecond > 0 && id in grid.lineOf,
  )
  if (streams.length === 0) return []
  const uids = new Map(
    Object.values(view.stage.pods).map(({ namespace, name, uid }) => [`${namespace}/${name}`, uid]),
  )
  return streams.slice(0, MAX_STREAMS).flatMap(([id], place) => {
    const clock = seconds + (place * EVERY) / streams.length
    const dots: Dot[] = []
    for (let index = Math.floor(clock / EVERY); clock - index * EVERY < WAY + STAY; index--) {
      const request = requestAt(view, id, index)
      const share = (clock - index * EVERY) / WAY
      const isLost = request?.end?.ok === false
      if (request === undefined || (share > 1 && !isLost)) continue
      const at = pointOn(
        wayOf(grid, request, (pod) => uids.get(pod)),
        Math.min(1, share),
      )
      if (at !== undefined) dots.push({ ...at, isLost })
    }
    return dots
  })
}

export function ClientDots({ grid }: { readonly grid: Grid }) {
  const layer = useRef<HTMLDivElement>(null)
  const paint = useEffectEvent((seconds: number) => {
    const box = layer.current
    if (box === null) return
    const dots = dotsAt(grid, useView.getState(), seconds)
    while (box.children.length > dots.length) box.lastChild?.remove()
    for (const [index, { x, y, isLost }] of dots.entries()) {
      const dot = box.children[index] ?? box.appendChild(document.createElement('i'))
      dot.setAttribute('data-lost', String(isLost))
      dot.setAttribute(
        'style',
        `translate: ${(x * grid.scale).toFixed(1)}px ${(y * grid.scale).toFixed(1)}px`,
      )
    }
  })
  const hasStreams = useView(({ views }) =>
    Object.values(views.serviceRequests?.services ?? {}).some(({ perSecond }) => perSecond > 0),
  )
  useEffect(() => {
    if (!hasStreams) return paint(0)
    const still = window.matchMedia('(prefers-reduced-motion: reduce)')
    let [last, seconds] = [performance.now(), STILL_SECONDS]
    let request = requestAnimationFrame(function next(now) {
      if (!still.matches && !isPausedByUser(useView.getState())) seconds += (now - last) / 1000
      last = now
      paint(seconds)
      request = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(request)
  }, [hasStreams])
  return <div ref={layer} className="grid-dots" />
}
