// The process of an operator in a Pod. Few clusters run an operator, so its code (`run-operator.ts`) is
// loaded lazily.

import type { ProcessDefinition } from '../../simulator/process.ts'
import type { RunProgramMessage } from '../api/pod-processes.ts'
import { OPERATOR_KIND } from '../api/pod-processes.ts'
import type { ControllerManagerState } from '../controllers/shared/controller-manager.ts'
import { LAZY_CONTROLLERS } from '../controllers/shared/lazy.ts'

export interface OperatorState {
  /** Null until the runtime sends `run-program`. */
  container: RunProgramMessage['container'] | null
  /** Null until the runtime sends `run-program`, or if the Pod has no ServiceAccount token. */
  manager: ControllerManagerState | null
}

export type OperatorDefinition = ProcessDefinition<OperatorState>

export const operator: OperatorDefinition = {
  kind: OPERATOR_KIND,
  pingedServerKinds: ['kube-apiserver'],
  init: () => ({ container: null, manager: null }),
  handle: (state, delivery, context) =>
    context.lazyCode.get(LAZY_CONTROLLERS).handleOperator(state, delivery, context),
}
