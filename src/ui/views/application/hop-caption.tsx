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
  const [route] = hop?.routes ?? []
  if (hop === null || !isMoving) return null
  // For example, `kube-scheduler-1` is looked up as `kube-scheduler`, and `pods/default/web` becomes `Pod web`.
  const getDisplayName = (id: string): string => {
    const kind = id.startsWith('kube-')
      ? id.replace(/-\d+$/, '')
      : id.replace(/^pods\/[^/]+\//, 'Pod ').replace(/\/cni$/, '')
    return shortNames[kind] ?? kind
  }
  const endpointNames =
    route === undefined || hop.kind === 'wait' ? [] : [...new Set([route.from, route.to].map(getDisplayName))]
  return (
    <p className="grid-caption" aria-hidden="true">
      <span>{endpointNames.join(' → ')}</span>
      <b>{translate(hop.label)}</b>
    </p>
  )
}
