// Schedules a component that updates the DOM directly, so that it uses no CPU while nothing changes.

import { useEffect, useEffectEvent, useRef } from 'react'
import { useView } from './view.ts'

/**
 * Calls `paint` in the animation frame after each render and each change of the view.
 * @param paint receives the frame's time. Returns the milliseconds until it must be called again, which is 0 for
 * the next frame, or null to wait for a change.
 */
export function usePaint(paint: (screenMillis: number) => number | null): void {
  const frameId = useRef(0)
  const timer = useRef(0)
  const paintFrame = useEffectEvent((screenMillis: number): void => {
    frameId.current = 0
    clearTimeout(timer.current)
    const delayMillis = paint(screenMillis)
    if (delayMillis === 0) requestFrame()
    else if (delayMillis !== null) timer.current = window.setTimeout(() => requestFrame(), delayMillis)
  })
  const requestFrame = useEffectEvent((): void => {
    frameId.current ||= requestAnimationFrame((screenMillis) => paintFrame(screenMillis))
  })
  useEffect(() => requestFrame())
  useEffect(() => {
    const unsubscribe = useView.subscribe(() => requestFrame())
    return () => {
      unsubscribe()
      clearTimeout(timer.current)
      cancelAnimationFrame(frameId.current)
      frameId.current = 0
    }
  }, [])
}
