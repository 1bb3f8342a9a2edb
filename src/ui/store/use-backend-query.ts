// Queries the backend for data at the cursor, and refetches after new frames. Requests are sent one at a time
// with a pause in between, so that the backend has time for other work.

import { useEffect, useEffectEvent, useState } from 'react'
import { useView } from './view.ts'

interface QueryOptions<Result> {
  /**
   * Passing a different function starts a new query immediately, so this must be memoized. It must not
   * reject, which would stop the refetching. Resolve to null instead to keep the previous result.
   */
  readonly query: () => Promise<Result>
  readonly pauseMillis: number
  /** Returns true if the result is incomplete, in which case another request continues the work. */
  readonly isPartial?: (result: Result) => boolean
}

const activeQueries = new Set<() => Promise<unknown>>()

/** Immediately refetches all mounted queries. */
export const refetchQueries = (): Promise<unknown> =>
  Promise.all([...activeQueries].map((refetch) => refetch()))

/** Returns null until the first result. The previous result is kept until the next one arrives. */
export function useBackendQuery<Result>({
  query,
  pauseMillis,
  isPartial,
}: QueryOptions<Result>): Result | null {
  const [result, setResult] = useState<Result | null>(null)
  const isIncomplete = useEffectEvent((latest: Result) => isPartial?.(latest) ?? false)
  useEffect(() => {
    let isStale = true
    let isFetching = false
    let isDisposed = false
    let previousJson = ''
    const fetchOnce = async (): Promise<void> => {
      const latest = await query()
      if (isDisposed) return
      const json = JSON.stringify(latest)
      // Skip the render if the result is unchanged. If the request failed (null), keep the previous result.
      if (latest !== null && json !== previousJson) setResult(latest)
      previousJson = json
      if (isIncomplete(latest)) isStale = true
    }
    const fetchWhileStale = async (): Promise<void> => {
      if (isFetching) return
      isFetching = true
      while (isStale && !isDisposed) {
        isStale = false
        await fetchOnce()
        await new Promise((resolve) => setTimeout(resolve, pauseMillis))
      }
      isFetching = false
    }
    const unsubscribe = useView.subscribe((view, before) => {
      if (view.frameCount === before.frameCount) return
      isStale = true
      void fetchWhileStale()
    })
    activeQueries.add(fetchOnce)
    void fetchWhileStale()
    return () => {
      isDisposed = true
      activeQueries.delete(fetchOnce)
      unsubscribe()
    }
  }, [query, pauseMillis])
  return result
}
