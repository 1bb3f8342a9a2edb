// An experiment at work: the question, the knobs, the outcome of the try that they set, and the one black button.

import { useEffect } from 'react'
import type { LocalizedText } from '../../../../kernel/localized-text.ts'
import type { Setting } from '../../../../session/protocol/experiment-view.ts'
import { GoOnButton, GoOnOthers } from '../../../../ui/column/reading-column.tsx'
import { Button, ButtonLink } from '../../../../ui/design/controls/button.tsx'
import { inPlace } from '../../../../ui/design/in-place.ts'
import { Prose } from '../../../../ui/design/prose.tsx'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { EXPERIMENT } from '../../../../ui/path/path.ts'
import { goalId, withTask } from '../../../../ui/path/progress.ts'
import { changeProgress } from '../../../../ui/path/progress-store.ts'
import { pageWith } from '../../../../ui/store/address-with.ts'
import { setPresent, useMode } from '../../../../ui/store/mode.ts'
import type { Tries } from '../../../../ui/store/tries.ts'
import { useView } from '../../../../ui/store/view.ts'
import { Chart } from './chart/chart.tsx'
import { Figures } from './chart/figures.tsx'
import { Overview } from './chart/overview.tsx'
import { leave, useExperimentAddress } from './experiment-header.tsx'
import type { Exploration, Move } from './exploration.ts'
import { hold, nextMove, release, show, stepBack, stopShown } from './exploration.ts'
import { Knobs } from './knobs.tsx'
import { openMoment, returnToLesson, useExperiment } from './navigation.ts'
import { parametersOf } from './settings.ts'
import { useExperimentTexts } from './texts.ts'
import { useClicker } from './use-clicker.ts'
import { usePeak, useTry, whenPlayed } from './use-tries.ts'

interface Props {
  readonly tries: Tries
  readonly exploration: Exploration
  onChange(change: (now: Exploration) => Exploration): void
}

/** Notes the goal as reached, for the lesson's end. */
function useWin(isGoal: boolean): void {
  useEffect(() => {
    const { origin, lessonAddress, moment } = useExperiment.getState()
    const open = lessonAddress !== null && moment === null ? useView.getState().scenario?.name : undefined
    const lesson = origin !== null && 'scenario' in origin ? origin.scenario : open
    if (isGoal && lesson !== undefined)
      changeProgress((progress) => withTask(progress, goalId({ id: lesson, goal: EXPERIMENT })))
  }, [isGoal])
}

