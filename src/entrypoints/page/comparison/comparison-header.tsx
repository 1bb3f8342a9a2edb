// The header of a comparison's page, which leads back to the question, and copies or presents the table.

import { useState } from 'react'
import { formatComparison } from '../../../session/shared/comparison-markdown.ts'
import { Button, ButtonLink } from '../../../ui/design/controls/button.tsx'
import { copyText } from '../../../ui/design/copy-text.ts'
import { Icon } from '../../../ui/design/playback-icon.tsx'
import { useLanguage, useTexts } from '../../../ui/i18n/use-texts.ts'
import { useLanguageEntries, usePresentEntry } from '../../../ui/page/header/shared-entries.ts'
import { getErrorMessage } from '../../../ui/store/error-message.ts'
import { notify } from '../../../ui/store/notices.ts'
import { isLocalUrl } from '../../../ui/store/page-url.ts'
import { useLessonUrl } from '../../../ui/store/use-lesson-url.ts'
import { buildLinkUrl, buildWalkthroughUrl } from '../../../ui/store/walkthrough-url.ts'
import type { OpenComparison } from './open-comparison.ts'
import { toAbsoluteUrl, toOutgoing, waitForComparison } from './open-comparison.ts'
import { pageTexts } from './texts.ts'

/** @param comparison null if the link is invalid */
export function ComparisonHeader({ comparison }: { readonly comparison: OpenComparison | null }) {
  const texts = useTexts(pageTexts)
  const { app } = useTexts()
  const startUrl = useLessonUrl()(null)
  const answer = comparison?.answer
  return (
    <header className="versus-header">
      <a href={startUrl}>{app.name}</a>
      <ButtonLink variant="quiet" href={answer === undefined ? startUrl : buildWalkthroughUrl(answer)}>
        <Icon name="back" />
        {answer === undefined ? texts.allQuestions : texts.backToAnswer}
      </ButtonLink>
      <div>{comparison === null ? null : <Tools comparison={comparison} />}</div>
      {useLanguageEntries().map(({ lang, label, run }) => (
        <Button key={lang} variant="quiet" lang={lang} onClick={run}>
          {label}
        </Button>
      ))}
    </header>
  )
}

function Tools({ comparison }: { readonly comparison: OpenComparison }) {
  const texts = useTexts(pageTexts)
  const { app, share } = useTexts()
  const language = useLanguage()
  const present = usePresentEntry()
  const [copied, setCopied] = useState<string | null>(null)
  const buildLink = ({ route: { parameters, seed, profile } }: OpenComparison): string =>
    toAbsoluteUrl(buildLinkUrl([...parameters, ...Object.entries({ seed, profile })], { lang: language }))
  async function copy(label: string, format: (outgoing: OpenComparison) => string): Promise<void> {
    const write = (complete: OpenComparison): string => {
      const outgoing = toOutgoing(complete)
      if (outgoing !== complete) notify(texts.secretsReplaced, { severity: 'info' })
      return format(outgoing)
    }
    // A link's secrets are known once its comparison is complete.
    const isKnown = comparison.view.isComplete || comparison.source === 'catalog'
    if (await copyText(isKnown ? write(comparison) : waitForComparison().then(write))) setCopied(label)
    else notify(app.copyFailed)
  }
  const renderCopy = (label: string, format: (outgoing: OpenComparison) => string, isDisabled = false) => (
    <Button
      variant="quiet"
      disabled={isDisabled}
      onClick={() => copy(label, format).catch((error: unknown) => notify(getErrorMessage(error)))}
      onBlur={() => setCopied(null)}
    >
      {copied === label ? <Icon name="done" /> : null}
      {label}
    </Button>
  )
  return (
    <>
      <span className="visually-hidden" role="status">
        {copied === null ? null : app.copied}
      </span>
      {renderCopy(share.copy, (outgoing) => {
        const link = buildLink(outgoing)
        if (isLocalUrl(link)) notify(texts.linkIsLocal)
        return link
      })}
      {renderCopy(
        texts.copyMarkdown,
        (outgoing) => {
          const link = buildLink(outgoing)
          return formatComparison(
            { ...outgoing, link: link.startsWith('file:') ? undefined : link },
            language,
          )
        },
        !comparison.view.isComplete,
      )}
      <Button variant="quiet" aria-keyshortcuts={present.shortcut} onClick={present.run}>
        {present.label}
      </Button>
    </>
  )
}
