// The clock of a served cluster. Virtual time follows the wall clock at a configurable speed. While paused,
// it advances only to complete pending requests or when `advance` is called. While the cluster is waiting for
// an external program, virtual time never runs faster than the wall clock.
import { SimulationFailure } from '../../simulator/simulation-failure.ts'
import type { Cluster } from './cluster.ts'

/** The tick interval while requests are pending or the clock is lagging. */
const BUSY_TICK_MILLIS = 1
const IDLE_TICK_MILLIS = 20
/** The maximum lag that the clock catches up on. Any lag beyond this is dropped. */
const MAX_LAG_MILLIS = 60_000
/**
 * How long the simulation may run before yielding to the event loop so that the server can accept requests.
 */
const SLICE_MILLIS = 25

export interface ClockState {
  /** Microseconds of virtual time. */
  readonly now: number
  readonly speed: number
  readonly paused: boolean
}

export class ServerClock {
  private readonly cluster: Cluster
  /** Called when a bug stops the simulation. */
  private readonly onFailure: (failure: unknown) => void
  private speed: number
  private paused = false
  private lastWallMillis = performance.now()
  /** The cluster's lag behind the wall clock, in microseconds of virtual time. */
  private lagMicros = 0
  private timer: ReturnType<typeof setTimeout> | undefined
  private hasEnded = false

  constructor(cluster: Cluster, speed: number, onFailure: (failure: unknown) => void) {
    this.cluster = cluster
    this.speed = speed
    this.onFailure = onFailure
    this.schedule()
  }

  get state(): ClockState {
    return { now: this.cluster.now, speed: this.speed, paused: this.isEffectivelyPaused }
  }

  private get isEffectivelyPaused(): boolean {
    return this.paused || this.speed === 0
  }

  private get isBusy(): boolean {
    return this.cluster.hasPendingRequests || this.lagMicros > 0
  }

  setSpeed(speed: number): void {
    this.catchUp()
    this.lagMicros = 0
    this.speed = speed
    this.paused = false
    this.schedule()
  }

  pause(paused: boolean): void {
    this.catchUp()
    this.lagMicros = 0
    this.paused = paused
    this.schedule()
  }

  /**
   * Advances virtual time as fast as possible, while the server keeps accepting requests.
   * @param isDone called after each event; return true to stop early
   */
  async advance(micros: number, isDone = (): boolean => false): Promise<void> {
    const target = this.cluster.now + micros
    let lastWallMillis = performance.now()
    while (!this.hasEnded && this.cluster.now < target && !isDone()) {
      const now = performance.now()
      const wallMicros = Math.round((now - lastWallMillis) * 1_000)
      // During an external call, time follows the wall clock. Unless paused, `tick` already does that.
      if (!this.cluster.hasExternalCalls) this.runSlice(target, isDone)
      else if (this.isEffectivelyPaused)
        this.runSlice(Math.min(target, this.cluster.now + wallMicros), isDone)
      lastWallMillis = now
      await new Promise((resolve) =>
        this.cluster.hasExternalCalls ? setTimeout(resolve, 1) : setImmediate(resolve),
      )
    }
    this.runGuarded(() => this.cluster.finishCurrentInstant())
    this.lastWallMillis = performance.now()
    this.lagMicros = 0
  }

  /**
   * Runs an action at the current time. If the clock is paused, advances time until pending requests
   * complete.
   */
  perform<T>(action: () => T): T {
    // A busy clock is already catching up continuously. Running another slice for each request would
    // serialize the clients.
    if (!this.isBusy) this.catchUp()
    const result = this.runOrHalt(action)
    // A fault takes effect without any time passing.
    this.cluster.dispatchEvents()
    if (this.isEffectivelyPaused) this.runGuarded(() => this.cluster.completePendingRequests())
    else this.schedule()
    return result
  }

  end(): void {
    this.hasEnded = true
    clearTimeout(this.timer)
  }

  private readonly tick = (): void => {
    this.catchUp()
    this.schedule()
  }

  private schedule(): void {
    clearTimeout(this.timer)
    if (this.hasEnded || this.isEffectivelyPaused) return
    this.timer = setTimeout(this.tick, this.isBusy ? BUSY_TICK_MILLIS : IDLE_TICK_MILLIS)
  }

  /** Advances virtual time to match the wall clock. */
  private catchUp(): void {
    const now = performance.now()
    const elapsedMillis = now - this.lastWallMillis
    this.lastWallMillis = now
    if (this.isEffectivelyPaused) return
    const { hasExternalCalls } = this.cluster
    const microsPerWallMilli = 1_000 * (hasExternalCalls ? Math.min(this.speed, 1) : this.speed)
    // Earlier lag is deferred during an external call, because catching up would outrun the wall clock.
    const carriedLag = hasExternalCalls ? 0 : this.lagMicros
    const dueMicros = carriedLag + elapsedMillis * microsPerWallMilli
    const target = this.cluster.now + Math.round(Math.min(dueMicros, MAX_LAG_MILLIS * microsPerWallMilli))
    this.runSlice(target)
    this.lagMicros += target - this.cluster.now - carriedLag
  }

  private runSlice(at: number, isDone = (): boolean => false): void {
    const deadline = performance.now() + SLICE_MILLIS
    this.runGuarded(() => this.cluster.advanceTo(at, () => isDone() || performance.now() > deadline))
  }

  /** Like `runOrHalt`, but swallows a `SimulationFailure`, and does nothing once the clock has ended. */
  private runGuarded(work: () => void): void {
    if (this.hasEnded) return
    try {
      this.runOrHalt(work)
    } catch (error) {
      if (!(error instanceof SimulationFailure)) throw error
    }
  }

  /** Runs `work` and rethrows any error. A `SimulationFailure` also stops the clock permanently. */
  private runOrHalt<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      if (error instanceof SimulationFailure) {
        this.end()
        this.onFailure(error)
      }
      throw error
    }
  }
}
