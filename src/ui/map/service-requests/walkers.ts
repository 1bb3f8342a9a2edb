// Computes the position and outcome of each client in the traffic lane. A client appears every 0.8 seconds of screen time. It
// represents a recent request, and has that request's Pod and outcome. So clients keep moving while the user reads a lesson and
// the cluster's clock is stopped. Pure.

import type { Path, Point } from '../layout/geometry.ts'
import { pointAlong } from '../layout/geometry.ts'
import type { TrafficLane } from '../layout/scene.ts'
import { HALF_ENTRY } from './ways.ts'

/** Screen seconds between two clients, and for one trip between the traffic lane and a Pod. */
const EVERY = 0.8
const WAY = 1
const STAY = 0.2
/** Pixels between two clients in the traffic lane. */
const APART = 46

export type Fate = 'walk' | 'in' | 'ok' | 'bad'

export interface Walker {
  readonly at: Point
  readonly fate: Fate
  readonly opacity: number
}

/** One client's request, and its paths to the Pod and back. A null path means that the request finds no Pod. */
export interface Errand {
  readonly ok: boolean
  readonly there: Path | null
  readonly back: Path | null
}

/**
 * @param clock screen seconds
 * @param errandOf the errand of the client with this number; null: no request has ended yet, so no client has entered
 */
export function walkersAt(
  trafficLane: TrafficLane,
  clock: number,
  errandOf: (index: number) => Errand | null,
): readonly Walker[] {
  const { from, to, entryX, y } = trafficLane
  const newest = Math.ceil(clock / EVERY + (to - entryX - HALF_ENTRY) / APART)
  const oldest = Math.floor((clock - 2 * WAY - STAY) / EVERY - (entryX - HALF_ENTRY - from) / APART)
  const found: Walker[] = []
  for (let index = oldest; index <= newest; index++) {
    const since = clock - index * EVERY
    if (since < 0) {
      const x = entryX + HALF_ENTRY + (-since / EVERY) * APART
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
    const x = entryX - HALF_ENTRY - (over / EVERY) * APART
    if (x > from + 6)
      found.push({ at: { x, y }, fate: errand.ok ? 'ok' : 'bad', opacity: Math.min(1, (x - from) / 60) })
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
 */
export function callersAt(clock: number, errandOf: (index: number) => Errand | null): readonly Walker[] {
  const newest = Math.floor(clock / EVERY)
  const found: Walker[] = []
  for (let index = newest; index > newest - (2 * WAY + STAY) / EVERY - 1; index--) {
    const since = clock - index * EVERY
    const errand = errandOf(index)
    if (errand === null || errand.there === null || errand.back === null || since > 2 * WAY + STAY) continue
    found.push(onWay(since, errand.ok, errand.there, errand.back))
  }
  return found
}
