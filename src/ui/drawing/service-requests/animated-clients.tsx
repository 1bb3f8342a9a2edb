// Animates clients in transit. Each client represents a recent request, with its Pod and outcome. Clients move only
// while simulation time advances. The browser moves them, so the page works only when one starts or arrives.

import './clients.css'
import { useRef, useState } from 'react'
import type { RequestView } from '../../../session/protocol/views.ts'
import { usePaint } from '../../store/use-paint.ts'
import type { View } from '../../store/view.ts'
import { useView } from '../../store/view.ts'
import type { Point, Route } from '../shapes/geometry.ts'
import { getPointOnRoute, listRouteCorners } from '../shapes/geometry.ts'
import type { ShapeSize } from '../shapes/shapes.tsx'
import { getClientClassName } from '../shapes/shapes.tsx'
import type { AnimationTime } from './client-animation.ts'
import { getAnimationTime, getClientInterval } from './client-animation.ts'
import { createRequestSampler, findUnrepresentedRequest } from './recent-requests.ts'

/** How long a client travels, in wall-clock seconds. A failed one then remains for `LINGER_SECONDS`. */
const TRAVEL_SECONDS = 2
const LINGER_SECONDS = 0.5
/**
 * Small clients are drawn as dots, which are this many times denser than the person icons of larger sizes.
 * Even at the lowest request rate, two dots are then in transit.
 */
const DOT_DENSITY_FACTOR = 1.7
/** The minimum interval between person icons, which would otherwise overlap. */
const MIN_ICON_GAP_SECONDS = 0.25
/** The minimum distance between two person icons, in route coordinates. */
const MIN_ICON_DISTANCE = 22
const MAX_STREAMS = 8
/** Dense clients start and arrive in groups, at most this often. */
const MIN_REPAINT_SECONDS = 0.1
/** A client's animation rests at its destination until this time, in case the page is too busy to remove it. */
const ANIMATION_SECONDS = 600

interface Props {
  /** Returns true if the diagram shows this Service. */
  isDrawn(service: string): boolean
  getRoute(request: RequestView): Route
  /**
   * Small clients (dots) show their outcome along the entire route, because small rows have no space to show
   * it at the destination.
   */
  readonly size: ShapeSize
  /** Pixels per unit of route coordinates. */
  readonly scale?: number
}

interface Client extends Point {
  readonly key: string
  readonly route: Route
  readonly isLost: boolean
  readonly ageSeconds: number
  /** The time until it arrives or leaves, or the next client of its stream starts. */
  readonly secondsUntilChange: number
}

const hasFailed = ({ end }: RequestView): boolean => end?.ok === false

function listClients(
  { isDrawn, getRoute, size }: Props,
  view: View,
  { seconds, isPaused }: AnimationTime,
): readonly Client[] {
  const streams = Object.entries(view.views.serviceRequests?.services ?? {}).filter(
    ([id, traffic]) => traffic.perSecond > 0 && isDrawn(id) && !view.servicesWithoutClients.includes(id),
  )
  return streams.slice(0, MAX_STREAMS).flatMap(([id, { perSecond }], streamIndex) => {
    const intervalSeconds =
      size === 'small'
        ? getClientInterval(perSecond) / DOT_DENSITY_FACTOR
        : Math.max(MIN_ICON_GAP_SECONDS, getClientInterval(perSecond))
    // Stagger the streams, so that their clients don't start at the same time.
    const streamSeconds = seconds + (streamIndex * intervalSeconds) / streams.length
    const requestAt = createRequestSampler(view, id)
    const clients: { readonly key: string; readonly request: RequestView; readonly progress: number }[] = []
    for (
      let index = Math.floor(streamSeconds / intervalSeconds);
      streamSeconds - index * intervalSeconds < TRAVEL_SECONDS + LINGER_SECONDS;
      index--
    ) {
      const request = requestAt(index)
      const progress = (streamSeconds - index * intervalSeconds) / TRAVEL_SECONDS
      if (request !== undefined && (progress <= 1 || hasFailed(request)))
        clients.push({ key: `${id} ${index}`, request, progress })
    }
    const visibleOutcomes = clients.map(({ request }) => !hasFailed(request))
    const unrepresented = isPaused ? findUnrepresentedRequest(view, id, visibleOutcomes) : undefined
    const routes = new Map<RequestView, Route>()
    return clients.flatMap(({ key, progress, ...client }, index) => {
      const isMiddleClient = index === Math.floor(clients.length / 2)
      const request = isMiddleClient && unrepresented !== undefined ? unrepresented : client.request
      const route = routes.get(request) ?? getRoute(request)
      routes.set(request, route)
      const position = getPointOnRoute(route, Math.min(1, progress))
      if (position === undefined) return []
      const ageSeconds = progress * TRAVEL_SECONDS
      const secondsUntilChange = Math.min(
        TRAVEL_SECONDS + (progress > 1 ? LINGER_SECONDS : 0) - ageSeconds,
        intervalSeconds - (streamSeconds % intervalSeconds),
      )
      const isLost = hasFailed(request) && (size === 'small' || progress > 1)
      return [{ ...position, key, route, isLost, ageSeconds, secondsUntilChange }]
    })
  })
}

