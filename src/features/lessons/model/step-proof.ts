// The proof of a step: what its script names, or else the scheduler's choice if the step shows one.
import type { Hop, Proof } from '../../../session/protocol/lesson-view.ts'

/** @param resolve fills in names that only the running cluster knows */
export function proofOf(
  given: Proof | undefined,
  hops: readonly Hop[],
  resolve: (text: string) => string,
): Proof {
  if (given === undefined)
    return {
      kind: hops.some(({ decision, milestone }) => decision !== null && milestone !== null)
        ? 'decision'
        : 'none',
    }
  switch (given.kind) {
    case 'object':
      return { ...given, key: resolve(given.key) }
    case 'disk':
      return { ...given, node: resolve(given.node) }
    case 'pod':
      return { ...given, pod: resolve(given.pod) }
    default:
      return given
  }
}
