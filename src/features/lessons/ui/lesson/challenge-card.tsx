// The reader's present task: its text, one tool to begin with, and the cluster's reaction.

import './challenge-card.css'
import type { MouseEvent } from 'react'
import type { ChallengeView } from '../../../../session/protocol/views.ts'
import { CommandLine } from '../../../../ui/design/command-line.tsx'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { parseLightMarkdown } from '../../../../ui/design/light-markdown.ts'
import { useDuration, useHowLong } from '../../../../ui/design/moment.ts'
import { Prose } from '../../../../ui/design/prose.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { NextStopButton } from '../../../../ui/path/path-button.tsx'
import { useProgress } from '../../../../ui/path/progress-store.ts'
import { request } from '../../../../ui/store/host.ts'
import { fillTerminal, openTerminal, useMode } from '../../../../ui/store/mode.ts'
import { useView } from '../../../../ui/store/view.ts'

/** The goal is checked at the cluster's next event, which comes within this time. */
const GRADED_MICROS = 2_000_000

/** So many steps stay in sight while the column scrolls. */
const MAX_IN_HEAD = 4

export function ChallengeCard({ challenge }: { readonly challenge: ChallengeView }) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const duration = useDuration()
  const howLong = useHowLong()
  const text = useView(({ scenario }) => scenario?.challenges.find(({ id }) => id === challenge.id))
  const now = useView(({ clock }) => clock.now)
  // The stage goes back to that step, so the lesson's last actions are undone.
  const step = useView(({ lesson: view }) => (view !== null && view.step < view.steps ? view.step : null))
  const isTyping = useMode(({ typing }) => typing)
  // A hint describes the way from the start, which the reader may have left.
  const isHintOpen = useMode(({ hint }) => hint === challenge.id)
  const { outcome, begunAt, at, dueAt } = challenge
  if (text === undefined) return null
  const isTimed = text.within !== null && begunAt !== null
  const spent = isTimed ? duration(Math.max(0, (at ?? now) - begunAt)) : null
  const within = text.within === null ? '' : duration(text.within)
  const state = {
    open: spent === null ? texts.open : texts.openSince(spent, within),
    reached: spent === null ? texts.reached : texts.reachedIn(spent),
    late: texts.late(within),
    broken: text.broken === null ? texts.broken : translated(text.broken),
  }[outcome]
  const sign = { open: '', reached: '✓ ', late: '✕ ', broken: '✕ ' }[outcome]
  const steps =
    text.steps.length === 0 ? null : (
      <ul className="challenge-steps">
        {text.steps.map((step, index) => (
          <li key={step.en} data-held={challenge.held[index] === true}>
            <span aria-hidden="true">{challenge.held[index] === true ? '✓' : '○'}</span>
            <span>
              <WholeWords>{translated(step)}</WholeWords>
            </span>
            <span className="visually-hidden">
              {challenge.held[index] === true ? texts.isSo : texts.notYet}
            </span>
          </li>
        ))}
      </ul>
    )
  const isDone = outcome === 'reached'
  const isShort = text.steps.length <= MAX_IN_HEAD
  return (
    <>
      <header className="challenge-head" data-outcome={outcome}>
        <h2>
          <WholeWords>{translated(text.title)}</WholeWords>
        </h2>
        <div className="challenge-row">
          <p className="challenge-state" aria-live="polite">
            <span aria-hidden="true">{sign}</span>
            {state}
          </p>
          {isDone ? null : <HintButton challenge={challenge.id} />}
        </div>
        {isShort && !isDone ? steps : null}
        {outcome !== 'open' || dueAt === null || dueAt <= now ? null : (
          <Button className="challenge-due" onClick={() => request('seek', { at: dueAt + GRADED_MICROS })}>
            {texts.letPass(howLong(dueAt - now))}
          </Button>
        )}
        {outcome === 'open' ? null : (
          <div className="challenge-ways">
            <Button shape="lines" onClick={() => request('challenge', challenge.id)}>
              {texts.tryAgain}
            </Button>
            {isDone ? (
              <>
                <OtherTasks />
                <NextStopButton />
              </>
            ) : null}
          </div>
        )}
      </header>
      <section className="challenge" data-column-lead="task" aria-label={texts.tryYourself}>
        {isShort && !isDone ? null : steps}
        {step === null || isDone ? null : <p className="challenge-from">{texts.beginsAt(step)}</p>}
        {isDone ? null : <Hint challenge={challenge.id} source={translated(challenge.hint)} />}
        {outcome !== 'open' || !isHintOpen ? null : (
          <Button onClick={() => request('challenge', challenge.id)}>{texts.tryAgain}</Button>
        )}
        {outcome !== 'open' || isTyping ? null : <Button onClick={openTerminal}>{texts.typeCommand}</Button>}
      </section>
    </>
  )
}

/** The button stands in the task's head, so the reader reaches the hint after the column has scrolled. */
function HintButton({ challenge }: { readonly challenge: string }) {
  const texts = useTexts().lesson
  const isOpen = useMode(({ hint }) => hint === challenge)
  const press = ({ currentTarget }: MouseEvent): void => {
    const column = currentTarget.closest('.column')
    const isInSight = isOpen && column?.scrollTop === 0
    useMode.setState({ hint: isInSight ? null : challenge })
    column?.scrollTo({ top: 0 })
  }
  return (
    <Button variant="quiet" aria-expanded={isOpen} onClick={press}>
      {texts.hint}
    </Button>
  )
}

/** Stays open while the reader looks at something else. Its commands can be had at a click. */
function Hint({ challenge, source }: { readonly challenge: string; readonly source: string }) {
  const texts = useTexts().lesson
  const isOpen = useMode(({ hint }) => hint === challenge)
  const commands = parseLightMarkdown(source)
    .flat()
    .flatMap(({ kind, text }) => (kind === 'code' && /^(?:time |kubectl |docker )/.test(text) ? [text] : []))
  if (!isOpen) return null
  return (
    <div className="challenge-hint">
      <Prose source={source} />
      {commands.map((command) => (
        <Button
          variant="quiet"
          shape="lines"
          className="challenge-command"
          key={command}
          title={texts.takeCommand}
          onClick={() => fillTerminal(command)}
        >
          <span aria-hidden="true">↳</span>{' '}
          {commands.length === 1 ? texts.takeCommand : <CommandLine line={command} />}
        </Button>
      ))}
    </div>
  )
}

/** The remaining ideas that the reader has not tried yet. */
function OtherTasks() {
  const translated = useTranslated()
  const all = useView(({ scenario }) => scenario?.challenges)
  const won = useProgress((progress) => progress.won)
  return all
    ?.filter(({ id }) => !won.includes(id))
    .map(({ id, title }) => (
      <Button shape="lines" key={id} onClick={() => request('challenge', id)}>
        <WholeWords>{translated(title)}</WholeWords>
      </Button>
    ))
}
