// The header of an experiment: its lesson, and the page's buttons. An embedded experiment has none.

import { lazy, Suspense, useState } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { useLanguage, useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { shortcut } from '../../../../ui/keyboard/keys.ts'
import { HeaderPath, PageHeader } from '../../../../ui/page-frame/page-header.tsx'
import { LanguageSwitch, ThemeSwitch } from '../../../../ui/page-frame/switches.tsx'
import { addressWith, pageWith } from '../../../../ui/store/address-with.ts'
import { setPresent, useMode } from '../../../../ui/store/mode.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { lessonNamed } from '../course/lessons.ts'
import { returnToLesson, useExperiment } from './navigation.ts'

const ShareDialog = lazy(() =>
  import('./share-dialog.tsx').then((module) => ({ default: module.ShareDialog })),
)

type AddressParameters = Readonly<Record<string, string>>

/** Writes addresses of the open experiment. They are null if its file has no address. */
export function useExperimentAddress(): (parameters: AddressParameters) => string | null {
  const origin = useExperiment((experiment) => experiment.origin)
  const lang = useLanguage()
  // Without it the browser's own settings say which language it is.
  const language = new URLSearchParams(window.location.search).has('lang') ? { lang } : {}
  return (parameters) =>
    origin === null
      ? null
      : pageWith(new URLSearchParams({ ...origin, experiment: '1', ...parameters, ...language }))
}

/** Goes back to the end of the lesson, or to its beginning if the reader hasn't come from there. */
export function leave(): void {
  const { origin, lessonAddress } = useExperiment.getState()
  const { present, embed } = useMode.getState()
  const mode = { ...(present ? { present: '1' } : {}), ...(embed ? { embed: '1' } : {}) }
  if (lessonAddress !== null) void returnToLesson()
  else if (origin !== null) window.location.assign(addressWith({ ...origin, ...mode }))
}

/** @param parameters those that hold the knobs. Null while there are none. */
export function ExperimentHeader({ parameters }: { readonly parameters: AddressParameters | null }) {
  const { app } = useTexts()
  const translated = useTranslated()
  const lessonAddress = useLessonAddress()
  const addressOf = useExperimentAddress()
  const origin = useExperiment((experiment) => experiment.origin)
  const [isSharing, setSharing] = useState(false)
  const lesson = origin !== null && 'scenario' in origin ? lessonNamed(origin.scenario) : undefined
  const link = parameters === null ? null : addressOf(parameters)
  if (useMode(({ embed }) => embed)) return null
  return (
    <PageHeader>
      <HeaderPath>
        <a href={lessonAddress(null)} title={app.allLessons}>
          {app.name}
        </a>
        {lesson === undefined ? null : (
          <>
            <span aria-hidden="true">/</span>
            <a className="experiment-lesson" href={lessonAddress(lesson.name)}>
              {translated(lesson.title)}
            </a>
          </>
        )}
      </HeaderPath>
      <LanguageSwitch />
      <ThemeSwitch />
      {link === null ? null : (
        <Button variant="quiet" onClick={() => setSharing(true)}>
          {app.share}
        </Button>
      )}
      <Button
        variant="quiet"
        className="experiment-present"
        aria-keyshortcuts={shortcut('present')}
        title={shortcut('present')}
        onClick={() => setPresent(true)}
      >
        {app.present}
      </Button>
      <Suspense fallback={null}>
        {isSharing && link !== null ? <ShareDialog address={link} onClose={() => setSharing(false)} /> : null}
      </Suspense>
    </PageHeader>
  )
}
