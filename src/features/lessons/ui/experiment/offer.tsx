// The button at a lesson's end that opens its experiment. While it is the next thing to do, a clicker presses it, too.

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

/** Loads the experiment's page while the reader reads. */
export function useOpenExperiment(): () => void {
  useEffect(() => void ExperimentPage.load().catch(() => undefined), [])
  return () => void begin()
}

interface ExperimentOfferProps {
  readonly lesson: string
  readonly isNext: boolean
}

export function ExperimentOffer({ lesson, isNext }: ExperimentOfferProps) {
  const texts = useExperimentTexts()
  const { space } = useTexts().lesson
  const translated = useTranslated()
  const question = lessonNamed(lesson)?.experiment?.question
  const open = useOpenExperiment()
  return (
    <GoOnButton
      className="experiment-offer"
      variant={isNext ? 'primary' : 'secondary'}
      data-key-commands={isNext ? 'play-pause next next-milestone' : undefined}
      onClick={open}
    >
      <span>
        <small>{texts.experiment}</small>
        <Sentence text={question === undefined ? texts.invitation : translated(question)} />
      </span>
      {isNext ? <kbd>{space}</kbd> : <span aria-hidden="true">›</span>}
    </GoOnButton>
  )
}
