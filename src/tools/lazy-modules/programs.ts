// The lazy module `programs`: the shell's less common programs, and those that only some images have.

import type { Programs } from '../../linux/shell/program.ts'
import { RARE_PROGRAMS } from '../../linux/shell/programs/rare.ts'
import { NETWORK_TOOLS } from '../network/programs/index.ts'
import { kubectlInPods } from '../programs/kubectl-in-pods.ts'

export const PROGRAMS: Programs = {
  quick: RARE_PROGRAMS.quick,
  long: {
    ...RARE_PROGRAMS.long,
    ...NETWORK_TOOLS.long,
    kubectl: kubectlInPods,
  },
}
