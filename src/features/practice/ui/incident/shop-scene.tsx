// The animated shop illustration of an incident. Each walking figure represents a recent request. If the
// request was served, the figure leaves to the right with a purchase. If it was lost, the figure walks toward
// the viewer empty-handed.

import './shop-scene.css'
import { useRef, useState } from 'react'
import type { RequestView } from '../../../../session/protocol/views.ts'
import { getRecentRequests } from '../../../../ui/drawing/service-requests/recent-requests.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { prefersReducedMotion } from '../../../../ui/store/reduced-motion.ts'
import { usePaint } from '../../../../ui/store/use-paint.ts'
import { useView } from '../../../../ui/store/view.ts'
import { BrowserError } from './browser-error.tsx'
import { useIncident, useIncidentText, useLossRatio } from './incident.ts'
import { Shop } from './shop.tsx'

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'
/** The wall-clock time between two figures. */
const SPAWN_INTERVAL_SECONDS = 1.1
/** In pixels per second. */
const SPEED = 46
const START_X = { served: 702, lost: 560 }
/** Beyond these positions, a figure has left the scene. */
const END_X = { served: 980, lost: -60 }
/** The scale of a figure that stands at `GROUND_Y`. Larger figures are closer, so they are drawn lower. */
const BASE_SIZE = 0.66
const GROUND_Y = 248
/** The moment that the scene shows when it isn't animated. */
const STATIC_FRAME_SECONDS = 10.3
/** How many of the most recent figures are considered for each frame. */
const MAX_FIGURES = 18
/** Outcomes of figures older than this many intervals are discarded. */
const MAX_CACHED_OUTCOMES = 40

export function ShopScene() {
  const texts = useTexts(practiceTexts).incident
  const incident = useIncident()
  const service = useIncidentText()?.service ?? ''
  const lossRatio = useLossRatio()
  return (
    <section id="stage" className="incident-scene" tabIndex={-1}>
      <svg viewBox="0 0 954 300" preserveAspectRatio="xMidYMax slice" aria-hidden="true">
        <Shop name={service.slice(service.indexOf('/') + 1)} />
        {/* The time before the alarm is skipped, so remount to remove the figures from that period. */}
        <Figures key={`${service} ${incident === null ? 'evening' : 'alarm'}`} service={service} />
      </svg>
      <div className="incident-impact" role="status">
        {incident === null ? null : (
          <>
            <strong data-bad={lossRatio !== null}>
              {lossRatio === null
                ? texts.allServed
                : texts.failureRate(lossRatio.numerator, lossRatio.denominator)}
            </strong>
            <span>{texts.failedSoFar(incident.lost)}</span>
            {lossRatio === null ? null : <BrowserError service={service} />}
          </>
        )}
      </div>
    </section>
  )
}

interface Figure {
  readonly isServed: boolean
  readonly x: number
  readonly size: number
  readonly opacity: number
}

/**
 * Returns a figure's position and appearance, or null once it has left the scene.
 * @param elapsedSeconds the wall-clock time since the figure left the shop
 */
function computeFigure(isServed: boolean, elapsedSeconds: number): Figure | null {
  const distance = elapsedSeconds * SPEED
  if (isServed) {
    const x = START_X.served + distance
    if (x > END_X.served) return null
    return { isServed, x, size: BASE_SIZE, opacity: Math.max(0.25, 1 - distance / 330) }
  }
  const x = START_X.lost - distance
  if (x < END_X.lost) return null
  return { isServed, x, size: 0.78 + distance / 800, opacity: Math.min(1, 0.6 + elapsedSeconds) }
}

/** Updates the DOM directly on every animation frame, bypassing React. */
function Figures({ service }: { readonly service: string }) {
  const groupRef = useRef<SVGGElement>(null)
  const [outcomes] = useState(() => new Map<number, boolean | null>())
  /**
   * Returns whether a figure's request was served, or null if there is no completed request. The outcome is
   * cached so that it doesn't change mid-walk.
   */
  const getOutcome = (index: number): boolean | null => {
    const cached = outcomes.get(index)
    if (cached !== undefined) return cached
    const requests: readonly RequestView[] = getRecentRequests(useView.getState(), service)
    const outcome = requests.at(index % Math.max(1, requests.length))?.end?.ok ?? null
    if (outcome !== null) outcomes.set(index, outcome)
    return outcome
  }
  usePaint((now) => {
    const group = groupRef.current
    if (group === null) return null
    const isStatic = prefersReducedMotion()
    const clock = isStatic ? STATIC_FRAME_SECONDS : now / 1000
    const newestIndex = Math.floor(clock / SPAWN_INTERVAL_SECONDS)
    const figures: Figure[] = []
    for (let index = newestIndex; index > newestIndex - MAX_FIGURES; index--) {
      const outcome = getOutcome(index)
      const figure = outcome === null ? null : computeFigure(outcome, clock - index * SPAWN_INTERVAL_SECONDS)
      if (figure !== null) figures.push(figure)
    }
    figures.forEach(({ isServed, x, size, opacity }, index) => {
      const shape = group.children[index] ?? group.appendChild(document.createElementNS(SVG_NAMESPACE, 'use'))
      const href = isServed ? '#incident-served' : '#incident-lost'
      // Setting `href` makes the browser clone the figure again, even if the value is the same.
      if (shape.getAttribute('href') !== href) shape.setAttribute('href', href)
      // The figure bobs slightly with each step.
      const bounce = Math.abs(Math.sin(x / 9)) * 2.2
      const y = GROUND_Y + (size - BASE_SIZE) * 46 - bounce
      shape.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${size.toFixed(3)})`)
      shape.setAttribute('opacity', opacity.toFixed(2))
    })
    while (group.children.length > figures.length) group.lastChild?.remove()
    for (const cachedIndex of outcomes.keys())
      if (cachedIndex < newestIndex - MAX_CACHED_OUTCOMES) outcomes.delete(cachedIndex)
    return isStatic ? null : 0
  })
  return <g ref={groupRef} />
}
