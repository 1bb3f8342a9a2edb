// An etcd member when etcd is the subject: a disk with the newest write on it, and the duration of the disk's last write.

import './etcd-disks.css'
import type { MemberView, ProposalView } from '../../../session/protocol/views.ts'
import { useDuration } from '../../design/moment.ts'
import { textWidth } from '../../design/text-width.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { copyState, diskTime, isSlow, useNewestWrite } from './newest-write.ts'

/** Shorter times would look like none. */
const MIN_MICROS = 1_000

/** Around the name of a record. */
const PADDING = 60
/** The size of its letters. */
const LETTER = 13

interface FaceProps {
  readonly member: MemberView
  /** Its role, or that it is down. */
  readonly state: string
  readonly width: number
}

export function MemberFace({ member, state, width }: FaceProps) {
  const texts = useTexts().stage
  const duration = useDuration()
  const proposals = Object.values(useView(({ stage }) => stage.proposals))
  const write = useNewestWrite()
  const now = useView(({ clock }) => clock.now)
  const time = diskTime(proposals, member, now)
  const copy = write === undefined ? 'absent' : copyState(write, member, proposals)
  return (
    <span className="member-face">
      <span className="member-head">
        <strong>{member.id}</strong>
        <small>{state}</small>
      </span>
      {time === null ? null : (
        <span className={`member-took${isSlow(time.micros) ? ' is-slow' : ''}`}>
          <b>{duration(Math.max(MIN_MICROS, time.micros))}</b>
          <small>{time.isOpen ? texts.soFar : texts.itsWrite}</small>
        </span>
      )}
      <span className="member-store">
        {!member.up && copy === 'absent' && member.lastIndex > 0 ? (
          <small className="member-kept">{texts.dataKept}</small>
        ) : null}
        {write === undefined || copy === 'absent' ? null : (
          <span className={`member-paper is-${copy}`}>
            {write.record === null ? null : <small>{shortRecord(write.record, width - PADDING)}</small>}
            <b>{texts.copyStates[copy]}</b>
          </span>
        )}
      </span>
    </span>
  )
}

/** Its kind, and its name where there is room for the whole of it. */
function shortRecord({ kind, object }: NonNullable<ProposalView['record']>, room: number): string {
  const whole = `${kind} ${object.split('/').at(-1)}`
  return textWidth(whole, LETTER) <= room ? whole : kind
}
