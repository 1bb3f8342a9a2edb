// The side column of the "Will it survive?" report. It lists the findings and their suggested fixes by
// descending severity, followed by the objects (`subjects`) that could not be evaluated.

import type { ReactNode } from 'react'
import { useState } from 'react'
import { groupBy } from '../../../session/shared/group-by.ts'
import { shortName } from '../../../session/shared/names.ts'
import { Button, ButtonLink } from '../../../ui/design/controls/button.tsx'
import { ScrollBox } from '../../../ui/design/scroll-box.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { SaveButton } from '../../../ui/page/user-files/save-button.tsx'
import { buildLocalizedUrl } from '../../../ui/store/page-url.ts'
import { useUserFiles } from '../../../ui/store/user-files.ts'
import type { RehearsalFinding, RehearsalReport } from '../shared/report.ts'
import type { RehearsalSession } from './navigation.ts'
import { getActiveFix, rerunRehearsals, showFinding, tryFix } from './navigation.ts'
import { ConsequenceLine, LessonLink, MainButton, useOpenReplay } from './report-parts.tsx'
import type { Row } from './results/rows.ts'
import { isRunning } from './results/rows.ts'
import { reportTexts } from './texts.ts'

interface Props {
  readonly session: RehearsalSession
  readonly report: RehearsalReport
  readonly rows: readonly Row[]
}

export function FindingsColumn({ session: { run, origin }, report, rows }: Props) {
  const texts = useTexts(reportTexts)
  const { state, error, findings, loaded } = report
  const hasFiles = 'files' in origin
  const application = useUserFiles((files) => (hasFiles ? files.application : null))
  const firstFixable = findings.find(
    ({ field, id }) => field !== null && getActiveFix(run, id)?.state !== 'useless',
  )
  const errorCount = loaded?.mistakes.length ?? 0
  const getFixLabel = ({ id }: RehearsalFinding): string | null => {
    if (state !== 'over') return null
    return getActiveFix(run, id) === undefined ? texts.tryFix : texts.seeFix
  }
  const renderNextAction = (): ReactNode => {
    if (state !== 'over') {
      if (error?.code === 'NoWorkloads') return null
      return <MainButton onClick={() => rerunRehearsals()}>{texts.rehearseAgain}</MainButton>
    }
    if (firstFixable === undefined) return null
    return <MainButton onClick={() => tryFix(firstFixable)}>{texts.tryFirst}</MainButton>
  }
  return (
    <>
      <ScrollBox as="section" className="report-column" aria-label={texts.findings}>
        <h2>{findings.length === 0 ? texts.findings : texts.findingCount(findings.length)}</h2>
        {application === null || application.fixedPaths.length === 0 ? null : (
          <div className="report-fix-applied">
            <p>{texts.fixApplied}</p>
            <SaveButton application={application} />
          </div>
        )}
        {errorCount > 0 ? <p className="report-errors">{texts.fileErrors(errorCount)}</p> : null}
        <ul>
          <UnreadyWorkloads report={report} />
          {findings.map((finding, index) => (
            <Finding
              key={finding.id}
              finding={finding}
              number={index + 1}
              isInTable={rows.some(({ worstRun }) => worstRun === finding.consequences[0].rehearsal)}
              fixLabel={getFixLabel(finding)}
            />
          ))}
          <UnknownSubjects report={report} />
        </ul>
        {state === 'over' && findings.length === 0 ? (
          <p className="report-empty">{texts.noFindings}</p>
        ) : null}
      </ScrollBox>
      <div className="report-footer">
        {isRunning(report) ? (
          <Button variant="muted" size="large" onClick={() => run.cancel()}>
            {texts.cancel}
          </Button>
        ) : (
          renderNextAction()
        )}
        {hasFiles ? null : (
          <ButtonLink variant="strong" href={buildLocalizedUrl({ scenario: 'lab', application: 'new' })}>
            {texts.tryUserFiles}
          </ButtonLink>
        )}
      </div>
    </>
  )
}

