// The header's button that leads to the editor: from the lab, or from a lesson in steps. The editor's code loads when it is pressed.

import { useState } from 'react'
import { Button } from '../../../ui/design/controls/button.tsx'
import { useTexts } from '../../../ui/i18n/use-texts.ts'
import { notify } from '../../../ui/store/notices.ts'
import { reasonOf } from '../../../ui/store/reason-of.ts'
import { useShownView } from '../../../ui/store/shown-view.ts'

/** @param hasSteps true if the open scenario is a lesson in steps */
export function EditorButton({
  hasSteps,
  className,
}: {
  readonly hasSteps: boolean
  readonly className: string
}) {
  const texts = useTexts().app
  const view = useShownView()
  const [isBusy, setBusy] = useState(false)
  const press = async (): Promise<void> => {
    setBusy(true)
    try {
      const { editOpenLesson, makeLesson } = await import('./editing.ts')
      await (hasSteps ? editOpenLesson() : makeLesson(view === 'architecture' ? view : 'application'))
    } catch (error) {
      notify(reasonOf(error))
    }
    setBusy(false)
  }
  return (
    <Button
      className={className}
      variant={hasSteps ? 'quiet' : 'secondary'}
      disabled={isBusy}
      onClick={() => void press()}
    >
      {hasSteps ? texts.editLesson : isBusy ? texts.makingLesson : texts.makeLesson}
    </Button>
  )
}
