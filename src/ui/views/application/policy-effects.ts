// Hides which connections the NetworkPolicies block, because that would reveal the answer in an exam.

import type { ApplicationView } from '../../../session/protocol/views.ts'

/** Keeps the policies' rules and the failure of a call, which the learner can also see in the terminal. */
export const hidePolicyEffects = (application: ApplicationView): ApplicationView => ({
  ...application,
  blocked: [],
  calls: application.calls.map((call) => ({ ...call, droppedBy: null })),
})
