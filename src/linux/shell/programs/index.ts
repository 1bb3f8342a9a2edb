// All programs that behave the same wherever they are installed.
import type { Programs } from '../program.ts'
import { SHELL_PROGRAMS } from '../shell-program.ts'
import { RARE_STAND_INS } from './lazy.ts'
import { WAITING_PROGRAMS } from './long-running.ts'
import { SYSTEM_PROGRAMS } from './system.ts'
import { SHOWING } from './text/output.ts'

export const PROGRAMS: Programs = {
  quick: {
    ...SHOWING,
    ...SYSTEM_PROGRAMS,
    ...RARE_STAND_INS.quick,
  },
  long: { ...SHELL_PROGRAMS, ...WAITING_PROGRAMS, ...RARE_STAND_INS.long },
}
