// Prepares the copy of a comparison that may leave the page.

import type { ComparisonSpec, ComparisonView } from '../../../session/protocol/comparison.ts'
import { listStrings, mapStrings, Redactor } from '../../../session/secrets/redactor.ts'

/** Adds `redacted` to a complete view, if the comparison's commands state any secrets. */
export function withRedactedCopy(spec: ComparisonSpec, view: ComparisonView): ComparisonView {
  const texts = listStrings(spec)
  const redactor = new Redactor({ texts, objects: [] })
  if (redactor.isEmpty) return view
  return {
    ...view,
    redacted: {
      view: mapStrings(view, (text) => redactor.redactDisplayed(text)),
      values: texts.map((text) => [text, redactor.redact(text)]),
    },
  }
}
