// The traffic lane below a Service's line, with its clients. They are drawn directly into the DOM on each animation frame. They
// move only while the cluster's time moves.

import './service-requests.css'
import { useEffect, useMemo, useRef } from 'react'
import type { CrowdMoment } from '../../service-requests/crowd.ts'
import { crowdMoment, gapOf } from '../../service-requests/crowd.ts'
import { isSilent } from '../../service-requests/is-silent.ts'
import { clientRequests, missedRequest } from '../../service-requests/recent-requests.ts'
import { isPausedByUser, useView } from '../../store/view.ts'
import type { Path, Point } from '../layout/geometry.ts'
import { placeOf } from '../layout/layout.ts'
import type { Layout, TrafficLane } from '../layout/scene.ts'
import type { Errand, Fate, Walker } from './walkers.ts'
import { callersAt, walkersAt } from './walkers.ts'
import { crossingOf, HALF_ENTRY, portsOf, requestedName, trafficRoute, wayToPort } from './ways.ts'

const SVG = 'http://www.w3.org/2000/svg'
/** More clients than the widest traffic lane holds. */
const MAX_ERRANDS = 400
/** The cluster's clock runs on for less than this while a pause reaches it. */
const SAME_MOMENT_MICROS = 500_000

export function TrafficLaneLayer({ layout }: { readonly layout: Layout }) {
  const used = useView((view) =>
    Object.keys(layout.trafficLanes)
      .filter(
        (name) => (view.views.serviceRequests?.services[requestedName(view, name)]?.seconds.length ?? 0) > 0,
      )
      .join(' '),
  ).split(' ')
  return (
    <svg className="traffic-lanes" width="1" height="1" aria-hidden="true">
      <defs>
        {(['walk', 'in', 'ok', 'bad'] as const).map((fate) => (
          <Person key={fate} fate={fate} />
        ))}
        {(['in', 'ok', 'bad'] as const).map((fate) => (
          <g key={fate} id={`request-${fate}`} className={`lane-client is-${fate}`}>
            <rect x="-8" y="-8" width="16" height="16" rx="3.5" />
            {fate === 'bad' ? (
              <path className="lane-client-cross" d="M-3.500-3.500 3.500 3.500M3.500-3.500-3.500 3.500" />
            ) : null}
          </g>
        ))}
      </defs>
      {Object.entries(layout.trafficLanes).map(([name, trafficLane]) =>
        used.includes(name) ? (
          <ServiceLane key={name} name={name} trafficLane={trafficLane} layout={layout} />
        ) : null,
      )}
      {layout.service === null || layout.band === null ? null : (
        <Called name={layout.service} layout={layout} />
      )}
    </svg>
  )
}

const Person = ({ fate }: { readonly fate: Fate }) => (
  <g id={`lane-client-${fate}`} className={`lane-client is-${fate}`}>
    <circle r="13" />
    {fate === 'bad' ? (
      <path className="lane-client-cross" d="M-4.500-4.500 4.500 4.500M4.500-4.500-4.500 4.500" />
    ) : (
      <path d="M0-7.700a3.700 3.700 0 1 1 0 7.400a3.700 3.700 0 1 1 0-7.400M-7 7.200C-7 2.600-4.200 1 0 1S7 2.600 7 7.200z" />
    )}
  </g>
)

interface ServiceLaneProps {
  readonly name: string
  readonly trafficLane: TrafficLane
  readonly layout: Layout
}

/**
 * Draws clients or requests.
 * @param walkersNow returns the walkers at a moment. A new function starts a new drawing.
 */
function usePainted(
  shape: 'lane-client' | 'request',
  walkersNow: (moment: CrowdMoment) => readonly Walker[],
) {
  const box = useRef<SVGGElement>(null)
  useEffect(() => {
    const group = box.current
    if (group === null) return
    const marks: SVGUseElement[] = []
    let request = 0
    const paint = (now: number): void => {
      const walkers = walkersNow(crowdMoment(useView.getState().clock, now))
      walkers.forEach(({ at, fate, opacity }, index) => {
        marks[index] ??= group.appendChild(document.createElementNS(SVG, 'use'))
        const mark = marks[index]
        const href = `#${shape}-${fate}`
        if (mark.getAttribute('href') !== href) mark.setAttribute('href', href)
        mark.setAttribute('transform', `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`)
        mark.setAttribute('opacity', opacity.toFixed(2))
      })
      for (const spare of marks.splice(walkers.length)) spare.remove()
      request = requestAnimationFrame(paint)
    }
    request = requestAnimationFrame(paint)
    return () => {
      cancelAnimationFrame(request)
      group.replaceChildren()
    }
  }, [shape, walkersNow])
  return box
}

const useGap = (name: string): number =>
  useView((view) => gapOf(view.views.serviceRequests?.services[requestedName(view, name)]?.perSecond ?? 0))

/** The client who has left last takes an outcome that the others would miss. */
function withMissedOutcome(name: string, people: readonly Walker[]): readonly Walker[] {
  const view = useView.getState()
  const leaving = people.filter(({ isLeaving }) => isLeaving)
  const shown = leaving.map(({ fate }) => fate === 'ok')
  const missed = missedRequest(view, requestedName(view, name), shown)
  if (missed === undefined) return people
  return people.map((one) => (one === leaving.at(-1) ? { ...one, fate: missed.end?.ok ? 'ok' : 'bad' } : one))
}

