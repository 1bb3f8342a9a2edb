// The first frame of a scenario. The build stores it (scripts/first-frames.ts), so the page can show it at once.
import { ANY_COMPUTER } from '../../computer/programs/any-computer.ts'
import { arrive } from '../../computer/programs/later.ts'
import { TOOLS } from '../../computer/programs/tools.ts'
import { COMMANDS } from '../../kubectl/commands/index.ts'
import { commandsArrive } from '../../kubectl/commands/later.ts'
import type { Frame } from '../../protocol/frame.ts'
import { furtherPartsArrive } from '../../sim/apiserver/further-parts.ts'
import { rulePartsArrive } from '../../sim/apiserver/rule-parts.ts'
import { FURTHER_PARTS, RULE_PARTS } from '../../sim/apiserver/rules/index.ts'
import { MACHINE_PARTS } from '../../sim/node/machine/index.ts'
import { machinePartsArrive } from '../../sim/node/machine-parts.ts'
import { programsArrive } from '../../sim/shell/programs/later.ts'
import { Lesson } from '../lesson/lesson.ts'
import { Player } from '../playing/player.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { Session } from '../session.ts'
import { worldFor } from '../world.ts'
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
