// Takes a session that has just been opened to the position that its address names.

import { seek } from '../../../session/playback/seek.ts'
import type { Position } from '../../../session/protocol/page-api.ts'
import type { Session } from '../../../session/session.ts'
import type { Lesson } from './lesson.ts'

export function beginAt(position: Position, session: Session, lesson: Lesson): void {
  if ('step' in position && lesson.enter(position.step)) return
  seek(session, position)
  if ('step' in position) lesson.follow(position.step)
  else lesson.leave()
}
