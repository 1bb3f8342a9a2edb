// The dialog that lists what still works while something is broken.

import './what-works.css'
import { useEffect, useState } from 'react'
import type { Attempt, AttemptResult } from '../../../session/protocol/what-works.ts'
import { groupBy } from '../../../session/shared/group-by.ts'
import { Dialog } from '../../design/controls/dialog.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { useLazyTexts, useTranslate } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import type { IconName } from './icon.tsx'
import { Icon } from './icon.tsx'

const ICONS: Readonly<Record<AttemptResult, IconName>> = {
  works: 'tick',
  partly: 'minus',
  fails: 'close',
  untried: 'ban',
}

export function WhatWorksDialog({ onClose }: { onClose(): void }) {
  const texts = useLazyTexts().column.whatWorks
  const translate = useTranslate()
  const [attempts, setAttempts] = useState<readonly Attempt[] | null>(null)
  const [failure, setFailure] = useState<string | null>(null)
  useEffect(() => {
    call('whatWorks').then(setAttempts, (error: unknown) => setFailure(getErrorMessage(error)))
  }, [])
  // Attempts that can't begin for the same reason share a line.
  const lines = groupBy(attempts ?? [], ({ text, later }) => `${text.en} ${later}`)
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p role="status">{failure ?? (attempts === null ? texts.trying : texts.about)}</p>
      <ul className="what-works" aria-busy={attempts === null && failure === null}>
        {[...lines.values()].map(([attempt, ...others]) =>
          attempt === undefined ? null : (
            <li key={attempt.id} data-result={attempt.result}>
              <i role="img" aria-label={texts.results[attempt.result]}>
                <Icon name={ICONS[attempt.result]} />
              </i>
              <span>
                {attempt.result === 'untried' ? (
                  <b>{texts.list([attempt, ...others].map(({ id }) => texts.names[id]))}</b>
                ) : null}
                <Sentence text={translate(attempt.text)} />
                {attempt.later === undefined ? null : (
                  <small>{texts.later(texts.results[attempt.later])}</small>
                )}
              </span>
            </li>
          ),
        )}
      </ul>
    </Dialog>
  )
}
