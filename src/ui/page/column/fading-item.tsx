// A list item of the column that fades in and out as the simulation plays.

import * as m from 'framer-motion/m'
import type { ReactNode } from 'react'
import { useState } from 'react'
import { useView } from '../../store/view.ts'

const FADE_IN_PROPS = {
  initial: { opacity: 0, y: 4 },
  animate: { opacity: 1, y: 0 },
  transition: { duration: 0.18 },
} as const

const FADE_PROPS = { ...FADE_IN_PROPS, exit: { opacity: 0 } } as const

interface Props {
  readonly children: ReactNode
  /** Defaults to true. Fading out requires an `AnimatePresence` around the item. */
  readonly fadesOut?: boolean
  readonly [attribute: `data-${string}`]: unknown
}

/**
 * An item that appears while the clock is paused isn't animated. Dragging the timeline replaces the items many
 * times a second, and they would never become opaque.
 */
export function FadingItem({ fadesOut = true, ...props }: Props) {
  const [isAnimated] = useState(() => useView.getState().clock.playing)
  return isAnimated ? <m.li {...(fadesOut ? FADE_PROPS : FADE_IN_PROPS)} {...props} /> : <li {...props} />
}
