// Teaching time is an axis that maps virtual time to screen (playback) time, as a pure function of the trace.
// Each followed message (one important enough to animate; see `Branch.isFollowed`) is displayed for about 0.9
// s, or less once many messages of its kind have been shown. A period without a followed message in flight is
// compressed into a short skip.
import type { Delivery } from '../../simulator/process.ts'

/** How long a followed message is displayed at speed 1, in milliseconds. */
const MESSAGE_MILLIS = 900
/**
 * The number of messages of each kind that are shown at full length. Later ones are faster, because the
 * learner already knows the kind.
 */
const FULL_LENGTH_MESSAGES = 24
/** The minimum time for which a message is displayed, in milliseconds. */
const MIN_MILLIS = 150
/** The longest that a wait is shown, in screen milliseconds. */
const SKIP_MILLIS = 700
/** The virtual milliseconds of a long wait that add one screen millisecond. */
const SKIP_COMPRESSION = 200
/** A wait of this many virtual microseconds or more is shown as a skip, with its length. */
export const SKIP_MICROS = 500_000

/** The maximum number of axis points. The scrubber has too few pixels to show more. */
const AXIS_POINTS = 500

interface Point {
  readonly at: number
  readonly screenMillis: number
}

interface Flight {
  readonly sentAt: number
  readonly deliveredAt: number
  /** Time on the screen, in milliseconds. */
  readonly millis: number
}

export interface AxisInterval {
  readonly from: Point
  readonly to: Point
  /** True if no followed message is in flight during the interval. */
  readonly idle: boolean
}

/** The state of the axis at one time, from which a fork can continue. */
export interface TeachingSnapshot {
  readonly pointCount: number
  readonly last: Point
  readonly countsByKind: ReadonlyMap<string, number>
  readonly inFlight: readonly Flight[]
}

export const TEACHING_START: TeachingSnapshot = {
  pointCount: 1,
  last: { at: 0, screenMillis: 0 },
  countsByKind: new Map(),
  inFlight: [],
}

export class TeachingTime {
  private readonly points: Point[] = [{ at: 0, screenMillis: 0 }]
  /** For each point, whether the interval that ends there is idle. */
  private readonly idle: boolean[] = [false]
  /** The number of followed messages so far, by kind. */
  private readonly countsByKind = new Map<string, number>()
  private inFlight: readonly Flight[] = []
  private newFlights: Flight[] = []

  constructor(from?: { readonly parent: TeachingTime; readonly snapshot: TeachingSnapshot }) {
    if (from === undefined) return
    const { parent, snapshot } = from
    this.points = [...parent.points.slice(0, snapshot.pointCount - 1), snapshot.last]
    this.idle = parent.idle.slice(0, snapshot.pointCount)
    this.countsByKind = new Map(snapshot.countsByKind)
    this.inFlight = snapshot.inFlight
  }

  /** Captures the current state. The axis must have been extended up to the head. */
  snapshot(): TeachingSnapshot {
    return {
      pointCount: this.points.length,
      last: this.lastPoint(),
      countsByKind: new Map(this.countsByKind),
      inFlight: this.inFlight,
    }
  }

  /**
   * Adds a followed message. Messages must be added in trace order. `kind` groups the messages that look the
   * same to the learner.
   */
  addMessage(message: Delivery, kind: string): void {
    const count = (this.countsByKind.get(kind) ?? 0) + 1
    this.countsByKind.set(kind, count)
    const millis = Math.max(MIN_MILLIS, MESSAGE_MILLIS * Math.min(1, FULL_LENGTH_MESSAGES / count))
    this.newFlights.push({ sentAt: message.sentAt, deliveredAt: message.deliveredAt, millis })
  }

  /** Extends the axis up to `head`. All messages sent before `head` must have been added. */
  extend(head: number): void {
    const flights = [...this.inFlight, ...this.newFlights].sort((a, b) => a.sentAt - b.sentAt)
    const breakpoints = new Set<number>([head])
    for (const { sentAt, deliveredAt } of flights) {
      if (sentAt <= head) breakpoints.add(sentAt)
      if (deliveredAt <= head) breakpoints.add(deliveredAt)
    }
    let activeFlights: Flight[] = []
    let next = 0
    for (const at of [...breakpoints].sort((a, b) => a - b)) {
      const from = this.lastPoint().at
      if (at <= from) continue
      for (; next < flights.length; next++) {
        const flight = flights[next]
        if (flight === undefined || flight.sentAt > from) break
        activeFlights.push(flight)
      }
      activeFlights = activeFlights.filter((flight) => flight.deliveredAt >= at)
      this.append(at, activeFlights)
    }
    this.inFlight = flights.filter((flight) => flight.deliveredAt > head)
    this.newFlights = []
  }

