// What a Pod shows of its containers' use, and a machine of its memory. Only some steps and some Pods need this code.

import './vitals.css'
import type { HostView, PodView } from '../../../session/protocol/views.ts'
import { memoryText, podGauges } from '../../cluster-state/gauges.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { percent, UsageGauge } from './usage-gauges.tsx'

export function PodVitals({ id, pod }: { readonly id: string; readonly pod: PodView }) {
  const texts = useLateTexts().vitals
  const { containers, node } = pod
  const nodeBytes = useView(({ stage }) => stage.nodes[node ?? '']?.memory.allocatable ?? 0)
  const restarts = containers.reduce((sum, container) => sum + container.restarts, 0)
  const qosClass = containers.find(({ usage }) => usage !== undefined)?.usage?.qosClass
  const measured = podGauges(pod, nodeBytes)
  // The class follows from both resources, so it says nothing about a Pod that shows only its CPU.
  const hasMemory = measured.some(({ gauges }) => gauges.at(-1)?.resource === 'memory')
  return (
    <>
      <span className="vitals-tags">
        {restarts === 0 ? null : <span className="vitals-restarts">{texts.restarts(restarts)}</span>}
        {hasMemory ? <span className="vitals-class">{qosClass}</span> : null}
      </span>
      <span id={id} className="vitals">
        {measured.map(({ container, gauges }) => (
          <span key={container.name} className="vitals-container">
            {gauges.map((gauge) => (
              <UsageGauge
                key={gauge.resource}
                gauge={gauge}
                container={container}
                isNamed={containers.length > 1}
              />
            ))}
          </span>
        ))}
      </span>
    </>
  )
}

/** The bar turns red when less than this share is left. */
const NEARLY_FULL = 0.95

export function NodeMemory({
  id,
  used,
  capacity,
}: { readonly id: string } & NonNullable<HostView['memory']>) {
  const share = Math.min(1, used / capacity)
  return (
    <span id={id} className={`node-memory${share > NEARLY_FULL ? ' is-full' : ''}`}>
      <span>{useLateTexts().vitals.nodeMemory(memoryText(used), memoryText(capacity))}</span>
      <span className="gauge-bar has-limit">
        <i className="gauge-fill" style={{ width: percent(share) }} />
      </span>
    </span>
  )
}
