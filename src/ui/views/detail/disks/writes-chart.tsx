// A bar chart of how long each etcd member's disk took to persist the latest write. A vertical line shows
// when a quorum had the entry.

import type { CSSProperties } from 'react'
import type { EntryCopyView } from '../../../../session/protocol/views.ts'
import { classNames } from '../../../design/class-names.ts'
import { useDurationFormatter } from '../../../design/time-formatters.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'

import { useView } from '../../../store/view.ts'
import { detailViewTexts } from '../texts.ts'
import { isSlow, useNewestWrite } from './newest-write.ts'

/** Lengths of the axis, in microseconds. */
const AXIS_RANGES = [10_000, 50_000, 250_000, 1_000_000, 5_000_000]

export function WritesChart() {
  const texts = useTexts(detailViewTexts).disks
  const formatDuration = useDurationFormatter()
  const members = Object.keys(useView(({ diagram }) => diagram.members))
  const now = useView(({ clock }) => clock.now)
  const subjectClass = useSubjectClass()
  const write = useNewestWrite()
  if (write === undefined) return null
  const { at, copies, committedAt } = write
  const latencyOf = ({ since, persistedAt }: EntryCopyView): number =>
    Math.max(0, (persistedAt ?? now) - since)
  const barClassOf = (replica: EntryCopyView): string => {
    if (replica.persistedAt === null) return 'is-writing'
    return isSlow(latencyOf(replica)) ? 'is-slow' : ''
  }
  const commitLatency = committedAt === null ? null : committedAt - at
  const longest = Math.max(commitLatency ?? 0, ...Object.values(copies).map(latencyOf))
  const axisRange = AXIS_RANGES.find((length) => length >= longest) ?? longest
  const toPercent = (micros: number): string => `${((micros / axisRange) * 100).toFixed(2)}%`
  return (
    <figure className={classNames('writes-card', subjectClass('commit'))} aria-hidden="true">
      <figcaption>{texts.chartTitle}</figcaption>
      <div className="writes">
        {members.map((id) => {
          const replica = copies[id]
          return (
            <div key={id} className="writes-row">
              <span>{id}</span>
              <i>
                {replica === undefined ? null : (
                  <b className={barClassOf(replica)} style={{ width: toPercent(latencyOf(replica)) }} />
                )}
              </i>
            </div>
          )
        })}
        <div className="writes-row writes-axis">
          <span />
          <i>
            {commitLatency === null ? null : (
              <em
                className={commitLatency > axisRange / 2 ? 'is-right' : ''}
                style={{ '--share': commitLatency / axisRange } as CSSProperties}
              >
                <span>{texts.committed}</span>
              </em>
            )}
            <small>{formatDuration(axisRange)}</small>
          </i>
        </div>
      </div>
    </figure>
  )
}
