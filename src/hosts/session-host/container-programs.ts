// The container programs that are loaded on demand: the shell's rare programs, and those of special images.
import { gatewayController } from '../../cluster/images/gateway/controller.ts'
import { GATEWAY_CONTROLLER } from '../../cluster/images/lazy-programs.ts'
import type { Programs } from '../../linux/shell/program.ts'
import { kubectlInPods } from '../../tools/programs/kubectl-in-pods.ts'

export { handleOperator } from '../../cluster/operators/run-operator.ts'
export { RARE } from '../../linux/shell/programs/rare.ts'

export const IMAGE_PROGRAMS: Programs = {
  quick: {},
  long: { [GATEWAY_CONTROLLER]: gatewayController, kubectl: kubectlInPods },
}
