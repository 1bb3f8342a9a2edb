// Grades an incident, which the page calls a night. It is solved when no request has been lost for a minute. The grade also lists
// the harm that the reader's fix has done to other people's objects.

import type { ServiceTraffic } from '../../../session/projections/service-requests.ts'
import type { IncidentView } from '../../../session/protocol/exercise-view.ts'
import type { Session } from '../../../session/session.ts'
import type { MadeObjects } from './harm.ts'
import { harmSince, objectsMadeByPeople } from './harm.ts'

const SECOND = 1_000_000

/** An incident is solved after this many seconds without a lost request. */
export const RECOVERY_SECONDS = 60

/**
 * Counts the seconds without a lost request between two moments, up to `RECOVERY_SECONDS`. A time-out is known a second late, so
 * the newest second doesn't count.
 */
export function secondsWithoutLoss({ seconds }: ServiceTraffic, from: number, until: number): number {
  const lastLoss = seconds.findLast(({ lost }) => lost > 0)?.second ?? 0
  const newest = Math.floor(until / SECOND) - 1
  return Math.max(0, Math.min(RECOVERY_SECONDS, Math.floor(newest - Math.max(lastLoss, from / SECOND))))
}

/** Moments are microseconds of virtual time. */
interface IncidentStart {
  readonly alarmAt: number
  /** The moment at which the last cause has taken effect. */
  readonly allBrokenAt: number
  readonly objectsAtAlarm: MadeObjects
  /** Changes in this namespace are no harm. Empty: there is none. */
  readonly ignoredNamespace: string
}

/** Grades an incident that is solved at the session's cursor. */
export function gradeIncident(
  { branch, cursor, length }: Session,
  { alarmAt, allBrokenAt, objectsAtAlarm, ignoredNamespace }: IncidentStart,
): IncidentView['over'] {
  const { objects } = branch.projections
  // Objects that a second cause has created since the alarm also count as other people's objects.
  const broken = objects.at(branch.lengthAt(Math.max(alarmAt, allBrokenAt)))
  const before = new Map([...objectsMadeByPeople(broken), ...objectsAtAlarm])
  const harm = harmSince(before, objects.at(length)).filter(
    ({ namespace }) => ignoredNamespace === '' || namespace !== ignoredNamespace,
  )
  // Where losses come in waves, the alarm may ring between two.
  return { at: cursor, fixedAt: Math.max(alarmAt, cursor - RECOVERY_SECONDS * SECOND), harm }
}
