// The side column of the "Will it survive?" report that shows the suggested fix for the open finding. The
// patch appears only after rerunning the simulated disruptions has shown that it helps. The state `playing`
// means that they are still running.

import { Fragment, useEffect, useState } from 'react'
import type { JobView } from '../../../session/protocol/runs.ts'
import { Button } from '../../../ui/design/controls/button.tsx'
import { copyText } from '../../../ui/design/copy-text.ts'
import { ScrollBox } from '../../../ui/design/scroll-box.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { CallRefused } from '../../../ui/store/backend-connection.ts'
import { getErrorMessage } from '../../../ui/store/error-message.ts'
import { notify } from '../../../ui/store/notices.ts'
import type { Change, FixResult, RehearsalFinding, RehearsalReport } from '../shared/report.ts'
import type { RehearsalSession } from './navigation.ts'
import { keepFix, tryFix } from './navigation.ts'
import { MainButton, Progress } from './report-parts.tsx'
import { countFailures, countKinds } from './results/rows.ts'
import { reportTexts } from './texts.ts'

type VerifiedFix = Extract<FixResult, { state: 'helped' }>
type FileEditResult = JobView<'edit-files'>

/**
 * Returns the user's files with the fix applied. Returns undefined while the edit is pending, and null if
 * there are no files or the edit failed.
 */
function useEditedFiles(
  { origin, pool }: RehearsalSession,
  fix: FixResult | undefined,
): FileEditResult | null | undefined {
  const changes = fix?.state === 'helped' ? fix.changes : null
  const [edit, setEdit] = useState<FileEditResult | null>()
  useEffect(() => {
    if (changes === null || !('files' in origin)) return
    void pool.runImmediately({ kind: 'edit-files', files: origin.files, changes }).then((outcome) => {
      if (outcome.status === 'failed') notify(getErrorMessage(new CallRefused(outcome.error)))
      setEdit(outcome.status === 'failed' ? null : outcome.view)
    })
  }, [origin, pool, changes])
  return 'files' in origin ? edit : null
}

interface Props {
  readonly session: RehearsalSession
  readonly report: RehearsalReport
  readonly finding: RehearsalFinding
  readonly fix: FixResult | undefined
}

export function FixColumn({ session, report, finding, fix }: Props) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const edit = useEditedFiles(session, fix)
  const { field, remedy, noFix } = finding
  const isComplete = report.state === 'over'
  const hint = isComplete ? texts.fixHint : texts.fixUnavailableHint
  const getHeading = (): string => {
    if (fix === undefined) return texts.fix
    return fix.state === 'playing' ? texts.fixRunning : texts.fixIneffective
  }
  return (
    <>
      <ScrollBox as="section" className="report-column" aria-label={texts.fix}>
        <div className="report-fix-details" aria-live="polite" aria-busy={fix?.state === 'playing'}>
          {fix?.state === 'helped' ? (
            <Fix fix={fix} edit={edit} hasFiles={'files' in session.origin} />
          ) : (
            <>
              <h2>{getHeading()}</h2>
              {remedy === null ? null : (
                <>
                  <p className="report-fix">
                    <Sentence text={translate(remedy)} /> <code>{field}</code>
                  </p>
                  <p>
                    <Sentence text={fix?.state === 'useless' ? translate(fix.text) : hint} />
                  </p>
                </>
              )}
            </>
          )}
          {noFix === null ? null : (
            <p>
              <Sentence text={translate(noFix)} />
            </p>
          )}
        </div>
      </ScrollBox>
      <div className="report-footer">
        {fix === undefined && field !== null && isComplete ? (
          <MainButton onClick={() => tryFix(finding)}>{texts.tryFix}</MainButton>
        ) : null}
        {fix?.state === 'playing' ? <Progress report={fix.after} label={texts.fixRunning} /> : null}
        {fix?.state === 'playing' ? (
          <Button variant="muted" size="large" onClick={() => session.run.cancel()}>
            {texts.cancel}
          </Button>
        ) : null}
        {fix?.state === 'helped' ? (
          <p>
            {texts.overallResult(
              countFailures(fix.after),
              countKinds(fix.after.planned),
              countFailures(report),
            )}
          </p>
        ) : null}
        {edit == null || edit.editedPaths.length === 0 ? null : (
          <MainButton onClick={() => void keepFix(edit.files, edit.editedPaths)}>{texts.keepFix}</MainButton>
        )}
      </div>
    </>
  )
}

/**
 * Matches the lines that only identify the object. They are hidden on the page but included in the copied
 * patch.
 */
const OBJECT_HEADER_PATTERN = /^(?:apiVersion|kind|metadata):.*\n(?: .*\n)*/gm

interface FixProps {
  readonly fix: VerifiedFix
  readonly edit: FileEditResult | null | undefined
  readonly hasFiles: boolean
}

/**
 * Names the object that the change modifies. This isn't always the workload being fixed: it may be a
 * PodDisruptionBudget, for example.
 */
const formatChangeHeading = ({ object: { kind, metadata } }: Change): string =>
  `${kind} · ${(metadata as { readonly name: string }).name}`

function Fix({ fix: { title, text, cost, remainingIssues, patch, changes }, edit, hasFiles }: FixProps) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const [isCopied, setCopied] = useState(false)
  const copy = async (): Promise<void> => {
    if (await copyText(patch)) setCopied(true)
    else notify(texts.copyFailed)
  }
  const describeDestination = (): string => {
    if (edit === undefined) return ''
    if (edit === null || edit.editedPaths.length === 0)
      return hasFiles ? texts.patchNotApplicable : texts.noFiles
    const partialNote = edit.unappliedChanges.length > 0 ? texts.patchPartlyApplicable : ''
    return `${texts.patchedFiles(edit.editedPaths)} ${partialNote}`
  }
  return (
    <>
      <p className="report-kicker">
        {texts.fix}
        <Button variant="link" onClick={copy}>
          {isCopied ? texts.copied : texts.copy}
        </Button>
      </p>
      <h2>
        <Sentence text={translate(title)} />
      </h2>
      <p>
        <Sentence text={translate(text)} />
      </p>
      <ScrollBox as="section" className="report-patch" aria-label={texts.patch}>
        {changes.map((change) => (
          <Fragment key={change.text}>
            <b>{formatChangeHeading(change)}</b>
            <pre>{change.text.replace(OBJECT_HEADER_PATTERN, '')}</pre>
          </Fragment>
        ))}
      </ScrollBox>
      <p>
        <Sentence text={describeDestination()} />
      </p>
      <p>
        <b>{texts.cost}</b> <Sentence text={translate(cost)} />
      </p>
      {remainingIssues === null ? null : (
        <p>
          <b>{texts.remainingRisk}</b> <Sentence text={translate(remainingIssues)} />
        </p>
      )}
    </>
  )
}
