// The programs that only special images have. The host loads their code on demand.
import { lazyPart } from '../../kernel/lazy-code.ts'
import { lazyPrograms } from '../../linux/shell/lazy-programs.ts'
import type { Programs } from '../../linux/shell/program.ts'

/** The program in `gateway/controller.ts`. */
export const GATEWAY_CONTROLLER = 'nginx-gateway-fabric'

/** The Gateway controller, and kubectl. The cluster doesn't know the tools, so the host puts the two together. */
export const LAZY_IMAGE_PROGRAMS = lazyPart<Programs>('the programs of special images')

export const IMAGE_STAND_INS = lazyPrograms(LAZY_IMAGE_PROGRAMS, {
  quick: [],
  long: [GATEWAY_CONTROLLER, 'kubectl'],
})
