// The later programs of any computer: those of the simulation, and kubectl in containers.
import type { Programs } from '../../linux/shell/program.ts'
import { RARE } from '../../linux/shell/programs/rare.ts'
import { kubectlInPods } from './kubectl-in-pods.ts'

export const ANY_COMPUTER: Programs = { ...RARE, long: { ...RARE.long, kubectl: kubectlInPods } }