export function Workbench({ tries, exploration, onChange }: Props) {
  const { app } = useTexts()
  const texts = useExperimentTexts()
  const translated = useTranslated()
  const { experiment } = tries
  const { setting, ghost, isOverview } = exploration
  const played = useTry(tries, setting)
  const peak = usePeak(tries)
  const opening = useExperiment(({ moment }) => moment?.at ?? null)
  const { present, blank } = useMode()
  const isGoal = played.result?.isGoal === true
  const move = nextMove(experiment.tour, exploration, played.result, present)
  const back = stepBack(experiment, exploration)
  // The moment that is being opened belongs to the try that is shown.
  const change: Props['onChange'] = (to) => (opening === null ? onChange(to) : undefined)
  const pick = (other: Setting): void => change((now) => show(now, other))
  const goOn = (): void =>
    'to' in move ? change(() => move.to) : move.kind === 'leave' ? leave() : undefined
  const goBack = (): void => (back === null ? void returnToLesson() : change(() => back))
  useClicker({ goOn, goBack, played: () => whenPlayed(tries, setting) })
  useWin(isGoal)
  const said = isOverview ? undefined : stopShown(experiment.tour, exploration)?.say
  return (
    <main className="experiment">
      <section className="experiment-ask">
        <p className="experiment-kicker">
          {texts.experiment}
          {present ? (
            <Button
              variant="quiet"
              shape="square"
              aria-label={app.endPresent}
              onClick={() => setPresent(false)}
            >
              ✕
            </Button>
          ) : null}
        </p>
        <h1>
          <Sentence text={translated(experiment.question)} />
        </h1>
        <Words
          all={[experiment.story, experiment.lesson, ...experiment.tour.flatMap(({ say }) => say ?? [])]}
          shown={isGoal || isOverview ? experiment.lesson : (said ?? experiment.story)}
        />
      </section>
      <Knobs
        experiment={experiment}
        setting={setting}
        ghost={isOverview ? null : ghost}
        onTurn={pick}
        onHold={(isHeld) => onChange(isHeld ? hold : release)}
      />
      <section id="stage" className="experiment-stage" aria-label={texts.outcome}>
        <Figures measures={experiment.measures} played={played} isOverview={isOverview} />
        {isOverview ? (
          <Overview tries={tries} peak={peak} shown={setting} onPick={pick} />
        ) : (
          <Chart
            tries={tries}
            played={played}
            ghost={ghost}
            peak={peak}
            opening={opening}
            onOpen={(at) => void openMoment(tries, played, at)}
            onSwap={pick}
          />
        )}
      </section>
      <Footer
        move={move}
        parameters={parametersOf(experiment.knobs, setting)}
        canGoBack={back !== null}
        goOn={goOn}
        goBack={goBack}
      />
      {blank ? (
        <Button
          variant="plain"
          className="experiment-blank"
          aria-label={app.blank}
          onClick={() => useMode.setState({ blank: false })}
        />
      ) : null}
    </main>
  )
}

/** All texts lie on top of each other, and one is visible. So a longer one doesn't move a slider from under the reader's finger. */
function Words({ all, shown }: { readonly all: readonly LocalizedText[]; readonly shown: LocalizedText }) {
  const translated = useTranslated()
  const words = (text: LocalizedText) => (
    <div data-shown={text === shown}>
      <Prose source={translated(text)} />
    </div>
  )
  return (
    <div className="experiment-words" aria-live="polite">
      {inPlace(all.map(words))}
    </div>
  )
}

interface FooterProps {
  readonly move: Move
  readonly parameters: Readonly<Record<string, string>>
  readonly canGoBack: boolean
  goOn(): void
  goBack(): void
}

function Footer({ move: { kind }, parameters, canGoBack, goOn, goBack }: FooterProps) {
  const { lesson } = useTexts()
  const texts = useExperimentTexts()
  const isAlone = useExperiment(({ lessonAddress }) => lessonAddress === null)
  const address = useExperimentAddress()(parameters)
  const isFrame = useMode(({ embed }) => embed) && isAlone
  const away = isAlone ? texts.toLesson : texts.toChallenges
  if (isFrame)
    return (
      <div className="experiment-foot" data-frame>
        {kind === 'overview' ? (
          <Button variant="primary" size="small" onClick={goOn}>
            {texts.everyTry}
          </Button>
        ) : null}
        <ButtonLink
          variant="quiet"
          size="small"
          href={address ?? pageWith('')}
          target="_blank"
          rel="noreferrer"
        >
          {texts.home} <span aria-hidden="true">↗</span>
        </ButtonLink>
      </div>
    )
  return (
    <div className="experiment-foot">
      <GoOnButton
        variant={kind === 'wait' ? 'muted' : 'primary'}
        aria-disabled={kind === 'wait'}
        onClick={goOn}
      >
        {kind === 'tour' ? texts.nextTry : kind === 'leave' ? away : texts.everyTry}
        <kbd>{lesson.space}</kbd>
      </GoOnButton>
      <GoOnOthers>
        <Button variant="quiet" disabled={isAlone && !canGoBack} onClick={goBack}>
          <span aria-hidden="true">←</span> {lesson.back}
        </Button>
        <Button variant="quiet" disabled={kind === 'leave'} onClick={leave}>
          {isAlone ? texts.toLesson : texts.skip}
        </Button>
      </GoOnOthers>
    </div>
  )
}
