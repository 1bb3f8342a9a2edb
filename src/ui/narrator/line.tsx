// A sentence with its time, which leads to its moment, and its reason: the rule behind it, and the events that led to it.

import { useEffect, useRef, useState } from 'react'
import type { NarrationLine, NarrationRemedy } from '../../protocol/views.ts'
import { CommandLine } from '../design/command-line.tsx'
import { useClock } from '../design/moment.ts'
import { Sentence, withoutMarks } from '../design/sentence.tsx'
import { reasonOf } from '../i18n/reason-of.ts'
import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { request } from '../store/host.ts'
import { notify } from '../store/notices.ts'
import { runCommand, tellsOnly } from '../store/run-command.ts'
import { askWhy, select } from '../store/selection.ts'

interface RemedyProps {
  readonly remedy: NarrationRemedy
  /** True if the state may be intended, so it is no error. */
  readonly isQuiet?: boolean
}

/** A button that fixes the problem, with the command that it runs. */
function Remedy({ remedy: { line, text }, isQuiet = false }: RemedyProps) {
  const translated = useTranslated()
  const run = (): void => {
    runCommand(line, {}).catch((error: unknown) => notify(reasonOf(error)))
  }
  return (
    <button
      type="button"
      className="narrator-remedy"
      data-acts
      data-tells={tellsOnly(line) || undefined}
      data-quiet={isQuiet || undefined}
      onClick={run}
    >
      <Sentence text={translated(text)} />
      <CommandLine line={line} />
    </button>
  )
}

/** A long time may take two lines, but no number is parted from its unit. */
const withUnits = (time: string): string => time.replace(/(\d) /g, '$1\u00a0')

interface LineProps {
  readonly line: NarrationLine
  /** Null if the line above shows the same time. */
  readonly time: string | null
  /** The later act that this line needed, too. Absent if the line above has named it. */
  readonly after?: NarrationLine['after']
  readonly hasHappened: boolean
  readonly matters: boolean
  /** True for the last line of what has happened. */
  readonly isNewest?: boolean
  /** True for the first line of the latest moment. */
  readonly isLatestStart?: boolean
  /** True for the first line of the moment that the user has skipped to. */
  readonly isSought?: boolean
}

export function Line({
  line,
  time,
  after,
  hasHappened,
  matters,
  isNewest = false,
  isLatestStart = false,
  isSought = false,
}: LineProps) {
  const texts = useTexts().narrator
  const translated = useTranslated()
  const clock = useClock()
  const [isOpen, setOpen] = useState(false)
  const text = translated(line.text)
  const place = useRef<HTMLLIElement>(null)
  const reason = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isOpen) reason.current?.scrollIntoView({ block: 'nearest' })
  }, [isOpen])
  useEffect(() => {
    if (isSought) place.current?.scrollIntoView({ block: 'start' })
  }, [isSought])
  const isOffer = line.tone === 'plain' && hasHappened
  const showCauses = (): void => {
    select({ kind: 'event', seq: line.seq })
    askWhy()
  }
  return (
    <li
      ref={place}
      data-first={time !== null || after !== undefined || undefined}
      data-after={line.after !== undefined || undefined}
      data-matters={matters ? line.tone : undefined}
      data-newest={isNewest || undefined}
      data-latest-start={isLatestStart || undefined}
    >
      {after === undefined ? null : (
        <p className="narrator-after">
          <Sentence text={texts.afterAct(translated(after.act), clock(after.at))} />
        </p>
      )}
      {time === null ? null : (
        <button
          type="button"
          className="narrator-time"
          title={texts.goTo(clock(line.at))}
          onClick={() => request('seek', { at: line.at, rest: true })}
        >
          {withUnits(time)}
        </button>
      )}
      <div className="narrator-said">
        <p>
          <Sentence text={text} />
        </p>
        {line.why === null && !hasHappened ? null : (
          <button
            type="button"
            className="narrator-why"
            aria-label={
              line.why === null ? `${texts.causes}: ${withoutMarks(text)}` : texts.whyOf(withoutMarks(text))
            }
            aria-expanded={line.why === null ? undefined : isOpen}
            onClick={() => (line.why === null ? showCauses() : setOpen(!isOpen))}
          >
            {line.why === null ? texts.chain : texts.why}
          </button>
        )}
      </div>
      {line.remedy === null || !(matters || isOffer) ? null : (
        <Remedy remedy={line.remedy} isQuiet={isOffer} />
      )}
      {line.remedy?.or === undefined || !matters ? null : <Remedy remedy={line.remedy.or} />}
      {line.why === null || !isOpen ? null : (
        <div ref={reason} className="narrator-reason">
          <p>
            <Sentence text={translated(line.why)} />
          </p>
          {hasHappened && line.tone !== 'hint' ? (
            <button type="button" onClick={showCauses}>
              {texts.causes}
            </button>
          ) : null}
        </div>
      )}
    </li>
  )
}
