// A stub for programs that aren't simulated. As the last command of a long-running container (`purpose` is
// `serve`), it listens until it is stopped. Otherwise it exits successfully.
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { ANY_PORT } from '../sockets/bind-address.ts'
import type { Streams } from './streams.ts'
import { listen, SIGNAL_ONLY, sleep, step, waitFor, waitForShutdown } from './system.ts'

/** The assumed duration of a one-off command, such as an install, a migration or a build. */
const WORK_DURATION = seconds(2)

/** These interpreters install no SIGTERM handler by default. All other servers are assumed to have one. */
const INTERPRETERS = /(?:^|\/)(?:python[\d.]*|node)$/

export const stubNotice = (name: string): string =>
  `Vitrine: ${name} is a stub here. The real program doesn't run, and may fail where the stub succeeds.`

/** @param isLastCommand True if the program is the last command of the script. */
export function* runUnknownProgram(name: string, isLastCommand: boolean, { stderr }: Streams): Task<number> {
  yield* stderr.write(`${stubNotice(name)}\n`)
  const { purpose, pid } = yield* step((system) => ({ purpose: system.purpose, pid: system.pid }))
  if (purpose !== 'serve' || !isLastCommand) {
    if (pid === 1) yield* sleep(WORK_DURATION)
    return 0
  }
  yield* listen(ANY_PORT)
  yield* INTERPRETERS.test(name) ? waitFor(SIGNAL_ONLY) : waitForShutdown()
  return 0
}
