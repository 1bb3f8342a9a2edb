// Shows a student's result: each command and check with its outcome, and a link that opens the cluster at
// that time.

import type { ReplayReport } from '../../../../session/protocol/replay-report.ts'
import type { IncidentCause } from '../../../../session/protocol/views.ts'
import { ButtonLink } from '../../../../ui/design/controls/button.tsx'
import { formatClockTime } from '../../../../ui/design/format-time.ts'
import { Sentence, TextWithCode } from '../../../../ui/design/sentence.tsx'
import { renderStaticChildren } from '../../../../ui/design/static-children.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useLanguage, useLazyTexts, useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { describeSkipped } from '../../../../ui/page/frame/replay-notice.ts'
import { buildLocalizedUrl } from '../../../../ui/store/page-url.ts'
import type { ReplayResult, Submission } from './replay.ts'

/** The maximum number of output lines to show. The replay link has the full output. */
const MAX_LINES = 6

/** Returns the URL that replays a submission up to `at`, in microseconds of virtual time. */
const buildReplayUrl = ({ search, record }: Submission, at: number): string =>
  `${buildLocalizedUrl({ ...Object.fromEntries(new URLSearchParams(search)), at: `${at}us` })}#did=${record}`

interface ResultDetailsProps {
  /** The student's name. It may be empty. */
  readonly studentName: string
  /** The points for this exam task, or null if the result isn't from an exam. */
  readonly points: number | null
  readonly submission: Submission
  /** Undefined until the submission has been replayed. */
  readonly replayResult: ReplayResult | undefined
}

interface ActionEntry {
  readonly at: number
  readonly line: string
  readonly output: string
  /** Null if the command was still running or its outcome is unknown. */
  readonly succeeded: boolean | null
  readonly isCheck: boolean
}

export function ResultDetails({ studentName, points, submission, replayResult }: ResultDetailsProps) {
  const { results: texts, exam, incident } = useTexts(practiceTexts)
  const translate = useTranslate()
  if (replayResult === undefined) return null
  const { title, causes, error, lines, checks, start, end, outcome, impact, checkFailure, replay } =
    replayResult
  const actions: readonly ActionEntry[] = [
    ...lines.map(({ at, line, output, exitCode }) => ({
      at,
      line,
      output: output.map(({ text }) => text).join(''),
      isCheck: false,
      succeeded: exitCode === null ? null : exitCode === 0,
    })),
    ...checks.map(({ at, exitCode, output }) => ({
      at,
      line: texts.check,
      output: translate(output),
      isCheck: true,
      succeeded: exitCode === 0,
    })),
  ].toSorted((a, b) => a.at - b.at)
  const renderRow = (action: ActionEntry) => (
    <ActionRow
      action={action}
      time={formatClockTime(action.at, start)}
      url={buildReplayUrl(submission, action.at)}
    />
  )
  const renderCause = ({ was: causeTitle }: IncidentCause) => (
    <span>
      <Sentence text={translate(causeTitle)} />
    </span>
  )
  return (
    <section className="result-details">
      <h2>
        {causes.length === 0 ? (
          <WholeWords>{translate(title)}</WholeWords>
        ) : (
          renderStaticChildren(causes.map(renderCause))
        )}
      </h2>
      <p className="result-meta">
        {studentName === '' ? texts.unnamed : studentName}
        {points === null
          ? null
          : ` · ${exam.score(Math.round((outcome?.credit ?? 0) * points), Math.round(points))}`}
      </p>
      {error === '' ? null : <p className="result-error">{texts.replayFailed(error)}</p>}
      {replay === null ? null : <ReplayNote report={replay} />}
      {impact.map(({ kind, name, effect }) => (
        <p key={`${kind}/${name}`} className="result-error">
          <Sentence text={incident.impact[effect](kind, name)} />
        </p>
      ))}
      {checkFailure === null ? null : <p className="result-error">{translate(checkFailure)}</p>}
      {actions.length === 0 ? (
        error === '' && <p>{texts.noCommands}</p>
      ) : (
        <ol>{renderStaticChildren(actions.map(renderRow))}</ol>
      )}
      {error === '' ? (
        <ButtonLink href={buildReplayUrl(submission, end)} target="_blank" rel="noreferrer">
          {texts.seeEnd}
        </ButtonLink>
      ) : null}
    </section>
  )
}

/** Warns that the replay differs from what the student saw, or can't be compared with it. */
function ReplayNote({ report }: { readonly report: ReplayReport }) {
  const { replayNote } = useTexts(practiceTexts).results
  const { replay } = useLazyTexts()
  const language = useLanguage()
  if (report.history === 'same') return null
  return (
    <p className="result-meta">
      {replayNote[report.history]} <TextWithCode text={describeSkipped(report, replay, language)} />
    </p>
  )
}

interface ActionRowProps {
  readonly action: ActionEntry
  readonly time: string
  readonly url: string
}

function ActionRow({ action: { line, output, succeeded, isCheck }, time, url }: ActionRowProps) {
  const texts = useTexts(practiceTexts).results
  const outputLines = output.trimEnd().split('\n')
  const renderOutput = () => {
    if (isCheck) return <p>{output.trim()}</p>
    if (output.trim() === '') return null
    return (
      <pre>
        {outputLines.slice(0, MAX_LINES).join('\n')}
        {outputLines.length > MAX_LINES ? '\n…' : ''}
      </pre>
    )
  }
  return (
    <li data-done={succeeded} data-check={isCheck}>
      <a
        href={url}
        target="_blank"
        rel="noreferrer"
        title={texts.seeFrom(time)}
        aria-label={texts.seeFrom(time)}
      >
        {time}
      </a>
      <div>
        {isCheck ? <strong>{line}</strong> : <code>{line}</code>}
        {renderOutput()}
      </div>
      {/* Only checks get a check mark, because a command that succeeds may still be the wrong one. */}
      <span aria-hidden="true">{succeeded === false ? '✕' : isCheck ? '✓' : ''}</span>
    </li>
  )
}
