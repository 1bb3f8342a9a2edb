// The lists of unit tests, for vitest.config.ts and for the build that compiles them.

/** The page keeps its state in modules, and the worker in globals. So each of these files gets a new thread. */
export const ISOLATED = ['src/{ui,worker}/**/*.test.{ts,tsx}']

/** These mock or reset modules, or load what a plugin makes of every lesson. They always run from their sources. */
export const NEVER_COMPILED = [
  'src/session/clusters/added-kind.test.ts',
  'src/session/first-frames.test.ts',
  'src/worker/lesson-code.test.ts',
]

/** Only `npm run sweep` runs these. They guard what changes seldom, and they simulate or build much. */
export const ONLY_SWEPT = [
  ...NEVER_COMPILED,
  'scripts/package.test.ts',
  'src/fuzz/planted/hunt.test.ts',
  'src/fuzz/found-seeds.test.ts',
  'src/scenarios/challenges.test.ts',
  'src/server/slow-readers.test.ts',
  'src/session/clusters/{checked,stateful-sets,survival}.test.ts',
  'src/session/history/ring.test.ts',
  'src/sim/apiserver/requests/any-field.test.ts',
  'src/sim/node/every-message.test.ts',
]

export const SETUP = 'src/computer/testing/load-tools.ts'

/** The folder of the compiled tests. It mirrors the sources. */
export const COMPILED = '.cache/unit'

/** The compiled file for a source file, or for a pattern of them. */
export const compiled = (source: string): string =>
  `${COMPILED}/${source.replace(/\.(ts|\{ts,tsx\})$/, '.js')}`
