// Draws a step's motion on the stage: the current hop with its label, and faint traces of earlier hops. It is a pure function of
// the lesson's motion and its time, so going back, stills and reduced motion need no code of their own.

import { useEffect, useMemo, useRef } from 'react'
import type { Hop } from '../../../session/protocol/views.ts'
import { useLanguage } from '../../i18n/use-texts.ts'
import { useFollowed } from '../../store/lesson.ts'
import { motionMillis } from '../../store/motion-clock.ts'
import { useView } from '../../store/view.ts'
import { setHolders } from '../active-component.ts'
import type { Path, Point } from '../layout/geometry.ts'
import { centre, pointAlong } from '../layout/geometry.ts'
import { placeOf } from '../layout/layout.ts'
import { isServer, routeBetween } from '../layout/routes.ts'
import type { Layout } from '../layout/scene.ts'
import { trafficRoute } from '../service-requests/ways.ts'
import { namesOn } from './label-obstacles.ts'
import { placeLabel } from './label-places.ts'

interface Way {
  readonly key: string
  readonly path: Path | null
  /** The position of the label when nothing travels. */
  readonly at: Point | null
}

interface Drawn {
  readonly hop: Hop
  readonly ways: readonly Way[]
}

export function HopLayer({ layout }: { readonly layout: Layout }) {
  const hops = useFollowed()?.motion.hops ?? null
  const language = useLanguage()
  const drawn = useMemo(
    () => (hops ?? []).map((hop, index) => drawnOf(layout, hop, turnAfter(layout, hop, hops?.[index + 1]))),
    [hops, layout],
  )
  const svg = useRef<SVGSVGElement>(null)
  const label = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (svg.current === null || label.current === null) return
    const parts = { svg: svg.current, label: label.current }
    let request = 0
    let painted = ''
    const paint = (now: number): void => {
      const view = useView.getState()
      const millis = motionMillis(view, now)
      const drawKey = `${millis} ${view.lesson?.phase} ${view.frames}`
      if (drawKey !== painted)
        draw(parts, drawn, layout, { millis, language, isMoving: view.lesson?.phase === 'moving' })
      painted = drawKey
      request = requestAnimationFrame(paint)
    }
    request = requestAnimationFrame(paint)
    return () => {
      cancelAnimationFrame(request)
      setHolders([], 0)
    }
  }, [drawn, layout, language])
  return (
    <div className="packets hops" aria-hidden="true">
      <svg ref={svg} width="1" height="1" aria-hidden="true">
        {drawn.flatMap(({ hop, ways }, index) =>
          ways.map(({ key, path }, way) =>
            path === null ? null : (
              <g
                key={`${hop.from} ${key}`}
                data-hop={index}
                data-way={way}
                className={ways.length > MANY ? 'hop is-many' : 'hop'}
              >
                <path className="hop-trace" d={path.d} />
                <circle className="hop-halo" r="12" />
                <circle className="hop-dot" r="6.5" />
              </g>
            ),
          ),
        )}
      </svg>
      <div ref={label} className="pill" />
    </div>
  )
}

/** The fraction of its route at which a lost message stops. */
const BREAKS_AT = 0.55

/** The most lines at once. More of them would cover the things to which they lead. */
const MANY = 12

/** A message that reaches kube-apiserver goes on inside its line, to where the next one leaves it. */
function turnAfter(layout: Layout, hop: Hop, next: Hop | undefined): number | undefined {
  const [way] = hop.ways
  const [on] = next?.ways ?? []
  if (way === undefined || on === undefined || !isServer(way.to) || way.to !== on.from) return undefined
  if (on.to === 'kubectl' && layout.windows.length > 0) return undefined
  const place = placeOf(layout, on.to)
  return place === undefined ? undefined : centre(place).x
}

