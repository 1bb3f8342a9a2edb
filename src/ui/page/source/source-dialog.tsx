// Lists the commands that a link or a file has replayed.

import { useEffect, useState } from 'react'
import type { SharedCommand } from '../../../session/protocol/replay-report.ts'
import { Dialog } from '../../design/controls/dialog.tsx'
import { ScrollBox } from '../../design/scroll-box.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import { notify } from '../../store/notices.ts'
import { sourceTexts } from './texts.ts'

interface Props {
  readonly title: string
  readonly about: string
  onClose(): void
}

export function SourceDialog({ title, about, onClose }: Props) {
  const texts = useTexts(sourceTexts)
  const translate = useTranslate()
  const [commands, setCommands] = useState<readonly SharedCommand[]>([])
  useEffect(() => {
    call('sharedCommands').then(setCommands, (error: unknown) => notify(getErrorMessage(error)))
  }, [])
  const numbered = commands.map((command, index) => ({ ...command, number: index + 1 }))
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{about}</p>
      {numbered.length === 0 ? null : (
        <ScrollBox as="section" className="source-commands" aria-label={texts.commands}>
          <ol>
            {numbered.map(({ number, text, files }) => (
              <li key={number}>
                <samp>{translate(text)}</samp>
                {files.length === 0 ? null : <Sentence text={texts.attachedFiles(files.join(' '))} />}
              </li>
            ))}
          </ol>
        </ScrollBox>
      )}
    </Dialog>
  )
}
