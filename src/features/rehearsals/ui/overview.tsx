// The body of the report: the verdict, the table of disruptions, and the assumptions.

import { Sentence } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import type { RehearsalReport } from '../shared/report.ts'
import { Assumptions } from './assumptions.tsx'
import type { RehearsalSession } from './navigation.ts'
import { leaveReport } from './navigation.ts'
import { Progress, ReportBody } from './report-parts.tsx'
import type { Component, Row } from './results/rows.ts'
import { countSeeds, isRunning } from './results/rows.ts'
import { OverviewTable } from './results/tables.tsx'
import { buildVerdict } from './results/verdict.ts'
import { reportTexts } from './texts.ts'

interface Props {
  readonly session: RehearsalSession
  readonly report: RehearsalReport
  readonly components: readonly Component[]
  readonly rows: readonly Row[]
}

export function Overview({ session, report, components, rows }: Props) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const { state, error, findings, unknown, notes } = report
  const { answer, text } = buildVerdict(report, rows, texts)
  const worstConsequence = findings[0]?.consequences[0]
  const unknownCount = new Set(unknown.map(({ subject }) => subject)).size
  const seedCount = countSeeds(report)
  const title = (
    <>
      {answer === null ? null : <span data-answer={answer}>{texts.answers[answer]}</span>}
      <Sentence text={text} />
    </>
  )
  const lead = (
    <>
      {isRunning(report) ? <Progress report={report} label={text} /> : null}
      {isRunning(report) ? <p>{texts.about}</p> : null}
      {error === null ? null : (
        <p role="alert">{error.texts === undefined ? error.message : translate(error.texts)}</p>
      )}
      {state === 'over' && (worstConsequence !== undefined || unknownCount > 0) ? (
        <p>
          {worstConsequence === undefined ? null : <Sentence text={translate(worstConsequence.text)} />}{' '}
          {unknownCount > 0 ? texts.unknownCount(unknownCount) : null}
        </p>
      ) : null}
    </>
  )
  return (
    <ReportBody
      kicker={texts.title}
      backLabel={texts.backToCluster}
      onBack={leaveReport}
      title={title}
      lead={lead}
      isBusy={isRunning(report)}
    >
      {rows.length === 0 ? null : <OverviewTable report={report} components={components} rows={rows} />}
      <div className="report-notes">
        {rows.some(({ impacts }) => impacts.length > 0) ? <p>{texts.howToRead}</p> : null}
        {seedCount > 1 ? <p>{texts.worstRun(seedCount)}</p> : null}
        {notes.map((note) => (
          <p key={note.en}>
            <Sentence text={translate(note)} />
          </p>
        ))}
        <Assumptions session={session} report={report} />
      </div>
    </ReportBody>
  )
}
