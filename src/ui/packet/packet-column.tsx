// The column beside the Packet view outside a lesson: the choice of a request, the words of the step, and the way to the next hop.

import '../column/reading-column.css'
import './packet-column.css'
import type { CSSProperties } from 'react'
import { useState } from 'react'
import type { PacketStep, RequestSummary } from '../../session/protocol/views.ts'
import { clockAt } from '../design/format-time.ts'
import { Prose } from '../design/prose.tsx'
import { ScrollBox } from '../design/scroll-box.tsx'
import { WholeWords } from '../design/whole-words.tsx'
import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { usePacketChoice } from '../store/packet-choice.ts'
import { leavePacketView } from '../store/shown-view.ts'
import { useView } from '../store/view.ts'
import { AddressHistory } from './address-history.tsx'
import { goToStep, usePacketPath } from './packet-path-store.ts'
import { usePacketTexts } from './texts.ts'

export function PacketColumn() {
  const texts = usePacketTexts()
  const translated = useTranslated()
  const steps = usePacketPath(({ path }) => path?.steps) ?? []
  const index = usePacketPath(({ step }) => step)
  const step = steps[index]
  return (
    <div className="lesson packet-column">
      <div className="packet-picker">
        <Picker />
        <button
          type="button"
          className="quiet"
          aria-label={texts.close}
          title={texts.close}
          onClick={leavePacketView}
        >
          ✕
        </button>
      </div>
      {step === undefined ? null : <Progress steps={steps} index={index} />}
      <ScrollBox as="div" className="lesson-scroll">
        <article aria-live="polite" aria-atomic>
          <h2>
            <WholeWords>{step === undefined ? texts.emptyTitle : translated(step.title)}</WholeWords>
          </h2>
          <div className="lesson-prose">
            <Prose source={step === undefined ? texts.emptyWords : translated(step.words)} />
          </div>
        </article>
        <AddressHistory />
      </ScrollBox>
      {step === undefined ? null : <Buttons steps={steps} index={index} />}
    </div>
  )
}

function Picker() {
  const texts = usePacketTexts()
  const start = useView(({ timeline }) => timeline.start)
  const newest = usePacketPath(({ requests }) => requests) ?? []
  const chosen = usePacketChoice(({ choice }) => choice)
  // Visitors keep coming, and the list must not change under the pointer.
  const [held, hold] = useState<readonly RequestSummary[] | null>(null)
  if (chosen === null || chosen === 'lost') return null
  const requests = [chosen, ...(held ?? newest).filter(({ seq }) => seq !== chosen.seq)].sort(
    (a, b) => b.seq - a.seq,
  )
  const option = ({ seq, at, origin, label, outcome }: RequestSummary) => (
    <option key={seq} value={seq}>
      {[origin === 'own' ? label : texts.requestTo(label), texts.outcomes[outcome], clockAt(at, start)].join(
        ' · ',
      )}
    </option>
  )
  return (
    <select
      aria-label={texts.request}
      value={chosen.seq}
      onFocus={() => hold(newest)}
      onPointerDown={() => hold(newest)}
      onBlur={() => hold(null)}
      onChange={({ target }) =>
        usePacketChoice.setState({ choice: requests.find(({ seq }) => String(seq) === target.value) ?? null })
      }
    >
      {Object.entries(texts.groups).map(([group, label]) => {
        const members = requests.filter(
          ({ origin, outcome }) => (origin === 'own' ? origin : outcome) === group,
        )
        return members.length === 0 ? null : (
          <optgroup key={group} label={label}>
            {members.map(option)}
          </optgroup>
        )
      })}
    </select>
  )
}

interface StepsProps {
  readonly steps: readonly PacketStep[]
  readonly index: number
}

const MAX_MARKS_IN_ROW = 12

function Progress({ steps, index }: StepsProps) {
  const texts = usePacketTexts()
  const { lesson } = useTexts()
  const translated = useTranslated()
  const marks = Math.ceil(steps.length / Math.ceil(steps.length / MAX_MARKS_IN_ROW))
  return (
    <nav className="progress" aria-label={texts.hops}>
      <p>
        <span>{texts.parts[steps[index]?.part ?? 'request']}</span>
        <span className="progress-count">{lesson.stepOf(index + 1, steps.length)}</span>
      </p>
      <ol style={{ '--marks': marks } as CSSProperties}>
        {steps.map(({ to, title, part }, each) => (
          <li
            key={to}
            data-state={each < index ? 'done' : each === index ? 'now' : 'next'}
            data-first={(each > 0 && part !== steps[each - 1]?.part) || undefined}
          >
            <button
              type="button"
              data-step-mark
              aria-label={lesson.goTo(each + 1, translated(title))}
              aria-current={each === index ? 'step' : undefined}
              title={translated(title)}
              onClick={() => goToStep(each)}
            />
          </li>
        ))}
      </ol>
    </nav>
  )
}

/** The page's keys press the button that names their command. */
function Buttons({ steps, index }: StepsProps) {
  const texts = usePacketTexts()
  const { lesson } = useTexts()
  return (
    <footer className="go-on packet-buttons">
      <button
        type="button"
        className="framed"
        data-key-commands="previous previous-milestone"
        disabled={index === 0}
        onClick={() => goToStep(index - 1)}
      >
        <span aria-hidden="true">←</span> {lesson.back}
      </button>
      <button
        type="button"
        className="go-on-button"
        data-key-commands="next next-milestone play-pause"
        onClick={() => goToStep((index + 1) % steps.length)}
      >
        <span>{index + 1 < steps.length ? texts.next : texts.again}</span>
        <span aria-hidden="true">→</span>
      </button>
    </footer>
  )
}
