// Animates transitions between layouts.

import { useEffect, useState } from 'react'
import { prefersReducedMotion } from '../../store/reduced-motion.ts'
import { interpolate } from './interpolate.ts'
import type { Grid } from './layout/grid.ts'

const DURATION_MILLIS = 800
/** Larger grids aren't animated, because every frame of a transition renders all rows. */
const MAX_ANIMATED_ROWS = 10

const easeOut = (progress: number): number => 1 - (1 - progress) ** 3

interface Transition {
  readonly target: Grid | null
  readonly spaceWidth: number | undefined
  /** The layout that was visible when the transition began. Null if nothing moves. */
  readonly from: Grid | null
  readonly progress: number
}

const currentLayout = ({ from, target, progress }: Transition): Grid | null =>
  from === null || target === null ? target : interpolate(from, target, easeOut(progress))

function retarget(transition: Transition, target: Grid | null, spaceWidth: number | undefined): Transition {
  const previous = transition.target
  const isAnimated =
    previous !== null &&
    target !== null &&
    spaceWidth === transition.spaceWidth &&
    // Labels are fitted to their final boxes, so a change of size preset can't be interpolated.
    previous.preset === target.preset &&
    Math.max(previous.rows.length, target.rows.length) <= MAX_ANIMATED_ROWS &&
    !prefersReducedMotion()
  if (!isAnimated) return { target, spaceWidth, from: null, progress: 0 }
  const hasMoved = interpolate(previous, target, 0) !== target
  return hasMoved
    ? { target, spaceWidth, from: currentLayout(transition), progress: 0 }
    : { ...transition, target }
}

/**
 * Returns the layout to draw in the current frame. A change of `spaceWidth`, as when the window is resized,
 * is applied without animation.
 */
export function useLayoutTransition(target: Grid | null, spaceWidth: number | undefined): Grid | null {
  const [storedTransition, setTransition] = useState<Transition>({
    target,
    spaceWidth,
    from: null,
    progress: 0,
  })
  const transition =
    storedTransition.target === target ? storedTransition : retarget(storedTransition, target, spaceWidth)
  if (transition !== storedTransition) setTransition(transition)
  const { from } = transition
  useEffect(() => {
    if (from === null) return
    const startedAt = performance.now()
    let frame = requestAnimationFrame(function advance() {
      const progress = (performance.now() - startedAt) / DURATION_MILLIS
      setTransition((current) =>
        current.from !== from ? current : { ...current, progress, from: progress < 1 ? from : null },
      )
      if (progress < 1) frame = requestAnimationFrame(advance)
    })
    return () => cancelAnimationFrame(frame)
  }, [from])
  return currentLayout(transition)
}
