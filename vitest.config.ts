// How the unit tests run: two threads, in Node.js. Most layers hold no module state that a test could notice, so their files share
// one module graph in a thread, which saves most of the start-up time. The rest is isolated file by file.
// `npx vitest run FILE` runs the sources. `npm run unit` compiles them first, which pays only for many tests.

import { defineConfig } from 'vitest/config'
import { sourcePlugins } from './scripts/build/source-plugins.ts'
import { compiled, ISOLATED, LEFT_OUT, NEVER_COMPILED, SETUP } from './scripts/build/unit-tests.ts'

export default defineConfig(({ mode }) => {
  // This is asked again for each project, where the mode is another one: the first answer counts.
  process.env.VITRINE_COMPILED ??= String(mode === 'compiled')
  const isCompiled = process.env.VITRINE_COMPILED === 'true'
  const toRun = (sources: readonly string[]): string[] => (isCompiled ? sources.map(compiled) : [...sources])
  const runner = isCompiled ? { experimental: { viteModuleRunner: false, nodeLoader: false } } : {}
  return {
    plugins: sourcePlugins(),
    test: {
      environment: 'node',
      pool: 'threads',
      maxWorkers: 2,
      testTimeout: 180_000,
      hookTimeout: 180_000,
      passWithNoTests: false,
      exclude: [...LEFT_OUT],
      projects: [
        {
          name: 'shared',
          include: toRun(['src/**/*.test.{ts,tsx}']),
          exclude: toRun([...ISOLATED, ...NEVER_COMPILED]),
          isolate: false,
          setupFiles: toRun([SETUP]),
          ...runner,
        },
        { name: 'isolated', include: toRun(ISOLATED), exclude: toRun(NEVER_COMPILED), ...runner },
        { name: 'scripts', include: ['scripts/**/*.test.ts'], exclude: NEVER_COMPILED, isolate: false },
        { name: 'sources', include: NEVER_COMPILED },
      ].map((test) => ({ extends: true as const, test })),
    },
  }
})