function drawnOf(layout: Layout, hop: Hop, turn: number | undefined): Drawn {
  // The things that are on the stage when the motion begins stay until it ends.
  const { stage, views } = useView.getState()
  const routeOf = ({ from, to, command }: Hop['ways'][number]): Path | null => {
    if (hop.kind === 'traffic') return trafficRoute(layout, stage, from, to)
    // A command's window comes after those of the commands that began before it.
    const own = layout.windows[views.conversations?.filter((one) => one.command < (command ?? 0)).length ?? 0]
    const places =
      own === undefined ? layout : { ...layout, processes: { ...layout.processes, kubectl: own } }
    return routeBetween(places, from, to, turn)
  }
  return {
    hop,
    ways: hop.ways.map((way) => {
      const { from, to } = way
      const rect = placeOf(layout, from)
      return {
        key: `${from} ${to}`,
        path: from === to ? null : routeOf(way),
        at: from === to && rect !== undefined ? { x: centre(rect).x, y: rect.y + rect.height } : null,
      }
    }),
  }
}

interface Parts {
  readonly svg: SVGSVGElement
  readonly label: HTMLDivElement
}

interface Moment {
  readonly millis: number
  readonly language: 'en' | 'zh-CN'
  readonly isMoving: boolean
}

/** Rests a little where it sets out and where it arrives. */
const ease = (share: number): number => {
  const gone = Math.min(1, Math.max(0, (share - 0.14) / 0.78))
  return gone < 0.5 ? 2 * gone * gone : 1 - (-2 * gone + 2) ** 2 / 2
}

function draw({ svg, label }: Parts, drawn: readonly Drawn[], layout: Layout, moment: Moment): void {
  const { millis, language, isMoving } = moment
  svg.parentElement?.setAttribute('data-rest', String(!isMoving))
  const present = drawn.findIndex(({ hop }) => millis >= hop.from && millis < hop.to)
  const last = drawn.findLastIndex(({ hop }) => hop.from <= millis)
  let spot: Point | null = null
  for (const group of svg.querySelectorAll<SVGGElement>('.hop')) {
    const index = Number(group.dataset.hop)
    const entry = drawn[index]
    if (entry === undefined) continue
    const { hop } = entry
    const state = !isMoving || millis >= hop.to ? 'done' : index === present ? 'now' : 'next'
    group.dataset.state = hop.lost && state === 'done' ? 'lost' : state
    if (state !== 'now') continue
    const share = ease((millis - hop.from) / (hop.to - hop.from))
    const path = entry.ways[Number(group.dataset.way)]?.path
    if (path == null) continue
    const at = pointAlong(path, hop.lost ? Math.min(BREAKS_AT, share) : share)
    for (const circle of group.querySelectorAll('circle')) {
      circle.setAttribute('cx', at.x.toFixed(1))
      circle.setAttribute('cy', at.y.toFixed(1))
    }
    spot ??= at
  }
  const entry = drawn[present]
  const holding = drawn[last]?.hop
  setHolders(
    holding === undefined || !isMoving
      ? []
      : holding.ways.map(({ from, to }) => (millis >= holding.to ? to : from)),
    drawn.filter(({ hop }) => hop.to <= millis).length,
  )
  spot ??= entry?.ways.find(({ at }) => at !== null)?.at ?? null
  // Nothing travels during a wait, so its label stands below kube-apiserver's line, and fills up.
  const waited =
    entry?.hop.kind === 'wait' ? (millis - entry.hop.from) / (entry.hop.to - entry.hop.from) : null
  if (waited !== null) spot = { x: layout.width / 2, y: layout.line.y + layout.line.height }
  label.style.setProperty('--waited', `${((waited ?? 0) * 100).toFixed(1)}%`)
  // The node verdicts explain a scheduling decision, so it needs no label.
  if (entry === undefined || spot === null || !isMoving || entry.hop.decision !== null) {
    label.classList.add('is-spare')
    return
  }
  const text =
    entry.hop.label[language] + (entry.hop.count > entry.hop.ways.length ? ` ×${entry.hop.count}` : '')
  if (label.textContent !== text) label.textContent = text
  label.classList.remove('is-spare')
  const { stage } = useView.getState()
  const space = {
    width: layout.width,
    height: layout.height,
    things: namesOn(layout, stage.pods, stage.nodes),
  }
  const before = label.dataset.side === undefined ? null : Number(label.dataset.side)
  const place = placeLabel(spot, label.offsetWidth, space, before)
  label.dataset.side = String(place.side)
  label.style.transform = `translate(${place.x.toFixed(1)}px, ${place.y.toFixed(1)}px)`
}
