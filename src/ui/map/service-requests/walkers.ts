// Computes the position and outcome of each client in the traffic lane. Each represents a recent request, and has that
// request's Pod and outcome. All walk equally fast, so more requests make a denser crowd. Pure.

import type { Path, Point } from '../layout/geometry.ts'
import { pointAlong } from '../layout/geometry.ts'
import type { TrafficLane } from '../layout/scene.ts'
import { HALF_ENTRY } from './ways.ts'

/** Screen seconds for one trip between the traffic lane and a Pod. */
const WAY = 1
const STAY = 0.2
/** Pixels a screen second in the traffic lane. */
const SPEED = 57.5
/** Clients who are closer than their width walk in two rows, each this far from the lane's middle. All in pixels. */
const WIDTH = 26
const ROW = 7

export type Fate = 'walk' | 'in' | 'ok' | 'bad'

export interface Walker {
  readonly at: Point
  readonly fate: Fate
  readonly opacity: number
  /** True if the client is back in the traffic lane. */
  readonly isLeaving?: true
}

/** One client's request, and its paths to the Pod and back. A null path means that the request finds no Pod. */
export interface Errand {
  readonly ok: boolean
  readonly there: Path | null
  readonly back: Path | null
}

/**
 * @param clock screen seconds
 * @param gap screen seconds between two clients
 * @param errandOf the errand of the client with this number; null: no request has ended yet, so no client has entered
 */
export function walkersAt(
  trafficLane: TrafficLane,
  clock: number,
  gap: number,
  errandOf: (index: number) => Errand | null,
): readonly Walker[] {
  const { from, to, entryX } = trafficLane
  const newest = Math.ceil((clock + (to - entryX - HALF_ENTRY) / SPEED) / gap)
  const oldest = Math.floor((clock - 2 * WAY - STAY - (entryX - HALF_ENTRY - from) / SPEED) / gap)
  const aside = gap * SPEED < WIDTH ? ROW : 0
  const found: Walker[] = []
  for (let index = oldest; index <= newest; index++) {
    const since = clock - index * gap
    const y = trafficLane.y + (index % 2 === 0 ? aside : -aside)
    if (since < 0) {
      const x = entryX + HALF_ENTRY - since * SPEED
      if (x < to - 6) found.push({ at: { x, y }, fate: 'walk', opacity: Math.min(1, (to - x) / 40) })
      continue
    }
    const errand = errandOf(index)
    if (errand === null) continue
    const over = since - 2 * WAY - STAY
    if (over < 0) {
      const walker = onErrand(trafficLane, since, errand)
      if (walker !== null) found.push(walker)
      continue
    }
    const x = entryX - HALF_ENTRY - over * SPEED
    if (x > from + 6)
      found.push({
        at: { x, y },
        fate: errand.ok ? 'ok' : 'bad',
        opacity: Math.min(1, (x - from) / 60),
        isLeaving: true,
      })
  }
  return found
}

const ease = (share: number): number => share * share * (3 - 2 * share)

function onErrand({ entryX, y }: TrafficLane, since: number, { ok, there, back }: Errand): Walker | null {
  if (there === null || back === null) {
    // The list has no Pod, so the client turns round at the entry.
    const x = entryX + HALF_ENTRY - Math.min(1, since / (2 * WAY)) * 2 * HALF_ENTRY
    return { at: { x, y: y - 16 }, fate: ok ? 'ok' : 'bad', opacity: 1 }
  }
  return onWay(since, ok, there, back)
}

/** In, a short stay, and back with the outcome. */
function onWay(since: number, ok: boolean, there: Path, back: Path): Walker {
  if (since < WAY + STAY)
    return { at: pointAlong(there, ease(Math.min(1, since / WAY))), fate: 'in', opacity: 1 }
  const share = ease((since - WAY - STAY) / WAY)
  return { at: pointAlong(back, 1 - share), fate: ok ? 'ok' : 'bad', opacity: 1 }
}

/**
 * Requests of programs inside the cluster: each sets out from its machine, and is over when its answer is back.
 * @param clock screen seconds
 * @param gap screen seconds between two requests
 */
export function callersAt(
  clock: number,
  gap: number,
  errandOf: (index: number) => Errand | null,
): readonly Walker[] {
  const newest = Math.floor(clock / gap)
  const found: Walker[] = []
  for (let index = newest; index > newest - (2 * WAY + STAY) / gap - 1; index--) {
    const since = clock - index * gap
    const errand = errandOf(index)
    if (errand === null || errand.there === null || errand.back === null || since > 2 * WAY + STAY) continue
    found.push(onWay(since, errand.ok, errand.there, errand.back))
  }
  return found
}
