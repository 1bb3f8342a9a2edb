// The start page's keys. A walkthrough has those of a lesson, and Alt+P presents it.

import { useEffect, useRef } from 'react'
import type { ShortcutIn } from '../../../../ui/page/keyboard/shortcuts.ts'
import { useAnyKey, useShortcuts } from '../../../../ui/page/keyboard/use-shortcuts.ts'
import { closeVisibleCloseUp } from '../../../../ui/store/inside.ts'
import { setPresent, useMode } from '../../../../ui/store/mode.ts'
import { useSelection } from '../../../../ui/store/selection.ts'
import {
  jumpToEnd,
  jumpToStart,
  stepWalkthrough,
} from '../../../../ui/views/architecture/walkthrough/navigation.ts'
import { closeOutput, useOutput } from './start-cluster.ts'

/** The inspector closes itself. */
function closeTopmost(): void {
  if (useOutput.getState().output !== null) closeOutput()
  else if (useSelection.getState().selected === null) closeVisibleCloseUp()
}

/** @param usesPointer true unless the user has pressed Tab or Enter since the last click */
function isIgnored(event: KeyboardEvent, id: ShortcutIn<'start'>, usesPointer: boolean): boolean {
  const { target, defaultPrevented, isComposing } = event
  if (defaultPrevented || !(target instanceof Element) || useMode.getState().dialog !== null) return true
  if (id === 'present') return false
  if (target.closest('select, [role="menu"], [role="dialog"], .live-details') !== null) return true
  if (id === 'close') return false
  // The keys scroll the output, or the text that the user is editing.
  if (target.matches('.output-drawer pre, textarea')) return true
  if (id === 'next-milestone' || id === 'previous-milestone') return false
  if (target.matches('.start-command input')) return isComposing || !target.matches(':placeholder-shown')
  if (target.matches('input')) return true
  return id === 'play-pause' && !usesPointer && target.matches('button, summary, [role="switch"]')
}

/** @param showsWalkthrough false to let the keys scroll the page */
export function useStartKeys(showsWalkthrough: boolean): void {
  const usesPointer = useRef(false)
  useAnyKey('capture', ({ key }) => {
    if (key === 'Tab' || key === 'Enter') usesPointer.current = false
  })
  useEffect(() => {
    const onPointerDown = (): void => {
      usesPointer.current = true
    }
    document.addEventListener('pointerdown', onPointerDown, true)
    return () => document.removeEventListener('pointerdown', onPointerDown, true)
  }, [])
  const inWalkthrough = (handler: () => void) => (showsWalkthrough ? handler : null)
  const goForward = inWalkthrough(() => stepWalkthrough(1))
  const goBack = inWalkthrough(() => stepWalkthrough(-1))
  useShortcuts(
    'start',
    {
      'play-pause': goForward,
      next: goForward,
      'next-milestone': goForward,
      'step-forward': goForward,
      previous: goBack,
      'previous-milestone': goBack,
      'step-back': goBack,
      'to-start': inWalkthrough(jumpToStart),
      'to-head': inWalkthrough(jumpToEnd),
      present: () => setPresent(true),
      close: closeTopmost,
    },
    (event, id) => isIgnored(event, id, usesPointer.current),
  )
}
