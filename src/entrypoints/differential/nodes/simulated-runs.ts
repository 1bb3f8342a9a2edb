// Runs a file of stories (scripted test cases) in the simulation. Results vary with the seed, which
// determines the kubelet's jitter.
import { withSimulatedSide } from '../sides.ts'
import type { StoryLibrary } from '../stories/story.ts'
import type { Difference } from './compare.ts'
import { compareStory } from './compare.ts'
import type { Observation } from './observation.ts'
import { observe } from './observation.ts'
import type { Recording } from './recording.ts'
import type { NodeStoryResult } from './timed-runner.ts'
import { countRequiredNodes, runTimedStories } from './timed-runner.ts'

export interface SimulatedRun {
  /** Keyed by story name. */
  readonly observations: ReadonlyMap<string, Observation>
  readonly differences: readonly Difference[]
}

export async function runSimulated(
  library: StoryLibrary,
  recording: Recording,
  seed: number,
): Promise<SimulatedRun> {
  const results = new Map<string, NodeStoryResult>()
  await withSimulatedSide(
    (side) => runTimedStories(side, library, (name, result) => results.set(name, result)),
    'plain',
    {
      workers: countRequiredNodes(library),
      seed,
    },
  )
  const observations = new Map<string, Observation>()
  const differences = library.stories.flatMap((story) => {
    const [real, result] = [recording[story.name], results.get(story.name)]
    if (real === undefined || result === undefined)
      throw new Error(`The story ${story.name} has no recording.`)
    const observation = observe(story, result)
    observations.set(story.name, observation)
    return compareStory(story.name, real, observation)
  })
  return { observations, differences }
}

/** How many additional seeds to try before a difference counts as reproducible. */
const RETRY_SEED_COUNT = 3

/**
 * Returns the differences that also occur with every additional seed. Only the affected stories are rerun.
 */
export async function filterReproducible(
  differences: readonly Difference[],
  library: StoryLibrary,
  recording: Recording,
  firstSeed: number,
): Promise<readonly Difference[]> {
  let remaining = differences
  for (let seed = firstSeed + 1; seed <= firstSeed + RETRY_SEED_COUNT && remaining.length > 0; seed++) {
    const stories = library.stories.filter(({ name }) => remaining.some(({ story }) => story === name))
    const rerunDifferences = (await runSimulated({ ...library, stories }, recording, seed)).differences
    remaining = remaining.filter(({ story, category, description }) =>
      rerunDifferences.some(
        (other) => other.story === story && other.category === category && other.description === description,
      ),
    )
  }
  return remaining
}
