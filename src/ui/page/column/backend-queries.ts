// Queries the backend for the side column's diagnosis (the current problems), log and forecast (what happens
// if the user does nothing). While the column is mounted, the results are shared with the diagram and the
// time bar.

import { useEffect, useMemo, useState } from 'react'
import type { LogView, Problem } from '../../../session/protocol/views.ts'
import { call, isScrubbing } from '../../store/backend.ts'
import { useFrozenWhileHeld } from '../../store/clock-hold.ts'
import { useDiagnosis } from '../../store/diagnosis.ts'
import { useBackendQuery } from '../../store/use-backend-query.ts'
import { getHistoryKey, useView } from '../../store/view.ts'

/**
 * The delay between queries, which leaves the backend time for commands. Large clusters use a longer delay
 * because their queries are slower.
 */
const PAUSE_MILLIS = 200
const LARGE_CLUSTER_PAUSE_MILLIS = 800
/**
 * Each call simulates only part of the forecast, so polling is this many times faster until the forecast is
 * complete.
 */
const CATCH_UP_FACTOR = 10

const usePauseMillis = (): number =>
  useView(({ fleet }) => (fleet === null ? PAUSE_MILLIS : LARGE_CLUSTER_PAUSE_MILLIS))

// Errors are ignored because a lost backend is reported elsewhere.
const fetchProblems = (): Promise<readonly Problem[] | null> => call('headlines').catch(() => null)
/**
 * Skips the forecast during scrubbing, because each seek could start a new forecast, which would delay the
 * next seek. Without a forecast to complete, there is also no reason to poll faster.
 */
async function fetchLogView(): Promise<LogView | null> {
  if (isScrubbing()) await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS))
  return call('logView', { simulates: !isScrubbing() }).catch(() => null)
}
const isPartial = (view: LogView | null): boolean => view?.isComplete === false

/** Returns the diagnosis at the cursor, or null until the first response arrives. */
export function useProblems(): readonly Problem[] | null {
  const problems = useFrozenWhileHeld(
    useBackendQuery({ query: fetchProblems, pauseMillis: usePauseMillis() }),
  )
  useEffect(() => useDiagnosis.setState({ problems: problems ?? [] }), [problems])
  useEffect(() => () => useDiagnosis.setState({ problems: [], hovered: null }), [])
  return problems
}

/** Returns the time of the user's next action, which exists only while the cursor is in the past. */
export const useNextActionAt = (): number | undefined =>
  useView(
    ({ timeline, clock }) =>
      timeline.markers.find(({ at, kind }) => at > clock.now && kind !== 'milestone' && kind !== 'chapter')
        ?.at,
  )

/**
 * Returns the log and the forecast at the cursor, or null until the first response arrives. The forecast
 * ignores the user's later actions, so it is cut off at the next one. Once `isComplete` is true, it stays
 * true until the next action, even though playback keeps extending the forecast's horizon.
 */
export function useLogView(): LogView | null {
  const [completeHistoryKey, setCompleteHistoryKey] = useState<string | null>(null)
  const [isCatchingUp, setCatchingUp] = useState(true)
  const basePauseMillis = usePauseMillis()
  const pauseMillis = isCatchingUp ? basePauseMillis / CATCH_UP_FACTOR : basePauseMillis
  const response = useFrozenWhileHeld(useBackendQuery({ query: fetchLogView, pauseMillis, isPartial }))
  const lastAction = response?.lines.findLast(({ action }) => action !== null)
  const historyKey = `${useView(getHistoryKey)} ${lastAction?.seq}`
  if (response?.isComplete === true && completeHistoryKey !== historyKey) setCompleteHistoryKey(historyKey)
  const isComplete = completeHistoryKey === historyKey
  const shouldCatchUp = !isComplete
  if (isCatchingUp !== shouldCatchUp) setCatchingUp(shouldCatchUp)
  const forecastEnd = useNextActionAt() ?? Number.POSITIVE_INFINITY
  const view = useMemo(
    () =>
      response && {
        ...response,
        isComplete,
        next: response.next.filter(({ at }) => at < forecastEnd),
        placements: response.placements.filter(({ at }) => at < forecastEnd),
      },
    [response, isComplete, forecastEnd],
  )
  useEffect(() => {
    const { lines = [], next = [], placements = [] } = view ?? {}
    useDiagnosis.setState({ lines, forecast: next, placements })
  }, [view])
  useEffect(() => () => useDiagnosis.setState({ lines: [], forecast: [], placements: [] }), [])
  return view
}
