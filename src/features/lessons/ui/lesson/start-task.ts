// Starts a challenge of the current lesson, from the lesson's end screen or from the URL.

import { LAST_HANDS_ON_STEP } from '../../../../ui/course/learning-path/path.ts'
import { call } from '../../../../ui/store/backend.ts'
import { quoteError } from '../../../../ui/store/error-message.ts'
import { openTerminal } from '../../../../ui/store/mode.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { useView } from '../../../../ui/store/view.ts'

/**
 * @param task a challenge ID, or `LAST_HANDS_ON_STEP` to go to the step that precedes the lesson's last
 * hands-on step
 */
export async function startTask(task: string): Promise<void> {
  try {
    if (task === LAST_HANDS_ON_STEP) await call('goToStep', (useView.getState().lesson?.steps ?? 0) - 1)
    else await call('challenge', task).then(openTerminal)
  } catch (error) {
    notify(quoteError(error))
  }
}
