// The lists of unit tests, for vitest.config.ts and for the build that compiles them.

/** The page keeps its state in modules, and the worker in globals. So each of these files gets a new thread. */
export const ISOLATED = ['src/{ui,features/*/ui,hosts/page,hosts/worker}/**/*.test.{ts,tsx}']

/** These tests mock or reset modules, or load a plugin's output for every lesson. They always run from their sources. */
export const NEVER_COMPILED = [
  'src/session/cluster-tests/added-kind.test.ts',
  'src/hosts/session-host/first-frames.test.ts',
  'src/hosts/worker/lesson-code.test.ts',
]

export const SETUP = 'src/hosts/session-host/testing/load-all-code.ts'

/** The folder of the compiled tests. It mirrors the sources. */
export const COMPILED = '.cache/unit'

/** The compiled file for a source file, or for a pattern of them. */
export const compiled = (source: string): string =>
  `${COMPILED}/${source.replace(/\.(ts|\{ts,tsx\})$/, '.js')}`
