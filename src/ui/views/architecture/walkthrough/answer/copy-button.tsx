// The button that copies an answer as Markdown.

import { useState } from 'react'
import { Button } from '../../../../design/controls/button.tsx'
import { useTexts } from '../../../../i18n/use-texts.ts'
import { copyAnswer } from '../../../../page/exports/copy-answer.ts'
import { getErrorMessage } from '../../../../store/error-message.ts'
import { notify } from '../../../../store/notices.ts'
import { answerTexts } from './texts.ts'

const CONFIRMATION_MILLIS = 4000

export function CopyButton() {
  const texts = useTexts(answerTexts)
  const [state, setState] = useState<'idle' | 'busy' | 'copied'>('idle')
  async function copy(): Promise<void> {
    if (state === 'busy') return
    setState('busy')
    const isCopied = await copyAnswer().catch((error: unknown) => notify(getErrorMessage(error)))
    setState(isCopied ? 'copied' : 'idle')
    window.setTimeout(() => setState((now) => (now === 'copied' ? 'idle' : now)), CONFIRMATION_MILLIS)
  }
  return (
    <Button variant="link" aria-live="polite" aria-disabled={state === 'busy'} onClick={() => void copy()}>
      {state === 'copied' ? texts.copied : texts.copy}
    </Button>
  )
}
