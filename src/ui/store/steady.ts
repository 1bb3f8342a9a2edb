// The state of buttons that must not change while the user is about to press them. `steady-presses.ts` sets it.

import { useState } from 'react'
import { create } from 'zustand'

interface Held {
  readonly on: boolean
  /** True while the user types a command. Time waits then, because the command is about the visible moment. Buttons may still change. */
  readonly typing: boolean
  /** True while the screen is blank, or while the link to this moment is shown. */
  readonly covered: boolean
  /** True while the user inspects an item that they selected during a lesson's motion. */
  readonly looking: boolean
  /** True while a class reads a moment of a detour. Only the Skip button or the play button goes on. */
  readonly taught: boolean
}

export const useHeld = create<Held>(() => ({
  on: false,
  typing: false,
  covered: false,
  looking: false,
  taught: false,
}))

/** Keeps the value unchanged while the user is about to press such a button. */
export function useSteady<Value>(value: Value): Value {
  const isHeld = useHeld(({ on }) => on)
  const [kept, keep] = useState(value)
  if (isHeld) return kept
  if (kept !== value) keep(value)
  return value
}
