// The known part of a remote cluster's history. An attached session replays it command by command, so it has the same events and
// the same digest. It never simulates beyond the known part. Each page replays on its own, so each reader can go back in time
// independently.
import type { StampedCommand } from '../commands/commands.ts'

/** The cluster sends this to its attached pages, many times a second. */
export interface HistoryNews {
  /** The remote cluster has simulated everything before this moment, in microseconds of virtual time. */
  readonly until: number
  /** The remote cluster's virtual time divided by wall clock time. */
  readonly speed: number
  readonly commands: readonly StampedCommand[]
}

/** An attached page shows motion slowly, and then catches up. It stays at most this much behind, in milliseconds of the wall clock. */
const MAX_BEHIND_MILLIS = 10_000
/** With more, it doesn't play what it has missed. */
const LOST_MILLIS = 60_000
/** A page that is further behind than this says so. */
const NOTICED_MILLIS = 1_000

/** A command that the cluster has performed, with the moment and what `perform` returned there. */
export interface RemoteAnswer {
  readonly at: number
  readonly result: number | string
}

export class AttachedHistory {
  private known = 0
  private speed = 1
  private readonly coming: StampedCommand[] = []
  private answer: RemoteAnswer | null = null
  private readonly waiting = new Map<() => void, number>()

  /** The last moment that can be simulated. */
  get end(): number {
    return this.known - 1
  }

  /** The next command, if it follows after this many deliveries, and not after `until`. */
  due(delivered: number, until: number): StampedCommand | undefined {
    const [next] = this.coming
    return next !== undefined && next.delivered === delivered && next.at <= until ? next : undefined
  }

  pass(): void {
    this.coming.shift()
  }

  hear({ until, speed, commands }: HistoryNews): void {
    this.coming.push(...commands)
    this.known = until
    this.speed = speed
    for (const [resolve, at] of this.waiting) {
      if (at > this.end) continue
      this.waiting.delete(resolve)
      resolve()
    }
  }

  /** Resolves when the answered command can be simulated here. The host then repeats the call, which uses the answer. */
  answered(answer: RemoteAnswer): Promise<void> {
    this.answer = answer
    if (answer.at <= this.end) return Promise.resolve()
    return new Promise((resolve) => this.waiting.set(resolve, answer.at))
  }

  takeAnswer(): RemoteAnswer | null {
    const { answer } = this
    this.answer = null
    return answer
  }

  /**
   * The minimum rate at this moment, in microseconds per screen millisecond. The further behind the page is, the higher the
   * rate.
   */
  leastRate(at: number): number {
    return this.pace * ((this.end - at) / (this.pace * MAX_BEHIND_MILLIS)) ** 2
  }

  /** True if the cluster is noticeably further than this moment. */
  isBehind(at: number): boolean {
    return this.end - at > this.pace * NOTICED_MILLIS
  }

  /** True if the page was in the background for so long that its user has lost the thread. */
  isLost(at: number): boolean {
    return this.end - at > this.pace * LOST_MILLIS
  }

  /** The cluster's pace in microseconds per millisecond. A page also catches up with a slow or stopped clock. */
  private get pace(): number {
    return 1_000 * Math.max(1, this.speed)
  }
}
