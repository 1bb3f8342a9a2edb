// Reads the STATUS column of `kubectl get pods`, and assigns a numeric code to each `PodSummary`.

import type { PodSummary } from '../protocol/views.ts'

/** The overview of a large cluster (`FleetPatch`) encodes a summary as its index in this list. */
export const POD_SUMMARIES: readonly PodSummary[] = [
  'running',
  'unready',
  'pending',
  'starting',
  'failed',
  'terminating',
  'lost',
  'done',
]

const STARTING_STATUS = /^(?:Pending|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/

/** True if the Pod has not started yet, and nothing has gone wrong so far. */
export const isStarting = (status: string): boolean => STARTING_STATUS.test(status)
