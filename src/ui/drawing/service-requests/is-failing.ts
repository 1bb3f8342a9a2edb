// Draws a Service as failing only if the recent requests that the page shows don't contradict it.

import { useView } from '../../store/view.ts'
import { getRecentRequests } from './recent-requests.ts'

/** @param name `namespace/name` */
export const useIsServiceFailing = (name: string): boolean =>
  useView((view) => {
    if (!view.failingServices.includes(name)) return false
    const requests = getRecentRequests(view, name)
    return requests.length === 0 || requests.some(({ end }) => end?.ok === false)
  })
