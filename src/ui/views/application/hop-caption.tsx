// Describes the message in transit (the current hop) while a lesson step is animating. The grid doesn't draw
// the control plane, so control plane messages appear as a caption below the diagram.

import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import { findHopAt, useMotion } from '../../store/motion-clock.ts'
import { useView } from '../../store/view.ts'

export function HopCaption() {
  const shortNames: Readonly<Record<string, string | undefined>> = useTexts().diagram.short
  const translate = useTranslate()
  const hop = useMotion(findHopAt)
  const isMoving = useView(({ lesson }) => lesson?.phase === 'moving')
  if (hop === null || !isMoving) return null
  return (
    <p className="grid-caption" aria-hidden="true">
      <span>{hop.endpointNames?.map((name) => shortNames[name] ?? name).join(' → ')}</span>
      <b>{translate(hop.label)}</b>
    </p>
  )
}
