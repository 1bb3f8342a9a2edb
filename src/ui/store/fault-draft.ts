// The selection in the form for faults, made by hand or from a thing's menu.

import { create } from 'zustand'
import { openDialog, openDrawerTab } from './mode.ts'

export interface FaultDraft {
  /** The number of requests, to tell two equal ones apart. */
  readonly count: number
  readonly fault: string
  readonly target: string
}

export const useFaultDraft = create<FaultDraft>(() => ({ count: 0, fault: '', target: '' }))

/** On windows this narrow the page has no drawer (`page.css`). */
const WITHOUT_DRAWER = '(max-width: 760px)'

/** Opens the form with this fault and target. */
export function draftFault(fault: string, target: string): void {
  useFaultDraft.setState(({ count }) => ({ count: count + 1, fault, target }))
  if (window.matchMedia(WITHOUT_DRAWER).matches) openDialog('faults-dialog')
  else openDrawerTab('faults', { focus: true })
}
