// The scenarios that come with Vitrine, by name. A host loads them before it asks for them. They were checked when the
// program was built (scripts/build/scenario-modules.ts).

import { scenarioSources } from '../../features/lessons/scenarios/index.ts'
import { CommandError } from '../../session/commands/commands.ts'
import type { ScenarioSummary } from '../../session/protocol/scenario.ts'
import type { Operation, Scenario } from '../../session/scenarios/scenario.ts'

// cache: loaded scenarios, by name.
const loaded = new Map<string, Scenario>()

export const scenarioNames = (): readonly string[] => Object.keys(scenarioSources)

/** Loads one scenario, or all. A name that is not there is left for `findScenario` to refuse. */
export async function loadScenarios(names: readonly string[] = scenarioNames()): Promise<void> {
  await Promise.all(
    names.map(async (name) => {
      const source = Object.hasOwn(scenarioSources, name) ? scenarioSources[name] : undefined
      if (source !== undefined && !loaded.has(name)) loaded.set(name, (await source()).default)
    }),
  )
}

/** The operations that a loaded scenario runs by itself. */
export function ownOperations(name: string): readonly Operation[] {
  const { prepare = [], chapters = [] } = loaded.get(name) ?? {}
  return [...prepare, ...chapters.flatMap((chapter) => chapter.do)]
}

/** True if the cluster of a loaded scenario is. */
export const isFromKubeadm = (name: string): boolean => loaded.get(name)?.topology.kubeadm === true

/** Throws `CommandError` for a name that is not there, naming those that are. */
export function findScenario(name: string): Scenario {
  const scenario = loaded.get(name)
  if (scenario === undefined) {
    throw new CommandError(
      'UnknownScenario',
      `there is no scenario "${name}"; there are ${scenarioNames().join(', ')}`,
    )
  }
  return scenario
}

export function scenarioSummaries(): readonly ScenarioSummary[] {
  return scenarioNames().map((name) => {
    const { title, about } = findScenario(name)
    return { name, title, about }
  })
}
