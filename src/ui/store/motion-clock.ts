// The time of a step's motion on the screen: the host's last report plus the time since then.

import { useEffect, useState } from 'react'
import type { Hop } from '../../session/protocol/views.ts'
import type { View } from './view.ts'
import { useView } from './view.ts'

/** Screen milliseconds since the motion began; its length when it is over. */
export function motionMillis({ lesson, clock, receivedAt }: View, screenNow: number): number {
  if (lesson === null) return 0
  const { millis } = lesson.motion
  if (lesson.phase !== 'moving') return millis
  return Math.min(millis, clock.stepMillis + Math.max(0, screenNow - receivedAt))
}

/**
 * A part of the motion at the screen's present second.
 * @param read a constant function, or one that `useCallback` keeps
 */
export function useMotion<T>(read: (millis: number, view: View) => T): T {
  const [found, setFound] = useState(() => readNow(read))
  useEffect(() => {
    const update = (): void => setFound(() => readNow(read))
    update()
    return useView.subscribe(update)
  }, [read])
  return found
}

function readNow<T>(read: (millis: number, view: View) => T): T {
  const view = useView.getState()
  return read(motionMillis(view, performance.now()), view)
}

/** The current hop, or else the last one. */
export const hopAt = (millis: number, { lesson }: View): Hop | null =>
  lesson?.motion.hops.findLast(({ from }) => from <= millis) ?? null
