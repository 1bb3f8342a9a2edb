// Draws the messages on the wires, and the numbers that they leave behind. Both need to know where a ticket rests.

import { useEffect, useMemo, useState } from 'react'
import { isNumbered } from '../../../protocol/creation-steps.ts'
import { useLanguage, useTexts } from '../../i18n/use-texts.ts'
import { select } from '../../store/selection.ts'
import { useView } from '../../store/view.ts'
import { firstFitting, objectText, widthOf } from '../fit-text.ts'
import { useLookBack } from '../followed-pod.ts'
import type { Point } from '../layout/geometry.ts'
import { clamp, mix, pathOf, point, pointAlong, shareNear } from '../layout/geometry.ts'
import { Marks, WireTitles } from '../marks.tsx'
import { useFigure } from '../use-figure.ts'
import type { Route } from './routes.ts'
import { routeOf } from './routes.ts'
import type { Traveller } from './travellers.ts'
import { travellersAt } from './travellers.ts'

const isCalm = (): boolean => window.matchMedia('(prefers-reduced-motion: reduce)').matches

/** The travellers of each frame of the screen while something moves. Without motion, each stands where it will rest. */
function useTravellers(): readonly Traveller[] {
  const since = useLookBack((look) => look.since)
  const [text, setText] = useState('[]')
  useEffect(() => {
    let request = 0
    const update = (): void => {
      const view = useView.getState()
      const travellers = travellersAt(view, performance.now(), since)
      const calm = travellers.filter(({ label }) => label !== null).map((one) => ({ ...one, progress: 1 }))
      setText(JSON.stringify(isCalm() ? calm : travellers))
      request = view.clock.playing || since !== null ? requestAnimationFrame(update) : 0
    }
    update()
    const stop = useView.subscribe(() => {
      if (request === 0) update()
    })
    return () => {
      stop()
      cancelAnimationFrame(request)
    }
  }, [since])
  return useMemo(() => JSON.parse(text) as readonly Traveller[], [text])
}

/** At rest at both ends. */
function eased(progress: number): number {
  const share = clamp((progress - 0.08) / 0.86, 0, 1)
  return share < 0.5 ? 2 * share * share : 1 - (2 - 2 * share) ** 2 / 2
}

export function MessageLayer() {
  const figure = useFigure()
  const { scale } = figure
  const routed = useTravellers().flatMap((traveller) => {
    const route = routeOf(figure, traveller)
    return route === null ? [] : [{ traveller, route }]
  })
  const labelled = routed.filter(
    ({ traveller, route }) => traveller.label !== null && (route.rest.width > 0 || traveller.step === null),
  )
  // A wire has room for one ticket: the newest.
  const placeOf = ({ route }: (typeof routed)[number]): string => `${route.rest.x} ${route.rest.y}`
  const tickets = labelled.filter(
    (one) => one === labelled.findLast((other) => placeOf(other) === placeOf(one)),
  )
  const taken = tickets
    .map(({ route, traveller }) => `${route.wire?.id}\t${traveller.step ?? ''}\t${traveller.look}`)
    .join('\n')
  return (
    <div className="figure-messages">
      <svg width="1" height="1" aria-hidden="true">
        {routed.map(({ traveller: { seq, look, progress, isEvent }, route }) => {
          const share = eased(progress)
          const { x, y } = pointAlong(route.points, share)
          return (
            <g key={seq} className="figure-trail" data-look={look} data-event={isEvent}>
              {look === 'other' ? null : (
                <path d={pathOf(route.points, scale)} pathLength={1} strokeDasharray={`${share} 1`} />
              )}
              <circle cx={x * scale} cy={y * scale} r={4.5 * scale} />
            </g>
          )
        })}
      </svg>
      <WireTitles taken={taken} />
      <Marks taken={taken} />
      {tickets.map(({ traveller, route }) => (
        <TicketView key={traveller.seq} traveller={traveller} route={route} />
      ))}
    </div>
  )
}

/** A ticket comes out of its sender, and stops at its place on the wire. The dot goes on to the receiver. */
function spotOf({ points, rest }: Route, progress: number): Point {
  const end = shareNear(points, rest)
  const [here, there] = [pointAlong(points, end * progress), pointAlong(points, end)]
  return point(here.x + mix(0, rest.x - there.x, progress), here.y + mix(0, rest.y - there.y, progress))
}

const PADDING = 14
const NUMBER = 24
/** The room of a ticket on a wire that has none of its own. */
const DEFAULT_ROOM = 120
/** What an older number needs beside a ticket on the same wire. */
const ASIDE = 30

function TicketView({ traveller, route }: { readonly traveller: Traveller; readonly route: Route }) {
  const texts = useTexts().architecture
  const language = useLanguage()
  const { scale, width: figureWidth } = useFigure()
  const { seq, from, to, label, step, look, progress } = traveller
  if (label === null) return null
  const aside = look === 'notes' ? route.wire?.aside : undefined
  const number =
    step !== null && isNumbered(step) && route.rest.width >= 100 && !/^13\.[12]/.test(step) ? step : null
  const room = (route.rest.width || DEFAULT_ROOM) - PADDING - (aside === undefined ? 0 : ASIDE)
  const beside = room - (number === null ? 0 : NUMBER + 4 * (number.length - 1))
  const verb =
    'verb' in label
      ? label.verb !== 'put'
        ? label.verb
        : look === 'stranded'
          ? texts.waitsForEtcd
          : texts.store
      : label[language]
  const [head, body] = !('verb' in label)
    ? [firstFitting(Math.max(room, 150), verb, verb.split(/[:：]/)[0] ?? '') || verb, '']
    : route.rest.isTall === true
      ? [verb, objectText(room, label.kind, label.name)]
      : [verb, '']
  const tail =
    'verb' in label && route.rest.isTall !== true
      ? objectText(beside - widthOf(`${verb} `), label.kind, label.name)
      : ''
  const hasNumber = number !== null && widthOf(head) <= beside + 6
  const share = eased(progress)
  const spot = spotOf(route, share)
  const half = (Math.max(widthOf(`${head} ${tail}`) + (hasNumber ? NUMBER : 0), widthOf(body)) + PADDING) / 2
  const shift = aside === undefined ? 0 : Math.sign(route.rest.x - aside.x) * (ASIDE / 2) * share
  const x = clamp(spot.x + shift, half + 2, figureWidth - half - 2)
  const name = 'verb' in label ? `${label.verb} ${label.kind} ${label.name}`.trim() : verb
  return (
    <button
      type="button"
      className="figure-ticket"
      data-look={look}
      data-seq={seq}
      data-from={from}
      data-to={to}
      aria-label={texts.ticket(name, from, to)}
      style={{ translate: `${x * scale}px ${spot.y * scale}px`, opacity: Math.min(1, progress * 6) }}
      onClick={() => select({ kind: 'event', seq })}
    >
      <span>
        {hasNumber ? <i className="figure-number">{number}</i> : null}
        <b>{head}</b> {tail}
      </span>
      {body === '' ? null : <span>{body}</span>}
    </button>
  )
}
