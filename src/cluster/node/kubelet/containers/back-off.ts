// Per-key exponential back-off for container restarts and image pulls. Models Backoff of
// client-go/util/flowcontrol: the delay doubles up to a maximum, and resets after twice the maximum passes
// without an update.
import { seconds } from '../../../../simulator/micros.ts'

export interface BackOffEntry {
  readonly delay: number
  readonly lastUpdate: number
  /** The last error, or empty if the caller doesn't need it stored. */
  readonly lastError: string
}

export type BackOff = Record<string, BackOffEntry>

const INITIAL_BACK_OFF: number = seconds(10)
const MAX_BACK_OFF: number = seconds(300)

/** A container that ran for ten minutes before it crashed starts over at the initial delay. */
const hasExpired = (entry: BackOffEntry, at: number): boolean => at - entry.lastUpdate > 2 * MAX_BACK_OFF

/**
 * Returns the full delay in microseconds if the back-off that started at `since` is still active at `now`,
 * and 0 otherwise.
 */
export function getBackOffDelay(backOff: BackOff, key: string, since: number, now: number): number {
  const entry = backOff[key]
  if (entry === undefined || hasExpired(entry, since) || now - since >= entry.delay) return 0
  return entry.delay
}

/** Like `getBackOffDelay`, but measured from the entry's last update. */
export function getBackOffDelaySinceUpdate(backOff: BackOff, key: string, now: number): number {
  const entry = backOff[key]
  if (entry === undefined || hasExpired(entry, now) || now - entry.lastUpdate >= entry.delay) return 0
  return entry.delay
}

/** Doubles the delay, or resets it if the entry had expired by `eventAt`. */
export function advanceBackOff(
  backOff: BackOff,
  key: string,
  eventAt: number,
  now: number,
  lastError = '',
): void {
  const entry = backOff[key]
  const delay =
    entry === undefined || hasExpired(entry, eventAt)
      ? INITIAL_BACK_OFF
      : Math.min(entry.delay * 2, MAX_BACK_OFF)
  backOff[key] = { delay, lastUpdate: now, lastError }
}
