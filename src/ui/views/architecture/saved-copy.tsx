// The off-screen copy of the figure from which an image or a handout is drawn. An image also has the caption and
// the traffic strip.

import type { ReactNode } from 'react'
import type { WalkthroughView } from '../../../session/protocol/walkthrough-view.ts'
import { Sentence } from '../../design/sentence.tsx'
import { useTranslate } from '../../i18n/use-texts.ts'
import { FigureCaption, ScenarioCaption } from '../../page/exports/figure-caption.tsx'
import type { FigurePurpose } from '../../store/mode.ts'
import { getActiveLesson, useView } from '../../store/view.ts'
import { selectWalkthrough } from './followed-pod.ts'
import { useCaptionText } from './walkthrough/caption-bar.tsx'
import { TrafficStrip } from './walkthrough/traffic-strip.tsx'

function getTone({ status, command }: WalkthroughView) {
  if (status === 'blocked') return 'failed'
  if (status !== 'over' || command === undefined || command.outcome === 'running') return 'current'
  return command.outcome === 'done' || command.outcome === 'unchanged' ? 'done' : 'failed'
}

function WalkthroughCaption({ walkthrough }: { readonly walkthrough: WalkthroughView }) {
  const translate = useTranslate()
  const { stepLabel, heading, detail, note } = useCaptionText()
  const { title, host, command } = walkthrough
  return (
    <FigureCaption
      title={host === null ? translate(title) : `${translate(title)} · ${host}`}
      isCommand={command?.line != null}
      stepLabel={stepLabel}
      tone={getTone(walkthrough)}
      heading={heading}
    >
      <p>
        <Sentence text={`${detail} ${note ?? ''}`} />
      </p>
    </FigureCaption>
  )
}

interface Props {
  readonly purpose: FigurePurpose
  readonly width: number
  readonly children: ReactNode
}

export function SavedCopy({ purpose, width, children }: Props) {
  const walkthrough = useView((view) => (getActiveLesson(view) === null ? selectWalkthrough(view) : null))
  const isImage = purpose === 'image'
  const caption =
    walkthrough === null ? <ScenarioCaption /> : <WalkthroughCaption walkthrough={walkthrough} />
  return (
    <div
      className="architecture-copy"
      style={{ width }}
      data-theme={isImage ? undefined : 'light'}
      data-saved
      inert
    >
      {isImage ? caption : null}
      {children}
      {isImage && walkthrough !== null ? <TrafficStrip /> : null}
    </div>
  )
}
