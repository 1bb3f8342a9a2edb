// How the unit tests run: two threads, in Node.js. Most layers hold no module state that a test could notice, so their files share
// one module graph in a thread, which saves most of the start-up time. The rest is isolated file by file.

import react from '@vitejs/plugin-react'
import type { TestProjectInlineConfiguration } from 'vitest/config'
import { defineConfig } from 'vitest/config'
import { commandNames } from './scripts/command-names.ts'
import { firstFrames } from './scripts/first-frames.ts'
import { lessonSummaries } from './scripts/lesson-summaries.ts'
import { scenarioModules } from './scripts/scenario-modules.ts'

const layers = ['sim', 'scenarios', 'projections', 'kubectl', 'computer', 'session', 'checks', 'fuzz']
/** `added-kind.test.ts` mocks modules, so it needs a module graph of its own. */
const shared = layers.map((layer) => `src/${layer}/**/!(added-kind).test.ts`)

/** These try all of something in `npm run sweep`, and a sample in `npm test`. */
const swept = [
  'src/fuzz/seeds.test.ts',
  'src/scenarios/scenarios.test.ts',
  'src/session/clusters/power-cuts.test.ts',
  'src/session/narrator/narrator.test.ts',
  'src/cli/{own-exercises,nights}.test.ts',
  'src/server/random-requests.test.ts',
  'src/computer/programs/helm/templates.test.ts',
]
/** What they guard changes seldom, and they simulate or build much. */
const onlySwept = [
  'scripts/package.test.ts',
  'src/fuzz/planted/hunt.test.ts',
  'src/fuzz/found-seeds.test.ts',
  'src/scenarios/challenges.test.ts',
  'src/server/slow-readers.test.ts',
  'src/session/clusters/{checked,stateful-sets,survival}.test.ts',
  'src/session/first-frames.test.ts',
  'src/session/history/ring.test.ts',
  'src/session/narrator/{credit,dark-machines,ended-states,failed-commands,happenings,lines}.test.ts',
  'src/session/narrator/{masters,one-fewer,outages,powerless-node,reasons,restored,rollouts,true-words,visits}.test.ts',
  'src/session/narrator/suggestions/*.test.ts',
  'src/sim/apiserver/requests/any-field.test.ts',
]

const modulesOfAThread = (include: string[], exclude: string[] = []): TestProjectInlineConfiguration => ({
  extends: true,
  test: {
    name: 'shared',
    include,
    exclude,
    isolate: false,
    setupFiles: ['src/computer/testing/load-tools.ts'],
  },
})

export default defineConfig(({ mode }) => {
  // This is asked again for each project, where the mode is another one: the first answer counts.
  process.env.SWEEP ??= String(mode === 'sweep')
  return {
    plugins: [react(), scenarioModules(), lessonSummaries(), commandNames(), firstFrames()],
    test: {
      environment: 'node',
      pool: 'threads',
      maxWorkers: 2,
      testTimeout: 180_000,
      hookTimeout: 180_000,
      passWithNoTests: false,
      projects:
        process.env.SWEEP === 'true'
          ? [modulesOfAThread([...swept, ...onlySwept])]
          : [
              modulesOfAThread(shared, onlySwept),
              {
                extends: true,
                test: {
                  name: 'isolated',
                  include: ['{src,scripts}/**/*.test.{ts,tsx}'],
                  exclude: [...shared, ...onlySwept, '**/node_modules/**'],
                },
              },
            ],
    },
  }
})
