// The link to the current step of a walkthrough: a readable one if that reproduces the step, or else a session link.

import { useEffect, useState } from 'react'
import type { SharedWalkthrough } from '../../../../session/protocol/walkthrough-link.ts'
import type { Size } from '../../../design/use-size.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { call } from '../../../store/backend.ts'
import { getErrorMessage } from '../../../store/error-message.ts'
import { OutgoingList } from '../../exports/outgoing-list.tsx'
import { SecretsChoice, useIncludesSecrets, withSecretsChoice } from '../../exports/secrets-choice.tsx'
import { buildSharedUrl } from '../../exports/shared-url.ts'
import { LinkSection } from './link-section.tsx'
import { linkTexts } from './texts.ts'

/** The figure needs this height below its caption to stay legible. */
const EMBED_SIZE: Size = { width: 960, height: 760 }

export function WalkthroughLink({ copiesAtOnce = false }: { readonly copiesAtOnce?: boolean }) {
  const texts = useTexts(linkTexts)
  const [shared, setShared] = useState<SharedWalkthrough | null>(null)
  const [error, setError] = useState<string | null>(null)
  useEffect(() => {
    // The screen must stay at the step that the link points to.
    call('pause')
      .then(() => withSecretsChoice((options) => call('shareWalkthrough', options)))
      .then(setShared, (reason: unknown) => setError(getErrorMessage(reason)))
  }, [])
  return (
    <LinkSection
      name={texts.name}
      hint={shared === null || 'link' in shared ? texts.readableHint : texts.sessionHint}
      buildLink={shared && ((mode) => buildSharedUrl(shared, mode))}
      error={error}
      embedSize={EMBED_SIZE}
      copiesAtOnce={copiesAtOnce}
    />
  )
}

export const WalkthroughLinkPanel = () => (
  <div className="share">
    <SecretsChoice />
    <WalkthroughLink key={String(useIncludesSecrets())} copiesAtOnce />
    <OutgoingList isWalkthrough />
  </div>
)
