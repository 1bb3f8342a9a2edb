// Finds the line that sets a run apart from the others of a comparison.

import { joinClauses } from '../../../session/explanations/walkthroughs/texts/phrases.ts'
import { untranslated } from '../../../session/projections/phrases/phrase.ts'
import type { RunSpec } from '../../../session/protocol/comparison.ts'
import type { LinkActionReport } from '../../../session/protocol/walkthrough-link.ts'
import { quoteName, quoteValue } from '../../../session/shared/quote-value.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'

const MAX_LINE_LENGTH = 70
const MAX_PARTS = 2
/** A field with a plain value in YAML or JSON, or a flag or an argument with `=`. */
const SETTING = /"?[\w./-]+"?: ?"?[\w./:@-]+"?|[\w./-]+=[^\s'"]+/g

/** A long line gives way to the settings that some other run lacks. */
function abbreviate(line: string, others: readonly string[]): string {
  const settings = (line.match(SETTING) ?? []).filter((setting) =>
    others.some((other) => !other.includes(setting)),
  )
  const isShort = line.length <= MAX_LINE_LENGTH || settings.length === 0
  return quoteValue(isShort ? line : [...new Set(settings)].slice(0, MAX_PARTS).join(', '), MAX_LINE_LENGTH)
}

/** @param reports The run's own actions. */
export function findChangedLine(
  run: RunSpec,
  reports: readonly LinkActionReport[],
  runs: readonly RunSpec[],
): LocalizedText | null {
  if (run.change !== undefined) return untranslated(quoteValue(run.change))
  const others = runs
    .filter((other) => other !== run)
    .map(({ actions }) => actions.map(({ value }) => value).join('\n'))
  const actions = reports.filter(({ type }) => type !== 'wait')
  const faults = actions.filter(({ type }) => type !== 'run')
  const distinct = actions.filter(({ value }) => others.some((other) => !other.includes(value)))
  const parts = (faults.length > 0 ? faults : distinct.length > 0 ? distinct : actions)
    .slice(-MAX_PARTS)
    .map(({ type, value, title }) => {
      if (type === 'off') return text(`Power off ${quoteName(value)}`, `${quoteName(value)} 断电`)
      if (type === 'on') return text(`Power on ${quoteName(value)}`, `${quoteName(value)} 通电`)
      return title ?? untranslated(abbreviate(value, others))
    })
  return parts.length === 0 ? null : joinClauses(parts)
}
