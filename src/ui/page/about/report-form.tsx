// Displays the bug report. Nothing leaves the page unless the user copies the report or opens the new issue
// link.

import './about.css'
import { useEffect, useRef, useState } from 'react'
import { Button, ButtonLink } from '../../design/controls/button.tsx'
import { Card } from '../../design/controls/card.tsx'
import { TextArea } from '../../design/controls/field.tsx'
import { copyText } from '../../design/copy-text.ts'
import { useLazyTexts, useTexts } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { useMode } from '../../store/mode.ts'
import { useSettings } from '../../store/settings.ts'
import { useView } from '../../store/view.ts'
import { OutgoingList } from '../exports/outgoing-list.tsx'
import { SecretsChoice, useIncludesSecrets, withSecretsChoice } from '../exports/secrets-choice.tsx'
import { buildShareLink } from '../frame/share-link.ts'
import type { BuildInfo } from './bug-report.ts'
import { buildIssueLink, formatBugReport } from './bug-report.ts'

/** Returns null if no session is open, or if no link can be made of it. */
async function createSessionLink(includeSecrets: boolean): Promise<string | null> {
  const session = await withSecretsChoice((options) => call('share', options), includeSecrets).catch(
    () => null,
  )
  const { scenario } = useView.getState()
  if (session === null || scenario === null) return null
  const { name, seed } = scenario
  const { language } = useSettings.getState()
  return buildShareLink(window.location.href, {
    session,
    scenario: name,
    seed,
    language,
    step: null,
    view: useMode.getState().view,
  })
}

const scrollIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })

export function ReportForm({ buildInfo }: { readonly buildInfo: BuildInfo }) {
  const { share } = useTexts()
  const texts = useLazyTexts().about
  const textAreaRef = useRef<HTMLTextAreaElement>(null)
  const [link, setLink] = useState<string | null>(null)
  const includesSecrets = useIncludesSecrets()
  // Null until the user tries to copy, and false if copying failed.
  const [isCopied, setCopied] = useState<boolean | null>(null)
  // Render the report without waiting for the link, because the bug may be that the backend has stopped
  // responding.
  useEffect(() => {
    setLink(null)
    void createSessionLink(includesSecrets).then(setLink)
  }, [includesSecrets])
  const info = { buildInfo, browser: navigator.userAgent, pageUrl: window.location.href, link }
  const text = formatBugReport(info)
  const issue = buildIssueLink(info)
  const copy = async (): Promise<void> => {
    const didCopy = await copyText(text)
    if (!didCopy) textAreaRef.current?.select()
    setCopied(didCopy)
  }
  const isIssueComplete = issue?.isComplete === true
  return (
    <Card ref={scrollIntoView} className="about-report">
      <p>{issue === null ? texts.copyHint : isIssueComplete ? texts.issueHint : texts.pasteHint}</p>
      <TextArea ref={textAreaRef} readOnly className="mono" rows={7} aria-label={texts.text} value={text} />
      <p className="about-note">{link === null ? texts.noLink : texts.linkNote}</p>
      <SecretsChoice />
      {link === null ? null : <OutgoingList />}
      <div className="about-actions">
        <Button variant={isIssueComplete ? 'secondary' : 'primary'} onClick={() => void copy()}>
          {texts.copy}
        </Button>
        {issue === null ? null : (
          <ButtonLink
            variant={isIssueComplete ? 'primary' : 'secondary'}
            href={issue.url}
            target="_blank"
            rel="noreferrer"
          >
            {texts.openIssue}
          </ButtonLink>
        )}
        <span role="status" className="about-note">
          {isCopied === null ? null : isCopied ? share.copied : texts.copyFailed}
        </span>
      </div>
    </Card>
  )
}
