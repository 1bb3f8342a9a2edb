// Finds the Pods of an autoscaler's target, and fails if another autoscaler selects them too. Models
// validateAndParseSelector in pkg/controller/podautoscaler/horizontal.go.

import type { Task } from '../../../simulator/task.ts'
import type { Pod } from '../../api/objects.ts'
import { parseLabelSelector, selectorMatches } from '../../api/selectors/label-selector.ts'
import { memory } from '../shared/effects.ts'
import { listSelectedPods } from '../shared/selected-pods.ts'

/**
 * Prefixes the key under which the controller's in-memory store holds each autoscaler's last seen selector.
 * The colon prevents collisions with object keys.
 */
const SELECTOR_KEY_PREFIX = 'selector:'

export const forgetSelector = (key: string): Task<void> => memory.delete(SELECTOR_KEY_PREFIX + key)

export interface SelectorError {
  readonly reason: 'InvalidSelector' | 'AmbiguousSelector'
  readonly message: string
}

/** @param selectorText the `status.selector` of the target's Scale */
export function* findTargetPods(
  key: string,
  namespace: string,
  selectorText = '',
): Task<readonly Pod[] | SelectorError> {
  if (selectorText === '')
    return { reason: 'InvalidSelector', message: "the HPA target's scale is missing a selector" }
  const selector = parseLabelSelector(selectorText)
  if ('error' in selector) {
    const message = `couldn't convert selector into a corresponding internal selector object: ${selector.error}`
    return { reason: 'InvalidSelector', message }
  }
  yield* memory.set(SELECTOR_KEY_PREFIX + key, selectorText)
  const pods = yield* listSelectedPods(namespace, selector.value)
  const savedSelectors = yield* memory.entries<string>(`${SELECTOR_KEY_PREFIX}${namespace}/`)
  const matchingAutoscalers = savedSelectors.flatMap(([memoryKey, savedSelector]) => {
    const parsed = parseLabelSelector(savedSelector)
    const selectsAnyPod =
      'value' in parsed && pods.some(({ metadata }) => selectorMatches(parsed.value, metadata.labels))
    return selectsAnyPod ? [memoryKey.slice(SELECTOR_KEY_PREFIX.length)] : []
  })
  // This autoscaler's selector is among the saved ones, so a single match is no conflict.
  if (matchingAutoscalers.length < 2) return pods
  const message = `pods by selector ${selectorText} are controlled by multiple HPAs: [${matchingAutoscalers.join(' ')}]`
  return { reason: 'AmbiguousSelector', message }
}