interface FindingProps {
  readonly finding: RehearsalFinding
  readonly number: number
  /** False if the finding's example is from a different run than the one in the table. */
  readonly isInTable: boolean
  /** Null while no fix can be tried. */
  readonly fixLabel: string | null
}

function Finding({ finding, number, isInTable, fixLabel }: FindingProps) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const openReplay = useOpenReplay()
  const { title, frequencyNote, consequences, field, remedy, noFix } = finding
  return (
    <li className="report-finding">
      <h3>
        <span className="report-number" aria-hidden="true">
          {number}
        </span>
        <Button variant="plain" onClick={() => showFinding(finding)}>
          <Sentence text={translate(title)} />
        </Button>
      </h3>
      <p>
        <ConsequenceLine consequence={consequences[0]} />{' '}
        {frequencyNote === null ? null : translate(frequencyNote)} {isInTable ? null : texts.otherRun}
      </p>
      {remedy === null ? null : (
        <p className="report-fix">
          <b>{texts.suggestedFix}</b> <Sentence text={translate(remedy)} /> <code>{field}</code>
        </p>
      )}
      {noFix === null ? null : (
        <p className={remedy === null ? 'report-fix' : undefined}>
          <Sentence text={translate(noFix)} />
        </p>
      )}
      <div className="report-actions">
        {remedy === null || fixLabel === null ? null : (
          <Button variant="strong" size="small" onClick={() => tryFix(finding)}>
            {fixLabel}
          </Button>
        )}
        <Button size="small" onClick={() => openReplay(consequences[0])}>
          {texts.watch}
        </Button>
        <LessonLink finding={finding} />
      </div>
    </li>
  )
}

function UnreadyWorkloads({ report }: Pick<Props, 'report'>) {
  const texts = useTexts(reportTexts)
  const subjects = report.workloads.filter(({ ready }) => !ready).map(({ subject }) => subject)
  if (subjects.length === 0) return null
  return (
    <UnmeasuredItem sign="!" title={texts.unready(subjects.length)} subjects={subjects}>
      {texts.unreadyHint}
    </UnmeasuredItem>
  )
}

function UnknownSubjects({ report }: Pick<Props, 'report'>) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  return [...groupBy(report.unknown, ({ why }) => translate(why))].map(([why, group]) => {
    const [name = '', secondName] = new Set(group.map(({ subject }) => shortName(subject)))
    return (
      <UnmeasuredItem
        key={why}
        sign="?"
        title={secondName === undefined ? texts.unknownOne(name) : texts.unknownSome}
        subjects={secondName === undefined ? [] : group.map(({ subject }) => subject)}
      >
        <Sentence text={why} />
      </UnmeasuredItem>
    )
  })
}

/** Longer lists of names are collapsed until the user expands them. */
const MAX_NAMES = 6

interface UnmeasuredItemProps {
  readonly sign: '?' | '!'
  readonly title: string
  readonly subjects: readonly string[]
  readonly children: ReactNode
}

function UnmeasuredItem({ sign, title, subjects, children }: UnmeasuredItemProps) {
  const texts = useTexts(reportTexts)
  const [isExpanded, setExpanded] = useState(false)
  const names = [...new Set(subjects.map(shortName))]
  const visibleNames = isExpanded ? names : names.slice(0, MAX_NAMES)
  return (
    <li className="report-finding">
      <h3>
        <span className="report-number" data-sign={sign} aria-hidden="true">
          {sign}
        </span>
        {title}
      </h3>
      <p>{children}</p>
      {names.length === 0 ? null : (
        <p className="report-names">
          {visibleNames.map((name) => (
            <code key={name}>{name}</code>
          ))}
          {visibleNames.length < names.length ? (
            <Button variant="link" onClick={() => setExpanded(true)}>
              {texts.andMore(names.length - visibleNames.length)}
            </Button>
          ) : null}
        </p>
      )}
    </li>
  )
}
