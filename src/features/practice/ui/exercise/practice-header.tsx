// The header in practice mode. It is minimal, because the task and the terminal need the attention.

import type { ReactNode } from 'react'
import { useState } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { HeaderPath, PageHeader } from '../../../../ui/page-frame/page-header.tsx'
import { isLocal, pageWith } from '../../../../ui/store/address-with.ts'
import { useExerciseText, useHasIncident } from '../../../../ui/store/exercise.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { reasonOf } from '../../../../ui/store/reason-of.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { searchOfPage } from '../results/handed-in.ts'
import { addressOf, isOpened } from './folders/index.ts'
import { isTaskOfExam } from './quiet.ts'

/** @param children the buttons that every header has */
export function PracticeHeader({ children }: { readonly children: ReactNode }) {
  const texts = useTexts()
  const translated = useTranslated()
  const title = useExerciseText(({ text }) => text?.title)
  const isIncident = useHasIncident()
  const { incident } = usePracticeTexts()
  const start = useLessonAddress()(null)
  const exercises = new URLSearchParams(window.location.search).get('exercises')
  // The exam has a header of its own.
  if (isTaskOfExam) return null
  return (
    <PageHeader>
      <HeaderPath>
        <a href={start}>{texts.app.name}</a>
        <span aria-hidden="true">/</span>
        {exercises === null ? null : (
          <>
            <a className="header-list" href={addressOf(exercises, null)}>
              {texts.app.exercises}
            </a>
            <span aria-hidden="true">/</span>
          </>
        )}
        <h1>{isIncident ? incident.title : title === undefined ? '' : translated(title)}</h1>
      </HeaderPath>
      {isOpened(exercises ?? '') ? null : <CopyLink />}
      {children}
    </PageHeader>
  )
}

/** For a teacher: the address that opens this exercise or incident at its start. */
function CopyLink() {
  const texts = usePracticeTexts().results
  const [isCopied, setCopied] = useState(false)
  const copy = (): void => {
    const link = new URL(pageWith(searchOfPage()), window.location.href).href
    if (isLocal(link)) notify(texts.linkIsLocal)
    navigator.clipboard.writeText(link).then(
      () => setCopied(true),
      (error: unknown) => notify(reasonOf(error)),
    )
  }
  return (
    <Button
      variant="quiet"
      className="header-link"
      title={texts.linkAbout}
      onClick={copy}
      onBlur={() => setCopied(false)}
    >
      {isCopied ? texts.copied : texts.copyLink}
    </Button>
  )
}
