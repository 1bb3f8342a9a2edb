// Grades an incident (an outage that the learner has to repair). It is solved once no request has been lost
// for a minute. The grade also lists the collateral impact of the repair on existing objects.

import type { ServiceTraffic } from '../../../session/projections/service-requests.ts'
import type { IncidentView } from '../../../session/protocol/exercise-view.ts'
import type { Session } from '../../../session/session.ts'
import type { UserObjects } from './impact.ts'
import { collectUserObjects, findImpactSince } from './impact.ts'

const SECOND = 1_000_000

/** An incident is solved after this many seconds without a lost request. */
export const RECOVERY_SECONDS = 60

/**
 * Counts the seconds since the last lost request between `from` and `until` (in microseconds), up to
 * `RECOVERY_SECONDS`. The latest second is excluded, because timeouts are detected one second later.
 */
export function secondsWithoutLoss({ seconds }: ServiceTraffic, from: number, until: number): number {
  const lastLoss = seconds.findLast(({ lost }) => lost > 0)?.second ?? 0
  const lastCompleteSecond = Math.floor(until / SECOND) - 1
  const healthySince = Math.max(lastLoss, from / SECOND)
  const healthySeconds = Math.floor(lastCompleteSecond - healthySince)
  return Math.max(0, Math.min(RECOVERY_SECONDS, healthySeconds))
}

/** Times are in microseconds of virtual time. */
interface IncidentStart {
  readonly alarmAt: number
  /** The time at which the last root cause took effect. */
  readonly allBrokenAt: number
  readonly objectsAtAlarm: UserObjects
  /** Changes in this namespace don't count as impact. Empty if no namespace is ignored. */
  readonly ignoredNamespace: string
}

/** Grades an incident that is solved at the session's cursor. */
export function gradeIncident(
  { branch, cursor, length }: Session,
  { alarmAt, allBrokenAt, objectsAtAlarm, ignoredNamespace }: IncidentStart,
): IncidentView['resolution'] {
  const { objects } = branch.projections
  // The baseline also includes objects that a second root cause created after the alarm.
  const objectsAfterFaults = objects.at(branch.lengthAt(Math.max(alarmAt, allBrokenAt)))
  const baseline = new Map([...collectUserObjects(objectsAfterFaults), ...objectsAtAlarm])
  const impact = findImpactSince(baseline, objects.at(length)).filter(
    ({ namespace }) => ignoredNamespace === '' || namespace !== ignoredNamespace,
  )
  // If losses are intermittent, the alarm may fire between two bursts, so clamp `fixedAt` to the alarm.
  return { at: cursor, fixedAt: Math.max(alarmAt, cursor - RECOVERY_SECONDS * SECOND), impact }
}
