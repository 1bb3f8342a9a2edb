// Tells the user when the replay of a share link differs from the original session, or can't be compared with
// it.

import type { ReplayReport } from '../../../session/protocol/replay-report.ts'
import { quoteValue } from '../../../session/shared/quote-value.ts'
import type { Language } from '../../../simulator/localized-text.ts'
import type { LazyCatalog } from '../../i18n/catalog.ts'
import { loadLazyTexts } from '../../i18n/load-texts.ts'
import { notify } from '../../store/notices.ts'
import { useSettings } from '../../store/settings.ts'

const MAX_LABELS = 3

/** Returns a sentence that lists the first few skipped commands, or an empty string if none were skipped. */
export function describeSkipped(
  { skipped }: ReplayReport,
  texts: LazyCatalog['replay'],
  language: Language,
): string {
  const labels = skipped.slice(0, MAX_LABELS).map((label) => quoteValue(label[language]))
  return labels.length === 0 ? '' : texts.skipped(skipped.length, labels)
}

/** Shows nothing if the replay matches. */
export async function notifyReplayMismatch(report: ReplayReport): Promise<void> {
  if (report.history === 'same') return
  const { language } = useSettings.getState()
  const { replay: texts } = await loadLazyTexts(language)
  notify(`${texts[report.history]} ${describeSkipped(report, texts, language)}`.trimEnd())
}
