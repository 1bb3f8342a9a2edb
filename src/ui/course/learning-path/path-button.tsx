// The primary button that advances along the learning path, whose stops are lessons, exercises and incidents.
// The button shows a short caption above the title of the next activity.

import './path-button.css'
import type { ReactNode } from 'react'
import type { ButtonLinkProps } from '../../design/controls/button.tsx'
import { ButtonLink } from '../../design/controls/button.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import type { Activity } from './activity.ts'
import { findActivityAfter, findLessonAfter, findNextActivity } from './activity.ts'
import { useIsClassroomMode, useVisibleStop } from './current-stop.ts'
import type { PathPart } from './path.ts'
import { partOf } from './path.ts'
import { getActivityParams, usePathUrl } from './path-urls.ts'
import { isPartDone } from './progress.ts'
import { useProgress } from './progress-store.ts'
import { pathTexts } from './texts.ts'
import { useActivityTitle } from './titles.ts'

type LinkProps = Omit<ButtonLinkProps, 'children' | 'className' | 'href'>

interface PathButtonProps extends LinkProps {
  /** Null if nothing is left to do, in which case the button links to the progress page. */
  readonly activity: Activity | null
  /** True if the learner is returning to an unfinished activity. */
  readonly isResumed?: boolean
}

export function PathButton({ activity, isResumed = false, ...linkProps }: PathButtonProps) {
  const texts = useTexts(pathTexts)
  const buildUrl = usePathUrl()
  return (
    <ButtonLink
      variant="primary"
      size="large"
      className="path-button"
      href={buildUrl(getActivityParams(activity))}
      {...linkProps}
    >
      {activity === null ? (
        <Label caption={texts.endOfPath}>{texts.progressPage}</Label>
      ) : (
        <ActivityLabel activity={activity} isResumed={isResumed} />
      )}
    </ButtonLink>
  )
}

/** The button's label. It is also used by buttons that start the activity without navigating. */
export function ActivityLabel({
  activity,
  isResumed = false,
}: {
  readonly activity: Activity
  readonly isResumed?: boolean
}) {
  const texts = useTexts(pathTexts)
  const { kind, stop } = activity
  const isStartOfStop = kind === stop.kind
  const nextCaption = isStartOfStop ? texts.withMinutes(texts.next[kind], stop.minutes) : texts.next[kind]
  return (
    <Label caption={isResumed ? texts.resume[kind] : nextCaption}>
      <Sentence text={useActivityTitle(activity)} />
    </Label>
  )
}

function Label({ caption, children }: { readonly caption: string; readonly children: ReactNode }) {
  return (
    <>
      <span>
        <small>{caption}</small>
        {children}
      </span>
      <span aria-hidden="true">›</span>
    </>
  )
}

/** Links to the unfinished activity or the next stop, for pages that don't show a stop. */
export function ResumePathButton(linkProps: LinkProps) {
  const progress = useProgress()
  const activity = findNextActivity(progress)
  return <PathButton activity={activity} isResumed={activity?.stop.id === progress.last} {...linkProps} />
}

/**
 * Links to the activity after the visible stop, or to the next lesson in presentation and embed modes. If no
 * stop is visible, links to where the learner should resume.
 */
export function NextStopButton(linkProps: LinkProps) {
  const progress = useProgress()
  const stop = useVisibleStop()
  const isClassroomMode = useIsClassroomMode()
  if (stop === undefined) return <ResumePathButton {...linkProps} />
  return (
    <>
      {isClassroomMode || !isPartDone(progress, partOf(stop)) ? null : (
        <PartCompletedNote part={partOf(stop)} />
      )}
      <PathButton
        activity={isClassroomMode ? findLessonAfter(stop) : findActivityAfter(progress, stop)}
        {...linkProps}
      />
    </>
  )
}

function PartCompletedNote({ part: { number, learningOutcome } }: { readonly part: PathPart }) {
  const texts = useTexts(pathTexts)
  const translate = useTranslate()
  return (
    <p className="path-part-done" role="status">
      <Sentence text={texts.partDone(number, translate(learningOutcome))} />
    </p>
  )
}