/** Requests from inside the cluster are square: no people. */
function Called({ name, layout }: Omit<ServiceLaneProps, 'trafficLane'>) {
  const gap = useGap(name)
  const requestsNow = useMemo(() => {
    const errands = makeErrands(name, layout)
    return ({ seconds }: CrowdMoment) =>
      isCalledFrom(name, 'inside') ? callersAt(seconds, gap, errands) : []
  }, [name, layout, gap])
  return <g ref={usePainted('request', requestsNow)} />
}

function ServiceLane({ name, trafficLane, layout }: ServiceLaneProps) {
  const gap = useGap(name)
  const peopleNow = useMemo(() => {
    const errands = makeErrands(name, layout)
    return ({ seconds, isStill }: CrowdMoment) => {
      const people = isCalledFrom(name, 'outside') ? walkersAt(trafficLane, seconds, gap, errands) : []
      return isStill ? withMissedOutcome(name, people) : people
    }
  }, [name, trafficLane, layout, gap])
  const { from, to, entryX, y } = trafficLane
  const band = name === layout.service ? layout.band : null
  const top = band === null ? crossingOf(layout, name) : band.y + band.height
  return (
    <>
      <path
        className="traffic-lane"
        d={`M${from} ${y}H${entryX - HALF_ENTRY - 12}q12 0 12-12V${top}M${entryX + HALF_ENTRY} ${top}V${y - 12}q0 12 12 12H${to}`}
      />
      <g ref={usePainted('lane-client', peopleNow)} />
    </>
  )
}

function isCalledFrom(name: string, place: 'inside' | 'outside'): boolean {
  const view = useView.getState()
  const service = view.views.serviceRequests?.services[requestedName(view, name)]
  if (service === undefined || service.perSecond === 0 || isSilent(service, view.stage)) return false
  return (service.machines === null || view.fleet !== null) === (place === 'outside')
}

type Ways = readonly [there: Path | null, back: Path | null]

/** A client's errand is fixed at the moment when the client enters. */
function makeErrands(name: string, layout: Layout): (index: number) => Errand | null {
  const known = new Map<number, Errand>()
  const ways = new Map<string, Ways>()
  const waysTo = (port: Point): Ways => {
    const key = `${port.x} ${port.y}`
    const known = ways.get(key) ?? [wayToPort(layout, name, port, 1), wayToPort(layout, name, port, -1)]
    ways.set(key, known)
    return known
  }
  const wayTo = (pod: string): Ways | null => {
    const { stage } = useView.getState()
    const port = portsOf(layout, stage.pods, stage.nodes).get(pod)
    return port === undefined ? null : waysTo(port)
  }
  /**
   * The way to a Pod that is gone, or to a machine that does not answer. It ends between the ports of the machine's Pods, or before
   * the middle of a dark machine.
   */
  const wayToMachine = (machine: string): Ways | null => {
    const card = placeOf(layout, machine)
    if (card === undefined) return null
    const { stage } = useView.getState()
    const ports = [...portsOf(layout, stage.pods, stage.nodes).values()].map(({ x }) => x)
    const distanceAt = (x: number): number => Math.min(...ports.map((port) => Math.abs(port - x)), card.width)
    const shares = stage.hosts[machine]?.up === false ? [0.5] : [0.5, 0.3, 0.7, 0.1, 0.9]
    const spots = shares.map((share) => card.x + share * card.width)
    const x = spots.reduce((best, spot) => (distanceAt(spot) > distanceAt(best) ? spot : best))
    const slot = layout.podSlots[machine]
    const whole = layout.fleet?.rect ?? (layout.lists === null || slot === undefined ? card : slot)
    return waysTo({ x, y: whole.y + whole.height - 4 })
  }
  const wayFrom = (machine: string, pod: string | undefined): Ways => {
    const { stage } = useView.getState()
    const way = pod === undefined ? null : trafficRoute(layout, stage, machine, `pods/${pod}`)
    return [way, way]
  }
  const errandFor = (index: number): Errand | null => {
    const view = useView.getState()
    const { stage } = view
    const sample = clientRequests(view, requestedName(view, name))(index)
    if (sample === undefined) return null
    const { entrance, via } = sample
    // A client stops at the Pod that calls another Service.
    const to = (sample.callsService === true ? via : undefined) ?? sample.to
    const ok = sample.end?.ok ?? false
    if (layout.trafficLanes[name] === undefined) {
      const [there, back] = wayFrom(entrance, to?.pod)
      return { ok, there, back }
    }
    // If the list has no Pod, the client turns round at the entry. If the machine has no power, the client waits in front of it.
    const isDark = stage.hosts[to?.node ?? entrance]?.up === false
    const ways = (to && wayTo(to.pod)) ?? (to !== null || isDark ? wayToMachine(to?.node ?? entrance) : null)
    return { ok, there: ways?.[0] ?? null, back: ways?.[1] ?? null }
  }
  /** The number of the host's frame at which the cluster's clock stopped. Null: the clock runs. */
  let stands: number | null = null
  let seen = 0
  return (index) => {
    const view = useView.getState()
    const { clock, frames } = view
    const standsNow = clock.rate === 0 ? frames : null
    // A pause leaves each figure in its place.
    const isFrozen = isPausedByUser(view) && Math.abs(clock.now - seen) < SAME_MOMENT_MICROS
    // While the clock is stopped, the traffic lane shows only the current seconds, and not earlier errands.
    if (standsNow !== null && standsNow !== stands && !isFrozen) known.clear()
    stands = standsNow
    if (!isFrozen) seen = clock.now
    const before = known.get(index)
    if (before !== undefined) return before
    const errand = errandFor(index)
    if (errand !== null) known.set(index, errand)
    for (const old of known.keys()) if (old < index - MAX_ERRANDS) known.delete(old)
    return errand
  }
}
