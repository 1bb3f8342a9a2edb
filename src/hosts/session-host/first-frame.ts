// The first frame of a scenario. The build stores it (scripts/build/first-frames.ts), so the page can show it at once.

import { furtherPartsArrive } from '../../cluster/apiserver/lazy-handlers.ts'
import { rulePartsArrive } from '../../cluster/apiserver/lazy-rules.ts'
import { FURTHER_PARTS, RULE_PARTS } from '../../cluster/apiserver/rules/index.ts'
import { machinePartsArrive } from '../../cluster/node/lazy-machine.ts'
import { MACHINE_PARTS } from '../../cluster/node/machine/index.ts'
import { Lesson } from '../../features/lessons/model/lesson.ts'
import { programsArrive } from '../../linux/shell/programs/lazy.ts'
import { Player } from '../../session/playback/player.ts'
import type { Frame } from '../../session/protocol/frame.ts'
import type { Scenario } from '../../session/scenarios/scenario.ts'
import { Session } from '../../session/session.ts'
import { worldFor } from '../../session/world.ts'
import { COMMANDS } from '../../tools/kubectl/commands/index.ts'
import { commandsArrive } from '../../tools/kubectl/commands/lazy.ts'
import { ANY_COMPUTER } from '../../tools/programs/any-computer.ts'
import { arrive } from '../../tools/programs/lazy.ts'
import { TOOLS } from '../../tools/programs/tools.ts'
import { Screen } from './screen.ts'

export function firstFrame(scenario: Scenario): Frame {
  // Commands that prepare the cluster may need them, such as `docker run`.
  arrive(TOOLS)
  machinePartsArrive(MACHINE_PARTS)
  rulePartsArrive(RULE_PARTS)
  furtherPartsArrive(FURTHER_PARTS)
  programsArrive(ANY_COMPUTER)
  commandsArrive(COMMANDS)
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: worldFor(scenario, seed) })
  const player = new Player(session)
  // The start page looks back at step 0 before its simulation has started.
  if (scenario.chapters.length === 0) player.follower.follow({ pod: null, restMillis: null })
  return new Screen(session, player, new Lesson(session)).frame()
}
