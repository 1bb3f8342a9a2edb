// Badges for the control loop steps of the newest custom resource. Each badge stays where its step happened.

import type { CSSProperties } from 'react'
import type { CustomResourceView } from '../../../../session/protocol/views.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useView } from '../../../store/view.ts'
import { useWalkthrough } from '../followed-pod.ts'
import { operatorTexts } from './texts.ts'

const VERBS = { 1: 'write', 2: 'store', 3: 'notify', 4: 'act', 5: 'write' } as const

export const useNewestResource = (): CustomResourceView | undefined =>
  useView(({ views }) => views.customResources?.resources.at(-1))

interface LoopBadgeProps {
  readonly step: keyof typeof VERBS
  /** What happened, for screen readers and on hover. */
  readonly detail: string
  /** Overrides the step's verb. */
  readonly label?: string | undefined
  /** True for a step that doesn't happen. */
  readonly isMissing?: boolean
  /** The center of the badge. If omitted, the badge is rendered inline. */
  readonly position?: CSSProperties
}

export function LoopBadge({ step, detail, label, isMissing = false, position }: LoopBadgeProps) {
  const { verbs } = useTexts().architecture
  const verb = label ?? verbs[VERBS[step]]
  const name = useTexts(operatorTexts).step(verb, detail)
  // While the view shows a walkthrough, step numbers are reserved for it.
  const hasNumber = useWalkthrough() === null
  return (
    <i
      className={`figure-badge figure-loop-badge${position === undefined ? '' : ' is-placed'}`}
      data-loop-step={step}
      data-level={isMissing ? 'next' : 'round'}
      role="img"
      aria-label={name}
      title={name}
      style={position}
    >
      {hasNumber ? `${step} ${verb}` : verb}
    </i>
  )
}
