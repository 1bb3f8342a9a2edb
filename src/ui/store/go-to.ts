// Moves the cursor to a moment. Every click on an event, a milestone or a changed field does this.

import type { Subject } from '../../session/protocol/views.ts'
import { request } from './host.ts'
import { select } from './selection.ts'

/** Shows the moment of an event, with the event selected. */
export function goToEvent(seq: number): void {
  select({ kind: 'event', seq })
  request('seek', { seq })
}

/** Shows the moment of an event, and keeps `subject` selected. */
export function goToMoment(seq: number, subject: Subject): void {
  select(subject)
  request('seek', { seq })
}
