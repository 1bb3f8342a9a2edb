// A compact index of label sets, stored as a string with one hash character per label and a separator after
// each set. A node runs Pods of many workloads, and a selector matches few of those Pods. Searching the
// string finds the candidate sets without evaluating the selector on every set.
import { hashString } from '../../../simulator/random.ts'
import type { Labels } from '../../api/objects.ts'
import type { Selector } from '../../api/selectors/label-selector.ts'

/** Greater than every label hash. */
const SEPARATOR = 0x8000
const END_OF_SET = String.fromCharCode(SEPARATOR)

const hashLabel = (key: string, value: string): string =>
  String.fromCharCode(hashString(value, hashString(key)) % SEPARATOR)

export const appendLabelSet = (labelIndex: string, labels: Labels): string =>
  [labelIndex, ...Object.entries(labels).map(([key, value]) => hashLabel(key, value)), END_OF_SET].join('')

/** Returns a character that appears in the index entry of every label set that the selector matches. */
export function hashSelector({ requirements }: Selector): string {
  // The most selective labels, such as pod-template-hash, tend to come last.
  const equality = requirements.findLast(({ operator }) => operator === '=')
  return equality === undefined ? END_OF_SET : hashLabel(equality.key, equality.values[0] ?? '')
}

const NO_MATCHES: readonly number[] = []

/**
 * Returns the positions of the label sets that contain `hash`. Hashes collide, so callers must still evaluate
 * the selector.
 */
export function findCandidateSets(labelIndex: string, hash: string): readonly number[] {
  if (!labelIndex.includes(hash)) return NO_MATCHES
  const hashCode = hash.charCodeAt(0)
  const matches: number[] = []
  for (let offset = 0, setIndex = 0; offset < labelIndex.length; offset++) {
    const code = labelIndex.charCodeAt(offset)
    if (code === hashCode && matches.at(-1) !== setIndex) matches.push(setIndex)
    if (code === SEPARATOR) setIndex++
  }
  return matches
}
