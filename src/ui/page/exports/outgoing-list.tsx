// Shows the commands and files that a link or an export contains, because no rule recognizes every secret.

import { Fragment, useEffect, useId, useState } from 'react'
import type { OutgoingContents, OutgoingEntry } from '../../../session/protocol/outgoing.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import { useIncludesSecrets } from './secrets-choice.tsx'
import { choiceTexts } from './texts.ts'
import './outgoing-list.css'

function Entry({ entry: { name, parts } }: { readonly entry: OutgoingEntry }) {
  return (
    <li data-file={name !== null}>
      {name === null ? null : <b>{name}</b>}
      {[...parts.entries()].map(([position, part]) => (
        <Fragment key={position}>{position % 2 === 1 ? <mark>{part}</mark> : part}</Fragment>
      ))}
    </li>
  )
}

/** @param isWalkthrough true for the link to a step, which also has the actions after that step */
export function OutgoingList({ isWalkthrough = false }: { readonly isWalkthrough?: boolean }) {
  const texts = useTexts(choiceTexts)
  const id = useId()
  const includeSecrets = useIncludesSecrets()
  const [contents, setContents] = useState<OutgoingContents | string | null>(null)
  useEffect(() => {
    // The worker answers in order, so the latest choice is displayed last.
    call('listOutgoing', { includeSecrets, isWalkthrough }).then(setContents, (reason: unknown) =>
      setContents(getErrorMessage(reason)),
    )
  }, [includeSecrets, isWalkthrough])
  if (typeof contents === 'string') return <p className="outgoing">{contents}</p>
  if (contents === null || contents.entries.length + contents.omittedCount === 0) return null
  const { entries, omittedCount } = contents
  const count = entries.reduce((sum, { parts }) => sum + (parts.length - 1) / 2, 0)
  return (
    <section className="outgoing" aria-labelledby={id}>
      {/* The summary takes the focus, so that the keyboard can scroll the list. */}
      <details open>
        <summary id={id}>{texts.contents}</summary>
        <p>
          {texts.marked(count)}
          {texts.check}
        </p>
        <ol className="mono">
          {[...entries.entries()].map(([position, entry]) => (
            <Entry key={position} entry={entry} />
          ))}
        </ol>
        {omittedCount === 0 ? null : <p>{texts.omitted(omittedCount)}</p>}
      </details>
    </section>
  )
}