interface ClientElement {
  readonly element: HTMLElement
  /** Null while the client stands still. */
  motion: { readonly animation: Animation; readonly keyframesJson: string } | null
}

function placeClient(shown: ClientElement, client: Client, scale: number, isPaused: boolean): void {
  const toTranslation = ({ x, y }: Point): string => `${(x * scale).toFixed(1)}px ${(y * scale).toFixed(1)}px`
  const corners = listRouteCorners(client.route).map((corner) => ({
    translate: toTranslation(corner),
    offset: (corner.fraction * TRAVEL_SECONDS) / ANIMATION_SECONDS,
  }))
  const keyframes = [...corners, { ...corners.at(-1), offset: 1 }]
  const keyframesJson = JSON.stringify(keyframes)
  if (!isPaused && shown.motion?.keyframesJson === keyframesJson) return
  shown.element.style.translate = toTranslation(client)
  shown.motion?.animation.cancel()
  shown.motion = null
  if (isPaused) return
  // Exports and screenshots finish every animation except the endless ones.
  const animation = shown.element.animate(keyframes, {
    duration: ANIMATION_SECONDS * 1_000,
    iterations: Infinity,
  })
  animation.currentTime = client.ageSeconds * 1_000
  shown.motion = { animation, keyframesJson }
}

export function AnimatedClients(props: Props) {
  const { size, scale = 1 } = props
  const layer = useRef<HTMLDivElement>(null)
  const [elements] = useState(() => new Map<string, ClientElement>())
  usePaint((screenMillis) => {
    const container = layer.current
    if (container === null) return null
    const view = useView.getState()
    const time = getAnimationTime(view.clock, screenMillis)
    const clients = listClients(props, view, time)
    // On a short route, person icons would overlap. Keep the one that has traveled furthest.
    const visibleClients = clients.filter(
      ({ x, y }, index) =>
        size === 'small' ||
        clients.slice(index + 1).every((other) => Math.hypot(other.x - x, other.y - y) > MIN_ICON_DISTANCE),
    )
    for (const [key, { element, motion }] of elements) {
      if (visibleClients.some((client) => client.key === key)) continue
      motion?.animation.cancel()
      element.remove()
      elements.delete(key)
    }
    for (const client of visibleClients) {
      const shown = elements.get(client.key) ?? {
        element: container.appendChild(document.createElement('i')),
        motion: null,
      }
      elements.set(client.key, shown)
      const className = getClientClassName(client.isLost ? 'lost' : 'goes', size)
      if (shown.element.className !== className) shown.element.className = className
      placeClient(shown, client, scale, time.isPaused)
    }
    if (time.isPaused || clients.length === 0) return null
    const secondsUntilChange = Math.min(...clients.map((client) => client.secondsUntilChange))
    return Math.max(MIN_REPAINT_SECONDS, secondsUntilChange) * 1_000
  })
  return <div ref={layer} className="animated-clients" data-overlay="" />
}
