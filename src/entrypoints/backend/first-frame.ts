// Builds the first frame of a scenario. The build stores it (scripts/build/first-frames.ts) so that the page
// can render it immediately.

import { EXTRA_HANDLERS } from '../../cluster/apiserver/extra-handlers/index.ts'
import { LAZY_HANDLERS } from '../../cluster/apiserver/lazy-handlers.ts'
import { LAZY_RULES } from '../../cluster/apiserver/lazy-rules.ts'
import { RULE_ENGINE } from '../../cluster/apiserver/rules/index.ts'
import { LAZY_NETWORK_TOOLS } from '../../cluster/images/lazy-programs.ts'
import { LAZY_INSTALLED_FILES } from '../../cluster/node/lazy-installed.ts'
import { LAZY_MACHINE } from '../../cluster/node/lazy-machine.ts'
import { MACHINE_MODULE } from '../../cluster/node/machine/index.ts'
import { Lesson } from '../../features/lessons/model/lesson.ts'
import { getInitialClockMode, Player } from '../../session/playback/player.ts'
import type { Frame } from '../../session/protocol/frame.ts'
import { ApplicationReader, DETAIL_READERS } from '../../session/readers/application/index.ts'
import type { Scenario } from '../../session/scenarios/scenario.ts'
import { Session } from '../../session/session.ts'
import { createWorld } from '../../session/world.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { COMMANDS } from '../../tools/kubectl/commands/index.ts'
import { LAZY_COMMANDS } from '../../tools/kubectl/commands/lazy.ts'
import { LAZY_TOOLS } from '../../tools/programs/lazy.ts'
import { TOOLS } from '../../tools/programs/tools.ts'
import { addContainerPrograms } from './container-programs.ts'
import { buildScenarioView, FrameBuilder } from './frame-builder.ts'
import { addRareKinds } from './rare-kinds.ts'

/**
 * All lazy code is registered up front, because dynamic imports aren't available when the build runs this
 * module.
 */
const lazyCode = new LazyCode()
  .set(LAZY_TOOLS, TOOLS)
  .set(LAZY_COMMANDS, COMMANDS)
  .set(LAZY_MACHINE, MACHINE_MODULE)
  .set(LAZY_INSTALLED_FILES, TOOLS.getInstalledFiles)
  .set(LAZY_RULES, RULE_ENGINE)
  .set(LAZY_HANDLERS, EXTRA_HANDLERS)
  .set(LAZY_NETWORK_TOOLS, TOOLS.network)
addContainerPrograms(lazyCode)
addRareKinds(lazyCode)

/** @param isFreePlay true for the start page, which shows the scenario's cluster without its lesson */
export function buildFirstFrame(baseScenario: Scenario, isFreePlay: boolean): Frame {
  const scenario = isFreePlay ? { ...baseScenario, chapters: [], challenges: [] } : baseScenario
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: createWorld(scenario, seed, lazyCode) })
  const player = new Player(session, isFreePlay ? 'teaching' : getInitialClockMode(baseScenario))
  // The start page shows the Pod creation steps, beginning with step 0, before its simulation has started, so
  // the frame must include them.
  if (isFreePlay) player.follower.follow({ pod: null, restMillis: null })
  const detailView = buildScenarioView(session).steps[0]?.detailView ?? null
  const showsApplicationView =
    !isFreePlay && (detailView === null || detailView in DETAIL_READERS || scenario.chapters.length === 0)
  return new FrameBuilder(session, player, new Lesson(session)).build(
    undefined,
    showsApplicationView ? new ApplicationReader() : undefined,
  )
}
