// How the unit tests run: two threads, in Node.js. Most layers hold no module state that a test could notice, so their files share
// one module graph in a thread, which saves most of the start-up time. The rest is isolated file by file.

import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { commandNames } from './scripts/command-names.ts'
import { firstFrames } from './scripts/first-frames.ts'
import { lessonSummaries } from './scripts/lesson-summaries.ts'
import { scenarioModules } from './scripts/scenario-modules.ts'

/** The page keeps its state in modules, the worker in globals, and `added-kind.test.ts` mocks modules. */
const isolated = ['src/{ui,worker}/**/*.test.{ts,tsx}', 'src/session/clusters/added-kind.test.ts']

/** Only `npm run sweep` runs these. They guard what changes seldom, and they simulate or build much. */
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
  'src/session/narrator/{masters,one-fewer,outages,own-acts,powerless-node,reasons,restored,rollouts,true-words,visits}.test.ts',
  'src/session/narrator/suggestions/*.test.ts',
  'src/sim/apiserver/requests/any-field.test.ts',
  'src/sim/node/every-message.test.ts',
]

export default defineConfig(({ mode }) => {
  // This is asked again for each project, where the mode is another one: the first answer counts.
  process.env.SWEEP ??= String(mode === 'sweep')
  const leftOut = ['**/node_modules/**', ...(process.env.SWEEP === 'true' ? [] : onlySwept)]
  return {
    plugins: [react(), scenarioModules(), lessonSummaries(), commandNames(), firstFrames()],
    test: {
      environment: 'node',
      pool: 'threads',
      maxWorkers: 2,
      testTimeout: 180_000,
      hookTimeout: 180_000,
      passWithNoTests: false,
      projects: [
        {
          extends: true,
          test: {
            name: 'shared',
            include: ['{src,scripts}/**/*.test.ts'],
            exclude: [...isolated, ...leftOut],
            isolate: false,
            setupFiles: ['src/computer/testing/load-tools.ts'],
          },
        },
        { extends: true, test: { name: 'isolated', include: isolated, exclude: leftOut } },
      ],
    },
  }
})
