// Draws the clients as dots, directly into the DOM. Each stands for a recent request, with that request's Pod and outcome. They
// move only while the cluster's time moves.

import { useEffect, useEffectEvent, useRef } from 'react'
import type { RequestView } from '../../session/protocol/views.ts'
import type { CrowdMoment } from '../service-requests/crowd.ts'
import { crowdMoment, gapOf } from '../service-requests/crowd.ts'
import { clientRequests, missedRequest } from '../service-requests/recent-requests.ts'
import type { View } from '../store/view.ts'
import { useView } from '../store/view.ts'
import type { Grid, Point } from './layout/grid.ts'
import type { Way } from './request-ways.ts'
import { pointOn, wayOf } from './request-ways.ts'

/** In screen seconds: the way of a dot, and how long a lost one stays at its end. */
const WAY = 2
const STAY = 0.5
/** Dots are small, so they follow each other this much closer than figures do. Even the thinnest stream has two on its way. */
const CLOSER = 1.7
const MAX_STREAMS = 8

interface Dot extends Point {
  readonly isLost: boolean
}

const hasFailed = ({ end }: RequestView): boolean => end?.ok === false

function dotsAt(grid: Grid, view: View, { seconds, isStill }: CrowdMoment): readonly Dot[] {
  const streams = Object.entries(view.views.serviceRequests?.services ?? {}).filter(
    ([id, { perSecond }]) => perSecond > 0 && id in grid.lineOf,
  )
  if (streams.length === 0) return []
  const uids = new Map(
    Object.values(view.stage.pods).map(({ namespace, name, uid }) => [`${namespace}/${name}`, uid]),
  )
  return streams.slice(0, MAX_STREAMS).flatMap(([id, { perSecond }], place) => {
    const gap = gapOf(perSecond) / CLOSER
    const clock = seconds + (place * gap) / streams.length
    const requestAt = clientRequests(view, id)
    const clients: { readonly request: RequestView; readonly share: number }[] = []
    for (let index = Math.floor(clock / gap); clock - index * gap < WAY + STAY; index--) {
      const request = requestAt(index)
      const share = (clock - index * gap) / WAY
      if (request !== undefined && (share <= 1 || hasFailed(request))) clients.push({ request, share })
    }
    const shown = clients.map(({ request }) => !hasFailed(request))
    const missed = isStill ? missedRequest(view, id, shown) : undefined
    const ways = new Map<RequestView, Way>()
    return clients.flatMap((client, index) => {
      const request = (index === Math.floor(clients.length / 2) ? missed : undefined) ?? client.request
      const way = ways.get(request) ?? wayOf(grid, request, (pod) => uids.get(pod))
      ways.set(request, way)
      const at = pointOn(way, Math.min(1, client.share))
      return at === undefined ? [] : [{ ...at, isLost: hasFailed(request) }]
    })
  })
}

export function ClientDots({ grid }: { readonly grid: Grid }) {
  const layer = useRef<HTMLDivElement>(null)
  const paint = useEffectEvent((screenMillis: number) => {
    const box = layer.current
    if (box === null) return
    const view = useView.getState()
    const dots = dotsAt(grid, view, crowdMoment(view.clock, screenMillis))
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
    if (!hasStreams) return layer.current?.replaceChildren()
    let request = requestAnimationFrame(function next(now) {
      paint(now)
      request = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(request)
  }, [hasStreams])
  return <div ref={layer} className="grid-dots" />
}
