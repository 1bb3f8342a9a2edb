// Shares one simulation among the tests of a suite.

import { afterAll } from 'vitest'

/**
 * Returns a getter that calls `create` on first use, so that a suite whose tests are filtered out costs nothing.
 * The result is released after the suite, because a history is large and other test files share this thread.
 */
export function shareInSuite<Value>(create: () => Value): () => Value {
  let value: Value | undefined
  afterAll(() => {
    value = undefined
  })
  return () => (value ??= create())
}
