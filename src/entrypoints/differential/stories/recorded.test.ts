// Simulates stories (scripted test cases) and compares them with their recorded outcomes on a real control
// plane (1.34). Run `npm run test:differential` to see which fields differ.
import { beforeAll, expect, test } from 'vitest'
import { sampleRows } from '../../../session/testing/sample.ts'
import { withSimulatedSide } from '../sides.ts'
import { buildOutcome } from './outcome.ts'
import { compactOutcome, readRecording } from './recording.ts'
import { readLibrary } from './story.ts'
import type { StoryResults } from './story-runner.ts'
import { runStories } from './story-runner.ts'

/** These stories have found bugs before, so every sample includes them. */
const REGRESSION_STORIES = [
  'account-deleted',
  'account-missing',
  'autoscaler-at-zero',
  'autoscaler-one-metric-fails',
  'budget-custom-scale',
  'budget-owner-without-scale',
  'budget-unmanaged-pod',
  'collect-across-namespaces',
  'cronjob-history-limit',
  'daemonset-ended-pods',
  'daemonset-loses-revision',
  'daemonset-min-ready-raised',
  'daemonset-stuck-twice',
  'definition-held',
  'namespace-own-finalizer',
  'namespace-pods-first',
  'replicationcontroller-orphans',
  'service-named-port',
  'statefulset-claim-terminating',
  'statefulset-failed-pod-held',
  'statefulset-later-claim-fails',
  'statefulset-min-ready-raised',
  'statefulset-partition-loses-pod',
  'statefulset-stuck',
  'volume-claim-missing',
  'volume-modes',
  'volume-one-pod',
  'zone-hints-change',
  'zone-volume-label',
]

const recorded = readRecording()
const library = readLibrary()
const names = new Set([...REGRESSION_STORIES, ...sampleRows(Object.keys(recorded), 30)])
const stories = library.stories.filter(({ name }) => names.has(name))
let results: StoryResults

beforeAll(async () => {
  results = await runStories(withSimulatedSide, { ...library, stories })
}, 300_000)

test('each recorded story still exists', () => {
  expect(library.stories.map(({ name }) => name)).toEqual(
    expect.arrayContaining([...REGRESSION_STORIES, ...Object.keys(recorded)]),
  )
})

test.each(stories)('$name has the same outcome as on a real control plane', (story) => {
  expect(compactOutcome(buildOutcome(story, results))).toEqual(recorded[story.name])
})
