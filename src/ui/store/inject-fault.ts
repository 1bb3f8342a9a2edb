// Injects and heals faults, controls request streams and adds nodes. Playback resumes afterward so that the
// user sees the effects.

import type { RequestStreamSpec } from '../../session/protocol/page-api.ts'
import type { FaultSpec } from '../../session/protocol/views.ts'
import { call, playAfter } from './backend.ts'
import { getErrorMessage } from './error-message.ts'
import { toggleFault } from './hands-on-step.ts'
import { notify } from './notices.ts'
import { select } from './selection.ts'

async function runAction(action: Promise<unknown>): Promise<void> {
  // Close the inspector, so that the side column shows what the action causes.
  select(null)
  try {
    await action
  } catch (error) {
    notify(getErrorMessage(error))
  }
}

export const injectFault = (spec: FaultSpec): Promise<void> => runAction(toggleFault({ fault: spec }))

export const healFault = (faultId: string): Promise<void> => runAction(toggleFault({ heal: faultId }))

export const sendRequests = (spec: RequestStreamSpec): Promise<void> =>
  runAction(playAfter(call('sendRequests', spec)))

/** @param service `namespace/name` */
export const stopRequests = (service: string): Promise<void> =>
  runAction(playAfter(call('stopRequests', service)))

export const addNode = (): Promise<void> => runAction(playAfter(call('addNode')))
