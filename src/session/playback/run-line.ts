// Runs a command line to its end, and decides whether the cursor jumps there or plays what the command caused.

import { CommandOutput } from '../history/command-output.ts'
import { hasChanged } from '../history/has-changed.ts'
import type { CallArguments } from '../protocol/calls.ts'
import type { OutputView } from '../protocol/page-api.ts'
import type { Session } from '../session.ts'
import type { Player } from './player.ts'

/** A kubectl line that takes more virtual time than this is a watch or a wait, so the call returns before its end. */
const COMMAND_MICROS = 120_000_000

interface LineContext {
  readonly session: Session
  readonly player: Player
  /** True if the clock runs on after every line, as it does in an exercise. */
  readonly keepsRunning: boolean
}

export function runLine(
  { session, player, keepsRunning }: LineContext,
  { line, files = {}, follow = false, typed = false }: CallArguments<'kubectl'>[0],
): OutputView {
  const seq = session.kubectl(line, files, typed)
  const { recording, head } = session.branch
  const output = new CommandOutput(recording, seq)
  const limit = session.reachable(head + COMMAND_MICROS)
  while (!output.update() && session.branch.head < limit) session.simulate(limit, () => output.update())
  const changes = follow && hasChanged(recording, seq)
  if (player.playing) {
    // A command that changes nothing only prints an answer. The cursor goes there at once.
    if (follow && output.isOver && !changes) {
      session.goTo(session.branch.head)
      player.jumped()
    }
  } else {
    // A command that goes on, such as a watch, must not take the clock along to the end of the simulation.
    const isPlayed = output.isOver ? changes && output.exitCode === 0 : follow
    if (!isPlayed) session.goTo(session.branch.head)
    player.moved()
    if (isPlayed || keepsRunning) player.play(undefined, undefined)
  }
  return { stdout: output.stdout, stderr: output.stderr, exitCode: output.exitCode }
}
