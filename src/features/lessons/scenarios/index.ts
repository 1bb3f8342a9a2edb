// The scenarios that come with Vitrine are the YAML files in this folder. The build lists them in the order of the course:
// `index.ts?sources` loads them, `?summaries` describes them, and `?first-frames` has their first frames.
import type { Scenario } from '../../../session/scenarios/scenario.ts'

/** A loader for each scenario, by name. */
export type ScenarioSources = Readonly<Record<string, () => Promise<{ readonly default: Scenario }>>>
