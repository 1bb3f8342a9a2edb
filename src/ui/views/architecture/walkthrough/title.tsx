// The title of a walkthrough, which for a command is its line.

import './title.css'
import type { WalkthroughView } from '../../../../session/protocol/walkthrough-view.ts'
import { TextWithCode } from '../../../design/sentence.tsx'
import { WholeWords } from '../../../design/whole-words.tsx'
import { useTexts, useTranslate } from '../../../i18n/use-texts.ts'
import { useHasForked } from '../../../store/explain.ts'
import { useWalkthroughPart } from './use-walkthrough-part.ts'

const selectTitle = ({ title, command }: WalkthroughView) => ({ title, isLine: command?.line != null })

export function WalkthroughTitle({ as: Tag }: { readonly as: 'h1' | 'h2' | 'p' }) {
  const translate = useTranslate()
  const { switchedInPast } = useTexts().kubectl
  const hasForked = useHasForked()
  const part = useWalkthroughPart(selectTitle)
  if (part === null) return null
  const title = translate(part.title)
  return (
    <div className="walkthrough-heading">
      <Tag className="walkthrough-title" data-line={part.isLine} title={part.isLine ? title : undefined}>
        {part.isLine ? <WholeWords>{title}</WholeWords> : <TextWithCode text={title} />}
      </Tag>
      <p aria-live="polite">{hasForked ? switchedInPast : null}</p>
    </div>
  )
}
