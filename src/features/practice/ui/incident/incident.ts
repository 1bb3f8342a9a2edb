// Hooks and actions for the current incident: its texts, its state, and its postmortem.

import { useEffect } from 'react'
import type { IncidentView, ServiceTraffic } from '../../../../session/protocol/views.ts'
import type { IncidentId } from '../../../../ui/course/learning-path/path.ts'
import { request } from '../../../../ui/store/backend.ts'
import { useExerciseText, usePractice } from '../../../../ui/store/exercise.ts'
import { buildLocalizedUrl } from '../../../../ui/store/page-url.ts'
import { getRoute } from '../../../../ui/store/route.ts'
import { useView } from '../../../../ui/store/view.ts'
import { getHelpUsage, recordSolutionViewed } from '../exercise/help-usage.ts'
import { useRecordSolved } from '../exercise/record-solved.ts'
import { useIncidentScreen } from './incident-screen.ts'
import { recordFixedIncident } from './levels.ts'
import type { LossRatio } from './losses.ts'
import { computeLossRatio } from './losses.ts'

export const useIncidentText = () => useExerciseText(({ text }) => text?.incident ?? null)

/** Null before the alarm. */
export const useIncident = (): IncidentView | null => usePractice()?.incident ?? null

export function useServiceTraffic(): ServiceTraffic | null {
  const service = useIncidentText()?.service ?? ''
  return useView(({ views }) => views.serviceRequests?.services[service] ?? null)
}

/**
 * Shorter streaks without a lost request are ignored, because they can occur by chance when only some
 * requests fail.
 */
const MIN_HEALTHY_SECONDS = 4

/** The number of seconds since the last lost request, or 0 if it is less than `MIN_HEALTHY_SECONDS`. */
export const useHealthySeconds = (): number => {
  const healthySeconds = useIncident()?.healthySeconds ?? 0
  return healthySeconds < MIN_HEALTHY_SECONDS ? 0 : healthySeconds
}

/** The ratio of lost requests, or null if none are being lost. */
export function useLossRatio(): LossRatio | null {
  const now = useView(({ clock }) => clock.now)
  const traffic = useServiceTraffic()
  const isHealthy = useHealthySeconds() > 0
  return traffic === null || isHealthy ? null : computeLossRatio(traffic, now)
}

const isResolved = (): boolean => useView.getState().practice?.incident?.resolution != null

export function showPostmortem(): void {
  if (!isResolved()) recordSolutionViewed()
  request('pause')
  useIncidentScreen.setState({ screen: 'postmortem' })
}

export function backToTerminal(): void {
  // A learner who gave up can still fix the incident, which opens the postmortem again.
  useIncidentScreen.setState({ screen: isResolved() ? 'terminal' : 'incident' })
  request('play', {})
}

/**
 * Returns the incident ID in the URL, which selects the same incident for every user. Number 0 means an
 * incident that was opened by its path, from the learning path or a custom folder.
 */
export function currentIncidentId(): IncidentId {
  const route = getRoute()
  return route.page === 'incident' ? { level: route.level, number: route.number } : { level: 1, number: 0 }
}

export const isNumberedIncident = ({ number }: IncidentId): boolean => number !== 0

export const buildIncidentUrl = ({ level, number }: IncidentId): string =>
  buildLocalizedUrl({ incident: String(number), ...(level === 1 ? {} : { level: String(level) }) })

/**
 * Counts a resolved incident toward unlocking the next difficulty level, unless the learner viewed the
 * postmortem first. Replays and incidents without a number don't count either.
 */
export function useRecordFixed(): void {
  const incident = useIncident()
  const resolution = incident?.resolution ?? null
  const micros = resolution === null || incident === null ? null : resolution.fixedAt - incident.alarmAt
  useRecordSolved(resolution !== null)
  useEffect(() => {
    const incidentId = currentIncidentId()
    if (micros !== null && incidentId.number > 0 && !getHelpUsage().sawSolution)
      recordFixedIncident(incidentId, micros)
  }, [micros])
}
