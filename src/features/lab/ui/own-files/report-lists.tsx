// The two lists of a report: the mistakes, each of which leads to its line, and the assumptions.

import './report.css'
import type { ReactNode } from 'react'
import { useState } from 'react'
import type { Assumption, Mistake } from '../../../../session/protocol/application-report.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { useLateTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'

/** A file that is no YAML at all can have thousands. */
const MAX_SHOWN = 50
/** Longer lists of names unfold on request. */
const MAX_NAMES = 6

interface MistakeListProps {
  readonly mistakes: readonly Mistake[]
  readonly onPlace: (mistake: Mistake) => void
}

export function MistakeList({ mistakes, onPlace }: MistakeListProps) {
  const texts = useLateTexts().ownFiles
  const translated = useTranslated()
  const byKey = new Map(mistakes.map((one) => [JSON.stringify(one), one]))
  if (mistakes.length === 0) return null
  return (
    <ul className="own-mistakes" aria-label={texts.mistakes(mistakes.length)}>
      {[...byKey].slice(0, MAX_SHOWN).map(([key, mistake]) => (
        <li key={key}>
          <Button variant="link" className="own-place" onClick={() => onPlace(mistake)}>
            {texts.place(mistake.file, mistake.line)}
          </Button>{' '}
          {mistake.subject}
          <p>{translated(mistake.text)}</p>
        </li>
      ))}
      {byKey.size > MAX_SHOWN ? <li>{texts.andMore(byKey.size - MAX_SHOWN)}</li> : null}
    </ul>
  )
}

interface AssumptionListProps {
  readonly assumptions: readonly Assumption[]
  /** Items that come first. */
  readonly children?: ReactNode
}

export const AssumptionList = ({ assumptions, children }: AssumptionListProps) => (
  <ul className="own-assumptions">
    {children}
    {assumptions.map((assumption) => (
      <Assumed key={assumption.kind} assumption={assumption} />
    ))}
  </ul>
)

function Assumed({ assumption: { text, subjects } }: { readonly assumption: Assumption }) {
  const texts = useLateTexts().ownFiles
  const translated = useTranslated()
  const [showsAll, setShowsAll] = useState(false)
  const shown = showsAll ? subjects : subjects.slice(0, MAX_NAMES)
  return (
    <li>
      {translated(text)}{' '}
      {shown.map((subject) => (
        <code key={subject}>{subject}</code>
      ))}
      {shown.length < subjects.length ? (
        <Button variant="link" onClick={() => setShowsAll(true)}>
          {texts.andMore(subjects.length - shown.length)}
        </Button>
      ) : null}
    </li>
  )
}