  /** Extends the axis up to `head` at one screen millisecond per virtual millisecond. */
  extendInRealTime(head: number): void {
    if (this.points.length < 2) {
      this.points.push({ at: head, screenMillis: head / 1_000 })
      this.idle.push(false)
    } else if (head > this.lastPoint().at)
      this.points[this.points.length - 1] = { at: head, screenMillis: head / 1_000 }
  }

  /** @param activeFlights The messages that are in flight from the last point until `at`. */
  private append(at: number, activeFlights: readonly Flight[]): void {
    const last = this.lastPoint()
    let millisPerMicro = 0
    for (const { sentAt, deliveredAt, millis } of activeFlights)
      millisPerMicro = Math.max(millisPerMicro, millis / (deliveredAt - sentAt))
    const length = at - last.at
    const idle = millisPerMicro === 0
    const previous = this.points[this.points.length - 2]
    if (idle && this.idle[this.idle.length - 1] === true && previous !== undefined) {
      // Merge consecutive idle intervals, so that the axis does not depend on where the head stopped.
      this.points[this.points.length - 1] = {
        at,
        screenMillis: previous.screenMillis + skipMillis(at - previous.at),
      }
      return
    }
    this.points.push({
      at,
      screenMillis: last.screenMillis + (idle ? skipMillis(length) : millisPerMicro * length),
    })
    this.idle.push(idle)
  }

  /** Screen milliseconds since the beginning. */
  screenAt(at: number): number {
    const interval = this.intervalAt(at)
    if (interval === undefined) return this.lastPoint().screenMillis
    const { from, to } = interval
    if (to.at === from.at) return from.screenMillis
    const fraction = (at - from.at) / (to.at - from.at)
    return from.screenMillis + fraction * (to.screenMillis - from.screenMillis)
  }

  /** Returns the interval that contains `at`, or undefined if the axis does not extend that far. */
  intervalAt(at: number): AxisInterval | undefined {
    const low = this.indexAt(at)
    const from = this.points[low]
    const to = this.points[low + 1]
    return from === undefined || to === undefined
      ? undefined
      : { from, to, idle: this.idle[low + 1] === true }
  }

  /** The index of the last point at or before `at`. */
  private indexAt(at: number): number {
    let low = 0
    let high = this.points.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if ((this.points[middle]?.at ?? 0) <= at) low = middle
      else high = middle - 1
    }
    return low
  }

  /** The axis between two moments, for the scrubber: `[virtualMicros, screenMillis]`. */
  axis(start: number, head: number): (readonly [number, number])[] {
    const origin = this.screenAt(start)
    const length = this.screenAt(head) - origin
    const axis: (readonly [number, number])[] = [[start, 0]]
    let lastScreenMillis = 0
    for (let index = this.indexAt(start) + 1; index < this.points.length; index++) {
      const point = this.points[index]
      const next = this.points[index + 1]
      if (point === undefined || point.at >= head) break
      const screenMillis = point.screenMillis - origin
      // Skip points that are too close together to distinguish on the screen.
      if (
        next !== undefined &&
        next.at < head &&
        next.screenMillis - origin - lastScreenMillis < length / AXIS_POINTS
      )
        continue
      axis.push([point.at, screenMillis])
      lastScreenMillis = screenMillis
    }
    if (head > start) axis.push([head, length])
    return axis
  }

  private lastPoint(): Point {
    return this.points[this.points.length - 1] ?? { at: 0, screenMillis: 0 }
  }
}

/**
 * Returns the screen time of an idle interval. Short intervals play in real time. Longer ones are compressed,
 * and grow slowly up to `SKIP_MILLIS`.
 */
function skipMillis(micros: number): number {
  const millis = micros / 1_000
  if (millis <= SKIP_MILLIS / 2) return millis
  return Math.min(SKIP_MILLIS, SKIP_MILLIS / 2 + millis / SKIP_COMPRESSION)
}
