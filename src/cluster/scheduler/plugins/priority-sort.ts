// Sorts the active queue by descending priority, then by time in the queue, longest first. Models
// plugins/queuesort.

import type { Plugin } from '../framework/plugin.ts'
import { priorityOf } from '../framework/pod-info.ts'

/**
 * Priorities are 32-bit integers. Subtracting them from this value gives non-negative keys in which the
 * highest priority sorts first.
 */
const MAX_PRIORITY = 2_147_483_647
/** The numbers are padded to these widths, so that the keys sort in numeric order. */
const PRIORITY_DIGITS = 10
const TIME_DIGITS = 16

export const prioritySort: Plugin = {
  name: 'PrioritySort',
  queueSortKey({ pod, timestamp }) {
    const priorityKey = String(MAX_PRIORITY - priorityOf(pod)).padStart(PRIORITY_DIGITS, '0')
    const timeKey = String(timestamp).padStart(TIME_DIGITS, '0')
    return `${priorityKey}/${timeKey}`
  },
}
