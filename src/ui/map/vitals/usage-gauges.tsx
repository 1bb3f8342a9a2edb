// The gauges of one container. A small Pod shows only their bars, so each has its figures in its accessible name.

import type { ContainerView } from '../../../session/protocol/views.ts'
import type { Gauge } from '../../cluster-state/gauges.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'

export const percent = (share: number): string => `${(share * 100).toFixed(1)}%`

/** A reader wouldn't notice a shorter time. */
const NOTICED_MILLIS = 100

export function UsageGauge({
  gauge,
  container,
  isNamed,
}: {
  readonly gauge: Gauge
  readonly container: ContainerView
  /** True if the gauge has to say whose it is. */
  readonly isNamed: boolean
}) {
  const texts = useLateTexts().vitals
  const { resource, used, request, limit, usedAt, requestAt, outcome } = gauge
  const millis = resource === 'cpu' && used !== null ? (container.usage?.answerMillis ?? 0) : 0
  const time = millis < NOTICED_MILLIS ? null : texts.answersIn((millis / 1000).toFixed(1))
  const result = outcome === 'killed' ? texts.killed(container.exitCode ?? 0) : outcome && texts.throttled
  const asked = request === null ? texts.noRequest : `${texts.request} ${request}`
  const allowed = limit === null ? texts.noLimit : `${texts.limit} ${limit}`
  const title = `${isNamed ? `${container.name} ` : ''}${texts.resources[resource]}`
  const name = [`${title} ${used ?? '–'}`, asked, allowed, result, time]
    .filter((part) => part !== null)
    .join(', ')
  return (
    <span className={`gauge is-${outcome ?? 'within'}`} role="img" aria-label={name} title={name}>
      <span className="gauge-head">
        <span className="gauge-name">
          {isNamed ? `${container.name} ` : null}
          <span>{texts.resources[resource]}</span>
        </span>
        <span className="gauge-used">{used ?? '–'}</span>
      </span>
      <span className={`gauge-bar${limit === null ? '' : ' has-limit'}`}>
        <i className="gauge-fill" style={{ width: percent(usedAt) }} />
        {request === null ? null : <i className="gauge-request" style={{ left: percent(requestAt) }} />}
      </span>
      <span className="gauge-marks">
        <span className={request === null ? 'is-missing' : 'is-request'}>{asked}</span>
        <span className={limit === null ? 'is-none' : 'is-limit'}>{allowed}</span>
      </span>
      {result === null && time === null ? null : (
        <span className="gauge-result">
          {result === null ? null : <em>{result}</em>}
          {time === null ? null : <span>{time}</span>}
        </span>
      )}
    </span>
  )
}
