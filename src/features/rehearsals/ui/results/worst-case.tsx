// Charts a finding's worst case before and after its fix: when requests fail, and the phases of the outage.

import './details.css'
import { shortName } from '../../../../session/shared/names.ts'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import type { RehearsalFinding, RehearsalReport } from '../../shared/report.ts'
import { changesVersion } from '../../shared/terms.ts'
import { describeDisruption, reportTexts, useFormatSeconds } from '../texts.ts'
import type { ServiceCase } from './comparison.ts'
import { findWorstAfter } from './comparison.ts'
import type { Axis } from './request-bars.ts'
import { buildAxis, buildTimeline } from './request-bars.ts'
import { RequestChart } from './request-chart.tsx'

const toPercent = (seconds: number, { from, to }: Axis): string => `${(100 * seconds) / (to - from)}%`

interface Props {
  readonly finding: RehearsalFinding
  readonly before: ServiceCase
  /** The report with the finding's fix applied. */
  readonly fixedReport: RehearsalReport | undefined
}

export function WorstCase({ finding: { subjects }, before, fixedReport }: Props) {
  const texts = useTexts(reportTexts)
  const formatDuration = useFormatSeconds()
  const { rehearsal, service } = before
  const after = fixedReport?.state === 'over' ? findWorstAfter(fixedReport, before, subjects) : null
  const axis = buildAxis([service ?? [], after?.service ?? []].flat())
  const sharedProps = {
    axis,
    subjects,
    wasBlocked: rehearsal.blocked.some((subject) => subjects.includes(subject)),
  }
  return (
    <section className="rehearsal-detail">
      <h2>{texts.worstCase(describeDisruption(rehearsal, texts))}</h2>
      {service === null ? null : (
        <>
          <p className="rehearsal-caption">{texts.requestsTo(shortName(service.service))}</p>
          <p className="rehearsal-axis" aria-hidden="true">
            {axis.ticks.map((tick) => (
              <span key={tick} style={{ left: toPercent(tick - axis.from, axis) }}>
                {tick === 0 ? 0 : formatDuration(tick)}
              </span>
            ))}
          </p>
        </>
      )}
      <Timeline side={fixedReport === undefined ? null : 'before'} worstCase={before} {...sharedProps} />
      {after === null ? null : (
        <Timeline
          side="after"
          worstCase={after}
          isOtherTarget={after.rehearsal.target !== rehearsal.target}
          {...sharedProps}
        />
      )}
    </section>
  )
}

interface TimelineProps {
  readonly side: 'before' | 'after' | null
  readonly worstCase: ServiceCase
  readonly axis: Axis
  readonly subjects: readonly string[]
  /** True if the finding is that a drain or a rollout never completes. */
  readonly wasBlocked: boolean
  /** True if the disruption isn't the one that the heading names. */
  readonly isOtherTarget?: boolean
}

function Timeline({
  side,
  worstCase: { rehearsal, service },
  axis,
  subjects,
  wasBlocked,
  isOtherTarget = false,
}: TimelineProps) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  const formatDuration = useFormatSeconds()
  const summarize = (): readonly [tone: 'bad' | 'good', summary: string] => {
    const { effects } = texts
    if (rehearsal.blocked.some((subject) => subjects.includes(subject)))
      return ['bad', texts.neverCompletes[changesVersion(rehearsal.kind) ? 'rollout' : 'drain']]
    if (service?.recovered === false) return ['bad', effects.staysDown]
    if (service !== null && service.downSeconds > 0)
      return ['bad', effects.down(formatDuration(service.downSeconds))]
    if (rehearsal.blames.some(({ cause, subject }) => cause === 'lost-data' && subjects.includes(subject)))
      return ['bad', effects.dataLost]
    if (wasBlocked) return ['good', texts.completesIn(formatDuration(rehearsal.operationSeconds))]
    if (rehearsal.pending.some(({ subject }) => subjects.includes(subject))) return ['bad', effects.pending]
    if (service === null) return ['good', texts.nonePending]
    if (service.failed === 0) return ['good', texts.noErrors]
    return side === 'after' ? ['good', texts.neverDown] : ['bad', effects.briefErrors]
  }
  const [tone, summary] = summarize()
  const phases = service?.phases ?? []
  return (
    <div className="rehearsal-side">
      <p>
        {side === null ? null : <small>{texts[side]}</small>} <b data-tone={tone}>{summary}</b>
      </p>
      <div>
        {service === null ? null : (
          <div className="rehearsal-timeline" aria-hidden="true">
            <RequestChart shares={buildTimeline(service, axis)} />
            {phases.map(({ from, to, isAssumed }) => (
              <span
                key={`${from} ${to}`}
                data-assumed={isAssumed}
                style={{
                  left: toPercent(from - axis.from, axis),
                  width: toPercent(Math.min(to, axis.to) - from, axis),
                }}
              />
            ))}
          </div>
        )}
        <ol className="rehearsal-phases">
          {isOtherTarget ? <li>{texts.worstAfter(describeDisruption(rehearsal, texts))}</li> : null}
          {phases.map(({ from, to, text, isAssumed }) => (
            <li key={`${from} ${to}`}>
              <b>{formatDuration(to - from)}</b> <Sentence text={translate(text)} />
              {isAssumed ? <em>{texts.assumed}</em> : null}
            </li>
          ))}
        </ol>
      </div>
    </div>
  )
}
