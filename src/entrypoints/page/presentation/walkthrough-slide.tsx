// The slide of a walkthrough: its caption, its traffic strip, and one progress segment for each step. After the
// last step, the black button leads on, so a presentation remote never reaches a dead end.

import { useEffect } from 'react'
import { LinkButton } from '../../../features/lessons/ui/course/link/link-button.tsx'
import { FIRST_EXTRA_PART, useLecture } from '../../../features/lessons/ui/slides/lecture.ts'
import { useOffers } from '../../../features/lessons/ui/slides/offers.ts'
import type { OutlineEntry } from '../../../session/protocol/story.ts'
import type { WalkthroughView } from '../../../session/protocol/walkthrough-view.ts'
import { Button } from '../../../ui/design/controls/button.tsx'
import { Icon } from '../../../ui/design/playback-icon.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { shorten } from '../../../ui/page/slide/evidence-lines.ts'
import type { Segment } from '../../../ui/page/slide/rows.tsx'
import {
  NextButton,
  PreviousButton,
  SlideChart,
  SlideControls,
  SlideHeading,
  SlideProgress,
} from '../../../ui/page/slide/rows.tsx'
import { slideTexts } from '../../../ui/page/slide/texts.ts'
import { useSlideNotes } from '../../../ui/page/speaker-notes/use-notes.ts'
import { request } from '../../../ui/store/backend.ts'
import { closeExplanation, isReplay } from '../../../ui/store/explain.ts'
import { closeTerminal } from '../../../ui/store/mode.ts'
import { useIsPage } from '../../../ui/store/route.ts'
import { useView } from '../../../ui/store/view.ts'
import { performAction } from '../../../ui/views/architecture/walkthrough/actions.ts'
import { CourseNote, useCaptionText } from '../../../ui/views/architecture/walkthrough/caption-bar.tsx'
import {
  canStep,
  jumpToStep,
  stepWalkthrough,
} from '../../../ui/views/architecture/walkthrough/navigation.ts'
import {
  PLAYBACK_COMMANDS,
  selectPlaybackCommand,
} from '../../../ui/views/architecture/walkthrough/playback-controls.tsx'
import { walkthroughTexts } from '../../../ui/views/architecture/walkthrough/texts.ts'
import { TrafficStrip } from '../../../ui/views/architecture/walkthrough/traffic-strip.tsx'
import { useWalkthroughPart } from '../../../ui/views/architecture/walkthrough/use-walkthrough-part.ts'
import { ActionButton, BackToLesson, useTypedCommandButton } from './next-step.tsx'

/** One line at the smallest size. */
const MAX_LINE_CHARS = 96

const SEGMENT_STATES = { done: 'done', current: 'now', blocked: 'now', later: 'next' } as const

const toSegment = ({ id, title, state }: OutlineEntry) => ({
  id,
  title,
  step: id,
  state: SEGMENT_STATES[state],
})

function selectOutline({ title, status, caption, rounds, steps, story, command }: WalkthroughView) {
  const current = steps.find(({ state }) => state === 'current' || state === 'blocked')
  return {
    title,
    line: command?.line ?? null,
    status,
    isNumbered: story === null || story.showsEveryMessage,
    isComplete: story?.isComplete !== false,
    action: caption.action,
    isBad:
      status === 'blocked' || status === 'outage' || /blocked|rejected|failed/.test(command?.outcome ?? ''),
    rounds:
      story?.outline.map(toSegment) ??
      rounds.flatMap((round) => {
        const own = steps.filter((step) => step.round === round.id)
        const otherState = own.some(({ state }) => state === 'done') ? 'done' : 'next'
        const state: Segment['state'] = current?.round === round.id ? 'now' : otherState
        return own[0] === undefined ? [] : { id: round.id, title: round.title, step: own[0].id, state }
      }),
  }
}

type Outline = ReturnType<typeof selectOutline>

