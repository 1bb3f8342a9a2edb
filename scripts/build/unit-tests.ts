// The lists of unit tests, for vitest.config.ts and for the build that compiles them.

/** The page keeps its state in modules, and the worker in globals. So each of these files gets a new thread. */
export const ISOLATED = ['src/{ui,features/*/ui,hosts/page,hosts/worker}/**/*.test.{ts,tsx}']

/** These mock or reset modules, or load what a plugin makes of every lesson. They always run from their sources. */
export const NEVER_COMPILED = [
  'src/session/cluster-tests/added-kind.test.ts',
  'src/hosts/session-host/first-frames.test.ts',
  'src/hosts/worker/lesson-code.test.ts',
]

/** Only `npm run sweep` runs these. They guard what changes seldom, and they simulate or build much. */
export const ONLY_SWEPT = [
  ...NEVER_COMPILED,
  'scripts/build/package.test.ts',
  'src/hosts/fuzzer/planted/hunt.test.ts',
  'src/hosts/fuzzer/found-seeds.test.ts',
  'src/features/lessons/scenarios/challenges.test.ts',
  'src/hosts/server/slow-readers.test.ts',
  'src/session/cluster-tests/{checked,stateful-sets,survival}.test.ts',
  'src/session/history/ring.test.ts',
  'src/cluster/apiserver/requests/any-field.test.ts',
  'src/cluster/node/every-message.test.ts',
]

export const SETUP = 'src/hosts/session-host/testing/load-all-code.ts'

/** The folder of the compiled tests. It mirrors the sources. */
export const COMPILED = '.cache/unit'

/** The compiled file for a source file, or for a pattern of them. */
export const compiled = (source: string): string =>
  `${COMPILED}/${source.replace(/\.(ts|\{ts,tsx\})$/, '.js')}`
