// The button at a lesson's end that opens its experiment. Until the goal is reached, it is the next thing to do, also for a clicker.

import './offer.css'
import { useEffect } from 'react'
import { GoOnButton } from '../../../../ui/column/reading-column.tsx'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { reasonOf } from '../../../../ui/store/reason-of.ts'
import { lessonNamed } from '../course/lessons.ts'
import { ExperimentPage } from './lazy-page.ts'
import { useExperimentTexts } from './texts.ts'

async function begin(): Promise<void> {
  try {
    const [{ openFromLesson }] = await Promise.all([import('./navigation.ts'), ExperimentPage.load()])
    if (!useMode.getState().experiment) await openFromLesson()
  } catch (error) {
    notify(reasonOf(error))
  }
}

export function ExperimentOffer({ lesson, isWon }: { readonly lesson: string; readonly isWon: boolean }) {
  const texts = useExperimentTexts()
  const { space } = useTexts().lesson
  const translated = useTranslated()
  const question = lessonNamed(lesson)?.experiment?.question
  useEffect(() => void ExperimentPage.load().catch(() => undefined), [])
  return (
    <GoOnButton
      className="experiment-offer"
      variant={isWon ? 'secondary' : 'primary'}
      data-key-commands={isWon ? undefined : 'play-pause next next-milestone'}
      onClick={() => void begin()}
    >
      <span>
        <small>{isWon ? `${texts.experiment} ✓` : texts.experiment}</small>
        <Sentence text={question === undefined ? texts.invitation : translated(question)} />
      </span>
      {isWon ? <span aria-hidden="true">›</span> : <kbd>{space}</kbd>}
    </GoOnButton>
  )
}
