// Finishes a sync: traces its outcome, then requeues or forgets its key.

import type { Context } from '../../../simulator/process.ts'
import { addKeyAfter, addKeyRateLimited, doneKeyAfter, forgetKey, numRequeues } from '../../client/index.ts'
import type { Controller, SyncResult } from './controller.ts'
import type { ControllerFact } from './controller-facts.ts'
import type { ControllerState } from './sync-host.ts'

export interface ActiveSync {
  readonly controller: string
  readonly key: string
  /** The `seq` of the trace event that enqueued the key. */
  readonly cause: number
  /** The last decision that the sync recorded, or null if the sync has not been traced. */
  fact: ControllerFact | null
  /** True while the sync has only traced a routine check. */
  isRoutineCheck: boolean
}

/** The delay before a key that was enqueued during its own sync is processed again. */
const DIRTY_KEY_DELAY_MICROS = 2_000

export function traceSyncEnd(sync: ActiveSync, outcome: SyncResult, context: Context): void {
  const { controller, key, fact } = sync
  if (fact === null) return
  const [type, step] = ['reconcile', 'end'] as const
  if (outcome === undefined) context.trace({ type, step, controller, key, fact, outcome: 'done' })
  else if ('error' in outcome)
    context.trace({ type, step, controller, key, fact, outcome: 'failed', error: outcome.error })
  else context.trace({ type, step, controller, key, fact, outcome: 'requeued' })
}

export function finishSync(
  { queue }: ControllerState,
  { maxRetries, baseRetryMicros, maxRetryMicros }: Controller,
  key: string,
  outcome: SyncResult,
  context: Context,
): void {
  doneKeyAfter(queue, key, DIRTY_KEY_DELAY_MICROS, context)
  if (outcome !== undefined && 'error' in outcome) {
    if (maxRetries !== undefined && numRequeues(queue, key) >= maxRetries) forgetKey(queue, key)
    else addKeyRateLimited(queue, key, context, baseRetryMicros, maxRetryMicros)
    return
  }
  forgetKey(queue, key)
  if (outcome !== undefined) addKeyAfter(queue, key, outcome.requeueAfterMicros, context)
}
