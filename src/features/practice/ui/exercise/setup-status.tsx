// Indicates that the setup scripts are still running. The user can read and type in the meantime.

import type { SetupView } from '../../../../session/protocol/views.ts'
import { useDurationFormatter } from '../../../../ui/design/time-formatters.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'

export function SetupStatus({ setUp }: { readonly setUp: SetupView | null }) {
  const texts = useTexts(practiceTexts).exercise
  const formatDuration = useDurationFormatter()
  if (setUp === null) return null
  return (
    <p className="exercise-setup" role="status">
      <i aria-hidden="true" />
      {setUp.micros < 1_000_000 ? texts.settingUpOnly : texts.settingUp(formatDuration(setUp.micros))}
      {setUp.lastOutputLine === '' ? null : <code>{setUp.lastOutputLine}</code>}
    </p>
  )
}
