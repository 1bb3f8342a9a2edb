// Draws requests, responses and watch events on the Architecture view's arrows (wires), along with the badges
// that number a walkthrough's steps. Messages with the `other` appearance are background traffic.

import { useEffect, useMemo, useState } from 'react'
import { Button } from '../../../design/controls/button.tsx'
import { useLanguage, useTexts } from '../../../i18n/use-texts.ts'
import { prefersReducedMotion } from '../../../store/reduced-motion.ts'
import { select } from '../../../store/selection.ts'
import { useView } from '../../../store/view.ts'
import type { Point } from '../layout/geometry.ts'
import {
  center,
  clamp,
  findNearestFraction,
  overlaps,
  point,
  pointAlong,
  toSvgPath,
} from '../layout/geometry.ts'
import type { OccupiedArea } from '../trail/wire-marks.tsx'
import { WireMarks } from '../trail/wire-marks.tsx'
import { useFigure } from '../use-figure.ts'
import type { MessageLabelLayout } from './message-label.ts'
import { layOutMessageLabel } from './message-label.ts'
import type { VisibleMessage } from './messages-in-flight.ts'
import { listVisibleMessages, mayMessagesMove } from './messages-in-flight.ts'
import type { Route } from './routes.ts'
import { routeMessage } from './routes.ts'

/**
 * Returns the visible messages, updated on each animation frame during playback. With reduced motion, only
 * labeled messages are returned, each at its final position.
 */
function useVisibleMessages(): readonly VisibleMessage[] {
  // JSON compares by value, so a frame in which nothing has moved causes no render.
  const [messagesJson, setMessagesJson] = useState('[]')
  useEffect(() => {
    let frameId = 0
    const update = (): void => {
      const view = useView.getState()
      const messages = listVisibleMessages(view, performance.now())
      const staticMessages = messages
        .filter(({ label }) => label !== null)
        .map((message) => ({ ...message, progress: 1 }))
      setMessagesJson(JSON.stringify(prefersReducedMotion() ? staticMessages : messages))
      frameId = mayMessagesMove(view) ? requestAnimationFrame(update) : 0
    }
    update()
    const unsubscribe = useView.subscribe(() => {
      if (frameId === 0) update()
    })
    return () => {
      unsubscribe()
      cancelAnimationFrame(frameId)
    }
  }, [])
  return useMemo(() => JSON.parse(messagesJson) as readonly VisibleMessage[], [messagesJson])
}

/** Quadratic easing with a short pause at each end. */
function easeInOut(progress: number): number {
  const startDelay = 0.08
  const travelDuration = 0.86
  const fraction = clamp((progress - startDelay) / travelDuration, 0, 1)
  return fraction < 0.5 ? 2 * fraction * fraction : 1 - (2 - 2 * fraction) ** 2 / 2
}

export function MessageLayer() {
  const figure = useFigure()
  const { scale } = figure
  const locale = { texts: useTexts().architecture, language: useLanguage() }
  const routedMessages = useVisibleMessages().flatMap((message) => {
    const route = routeMessage(figure, message)
    return route === null ? [] : [{ message, route }]
  })
  const labeledMessages = routedMessages
    .flatMap(({ message, route }) => {
      const shape = layOutMessageLabel(message, route, figure.width, locale)
      return shape === null ? [] : [{ message, route, shape }]
    })
    .toSorted((a, b) => Number(a.message.step !== null) - Number(b.message.step !== null))
  // If labels overlap, keep the last one, which gives priority to the walkthrough's newest message.
  const visibleLabels = labeledMessages.filter(
    ({ shape }, index) =>
      !labeledMessages.slice(index + 1).some((later) => overlaps(shape.rect, later.shape.rect)),
  )
  const occupiedAreasJson = JSON.stringify(
    visibleLabels.map(({ route, shape }): OccupiedArea => ({ wire: route.wire?.id ?? '', rect: shape.rect })),
  )
  return (
    <div className="figure-messages">
      <svg width="1" height="1" aria-hidden="true">
        {routedMessages.map(({ message: { seq, appearance, progress }, route }) => {
          const fraction = easeInOut(progress)
          const { x, y } = pointAlong(route.points, fraction)
          return (
            <g key={seq} className="figure-trail" data-look={appearance}>
              {appearance === 'other' || (appearance === 'notes' && route.wire !== undefined) ? null : (
                <path d={toSvgPath(route.points, scale)} pathLength={1} strokeDasharray={`${fraction} 1`} />
              )}
              <circle cx={x * scale} cy={y * scale} r={3.5 * scale} />
            </g>
          )
        })}
      </svg>
      <WireMarks occupiedAreasJson={occupiedAreasJson} />
      {visibleLabels.map((labelProps) => (
        <MessageLabelView key={labelProps.message.seq} {...labelProps} />
      ))}
    </div>
  )
}

/**
 * A label moves from its sender to its slot on the wire and stops there, while the dot continues to the
 * receiver.
 */
function computeLabelPosition({ points }: Route, restPosition: Point, progress: number): Point {
  const end = findNearestFraction(points, restPosition)
  const [currentPoint, endPoint] = [pointAlong(points, end * progress), pointAlong(points, end)]
  return point(
    currentPoint.x + (restPosition.x - endPoint.x) * progress,
    currentPoint.y + (restPosition.y - endPoint.y) * progress,
  )
}

interface MessageLabelProps {
  readonly message: VisibleMessage
  readonly route: Route
  readonly shape: MessageLabelLayout
}

function MessageLabelView({ message, route, shape: { number, head, tail, body, rect } }: MessageLabelProps) {
  const texts = useTexts().architecture
  const { scale, width } = useFigure()
  const { seq, from, to, label, appearance, progress } = message
  const { x: routeX, y } = computeLabelPosition(route, center(rect), easeInOut(progress))
  // A sender may be closer to the figure's edge than half of its label.
  const x = clamp(routeX, rect.width / 2, width - rect.width / 2)
  const name = label !== null && 'verb' in label ? `${head} ${label.kind} ${label.name}`.trim() : head
  return (
    <Button
      variant="plain"
      className="figure-message-label"
      data-look={appearance}
      data-seq={seq}
      data-from={from}
      aria-label={texts.messageLabel(name, from, to)}
      style={{ translate: `${x * scale}px ${y * scale}px` }}
      onClick={() => select({ kind: 'event', seq })}
    >
      <span>
        {number === null ? null : <i className="figure-badge">{number}</i>}
        <b>{head}</b> {tail}
      </span>
      {body === '' ? null : <span>{body}</span>}
    </Button>
  )
}
