// Components shared by the overview and the finding details.

import './column.css'
import type { ReactNode } from 'react'
import { useEffect, useRef } from 'react'
import { Button, ButtonLink } from '../../../ui/design/controls/button.tsx'
import { ScrollBox } from '../../../ui/design/scroll-box.tsx'
import { Sentence, stripBackticks } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { useLessonUrl } from '../../../ui/store/use-lesson-url.ts'
import type { Consequence, RehearsalFinding, RehearsalReport } from '../shared/report.ts'
import { openReplay } from './navigation.ts'
import { reportTexts } from './texts.ts'

interface ReportBodyProps {
  /** The small label above the title. */
  readonly kicker: string
  readonly backLabel: string
  onBack(): void
  readonly title: ReactNode
  /** Follows the title in large text. */
  readonly lead?: ReactNode
  /** True while the title keeps changing, so that a screen reader waits for the final one. */
  readonly isBusy?: boolean
  readonly children?: ReactNode
}

/**
 * The scrollable main area of the report. It focuses the title on mount, because the button that opened this
 * view no longer exists.
 */
export function ReportBody({
  kicker,
  backLabel,
  onBack,
  title,
  lead,
  isBusy = false,
  children,
}: ReportBodyProps) {
  const headingRef = useRef<HTMLHeadingElement>(null)
  useEffect(() => headingRef.current?.focus(), [])
  return (
    <ScrollBox as="section" className="report-body" aria-label={kicker}>
      <div className="report-header">
        <p className="report-kicker">
          {kicker}
          <Button variant="link" onClick={onBack}>
            {backLabel}
          </Button>
        </p>
        <div aria-live="polite" aria-busy={isBusy}>
          <h1 ref={headingRef} tabIndex={-1}>
            {title}
          </h1>
        </div>
        {lead}
      </div>
      {children}
    </ScrollBox>
  )
}

export function Progress({
  report: { planned, rehearsals },
  label,
}: {
  readonly report: RehearsalReport
  readonly label: string
}) {
  const progressProps = planned.length === 0 ? {} : { value: rehearsals.length, max: planned.length }
  return <progress className="report-progress" aria-label={label} {...progressProps} />
}

export function ConsequenceLine({ consequence }: { readonly consequence: Consequence }) {
  const translate = useTranslate()
  const [text, emphasis] = [translate(consequence.text), translate(consequence.emphasis)]
  const emphasisIndex = text.lastIndexOf(emphasis)
  if (emphasisIndex < 0) return <Sentence text={text} />
  return (
    <>
      <Sentence text={text.slice(0, emphasisIndex)} />
      <strong>
        <Sentence text={emphasis} />
      </strong>
      <Sentence text={text.slice(emphasisIndex + emphasis.length)} />
    </>
  )
}

export function useOpenReplay(): (consequence: Consequence) => void {
  const translate = useTranslate()
  return ({ moment, text }) => void openReplay(moment, stripBackticks(translate(text)))
}

/**
 * Opens the lesson in a new tab, because navigating this tab would discard the report and the user's files.
 */
export function LessonLink({ finding }: { readonly finding: RehearsalFinding }) {
  const texts = useTexts(reportTexts)
  const getLessonUrl = useLessonUrl()
  return (
    <ButtonLink variant="link" href={getLessonUrl(finding.lesson)} target="_blank" title={texts.lessonHint}>
      {texts.lesson}
    </ButtonLink>
  )
}

export const MainButton = ({ children, onClick }: { readonly children: string; onClick(): void }) => (
  <Button variant="primary" size="large" onClick={onClick}>
    <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true">
      <path d="M2 1.500v9L10 6Z" fill="currentColor" />
    </svg>
    {children}
  </Button>
)
