// Records the most recent etcd changes under each watched key prefix. The watch checks compare these changes
// with the events that clients received.
import type { KubeObject } from '../cluster/api/objects.ts'

export interface LoggedChange {
  readonly revision: number
  readonly key: string
  /** Null if the object was deleted. */
  readonly object: KubeObject | null
}

interface Log {
  /** The log is complete after this revision. */
  since: number
  changes: LoggedChange[]
}

/** The log is trimmed to this size once it has more than twice as many changes. */
const RETAINED_CHANGES = 4096

export class ChangeLogs {
  private readonly logs = new Map<string, Log>()

  /** Starts recording the changes under a prefix. */
  track(prefix: string, revision: number): void {
    if (!this.logs.has(prefix)) this.logs.set(prefix, { since: revision, changes: [] })
  }

  add({ key, revision, object }: LoggedChange): void {
    for (let slash = key.indexOf('/', 1); slash >= 0; slash = key.indexOf('/', slash + 1)) {
      const log = this.logs.get(key.slice(0, slash + 1))
      if (log !== undefined) push(log, { revision, key, object })
    }
  }

  /**
   * Returns the first change after a revision, or undefined if there is none or the log doesn't reach back to
   * that revision.
   */
  next(prefix: string, after: number): LoggedChange | undefined {
    const log = this.logs.get(prefix)
    return log === undefined || log.since > after
      ? undefined
      : log.changes[findFirstAfter(log.changes, after)]
  }

  /**
   * Returns the changes after revision `after`, up to and including `through`. Returns undefined if the log
   * doesn't reach back to `after`.
   */
  between(prefix: string, after: number, through: number): readonly LoggedChange[] | undefined {
    const log = this.logs.get(prefix)
    if (log === undefined || log.since > after) return undefined
    return log.changes.slice(findFirstAfter(log.changes, after), findFirstAfter(log.changes, through))
  }
}

function push(log: Log, change: LoggedChange): void {
  log.changes.push(change)
  if (log.changes.length <= 2 * RETAINED_CHANGES) return
  const dropped = log.changes[log.changes.length - RETAINED_CHANGES - 1]
  log.since = dropped?.revision ?? log.since
  log.changes = log.changes.slice(-RETAINED_CHANGES)
}

/** The index of the first change after a revision. Most clients are near the end, so the search starts there. */
function findFirstAfter(changes: readonly LoggedChange[], revision: number): number {
  let low = 0
  let high = changes.length
  // Narrow the range in doubling steps from the end, then bisect it.
  for (let step = 1; step < changes.length; step *= 2) {
    const index = changes.length - step
    if ((changes[index]?.revision ?? 0) > revision) high = index
    else {
      low = index + 1
      break
    }
  }
  while (low < high) {
    const middle = (low + high) >> 1
    if ((changes[middle]?.revision ?? 0) > revision) high = middle
    else low = middle + 1
  }
  return low
}
