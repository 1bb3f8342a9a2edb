// A filter for selectors: a text with one character, a hash, for each label. A node has Pods of many workloads, and mostly none
// that a given selector matches. One search in a short text says so, without a look at the labels themselves.
import { hashString } from '../../../kernel/random.ts'
import type { Labels } from '../../api/objects.ts'
import type { Selector } from '../../api/selectors/label-selector.ts'

/** Below the surrogates, so that the text is well formed. */
const markOf = (key: string, value: string): string =>
  String.fromCharCode(hashString(value, hashString(key, 0)) & 0x7fff)

/** The marks with those of these labels. */
export function withMarksOf(marks: string, labels: Labels): string {
  const added = Object.entries(labels).map(([key, value]) => markOf(key, value))
  return [marks, ...added.filter((mark) => !marks.includes(mark))].join('')
}

/** Labels that match the selector have all of these marks. */
export const marksOfSelector = ({ requirements }: Selector): readonly string[] =>
  requirements
    .filter(({ operator }) => operator === '=')
    .map(({ key, values }) => markOf(key, values[0] ?? ''))
