// Tracks a controller's writes that its informers have not observed yet. A sync must wait for them, or a slow
// watch would make it create the same Pods twice. Models pkg/controller/controller_utils.go
// (UIDTrackingControllerExpectations).

import { minutes } from '../../../simulator/micros.ts'

interface Expectation {
  /** The creations not yet observed. Only a count, because the apiserver assigns the names and UIDs. */
  adds: number
  /**
   * The UIDs or keys of the objects to be deleted. Tracked individually so that repeated events for an object
   * count only once.
   */
  readonly deletions: Record<string, true>
  readonly timestamp: number
}

export type Expectations = Record<string, Expectation>

/** Expectations expire so that a lost watch event cannot block a controller forever. */
const TIMEOUT_MICROS = minutes(5)

export function expectCreations(expectations: Expectations, key: string, count: number, now: number): void {
  expectations[key] = { adds: count, deletions: {}, timestamp: now }
}

export function expectDeletions(
  expectations: Expectations,
  key: string,
  uids: readonly string[],
  now: number,
): void {
  const deletions: Record<string, true> = {}
  for (const uid of uids) deletions[uid] = true
  expectations[key] = { adds: 0, deletions, timestamp: now }
}

export function creationObserved(expectations: Expectations, key: string, count = 1): void {
  const expectation = expectations[key]
  if (expectation !== undefined) expectation.adds -= count
}

export function deletionObserved(expectations: Expectations, key: string, uid: string): void {
  const expectation = expectations[key]
  if (expectation !== undefined) delete expectation.deletions[uid]
}

export function isSatisfied(expectations: Expectations, key: string, now: number): boolean {
  const expectation = expectations[key]
  if (expectation === undefined || now - expectation.timestamp > TIMEOUT_MICROS) return true
  if (expectation.adds > 0) return false
  return Object.keys(expectation.deletions).length === 0
}

export function forgetExpectations(expectations: Expectations, key: string): void {
  delete expectations[key]
}
