// The "Copy your result" form, which copies a short text that a student sends to the teacher, optionally with
// a name.

import { STUDENT_KEY, studentFormat } from './student-format.ts'
import './submit-result.css'
import { useId, useState } from 'react'
import type { OutgoingOptions } from '../../../../session/protocol/outgoing.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { Input, TextArea } from '../../../../ui/design/controls/field.tsx'
import { copyText } from '../../../../ui/design/copy-text.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useLanguage, useTexts } from '../../../../ui/i18n/use-texts.ts'
import { SecretsChoice, withSecretsChoice } from '../../../../ui/page/exports/secrets-choice.tsx'
import { getErrorMessage } from '../../../../ui/store/error-message.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { readStored, writeStored } from '../../../../ui/store/storage.ts'
import type { SubmittedResult } from './result-link.ts'
import { buildResultUrl, getAssignmentQuery, isReplay, MAX_NAME_LENGTH } from './result-link.ts'

const loadSavedName = (): string => readStored(studentFormat, STUDENT_KEY)?.name ?? ''

/** The field takes the focus because the user has just opened the form. */
const focusOnMount = (field: HTMLInputElement | null): void => field?.focus()

interface SubmitResultProps {
  /** The query string that identifies the exercise, incident or exam. Defaults to the current page's. */
  readonly search?: string
  /** The name of the exercise and its outcome, in a few words. */
  readonly summary: string
  /** In milliseconds since the Unix epoch. */
  readonly startedAt: number
  /** Values that the student's browser reports, which a replay can't verify. */
  readonly selfReported?: Partial<Pick<SubmittedResult, 'hintCount' | 'sawSolution' | 'seconds'>>
  readonly getRecords: (options: OutgoingOptions) => Promise<readonly string[]>
}

export function SubmitResult({
  summary,
  startedAt,
  selfReported,
  getRecords,
  search = getAssignmentQuery(),
}: SubmitResultProps) {
  const texts = useTexts(practiceTexts).results
  const language = useLanguage()
  const fieldId = useId()
  const [studentName, setStudentName] = useState(loadSavedName)
  const [state, setState] = useState<'closed' | 'open' | 'copied'>('closed')
  const [uncopiedText, setUncopiedText] = useState<string | null>(null)
  if (isReplay) return null
  const nameLength = studentName.trim().length
  const isNameTooLong = nameLength > MAX_NAME_LENGTH
  const writeSubmission = async (): Promise<string> => {
    writeStored(studentFormat, STUDENT_KEY, { name: studentName })
    const path = buildResultUrl({
      search,
      studentName: studentName.trim(),
      startedAt,
      hintCount: 0,
      sawSolution: false,
      seconds: 0,
      ...selfReported,
      records: await withSecretsChoice(getRecords),
    })
    const url = new URL(path, window.location.href).href
    const time = new Date(startedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })
    return texts.submission(studentName.trim(), summary, time, url)
  }
  const copy = async (): Promise<void> => {
    const submission = writeSubmission()
    const isCopied = await copyText(submission)
    setState(isCopied ? 'copied' : 'open')
    setUncopiedText(isCopied ? null : await submission)
  }
  if (state === 'closed')
    return (
      <Button variant="quiet" onClick={() => setState('open')}>
        {texts.copy}
      </Button>
    )
  return (
    <form
      className="submit-result"
      data-fills-row
      onSubmit={(event) => {
        event.preventDefault()
        if (isNameTooLong) return
        copy().catch((error: unknown) => {
          setState('open')
          notify(getErrorMessage(error))
        })
      }}
    >
      <label htmlFor={fieldId}>{texts.name}</label>
      <Input
        id={fieldId}
        value={studentName}
        aria-invalid={isNameTooLong}
        autoComplete="name"
        ref={focusOnMount}
        onChange={({ target }) => {
          setStudentName(target.value)
          setUncopiedText(null)
          setState('open')
        }}
      />
      <Button type="submit" disabled={isNameTooLong}>
        {state === 'copied' ? texts.copied : texts.copyNow}
      </Button>
      {/* The messages share a grid cell, so the layout doesn't shift when one replaces another. */}
      <p aria-hidden={state === 'copied' || isNameTooLong}>
        <WholeWords>{texts.contentsHint}</WholeWords>
      </p>
      <p role="status">{state === 'copied' ? <WholeWords>{texts.paste}</WholeWords> : null}</p>
      {isNameTooLong ? <p role="alert">{texts.nameTooLong(nameLength, MAX_NAME_LENGTH)}</p> : null}
      <SecretsChoice isOnDemand />
      {uncopiedText === null ? null : <ManualCopy text={uncopiedText} />}
    </form>
  )
}

function ManualCopy({ text }: { readonly text: string }) {
  const { copyFailed } = useTexts().app
  return (
    <div className="submit-result-manual">
      <span role="alert">{copyFailed}</span>
      <TextArea readOnly aria-label={copyFailed} value={text} onFocus={({ target }) => target.select()} />
    </div>
  )
}
