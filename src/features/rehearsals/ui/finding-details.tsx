// The body of the report while one finding is open: its cause, and the evidence before and after its fix.

import { Button } from '../../../ui/design/controls/button.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import type { FixResult, RehearsalFinding, RehearsalReport } from '../shared/report.ts'
import { showFinding } from './navigation.ts'
import { ConsequenceLine, LessonLink, ReportBody, useOpenReplay } from './report-parts.tsx'
import { findWorstBefore } from './results/comparison.ts'
import { PodPlacement } from './results/placement.tsx'
import type { Component } from './results/rows.ts'
import { ComparisonTable } from './results/tables.tsx'
import { WorstCase } from './results/worst-case.tsx'
import { reportTexts } from './texts.ts'

interface Props {
  readonly report: RehearsalReport
  readonly components: readonly Component[]
  readonly finding: RehearsalFinding
  readonly fix: FixResult | undefined
}

export function FindingDetails({ report, components, finding, fix }: Props) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const openReplay = useOpenReplay()
  const { title, why, frequencyNote, consequences } = finding
  // If a fix helps only some of the finding's workloads, compare only those workloads.
  const comparedFinding = fix?.state === 'helped' ? { ...finding, subjects: fix.subjects } : finding
  const affectedComponents = components.filter(({ subjects }) =>
    subjects.some((subject) => comparedFinding.subjects.includes(subject)),
  )
  const sharedProps = { finding: comparedFinding, fixedReport: fix?.after }
  return (
    <ReportBody
      kicker={texts.finding(report.findings.indexOf(finding) + 1, report.findings.length)}
      backLabel={texts.allFindings}
      onBack={() => showFinding(null)}
      title={<Sentence text={translate(title)} />}
    >
      <div className="report-cause">
        <p>
          <Sentence text={translate(why)} />{' '}
          {fix !== undefined || frequencyNote === null ? null : translate(frequencyNote)}
        </p>
        {(fix === undefined ? consequences : []).map((consequence) => (
          <p key={consequence.text.en}>
            <ConsequenceLine consequence={consequence} />
          </p>
        ))}
        <div className="report-actions">
          <Button onClick={() => openReplay(consequences[0])}>{texts.watch}</Button>
          <LessonLink finding={finding} />
        </div>
      </div>
      <WorstCase before={findWorstBefore(report, comparedFinding, affectedComponents)} {...sharedProps} />
      <ComparisonTable report={report} components={affectedComponents} {...sharedProps} />
      <PodPlacement report={report} {...sharedProps} />
    </ReportBody>
  )
}