export function WalkthroughSlide() {
  const texts = useTexts(walkthroughTexts)
  const { continueLabel } = useTexts().lesson
  const { stepOf } = useTexts().lesson
  const translate = useTranslate()
  const outline = useWalkthroughPart(selectOutline)
  const { key, stepLabel, heading, detail, note, courseNote } = useCaptionText()
  const { offers, goBack, isRehearsed } = useOffers()
  const hasLesson = useView(({ lesson }) => lesson !== null)
  const isFree = useView(({ lesson, practice }) => lesson === null && practice === null)
  const hasNextStep = useView((view) => canStep(view, 1))
  const hasPreviousStep = useView((view) => canStep(view, -1))
  const playback = useView(selectPlaybackCommand)
  const typedCommandButton = useTypedCommandButton()
  useEffect(() => {
    const walkthrough = outline && { title: outline.title, heading, detail, rounds: outline.rounds }
    useSlideNotes.setState({ walkthrough })
    return () => useSlideNotes.setState({ walkthrough: null })
  }, [outline, heading, detail])
  if (outline === null) return null
  const { rounds, status, action } = outline
  const position = rounds.findIndex(({ state }) => state === 'now') + 1
  // The 13 steps have their own numbers in the heading, and a story's total grows until it is complete.
  const hasCount = position > 0 && !outline.isNumbered && outline.isComplete
  const isOver = status === 'over'
  const tone = outline.isBad && status !== 'running' ? 'bad' : isOver ? 'good' : undefined
  const step = (direction: 1 | -1): void => {
    closeTerminal()
    stepWalkthrough(direction)
  }
  const next = hasNextStep ? (
    <NextButton onClick={() => step(1)}>{continueLabel}</NextButton>
  ) : (
    <LeadOn {...outline} />
  )
  return (
    <>
      <SlideHeading role="status" aria-atomic="false" aria-relevant="additions" data-tone={tone}>
        {outline.line === null ? null : (
          <small>
            <code>$ {shorten(outline.line, MAX_LINE_CHARS)}</code>
          </small>
        )}
        <h2 key={key}>
          {stepLabel == null ? null : <b>{stepLabel} </b>}
          <Sentence text={heading} />
        </h2>
        <p key={`${key} detail`}>
          <Sentence text={detail} /> <Sentence text={note ?? ''} /> <CourseNote note={courseNote} />
        </p>
      </SlideHeading>
      <SlideChart>
        <TrafficStrip />
      </SlideChart>
      <SlideControls
        menu={[
          action !== null &&
            (!isFree || isRehearsed) && { label: translate(action.label), run: () => performAction(action) },
          ...(isFree ? offers : []),
        ]}
        progress={
          <SlideProgress
            label={texts.walkthrough}
            segments={rounds.map((round) => ({
              ...round,
              label: translate(round.title),
              go: () => jumpToStep(round.step),
            }))}
            count={hasCount ? stepOf(position, rounds.length) : null}
          />
        }
        next={typedCommandButton ?? next}
      >
        <LinkButton />
        {hasLesson && (hasNextStep || typedCommandButton !== null) ? <BackToLesson isNext={false} /> : null}
        <Button
          variant="quiet"
          shape="square"
          aria-label={texts.playback[playback]}
          onClick={PLAYBACK_COMMANDS[playback]}
        >
          <Icon name={playback} />
        </Button>
        <PreviousButton
          aria-disabled={!hasPreviousStep && goBack === undefined}
          onClick={hasPreviousStep ? () => step(-1) : goBack}
        />
      </SlideControls>
    </>
  )
}

/** After the last step: back to the lesson or exercise, a repair, the lecture's closing slide, or another walkthrough. */
function LeadOn({ action }: Outline) {
  const { backToExercise, endReplay } = useTexts().kubectl
  const { closing } = useTexts(slideTexts)
  const translate = useTranslate()
  const { next, isRehearsed } = useOffers()
  const hasLesson = useView(({ lesson }) => lesson !== null)
  const isPracticing = useView(({ practice }) => practice !== null)
  const isStartPage = useIsPage('start')
  const isReplayingInLab = useView(isReplay) && !isStartPage
  if (hasLesson) return <BackToLesson isNext />
  if (isPracticing) return <NextButton onClick={closeExplanation}>{backToExercise}</NextButton>
  // The other actions only suggest what to try next, and would lead in a circle.
  const isRepair =
    action !== null && !action.isExperiment && !['create-pod', 'power-off'].includes(action.kind)
  if (isRepair && !isRehearsed)
    return (
      <ActionButton
        label={translate(action.label)}
        run={() => performAction(action).then(() => request('pause'))}
      />
    )
  if (isReplayingInLab || next === undefined)
    return <NextButton onClick={closeExplanation}>{endReplay}</NextButton>
  if (isStartPage && next.id === FIRST_EXTRA_PART)
    return <NextButton onClick={() => useLecture.setState({ isClosing: true })}>{closing.open}</NextButton>
  return <ActionButton label={next.label} run={next.run} />
}
