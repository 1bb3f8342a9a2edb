// The buttons to the right of a command in an exercise, which rewind to before the command or skip to its
// end.

import { useEffect, useState } from 'react'
import type { CommandView } from '../../../../session/protocol/views.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { useClockFormatter } from '../../../../ui/design/time-formatters.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { request } from '../../../../ui/store/backend.ts'
import { useIsIncident } from '../../../../ui/store/exercise.ts'
import { BEFORE_ACTION_MICROS } from '../../../../ui/store/log-moments.ts'
import { isBusy } from '../../../../ui/store/terminal.ts'
import { isExamMode } from './exam-mode.ts'

const SKIP_BUTTON_DELAY_MILLIS = 3_000

export function CommandActions({ command }: { readonly command: CommandView }) {
  const texts = useTexts(practiceTexts).exercise
  const formatTime = useClockFormatter()
  const isLongRunning = useIsLongRunning(isBusy(command))
  const time = formatTime(command.at)
  const isIncident = useIsIncident()
  return (
    <span className="exercise-command-actions">
      {isLongRunning ? (
        <Button variant="primary" size="small" onClick={() => request('skipWait')}>
          {texts.skipWait} <span aria-hidden="true">→</span>
        </Button>
      ) : null}
      {isExamMode || isIncident ? null : (
        <Button
          variant="quiet"
          size="small"
          aria-label={texts.backTo(time)}
          title={texts.backTo(time)}
          onClick={() => request('seek', { at: command.at - BEFORE_ACTION_MICROS, isUndo: true })}
        >
          <span aria-hidden="true">↶</span> {time}
        </Button>
      )}
    </span>
  )
}

/** True once the command has been running for `SKIP_BUTTON_DELAY_MILLIS` of wall-clock time. */
function useIsLongRunning(isRunning: boolean): boolean {
  const [isLongRunning, setLongRunning] = useState(false)
  useEffect(() => {
    setLongRunning(false)
    if (!isRunning) return
    const timer = setTimeout(setLongRunning, SKIP_BUTTON_DELAY_MILLIS, true)
    return () => clearTimeout(timer)
  }, [isRunning])
  return isLongRunning
}
