// Exports the user's actions in the Lab as a Playwright test, and copies it to the clipboard.

import './test.css'
import { useEffect, useState } from 'react'
import { Button } from '../../../design/controls/button.tsx'
import { TextArea } from '../../../design/controls/field.tsx'
import { copyReserved, copyText } from '../../../design/copy-text.ts'
import { useLazyTexts, useTexts } from '../../../i18n/use-texts.ts'
import { call } from '../../../store/backend.ts'
import { getErrorMessage } from '../../../store/error-message.ts'
import { saveFile } from '../../exports/export-files.ts'
import { SecretsChoice, useIncludesSecrets, withSecretsChoice } from '../../exports/secrets-choice.tsx'

export const TestPanel = () => (
  <>
    <SecretsChoice />
    <CopiedTest key={String(useIncludesSecrets())} />
  </>
)

function CopiedTest() {
  const { share } = useTexts()
  const texts = useLazyTexts().authoring.test
  const [source, setSource] = useState<string | null>(null)
  const [errorMessage, setErrorMessage] = useState('')
  const [isCopied, setCopied] = useState<boolean | null>(null)

  useEffect(() => {
    withSecretsChoice((options) => call('export', 'test', options)).then(
      async (testSource) => {
        setSource(testSource)
        // If the browser denies clipboard access, the Copy button is the fallback.
        if (await copyReserved(testSource)) setCopied(true)
      },
      (reason: unknown) => setErrorMessage(getErrorMessage(reason)),
    )
  }, [])

  if (source === null)
    return <p role="status">{errorMessage === '' ? share.preparing : share.failed(errorMessage)}</p>
  return (
    <div className="copied-test">
      <p>{texts.hint}</p>
      <TextArea readOnly className="mono" wrap="off" rows={16} aria-label={texts.source} value={source} />
      <div>
        <Button variant="primary" onClick={() => void copyText(source).then(setCopied)}>
          {texts.copy}
        </Button>
        <Button onClick={() => saveFile('lab.spec.ts', source)}>{share.download}</Button>
        <span role="status">{isCopied === null ? null : isCopied ? share.copied : texts.copyFailed}</span>
      </div>
    </div>
  )
}
